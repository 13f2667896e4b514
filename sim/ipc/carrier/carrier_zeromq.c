/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries messages from one PUSH socket per destination to the PULL socket of the destination. */
#include "ipc/carrier/carrier_private.h"
#include "ipc/zeromq/zeromq.h"

static ZeromqSocket *open_socket(const CarrierEnd *end, ZeromqType type, NodeId at)
{
    ZeromqOptions options = zeromq_defaults;
    options.sndhwm = options.rcvhwm = end->carrier->settings.hwm;
    options.tuning = end->carrier->settings.tuning;
    g_autofree char *endpoint = g_strdup_printf("tcp://n%u:%d", at, CARRIER_PORT);
    ZeromqSocket *socket = zeromq_open(end->process, type, type == ZEROMQ_PULL ? "carrier-pull" : "carrier-push",
                                       &options);
    (void)(type == ZEROMQ_PULL ? zeromq_bind : zeromq_connect)(socket, endpoint);
    return socket;
}

static void pull(Process *self, void *argument)
{
    const CarrierEnd *end = argument;
    ZeromqSocket *socket = open_socket(end, ZEROMQ_PULL, process_host(self));
    IpcMessage *message;
    while (zeromq_recv(socket, &message, 0) >= 0) {
        carrier_deliver(end->carrier, message->id);
        ipc_message_drop(message);
    }
}

static void *open_push(CarrierEnd *from, NodeId to) { return open_socket(from, ZEROMQ_PUSH, to); }

static void push(void *socket, Transfer *transfer)
{
    IpcMessage *message = carrier_message(transfer);
    if (zeromq_send(socket, message, ZEROMQ_DONTWAIT) < 0) ipc_message_drop(message);
}

const CarrierModel carrier_zeromq = { .body = pull, .open = open_push, .send = push };
