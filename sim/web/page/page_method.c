/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the reader of a report needs in place of the manual: definitions, and the statistical methods
 * (docs/details/statistics.md). */
#include "core/each.h"
#include "experiment/sign_flip.h"
#include "report/stored/validity.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/settings.h"
#include "report/summary/messaging.h"
#include "web/page/page_private.h"

static void say(Passage *passage, const char *sentence)
{
    passage_next_sentence(passage);
    passage_text(passage, "%s", sentence);
}

static bool has_publications(const Page *page)
{
    return headline_has(page->samples, "delivery_ratio");
}

/* ---- definitions ---- */

static void define(Passage *passage, const char *article, const char *term, const char *meaning)
{
    say(passage, article);
    passage_emphasis(passage, term);
    passage_text(passage, " %s.", meaning);
}

static bool is_below_a_table(const Summary *summary, const ResultNotice *note)
{
    FOR_POINTERS (const SummaryTable, table, summary->tables)
        if (notices_find(table->footnotes, note->mark, note->text))
            return true;
    return false;
}

/* The tables omit the bytes if they equal the messages, but the figure and the comparison have them. */
static void define_cost(Passage *passage, const Page *page)
{
    if (!headline_has(page->samples, "bytes_per_byte") || !page_find_column(page->summary, "all_messages_per_delivery"))
        return;

    define(passage, "The ", "cost", "is counted in messages sent per delivery, and in bytes sent per byte delivered");
    if (!page_find_column(page->summary, "bytes_per_byte"))
        say(passage, "Here, the two are equal.");
}

void page_add_definitions(const Page *page)
{
    Passage *passage = document_passage(page->document);
    if (has_publications(page)) {
        define(passage, "A ", "publication", "is a piece of data for many receivers");
        define(passage, "A ", "delivery", "is its first arrival at one of them");
        define(passage, "The ", "delivery ratio",
               "is the share of the receivers that get a publication, among those that are up when it is sent");
        define(passage, "The ", "latency", "is the time from sending to delivery");
        define_cost(passage, page);
    }

    g_autoptr(GPtrArray) terms = notices_new();
    messaging_define_headline(page->samples, terms);
    FOR_POINTERS (const ResultNotice, term, terms)
        if (!is_below_a_table(page->summary, term))
            say(passage, term->text);
}

/* ---- method ---- */

static bool is_deterministic(const Samples *samples)
{
    FOR_ROWS (row, samples)
        if (!row_is_deterministic(samples, row) || validity_of(samples, row)->exposure.has_random_set)
            return false;
    return true;
}

static void describe_seeds(Passage *passage, const Samples *samples)
{
    const Ini *settings = settings_shared(samples, NULL);
    bool fixes_overlay = settings_entry(settings, "overlay", "seed") != NULL;
    bool fixes_network = settings_entry(settings, "network", "seed") != NULL;
    if (!fixes_overlay && !fixes_network) {
        say(passage, "Each run has its own seed, from which it draws everything that is random in the set-up.");
        return;
    }

    const char *part = fixes_overlay ? "overlay" : "network";
    say(passage, "Each run has its own seed.");
    passage_text(passage, " Where the scenario fixes the seed of the %s, all runs share that draw.",
                 fixes_overlay && fixes_network ? "overlay or the network" : part);
}

static void describe_runs(const Page *page, RunCount runs)
{
    const Samples *samples = page->samples;
    Passage *passage = document_passage(page->document);
    passage_text(passage, "The results come from %s", runs.most > 1 ? run_count_text(runs) : "a single run");
    if (samples->variants->len > 1)
        passage_text(passage, " of each variant");
    passage_text(passage, samples->points->len > 1 ? " at each point of the sweep." : ".");

    if (is_deterministic(samples)) {
        say(passage, "Nothing in the scenario is random, so the results are exact.");
        return;
    }
    if (runs.most < 2) {
        say(passage, "One run allows neither confidence intervals nor tests.");
        return;
    }

    describe_seeds(passage, samples);
    if (samples->variants->len > 1)
        say(passage, "All variants use the same seeds (common random numbers).");
    say(passage, "Tables give means over the runs, unless they say otherwise.");
    if (has_publications(page))
        say(passage, "A percentile of the latency covers the deliveries of all runs together. A cost divides the "
                     "messages or bytes of all runs, including any control messages, by the deliveries of all runs.");
}

static void describe_statistics(const Page *page, RunCount runs, bool has_comparison)
{
    Passage *passage = document_passage(page->document);
    say(passage, "The 95 % confidence intervals use Student's t distribution, and Wilson's method for shares.");
    if (has_publications(page))
        say(passage,
            "The interval of a delivery ratio is widened for rare losses that no run has shown (Fay and Feuer, "
            "Statistics in Medicine 16, 1997), so it need not be symmetric.");
    if (!has_comparison)
        return;

    say(passage, "Differences are tested between runs with the same seed, by a paired t-test");
    if (runs.most >= FEWEST_PAIRS && runs.least <= MOST_PAIRS)
        passage_text(passage, " and a sign-flip permutation test");
    passage_text(passage, ", at the 5 %% level with Holm's correction for each metric.");
    if (samples_have_precision(page->samples) && runs.least < runs.most)
        say(passage, "If two values have different numbers of runs, all runs count, and the test is Welch's, with the "
                     "covariance of the pairs.");
    say(passage, "Their intervals have no such correction, so one can exclude 0 although the test is undecided.");
    if (has_publications(page))
        say(passage, "For delivery ratios, the end further from 0 is widened for rare losses too.");
    say(passage, "Differences are computed before rounding, and those of percentages are in points.");
}

void page_add_method(const Page *page, bool has_comparison)
{
    RunCount runs = run_count_of_all(page->samples, NULL);
    document_section(page->document, "Method", false);
    describe_runs(page, runs);
    if (runs.most > 1 && !is_deterministic(page->samples))
        describe_statistics(page, runs, has_comparison);
}
