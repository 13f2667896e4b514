/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/sentence.h"

#include <string.h>

#include "report/answer/sentence_terms.h"
#include "report/answer/speed.h"
#include "report/stored/headline.h"

enum { MAX_METRICS = 12, WINNERS = WINNER_DEPENDS + 1 };

/* ---- counting the cells ---- */

/* How firmly a cell names its winner. */
typedef enum { LEAD_CERTAIN, LEAD_SO_FAR, LEAD_PROBABLE, LEAD_PROBABLE_SO_FAR, LEADS } Lead;

/* The cells in which the lead changes with the time limit in one way. */
typedef struct {
    guint count;
    SimTime up_to; /* -1 if they differ in it */
} Change;

/* The last column of one table, for one variant. */
typedef struct {
    guint points;
    guint cells[WINNERS][LEADS];      /* those without a winner count as LEAD_CERTAIN */
    Change changes[WINNERS][WINNERS]; /* by Decision.early and Decision.late */
} Tally;

typedef struct {
    const char *metric;
    bool is_in_time;
    Tally tally;
    SpeedEvidence speed;
    bool may_vary; /* a row has equal runs, but an interval */
    AnswerTerms terms;
} Aspect;

static void tally_add(Tally *tally, Decision decision)
{
    bool has_winner = winner_is_row(decision.winner);
    Lead lead = (decision.is_probable ? LEAD_PROBABLE : LEAD_CERTAIN) + (decision.is_provisional ? LEAD_SO_FAR : 0);
    tally->points++;
    tally->cells[decision.winner][has_winner ? lead : LEAD_CERTAIN]++;
    if (decision.winner != WINNER_DEPENDS)
        return;

    Change *change = &tally->changes[decision.early][decision.late];
    change->up_to = !change->count || change->up_to == decision.up_to ? decision.up_to : -1;
    change->count++;
}

static void aspect_add(Aspect *aspect, const Samples *samples, const TableDecision *cell)
{
    tally_add(&aspect->tally, cell->decision);
    if (cell->is_in_time || g_str_equal(cell->metric, headline_latency(samples)))
        speed_evidence_add(&aspect->speed, samples, cell->rows, cell->decision.winner);

    aspect->may_vary |= differences_row_may_vary(samples, cell->rows.base, cell->metric) ||
                        differences_row_may_vary(samples, cell->rows.other, cell->metric);
}

/* Returns an array of Aspect for each variant, in the order of the tables. */
static GPtrArray *aspects_by_variant(const Comparison *comparison)
{
    GPtrArray *variants = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (guint v = 0; v < comparison->samples->variants->len; v++)
        g_ptr_array_add(variants, g_array_new(FALSE, TRUE, sizeof(Aspect)));

    g_autoptr(GArray) cells = differences_decisions(comparison);
    for (guint i = 0; i < cells->len; i++) {
        const TableDecision *cell = &g_array_index(cells, TableDecision, i);
        GArray *aspects = variants->pdata[cell->rows.other.variant];
        Aspect *last = aspects->len ? &g_array_index(aspects, Aspect, aspects->len - 1) : NULL;
        if (!last || last->is_in_time != cell->is_in_time || !g_str_equal(last->metric, cell->metric)) {
            g_array_set_size(aspects, aspects->len + 1);
            last = &g_array_index(aspects, Aspect, aspects->len - 1);
            *last = (Aspect){ .metric = cell->metric, .is_in_time = cell->is_in_time };
        }
        aspect_add(last, comparison->samples, cell);
    }
    return variants;
}

/* "Is faster" stands for the latency, the deliveries in time, or both if they have the same verdicts. */
static void choose_terms(GArray *aspects, const Samples *samples)
{
    Aspect *latency = NULL;
    Aspect *in_time = NULL;
    for (guint i = 0; i < aspects->len; i++) {
        Aspect *aspect = &g_array_index(aspects, Aspect, i);
        aspect->terms = aspect->is_in_time ? answer_terms_in_time() : answer_terms_of(samples, aspect->metric);
        if (aspect->is_in_time)
            in_time = aspect;
        else if (g_str_equal(aspect->metric, headline_latency(samples)))
            latency = aspect;
    }

    bool are_two = latency && in_time;
    if (are_two && memcmp(latency->tally.cells, in_time->tally.cells, sizeof latency->tally.cells) != 0)
        return;

    Aspect *speed = latency ? latency : in_time;
    if (!speed || !speed_is_evident(&speed->speed))
        return;

    speed->terms = answer_terms_of_speed(!latency);
    if (are_two)
        g_array_remove_index(aspects, (guint)(in_time - &g_array_index(aspects, Aspect, 0)));
}

