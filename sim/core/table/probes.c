/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/probes.h"

#include <string.h>

#include "core/spelling.h"
#include "core/table/sheet.h"

bool probe_timed_out(const char *cell)
{
    return g_ascii_strcasecmp(cell, "timeout") == 0 || g_ascii_strcasecmp(cell, "timed out") == 0;
}

bool latency_is_missing(const char *cell)
{
    return cell_is_missing(cell) || g_ascii_strcasecmp(cell, "x") == 0 || strcmp(cell, "*") == 0 ||
           probe_timed_out(cell) || cell_is_unlimited(cell);
}

ProbeOutcome probe_outcome(const char *cell)
{
    Numeral numeral;
    if (!numeral_read(cell, &numeral))
        return latency_is_missing(cell) ? PROBE_MISSING : PROBE_ANSWERED;

    double value = g_ascii_strtod(numeral.plain, NULL);
    if (value > 0 || (*numeral.rest && !unit_spelled(numeral.rest, UNIT_TIME)))
        return PROBE_ANSWERED;
    return value < 0 ? PROBE_NEGATIVE : PROBE_ZERO;
}
