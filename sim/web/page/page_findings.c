/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences with which the results begin.  They restate cells of the summary that have no mark, and name no winner. */
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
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

typedef struct {
    Passage *passage;
    const Summary *summary;
    guint point;      /* of the sweep */
    bool names_point; /* a sentence has named it */
    bool omits_marked;
    guint cited;   /* the number of the table that the last sentence is about; 0: there is no sentence yet */
    guint covered; /* all tables up to this number have been cited */
} Findings;

static bool has_marked_value(const Statement *statement, guint point)
{
    for (guint i = 0; i < statement->view.rows->len; i++) {
        const SummaryRow *row = summary_row(&statement->view, i);
        bool is_at_point = row->point == sweep_original(statement->view.samples, row->variant, point);
        if (is_at_point && !summary_cell(statement->column, i)->is_empty && !is_plain_value(statement, i))
            return true;
    }
    return false;
}

static void begin_sentence(Findings *findings, const char *subject)
{
    g_autofree char *setting = sweep_phrase(findings->summary->samples, findings->point);
    passage_next_sentence(findings->passage);
    if (*setting && !findings->names_point)
        passage_text(findings->passage, "With %s, the %s is ", setting, subject);
    else
        passage_text(findings->passage, "The %s is ", subject);
    findings->names_point = true;
}

/* `table` is the index of the table that the sentence restates. */
static void end_sentence(Findings *findings, guint table)
{
    if (findings->cited != table + 1) {
        findings->cited = table + 1;
        findings->covered += findings->covered == table;
        passage_text(findings->passage, " (");
        passage_cite(findings->passage, FLOAT_TABLE, findings->cited, findings->cited);
        passage_text(findings->passage, ")");
    }
    passage_text(findings->passage, ".");
}

/* Returns why the rows at a point have no value, such as "source down"; NULL unless all have the same reason. */
static const char *common_absence(const Statement *statement, guint point)
{
    const char *reason = NULL;
    for (guint i = 0; i < statement->view.rows->len; i++) {
        const SummaryRow *row = summary_row(&statement->view, i);
        if (row->point != sweep_original(statement->view.samples, row->variant, point))
            continue;

        const SummaryCell *cell = summary_cell(statement->column, i);
        if (!cell->is_empty || !*cell->value || (reason && !g_str_equal(reason, cell->value)))
            return NULL;
        reason = cell->value;
    }
    return reason;
}

/* Returns false if the summary lacks this column. */
static bool state(Findings *findings, Wording wording)
{
    const Summary *summary = findings->summary;
    guint table = 0;
    const SummaryColumn *column = page_find_column(summary, wording.metric, &table);
    if (!column || !measure_is_built_in(wording.metric))
        return false;

    Statement statement = { findings->passage, summary_with_rows_of(summary, summary->tables->pdata[table]), column,
                            wording };
    findings->omits_marked |= has_marked_value(&statement, findings->point);

    g_autoptr(GArray) rows = rows_at(&statement, findings->point);
    const char *absence = common_absence(&statement, findings->point);
    if (!rows->len && !absence)
        return true;

    begin_sentence(findings, wording.subject);
    if (absence)
        passage_text(findings->passage, "not available: %s", absence);
    else
        list_values(&statement, rows);
    end_sentence(findings, table);
    return true;
}

/* Where nothing fails, the values "during the failure" cover the whole stream. */
static bool has_failure_period(const Findings *findings)
{
    const Samples *samples = findings->summary->samples;
    for (guint v = 0; v < samples->variants->len; v++) {
        const RowFacts *facts = row_facts(samples, v, findings->point);
        if (facts->unharmed < facts->runs)
            return headline_is_of_failure(samples);
    }
    return false;
}

static const char *latency_subject(const Findings *findings)
{
    const Samples *samples = findings->summary->samples;
    if (headline_compares_periods(samples))
        return "maximum latency";
    if (!has_failure_period(findings))
        return "99th percentile of the latency";
    if (g_str_equal(headline_latency(samples), HEADLINE_LATENCY))
        return "99th percentile of the latency during the failure";
    return "99th percentile of the latency over the whole stream";
}

static void state_multicast(Findings *findings)
{
    const Samples *samples = findings->summary->samples;
    bool is_of_failure = has_failure_period(findings);
    const char *ratio = is_of_failure ? "delivery ratio during the failure" : "delivery ratio";
    state(findings, (Wording){ headline_metric(samples), ratio, NULL });
    state(findings, (Wording){ headline_latency(samples), latency_subject(findings), NULL });

    const char *cost = is_of_failure ? "cost over the whole stream" : "cost";
    if (!state(findings, (Wording){ "bytes_per_byte", cost, "bytes sent per byte delivered" }))
        state(findings, (Wording){ "all_messages_per_delivery", cost, "messages per delivery" });
}

/* Losing slow work can raise the throughput, so `compare` refuses some such pairs. */
static bool completes_equal_shares(const Summary *summary)
{
    const SummaryColumn *column = page_find_column(summary, WORK_COMPLETED, NULL);
    for (guint i = 1; column && i < column->cells->len; i++)
        if (!g_str_equal(summary_cell(column, i)->value, summary_cell(column, 0)->value))
            return false;
    return true;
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
    if (completes_equal_shares(findings->summary))
        state(findings, (Wording){ WORK_RATE, "throughput", rate });
    state(findings, (Wording){ "consumer_duplicates", "number of duplicates received", NULL });
}

static bool is_small_study(const Samples *samples)
{
    return samples->variants->len <= MAX_STATED_VARIANTS && samples->keys->len <= 1;
}

static void mention_marked_values(const Findings *findings)
{
    if (!findings->omits_marked)
        return;

    g_autofree char *setting = sweep_phrase(findings->summary->samples, findings->point);
    if (findings->names_point)
        passage_text(findings->passage, " The other values come with a caveat; see the tables.");
    else if (*setting)
        passage_text(findings->passage, "With %s, all values come with a caveat; see the tables.", setting);
}

/* Moves on from the first sweep point to the last.  Returns false if it is there already. */
static bool next_point(Findings *findings)
{
    const Samples *samples = findings->summary->samples;
    guint last = samples->order[samples->points->len - 1];
    if (findings->point == last)
        return false;

    findings->point = last;
    findings->names_point = false;
    findings->omits_marked = false;
    return true;
}

guint page_state_findings(Document *document, const Summary *summary)
{
    if (!is_small_study(summary->samples))
        return 0;

    Findings findings = { .summary = summary, .point = summary->samples->order[0] };
    do {
        findings.passage = document_passage(document);
        state_multicast(&findings);
        if (work_is_measured(summary->samples))
            state_messaging(&findings);
        mention_marked_values(&findings);
    } while (next_point(&findings));

    return findings.covered;
}

void page_state_median_latency(Passage *passage, const Summary *summary)
{
    if (!is_small_study(summary->samples))
        return;

    Findings findings = { .passage = passage, .summary = summary, .point = summary->samples->order[0] };
    do {
        const char *subject = has_failure_period(&findings) ? "median latency over the whole stream" : "median latency";
        state(&findings, (Wording){ "latency_p50_ms", subject, NULL });
    } while (next_point(&findings));
}
