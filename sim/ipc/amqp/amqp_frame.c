/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/amqp/amqp_frame.h"

#include <string.h>

const char *const amqp_death_names[] = { "rejected", "expired", "maxlen", "delivery-limit", NULL };
const AmqpQueueSettings amqp_queue_defaults = { .message_ttl = -1, .expires = -1, .max_length = -1, .max_bytes = -1,
                                                .delivery_limit = -1 };

/* ---- publications ---- */

AmqpContent *amqp_content_new(IpcMessage *message, const char *exchange, const char *key)
{
    AmqpContent *content = g_slice_new(AmqpContent);
    *content = (AmqpContent){ .holders = 1, .message = message, .exchange = exchange, .key = key, .ttl = message->ttl };
    return content;
}

AmqpContent *amqp_content_hold(AmqpContent *content)
{
    content->holders++;
    return content;
}

void amqp_content_drop(AmqpContent *content)
{
    if (!content || --content->holders) return;
    ipc_message_drop(content->message);
    g_free(content->deaths);
    g_slice_free(AmqpContent, content);
}

/* ---- frames ---- */

void amqp_frame_label(const void *content, GString *words)
{
    static const char *const methods[] = {
#define AMQP_METHOD_NAME(name) #name,
        AMQP_METHODS(AMQP_METHOD_NAME)
#undef AMQP_METHOD_NAME
    };
    const AmqpFrame *frame = content;
    const char *method = methods[frame->method];
    g_autofree char *small = g_ascii_strdown(g_str_has_prefix(method, "LINK_") ? method + strlen("LINK_") : method, -1);
    g_string_append(words, g_strdelimit(small, "_", '-'));
    const char *name = frame->content ? frame->content->key : frame->name;
    if (name && *name) g_string_append_printf(words, " %s", name);
    if (frame->content) g_string_append_printf(words, " #%u", (uint32_t)frame->content->message->id);
    if (frame->flags & FRAME_REDELIVERED && frame->method != FRAME_LINK_TRANSFER) g_string_append(words, " again");
}

void amqp_frame_settled(AmqpFrame *frame)
{
    if (frame->account) LIST_REMOVE(frame, entry);
    frame->account = NULL;
}

void amqp_frame_drop(AmqpFrame *frame, IpcDrop reason)
{
    if (frame->account && !frame->amqp->finished) {
        frame->account->entered += frame->fresh;
        frame->account->dropped[reason]++;
        ipc_tell(frame->amqp->ipc, &(IpcEvent){ .event = "amqp.drop", .node = frame->node,
                                                .object = frame->account->object,
                                                .message = frame->content->message->id,
                                                .reason = ipc_drop_names[reason] });
    }
    amqp_frame_settled(frame);
    amqp_content_drop(frame->content);
    g_free(frame->settings);
    g_slice_free(AmqpFrame, frame);
}

void amqp_frame_free(void *frame)
{
    amqp_frame_drop(frame, ((AmqpFrame *)frame)->fresh ? IPC_DROP_PEER_GONE : IPC_DROP_AUTO_ACK);
}

/* Returns the size in bytes.  Real AMQP sends a publication as three frames: method, header and body.  Each of them has
 * 8 bytes of overhead. */
static uint32_t size_of(const AmqpFrame *frame)
{
    enum { OVERHEAD = 8, METHOD_ID = 4, ARGUMENTS = 12, CONTENT_HEADER = 14, PROPERTY = 6 };
    if (frame->method == FRAME_HEARTBEAT || frame->method == FRAME_HEADER) return OVERHEAD;
    uint32_t size = OVERHEAD + METHOD_ID + ARGUMENTS;
    if (frame->name) size += (uint32_t)strlen(frame->name);
    if (!frame->content) return size;
    const IpcMessage *message = frame->content->message;
    for (unsigned i = 0; i < message->header_count; i++)
        size += PROPERTY + (uint32_t)(strlen(message->headers[i].key) + strlen(message->headers[i].value));
    return size + OVERHEAD + CONTENT_HEADER + OVERHEAD + message->size;
}

void amqp_frame_send(Amqp *amqp, Connection *stream, const AmqpFrame *frame)
{
    AmqpFrame *copy = g_slice_dup(AmqpFrame, frame);
    copy->amqp = amqp;
    if (copy->account) LIST_INSERT_HEAD(&amqp->flying, copy, entry);
    if (stream) connection_send(stream, copy, amqp_frame_free, size_of(copy));
    else amqp_frame_free(copy);
}

AmqpBinding *amqp_binding_copy(const AmqpBinding *binding)
{
    size_t count = 0;
    while (binding->arguments && binding->arguments[count].key) count++;
    AmqpBinding *copy = g_malloc0(sizeof *copy + (count + 1) * sizeof(AmqpArgument));
    AmqpArgument *arguments = (AmqpArgument *)(copy + 1);
    *copy = *binding;
    copy->source = g_intern_string(binding->source);
    copy->destination = g_intern_string(binding->destination);
    copy->key = g_intern_string(binding->key ? binding->key : "");
    copy->arguments = arguments;
    for (size_t i = 0; i < count; i++)
        arguments[i] = (AmqpArgument){ g_intern_string(binding->arguments[i].key),
                                       g_intern_string(binding->arguments[i].value) };
    return copy;
}

/* ---- heartbeats ---- */

static void check_silence(void *subject)
{
    AmqpHeartbeat *heartbeat = subject;
    SimTime left = connection_last_received(heartbeat->stream) + heartbeat->timeout - ipc_now(heartbeat->ipc);
    if (heartbeat->polls) left = left + heartbeat->timeout > 0 ? heartbeat->timeout : 0;
    if (left > 0) heartbeat->watch_timer = ipc_after(heartbeat->ipc, heartbeat->host, left, check_silence, heartbeat);
    else heartbeat->silent(heartbeat->owner);
}

static void send_if_idle(void *subject)
{
    AmqpHeartbeat *heartbeat = subject;
    SimTime now = ipc_now(heartbeat->ipc), interval = heartbeat->timeout / 2;
    if (heartbeat->sent + interval <= now && !heartbeat->mute) heartbeat->send(heartbeat->owner);
    SimTime left = heartbeat->sent + interval > now ? heartbeat->sent + interval - now : interval;
    heartbeat->send_timer = ipc_after(heartbeat->ipc, heartbeat->host, left, send_if_idle, heartbeat);
}

void amqp_heartbeat_start(AmqpHeartbeat *heartbeat, const Connection *stream)
{
    heartbeat->stream = stream;
    if (heartbeat->timeout < 2) return;
    heartbeat->watch_timer = ipc_after(heartbeat->ipc, heartbeat->host, heartbeat->timeout, check_silence, heartbeat);
    heartbeat->send_timer = ipc_after(heartbeat->ipc, heartbeat->host, heartbeat->timeout / 2, send_if_idle, heartbeat);
}

void amqp_heartbeat_stop(AmqpHeartbeat *heartbeat)
{
    ipc_cancel(heartbeat->ipc, &heartbeat->watch_timer);
    ipc_cancel(heartbeat->ipc, &heartbeat->send_timer);
}
