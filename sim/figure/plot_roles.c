/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_roles.h"

#include <string.h>

enum { MOST_WIDTHS = 3 }; /* a reader tells so many widths of lines apart */

/* ROLE_FOLLOWS: the key changes together with keys that have a role, as with `zip`. */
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
} Casting;

static guint index_at(const GArray *indices, guint i)
{
    return g_array_index(indices, guint, i);
}
static guint place_of(const Casting *casting, guint key, guint i)
{
    return sweep_key(casting->samples, key)->places[index_at(casting->points, i)];
}

static bool has_key_with(const Casting *casting, Role role)
{
    for (guint k = 0; k < casting->samples->keys->len; k++)
        if (casting->of_keys[k] == role)
            return true;
    return false;
}

static bool has_curves(const Casting *casting)
{
    return casting->of_variants == ROLE_CURVES || casting->of_sets == ROLE_CURVES ||
           casting->of_metrics == ROLE_CURVES || has_key_with(casting, ROLE_CURVES);
}

/* ---- the roles ---- */

/* Keeps only the points at which the key has its value number `place`. */
static void fix(Casting *casting, guint key, guint place)
{
    guint kept = 0;
    for (guint i = 0; i < casting->points->len; i++)
        if (place_of(casting, key, i) == place)
            g_array_index(casting->points, guint, kept++) = index_at(casting->points, i);
    g_array_set_size(casting->points, kept);
    casting->of_keys[key] = ROLE_FIXED;
}

static bool take_sets(Casting *casting, Role role)
{
    g_autoptr(GPtrArray) sets = plot_sets_of(casting->samples);
    if (!sets->len)
        return query_fail(casting->samples, SIM_ERROR_UNKNOWN, "the results have no sets of nodes");
    for (char **metric = casting->roles->metrics; *metric; metric++)
        if (!plot_has_sets(casting->samples, *metric))
            return query_fail(casting->samples, SIM_ERROR_RESULT,
                              "the results do not have '%s' for each set of nodes; "
                              "use another metric, or remove 'sets'",
                              *metric);
    g_ptr_array_set_size(casting->sets, casting->rules->all_nodes);
    g_ptr_array_extend(casting->sets, sets, NULL, NULL);
    casting->of_sets = role;
    return true;
}

static bool take_named(Casting *casting, const char *name, Role role)
{
    if (g_strcmp0(name, "sets") == 0)
        return take_sets(casting, casting->rules->no_curves ? ROLE_PANELS : role);
    if (!name || (role == ROLE_CURVES && casting->rules->no_curves))
        return true;
    int key = sweep_find(casting->samples, name);
    if (strcmp(name, "variant") == 0)
        casting->of_variants = role;
    else if (key < 0)
        return query_fail(casting->samples, SIM_ERROR_UNKNOWN, "%s: the results have no swept key '%s'",
                          role == ROLE_CURVES ? "curves" : "panels", name);
    else if (casting->of_keys[key] == ROLE_FREE)
        casting->of_keys[key] = role;
    return true;
}

/* Gives the roles that the scenario names. */
static bool take_asked(Casting *casting)
{
    Samples *samples = casting->samples;
    const PlotAsk *ask = casting->ask;
    for (guint i = 0; i < casting->rules->x_count; i++)
        casting->of_keys[casting->rules->x[i]] = ROLE_X;
    if (!take_named(casting, ask->curves, ROLE_CURVES) || !take_named(casting, ask->panels, ROLE_PANELS))
        return false;
    g_autofree bool *busy = g_new(bool, samples->keys->len + 1);
    g_autofree int *place = g_new0(int, samples->keys->len + 1);
    for (guint k = 0; k < samples->keys->len; k++)
        busy[k] = casting->of_keys[k] != ROLE_FREE;
    if (!plot_at_read(samples, ask->at, busy, place))
        return false;
    for (guint k = 0; k < samples->keys->len; k++) {
        if (place[k] < 0)
            continue;
        if (casting->of_keys[k] != ROLE_X)
            fix(casting, k, (guint)place[k]);
        else if (!casting->roles->ignored)
            casting->roles->ignored = g_strdup(sweep_key(samples, k)->values[place[k]].mark);
    }
    return casting->points->len || query_fail(samples, SIM_ERROR_UNKNOWN, "at: the sweep has no point '%s'", ask->at);
}

