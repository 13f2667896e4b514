/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first steps of sheet_read(). */
#pragma once
#include "core/table/sheet.h"

/* Finds the separator, and fills table->cells and table->written. */
bool sheet_split(Sheet *table, guint least, GError **error);

/* Replaces a text in JSON by the same table as CSV. */
bool sheet_from_json(Text *text, GError **error);
