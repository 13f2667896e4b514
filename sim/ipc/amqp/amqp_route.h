/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Exchanges and bindings of one broker: finds the queues for a message.
 *
 * All names and keys must come from g_intern_string(), because the router compares only their pointers.  Routes are
 * cached per exchange and key until a binding changes; routes through a headers exchange are not cached. */
#pragma once
#include "ipc/amqp/amqp.h"

/* The part of a queue that the router uses.  It is the first member of BrokerQueue. */
typedef struct {
    const char *name;
    uint32_t stamp;             /* number of the last routed message that has reached this queue */
} RouteEnd;

typedef struct Router Router;

Router *amqp_router_new(Ipc *ipc);   /* `ipc` owns it; with the predefined exchanges "", amq.direct, amq.fanout, … */

/* Returns 0 or the reply code of an error.  If `settings` is NULL, only checks that the exchange exists. */
int amqp_router_declare(Router *router, const char *name, const AmqpExchange *settings);
int amqp_router_bind(Router *router, const AmqpBinding *binding);        /* returns 0 or a reply code */

/* Adds a queue.  The default exchange routes messages to the queue if their routing key is the name of the queue. */
void amqp_router_add(Router *router, RouteEnd *queue);
/* Removes a queue and its bindings. */
void amqp_router_remove(Router *router, RouteEnd *queue);
RouteEnd *amqp_router_queue(const Router *router, const char *name);     /* NULL if no queue has this name */

bool amqp_router_has(const Router *router, const char *exchange);

/* Returns the queues for a message, each only once, in the order of the bindings.  The elements are RouteEnd *.  The
 * caller must not change the array, and frees it with g_ptr_array_unref(). */
GPtrArray *amqp_router_route(Router *router, const AmqpTarget *to, const IpcMessage *message);

/* Removes the exchanges that are not durable, and their bindings, as a restart of the broker does. */
void amqp_router_restart(Router *router);

/* Compares a routing key with the pattern of a topic binding.  Both consist of words separated by dots; in the
 * pattern, * matches one word and # any number of words. */
bool amqp_topic_matches(const char *pattern, const char *key);
