/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/messaging.h"

#include <math.h>
#include <string.h>

#include "core/metric_text.h"
#include "model/role.h"
#include "report/stored/account.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "report/exposure/written.h"
#include "report/summary/summary_private.h"

enum { MAX_SECTIONS = 24 }; /* of one variant at one sweep point */

static const Scale COUNTS = { .factor = 1, .unit = "", .whole = true };

typedef GPtrArray *SectionsOf(const Samples *samples, RowId row);

/* A table under construction. */
typedef struct {
    SummaryTable *table;
    Summary view; /* the summary with the rows of this table */
} Draft;

/* ---- tables ---- */

static Draft draft_new(const Summary *summary, const char *subject, const char *caption)
{
    SummaryTable *table = owner_alloc(summary->owner, SummaryTable, 1);
    table->subject = subject;
    table->caption = caption;
    table->columns = owner_pointers(summary->owner);
    table->footnotes = owner_take(summary->owner, notices_new());
    return (Draft){ table, *summary };
}

/* Gives each section its own row.  A row without any section remains. */
static void divide_rows(Draft *draft, SectionsOf *sections_of, const char *heading, bool shows_names)
{
    SummaryTable *table = draft->table;
    table->section_heading = shows_names ? heading : NULL;

    bool omits = false;
    table->rows = owner_array(draft->view.owner, SummaryRow);
    for (guint i = 0; i < draft->view.rows->len; i++) {
        SummaryRow row = *summary_row(&draft->view, i);
        g_autoptr(GPtrArray) sections = sections_of(draft->view.samples, row.id);
        omits |= sections->len > MAX_SECTIONS;
        for (guint s = 0; s < CLAMP(sections->len, 1, MAX_SECTIONS); s++) {
            row.section = sections->len ? sections->pdata[s] : NULL;
            g_array_append_val(table->rows, row);
        }
    }

    if (omits)
        notes_on_omission(table->footnotes, "Only the first %d %ss are shown.", MAX_SECTIONS, heading);
    draft->view = summary_with_rows_of(&draft->view, table);
}

static guint most_sections(const Summary *summary, SectionsOf *sections_of)
{
    guint most = 0;
    FOR_ITEMS (const SummaryRow, row, summary->rows) {
        g_autoptr(GPtrArray) sections = sections_of(summary->samples, row->id);
        most = MAX(most, sections->len);
    }
    return most;
}

static SummaryColumn *add_metric(const Draft *draft, const char *metric, guint options)
{
    SummaryColumn *column = column_of_metric(&draft->view, metric, options);
    g_ptr_array_add(draft->table->columns, column);
    return column;
}

/* Adds a count, and the footnote that defines it. */
static SummaryColumn *add_count(const Draft *draft, const char *metric)
{
    const char *footnote = metric_text(measure_find(metric), METRIC_FOOTNOTE);
    if (footnote)
        notices_add(draft->table->footnotes, NOTICE_FOOTNOTE, "%s", footnote);
    return add_metric(draft, metric, 0);
}

static void draft_end(const Draft *draft, Summary *summary)
{
    SummaryTable *table = draft->table;
    guint explained = 0;
    columns_omit_repeated_reasons(table->columns);
    columns_explain(&draft->view, table->columns, &explained, table->footnotes);
    g_ptr_array_add(summary->tables, table);
}

/* ---- senders ---- */

static double count_in(const Samples *samples, const SummaryRow *row, const char *metric)
{
    return account_count(samples, row->id, metric, row->section);
}

/* A sender that plans nothing has no row, so the others need their names even if only one remains. */
static void divide_by_sender(Draft *draft)
{
    const Samples *samples = draft->view.samples;
    bool needs_names = false;
    for (guint v = 0; v < samples->variants->len; v++)
        needs_names |= written_count_role(settings_of_variant(samples, v), ROLE_SENDER) > 1;

    divide_rows(draft, account_senders, "sender", needs_names);
}

