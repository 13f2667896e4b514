/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads what the described rows have in common, and writes it as phrases. */
#include <string.h>

#include "core/compare.h"
#include "core/phrase.h"
#include "core/strv.h"
#include "report/format/layout.h"
#include "report/stored/sweep.h"
#include "report/setup/setup_private.h"
#include "report/format/table.h"
#include "scenario/cases.h"
#include "scenario/look.h"

static gint by_position(gconstpointer a, gconstpointer b)
{
    return (gint)(*(const Section *const *)a)->position - (gint)(*(const Section *const *)b)->position;
}

GHashTable *description_table_new(const Description *setup)
{
    return owner_take(setup->owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL));
}

/* Takes `rows`, of which each sweep point has `variants`.  Selects their sections from `shared`, in its order. */
static Description description_of_rows(const Samples *samples, GArray *rows, guint variants, const Ini *shared)
{
    Description setup = { .samples = samples, .text = g_string_new(""), .owner = owner_new() };
    setup.rows = owner_take(setup.owner, rows);
    setup.sections = owner_pointers(setup.owner);
    setup.told = description_table_new(&setup);
    setup.variants = rows->len ? variants : 0;

    g_autoptr(GHashTable) selected = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < rows->len; i++) {
        const GPtrArray *sections = description_settings(&setup, i)->sections;
        FOR_SECTIONS (own, sections) {
            Section *section = ini_section(shared, own->type, own->name);
            if (section && g_hash_table_add(selected, section))
                g_ptr_array_add(setup.sections, section);
        }
    }
    g_ptr_array_sort(setup.sections, by_position);

    description_find_transports(&setup);
    return setup;
}

Description description_new(const Samples *samples, const GArray *variants, const GArray *points)
{
    bool all_variants = !variants || !variants->len;
    bool all_points = !points || !points->len;

    GArray *rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    for (guint p = 0; p < (all_points ? samples->points->len : points->len); p++) {
        for (guint v = 0; v < (all_variants ? samples->variants->len : variants->len); v++) {
            RowId row = { .variant = all_variants ? v : g_array_index(variants, guint, v),
                          .point = all_points ? p : g_array_index(points, guint, p) };
            g_array_append_val(rows, row);
        }
    }

    const Ini *shared = settings_shared(samples, all_variants ? NULL : variants);
    return description_of_rows(samples, rows, all_variants ? samples->variants->len : variants->len, shared);
}

GPtrArray *description_rows_by_case(const Description *setup, const SweepKey *cases)
{
    GPtrArray *by_case = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (guint i = 0; cases && i < cases->count; i++)
        g_ptr_array_add(by_case, g_array_new(FALSE, FALSE, sizeof(RowId)));
    for (guint i = 0; cases && i < setup->rows->len; i++)
        g_array_append_vals(by_case->pdata[cases->places[description_row(setup, i)->point]], description_row(setup, i),
                            1);
    return by_case;
}

Description description_of_case(const Description *setup, GArray *rows)
{
    Description own =
        description_of_rows(setup->samples, g_array_ref(rows), setup->variants, settings_shared(setup->samples, NULL));
    own.is_brief = setup->is_brief;
    return own;
}

Description description_of_variants(const Description *setup, const GArray *places)
{
    g_autoptr(GArray) variants = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < places->len; i++)
        g_array_append_val(variants, description_row(setup, g_array_index(places, guint, i))->variant);
    for (guint i = 0; i < setup->rows->len; i += setup->variants)
        g_array_append_val(points, description_row(setup, i)->point);

    Description own = description_new(setup->samples, variants, points);
    own.is_brief = setup->is_brief;
    return own;
}

Description description_of_variant(const Description *setup, guint place)
{
    g_autoptr(GArray) places = g_array_new(FALSE, FALSE, sizeof(guint));
    g_array_append_val(places, place);
    return description_of_variants(setup, places);
}

void description_clear(Description *setup)
{
    owner_free(setup->owner);
    g_string_free(setup->text, TRUE);
}

/* ---- reading ---- */

const Ini *description_settings(const Description *setup, guint i)
{
    return settings_of(setup->samples, *description_row(setup, i));
}

/* The value that the rows have unless their variants or cases set another; NULL if there is none, or several. */
static const char *base_value(const Description *setup, const char *section, const char *key)
{
    const char *base = NULL;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Entry *entry = settings_entry(description_settings(setup, i), section, key);
        if (!entry || entry->layer == LAYER_VARIANT || entry->layer == LAYER_CASE || strcmp(entry->value, "off") == 0)
            continue;
        if (entry->layer == LAYER_SWEEP || (base && strcmp(base, entry->value) != 0))
            return NULL;
        base = entry->value;
    }
    return base;
}

