/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sending agent of a channel: sends batches from the transmission queue. */
#include "ipc/queue/mq_private.h"

static NodeId host_of(const MqChannel *channel) { return channel->manager->address.host; }
static SimTime now_of(const MqChannel *channel) { return ipc_now(channel->manager->ipc); }

static IpcTimer later(MqChannel *channel, SimTime delay, IpcCall call)
{
    return ipc_after(channel->manager->ipc, host_of(channel), delay, call, channel);
}

static void out(MqChannel *channel, QueuePdu pdu)
{
    channel->sent = now_of(channel);
    queue_pdu_send(channel->manager->all, channel->connection, pdu, CHANNEL_HEADER);
}

/* ---- end of a connection ---- */

static void retry(void *subject)
{
    MqChannel *channel = subject;
    channel->counts.retries++;
    sender_attempt(channel);
}

void sender_close(MqChannel *channel)
{
    IpcTimer *timers[] = { &channel->batch_timer, &channel->beat_timer, &channel->answer_timer, &channel->idle_timer,
                           &channel->retry_timer, &channel->wake_timer };
    for (size_t i = 0; i < G_N_ELEMENTS(timers); i++) ipc_cancel(channel->manager->ipc, timers[i]);
    g_clear_pointer(&channel->connection, connection_free);
    if (channel->in_doubt) {
        if (channel->state == MQ_RUNNING || channel->state == MQ_STOPPING) {
            channel->counts.doubts++;
            channel_tell(channel, "mq.indoubt", channel->doubt_sequence, NULL);
        }
    } else if (channel->batch.gets.length) {
        channel->counts.resent += channel->batch.gets.length;
        channel_tell(channel, "mq.batch.backout", channel->batch.gets.length, NULL);
        unit_backout(&channel->batch);
    }
}

static void give_up_or_retry(MqChannel *channel, const char *reason)
{
    bool stops = channel->state == MQ_STOPPING || channel->stopped;
    channel_tell(channel, "mq.break", 0, reason);
    sender_close(channel);
    if (!stops && !channel->short_left && !channel->long_left) channel->stopped = stops = true;
    if (stops) {
        channel_state(channel, MQ_STOPPED);
        return;
    }
    bool soon = channel->short_left > 0;
    if (soon) channel->short_left--;
    else channel->long_left--;
    channel->retry_timer = later(channel, soon ? channel->settings.short_timer : channel->settings.long_timer, retry);
    channel_state(channel, MQ_RETRYING);
}

/* ---- timeouts ---- */

static void unanswered(void *subject)
{
    MqChannel *channel = subject;
    SimTime left = connection_time_left(channel->connection, channel->settings.heartbeat);
    if (left)
        channel->answer_timer = later(channel, left, unanswered);
    else
        give_up_or_retry(channel, "silent");
}

static void expect_answer(MqChannel *channel)
{
    ipc_cancel(channel->manager->ipc, &channel->answer_timer);
    if (channel->settings.heartbeat) channel->answer_timer = later(channel, channel->settings.heartbeat, unanswered);
}

static void beat(void *subject)
{
    MqChannel *channel = subject;
    SimTime due = channel->sent + channel->settings.heartbeat, now = now_of(channel);
    if (due <= now) {
        due = now + channel->settings.heartbeat;
        if (!channel->answer_timer) {
            out(channel, (QueuePdu){ .kind = QPDU_HEARTBEAT });
            expect_answer(channel);
        }
    }
    channel->beat_timer = later(channel, due - now, beat);
}

/* Closes the connection.  Called only while no batch is in progress. */
static void leave(MqChannel *channel, MqState state)
{
    sender_close(channel);
    channel_state(channel, state);
}

static void idle(void *subject)
{
    MqChannel *channel = subject;
    SimTime due = channel->idle_since + channel->settings.disconnect, now = now_of(channel);
    if (due <= now && !channel->xmitq->ready && !channel->batch.gets.length) leave(channel, MQ_INACTIVE);
    else channel->idle_timer = later(channel, due > now ? due - now : channel->settings.disconnect, idle);
}

/* ---- batches ---- */

/* Ends the batch: asks the receiver to commit it. */
static void confirm(void *subject)
{
    MqChannel *channel = subject;
    ipc_cancel(channel->manager->ipc, &channel->batch_timer);
    channel->in_doubt = true;
    channel->batch.survives_stop = true;
    channel->doubt_sequence = channel->sequence + channel->batch.gets.length;
    channel->sent_luwid++;
    out(channel, (QueuePdu){ .kind = QPDU_CONFIRM, .number = channel->doubt_sequence, .luwid = channel->sent_luwid });
    expect_answer(channel);
}

static void commit(MqChannel *channel)
{
    uint32_t count = channel->batch.gets.length;
    channel->in_doubt = false;
    channel->sequence = channel->doubt_sequence;
    channel->luwid = channel->sent_luwid;
    channel->counts.batches++;
    channel->counts.messages += count;
    channel->idle_since = now_of(channel);
    unit_commit(&channel->batch);
    channel_tell(channel, "mq.batch.commit", count, NULL);
}

