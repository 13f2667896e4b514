/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the failures of a set-up: "crash of 10 % of the nodes at 5 s, downtime 2 s". */
#include <string.h>

#include "core/declared.h"
#include "registry.h"
#include "report/summary/setup_private.h"
#include "scenario/look.h"

enum { MAX_LIST_LENGTH = 24 }; /* the nodes of a longer list are counted */

static const Variant *failure_kind(const char *name)
{
    return name ? category_find(category_of("failure"), name, NULL) : NULL;
}

static bool always_has(const Variant *kind, Trait wanted)
{
    const KindTrait *trait;
    for (unsigned i = 0; kind && (trait = kind_trait(kind, i)); i++)
        if (trait->trait == wanted && !trait->when)
            return true;
    return false;
}

bool setup_has_churn(const Samples *samples)
{
    for (guint v = 0; v < samples->variants->len; v++) {
        const Ini *settings = settings_of_variant(samples, v);
        for (guint i = 0; i < settings->sections->len; i++) {
            const Section *section = settings->sections->pdata[i];
            if (strcmp(section->kind, "failure") != 0)
                continue;

            const Variant *kind = failure_kind(settings_value(settings, section->title, "kind"));
            if (always_has(kind, TRAIT_KEEPS_STRIKING) && !always_has(kind, TRAIT_HITS_LINKS))
                return true;
        }
    }
    return false;
}

/* A key that is named like the kind gives its strength, as in `kind = loss` with `loss = 15 %`. */
static char *failure_name(const Description *setup, const char *section)
{
    const char *kind = description_shared(setup, section, "kind");
    if (!kind)
        return NULL;

    const char *strength = description_shared(setup, section, kind);
    g_autofree char *words = g_strdelimit(g_strdup(kind), "-", ' ');
    return strength ? g_strconcat(strength, " ", words, NULL) : g_steal_pointer(&words);
}

char *setup_failure_name(const Samples *samples, const GArray *variants, const char *section)
{
    g_auto(Description) setup = description_new(samples, variants, NULL);
    return failure_name(&setup, section);
}

/* Appends the share that the scenario specifies; returns false if there is none. */
static bool add_share(Description *setup, const Section *section, const Variant *kind)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++) {
        if (param->type != PARAM_SHARE || !key_is(param, KEY_AMOUNT))
            continue;

        Range percent = description_values(setup, section->title, param->name).percent;
        if (isnan(percent.min))
            continue;
        phrase_range(setup, key_is(param, KEY_HEADING) ? " of " : " on ", percent, "%");
        g_string_append(setup->text, always_has(kind, TRAIT_HITS_LINKS) ? " of the links" : " of the nodes");
        return true;
    }
    return false;
}

/* The number of nodes that the settings of a row specify; NaN if there is none. */
static double nodes_specified(const Ini *settings, const Section *section, const Variant *kind)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++) {
        const char *text = settings_value(settings, section->title, param->name);
        double count;
        Unit unit;
        if (text && param->type == PARAM_COUNT && key_is(param, KEY_AMOUNT) && look_value(text, &count, &unit))
            return count;
    }
    return NAN;
}

/* The mean number of nodes that a failure hits in each of its rows; empty if it is unknown for one of them.  A run
 * stores a number only if the failure took nodes down. */
static Range nodes_hit(const Description *setup, const Section *section, const Variant *kind)
{
    g_autofree char *metric = g_strdelimit(g_strconcat("failure_", section->name, "_nodes", NULL), "-", '_');
    Range hit = RANGE_EMPTY;
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        Estimate stored = samples_named(setup->samples, row->variant, row->point, metric);
        size_t runs = samples_named(setup->samples, row->variant, row->point, "events").count;
        const Ini *settings = settings_of(setup->samples, row->variant, row->point);
        if (!runs || !settings_section(settings, section->title))
            continue;

        double nodes = stored.count ? stored.value * (double)stored.count / (double)runs
                                    : nodes_specified(settings, section, kind);
        if (isnan(nodes))
            return RANGE_EMPTY;
        range_add(&hit, nodes);
    }
    return hit;
}

/* True for a condition such as loss, which lasts and is "on" its nodes. */
static bool has_strength(const Variant *kind)
{
    return kind && params_find(kind->params, kind->name);
}

/* Names the nodes that the scenario lists, or else counts those that were hit.  A recurring failure gets no count,
 * because a run can end before it has hit all its nodes. */
static void add_nodes(Description *setup, const Section *section, const Variant *kind)
{
    Range hit = nodes_hit(setup, section, kind);
    const char *preposition = has_strength(kind) ? " on " : " of ";
    bool recurs = always_has(kind, TRAIT_KEEPS_STRIKING);

    const char *nodes = description_shared(setup, section->title, "nodes");
    bool is_short = nodes && strlen(nodes) <= MAX_LIST_LENGTH;
    bool is_list = is_short && !strchr(nodes, '(') && strcmp(nodes, "all") != 0 && !g_str_has_prefix(nodes, "random");
    if (is_list) {
        g_string_append(setup->text, preposition);
        phrase_value(setup, strchr(nodes, ',') || strstr(nodes, "..") ? "nodes " : "node ", nodes);
    } else if (recurs && nodes && strcmp(nodes, "all") != 0) {
        phrase_value(setup, preposition, is_short ? nodes : "some nodes");
    } else if (!recurs && hit.max >= 1) {
        phrase_count(setup, preposition, hit, "node");
    } else if (!recurs && hit.max > 0) {
        phrase_range(setup, preposition, hit, "nodes on average");
    }
}

static void add_times(Description *setup, const Section *section, const Variant *kind)
{
    KeyValues at = description_values(setup, section->title, "at");
    KeyValues until = description_values(setup, section->title, "until");
    if (at.varies || until.varies) {
        g_string_append(setup->text, " at varying times");
    } else if (at.text || (kind && params_find(kind->params, "at"))) {
        bool lasts = until.text || has_strength(kind) || always_has(kind, TRAIT_KEEPS_STRIKING) ||
                     always_has(kind, TRAIT_DELAYS);
        phrase_value(setup, lasts ? " from " : " at ", at.text ? at.text : "0 s");
        phrase_value(setup, " to ", until.text);
    }

    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++) {
        g_autofree char *words = g_strconcat(", ", param->name, " ", NULL);
        if (key_is(param, KEY_PERIOD))
            phrase_key(setup, words, section->title, param->name);
    }
    phrase_key(setup, ", downtime ", section->title, "recover-after");
}

static void add_failure(Description *setup, const Section *section)
{
    g_autofree char *name = failure_name(setup, section->title);
    if (!name) {
        phrase_value(setup, "; [", section->title);
        g_string_append(setup->text, "] varies");
        return;
    }

    const Variant *kind = failure_kind(description_shared(setup, section->title, "kind"));
    phrase_value(setup, "; ", name);
    if (!add_share(setup, section, kind))
        add_nodes(setup, section, kind);
    add_times(setup, section, kind);
}

void setup_add_failures(Description *setup)
{
    if (!phrase_sections(setup, "failure", "failures", add_failure))
        g_string_append(setup->text, "; no failures");
}
