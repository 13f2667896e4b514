/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Producers that publish to an exchange. */

#include "ipc/amqp/amqp_frame.h"
#include "ipc/amqp/amqp_topology_private.h"

#define RETRY (100 * SIM_MS)    /* delay before the next attempt to connect */

typedef struct {
    uint64_t number;            /* sequence number; the broker's confirm contains this number */
    const char *key;
    IpcMessage *message;
} Unconfirmed;

typedef struct {
    Resource of_keeper;         /* must be the first member */
    Resource of_thread, of_program;
    DeclaredExchange *exchange;
    OutletOptions options;
    Process *keeper;            /* second process; keeps the connection open, and waits for the last confirms */
    AmqpChannel *channel;       /* NULL: disconnected */
    GQueue unconfirmed;         /* elements: Unconfirmed *, ascending by number */
    bool is_ready;              /* `channel` is set up, and the unconfirmed messages were sent again */
    bool was_refused;           /* the last confirm was negative */
    bool over;                  /* the producer has finished */
    WaitList changed;           /* `keeper` waits here for the last confirm, or the end of the channel */
    WaitList ready;             /* the producer waits here for a connection */
    WaitList settled;           /* the producer waits here until no message is unconfirmed */
} ProducerHandle;

static bool is_done(const ProducerHandle *producer) { return producer->over && !producer->unconfirmed.length; }

static void unconfirmed_free(void *open)
{
    ipc_message_drop(((Unconfirmed *)open)->message);
    g_free(open);
}

static void confirmed(void *user, uint64_t number, bool multiple, bool stored)
{
    ProducerHandle *producer = user;
    AmqpProducerCounts *counts = &producer->exchange->counts;
    for (GList *l = producer->unconfirmed.head, *next; l; l = next) {
        Unconfirmed *open = l->data;
        next = l->next;
        if (open->number > number) break;
        if (open->number != number && !multiple) continue;
        if (stored) counts->confirmed++;
        else counts->refused++;
        producer->was_refused = !stored;
        unconfirmed_free(open);
        g_queue_delete_link(&producer->unconfirmed, l);
    }
    wait_list_wake_all(&producer->settled);
    if (is_done(producer)) wait_list_wake_all(&producer->changed);
}

static void closed(void *user, AmqpChannel *channel)
{
    ProducerHandle *producer = user;
    wait_list_wake_all(&producer->changed);
}

/* Publishes a message, and sets *number to its sequence number on the channel. */
static int send(ProducerHandle *producer, const char *key, IpcMessage *message, uint64_t *number)
{
    AmqpTarget to = { producer->exchange->name, key, producer->options.mandatory };
    int error = amqp_publish(producer->channel, &to, ipc_message_hold(message));
    if (!error) *number = amqp_published(producer->channel);
    return error;
}

static void resend(ProducerHandle *producer)
{
    /* Confirms can arrive while a send blocks.  They must not match the numbers from the previous channel. */
    for (GList *l = producer->unconfirmed.head; l; l = l->next) ((Unconfirmed *)l->data)->number = UINT64_MAX;

    for (GList *l = producer->unconfirmed.head; l; l = l->next) {
        Unconfirmed *open = l->data;
        if (send(producer, open->key, open->message, &open->number) < 0) return;
        producer->exchange->counts.resent++;
    }
}

static int open_channel(ProducerHandle *producer, AmqpConnection *connection)
{
    AmqpConfirmed call = producer->options.confirm ? confirmed : NULL;
    if (producer->exchange->topology->version == AMQP_1_0)
        return amqp10_sender(connection, producer->exchange->name, call, producer, &producer->channel);
    int error = amqp_channel_open(connection, &producer->channel);
    if (!error) error = amqp_topology_redeclare_exchange(producer->exchange, producer->channel);
    return error || !call ? error : amqp_confirm(producer->channel, call, producer);
}

void amqp_producer_free(void *handle)
{
    g_queue_clear_full(&((ProducerHandle *)handle)->unconfirmed, unconfirmed_free);
    g_free(handle);
}

static void keep(Process *self, void *argument)
{
    ProducerHandle *producer = argument;
    const AmqpTopology *topology = producer->exchange->topology;
    do {
        AmqpConnection *connection;
        if (amqp_connect(self, topology->broker, &topology->client, &connection) < 0) {
            process_sleep(self, RETRY);
            continue;
        }
        if (open_channel(producer, connection) == 0) {
            amqp_channel_on_closed(producer->channel, closed, producer);
            producer->exchange->counts.connections++;
            resend(producer);
            producer->is_ready = true;
            wait_list_wake_all(&producer->ready);
            while (amqp_channel_is_open(producer->channel) && !is_done(producer))
                (void)process_wait(self, &producer->changed, -1);
        }
        producer->channel = NULL;
        producer->is_ready = false;
        amqp_close(connection);
        if (!producer->options.resend) {
            producer->exchange->counts.given_up += producer->unconfirmed.length;
            g_queue_clear_full(&producer->unconfirmed, unconfirmed_free);
            wait_list_wake_all(&producer->settled);
        }
        if (!is_done(producer)) process_sleep(self, RETRY);
    } while (!is_done(producer));
}

