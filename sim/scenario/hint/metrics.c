/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the metrics that a wrong name may mean. */

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/fault.h"
#include "core/metric_text.h"
#include "core/suggest.h"
#include "core/synonym.h"
#include "metric/built_in.h"
#include "scenario/hint/hint.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"
#include "scenario/own/requested.h"
#include "scenario/own/time_metrics.h"
#include "scenario/quantity.h"
#include "scenario/sweep.h"

enum { MAX_OFFERED = 5, MAX_WORDS = 8, MAX_SEARCHES = 20 };

/* ---- the metrics of a scenario ---- */

static void add_names(GHashTable *names, const MetricName *table)
{
    for (const MetricName *metric = table; metric && metric->name; metric++)
        g_hash_table_add(names, (gpointer)metric->name);
}

static void add_protocol(GHashTable *names, const char *kind)
{
    const Protocol *protocol = (const Protocol *)category_find(category_of("protocol"), kind, NULL);
    if (protocol) {
        add_names(names, protocol->counters);
        add_names(names, protocol->values);
    }
}

/* `section` is of any model.  A metric that declares its own needs, such as any sender, does not need its model. */
static void add_model(GHashTable *names, const Model *model, const Section *section)
{
    bool is_used = false;
    for (const Variant *const *kind = model->sections; *kind; kind++)
        is_used |= g_str_equal(section->kind, (*kind)->name);

    for (const MetricName *metric = model->metrics; metric && metric->name; metric++)
        if (is_used || metric_text(metric, METRIC_NEEDS))
            g_hash_table_add(names, (gpointer)metric->name);
}

static void add_section(GHashTable *names, const Section *section)
{
    const Entry *kind = section_entry(section, "kind");
    if (kind && section->type == section_kind("protocol"))
        add_protocol(names, kind->value);

    for (guint i = 0; metrics[i] && section->type == section_kind("workload"); i++)
        add_names(names, metrics[i]->names);

    for (guint i = 0; models[i] && section->type && section->type->model; i++)
        add_model(names, models[i], section);
}

GPtrArray *metrics_of_scenario(const Layers *layers)
{
    g_autoptr(GHashTable) used = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint variant = 0; layers && variant < HINT_MAX_SECTIONS && layers->variants[variant]; variant++) {
        g_autoptr(Ini) setting = layers_merge_first(layers, variant);
        for (guint i = 0; i < setting->sections->len; i++)
            add_section(used, setting->sections->pdata[i]);
    }

    bool is_known = g_hash_table_size(used) > 0;
    GPtrArray *names = g_ptr_array_new();
    g_autoptr(GPtrArray) declared = metrics_declared(true);
    FOR_POINTERS (const MetricName, metric, declared)
        if (!is_known || g_hash_table_contains(used, metric->name) || own_metric_find(metric->name))
            g_ptr_array_add(names, (gpointer)metric->name);
    return names;
}

/* ---- the search for the whole name ---- */

/* True if `text` has the words of `phrase` in a row; with `at_start`, as its first ones. */
static bool has_phrase(const char *text, const char *phrase, bool at_start)
{
    g_autofree char *whole = g_strdelimit(g_strconcat("_", text, "_", NULL), " -", '_');
    g_autofree char *part = g_strdelimit(g_strconcat("_", phrase, "_", NULL), " -", '_');
    return at_start ? g_str_has_prefix(whole, part) : strstr(whole, part) != NULL;
}

/* A quantity of a figure, such as upload_use, shares the synonyms of its maximum. */
static bool has_synonym(const char *name, const char *typed)
{
    const Quantity *quantity = quantity_find(name);
    return metric_has_synonym(quantity && quantity->most ? quantity->most : name, typed);
}

static int phrase_fit(const char *name, const char *typed)
{
    enum { NONE, IN_NAME, STARTS_LABEL, STARTS_NAME, SAME };
    if (synonyms_contain(name, typed) || has_synonym(name, typed))
        return SAME;
    if (has_phrase(name, typed, true))
        return STARTS_NAME;

    const MetricName *metric = strpbrk(typed, "_- ") ? metric_find(name) : NULL;
    if (metric && has_phrase(metric->label, typed, true))
        return STARTS_LABEL;
    return has_phrase(name, typed, false) ? IN_NAME : NONE;
}

static void search_phrase(const char *typed, const GPtrArray *names, GPtrArray *meant)
{
    int best = 1;
    for (guint i = 0; i < names->len; i++) {
        int fit = phrase_fit(names->pdata[i], typed);
        if (fit > best)
            g_ptr_array_set_size(meant, 0);

        best = MAX(best, fit);
        if (fit == best && meant->len < MAX_OFFERED)
            g_ptr_array_add(meant, names->pdata[i]);
    }
}

/* ---- the search for its words ---- */

/* A metric of a part, such as delivery_ratio[group.NAME], would only repeat another. */
static int word_fit(const char *name, const char *word)
{
    enum { NONE, IN_HELP, IN_LABEL, IN_NAME };
    if (strchr(name, '['))
        return NONE;

    const MetricName *metric = metric_find(name);
    if (metric_has_synonym(name, word) || text_mentions(name, word, false))
        return IN_NAME;
    if (metric && text_mentions(metric->label, word, false))
        return IN_LABEL;
    return metric && text_mentions(metric->help, word, false) ? IN_HELP : NONE;
}

