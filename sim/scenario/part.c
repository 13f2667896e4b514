/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/fault.h"
#include "protocol/extensible.h"
#include "registry/plugins.h"
#include "scenario/defaults/supply.h"
#include "scenario/inputs.h"

struct Parts {
    GHashTable *made;           /* cache: maps the result of identity() to a Part; its config is NULL after an error */
    GHashTable *pairs;          /* set of the arguments of earlier calls of parts_first() */
    Faults *faults;
    int new_lines;              /* number of calls of parts_new_line() */
};

static void config_free(const Variant *variant, void *config)
{
    if (variant->clear) variant->clear(config);
    params_clear(variant->params, config);
    g_free(config);
}

const void *part_field(const Part *part, const char *key, ParamType type)
{
    const Param *param = part->config ? params_find(part->variant->params, key) : NULL;
    return param && param->type == type ? G_STRUCT_MEMBER_P(part->config, param->offset) : NULL;
}

static void made_free(gpointer data)
{
    Part *made = data;
    if (made->config) config_free(made->variant, made->config);
    g_free(made);
}

Parts *parts_new(Faults *faults)
{
    Parts *parts = g_new0(Parts, 1);
    parts->made = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, made_free);
    parts->pairs = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    parts->faults = faults;
    return parts;
}

void parts_free(Parts *parts)
{
    if (!parts) return;
    g_hash_table_unref(parts->made);
    g_hash_table_unref(parts->pairs);
    g_free(parts);
}

static gboolean has_failed(gpointer id, gpointer made, gpointer unused) { return !((const Part *)made)->config; }

void parts_report_to(Parts *parts, Faults *faults) { parts->faults = faults; }

void parts_forget_faults(Parts *parts)
{
    g_hash_table_foreach_remove(parts->made, has_failed, NULL);
    g_hash_table_remove_all(parts->pairs);
}

int parts_new_line(Parts *parts) { return G_MAXINT - parts->new_lines++; }

static void identify_keys(GString *id, const Param *params, const Keys *keys)
{
    for (const Param *p = params; p && p->type; p++) {
        const char *value = keys_value(keys, p->name);
        if (value) g_string_append_printf(id, " %d %zu:%s", keys_line(keys, p->name), strlen(value), value);
        else g_string_append(id, " -");
    }
}

/* Returns a text that identifies a section in the cache: its kind, its values and their line numbers.  Because of the
 * line numbers, two equal sections are both checked, and each gets its own error messages. */
static char *identity(const PartSource *source)
{
    GString *id = g_string_new(source->inner);
    g_string_append_printf(id, " %p %d", (const void *)source->variant, keys_line(source->keys, source->call));
    if (!source->call) identify_keys(id, source->variant->params, source->keys);
    if (!source->call) identify_keys(id, source->kind->params, source->keys);
    for (guint i = 0; i < source->supplied.count; i++)
        g_string_append_printf(id, " %s=%s", source->supplied.list[i].param->name, source->supplied.list[i].value);
    return g_string_free(id, FALSE);
}

/* Reads the arguments of a call.  Supplied values replace their defaults. */
static void call_fill(const PartSource *source, const Keys *keys, void *config)
{
    const Param *declared = source->variant->params;
    g_autoptr(GArray) params = g_array_new(TRUE, FALSE, sizeof(Param)); /* the zeros at its end are PARAM_END */
    for (const Param *param = declared; source->supplied.count && param->type; param++)
        g_array_append_val(params, *param);
    for (guint i = 0; i < source->supplied.count; i++)
        g_array_index(params, Param, source->supplied.list[i].param - declared).fallback = source->supplied.list[i].value;

    params_fill_call(params->len ? &g_array_index(params, Param, 0) : declared, source->inner, keys, source->call, config);
}

/* True if a value that its key cannot read has an operator or a function.  A rate such as 20 /s is no quotient. */
static bool is_formula(const Variant *kind, const Param *param, const Keys *keys)
{
    static const char signs[] = "[*^]|\\w\\s*\\+|\\s-\\s|/(?!\\s*(s|min|h)\\b)|\\b(log\\d*|ln|sqrt|pow|min|max)\\s*\\(";
    const char *value = keys_value(keys, param->name);
    bool takes_text = param->type == PARAM_TEXT || param->type == PARAM_FILE;
    if (!value || takes_text || !g_regex_match_simple(signs, value, G_REGEX_RAW, 0))
        return false;

    Param alone[] = { *param, PARAM_END };
    g_autofree void *config = g_malloc0(kind->config_size);
    bool is_readable = param_read(alone, value, keys_directory(keys), config, NULL);
    params_clear(alone, config);
    return !is_readable;
}

/* Users write a formula where a rule has no key.  Removes these values, so that each gets one error. */
static void formulas_refuse(const Variant *kind, Keys *keys)
{
    for (const Param *param = extensible_of(kind) ? kind->params : NULL; param && param->type; param++) {
        if (!is_formula(kind, param, keys))
            continue;

        keys_fault(keys, param->name, "'%s' is a formula; use a fixed value.  " EXTENSION_ADVICE,
                   keys_value(keys, param->name));
        if (param->fallback)
            keys_remove(keys, param->name);
    }
}

static void *config_make(const PartSource *source, Faults *faults)
{
    const Variant *variant = source->variant;
    void *config = g_malloc0(variant->config_size + 1);
    unsigned before = faults_reports(faults);

    /* It is the kind that requires a missing key, and a variant may have chosen it far from the section. */
    bool is_mesh = g_strcmp0(keys_value(source->keys, "mesh"), variant->name) == 0;
    g_autoptr(Keys) keys = keys_anchored_at(source->keys, is_mesh ? "mesh" : "kind");
    if (source->call) {
        call_fill(source, keys, config);
    } else {
        formulas_refuse(variant, keys);
        params_fill(variant->params, keys, config);
        defaults_apply(source->supplied, keys, config);
    }
    if (faults_reports(faults) == before && variant->check) variant->check(config, keys);

    if (faults_reports(faults) == before) return config;
    config_free(variant, config);
    return NULL;
}

void part_fill(Part *part, Parts *parts, const PartSource *source)
{
    g_autofree char *id = identity(source);
    Part *made = g_hash_table_lookup(parts->made, id);
    if (!made) {
        made = g_new0(Part, 1);
        *made = (Part){ .variant = source->variant, .config = config_make(source, parts->faults) };
        g_hash_table_insert(parts->made, g_steal_pointer(&id), made);
    }
    part->variant = made->variant;
    part->config = made->config;
}

GPtrArray *parts_plugin_texts(const Parts *parts)
{
    GPtrArray *texts = g_ptr_array_new();
    if (!parts)
        return texts;

    GHashTableIter iter;
    g_hash_table_iter_init(&iter, parts->made);
    for (gpointer value; g_hash_table_iter_next(&iter, NULL, &value);) {
        const Part *part = value;
        if (!part->config || !registry_is_added(part->variant))
            continue;

        for (const Param *p = part->variant->params; p && p->type; p++) {
            char *text = p->type == PARAM_TEXT ? *(char **)((char *)part->config + p->offset) : NULL;
            if (text)
                g_ptr_array_add(texts, text);
        }
    }
    return texts;
}

bool parts_first(Parts *parts, const void *one, const void *other)
{
    return g_hash_table_add(parts->pairs, g_strdup_printf("%p %p", one, other));
}
