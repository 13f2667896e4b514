/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Opens and closes the sockets of the nodes that this agent runs.  Converts messages to frames and back.  This
 * file is used with all transports. */
#include <errno.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "protocol/fail.h"
#include "world/real/real_private.h"
#include "world/transport/drop.h"

struct sockaddr_in agent_address(const Real *real, NodeId node)
{
    return (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons(real->ports[node]),
                                 .sin_addr = real->hosts[agent_of(real, node)] };
}

static bool node_open(World *world, NodeId node)
{
    Real *real = world->real;
    int type = real->transport->type;
    struct epoll_event event = { .events = EPOLLIN, .data.u64 = node };
    struct sockaddr_in at = agent_address(real, node);          /* at first the port is 0: the kernel chooses one */
    socklen_t length = sizeof at;
    int made = socket(AF_INET, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), on = 1;
    if (made < 0) return false;
    /* Allow the node to use its port again after a restart, even if old connections still occupy the port. */
    if (type == SOCK_STREAM) (void)setsockopt(made, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    if (bind(made, (struct sockaddr *)&at, sizeof at) || getsockname(made, (struct sockaddr *)&at, &length) ||
        (type == SOCK_STREAM && listen(made, SOMAXCONN)) || epoll_ctl(real->epoll, EPOLL_CTL_ADD, made, &event)) {
        close(made);
        return false;
    }
    real->ports[node] = ntohs(at.sin_port);
    real->sockets[node] = made;
    if (type == SOCK_DGRAM) socket_set_buffer(made, SO_RCVBUF, SO_RCVBUFFORCE);
    return true;
}

/* Closes the socket of a node.  Returns the number of messages that have arrived but that the node has not read. */
static uint64_t node_close(World *world, NodeId node)
{
    uint64_t messages = world->real->transport->drain(world, node);
    close(world->real->sockets[node]);
    world->real->sockets[node] = -1;
    return messages;
}

bool sockets_open(World *world)
{
    Real *real = world->real;
    struct rlimit files;
    if (!getrlimit(RLIMIT_NOFILE, &files)) files.rlim_cur = files.rlim_max, (void)setrlimit(RLIMIT_NOFILE, &files);
    real->transport = world->scenario->settings.transport == TRANSPORT_TCP ? &transport_tcp : &transport_udp;
    real->sockets = g_new(int, world->nodes);
    real->ports = g_new0(uint16_t, world->nodes);
    memset(real->sockets, 0xff, world->nodes * sizeof *real->sockets);
    real->epoll = epoll_create1(EPOLL_CLOEXEC);
    if (real->epoll < 0 || !real->transport->prepare(world)) return false;
    for (NodeId v = real->agent; v < world->nodes; v += real->agents)
        if (!node_open(world, v)) return false;
    /* Close the sockets of nodes that are down.  They were opened only to give each node a different port. */
    for (NodeId v = real->agent; v < world->nodes; v += real->agents)
        if (!bit_get(world->up, v)) (void)node_close(world, v);
    return true;
}

void sockets_node_changed(World *world, NodeId node)
{
    Real *real = world->real;
    bool up = bit_get(world->up, node), open = real->sockets[node] >= 0;
    if (!up && real->transport->node_down) real->transport->node_down(world, node);
    if (!node_is_here(world, node) || up == open) return;
    if (!up) {
        uint64_t unread = node_close(world, node);
        world->counters.dropped[DROP_NODE_DOWN] += unread;
        world->counters.reached += unread;
    } else if (!node_open(world, node)) {
        g_printerr("banyan: node %u cannot open port %u again: %s\n", node, real->ports[node], g_strerror(errno));
        _exit(1);
    }
}

void sockets_send(World *world, const Event *event)
{
    const Message message = world->bodies.list[event->word].message;
    if (message.data && sizeof(WireFrame) + message.data_size > FRAME_MOST) {
        node_fail(world_node(world, event->from), "a message has %u bytes of data, but on sockets at most %zu fit; "
                  "send several messages", message.data_size, FRAME_MOST - sizeof(WireFrame));
    } else if (world->real->transport->transmit(world, event)) {
        world->real->tally.datagrams++;
    } else {                                    /* the node has just gone down, or a buffer is full */
        message_dropped(world, &(Drop){ event->from, event->to, &message, DROP_QUEUE_FULL, .resent = false });
        if (message.flags & MESSAGE_CONNECTED)
            connection_reset(world, event->from, event->to, world_latency(world, event->to, event->from), &message);
    }
    copy_end(world, event->word);
}

void sockets_close(World *world)
{
    for (NodeId v = 0; v < world->nodes; v++)
        if (world->real->sockets[v] >= 0) world->real->tally.in_flight += node_close(world, v);
}

static const char padding[FRAME_MOST];

size_t frame_write(const World *world, const Event *event, WireFrame *frame, struct iovec parts[FRAME_PARTS])
{
    const Message *message = &world->bodies.list[event->word].message;
    uint32_t data_size = message->data ? message->data_size : 0;
    size_t used = sizeof *frame + data_size, size = MIN(MAX(used, message->size), FRAME_MOST);
    *frame = (WireFrame){
        .token = world->real->token, .word = message->word, .due = event->time, .from = event->from, .to = event->to,
        .publication = message->publication, .size = message->size, .data_size = data_size, .length = (uint32_t)size,
        .hops = message->hops, .kind = message->kind, .flags = message->flags,
    };
    parts[0] = (struct iovec){ frame, sizeof *frame };
    parts[1] = (struct iovec){ (void *)message->data, data_size };
    parts[2] = (struct iovec){ (void *)padding, size > used ? size - used : 0 };
    return size;
}

bool frame_read(const World *world, NodeId node, const char *bytes, size_t size, WireFrame *frame)
{
    if (size < sizeof *frame) return false;
    memcpy(frame, bytes, sizeof *frame);
    return frame->token == world->real->token && frame->to == node && frame->from < world->nodes &&
           frame->length <= FRAME_MOST && sizeof *frame + frame->data_size <= frame->length &&
           (frame->publication == PUBLICATION_NONE || frame->publication < world->publication_count);
}

/* Returns the planned time of a publication; 0 for PUBLICATION_NONE. The clocks of two machines differ a little, so a
 * message can seem to arrive before its publication exists. */
static SimTime published_at(const World *world, uint32_t publication)
{
    return publication == PUBLICATION_NONE ? 0 : world->publications[publication].public.published;
}

void frame_receive(World *world, const WireFrame *frame, const char *bytes)
{
    bool fresh;
    world->real->tally.read++;
    Message message = {
        .word = frame->word, .data = frame->data_size ? bytes + sizeof *frame : NULL, .data_size = frame->data_size,
        .publication = frame->publication, .size = frame->size, .hops = frame->hops, .kind = frame->kind,
        .flags = frame->flags,
    };
    SimTime published = may_list_publications(&message) ? batch_published(world, &message)
                                                        : published_at(world, frame->publication);
    if (published < 0) message.data = NULL, message.data_size = 0, message.flags |= MESSAGE_JUNK;
    agent_catch_up(world, published);
    histogram_add(&world->real->late, (uint64_t)MAX(world->now - frame->due, 0));
    uint32_t body = bodies_find(&world->bodies, &message, &fresh);
    if (fresh) body_begin(world, &message);
    world->bodies.list[body].copies++;
    node_receive(world, frame->to, frame->from, body);
}

uint64_t frame_unread(World *world, const WireFrame *frame)
{
    world->real->tally.unread++;
    if (!(frame->flags & MESSAGE_RESET)) return 1;
    world->resets--;
    return 0;
}
