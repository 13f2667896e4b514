/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys that tune the connections of a section: congestion, idle, user-timeout and keepalive. */
#pragma once
#include "core/param.h"
#include "ipc/stream/stream.h"

/* `tuning` is a StreamTuning in Config, and `text` a char * for the text of `keepalive`. */
#define TCP_KEYS(Config, tuning, text) \
    { "congestion", \
      PARAM_CHOICE, \
      offsetof(Config, tuning.congestion), \
      "none", \
      0, \
      0, \
      "congestion control for outgoing data: none (only the buffers limit the rate), Reno or CUBIC", \
      "none|reno|cubic" }, \
        { "idle", \
          PARAM_CHOICE, \
          offsetof(Config, tuning.restarts), \
          "keep", \
          0, \
          0, \
          "congestion window after an idle period; keep: unchanged; restart: back to slow start, as in Linux", \
          "keep|restart" }, \
        { "user-timeout", \
          PARAM_DURATION, \
          offsetof(Config, tuning.user_timeout), \
          "off", \
          1, \
          0x1p62, \
          "maximum time without an acknowledgement, with a closed window, or for connecting, as on Linux; it replaces " \
          "the number of probes in `keepalive`; off: 15 retransmissions", \
          NULL }, \
    { \
        "keepalive", PARAM_TEXT, offsetof(Config, text), "off", 0, 0, \
            "TCP keepalive as IDLE/INTERVAL/PROBES, for example 2 h/75 s/9; unlike Linux, it gives up without a reset", \
            NULL \
    }

#define TCP_CONTRASTS(params) \
    KEY_CONTRASTS(params, { "congestion", "no congestion control", "congestion = none" }, \
                  { "congestion", "congestion control {congestion}", NULL }, \
                  { "idle", "keeps its window while idle", "idle = keep" }, \
                  { "idle", "returns to slow start when idle", NULL }, \
                  { "user-timeout", "gives up after 15 retransmissions", "user-timeout is not set" }, \
                  { "user-timeout", "gives up after {user-timeout} without an acknowledgement", NULL }, \
                  { "keepalive", "does not probe an idle connection", "keepalive is not set" }, \
                  { "keepalive", "probes an idle connection (idle time/interval/probes: {keepalive})", NULL })

/* Completes the tuning from `idle`, and from the text of `keepalive`, which may be NULL. */
void tcp_keys_read(const char *keepalive, StreamTuning *tuning, const Keys *keys);