static void add_plan(const Draft *draft)
{
    const Samples *samples = draft->view.samples;
    const char *common = account_shared_item(samples, NULL);
    g_autofree char *heading = common ? g_strdup_printf("%ss in the workload", common) : g_strdup("workload");
    SummaryColumn *column = column_with_heading(&draft->view, heading);
    column->is_text = !common;
    g_ptr_array_add(draft->table->columns, column);

    FOR_ITEMS (const SummaryRow, row, draft->view.rows) {
        if (!row->section) {
            column_add_empty_cell(column, WORK_NO_RATIO);
            continue;
        }

        double planned = work_planned(samples, row->id, row->section);
        const char *item = account_item(samples, row->id, row->section);
        g_autofree char *count = value_text(planned, COUNTS);
        column_take_cell(column,
                         common ? g_strdup(count) : g_strdup_printf("%s %s%s", count, item, planned == 1 ? "" : "s"));
    }
}

/* Adds a time that only some kinds of senders have.  The cells of the others stay blank. */
static void add_own_time(const Draft *draft, const char *metric, const char *words)
{
    SummaryColumn *column = column_of_metric(&draft->view, metric, 0);
    bool has_value = false;
    FOR_ITEMS (const SummaryCell, cell, column->cells) {
        has_value |= !cell->is_empty;
        if (cell->is_empty)
            *cell->value = '\0';
    }

    column_rename(column, NULL, column_group(&draft->view, words, metric));
    if (has_value)
        g_ptr_array_add(draft->table->columns, column);
}

/* Lost work can raise the rate by shortening this time, so the two stand side by side. */
static void add_active_time(const Draft *draft)
{
    const Scale seconds = { .factor = 1, .unit = "s" };
    SummaryColumn *column = column_with_heading(&draft->view, "duration of the work (s)");
    bool has_value = false;

    FOR_ITEMS (const SummaryRow, row, draft->view.rows) {
        double time = work_active_time(draft->view.samples, row->id, row->section);
        if (isnan(time))
            column_add_empty_cell(column, "");
        else
            column_take_cell(column, value_text(time, seconds));
        has_value |= !isnan(time);
    }

    if (has_value)
        g_ptr_array_add(draft->table->columns, column);
}

static bool rows_are_equal(const Draft *draft, guint a, guint b)
{
    for (guint c = 0; c < draft->table->columns->len; c++) {
        const SummaryCell *first = summary_cell(draft->table->columns->pdata[c], a);
        const SummaryCell *second = summary_cell(draft->table->columns->pdata[c], b);
        if (g_strcmp0(first->value, second->value) != 0 || g_strcmp0(first->interval, second->interval) != 0)
            return false;
    }
    return true;
}

/* True if there are several sweep points, and each sender of each variant has the same cells at all of them. */
static bool sweep_changes_nothing(const Draft *draft)
{
    bool has_pair = false;
    for (guint i = 0; i < draft->view.rows->len; i++) {
        const SummaryRow *row = summary_row(&draft->view, i);
        guint first = 0;
        while (summary_row(&draft->view, first)->id.variant != row->id.variant ||
               summary_row(&draft->view, first)->section != row->section)
            first++;

        if (!rows_are_equal(draft, first, i))
            return false;
        has_pair |= first < i;
    }
    return has_pair;
}

static void add_senders(Summary *summary)
{
    const Samples *samples = summary->samples;
    Draft draft = draft_new(summary, "completed", "Completed work");
    draft.table->is_headline = true;
    divide_by_sender(&draft);
    add_plan(&draft);

    const char *const *leading = work_metrics(samples);
    for (const char *const *metric = leading; *metric; metric++)
        if (!g_str_equal(*metric, WORK_RATE))
            add_metric(&draft, *metric, measure_is_share(*metric) ? COLUMN_INTERVALS : 0);
    if (g_strv_contains(leading, WORK_RATE)) {
        add_metric(&draft, WORK_RATE, 0);
        add_active_time(&draft);
    }
    add_own_time(&draft, WORK_ECHO_TIME, "mean round trip");

    if (sweep_changes_nothing(&draft))
        notices_add(draft.table->footnotes, NOTICE_FOOTNOTE, "The swept values make no difference in this table.");
    messaging_explain_headline(samples, draft.table->footnotes);
    draft_end(&draft, summary);
}

/* ---- final states ---- */

