/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Starts and stops the AMQP library in each run, and counts the remaining messages at the end. */
#include "ipc/amqp/amqp_private.h"
#include "ipc/amqp/broker_private.h"

static void start(Ipc *ipc, void *state)
{
    Amqp *amqp = state;
    amqp->ipc = ipc;
    amqp->brokers = g_ptr_array_new_with_free_func(broker_free);
}

static void host_down(void *state, NodeId host)
{
    Amqp *amqp = state;
    for (guint i = 0; i < amqp->brokers->len; i++) broker_host_down(amqp->brokers->pdata[i], host);
}

static void host_up(void *state, NodeId host)
{
    Amqp *amqp = state;
    for (guint i = 0; i < amqp->brokers->len; i++) broker_host_up(amqp->brokers->pdata[i], host);
}

static void finish(void *state)
{
    Amqp *amqp = state;
    const AmqpFrame *frame;
    stream_release_abandoned(amqp->ipc);
    for (guint i = 0; i < amqp->brokers->len; i++) broker_count(amqp->brokers->pdata[i]);
    LIST_FOREACH(frame, &amqp->flying, entry) {
        frame->account->entered += frame->fresh;
        frame->account->in_flight++;
    }
    amqp->finished = true;
}

static void stop(void *state)
{
    Amqp *amqp = state;
    amqp_clients_stop(amqp);
    g_ptr_array_unref(amqp->brokers);
}

static const Library amqp_library = {
    .name = "amqp", .size = sizeof(Amqp), .start = start,
    .host_down = host_down, .host_up = host_up, .finish = finish, .stop = stop,
};

Amqp *amqp_of(Ipc *ipc) { return ipc_library(ipc, &amqp_library); }

Account *amqp_account_at(Amqp *amqp, Address address, const char *exchange)
{
    g_autofree char *name = NULL;
    for (guint i = 0; i < amqp->brokers->len && !name; i++) {
        const Broker *broker = amqp->brokers->pdata[i];
        if (broker->host == address.host && broker->set.port == address.port)
            name = g_strconcat(broker->name, *exchange ? "." : NULL, exchange, NULL);
    }
    if (!name) name = g_strdup_printf("n%u:%u.%s", address.host, address.port, exchange);
    return ipc_account(amqp->ipc, "amqp", name);
}