static bool is_default_in_all_rows(const Description *setup, const char *title, const char *key)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const Ini *settings = description_settings(setup, i);
        const char *text = settings_value(settings, title, key);
        if (text && !setting_is_default(settings, settings_section(settings, title), key, text))
            return false;
    }
    return true;
}

KeyValues description_values(const Description *setup, const char *section, const char *key)
{
    KeyValues values = { .percent = RANGE_EMPTY };
    bool is_optional = strchr(section, ' ') != NULL; /* an unnamed section always exists, with its defaults */
    guint rows = 0;
    for (guint i = 0; i < setup->rows->len; i++) {
        const Ini *settings = description_settings(setup, i);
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

    if (values.varies && is_default_in_all_rows(setup, section, key))
        return (KeyValues){ .percent = RANGE_EMPTY };
    if (values.varies)
        values.base = base_value(setup, section, key);
    return values;
}

/* Returns the values (char *) of a swept key in the rows, in the order of its axis. */
static GPtrArray *swept_words(const Description *setup, const SweepKey *swept, const char *section, const char *key)
{
    g_autofree const char **written = g_new0(const char *, swept->count);
    for (guint i = 0; i < setup->rows->len; i++) {
        const char *value = settings_value(description_settings(setup, i), section, key);
        if (value)
            written[swept->places[description_row(setup, i)->point]] = value;
    }

    GPtrArray *values = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < swept->count; i++)
        if (written[i])
            g_ptr_array_add(values, value_words(written[i]));
    return values;
}

/* `values` (char *) are ascending.  Returns NULL unless there are several. */
static char *alternatives_text(const GPtrArray *values)
{
    enum { MAX_LISTED = 3 };
    if (values->len < 2)
        return NULL;
    if (values->len > MAX_LISTED)
        return range_words(values->pdata[0], values->pdata[values->len - 1]);
    return strings_join(values, ", ", " or ");
}

char *description_swept_values(const Description *setup, const char *section, const char *key)
{
    g_autofree char *name = g_strdelimit(g_strconcat(section, ".", key, NULL), " ", '.');
    int swept = sweep_find(setup->samples, name);
    if (swept < 0 || !sweep_key(setup->samples, (guint)swept)->numeric)
        return NULL;

    g_autoptr(GPtrArray) values = swept_words(setup, sweep_key(setup->samples, (guint)swept), section, key);
    return alternatives_text(values);
}

typedef struct {
    double number;
    const char *text;
} WrittenNumber;

char *description_numbers(const Description *setup, const char *section, const char *key)
{
    g_autoptr(GArray) numbers = g_array_new(FALSE, FALSE, sizeof(WrittenNumber));
    for (guint i = 0; i < setup->rows->len; i++) {
        WrittenNumber value = { .text = settings_value(description_settings(setup, i), section, key) };
        if (!value.text || !look_value(value.text, &value.number, &(Unit){ UNIT_NONE }))
            return NULL;
        g_array_append_val(numbers, value);
    }
    g_array_sort(numbers, compare_doubles); /* by `number`, the first member */

    g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < numbers->len; i++) {
        const WrittenNumber *value = &g_array_index(numbers, WrittenNumber, i);
        if (!i || value[-1].number < value->number)
            g_ptr_array_add(values, value_words(value->text));
    }
    return alternatives_text(values);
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

bool description_ignores(const Description *setup, const char *section, const char *key)
{
    bool is_written = false;
    for (guint i = 0; i < setup->rows->len; i++) {
        if (!settings_entry(description_settings(setup, i), section, key))
            continue;
        if (!variant_ignores(setup->samples, description_row(setup, i)->variant, section, key))
            return false;
        is_written = true;
    }
    return is_written;
}

Range description_means(const Description *setup, const char *metric)
{
    Range means = RANGE_EMPTY;
    FOR_ITEMS (const RowId, row, setup->rows)
        range_add(&means, samples_named(setup->samples, *row, metric).value);
    return means;
}

Range description_publications(const Description *setup)
{
    Range due = RANGE_EMPTY;
    FOR_ITEMS (const RowId, row, setup->rows)
        range_add(&due, samples_named(setup->samples, *row, "publications").value +
                            samples_value(setup->samples, *row, "publications_skipped"));
    return due;
}

/* ---- writing ---- */

void texts_add_once(GPtrArray *texts, char *text)
{
    if (!g_ptr_array_find_with_equal_func(texts, text, g_str_equal, NULL))
        g_ptr_array_add(texts, text);
    else
        g_free(text);
}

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

