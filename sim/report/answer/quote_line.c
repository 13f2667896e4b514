/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One line of the answer.  All columns have one template, and differ only in its words:
 *
 *     Tail   mesh and pull deliver 99 % within 213 ms; gossip within 220 ms; tree stays at 69.7 %.
 *            Not ranked (still growing): flood within >900 ms. The order of pull and gossip may be chance. */
#include <string.h>

#include "core/declared.h"
#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/setup/setup.h"
#include "report/stored/account.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/work.h"

#define MIN_FACTOR 1.5

typedef struct {
    const char *singular, *plural;
} Verb;

/* The first value reads: topic, names, verb, object, preposition, value, rest.  The others keep only the preposition. */
typedef struct {
    const char *label;
    const char *topic;
    Verb verb;
    const char *object, *preposition, *rest;
} Wording;

/* The neighbors of a ranking that have the same printed value. */
typedef struct {
    guint first, end;
    char *value;
} Tie;

typedef struct {
    const Overview *overview;
    const OverviewColumn *column;
    Wording words;
    GArray *ranking;
    GArray *ties; /* only those with a quoted row */
    GString *text;
} Line;

/* ---- words ---- */

G_GNUC_PRINTF(1, 2) static const char *interned(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return g_intern_string(text);
}

guint group_count_periods(const Samples *samples, const GArray *group)
{
    guint count = 0;
    for (guint i = 0; i < group->len; i++)
        count += row_facts(samples, group_row(group, i).variant, group_row(group, i).point)->due_during > 0;
    return headline_is_of_failure(samples) ? count : 0;
}

static Wording wording_of_share(const Samples *samples, const char *metric, const GArray *group)
{
    Wording words = { "Delivery", "", { "delivers", "deliver" }, "", "", " of the publications" };
    if (g_str_equal(metric, headline_metric(samples))) {
        if (group_count_periods(samples, group) == group->len)
            words.rest = interned("%s sent %s", words.rest, failure_period_words(samples));
        return words;
    }

    const char *item = account_common_item(samples);
    g_autofree char *sender = measure_object(metric);
    words.rest = interned(" of the %ss", item ? item : "calls or message");
    if (sender)
        words.rest = interned("%s of \"%s\"", words.rest, sender);
    if (measure_find(metric) == measure_find(WORK_COMPLETED)) {
        words.label = "Completed";
        words.verb = (Verb){ "completes", "complete" };
    }
    return words;
}

static Wording wording_of_metric(const Samples *samples, const char *metric, const GArray *group)
{
    const Verb has = { "has", "have" };
    if (g_str_equal(metric, "bytes_per_byte") && measure_is_built_in(metric))
        return (Wording){ "Cost", "", { "sends", "send" }, "", "", " bytes per byte delivered" };
    if (is_interruption(metric))
        return (Wording){ "Interruption", "", has, "", "", " per receiver" };

    /* Beside the share of a failure, the reader must learn that a metric covers more. */
    static const char *const of_stream[] = { "delivery_ratio", "delivery_ratio_stayed", "delivery_ratio_all", NULL };
    const MetricCases *cases = metric_cases(measure_find(metric));
    g_autofree char *share = measure_base(cases ? cases->share : metric);
    bool is_of_stream = g_strv_contains(of_stream, share) && group_count_periods(samples, group) > 0;
    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    const char *topic = interned("%s%s: ", heading, is_of_stream ? " (all publications)" : "");

    const char *label = "Result";
    if (measure_is_time(metric))
        label = "Time";
    else if (measure_is_pooled(metric))
        label = "Cost";
    return (Wording){ label, topic, has, "", "", "" };
}

static Wording wording_of(const Samples *samples, const OverviewColumn *column, const GArray *group)
{
    if (column->kind == OVERVIEW_METRIC)
        return wording_of_metric(samples, column->metric, group);

    Wording share = wording_of_share(samples, column->metric, group);
    if (column->kind == OVERVIEW_SHARE)
        return share;
    if (column->level == OVERVIEW_HALF)
        return (Wording){ "Speed", "", share.verb, " half of them", " within", "" };
    return (Wording){ "Tail", "", share.verb, " 99 %", " within", "" };
}

/* ---- names and values ---- */

char *answer_name(const Overview *overview, RowId row)
{
    const Samples *samples = overview->samples;
    if (!overview->baseline.is_swept)
        return table_clean(samples_label(samples, row.variant));

    GString *name = g_string_new("");
    for (guint k = 0; k < samples->keys->len; k++) {
        const SweepKey *key = sweep_key(samples, k);
        if (overview_compares_key(overview, k))
            g_string_append_printf(name, "%s%s" NO_BREAK "%s", name->len ? ", " : "", key->heading,
                                   sweep_short_text(key, sweep_value(samples, row.point, k)));
    }

    if (strchr(name->str, ' '))
        g_string_append_c(g_string_prepend_c(name, '"'), '"');
    return g_string_free(name, FALSE);
}

static int by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

void answer_sort(GPtrArray *texts)
{
    g_ptr_array_sort(texts, by_text);
}

