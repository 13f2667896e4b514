/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The RPC library: creates protocol messages, and passes arriving ones to clients and servers. */
#include "core/each.h"
#include "ipc/rpc/rpc_private.h"

#include <string.h>

static const Library rpc_library;

static const char *const kinds[PDU_KINDS] = {
    "call", "reply", "unreachable", "hello", "welcome", "epoch", "kill", "ask", "renew"
};

void pdu_label(const void *content, GString *words)
{
    const RpcPdu *pdu = content;
    g_string_append(words, kinds[pdu->kind]);
    if (pdu->kind == PDU_REPLY && pdu->status != RPC_OK)
        g_string_append_printf(words, " %s", rpc_status_name(pdu->status));
    else if (pdu->method && strcmp(pdu->method, kinds[pdu->kind]) != 0) g_string_append_printf(words, " %s", pdu->method);
}

static void packet_label(void *state, const Packet *packet, GString *words) { pdu_label(packet->content, words); }

const char *rpc_status_name(RpcStatus status)
{
    static const char *const names[RPC_STATUSES] = {
        "OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT", "DEADLINE_EXCEEDED", "NOT_FOUND", "RESOURCE_EXHAUSTED",
        "FAILED_PRECONDITION", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "UNAUTHENTICATED"
    };
    return names[status];
}

Rpc *rpc_of(Ipc *ipc) { return ipc_library(ipc, &rpc_library); }

static guint id_hash(gconstpointer id) { return (guint)((uintptr_t)id >> 32) * 31 + (guint)(uintptr_t)id; }

Totals *totals_of(Rpc *rpc, const char *name)
{
    Account *account = ipc_account(rpc->ipc, RPC_ACCOUNTS, name);
    FOR_POINTERS (Totals, totals, rpc->totals)
        if (totals->account == account) return totals;
    Totals *totals = g_new0(Totals, 1);
    totals->account = account;
    g_ptr_array_add(rpc->totals, totals);
    return totals;
}

static void rpc_open(Ipc *ipc, void *state)
{
    Rpc *rpc = state;
    rpc->ipc = ipc;
    rpc->servers = ipc_adopt_table(ipc, g_hash_table_new(id_hash, NULL));
    rpc->all_servers = g_ptr_array_new_with_free_func(server_free);
    rpc->totals = ipc_list(ipc, g_free);
    rpc->channels = ipc_list(ipc, NULL);
    rpc->futures = slots_new(ipc);
    rpc->log = ipc_adopt(ipc, g_array_new(FALSE, FALSE, sizeof(Logged)), (GDestroyNotify)g_array_unref);
    rpc->executed = ipc_adopt(ipc, number_set_new(), number_set_free);
    rpc->next_port = 1u << 16;
}

static void rpc_stop(void *state)
{
    Rpc *rpc = state;
    while (rpc->channels->len) channel_close(rpc->channels->pdata[rpc->channels->len - 1], true);
    unread_free(rpc);
    g_ptr_array_unref(rpc->all_servers);
    FOR_POINTERS (RpcFuture, future, rpc->futures.items) {
        ipc_message_drop(future->reply);
        ipc_message_drop(future->request.request);
    }
}

/* ---- protocol messages ---- */

RpcPdu *pdu_new(PduKind kind, uint64_t call, unsigned attempt)
{
    RpcPdu *pdu = g_slice_new(RpcPdu);
    *pdu = (RpcPdu){ .kind = kind, .call = call, .attempt = attempt };
    return pdu;
}

void pdu_free(void *data)
{
    ipc_message_drop(((RpcPdu *)data)->message);
    g_slice_free(RpcPdu, data);
}

void pdu_lose(void *data)
{
    RpcPdu *pdu = data;
    if (pdu->account) pdu->account->dropped[IPC_DROP_LINK_LOSS]++;
    pdu_free(pdu);
}

uint32_t pdu_size(const RpcPdu *pdu)
{
    enum { HEADER_BYTES = 40 };
    return HEADER_BYTES + (pdu->message ? pdu->message->size : 0);
}

void pdu_post(Rpc *rpc, Address from, Address to, RpcPdu *pdu, bool overlay)
{
    Packet packet = { .library = &rpc_library, .from = from.host, .to = to.host, .port_from = from.port,
                      .port_to = to.port, .size = pdu_size(pdu), .word = pdu->call, .kind = (uint8_t)pdu->kind,
                      .content = pdu, .overlay = overlay };
    ipc_send(rpc->ipc, &packet);
}

static bool is_for_client(const RpcPdu *pdu)
{
    return pdu->kind == PDU_REPLY || pdu->kind == PDU_UNREACHABLE || pdu->kind == PDU_WELCOME || pdu->kind == PDU_ASK;
}

void rpc_receive(Rpc *rpc, const Packet *packet)
{
    RpcPdu *pdu = packet->content;
    Address from = { packet->from, packet->port_from }, to = { packet->to, packet->port_to };
    if (is_for_client(pdu)) {
        channel_receive(rpc, to.host, pdu);
        return;
    }
    RpcServer *server = g_hash_table_lookup(rpc->servers, address_key(to));
    if (server) {
        server_receive(server, from, pdu, NULL);
        return;
    }
    if (pdu->kind == PDU_CALL)
        pdu_post(rpc, to, from, pdu_new(PDU_UNREACHABLE, pdu->call, pdu->attempt), packet->overlay);
    pdu_free(pdu);
}

/* The kernel of a paused host still refuses a call to a closed port. */
static void rpc_arrive(void *state, Packet *packet)
{
    Rpc *rpc = state;
    Address to = { packet->to, packet->port_to };
    bool waits = ipc_is_paused(rpc->ipc, to.host) &&
                 (is_for_client(packet->content) || g_hash_table_contains(rpc->servers, address_key(to)));
    if (waits) unread_add(rpc, packet);
    else rpc_receive(rpc, packet);
}

static void rpc_host_down(void *state, NodeId host) { unread_discard(state, host, NULL); }

static void rpc_packet_lost(void *state, Packet *packet) { pdu_lose(packet->content); }

/* Frees a message in flight at the end of the run; rpc_finish() has already counted it. */
static void rpc_unfinished(void *state, Packet *packet) { pdu_free(packet->content); }

static void rpc_finish(void *state)
{
    Rpc *rpc = state;
    FOR_POINTERS (const RpcFuture, future, rpc->futures.items)
        if (future->channel && !future->call) future->channel->totals->account->in_flight++;

    /* A reply that was neither delivered nor dropped is still in flight.  Clients can share its account. */
    FOR_POINTERS (const Totals, totals, rpc->totals)
        if (totals->starts) totals->account->in_flight += (uint64_t)account_balance(totals->account);
}

static const Library rpc_library = {
    .name = "rpc", .size = sizeof(Rpc), .kinds = kinds, .start = rpc_open, .arrive = rpc_arrive,
    .lost = rpc_packet_lost, .unfinished = rpc_unfinished, .finish = rpc_finish,
    .host_down = rpc_host_down, .stop = rpc_stop, .label = packet_label,
};
