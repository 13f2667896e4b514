/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures upload_peak_mbit_s.  Call these functions only if Observers.peaks is not NULL. */
#pragma once
#include "world/world_private.h"

/* A part of count_sent().  The bytes of an undone count have wrapped around. */
void peak_sent(World *world, NodeId from, const Message *message, uint64_t bytes);
void peak_upload(World *world, NodeId from, int64_t bytes); /* see count_upload() */

/* Reports the peak of the nodes in a bit set; NULL: of all nodes. */
void peak_report(const World *world, const uint64_t *is_member, Report *report);
