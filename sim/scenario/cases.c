/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/cases.h"

#include <string.h>

#include "core/suggest.h"
#include "scenario/metrics.h"

const Param case_params[] = { { "label", PARAM_TEXT, 0, "", 0, 0,
                                "name of the case in tables, figures and reports; default: NAME", NULL },
                              PARAM_END };

const Section *case_section(const Layers *layers, const char *name)
{
    return name ? ini_section(layers->file, section_kind("case"), name) : NULL;
}

const char *case_at(const Layers *layers, char *const *values)
{
    return *layers->cases ? values[0] : NULL;
}

const Ini *case_lines(const Layers *layers, const char *name)
{
    for (guint i = 0; name && layers->cases[i]; i++)
        if (g_str_equal(layers->cases[i], name))
            return layers->of_cases->pdata[i];
    return NULL;
}

const char *case_label(const Layers *layers, const char *name)
{
    return written_value_or(case_section(layers, name), "label", name);
}

bool any_layer_sets(const GPtrArray *layers, const char *title, const char *key)
{
    for (guint i = 0; i < layers->len; i++)
        if (layer_gives(layers->pdata[i], title, key))
            return true;
    return false;
}

bool cases_add_section(const Layers *layers, const char *title)
{
    if (!strchr(title, ' ') || !any_layer_sets(layers->of_cases, title, NULL))
        return false;

    return !layer_gives(layers->file, title, NULL) && !any_layer_sets(layers->of_variants, title, NULL);
}

bool cases_own_key(const Layers *layers, const char *title, const char *key)
{
    return any_layer_sets(layers->of_cases, title, key) || cases_add_section(layers, title);
}

bool case_line_is_foreign(const Layers *layers, const Ini *lines, const Ini *setting, const Section *line)
{
    bool is_optional = line->name || g_str_equal(line->kind, "protocol");
    return is_optional && !ini_section(setting, line->type, line->name) && !layer_gives(lines, line->title, "kind") &&
           any_layer_sets(layers->of_variants, line->title, NULL);
}

/* ---- choosing one case ---- */

/* Returns NAME for "case = NAME", and else NULL.  Free it. */
static char *case_named_by(const char *assignment)
{
    g_auto(GStrv) sides = g_strsplit(assignment, "=", 2);
    bool names_case = g_strv_length(sides) == 2 && g_str_equal(g_strstrip(sides[0]), CASE_KEY);
    return names_case ? g_strdup(g_strstrip(sides[1])) : NULL;
}

static bool has_name(GPtrArray *names, const char *name)
{
    return name && g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL);
}

/* Removes these cases from `where` of a goal, or `at` of a plot.  Returns false if it has selected only them. */
static bool drop_cases(Entry *entry, GPtrArray *names)
{
    g_auto(GStrv) conditions = parse_list(entry->value);
    g_autoptr(GString) kept = g_string_new("");
    bool drops = false, keeps_case = false;
    for (char **condition = conditions; *condition; condition++) {
        g_autofree char *name = case_named_by(*condition);
        if (has_name(names, name ? name : *condition)) {
            drops = true;
            continue;
        }

        keeps_case |= name != NULL;
        g_string_append_printf(kept, "%s%s", kept->len ? ", " : "", *condition);
    }

    if (drops && keeps_case)
        entry->value = (char *)g_intern_string(kept->str);
    return !drops || keeps_case;
}

/* True for the section of one of these cases, and for a goal or plot that selects only them. */
static bool concerns_only(const Section *section, GPtrArray *names)
{
    if (g_str_equal(section->kind, "case"))
        return has_name(names, section->name);

    bool is_plot = g_str_equal(section->kind, "plot");
    Entry *entry =
        is_plot || g_str_equal(section->kind, "expect") ? section_entry(section, is_plot ? "at" : "where") : NULL;
    return entry && !drop_cases(entry, names);
}

static void keep_case(Ini *file, const char *name, Faults *faults)
{
    g_autoptr(GPtrArray) others = g_ptr_array_new();
    FOR_SECTIONS (section, file->sections)
        if (g_str_equal(section->kind, "case") && section->name && !g_str_equal(section->name, name))
            g_ptr_array_add(others, (gpointer)section->name);

    if (!ini_section(file, section_kind("case"), name)) {
        g_autofree char *hint = suggest_from(name, others);
        faults_add(faults, 0, NULL, CASE_KEY, "unknown case '%s'%s", name,
                   others->len ? hint : "; this scenario has no [case] sections, so remove the option");
        return;
    }

    for (guint i = file->sections->len; i-- > 0;)
        if (concerns_only(file->sections->pdata[i], others))
            g_ptr_array_remove_index(file->sections, i);
}

void cases_choose(Ini *file, const char *const *overrides, Faults *faults)
{
    g_autofree char *name = NULL;
    for (guint i = overrides ? g_strv_length((char **)overrides) : 0; !name && i-- > 0;)
        name = g_utf8_validate(overrides[i], -1, NULL) ? case_named_by(overrides[i]) : NULL;
    if (name)
        keep_case(file, name, faults);
}

void cases_refuse_several(const Layers *layers, const char *command, Faults *faults)
{
    if (!*layers->cases || !layers->cases[1])
        return;

    const Section *second = case_section(layers, layers->cases[1]);
    faults_add(faults, second->line, second->title, NULL,
               "%s judges one case at a time; choose one, for example with --set " CASE_KEY "=%s", command,
               layers->cases[0]);
}

/* ---- checks ---- */

/* If either won, a row would lack its design or its condition. */
static void refuse_shared_key(const Layers *layers, const char *name, const Section *line, Faults *faults)
{
    const Entry *entry = &g_array_index(line->entries, Entry, 0);
    for (guint v = 0; layers->variants[v]; v++) {
        if (!layer_gives(layers->of_variants->pdata[v], line->title, entry->key))
            continue;

        g_autofree char *path = g_strdelimit(g_strconcat(line->title, ".", entry->key, NULL), " ", '.');
        faults_add(faults, entry->line, case_section(layers, name)->title, path,
                   "conflicts with the same key in [variant %s]; remove one of them", layers->variants[v]);
        return;
    }
}

/* Tables and figures would show the rows of both cases under one heading.  `seen` maps labels to names. */
static void refuse_repeated_label(const Layers *layers, const char *name, GHashTable *seen, Faults *faults)
{
    const Section *section = case_section(layers, name);
    const char *label = case_label(layers, name);
    const char *earlier = g_hash_table_lookup(seen, label);
    if (earlier)
        faults_add(faults, section->line, section->title, NULL, "[case %s] is shown as '%s' too; change one label",
                   earlier, label);
    g_hash_table_insert(seen, (gpointer)label, (gpointer)name);
}

void cases_check(const Layers *layers, Faults *faults)
{
    g_autoptr(GHashTable) labels = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; layers->cases[i]; i++) {
        refuse_repeated_label(layers, layers->cases[i], labels, faults);
        const GPtrArray *lines = ((const Ini *)layers->of_cases->pdata[i])->sections;
        for (guint k = 0; k < lines->len; k++)
            refuse_shared_key(layers, layers->cases[i], lines->pdata[k], faults);
    }

    if (*layers->cases && metric_find(CASE_KEY)) {
        const Section *own = ini_section(layers->file, section_kind("metric"), CASE_KEY);
        const Section *place = own ? own : case_section(layers, layers->cases[0]);
        faults_add(faults, place->line, place->title, NULL, CASE_METRIC_CONFLICT);
    }
}
