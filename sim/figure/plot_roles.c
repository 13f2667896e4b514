/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_roles.h"
#include "core/compare.h"
#include "core/each.h"
#include "core/strv.h"
#include "failure/targets.h"
#include "report/stored/sweep_domains.h"
#include "report/stored/sweep_scope.h"
#include "scenario/quantity.h"

#include <string.h>

enum { FEWEST_SETS = 5 }; /* with less room than for these, variants are left out instead */
enum { MOST_WIDTHS = 3 }; /* a reader tells so many widths of lines apart */

/* ROLE_FOLLOWS: the key is zipped with keys that have a role; or the metric with the variant. */
typedef enum { ROLE_FREE, ROLE_X, ROLE_CURVES, ROLE_PANELS, ROLE_FIXED, ROLE_FOLLOWS } Role;

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    const RoleRules *rules;
    GArray *variants, *points; /* the indices of those that are shown (guint) */
    Role of_variants, *of_keys;
    PlotRoles *roles;
    Role of_sets, of_metrics;
    GPtrArray *sets;     /* suffixes of the sets that are shown; only "" if sets have no role */
    char **metric_names; /* NULL unless there are several metrics */
} RoleAssignment;

static guint index_at(const GArray *indices, guint i)
{
    return g_array_index(indices, guint, i);
}

/* The index of the value that a swept key has at the i-th of the remaining sweep points. */
static guint place_of(const RoleAssignment *assignment, guint key, guint i)
{
    return sweep_key(assignment->samples, key)->places[index_at(assignment->points, i)];
}

static bool has_key_with(const RoleAssignment *assignment, Role role)
{
    for (guint k = 0; k < assignment->samples->keys->len; k++)
        if (assignment->of_keys[k] == role)
            return true;
    return false;
}

static bool has_curves(const RoleAssignment *assignment)
{
    return assignment->of_variants == ROLE_CURVES || assignment->of_sets == ROLE_CURVES ||
           assignment->of_metrics == ROLE_CURVES || has_key_with(assignment, ROLE_CURVES);
}

/* ---- the roles ---- */

/* Keeps only the points at which the key has its value number `place`. */
static void fix_key(RoleAssignment *assignment, guint key, guint place)
{
    guint kept = 0;
    for (guint i = 0; i < assignment->points->len; i++)
        if (place_of(assignment, key, i) == place)
            g_array_index(assignment->points, guint, kept++) = index_at(assignment->points, i);
    g_array_set_size(assignment->points, kept);
    assignment->of_keys[key] = ROLE_FIXED;
}

static bool assign_sets(RoleAssignment *assignment, Role role)
{
    g_autoptr(GPtrArray) sets = plot_sets_of(assignment->samples);
    if (!sets->len)
        return query_fail(assignment->samples, SIM_ERROR_UNKNOWN, "the results have no sets of nodes");
    for (char **metric = assignment->roles->metrics; *metric; metric++)
        if (!plot_has_sets(assignment->samples, *metric))
            return query_fail(assignment->samples, SIM_ERROR_RESULT,
                              "the results do not have '%s' for each set of nodes; "
                              "use another metric, or remove 'sets'",
                              *metric);

    plot_omit_empty_sets(assignment->samples, assignment->ask, assignment->rules->metric, sets);

    /* All variants must still have room. */
    const RoleRules *rules = assignment->rules;
    guint room = MIN(role == ROLE_CURVES ? rules->most_curves : rules->most_panels,
                     rules->most_parts / MAX(assignment->variants->len, 1));
    assignment->roles->thinned = plot_keep_worst_sets(assignment->samples, assignment->ask, rules->metric, sets,
                                                      MAX(room, FEWEST_SETS) - rules->all_nodes);

    g_ptr_array_set_size(assignment->sets, rules->all_nodes);
    g_ptr_array_extend(assignment->sets, sets, NULL, NULL);
    assignment->of_sets = role;
    return true;
}

/* Applies the value `name` of the [plot] key `curves` or `panels`: "sets", "variant", a swept key, or NULL. */
static bool assign_named(RoleAssignment *assignment, const char *name, Role role)
{
    if (g_strcmp0(name, "sets") == 0)
        return assign_sets(assignment, assignment->rules->no_curves ? ROLE_PANELS : role);
    if (!name || (role == ROLE_CURVES && assignment->rules->no_curves))
        return true;

    int key = sweep_find(assignment->samples, name);
    if (strcmp(name, "variant") == 0)
        assignment->of_variants = role;
    else if (key < 0)
        return query_fail(assignment->samples, SIM_ERROR_UNKNOWN, "%s: the results have no swept key '%s'",
                          role == ROLE_CURVES ? "curves" : "panels", name);
    else if (assignment->of_keys[key] == ROLE_FREE)
        assignment->of_keys[key] = role;
    return true;
}