void sender_resolve(MqChannel *channel, bool committed)
{
    channel_tell(channel, "mq.resolve", channel->doubt_sequence, committed ? "commit" : "backout");
    if (committed) {
        commit(channel);
        return;
    }
    channel->in_doubt = false;
    channel->counts.resent += channel->batch.gets.length;
    unit_backout(&channel->batch);
}

static void data(MqChannel *channel, QueueEntry *entry)
{
    QueuePdu pdu = { .kind = QPDU_DATA, .name = entry->target, .manager = entry->manager, .expires = entry->expires,
                     .fast = !channel->settings.normal && !entry->persistent };
    if (pdu.fast) {
        pdu.account = entry->queue->account;
        pdu.message = queue_remove(entry);
        channel->counts.fast++;
        channel->idle_since = now_of(channel);
    } else {
        unit_adopt(&channel->batch, entry);
        pdu.message = ipc_message_hold(entry->message);
        pdu.number = channel->sequence + channel->batch.gets.length;
        SimTime interval = channel->settings.batch_interval;
        if (interval && channel->batch.gets.length == 1) channel->batch_timer = later(channel, interval, confirm);
    }
    out(channel, pdu);
}

void sender_pump(MqChannel *channel)
{
    if (channel->state != MQ_RUNNING || channel->in_doubt) return;
    while (channel->batch.gets.length < channel->batch_size) {
        if (!connection_room(channel->connection)) return;
        QueueEntry *entry = queue_pick(channel->xmitq, NULL);
        if (!entry) break;
        data(channel, entry);
    }
    uint32_t count = channel->batch.gets.length;
    if (count >= channel->batch_size || (count && !channel->settings.batch_interval)) confirm(channel);
}

void sender_stop(MqChannel *channel)
{
    if (channel->batch.gets.length && !channel->in_doubt) confirm(channel);
    if (channel->in_doubt) channel_state(channel, MQ_STOPPING);
    else leave(channel, MQ_STOPPED);
}

/* ---- messages from the receiver ---- */

/* Called when the receiver accepts the channel and reports its last committed batch.  If the sender is in doubt about a
 * batch, this report decides whether the sender commits the batch or sends its messages again. */
static void accepted(MqChannel *channel, const QueuePdu *pdu)
{
    if (channel->in_doubt) sender_resolve(channel, pdu->luwid == channel->sent_luwid);
    channel->resets = false;
    if (pdu->number != channel->sequence) {
        give_up_or_retry(channel, "sequence");
        return;
    }
    channel->batch_size = MAX(1, MIN(channel->settings.batch_size, pdu->count));
    channel->short_left = channel->settings.short_retries;
    channel->long_left = channel->settings.long_retries;
    channel->idle_since = now_of(channel);
    channel_state(channel, MQ_RUNNING);
    if (channel->settings.heartbeat) channel->beat_timer = later(channel, channel->settings.heartbeat, beat);
    if (channel->settings.disconnect) channel->idle_timer = later(channel, channel->settings.disconnect, idle);
    sender_pump(channel);
}

static void confirmed(MqChannel *channel, const QueuePdu *pdu)
{
    g_assert(channel->in_doubt && pdu->luwid == channel->sent_luwid);
    commit(channel);
    if (channel->state == MQ_STOPPING) leave(channel, MQ_STOPPED);
    else sender_pump(channel);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    MqChannel *channel = user;
    QueuePdu pdu = queue_pdu_take(content);
    ipc_cancel(channel->manager->ipc, &channel->answer_timer);
    /* After an error, the receiver has cancelled the batch.  The sender returns the messages to its queue. */
    if (pdu.kind == QPDU_ERROR && channel->in_doubt) sender_resolve(channel, false);
    if (pdu.kind == QPDU_ACCEPT) accepted(channel, &pdu);
    else if (pdu.kind == QPDU_CONFIRMED) confirmed(channel, &pdu);
    else if (pdu.kind == QPDU_BEAT_BACK && channel->in_doubt) expect_answer(channel);
    else if (pdu.kind == QPDU_REFUSE || pdu.kind == QPDU_ERROR) give_up_or_retry(channel, pdu.reason);
}

static void connected(void *user, Connection *connection)
{
    MqChannel *channel = user;
    channel_state(channel, MQ_BINDING);
    out(channel, (QueuePdu){ .kind = QPDU_INIT, .name = channel->name, .number = channel->sequence,
                             .reset = channel->resets, .wait = channel->settings.heartbeat });
    expect_answer(channel);
}

static void failed(void *user, Connection *connection, int error) { give_up_or_retry(user, ipc_error_name(error)); }
static void ended(void *user, Connection *connection) { give_up_or_retry(user, "closed"); }
static void drained(void *user, Connection *connection) { sender_pump(user); }

void sender_attempt(MqChannel *channel)
{
    static const ConnectionUser calls = {
        .connected = connected, .failed = failed, .received = received, .ended = ended, .drained = drained,
        .label = queue_pdu_label,
    };
    StreamOptions options = stream_tuned(&channel->manager->tuning, channel->settings.overlay);
    ipc_cancel(channel->manager->ipc, &channel->retry_timer);
    channel->counts.attempts++;
    channel_state(channel, MQ_STARTING);
    channel->connection = connection_open(channel->manager->ipc, host_of(channel), channel->settings.to, &options,
                                          &calls, channel);
}
