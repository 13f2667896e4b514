/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries each message as one record of a connection.  Each pair of hosts has one connection per direction. */
#include "ipc/carrier/carrier_private.h"

static void record_lost(void *content)
{
    const Transfer *transfer = content;
    carrier_lose(transfer->carrier, transfer->item.id);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    const Transfer *transfer = content;
    carrier_deliver(transfer->carrier, transfer->item.id);
}

static void accepted_ended(void *user, Connection *connection) { connection_free(connection); }

static const ConnectionUser accepted_calls = { .received = received, .ended = accepted_ended };

static bool incoming(void *user, Connection *connection)
{
    connection_use(connection, &accepted_calls, user);
    return true;
}

static StreamOptions options_of(const CarrierEnd *end)
{
    return stream_tuned(&end->carrier->settings.tuning, false);
}

static void serve(Process *self, void *argument)
{
    const CarrierEnd *end = argument;
    ListenerSettings settings = { .backlog = 4096, .options = options_of(end), .incoming = incoming };
    (void)listener_open(end->carrier->ipc, (Address){ end->host, CARRIER_PORT }, &settings);
    (void)process_wait_any(self, NULL, 0, -1);
}

/* Removes a broken connection.  The next message to the same host opens a new connection. */
static void outgoing_ended(void *user, Connection *connection)
{
    g_hash_table_remove(((CarrierEnd *)user)->handles, GUINT_TO_POINTER(connection_peer(connection).host));
    connection_free(connection);
}

static const ConnectionUser outgoing_calls = { .ended = outgoing_ended };

static void *open_connection(CarrierEnd *from, NodeId to)
{
    StreamOptions options = options_of(from);
    Address address = { to, CARRIER_PORT };
    return connection_open(from->carrier->ipc, from->host, address, &options, &outgoing_calls, from);
}

static void send_record(void *handle, Transfer *transfer)
{
    connection_send(handle, transfer, record_lost, transfer->size);
}

const CarrierModel carrier_stream = { .body = serve, .open = open_connection, .send = send_record };
