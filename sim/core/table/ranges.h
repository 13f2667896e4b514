/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the columns among which the user must choose, because no title decides. */
#pragma once
#include "core/table/sheet.h"

/* Returns a text such as "several columns could have the values: 4 (36 to 38), 5 (1 to 3)" for the columns of numbers.
 * `ends` are two columns to leave out, or NULL.  Returns NULL unless there are several.  Free the text. */
char *sheet_ranges(Sheet *table, const guint *ends);
