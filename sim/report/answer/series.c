/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/series.h"

#include <string.h>

#include "core/units.h"
#include "report/format/table.h"
#include "report/judge/cell.h"
#include "report/stored/lower_bound.h"
#include "report/stored/settings.h"
#include "report/stored/sweep_scope.h"
#include "report/stored/work.h"
#include "scenario/differences.h"

bool work_keeps_growing(const Samples *samples, RowId row)
{
    return row_bound(samples, row, WORK_TIME) == BOUND_BACKLOG;
}

bool row_is_overloaded(const Samples *samples, RowId row)
{
    return marks_of_row(samples, row) & (1U << MARK_OVERLOADED | 1U << MARK_BRIEF_OVERLOAD);
}

const char *study_plot_value(const Samples *samples, const char *key)
{
    g_autoptr(GPtrArray) plots = settings_sections(settings_file(samples), "plot");
    return plots->len ? written_value(plots->pdata[0], key) : NULL;
}

/* ---- the roles of the keys ---- */

/* The cases belong to no section, and are conditions. */
static bool is_of_design(const Samples *samples, const char *path)
{
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    FOR_SECTIONS (section, sections) {
        g_autofree char *prefix = g_strdelimit(g_strconcat(section->title, ".", NULL), " ", '.');
        if (g_str_has_prefix(path, prefix) && section_entry(section, path + strlen(prefix)))
            return !setting_is_condition(section, path + strlen(prefix));
    }
    return false;
}

/* One condition among zipped keys makes all of them conditions. */
static bool key_is_of_design(const Samples *samples, guint key)
{
    for (guint k = 0; k < samples->keys->len; k++)
        if (sweep_together(samples, key, k) && !is_of_design(samples, sweep_key(samples, k)->key))
            return false;
    return true;
}

/* The keys that are zipped with an axis must rise with it. */
static bool can_be_axis(const Samples *samples, guint key)
{
    const SweepKey *axis = sweep_key(samples, key);
    for (guint k = 0; k < samples->keys->len; k++) {
        const SweepKey *other = sweep_key(samples, k);
        if (other->count > 1 && sweep_together(samples, key, k) &&
            (!other->numeric || memcmp(other->places, axis->places, samples->points->len * sizeof(guint)) != 0))
            return false;
    }
    return axis->count > 1;
}

/* Returns -1 if there is none. */
static int find_axis(const Samples *samples)
{
    const char *x = study_plot_value(samples, "x");
    g_auto(GStrv) plotted = parse_list(x ? x : "");
    int key = *plotted ? sweep_find(samples, *plotted) : -1;
    if (key >= 0 && can_be_axis(samples, (guint)key))
        return key;

    for (guint k = 0; k < samples->keys->len; k++)
        if (can_be_axis(samples, k))
            return (int)k;
    return -1;
}

/* ---- the series ---- */

static char *joined(Owner *owner, const char *first, const char *separator, const char *second)
{
    return owner_take(owner, g_strconcat(first, *first && *second ? separator : "", second, NULL));
}

static Series *series_new(Owner *owner, const Samples *samples, RowId row, const bool *designs, const bool *conditions)
{
    g_autofree char *label = table_clean(samples->variants->len > 1 ? samples_label(samples, row.variant) : "");
    g_autofree char *settings = study_phrase(samples, row.point, designs);

    Series *series = owner_alloc(owner, Series, 1);
    series->design = joined(owner, label, ", ", settings);
    series->condition = owner_take(owner, study_phrase(samples, row.point, conditions));
    series->name = joined(owner, series->design, " with ", series->condition);
    series->rows = owner_array(owner, RowId);
    return series;
}

/* Selects the conditions, or the keys of the design, that tell the series of a variant apart.  It has no series for the
 * values of a key of the design that it ignores.  Free the array. */
static bool *keys_of_series(const Study *study, guint variant, bool of_design)
{
    const Samples *samples = study->samples;
    bool *selected = g_new0(bool, samples->keys->len + 1);
    for (guint k = 0; k < samples->keys->len; k++)
        if (sweep_key(samples, k)->count > 1 && !study_has_on_axis(study, k) &&
            key_is_of_design(samples, k) == of_design)
            selected[k] = !of_design || sweep_concerns_variant(samples, variant, k);
    return selected;
}

