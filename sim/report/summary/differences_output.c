/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of `compare` on a screen, in Markdown and in LaTeX. */
#include "report/format/latex.h"
#include "report/format/prose.h"
#include "report/summary/differences_private.h"
#include "report/summary/main_table.h"
#include "report/summary/setup.h"
#include "report/summary/summary_private.h"
#include "report/summary/blocks.h"

#define CAPTION "Differences between variants"

static GPtrArray *all_notes(const Differences *differences)
{
    GPtrArray *notes = notices_new();
    differences_explain(differences, notes);
    differences_explain_marks(differences, 0, differences->tables->len, notes);
    return notes;
}

static void add_definition(Document *document, const char *metric)
{
    const MetricName *declared = measure_find(metric);
    bool has_help = declared && declared->help && *declared->help;
    document_line(document, "%s%s%s", metric, has_help ? ": " : "", has_help ? declared->help : "");
}

Document *differences_screen(const Comparison *comparison)
{
    g_auto(Differences) differences = differences_build(comparison, true);
    Document *document = document_new();
    setup_add_to_document(document, comparison->samples);

    for (guint i = 0; i < differences.tables->len; i++) {
        DifferenceTable *table = differences.tables->pdata[i];
        document_title(document, "%s", table->title);
        if (comparison->are_named && table->metric)
            add_definition(document, table->metric);

        document_table(document, NULL, g_steal_pointer(&table->table));
        for (guint k = 0; k < table->crossovers->len; k++)
            document_paragraph(document, "%s", (char *)table->crossovers->pdata[k]);
    }

    g_autoptr(GPtrArray) notes = all_notes(&differences);
    notices_add_to_document(document, notes);
    return document;
}

static char *introduction(const Samples *samples)
{
    g_autofree Timeline *timelines = timelines_read(samples);
    g_autofree char *runs = setup_runs(samples, timelines);
    g_autofree char *setup = setup_caption(samples, NULL, NULL, NULL);
    return g_strdup_printf(CAPTION " (%s). %s", runs, setup);
}

/* Writes a float for each table.  The first has the set-up and the general notes, and each explains its marks. */
static void write_floats(GString *out, const Differences *differences)
{
    const Samples *samples = differences->comparison->samples;
    g_autofree char *setup = introduction(samples);
    g_string_append(out, DOCUMENT_LATEX_HEAD);

    for (guint i = 0; i < differences->tables->len; i++) {
        DifferenceTable *table = differences->tables->pdata[i];
        g_autofree char *name = i ? g_strdup_printf("compare-%u", i + 1) : g_strdup("compare");
        g_autofree char *label = latex_named_table_label(samples->stem, name);
        g_autofree char *text =
            g_strdup_printf("%s. %s", table->title, i ? "Set-up and method are those of the previous table." : setup);
        g_autofree char *caption = prose_escape(text, TABLE_LATEX);

        g_autoptr(GPtrArray) notes = notices_new();
        if (i == 0)
            differences_explain(differences, notes);
        differences_explain_marks(differences, i, i + 1, notes);
        document_write_float(out, g_steal_pointer(&table->table), &(FloatTexts){ CAPTION, caption, label, notes });
    }
}

static void write_prose(GString *out, const Differences *differences, TableStyle style)
{
    g_autofree char *setup = introduction(differences->comparison->samples);
    prose_paragraph(setup, style, out);

    for (guint i = 0; i < differences->tables->len; i++) {
        DifferenceTable *table = differences->tables->pdata[i];
        prose_paragraph(table->title, style, out);
        prose_table(g_steal_pointer(&table->table), style, out);
        for (guint k = 0; k < table->crossovers->len; k++)
            prose_paragraph(table->crossovers->pdata[k], style, out);
    }

    g_autoptr(GPtrArray) notes = all_notes(differences);
    g_string_truncate(out, out->len - 1); /* each footnote begins with a blank line */
    document_write_footnotes(out, notes, style);
}

char *differences_document(const Comparison *comparison, TableStyle style)
{
    g_auto(Differences) differences = differences_build(comparison, false);
    GString *out = g_string_new("");

    /* The user can name more metrics than LaTeX can hold floats. */
    if (comparison->are_named) {
        prose_begin(comparison->samples->title, style, out);
        write_prose(out, &differences, style);
        prose_end(style, out);
    } else if (style == TABLE_LATEX) {
        write_floats(out, &differences);
    } else {
        write_prose(out, &differences, style);
    }
    return g_string_free(out, FALSE);
}