/* Gives the roles that the scenario names. */
static bool assign_requested(RoleAssignment *assignment)
{
    Samples *samples = assignment->samples;
    const PlotAsk *ask = assignment->ask;
    for (guint i = 0; i < assignment->rules->x_count; i++)
        assignment->of_keys[assignment->rules->x[i]] = ROLE_X;
    if (!assign_named(assignment, ask->curves, ROLE_CURVES) || !assign_named(assignment, ask->panels, ROLE_PANELS))
        return false;

    g_autofree bool *busy = g_new(bool, samples->keys->len + 1);
    g_autofree int *place = g_new0(int, samples->keys->len + 1);
    for (guint k = 0; k < samples->keys->len; k++)
        busy[k] = assignment->of_keys[k] != ROLE_FREE;
    if (!plot_at_read(samples, ask->at, busy, place))
        return false;

    for (guint k = 0; k < samples->keys->len; k++) {
        if (place[k] < 0)
            continue;
        if (assignment->of_keys[k] != ROLE_X)
            fix_key(assignment, k, (guint)place[k]);
        else if (!assignment->roles->ignored)
            assignment->roles->ignored = g_intern_string(sweep_key(samples, k)->values[place[k]].mark);
    }
    return assignment->points->len ||
           query_fail(samples, SIM_ERROR_UNKNOWN, "at: the sweep has no point '%s'", ask->at);
}

static bool is_constant(const RoleAssignment *assignment, guint key)
{
    for (guint i = 1; i < assignment->points->len; i++)
        if (place_of(assignment, key, i) != place_of(assignment, key, 0))
            return false;
    return true;
}

/* True if the keys with certain roles determine the value of a key.  `roles` has a bit for each Role. */
static bool follows_roles(const RoleAssignment *assignment, guint key, guint roles)
{
    g_autofree bool *has_role = g_new(bool, assignment->samples->keys->len);
    for (guint k = 0; k < assignment->samples->keys->len; k++)
        has_role[k] = roles & 1U << assignment->of_keys[k];
    return sweep_follows(assignment->samples, key, has_role);
}

/* A default figure of latencies would say little about a point at which every variant is overloaded. */
static bool has_value_at(const RoleAssignment *assignment, guint point)
{
    const char *metric = assignment->rules->metric ? assignment->rules->metric : assignment->roles->metrics[0];
    bool avoids_overload = assignment->ask->point && metric && metric_is_delivery_latency(measure_find(metric));
    for (guint v = 0; metric && v < assignment->variants->len; v++) {
        guint variant = index_at(assignment->variants, v);
        if (samples_named(assignment->samples, (RowId){ variant, point }, metric).count &&
            !(avoids_overload && marks_of_row(assignment->samples, (RowId){ variant, point }) & 1U << MARK_OVERLOADED))
            return true;
    }
    return false;
}

/* Returns the points (guint) at which the figure has something to show; all points if there is none. */
static GArray *points_with_values(const RoleAssignment *assignment)
{
    GArray *points = g_array_new(FALSE, FALSE, sizeof(guint));
    FOR_ITEMS (const guint, point, assignment->points)
        if (has_value_at(assignment, *point))
            g_array_append_val(points, *point);
    return points->len ? points : g_array_append_vals(points, assignment->points->data, assignment->points->len);
}

/* Fixes the keys without a role at the requested point, or else where the variants differ most. */
static void fix_free_keys(RoleAssignment *assignment)
{
    g_autoptr(GArray) candidates = points_with_values(assignment);
    guint point = plot_telling_point(assignment->samples, candidates, assignment->variants);
    for (guint i = 0; i < candidates->len; i++)
        if (index_at(candidates, i) + 1 == assignment->ask->point)
            point = index_at(candidates, i);

    for (guint k = 0; k < assignment->samples->keys->len; k++)
        if (assignment->of_keys[k] == ROLE_FREE)
            fix_key(assignment, k, sweep_key(assignment->samples, k)->places[point]);
}

/* If several keys give too many curves, only the first varies; the others keep their values of the worst point. */
static void vary_one_key(RoleAssignment *assignment)
{
    if (!assignment->rules->most_settings || assignment->points->len <= assignment->rules->most_settings)
        return;

    const Samples *samples = assignment->samples;
    guint worst = plot_worst_point(assignment->samples, assignment->points, index_at(assignment->variants, 0));
    int varied = -1;
    for (guint k = 0; k < samples->keys->len; k++) {
        if (assignment->of_keys[k] != ROLE_CURVES)
            continue;

        if (varied < 0)
            varied = (int)k;
        else if (!sweep_together(samples, (guint)varied, k))
            fix_key(assignment, k, sweep_key(samples, k)->places[worst]);
    }
}

