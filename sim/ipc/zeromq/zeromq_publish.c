/* SPDX-License-Identifier: GPL-3.0-or-later */
/* PUB, SUB, XPUB and XSUB: subscribers send subscriptions, publishers send matching messages. */
#include <string.h>

#include "core/each.h"
#include "ipc/zeromq/zeromq_private.h"

/* ---- topics ---- */

/* A topic with at least one subscription. */
typedef struct {
    Frame text;                 /* must be the first member, because it is the key in socket->topics */
    uint32_t count;             /* SUB, XSUB: number of subscriptions */
    GPtrArray *pipes;           /* PUB, XPUB: subscribed pipes, in order of subscription; elements: Pipe * */
} Topic;

static int compare(gconstpointer a, gconstpointer b, gpointer unused)
{
    const Frame *one = a, *two = b;
    uint32_t common = MIN(one->size, two->size);
    int order = common ? memcmp(one->data, two->data, common) : 0;
    return order ? order : (one->size > two->size) - (one->size < two->size);
}

static void topic_free(gpointer data)
{
    Topic *topic = data;
    g_ptr_array_unref(topic->pipes);
    g_free(topic->text.data);
    g_free(topic);
}

/* Returns the topic; creates it if necessary. */
static Topic *topic_of(ZeromqSocket *socket, const void *text, uint32_t size)
{
    if (!socket->topics) socket->topics = g_tree_new_full(compare, NULL, NULL, topic_free);
    Topic *topic = g_tree_lookup(socket->topics, &(Frame){ (void *)text, size });
    if (topic) return topic;
    topic = g_new(Topic, 1);
    *topic = (Topic){ { g_memdup2(text, size), size }, 0, g_ptr_array_new() };
    g_tree_insert(socket->topics, topic, topic);
    return topic;
}

/* Finds the shortest topic that is a prefix of the message and has at least *size bytes.  Returns NULL if there is
 * none.  Increases *size, so that the next call finds the next longer topic. */
static const Topic *topic_match(const ZeromqSocket *socket, const IpcMessage *message, uint32_t *size)
{
    static const Frame nothing;
    const Frame *first = message->frame_count ? message->frames : &nothing;
    const char *bytes = first->data;
    while (socket->topics && *size <= (bytes ? first->size : 0)) {
        GTreeNode *node = g_tree_lower_bound(socket->topics, &(Frame){ first->data, *size });
        if (!node) break;
        const Topic *topic = g_tree_node_value(node);
        const char *text = topic->text.data;
        uint32_t common = 0;
        while (common < topic->text.size && common < first->size && bytes[common] == text[common]) common++;
        if (common < *size) break;
        *size = common + 1;
        if (common == topic->text.size) return topic;
    }
    return NULL;
}

/* ---- the publishing side ---- */

/* A subscribing socket, through all restarts of its process. */
struct Subscriber {
    unsigned pipes;             /* those with a subscription; after the crash of a host, an old one stays for a while */
    uint64_t published;         /* value of socket->published when the last of them was closed */
};

/* Counts the messages that the peer has missed since its last subscription. */
static void subscriber_join(ZeromqSocket *socket, Pipe *pipe)
{
    if (!socket->subscribers) socket->subscribers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autofree char *name = g_strconcat(pipe->peer_owner, " ", pipe->peer_name, NULL);
    Subscriber *subscriber = g_hash_table_lookup(socket->subscribers, name);
    if (!subscriber) g_hash_table_insert(socket->subscribers, g_steal_pointer(&name), subscriber = g_new0(Subscriber, 1));

    if (!subscriber->pipes && !pipe->peer_returning)
        pipe->peer_counts->early += socket->published - subscriber->published;
    subscriber->pipes++;
    pipe->subscriber = subscriber;
}

static void subscriber_leave(const ZeromqSocket *socket, Pipe *pipe)
{
    Subscriber *subscriber = g_steal_pointer(&pipe->subscriber);
    if (!subscriber) return;
    subscriber->pipes--;
    subscriber->published = socket->published;
}

/* Reports a subscription if `what` is 1, or a cancellation if it is 0.  An XPUB socket also passes it to the
 * application as a message: the byte `what`, followed by the topic. */
static void notice(ZeromqSocket *socket, char what, const Frame *topic)
{
    if (ipc_watched(socket->all->ipc)) {
        g_autofree char *text = g_strndup(topic->size ? topic->data : "", topic->size);
        zeromq_tell(socket, what ? "zmq.subscribe" : "zmq.unsubscribe", 0, topic->size,
                    g_utf8_validate(text, topic->size, NULL) ? text : NULL);
    }
    if (socket->type != ZEROMQ_XPUB) return;
    GString *bytes = g_string_new_len(&what, 1);
    g_string_append_len(bytes, topic->data, topic->size);
    parcels_push(socket, &socket->notices, (Parcel){ .message = ipc_message_new(bytes->str, topic->size + 1) });
    g_string_free(bytes, TRUE);
    zeromq_wake_readers(socket);
}

