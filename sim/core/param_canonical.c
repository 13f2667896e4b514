/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One text for all spellings of a value. */
#include <string.h>

#include "core/param_text.h"

typedef struct {
    GString *text;
    bool is_exact;
} Spelling;

/* What an item of a list can be. */
typedef enum {
    ITEMS_NAMES,
    ITEMS_NAMES_OR_QUANTITIES, /* a number that has no unit is a name */
    ITEMS_QUANTITIES,
} Items;

/* The arguments of these functions name files, columns, cells or sections, so 1d is not 24h, and 1.10 is not 1.1. */
static bool takes_names(const char *function)
{
    static const char *const functions[] = { "column", "where",     "place",  "nodes",  "members",     "table",
                                             "link",   "empirical", "matrix", "cities", "coordinates", "graph" };
    for (size_t i = 0; i < G_N_ELEMENTS(functions); i++)
        if (g_ascii_strcasecmp(function, functions[i]) == 0)
            return true;
    return false;
}

/* The rounding lets 7 % equal 0.07. */
static void append_number(Spelling *out, double value, Unit unit)
{
    char digits[G_ASCII_DTOSTR_BUF_SIZE];
    g_string_append(out->text, g_ascii_formatd(digits, sizeof digits, out->is_exact ? "%.17g" : "%.15g", value));
    if (out->is_exact || (unit != UNIT_NONE && unit != UNIT_SHARE && value != 0))
        g_string_append_printf(out->text, " unit %d", unit);
}

/* Returns false if the text is a name. */
static bool append_quantity(Spelling *out, const char *text, Items items)
{
    double value;
    if (items == ITEMS_NAMES)
        return false;

    if (parse_number(text, &value, NULL)) {
        bool is_number = items == ITEMS_QUANTITIES && !out->is_exact;
        if (is_number)
            append_number(out, value, UNIT_NONE);
        return is_number;
    }

    for (Unit unit = UNIT_TIME; unit <= UNIT_SHARE; unit++) {
        if (parse_quantity(text, unit, &value, NULL)) {
            g_string_append(out->text, items == ITEMS_QUANTITIES ? "" : "quantity "); /* 100 % is not the name 1 */
            append_number(out, value, unit);
            return true;
        }
    }
    return false;
}

static void append_list(Spelling *out, const char *text, Items items, guint depth);

static void append_item(Spelling *out, const char *text, Items items, guint depth)
{
    const char *value;
    g_autofree char *name = depth ? params_argument_name(text, &value) : NULL;
    if (name) {
        g_string_append_printf(out->text, "%s=", name);
        text = value;
    }

    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    if (!out->is_exact && items != ITEMS_NAMES && g_strcmp0(function, "constant") == 0) {
        append_list(out, inner, items, depth + 1);
    } else if (function) {
        g_string_append_printf(out->text, "%s(", function);
        append_list(out, inner, items == ITEMS_NAMES || takes_names(function) ? ITEMS_NAMES : ITEMS_QUANTITIES,
                    depth + 1);
        g_string_append_c(out->text, ')');
    } else if (!append_quantity(out, text, items)) {
        g_string_append(out->text, text);
    }
}

static void append_list(Spelling *out, const char *text, Items items, guint depth)
{
    enum { MAX_DEPTH = 8 };
    if (depth > MAX_DEPTH) {
        g_string_append(out->text, text);
        return;
    }

    g_auto(GStrv) list = parse_list(text);
    for (guint i = 0; list[i]; i++) {
        g_string_append(out->text, i ? "," : "");
        append_item(out, list[i], items, depth);
    }
}

static void append_ranges(Spelling *out, const Nodes *nodes)
{
    for (uint32_t i = 0; i < nodes->count;) {
        NodeRange joined = nodes->ranges[i++];
        while (i < nodes->count && nodes->ranges[i].first == joined.last + 1)
            joined.last = nodes->ranges[i++].last;
        g_string_append_printf(out->text, "%u..%u ", joined.first, joined.last);
    }
}

/* Among members, 1 is one node, and 1.0 is all of them. */
static void append_nodes(Spelling *out, ParamType type, const char *text)
{
    g_auto(Nodes) nodes = { 0 };
    bool is_read = (type == PARAM_MEMBERS ? nodes_parse_members : nodes_parse)(text, &nodes, NULL);
    if (is_read && nodes.kind == NODES_LISTED) {
        append_ranges(out, &nodes);
    } else if (is_read && nodes.kind == NODES_SHARE) {
        g_string_append(out->text, "share ");
        append_number(out, nodes.share, UNIT_SHARE);
    } else {
        append_list(out, text, ITEMS_NAMES_OR_QUANTITIES, 0);
    }
}

static char *spell(const Param *param, const char *text, bool is_exact)
{
    ParamType type = param ? param->type : PARAM_TEXT;
    uint64_t count;
    if (type == PARAM_FILE)
        return g_strdup(g_str_has_prefix(text, "./") ? text + strlen("./") : text);
    if ((type == PARAM_COUNT || type == PARAM_WHOLE || type == PARAM_AMOUNT) && parse_count(text, &count, NULL))
        return g_strdup_printf("%" G_GUINT64_FORMAT, count);
    if (type == PARAM_AMOUNT) /* 100 % is not 1 */
        return g_strdup(text);

    Spelling out = { g_string_new(""), is_exact };
    if (type == PARAM_NODES || type == PARAM_MEMBERS)
        append_nodes(&out, type, text);
    else
        append_list(&out, text, type == PARAM_TEXT ? ITEMS_NAMES_OR_QUANTITIES : ITEMS_QUANTITIES, 0);
    return g_string_free(out.text, FALSE);
}

char *param_canonical(const Param *param, const char *text)
{
    return spell(param, text, false);
}

char *param_exact(const Param *param, const char *text)
{
    bool has_names = !param || param->type == PARAM_TEXT || param->type == PARAM_NODES || param->type == PARAM_MEMBERS;
    return has_names ? g_strdup(text) : spell(param, text, true);
}

bool param_values_equal(const Param *param, const char *a, const char *b)
{
    if (g_str_equal(a, b))
        return true;

    g_autofree char *first = param_canonical(param, a);
    g_autofree char *second = param_canonical(param, b);
    return g_str_equal(first, second);
}