static bool is_constant(const Casting *casting, guint key)
{
    for (guint i = 1; i < casting->points->len; i++)
        if (place_of(casting, key, i) != place_of(casting, key, 0))
            return false;
    return true;
}

/* True if the values of the keys that have a role determine the sweep point. */
static bool is_determined(const Casting *casting)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < casting->points->len; i++) {
        GString *others = g_string_new("");
        for (guint k = 0; k < casting->samples->keys->len; k++)
            if (casting->of_keys[k] != ROLE_FREE)
                g_string_append_printf(others, "%u ", place_of(casting, k, i));
        if (!g_hash_table_add(seen, g_string_free(others, FALSE)))
            return false;
    }
    return true;
}

static bool has_value_at(const Casting *casting, guint point)
{
    const char *metric = casting->rules->metric ? casting->rules->metric : casting->roles->metrics[0];
    for (guint v = 0; metric && v < casting->variants->len; v++)
        if (samples_named(casting->samples, index_at(casting->variants, v), point, metric).count)
            return true;
    return false;
}

/* Returns the points (guint) at which the figure has something to show; all points if there is none. */
static GArray *points_with_values(const Casting *casting)
{
    GArray *points = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < casting->points->len; i++) {
        guint point = index_at(casting->points, i);
        if (has_value_at(casting, point))
            g_array_append_val(points, point);
    }
    return points->len ? points : g_array_append_vals(points, casting->points->data, casting->points->len);
}

/* Fixes the keys without a role at the requested point, or else where the variants differ most. */
static void fix_free_keys(Casting *casting)
{
    g_autoptr(GArray) candidates = points_with_values(casting);
    guint point = plot_telling_point(casting->samples, candidates, casting->variants);
    for (guint i = 0; i < candidates->len; i++)
        if (index_at(candidates, i) + 1 == casting->ask->point)
            point = index_at(candidates, i);

    for (guint k = 0; k < casting->samples->keys->len; k++)
        if (casting->of_keys[k] == ROLE_FREE)
            fix(casting, k, sweep_key(casting->samples, k)->places[point]);
}

/* If several keys give too many curves, only the first varies; the others keep their values of the worst point. */
static void vary_one_key(Casting *casting)
{
    if (!casting->rules->most_settings || casting->points->len <= casting->rules->most_settings)
        return;
    guint worst = plot_worst_point(casting->samples, casting->points, index_at(casting->variants, 0)), varied = 0;
    for (guint k = 0; k < casting->samples->keys->len; k++) {
        if (casting->of_keys[k] != ROLE_CURVES || !varied++)
            continue;
        guint place = sweep_key(casting->samples, k)->places[worst], same = 0;
        for (guint i = 0; i < casting->points->len; i++)
            same += place_of(casting, k, i) == place;
        if (same > 1)
            fix(casting, k, place); /* not a key that changes together with the first */
    }
}

static void take_defaults(Casting *casting)
{
    const RoleRules *rules = casting->rules;
    if (casting->metric_names)
        casting->of_metrics = rules->no_curves || has_curves(casting) ? ROLE_PANELS : ROLE_CURVES;
    if (casting->of_variants == ROLE_FREE && casting->variants->len > 1)
        casting->of_variants = rules->no_curves || has_curves(casting) ? ROLE_PANELS : ROLE_CURVES;
    bool open = !rules->no_curves && !rules->fix_others && !has_curves(casting);
    if (!rules->all)
        plot_keep_recorded(casting->samples, casting->points, rules->table);
    for (guint k = 0; k < casting->samples->keys->len; k++) {
        if (casting->of_keys[k] != ROLE_FREE)
            continue;
        if (is_constant(casting, k))
            casting->of_keys[k] = ROLE_FIXED;
        else if (!rules->all && open)
            casting->of_keys[k] = ROLE_CURVES;
        else if (is_determined(casting))
            casting->of_keys[k] = ROLE_FOLLOWS;
        else if (rules->all)
            casting->of_keys[k] = open && !has_curves(casting) ? ROLE_CURVES : ROLE_PANELS;
    }
    if (!rules->all && open)
        vary_one_key(casting);
    if (has_key_with(casting, ROLE_FREE))
        fix_free_keys(casting);
    if (rules->x_names_rows)
        casting->of_keys[rules->x[0]] = has_curves(casting) ? ROLE_PANELS : ROLE_CURVES;
}