/* Removes the pipe from the subscribers of the topic. */
static void cancel(ZeromqSocket *socket, Pipe *pipe, Topic *topic)
{
    (void)g_ptr_array_remove(topic->pipes, pipe);
    if (topic->pipes->len) return;
    notice(socket, 0, &topic->text);
    g_tree_remove(socket->topics, topic);
}

static void pub_closed(ZeromqSocket *socket, Pipe *pipe)
{
    zeromq_count_filtered(pipe);
    subscriber_leave(socket, pipe);
    for (guint i = 0; pipe->topics && i < pipe->topics->len; i++) cancel(socket, pipe, pipe->topics->pdata[i]);
    g_clear_pointer(&pipe->topics, g_ptr_array_unref);
    zeromq_wake_writers(socket);        /* with `nodrop`, they may have waited for this subscriber */
}

void zeromq_count_filtered(Pipe *pipe)
{
    uint64_t published = pipe->socket->published;
    if (!pipe->topics) return;
    pipe->peer_counts->filtered += published - pipe->published_before - pipe->matched;
    pipe->published_before = published;
    pipe->matched = 0;
}

static void add(ZeromqSocket *socket, Pipe *pipe, Topic *topic)
{
    if (!pipe->topics) {
        pipe->published_before = socket->published;
        subscriber_join(socket, pipe);
        pipe->topics = g_ptr_array_new();
    }
    bool known = g_ptr_array_find(topic->pipes, pipe, NULL);
    if (!known) {
        g_ptr_array_add(topic->pipes, pipe);
        g_ptr_array_add(pipe->topics, topic);
    }
    if ((!known && topic->pipes->len == 1) || socket->options.verbose) notice(socket, 1, &topic->text);
}

static bool pub_arrived(ZeromqSocket *socket, Pipe *pipe, Parcel parcel)
{
    const Frame *first = parcel.message->frames;
    if (parcel.kind == ZMTP_MESSAGE && socket->type == ZEROMQ_XPUB) {
        parcels_push(socket, &socket->notices, parcel);
        zeromq_wake_readers(socket);
        return true;
    }
    if (parcel.kind == ZMTP_SUBSCRIBE) add(socket, pipe, topic_of(socket, first->data, first->size));
    Topic *topic = parcel.kind == ZMTP_CANCEL && socket->topics ? g_tree_lookup(socket->topics, first) : NULL;
    if (topic && pipe->topics && g_ptr_array_remove(pipe->topics, topic)) cancel(socket, pipe, topic);
    zeromq_drop(socket, &parcel, IPC_DROP_PROTOCOL);
    return true;
}

/* Stores all pipes with a matching subscription in socket->found, without duplicates. */
static void find_subscribers(ZeromqSocket *socket, const IpcMessage *message)
{
    const Topic *topic;
    uint32_t size = 0;
    socket->stamp++;
    if (!socket->found) socket->found = g_ptr_array_new();
    g_ptr_array_set_size(socket->found, 0);
    while ((topic = topic_match(socket, message, &size)))
        FOR_POINTERS (Pipe, pipe, topic->pipes) {
            if (pipe->stamp != socket->stamp) g_ptr_array_add(socket->found, pipe);
            pipe->stamp = socket->stamp;
        }
}

/* Sends the message to each of the pipes.  If there are none, counts the message as dropped with `reason`. */
static void send_copies(ZeromqSocket *socket, IpcMessage *message, const GPtrArray *pipes, IpcDrop reason)
{
    socket->account->published++;
    for (guint i = 0; i < pipes->len; i++) pipe_offer(pipes->pdata[i], zeromq_enter(socket, ipc_message_hold(message)));
    if (pipes->len) {
        ipc_message_drop(message);
    } else {
        Parcel parcel = zeromq_enter(socket, message);
        zeromq_drop(socket, &parcel, reason);
    }
}

static int pub_send(ZeromqSocket *socket, IpcMessage *message)
{
    find_subscribers(socket, message);
    if (socket->options.nodrop)
        for (guint i = 0; i < socket->found->len; i++)
            if (!pipe_writable(socket->found->pdata[i])) return -IPC_EAGAIN;
    socket->published++;
    FOR_POINTERS (Pipe, pipe, socket->found) {
        pipe->matched++;
        if (!pipe_writable(pipe)) pipe->peer_counts->overflowed++;
    }
    send_copies(socket, message, socket->found, IPC_DROP_NO_SUBSCRIBER);
    return 0;
}

static int xpub_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    return parcels_pop(&socket->notices, parcel, NULL) ? 0 : -IPC_EAGAIN;
}

/* ---- the subscribing side ---- */