/* Each producer has a second process, `keeper`, for its connection.  This process crashes with the producer, but
 * continues if the producer ends normally. */
static void thread_ended(Resource *resource, ProcessEnd why)
{
    ProducerHandle *producer = (ProducerHandle *)((char *)resource - offsetof(ProducerHandle, of_thread));
    producer->over = true;
    if (why == PROCESS_CRASHED) process_crash(producer->keeper);
    else if (why == PROCESS_EXITED) wait_list_wake_all(&producer->changed);
}

static void program_ended(Resource *resource, ProcessEnd why)
{
    ProducerHandle *producer = (ProducerHandle *)((char *)resource - offsetof(ProducerHandle, of_program));
    if (why == PROCESS_CRASHED) process_crash(producer->keeper);
}

static void keeper_ended(Resource *resource, ProcessEnd why)
{
    ProducerHandle *producer = (ProducerHandle *)resource;
    process_disowns(&producer->of_thread);
    process_disowns(&producer->of_program);
    producer->exchange->counts.given_up += producer->unconfirmed.length;
    g_ptr_array_remove(producer->exchange->topology->producers, producer);
}

static void *producer_open(void *object, Process *thread, const OutletOptions *options)
{
    ProducerHandle *producer = g_new0(ProducerHandle, 1);
    char *name = g_strconcat(process_name(thread), ".amqp", NULL);
    *producer = (ProducerHandle){ .of_thread.end = thread_ended, .of_keeper.end = keeper_ended, .exchange = object,
                                  .of_program.end = program_ended, .options = *options };
    if (options->role == SENDER_RELIABLE_RELAY) producer->options.resend = producer->options.wait = true;
    producer->options.confirm |= producer->options.resend || producer->options.wait;
    producer->keeper = process_spawn(process_ipc(thread), process_host(thread), name, keep, producer);
    g_free(name);               /* now, because the run may end while this thread waits below */
    process_owns(producer->keeper, &producer->of_keeper);
    process_owns(thread, &producer->of_thread);
    if (program_of(thread)) program_owns(program_of(thread), &producer->of_program);
    g_ptr_array_add(producer->exchange->topology->producers, producer);
    while (!producer->is_ready) (void)process_wait(thread, &producer->ready, -1);
    return producer;
}

static bool usable(const ProducerHandle *producer)
{
    return producer->is_ready && amqp_channel_is_open(producer->channel);
}

/* Publishes a message.  With the option `confirm`, keeps the message until the broker has confirmed it. */
static int producer_put(void *handle, IpcMessage *message, const char *key)
{
    ProducerHandle *producer = handle;
    Process *self = producer->of_thread.process;
    int error = -IPC_ENOTCONN;
    uint64_t number = 0;
    process_keep(self, message);
    do {
        while (!usable(producer) && producer->options.resend) (void)process_wait(self, &producer->ready, -1);
        if (!usable(producer)) break;
        error = send(producer, key, message, &number);
    } while (error < 0 && producer->options.resend);
    process_unkeep(self, message);

    const DeclaredExchange *to = producer->exchange;
    if (error < 0 && producer->options.role == SENDER_LOSSY_RELAY)
        account_refuse(amqp_account_at(amqp_of(process_ipc(self)), to->topology->broker, to->name), IPC_DROP_PEER_GONE);
    if (error < 0 || !producer->options.confirm) {
        ipc_message_drop(message);
        return error;
    }
    Unconfirmed *open = g_new(Unconfirmed, 1);
    *open = (Unconfirmed){ number, g_intern_string(key), message };
    g_queue_push_tail(&producer->unconfirmed, open);
    while (producer->options.wait && producer->unconfirmed.length) (void)process_wait(self, &producer->settled, -1);
    return producer->options.role == SENDER_RELIABLE_RELAY && producer->was_refused ? -IPC_ENOBUFS : 0;
}

Outlet amqp_topology_outlet(AmqpTopology *topology, const char *exchange)
{
    return (Outlet){ .object = g_hash_table_lookup(topology->exchanges, exchange), .open = producer_open,
                     .put = producer_put, .route = amqp_topology_route, .copies = amqp_topology_copies };
}
