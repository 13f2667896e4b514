/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads what the described rows have in common, and writes it as phrases. */
#include <string.h>

#include "registry.h"
#include "report/format/layout.h"
#include "report/stored/sweep.h"
#include "report/summary/setup_private.h"
#include "report/format/table.h"
#include "scenario/look.h"

Description description_new(const Samples *samples, const GArray *variants, const GArray *points)
{
    bool all_variants = !variants || !variants->len;
    bool all_points = !points || !points->len;

    GArray *rows = g_array_new(FALSE, FALSE, sizeof(SummaryRow));
    for (guint p = 0; p < (all_points ? samples->points->len : points->len); p++) {
        for (guint v = 0; v < (all_variants ? samples->variants->len : variants->len); v++) {
            SummaryRow row = { .variant = all_variants ? v : g_array_index(variants, guint, v),
                               .point = all_points ? p : g_array_index(points, guint, p) };
            g_array_append_val(rows, row);
        }
    }

    const Ini *shared = settings_shared(samples, all_variants ? NULL : variants);
    Description setup = { .samples = samples, .rows = rows, .sections = shared->sections, .text = g_string_new("") };
    setup.told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    if (rows->len)
        setup.variants = all_variants ? samples->variants->len : variants->len;
    setup.transports = description_transports(&setup);
    return setup;
}

void description_clear(Description *setup)
{
    g_array_unref(setup->rows);
    g_hash_table_unref(setup->told);
    g_string_free(setup->text, TRUE);
}

/* ---- reading ---- */

static const Ini *settings_of_row(const Description *setup, guint i)
{
    return settings_of(setup->samples, description_row(setup, i)->variant, description_row(setup, i)->point);
}

/* The value that the rows have unless their variants set another; NULL if there is none, or several. */
static const char *base_value(const Description *setup, const char *section, const char *key)
{
    const char *base = NULL;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Entry *entry = settings_entry(settings_of_row(setup, i), section, key);
        if (!entry || entry->layer == LAYER_VARIANT || strcmp(entry->value, "off") == 0)
            continue;
        if (entry->layer == LAYER_SWEEP || (base && strcmp(base, entry->value) != 0))
            return NULL;
        base = entry->value;
    }
    return base;
}

KeyValues description_values(const Description *setup, const char *section, const char *key)
{
    KeyValues values = { .percent = RANGE_EMPTY };
    bool is_optional = strchr(section, ' ') != NULL; /* an unnamed section always exists, with its defaults */
    guint rows = 0;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Ini *settings = settings_of_row(setup, i);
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

    if (values.varies)
        values.base = base_value(setup, section, key);
    return values;
}

char *description_swept_values(const Description *setup, const char *section, const char *key)
{
    enum { MAX_VALUES = 6 };
    g_autofree char *name = g_strconcat(section, ".", key, NULL);
    int swept = sweep_find(setup->samples, name);
    if (swept < 0 || !sweep_key(setup->samples, (guint)swept)->numeric)
        return NULL;

    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const char *value = settings_value(settings_of(setup->samples, row->variant, row->point), section, key);
        if (value && !g_ptr_array_find_with_equal_func(values, value, g_str_equal, NULL))
            g_ptr_array_add(values, (gpointer)value);
    }
    if (values->len < 2 || values->len > MAX_VALUES)
        return NULL;

    GString *text = g_string_new("");
    for (guint i = 0; i < values->len; i++) {
        g_autofree char *value = phrase_unbroken(values->pdata[i]);
        if (i)
            g_string_append(text, i + 1 < values->len ? ", " : " or ");
        g_string_append(text, value);
    }
    return g_string_free(text, FALSE);
}

const char *description_shared(const Description *setup, const char *section, const char *key)
{
    KeyValues values = description_values(setup, section, key);
    return values.varies ? NULL : values.text;
}

const char *description_effective(const Description *setup, const char *section, const Param *param)
{
    if (!param)
        return NULL;
    if (description_values(setup, section, param->name).text)
        return description_shared(setup, section, param->name);
    return param->fallback && *param->fallback && strcmp(param->fallback, "off") != 0 ? param->fallback : NULL;
}

