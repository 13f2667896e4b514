/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The notes below the tables of `compare`. */
#include "report/format/layout.h"
#include "report/judge/comparison.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/account.h"
#include "report/stored/sweep_scope.h"
#include "report/stored/work.h"
#include "report/summary/differences_private.h"
#include "report/summary/messaging.h"
#include "report/summary/summary_private.h"

static void explain_pairs(const Differences *differences, GPtrArray *notes)
{
    const Samples *samples = differences->comparison->samples;
    guint against = differences->comparison->against;
    g_autofree char *other = samples->variants->len == 2 ? g_strdup_printf("\"%s\"", samples_label(samples, !against))
                                                         : g_strdup("the variant");
    notices_add(notes, NOTICE_FOOTNOTE,
                "A difference is %s minus the baseline, \"%s\". It is computed before rounding.", other,
                samples_label(samples, against));
    if (differences->some_row.is_tested)
        notices_add(
            notes, NOTICE_FOOTNOTE,
            "Each run is compared with the baseline's run that has the same random seed. CI is the confidence interval: the range in which the true difference probably lies.");
}

/* After an update, one variant can have runs that the other lacks.  Every run has the metric `events`. */
static void explain_unpaired_runs(const Samples *samples, guint against, GPtrArray *notes)
{
    int events = samples_find(samples->metrics, "events");
    if (events < 0)
        return;

    g_autoptr(GPtrArray) findings = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(findings, comparison_findings(samples, against, (guint)events));

    bool has_unpaired = samples->omits_unpaired;
    for (guint i = 0; i < row_count(samples); i++)
        has_unpaired |= ((const Finding *)findings->pdata[0])[i].paired.difference.count < samples->replications;

    g_autofree char *pairs = has_unpaired ? findings_pairs_text(samples, against, findings) : NULL;
    if (pairs)
        notices_add(notes, NOTICE_FOOTNOTE, "Each difference is the mean in %s.%s", pairs,
                    samples->omits_unpaired ? " Runs without a partner are left out." : "");
}

static void explain_significance(const Differences *differences, GPtrArray *notes)
{
    RunCount tests = { 0 };
    for (guint i = 0; i < differences->tables->len; i++)
        run_count_include(&tests, ((const DifferenceTable *)differences->tables->pdata[i])->tests);

    g_autofree char *holm = g_strdup_printf(
        ". More tests give chance more opportunities, so p is corrected for %s %u tests in %s table (Holm's method)",
        tests.least < tests.most ? "up to" : "the", tests.most, differences->tables->len > 1 ? "each" : "the");
    notices_add(notes, NOTICE_FOOTNOTE, "Significant means unlikely to be chance: p" NO_BREAK "<" NO_BREAK "0.05%s.",
                tests.most > 1 ? holm : "");

    if (differences->some_row.may_be_chance)
        notices_add(notes, NOTICE_FOOTNOTE, FINDING_CHANCE_LEGEND);
}

static void explain_missing_intervals(const Differences *differences, GPtrArray *notes)
{
    const DifferenceFacts *some_row = &differences->some_row;
    if (some_row->constant_pairs)
        notices_add(notes, NOTICE_FOOTNOTE, "A CI such as \"%s\" means that every pair had the same difference.%s",
                    equal_runs_text(some_row->constant_pairs),
                    some_row->needs_more_pairs ? " With so few runs, even that can be chance." : "");

    if (some_row->is_single) {
        ResultNotice *note = notices_add(notes, NOTICE_FOOTNOTE, "With one pair of runs, a difference may be chance.");
        note->advice = g_strdup("To test it, add replications.");
    }

    if (some_row->is_exact && some_row->is_tested)
        notices_add(notes, NOTICE_FOOTNOTE, "A difference is exact if nothing that decides it is random.");
    else if (some_row->is_exact && !some_row->is_single)
        notices_add(notes, NOTICE_FOOTNOTE, "Nothing is random, so the differences are exact and need no test.");
}

