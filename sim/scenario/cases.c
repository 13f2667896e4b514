/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/cases.h"

#include <string.h>

#include "core/fault.h"
#include "core/suggest.h"
#include "scenario/metrics.h"

const Param case_params[] = { { "label", PARAM_TEXT, 0, "", 0, 0,
                                "name of the case in tables, figures and reports; default: NAME", NULL },
                              PARAM_END };

static const Section *written_case(const Layers *layers, const char *name)
{
    return ini_section(layers->file, section_kind("case"), name);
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
    const Section *section = written_case(layers, name);
    const Entry *label = section ? section_entry(section, "label") : NULL;
    return label ? label->value : name;
}

static const Entry *layer_entry(const Ini *layer, const char *title, const char *key)
{
    for (guint i = 0; i < layer->sections->len; i++) {
        const Section *line = layer->sections->pdata[i];
        const Entry *entry = &g_array_index(line->entries, Entry, 0);
        if (g_str_equal(line->title, title) && (!key || g_str_equal(entry->key, key)))
            return entry;
    }
    return NULL;
}

bool any_layer_sets(const GPtrArray *layers, const char *title, const char *key)
{
    for (guint i = 0; i < layers->len; i++)
        if (layer_entry(layers->pdata[i], title, key))
            return true;
    return false;
}

bool cases_add_section(const Layers *layers, const char *title)
{
    if (!strchr(title, ' ') || !any_layer_sets(layers->of_cases, title, NULL))
        return false;

    for (guint i = 0; i < layers->of_runs->len; i++)
        if (g_str_equal(((const Section *)layers->of_runs->pdata[i])->title, title))
            return false;
    return !any_layer_sets(layers->of_variants, title, NULL);
}

bool cases_own_key(const Layers *layers, const char *title, const char *key)
{
    return any_layer_sets(layers->of_cases, title, key) || cases_add_section(layers, title);
}

bool case_line_is_foreign(const Layers *layers, const Ini *lines, const Ini *setting, const Section *line)
{
    bool is_optional = line->name || g_str_equal(line->kind, "protocol");
    return is_optional && !ini_section(setting, line->type, line->name) && !layer_entry(lines, line->title, "kind") &&
           any_layer_sets(layers->of_variants, line->title, NULL);
}

/* ---- choosing one case ---- */

void cases_keep(Layers *layers, const char *name, Faults *faults)
{
    if (!case_lines(layers, name)) {
        g_autofree char *hint = suggest(name, (const char *const *)layers->cases);
        faults_add(faults, 0, NULL, CASE_KEY, "unknown case '%s'%s", name,
                   *layers->cases ? hint : "; this scenario has no [case] sections, so remove the option");
        return;
    }

    g_strfreev(layers->axes[0].values);
    layers->axes[0].values = g_strdupv((char *[]){ (char *)name, NULL });
}

static bool is_left_out(const Layers *layers, const char *name)
{
    return case_lines(layers, name) && !g_strv_contains((const char *const *)layers->axes[0].values, name);
}

bool cases_leave_out(const Layers *layers, const Section *section)
{
    if (g_str_equal(section->kind, "case"))
        return is_left_out(layers, section->name);

    bool is_plot = g_str_equal(section->kind, "plot");
    const Entry *entry =
        is_plot || g_str_equal(section->kind, "expect") ? section_entry(section, is_plot ? "at" : "where") : NULL;
    g_auto(GStrv) conditions = parse_list(entry ? entry->value : "");
    for (char **condition = conditions; *condition; condition++) {
        g_auto(GStrv) sides = g_strsplit(*condition, "=", 2);
        bool may_name_case = sides[0] && (!sides[1] || g_str_equal(g_strstrip(sides[0]), CASE_KEY));
        if (may_name_case && is_left_out(layers, g_strstrip(sides[1] ? sides[1] : sides[0])))
            return true;
    }
    return false;
}

void cases_refuse_several(const Layers *layers, const char *command, Faults *faults)
{
    if (!*layers->cases || !layers->axes[0].values[1])
        return;

    const Section *second = written_case(layers, layers->cases[1]);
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
        if (!layer_entry(layers->of_variants->pdata[v], line->title, entry->key))
            continue;

        g_autofree char *path = g_strdelimit(g_strconcat(line->title, ".", entry->key, NULL), " ", '.');
        faults_add(faults, entry->line, written_case(layers, name)->title, path,
                   "conflicts with the same key in [variant %s]; remove one of them", layers->variants[v]);
        return;
    }
}

void cases_check(const Layers *layers, Faults *faults)
{
    for (guint i = 0; layers->cases[i]; i++) {
        const GPtrArray *lines = ((const Ini *)layers->of_cases->pdata[i])->sections;
        for (guint k = 0; k < lines->len; k++)
            refuse_shared_key(layers, layers->cases[i], lines->pdata[k], faults);
    }

    if (*layers->cases && metric_find(CASE_KEY)) {
        const Section *own = ini_section(layers->file, section_kind("metric"), CASE_KEY);
        const Section *place = own ? own : written_case(layers, layers->cases[0]);
        faults_add(faults, place->line, place->title, NULL,
                   "a metric '" CASE_KEY "' conflicts with the column of the cases; rename the metric");
    }
}