typedef struct {
    const SweepKey *key;
    const double *harm;
} Harm;

static int by_harm(gconstpointer a, gconstpointer b, gpointer data)
{
    const Harm *of = data;
    double x = of->harm[of->key->places[*(const guint *)a]], y = of->harm[of->key->places[*(const guint *)b]];
    return (x < y) - (x > y);
}

static void sort_worst_first(const Casting *casting, const char *metric)
{
    const SweepKey *key = sweep_key(casting->samples, casting->rules->x[0]);
    const MetricName *known = measure_find(metric);
    g_autofree double *harm = g_new0(double, key->count);
    for (guint v = 0; v < casting->variants->len; v++)
        for (guint p = 0; p < casting->points->len; p++) {
            guint point = index_at(casting->points, p);
            double value = samples_value(casting->samples, index_at(casting->variants, v), point, metric);
            harm[key->places[point]] += known && known->better == BETTER_HIGHER ? -value : value;
        }
    g_array_sort_with_data(casting->points, by_harm, &(Harm){ key, harm });
}

/* ---- names ---- */

static void add_part(GString *text, const char *between, const char *first, const char *second)
{
    if (*first)
        g_string_append_printf(text, "%s%s%s", text->len ? between : "", first, second);
}

static const char *heading_of(const SweepKey *key)
{
    return !plot_key_is_nodes(key) ? key->heading : g_str_has_suffix(key->key, "nodes") ? "failed node" : "failed link";
}

/* Describes all that has this role in a cell, such as "tree, nodes: 100".  Free the text. */
static char *words_of(const Casting *casting, Role role, const PlotCell *cell)
{
    const Samples *samples = casting->samples;
    GString *text = g_string_new("");
    if (casting->of_variants == role)
        g_string_append(text, samples_label(samples, cell->variant));
    for (guint k = 0; k < samples->keys->len; k++) {
        if (casting->of_keys[k] != role)
            continue;
        const char *value = plot_value_name(sweep_key(samples, k), sweep_value(samples, cell->point, k));
        if (role != ROLE_CURVES)
            add_part(text, ", ", heading_of(sweep_key(samples, k)), ": ");
        g_string_append_printf(text, "%s%s", role == ROLE_CURVES && text->len ? ", " : "", value);
    }
    if (casting->of_sets == role) {
        g_autofree char *name = *cell->set ? g_strdup(strchr(cell->set, '.') + 1) : g_strdup("all nodes]");
        name[strlen(name) - 1] = '\0';
        add_part(text, ", ", name, "");
    }
    if (casting->of_metrics == role)
        add_part(text, ", ", casting->metric_names[cell->y], "");
    return g_string_free(text, FALSE);
}

/* Adds the values of a key that changes together with others, such as "neighbors: 4, 6, 8". */
static void add_follower(const Casting *casting, guint key, GString *text)
{
    enum { MOST = 6 };
    guint count = casting->points->len;
    g_string_append_printf(text, "%s%s ", text->len ? "; " : "", heading_of(sweep_key(casting->samples, key)));
    for (guint i = 0; i < count; i++) {
        const char *value = sweep_value(casting->samples, index_at(casting->points, i), key)->mark;
        if (count <= MOST || !i || i + 1 == count)
            g_string_append_printf(text, "%s%s", !i ? "" : count <= MOST ? ", " : " to ", value);
    }
}