static void explain_values(const Differences *differences, GPtrArray *notes)
{
    const Samples *samples = differences->comparison->samples;
    const DifferenceFacts *some_row = &differences->some_row;
    for (guint i = 0; i < differences->reasons->len; i++)
        glossary_explain(differences->reasons->pdata[i], notes);

    if (some_row->ignores_key)
        notices_add(notes, NOTICE_FOOTNOTE,
                    "A row has \"" SWEEP_ANY_VALUE "\" for a swept key that affects neither of its two variants.");
    if (some_row->omits_values)
        notices_add(notes, NOTICE_FOOTNOTE, "Where runs lack a value, only the complete pairs count.");
    if (some_row->is_median)
        notices_add(notes, NOTICE_FOOTNOTE, "A difference is that of the means, also beside a median.");
    if (some_row->is_delivery && notes_have_intervals(samples))
        notices_add(notes, NOTICE_DEFINITION,
                    "Unlike the interval of a single delivery ratio, these intervals allow for no unseen bad case.");

    if (samples_find(samples->metrics, "delivery_ratio") >= 0)
        notes_on_headline(samples, notes);
    else
        messaging_define_headline(samples, notes);

    const GArray *compared = differences->comparison->metrics;
    for (guint i = 0; i < compared->len; i++) {
        bool is_overall = g_str_equal(samples_metric(samples, g_array_index(compared, guint, i)), WORK_COMPLETED);
        const char *pooling = is_overall ? account_pooling(samples) : NULL;
        if (pooling)
            notices_add(notes, NOTICE_FOOTNOTE, "%s", pooling);
    }
}

void differences_explain(const Differences *differences, GPtrArray *notes)
{
    if (differences->some_row.has_difference)
        explain_pairs(differences, notes);
    else
        notices_add(notes, NOTICE_FOOTNOTE, "No pair of runs has both values, so there is no difference to show.");
    explain_unpaired_runs(differences->comparison->samples, differences->comparison->against, notes);

    if (differences->some_row.is_tested)
        explain_significance(differences, notes);
    explain_missing_intervals(differences, notes);
    explain_values(differences, notes);
}

/* Continues the last note on partial values, if there is one from the index `first` on. */
static void explain_partial_difference(GPtrArray *notes, guint first, bool is_tested)
{
    const char *mark = summary_symbols(1U << MARK_PARTIAL);
    g_autofree char *sentence = g_strdup_printf(
        "The variants may leave out different cases, so %s difference with this mark does not show which variant is better.",
        is_tested ? "even a significant" : "a");

    for (guint i = notes->len; i > first; i--) {
        ResultNotice *note = notes->pdata[i - 1];
        if (g_str_equal(note->mark, mark)) {
            g_autofree char *beginning = note->text;
            note->text = g_strjoin(" ", beginning, sentence, NULL);
            return;
        }
    }
    notices_add(notes, NOTICE_FOOTNOTE, "%s", sentence)->mark = mark;
}

void differences_explain_marks(const Differences *differences, guint first, guint end, GPtrArray *notes)
{
    const guint partial = 1U << MARK_PARTIAL;
    g_autoptr(GPtrArray) sentences = g_ptr_array_new();
    guint marks = 0;
    bool has_partial_difference = false;

    /* The caveat of a metric says better than the general footnote what it leaves out. */
    for (guint i = first; i < end; i++) {
        const DifferenceTable *table = differences->tables->pdata[i];
        const char *caveat = table->metric && table->marks & partial ? caveat_sentence(table->metric) : NULL;
        if (caveat && !g_ptr_array_find_with_equal_func(sentences, caveat, g_str_equal, NULL))
            g_ptr_array_add(sentences, (gpointer)caveat);

        marks |= caveat ? table->marks & ~partial : table->marks;
        has_partial_difference |= table->has_partial_difference;
    }

    guint first_note = notes->len;
    marks_explain(differences->comparison->samples, marks, notes);
    for (guint i = 0; i < sentences->len; i++)
        notices_add(notes, NOTICE_FOOTNOTE, "%s", (char *)sentences->pdata[i])->mark = summary_symbols(partial);
    if (has_partial_difference)
        explain_partial_difference(notes, first_note, differences->some_row.is_tested);
}
