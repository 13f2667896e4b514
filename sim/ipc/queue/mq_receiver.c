/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Receiving agent of a channel: puts messages on their queues and commits batches. */
#include "ipc/queue/mq_private.h"

struct Agent {
    LIST_ENTRY(Agent) others;
    MqManager *manager;
    MqChannel *channel;         /* NULL: the sender has not named the channel yet */
    Connection *connection;
    UnitOfWork batch;
    uint32_t batch_count;       /* number of messages in the current batch, including dead letters */
    QueuePdu *held;             /* message that cannot be delivered yet */
    uint32_t tries;
    SimTime heartbeat, last_received;
    IpcTimer retry, silence, beat;
};

static IpcTimer later(Agent *agent, SimTime delay, IpcCall call)
{
    return ipc_after(agent->manager->ipc, agent->manager->address.host, delay, call, agent);
}

static QueuePdu *flow_new(const Agent *agent, QueuePduKind kind) { return queue_pdu_new(agent->manager->all, kind); }
static void out(Agent *agent, QueuePdu *pdu) { flow_send(agent->connection, pdu); }

/* Returns the message counters of the queue to which the message is addressed. */
static Account *account_of(const Agent *agent, const QueuePdu *pdu)
{
    return queue_account(agent->manager->store, pdu->name ? pdu->name : "");
}

static void forget(Agent *agent)
{
    QueuePdu *held = g_steal_pointer(&agent->held);
    if (!held) return;
    if (held->fast) {                                   /* the sender keeps no copy, so the message is lost */
        Account *account = account_of(agent, held);
        account->entered++;
        account->dropped[IPC_DROP_NONPERSISTENT_CHANNEL]++;
    }
    queue_pdu_free(held);
}

void agent_end(Agent *agent)
{
    MqManager *manager = agent->manager;
    MqChannel *channel = agent->channel;
    bool stopped = manager->all->stopped;
    LIST_REMOVE(agent, others);
    ipc_cancel(manager->ipc, &agent->retry), ipc_cancel(manager->ipc, &agent->silence),
        ipc_cancel(manager->ipc, &agent->beat);
    if (!stopped) connection_free(agent->connection);
    if (stopped && agent->held) queue_pdu_free(agent->held);
    else forget(agent);
    unit_backout(&agent->batch);
    if (channel && channel->agent == agent) {
        if (agent->batch_count && !stopped) channel_tell(channel, "mq.batch.backout", agent->batch_count, NULL);
        channel->agent = NULL;
        if (!stopped) channel_state(channel, channel->stopped ? MQ_STOPPED : MQ_INACTIVE);
    }
    g_free(agent);
}

void agent_count(Agent *agent, MqChannelStatus *status) { status->in_batch = agent->batch_count; }

/* ---- delivery ---- */

static int put(Agent *agent, const QueuePdu *pdu, const Destination *destination, const char *reason)
{
    QueueEntry *entry = entry_new(destination->queue, ipc_message_hold(pdu->message));
    entry->target = destination->target;
    entry->manager = destination->manager;
    entry->expires = pdu->expires;
    entry->reason = reason;
    if (reason) entry->meant_for = account_of(agent, pdu);
    int error = queue_add(destination->queue, entry, pdu->fast ? NULL : &agent->batch);
    if (error) entry_free(entry);
    else if (destination->target) queue_tell(destination->queue, "mq.xmit", NULL, destination->manager);
    return error;
}

/* Puts an undeliverable message on the dead-letter queue.  If this fails, a message outside of a batch is dropped.
 * Returns false only if a message of a batch could not be stored. */
static bool dead_letter(Agent *agent, const QueuePdu *pdu, const char *reason)
{
    const MqManager *manager = agent->manager;
    Queue *queue = manager->dead_letters && agent->channel->settings.uses_dead_letters
                 ? queue_find(manager->store, manager->dead_letters) : NULL;
    Destination destination = { .queue = queue };
    if (queue && put(agent, pdu, &destination, reason) == 0) {
        queue_tell(queue, "mq.dlq", NULL, reason);
        return true;
    }
    if (!pdu->fast) return false;
    Account *account = account_of(agent, pdu);
    account->entered++;
    account->dropped[IPC_DROP_DEAD_LETTER_MISSING]++;
    return true;
}

static void give_up(Agent *agent, const char *reason)
{
    QueuePdu *pdu = flow_new(agent, QPDU_ERROR);
    pdu->reason = reason;
    out(agent, pdu);
    agent_end(agent);
}

static void retry_delivery(void *subject);

/* Sends heartbeats while the agent waits to deliver a message again.  The agent reads no data during this time, so the
 * sender would otherwise declare the channel failed. */
static void beat(void *subject)
{
    Agent *agent = subject;
    out(agent, flow_new(agent, QPDU_BEAT_BACK));
    agent->beat = later(agent, MAX(1, agent->heartbeat / 2), beat);
}

static void hold(Agent *agent, QueuePdu *pdu)
{
    if (!agent->held) {
        agent->tries = 0;
        connection_pause(agent->connection, true);
        channel_state(agent->channel, MQ_PAUSED);
        if (agent->heartbeat) beat(agent);
    }
    agent->held = pdu;
    agent->tries++;
    agent->retry = later(agent, agent->channel->settings.message_timer, retry_delivery);
}

