/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A breadth-first search from a producer through the relays to the final consumers. */
#include "model/receivers.h"

#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"

typedef struct {
    const Program *program;
    const Target *to;
} Relay;

/* The consumers of one source. */
typedef struct {
    GPtrArray *finals; /* ConsumerCounts *: the sections that do not forward */
    GPtrArray *relays; /* Relay * */
} Readers;

typedef struct {
    const void *source;
    uint32_t receiver;
} Member;

struct Receivers {
    uint32_t count;
    uint32_t member_count;
    bool get_copies;
    GHashTable *behind; /* by the source of a relay: a GArray with the numbers of receivers; NULL without relays */
    Member members[];   /* sorted by source */
};

/* ---- the consumers of a run ---- */

/* Returns the table that maps a source to its Readers. */
static GHashTable *readers_table(Ipc *ipc)
{
    static const Library library = { .name = "receivers", .size = sizeof(GHashTable *) };
    GHashTable **table = ipc_library(ipc, &library);
    if (!*table)
        *table = ipc_adopt_table(ipc, g_hash_table_new(NULL, NULL));
    return *table;
}

static Readers *readers_of(Ipc *ipc, const void *source)
{
    Readers *readers = g_hash_table_lookup(readers_table(ipc), source);
    if (readers)
        return readers;

    readers = ipc_new0(ipc, Readers, 1);
    readers->finals = ipc_list(ipc, NULL);
    readers->relays = ipc_list(ipc, g_free);
    g_hash_table_insert(readers_table(ipc), (gpointer)source, readers);
    return readers;
}

void receivers_add_consumer(Ipc *ipc, const void *source, ConsumerCounts *section)
{
    GPtrArray *finals = readers_of(ipc, source)->finals;
    if (!g_ptr_array_find(finals, section, NULL))
        g_ptr_array_add(finals, section);
}

void receivers_add_relay(Ipc *ipc, const void *source, const Program *relay, const Target *to)
{
    Relay entry = { relay, to };
    g_ptr_array_add(readers_of(ipc, source)->relays, g_memdup2(&entry, sizeof entry));
}

/* ---- the search ---- */

typedef struct {
    GArray *finals;      /* the OutletArrival at each source that has a final consumer */
    GHashTable *feeders; /* by source: a GPtrArray with the sources whose relays forward to it */
    bool has_copies;
} Search;

/* Appends the sources that one put reaches.  If it makes only one copy, that is still the `copy` that was put. */
static void append_hop(GArray *arrivals, const Outlet *outlet, const Envelope *envelope, const void *copy)
{
    guint first = arrivals->len;
    outlet->route(outlet->object, envelope, arrivals);

    for (guint i = first; i < arrivals->len; i++)
        if (g_array_index(arrivals, OutletArrival, i).copy != g_array_index(arrivals, OutletArrival, first).copy)
            return;
    for (guint i = first; i < arrivals->len; i++)
        g_array_index(arrivals, OutletArrival, i).copy = copy;
}

static void follow_relay(Search *search, GArray *arrivals, OutletArrival from, const Relay *relay,
                         const IpcMessage *message)
{
    guint first = arrivals->len;
    Envelope onward = { relay->program, relay->to->key, from.topic, message };
    append_hop(arrivals, &relay->to->outlet, &onward, from.copy);
    search->has_copies |= relay->to->copies;

    for (guint i = first; i < arrivals->len; i++) {
        gpointer source = (gpointer)g_array_index(arrivals, OutletArrival, i).source;
        if (!g_hash_table_contains(search->feeders, source))
            g_hash_table_insert(search->feeders, source, g_ptr_array_new());
        g_ptr_array_add(g_hash_table_lookup(search->feeders, source), (gpointer)from.source);
    }
}

static void search_run(Search *search, Ipc *ipc, const Outlet *outlet, const Envelope *envelope)
{
    g_autoptr(GArray) arrivals = g_array_new(FALSE, FALSE, sizeof(OutletArrival));
    g_autoptr(GHashTable) visited = g_hash_table_new(NULL, NULL);
    append_hop(arrivals, outlet, envelope, NULL);

    for (guint i = 0; i < arrivals->len; i++) {
        OutletArrival arrival = g_array_index(arrivals, OutletArrival, i);
        const Readers *readers = g_hash_table_lookup(readers_table(ipc), arrival.source);
        if (!readers || !g_hash_table_add(visited, (gpointer)arrival.source))
            continue;

        if (readers->finals->len)
            g_array_append_val(search->finals, arrival);
        FOR_POINTERS (const Relay, relay, readers->relays)
            follow_relay(search, arrivals, arrival, relay, envelope->message);
    }
}

