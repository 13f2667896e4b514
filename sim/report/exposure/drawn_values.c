/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/exposure/drawn_values.h"

#include <math.h>

#include "core/param_text.h"
#include "failure/link_cut.h"
#include "scenario/look.h"

double value_constant(const char *text)
{
    if (!text)
        return NAN;

    g_autofree char *argument = look_argument(text, "constant");
    double number;
    Unit unit;
    return look_value(argument ? argument : text, &number, &unit) ? number : NAN;
}

bool value_is_default(const Param *param, const char *text)
{
    return param->fallback &&
           (g_ascii_strcasecmp(text, param->fallback) == 0 || param_values_equal(param, text, param->fallback));
}

bool value_is_looked_up(const char *text)
{
    static const char *const lookups[] = { "column", "link", "table", "where", NULL };
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    return function && g_strv_contains(lookups, function);
}

/* Names of nodes need a node table to be read, but draw nothing.  A group or set is judged by its own section. */
static bool nodes_are_drawn(ParamType type, const char *text)
{
    g_auto(Nodes) nodes = { 0 };
    if (!(type == PARAM_MEMBERS ? nodes_parse_members : nodes_parse)(text, &nodes, NULL))
        return false;

    bool is_named = nodes.kind == NODES_LISTED || nodes.kind == NODES_MEMBERS || nodes.kind == NODES_SET;
    bool is_all_or_none =
        nodes.kind == NODES_ALL || (nodes.kind == NODES_SHARE && (nodes.share == 0 || nodes.share == 1));
    return !is_named && !is_all_or_none;
}

/* Such as euclidean(100 ms) or after(exponential(2 s)), but not after(2 s). */
static bool calls_random_function(const char *text)
{
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    return function && isnan(value_constant(g_str_equal(function, "after") ? inner : text));
}

bool value_is_drawn(const Param *param, const char *text)
{
    if (link_cut_is_links(param))
        return false;

    double number = value_constant(text);
    switch (param->type) {
    case PARAM_COUNT:
    case PARAM_WHOLE:
    case PARAM_AMOUNT:
    case PARAM_NUMBER:
    case PARAM_BOOL:
    case PARAM_DURATION:
    case PARAM_SIZE:
    case PARAM_FILE:
    case PARAM_CHOICE:
        return false;
    case PARAM_SHARE:
    case PARAM_LOSS:
        return number != 0 && number != 1;
    case PARAM_NODES:
    case PARAM_MEMBERS:
        return nodes_are_drawn(param->type, text);
    case PARAM_TEXT:
    case PARAM_DURATION_LAW:
    case PARAM_SIZE_LAW:
    case PARAM_BANDWIDTH_LAW:
        return !value_is_looked_up(text) && calls_random_function(text);
    default:
        return true;
    }
}
