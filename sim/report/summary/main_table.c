/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/main_table.h"

#include "report/summary/blocks.h"
#include "report/setup/setup.h"

static const SummaryTable *first_table(const Summary *summary)
{
    g_assert(summary->tables->len > 0);
    for (guint i = 0; i < summary->tables->len; i++)
        if (((const SummaryTable *)summary->tables->pdata[i])->is_headline)
            return summary->tables->pdata[i];
    return summary->tables->pdata[0];
}

Document *summary_main_table(const Summary *summary)
{
    g_autofree char *setup = setup_caption(summary->samples, NULL, NULL);
    g_autofree char *caption = g_strdup_printf("%s. %s", summary->runs, setup);

    Document *document = document_new();
    summary_add_table(document, summary, first_table(summary), true);
    document_table_caption(document, caption);
    document_table_label(document, "");
    return document;
}
