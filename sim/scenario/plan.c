/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/plan.h"

#include <string.h>

#include "core/file.h"
#include "scenario/inputs.h"
#include "scenario/make.h"
#include "scenario/point.h"

enum { MOST_SETTINGS = 100000 };

typedef struct {
    Plan *plan;
    Faults *faults;
    Text *text;
    Layers *layers;
    GPtrArray *settings;        /* array of Text *: the merged sections of each scenario of the plan */
} Reading;

/* True if this key of the sweep changes together with an earlier key (see `zip` in [sweep]).  Such a key adds no
 * combinations. */
static bool is_follower(const Plan *plan, uint32_t axis)
{
    bool zipped = false;
    for (uint32_t i = 0; i < axis; i++) zipped |= plan->axes[i].zipped;
    return zipped && plan->axes[axis].zipped;
}

/* Returns the number of points of the sweep.  If there are too many, reports an error and returns 0. */
static uint32_t grid_size(const Reading *reading)
{
    uint64_t size = 1, variants = reading->plan->variant_count;
    for (uint32_t i = 0; i < reading->plan->axis_count; i++) {
        if (is_follower(reading->plan, i)) continue;
        size *= g_strv_length(reading->plan->axes[i].values);
        if (size * variants <= MOST_SETTINGS) continue;
        faults_add(reading->faults, reading->plan->axes[i].line, "sweep", reading->plan->axes[i].key,
                   "more than %d combinations; use fewer values", MOST_SETTINGS);
        return 0;
    }
    return (uint32_t)size;
}

/* Sets the values of point number `index`; the last axis changes fastest. */
static void set_values(const Plan *plan, Point *point, uint32_t index)
{
    point->values = g_new0(char *, plan->axis_count + 1);
    for (uint32_t i = plan->axis_count; i-- > 0;) {
        if (is_follower(plan, i)) continue;
        uint32_t length = g_strv_length(plan->axes[i].values);
        point->values[i] = plan->axes[i].values[index % length];
        for (uint32_t k = i + 1; plan->axes[i].zipped && k < plan->axis_count; k++)
            if (plan->axes[k].zipped) point->values[k] = plan->axes[k].values[index % length];
        index /= length;
    }
}

/* Returns the description of a swept key, from the first variant that has this key; NULL if none has it. */
static const Param *axis_param(const Reading *reading, uint32_t axis)
{
    const Section *swept = reading->layers->swept->sections->pdata[axis];
    for (uint32_t v = 0; v < reading->plan->variant_count; v++) {
        const Text *setting = reading->settings->pdata[v * reading->plan->point_count];
        Vocabulary words = section_vocabulary(setting_section(setting, swept->type, swept->name));
        const Param *param = vocabulary_find(&words, g_array_index(swept->entries, Entry, 0).key);
        if (param) return param;
    }
    return NULL;
}

/* Reports two texts for the same value, such as "20 %" and "0.2".  They would give two points with equal results. */
static void refuse_equal_values(const Reading *reading, uint32_t axis, const Param *param)
{
    const Axis *a = &reading->plan->axes[axis];
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; a->values[i]; i++) {
        char *value = point_value(param, a->values[i]);
        const char *first = g_hash_table_lookup(seen, value);
        if (first)
            faults_add(reading->faults, a->line, "sweep", a->key, "'%s' and '%s' are the same value; remove one", first,
                       a->values[i]);
        g_hash_table_replace(seen, value, a->values[i]);
    }
}

/* Reports sweep points that occur twice.  They can occur because the keys listed in `zip` may repeat a value. */
static void refuse_equal_points(const Reading *reading, uint32_t axis)
{
    const Plan *plan = reading->plan;
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (uint32_t p = 0; p < plan->point_count; p++)
        if (!g_hash_table_add(seen, plan->points[p].json))
            faults_add(reading->faults, plan->axes[axis].line, "sweep", plan->axes[axis].key,
                       "the combination %s is repeated; remove one", plan->points[p].label);
}

static void describe_points(const Reading *reading)
{
    Plan *plan = reading->plan;
    g_autofree const Param **params = g_new0(const Param *, plan->axis_count + 1);
    for (uint32_t i = 0; i < plan->axis_count; i++) {
        params[i] = axis_param(reading, i);
        if (!plan->axes[i].zipped) refuse_equal_values(reading, i, params[i]);
    }
    for (uint32_t p = 0; p < plan->point_count; p++)
        point_describe(&plan->points[p], plan->axes, plan->axis_count, params);
    uint32_t follower = 0;
    while (follower < plan->axis_count && !is_follower(plan, follower)) follower++;
    if (follower < plan->axis_count) refuse_equal_points(reading, follower);
}

static void make_scenarios(Reading *reading)
{
    Plan *plan = reading->plan;
    g_autofree char *directory = g_path_get_dirname(plan->path);
    plan->parts = parts_new(reading->faults);
    uint32_t count = plan->variant_count * plan->point_count;
    plan->scenarios = g_new0(Scenario *, count + 1);
    for (uint32_t i = 0; i < count; i++) {
        const Point *point = &plan->points[i % plan->point_count];
        Text *setting = layers_merge(reading->layers, reading->text, i / plan->point_count, point->values,
                                     reading->faults);
        g_ptr_array_add(reading->settings, setting);
        plan->scenarios[i] = scenario_make(setting, plan->parts, reading->faults, directory);
        plan->stores_deliveries |= plan->scenarios[i]->record.deliveries != RECORD_NONE;
    }
}