/* Weights a word by its inverse document frequency, so "stall" counts more than "max". */
static void add_scores(const char *word, const GPtrArray *names, double *scores)
{
    g_autofree int *fits = g_new(int, names->len);
    guint found = 0;
    for (guint i = 0; i < names->len; i++) {
        fits[i] = word_fit(names->pdata[i], word);
        found += fits[i] > 0;
    }

    for (guint i = 0; found && i < names->len; i++)
        scores[i] += fits[i] * log1p((double)names->len / found);
}

/* Offers the best metric, and those with over half its score. */
static void search_words(const char *typed, const GPtrArray *names, GPtrArray *meant)
{
    g_autofree double *scores = g_new0(double, names->len + 1);
    g_auto(GStrv) words = g_strsplit_set(typed, "_- .()[]", MAX_WORDS);
    for (char **word = words; *word; word++)
        if (strlen(*word) > 1)
            add_scores(*word, names, scores);

    /* Of equal metrics, those that need no further key come first. */
    const double discount = 0.95;
    for (guint i = 0; i < names->len; i++)
        if (scores[i] > 0 && metric_text(metric_find(names->pdata[i]), METRIC_NEEDS))
            scores[i] *= discount;

    for (double threshold = 0; meant->len < MAX_OFFERED;) {
        guint best = 0;
        for (guint i = 1; i < names->len; i++)
            if (scores[i] > scores[best])
                best = i;
        if (scores[best] <= threshold)
            break;

        g_ptr_array_add(meant, names->pdata[best]);
        threshold = fmax(threshold, scores[best] / 2);
        scores[best] = 0;
    }
}

/* ---- hints ---- */

/* Adds the first few metrics of sections, such as rpc_utilisation[api] for rpc_utilisation. */
static void search_sections(const char *word, const GPtrArray *names, GPtrArray *meant)
{
    enum { MOST_SECTIONS = 4 };
    g_autofree char *start = g_strconcat(word, "[", NULL);
    for (guint i = 0; i < names->len && meant->len < MOST_SECTIONS; i++)
        if (g_str_has_prefix(names->pdata[i], start))
            g_ptr_array_add(meant, names->pdata[i]);
}

char *metric_hint(const char *word, const GPtrArray *names)
{
    if (time_metric_hint(word))
        return g_strdup(time_metric_hint(word));

    g_autofree char *whole = g_strndup(word, strcspn(word, "["));
    const char *successor = metric_text(metric_in_table(retired_metrics, whole), METRIC_SUCCESSOR);
    if (successor)
        return g_strdup_printf("; runs no longer measure it, so write '%s%s'", successor, word + strlen(whole));

    char *of_quorum = quorum_hint(word);
    if (of_quorum)
        return of_quorum;

    g_autoptr(GPtrArray) meant = g_ptr_array_new();
    search_sections(word, names, meant);
    if (!meant->len)
        search_phrase(word, names, meant);
    if (!meant->len && !suggest_nearest(word, (char *const *)names->pdata, names->len))
        search_words(word, names, meant);

    if (!meant->len)
        return suggest_from(word, names);
    if (meant->len == 1)
        return suggest_name(meant->pdata[0]);

    g_ptr_array_add(meant, NULL);
    g_autofree char *others = g_strjoinv(", ", (char **)meant->pdata + 1);
    return g_strdup_printf("; did you mean '%s'? (or %s)", (char *)meant->pdata[0], others);
}

const MetricName *metric_check_of_run(const Keys *keys, const char *key, const char *name)
{
    if (!time_metric_find(name))
        return metric_check(keys, key, name);

    keys_fault(keys, key, "'%s' is computed after the runs; name a metric that each run has, such as latency_p99_ms",
               name);
    return NULL;
}

const MetricName *metric_check(const Keys *keys, const char *key, const char *name)
{
    const MetricName *found = metric_find(name);
    g_autofree char *whole = g_strndup(name, strcspn(name, "["));
    if (!found && faults_are_of_stored(keys_faults(keys)))
        found = metric_in_table(retired_metrics, whole);
    if (found)
        return found;

    const Layers *layers = faults_layers(keys_faults(keys));
    if (layers && layers->axes && axis_index(layers->axes, name) >= 0) {
        keys_fault(keys, key,
                   "'%s' is a swept key, not a metric; name a metric, such as delivery_ratio.  A [plot] takes a swept "
                   "key in 'x', and two of them give a heat map",
                   name);
        return NULL;
    }

    /* A search takes milliseconds, so a file full of errors does not get one for each. */
    GHashTable *hints = faults_hints(keys_faults(keys));
    if (!g_hash_table_contains(hints, name) && g_hash_table_size(hints) < MAX_SEARCHES) {
        g_autoptr(GPtrArray) names = metrics_of_scenario(faults_layers(keys_faults(keys)));
        g_hash_table_insert(hints, g_strdup(name), metric_hint(name, names));
    }

    const char *hint = g_hash_table_lookup(hints, name);
    keys_fault(keys, key, "unknown metric '%s'%s", name, hint ? hint : "; see 'banyan list metrics'");
    return NULL;
}
