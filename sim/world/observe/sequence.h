/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Records packets and events of the communication models: as lines of the trace, and as rows for
 * message-sequence charts.
 *
 * A line of the trace has these fields, separated by tabs.  An empty field is written as "-".
 *     time, event, node, process, object, message, number, reason
 * The time is in ns.  For a packet, some fields have a special meaning:
 *     event       packet.send, packet.arrive or packet.lost
 *     object      MODEL.KIND
 *     message     number of the packet, in the order sent
 *     number      the node at the other end
 *     reason      content of the packet
 */
#pragma once
#include "world/world_private.h"

void sequence_open(World *world);           /* call after packets_open() */
void sequence_close(World *world);          /* call after the event loop */
