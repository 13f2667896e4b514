/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/compare.h"
#include "core/param_text.h"
#include "scenario/layers.h"
#include "scenario/own/own.h"

/* Adds a text with its length in front, so that "ab", "c" and "a", "bc" give different checksums. */
static void add(GChecksum *sum, const char *text)
{
    g_autofree char *length = g_strdup_printf("%zu:", strlen(text));
    g_checksum_update(sum, (const guchar *)length, -1);
    g_checksum_update(sum, (const guchar *)text, -1);
}

/* [network] takes its latency as a text, which the kind of network then reads. */
static const Param *param_of(const Section *section, const char *key, const Scenario *scenario)
{
    const Variant *network = section->type->params == network_params ? scenario->latency.variant : NULL;
    const Param *of_network = network ? params_find(network->params, key) : NULL;
    const Param *param = section_param(section, key);
    return of_network && param && param->type == PARAM_TEXT ? of_network : param;
}

/* Without `scenario`, the values count as they are written.  All releases have stored such a hash of the plan. */
static void add_section(GChecksum *sum, const Section *section, const Scenario *scenario)
{
    g_autoptr(GArray) entries = g_array_new(FALSE, FALSE, sizeof(Entry));
    FOR_ENTRIES (entry, section)
        if (settings_change_runs(section->kind, entry->key)) g_array_append_val(entries, *entry);
    /* Ignore sections without keys, except those of communication models: they have an effect even without keys. */
    if (!entries->len && !section->type->model) return;
    g_array_sort(entries, compare_strings); /* by their first member, the key */
    add(sum, section->title);
    FOR_ITEMS (const Entry, entry, entries) {
        g_autofree char *value = param_exact(scenario ? param_of(section, entry->key, scenario) : NULL, entry->value);
        add(sum, entry->key);
        add(sum, value);
    }
}

static void add_setting(GChecksum *sum, const Ini *setting, const Scenario *scenario)
{
    const GPtrArray *sections = setting->sections;
    /* Sort the sections by their kind; sections of the same kind keep the order of the file. */
    for (const SectionKind *type = section_kinds(); type->name; type++) {
        guint most = scenario && type->params == ratio_params ? ratios_bound_to_runs(scenario) : G_MAXUINT;
        for (guint s = 0, added = 0; s < sections->len && added < most; s++) {
            if (((const Section *)sections->pdata[s])->type != type) continue;
            add_section(sum, sections->pdata[s], scenario);
            added++;
        }
    }
}

char **settings_row_hashes(const Plan *plan, const GPtrArray *settings)
{
    char **hashes = g_new0(char *, settings->len + 1);
    for (guint i = 0; i < settings->len; i++) {
        const Ini *setting = settings->pdata[i];
        g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
        add_setting(sum, setting, plan->scenarios[i]);
        add(sum, "");

        /* The order of communication models, and a named section without keys, can affect the results too. */
        FOR_SECTIONS (section, setting->sections)
            if (section->type->model || (section->name && !section->entries->len)) add(sum, section->title);
        hashes[i] = g_strdup(g_checksum_get_string(sum));
    }
    return hashes;
}

char *settings_hash(const Plan *plan, const GPtrArray *settings, const char *inputs)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    for (guint i = 0; i < settings->len; i++) {
        if (i % plan->point_count == 0) add(sum, plan->variants[i / plan->point_count]);
        add(sum, plan->points[i % plan->point_count].json);
        add_setting(sum, settings->pdata[i], NULL);
        if (plan->scenarios[i]->record.counters) add(sum, "series of counters");
        add(sum, "");
    }
    /* Add the SHA-256 of each input file, but not its path, because paths differ between machines. */
    g_auto(GStrv) lines = g_strsplit(inputs, "\n", -1);
    for (char **line = lines; *line; line++) {
        (*line)[strcspn(*line, " ")] = '\0';
        if (**line) add(sum, *line);
    }
    return g_strdup(g_checksum_get_string(sum));
}
