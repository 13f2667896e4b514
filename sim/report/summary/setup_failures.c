/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the failures of a set-up: "crash of 10 % of the nodes at 5 s, downtime 2 s". */
#include <string.h>

#include "core/declared.h"
#include "core/phrase.h"
#include "failure/keep_state.h"
#include "failure/metric_names.h"
#include "registry.h"
#include "registry/plugins.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/summary/setup_private.h"
#include "scenario/look.h"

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

/* The name of a metric that a section reports.  Free it. */
static char *metric_of(const Section *section, const char *what)
{
    return g_strdelimit(g_strconcat(FAILURE_METRIC_PREFIX, section->name, "_", what, NULL), "-", '_');
}

/* A key that is named like the kind gives its strength, as in `kind = loss` with `loss = 15 %`. */
static char *failure_name(const Description *setup, const char *section)
{
    const char *kind = description_shared(setup, section, "kind");
    if (!kind)
        return NULL;

    const char *strength = description_shared(setup, section, kind);
    const Variant *declared = failure_kind(kind);
    const char *phrase = declared ? kind_phrase(declared) : NULL;
    g_autofree char *words = phrase ? g_strdup(phrase) : g_strdelimit(g_strdup(kind), "-", ' ');
    return strength ? g_strconcat(strength, " ", words, NULL) : g_steal_pointer(&words);
}

char *setup_failure_name(const Samples *samples, const GArray *variants, const char *section)
{
    g_auto(Description) setup = description_new(samples, variants, NULL);
    return failure_name(&setup, section);
}

char *setup_failure_words(const Description *setup, const Section *section)
{
    g_autofree char *words = failure_name(setup, section->title);
    guint sections = 0, namesakes = 0;
    for (guint i = 0; words && i < setup->sections->len; i++) {
        const Section *other = setup->sections->pdata[i];
        if (strcmp(other->kind, "failure") != 0)
            continue;

        g_autofree char *name = failure_name(setup, other->title);
        sections++;
        namesakes += g_strcmp0(name, words) == 0;
    }
    return namesakes == 1 && sections <= MAX_SECTIONS ? g_steal_pointer(&words) : NULL;
}

/* The values of a share; empty if some row selects the targets of this failure in another way. */
static Range percent_of_all(const Description *setup, const Section *section, const char *key)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const Section *own = settings_section(settings_of(setup->samples, row->variant, row->point), section->title);
        if (own && !section_entry(own, key))
            return RANGE_EMPTY;
    }
    return description_values(setup, section->title, key).percent;
}

/* Appends the share that the scenario specifies; returns false if there is none. */
static bool add_share(Description *setup, const Section *section, const Variant *kind)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++) {
        if (param->type != PARAM_SHARE || !key_is(param, KEY_AMOUNT))
            continue;

        Range percent = percent_of_all(setup, section, param->name);
        if (isnan(percent.min))
            continue;
        phrase_range(setup, key_is(param, KEY_HEADING) ? " of " : " on ", percent, "%");
        g_string_append(setup->text, always_has(kind, TRAIT_HITS_LINKS) ? " of the links" : " of the nodes");
        description_tell(setup, section->title, param->name);
        return true;
    }
    return false;
}

/* Appends the chance with which each node or link is hit; returns false if the scenario gives none. */
static bool add_probability(Description *setup, const Section *section, const Variant *kind)
{
    const Param *param = kind ? params_find(kind->params, "probability") : NULL;
    Range percent = percent_of_all(setup, section, "probability");
    if (!param || !key_is(param, KEY_ROUGH_AMOUNT) || isnan(percent.min))
        return false;

    g_string_append(setup->text, always_has(kind, TRAIT_HITS_LINKS) ? " of each link" : " of each node");
    phrase_range(setup, " with probability ", percent, "%");
    description_tell(setup, section->title, "probability");
    return true;
}

/* Appends the links that the scenario lists; returns false if there are none. */
static bool add_links(Description *setup, const Section *section, const Variant *kind)
{
    const char *links = always_has(kind, TRAIT_HITS_LINKS) ? description_shared(setup, section->title, "links") : NULL;
    if (!links)
        return false;

    phrase_value(setup, " of ", strlen(links) <= MAX_LIST_LENGTH ? links : "selected links");
    description_tell(setup, section->title, "links");
    return true;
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
    g_autofree char *metric = metric_of(section, "nodes");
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

static void tell_counts(Description *setup, const Section *section, const Variant *kind)
{
    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++)
        if (param->type == PARAM_COUNT && key_is(param, KEY_AMOUNT))
            description_tell(setup, section->title, param->name);
}