char *answer_list(const GPtrArray *texts)
{
    g_autoptr(GPtrArray) listed = g_ptr_array_new();
    for (guint i = 0; i < texts->len && i <= MAX_QUOTED; i++)
        g_ptr_array_add(listed, i < MAX_QUOTED ? texts->pdata[i] : "others");
    return layout_list(listed);
}

/* A row that does not reach the level is quoted with its share. */
static char *value_of(const Line *line, const Placing *placing)
{
    const OverviewColumn *column = placing->standing == STANDING_NOT_REACHED ? line->column->share : line->column;
    g_auto(CellText) cell = overview_text(line->overview, column, placing->row);
    g_autofree char *number = g_strconcat(cell.value, cell.mark, NULL);
    return cell.is_empty ? g_strconcat("(", cell.value, ")", NULL) : value_with_unit(number, column->scale);
}

/* Of many rows, a line names the first ones and the last. */
static bool is_quoted(const Line *line, guint index)
{
    return index + 1 < MAX_QUOTED || index + 1 == line->ranking->len;
}

static bool have_same_standing(const Placing *one, const Placing *other)
{
    return one->standing == other->standing && g_strcmp0(one->reason, other->reason) == 0;
}

static void tie_clear(gpointer tie)
{
    g_free(((Tie *)tie)->value);
}

static const Tie *tie_at(const Line *line, guint index)
{
    return &g_array_index(line->ties, Tie, index);
}

static void find_ties(const Line *line)
{
    for (guint first = 0, end; first < line->ranking->len; first = end) {
        const Placing *placing = ranking_at(line->ranking, first);
        g_autofree char *value = value_of(line, placing);
        for (end = first + 1; end < line->ranking->len; end++) {
            g_autofree char *next = value_of(line, ranking_at(line->ranking, end));
            if (!have_same_standing(placing, ranking_at(line->ranking, end)) || !g_str_equal(value, next))
                break;
        }

        if (is_quoted(line, first) || is_quoted(line, end - 1))
            g_array_append_vals(line->ties, &(Tie){ first, end, g_steal_pointer(&value) }, 1);
    }
}

static char *names_of(const Line *line, const Tie *tie)
{
    if (line->ties->len == 1 && ranking_at(line->ranking, 0)->standing != STANDING_NO_VALUE)
        return g_strdup(tie->end == 2 ? "both" : "all");

    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = tie->first; i < tie->end; i++)
        if (is_quoted(line, i))
            g_ptr_array_add(names, answer_name(line->overview, ranking_at(line->ranking, i)->row));
    if (names->len < tie->end - tie->first)
        g_ptr_array_add(names, g_strdup("others"));
    return layout_list(names);
}

/* ---- the sentences ---- */

/* The rows without a rank get a sentence for each reason. */
static void append_separator(const Line *line, guint index)
{
    const Placing *placing = ranking_at(line->ranking, tie_at(line, index)->first);
    const Tie *previous = index ? tie_at(line, index - 1) : NULL;
    bool begins_sentence = (placing->reason || placing->standing == STANDING_NO_VALUE) &&
                           !(previous && have_same_standing(placing, ranking_at(line->ranking, previous->first)));

    if (previous && previous->end < tie_at(line, index)->first)
        g_string_append(line->text, "; …");
    if (previous)
        g_string_append(line->text, begins_sentence ? ". " : "; ");

    if (begins_sentence && placing->reason)
        g_string_append_printf(line->text, "%s ranked (%s): ", previous ? "Not" : "not", placing->reason);
    else if (begins_sentence)
        g_string_append_printf(line->text, "%s value for ", previous ? "No" : "no");
}

static void append_verb(const Line *line, const Tie *tie, Verb verb)
{
    g_string_append_printf(line->text, " %s", tie->end - tie->first > 1 ? verb.plural : verb.singular);
}

/* With pending deliveries, or messages in a queue, the share could still rise. */
static bool share_may_rise(const Samples *samples, const char *share, RowId row)
{
    return cell_judge(samples, row.variant, row.point, share).estimate.cut || g_str_equal(share, WORK_COMPLETED);
}

static Verb verb_of_shortfall(const Line *line, RowId row)
{
    if (share_may_rise(line->overview->samples, line->column->metric, row))
        return (Verb){ "ends the run at", "end the run at" };
    return (Verb){ "stays at", "stay at" };
}

static void append_ties(const Line *line)
{
    const Wording *words = &line->words;
    bool is_first = true;
    for (guint i = 0; i < line->ties->len; i++) {
        const Tie *tie = tie_at(line, i);
        RankState standing = ranking_at(line->ranking, tie->first)->standing;
        g_autofree char *names = names_of(line, tie);
        append_separator(line, i);
        g_string_append(line->text, names);

        if (standing == STANDING_NOT_REACHED || standing == STANDING_NO_VALUE) {
            if (standing == STANDING_NOT_REACHED)
                append_verb(line, tie, verb_of_shortfall(line, ranking_at(line->ranking, tie->first)->row));
            g_string_append_printf(line->text, " %s", tie->value);
            continue;
        }

        /* Without a verb, a swept value would run into the result. */
        if (is_first || (line->overview->baseline.is_swept && !*words->preposition))
            append_verb(line, tie, words->verb);
        g_string_append_printf(line->text, "%s%s %s%s", is_first ? words->object : "", words->preposition, tie->value,
                               is_first ? words->rest : "");
        is_first = false;
    }
}

