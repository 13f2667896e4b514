/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For each node and publication: the list of the drops before the node got it, in the order of time.
 *
 * Drops are not reported in that order.  An uplink without events reports them in advance (transport/uplink.h), and
 * the engine may handle the events of one sender before earlier ones of another (engine_allow_node_order()).  So these
 * functions go only by the times of the drops. */
#include "core/memory.h"
#include "world/why/tracer.h"

static DropRecord *record_at(const Tracer *tracer, uint32_t number)
{
    return &g_array_index(tracer->drops, DropRecord, number - 1);
}

/* True if a node is known to have had the publication at this time, so that a drop does no harm. */
static bool is_supplied(const PublicationTrace *watched, NodeId node, SimTime time)
{
    if (G_UNLIKELY(watched->parts != NULL))
        return isinf(watched->parts[node]) && watched->delivered[node] <= time;
    return watched->receptions[node].handed && watched->receptions[node].time <= time;
}

const DropRecord *tracer_drop(const Tracer *tracer, const PublicationTrace *watched, NodeId node,
                              const DropRecord *after)
{
    uint32_t number = 0;
    if (after)
        number = after->next;
    else if (watched->drops)
        number = watched->drops[node];

    const DropRecord *drop = number ? record_at(tracer, number) : NULL;
    return drop && !is_supplied(watched, node, drop->first) ? drop : NULL;
}

void tracer_discard_later_drops(const Tracer *tracer, PublicationTrace *watched, NodeId node)
{
    if (!watched->drops || !watched->drops[node] || tracer_drop(tracer, watched, node, NULL))
        return;

    watched->drops[node] = 0;
    watched->nodes_with_drops--;
}

/* Simultaneous events are ordered by the node at which they occur. */
static bool precedes(const DropRecord *one, const DropRecord *other, NodeId to)
{
    if (one->first != other->first)
        return one->first < other->first;
    return (one->node == to ? to : one->from) < (other->node == to ? to : other->from);
}

/* Returns the link to the record with the suspect and cause of `drop`, or else the link at the end of the list. */
static uint32_t *link_find(const Tracer *tracer, uint32_t *list, const DropRecord *drop)
{
    uint32_t *link = list;
    for (DropRecord *other; *link; link = &other->next) {
        other = record_at(tracer, *link);
        if (other->by == drop->by && other->cause == drop->cause)
            break;
    }
    return link;
}

static void record_link(const Tracer *tracer, uint32_t *list, uint32_t number, NodeId to)
{
    DropRecord *drop = record_at(tracer, number);
    uint32_t *link = list;
    while (*link && !precedes(drop, record_at(tracer, *link), to))
        link = &record_at(tracer, *link)->next;

    drop->next = *link;
    *link = number;
}

/* Returns the index + 1 of a copy of `drop`; 0 if the memory does not suffice. */
static uint32_t record_add(Tracer *tracer, const DropRecord *drop)
{
    tracer->exhausted |= tracer->memory < sizeof *drop || tracer->drops->len == UINT32_MAX - 1;
    if (tracer->exhausted)
        return 0;

    tracer->memory -= sizeof *drop;
    g_array_append_vals(tracer->drops, drop, 1);
    return tracer->drops->len;
}

void tracer_record_drop(Tracer *tracer, PublicationTrace *watched, NodeId to, const DropRecord *drop)
{
    if (is_supplied(watched, to, drop->first))
        return;
    if (!watched->drops)
        watched->drops = owner_big_new(tracer->owner, tracer->nodes, sizeof *watched->drops);

    uint32_t *list = &watched->drops[to];
    uint32_t *link = link_find(tracer, list, drop);
    if (!*link) {
        uint32_t added = record_add(tracer, drop);
        if (!added)
            return;

        watched->nodes_with_drops += !*list;
        record_link(tracer, list, added, to);
        return;
    }

    uint32_t number = *link;
    DropRecord *known = record_at(tracer, number);
    SimTime last = MAX(known->time, drop->time);
    if (precedes(drop, known, to)) {
        *link = known->next;
        *known = *drop;
        record_link(tracer, list, number, to);
    }
    known->time = last;
}
