/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections of a report, in their order.  The document leaves out those that stay empty. */
#include "experiment/database/inventory.h"
#include "report/answer/answer.h"
#include "report/answer/doubts.h"
#include "report/answer/quote.h"
#include "report/stored/headline.h"
#include "report/summary/blocks.h"
#include "report/summary/differences.h"
#include "report/goal/goals.h"
#include "report/summary/goals.h"
#include "web/page/page_private.h"

static guint next_table(const Page *page)
{
    return document_count(page->document, FLOAT_TABLE) + 1;
}

/* Begins a sentence on the tables from number `first` on: "Tables 2 and 3 list".  Returns false if there are none. */
static bool introduce_tables(const Page *page, Passage *passage, guint first, const char *verb)
{
    guint last = document_count(page->document, FLOAT_TABLE);
    if (last < first)
        return false;

    passage_next_sentence(passage);
    passage_cite(passage, FLOAT_TABLE, first, last);
    passage_text(passage, " %s%s ", verb, first == last ? "s" : "");
    return true;
}

/* ---- the answer ---- */

static void add_answer(const Page *page, const Comparison *comparison)
{
    g_autoptr(Overview) overview = overview_new(comparison);
    answer_add(page->document, overview, false);
    page_add_first_figure(page);

    Passage *passage = document_passage(page->document);
    guint first = next_table(page);
    overview_add_table(page->document, overview, 0);
    if (introduce_tables(page, passage, first, "list"))
        passage_text(passage, "the values that the answer quotes.");
}

/* ---- set-up ---- */

static void add_warnings(const Page *page)
{
    FOR_POINTERS (const ResultNotice, notice, page->summary->notices) {
        const char *label = notice->kind == NOTICE_WARNING ? "Warning" : "Note";
        document_field(page->document, label, "%s", notice->prose ? notice->prose : notice->text);
    }

    g_auto(GStrv) gaps = inventory_notes(page->samples->db);
    for (char **note = gaps; *note; note++)
        document_paragraph(page->document, "%s", *note);

    g_auto(GStrv) history = history_notes(page->samples->db);
    for (char **note = history; *note; note++)
        document_paragraph(page->document, "%s", *note);
}

static void add_setup(const Page *page)
{
    document_section(page->document, "Set-up", false);
    setup_add_to_document(page->document, page->samples);
    add_warnings(page);
    page_add_definitions(page);
}

/* ---- results ---- */

static bool misses_goal(const Page *page)
{
    for (guint i = 0; page->goals && i < page->goals->all->len; i++)
        if (!((const Goal *)page->goals->all->pdata[i])->holds)
            return true;
    return false;
}

static void add_goals(const Page *page)
{
    Passage *passage = document_passage(page->document);
    guint first = next_table(page);
    goals_add_table(page->document, page->goals);
    if (introduce_tables(page, passage, first, "check"))
        passage_text(passage, "the results against the expectations that the scenario states.");

    if (misses_goal(page) && inventory_is_of_search(page->samples->db))
        passage_text(passage,
                     " These runs come from a search, so an expectation fails if any tried setting misses it.");
}

static void add_results(const Page *page)
{
    document_section(page->document, "Results", false);
    for (FigureSubject subject = SUBJECT_OWN; subject <= SUBJECT_SUMMARY; subject++)
        page_add_figures(page, subject, document_passage(page->document));

    Passage *passage = document_passage(page->document);
    guint first = next_table(page);
    summary_add_tables(page->document, page->summary, true);
    if (introduce_tables(page, passage, first, "list"))
        passage_text(passage, "the results.");

    page_add_figures(page, SUBJECT_RESULTS, document_passage(page->document));
    if (page->figures->missing)
        document_paragraph(page->document, "%s", page->figures->missing->message);
    add_goals(page);
}

/* ---- comparison ---- */