/* Returns the index in PlotRoles.x_keys of the key that concerns a variant; -1 if none does. */
static int x_of_variant(const RoleAssignment *assignment, guint variant)
{
    const GArray *keys = assignment->roles->x_keys;
    for (guint i = 0; i < keys->len; i++)
        if (sweep_concerns_variant(assignment->samples, variant, index_at(keys, i)))
            return (int)i;
    return -1;
}

/* True if the key concerns some of the variants, but none that has an axis already. */
static bool is_own_key(const RoleAssignment *assignment, guint key)
{
    bool concerns_any = false;
    FOR_ITEMS (const guint, variant, assignment->variants) {
        if (!sweep_concerns_variant(assignment->samples, *variant, key))
            continue;
        if (x_of_variant(assignment, *variant) >= 0)
            return false;
        concerns_any = true;
    }
    return concerns_any;
}

static void assign_axes(RoleAssignment *assignment)
{
    const RoleRules *rules = assignment->rules;
    if (!rules->x_count)
        return;

    g_array_append_val(assignment->roles->x_keys, rules->x[0]);
    for (guint k = 0; rules->own_keys && k < assignment->samples->keys->len; k++) {
        bool suits = plot_key_is_names(sweep_key(assignment->samples, k)) == rules->x_names_rows;
        if (suits && assignment->of_keys[k] == ROLE_FREE && !is_constant(assignment, k) && is_own_key(assignment, k)) {
            assignment->of_keys[k] = ROLE_X;
            g_array_append_val(assignment->roles->x_keys, k);
        }
    }
}

/* Returns the index of the only metric of the figure that a variant has; -1 if it has none or several. */
static int only_metric_of(const RoleAssignment *assignment, guint variant)
{
    int found = -1;
    for (int m = 0; assignment->roles->metrics[m]; m++) {
        bool has_value = false;
        for (guint p = 0; !has_value && p < assignment->samples->points->len; p++)
            has_value =
                samples_named(assignment->samples, (RowId){ variant, p }, assignment->roles->metrics[m]).count > 0;

        if (has_value && found >= 0)
            return -1;
        if (has_value)
            found = m;
    }
    return found;
}

/* If each variant has only one of the metrics, as with calls and messages, its name stands for that metric. */
static void let_metrics_follow_variants(RoleAssignment *assignment)
{
    PlotRoles *roles = assignment->roles;
    g_autoptr(GHashTable) used = g_hash_table_new(NULL, NULL);
    g_autoptr(GString) listed = g_string_new("");
    for (guint v = 0; v < assignment->variants->len; v++) {
        guint variant = index_at(assignment->variants, v);
        int metric = only_metric_of(assignment, variant);
        if (metric < 0)
            return;

        g_hash_table_add(used, roles->metrics[metric]);
        g_string_append_printf(listed, "%s%s: %s", v ? "; " : "", samples_label(assignment->samples, variant),
                               assignment->metric_names[metric]);
    }
    if (g_hash_table_size(used) < g_strv_length(roles->metrics))
        return;

    assignment->of_metrics = ROLE_FOLLOWS;
    roles->listed = g_intern_string(listed->str);
}

static void assign_defaults(RoleAssignment *assignment)
{
    const RoleRules *rules = assignment->rules;
    if (assignment->metric_names)
        let_metrics_follow_variants(assignment);
    if (assignment->metric_names && assignment->of_metrics == ROLE_FREE)
        assignment->of_metrics = rules->no_curves || has_curves(assignment) ? ROLE_PANELS : ROLE_CURVES;
    if (assignment->of_variants == ROLE_FREE && assignment->variants->len > 1)
        assignment->of_variants = rules->no_curves || has_curves(assignment) ? ROLE_PANELS : ROLE_CURVES;

    bool curves_free = !rules->no_curves && !rules->fix_others && !has_curves(assignment);
    if (!rules->all)
        plot_keep_recorded(assignment->samples, assignment->points, rules->table);
    for (guint k = 0; k < assignment->samples->keys->len; k++) {
        if (assignment->of_keys[k] != ROLE_FREE)
            continue;
        if (is_constant(assignment, k))
            assignment->of_keys[k] = ROLE_FIXED;
        else if (!rules->all && curves_free)
            assignment->of_keys[k] = ROLE_CURVES;
        else if (follows_roles(assignment, k, ~(1U << ROLE_FREE)))
            assignment->of_keys[k] = ROLE_FOLLOWS;
        else if (rules->all)
            assignment->of_keys[k] = curves_free && !has_curves(assignment) ? ROLE_CURVES : ROLE_PANELS;
        else if (!rules->table && sweep_key(assignment->samples, k) == sweep_cases(assignment->samples))
            assignment->of_keys[k] = ROLE_PANELS; /* a picture of single runs has room for only one case */
    }

    if (!rules->all && curves_free)
        vary_one_key(assignment);
    if (has_key_with(assignment, ROLE_FREE))
        fix_free_keys(assignment);

    Role of_rows = has_curves(assignment) ? ROLE_PANELS : ROLE_CURVES;
    for (guint i = 0; rules->x_names_rows && i < assignment->roles->x_keys->len; i++)
        assignment->of_keys[index_at(assignment->roles->x_keys, i)] = of_rows;
}

