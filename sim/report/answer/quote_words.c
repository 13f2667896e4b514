/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words of the answer for its columns and rows. */
#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/formatted.h"
#include "core/intern.h"
#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/latencies.h"
#include "report/stored/model_use.h"
#include "report/stored/work.h"

/* ---- columns ---- */

G_GNUC_PRINTF(1, 2) static const char *interned(const char *format, ...)
{
    return intern_taken(formatted_arguments(format));
}

static Wording wording_of_share(const Samples *samples, const char *metric)
{
    Wording words = { "Delivery", "", { "delivers", "deliver" }, "", "", " of the receivers" };
    if (g_str_equal(metric, headline_metric(samples))) {
        words.verb = (Verb){ "reaches", "reach" };
        if (headline_has_window(samples))
            words.rest = interned("%s in the %s", words.rest, headline_window_words(samples));
        return words;
    }

    g_autofree char *sender = measure_object(metric);
    const char *item = account_shared_item(samples, sender);
    words.rest = interned(" of the %ss", item ? item : "calls or message");
    if (sender)
        words.rest = interned("%s of \"%s\"", words.rest, sender);
    if (measure_find(metric) == measure_find(WORK_COMPLETED)) {
        words.label = "Completed";
        words.verb = (Verb){ "completes", "complete" };
    }
    return words;
}

static Wording wording_of_metric(const Samples *samples, const char *metric)
{
    const Verb has = { "has", "have" };
    if (g_str_equal(metric, "bytes_per_byte") && measure_is_built_in(metric))
        return (Wording){ "Cost", "", { "sends", "send" }, "", "", " bytes per byte delivered" };
    if (g_str_equal(metric, HEADLINE_END) && measure_is_built_in(metric))
        return (Wording){ "At the end", "", { "reaches", "reach" }, "", "", " of the receivers" };
    if (g_str_equal(metric, "late_ratio") && measure_is_built_in(metric))
        return (Wording){ "Late", "", { "delivers", "deliver" }, "", "", " too late" };
    if (is_interruption(metric))
        return (Wording){ "Interruption", "", has, "", "", " of the stream missed or late per receiver" };
    if (g_str_equal(metric, HEADLINE_GAP) && measure_is_built_in(metric))
        return (Wording){ "Longest gap", "", has, "", "", " at the worst receiver" };

    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    if (account_counts_duplicates(metric))
        return (Wording){ "Duplicates", "", has, "", "", interned(" %s per run", heading) };

    bool is_of_stream = headline_covers_more(samples, metric);
    const char *topic = interned("%s%s: ", heading, is_of_stream ? " (whole stream)" : "");

    const char *label = "Result";
    if (measure_is_time(metric))
        label = "Time";
    else if (measure_is_pooled(metric))
        label = "Cost";
    return (Wording){ label, topic, has, "", "", "" };
}

Wording answer_wording(const Samples *samples, const OverviewColumn *column, bool follows_share)
{
    if (column->is_burden)
        return burden_wording(column);
    if (column_is_of(column, CAUGHT_UP))
        return (Wording){ "Catch-up", "", { "recovers", "recover" }, "", "", " of what nodes missed while down" };
    if (column_is_stream(samples, column))
        return (Wording){ "Whole stream", "", { "reaches", "reach" }, "", "", " of the receivers" };
    if (column->kind == OVERVIEW_METRIC)
        return wording_of_metric(samples, column->metric);

    Wording share = wording_of_share(samples, column->metric);
    if (column->kind == OVERVIEW_SHARE)
        return share;
    if (column->level == OVERVIEW_HALF)
        return (Wording){ "Speed",   "", share.verb, follows_share ? " half of them" : interned(" half%s", share.rest),
                          " within", "" };
    return (Wording){ "Tail", "", share.verb, " 99 %", " within", "" };
}

bool column_is_stream(const Samples *samples, const OverviewColumn *column)
{
    return column_is_of(column, "delivery_ratio") && headline_has_window(samples) && !column->is_asked &&
           !column->is_goal;
}

bool column_is_success(const OverviewColumn *column)
{
    return measure_is_share(column->metric) && ranking_direction(column) < 0;
}

bool column_is_latency(const OverviewColumn *column)
{
    return measure_is_time(column->metric) && !is_interruption(column->metric);
}

char *answer_subject_name(const Overview *overview, const OverviewColumn *column)
{
    const Samples *samples = overview->samples;
    g_autofree char *name = overview_heading(samples, column, false);

    /* The names of the user's sections and metrics keep their spelling. */
    if (!strchr(column->metric, '[') && measure_is_built_in(column->metric))
        *name = g_ascii_toupper(*name);

    bool is_of_stream = headline_covers_more(samples, column->metric);
    return g_strconcat(name, is_of_stream ? " (whole stream)" : "", NULL);
}

/* ---- rows ---- */

char *answer_value(const Overview *overview, const OverviewColumn *column, RowId row)
{
    if (isinf(overview_number(overview, column, row)))
        return g_strdup("not reached");

    g_auto(CellText) cell = overview_text(overview, column, row);
    if (cell.is_empty)
        return g_strdup_printf("without a value (%s)", cell.value);

    g_autofree char *number = g_strconcat(cell.value, cell.mark, NULL);
    g_autofree char *value = value_with_unit(number, column->scale);
    return g_strconcat(value, cost_omits_traffic(overview->samples, row, column->metric) ? " (" OMITS_TRAFFIC ")" : "",
                       NULL);
}

char *answer_name(const Overview *overview, RowId row)
{
    return table_clean(samples_label(overview->samples, row.variant));
}

bool answer_word_is_name(const Overview *overview, const char *word)
{
    for (guint v = 0; v < overview->samples->variants->len; v++)
        if (g_ascii_strcasecmp(samples_label(overview->samples, v), word) == 0)
            return true;
    return false;
}

char *answer_list(const GPtrArray *texts)
{
    g_autoptr(GPtrArray) listed = g_ptr_array_new();
    for (guint i = 0; i < texts->len && i <= MAX_QUOTED; i++)
        g_ptr_array_add(listed, i < MAX_QUOTED ? texts->pdata[i] : "others");
    return layout_list(listed);
}
