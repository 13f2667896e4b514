/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Descriptors that are followed by bytes that are not zero.  Built with old headers, this plug-in shows whether the
 * program reads beyond their end. */
#include <string.h>

#include "overlay/overlay.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

static void publish(Node *self, const Message *message)
{
    node_send_neighbors(self, NODE_NONE, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static struct {
    Protocol protocol;
    char rest[256];
} plain = {
    .protocol = { .variant = { .name = "plain" }, .publish = publish, .receive = receive },
};

static const Protocol *work(const void *config)
{
    return &plain.protocol;
}

static struct {
    Protocol protocol;
    char rest[256];
} chooser = {
    .protocol = { .variant = { .name = "chooser" }, .work = work },
};

static void start(Node *self)
{
    overlay_neighbor_add(self, (node_id(self) + 1) % node_count(self));
    overlay_neighbor_add(self, (node_id(self) + node_count(self) - 1) % node_count(self));
}

static void ignore(Node *self, NodeId from, const Message *message)
{
}

static struct {
    LiveOverlay live;
    char rest[256];
} live = { .live = { .start = start, .receive = ignore } };

static struct {
    Overlay overlay;
    char rest[256];
} circle = {
    .overlay = { .variant = { .name = "circle" }, .live = &live.live },
};

__attribute__((constructor)) static void spoil(void)
{
    char *const rests[] = { plain.rest, chooser.rest, live.rest, circle.rest };
    for (size_t i = 0; i < G_N_ELEMENTS(rests); i++)
        memset(rests[i], 1, sizeof plain.rest);
}

const Protocol *const banyan_protocols[] = { &plain.protocol, &chooser.protocol, NULL };
const Overlay *const banyan_overlays[] = { &circle.overlay, NULL };