typedef struct {
    const SweepKey *key;
    const double *harm;
} WorstFirstOrder;

static int by_harm(gconstpointer a, gconstpointer b, gpointer data)
{
    const WorstFirstOrder *of = data;
    double x = of->harm[of->key->places[*(const guint *)a]], y = of->harm[of->key->places[*(const guint *)b]];
    return (x < y) - (x > y);
}

static void sort_worst_first(const RoleAssignment *assignment, const char *metric)
{
    const SweepKey *key = sweep_key(assignment->samples, assignment->rules->x[0]);
    g_autofree double *harm = g_new0(double, key->count);
    FOR_ITEMS (const guint, variant, assignment->variants)
        FOR_ITEMS (const guint, point, assignment->points) {
            double value = samples_value(assignment->samples, (RowId){ *variant, *point }, metric);
            harm[key->places[*point]] += measure_better(metric) == BETTER_HIGHER ? -value : value;
        }

    g_array_sort_with_data(assignment->points, by_harm, &(WorstFirstOrder){ key, harm });
}

/* ---- names ---- */

static void add_part(GString *text, const char *between, const char *first, const char *second)
{
    if (*first)
        g_string_append_printf(text, "%s%s%s", text->len ? between : "", first, second);
}

static const char *heading_of(const SweepKey *key)
{
    bool has_own_heading = key->has_namesake || !g_str_equal(key->heading, key->name);
    return plot_key_lists_targets(key) && !has_own_heading ? failure_target_heading(key->name) : key->heading;
}

/* True if the figure shows a row once, and leaves out those that repeat it.  A difference also depends on its baseline,
 * and a heat map needs all its fields. */
static bool merges_rows(const RoleAssignment *assignment)
{
    return !assignment->rules->without_first && assignment->rules->x_count < 2;
}

/* True if the cell stands for all values of a key.  Panels of curves repeat it instead, for comparison. */
static bool ignores_key(const RoleAssignment *assignment, const PlotCell *cell, guint key)
{
    Role role = assignment->of_keys[key];
    bool names_it = role == ROLE_CURVES || (role == ROLE_PANELS && assignment->rules->x_names_rows);
    return names_it && merges_rows(assignment) && !sweep_concerns_row(assignment->samples, cell->row, key);
}

/* Returns the key that names a cell in place of `key`: the zipped `kind` of its section, if this kind lacks the key. */
static guint naming_key(const RoleAssignment *assignment, const PlotCell *cell, guint key)
{
    const Samples *samples = assignment->samples;
    const SweepKey *swept = sweep_key(samples, key);
    if (!swept->zipped || sweep_concerns_row(samples, cell->row, key))
        return key;

    int kind = sweep_find_sibling(samples, swept, "kind");
    return kind >= 0 && assignment->of_keys[kind] == ROLE_FOLLOWS ? (guint)kind : key;
}

/* Returns the role whose words give the values of a key.  A following kind of failure stands beside a key that names
 * curves or panels if some kinds lack that key, as in "crash, 8 nodes" and "link-cut". */
static Role role_in_words(const RoleAssignment *assignment, guint key)
{
    const Samples *samples = assignment->samples;
    for (guint k = 0; assignment->of_keys[key] == ROLE_FOLLOWS && k < samples->keys->len; k++) {
        Role role = assignment->of_keys[k];
        if ((role != ROLE_CURVES && role != ROLE_PANELS) ||
            sweep_find_sibling(samples, sweep_key(samples, k), "kind") != (int)key)
            continue;

        for (guint i = 0; i < assignment->points->len; i++)
            if (sweep_value_is_filler(samples, index_at(assignment->points, i), k))
                return follows_roles(assignment, key, 1U << role) ? role : ROLE_FOLLOWS;
    }
    return assignment->of_keys[key];
}

/* True for a key `domains` whose values the figure gives with those of `count`, as in "1 rack". */
static bool is_told_by_count(const RoleAssignment *assignment, guint key)
{
    int count = domains_named_by(assignment->samples, sweep_key(assignment->samples, key));
    Role role = assignment->of_keys[key];
    return count >= 0 && (role == ROLE_FOLLOWS || role == assignment->of_keys[count]);
}