/* Sends a subscription or cancellation to one publisher.  If there is no connection, does nothing, because
 * zeromq_resubscribe() sends all subscriptions later. */
static void tell_up(ZmtpKind kind, const void *topic, uint32_t size, Pipe *pipe)
{
    bool connected = pipe->attached && (pipe->peer || pipe->handshake_done);
    if (connected) pipe_write(pipe, (Parcel){ ipc_message_new(topic, size), NULL, kind });
}

static gboolean repeat(gpointer topic, gpointer value, gpointer pipe)
{
    tell_up(ZMTP_SUBSCRIBE, ((const Frame *)topic)->data, ((const Frame *)topic)->size, pipe);
    return FALSE;
}

void zeromq_resubscribe(ZeromqSocket *socket, Pipe *pipe)
{
    uint32_t waiting = pipe->out.parcels.length;
    Parcel parcel;
    if (socket->type != ZEROMQ_SUB && socket->type != ZEROMQ_XSUB) return;
    if (socket->topics) g_tree_foreach(socket->topics, repeat, pipe);
    /* The queue may contain subscriptions for the previous connection.  Remove only those. */
    for (; waiting; waiting--) {
        (void)parcels_pop(&pipe->out, &parcel, NULL);
        if (parcel.kind == ZMTP_MESSAGE) parcels_push(socket, &pipe->out, parcel);
        else ipc_message_drop(parcel.message);
    }
}

/* Adds (ZMTP_SUBSCRIBE) or removes (ZMTP_CANCEL) one subscription.  A socket can subscribe to a topic several times.
 * It sends each subscription to the publishers, but only the last cancellation. */
static void change_subscription(ZeromqSocket *socket, ZmtpKind kind, const void *text, uint32_t size)
{
    Topic *topic = topic_of(socket, text, size);
    Pipe *pipe;
    if (kind == ZMTP_SUBSCRIBE || topic->count == 1)
        TAILQ_FOREACH(pipe, &socket->pipes, entry) tell_up(kind, text, size, pipe);
    if (kind == ZMTP_SUBSCRIBE) topic->count++;
    else if (topic->count > 1) topic->count--;
    else g_tree_remove(socket->topics, topic);
}

int zeromq_subscribe(ZeromqSocket *socket, const void *topic, uint32_t size)
{
    if (socket->type != ZEROMQ_SUB) return -IPC_EINVAL;
    change_subscription(socket, ZMTP_SUBSCRIBE, topic, size);
    return 0;
}

int zeromq_unsubscribe(ZeromqSocket *socket, const void *topic, uint32_t size)
{
    if (socket->type != ZEROMQ_SUB) return -IPC_EINVAL;
    change_subscription(socket, ZMTP_CANCEL, topic, size);
    return 0;
}

static int sub_fetch(ZeromqSocket *socket, Parcel *parcel)
{
    while (pipe_read_next(socket, parcel)) {
        uint32_t size = 0;
        if (topic_match(socket, parcel->message, &size)) return 0;
        zeromq_drop(socket, parcel, IPC_DROP_NO_SUBSCRIBER);
    }
    return -IPC_EAGAIN;
}

/* A message that starts with byte 1 subscribes, and one that starts with byte 0 unsubscribes.  Other messages are sent
 * to all publishers. */
static int xsub_send(ZeromqSocket *socket, IpcMessage *message)
{
    const Frame *first = message->frames;
    const uint8_t *bytes = message->frame_count ? first->data : NULL;
    if (bytes && bytes[0] <= 1) {
        change_subscription(socket, bytes[0] ? ZMTP_SUBSCRIBE : ZMTP_CANCEL, bytes + 1, first->size - 1);
        ipc_message_drop(message);
        return 0;
    }
    g_autoptr(GPtrArray) pipes = g_ptr_array_new();
    Pipe *pipe;
    TAILQ_FOREACH(pipe, &socket->pipes, entry) g_ptr_array_add(pipes, pipe);
    send_copies(socket, message, pipes, IPC_DROP_PEER_GONE);
    return 0;
}

const Pattern zeromq_pub = {
    .peers = 1 << ZEROMQ_SUB | 1 << ZEROMQ_XSUB, .closed = pub_closed, .arrived = pub_arrived, .send = pub_send,
};
const Pattern zeromq_xpub = {
    .peers = 1 << ZEROMQ_SUB | 1 << ZEROMQ_XSUB, .closed = pub_closed, .arrived = pub_arrived,
    .send = pub_send, .fetch = xpub_fetch,
};
const Pattern zeromq_sub = { .peers = 1 << ZEROMQ_PUB | 1 << ZEROMQ_XPUB, .fetch = sub_fetch };
const Pattern zeromq_xsub = {
    .peers = 1 << ZEROMQ_PUB | 1 << ZEROMQ_XPUB, .send = xsub_send, .fetch = zeromq_queue_fetch,
    .readable = pipe_waits,
};