static void describe(Casting *casting)
{
    const Samples *samples = casting->samples;
    PlotRoles *roles = casting->roles;
    roles->curves_are_keys = has_key_with(casting, ROLE_CURVES);
    roles->has_sets = casting->of_sets != ROLE_FREE;
    roles->panels_are_variants = casting->of_variants == ROLE_PANELS;
    if (casting->of_variants == ROLE_FREE) { /* a single variant: name it where there is room */
        bool named = strcmp(samples_label(samples, index_at(casting->variants, 0)), "default") != 0;
        if (named && !has_curves(casting) && !casting->rules->no_curves)
            casting->of_variants = ROLE_CURVES;
        else if (named && !casting->rules->without_first)
            casting->of_variants = ROLE_FIXED;
    }
    PlotCell first = { .variant = index_at(casting->variants, 0), .point = index_at(casting->points, 0), .set = "" };
    g_autofree char *fixed = words_of(casting, ROLE_FIXED, &first);
    g_autoptr(GString) followers = g_string_new("");
    GString *where = g_string_new(fixed), *by = g_string_new("");
    for (guint k = 0; k < samples->keys->len; k++) {
        const char *heading = heading_of(sweep_key(samples, k));
        if (casting->of_keys[k] == ROLE_CURVES)
            add_part(by, ", ", heading, "");
        if (casting->of_keys[k] == ROLE_FOLLOWS)
            add_follower(casting, k, followers);
    }
    if (followers->len)
        add_part(where, "; ", "also varied: ", followers->str);
    roles->where = g_string_free(where, FALSE);
    roles->by = g_string_free(by, FALSE);
}

/* Returns the number of the curve or panel that shows the cell; adds its name if it is new. */
static guint number_of(const Casting *casting, Role role, GHashTable *known, const PlotCell *cell)
{
    GPtrArray *names = role == ROLE_CURVES ? casting->roles->names : casting->roles->titles;
    char *words = words_of(casting, role, cell);
    /* Two variants or metrics may have the same label. */
    char *identity = g_strdup_printf("%u %u %s", casting->of_variants == role ? cell->variant : 0,
                                     casting->of_metrics == role ? cell->y : 0, words);
    const guint *found = g_hash_table_lookup(known, identity);
    if (found)
        return g_free(words), g_free(identity), *found;
    g_hash_table_insert(known, identity, g_memdup2(&names->len, sizeof names->len));
    g_ptr_array_add(names, words);
    return names->len - 1;
}

static void make_cells(const Casting *casting)
{
    g_autoptr(GHashTable) curves = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GHashTable) panels = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    guint metrics = MAX(g_strv_length(casting->roles->metrics), 1);
    for (guint v = 0; v < casting->variants->len; v++)
        for (guint p = 0; p < casting->points->len; p++)
            for (guint i = 0; i < casting->sets->len * metrics; i++) {
                PlotCell cell = { .variant = index_at(casting->variants, v),
                                  .point = index_at(casting->points, p),
                                  .y = i % metrics,
                                  .set = casting->sets->pdata[i / metrics] };
                cell.curve = number_of(casting, ROLE_CURVES, curves, &cell);
                cell.panel = number_of(casting, ROLE_PANELS, panels, &cell);
                g_array_append_val(casting->roles->cells, cell);
            }
}

/* ---- limits ---- */

/* Keeps only the curves or panels whose numbers are in `kept`, which is sorted. */
static void keep(PlotRoles *roles, Role role, const guint *kept, guint count)
{
    GPtrArray **names = role == ROLE_CURVES ? &roles->names : &roles->titles;
    g_autoptr(GPtrArray) old = *names;
    g_autofree guint *now = g_new0(guint, old->len); /* the new number + 1; 0: left out */
    *names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < count; i++)
        g_ptr_array_add(*names, g_strdup(old->pdata[kept[i]])), now[kept[i]] = i + 1;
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
static guint worst_curve(const Casting *casting)
{
    guint worst = plot_worst_point(casting->samples, casting->points, index_at(casting->variants, 0)), i = 0;
    while (plot_cell(casting->roles, i)->point != worst)
        i++;
    return plot_cell(casting->roles, i)->curve;
}

/* Of too many variants keeps the first ones.  Of too many settings keeps some from the whole sweep, with the worst. */
static void limit(const Casting *casting, Role role, guint most)
{
    PlotRoles *roles = casting->roles;
    guint count = role == ROLE_CURVES ? roles->names->len : roles->titles->len;
    bool settings = role == ROLE_CURVES && roles->curves_are_keys && !casting->rules->worst_first;
    if (count <= most)
        return;
    g_autofree guint *kept = g_new(guint, most);
    guint worst = settings ? worst_curve(casting) : 0;
    for (guint i = 0; i < most; i++) {
        kept[i] = settings && most > 1 ? i * (count - 1) / (most - 1) : i;
        if (i && kept[i - 1] < worst && worst < kept[i])
            kept[i] = worst;
    }
    keep(roles, role, kept, most);
    bool variants = casting->of_variants == role && !has_key_with(casting, role);
    if (settings)
        roles->thinned = g_strdup_printf("The figure shows %u of the %u settings.", most, count);
    else
        g_string_append_printf(roles->omitted, "%sOnly the first %u of %u %s are shown.",
                               roles->omitted->len ? " " : "", most, count, variants ? "variants" : "settings");
}

