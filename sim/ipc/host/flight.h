/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Packets on their way through the network. */
#pragma once
#include "ipc/host/ipc.h"

/* Returns the packet with this number from Fabric.send(), or NULL if it has arrived or was lost. */
const Packet *ipc_packet_in_flight(const Ipc *ipc, uint32_t number);

/* The bytes that can wait for an access link; 0 until they are set. */
void ipc_set_link_queue(Ipc *ipc, uint64_t bytes);
uint64_t ipc_link_queue(const Ipc *ipc);

/* stream_activity.c: a packet begins a hop with this latency, which is no wait for a link.  Ignores the packets of other
 * libraries. */
void stream_note_latency(Ipc *ipc, uint32_t packet_number, SimTime latency);
