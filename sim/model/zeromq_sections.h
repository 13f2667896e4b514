/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Parameters and checks of [zmq NAME] and [proxy NAME]. */
#pragma once
#include "ipc/zeromq/zeromq.h"
#include "model/model.h"

typedef struct {
    char *processes, *bind, *connect, *subscribe, *heartbeat, *routing_id, *keepalive;
    int type;
    uint64_t reply;
    ZeromqOptions options;
    Distribution at;
} ZmqConfig;

typedef struct { char *processes, *front, *back; } ZmqProxyConfig;

extern const Param zmq_params[], zmq_proxy_params[];
void zmq_check_keys(void *config, const Keys *keys);

void zmq_check(const ModelSection *section, ModelCheck *check);
void zmq_check_proxy(const ModelSection *section, ModelCheck *check);

/* Checks that the `processes` can send (or receive, if `sends` is false) through the ZeroMQ socket `name`.  An error
 * message names the scenario key `key`.  Does nothing if there is no such socket. */
void zmq_check_user(ModelCheck *check, const char *key, const char *name, const char *processes, bool sends);

/* Returns "worker" for the endpoint "worker.in", or NULL if the endpoint has another form.  The caller frees it. */
char *zmq_process_of(const char *endpoint);
bool zmq_is_local(const char *endpoint);        /* true for inproc://NAME */
