/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_texts.h"

#include "experiment/outputs.h"
#include "report/format/latex.h"
#include "report/goal/goals.h"
#include "report/setup/setup.h"
#include "report/stored/comment.h"
#include "report/stored/repeat.h"
#include "report/summary/blocks.h"
#include "report/summary/goal_table.h"

static bool write_text(const char *directory, const char *name, const char *ending, const char *text, GError **error)
{
    g_autofree char *file = g_strconcat(name, ending, NULL);
    return output_write(directory, file, OUTPUT_TEXT, text, -1, error);
}

bool plot_write_caption(const char *directory, const char *stem, const char *name, const PlotCaption *caption,
                        GError **error)
{
    g_autofree char *escaped = plot_caption_text(caption, TABLE_MARKDOWN);
    g_autofree char *markdown = g_strconcat(escaped, "\n", NULL);

    g_autofree char *whole = plot_caption_text(caption, TABLE_LATEX);
    g_autofree char *command = latex_figure_caption(caption->subject->str, whole);
    g_autofree char *labels = latex_figure_labels(stem, name);
    g_autofree char *latex = g_strconcat(command, labels, "\n", NULL);

    return write_text(directory, name, ".caption.md", markdown, error) &&
           write_text(directory, name, ".caption.tex", latex, error);
}

static bool write_table(const char *directory, const char *name, const Samples *samples, const Document *table,
                        GError **error)
{
    DocumentFrame frame = { .form = FORM_FLOATS, .stem = samples->stem };
    g_autofree char *latex = document_latex(table, frame);
    g_autofree char *markdown = document_markdown(table, frame);
    return write_text(directory, name, ".table.tex", latex, error) &&
           write_text(directory, name, ".table.md", markdown, error);
}

bool plot_write_table(const char *directory, const Samples *samples, GError **error)
{
    g_autoptr(Document) table = summary_main_table(samples);
    return write_table(directory, "summary", samples, table, error);
}

bool plot_write_goals(const char *directory, Samples *samples, GError **error)
{
    g_autoptr(Plan) plan = goals_form_table(samples) ? repeat_plan_if_expecting(samples) : NULL;
    g_autoptr(Goals) goals = plan ? goals_judge(plan, samples) : NULL;
    g_autoptr(Document) table = goal_table_alone(goals);
    if (table)
        return write_table(directory, "goals", samples, table, error);

    /* The table of an earlier study would seem to be of this one. */
    static const char *const names[] = { "goals.table.tex", "goals.table.md" };
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        if (!output_is_foreign(directory, names[i]) && !output_remove(directory, names[i], OUTPUT_TEXT, error))
            return false;
    return true;
}

static void add_variant_comments(Document *document, const Samples *samples)
{
    for (guint v = 0; v < samples->variants->len; v++) {
        g_autofree char *section = g_strconcat("variant ", samples_variant(samples, v), NULL);
        g_autofree char *comment = comment_above(samples->text, section);
        if (*comment)
            document_named_field(document, "Comments", samples_label(samples, v), comment);
    }
}

/* With -o, the directory can be that of a paper, in which a name such as setup.tex is common. */
static bool write_unless_foreign(const char *directory, const char *name, const char *text, GPtrArray *advice,
                                 GError **error)
{
    if (!output_is_foreign(directory, name))
        return output_write(directory, name, OUTPUT_TEXT, text, -1, error);

    if (advice)
        g_ptr_array_add(advice, g_strdup_printf("%s has your own %s, so the set-up was not written to it; rename it, "
                                                "or use another directory",
                                                directory, name));
    return true;
}

bool plot_write_setup(const char *directory, const Samples *samples, GPtrArray *advice, GError **error)
{
    g_autoptr(Document) document = document_new();
    setup_add_to_document(document, samples);
    add_variant_comments(document, samples);

    g_autoptr(GPtrArray) notes = notices_new();
    notes_on_rules(samples, notes);
    document_add_notes(document, notes);

    DocumentFrame frame = { .form = FORM_FLOATS, .stem = samples->stem };
    g_autofree char *latex = document_latex(document, frame);
    g_autofree char *markdown = document_markdown(document, frame);
    return write_unless_foreign(directory, "setup.tex", latex, advice, error) &&
           write_unless_foreign(directory, "setup.md", markdown, advice, error);
}
