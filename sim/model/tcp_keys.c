/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/tcp_keys.h"

enum { MAX_PROBES = 127 }; /* Linux's limit for TCP_KEEPCNT */

void tcp_keys_read(const char *keepalive, StreamTuning *tuning, const Keys *keys)
{
    tuning->on_idle = stream_idle_of(keys_given(keys, "idle"), tuning->restarts);
    if (!keepalive)
        return;

    g_auto(GStrv) part = g_strsplit(keepalive, "/", -1);
    uint64_t probes = 0;
    bool right = g_strv_length(part) == 3 && parse_duration(g_strstrip(part[0]), &tuning->idle, NULL) &&
                 parse_duration(g_strstrip(part[1]), &tuning->interval, NULL) &&
                 parse_count(g_strstrip(part[2]), &probes, NULL);

    if (!right || tuning->idle <= 0 || tuning->interval <= 0 || probes < 1 || probes > MAX_PROBES)
        keys_fault(keys, "keepalive",
                   "invalid value '%s'; write IDLE/INTERVAL/PROBES, for example 2 h/75 s/9 (1 to %d probes)", keepalive,
                   MAX_PROBES);
    tuning->probes = (uint32_t)MIN(probes, MAX_PROBES);
}
