/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The congestion window of a connection.  It starts at 10 segments and doubles in each round trip.  A loss halves it,
 * and a long queue at the receiver's downlink reduces it by 30 %.  After that it grows by one segment per round trip.
 *
 * Sources: RFC 6928 (first window), RFC 5681 (growth, loss), RFC 9438 (30 %), RFC 2861 (idle connections). */
#include <math.h>

#include "world/transport/access.h"
#include "world/transport/connection_private.h"
#include "world/transport/resend.h"

/* The window that a long transfer would have reached: twice what the slower access link carries in a round trip, or
 * the mean that the loss allows (Mathis et al., 1997). */
static LinkWindow window_warm(const World *world, const Hop *hop, SimTime round_trip)
{
    const Loss *loss = &world->scenario->network.loss;
    double rate = fmin(access_rate(world, STAGE_UPLOAD, hop->from), access_rate(world, STAGE_DOWNLOAD, hop->to));
    double size = fmin(WINDOW_MOST, WINDOW_FIRST + 2 * rate / 8e9 * (double)MAX(round_trip, 1));
    double bad = loss_bursts(loss) ? loss->turn_bad / (loss->turn_bad + loss->turn_good) : 0;
    double share = bad * loss->bad + (1 - bad) * loss->good;
    double allowed = share > 0 ? fmax(2, 1.22 / sqrt(share)) * SEGMENT : WINDOW_MOST;
    return (LinkWindow){ (float)fmin(size, allowed), (float)fmin(WINDOW_MOST, allowed) };
}

LinkWindow window_resume(const World *world, const Hop *hop, const LinkPeer *peer)
{
    const ProtocolSettings *settings = &world->scenario->protocol_settings;
    LinkWindow window = peer->window;
    bool fresh = window.size == 0;
    if (fresh && settings->start == START_COLD) return (LinkWindow){ WINDOW_FIRST, WINDOW_MOST };
    if (!fresh && (settings->idle == IDLE_KEEP || window.size <= WINDOW_FIRST)) return window;
    SimTime round_trip = hop->latency + world_latency(world, hop->to, hop->from);
    if (fresh) return window_warm(world, hop, round_trip);
    /* Linux halves the window once for each timeout that the connection was idle. */
    SimTime timeouts = (world->now - peer->idle_since) / resend_timeout(round_trip);
    if (!timeouts) return window;
    return (LinkWindow){ fmaxf(WINDOW_FIRST, ldexpf(window.size, -(int)MIN(timeouts, 32))),
                     fmaxf(window.threshold, 0.75F * window.size) };
}

static void window_reduce(const World *world, Flow *flow, const Signal *ack, float size)
{
    flow->window.size = flow->window.threshold = fminf(size, flow->window.size);
    flow->calm_until = world_after(world, world->now - ack->sent);
}

void window_acknowledge(const World *world, Flow *flow, const Signal *ack)
{
    LinkWindow *window = &flow->window;
    bool used = !flow->in_line && (flow->waiting || (float)flow->in_flight >= window->size / 2);
    bool piled = (float)signal_detail(ack) * SEGMENT > fmaxf(2 * (float)flow->piece, window->size / 2);
    if (ack->sent >= flow->lost) {
        flow->lost = SIM_NEVER;
        window_reduce(world, flow, ack, fmaxf(2 * SEGMENT, window->size / 2));
    } else if (piled && world->now >= flow->calm_until) {
        window_reduce(world, flow, ack, fmaxf(WINDOW_FIRST, 0.7F * window->size));
    } else if (used) {
        float bytes = (float)ack->bytes;
        float more = window->size < window->threshold ? bytes : SEGMENT * bytes / window->size;
        window->size = fminf(WINDOW_MOST, window->size + more);
    }
}