static void release(Agent *agent)
{
    agent->held = NULL;
    ipc_cancel(agent->manager->ipc, &agent->beat);
    channel_state(agent->channel, MQ_RUNNING);
}

/* Puts a message on its queue, or schedules a retry.  Returns false if it has closed the connection. */
static bool deliver(Agent *agent, QueuePdu *pdu)
{
    Destination destination;
    uint32_t retries = agent->channel->settings.message_retries;
    int error = manager_resolve(agent->manager, pdu->name ? pdu->name : "", pdu->manager, &destination);
    bool unknown = error == -IPC_ENOENT || error == -IPC_EHOSTUNREACH;
    if (!error) error = put(agent, pdu, &destination, NULL);
    if (error && !unknown && (agent->held ? agent->tries : 0) < retries) {
        hold(agent, pdu);
        return true;
    }
    if (error && !dead_letter(agent, pdu, queue_reason(error))) {
        if (!agent->held) queue_pdu_free(pdu);
        give_up(agent, queue_reason(error));
        return false;
    }
    if (!pdu->fast) agent->batch_count++;
    else agent->channel->counts.fast++;
    bool was_held = agent->held != NULL;
    if (was_held) release(agent);
    queue_pdu_free(pdu);
    if (was_held) connection_pause(agent->connection, false);
    return true;
}

static void retry_delivery(void *subject)
{
    Agent *agent = subject;
    (void)deliver(agent, agent->held);
}

/* ---- the protocol ---- */

static void silent(void *subject)
{
    Agent *agent = subject;
    SimTime now = ipc_now(agent->manager->ipc), due = agent->last_received + 2 * agent->heartbeat;
    if (due <= now && !agent->held) agent_end(agent);
    else agent->silence = later(agent, due > now ? due - now : 2 * agent->heartbeat, silent);
}

static void refuse(Agent *agent, const char *reason)
{
    QueuePdu *pdu = flow_new(agent, QPDU_REFUSE);
    pdu->reason = reason;
    out(agent, pdu);
    agent_end(agent);
}

static void init(Agent *agent, const QueuePdu *pdu)
{
    MqChannel *channel = mq_channel_find(agent->manager, pdu->name);
    if (!channel || channel->sender || channel->stopped) {
        refuse(agent, channel && !channel->sender ? "stopped" : "unknown-channel");
        return;
    }
    if (channel->agent) agent_end(channel->agent);
    channel->agent = agent;
    agent->channel = channel;
    agent->heartbeat = pdu->wait;
    if (pdu->reset) channel->sequence = pdu->number, channel->luwid = 0;
    channel->counts.attempts++;
    channel_state(channel, MQ_RUNNING);
    QueuePdu *answer = flow_new(agent, QPDU_ACCEPT);
    answer->number = channel->sequence;
    answer->last_luwid = channel->luwid;
    answer->count = channel->settings.batch_size;
    out(agent, answer);
    if (agent->heartbeat) agent->silence = later(agent, 2 * agent->heartbeat, silent);
}

static void commit(Agent *agent, const QueuePdu *pdu)
{
    MqChannel *channel = agent->channel;
    g_assert(pdu->number == channel->sequence + agent->batch_count);
    channel->sequence = pdu->number;
    channel->luwid = pdu->luwid;
    channel->counts.batches++;
    channel->counts.messages += agent->batch_count;
    channel_tell(channel, "mq.batch.commit", agent->batch_count, NULL);
    agent->batch_count = 0;
    unit_commit(&agent->batch);
    QueuePdu *answer = flow_new(agent, QPDU_CONFIRMED);
    answer->luwid = pdu->luwid;
    out(agent, answer);
}

static void data(Agent *agent, QueuePdu *pdu)
{
    if (pdu->account) pdu->account->delivered++, pdu->account = NULL;
    g_assert(pdu->fast || pdu->number == agent->channel->sequence + agent->batch_count + 1);
    (void)deliver(agent, pdu);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    Agent *agent = user;
    QueuePdu *pdu = content;
    agent->last_received = ipc_now(agent->manager->ipc);
    if (pdu->kind == QPDU_DATA) {
        data(agent, pdu);
        return;
    }
    if (pdu->kind == QPDU_INIT) init(agent, pdu);
    else if (pdu->kind == QPDU_CONFIRM) commit(agent, pdu);
    else if (pdu->kind == QPDU_HEARTBEAT) out(agent, flow_new(agent, QPDU_BEAT_BACK));
    queue_pdu_free(pdu);
}

static void ended(void *user, Connection *connection) { agent_end(user); }

static bool incoming(void *user, Connection *connection)
{
    static const ConnectionUser calls = { .received = received, .ended = ended, .label = queue_pdu_label };
    MqManager *manager = user;
    Agent *agent = g_new0(Agent, 1);
    *agent = (Agent){ .manager = manager, .connection = connection, .last_received = ipc_now(manager->ipc) };
    LIST_INSERT_HEAD(&manager->agents, agent, others);
    connection_use(connection, &calls, agent);
    return true;
}

void receiver_listen(MqManager *manager)
{
    enum { BACKLOG = 100 };
    ListenerSettings settings = { .backlog = BACKLOG, .options = stream_defaults, .incoming = incoming,
                                  .user = manager };
    manager->listener = listener_open(manager->ipc, manager->address, &settings);
    g_assert(manager->listener);
}
