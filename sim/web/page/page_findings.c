/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences with which the results begin.  They restate cells of the summary that have no mark, and name no winner. */
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/sweep_scope.h"
#include "report/stored/work.h"
#include "web/page/page_private.h"

enum { MAX_VALUES = 6 }; /* more make a sentence hard to read */

typedef struct {
    const char *metric;
    const char *subject; /* follows "the" */
    const char *unit;    /* follows only the first value; NULL: each has the unit of the column */
} Wording;

typedef struct {
    Passage *passage;
    Summary view; /* with the rows of the column's table */
    const SummaryColumn *column;
    Wording wording;
} Statement;

const SummaryColumn *page_find_column(const Summary *summary, const char *metric, guint *table)
{
    for (guint t = 0; t < summary->tables->len; t++) {
        const GPtrArray *columns = ((const SummaryTable *)summary->tables->pdata[t])->columns;
        for (guint c = 0; c < columns->len; c++) {
            const SummaryColumn *column = columns->pdata[c];
            if (g_strcmp0(column->metric, metric) != 0)
                continue;

            if (table)
                *table = t;
            return column;
        }
    }
    return NULL;
}

static bool is_plain_value(const Statement *statement, guint index)
{
    const SummaryRow *row = summary_row(&statement->view, index);
    const SummaryCell *cell = summary_cell(statement->column, index);
    const char *metric = account_metric(statement->wording.metric, row->section);
    bool is_bound = cell_judge(statement->view.samples, row->variant, row->point, metric).estimate.cut;
    return !cell->is_empty && !is_bound && !*cell->mark && !*summary_symbols(row->marks);
}

/* Returns the indices (guint) of the rows to restate for a sweep point.  Free the array. */
static GArray *rows_at(const Statement *statement, guint point)
{
    const Samples *samples = statement->view.samples;
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < statement->view.rows->len; i++) {
        const SummaryRow *row = summary_row(&statement->view, i);
        if (row->point == sweep_original(samples, row->variant, point) && is_plain_value(statement, i))
            g_array_append_val(rows, i);
    }

    if (rows->len > MAX_VALUES)
        g_array_set_size(rows, 0);
    return rows;
}

static void name_row(const Statement *statement, const SummaryRow *row)
{
    const Samples *samples = statement->view.samples;
    bool has_sender = statement->view.section_heading && row->section;
    if (has_sender) {
        passage_text(statement->passage, " for ");
        passage_emphasis(statement->passage, row->section);
    }
    if (samples->variants->len > 1) {
        passage_text(statement->passage, has_sender ? " in " : " for ");
        passage_emphasis(statement->passage, samples_label(samples, row->variant));
    }
}

/* Such as "58.1 % for tree and 100.0 % for mesh". */
static void list_values(const Statement *statement, const GArray *rows)
{
    const char *unit = statement->wording.unit;
    Scale scale = cell_scale(statement->view.samples, statement->wording.metric);

    for (guint i = 0; i < rows->len; i++) {
        guint index = g_array_index(rows, guint, i);
        const char *number = summary_cell(statement->column, index)->value;
        g_autofree char *value =
            unit ? g_strjoin(NO_BREAK, number, i ? NULL : unit, NULL) : value_with_unit(number, scale);

        if (i > 0)
            passage_text(statement->passage, i + 1 < rows->len ? ", " : " and ");
        passage_text(statement->passage, "%s", value);
        name_row(statement, summary_row(&statement->view, index));
    }
}

/* Writes a sentence without its full stop, or continues it.  Returns false if there is no value to restate. */
static bool state_point(const Statement *statement, guint point, bool continues)
{
    g_autoptr(GArray) rows = rows_at(statement, point);
    if (!rows->len)
        return false;

    g_autofree char *setting = sweep_phrase(statement->view.samples, point);
    if (!continues)
        passage_next_sentence(statement->passage);

    if (continues)
        passage_text(statement->passage, "; with %s, it is ", setting);
    else if (*setting)
        passage_text(statement->passage, "With %s, the %s is ", setting, statement->wording.subject);
    else
        passage_text(statement->passage, "The %s is ", statement->wording.subject);

    list_values(statement, rows);
    return true;
}

