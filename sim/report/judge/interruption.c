/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/interruption.h"

#include <math.h>

#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "report/stored/validity.h"

#define LIMIT "interruption_limit_ms"
#define OPEN "interruption_open"

/* With a factor of 4, links that are three times slower would win. */
enum { LENIENT_FACTOR = 2 };

bool is_interruption(const char *metric)
{
    return g_str_equal(metric, HEADLINE_INTERRUPTION) && measure_is_built_in(metric);
}

/* ---- runs in which it still grows ---- */

/* Returns a text such as `4 of 10 runs of "tree"`; NULL if there are none.  Free it. */
static char *growing_runs(const Samples *samples, guint variant)
{
    guint growing = 0;
    size_t all = 0;
    for (guint point = 0; point < samples->points->len; point++) {
        growing += validity_unended_runs(samples, variant, point, HEADLINE_INTERRUPTION);
        all += samples_named(samples, variant, point, HEADLINE_INTERRUPTION).count;
    }
    if (!growing)
        return NULL;

    g_autofree char *some = measure_count(growing);
    g_autofree char *runs = measure_count((double)all);
    g_autoptr(GString) text = g_string_new("the run");
    if (all > 1)
        g_string_printf(text, "%s of %s runs", some, runs);
    if (samples->variants->len > 1)
        g_string_append_printf(text, " of \"%s\"", samples_label(samples, variant));
    return table_clean(text->str);
}

char *interruption_growing_text(const Samples *samples)
{
    enum { MAX_NAMED = 8 };
    g_autoptr(GPtrArray) counts = g_ptr_array_new_with_free_func(g_free);
    for (guint variant = 0; variant < samples->variants->len; variant++) {
        char *count = growing_runs(samples, variant);
        if (count)
            g_ptr_array_add(counts, count);
    }
    if (!counts->len || counts->len > MAX_NAMED)
        return g_strdup("Still growing when the stream ended, in at least one run.");

    g_autofree char *list = layout_list(counts);
    return g_strdup_printf("Still growing when the stream ended, in %s.", list);
}

/* ---- limits of lateness ---- */

static double limit_of(const Samples *samples, RowId row)
{
    return measure_is_built_in(LIMIT) ? samples_named(samples, row.variant, row.point, LIMIT).value : NAN;
}

static bool has_deadline(const Samples *samples, RowId row)
{
    const char *deadline = settings_value(settings_of(samples, row.variant, row.point), "scenario", "deadline");
    return deadline && !g_str_equal(deadline, "off");
}

/* A deadline that the user has written is not questioned. */
bool interruption_is_lenient(const Samples *samples, RowId row, RowId rival)
{
    return !has_deadline(samples, row) && limit_of(samples, row) > LENIENT_FACTOR * limit_of(samples, rival);
}

static RowId row_at(const Samples *samples, guint i)
{
    return (RowId){ i / samples->points->len, i % samples->points->len };
}

static void explain_replaced_metric(GPtrArray *footnotes)
{
    ResultNotice *note =
        notices_add(footnotes, NOTICE_FOOTNOTE,
                    "The study's own metric \"" OPEN "\" replaces the built-in one. So an interruption "
                    "that is still growing has no mark, and can win a comparison or meet a goal.");
    note->advice = g_strdup("Give your metric another name.");
}

void interruption_explain(const Samples *samples, GPtrArray *footnotes)
{
    bool with_deadline = false;
    bool without_deadline = false;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        bool is_set = has_deadline(samples, row_at(samples, i));
        with_deadline |= is_set;
        without_deadline |= !is_set;
    }

    notices_add(footnotes, NOTICE_FOOTNOTE,
                "If the failure makes half of the receivers miss 4" NO_BREAK "s of the stream, or get it late, the "
                "interruption is 2" NO_BREAK "s. Late means after %s%s%s.",
                with_deadline ? "the deadline" : "", with_deadline && without_deadline ? ", or else after " : "",
                without_deadline ? "about 4 times the mean latency before the failure" : "");
    if (!measure_is_built_in(OPEN))
        explain_replaced_metric(footnotes);
}

/* The largest limit, so that the slowest row keeps a value.  It is rounded up to two digits, and to whole microseconds. */
static char *common_deadline(const Samples *samples)
{
    double microseconds = 1;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++)
        microseconds = fmax(microseconds, 1e3 * limit_of(samples, row_at(samples, i)));

    double step = 1;
    while (microseconds > 100 * step)
        step *= 10;

    g_autofree char *number = digits_format("%.12g", ceil(microseconds / step) * step / 1e3);
    return g_strconcat("deadline" NO_BREAK "=" NO_BREAK, number, NO_BREAK "ms", NULL);
}

void interruption_explain_limits(const Samples *samples, GPtrArray *footnotes)
{
    g_autofree char *line = common_deadline(samples);
    ResultNotice *note = notices_add(
        footnotes, NOTICE_FOOTNOTE,
        "One row is over twice as slow as another before the failure, so fewer of its deliveries count as late. Its "
        "interruption can look too good.");
    note->advice = g_strdup_printf("To give all the same limit, write \"%s\" in [scenario].", line);
}