static int by_place(gconstpointer a, gconstpointer b, gpointer data)
{
    const PlotCell *x = a, *y = b;
    const SweepKey *key = data;
    if (x->panel != y->panel)
        return x->panel < y->panel ? -1 : 1;
    if (x->curve != y->curve)
        return x->curve < y->curve ? -1 : 1;
    return key ? (int)key->places[x->point] - (int)key->places[y->point] : 0;
}

PlotRoles *plot_roles(Samples *samples, const PlotAsk *ask, const RoleRules *rules)
{
    g_autoptr(GArray) variants = plot_variants_of(samples, ask), points = g_array_new(FALSE, FALSE, sizeof(guint));
    if (!variants)
        return NULL;
    g_autoptr(PlotRoles) roles = g_new(PlotRoles, 1);
    *roles = (PlotRoles){ .cells = g_array_new(FALSE, FALSE, sizeof(PlotCell)),
                          .first = index_at(variants, 0),
                          .names = g_ptr_array_new_with_free_func(g_free),
                          .omitted = g_string_new(""),
                          .titles = g_ptr_array_new_with_free_func(g_free),
                          .metrics = parse_list(rules->of_metrics ? ask->y : "") };
    if (rules->without_first && variants->len < 2)
        return query_fail(samples, SIM_ERROR_RESULT, "a difference needs two variants; this figure has one"), NULL;
    if (rules->without_first)
        g_array_remove_index(variants, 0);
    g_array_append_vals(points, samples->order, samples->points->len);
    g_autofree Role *of_keys = g_new0(Role, samples->keys->len + 1);
    g_autoptr(GPtrArray) sets = g_ptr_array_new();
    g_ptr_array_add(sets, "");
    g_auto(GStrv) names = g_strv_length(roles->metrics) > 1 ? plot_metric_names(roles->metrics, &roles->subject) : NULL;
    if (names && !g_str_has_prefix(roles->subject, names[0]))
        roles->listed = g_strjoinv(", ", names);
    Casting casting = { samples, ask,   rules,     variants,  points, ROLE_FREE,
                        of_keys, roles, ROLE_FREE, ROLE_FREE, sets,   names };
    if (!take_asked(&casting))
        return NULL;
    take_defaults(&casting);
    if (rules->worst_first)
        sort_worst_first(&casting, rules->worst_first);
    describe(&casting);
    make_cells(&casting);
    limit(&casting, ROLE_CURVES,
          roles->curves_are_keys && rules->most_settings ? rules->most_settings : rules->most_curves);
    limit(&casting, ROLE_PANELS, MAX(MIN(rules->most_panels, rules->most_parts / roles->names->len), 1));
    g_array_sort_with_data(roles->cells, by_place, rules->x_count ? samples->keys->pdata[rules->x[0]] : NULL);
    roles->curves_are_metrics = casting.of_metrics == ROLE_CURVES && roles->names->len <= MOST_WIDTHS;
    roles->curves_are_keys |=
        casting.of_sets == ROLE_CURVES || (casting.of_metrics == ROLE_CURVES && !roles->curves_are_metrics);
    return g_steal_pointer(&roles);
}

void plot_roles_free(PlotRoles *roles)
{
    g_array_unref(roles->cells);
    g_ptr_array_unref(roles->names);
    g_ptr_array_unref(roles->titles);
    g_string_free(roles->omitted, TRUE);
    g_strfreev(roles->metrics);
    g_free(roles->subject);
    g_free(roles->listed);
    g_free(roles->by);
    g_free(roles->where);
    g_free(roles->thinned);
    g_free(roles->ignored);
    g_free(roles);
}