/* Enters `receiver` at all relays on the ways to `source`.  The calls for one receiver must be consecutive. */
static void trace_back(GHashTable *behind, GHashTable *feeders, const void *source, uint32_t receiver)
{
    g_autoptr(GPtrArray) reached = g_ptr_array_new();
    g_ptr_array_add(reached, (gpointer)source);

    for (guint i = 0; i < reached->len; i++) {
        const GPtrArray *earlier = g_hash_table_lookup(feeders, reached->pdata[i]);
        for (guint k = 0; earlier && k < earlier->len; k++) {
            if (!g_hash_table_contains(behind, earlier->pdata[k]))
                g_hash_table_insert(behind, earlier->pdata[k], g_array_new(FALSE, FALSE, sizeof receiver));

            GArray *numbers = g_hash_table_lookup(behind, earlier->pdata[k]);
            if (numbers->len && g_array_index(numbers, uint32_t, numbers->len - 1) == receiver)
                continue;

            g_array_append_val(numbers, receiver);
            g_ptr_array_add(reached, earlier->pdata[k]);
        }
    }
}

static int by_receiver(const void *one, const void *other)
{
    return COMPARE(((const Member *)one)->receiver, ((const Member *)other)->receiver);
}

static void behind_find(Ipc *ipc, Receivers *receivers, GHashTable *feeders)
{
    GHashTable *behind = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_array_unref);
    receivers->behind = ipc_adopt_table(ipc, behind);

    qsort(receivers->members, receivers->member_count, sizeof(Member), by_receiver);
    for (uint32_t i = 0; i < receivers->member_count; i++)
        trace_back(behind, feeders, receivers->members[i].source, receivers->members[i].receiver);
}

static int by_source(const void *one, const void *other)
{
    return COMPARE((uintptr_t)((const Member *)one)->source, (uintptr_t)((const Member *)other)->source);
}

const Receivers *receivers_find(Ipc *ipc, const Target *to, const Envelope *envelope)
{
    g_autoptr(GArray) finals = g_array_new(FALSE, FALSE, sizeof(OutletArrival));
    g_autoptr(GHashTable) feeders = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    Search search = { finals, feeders, to->copies };
    search_run(&search, ipc, &to->outlet, envelope);

    Receivers *receivers = ipc_adopt(ipc, g_malloc0(sizeof *receivers + finals->len * sizeof(Member)), g_free);
    receivers->member_count = finals->len;

    g_autoptr(GHashTable) numbers = g_hash_table_new(NULL, NULL); /* of the receivers, by their copy */
    for (guint i = 0; i < finals->len; i++) {
        const OutletArrival *arrival = &g_array_index(finals, OutletArrival, i);
        if (!g_hash_table_contains(numbers, arrival->copy))
            g_hash_table_insert(numbers, (gpointer)arrival->copy, GUINT_TO_POINTER(receivers->count++));
        receivers->members[i] =
            (Member){ arrival->source, GPOINTER_TO_UINT(g_hash_table_lookup(numbers, arrival->copy)) };
    }

    receivers->get_copies = search.has_copies || receivers->count > 1;
    if (g_hash_table_size(feeders))
        behind_find(ipc, receivers, feeders);

    qsort(receivers->members, receivers->member_count, sizeof(Member), by_source);
    return receivers;
}

/* ---- the result ---- */

uint32_t receivers_count(const Receivers *receivers)
{
    return receivers->count;
}

bool receivers_get_copies(const Receivers *receivers)
{
    return receivers->get_copies;
}

static bool is_for_anyone(const Receivers *receivers)
{
    return !receivers->count && !receivers->get_copies;
}

uint32_t receivers_items(const Receivers *receivers)
{
    return is_for_anyone(receivers) ? 1 : receivers->count;
}

int receivers_index(const Receivers *receivers, const void *source)
{
    if (is_for_anyone(receivers))
        return 0;

    Member wanted = { .source = source };
    const Member *found = bsearch(&wanted, receivers->members, receivers->member_count, sizeof(Member), by_source);
    return found ? (int)found->receiver : -1;
}

ReceiverList receivers_behind(const Receivers *receivers, const void *source)
{
    static const uint32_t only = 0;
    if (is_for_anyone(receivers))
        return (ReceiverList){ &only, 1 };

    const GArray *numbers = receivers->behind ? g_hash_table_lookup(receivers->behind, source) : NULL;
    return numbers ? (ReceiverList){ &g_array_index(numbers, uint32_t, 0), numbers->len } : (ReceiverList){ NULL, 0 };
}

void receivers_plan(Ipc *ipc, const Receivers *receivers, uint64_t messages)
{
    if (!receivers->count)
        return;

    g_autofree Member *members = g_memdup2(receivers->members, receivers->member_count * sizeof(Member));
    if (receivers->count < receivers->member_count)
        qsort(members, receivers->member_count, sizeof(Member), by_receiver);

    g_autoptr(GPtrArray) counted = g_ptr_array_new(); /* the sections of one receiver */
    for (uint32_t i = 0; i < receivers->member_count; i++) {
        if (i && members[i].receiver != members[i - 1].receiver)
            g_ptr_array_set_size(counted, 0);

        const GPtrArray *finals = readers_of(ipc, members[i].source)->finals;
        FOR_POINTERS (ConsumerCounts, section, finals) {
            if (g_ptr_array_find(counted, section, NULL))
                continue;

            section->planned += messages;
            g_ptr_array_add(counted, section);
        }
    }
}
