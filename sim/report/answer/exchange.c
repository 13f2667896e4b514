/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "registry.h"
#include "report/grid.h"
#include "report/layout.h"

bool exchange_applies(const Samples *samples)
{
    return samples->variants->len == 1 && samples->points->len == 1 && choice_of_models(samples);
}

/* All sections of one kind, such as "consumer" or "amqp-queue".  They are the rows of one table. */
typedef struct {
    const Samples *samples;
    const Model *model;
    const char *kind;
    GPtrArray *names;           /* names (char *) of the active sections, in the order of the scenario file */
} Part;

/* True if the metric belongs to this kind of section.  For example, "producer_sent" does not belong to consumers. */
static bool describes(const Part *part, const char *metric)
{
    for (guint i = 0; part->model->sections[i]; i++) {
        const char *other = part->model->sections[i]->name;
        size_t length = strlen(other);
        bool names_other = strncmp(metric, other, length) == 0 && metric[length] == '_';
        if (names_other && !g_str_has_prefix(part->kind, other)) return false;
    }
    return true;
}

static int metric_of(const Part *part, const char *metric, guint section)
{
    g_autofree char *name = g_strdup_printf("%s[%s]", metric, (char *)part->names->pdata[section]);
    return samples_find(part->samples->metrics, name);
}

/* True if the metric gets a column: it is important (rank > 0) or in `chosen`, and it is not 0 in all sections. */
static bool is_column(const Part *part, const MetricName *metric, const GArray *chosen)
{
    if (!describes(part, metric->name)) return false;
    for (guint i = 0; i < part->names->len; i++) {
        int m = metric_of(part, metric->name, i);
        bool wanted = m >= 0 && (metric->rank > 0 || answer_contains(chosen, (guint)m));
        if (wanted && choice_any_value(part->samples, (guint)m)) return true;
    }
    return false;
}

static Estimate mean_of(const Part *part, const char *metric, guint section)
{
    int m = metric_of(part, metric, section);
    return m < 0 ? (Estimate){ 0 } : samples_mean(part->samples, 0, 0, (guint)m);
}

static Scale scale_of(const Part *part, const char *metric)
{
    double most = 0;
    for (guint i = 0; i < part->names->len; i++) most = fmax(most, mean_of(part, metric, i).value);
    return measure_scale(metric, most);
}

static void add_value(const Part *part, Grid *grid, const char *metric, guint section)
{
    Estimate mean = mean_of(part, metric, section);
    g_autofree char *half = NULL, *number = measure_estimate(&mean, scale_of(part, metric), &half);
    bool none = !mean.count || mean.value == 0;
    grid_cell(grid, none ? "–" : number, none ? "" : half);
}

static Losses losses_of(const Part *part, guint section)
{
    return exchange_losses(part->samples, part->model, part->kind, part->names->pdata[section]);
}

/* True if the section was active: it dropped or missed messages, or an important metric (rank > 0) is not 0. */
static bool did_something(const Part *part, guint section)
{
    for (const MetricName *metric = part->model->metrics; metric && metric->name; metric++) {
        int m = metric->rank > 0 && describes(part, metric->name) ? metric_of(part, metric->name, section) : -1;
        if (m >= 0 && choice_any_value(part->samples, (guint)m)) return true;
    }
    return losses_of(part, section).total > 0;
}

/* Makes the table for one kind of section, with at most `rows` rows.  Returns NULL if there is nothing to show. */
static Grid *part_grid(const Part *part, const GArray *chosen, guint rows)
{
    g_autoptr(Grid) grid = grid_new();
    g_autoptr(GPtrArray) columns = g_ptr_array_new();
    grid_column(grid, part->kind, "");
    for (const MetricName *metric = part->model->metrics; metric && metric->name; metric++) {
        if (!is_column(part, metric, chosen)) continue;
        Scale scale = scale_of(part, metric->name);
        g_autofree char *heading = scale.whole ? measure_label(metric->name) : measure_heading(metric->name, scale);
        g_ptr_array_add(columns, (gpointer)metric->name);
        grid_column(grid, heading, "");
    }
    bool lost = false;
    for (guint i = 0; i < part->names->len; i++) lost = lost || losses_of(part, i).total > 0;
    if (lost) {
        grid_column(grid, part->model->books ? "dropped" : "missed", "");
        grid_column(grid, "why", "");
    }
    if (!columns->len && !lost) return NULL;
    for (guint i = 0; i < MIN(rows, part->names->len); i++) {
        g_autofree char *name = table_clean(part->names->pdata[i]);
        grid_cell(grid, name, "");
        for (guint c = 0; c < columns->len; c++) add_value(part, grid, columns->pdata[c], i);
        Losses losses = losses_of(part, i);
        g_autofree char *count = measure_count(losses.total);
        g_autofree char *why = g_strconcat(losses.most < losses.total ? "mostly: " : "", losses.reason, NULL);
        if (lost) grid_cell(grid, losses.total ? count : "–", "");
        if (lost) grid_cell(grid, why, "");
    }
    return g_steal_pointer(&grid);
}