/* True if the words of a cell name a kind of failure that lacks this key. */
static bool is_lacked_by_named_kind(const RoleAssignment *assignment, const PlotCell *cell, guint key)
{
    const Samples *samples = assignment->samples;
    if (!sweep_value_is_filler(samples, cell->row.point, key))
        return false;

    int kind = sweep_find_sibling(samples, sweep_key(samples, key), "kind");
    return role_in_words(assignment, (guint)kind) == assignment->of_keys[key];
}

/* Describes all that has this role in a cell, such as "tree, nodes: 100"; without `with_keys`, "tree, 100".  Free it. */
static char *words_of(const RoleAssignment *assignment, Role role, const PlotCell *cell, bool with_keys)
{
    const Samples *samples = assignment->samples;
    GString *text = g_string_new("");
    if (assignment->of_variants == role)
        g_string_append(text, samples_label(samples, cell->row.variant));

    bool has_value = false;
    for (guint k = 0; k < samples->keys->len; k++)
        has_value |= assignment->of_keys[k] == role && !ignores_key(assignment, cell, k);

    for (guint k = 0; k < samples->keys->len; k++) {
        bool is_ignored = ignores_key(assignment, cell, k);
        if (role_in_words(assignment, k) != role || (is_ignored && has_value && role == ROLE_PANELS))
            continue;
        if (is_told_by_count(assignment, k) || is_lacked_by_named_kind(assignment, cell, k))
            continue;

        guint named = naming_key(assignment, cell, k);
        const char *value = is_ignored && named == k ? SWEEP_ANY_VALUE
                                                     : plot_value_name(sweep_key(samples, named),
                                                                       sweep_value(samples, cell->row.point, named));
        if (with_keys)
            add_part(text, ", ", heading_of(sweep_key(samples, named)), ": ");
        g_string_append_printf(text, "%s%s", !with_keys && text->len ? ", " : "", value);
    }

    if (assignment->of_sets == role) {
        g_autofree char *name = *cell->set ? g_strdup(strchr(cell->set, '.') + 1) : g_strdup("all nodes]");
        name[strlen(name) - 1] = '\0';
        add_part(text, ", ", name, "");
    }
    if (assignment->of_metrics == role)
        add_part(text, ", ", assignment->metric_names[cell->y], "");
    return g_string_free(text, FALSE);
}

/* Adds the values of a key that changes together with others, such as "neighbors (4, 6, 8)". */
static void add_follower(const RoleAssignment *assignment, guint key, GString *text)
{
    enum { MOST = 6 };
    const Samples *samples = assignment->samples;
    g_autofree bool *zipped = g_new(bool, samples->keys->len);
    for (guint k = 0; k < samples->keys->len; k++)
        zipped[k] = sweep_key(samples, k)->zipped;

    g_autofree guint *settings = sweep_first_alike(samples, zipped);
    g_autofree bool *is_listed = g_new0(bool, samples->points->len);
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (guint i = 0; i < assignment->points->len; i++) {
        guint point = settings[index_at(assignment->points, i)];
        bool is_filler = sweep_value_is_filler(samples, point, key);
        if (!is_listed[point])
            g_ptr_array_add(values, is_filler ? SWEEP_NO_VALUE : sweep_value(samples, point, key)->mark);
        is_listed[point] = true;
    }

    const char *separator = values->len <= MOST ? ", " : " to ";
    g_string_append_printf(text, "%s%s (", text->len ? " and " : "", heading_of(sweep_key(samples, key)));
    for (guint i = 0; i < values->len; i++)
        if (values->len <= MOST || !i || i + 1 == values->len)
            g_string_append_printf(text, "%s%s", i ? separator : "", (const char *)values->pdata[i]);
    g_string_append_c(text, ')');
}

/* Names the key that others follow, with its values if they label points and no axis.  Free the text. */
static char *leading_key(const RoleAssignment *assignment)
{
    const Samples *samples = assignment->samples;
    guint k = 0;
    while (k + 1 < samples->keys->len && (assignment->of_keys[k] >= ROLE_FIXED || !sweep_key(samples, k)->zipped))
        k++;
    if (assignment->of_keys[k] != ROLE_X || assignment->ask->make != plot_tradeoff)
        return g_strdup(heading_of(sweep_key(samples, k)));

    GString *text = g_string_new("");
    add_follower(assignment, k, text);
    return g_string_free(text, FALSE);
}

/* True if the figure shows another key that has the same share at each point. */
static bool repeats_shown_key(const RoleAssignment *assignment, guint key)
{
    const Samples *samples = assignment->samples;
    for (guint other = 0; other < samples->keys->len; other++) {
        bool same = assignment->of_keys[other] != ROLE_FOLLOWS;
        for (guint i = 0; same && i < assignment->points->len; i++) {
            guint point = index_at(assignment->points, i);
            same = strcmp(sweep_value(samples, point, key)->mark, sweep_value(samples, point, other)->mark) == 0;
        }
        if (same && strcmp(sweep_key(samples, key)->unit, "%") == 0)
            return true;
    }
    return false;
}

