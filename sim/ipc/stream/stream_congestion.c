/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Congestion control: Reno (RFC 5681, with fast recovery as in RFC 6582) and CUBIC (RFC 9438).
 *
 * Both start with a window of ten packets (RFC 6928) and count acknowledged bytes (RFC 3465).  If
 * several packets of one window are lost, the window is reduced only once. */
#include <math.h>

#include "ipc/stream/stream_private.h"

#define SEGMENT ((double)STREAM_SEGMENT)
#define CUBIC_C 0.4                     /* constant C of RFC 9438, in segments / s^3 */
#define CUBIC_BETA 0.7

struct Congestion {
    double window;                      /* congestion window, bytes */
    double threshold;                   /* window at which slow start ends, bytes */
    double inflation;                   /* bytes added to the window during fast recovery */
    uint64_t recover;                   /* recovery ends when all data before this byte is acknowledged */
    bool recovers;
    double most;                        /* CUBIC: window before the last reduction, bytes */
    double start;                       /* CUBIC: window after the last reduction, bytes */
    SimTime epoch;                      /* CUBIC: time of the last reduction */
    double reno;                        /* CUBIC: window that Reno would have, bytes */
};

Congestion *congestion_new(void)
{
    Congestion *state = g_new0(Congestion, 1);
    *state = (Congestion){ .window = 10 * SEGMENT, .threshold = INFINITY };
    return state;
}

uint64_t congestion_edge(const Connection *end)
{
    const Congestion *state = end->congestion;
    return state ? end->una + (uint64_t)(state->window + state->inflation) : UINT64_MAX;
}

/* Returns by how many bytes a CUBIC window grows in congestion avoidance when `acked` bytes are acknowledged
 * (RFC 9438, 4.2 to 4.5). */
static double cubic_growth(Connection *end, double acked)
{
    Congestion *state = end->congestion;
    double k = cbrt((state->most - state->start) / SEGMENT / CUBIC_C);
    double t = (double)(ipc_now(end->all->ipc) - state->epoch + MAX(end->srtt, 0)) / SIM_S - k;
    double target = CLAMP(CUBIC_C * t * t * t * SEGMENT + state->most, state->window, 1.5 * state->window);
    state->reno += 3 * (1 - CUBIC_BETA) / (1 + CUBIC_BETA) * acked * SEGMENT / state->window;
    return MAX((target - state->window) * acked / state->window, state->reno - state->window);
}

void congestion_acknowledged(Connection *end, uint64_t bytes)
{
    Congestion *state = end->congestion;
    double acked = (double)bytes;
    if (!state) return;
    if (state->recovers && end->una < state->recover) {
        state->inflation = MAX(0, state->inflation - acked);
        return;
    }
    state->recovers = false;
    state->inflation = 0;
    double flying = acked + (double)(end->sequence - end->una);
    if (flying + 2 * SEGMENT < state->window) return;           /* the window grows only while it is nearly full */
    if (state->window < state->threshold) state->window += acked;
    else if (end->options.congestion == CONGESTION_CUBIC) state->window += cubic_growth(end, acked);
    else state->window += acked * SEGMENT / state->window;
}

static void reduce(Connection *end)
{
    Congestion *state = end->congestion;
    double share = end->options.congestion == CONGESTION_CUBIC ? CUBIC_BETA : 0.5;
    state->most = state->window < state->most ? state->window * (1 + CUBIC_BETA) / 2 : state->window;
    state->threshold = MAX(state->window * share, 2 * SEGMENT);
    state->window = state->start = state->reno = state->threshold;
    state->epoch = ipc_now(end->all->ipc);
    state->recover = end->sequence;
    end_tell(end, "stream.congestion", (uint64_t)state->window);
}

void congestion_duplicates(Connection *end, unsigned segments)
{
    Congestion *state = end->congestion;
    if (!state || (!state->recovers && !end->lost.first)) return;
    if (!state->recovers) reduce(end);
    state->recovers = true;
    state->inflation += segments * SEGMENT;
}

void congestion_timeout(Connection *end)
{
    Congestion *state = end->congestion;
    if (!state) return;
    if (end->retries <= 1) reduce(end);
    state->window = SEGMENT;
    state->inflation = 0;
    state->recovers = false;
}

bool congestion_retransmits(const Connection *end, bool hole)
{
    return !end->congestion || hole || end->una < end->congestion->recover;
}
