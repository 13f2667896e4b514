/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/value_hint.h"

#include <math.h>
#include <string.h>

#include "core/arrivals.h"
#include "core/declared.h"
#include "core/fault.h"
#include "core/spelling.h"
#include "core/synonym.h"

/* Returns "10 /s" for "10 msg/s".  Free the text. */
static char *without_noun(const char *text)
{
    g_autoptr(GRegex) noun =
        g_regex_new("(msg|message|publication|packet|event|frame|call|request|req)s? *", G_REGEX_CASELESS, 0, NULL);
    return g_regex_replace_literal(noun, text, -1, 0, "", 0, NULL);
}

/* Returns the error message for a rate such as poisson(20 /s) or 20 calls/s, or for a bare number; else NULL. */
static char *rate_hint(const Param *param, const char *text)
{
    bool is_interval = param->type == PARAM_DURATION_LAW;
    Numeral numeral;
    if (*text != '-' && numeral_read(text, &numeral) && !*numeral.rest)
        return g_strdup_printf("unit missing in '%s'; write a rate such as '%s /s', or %s such as '%s %s'", text, text,
                               is_interval ? "an interval" : "a bandwidth", text, is_interval ? "ms" : "kbit/s");

    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    g_autofree char *rate = without_noun(function ? inner : text);
    if (!rate || !arrivals_text_is_rate(rate) || g_str_equal(rate, text))
        return NULL;
    if (!is_interval)
        return g_strdup_printf("'%s' is not supported; write '%s = %s'", text, param->name, rate);

    return g_strdup_printf("'%s' is not supported; write '%s = %s' for random times (a Poisson process), or a duration "
                           "for a constant interval",
                           text, param->name, rate);
}

/* Returns the period of a frequency such as "10/s" or "10 msg/s"; NULL for other texts. */
static char *period_of(const char *text)
{
    g_autofree char *bare = without_noun(text);
    double per_second;
    if (!bare || !parse_quantity(bare, UNIT_RATE, &per_second, NULL))
        return NULL;

    double period = SIM_S / per_second;
    if (!(period >= 1 && period < (double)SIM_NEVER))
        return NULL;

    /* Whole microseconds keep four digits of such a period, and are easier to read. */
    if (period >= SIM_MS)
        return format_duration((SimTime)(period / SIM_US) * SIM_US);
    return format_duration(llround(period));
}

static bool has_unit_of(const Param *param, const char *text)
{
    double value;
    switch (param->type) {
    case PARAM_SHARE:
        return parse_quantity(text, UNIT_SHARE, &value, NULL);
    case PARAM_DURATION:
    case PARAM_DURATION_LAW:
        return parse_quantity(text, UNIT_TIME, &value, NULL);
    case PARAM_BANDWIDTH_LAW:
        return parse_quantity(text, UNIT_BANDWIDTH, &value, NULL);
    default:
        return false;
    }
}

/* True for several numbers, such as "10 %, 20 %", where one is expected. */
static bool is_sweep(const Param *param, const char *text)
{
    if (param->type == PARAM_NODES || param->type == PARAM_MEMBERS || param->type == PARAM_FILE)
        return false;
    return g_regex_match_simple("^[0-9][^,(]*(, +[0-9]|\\.\\..* (step|factor) )", text, 0, 0);
}

char *call_hint(const char *text)
{
    if (!g_regex_match_simple("^[A-Za-z][A-Za-z-]* *[(]", text, G_REGEX_RAW, 0) || g_str_has_suffix(text, ")"))
        return NULL;

    const char *close = strrchr(text, ')');
    if (!close)
        return g_strdup_printf("')' missing in '%s'; add it at the end", text);

    const char *rest = close + 1 + strspn(close + 1, " ");
    return g_strdup_printf("text after ')' in '%s'; %s", text,
                           unit_is_known(rest) ? "write the unit after each value inside the brackets" : "remove it");
}

/* Returns the error message for a range such as 10-29; else NULL. */
static char *range_hint(const char *text)
{
    g_autoptr(GRegex) dash = g_regex_new("(^|, *)([0-9]+) *(?:-|–|:|to) *([0-9]+)(?= *(,|$))", G_REGEX_RAW, 0, NULL);
    g_autofree char *dotted = g_regex_replace(dash, text, -1, 0, "\\1\\2..\\3", 0, NULL);
    return dotted && strcmp(dotted, text) != 0 ? g_strdup_printf("'%s' looks like a range; write %s", text, dotted)
                                               : NULL;
}

char *value_hint(const Keys *keys, const Param *params, const Param *param, const char *text)
{
    /* With the right unit, the value is only out of range. */
    if (has_unit_of(param, text))
        return NULL;

    if (g_str_has_prefix(text, "column(") && (param->type == PARAM_LOSS || strcmp(param->name, "link-bandwidth") == 0))
        return g_strdup("column() reads the node table; for a column of the links, write link(COLUMN) in [network]");
    if (g_str_has_prefix(text, "column("))
        return g_strdup("column() is not supported here; select nodes with where(COLUMN = VALUE), and give them their "
                        "own keys in a section [nodes NAME]");

    if (g_str_has_prefix(text, "link("))
        return g_strdup("link() is not supported here; use it for 'latency', 'loss' or 'link-bandwidth' in [network]");

    if (*text == '$')
        return g_strdup_printf(
            "'%s': scenarios have no variables; to change several keys together, list them in [sweep] "
            "and add 'zip = yes'",
            text);

    bool has_nodes = param->type == PARAM_NODES || param->type == PARAM_MEMBERS;
    char *syntax = has_nodes ? range_hint(text) : NULL;
    if (!syntax && param->type != PARAM_FILE && !(has_nodes && strchr(text, ',')))
        syntax = call_hint(text);
    if (syntax)
        return syntax;

    /* A title is the type of the section and its name. */
    const char *title = keys_section(keys) ? keys_section(keys) : "";
    g_autofree char *section_type = g_strndup(title, strcspn(title, " "));
    const char *kind = keys_value(keys, "kind");

    const char *advice = key_advice(section_type, kind, text);
    if (advice && param->type == PARAM_NODES)
        return g_strdup_printf("'%s' is not a node; %s", text, advice);
    if (advice && param->type == PARAM_CHOICE && !kind)
        return g_strdup_printf("unknown value '%s'; %s", text, advice);

    if (is_sweep(param, text) && keys_section(keys)) {
        g_autofree char *section = g_strdelimit(g_strdup(keys_section(keys)), " ", '.');
        return g_strdup_printf("'%s' is a list; to compare several values, write '%s.%s = %s' in a section [sweep]",
                               text, section, param->name, text);
    }

    if (key_is(param, KEY_TAKES_RATE))
        return rate_hint(param, text);
    if (key_is(param, KEY_REFUSES_RATE) && arrivals_text_is_rate(text))
        return g_strdup_printf("a rate is not supported, because %s; write the pause as a duration",
                               key_fact_value(param, KEY_REFUSES_RATE));

    g_autofree char *period = param->type == PARAM_RATE ? NULL : period_of(text);
    const char *value = period ? period : text;
    for (const Param *other = params; other->type; other++) {
        bool related = other == param || key_has_synonym(section_type, kind, other->name, param->name) ||
                       key_has_synonym(section_type, NULL, other->name, param->name);
        if (related && has_unit_of(other, value)) {
            g_autofree char *type = param_type_text(param);
            return g_strdup_printf("'%s' is not a %s; did you mean '%s = %s'?", text, type, other->name, value);
        }
    }
    return NULL;
}