/* A key that names the rows takes the place of an axis, so it gets the title of one. */
static const char *curves_heading(const RoleAssignment *assignment, guint index)
{
    const RoleRules *rules = assignment->rules;
    const SweepKey *key = sweep_key(assignment->samples, index);
    bool is_axis = (rules->x_names_rows && rules->x[0] == index) || rules->without_first;
    return is_axis && !plot_key_lists_targets(key) ? key->title : heading_of(key);
}

/* True if the figure compares the members of a node set, but its values cover all nodes. */
static bool seems_of_set(const RoleAssignment *assignment)
{
    const PlotAsk *ask = assignment->ask;
    for (guint k = 0; k < assignment->samples->keys->len && !assignment->roles->has_sets; k++) {
        const char *set = plot_set_of_key(sweep_key(assignment->samples, k));
        if (set && assignment->of_keys[k] != ROLE_FIXED && !strstr(ask->x, set) && !strstr(ask->y, set))
            return !assignment->rules->no_curves;
    }
    return false;
}

static void describe(RoleAssignment *assignment)
{
    const Samples *samples = assignment->samples;
    PlotRoles *roles = assignment->roles;
    roles->curves_are_keys = has_key_with(assignment, ROLE_CURVES);
    roles->has_sets = assignment->of_sets != ROLE_FREE;
    roles->panels_are_variants = assignment->of_variants == ROLE_PANELS;

    if (assignment->of_variants == ROLE_FREE) { /* a single variant: name it where there is room */
        bool named = strcmp(samples_label(samples, index_at(assignment->variants, 0)), "default") != 0;
        if (named && !has_curves(assignment) && !assignment->rules->no_curves)
            assignment->of_variants = ROLE_CURVES;
        else if (named && !assignment->rules->without_first)
            assignment->of_variants = ROLE_FIXED;
    }

    PlotCell first = { .row = { index_at(assignment->variants, 0), index_at(assignment->points, 0) }, .set = "" };
    g_autofree char *fixed = words_of(assignment, ROLE_FIXED, &first, true);
    g_autoptr(GString) followers = g_string_new("");
    g_autoptr(GString) where = g_string_new(fixed), by = g_string_new("");
    for (guint k = 0; k < samples->keys->len; k++) {
        if (role_in_words(assignment, k) == ROLE_CURVES && !is_told_by_count(assignment, k))
            add_part(by, ", ", curves_heading(assignment, k), "");
        if (role_in_words(assignment, k) == ROLE_FOLLOWS && !repeats_shown_key(assignment, k) &&
            !is_told_by_count(assignment, k))
            add_follower(assignment, k, followers);
    }
    if (followers->len) {
        g_autofree char *leader = leading_key(assignment);
        g_string_append_printf(where, "%s%s and %s vary together", where->len ? "; " : "", leader, followers->str);
    }

    if (seems_of_set(assignment))
        add_part(where, "; ", "values of all nodes", "");

    roles->names_variant = assignment->of_variants == ROLE_FIXED;
    roles->where = g_intern_string(where->str);
    roles->by = g_intern_string(by->str);
}

/* Returns the number of the curve or panel that shows the cell; adds its name if it is new. */
static guint number_of(const RoleAssignment *assignment, Role role, GHashTable *known, const PlotCell *cell)
{
    GPtrArray *names = role == ROLE_CURVES ? assignment->roles->names : assignment->roles->titles;
    g_autoptr(GString) identity = g_string_new(assignment->of_sets == role ? cell->set : "");
    g_string_append_printf(identity, " %u %u", assignment->of_variants == role ? cell->row.variant : 0,
                           assignment->of_metrics == role ? cell->y : 0);
    for (guint k = 0; k < assignment->samples->keys->len; k++)
        if (assignment->of_keys[k] == role && !ignores_key(assignment, cell, k))
            g_string_append_printf(identity, " %u:%u", k, sweep_key(assignment->samples, k)->places[cell->row.point]);

    const guint *found = g_hash_table_lookup(known, identity->str);
    if (found)
        return *found;

    g_hash_table_insert(known, g_strdup(identity->str), g_memdup2(&names->len, sizeof names->len));
    g_ptr_array_add(names, words_of(assignment, role, cell, role != ROLE_CURVES));
    return names->len - 1;
}

/* The index of the cell's value on its x axis; 0 if the figure has no such axis. */
static guint place_on_axis(const PlotRoles *roles, const PlotCell *cell)
{
    return roles->x_keys->len ? sweep_key(roles->samples, index_at(roles->x_keys, cell->x))->places[cell->row.point]
                              : 0;
}