typedef struct {
    Passage *passage;
    const Summary *summary;
    guint cited;   /* the number of the table that the last sentence is about; 0: there is no sentence yet */
    guint covered; /* all tables up to this number have been cited */
} Findings;

/* Returns false if the summary lacks this column. */
static bool state(Findings *findings, Wording wording)
{
    const Summary *summary = findings->summary;
    const Samples *samples = summary->samples;
    guint table = 0;
    const SummaryColumn *column = page_find_column(summary, wording.metric, &table);
    if (!column || !measure_is_built_in(wording.metric))
        return false;

    Statement statement = { findings->passage, summary_with_rows_of(summary, summary->tables->pdata[table]), column,
                            wording };
    bool is_stated = state_point(&statement, samples->order[0], false);
    if (samples->points->len > 1)
        is_stated |= state_point(&statement, samples->order[samples->points->len - 1], is_stated);
    if (!is_stated)
        return true;

    if (findings->cited != table + 1) {
        findings->cited = table + 1;
        findings->covered += findings->covered == table;
        passage_text(findings->passage, " (");
        passage_cite(findings->passage, FLOAT_TABLE, findings->cited, findings->cited);
        passage_text(findings->passage, ")");
    }
    passage_text(findings->passage, ".");
    return true;
}

static void state_multicast(Findings *findings)
{
    const Samples *samples = findings->summary->samples;
    bool is_of_failure = headline_is_of_failure(samples);
    const char *ratio = is_of_failure ? "delivery ratio during the failure" : "delivery ratio";
    state(findings, (Wording){ headline_metric(samples), ratio, NULL });

    if (g_str_equal(headline_latency(samples), HEADLINE_LATENCY))
        state(findings, (Wording){ HEADLINE_LATENCY, "99th percentile of the latency during the failure", NULL });
    else if (headline_compares_periods(samples))
        state(findings, (Wording){ "latency_max_ms", "maximum latency", NULL });
    else
        state(findings, (Wording){ "latency_p99_ms", "99th percentile of the latency", NULL });

    const char *cost = is_of_failure ? "cost over the whole stream" : "cost";
    if (!state(findings, (Wording){ "bytes_per_byte", cost, "bytes sent per byte delivered" }))
        state(findings, (Wording){ "all_messages_per_delivery", cost, "messages per delivery" });
}

static void state_messaging(Findings *findings)
{
    const char *item = account_common_item(findings->summary->samples);
    g_autofree char *items = item ? g_strconcat(item, "s", NULL) : g_strdup("calls or messages");
    g_autofree char *completed = g_strdup_printf("share of completed %s", items);
    g_autofree char *time = g_strdup_printf("mean time per %s", item ? item : "call or message");
    g_autofree char *rate = g_strdup_printf("%s per second", items);

    state(findings, (Wording){ WORK_COMPLETED, completed, NULL });
    state(findings, (Wording){ WORK_RECEIVED, "share of received messages", NULL });
    state(findings, (Wording){ WORK_TIME, time, NULL });
    state(findings, (Wording){ WORK_RATE, "throughput", rate });
}

static bool is_small_study(const Samples *samples)
{
    return samples->variants->len <= MAX_STATED_VARIANTS && samples->keys->len <= 1;
}

guint page_state_findings(Passage *passage, const Summary *summary)
{
    if (!is_small_study(summary->samples))
        return 0;

    Findings findings = { passage, summary, 0, 0 };
    state_multicast(&findings);
    if (work_is_measured(summary->samples))
        state_messaging(&findings);
    return findings.covered;
}

void page_state_median_latency(Passage *passage, const Summary *summary)
{
    bool is_of_failure = headline_is_of_failure(summary->samples);
    const char *subject = is_of_failure ? "median latency over the whole stream" : "median latency";
    if (is_small_study(summary->samples))
        state(&(Findings){ passage, summary, 0, 0 }, (Wording){ "latency_p50_ms", subject, NULL });
}
