/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the rows of a sweep in which a key has no effect. */
#include "scenario/effect/effects.h"

enum { VALUES_SHOWN = 4 };

static guint variant_at(const Plan *plan, const GArray *rows, guint i)
{
    return g_array_index(rows, guint, i) / plan->point_count;
}

static const Point *point_at(const Plan *plan, const GArray *rows, guint i)
{
    return &plan->points[g_array_index(rows, guint, i) % plan->point_count];
}

/* Returns those of `rows` whose variant also has one of `others`.  Sets *first to the position of the first. */
static GArray *in_shared_variants(const Plan *plan, const GArray *rows, const GArray *others, guint *first)
{
    GArray *kept = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0, k = 0; i < rows->len; i++) {
        while (k < others->len && variant_at(plan, others, k) < variant_at(plan, rows, i))
            k++;
        if (k == others->len || variant_at(plan, others, k) != variant_at(plan, rows, i))
            continue;

        if (!kept->len)
            *first = i;
        g_array_append_val(kept, g_array_index(rows, guint, i));
    }
    return kept;
}

/* Lists the values of an axis in the idle rows; NULL if an active row has one of them.  Free the text. */
static char *deciding_values(const Plan *plan, guint axis, const GArray *idle, const GArray *active)
{
    g_autoptr(GHashTable) values = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < idle->len; i++) {
        char *value = point_at(plan, idle, i)->values[axis];
        if (g_hash_table_add(values, value) && g_hash_table_size(values) <= VALUES_SHOWN)
            g_string_append_printf(text, "%s%s", i ? " or " : "", value);
    }
    if (g_hash_table_size(values) > VALUES_SHOWN)
        g_string_append_printf(text, " or %u more", g_hash_table_size(values) - VALUES_SHOWN);

    for (guint i = 0; i < active->len; i++)
        if (g_hash_table_contains(values, point_at(plan, active, i)->values[axis]))
            return NULL;
    return g_strdup(text->str);
}

char *swept_rows_text(const Plan *plan, const GArray *idle, const GArray *active, guint *first)
{
    guint unused;
    g_autoptr(GArray) off = in_shared_variants(plan, idle, active, first);
    g_autoptr(GArray) on = in_shared_variants(plan, active, idle, &unused);
    if (!off->len)
        return NULL;

    /* A variant in which the key has an effect at all points makes the values no longer decide alone. */
    const char *variant = plan->variants[variant_at(plan, off, 0)];
    bool is_one_variant = variant_at(plan, off, 0) == variant_at(plan, off, off->len - 1);
    g_autofree char *whose = NULL;
    if (on->len < active->len)
        whose = g_strdup_printf(" of '%s'%s", variant, is_one_variant ? "" : " and other variants");

    for (guint axis = 0; axis < plan->axis_count; axis++) {
        g_autofree char *values = deciding_values(plan, axis, off, on);
        if (values)
            return g_strdup_printf("the rows%s with %s = %s", whose ? whose : "", plan->axes[axis].key, values);
    }
    return g_strdup_printf("%u row%s%s (the first has %s)", off->len, off->len == 1 ? "" : "s", whose ? whose : "",
                           point_at(plan, off, 0)->label);
}