/* ---- clauses ---- */

static void append_points(GString *text, guint count, const Tally *tally)
{
    if (count < tally->points)
        g_string_append_printf(text, " (at %u of %u points)", count, tally->points);
}

static bool is_probable(Lead lead)
{
    return lead >= LEAD_PROBABLE;
}

static bool is_provisional(Lead lead)
{
    return lead == LEAD_SO_FAR || lead == LEAD_PROBABLE_SO_FAR;
}

static void append_verb(GString *text, const AnswerTerms *terms, Lead lead)
{
    if (!is_probable(lead))
        g_string_append(text, terms->verb);
    else if (g_str_equal(terms->verb, "is"))
        g_string_append(text, "is " PROBABLY);
    else
        g_string_append_printf(text, PROBABLY " %s", terms->verb);
}

/* Returns LEADS if no cell names this winner. */
static Lead firmest_lead(const Tally *tally, Winner winner)
{
    Lead lead = LEAD_CERTAIN;
    while (lead < LEADS && !tally->cells[winner][lead])
        lead++;
    return lead;
}

/* Appends "delivers more (at 3 of 6 points, probably at 1 more)", if any cell names this winner. */
static void append_lead(GString *text, const Aspect *aspect, Winner winner)
{
    const guint *counts = aspect->tally.cells[winner];
    Lead firmest = firmest_lead(&aspect->tally, winner);
    if (firmest == LEADS)
        return;

    const AnswerTerms *terms = &aspect->terms;
    const char *side = winner == WINNER_OTHER ? terms->ahead : terms->behind;
    bool shares_verb = text->len && !is_probable(firmest) && !is_probable(firmest_lead(&aspect->tally, WINNER_OTHER));
    g_string_append(text, text->len ? " but " : "");
    if (shares_verb) {
        g_string_append_printf(text, "%s%s", side, g_str_equal(terms->verb, "has") ? " one" : "");
    } else {
        append_verb(text, terms, firmest);
        g_string_append_printf(text, " %s%s", side, terms->rest);
    }

    g_string_append(text, is_provisional(firmest) ? " " WINNER_SO_FAR : "");
    append_points(text, counts[firmest], &aspect->tally);

    for (Lead lead = firmest + 1; lead < LEADS; lead++) {
        if (!counts[lead])
            continue;

        g_string_truncate(text, text->len - 1); /* the parenthesis */
        g_string_append_printf(text, ",%s%s at %u more)", is_probable(lead) ? " " PROBABLY : "",
                               is_provisional(lead) ? " " WINNER_SO_FAR : "", counts[lead]);
    }
}

static char *change_clause(const Aspect *aspect, Winner early, Winner late)
{
    const Change *change = &aspect->tally.changes[early][late];
    AnswerTerms terms = answer_terms_in_time();
    const char *at_first = early == WINNER_OTHER ? terms.ahead : terms.behind;
    const char *later = late == WINNER_OTHER ? terms.ahead : terms.behind;

    g_autofree char *time = change->up_to < 0 ? NULL : decision_time_text(change->up_to);
    g_autofree char *short_limits = time ? g_strconcat("limits up to ", time, NULL) : g_strdup("short limits");
    g_autofree char *long_limits = time ? g_strconcat("limits above ", time, NULL) : g_strdup("long limits");

    GString *text = g_string_new("");
    if (winner_is_row(early) && winner_is_row(late))
        g_string_printf(text, "delivers %s in time for %s but %s for longer ones", at_first, short_limits, later);
    else if (winner_is_row(early))
        g_string_printf(text, "delivers %s in time for %s", at_first, short_limits);
    else if (winner_is_row(late))
        g_string_printf(text, "delivers %s in time for %s", later, long_limits);
    else
        g_string_assign(text, "delivers more or less in time depending on the limit");

    append_points(text, change->count, &aspect->tally);
    return g_string_free(text, FALSE);
}

static void add_differences(GPtrArray *clauses, const Aspect *aspect)
{
    g_autoptr(GString) leads = g_string_new("");
    append_lead(leads, aspect, WINNER_OTHER);
    append_lead(leads, aspect, WINNER_BASE);
    if (leads->len)
        g_ptr_array_add(clauses, g_strdup(leads->str));

    for (Winner early = WINNER_NONE; early < WINNER_DEPENDS; early++)
        for (Winner late = WINNER_NONE; late < WINNER_DEPENDS; late++)
            if (aspect->tally.changes[early][late].count)
                g_ptr_array_add(clauses, change_clause(aspect, early, late));
}

