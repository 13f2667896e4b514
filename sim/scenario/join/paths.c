/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the paths in a value by the type of its key, and makes them start at another directory. */
#include <string.h>

#include "core/param_text.h"
#include "core/path.h"
#include "core/spelling.h"
#include "core/table/source.h"
#include "scenario/join/join_private.h"

typedef struct {
    const char *from, *to;
    bool splits_list; /* a new path in a list has a comma, or a single parenthesis */
} Move;

static bool is_one_item(const char *text)
{
    g_autofree char *list = g_strconcat(text, ",next", NULL);
    g_auto(GStrv) items = parse_list(list);
    return g_strv_length(items) == 2 && g_str_equal(items[1], "next");
}

static char *moved_path(const Move *move, const char *text)
{
    g_autofree char *plain = quotes_removed(text);
    if (g_path_is_absolute(plain) || g_str_has_prefix(plain, "~/"))
        return NULL;

    g_autofree char *absolute = path_typed(text, move->from);
    g_autofree char *relative = path_relative(absolute, move->to);
    return strpbrk(relative, "#=") ? g_strdup_printf("\"%s\"", relative) : g_steal_pointer(&relative);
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
    for (char **argument = arguments; *argument; argument++) {
        const char *value;
        const Param *param = argument_param(params, *argument, &unnamed, &value);
        g_autofree char *moved = moved_value(move, param, value);
        if (!moved)
            continue;

        g_autofree char *old = *argument;
        *argument = g_strdup_printf("%.*s%s", (int)(value - old), old, moved);
        has_path = true;
        move->splits_list |= !is_one_item(moved);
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
    bool is_file = param && param->type == PARAM_FILE;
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

char *join_moved_paths(const Join *join, const JoinFile *file, const char *section, const Entry *entry,
                       const Param *param)
{
    Move move = { .from = file->directory, .to = join->directory };
    char *moved = g_str_equal(move.from, move.to) ? NULL : moved_value(&move, param, entry->value);
    if (move.splits_list || (moved && entry->layer == LAYER_SWEEP && !is_one_item(moved)))
        faults_add(file->errors, entry->line, section, entry->key,
                   "the joined scenario needs '%s', but a path in a list cannot have a comma or a single parenthesis; "
                   "rename the directory",
                   moved);
    return moved;
}