void phrase_distribution(Description *setup, const char *words, const char *written)
{
    g_autofree char *value = value_words(written);
    phrase_value(setup, words, value);
}

NodesKind written_nodes_kind(const char *text)
{
    g_auto(Nodes) nodes = { 0 };
    if (!nodes_parse(text, &nodes, NULL)) /* where() and the names of nodes need the node table */
        return strchr(text, '(') ? NODES_SET : NODES_LISTED;

    return nodes.kind;
}

/* Returns 2 for the range 2..2, with which a set names one node; else a copy of the text. */
static char *without_trivial_range(const char *nodes)
{
    g_auto(GStrv) ends = g_strsplit(nodes, "..", 2);
    bool is_trivial = g_strv_length(ends) == 2 && g_str_equal(g_strstrip(ends[0]), g_strstrip(ends[1]));
    return g_strdup(is_trivial && !strchr(nodes, ',') ? ends[0] : nodes);
}

bool phrase_node_list(Description *setup, const char *words, const char *nodes)
{
    if (strlen(nodes) > MAX_LIST_LENGTH || written_nodes_kind(nodes) != NODES_LISTED)
        return false;

    g_autofree char *shortest = without_trivial_range(nodes);
    g_string_append(setup->text, words);
    setup->is_singular = !strchr(shortest, ',') && !strstr(shortest, "..");

    g_autoptr(GString) list = g_string_new(shortest);
    g_string_replace(list, " .. ", " to ", 0);
    g_string_replace(list, "..", " to ", 0);
    phrase_value(setup, setup->is_singular ? "node " : "nodes ", list->str);
    return true;
}

void phrase_nodes(Description *setup, const char *words, const char *nodes)
{
    if (!nodes || strlen(nodes) > MAX_LIST_LENGTH)
        phrase_value(setup, words, "selected nodes");
    else if (!phrase_node_list(setup, words, nodes))
        phrase_distribution(setup, words, written_nodes_kind(nodes) == NODES_ALL ? "all nodes" : nodes);
}

void description_tell(Description *setup, const char *section, const char *keys)
{
    g_auto(GStrv) names = g_strsplit(keys, " ", -1);
    for (char **name = names; *name; name++)
        g_hash_table_add(setup->told, g_strconcat(section, "\n", *name, NULL));
}

bool description_has_told(const Description *setup, const char *section, const char *key)
{
    g_autofree char *id = g_strconcat(section, "\n", key, NULL);
    return g_hash_table_contains(setup->told, id);
}

/* Returns the settings of the first row that has a key, which must exist. */
static const Ini *settings_with(const Description *setup, const char *section, const char *key)
{
    guint i = 0;
    while (!settings_entry(description_settings(setup, i), section, key))
        i++;
    return description_settings(setup, i);
}

bool description_is_set_in(const Description *setup, const char *section, const char *key, Layer layer)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const Entry *entry = settings_entry(description_settings(setup, i), section, key);
        if (entry && entry->layer == layer)
            return true;
    }
    return false;
}

/* The words after a value that only some rows have.  It also varies if some have a kind without this key. */
static const char *exception_words(const Description *setup, const char *section, const char *key)
{
    if (description_is_set_in(setup, section, key, LAYER_CASE))
        return " (unless a case changes it)";
    return description_is_set_in(setup, section, key, LAYER_VARIANT) ? " (unless a variant changes it)"
                                                                     : WHERE_IT_APPLIES;
}

static void phrase_setting(Description *setup, const char *title, const char *key)
{
    enum { MAX_VALUE_LENGTH = 60 };
    KeyValues values = description_values(setup, title, key);
    const char *text = values.varies ? values.base : values.text;
    if (!values.text) /* "off" can undo a preset or an inherited value */
        text = settings_value(settings_shared(setup->samples, NULL), title, key);
    if (!text || description_ignores(setup, title, key))
        return;

    const Ini *settings = settings_with(setup, title, key);
    const Section *section = settings_section(settings, title);
    if (setting_param(settings, section, key, false) && setting_is_default(settings, section, key, text))
        return;

    g_autofree char *value = value_words(strlen(text) > MAX_VALUE_LENGTH ? "as in the scenario" : text);
    g_autofree char *words = description_setting(setup, settings, section, key, text, value);
    phrase_value(setup, "; ", words);
    if (values.base)
        g_string_append(setup->text, exception_words(setup, title, key));
}

