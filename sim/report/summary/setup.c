/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The heading of the summary, which says what ran.  A value that differs between rows becomes a range, or "varies". */
#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "registry.h"
#include "report/layout.h"
#include "report/settings.h"
#include "report/summary/summary_private.h"
#include "report/table.h"
#include "scenario/ini.h"
#include "scenario/look.h"

enum { MAX_FAILURES = 6 }; /* further [failure] sections are only counted */

typedef struct {
    double min, max;
} Range;

#define RANGE_EMPTY ((Range){ NAN, NAN })

static void range_add(Range *range, double value)
{
    range->min = fmin(range->min, value);
    range->max = fmax(range->max, value);
}

static char *number_text(double value)
{
    return value >= 1000 ? measure_count(round(value)) : digits_format("%.4g", value);
}

/* Returns a text such as "2-16 s"; NULL for an empty range. */
static char *range_text(Range range, const char *unit)
{
    if (isnan(range.min))
        return NULL;

    g_autofree char *min = number_text(range.min);
    g_autofree char *max = number_text(range.max);
    if (strcmp(min, max) == 0)
        return g_strconcat(min, NO_BREAK, unit, NULL);
    return g_strconcat(min, "-", max, NO_BREAK, unit, NULL);
}

static char *count_text(Range range, const char *noun)
{
    Range whole = { round(range.min), round(range.max) };
    g_autofree char *unit = g_strconcat(noun, whole.min == 1 && whole.max == 1 ? "" : "s", NULL);
    return range_text(whole, unit);
}

static Range range_of_metric(const Samples *samples, const char *name)
{
    Range range = RANGE_EMPTY;
    int metric = samples_find(samples->metrics, name);
    if (metric >= 0)
        samples_extremes(samples, (guint)metric, &range.min, &range.max);
    return range;
}

/* ---- keys ---- */

/* The values of a key in the rows that have its section. */
typedef struct {
    const char *text; /* as written; NULL if no row sets it, or only to "off" */
    bool varies;
    Range percent; /* of the values that are numbers */
} KeyValues;

static KeyValues values_of(const Samples *samples, const char *section, const char *key)
{
    KeyValues values = { .percent = RANGE_EMPTY };
    bool is_optional = strchr(section, ' ') != NULL; /* an unnamed section always exists, with its defaults */
    guint rows = 0;
    for (guint i = 0; i < row_count(samples); i++) {
        const Ini *settings = settings_of(samples, i % samples->variants->len, i / samples->variants->len);
        if (is_optional && !settings_section(settings, section))
            continue;

        const char *text = settings_value(settings, section, key);
        if (g_strcmp0(text, "off") == 0)
            text = NULL;
        if (rows++ && g_strcmp0(text, values.text) != 0)
            values.varies = true;
        if (!text)
            continue;

        double number;
        Unit unit;
        values.text = text;
        if (look_value(text, &number, &unit))
            range_add(&values.percent, 100 * number);
    }
    return values;
}

/* Appends `words` and a value of the scenario, in which no line breaks between a number and its unit. */
static void append_value(GString *out, const char *words, const char *value)
{
    g_autofree char *clean = table_clean(value);
    g_string_append(out, words);
    for (const char *c = clean; *c; c++) {
        if (*c == ' ' && c > clean && g_ascii_isdigit(c[-1]))
            g_string_append(out, NO_BREAK);
        else
            g_string_append_c(out, *c);
    }
}

static void append_key(GString *out, const char *words, KeyValues values)
{
    if (values.text)
        append_value(out, words, values.varies ? "varies" : values.text);
}

/* Appends `words` and `text` unless `text` is NULL, and frees it. */
static void append_taken(GString *out, const char *words, char *text)
{
    if (text)
        g_string_append_printf(out, "%s%s", words, text);
    g_free(text);
}

/* ---- failures ---- */

static const Variant *failure_kind(const char *name)
{
    return name ? category_find(category_of("failure"), name, NULL) : NULL;
}

static bool always_has(const Variant *kind, Trait wanted)
{
    const KindTrait *trait;
    for (unsigned i = 0; kind && (trait = kind_trait(kind, i)); i++)
        if (trait->trait == wanted && !trait->when)
            return true;
    return false;
}

bool setup_has_churn(const Samples *samples)
{
    for (guint v = 0; v < samples->variants->len; v++) {
        const Ini *settings = settings_of_variant(samples, v);
        for (guint i = 0; i < settings->sections->len; i++) {
            const Section *section = settings->sections->pdata[i];
            if (strcmp(section->kind, "failure") != 0)
                continue;

            const Variant *kind = failure_kind(settings_value(settings, section->title, "kind"));
            if (always_has(kind, TRAIT_KEEPS_STRIKING) && !always_has(kind, TRAIT_HITS_LINKS))
                return true;
        }
    }
    return false;
}