static void add_total(const Draft *draft)
{
    const Samples *samples = draft->view.samples;
    SummaryColumn *column = column_with_heading(&draft->view, "total");
    g_ptr_array_add(draft->table->columns, column);

    FOR_ITEMS (const SummaryRow, row, draft->view.rows) {
        double total = count_in(samples, row, ACCOUNT_PLANNED) + count_in(samples, row, ACCOUNT_EXTRA);
        column_take_cell(column, value_text(total, COUNTS));
    }
}

static void add_states(Summary *summary)
{
    g_autoptr(GPtrArray) states = account_states(summary->samples);
    if (states->len == 1)
        return;

    Draft draft = draft_new(summary, "states", "Final states");
    divide_by_sender(&draft);
    for (guint i = 0; i < states->len; i++)
        add_count(&draft, states->pdata[i]);
    add_total(&draft);
    if (account_occurs(summary->samples, ACCOUNT_EXTRA))
        column_rename(add_count(&draft, ACCOUNT_EXTRA), NULL, "of these, beyond the plan");

    messaging_advise(summary->samples, draft.table->footnotes);
    draft_end(&draft, summary);
}

/* ---- consumers ---- */

static bool consumers_compete(const Summary *summary)
{
    for (guint i = 0; i < summary->rows->len; i++)
        if (account_consumers_compete(summary->samples, summary_row(summary, i)->id))
            return true;
    return false;
}

static bool receives_for_others(const Summary *consumers)
{
    const double rounding = 1e-6;
    FOR_ITEMS (const SummaryRow, row, consumers->rows) {
        double distinct = count_in(consumers->samples, row, "consumer_taken") -
                          count_in(consumers->samples, row, "consumer_duplicates");
        if (row->section && distinct > count_in(consumers->samples, row, ACCOUNT_ADDRESSED) + rounding)
            return true;
    }
    return false;
}

static void add_consumers(Summary *summary)
{
    if (most_sections(summary, account_consumers) < 2)
        return;

    Draft draft = draft_new(summary, "consumers", "Messages of each consumer");
    divide_rows(&draft, account_consumers, "consumer", true);
    add_count(&draft, ACCOUNT_ADDRESSED);
    SummaryColumn *processed = add_count(&draft, ACCOUNT_PROCESSED);
    if (receives_for_others(&draft.view)) {
        column_rename(processed, NULL, "of these, processed");
        column_rename(add_count(&draft, "consumer_taken"), NULL, "received in all");
        notices_add(draft.table->footnotes, NOTICE_FOOTNOTE,
                    "\"Received in all\" includes duplicates, and messages for other consumers, such as dead letters.");
    }
    add_own_time(&draft, "consumer_latency_mean_ms", "mean latency from sending to receipt");

    if (consumers_compete(summary))
        notices_add(draft.table->footnotes, NOTICE_FOOTNOTE,
                    "Where consumers share the work, a message is addressed to each, but only one has to process it.");
    draft_end(&draft, summary);
}

bool messaging_add_account(Summary *summary)
{
    if (!work_is_measured(summary->samples))
        return false;

    add_senders(summary);
    if (account_is_recorded(summary->samples)) {
        add_states(summary);
        add_consumers(summary);
    }
    return true;
}

/* ---- drops, backlog and duplicates ---- */

GPtrArray *messaging_leftovers(const Samples *samples)
{
    GPtrArray *found = account_drops(samples);
    g_ptr_array_extend_and_steal(found, account_backlog(samples));
    for (guint i = 0; models[i]; i++)
        for (const MetricName *metric = models[i]->metrics; metric->name; metric++)
            if (g_strcmp0(metric_text(metric, METRIC_SUMMARY), SUMMARY_LEFTOVER) == 0 &&
                account_occurs(samples, metric->name))
                g_ptr_array_add(found, (gpointer)metric->name);
    return found;
}

static bool counts_are_equal(const Summary *summary, const char *first, const char *second)
{
    FOR_ITEMS (const SummaryRow, row, summary->rows)
        if (count_in(summary->samples, row, first) != count_in(summary->samples, row, second))
            return false;
    return true;
}