/* Quotes the selector of the nodes, or else counts those that were hit.  A recurring failure gets no count, because a
 * run can end before it has hit all its nodes. */
static void add_nodes(Description *setup, const Section *section, const Variant *kind)
{
    const char *preposition = has_strength(kind) ? " on " : " of ";
    const char *nodes = description_shared(setup, section->title, "nodes");
    bool is_short = nodes && strlen(nodes) <= MAX_LIST_LENGTH;
    bool is_list = is_short && !strchr(nodes, '(') && strcmp(nodes, "all") != 0 && !g_str_has_prefix(nodes, "random");
    Range hit = always_has(kind, TRAIT_KEEPS_STRIKING) ? RANGE_EMPTY : nodes_hit(setup, section, kind);

    if (is_list) {
        g_string_append(setup->text, preposition);
        phrase_value(setup, strchr(nodes, ',') || strstr(nodes, "..") ? "nodes " : "node ", nodes);
        description_tell(setup, section->title, "nodes");
    } else if (isnan(hit.min)) {
        if (nodes && strcmp(nodes, "all") != 0)
            phrase_value(setup, preposition, is_short ? nodes : "some nodes");
        description_tell(setup, section->title, "nodes");
    } else if (hit.min == round(hit.min) && hit.max == round(hit.max)) {
        phrase_count(setup, preposition, hit, "node");
        tell_counts(setup, section, kind);
    } else {
        phrase_range(setup, preposition, hit, "nodes on average");
    }
}

/* A time that could have been random, but is the same for all nodes, makes a failure repeat in a fixed rhythm. */
static void add_period(Description *setup, const Section *section, const Param *param)
{
    KeyValues values = description_values(setup, section->title, param->name);
    const char *text = values.varies ? values.base : values.text;
    bool is_exact = param->type == PARAM_DURATION_LAW && text && parse_duration(text, &(SimTime){ 0 }, NULL);

    g_autofree char *words = g_strconcat(", ", param->name, is_exact ? " exactly " : " ", NULL);
    phrase_key(setup, words, section->title, param->name);
}

/* True if a section can restart the nodes that another has crashed: it restarts nodes, but takes none down. */
static bool has_restart_section(const Description *setup)
{
    for (guint i = 0; i < setup->sections->len; i++) {
        const Section *section = setup->sections->pdata[i];
        if (strcmp(section->kind, "failure") != 0)
            continue;

        const Variant *kind = failure_kind(description_shared(setup, section->title, "kind"));
        if (!kind || (always_has(kind, TRAIT_RESTARTS_NODES) && !always_has(kind, TRAIT_KEEPS_STRIKING)))
            return true;
    }
    return false;
}

static void add_restart(Description *setup, const Section *section, const Variant *kind)
{
    if (description_values(setup, section->title, "recover-after").text)
        phrase_key(setup, ", downtime ", section->title, "recover-after");
    else if (kind && params_find(kind->params, "recover-after") && !has_restart_section(setup))
        g_string_append(setup->text, ", no restart");
}

static void add_kept_state(Description *setup, const Section *section, const Variant *kind)
{
    if (!kind || registry_is_added(kind))
        return;

    KeyValues values = description_values(setup, section->title, KEEP_STATE_KEY);
    bool keeps = false;
    description_tell(setup, section->title, KEEP_STATE_KEY);
    if (values.varies)
        g_string_append(setup->text, ", " KEEP_STATE_KEY " varies");
    else if (values.text && parse_bool(values.text, &keeps, NULL) && keeps)
        g_string_append(setup->text, ", state kept");
}

static void add_sources_apart(Description *setup, const Section *section)
{
    g_autofree char *name = metric_of(section, FAILURE_METRIC_SOURCES_APART);
    int metric = samples_find(setup->samples->metrics, name);
    Range apart = RANGE_EMPTY, runs = RANGE_EMPTY;
    for (guint i = 0; metric >= 0 && i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        guint count, above_zero = 0;
        const Sample *list = samples_of(setup->samples, row->variant, row->point, (guint)metric, &count);
        for (guint r = 0; r < count; r++)
            above_zero += list[r].value > 0;

        range_add(&apart, count ? (double)above_zero : NAN);
        range_add(&runs, count ? (double)count : NAN);
    }
    if (!(apart.max > 0))
        return;

    phrase_range(setup, ", with a source on the smaller side in ", apart, "of");
    phrase_count(setup, " ", runs, "run");
}

