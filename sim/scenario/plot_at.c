/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/plot_at.h"

#include <math.h>
#include <string.h>

#include "scenario/cases.h"
#include "scenario/look.h"

static bool is_plain(Unit unit)
{
    return unit == UNIT_NONE || unit == UNIT_SHARE;
}

bool plot_at_equal(const char *a, const char *b)
{
    double x, y;
    Unit of_x, of_y;
    if (look_value(a, &x, &of_x) && look_value(b, &y, &of_y))
        return fabs(x - y) <= 1e-12 * fabs(y) && (of_x == of_y || (is_plain(of_x) && is_plain(of_y)));

    g_autoptr(GString) first = g_string_new(a);
    g_autoptr(GString) second = g_string_new(b);
    g_string_replace(first, " ", "", 0);
    g_string_replace(second, " ", "", 0);
    return g_string_equal(first, second);
}

/* Figures can write exponential(60 s) as 60 s. */
static bool may_mean(const char *text, const char *written)
{
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(written, &inner);
    return plot_at_equal(text, written) || (function && plot_at_equal(text, inner));
}

char *plot_at_split(const char *item, char **name)
{
    const char *end = item + strcspn(item, "=(");
    *name = *end == '=' ? g_strstrip(g_strndup(item, (gsize)(end - item))) : NULL;
    return g_strstrip(g_strdup(*name ? end + 1 : item));
}

bool plot_at_names(const char *name, const char *key)
{
    g_autofree char *end = g_strconcat(".", name, NULL);
    return g_str_equal(key, name) || g_str_has_suffix(key, end);
}

/* `name` may be NULL. */
static bool is_swept(const Plan *plan, const Axis *axis, const char *name, const char *text)
{
    for (char **value = axis->values; *value && (!name || plot_at_names(name, axis->key)); value++)
        if (may_mean(text, *value) ||
            (g_str_equal(axis->key, CASE_KEY) && plot_at_equal(text, case_label(plan->layers, *value))))
            return true;
    return false;
}

void plot_at_check(const Keys *keys, const char *at, const Plan *plan)
{
    if (!plan->axis_count) {
        keys_fault(keys, "at", "this scenario has no [sweep]; remove it");
        return;
    }

    g_auto(GStrv) items = parse_list(at);
    g_autoptr(GHashTable) fixed = g_hash_table_new(NULL, NULL); /* the axes that an item must mean */
    for (char **item = items; *item; item++) {
        g_autofree char *name = NULL;
        g_autofree char *value = plot_at_split(*item, &name);
        g_autoptr(GSList) axes = NULL;
        for (const Axis *axis = plan->axes; axis->key; axis++)
            if (is_swept(plan, axis, name, value))
                axes = g_slist_prepend(axes, axis->key);

        if (!axes)
            keys_fault(keys, "at", "the sweep has no point '%s'; use a value of [sweep], or the name of a [case]",
                       *item);
        else if (!axes->next && !g_hash_table_add(fixed, axes->data))
            keys_fault(keys, "at", "'%s' is a second value of %s; remove one", *item, (char *)axes->data);
    }
}