static void append_factor(const Line *line)
{
    const OverviewColumn *column = line->column;
    bool is_time = column->kind == OVERVIEW_TIME || measure_is_time(column->metric);
    if (line->ranking->len != 2 || ranking_at(line->ranking, 1)->standing != STANDING_RANKED ||
        !(is_time || measure_is_pooled(column->metric)))
        return;

    double best = value_as_printed(ranking_at(line->ranking, 0)->score, column->scale);
    double factor = value_as_printed(ranking_at(line->ranking, 1)->score, column->scale) / best;
    if (best <= 0 || factor < MIN_FACTOR - 1e-9)
        return;

    g_autofree char *digits = digits_fixed(factor, factor < 10 ? 1 : 0);
    g_autofree char *grouped = digits_grouped(digits);
    g_string_append_printf(line->text, ", or %s times as %s", grouped, is_time ? "long" : "many");
}

/* Tests the quoted rows of two ties against each other, and adds those whose order may be chance to `doubts`.  Returns
 * false if some have too few runs. */
static bool test_ties(const Line *line, const Tie *ahead, const Tie *behind, GPtrArray *doubts)
{
    g_autofree bool *is_doubtful = g_new0(bool, behind->end);
    bool is_tested = true;
    for (guint a = ahead->first; a < ahead->end && is_quoted(line, a); a++) {
        for (guint b = behind->first; b < behind->end; b++) {
            if (!is_quoted(line, b))
                continue;

            OrderEvidence evidence = ranking_test(line->overview, line->column, ranking_at(line->ranking, a)->row,
                                                  ranking_at(line->ranking, b)->row);
            is_tested &= evidence != ORDER_UNTESTED;
            is_doubtful[a] |= evidence == ORDER_MAY_BE_CHANCE;
            is_doubtful[b] |= evidence == ORDER_MAY_BE_CHANCE;
        }
    }

    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = ahead->first; i < behind->end; i++)
        if (is_doubtful[i])
            g_ptr_array_add(names, answer_name(line->overview, ranking_at(line->ranking, i)->row));
    if (names->len)
        g_ptr_array_add(doubts, layout_list(names));
    return is_tested;
}

/* Returns false if some neighbors have too few runs for a test. */
static bool append_doubts(const Line *line)
{
    g_autoptr(GPtrArray) doubts = g_ptr_array_new_with_free_func(g_free);
    bool is_tested = true;
    for (guint i = 1; i < line->ties->len; i++) {
        const Tie *ahead = tie_at(line, i - 1);
        const Tie *behind = tie_at(line, i);
        const Placing *second = ranking_at(line->ranking, behind->first);
        if (ranking_at(line->ranking, ahead->first)->standing == STANDING_RANKED && !second->reason &&
            second->standing != STANDING_NO_VALUE)
            is_tested &= test_ties(line, ahead, behind, doubts);
    }

    for (guint i = 0; i < doubts->len; i++) {
        const char *separator = i + 1 < doubts->len ? "," : ", and";
        g_string_append_printf(line->text, "%s of %s", i ? separator : " The order", (char *)doubts->pdata[i]);
    }
    if (doubts->len)
        g_string_append(line->text, " may be chance.");
    return is_tested;
}

static bool none_reaches_level(const GArray *ranking)
{
    return ranking_at(ranking, 0)->standing == STANDING_NOT_REACHED &&
           ranking_at(ranking, ranking->len - 1)->standing == STANDING_NOT_REACHED;
}

const char *answer_add_line(Document *document, const Overview *overview, const OverviewColumn *column,
                            const GArray *group)
{
    Wording words = wording_of(overview->samples, column, group);
    g_autoptr(GArray) ranking = ranking_new(overview, column, group);
    if (none_reaches_level(ranking)) {
        bool may_rise = false;
        for (guint i = 0; i < group->len; i++)
            may_rise |= share_may_rise(overview->samples, column->metric, group_row(group, i));

        document_field(document, words.label, "%s %s%s%s.", group->len == 2 ? "neither" : "none", words.verb.singular,
                       words.object, may_rise ? " before the run ends" : "");
        return NULL;
    }

    g_autoptr(GString) text = g_string_new(words.topic);
    g_autoptr(GArray) ties = g_array_new(FALSE, FALSE, sizeof(Tie));
    g_array_set_clear_func(ties, tie_clear);
    Line line = { overview, column, words, ranking, ties, text };

    find_ties(&line);
    append_ties(&line);
    append_factor(&line);
    g_string_append_c(text, '.');
    bool is_tested = append_doubts(&line);

    document_field(document, words.label, "%s", text->str);
    return is_tested ? NULL : words.label;
}