/* `variant` may be ALL_VARIANTS. */
static void add_differences(const Page *page, const Comparison *comparison, int variant)
{
    const Samples *samples = page->samples;
    Passage *passage = document_passage(page->document);
    guint first = next_table(page);
    differences_add_tables(page->document, comparison, variant);
    if (!introduce_tables(page, passage, first, "compare"))
        return;

    if (samples->variants->len == 1) {
        passage_text(passage, "%s, run by run.",
                     samples->points->len == 2 ? "the two settings" : "each value of the sweep with the first one");
        return;
    }

    if (variant != ALL_VARIANTS)
        passage_emphasis(passage, samples_label(samples, (guint)variant));
    else if (samples->variants->len == 2)
        passage_emphasis(passage, samples_label(samples, 1));
    else
        passage_text(passage, "each variant");

    passage_text(passage, " with ");
    passage_emphasis(passage, samples_label(samples, comparison->baseline.variant));
    passage_text(passage, ", run by run.");
}

/* Returns a passage below the tables; NULL if there is none. */
static Passage *add_comparison(const Page *page, Comparison comparison)
{
    guint first = next_table(page);
    document_section(page->document, "Comparison", false);
    add_differences(page, &comparison, ALL_VARIANTS);
    if (page->samples->variants->len == 3) {
        comparison.baseline.variant = 1;
        add_differences(page, &comparison, 2);
    }
    return next_table(page) > first ? document_passage(page->document) : NULL;
}

/* This figure shows the deliveries in time for all limits at once. */
static void cite_latency_cdf(const Page *page, Passage *passage)
{
    const SummaryColumn *latency = page_find_column(page->summary, headline_latency(page->samples));
    if (!page->figures->latency_cdf || !latency || !(latency->marks & 1U << MARK_DELIVERED_ONLY))
        return;

    passage_text(passage, "The distribution of the latency is in ");
    passage_cite(passage, FLOAT_FIGURE, page->figures->latency_cdf, page->figures->latency_cdf);
    passage_text(passage, ".");
}

/* ---- figures by subject ---- */

static void add_misses(const Page *page)
{
    document_section(page->document, "Missed deliveries", false);
    Passage *passage = document_passage(page->document);
    guint first = next_table(page);
    page_why_add_causes(page->why, page->document);
    if (introduce_tables(page, passage, first, "attribute"))
        passage_text(passage, "the missed deliveries%s to their causes.",
                     headline_stream_has_misses(page->samples) ? "" : " of nodes that were down");
    if (page->samples->variants->len <= MAX_STATED_VARIANTS)
        page_why_state_causes(page->why, passage);

    page_add_figures(page, SUBJECT_MISSES, passage);
}

static void add_subject(const Page *page, const char *title, FigureSubject subject)
{
    document_section(page->document, title, false);
    page_add_figures(page, subject, document_passage(page->document));
}

void page_add_sections(const Page *page)
{
    g_autoptr(GArray) compared = summary_metrics(page->samples);
    if (!compared)
        compared = choice_key_metrics(page->samples);

    /* The runs of a search are no complete sweep. */
    Comparison comparison = { .samples = page->samples, .metrics = compared, .goals = page->goals };
    bool compares =
        !inventory_is_of_search(page->samples->db) && baseline_find(page->samples, NULL, &comparison.baseline, NULL);

    page_add_question(page);
    document_section(page->document, "Answer", false);
    if (!inventory_is_of_search(page->samples->db))
        goals_add_sentence(page->document, page->goals, false);
    if (compares)
        add_answer(page, &comparison);
    else
        doubts_state_of_goals(page->document, page->goals);
    add_setup(page);
    add_results(page);
    if (page->replay) {
        document_section(page->document, "Replay", false);
        document_html(page->document, page->replay);
    }

    Passage *below_comparison = compares ? add_comparison(page, comparison) : NULL;
    add_misses(page);
    add_subject(page, "Final states", SUBJECT_STATES);
    add_subject(page, "Latency", SUBJECT_LATENCY);
    add_subject(page, "Load", SUBJECT_LOAD);
    add_subject(page, "Example run", SUBJECT_EXAMPLE);
    if (below_comparison)
        cite_latency_cdf(page, below_comparison);

    page_add_method(page, below_comparison != NULL);
    page_add_appendix(page);
    document_drop_repeated_notes(page->document);
}
