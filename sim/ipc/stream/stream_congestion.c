/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Congestion control: Reno (RFC 5681, with fast recovery as in RFC 6582) and CUBIC (RFC 9438).
 *
 * Both start with a window of ten packets (RFC 6928) and count acknowledged bytes (RFC 3465).  If
 * several packets of one window are lost, the window is reduced only once.  An idle connection can return to slow
 * start (RFC 2861). */
#include <math.h>

#include "ipc/stream/stream_private.h"

#define SEGMENT ((double)STREAM_SEGMENT)
#define FIRST_WINDOW (10 * SEGMENT)
#define IDLE_THRESHOLD 0.75             /* share of the window that an idle connection keeps as its threshold */
#define CUBIC_C 0.4                     /* constant C of RFC 9438, in segments / s^3 */
#define CUBIC_BETA 0.7

struct Congestion {
    double window;                      /* congestion window, bytes */
    double threshold;                   /* window at which slow start ends, bytes */
    double inflation;                   /* bytes added to the window during fast recovery */
    uint64_t recover;                   /* recovery ends when all data before this byte is acknowledged */
    bool recovers;
    double rested;                      /* what idle times would have left of a kept window, bytes; 0: all of it */
    double most;                        /* CUBIC: W_max, the window at which the curve is flat, bytes */
    double start;                       /* CUBIC: window when congestion avoidance began, bytes; 0: it has not begun */
    double reno;                        /* CUBIC: window that Reno would have, bytes */
    SimTime age;                        /* CUBIC: time for which the window has been full since then */
    SimTime acknowledged;               /* CUBIC: time of the last acknowledgement of new data */
};

Congestion *congestion_new(void)
{
    Congestion *state = g_new0(Congestion, 1);
    *state = (Congestion){ .window = FIRST_WINDOW, .threshold = INFINITY };
    return state;
}

uint64_t congestion_edge(const Connection *end)
{
    const Congestion *state = end->congestion;
    return state ? end->una + (uint64_t)(state->window + state->inflation) : UINT64_MAX;
}

/* Advances the curve by `elapsed`, and grows the window for `acked` bytes (RFC 9438, 4.2 to 4.5). */
static void cubic_avoid_congestion(Connection *end, double acked, SimTime elapsed)
{
    Congestion *state = end->congestion;
    SimTime round_trip = MAX(end->srtt, 0);
    if (state->start == 0) {
        state->start = state->reno = state->window;
        state->most = MAX(state->most, state->window);
        state->age = 0;
    } else {
        /* A full window is acknowledged in each round trip.  The rest is idle time, which does not count. */
        state->age += MIN(elapsed, round_trip);
    }

    double k = cbrt((state->most - state->start) / SEGMENT / CUBIC_C);
    double t = (double)(state->age + round_trip) / SIM_S - k;
    double target = CLAMP(CUBIC_C * t * t * t * SEGMENT + state->most, state->window, 1.5 * state->window);

    /* The RFC recommends a factor of 1 above the former window.  Its table of throughputs does without that. */
    state->reno += 3 * (1 - CUBIC_BETA) / (1 + CUBIC_BETA) * acked * SEGMENT / state->window;

    /* The acknowledgement that ends a recovery can cover more than a window. */
    double share = MIN(acked / state->window, 1);
    state->window = MAX(state->window + (target - state->window) * share, state->reno);
}

static void window_grow(Connection *end, double acked, SimTime elapsed)
{
    Congestion *state = end->congestion;
    if (state->window < state->threshold) /* after a timeout, one acknowledgement can cover the whole former window */
        state->window = MIN(state->window + acked, state->threshold);
    else if (end->options.congestion == CONGESTION_CUBIC)
        cubic_avoid_congestion(end, acked, elapsed);
    else
        state->window += acked * SEGMENT / state->window;
}

/* ---- idle connections ---- */

/* Linux halves the window once for each timeout that the connection was idle. */
void congestion_resume(Connection *end, SimTime idle)
{
    Congestion *state = end->congestion;
    if (!state || state->window <= FIRST_WINDOW || idle <= retry_rto(end))
        return;

    SimTime timeouts = idle / retry_rto(end);
    double share = exp2(-(double)timeouts);
    if (end->options.on_idle == STREAM_IDLE_DEFAULT)
        state->rested = MAX((state->rested > 0 ? state->rested : state->window) * share, FIRST_WINDOW);
    if (end->options.on_idle != STREAM_IDLE_RESTART)
        return;

    state->threshold = MAX(state->threshold, IDLE_THRESHOLD * state->window);
    state->window = MAX(state->window * share, FIRST_WINDOW);
    state->start = 0;
}

/* Counts the round trips that slow start would have added to the first large flight after an idle time. */
static void idle_gain_note(Connection *end, double flying)
{
    Streams *all = end->all;
    double flights = ceil(log2(flying / end->congestion->rested + 1));
    end->congestion->rested = 0;
    all->idle_gain = MAX(all->idle_gain, (SimTime)(flights - 1) * end->srtt);
}

SimTime stream_idle_gain(Ipc *ipc)
{
    return ((const Streams *)ipc_library(ipc, &stream_library))->idle_gain;
}

/* ---- acknowledgements and losses ---- */

void congestion_acknowledged(Connection *end, uint64_t bytes)
{
    Congestion *state = end->congestion;
    double acked = (double)bytes;
    if (!state) return;

    SimTime elapsed = ipc_now(end->all->ipc) - state->acknowledged;
    state->acknowledged += elapsed;
    if (state->recovers && end->una < state->recover) {
        state->inflation = MAX(0, state->inflation - acked);
        return;
    }
    state->recovers = false;
    state->inflation = 0;
    double flying = acked + (double)(end->sequence - end->una);
    if (state->rested > 0 && flying > FIRST_WINDOW) idle_gain_note(end, flying);
    if (flying + 2 * SEGMENT < state->window) return;           /* the window grows only while it is nearly full */
    window_grow(end, acked, elapsed);
}

static void reduce(Connection *end)
{
    Congestion *state = end->congestion;
    double share = end->options.congestion == CONGESTION_CUBIC ? CUBIC_BETA : 0.5;
    state->most = state->window < state->most ? state->window * (1 + CUBIC_BETA) / 2 : state->window;
    state->threshold = MAX(state->window * share, 2 * SEGMENT);
    state->window = state->threshold;
    state->start = 0;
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
    state->most = state->start = 0;     /* the next curve is flat where slow start ends (RFC 9438, 4.8) */
    state->inflation = 0;
    state->recovers = false;
}

bool congestion_retransmits(const Connection *end, bool hole)
{
    return !end->congestion || hole || end->una < end->congestion->recover;
}