static void part_clear(void *part) { g_ptr_array_unref(((Part *)part)->names); }

/* Appends the active sections of one kind to `parts`, unless there are none. */
static void find_part(const Samples *samples, const Model *model, const char *kind, GArray *parts)
{
    Part part = { samples, model, kind, g_ptr_array_new_with_free_func(g_free) };
    g_auto(GStrv) groups = g_key_file_get_groups(samples->scenario, NULL);
    size_t length = strlen(kind);
    for (char **group = groups; *group; group++)
        if (strncmp(*group, kind, length) == 0 && (*group)[length] == ' ')
            g_ptr_array_add(part.names, g_strdup(*group + length + 1));
    for (guint i = part.names->len; i--; )
        if (!did_something(&part, i)) g_ptr_array_remove_index(part.names, i);
    if (part.names->len) g_array_append_val(parts, part);
    else part_clear(&part);
}

/* Returns one table for each kind of section.  The order is mostly the reverse of `models`: producers and consumers
 * come first, clients before their servers, and queues before their brokers. */
static GArray *parts_of(const Samples *samples)
{
    GArray *parts = g_array_new(FALSE, FALSE, sizeof(Part));
    g_array_set_clear_func(parts, part_clear);
    guint last = 0;
    while (models[last]) last++;
    while (last--) {
        const Model *model = models[last];
        guint count = 0;
        while (model->sections[count]) count++;
        bool forward = strcmp(model->variant.name, "traffic") == 0;
        for (guint i = 0; i < count; i++)
            find_part(samples, model, model->sections[forward ? i : count - 1 - i]->name, parts);
    }
    return parts;
}

/* Appends one table.  If there is not enough room, leaves out its last rows, or the whole table if only one row would
 * remain.  Returns the number of rows left out. */
static guint add_part(const Part *part, const GArray *chosen, TableRoom room, GString *out)
{
    for (guint rows = part->names->len; rows >= MIN(part->names->len, 2); rows--) {
        g_autoptr(Grid) grid = part_grid(part, chosen, rows);
        if (!grid) return 0;
        g_autofree char *text = grid_text(grid, room.width);
        if (layout_lines(out->str) + (out->len > 0) + layout_lines(text) > room.lines) continue;
        g_string_append_printf(out, "%s%s", out->len ? "\n" : "", text);
        return part->names->len - rows;
    }
    return part->names->len;
}

char *exchange_tables(const Samples *samples, TableRoom room, char **omitted)
{
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    GString *out = g_string_new("");
    g_autoptr(GArray) parts = parts_of(samples);
    guint more = 0;
    for (guint i = 0; i < parts->len; i++) more += add_part(&g_array_index(parts, Part, i), chosen, room, out);
    *omitted = more ? g_strdup_printf("%u more section%s: add --all.", more, more == 1 ? "" : "s") : g_strdup("");
    return g_string_free(out, FALSE);
}

GPtrArray *exchange_grids(const Samples *samples)
{
    GPtrArray *grids = g_ptr_array_new_with_free_func((GDestroyNotify)grid_free);
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    g_autoptr(GArray) parts = parts_of(samples);
    for (guint i = 0; i < parts->len; i++) {
        Grid *grid = part_grid(&g_array_index(parts, Part, i), chosen, G_MAXUINT);
        if (grid) g_ptr_array_add(grids, grid);
    }
    return grids;
}