/* Adds the cell on the axis of its variant, or else on all axes, unless `known` has the same runs at that place. */
static void add_cell(const RoleAssignment *assignment, GHashTable *known, PlotCell cell, int own_axis)
{
    PlotRoles *roles = assignment->roles;
    bool has_axis = roles->x_keys->len && !assignment->rules->x_names_rows;
    guint original = merges_rows(assignment) ? sweep_original(roles->samples, cell.row) : cell.row.point;

    for (cell.x = 0; cell.x < (has_axis ? roles->x_keys->len : 1); cell.x++) {
        if (has_axis && own_axis >= 0 && (guint)own_axis != cell.x)
            continue;

        char *identity = g_strdup_printf("%u %u %u %u %u %u %u %s", cell.row.variant, original, cell.curve, cell.panel,
                                         cell.y, cell.x, has_axis ? place_on_axis(roles, &cell) : 0, cell.set);
        if (g_hash_table_add(known, identity))
            g_array_append_val(roles->cells, cell);
    }
}

static void make_cells(const RoleAssignment *assignment)
{
    g_autoptr(GHashTable) curves = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GHashTable) panels = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GHashTable) cells = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    guint metric_count = MAX(g_strv_length(assignment->roles->metrics), 1);

    FOR_ITEMS (const guint, variant, assignment->variants) {
        int own_axis = x_of_variant(assignment, *variant);
        int own_metric = only_metric_of(assignment, *variant);
        FOR_ITEMS (const guint, point, assignment->points)
            for (guint i = 0; i < assignment->sets->len * metric_count; i++) {
                PlotCell cell = { .row = { *variant, *point },
                                  .y = i % metric_count,
                                  .set = assignment->sets->pdata[i / metric_count] };
                if (assignment->of_metrics == ROLE_FOLLOWS && cell.y != (guint)own_metric)
                    continue;
                if (plot_variant_lacks_set(assignment->samples, cell.row.variant, cell.set))
                    continue;

                cell.label = intern_taken(words_of(assignment, ROLE_CURVES, &cell, true));
                cell.curve = number_of(assignment, ROLE_CURVES, curves, &cell);
                cell.panel = number_of(assignment, ROLE_PANELS, panels, &cell);
                add_cell(assignment, cells, cell, own_axis);
            }
    }
}

/* Marks the curves whose cells all show the same runs.  The cells must be sorted. */
static void mark_references(PlotRoles *roles)
{
    for (guint first = 0, end = 0; first < roles->cells->len; first = end) {
        end = plot_curve_end(roles, first);
        const PlotCell *head = plot_cell(roles, first);
        guint original = sweep_original(roles->samples, head->row);

        bool is_constant = true;
        for (const PlotCell *cell = head; cell < head + (end - first); cell++)
            is_constant &= sweep_original(roles->samples, cell->row) == original;

        for (guint i = first; i < end; i++)
            g_array_index(roles->cells, PlotCell, i).is_reference = is_constant && end > first + 1;
    }
}

/* ---- limits ---- */

/* Keeps only the curves or panels whose numbers are in `kept`, which is sorted. */
static void keep(PlotRoles *roles, Role role, const guint *kept, guint count)
{
    GPtrArray **names = role == ROLE_CURVES ? &roles->names : &roles->titles;
    const GPtrArray *old = *names;
    g_autofree guint *now = g_new0(guint, old->len); /* the new number + 1; 0: left out */
    *names = owner_pointers_with(roles->owner, g_free);
    for (guint i = 0; i < count; i++) {
        g_ptr_array_add(*names, g_strdup(old->pdata[kept[i]]));
        now[kept[i]] = i + 1;
    }

    guint cells = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        PlotCell cell = *plot_cell(roles, i);
        guint *number = role == ROLE_CURVES ? &cell.curve : &cell.panel;
        if (!now[*number])
            continue;
        *number = now[*number] - 1;
        g_array_index(roles->cells, PlotCell, cells++) = cell;
    }
    g_array_set_size(roles->cells, cells);
}

/* The number of the curve with the worst result. */
static guint worst_curve(const RoleAssignment *assignment)
{
    Samples *samples = assignment->samples;
    guint variant = index_at(assignment->variants, 0);
    guint worst = sweep_original(samples, (RowId){ variant, plot_worst_point(samples, assignment->points, variant) });

    guint i = 0;
    while (sweep_original(samples, (RowId){ variant, plot_cell(assignment->roles, i)->row.point }) != worst)
        i++;
    return plot_cell(assignment->roles, i)->curve;
}

