/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the paths in a value by the type of its key, and makes them start at another directory. */
#include <string.h>

#include "core/param_text.h"
#include "core/path.h"
#include "core/spelling.h"
#include "core/strv.h"
#include "core/table/source.h"
#include "scenario/cases.h"
#include "scenario/join/join_private.h"

typedef struct {
    PathMove between;
    bool is_in_list;
} Move;

static bool is_one_item(const char *text)
{
    g_autofree char *list = g_strconcat(text, ",next", NULL);
    g_auto(GStrv) items = parse_list(list);
    return g_strv_length(items) == 2 && g_str_equal(items[1], "next");
}

/* Commas and single parentheses would split a list, and # would end a sweep.  path_typed() decodes them. */
static char *list_item(const char *path)
{
    g_autofree char *in_call = g_strdup_printf("(%s,next)", path);
    if (is_one_item(path) && is_one_item(in_call) && !strchr(path, '#'))
        return g_strdup(path);

    GString *item = g_string_new("");
    for (const char *at = path; *at; at++)
        g_string_append_printf(item, strchr(",()%#", *at) ? "%%%02X" : "%c", *at);
    return g_string_free(item, FALSE);
}

static char *moved_path(const Move *move, const char *text)
{
    g_autofree char *plain = quotes_removed(text);
    if (g_path_is_absolute(plain) || g_str_has_prefix(plain, "~/"))
        return NULL;

    g_autofree char *absolute = path_typed(text, move->between.from);
    g_autofree char *relative = path_relative(absolute, move->between.to);
    g_autofree char *item = move->is_in_list ? list_item(relative) : g_strdup(relative);
    return strpbrk(item, "#=") ? g_strdup_printf("\"%s\"", item) : g_steal_pointer(&item);
}

/* For a call such as table(FILE, value = COLUMN). */
static char *moved_table(const Move *move, const char *text)
{
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, text);
    g_autofree char *path = moved_path(move, source.path);
    if (!path)
        return NULL;

    const char *choices = strstr(strchr(text, '('), source.path) + strlen(source.path);
    return g_strconcat(source.call, "(", path, choices, NULL);
}

/* Returns the parameter that an argument of a call sets, or NULL, and sets *value.  See params_fill_call(). */
static const Param *argument_param(const Param *params, const char *argument, const Param **unnamed, const char **value)
{
    g_autofree char *name = params_argument_name(argument, value);
    if (name)
        return params ? params_find(params, name) : NULL;

    *value = argument;
    return *unnamed && (*unnamed)->type ? (*unnamed)++ : NULL;
}

static char *moved_value(Move *move, const Param *param, const char *value);

/* `params` describes the arguments, and may be NULL. */
static char *moved_arguments(Move *move, const Param *params, const char *call, const char *inner)
{
    g_auto(GStrv) arguments = parse_list(inner);
    const Param *unnamed = params;
    bool has_path = false;
    move->is_in_list = true;
    for (char **argument = arguments; *argument; argument++) {
        const char *value;
        const Param *param = argument_param(params, *argument, &unnamed, &value);
        g_autofree char *moved = moved_value(move, param, value);
        if (!moved)
            continue;

        g_autofree char *old = *argument;
        *argument = g_strdup_printf("%.*s%s", (int)(value - old), old, moved);
        has_path = true;
    }

    g_autofree char *list = g_strjoinv(", ", arguments);
    return has_path ? g_strdup_printf("%s(%s)", call, list) : NULL;
}

static char *moved_value(Move *move, const Param *param, const char *value)
{
    g_autofree char *inner = NULL;
    g_autofree char *call = parse_call(value, &inner);
    if (g_strcmp0(call, "table") == 0 || g_strcmp0(call, "empirical") == 0)
        return moved_table(move, value);

    /* `weights` takes a file, a number or a distribution. */
    bool is_file = param && (param->type == PARAM_FILE || join_is_path_of_plugin(move->between, param, value));
    if (param == params_find(overlay_params, "weights"))
        is_file = !call && !parse_number(value, &(double){ 0 }, NULL);
    if (is_file)
        return params_is_absent(param, value) ? NULL : moved_path(move, value);
    if (!call)
        return NULL;

    bool is_latency = param == params_find(network_params, "latency");
    const Variant *network = is_latency ? category_find(category_of("network"), call, NULL) : NULL;
    return moved_arguments(move, network ? network->params : NULL, call, inner);
}

char *join_moved_entry(PathMove move, const Section *section, const Entry *entry)
{
    /* A line of a case has the type of the key that it sets. */
    const Ini *lines = g_str_equal(section->kind, "case") ? case_lines(move.layers, section->name) : NULL;
    for (guint i = 0; lines && i < lines->sections->len; i++) {
        const Section *line = lines->sections->pdata[i];
        if (line->line == entry->line)
            return join_moved_entry(move, line, entry_at(line, 0));
    }

    if (!section->type->affects_runs || g_str_equal(move.from, move.to))
        return NULL;

    return moved_value(&(Move){ move, .is_in_list = false }, section_param(section, entry->key), entry->value);
}

const Param *join_axis_param(const Layers *layers, guint axis)
{
    const Section *swept = layers->swept->sections->pdata[axis];
    return vocabulary_find(&(Vocabulary){ .kind = swept->type }, entry_at(swept, 0)->key);
}

char **join_moved_axis(PathMove move, guint axis, bool *has_path)
{
    char **values = g_strdupv(move.layers->axes[axis].values);
    *has_path = false;
    if (g_str_equal(move.from, move.to))
        return values;

    const Param *param = join_axis_param(move.layers, axis);
    for (char **value = values; *value; value++) {
        char *moved = moved_value(&(Move){ move, .is_in_list = true }, param, *value);
        if (!moved)
            continue;

        string_reset(value, moved);
        *has_path = true;
    }
    return values;
}