void phrase_other_keys(Description *setup, const Section *section)
{
    for (guint i = 0; section && i < section->entries->len; i++) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        if (entry->layer != LAYER_SUPPLIED && !description_has_told(setup, section->title, entry->key))
            phrase_setting(setup, section->title, entry->key);
    }
}

bool phrase_known(Description *setup, const char *words, const char *section, const char *key)
{
    if (description_ignores(setup, section, key))
        return false;

    KeyValues values = description_values(setup, section, key);
    const char *text = values.varies ? values.base : values.text;
    description_tell(setup, section, key);
    phrase_distribution(setup, words, text);
    if (values.base)
        g_string_append(setup->text, exception_words(setup, section, key));
    return text != NULL;
}

void phrase_amount(Description *setup, const char *words, const char *section, const char *key)
{
    if (phrase_known(setup, words, section, key))
        return;

    g_autofree char *swept = description_swept_values(setup, section, key);
    phrase_value(setup, words, swept);
}

void phrase_key(Description *setup, const char *words, const char *section, const char *key)
{
    gsize start = setup->text->len;
    phrase_amount(setup, words, section, key);
    if (setup->text->len == start && description_values(setup, section, key).varies)
        phrase_value(setup, words,
                     description_is_set_in(setup, section, key, LAYER_CASE) ? "depends on the case" : "varies");
}

void phrase_shared(Description *setup, const char *words, const char *section, const char *key)
{
    if (description_shared(setup, section, key))
        (void)phrase_known(setup, words, section, key);
}

void phrase_section_end(Description *setup, const Section *section, gsize start, gsize without_keys)
{
    phrase_other_keys(setup, section);
    if (setup->text->len == without_keys)
        g_string_truncate(setup->text, start);
    else
        setup->text->str[without_keys] = ':';
}

void phrase_new_line(Description *setup)
{
    g_string_append_c(setup->text, '\n');
}

static char *rounded_text(double value)
{
    return value >= 1000 ? measure_count(round(value)) : digits_format("%.4g", value);
}

/* Omits only the error that the conversion of a unit has added. */
static char *exact_text(double value)
{
    g_autofree char *digits = digits_format("%.15g", value);
    return digits_grouped(digits);
}

/* A time in whole milliseconds follows from the settings, unlike a random one. */
static char *instant_text(double seconds)
{
    return round(seconds * 1000) / 1000 == seconds ? exact_text(seconds) : rounded_text(seconds);
}

static void add_range(Description *setup, const char *words, Range range, const char *unit,
                      char *(*number_text)(double))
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

void phrase_range(Description *setup, const char *words, Range range, const char *unit)
{
    add_range(setup, words, range, unit, rounded_text);
}

void phrase_exact(Description *setup, const char *words, Range range, const char *unit)
{
    add_range(setup, words, range, unit, exact_text);
}

void phrase_instant(Description *setup, const char *words, Range seconds)
{
    add_range(setup, words, seconds, "s", instant_text);
}

void phrase_count(Description *setup, const char *words, Range range, const char *noun)
{
    Range whole = { round(range.min), round(range.max) };
    g_autofree char *unit = g_strconcat(noun, whole.min == 1 && whole.max == 1 ? "" : "s", NULL);
    phrase_exact(setup, words, whole, unit);
}

/* True if each of the rows has the section. */
static bool all_rows_have(const Description *setup, const Section *section)
{
    for (guint i = 0; i < setup->rows->len; i++)
        if (!settings_section(description_settings(setup, i), section->title))
            return false;
    return true;
}

/* True for a section that only some variants or cases add.  Their lines describe it. */
static bool is_added_by_some(const Description *setup, const Section *section)
{
    if (!section->name || g_str_equal(section->kind, "failure") ||
        settings_section(settings_file(setup->samples), section->title))
        return false;
    if (cases_add_section(settings_layers(setup->samples), section->title))
        return true;

    for (guint i = 0; i < setup->variants; i++)
        if (!settings_section(settings_of_variant(setup->samples, description_row(setup, i)->variant), section->title))
            return true;
    return false;
}

guint phrase_sections(Description *setup, const char *kind, const char *plural,
                      void (*describe)(Description *, const Section *))
{
    guint count = 0;
    FOR_SECTIONS (section, setup->sections) {
        if (strcmp(section->kind, kind) != 0 || is_added_by_some(setup, section) || count++ >= MAX_SECTIONS)
            continue;

        gsize before = setup->text->len;
        describe(setup, section);
        if (setup->text->len > before && !all_rows_have(setup, section))
            g_string_append(setup->text, " (only in some variants)");
    }

    if (count > MAX_SECTIONS)
        g_string_append_printf(setup->text, "; %u %s in all", count, plural);
    return count;
}
