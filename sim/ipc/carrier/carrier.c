/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/carrier/carrier_private.h"

static const Library carrier_library;

Carrier *carrier_new(Ipc *ipc, const CarrierSettings *settings, const CarrierUser *user)
{
    static const CarrierModel *const models[] = {
        [CARRIER_STREAM] = &carrier_stream, [CARRIER_ZEROMQ] = &carrier_zeromq, [CARRIER_QUEUE] = &carrier_queue,
        [CARRIER_RPC] = &carrier_rpc,
    };
    const CarrierModel *model = models[settings->kind];
    /* Libraries learn of a host crash in the order of their creation.  Create the process library first, so that the
     * processes have ended when host_down() of the carrier runs. */
    (void)process_running(ipc);
    Carrier *carrier = ipc_library(ipc, &carrier_library);
    *carrier = (Carrier){ .ipc = ipc, .settings = *settings, .user = *user, .model = model };
    carrier->ends = g_new0(CarrierEnd, ipc_hosts(ipc));
    carrier->transfers = g_array_new(FALSE, TRUE, sizeof(Transfer));
    for (NodeId v = 0; v < ipc_hosts(ipc); v++) {
        CarrierEnd *end = &carrier->ends[v];
        g_autofree char *name = g_strdup_printf("carrier-%u", v);
        *end = (CarrierEnd){ .carrier = carrier, .host = v, .handles = g_hash_table_new(NULL, NULL) };
        if (model->prepare) model->prepare(end);
        end->process = process_new(ipc, v, name, model->body, end);
        if (ipc_is_up(ipc, v)) process_restart(end->process);
    }
    return carrier;
}

static void carrier_stop(void *state)
{
    Carrier *carrier = state;
    for (NodeId v = 0; v < ipc_hosts(carrier->ipc); v++) g_hash_table_unref(carrier->ends[v].handles);
    g_free(carrier->ends);
    g_array_unref(carrier->transfers);
}

static void host_down(void *state, NodeId host) { g_hash_table_remove_all(((Carrier *)state)->ends[host].handles); }
static void host_up(void *state, NodeId host) { process_restart(((Carrier *)state)->ends[host].process); }

static const Library carrier_library = {
    .name = "carrier", .size = sizeof(Carrier), .host_down = host_down, .host_up = host_up, .stop = carrier_stop,
};

static Transfer *transfer_at(const Carrier *carrier, uint32_t index)
{
    return &g_array_index(carrier->transfers, Transfer, index);
}

void carrier_send(Carrier *carrier, NodeId from, NodeId to, uint32_t number, uint32_t size)
{
    uint32_t index = carrier->free ? carrier->free - 1 : carrier->transfers->len;
    if (carrier->free) carrier->free = transfer_at(carrier, index)->next_free;
    else g_array_set_size(carrier->transfers, index + 1);
    Transfer *transfer = transfer_at(carrier, index);
    *transfer = (Transfer){ .from = from, .to = to, .number = number, .serial = transfer->serial };
    carrier->in_transit++;
    carrier->model->send(&carrier->ends[from], to, (TransferId)(transfer->serial + 1) << 32 | index, size);
}

/* Reports the result of a transfer, unless a result was reported before. */
static void transfer_end(Carrier *carrier, TransferId id,
                         void (*report)(void *user, NodeId from, NodeId to, uint32_t number))
{
    Transfer *transfer = transfer_at(carrier, (uint32_t)id), ended = *transfer;
    if (transfer->serial + 1 != id >> 32) return;
    transfer->serial++;
    transfer->next_free = carrier->free;
    carrier->free = (uint32_t)id + 1;
    carrier->in_transit--;
    report(carrier->user.user, ended.from, ended.to, ended.number);
}

void carrier_deliver(Carrier *carrier, TransferId id) { transfer_end(carrier, id, carrier->user.deliver); }
void carrier_lose(Carrier *carrier, TransferId id) { transfer_end(carrier, id, carrier->user.lost); }

static void message_gone(void *user, TransferId transfer) { carrier_lose(user, transfer); }

IpcMessage *carrier_message(Carrier *carrier, TransferId transfer, uint32_t size)
{
    IpcMessage *message = ipc_message_new(NULL, size);
    message->id = transfer;
    message->on_end = message_gone;
    message->end_user = carrier;
    return message;
}

uint32_t carrier_held(const Carrier *carrier) { return carrier->in_transit; }
