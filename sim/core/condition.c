/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/condition.h"

#include <string.h>

static GHashTable *conditions;          /* maps a const Param * to a GPtrArray of const char * */

void key_conditions_add(const Param *params, const KeyCondition *rows)
{
    if (!conditions) conditions = g_hash_table_new(NULL, NULL);
    for (const KeyCondition *row = rows; row->keys; row++) {
        g_auto(GStrv) keys = g_strsplit(row->keys, " ", -1);
        for (char **key = keys; *key; key++) {
            const Param *param = params_find(params, *key);
            if (!param) g_error("KEY_CONDITIONS: the table has no key '%s'", *key);
            if (!g_hash_table_contains(conditions, param))
                g_hash_table_insert(conditions, (gpointer)param, g_ptr_array_new());
            g_ptr_array_add(g_hash_table_lookup(conditions, param), (gpointer)row->when);
        }
    }
}

const char *key_condition(const Param *param, unsigned i)
{
    const GPtrArray *list = conditions ? g_hash_table_lookup(conditions, param) : NULL;
    return list && i < list->len ? list->pdata[i] : NULL;
}

char *key_condition_text(const char *when)
{
    GString *text = g_string_new(NULL);
    for (const char *c = when; *c; c++) {
        if (g_str_has_prefix(c, " or ")) g_string_append_c(text, ',');
        if (*c != '|') g_string_append_c(text, *c);
        else g_string_append(text, c[1 + strcspn(c + 1, "| ")] == '|' ? ", " : " or ");
    }
    g_string_replace(text, " != ", " is not ", 0);
    g_string_replace(text, " = ", " is ", 0);
    return g_string_free(text, FALSE);
}
