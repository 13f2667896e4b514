/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the sections [metric NAME], each of which divides one metric by another.  Also selects the time series
 * that runs record for [plot].  A "part" is the subset in brackets, as in bytes[nodes.slow]. */
#include <string.h>

#include "core/facts.h"
#include "registry/plugins.h"
#include "scenario/look.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"
#include "scenario/quantity.h"

enum { RATIO_RANK = 3 };    /* the summary of a run shows each ratio */
enum { MAX_RATIOS = 1000 }; /* names are found by linear search */

const Param ratio_params[] = {
    { "of", PARAM_TEXT, offsetof(Ratio, of), NULL, 0, 0, "metric in the numerator", NULL },
    { "per", PARAM_TEXT, offsetof(Ratio, per), NULL, 0, 0,
      "metric in the denominator, or `second` for the simulated time after the warm-up; the ratio is undefined in runs "
      "with a zero denominator",
      NULL },
    PARAM_END
};

KEY_FACTS(ratio_params, { "of per", KEY_NEVER_VARIED, NULL })

typedef struct {
    MetricName metric;
    const char *root; /* the metric that is divided, or its root if it is a [metric] too */
} DeclaredRatio;

static GHashTable *known_ratios;  /* maps name and help to a DeclaredRatio; never freed, as reports keep pointers */
static GPtrArray *current_ratios; /* those of the last file, in its order */

/* The ratio of the metric `name`, which may be that of a part. */
static const DeclaredRatio *declared_of(const char *name)
{
    size_t length = strcspn(name, "[");
    for (guint i = 0; current_ratios && i < current_ratios->len; i++) {
        const DeclaredRatio *ratio = current_ratios->pdata[i];
        if (strncmp(ratio->metric.name, name, length) == 0 && !ratio->metric.name[length])
            return ratio;
    }
    return NULL;
}

/* True if `per` means the simulated time.  A user's metric named "second" takes precedence. */
static bool is_second(const char *per)
{
    return g_strcmp0(per, "second") == 0 && !metric_find(per);
}

/* A ratio is better in the same direction as its dividend, unless the divisor has this direction too. */
static MetricBetter better_of(const char *of, const char *per)
{
    const MetricName *dividend = metric_find(of), *divisor = metric_find(per);
    if (dividend && is_second(per))
        return dividend->better;
    return dividend && divisor && dividend->better != divisor->better ? dividend->better : BETTER_NEITHER;
}

static bool is_size_or_time(const char *unit)
{
    static const char *const units[] = { "B", "B/s", "ms", "s", NULL };
    return g_strv_contains(units, unit);
}

/* Bytes and times keep their unit if they are divided by a count or a share.  Bytes per second are a bandwidth.  All
 * other ratios are plain numbers. */
static const char *unit_of(const char *of, const char *per)
{
    const MetricName *dividend = metric_find(of);
    const MetricName *divisor = metric_find(per);
    if (!dividend || !is_size_or_time(dividend->unit))
        return "1";
    if (is_second(per))
        return g_str_equal(dividend->unit, "B") ? "B/s" : "1";

    /* Another [metric] without a unit can still be a rate. */
    bool is_count = divisor && !is_size_or_time(divisor->unit) && !strchr(divisor->unit, '/') && !declared_of(per);
    return is_count ? g_intern_string(dividend->unit) : "1";
}

static void declare(const Section *section)
{
    const char *of = written_value_or(section, "of", ""), *per = written_value_or(section, "per", "");
    g_autofree char *label = g_strdelimit(g_strdup(section->name), "_-", ' ');
    g_autofree char *help = g_strdup_printf("%s %s %s", of, is_second(per) ? "per" : "divided by", per);

    char *key = g_strconcat(section->name, " ", help, NULL);
    DeclaredRatio *ratio = g_hash_table_lookup(known_ratios, key) ?: g_new(DeclaredRatio, 1);

    const DeclaredRatio *earlier = strchr(of, '[') ? NULL : declared_of(of);
    *ratio = (DeclaredRatio){ { g_intern_string(section->name), unit_of(of, per), g_intern_string(label),
                                better_of(of, per), RATIO_RANK, g_intern_string(help) },
                              earlier ? earlier->root : g_intern_string(of) };
    g_hash_table_insert(known_ratios, key, ratio);
    g_ptr_array_add(current_ratios, ratio);
}

