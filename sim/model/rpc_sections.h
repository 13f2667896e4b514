/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Types that rpc.c and rpc_client.c share. */
#pragma once
#include "ipc/rpc/rpc.h"
#include "model/model.h"
#include "model/tcp_keys.h"

typedef struct {
    char *server, *address, *keepalive;
    uint32_t port, node;                /* parts of `address`; node is NODE_NONE without an address */
    bool idempotent;
    Distribution service;
    RpcServerSettings settings;
} RpcServerConfig;

/* The servers of one [rpc NAME] section. */
typedef struct {
    const RpcServerConfig *config;
    const char *name;
    GPtrArray *places;                  /* elements: RpcPlace * */
    RpcServer *latest;                  /* the server that started last; NULL: none has started */
} RpcServed;

/* The address of one server process, and its [rpc] section. */
typedef struct { RpcServed *all; Address at; } RpcPlace;

extern const ModelKind model_rpc_client;