/* Appends the share that the scenario specifies, or else the number of nodes that the failure hit. */
static void append_amount(GString *out, const Samples *samples, const Section *section, const Variant *kind)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++) {
        if (param->type != PARAM_SHARE || !key_is(param, KEY_AMOUNT))
            continue;

        Range percent = values_of(samples, section->title, param->name).percent;
        if (isnan(percent.min))
            continue;
        append_taken(out, key_is(param, KEY_HEADING) ? " of " : " on ", range_text(percent, "%"));
        g_string_append(out, always_has(kind, TRAIT_HITS_LINKS) ? " of the links" : " of the nodes");
        return;
    }

    g_autofree char *metric = g_strconcat("failure_", section->name, "_nodes", NULL);
    g_strdelimit(metric, "-", '_');
    Range nodes = RANGE_EMPTY;
    for (guint i = 0; i < row_count(samples); i++) {
        guint variant = i % samples->variants->len, point = i / samples->variants->len;
        if (settings_section(settings_of(samples, variant, point), section->title))
            range_add(&nodes, samples_value(samples, variant, point, metric));
    }
    if (nodes.max > 0)
        append_taken(out, " of ", count_text(nodes, "node"));
}

static void append_failure(GString *out, const Samples *samples, const Section *section)
{
    KeyValues name = values_of(samples, section->title, "kind");
    if (name.varies || !name.text) {
        append_value(out, "; [", section->title);
        g_string_append(out, "] varies");
        return;
    }

    const Variant *kind = failure_kind(name.text);
    append_value(out, "; ", name.text);
    append_amount(out, samples, section, kind);

    KeyValues at = values_of(samples, section->title, "at");
    KeyValues until = values_of(samples, section->title, "until");
    if (at.varies || until.varies) {
        g_string_append(out, " at varying times");
    } else if (at.text || (kind && params_find(kind->params, "at"))) {
        bool lasts = until.text || always_has(kind, TRAIT_KEEPS_STRIKING) || always_has(kind, TRAIT_DELAYS);
        append_value(out, lasts ? " from " : " at ", at.text ? at.text : "0 s");
        append_key(out, " to ", until);
    }
    append_key(out, ", downtime ", values_of(samples, section->title, "recover-after"));

    for (guint v = 0; v < samples->variants->len; v++) {
        if (!settings_section(settings_of_variant(samples, v), section->title)) {
            g_string_append(out, " (some variants)");
            break;
        }
    }
}

static void append_failures(GString *out, const Samples *samples)
{
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    guint count = 0;
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (strcmp(section->kind, "failure") == 0 && count++ < MAX_FAILURES)
            append_failure(out, samples, section);
    }

    if (!count)
        g_string_append(out, "; no failures");
    if (count > MAX_FAILURES)
        g_string_append_printf(out, "; %u failures in all", count);
}

/* ---- the heading ---- */

static void append_publications(GString *out, const Samples *samples, const Timeline *timelines)
{
    Range count = range_of_metric(samples, "publications");
    if (!(count.max > 0))
        return;
    append_taken(out, "; ", count_text(count, "publication"));

    Range first = RANGE_EMPTY, last = RANGE_EMPTY;
    bool is_estimate = false;
    for (guint i = 0; i < row_count(samples); i++) {
        range_add(&first, timelines[i].first_publication);
        range_add(&last, timelines[i].last_publication);
        is_estimate |= timelines[i].is_estimate;
    }

    if (first.min == last.min && first.max == last.max) {
        append_taken(out, " at ", range_text(first, "s"));
    } else {
        append_taken(out, " from ", range_text(first, "s"));
        append_taken(out, is_estimate ? " to about " : " to ", range_text(last, "s"));
    }
}

char *setup_duration(const Samples *samples, const Timeline *timelines)
{
    Range duration = RANGE_EMPTY;
    for (guint i = 0; i < row_count(samples); i++)
        range_add(&duration, timelines[i].duration);
    return range_text(duration, "s");
}

char *setup_runs(const Samples *samples, const Timeline *timelines)
{
    Range runs = { timelines[0].runs, timelines[0].runs };
    for (guint i = 1; i < row_count(samples); i++)
        range_add(&runs, timelines[i].runs);

    g_autofree char *count = count_text(runs, "run");
    return g_strconcat(count, " per row", NULL);
}

char *setup_text(const Samples *samples, const Timeline *timelines)
{
    Range nodes = RANGE_EMPTY;
    for (guint i = 0; i < row_count(samples); i++)
        range_add(&nodes, timelines[i].nodes);

    g_autoptr(GString) out = g_string_new("");
    append_taken(out, "; ", count_text(nodes, "node"));
    append_publications(out, samples, timelines);
    append_key(out, "; warm-up ", values_of(samples, "scenario", "warmup"));
    append_taken(out, ", on average ", range_text(range_of_metric(samples, "warmup_s"), "s"));
    append_key(out, "; deadline ", values_of(samples, "scenario", "deadline"));
    append_key(out, "; loss ", values_of(samples, "network", "loss"));
    append_failures(out, samples);
    append_taken(out, "; run" NO_BREAK "length" NO_BREAK, setup_duration(samples, timelines));
    return g_strdup(out->str + strlen("; "));
}
