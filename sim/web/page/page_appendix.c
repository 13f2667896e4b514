/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The appendix of a report: further tables, and all that is needed to repeat the study. */
#include "core/each.h"
#include "core/strv.h"
#include "experiment/database/database.h"
#include "report/stored/headline.h"
#include "report/stored/joined.h"
#include "report/stored/repeat.h"
#include "report/stored/supplied.h"
#include "report/summary/blocks.h"
#include "report/summary/listing.h"
#include "report/traffic.h"
#include "web/page/page_private.h"

/* Returns the chosen metrics (guint) that the summary lacks.  Free the array. */
static GArray *further_metrics(const Page *page)
{
    GArray *further = g_array_new(FALSE, FALSE, sizeof(guint));
    FOR_ITEMS (const guint, metric, page->chosen)
        if (!page_find_column(page->summary, samples_metric(page->samples, *metric)))
            g_array_append_val(further, *metric);
    return further;
}

static void add_tables(const Page *page)
{
    Passage *passage = document_passage(page->document);
    guint before = document_count(page->document, FLOAT_TABLE);

    summary_add_details(page->document, page->summary);

    g_autoptr(GArray) further = further_metrics(page);
    if (further->len) {
        listing_add_means(page->document, page->samples, further, "Other metrics");
        document_table_label(page->document, "other-metrics");
        if (headline_has_window(page->samples))
            document_table_caption(page->document, "They cover the whole stream, unless a heading names a period.");
    }
    traffic_add_to_document(page->document, page->samples);

    guint last = document_count(page->document, FLOAT_TABLE);
    if (last > before) {
        passage_text(passage, "Further results of the same runs are in ");
        passage_cite(passage, FLOAT_TABLE, before + 1, last);
        passage_text(passage, ".");
    }
}

static void add_command(const Page *page)
{
    g_autofree char *command = repeat_command(page->samples);
    g_auto(GStrv) joined = joined_paths(page->samples->db);
    document_paragraph(page->document, "This command runs the scenario %s:",
                       joined ? "files that are printed below as one" : "file that is printed below");
    document_code(page->document, command);

    g_autofree char *caveat = repeat_caveat(page->samples);
    if (caveat)
        document_paragraph(page->document, "%s", caveat);
}

static void add_meta(const Page *page, const char *label, const char *prefix, const char *key)
{
    g_autofree char *value = database_meta(page->samples->db, key);
    if (value)
        document_field(page->document, label, "%s%s", prefix, value);
}

static void add_supplied_values(const Page *page)
{
    g_autoptr(GPtrArray) lines = supplied_lines_of_results(page->samples);
    if (!lines->len)
        return;

    g_autofree char *code = strings_join(lines, "\n", "\n");
    document_paragraph(page->document, "Banyan chose these values for keys that the scenario does not write:");
    document_code(page->document, code);
}

void page_add_appendix(const Page *page)
{
    document_section(page->document, "Appendix", true);
    add_tables(page);

    g_autofree char *omissions = page_why_omissions(page->why);
    if (omissions)
        document_paragraph(page->document, "%s", omissions);

    document_title(page->document, "How to repeat this study");
    add_command(page);
    add_meta(page, "Simulator", "Banyan ", "version");
    add_meta(page, "Libraries", "", "libraries");
    add_meta(page, "Checksum", "", "hash");

    document_title(page->document, "Scenario");
    document_code(page->document, page->samples->text);
    add_supplied_values(page);
}
