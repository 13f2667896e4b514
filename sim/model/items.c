/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/items.h"

enum { INDEX_BITS = 32 }; /* of a message id; the higher bits are its producer, plus 1 */

typedef struct {
    uint8_t state : 4;        /* ItemState; ITEM_UNATTEMPTED until a consumer or relay has received it */
    uint8_t is_received : 1;  /* by a final consumer */
    uint8_t is_processed : 1; /* likewise */
    uint8_t holder;           /* the lowest bits of the number of the reader that has received it last */
} Item;

/* A message.  It is forgotten when all its items have completed, because no later event can change them. */
typedef struct {
    SimTime planned;
    const Receivers *receivers;
    uint32_t incomplete;  /* number of its items that have not completed */
    uint32_t awaited;     /* a bit for each requester that has no reply yet */
    bool producer_awaits; /* the producer is one of them */
    uint8_t requester;    /* Item.holder of the relay that has sent the last request */
    uint8_t at_producer;  /* ItemState: the outcome of the send */
    uint8_t at_requester; /* ItemState: the outcome of that request */
    Item items[];         /* in the order of the receivers */
} Work;

typedef struct {
    Completion *completion;
    GHashTable *messages; /* Work *, by the lower bits of its id; NULL: this process is no producer */
    uint32_t sent;
} Producer;

struct Items {
    Ipc *ipc;
    GArray *producers; /* Producer, by number */
    unsigned requesters;
};

static void start(Ipc *ipc, void *state)
{
    Items *all = state;
    all->ipc = ipc;
    all->producers = ipc_adopt(ipc, g_array_new(FALSE, TRUE, sizeof(Producer)), (GDestroyNotify)g_array_unref);
}

Items *items_of(Ipc *ipc)
{
    static const Library library = { .name = "items", .size = sizeof(Items), .start = start };
    return ipc_library(ipc, &library);
}

static Producer *producer_at(const Items *all, uint64_t number)
{
    return &g_array_index(all->producers, Producer, number);
}

/* Returns NULL if the id is unknown, or its message has completed. */
static Work *work_of(const Items *all, uint64_t id)
{
    uint64_t number = (id >> INDEX_BITS) - 1;
    GHashTable *messages = number < all->producers->len ? producer_at(all, number)->messages : NULL;
    return messages ? g_hash_table_lookup(messages, GUINT_TO_POINTER((uint32_t)id)) : NULL;
}

static Producer *producer_of(const Items *all, uint64_t id)
{
    return producer_at(all, (id >> INDEX_BITS) - 1);
}

static void item_set(Item *item, ItemState state)
{
    if (item->state != ITEM_COMPLETED)
        item->state = state & 0xfU;
}

/* May free `work`. */
static void complete_if_done(const Items *all, uint64_t id, Work *work, Item *item)
{
    if (!item->is_processed || work->awaited || item->state == ITEM_COMPLETED)
        return;

    item->state = ITEM_COMPLETED;
    completion_add(producer_of(all, id)->completion, work->planned, ipc_now(all->ipc));

    work->incomplete--;
    if (!work->incomplete)
        g_hash_table_remove(producer_of(all, id)->messages, GUINT_TO_POINTER((uint32_t)id));
}

/* ---- producers ---- */

void items_add_producer(Items *all, uint32_t producer, Completion *completion)
{
    g_array_set_size(all->producers, MAX(all->producers->len, producer + 1));
    GHashTable *messages = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    ipc_adopt_table(all->ipc, messages);
    *producer_at(all, producer) = (Producer){ .completion = completion, .messages = messages };
}

uint64_t items_send(Items *all, uint32_t producer, SimTime planned, const Receivers *receivers)
{
    Producer *own = producer_at(all, producer);
    own->sent++;

    uint32_t count = receivers_items(receivers);
    due_steps_count(own->completion->steps, DUE_ATTEMPTED, planned, count);
    if (count) {
        Work *work = g_malloc0(sizeof(Work) + count * sizeof(Item));
        work->planned = planned;
        work->receivers = receivers;
        work->incomplete = count;
        work->at_producer = ITEM_UNFINISHED;
        g_hash_table_insert(own->messages, GUINT_TO_POINTER(own->sent), work);
    }
    return (uint64_t)(producer + 1) << INDEX_BITS | own->sent;
}

void items_end_send(Items *all, uint32_t producer, ItemState state)
{
    const Producer *own = producer_at(all, producer);
    Work *work = g_hash_table_lookup(own->messages, GUINT_TO_POINTER(own->sent));
    if (work)
        work->at_producer = (uint8_t)state;
}

