/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A breadth-first search from a producer through the relays to the final consumers. */
#include "model/receivers.h"

#include <stdlib.h>

typedef struct {
    const Program *program;
    const Outlet *outlet;
    const char *key;
} Relay;

/* The consumers of one source. */
typedef struct {
    bool has_final;    /* one of them does not forward */
    GPtrArray *relays; /* Relay * */
} Readers;

typedef struct {
    const void *source;
    uint32_t receiver;
} Member;

struct Receivers {
    uint32_t count;
    uint32_t member_count;
    Member members[]; /* sorted by source */
};

/* ---- the consumers of a run ---- */

/* Returns the table that maps a source to its Readers. */
static GHashTable *readers_table(Ipc *ipc)
{
    static const Library library = { .name = "receivers", .size = sizeof(GHashTable *) };
    GHashTable **table = ipc_library(ipc, &library);
    if (!*table)
        *table = ipc_adopt(ipc, g_hash_table_new(NULL, NULL), (GDestroyNotify)g_hash_table_unref);
    return *table;
}

static Readers *readers_of(Ipc *ipc, const void *source)
{
    Readers *readers = g_hash_table_lookup(readers_table(ipc), source);
    if (readers)
        return readers;

    readers = ipc_new0(ipc, Readers, 1);
    readers->relays = ipc_list(ipc, g_free);
    g_hash_table_insert(readers_table(ipc), (gpointer)source, readers);
    return readers;
}

void receivers_add_consumer(Ipc *ipc, const void *source)
{
    readers_of(ipc, source)->has_final = true;
}

void receivers_add_relay(Ipc *ipc, const void *source, const Program *relay, const Outlet *outlet, const char *key)
{
    Relay entry = { relay, outlet, key };
    g_ptr_array_add(readers_of(ipc, source)->relays, g_memdup2(&entry, sizeof entry));
}

/* ---- the search ---- */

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

/* Returns the OutletArrival at each source that has a final consumer.  Free the array. */
static GArray *final_arrivals(Ipc *ipc, const Outlet *outlet, const Envelope *envelope)
{
    GArray *finals = g_array_new(FALSE, FALSE, sizeof(OutletArrival));
    g_autoptr(GArray) arrivals = g_array_new(FALSE, FALSE, sizeof(OutletArrival));
    g_autoptr(GHashTable) visited = g_hash_table_new(NULL, NULL);
    append_hop(arrivals, outlet, envelope, NULL);

    for (guint i = 0; i < arrivals->len; i++) {
        OutletArrival arrival = g_array_index(arrivals, OutletArrival, i);
        const Readers *readers = g_hash_table_lookup(readers_table(ipc), arrival.source);
        if (!readers || !g_hash_table_add(visited, (gpointer)arrival.source))
            continue;

        if (readers->has_final)
            g_array_append_val(finals, arrival);
        for (guint r = 0; r < readers->relays->len; r++) {
            const Relay *relay = readers->relays->pdata[r];
            Envelope onward = { relay->program, relay->key, arrival.topic, envelope->message };
            append_hop(arrivals, relay->outlet, &onward, arrival.copy);
        }
    }
    return finals;
}

static int by_source(const void *one, const void *other)
{
    uintptr_t a = (uintptr_t)((const Member *)one)->source;
    uintptr_t b = (uintptr_t)((const Member *)other)->source;
    return (a > b) - (a < b);
}

const Receivers *receivers_find(Ipc *ipc, const Outlet *outlet, const Envelope *envelope)
{
    g_autoptr(GArray) finals = final_arrivals(ipc, outlet, envelope);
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

    qsort(receivers->members, receivers->member_count, sizeof(Member), by_source);
    return receivers;
}

uint32_t receivers_count(const Receivers *receivers)
{
    return receivers->count;
}

int receivers_index(const Receivers *receivers, const void *source)
{
    Member wanted = { .source = source };
    const Member *found = bsearch(&wanted, receivers->members, receivers->member_count, sizeof(Member), by_source);
    return found ? (int)found->receiver : -1;
}
