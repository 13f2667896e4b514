/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/drop.h"

#include "world/host/packets.h"
#include "world/live/live_overlay.h"
#include "world/messages/log.h"
#include "world/messages/names.h"
#include "world/publications.h"
#include "world/settle/origin.h"
#include "world/why/witness.h"

void message_dropped(World *world, const Drop *drop)
{
    if (drop->message->flags & MESSAGE_IPC) {
        world->models->packets.dropped++;
        if (!drop->resent)
            packet_dropped(world, drop->message);
        return;
    }

    world->counters.dropped[drop->reason]++;
    if (world->witness && !drop->resent)
        witness_dropped(world, drop->from, drop->to, drop->message, (int)drop->reason);
    if (world->message_log)
        message_log_dropped(world, drop);

    if (!world->trace || !world->recording.trace_drops || world_is_settling(world))
        return;
    const Message *m = drop->message;
    (void)fprintf(world->trace, "%" G_GINT64_FORMAT "\tdrop\t%u\t%u\t%u\t%u\t%u\t%u", scenario_time(world, world->now),
                  drop->to, drop->from, m->kind, m->publication, m->hops, m->size);
    trace_end_message_line(world, m, cause_name((int)drop->reason));
}

void copy_drop(World *world, NodeId from, NodeId to, uint32_t body, DropReason reason)
{
    const Message message = world->bodies.list[body].message;
    message_dropped(world, &(Drop){ from, to, &message, reason, false });
    copy_end(world, body);
}

void copy_return(World *world, NodeId from, NodeId to, uint32_t body, DropReason reason)
{
    const Message message = world->bodies.list[body].message;
    bool packet = message.flags & MESSAGE_IPC;
    /* A routed packet tries another next hop, unless a detector decides when a neighbor has failed. */
    bool rerouted = packet && !(world->detector && live_is_neighbor(world, from, to));
    message_dropped(world, &(Drop){ from, to, &message, reason, rerouted });
    if (!packet || rerouted)
        connection_reset(world, from, to, 0, &message);
    copy_end(world, body);
}
