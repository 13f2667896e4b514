/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of messages and bytes by message kind, for results with [record] messages. */
#pragma once
#include "report/stored/samples.h"
#include "report/document/document.h"

typedef struct {
    char *title;
    Table *table; /* a caller may take it, and leave NULL */
} TrafficTable;

/* Returns a TrafficTable * for each variant and sweep point that has counts; free the array.  If there are more than
 * `max_tables`, returns only those of the last sweep point, and sets *omitted to a static sentence; else to NULL. */
GPtrArray *traffic_tables(const Samples *samples, guint max_tables, const char **omitted);

void traffic_add_to_document(Document *document, const Samples *samples);
