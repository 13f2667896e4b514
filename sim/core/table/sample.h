/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first lines of a large table.  They can show that it exceeds a limit, long before all of it has been read. */
#pragma once
#include "core/text.h"

/* False for a small file, for JSON and YAML without rows of more than `width` cells, and after any failure.  Call
 * text_clear() also then.  YAML becomes JSON. */
bool table_sample_open(Text *sample, const char *path, unsigned width);

/* True if the whole file has at least one byte for each cell of a square table with this width. */
bool table_sample_may_be_square(const Text *sample, unsigned width);