static ItemState final_state(const Work *work, const Item *item)
{
    if (work->producer_awaits || item->state == ITEM_UNATTEMPTED)
        return (ItemState)work->at_producer;
    return (ItemState)(work->awaited ? work->at_requester : item->state);
}

void items_count(const Items *all, uint32_t producer)
{
    const Producer *own = producer_at(all, producer);
    GHashTableIter messages;
    g_hash_table_iter_init(&messages, own->messages);

    for (gpointer value; g_hash_table_iter_next(&messages, NULL, &value);) {
        const Work *work = value;
        uint32_t count = receivers_items(work->receivers);
        for (uint32_t receiver = 0; receiver < count; receiver++) {
            const Item *item = &work->items[receiver];
            if (item->state != ITEM_COMPLETED)
                own->completion->states[final_state(work, item)]++;
        }
    }
}

/* ---- consumers and relays ---- */

static void item_hold(Item *item, const ItemReader *reader)
{
    item_set(item, ITEM_UNFINISHED);
    item->holder = (uint8_t)reader->number;
}

/* Returns NULL if the message was not meant for this consumer, as a dead letter is not. */
static Item *item_for(Work *work, const ItemReader *consumer)
{
    int receiver = receivers_index(work->receivers, consumer->source);
    return receiver < 0 ? NULL : &work->items[receiver];
}

static void consumer_receive(const Items *all, uint64_t id, Work *work, const ItemReader *consumer)
{
    Item *item = item_for(work, consumer);
    if (!item)
        return;

    item_hold(item, consumer);
    if (item->is_received)
        return;

    item->is_received = true;
    if (receivers_count(work->receivers))
        producer_of(all, id)->completion->received++;
    else
        consumer->counts->planned++;
}

static void consumer_release(const Items *all, uint64_t id, Work *work, const ItemReader *consumer, ItemState state)
{
    Item *item = item_for(work, consumer);
    if (!item || item->is_processed)
        return;
    if (state != ITEM_COMPLETED) {
        item_set(item, state);
        return;
    }

    item->is_processed = true;
    consumer->counts->completed++;
    complete_if_done(all, id, work, item);
}

static void relay_receive(Work *work, const ItemReader *relay)
{
    ReceiverList behind = receivers_behind(work->receivers, relay->source);
    for (uint32_t i = 0; i < behind.count; i++)
        item_hold(&work->items[behind.numbers[i]], relay);
}

/* The next reader may have the message before the relay's send returns. */
static void relay_release(Work *work, const ItemReader *relay, ItemState state)
{
    if (work->requester == (uint8_t)relay->number)
        work->at_requester = (uint8_t)state;

    ReceiverList behind = receivers_behind(work->receivers, relay->source);
    for (uint32_t i = 0; i < behind.count; i++) {
        Item *item = &work->items[behind.numbers[i]];
        if (item->holder == (uint8_t)relay->number)
            item_set(item, state);
    }
}

void items_receive(Items *all, uint64_t id, const ItemReader *reader)
{
    Work *work = work_of(all, id);
    if (!work)
        return;

    if (reader->counts)
        consumer_receive(all, id, work, reader);
    else
        relay_receive(work, reader);
}

void items_release(Items *all, uint64_t id, const ItemReader *reader, ItemState state)
{
    Work *work = work_of(all, id);
    if (!work)
        return;

    if (reader->counts)
        consumer_release(all, id, work, reader, state);
    else
        relay_release(work, reader, state);
}

/* ---- requests ---- */

uint32_t items_requester(Items *all)
{
    enum { BITS = 32 }; /* of Work.awaited; further sections share them */
    return 1U << all->requesters++ % BITS;
}

void items_request(Items *all, uint64_t id, uint32_t requester, SenderRole role)
{
    Work *work = work_of(all, id);
    if (!work || receivers_get_copies(work->receivers))
        return;

    work->awaited |= requester;
    if (role == SENDER_PRODUCER) {
        work->producer_awaits = true;
    } else {
        work->requester = work->items[0].holder;
        work->at_requester = ITEM_UNFINISHED;
    }
}

void items_reply(Items *all, uint64_t id, uint32_t requester, SenderRole role)
{
    Work *work = work_of(all, id);
    if (!work || !work->awaited)
        return;

    work->awaited &= ~requester;
    if (role == SENDER_PRODUCER)
        work->producer_awaits = false;
    complete_if_done(all, id, work, &work->items[0]);
}
