/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Client of AMQP 1.0: opens sessions, and tells the broker how many messages it may send (credit). */
#include "ipc/amqp/amqp_private.h"

/* Opens a session that sends to the exchange `name` (flag FRAME_SENDS), or receives from the queue `name`.  If the
 * broker refuses, the unused session stays open until the connection is closed. */
static int link_open(AmqpConnection *connection, const char *name, unsigned flags, AmqpChannel **out)
{
    AmqpChannel *channel;
    int error = amqp_channel_begin(connection, FRAME_LINK_OPEN, &channel);
    if (error) return error;
    AmqpFrame attach = { .method = FRAME_LINK_ATTACH, .flags = flags, .settings = g_strdup(name) };
    error = amqp_channel_ask(channel, attach);
    if (!error && channel->answer->code) error = -IPC_ENOENT;
    if (!error) *out = channel;
    return error;
}

int amqp10_sender(AmqpConnection *connection, const char *exchange, AmqpConfirmed confirmed, void *user,
                  AmqpChannel **session)
{
    int error = link_open(connection, exchange, FRAME_SENDS | (confirmed ? 0 : FRAME_AUTO_ACK), session);
    if (error) return error;
    (*session)->confirms = confirmed != NULL;
    (*session)->confirmed = confirmed;
    (*session)->confirmed_user = user;
    return 0;
}

int amqp10_receiver(AmqpConnection *connection, const char *queue, bool settled, AmqpChannel **session)
{
    return link_open(connection, queue, settled ? FRAME_AUTO_ACK : 0, session);
}

int amqp10_flow(AmqpChannel *session, uint32_t credit, bool drain)
{
    if (!session->open) return -IPC_EPIPE;
    unsigned flags = drain ? FRAME_DRAIN : 0;
    session->credit += credit;
    session->drained = false;
    amqp_channel_send(session, (AmqpFrame){ .method = FRAME_LINK_FLOW, .count = credit, .flags = flags });
    return 0;
}

int amqp10_get(AmqpChannel *session, bool waits, AmqpDelivery *delivery)
{
    int error = session->credit ? 0 : amqp10_flow(session, 1, !waits);
    return error ? error : amqp_next(session, delivery, -1);
}
