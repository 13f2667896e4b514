/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the keys of [plot] that choose among variants and swept values, and chooses the default x axis. */
#include "core/suggest.h"
#include "failure/targets.h"
#include "figure/plot_roles.h"
#include "network/network.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"
#include "scenario/plot_at.h"

bool plot_key_lists_targets(const SweepKey *key)
{
    return key->of_failure && failure_target_heading(key->name);
}

bool plot_key_is_names(const SweepKey *key)
{
    return !key->numeric || plot_key_lists_targets(key);
}

/* Returns the index of a value of the key, written as in the scenario or as in figures; -1 if it has none. */
static int find_value(const SweepKey *key, const char *text)
{
    for (guint i = 0; i < key->count; i++)
        if (plot_at_equal(text, key->values[i].mark) || plot_at_equal(text, key->values[i].raw) ||
            plot_at_equal(text, plot_value_name(key, &key->values[i])))
            return (int)i;
    return -1;
}

static bool is_called(const SweepKey *key, const char *name)
{
    for (guint i = 0; i < key->paths->len; i++)
        if (plot_at_names(name, key->paths->pdata[i]))
            return true;
    return false;
}

/* Reads one item of `at`, "VALUE" or "KEY = VALUE", into `place`; see plot_at_read(). */
static bool read_one(Samples *samples, const char *item, const bool *busy, int *place)
{
    g_autofree char *name = NULL;
    g_autofree char *text = plot_at_split(item, &name);

    /* The first round tries only the keys that have no other role. */
    for (int round = 0; round < 2; round++)
        for (guint k = 0; k < samples->keys->len; k++) {
            const SweepKey *key = sweep_key(samples, k);
            if ((busy[k] && !round) || (name && !is_called(key, name)))
                continue;
            if (round && place[k] >= 0 && key->paths->len > 1 && place[k] == find_value(key, text))
                return true; /* each of its paths may have an item */
            if (place[k] >= 0)
                continue;

            place[k] = find_value(key, text);
            if (place[k] >= 0)
                return true;
        }

    g_autofree char *last = sweep_label(samples, samples->points->len - 1, G_MAXUINT, G_MAXUINT);
    return query_fail(samples, SIM_ERROR_UNKNOWN, "at: the sweep has no point '%s'%s%s", item,
                      *last ? "; the last one is " : "", last);
}

bool plot_at_read(Samples *samples, const char *at, const bool *busy, int *place)
{
    g_auto(GStrv) items = parse_list(at ? at : "");
    for (guint k = 0; k < samples->keys->len; k++)
        place[k] = -1;
    for (guint i = 0; items[i]; i++)
        if (!read_one(samples, items[i], busy, place))
            return false;
    return true;
}

/* The default x axis prefers a key of a failure, and then the loss of a network or link. */
static guint failure_rank(const SweepKey *key)
{
    enum { OTHER, LOSS, FAILURE };
    if (key->of_failure)
        return FAILURE;

    const Param *param = params_find(network_params, key->name);
    return param && param->type == PARAM_LOSS ? LOSS : OTHER;
}

int plot_default_x(Samples *samples, const PlotAsk *ask)
{
    guint keys = samples->keys->len;
    g_autofree bool *busy = g_new0(bool, keys + 1);
    g_autofree int *place = g_new0(int, keys + 1);
    for (guint k = 0; k < keys; k++)
        busy[k] = (ask->curves && sweep_find(samples, ask->curves) == (int)k) ||
                  (ask->panels && sweep_find(samples, ask->panels) == (int)k);
    if (!plot_at_read(samples, ask->at, busy, place))
        return -1;

    /* The bits of a score, from the highest: the key still varies; it is numeric; it is a failure or loss; its size. */
    int best = -1;
    guint highest = 0;
    for (guint k = 0; k < keys; k++) {
        const SweepKey *key = sweep_key(samples, k);
        guint score = (place[k] < 0 && key->count > 1) << 24 | !plot_key_is_names(key) << 23 | failure_rank(key) << 20 |
                      MIN(key->count, 0xfffff);
        if (!busy[k] && score > highest) {
            highest = score;
            best = (int)k;
        }
    }
    return best;
}

GArray *plot_variants_of(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(GArray) chosen = g_array_new(FALSE, FALSE, sizeof(guint));
    g_auto(GStrv) names = parse_list(ask->variants ? ask->variants : "");
    for (guint i = 0; names[i]; i++) {
        int found = samples_find(samples->variants, names[i]);
        g_autofree char *hint = found < 0 ? suggest_from(names[i], samples->variants) : NULL;
        if (found < 0) {
            query_fail(samples, SIM_ERROR_UNKNOWN, "variants: the results have no '%s'%s", names[i], hint);
            return NULL;
        }

        g_array_append_val(chosen, found);
    }
    if (chosen->len)
        return g_steal_pointer(&chosen);

    /* The order of the scenario as it is now, which may differ from that of the runs. */
    g_autofree bool *is_chosen = g_new0(bool, samples->variants->len + 1);
    g_autoptr(GPtrArray) sections = settings_sections(settings_file(samples), "variant");
    FOR_SECTIONS (section, sections) {
        int found = section->name ? samples_find(samples->variants, section->name) : -1;
        if (found >= 0) {
            is_chosen[found] = true;
            g_array_append_val(chosen, found);
        }
    }

    for (guint v = 0; v < samples->variants->len; v++)
        if (!is_chosen[v])
            g_array_append_val(chosen, v);
    return g_steal_pointer(&chosen);
}
