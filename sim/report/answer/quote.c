/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Puts the answer together: for each quoted point a title, its conditions and its lines. */
#include "report/answer/quote_private.h"
#include "report/format/layout.h"

static void add_title(Document *document, const Overview *overview, const GArray *group)
{
    g_autoptr(GPtrArray) phrases = g_ptr_array_new_with_free_func(g_free);
    guint first = group_row(group, 0).point;
    for (guint key = 0; key < overview->samples->keys->len; key++)
        if (!overview_compares_key(overview, key) && !sweep_value_is_filler(overview->samples, first, key))
            g_ptr_array_add(phrases, sweep_phrase_of(overview->samples, first, key));

    g_autofree char *point = layout_list(phrases);
    g_autofree char *headings = answer_headings(overview, true);
    g_autofree char *order =
        ranking_is_of_conditions(overview) ? g_strconcat("by ", headings, NULL) : g_strdup("the best first");
    if (phrases->len)
        document_lead_in(document, "With %s, %s:", point, order);
    else
        document_lead_in(document, "The answer, %s:", order);
}

/* Each point has its own conditions, so that it can be copied alone. */
static void add_point(Document *document, const Overview *overview, const GArray *group, GPtrArray *untested)
{
    add_title(document, overview, group);
    for (const AnswerCondition *condition = answer_conditions; condition->label; condition++) {
        g_autofree char *text = condition->describe(overview, group);
        if (text)
            document_field(document, condition->label, "%s", text);
    }

    for (guint c = 0; c < overview->columns->len; c++) {
        const char *label = answer_add_line(document, overview, overview->columns->pdata[c], group);
        if (label && !g_ptr_array_find_with_equal_func(untested, label, g_str_equal, NULL))
            g_ptr_array_add(untested, (gpointer)label);
    }
}

void answer_add(Document *document, const Overview *overview)
{
    if (!overview->columns->len)
        return;

    g_autofree char *lead = answer_lead_sentence(overview);
    if (lead)
        document_paragraph(document, "%s", lead);

    g_autoptr(GPtrArray) groups = answer_select_groups(overview);
    g_autoptr(GPtrArray) untested = g_ptr_array_new();
    for (guint i = 0; i < groups->len; i++)
        add_point(document, overview, groups->pdata[i], untested);

    g_autofree char *lines = layout_list(untested);
    if (untested->len)
        document_paragraph(document, "The runs are too few for a test, so the order in %s may be chance.", lines);
}
