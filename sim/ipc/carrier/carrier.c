/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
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
    carrier->ends = ipc_new0(ipc, CarrierEnd, ipc_hosts(ipc));
    carrier->transfers = slots_new(ipc);
    for (NodeId v = 0; v < ipc_hosts(ipc); v++) {
        CarrierEnd *end = &carrier->ends[v];
        g_autofree char *name = g_strdup_printf("carrier-%u", v);
        *end = (CarrierEnd){ .carrier = carrier, .host = v, .handles = g_hash_table_new(NULL, NULL) };
        ipc_adopt_table(ipc, end->handles);
        if (model->prepare) model->prepare(end);
        end->process = process_new(ipc, v, name, model->body, end);
        if (ipc_is_up(ipc, v)) process_restart(end->process);
    }
    return carrier;
}

static void host_down(void *state, NodeId host) { g_hash_table_remove_all(((Carrier *)state)->ends[host].handles); }
static void host_up(void *state, NodeId host) { process_restart(((Carrier *)state)->ends[host].process); }

static const Library carrier_library = {
    .name = "carrier", .size = sizeof(Carrier), .host_down = host_down, .host_up = host_up,
};

void carrier_send(Carrier *carrier, NodeId from, NodeId to, uint32_t number, uint32_t size)
{
    Transfer *transfer = slots_take(&carrier->transfers, sizeof *transfer);
    *transfer = (Transfer){ .item = transfer->item, .carrier = carrier, .from = from, .to = to, .number = number,
                            .size = size };
    carrier->in_transit++;
    CarrierEnd *end = &carrier->ends[from];
    void *handle = g_hash_table_lookup(end->handles, GUINT_TO_POINTER(to));
    if (!handle) {
        handle = carrier->model->open(end, to);
        g_hash_table_insert(end->handles, GUINT_TO_POINTER(to), handle);
    }
    if (handle) carrier->model->send(handle, transfer);
    else carrier_lose(carrier, transfer->item.id);
}

static void transfer_end(Carrier *carrier, uint64_t id,
                         void (*report)(void *user, NodeId from, NodeId to, uint32_t number))
{
    Transfer *transfer = slots_find(&carrier->transfers, id);
    if (!transfer) return;
    slots_release(&carrier->transfers, &transfer->item);
    carrier->in_transit--;
    report(carrier->user.user, transfer->from, transfer->to, transfer->number);
}

void carrier_deliver(Carrier *carrier, uint64_t id) { transfer_end(carrier, id, carrier->user.deliver); }
void carrier_lose(Carrier *carrier, uint64_t id) { transfer_end(carrier, id, carrier->user.lost); }

static void message_freed(void *carrier, uint64_t id) { carrier_lose(carrier, id); }

IpcMessage *carrier_message(const Transfer *transfer)
{
    IpcMessage *message = ipc_message_new(NULL, transfer->size);
    message->id = transfer->item.id;
    message->on_end = message_freed;
    message->end_user = transfer->carrier;
    return message;
}

uint32_t carrier_held(const Carrier *carrier) { return carrier->in_transit; }

void carrier_visit(const Carrier *carrier, void (*visit)(void *data, NodeId from, NodeId to, uint32_t number),
                   void *data)
{
    FOR_POINTERS (const Transfer, transfer, carrier->transfers.items)
        if (transfer->item.used)
            visit(data, transfer->from, transfer->to, transfer->number);
}