static guint place_of(const Study *study, RowId row)
{
    return study->axis ? study->axis->places[row.point] : 0;
}

static void add_series(Study *study, Series *series, GPtrArray **rivals)
{
    if (!*rivals) {
        *rivals = owner_pointers(study->owner);
        g_ptr_array_add(study->rivals, *rivals);
    }
    g_ptr_array_add(*rivals, series);
    g_ptr_array_add(study->series, series);
}

static void collect_series(Study *study)
{
    const Samples *samples = study->samples;
    guint variants = samples->variants->len;
    g_autoptr(GPtrArray) designs = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) first_of_design = g_ptr_array_new_with_free_func(g_free);
    for (guint v = 0; v < variants; v++) {
        g_ptr_array_add(designs, keys_of_series(study, v, true));
        g_ptr_array_add(first_of_design, sweep_first_alike(samples, designs->pdata[v]));
    }

    g_autofree bool *conditions = keys_of_series(study, 0, false);
    g_autofree guint *first_of_condition = sweep_first_alike(samples, conditions);
    g_autofree GPtrArray **rivals = g_new0(GPtrArray *, samples->points->len);
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GHashTable) filled = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < row_count(samples); i++) {
        RowId row = { i % variants, samples->order[i / variants] };
        guint design = ((const guint *)first_of_design->pdata[row.variant])[row.point];
        guint condition = first_of_condition[row.point];
        g_autofree char *id = g_strdup_printf("%u %u %u", row.variant, design, condition);

        Series *series = g_hash_table_lookup(known, id);
        if (!series) {
            series = series_new(study->owner, samples, row, designs->pdata[row.variant], conditions);
            g_hash_table_insert(known, g_strdup(id), series);
            add_series(study, series, &rivals[condition]);
        }
        if (g_hash_table_add(filled, g_strdup_printf("%s %u", id, place_of(study, row))))
            g_array_append_val(series->rows, row);
    }
}

static gint along_axis(gconstpointer a, gconstpointer b, gpointer data)
{
    const Study *study = data;
    int order = (int)place_of(study, *(const RowId *)a) - (int)place_of(study, *(const RowId *)b);
    return study->is_descending ? -order : order;
}

/* The table keeps distributions in the order of the file.  If their means fall, the answer follows it. */
static void sort_rows(Study *study)
{
    const Series *first = study->series->pdata[0];
    study->is_descending = true;
    for (guint i = 1; i < first->rows->len; i++)
        study->is_descending &= place_of(study, series_row(first, i)) < place_of(study, series_row(first, i - 1));

    for (guint s = 0; s < study->series->len; s++)
        g_array_sort_with_data(((Series *)study->series->pdata[s])->rows, along_axis, study);
}

static Study *study_along(const Samples *samples, int axis)
{
    Owner *owner = owner_new();
    Study *study = owner_alloc(owner, Study, 1);
    *study = (Study){
        .samples = samples,
        .axis = axis < 0 ? NULL : sweep_key(samples, (guint)axis),
        .axis_is_design = axis >= 0 && key_is_of_design(samples, (guint)axis),
        .series = owner_pointers(owner),
        .rivals = owner_pointers(owner),
        .owner = owner,
    };

    collect_series(study);
    sort_rows(study);
    return study;
}

/* A range of values must not pass over a point that has no runs. */
static bool has_gaps(const Study *study)
{
    for (guint s = 0; study->axis && s < study->series->len; s++)
        if (((const Series *)study->series->pdata[s])->rows->len < study->axis->count)
            return true;
    return false;
}

Study *study_new(const Samples *samples)
{
    g_assert(samples->variants->len && samples->points->len);
    g_autoptr(Study) study = study_along(samples, find_axis(samples));
    return has_gaps(study) ? study_along(samples, -1) : g_steal_pointer(&study);
}

void study_free(Study *study)
{
    owner_free(study->owner);
}
