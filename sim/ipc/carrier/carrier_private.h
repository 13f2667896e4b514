/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for carrier*.c. */
#pragma once
#include "ipc/carrier/carrier.h"
#include "ipc/host/process.h"

enum { CARRIER_PORT = 4000 };

typedef uint64_t TransferId;  /* upper 32 bits: Transfer.serial + 1; lower 32 bits: index in Carrier.transfers */

/* A message in transit.  This struct is reused for later messages; `serial` counts how often. */
typedef struct { NodeId from, to; uint32_t number, next_free, serial; } Transfer;

/* The endpoint on one host.  Its process receives the messages, and owns the sockets, channels or queues. */
typedef struct {
    Carrier *carrier;
    NodeId host;
    Process *process;
    /* Maps a destination host to the connection, RPC channel, socket or queue that leads to it.  An entry is created
     * with the first message, and removed when this host goes down. */
    GHashTable *handles;
    void *own;                  /* private data of the model, such as a queue manager */
} CarrierEnd;

/* The functions of one communication model. */
typedef struct {
    void (*prepare)(CarrierEnd *end);                       /* (optional) called once for each host */
    ProcessBody body;                                       /* runs in end->process with the CarrierEnd as argument */
    void (*send)(CarrierEnd *from, NodeId to, TransferId transfer, uint32_t size);
} CarrierModel;

extern const CarrierModel carrier_stream, carrier_zeromq, carrier_queue, carrier_rpc;

struct Carrier {
    Ipc *ipc;
    CarrierSettings settings;
    CarrierUser user;
    const CarrierModel *model;
    CarrierEnd *ends;           /* one per host */
    GArray *transfers;          /* elements: Transfer */
    uint32_t free;              /* index of the first unused transfer, plus 1; 0: all transfers are in use */
    uint32_t in_transit;        /* number of transfers in use */
};

static inline void *handle_of(const CarrierEnd *end, NodeId to)
{
    return g_hash_table_lookup(end->handles, GUINT_TO_POINTER(to));
}

void carrier_deliver(Carrier *carrier, TransferId transfer);      /* reports a delivery if no result was reported yet */
void carrier_lose(Carrier *carrier, TransferId transfer);         /* reports a loss if no result was reported yet */

/* Creates a message of `size` bytes for this transfer.  When its last reference is dropped, the transfer
 * counts as lost unless it was delivered. */
IpcMessage *carrier_message(Carrier *carrier, TransferId transfer, uint32_t size);