void ratios_declare(const Ini *file)
{
    if (!known_ratios) {
        known_ratios = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        current_ratios = g_ptr_array_new();
    }
    if (current_ratios->len)
        g_ptr_array_set_size(current_ratios, 0);

    for (guint i = 0; i < file->sections->len && current_ratios->len < MAX_RATIOS; i++) {
        const Section *section = file->sections->pdata[i];
        if (section->name && strcmp(section->kind, "metric") == 0)
            declare(section);
    }
}

const MetricName *own_metric_find(const char *name)
{
    const DeclaredRatio *ratio = declared_of(name);
    const char *part = strchr(name, '[');
    if (!ratio || !part)
        return ratio ? &ratio->metric : measures_find(name);

    if (strchr(ratio->root, '[') || declared_of(ratio->root))
        return NULL;
    g_autofree char *of_part = g_strconcat(ratio->root, part, NULL);
    return metric_find(of_part) ? &ratio->metric : NULL;
}

bool ratio_is_declared(const char *name)
{
    return declared_of(name) != NULL;
}

void ratios_list(GPtrArray *declared)
{
    for (guint i = 0; current_ratios && i < current_ratios->len; i++)
        g_ptr_array_add(declared, &((DeclaredRatio *)current_ratios->pdata[i])->metric);
}

/* True if the name begins like the metrics of a section [failure NAME]. */
static bool is_of_failure(const Scenario *scenario, const char *name)
{
    FOR_PARTS (failure, scenario->failures) {
        g_autofree char *prefix = g_strconcat("failure_", failure->name, "_", NULL);
        if (g_str_has_prefix(name, g_strdelimit(prefix, "-", '_')))
            return true;
    }
    return false;
}

