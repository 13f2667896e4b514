/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the tables of the analyses take from the cells of `run`. */
#pragma once
#include "report/summary/cell_text.h"

/* Adds a note for each of these marks that has a symbol. */
void table_explain_symbols(Table *table, guint marks);
