/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/defaults/defaults.h"

const char *scenario_supplied(const Scenario *scenario, const char *section, const char *name, const char *key)
{
    for (guint i = 0; i < scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(scenario->supplied, Supplied, i);
        if (g_str_equal(one->param->name, key) && g_str_equal(one->section, section) && g_strcmp0(one->name, name) == 0)
            return one->value;
    }
    return NULL;
}

char *scenario_supplied_text(const Scenario *scenario)
{
    GString *text = g_string_new("");
    for (guint i = 0; i < scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(scenario->supplied, Supplied, i);
        g_autofree char *section = g_strjoin(".", one->section, one->name, NULL);
        g_string_append_printf(text, "%s.%s = %s\n", section, one->param->name, one->value);
    }
    return g_string_free(text, FALSE);
}
