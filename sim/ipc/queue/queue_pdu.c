/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Protocol messages of queues and queue managers. */
#include "ipc/queue/queue_private.h"

QueuePdu *queue_pdu_new(Queues *all, QueuePduKind kind)
{
    QueuePdu *pdu = g_slice_new(QueuePdu);
    *pdu = (QueuePdu){ .all = all, .kind = (uint8_t)kind, .expires = -1 };
    LIST_INSERT_HEAD(&all->pdus, pdu, others);
    return pdu;
}

void queue_pdu_free(QueuePdu *pdu)
{
    LIST_REMOVE(pdu, others);
    ipc_message_drop(pdu->message);
    g_slice_free(QueuePdu, pdu);
}

/* Called when a connection ends before it has delivered `content`.  If this was the only copy of a message, the
 * message is lost. */
static void lost(void *content)
{
    QueuePdu *pdu = content;
    if (pdu->account && !pdu->all->stopped) {
        IpcDrop reason = pdu->fast ? IPC_DROP_NONPERSISTENT_CHANNEL : IPC_DROP_PEER_GONE;
        pdu->account->dropped[reason]++;
        ipc_tell(pdu->all->ipc, &(IpcEvent){ .event = "q.drop", .object = pdu->account->object,
                                             .message = pdu->message->id, .reason = ipc_drop_names[reason] });
    }
    queue_pdu_free(pdu);
}

void queue_pdu_label(const void *content, GString *words)
{
    static const char *const kinds[] = {
        "open", "close", "put", "get", "notify", "commit", "backout", "reply", "notice", "init", "accept", "refuse",
        "data", "confirm?", "confirmed", "heartbeat", "heartbeat back", "error",
    };
    const QueuePdu *pdu = content;
    g_string_append(words, kinds[pdu->kind]);
    if (pdu->name) g_string_append_printf(words, " %s", pdu->name);
    if (pdu->message) g_string_append_printf(words, " #%u", (uint32_t)pdu->message->id);
    if (pdu->message && pdu->backouts) g_string_append(words, " again");
}

void queue_pdu_send(Connection *connection, QueuePdu *pdu, uint32_t header_size)
{
    enum { BARE = 32 };
    connection_send(connection, pdu, lost, pdu->message ? pdu->message->size + header_size : BARE);
}

StreamOptions queue_stream_options(const QueueStoreSettings *settings)
{
    StreamOptions options = stream_defaults;
    options.overlay = settings->overlay;
    options.keepalive_idle = options.keepalive_interval = settings->heartbeat;
    options.keepalive_probes = 2;
    options.user_timeout = 3 * settings->heartbeat;
    return options;
}
