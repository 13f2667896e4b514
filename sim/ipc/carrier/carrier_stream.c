/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries each message as one record of a connection.  Each pair of hosts has one connection per direction. */
#include "ipc/carrier/carrier_private.h"

/* The content of a record. */
typedef struct { Carrier *carrier; TransferId transfer; } CarrierRecord;

static void record_lost(void *content)
{
    CarrierRecord *record = content;
    carrier_lose(record->carrier, record->transfer);
    g_free(record);
}

static void received(void *user, Connection *connection, void *content, uint32_t size)
{
    CarrierRecord *record = content;
    carrier_deliver(record->carrier, record->transfer);
    g_free(record);
}

static void accepted_ended(void *user, Connection *connection) { connection_free(connection); }

static const ConnectionUser accepted_calls = { .received = received, .ended = accepted_ended };

static bool incoming(void *user, Connection *connection)
{
    connection_use(connection, &accepted_calls, user);
    return true;
}

static void serve(Process *self, void *argument)
{
    const CarrierEnd *end = argument;
    ListenerSettings settings = { .backlog = 4096, .options = stream_defaults, .incoming = incoming };
    settings.options.congestion = end->carrier->settings.congestion;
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

static void send_record(CarrierEnd *from, NodeId to, TransferId transfer, uint32_t size)
{
    Connection *connection = handle_of(from, to);
    if (!connection) {
        StreamOptions options = stream_defaults;
        options.congestion = from->carrier->settings.congestion;
        connection = connection_open(from->carrier->ipc, from->host, (Address){ to, CARRIER_PORT }, &options,
                                     &outgoing_calls, from);
        g_hash_table_insert(from->handles, GUINT_TO_POINTER(to), connection);
    }
    CarrierRecord *record = g_new(CarrierRecord, 1);
    *record = (CarrierRecord){ from->carrier, transfer };
    connection_send(connection, record, record_lost, size);
}

const CarrierModel carrier_stream = { .body = serve, .send = send_record };