/* Of too many variants keeps the first ones.  Of too many settings keeps some from the whole sweep, with the worst. */
static void limit(const RoleAssignment *assignment, Role role, guint most)
{
    PlotRoles *roles = assignment->roles;
    guint count = role == ROLE_CURVES ? roles->names->len : roles->titles->len;
    bool settings = role == ROLE_CURVES && roles->curves_are_keys && !assignment->rules->worst_first;
    if (count <= most)
        return;

    g_autofree guint *kept = g_new(guint, most);
    guint worst = settings ? worst_curve(assignment) : 0;
    for (guint i = 0; i < most; i++) {
        kept[i] = settings && most > 1 ? i * (count - 1) / (most - 1) : i;
        if (i && kept[i - 1] < worst && worst < kept[i])
            kept[i] = worst;
    }
    keep(roles, role, kept, most);

    bool variants = assignment->of_variants == role && !has_key_with(assignment, role);
    const char *of_sets = roles->thinned;
    if (settings)
        roles->thinned = intern_taken(g_strdup_printf("%s%sThe figure shows %u of the %u settings.",
                                                      of_sets ? of_sets : "", of_sets ? " " : "", most, count));
    else
        g_string_append_printf(roles->omitted, "%sOnly the first %u of %u %s are shown.",
                               roles->omitted->len ? " " : "", most, count, variants ? "variants" : "settings");
}

static int by_place(gconstpointer a, gconstpointer b, gpointer data)
{
    const PlotCell *x = a, *y = b;
    int order = COMPARE(x->panel, y->panel) ?: COMPARE(x->curve, y->curve) ?: COMPARE(x->x, y->x);
    return order ?: (int)place_on_axis(data, x) - (int)place_on_axis(data, y);
}

/* True if several metrics are the same one for different sections, such as two consumers. */
static bool are_of_sections(char **names)
{
    const MetricName *first = measure_find(*names);
    for (char **metric = names; *metric; metric++)
        if (!strchr(*metric, '[') || measure_find(*metric) != first)
            return false;
    return first != NULL;
}

PlotRoles *plot_roles(Samples *samples, const PlotAsk *ask, const RoleRules *rules)
{
    g_autoptr(GArray) variants = plot_variants_of(samples, ask), points = g_array_new(FALSE, FALSE, sizeof(guint));
    if (!variants)
        return NULL;

    Owner *owner = owner_new();
    g_autoptr(PlotRoles) roles = owner_alloc(owner, PlotRoles, 1);
    *roles = (PlotRoles){ .samples = samples,
                          .cells = owner_array(owner, PlotCell),
                          .x_keys = owner_array(owner, guint),
                          .first = index_at(variants, 0),
                          .names = owner_pointers_with(owner, g_free),
                          .omitted = owner_string(owner, ""),
                          .titles = owner_pointers_with(owner, g_free),
                          .metrics = owner_take(owner, parse_list(rules->of_metrics ? ask->y : "")),
                          .owner = owner };

    if (rules->without_first && variants->len < 2) {
        query_fail(samples, SIM_ERROR_RESULT, "a difference needs two variants; this figure has one");
        return NULL;
    }
    if (rules->without_first)
        g_array_remove_index(variants, 0);
    g_array_append_vals(points, samples->order, samples->points->len);

    g_autofree Role *of_keys = g_new0(Role, samples->keys->len + 1);
    g_autoptr(GPtrArray) sets = g_ptr_array_new();
    g_ptr_array_add(sets, "");
    g_auto(GStrv) names =
        g_strv_length(roles->metrics) > 1 ? plot_metric_names(samples, ask, roles->metrics, &roles->subject) : NULL;
    if (names && !g_str_has_prefix(roles->subject, names[0]))
        roles->listed = intern_taken(g_strjoinv(", ", names));

    RoleAssignment assignment = { .samples = samples,
                                  .ask = ask,
                                  .rules = rules,
                                  .variants = variants,
                                  .points = points,
                                  .of_keys = of_keys,
                                  .roles = roles,
                                  .sets = sets,
                                  .metric_names = names };

    if (!assign_requested(&assignment))
        return NULL;
    assign_axes(&assignment);
    assign_defaults(&assignment);
    if (rules->worst_first)
        sort_worst_first(&assignment, rules->worst_first);

    describe(&assignment);
    make_cells(&assignment);
    limit(&assignment, ROLE_CURVES,
          roles->curves_are_keys && rules->most_settings ? rules->most_settings : rules->most_curves);
    limit(&assignment, ROLE_PANELS, MAX(MIN(rules->most_panels, rules->most_parts / roles->names->len), 1));
    g_array_sort_with_data(roles->cells, by_place, roles);
    if (rules->references)
        mark_references(roles);

    roles->curves_are_metrics =
        assignment.of_metrics == ROLE_CURVES && roles->names->len <= MOST_WIDTHS && !are_of_sections(roles->metrics);
    roles->curves_are_keys |=
        assignment.of_sets == ROLE_CURVES || (assignment.of_metrics == ROLE_CURVES && !roles->curves_are_metrics);
    return g_steal_pointer(&roles);
}

void plot_roles_free(PlotRoles *roles)
{
    g_free(roles->subject);
    owner_free(roles->owner);
}