static void read_requests(const Reading *reading)
{
    Plan *plan = reading->plan;
    for (guint i = 0; i < reading->text->sections->len; i++) {
        const Section *section = reading->text->sections->pdata[i];
        if (!section->name || !section->type) continue;
        if (section->type->model) g_ptr_array_add(plan->objects, g_strdup(section->name));
        if (strcmp(section->kind, "expect") == 0)
            g_ptr_array_add(plan->expects, expect_read(section, reading->text, plan, reading->faults));
        if (strcmp(section->kind, "plot") == 0) plot_check(section, plan, reading->faults);
    }
}

/* Adds the note of an overlay or network about its input file to the plan, unless the plan already has this note. */
static void take_note(Plan *plan, const char *(*notes)(const void *config), const void *config)
{
    const char *note = notes && config ? notes(config) : NULL;
    if (note && *note && !g_ptr_array_find_with_equal_func(plan->notes, note, g_str_equal, NULL))
        g_ptr_array_add(plan->notes, g_strdup(note));
}

static void take_settings(Plan *plan)
{
    const Settings *settings = &plan->scenarios[0]->settings;
    plan->title = g_strdup(settings->title ? settings->title : plan->stem);
    plan->seed = settings->seed;
    plan->replications = settings->replications;
    plan->first_replication = settings->first_replication;
    plan->replications_max = settings->replications_max;
    plan->precision = settings->precision;
    plan->precision_metric = g_strdup(settings->precision_metric);
}

/* Collects the notes about all input files.  All scenarios must be free of errors. */
static void take_notes(Plan *plan)
{
    for (uint32_t i = 0; plan->scenarios[i]; i++) {
        const Scenario *scenario = plan->scenarios[i];
        const Overlay *mesh = (const Overlay *)scenario->mesh.variant;
        take_note(plan, scenario_overlay(scenario)->notes, scenario->overlay.config);
        if (mesh) take_note(plan, mesh->notes, scenario->mesh.config);
        take_note(plan, scenario_network(scenario)->notes, scenario->latency.config);
    }
}

static void read_all(Reading *reading, const char *const *overrides)
{
    Plan *plan = reading->plan;
    base_check(reading->text, reading->faults);
    reading->layers = layers_read(reading->text, overrides, reading->faults);
    plan->variants = reading->layers->variants;
    plan->variant_count = g_strv_length(plan->variants);
    plan->axes = reading->layers->axes;
    plan->axis_count = reading->layers->swept->sections->len;
    read_requests(reading);
    plan->point_count = reading->layers->zip_mismatch ? 0 : grid_size(reading);
    if (!plan->point_count) return;
    plan->points = g_new0(Point, plan->point_count);
    for (uint32_t i = 0; i < plan->point_count; i++) set_values(plan, &plan->points[i], i);
    make_scenarios(reading);
    describe_points(reading);
    take_settings(plan);
    if (faults_count(reading->faults) == 0) take_notes(plan);
}

static Plan *plan_new(const char *path)
{
    Plan *plan = g_new0(Plan, 1);
    plan->path = g_canonicalize_filename(path, NULL);
    plan->stem = g_path_get_basename(plan->path);
    char *dot = strrchr(plan->stem, '.');
    if (dot && dot > plan->stem) *dot = '\0';
    plan->objects = g_ptr_array_new_with_free_func(g_free);
    plan->expects = g_ptr_array_new_with_free_func((GDestroyNotify)expect_free);
    plan->notes = g_ptr_array_new_with_free_func(g_free);
    return plan;
}

Plan *plan_read(const char *path, const char *const *overrides, GError **error)
{
    g_autofree char *bytes = NULL;
    gsize length;
    if (!file_read(path, &bytes, &length, error)) return NULL;
    return plan_parse(bytes, length, path, overrides, error);
}

Plan *plan_parse(const char *bytes, gsize length, const char *path, const char *const *overrides, GError **error)
{
    g_autoptr(Plan) plan = plan_new(path);
    Reading reading = { .plan = plan, .faults = faults_new(path),
                        .settings = g_ptr_array_new_with_free_func((GDestroyNotify)text_free) };
    reading.text = text_parse(bytes, length, reading.faults);
    plan->text = g_strndup(bytes, length);
    inputs_begin();
    if (reading.text) read_all(&reading, overrides);
    g_autofree char *directory = g_path_get_dirname(plan->path);
    plan->inputs = inputs_end(directory);
    if (plan->point_count) plan->hash = settings_hash(plan, reading.settings);
    g_autofree char *faults = faults_count(reading.faults) ? faults_text(reading.faults) : NULL;
    g_ptr_array_unref(reading.settings);
    if (reading.layers) layers_free(reading.layers);
    text_free(reading.text);
    faults_free(reading.faults);
    if (!faults) return g_steal_pointer(&plan);
    return error_set(error, SIM_ERROR_SCENARIO, "%s", faults), NULL;
}

void plan_free(Plan *plan)
{
    if (!plan) return;
    for (uint32_t i = 0; plan->scenarios && plan->scenarios[i]; i++) scenario_free(plan->scenarios[i]);
    parts_free(plan->parts);
    for (uint32_t i = 0; plan->points && i < plan->point_count; i++) {
        g_free(plan->points[i].values);
        g_free(plan->points[i].json);
        g_free(plan->points[i].label);
    }
    g_free(plan->scenarios);
    g_free(plan->points);
    for (uint32_t i = 0; i < plan->axis_count; i++) {
        g_free(plan->axes[i].key);
        g_strfreev(plan->axes[i].values);
    }
    g_free(plan->axes);
    g_strfreev(plan->variants);
    g_ptr_array_unref(plan->objects);
    g_ptr_array_unref(plan->expects);
    g_ptr_array_unref(plan->notes);
    g_free(plan->path);
    g_free(plan->stem);
    g_free(plan->text);
    g_free(plan->precision_metric);
    g_free(plan->inputs);
    g_free(plan->hash);
    g_free(plan->title);
    g_free(plan);
}
