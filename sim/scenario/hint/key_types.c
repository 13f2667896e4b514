/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells the Python package what the keys of --set take, so that it can write numbers and lists for them. */
#include <string.h>

#include "core/fault.h"
#include "core/path.h"
#include "scenario/hint/hint.h"
#include "scenario/join/join.h"
#include "scenario/make.h"
#include "scenario/normalize.h"
#include "scenario/own/own.h"

typedef struct {
    const Layers *layers;
    GPtrArray *settings; /* array of Ini *: each variant at the first sweep point */
    const char *directory;
} Draft;

typedef struct {
    const SectionKind *type;
    const char *name, *key;
} KeyPath;

/* Returns the key of the first variant that has it; else that of any kind, or NULL. */
static const Param *find_param(const Draft *draft, const KeyPath *path)
{
    for (guint v = 0; v < draft->settings->len; v++) {
        const Section *section = ini_section(draft->settings->pdata[v], path->type, path->name);
        const Param *param = section ? section_param(section, path->key) : NULL;
        if (param)
            return param;
    }
    return vocabulary_find(&(Vocabulary){ .kind = path->type }, path->key);
}

static bool variant_accepts(const Draft *draft, Ini *setting, const KeyPath *path)
{
    const Section *section = ini_section(setting, path->type, path->name);
    const Entry *entry = section ? section_entry(section, path->key) : NULL;
    if (!entry || entry->layer != LAYER_SET || !section_param(section, path->key))
        return false;

    g_autoptr(Faults) faults = faults_new("");
    Parts *parts = parts_new(faults);
    scenario_free(scenario_make(setting, parts, faults, draft->directory, (DefaultsContext){ 0 }));
    parts_free(parts);

    for (unsigned i = 0; i < faults_count(faults); i++) {
        const Fault *fault = faults_at(faults, i);
        if (g_strcmp0(fault->section, section->title) == 0 && g_strcmp0(fault->key, path->key) == 0)
            return false;
    }
    return true;
}

typedef struct {
    Unit unit;
    bool takes_list;
    bool is_of_file;
} KeyType;

static bool kind_of_file_has(const Draft *draft, const KeyPath *path)
{
    const Section *section = ini_section(draft->layers->file, path->type, path->name);
    return section && section_vocabulary(section).variant && section_param(section, path->key);
}

static KeyType type_at(const Draft *draft, const KeyPath *path, const char *value)
{
    const Param *param = path->type ? find_param(draft, path) : NULL;
    if (!param)
        return (KeyType){ .unit = UNIT_NONE };

    ValueContext context = { .param = param, .latency = param == params_find(network_params, "latency") };
    bool is_text = param->type == PARAM_TEXT && !context.latency && param != path->type->kind;
    KeyType type = { context_unit(&context), is_text || param->type == PARAM_NODES || param->type == PARAM_MEMBERS,
                     kind_of_file_has(draft, path) };
    for (guint v = 0; type.takes_list && strchr(value, ',') && v < draft->settings->len; v++)
        type.takes_list = variant_accepts(draft, draft->settings->pdata[v], path);
    return type;
}

static KeyType type_of(const Draft *draft, const char *override)
{
    g_autoptr(Faults) ignored = faults_new("");
    g_auto(GStrv) sides = g_strsplit(override, "=", 2);
    if (g_strv_length(sides) != 2 || !g_utf8_validate(override, -1, NULL))
        return (KeyType){ .unit = UNIT_NONE };

    Entry entry = { .key = g_strstrip(sides[0]), .value = sides[1] };
    typed_override(draft->layers->file, &entry, ignored);
    const char *first = strchr(entry.key, '.');
    const char *last = path_key_dot(entry.key);
    if (!first)
        return (KeyType){ .unit = UNIT_NONE };

    g_autofree char *kind = g_strndup(entry.key, (gsize)(first - entry.key));
    g_autofree char *name = last > first ? g_strndup(first + 1, (gsize)(last - first - 1)) : NULL;
    return type_at(draft, &(KeyPath){ section_kind(kind), name, last + 1 }, entry.value);
}

/* Reads one file, or the joined text of several. */
static bool read_text(char *const *paths, const char *const *overrides, char **bytes, gsize *length, GError **error)
{
    g_autoptr(LineMap) unused = NULL;
    if (!paths[1])
        return plan_file_read(paths[0], bytes, length, &unused, error);

    /* Only these can settle a conflict between the files.  The others may be meant for the sweep. */
    g_autoptr(GPtrArray) of_scenario = g_ptr_array_new();
    for (const char *const *override = overrides; override && *override; override++)
        if (g_str_has_prefix(*override, "scenario."))
            g_ptr_array_add(of_scenario, (gpointer)*override);
    g_ptr_array_add(of_scenario, NULL);

    g_auto(Joined) joined = { 0 };
    if (!join_files(&joined, paths, (const char *const *)of_scenario->pdata, error))
        return false;

    *length = strlen(joined.text);
    *bytes = g_steal_pointer(&joined.text);
    return true;
}

char *key_types_json(char *const *paths, const char *const *overrides, GError **error)
{
    static const char *const units[] = {
        [UNIT_NONE] = "",           [UNIT_TIME] = "s",  [UNIT_SIZE] = "B",
        [UNIT_BANDWIDTH] = "bit/s", [UNIT_RATE] = "/s", [UNIT_SHARE] = "",
    };
    g_autofree char *bytes = NULL;
    gsize length;
    if (!read_text(paths, overrides, &bytes, &length, error))
        return NULL;

    const char *path = paths[0];
    g_autoptr(Faults) ignored = faults_new(path); /* the command that follows reports them */
    Ini *file = ini_parse(bytes, length, ignored);
    g_autoptr(Layers) layers = layers_read(file ? file : ini_new(), overrides, ignored);
    ratios_declare(layers->file);

    g_autofree char *absolute = path_absolute(path, NULL);
    g_autofree char *directory = g_path_get_dirname(absolute);
    Draft draft = { layers, g_ptr_array_new_with_free_func((GDestroyNotify)ini_free), directory };
    for (uint32_t v = 0; layers->variants[v]; v++)
        g_ptr_array_add(draft.settings, layers_merge_first(layers, v));

    GString *json = g_string_new("[");
    for (guint i = 0; overrides && overrides[i]; i++) {
        KeyType type = type_of(&draft, overrides[i]);
        g_string_append_printf(json, "%s{\"unit\": \"%s\", \"list\": %s, \"of_file\": %s}", i ? ", " : "",
                               units[type.unit], type.takes_list ? "true" : "false",
                               type.is_of_file ? "true" : "false");
    }

    g_ptr_array_unref(draft.settings);
    return g_string_free(g_string_append_c(json, ']'), FALSE);
}
