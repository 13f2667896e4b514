/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries messages as remote procedure calls with at-most-once semantics. */
#include "ipc/carrier/carrier_private.h"
#include "ipc/rpc/rpc.h"

static RpcStatus arrive(void *user, RpcExecution *execution)
{
    carrier_deliver(user, rpc_request(execution)->id);
    return RPC_OK;
}

static void serve(Process *self, void *argument)
{
    const CarrierEnd *end = argument;
    RpcServerSettings settings = rpc_server_defaults;
    settings.name = "carrier";
    settings.threads = 0;
    settings.cache = 4096;
    settings.work = arrive;
    settings.user = end->carrier;
    (void)rpc_serve(self, CARRIER_PORT, &settings);
    (void)process_wait_any(self, NULL, 0, -1);
}

/* Ignores the result of the call, because arrive() reports the delivery. */
static void ignore_result(void *user, RpcStatus status, const IpcMessage *reply) { }

static void *dial(CarrierEnd *from, NodeId to)
{
    RpcPolicy policy = rpc_policy_defaults;
    policy.name = "carrier-calls";
    policy.retry_interval = from->carrier->settings.retry;
    return rpc_dial(from->process, (Address){ to, CARRIER_PORT }, &policy);
}

static void send_call(void *channel, Transfer *transfer)
{
    const Carrier *carrier = transfer->carrier;
    rpc_start(channel, &(RpcRequest){ .method = "message", .request = carrier_message(transfer), .over = ignore_result,
                                      .deadline = ipc_now(carrier->ipc) + carrier->settings.deadline });
}

const CarrierModel carrier_rpc = { .body = serve, .open = dial, .send = send_call };
