/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first lines of a large table.  They can show that it exceeds a limit, long before all of it has been read. */
#pragma once
#include "core/text.h"

/* False for a small file, for JSON and YAML, and after any failure.  Call text_clear() also then. */
bool table_sample_open(Text *sample, const char *path);
