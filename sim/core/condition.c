/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/condition.h"

#include <string.h>

#include "core/declared.h"

void key_conditions_add(const Param *params, const KeyCondition *rows)
{
    for (const KeyCondition *row = rows; row->keys; row++)
        declared_for_keys(DECLARED_CONDITION, params, row->keys, row->when ? row->when : "");
}

const char *key_condition(const Param *param, unsigned i)
{
    return declared_row(DECLARED_CONDITION, param, i);
}

char *key_condition_text(const char *when)
{
    GString *text = g_string_new(NULL);
    for (const char *c = when; *c; c++) {
        if (g_str_has_prefix(c, " or "))
            g_string_append_c(text, ',');
        if (*c != '|')
            g_string_append_c(text, *c);
        else
            g_string_append(text, c[1 + strcspn(c + 1, "| ")] == '|' ? ", " : " or ");
    }

    g_string_replace(text, " != ", " is not ", 0);
    g_string_replace(text, " = ", " is ", 0);
    return g_string_free(text, FALSE);
}
