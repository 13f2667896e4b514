/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads a column of a graph file as the loss or bandwidth of each link, and finds the units of its columns. */
#pragma once
#include "graph/format/load.h"

typedef struct {
    const char *column; /* the exact title */
    Unit kind;          /* UNIT_SHARE: a loss; UNIT_BANDWIDTH */
    const char *unit;   /* the user's unit for bare numbers; NULL: that of the title */
} LinkQuantity;

/* Returns the unit that the definition of a format gives a column; else NULL. */
const char *format_defined_unit(TopologyFormat format, const char *column, Unit kind);

/* Returns the note that this unit is not `unit`; else NULL.  `unit` may be NULL.  Free the text. */
char *format_unit_conflict(TopologyFormat format, const char *column, Unit kind, const char *unit);

/* Finds the column whose title most likely means a loss or a bandwidth.  Sets guess->unit only if the file does not tell
 * it.  Returns false if there is no such column. */
bool link_quantity_guess(const Topology *topology, TopologyFormat format, Unit kind, LinkQuantity *guess);

/* Returns the line for [network], such as "loss = link(loss, %)".  Free it. */
char *link_quantity_line(const LinkQuantity *quantity);

/* latency_column.c: what a graph file says about the unit of its latencies. */

/* Returns the unit at the end of a name such as "delay_ms" or "length (km)"; NULL if there is none. */
const char *latency_unit_in_name(const char *name);

/* Returns the note that the column's title or the format has another unit than `unit`; else NULL.  `unit` may be NULL.
 * Free the text. */
char *latency_unit_conflict(const Topology *topology, TopologyFormat format, const char *attribute, const char *unit);

/* Replaces a guessed unit by the one that the format defines. */
void link_advice_follow_format(LinkAdvice *advice, TopologyFormat format);