/* What a publisher drops before its only subscriber has subscribed, that subscriber counts as missed. */
static void omit_repeated_count(const Summary *summary, GPtrArray *counts)
{
    guint index;
    if (g_ptr_array_find_with_equal_func(counts, "zmq_dropped_no_subscriber", g_str_equal, &index) &&
        counts_are_equal(summary, counts->pdata[index], "zmq_missed_early"))
        g_ptr_array_remove_index(counts, index);
}

/* Returns a note if some row has more drops than its final states suggest; else NULL. */
static const char *note_on_drops(const Summary *summary)
{
    const double rounding = 1e-6;
    const Samples *samples = summary->samples;
    g_autoptr(GPtrArray) drops = account_drops(samples);
    const char *note = NULL;
    FOR_ITEMS (const SummaryRow, row, summary->rows) {
        double dropped = 0;
        for (guint d = 0; d < drops->len; d++)
            dropped += count_in(samples, row, drops->pdata[d]);

        double all = count_in(samples, row, ACCOUNT_PLANNED) + count_in(samples, row, ACCOUNT_EXTRA) +
                     count_in(samples, row, ACCOUNT_UNWANTED);
        if (dropped > all - count_in(samples, row, ACCOUNT_COMPLETED) + rounding)
            return "A message can be dropped more than once, or be completed although a copy was dropped.";

        double missing = count_in(samples, row, ACCOUNT_NOT_RECEIVED);
        if (missing > 0 && dropped > missing + count_in(samples, row, ACCOUNT_UNWANTED) + rounding)
            note = "Not every lost or dropped message counts as \"not received\": its receiver may have got a copy, or "
                   "its send may have failed.";
    }
    return note;
}

void messaging_add_leftovers(Summary *summary, GHashTable *shown)
{
    g_autoptr(GPtrArray) found = messaging_leftovers(summary->samples);
    omit_repeated_count(summary, found);
    for (guint i = found->len; i-- > 0;)
        if (g_hash_table_contains(shown, found->pdata[i]))
            g_ptr_array_remove_index(found, i);
    if (!found->len)
        return;

    Draft draft = draft_new(summary, "drops", "Further counts");
    for (guint i = 0; i < found->len; i++)
        add_count(&draft, found->pdata[i]);

    const char *note = work_is_measured(summary->samples) ? note_on_drops(summary) : NULL;
    if (note)
        notices_add(draft.table->footnotes, NOTICE_FOOTNOTE, "%s", note);

    FOR_ITEMS (const SummaryRow, row, summary->rows) {
        const char *surplus = messaging_surplus_drops(summary->samples, row->id);
        if (surplus)
            notices_add_footnote(draft.table->footnotes, "", surplus);
    }
    draft_end(&draft, summary);
}

/* ---- for comparisons ---- */

/* Returns the senders of the first row; an empty array unless all rows have the same. */
static GPtrArray *common_senders(const Samples *samples)
{
    GPtrArray *first = account_senders(samples, (RowId){ 0, 0 });
    FOR_ROWS (row, samples) {
        g_autoptr(GPtrArray) other = account_senders(samples, row);
        if (other->len != first->len ||
            (first->len && memcmp(other->pdata, first->pdata, first->len * sizeof(gpointer)) != 0))
            g_ptr_array_set_size(first, 0);
    }
    return first;
}

GPtrArray *messaging_compared_senders(const Samples *samples)
{
    enum { MAX_COMPARED = 4 };
    GPtrArray *senders = common_senders(samples);
    if (senders->len < 2 || senders->len > MAX_COMPARED) {
        g_ptr_array_set_size(senders, 0);
        g_ptr_array_add(senders, NULL);
    }
    return senders;
}

GPtrArray *messaging_headline(const Samples *samples)
{
    g_autoptr(GPtrArray) senders = messaging_compared_senders(samples);
    GPtrArray *names = g_ptr_array_new();
    for (const char *const *metric = work_metrics(samples); *metric; metric++)
        for (guint i = 0; i < senders->len; i++)
            g_ptr_array_add(names, (gpointer)account_metric(*metric, senders->pdata[i]));
    g_ptr_array_add(names, NULL);
    return names;
}