/* Returns "a", "a and b" or "a, b, and c".  The last comma keeps long clauses apart.  Free the text. */
static char *series_of(const GPtrArray *items)
{
    GString *text = g_string_new("");
    for (guint i = 0; i < items->len; i++) {
        const char *last_separator = items->len > 2 ? ", and " : " and ";
        g_string_append(text, i == 0 ? "" : i + 1 < items->len ? ", " : last_separator);
        g_string_append(text, items->pdata[i]);
    }
    return g_string_free(text, FALSE);
}

static bool has_only_ties(const Aspect *aspect)
{
    return aspect->tally.cells[WINNER_NEITHER][LEAD_CERTAIN] == aspect->tally.points;
}

static bool has_doubtful_tie(const GArray *aspects)
{
    for (guint i = 0; i < aspects->len; i++) {
        const Aspect *aspect = &g_array_index(aspects, Aspect, i);
        if (has_only_ties(aspect) && aspect->may_vary)
            return true;
    }
    return false;
}

/* Names the aspects that have cells without a winner of this kind.  Equal rows beside others need no words. */
static GPtrArray *nouns_with(const GArray *aspects, Winner verdict, const char *article)
{
    GPtrArray *nouns = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < aspects->len; i++) {
        const Aspect *aspect = &g_array_index(aspects, Aspect, i);
        guint count = aspect->tally.cells[verdict][LEAD_CERTAIN];
        if (!count || (verdict == WINNER_NEITHER && !has_only_ties(aspect)))
            continue;

        GString *noun = g_string_new(article);
        g_string_append(noun, aspect->terms.noun);
        append_points(noun, count, &aspect->tally);
        g_ptr_array_add(nouns, g_string_free(noun, FALSE));
    }
    return nouns;
}

static void append_unclear(GString *text, const GArray *aspects)
{
    g_autoptr(GPtrArray) nouns = nouns_with(aspects, WINNER_UNCLEAR, "the ");
    g_autofree char *list = series_of(nouns);
    if (!nouns->len)
        return;

    if (!text->len)
        g_string_printf(text, "shows %s in %s", nouns->len > 1 ? "unclear differences" : "an unclear difference", list);
    else if (nouns->len > 1)
        g_string_append_printf(text, "; the differences in %s are unclear", list);
    else
        g_string_append_printf(text, "; the difference in %s is unclear", list);
}

static void append_not_compared(GString *text, const GArray *aspects)
{
    g_autoptr(GPtrArray) nouns = nouns_with(aspects, WINNER_NONE, "the ");
    g_autofree char *list = series_of(nouns);
    if (nouns->len)
        g_string_append_printf(text, text->len ? "; %s could not be compared" : "could not be compared in %s", list);
}

/* Returns what follows the name of the variant.  Free the text. */
static char *predicate_of(const GArray *aspects)
{
    g_autoptr(GPtrArray) clauses = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < aspects->len; i++)
        add_differences(clauses, &g_array_index(aspects, Aspect, i));

    g_autoptr(GPtrArray) equal = nouns_with(aspects, WINNER_NEITHER, "");
    g_autofree char *equal_list = series_of(equal);
    const char *scope = has_doubtful_tie(aspects) ? " in these runs" : "";
    if (equal->len)
        g_ptr_array_add(clauses, g_strconcat("has the same ", equal_list, scope, NULL));

    g_autofree char *differences = series_of(clauses);
    GString *text = g_string_new(differences);
    append_unclear(text, aspects);
    append_not_compared(text, aspects);
    return g_string_free(text, FALSE);
}

void answer_add_sentences(Document *document, const Comparison *comparison)
{
    const Samples *samples = comparison->samples;
    if (comparison->baseline.is_swept || (comparison->are_named && comparison->metrics->len > MAX_METRICS))
        return;

    g_autoptr(GPtrArray) variants = aspects_by_variant(comparison);
    for (guint v = 0; v < variants->len; v++) {
        GArray *aspects = variants->pdata[v];
        if (!aspects->len)
            continue;

        choose_terms(aspects, samples);
        g_autofree char *predicate = predicate_of(aspects);
        document_paragraph(document, "Compared with %s, %s %s.", samples_label(samples, comparison->baseline.variant),
                           samples_label(samples, v), predicate);
    }
}