Range description_means(const Description *setup, const char *metric)
{
    Range means = RANGE_EMPTY;
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        Estimate mean = samples_named(setup->samples, row->variant, row->point, metric);
        if (mean.count)
            range_add(&means, mean.value);
    }
    return means;
}

Range description_publications(const Description *setup)
{
    Range due = RANGE_EMPTY;
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        range_add(&due, samples_named(setup->samples, row->variant, row->point, "publications").value +
                            samples_value(setup->samples, row->variant, row->point, "publications_skipped"));
    }
    return due;
}

/* ---- writing ---- */

char *phrase_unbroken(const char *text)
{
    g_autofree char *clean = table_clean(text);
    GString *out = g_string_new("");
    for (const char *c = clean; *c; c++) {
        if (*c == ' ' && c > clean && (g_ascii_isdigit(c[-1]) || c[-1] == '=' || c[1] == '='))
            g_string_append(out, NO_BREAK);
        else
            g_string_append_c(out, *c);
    }
    return g_string_free(out, FALSE);
}

void phrase_value(Description *setup, const char *words, const char *value)
{
    g_autofree char *unbroken = value ? phrase_unbroken(value) : NULL;
    if (unbroken)
        g_string_append_printf(setup->text, "%s%s", words, unbroken);
}

static char *interval_text(const char *low, const char *dash, const char *high)
{
    const char *unit = strchr(low, ' ');
    if (unit && g_strcmp0(unit, strchr(high, ' ')) == 0)
        return g_strdup_printf("%.*s%s%s", (int)(unit - low), low, dash, high);
    return g_strdup_printf("%s to %s", low, high);
}

/* Writes 10ms as 10 ms.  Free the result. */
static char *with_spaced_units(const char *value)
{
    static GRegex *quantity;
    if (!quantity)
        quantity =
            g_regex_new("(?<![^ (,])([0-9.]+)([num]?s|min|h|%|[kKMG]?i?B|[kMG]?bit/s)(?![^ ),])", G_REGEX_RAW, 0, NULL);
    return value ? g_regex_replace(quantity, value, -1, 0, "\\1 \\2", 0, NULL) : NULL;
}

void phrase_distribution(Description *setup, const char *words, const char *written)
{
    g_autofree char *value = with_spaced_units(written);
    g_autofree char *inner = NULL;
    g_autofree char *function = value ? parse_call(value, &inner) : NULL;
    g_auto(GStrv) arguments = parse_list(function ? inner : "");

    g_autofree char *text = NULL;
    if (g_strcmp0(function, "uniform") == 0 && g_strv_length(arguments) == 2)
        text = interval_text(arguments[0], setup->is_caption ? "–" : "-", arguments[1]);
    else if (g_strcmp0(function, "exponential") == 0 && g_strv_length(arguments) == 1)
        text = g_strconcat(inner, " on average", NULL);
    phrase_value(setup, words, text ? text : value);
}

NodesKind written_nodes_kind(const char *text)
{
    Nodes nodes = { 0 };
    if (!nodes_parse(text, &nodes, NULL)) /* where() and the names of nodes need the node table */
        return strchr(text, '(') ? NODES_SET : NODES_LISTED;

    NodesKind kind = nodes.kind;
    nodes_clear(&nodes);
    return kind;
}

bool phrase_node_list(Description *setup, const char *words, const char *nodes)
{
    if (strlen(nodes) > MAX_LIST_LENGTH || written_nodes_kind(nodes) != NODES_LISTED)
        return false;

    g_string_append(setup->text, words);
    setup->is_singular = !strchr(nodes, ',') && !strstr(nodes, "..");
    phrase_value(setup, setup->is_singular ? "node " : "nodes ", nodes);
    return true;
}

void phrase_nodes(Description *setup, const char *words, const char *nodes)
{
    if (!nodes || strlen(nodes) > MAX_LIST_LENGTH)
        phrase_value(setup, words, "selected nodes");
    else if (!phrase_node_list(setup, words, nodes))
        phrase_value(setup, words, written_nodes_kind(nodes) == NODES_ALL ? "all nodes" : nodes);
}

void description_tell(Description *setup, const char *section, const char *keys)
{
    g_auto(GStrv) names = g_strsplit(keys, " ", -1);
    for (char **name = names; *name; name++)
        g_hash_table_add(setup->told, g_strconcat(section, "\n", *name, NULL));
}

