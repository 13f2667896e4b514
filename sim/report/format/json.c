/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/json.h"

#include <math.h>
#include <string.h>

static void add_number(JsonBuilder *json, double value)
{
    if (isfinite(value)) json_builder_add_double_value(json, value);
    else json_builder_add_null_value(json);
}

static void add_texts(JsonBuilder *json, const GPtrArray *texts)
{
    json_builder_begin_array(json);
    for (guint i = 0; i < texts->len; i++) json_builder_add_string_value(json, texts->pdata[i]);
    json_builder_end_array(json);
}

void json_add(JsonBuilder *json, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    for (const char *c = format; *c; c++) {
        if (*c == '{') json_builder_begin_object(json);
        else if (*c == '}') json_builder_end_object(json);
        else if (*c == '[') json_builder_begin_array(json);
        else if (*c == ']') json_builder_end_array(json);
        else if (g_str_has_prefix(c, "%d")) json_builder_add_int_value(json, va_arg(values, int));
        else if (g_str_has_prefix(c, "%t")) json_builder_add_int_value(json, va_arg(values, gint64));
        else if (g_str_has_prefix(c, "%f")) add_number(json, va_arg(values, double));
        else if (g_str_has_prefix(c, "%b")) json_builder_add_boolean_value(json, va_arg(values, int));
        else if (g_str_has_prefix(c, "%k")) json_builder_set_member_name(json, va_arg(values, const char *));
        else if (g_str_has_prefix(c, "%j"))
            json_builder_add_value(json, json_from_string(va_arg(values, const char *), NULL));
        else if (g_str_has_prefix(c, "%s")) json_builder_add_string_value(json, va_arg(values, const char *));
        else if (g_str_has_prefix(c, "%a")) add_texts(json, va_arg(values, const GPtrArray *));
        else if (!g_ascii_isalpha(*c)) continue;
        else {
            g_autofree char *name = g_strndup(c, strcspn(c, ":"));
            json_builder_set_member_name(json, name);
            c += strlen(name);
        }
        if (*c == '%') c++;
    }
    va_end(values);
}

char *json_end(JsonBuilder *json)
{
    g_autoptr(JsonNode) root = json_builder_get_root(json);
    g_object_unref(json);
    return json_to_string(root, FALSE);
}