static void check_name(const Scenario *scenario, const Section *section)
{
    static const char *const columns[] = { "run",     "variant",   "point",     "replication", "all",
                                           "time",    "available", "connected", "section",     "difference",
                                           "overlay", "sequence",  NULL };

    const char *name = section->name;
    if (!g_ascii_isalpha(*name) || name[strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_-")])
        keys_fault(section->keys, NULL,
                   "'%s' cannot be the name of a metric; begin with a letter, and use letters, "
                   "digits, _ and -",
                   name);
    else if (metric_is_reserved(name) || is_of_failure(scenario, name))
        keys_fault(section->keys, NULL, "the metric '%s' is built in; use another name, such as 'my_%s'", name, name);
    else if (metric_is_added(name))
        keys_fault(section->keys, NULL, "a plug-in has the metric '%s'; use another name, such as 'my_%s'", name, name);
    else if (g_strv_contains(columns, name))
        keys_fault(section->keys, NULL, "tables and figures use the word '%s'; use another name, such as 'my_%s'", name,
                   name);
    else if (!declared_of(name) && current_ratios->len == MAX_RATIOS)
        keys_fault(section->keys, NULL, "more than %d sections [metric]; use fewer", MAX_RATIOS);
    else if (!declared_of(name))
        keys_fault(section->keys, NULL, "the file has no such section; add [metric %s]", name);
}

static void check_operand(const Scenario *scenario, const Keys *keys, const char *key, const char *name)
{
    if (!name || !*name || !metric_check_of_run(keys, key, name))
        return;

    const DeclaredRatio *other = declared_of(name);
    bool is_earlier = false;
    for (guint i = 0; other && i < scenario->ratios->len && !is_earlier; i++)
        is_earlier = strcmp(((const Ratio *)scenario->ratios->pdata[i])->name, other->metric.name) == 0;
    if (other && !is_earlier)
        keys_fault(keys, key, "[metric %s] is not defined yet; a section can use only those above it",
                   other->metric.name);
    if (metric_is_of_machine(name))
        keys_fault(keys, key, "'%s' differs from machine to machine; use a metric of the simulation, such as events",
                   name);
    else if (metric_is_of_effort(name))
        keys_fault(keys, key, "'%s' is not supported in [metric], because it also counts other tries; use events",
                   name);
}

/* True for what people write in place of `second`. */
static bool means_time(const char *per)
{
    static const char *const words[] = { "s", "sec", "seconds", "time", "duration", "minute", "hour", NULL };
    SimTime length;
    return per && !metric_find(per) && (g_strv_contains(words, per) || parse_duration(per, &length, NULL));
}

static void ratio_free(gpointer ratio)
{
    params_clear(ratio_params, ratio);
    g_free(ratio);
}

void ratio_fill(const Making *making, const Section *section)
{
    Scenario *scenario = making->scenario;
    if (!scenario->ratios)
        scenario->ratios = g_ptr_array_new_with_free_func(ratio_free);
    if (scenario->ratios->len > MAX_RATIOS)
        return; /* the first one too many has the error */

    Ratio *ratio = g_new0(Ratio, 1);
    ratio->name = section->name;
    params_fill(ratio_params, section->keys, ratio);

    check_name(scenario, section);
    check_operand(scenario, section->keys, "of", ratio->of);
    ratio->per_second = is_second(ratio->per);
    if (means_time(ratio->per))
        keys_fault(section->keys, "per", "'%s' is not a metric; for a rate, write per = second", ratio->per);
    else if (!ratio->per_second)
        check_operand(scenario, section->keys, "per", ratio->per);

    for (guint i = 0; i < section->entries->len; i++)
        ratio->is_varied |= entry_at(section, i)->layer != LAYER_FILE;
    g_ptr_array_add(scenario->ratios, ratio);
}

guint ratios_bound_to_runs(const Scenario *scenario)
{
    for (guint count = scenario->ratios ? scenario->ratios->len : 0; count > 0; count--) {
        const Ratio *last = scenario->ratios->pdata[count - 1];
        if (last->per_second || last->is_varied)
            return count;
    }
    return 0;
}

static void drawn_add(GHashTable *drawn, const char *name)
{
    g_hash_table_add(drawn, g_strndup(name, strcspn(name, "[")));
}

/* What x = time draws without `y`; "" for the delivery ratio, which runs record anyway. */
static const char *usual_series(const Plan *plan)
{
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++)
        if ((*scenario)->workloads->len)
            return "";
    return plan->has_models ? "completed_ratio" : "";
}

/* Returns the metrics that sections [plot] draw over time, without brackets, as one list; NULL if there are none. */
static const char *series_metrics_of(const Plan *plan)
{
    g_autoptr(GString) list = g_string_new("");
    FOR_SECTIONS (section, plan->layers->file->sections) {
        if (strcmp(section->kind, "plot") != 0 || g_strcmp0(written_value(section, "x"), "time") != 0)
            continue;

        bool bars;
        g_auto(GStrv) names = look_metrics(written_value_or(section, "y", usual_series(plan)), &bars);
        for (char **name = names; *name; name++)
            if (!quantity_is_of_interruption(*name)) /* runs record these anyway */
                g_string_append_printf(list, "%s%.*s", list->len ? "," : "", (int)strcspn(*name, "["), *name);
    }
    return list->len ? g_intern_string(list->str) : NULL;
}

void counters_follow_plots(const Plan *plan)
{
    const char *over_time = series_metrics_of(plan);
    g_auto(GStrv) names = parse_list(over_time ? over_time : "");
    for (Scenario **s = plan->scenarios; *s; s++) {
        Scenario *scenario = *s;
        const Protocol *protocol = scenario_protocol(scenario);
        scenario->record.series_metrics = over_time;
        if (!protocol || !protocol->counters || registry_has_own_code(scenario->protocol.variant))
            continue;

        g_autoptr(GHashTable) drawn = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        for (char **name = names; *name; name++)
            drawn_add(drawn, *name);
        for (guint i = scenario->ratios ? scenario->ratios->len : 0; i-- > 0;) {
            const Ratio *ratio = scenario->ratios->pdata[i];
            if (!g_hash_table_contains(drawn, ratio->name) || !ratio->of || !ratio->per)
                continue;
            drawn_add(drawn, ratio->of);
            drawn_add(drawn, ratio->per);
        }

        for (const MetricName *m = protocol->counters; m->name; m++)
            scenario->record.counters |= g_hash_table_contains(drawn, m->name);
    }
}
