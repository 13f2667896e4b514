/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table outside_window: the amounts that totals such as `bytes` include, but costs per delivery leave out. */
#pragma once
#include "report/stored/samples.h"

typedef GHashTable OutsideWindow; /* maps a replication and a name to a double */

/* Reads the amounts of one variant at one sweep point. */
OutsideWindow *outside_window_read(const Samples *samples, RowId row);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(OutsideWindow, g_hash_table_unref)

/* Returns 0 if nothing is left out, or if `outside` is NULL. */
double outside_window_amount(const OutsideWindow *outside, uint32_t replication, const char *name);
