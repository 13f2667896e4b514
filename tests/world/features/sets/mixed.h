/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For tests of sets of nodes: other values for the keys of any protocol, and comparisons of results. */
#pragma once
#include "run_text.h"
#include "scenario/given.h"
#include "suitable.h"

static inline bool key_may_differ(const Protocol *protocol, const Param *param)
{
    return key_is(param, KEY_MAY_DIFFER) ||
           (!key_is(param, KEY_MAY_NOT_DIFFER) && !protocol->prepare && !protocol->work);
}

/* Returns a value of the key that is not its default; NULL if none is obvious.  Free it. */
static inline char *other_value(const Param *param)
{
    double number = param->fallback ? g_ascii_strtod(param->fallback, NULL) : 0;
    g_auto(GStrv) choices = param->type == PARAM_CHOICE ? g_strsplit(param->choices, "|", -1) : NULL;
    switch (param->type) {
    case PARAM_BOOL:
        return g_strdup(g_strcmp0(param->fallback, "yes") == 0 ? "no" : "yes");
    case PARAM_CHOICE:
        return g_strdup(choices[g_strcmp0(param->fallback, choices[1]) == 0 ? 0 : 1]);
    case PARAM_COUNT:
        return g_strdup_printf("%.0f", number > 1 ? number - 1 : number + 2);
    case PARAM_NUMBER:
        return g_strdup_printf("%g", number / 2);
    case PARAM_SHARE:
        return g_strdup("0.4");
    case PARAM_SIZE:
        return g_strdup("600 B");
    case PARAM_DURATION:
    case PARAM_DURATION_LAW:
        return g_strdup("370 ms");
    default:
        return NULL;
    }
}

static inline bool is_valid(const char *text)
{
    g_autofree char *faults = NULL;
    g_autoptr(Plan) plan = given_plan(text, NULL, &faults);
    return plan != NULL;
}

/* Returns `keys`, lines such as "fanout = 2\n", with `prefix` before each line.  Free it. */
static inline char *prefixed(const char *prefix, const char *keys)
{
    g_auto(GStrv) lines = g_strsplit(keys, "\n", -1);
    GString *out = g_string_new(NULL);
    for (char **line = lines; *line && **line; line++)
        g_string_append_printf(out, "%s%s\n", prefix, *line);
    return g_string_free(out, FALSE);
}

/* Returns other values for all keys that may differ, as far as they are valid together.  `text` ends in [protocol].
 * Stops at the key `until`, unless this is NULL. */
static inline char *other_keys(const Protocol *protocol, const char *text, const char *until)
{
    GString *keys = g_string_new(NULL);
    for (const Param *param = protocol->variant.params; param && param->type; param++) {
        if (g_strcmp0(param->name, until) == 0)
            break;
        g_autofree char *value = key_may_differ(protocol, param) ? other_value(param) : NULL;
        g_autofree char *line = g_strdup_printf("%s = %s\n", param->name, value ? value : "");
        g_autofree char *tried = g_strconcat(text, keys->str, line, NULL);
        if (value && is_valid(tried))
            g_string_append(keys, line);
    }
    return g_string_free(keys, FALSE);
}

/* All rows of a run, except the metrics of sets.  Free the text. */
static inline char *rows_without_sets(const RunResult *result)
{
    g_autofree char *all = result_rows(result);
    GString *kept = g_string_new(NULL);
    for (char *rest = all, *line; (line = strtok_r(rest, "\n", &rest));)
        if (!strstr(line, "[nodes.") && !g_str_has_prefix(line, "membership "))
            g_string_append_printf(kept, "%s\n", line);
    return g_string_free(kept, FALSE);
}

static inline void assert_same_lines(const char *a, const char *b)
{
    size_t at = 0, line = 0;
    for (; a[at] && a[at] == b[at]; at++)
        if (a[at] == '\n')
            line = at + 1;
    if (a[at] != b[at])
        g_error("rows differ:\n%.*s\n%.*s", (int)strcspn(a + line, "\n"), a + line, (int)strcspn(b + line, "\n"),
                b + line);
}

static inline const MetricRow *row_of_set(const RunResult *result, const char *metric, const char *set)
{
    g_autofree char *name = g_strdup_printf("%s[nodes.%s]", metric, set);
    return metric_row(result, name);
}

static inline double of_set(const RunResult *result, const char *metric, const char *set)
{
    const MetricRow *row = row_of_set(result, metric, set);
    return row ? row->value : NAN;
}
