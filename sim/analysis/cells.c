/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/cells.h"

void table_explain_symbols(Table *table, guint marks)
{
    for (SummaryMark mark = 0; mark < MARK_COUNT; mark++) {
        const char *symbol = summary_symbols(marks & 1U << mark);
        if (*symbol)
            table_note(table, symbol, "%s", mark_meaning(mark));
    }
}