static void add_times(Description *setup, const Section *section, const Variant *kind)
{
    KeyValues at = description_values(setup, section->title, "at");
    KeyValues until = description_values(setup, section->title, "until");
    description_tell(setup, section->title, "at until");
    if (at.varies || until.varies) {
        g_string_append(setup->text, " at varying times");
    } else if (at.text || (kind && params_find(kind->params, "at"))) {
        bool lasts = until.text || has_strength(kind) || always_has(kind, TRAIT_KEEPS_STRIKING) ||
                     always_has(kind, TRAIT_DELAYS);
        phrase_value(setup, lasts ? " from " : " at ", at.text ? at.text : "0 s");
        phrase_value(setup, " to ", until.text);
    }

    for (const Param *param = kind ? kind->params : NULL; param && param->name; param++)
        if (key_is(param, KEY_PERIOD))
            add_period(setup, section, param);
}

/* Appends, for example, "crash or attack, depending on the row". */
static void add_kinds(Description *setup, const Section *section)
{
    g_autoptr(GHashTable) named = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const char *kind =
            settings_value(settings_of(setup->samples, row->variant, row->point), section->title, "kind");
        if (kind && g_hash_table_add(named, (gpointer)kind))
            phrase_value(setup, g_hash_table_size(named) == 1 ? "; " : " or ", kind);
    }

    if (!g_hash_table_size(named))
        return;
    add_times(setup, section, NULL);
    g_string_append(setup->text, ", depending on the row");
}

static void add_failure(Description *setup, const Section *section)
{
    g_autofree char *name = failure_name(setup, section->title);
    if (!name) {
        add_kinds(setup, section);
        return;
    }

    const Variant *kind = failure_kind(description_shared(setup, section->title, "kind"));
    phrase_value(setup, "; ", name);
    description_tell(setup, section->title, "kind");
    description_tell(setup, section->title, description_shared(setup, section->title, "kind"));
    if (!add_share(setup, section, kind) && !add_probability(setup, section, kind) && !add_links(setup, section, kind))
        add_nodes(setup, section, kind);
    add_times(setup, section, kind);
    add_restart(setup, section, kind);
    add_kept_state(setup, section, kind);

    if (g_strcmp0(description_values(setup, section->title, "spare").text, "source") == 0)
        description_tell(setup, section->title, "spare"); /* see add_sources() */
    phrase_other_keys(setup, ", ", section, kind ? kind->params : NULL);
    if (kind && !registry_is_added(kind)) /* a plug-in can have its own metric of that name */
        add_sources_apart(setup, section);
}

/* Says whether the failures that took nodes down spare the sources.  Says nothing if that depends on the row, or on
 * nodes that the scenario names. */
static void add_sources(Description *setup)
{
    guint sections = 0, sparing = 0, exposing = 0;
    for (guint i = 0; i < setup->sections->len; i++) {
        const Section *section = setup->sections->pdata[i];
        g_autofree char *downs = strcmp(section->kind, "failure") == 0 ? metric_of(section, "downs") : NULL;
        if (!downs || !(description_means(setup, downs).max > 0))
            continue;

        const Variant *kind = failure_kind(description_shared(setup, section->title, "kind"));
        KeyValues spare = description_values(setup, section->title, "spare");
        bool spares = g_strcmp0(spare.text, "source") == 0;
        bool draws_nodes = kind && params_find(kind->params, "spare") && !always_has(kind, TRAIT_NOT_RANDOM) &&
                           !description_values(setup, section->title, "nodes").text;
        sections++;
        sparing += spares && !spare.varies;
        exposing += !spares && !spare.varies && draws_nodes;
    }

    if (!sections || !(description_publications(setup).max > 0))
        return;
    if (sparing == sections && !(description_means(setup, "publications_skipped").max > 0))
        g_string_append(setup->text, "; sources stay up");
    else if (exposing)
        g_string_append(setup->text, "; sources can fail");
}

/* With several periods of failure, says which publications the headline covers. */
static void add_period_covered(Description *setup)
{
    Range count = RANGE_EMPTY, first = RANGE_EMPTY, last = RANGE_EMPTY;
    bool periods_differ = false;
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const RowFacts *facts = row_facts(setup->samples, row->variant, row->point);
        if (!(facts->due_during > 0))
            continue;

        periods_differ |= facts->periods_differ;
        range_add(&count, facts->due_during / facts->recorded);
        range_add(&first, facts->during.first);
        range_add(&last, facts->during.last);
    }
    if (!periods_differ || !headline_is_of_failure(setup->samples))
        return;

    phrase_count(setup, "; 'during failure' covers ", count, "publication");
    phrase_range(setup, " from ", first, "s");
    phrase_range(setup, " to ", last, "s");
}

void setup_add_failures(Description *setup)
{
    if (!phrase_sections(setup, "failure", "failures", add_failure))
        g_string_append(setup->text, "; no failures");
    add_sources(setup);
    add_period_covered(setup);
}
