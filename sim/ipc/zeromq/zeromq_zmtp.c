/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Frames and commands of ZMTP, the protocol of ZeroMQ.  Each of them is sent as one record of a connection. */
#include <string.h>

#include "ipc/zeromq/zeromq_private.h"

/* Called if the connection was lost before the record arrived. */
static void zmtp_lost(void *content)
{
    ZmtpRecord *record = content;
    zeromq_lose(record->all, record->host, NULL, &record->parcel, IPC_DROP_PEER_GONE);
    g_slice_free(ZmtpRecord, record);
}

/* Appends the beginning of a frame up to the first unprintable character.  This is usually the topic. */
static void frame_words(const Frame *frame, GString *words)
{
    enum { LONGEST = 24 };
    const char *text = frame->data, *end;
    if (!text || !frame->size) return;
    (void)g_utf8_validate(text, MIN(frame->size, LONGEST), &end);
    gssize length = 0;
    while (length < end - text && (guchar)text[length] >= ' ') length++;
    if (length) g_string_append_printf(words, " %.*s", (int)length, text);
}

void zmtp_label(const void *content, GString *words)
{
    static const char *const commands[] = { [ZMTP_GREETING] = "greeting", [ZMTP_READY] = "ready",
                                            [ZMTP_SUBSCRIBE] = "subscribe", [ZMTP_CANCEL] = "unsubscribe",
                                            [ZMTP_PING] = "ping", [ZMTP_PONG] = "pong" };
    const ZmtpRecord *record = content;
    const IpcMessage *message = record->parcel.message;
    ZmtpKind kind = record->parcel.kind;
    if (kind == ZMTP_MESSAGE && !message) return;          /* only the last frame of a message gets a label */
    g_string_append(words, kind == ZMTP_MESSAGE ? zeromq_type_names[record->from->type] : commands[kind]);
    if (message && message->frame_count) frame_words(&message->frames[zeromq_envelope(message) + 1], words);
    if (message && kind == ZMTP_MESSAGE) g_string_append_printf(words, " #%u", (uint32_t)message->id);
}

static void count(void *content, void *data)
{
    const ZmtpRecord *record = content;
    if (record->parcel.account) record->parcel.account->in_flight++;
}

void zmtp_count(Zeromq *all) { stream_each(all->ipc, zmtp_lost, count, NULL); }

/* ---- sending ---- */

static uint32_t ready_size(const ZeromqSocket *socket)
{
    const char *id = socket->options.routing_id;
    /* A property consists of the length of its name (1 byte), the name, the length of its value (4 bytes) and the
     * value. */
    size_t properties = 1 + strlen("Socket-Type") + 4 + strlen(zeromq_type_names[socket->type]);
    if (socket->type == ZEROMQ_REQ || socket->type == ZEROMQ_DEALER || socket->type == ZEROMQ_ROUTER)
        properties += 1 + strlen("Identity") + 4 + (id ? strlen(id) : 0);
    return (uint32_t)(2 + 1 + strlen("READY") + properties);
}

static uint32_t command_size(const ZeromqSocket *socket, ZmtpKind kind)
{
    enum { GREETING = 64, PING = 9, PONG = 7 };
    return kind == ZMTP_GREETING ? GREETING : kind == ZMTP_READY ? ready_size(socket) : kind == ZMTP_PING ? PING : PONG;
}

static void record_send(Pipe *pipe, Parcel parcel, uint32_t size)
{
    const ZeromqSocket *socket = pipe->socket;
    ZmtpRecord *record = g_slice_new(ZmtpRecord);
    *record = (ZmtpRecord){ .all = socket->all, .from = socket, .host = socket->host, .returning = pipe->returning,
                            .parcel = parcel };
    connection_send(pipe->connection, record, zmtp_lost, size);
}

void zmtp_command(Pipe *pipe, ZmtpKind kind)
{
    record_send(pipe, (Parcel){ .kind = kind }, command_size(pipe->socket, kind));
    if (kind == ZMTP_READY) pipe->returning = true;
}

/* Size of a frame: one byte of flags, a length of 1 or 8 bytes, and the body. */
static uint32_t frame_size(uint32_t size) { return size + (size > UINT8_MAX ? 9 : 2); }

void zmtp_send(Pipe *pipe, Parcel parcel)
{
    const IpcMessage *message = parcel.message;
    uint32_t last = message->frame_count ? message->frames[message->frame_count - 1].size : 0;
    for (unsigned i = 0; i + 1 < message->frame_count; i++)
        record_send(pipe, (Parcel){ 0 }, frame_size(message->frames[i].size));
    /* A subscription has one more byte than its topic: 1 to subscribe, 0 to unsubscribe. */
    record_send(pipe, parcel, frame_size(last + (parcel.kind != ZMTP_MESSAGE)));
}
