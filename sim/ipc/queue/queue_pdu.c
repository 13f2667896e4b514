/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Protocol messages of queues and queue managers. */
#include "ipc/queue/queue_private.h"

QueuePdu queue_pdu_take(void *record)
{
    QueuePdu pdu = *(QueuePdu *)record;
    g_slice_free(QueuePdu, record);
    return pdu;
}

/* Called when a connection ends before it has delivered `content`.  If this was the only copy of a message, the
 * message is lost. */
static void lost(void *content)
{
    QueuePdu pdu = queue_pdu_take(content);
    if (pdu.account && !pdu.all->stopped) {
        IpcDrop reason = pdu.fast ? IPC_DROP_NONPERSISTENT_CHANNEL : IPC_DROP_PEER_GONE;
        pdu.account->dropped[reason]++;
        ipc_tell(pdu.all->ipc, &(IpcEvent){ .event = "q.drop", .node = pdu.sender, .object = pdu.account->object,
                                            .message = pdu.message->id, .reason = ipc_drop_names[reason] });
    }
    ipc_message_drop(pdu.message);
}

static void count(void *content, void *unused)
{
    const QueuePdu *pdu = content;
    if (pdu->account) pdu->account->in_flight++;
}

void queue_pdu_count(Queues *all) { stream_each(all->ipc, lost, count, NULL); }

void queue_pdu_label(const void *content, GString *words)
{
    static const char *const kinds[] = {
        "open", "close", "put", "get", "notify", "commit", "backout", "reply", "notice", "init", "accept", "refuse",
        "data", "confirm?", "confirmed", "heartbeat", "heartbeat back", "error",
    };
    const QueuePdu *pdu = content;
    g_string_append(words, pdu->kind == QPDU_GET && !pdu->wait ? "poll" : kinds[pdu->kind]);
    if (pdu->name) g_string_append_printf(words, " %s", pdu->name);
    if (pdu->message) g_string_append_printf(words, " #%u", (uint32_t)pdu->message->id);
    if (pdu->message && pdu->backouts) g_string_append(words, " again");
}

void queue_pdu_send(Queues *all, Connection *connection, QueuePdu pdu, uint32_t header_size)
{
    enum { BARE = 32 };
    uint32_t size = pdu.message ? pdu.message->size + header_size : BARE;
    pdu.all = all;
    pdu.sender = connection_here(connection).host;
    connection_send(connection, g_slice_dup(QueuePdu, &pdu), lost, size);
}

StreamOptions queue_stream_options(const QueueStoreSettings *settings)
{
    SimTime interval = settings->heartbeat;
    StreamTuning tuning = { .user_timeout = 3 * interval, .idle = interval, .interval = interval, .probes = 2 };
    StreamOptions options = stream_tuned(&tuning, settings->overlay);
    options.is_patient = true;          /* the timeout stands for heartbeats */
    return options;
}
