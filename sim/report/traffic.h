/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of messages and bytes by message kind, for results with [record] messages. */
#pragma once
#include "report/stored/samples.h"
#include "report/document/document.h"

/* Adds a table for each variant and sweep point that has counts.  Of many, it adds those of the last sweep point. */
void traffic_add_to_document(Document *document, const Samples *samples);

/* Returns the mean bytes of the segment headers of connections.  `bytes_per_byte` includes them; `bytes` does not. */
double traffic_segment_bytes(const Samples *samples, RowId row);
