/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/planned.h"

#include "experiment/database/schema.h"
#include "experiment/meta.h"
#include "scenario/layers.h"

/* Returns the values of --set, one per line. */
static char *overrides_of(const Plan *plan)
{
    GString *lines = g_string_new("");
    FOR_SECTIONS (section, plan->layers->sets->sections) {
        const Entry *entry = &g_array_index(section->entries, Entry, 0);
        g_autofree char *prefix = g_strjoin(".", section->kind, section->name, NULL);
        g_string_append_printf(lines, "%s%s.%s=%s", lines->len ? "\n" : "", prefix, entry->key, entry->value);
    }
    return g_string_free(lines, FALSE);
}

static bool add_pending_run(sqlite3 *db, const char *variant, const char *point, GError **error)
{
    g_autoptr(SqlText) sql = sqlite3_mprintf(
        "INSERT INTO run(variant, point, replication, seed, status) VALUES(%Q, %Q, 0, 0, 'pending')", variant, point);
    return database_exec(db, IN_MEMORY, sql, error);
}

static bool write_plan(sqlite3 *db, const Plan *plan, uint32_t point, GError **error)
{
    g_autofree char *overrides = overrides_of(plan);
    if (!schema_create(db, IN_MEMORY, error) || !meta_write(db, IN_MEMORY, plan, overrides, error))
        return false;

    for (uint32_t v = 0; v < plan->variant_count; v++)
        for (uint32_t p = 0; p < plan->point_count; p++)
            if ((p == point || point == PLANNED_ALL_POINTS) &&
                !add_pending_run(db, plan->variants[v], plan->points[p].json, error))
                return false;
    return true;
}

Samples *samples_of_plan(const Plan *plan, uint32_t point, GError **error)
{
    g_autoptr(sqlite3) db = NULL;
    if (sqlite3_open(IN_MEMORY, &db) != SQLITE_OK)
        return database_fail(db, IN_MEMORY, error), NULL;
    return write_plan(db, plan, point, error) ? samples_adopt(g_steal_pointer(&db), NULL, SAMPLES_ALL, error) : NULL;
}

bool plan_locate_row(const Plan *plan, const Samples *samples, RowId row, uint32_t *variant, uint32_t *point)
{
    *variant = 0;
    while (*variant < plan->variant_count &&
           !g_str_equal(plan->variants[*variant], samples_variant(samples, row.variant)))
        ++*variant;

    /* Complete results have the points in the order of the plan. */
    for (uint32_t i = 0; i < plan->point_count; i++) {
        *point = (row.point + i) % plan->point_count;
        if (g_str_equal(plan->points[*point].json, samples_point(samples, row.point)))
            return *variant < plan->variant_count;
    }
    return false;
}
