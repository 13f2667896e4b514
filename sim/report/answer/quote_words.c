/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words of the answer for its columns and rows. */
#include <string.h>

#include "core/declared.h"
#include "model/role.h"
#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/setup/setup.h"
#include "report/stored/account.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/work.h"

/* ---- columns ---- */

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
    Wording words = { "Delivery", "", { "delivers", "deliver" }, "", "", " of the receivers" };
    if (g_str_equal(metric, headline_metric(samples))) {
        words.verb = (Verb){ "reaches", "reach" };
        if (group_count_periods(samples, group) == group->len)
            words.rest = interned("%s of publications sent %s", words.rest, failure_period_words(samples));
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

    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    if (account_counts_duplicates(metric))
        return (Wording){ "Duplicates", "", has, "", "", interned(" %s per run", heading) };

    /* Beside the share of a failure, the reader must learn that a metric covers more. */
    static const char *const of_stream[] = { "delivery_ratio", "delivery_ratio_stayed", "delivery_ratio_all", NULL };
    const MetricCases *cases = metric_cases(measure_find(metric));
    g_autofree char *share = measure_base(cases ? cases->share : metric);
    bool is_of_stream = g_strv_contains(of_stream, share) && group_count_periods(samples, group) > 0;
    const char *topic = interned("%s%s: ", heading, is_of_stream ? " (all publications)" : "");

    const char *label = "Result";
    if (measure_is_time(metric))
        label = "Time";
    else if (measure_is_pooled(metric))
        label = "Cost";
    return (Wording){ label, topic, has, "", "", "" };
}

Wording answer_wording(const Samples *samples, const OverviewColumn *column, const GArray *group)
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

/* ---- rows ---- */

/* A key of a [process] says little without the name of the process. */
static const char *name_of_key(const Samples *samples, guint key)
{
    const char *path = sweep_key(samples, key)->key;
    const char *name = sweep_unique_name(samples, key);
    g_autofree char *section = g_strndup(path, strcspn(path, "."));
    const KindRole *role = section_role(section);
    return role && role->role == ROLE_PROCESS && name != path ? strchr(path, '.') + 1 : name;
}

char *answer_name(const Overview *overview, RowId row)
{
    const Samples *samples = overview->samples;
    if (!overview->baseline.is_swept)
        return table_clean(samples_label(samples, row.variant));

    g_autoptr(GString) name = g_string_new("");
    guint count = 0;
    for (guint k = 0; k < samples->keys->len; k++) {
        if (!overview_compares_key(overview, k) || sweep_value_is_filler(samples, row.point, k))
            continue;

        if (count)
            g_string_append(name, count == 1 ? " (" : ", ");
        g_string_append_printf(name, "%s" NO_BREAK "=" NO_BREAK "%s", name_of_key(samples, k),
                               sweep_prose_text(sweep_key(samples, k), sweep_value(samples, row.point, k)));
        count++;
    }

    if (count > 1)
        g_string_append_c(name, ')');
    return table_clean_unbroken(name->str);
}

bool answer_word_is_name(const Overview *overview, const char *word)
{
    for (guint v = 0; !overview->baseline.is_swept && v < overview->samples->variants->len; v++)
        if (g_ascii_strcasecmp(samples_label(overview->samples, v), word) == 0)
            return true;
    return false;
}

char *answer_headings(const Overview *overview, bool are_compared)
{
    GString *text = g_string_new("");
    for (guint key = 0; key < overview->samples->keys->len; key++)
        if (overview_compares_key(overview, key) == are_compared)
            g_string_append_printf(text, "%s%s", text->len ? " / " : "", sweep_key(overview->samples, key)->heading);
    return g_string_free(text, FALSE);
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
