/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/sweep_scope.h"

#include <math.h>
#include <string.h>

#include "core/condition.h"
#include "core/declared.h"
#include "report/stored/settings.h"
#include "scenario/cases.h"
#include "scenario/metrics.h"

enum { MAX_KEYS = 64 }; /* further keys concern all rows */

typedef struct RowScope {
    guint64 ignored; /* a bit for each swept key */
    guint original;
} RowScope;

const SweepKey *sweep_cases(const Samples *samples)
{
    int key = sweep_find(samples, CASE_KEY);
    return key < 0 ? NULL : sweep_key(samples, (guint)key);
}

guint sweep_case(const Samples *samples, guint point)
{
    const SweepKey *cases = sweep_cases(samples);
    return cases ? cases->places[point] : 0;
}

static guint64 bit_of(guint key)
{
    return key < MAX_KEYS ? (guint64)1 << key : 0;
}

static bool have_equal_values(const Sample *a, const Sample *b, guint count)
{
    for (guint i = 0; i < count; i++)
        if (a[i].value != b[i].value && !(isnan(a[i].value) && isnan(b[i].value)))
            return false;
    return true;
}

static bool have_equal_runs(const Samples *samples, RowId row, guint other)
{
    for (guint m = 0; row.point != other && m < samples->metrics->len; m++) {
        if (metric_is_of_effort(samples_metric(samples, m)))
            continue;

        guint count, other_count;
        const Sample *runs = samples_of(samples, row, m, &count);
        const Sample *other_runs = samples_of(samples, (RowId){ row.variant, other }, m, &other_count);
        if (count != other_count || !have_equal_values(runs, other_runs, count))
            return false;
    }
    return true;
}

/* Returns the first point that has the same values as `point`, apart from the keys in `left_out`.  `seen` holds the
 * points of earlier calls. */
static guint first_alike(GHashTable *seen, const Samples *samples, guint point, guint64 left_out)
{
    g_autoptr(GString) values = g_string_new("");
    for (guint k = 0; k < samples->keys->len; k++)
        g_string_append_printf(values, "%d ", left_out & bit_of(k) ? -1 : (int)sweep_key(samples, k)->places[point]);

    gpointer first;
    if (g_hash_table_lookup_extended(seen, values->str, NULL, &first))
        return GPOINTER_TO_UINT(first);

    g_hash_table_insert(seen, g_strdup(values->str), GUINT_TO_POINTER(point));
    return point;
}

typedef enum { KEY_IS_ABSENT, KEY_IS_CONDITIONAL, KEY_ALWAYS_APPLIES } Presence;

static Presence presence_in(const Ini *settings, const char *path)
{
    const char *dot = path_key_dot(path);
    if (!dot)
        return KEY_ALWAYS_APPLIES;

    g_autofree char *title = sweep_section_title(path, dot);

    const Section *section = settings_section(settings, title);
    if (!section || !section_entry(section, dot + 1))
        return KEY_IS_ABSENT;

    /* The conditions of a plug-in that is not loaded are unknown. */
    const Param *param = section_param(section, dot + 1);
    bool is_conditional = !param || key_condition(param, 0) || key_is(param, KEY_MATTERS_IF);
    return is_conditional ? KEY_IS_CONDITIONAL : KEY_ALWAYS_APPLIES;
}

static Presence presence_of_any(const Ini *settings, const SweepKey *key)
{
    Presence strongest = KEY_IS_ABSENT;
    for (guint i = 0; i < key->paths->len; i++) {
        Presence presence = presence_in(settings, key->paths->pdata[i]);
        strongest = MAX(strongest, presence);
    }
    return strongest;
}

/* Sets the bit of a key in the rows of a variant that ignore it.  Returns the number of these rows. */
static guint mark_ignoring_rows(RowScope *rows, const Samples *samples, guint variant, guint key)
{
    guint points = samples->points->len;
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autofree guint *first = g_new0(guint, points);
    g_autofree guint *alike = g_new0(guint, points);
    g_autofree bool *differs = g_new0(bool, points);
    for (guint p = 0; p < points; p++) {
        first[p] = first_alike(seen, samples, p, bit_of(key));
        alike[first[p]]++;
        differs[first[p]] = differs[first[p]] || !have_equal_runs(samples, (RowId){ variant, p }, first[p]);
    }

    guint count = 0;
    for (guint p = 0; p < points; p++) {
        Presence presence = presence_of_any(settings_of(samples, (RowId){ variant, p }), sweep_key(samples, key));
        bool has_no_effect = presence == KEY_IS_CONDITIONAL && alike[first[p]] > 1;
        if (!differs[first[p]] && (presence == KEY_IS_ABSENT || has_no_effect)) {
            rows[p].ignored |= bit_of(key);
            count++;
        }
    }
    return count;
}

static void find_originals(RowScope *rows, const Samples *samples, guint variant)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < samples->points->len; i++) {
        guint point = samples->order[i];
        guint first = rows[point].ignored ? first_alike(seen, samples, point, rows[point].ignored) : point;
        rows[point].original = have_equal_runs(samples, (RowId){ variant, point }, first) ? first : point;
    }
}

static RowScope *scopes_read(const Samples *samples)
{
    gsize points = samples->points->len, count = samples->variants->len * points;
    RowScope *rows = owner_alloc(samples->owner, RowScope, count);

    for (guint k = 0; k < samples->keys->len; k++) {
        gsize ignoring = 0;
        for (guint v = 0; v < samples->variants->len; v++)
            ignoring += mark_ignoring_rows(rows + v * points, samples, v, k);
        for (gsize i = 0; ignoring == count && i < count; i++)
            rows[i].ignored &= ~bit_of(k);
    }

    for (guint v = 0; v < samples->variants->len; v++)
        find_originals(rows + v * points, samples, v);
    return rows;
}

static const RowScope *scope_of(const Samples *samples, RowId row)
{
    g_assert(row.variant < samples->variants->len && row.point < samples->points->len);
    if (!samples->scopes)
        ((Samples *)samples)->scopes = scopes_read(samples);
    return &samples->scopes[row_index(samples, row)];
}

bool sweep_concerns_row(const Samples *samples, RowId row, guint key)
{
    return !(scope_of(samples, row)->ignored & bit_of(key));
}

bool sweep_concerns_variant(const Samples *samples, guint variant, guint key)
{
    for (guint p = 0; p < samples->points->len; p++)
        if (sweep_concerns_row(samples, (RowId){ variant, p }, key))
            return true;
    return false;
}

guint sweep_original(const Samples *samples, RowId row)
{
    return scope_of(samples, row)->original;
}
