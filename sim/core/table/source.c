/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/source.h"

#include <string.h>

#include "core/error.h"
#include "core/spelling.h"
#include "core/strv.h"
#include "core/suggest.h"

/* Removes the last ", key = value" from `inner` and stores it.  A path can have commas, so this starts at the end. */
static bool take_choice(TableSource *source, char *inner)
{
    char *equals = strrchr(inner, '='), *comma = equals ? g_strrstr_len(inner, equals - inner, ",") : NULL;
    if (!comma)
        return false;

    const char *key = comma + 1 + strspn(comma + 1, " \t");
    size_t length = strspn(key, "abcdefghijklmnopqrstuvwxyz-_");
    if (!length || key + length + strspn(key + length, " \t") != equals)
        return false;

    g_ptr_array_insert(source->keys, 0, g_strndup(key, length));
    g_ptr_array_insert(source->values, 0, quotes_removed(g_strstrip(equals + 1)));
    *comma = '\0';
    return true;
}

void table_source_parse(TableSource *source, const char *text)
{
    char *inner = NULL, *call = g_file_test(text, G_FILE_TEST_EXISTS) ? NULL : parse_call(text, &inner);
    *source = (TableSource){ call ? call : g_strdup("table"), call ? inner : g_strdup(text),
                             g_ptr_array_new_with_free_func(g_free), g_ptr_array_new_with_free_func(g_free) };
    while (call && !g_file_test(inner, G_FILE_TEST_EXISTS) && take_choice(source, inner))
        g_strchomp(inner);
}

void table_source_clear(TableSource *source)
{
    g_clear_pointer(&source->call, g_free);
    g_clear_pointer(&source->path, g_free);
    g_clear_pointer(&source->keys, g_ptr_array_unref);
    g_clear_pointer(&source->values, g_ptr_array_unref);
}

void table_source_strip(char **text)
{
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, *text);
    string_reset(text, g_steal_pointer(&source.path));
}

const char *table_source_value(const TableSource *source, const char *key)
{
    guint at;
    bool found = source->keys && g_ptr_array_find_with_equal_func(source->keys, key, g_str_equal, &at);
    return found ? source->values->pdata[at] : NULL;
}

bool table_source_check(const TableSource *source, const char *const *known, GError **error)
{
    for (guint i = 0; source->keys && i < source->keys->len; i++) {
        const char *key = source->keys->pdata[i];
        g_autofree char *hint = suggest(key, known);
        if (!g_strv_contains(known, key))
            return error_set(error, SIM_ERROR_UNKNOWN, "unknown argument '%s'%s", key, hint);
        if (table_source_value(source, key) != source->values->pdata[i])
            return error_set(error, SIM_ERROR_SYNTAX, "argument '%s' is repeated; remove one", key);
    }
    return true;
}

char *table_source_typed(const char *text, const char *directory)
{
    g_autofree char *whole = path_typed(text, directory), *inner = NULL, *call = parse_call(text, &inner);
    if (!call || g_file_test(whole, G_FILE_TEST_EXISTS))
        return g_steal_pointer(&whole);

    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, text);
    g_autofree char *path = path_typed(source.path, directory);
    g_autofree const char **choices = g_new0(const char *, 2 * (gsize)source.keys->len + 1);
    for (gsize i = 0; i < source.keys->len; i++) {
        choices[2 * i] = source.keys->pdata[i];
        choices[2 * i + 1] = source.values->pdata[i];
    }
    return table_source_text(call, path, choices);
}

char *table_source_text(const char *call, const char *path, const char *const *choices)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s(%s", call, path);
    for (; *choices; choices += 2)
        if (choices[1])
            g_string_append_printf(text, ", %s = %s", choices[0], choices[1]);
    return g_string_free(g_string_append_c(text, ')'), FALSE);
}
