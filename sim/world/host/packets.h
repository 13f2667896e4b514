/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sends the packets of the communication models as messages of the run.  If [protocol] has the key `over`, a
 * communication model also carries the messages of the protocol. */
#pragma once
#include "world/host/models.h"

void packets_open(World *world);                                        /* creates Models.ipc */
void packet_arrive(World *world, NodeId node, const Message *message);  /* handles a packet that reaches `node` */
void packet_dropped(World *world, const Message *message);              /* tells the sender that a packet was lost */
void packet_delayed(World *world, const Message *message, SimTime latency);     /* a failure has set its hop's latency */
bool packet_needs_way_back(const World *world, const Message *message); /* it is a segment of a connection */

bool limits_access(const World *world); /* true if the token bucket, uplink or downlink of some node has a limit */

/* Creates Models.carrier if [protocol] has the key `over`.  Call this after packets_open(). */
bool protocol_has_carrier(const Scenario *scenario);    /* true if [protocol] over names a communication model */
void protocol_carrier_prepare(World *world);
void protocol_carrier_send(World *world, const Hop *hop, uint32_t body);