void phrase_other_keys(Description *setup, const char *separator, const Section *section, const Param *params)
{
    enum { MAX_VALUE_LENGTH = 48 };
    for (guint i = 0; section && i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        g_autofree char *id = g_strconcat(section->title, "\n", entry->key, NULL);
        if (entry->layer == LAYER_SUPPLIED || g_hash_table_contains(setup->told, id))
            continue;

        KeyValues values = description_values(setup, section->title, entry->key);
        const char *text = values.varies ? values.base : values.text;
        const Param *param = params ? params_find(params, entry->key) : NULL;
        if (!text || (param && g_strcmp0(text, param->fallback) == 0))
            continue;

        phrase_value(setup, separator, entry->key);
        if (strlen(text) > MAX_VALUE_LENGTH)
            g_string_append(setup->text, " as in the scenario");
        else
            (void)phrase_known(setup, NO_BREAK "=" NO_BREAK, section->title, entry->key);
    }
}

bool phrase_known(Description *setup, const char *words, const char *section, const char *key)
{
    KeyValues values = description_values(setup, section, key);
    const char *text = values.varies ? values.base : values.text;
    description_tell(setup, section, key);
    phrase_distribution(setup, words, text);
    if (values.base)
        g_string_append(setup->text, " (some variants)");
    return text != NULL;
}

void phrase_key(Description *setup, const char *words, const char *section, const char *key)
{
    if (!phrase_known(setup, words, section, key) && description_values(setup, section, key).varies)
        phrase_value(setup, words, "varies");
}

void phrase_shared(Description *setup, const char *words, const char *section, const char *key)
{
    if (description_shared(setup, section, key))
        (void)phrase_known(setup, words, section, key);
}

void phrase_section(Description *setup, const Section *section)
{
    gsize start = setup->text->len;
    phrase_value(setup, "; ", section->title);
    phrase_section_end(setup, section, start, setup->text->len);
}

void phrase_section_end(Description *setup, const Section *section, gsize start, gsize without_keys)
{
    phrase_other_keys(setup, ", ", section, section_kind(section->kind)->params);
    if (setup->text->len == without_keys)
        g_string_truncate(setup->text, start);
    else
        setup->text->str[without_keys] = ':';
}

void phrase_new_line(Description *setup)
{
    if (!setup->is_caption)
        g_string_append_c(setup->text, '\n');
}

static char *number_text(double value)
{
    return value >= 1000 ? measure_count(round(value)) : digits_format("%.4g", value);
}

void phrase_range(Description *setup, const char *words, Range range, const char *unit)
{
    if (isnan(range.min))
        return;

    g_autofree char *min = number_text(range.min);
    g_autofree char *max = number_text(range.max);
    g_string_append_printf(setup->text, "%s%s", words, min);
    if (strcmp(min, max) != 0)
        g_string_append_printf(setup->text, "-%s", max);
    g_string_append_printf(setup->text, NO_BREAK "%s", unit);
}

void phrase_count(Description *setup, const char *words, Range range, const char *noun)
{
    Range whole = { round(range.min), round(range.max) };
    g_autofree char *unit = g_strconcat(noun, whole.min == 1 && whole.max == 1 ? "" : "s", NULL);
    phrase_range(setup, words, whole, unit);
}

bool description_all_have(const Description *setup, const Section *section)
{
    for (guint i = 0; i < setup->rows->len; i++)
        if (!settings_section(settings_of_row(setup, i), section->title))
            return false;
    return true;
}

guint phrase_sections(Description *setup, const char *kind, const char *plural,
                      void (*describe)(Description *, const Section *))
{
    guint count = 0;
    for (guint i = 0; i < setup->sections->len; i++) {
        const Section *section = setup->sections->pdata[i];
        if (strcmp(section->kind, kind) != 0 || count++ >= MAX_SECTIONS)
            continue;

        gsize before = setup->text->len;
        describe(setup, section);
        if (setup->text->len > before && !description_all_have(setup, section))
            g_string_append(setup->text, " (some variants)");
    }

    if (count > MAX_SECTIONS)
        g_string_append_printf(setup->text, "; %u %s in all", count, plural);
    return count;
}
