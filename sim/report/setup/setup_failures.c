/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the failures of a set-up: "10 % of the nodes crash at 5 s and stay down".  The words come from
 * the kinds; see failure/clauses.h. */
#include <string.h>

#include "core/declared.h"
#include "core/intern.h"
#include "core/phrase.h"
#include "failure/domains.h"
#include "failure/metric_names.h"
#include "registry/plugins.h"
#include "report/exposure/drawn_values.h"
#include "report/format/layout.h"
#include "report/judge/result_warnings.h"
#include "report/setup/setup_private.h"
#include "report/setup/setup_sections.h"
#include "report/exposure/written.h"
#include "scenario/look.h"
#include "world/features/note_topics.h"

/* Returns NULL if the kind varies, or is that of a plug-in, which need not be loaded when the results are read. */
static const Variant *built_in_kind(const Description *setup, const Section *section)
{
    const Variant *kind = kind_named("failure", description_shared(setup, section->title, "kind"));
    return kind && !registry_is_added(kind) ? kind : NULL;
}

/* The name of a metric that a section reports.  Free it. */
static char *metric_of(const Section *section, const char *what)
{
    return g_strdelimit(g_strconcat(FAILURE_METRIC_PREFIX, section->name, "_", what, NULL), "-", '_');
}

/* ---- placeholders ---- */

/* The values of a share; empty if some row selects the targets of this failure in another way. */
static Range percent_of_all(const Description *setup, const Section *section, const char *key)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const Section *own = settings_section(description_settings(setup, i), section->title);
        if (own && !section_entry(own, key))
            return RANGE_EMPTY;
    }
    return description_values(setup, section->title, key).percent;
}

static bool spares_sources(const Ini *settings, const Section *section)
{
    return g_strcmp0(settings_value(settings, section->title, "spare"), "source") == 0;
}

/* NaN if it is unknown. */
static double nodes_of_row(const Description *setup, guint i)
{
    const char *written = settings_value(description_settings(setup, i), "overlay", "nodes");
    double nodes;
    if (written && parse_number(written, &nodes, NULL))
        return nodes;

    return row_timeline(setup->samples, *description_row(setup, i))->nodes;
}

/* The number of spared sources is not stored, but a run has a remark if they leave fewer nodes than `count`. */
static bool may_lack_targets(const Description *setup, const Section *section)
{
    bool spares = false;
    for (guint i = 0; i < setup->rows->len; i++)
        spares |= spares_sources(description_settings(setup, i), section);

    g_autofree char *metric = metric_of(section, "nodes");
    if (!spares || setup_only_source(setup) || description_means(setup, metric).max > 0)
        return false;

    g_autofree char *topic = g_strconcat(REMARK_FAILURE, section->name, NULL);
    return runs_have_remark(setup->samples, topic);
}

/* The mean number of nodes that a failure hits in each of its rows; empty if it is unknown for one of them.  A run
 * stores a number only if the failure took nodes down; otherwise the key `count` (may be NULL) gives it, up to
 * the number of nodes that can be chosen.  Sets *has_more if there are more than two different numbers. */
static Range nodes_hit(const Description *setup, const Section *section, const Param *count, bool *has_more)
{
    g_autofree char *metric = metric_of(section, "nodes");
    guint known_sources = setup_only_source(setup) ? 1 : 0;
    Range hit = RANGE_EMPTY;
    for (guint i = 0; i < setup->rows->len; i++) {
        const RowId *row = description_row(setup, i);
        Estimate stored = samples_named(setup->samples, *row, metric);
        size_t runs = samples_named(setup->samples, *row, "events").count;
        const Ini *settings = description_settings(setup, i);
        if ((!runs && !description_is_planned(setup)) || !settings_section(settings, section->title))
            continue;

        const char *written = count ? settings_value(settings, section->title, count->name) : NULL;
        double nodes = stored.value * (double)stored.count / (double)runs;
        Unit unit;
        if (!stored.count && !(written && look_value(written, &nodes, &unit)))
            return RANGE_EMPTY;
        if (!stored.count && nodes > 0 && description_values(setup, section->title, DOMAINS_KEY).text)
            return RANGE_EMPTY;

        if (!stored.count)
            nodes = fmin(nodes, nodes_of_row(setup, i) - (spares_sources(settings, section) ? known_sources : 0));
        *has_more |= hit.min < hit.max && nodes != hit.min && nodes != hit.max;
        range_add(&hit, nodes);
    }
    return hit;
}

static bool add_nodes_hit(Description *setup, const Section *section, const Variant *kind)
{
    const Param *count = NULL;
    for (const Param *param = kind->params; param->name; param++)
        if (param->type == PARAM_COUNT && key_is(param, KEY_AMOUNT))
            count = param;

    bool has_more = false;
    Range hit = nodes_hit(setup, section, count, &has_more);
    if (isnan(hit.min))
        return false;

    Range tenths = { round(10 * hit.min) / 10, round(10 * hit.max) / 10 };
    setup->is_singular = hit.min == 1 && hit.max == 1;
    if (hit.min != round(hit.min) || hit.max != round(hit.max)) {
        phrase_range(setup, "", hit.min < 1 ? hit : tenths, "nodes on average");
    } else if (may_lack_targets(setup, section)) {
        phrase_count(setup, "up to ", hit, "node");
    } else if (has_more || hit.min == hit.max) {
        phrase_count(setup, "", hit, "node");
    } else {
        g_autofree char *fewer = measure_grouped(hit.min), *more = measure_grouped(hit.max);
        g_string_append_printf(setup->text, "%s or %s" NO_BREAK "nodes", fewer, more);
    }
    if (g_strcmp0(description_shared(setup, section->title, "nodes"), "all") == 0)
        description_tell(setup, section->title, "nodes");
    if (count)
        description_tell(setup, section->title, count->name);
    return true;
}

/* A time that could have been random, but is the same for all nodes, makes a failure repeat in a fixed rhythm. */
static bool is_exact_period(const Param *param, const char *text)
{
    return key_is(param, KEY_PERIOD) && param->type == PARAM_DURATION_LAW && text &&
           parse_duration(text, &(SimTime){ 0 }, NULL);
}

/* True if a section can restart the nodes that another has crashed: it restarts nodes, but takes none down. */
static bool has_restart_section(const Description *setup)
{
    FOR_SECTIONS (section, setup->sections) {
        if (strcmp(section->kind, "failure") != 0)
            continue;

        const Variant *kind = built_in_kind(setup, section);
        if (!kind || (kind_always_has(kind, TRAIT_RESTARTS_NODES) && !kind_always_has(kind, TRAIT_KEEPS_STRIKING)))
            return true;
    }
    return false;
}

/* {KEY} */
static bool add_common_value(Description *setup, const Section *section, const Param *param)
{
    if (param->type == PARAM_SHARE && description_values(setup, section->title, param->name).text) {
        Range percent = percent_of_all(setup, section, param->name);
        phrase_exact(setup, "", percent, "%");
        return !isnan(percent.min);
    }

    g_autofree char *swept = description_swept_values(setup, section->title, param->name);
    if (!swept && setup->is_terse) /* a caption has no lines of the variants that would give the values */
        swept = description_numbers(setup, section->title, param->name);
    if (swept && param->type != PARAM_NODES) {
        phrase_value(setup, "", swept);
        return true;
    }

    const char *text = description_effective(setup, section->title, param);
    bool is_on;
    if (!text || (param->type == PARAM_TEXT && strlen(text) > MAX_LIST_LENGTH))
        return false;
    if (param->type == PARAM_BOOL)
        return parse_bool(text, &is_on, NULL) && is_on;
    if (param->type == PARAM_NODES) {
        bool is_listed = phrase_node_list(setup, "", text);
        if (is_listed)
            setup_add_residents(setup, text);
        return is_listed;
    }

    phrase_distribution(setup, is_exact_period(param, text) ? "exactly " : "", text);
    if (g_str_has_prefix(text, "uniform")) /* a sweep is written as a range too */
        g_string_append(setup->text, " (random)");
    return true;
}

/* {KEY?} */
static bool add_any_value(Description *setup, const Section *section, const Param *param)
{
    KeyValues values = description_values(setup, section->title, param->name);
    if (!values.varies && (!values.text || g_strcmp0(values.text, param->fallback) == 0))
        return false;

    bool is_time = param->type == PARAM_DURATION || param->type == PARAM_DURATION_LAW;
    if (param->type == PARAM_NODES && !values.varies && phrase_site_of_selector(setup, values.text))
        return true;
    if (param->type == PARAM_NODES)
        phrase_nodes(setup, "", values.varies ? NULL : values.text);
    else if (!add_common_value(setup, section, param))
        phrase_value(setup, "", is_time ? "a varying time" : "a varying amount");
    return true;
}

/* {#drawn} */
static bool contrasts_drawn_nodes(const Description *setup, const Section *section)
{
    return !section_entry(section, "nodes") &&
           !settings_value(settings_shared(setup->samples, NULL), section->title, "kind");
}

/* {#size} */
static bool add_size(Description *setup, const Section *section, const Variant *kind)
{
    if (description_values(setup, section->title, DOMAINS_KEY).varies)
        return false;

    bool was_singular = setup->is_singular;
    bool is_known = add_nodes_hit(setup, section, kind);
    setup->is_singular = was_singular;
    return is_known;
}

/* Returns the keys that a placeholder of domains, sites or sets has described; NULL if it is none, or has no value. */
static const char *add_sets(Description *setup, const Section *section, const char *name)
{
    if (strcmp(name, "#domain") == 0 && phrase_domains(setup, section, DOMAINS_ONE))
        return DOMAINS_KEY;
    if (strcmp(name, "#domains") == 0 && phrase_domains(setup, section, DOMAINS_MANY))
        return DOMAINS_KEY;
    if (strcmp(name, "#counted") == 0 && phrase_domains(setup, section, DOMAINS_COUNTED))
        return DOMAINS_KEY " count";
    if (strcmp(name, "#blocks") == 0 && phrase_blocks(setup, section))
        return DOMAINS_KEY;
    if (strcmp(name, "#site") == 0 && phrase_site(setup, description_shared(setup, section->title, "place")))
        return "place";
    if (strcmp(name, "#site") == 0 &&
        phrase_site_of_selector(setup, description_shared(setup, section->title, "nodes")))
        return "nodes";
    if (strcmp(name, "#set") == 0 && phrase_named_set(setup, description_shared(setup, section->title, "nodes")))
        return "nodes";
    return strcmp(name, "#between") == 0 && phrase_set_links(setup, section) ? "links" : NULL;
}

/* Returns false if the placeholder has no value. */
static bool add_placeholder(Description *setup, const Section *section, const Variant *kind, const char *name)
{
    if (strcmp(name, "#nodes") == 0)
        return add_nodes_hit(setup, section, kind);
    if (strcmp(name, "#size") == 0)
        return add_size(setup, section, kind);
    if (strcmp(name, "#plural") == 0) {
        setup->is_singular = false;
        return true;
    }
    if (strcmp(name, "#s") == 0 || strcmp(name, "#es") == 0) {
        g_string_append(setup->text, setup->is_singular ? name + 1 : "");
        return true;
    }
    if (strcmp(name, "#is") == 0) {
        g_string_append(setup->text, setup->is_singular ? "is" : "are");
        return true;
    }
    if (strcmp(name, "#permanent") == 0)
        return !has_restart_section(setup);
    if (strcmp(name, "#among") == 0) {
        setup->is_singular = g_strcmp0(description_shared(setup, section->title, "count"), "1") == 0;
        g_string_append(setup->text, ", chosen at random,");
        return true;
    }
    if (strcmp(name, "#drawn") == 0) {
        if (contrasts_drawn_nodes(setup, section))
            g_string_append(setup->text, ", chosen at random,");
        return true;
    }

    if (*name == '#') {
        const char *told = add_sets(setup, section, name);
        if (told)
            description_tell(setup, section->title, told);
        return told != NULL;
    }

    g_autofree char *key = g_strndup(name, strcspn(name, "?="));
    const Param *param = params_find(kind->params, key);
    g_assert(param);

    const char *equals = strchr(name, '=');
    if (g_strcmp0(equals, "=off") == 0)
        return !description_values(setup, section->title, key).text;
    if (equals)
        return g_strcmp0(description_effective(setup, section->title, param), equals + 1) == 0;
    if (description_ignores(setup, section->title, key))
        return false;
    return g_str_has_suffix(name, "?") ? add_any_value(setup, section, param) : add_common_value(setup, section, param);
}

/* ---- phrases ---- */

/* Appends nothing, and returns false, unless all placeholders have a value. */
static bool add_alternative(Description *setup, const Section *section, const Variant *kind, const char *text)
{
    gsize start = setup->text->len;
    bool was_singular = setup->is_singular;
    g_auto(GStrv) pieces = phrase_split(text);
    for (guint i = 0; pieces[i]; i++) {
        if (i % 2 == 0) {
            g_string_append(setup->text, pieces[i]);
        } else if (!add_placeholder(setup, section, kind, pieces[i])) {
            g_string_truncate(setup->text, start);
            setup->is_singular = was_singular;
            return false;
        }
    }

    for (guint i = 1; i < g_strv_length(pieces); i += 2)
        description_tell(setup, section->title, g_strdelimit(pieces[i], "?=", '\0'));
    return true;
}

typedef enum {
    FORM_SENTENCE,
    FORM_EVENT, /* the sentence up to the clause with its time */
    FORM_NAME,
} PhraseForm;

/* Appends the phrase of a failure whose kind does not vary. */
static void add_phrase(Description *setup, const Section *section, PhraseForm form)
{
    const Variant *kind = built_in_kind(setup, section);
    g_auto(GStrv) forms = g_strsplit(kind && kind_phrase(kind) ? kind_phrase(kind) : "", "\n", 2);
    bool is_sentence = forms[0] && forms[1] && form != FORM_NAME;
    g_auto(GStrv) parts = g_strsplit_set(forms[0] ? forms[is_sentence] : "", "[]", -1);

    setup->is_singular = false;
    if (!parts[0] || !*parts[0]) {
        g_autofree char *name = g_strdup(description_shared(setup, section->title, "kind"));
        phrase_value(setup, "", g_strdelimit(name, "-", ' '));
    }

    for (guint i = 0; parts[i] && (i == 0 || form != FORM_NAME); i++) {
        if (form == FORM_EVENT && strstr(parts[i], "{at}"))
            break;

        g_auto(GStrv) alternatives = g_strsplit(parts[i], "|", -1);
        for (char **text = alternatives; *text; text++)
            if (add_alternative(setup, section, kind, *text))
                break;
    }
}

/* Free the text. */
static char *phrase_of(const Description *setup, const Section *section, PhraseForm form)
{
    Description phrase = *setup;
    phrase.text = g_string_new("");
    add_phrase(&phrase, section, form);
    g_string_replace(phrase.text, NO_BREAK, " ", 0);
    return g_string_free(phrase.text, FALSE);
}

/* One sentence cannot describe rows with different kinds, or rows with and without failure domains.  Returns a text
 * that is equal for rows of the same form; NULL if the row lacks the section. */
static const char *form_in_row(const Description *setup, guint i, const Section *section)
{
    const Section *own = settings_section(description_settings(setup, i), section->title);
    const char *kind = written_value(own, "kind"), *domains = written_value(own, DOMAINS_KEY);
    return intern_taken(g_strconcat(kind, domains && !g_str_equal(domains, "off") ? " of domains" : "", NULL));
}

static bool has_one_form(const Description *setup, const Section *section)
{
    const char *common = NULL;
    for (guint i = 0; i < setup->rows->len; i++) {
        const char *form = form_in_row(setup, i, section);
        if (common && form && form != common)
            return false;
        common = form ? form : common;
    }
    return common != NULL;
}

char *setup_failure_name(const Samples *samples, const GArray *variants, const GArray *points, const char *title)
{
    enum { MAX_LENGTH = 72 }; /* characters; about one line of a figure in one column */
    g_auto(Description) setup = description_new(samples, variants, points);
    const Section *section = settings_section(settings_shared(samples, NULL), title);
    if (!section || !has_one_form(&setup, section))
        return NULL;

    g_autofree char *event = phrase_of(&setup, section, FORM_EVENT);
    return g_utf8_strlen(event, -1) <= MAX_LENGTH ? g_steal_pointer(&event) : phrase_of(&setup, section, FORM_NAME);
}

/* Describes the failure of the rows that have the same form as the row `first`. */
static void add_form(const Description *setup, const Section *section, guint first, bool with_keys)
{
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    for (guint i = first; i < setup->rows->len; i++)
        if (form_in_row(setup, i, section) == form_in_row(setup, first, section))
            g_array_append_vals(rows, description_row(setup, i), 1);

    Description own = *setup;
    own.rows = rows;
    own.told = description_table_new(setup);

    const Section *keys = settings_section(description_settings(setup, first), section->title);
    description_tell(&own, keys->title, "kind");
    add_phrase(&own, keys, FORM_SENTENCE);
    if (with_keys)
        phrase_other_keys(&own, keys);
}

static void add_forms(Description *setup, const Section *section, bool with_keys)
{
    g_autoptr(GHashTable) named = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < setup->rows->len; i++) {
        const char *form = form_in_row(setup, i, section);
        if (!form || !g_hash_table_add(named, (gpointer)form))
            continue;

        if (with_keys && g_hash_table_size(named) > 1)
            phrase_new_line(setup);
        g_string_append(setup->text, g_hash_table_size(named) > 1 ? "; or " : "either ");
        add_form(setup, section, i, with_keys);
    }
}

char *failure_sentence(const Description *setup, const Section *section)
{
    if (!g_str_equal(section->kind, "failure") || !description_values(setup, section->title, "kind").text)
        return NULL;
    if (has_one_form(setup, section))
        return phrase_of(setup, section, FORM_SENTENCE);

    Description forms = *setup;
    forms.text = g_string_new("");
    add_forms(&forms, section, false);
    return g_string_free(forms.text, FALSE);
}

/* ---- the set-up ---- */

static void add_sources_apart(Description *setup, const Section *section)
{
    g_autofree char *name = metric_of(section, FAILURE_METRIC_SOURCES_APART);
    Range apart = RANGE_EMPTY, runs = RANGE_EMPTY;
    for (guint i = 0; i < setup->rows->len; i++) {
        guint count, above_zero = 0;
        const Sample *list = samples_of_named(setup->samples, *description_row(setup, i), name, &count);
        for (guint r = 0; r < count; r++)
            above_zero += list[r].value > 0;

        range_add(&apart, count ? (double)above_zero : NAN);
        range_add(&runs, count ? (double)count : NAN);
    }
    if (!(apart.max > 0))
        return;

    phrase_range(setup,
                 !setup_only_source(setup) ? "; a source is in the smaller part of the network in "
                                           : "; the source is in the smaller part of the network in ",
                 apart, "of");
    phrase_count(setup, " ", runs, "run");
}

static bool took_nodes_down(const Description *setup, const Section *section)
{
    if (!g_str_equal(section->kind, "failure"))
        return false;
    if (description_is_planned(setup))
        return !built_in_kind(setup, section) || kind_trait_row(built_in_kind(setup, section), TRAIT_RESTARTS_NODES);

    g_autofree char *downs = metric_of(section, "downs");
    return description_means(setup, downs).max > 0;
}

typedef enum { SOURCES_UNKNOWN, SOURCES_SPARED, SOURCES_EXPOSED } SourceRisk;

/* Returns what a set or group is written to consist of; NULL if that varies. */
static const char *written_members(const Description *setup, const Nodes *nodes)
{
    g_autofree char *title = g_strconcat(nodes->kind == NODES_SET ? "nodes " : "group ", nodes->group, NULL);
    return description_shared(setup, title, "members") ?: description_shared(setup, "overlay", nodes->group);
}

/* True if these nodes are known to include a source, in some run or by their list. */
static bool holds_source(const Description *setup, const char *text, bool follows_names)
{
    g_auto(Nodes) nodes = { 0 };
    bool holds = false;
    if (!text || !(follows_names ? nodes_parse : nodes_parse_members)(text, &nodes, NULL))
        return false;

    uint64_t source;
    if (nodes.kind == NODES_LISTED) {
        const char *only = setup_only_source(setup);
        holds = only && parse_count(only, &source, NULL) && nodes_contain(&nodes, (NodeId)source);
    } else if (nodes.group && follows_names) {
        g_autofree char *metric = g_strdup_printf("sources[nodes.%s]", nodes.group);
        holds = description_means(setup, metric).max > 0 || holds_source(setup, written_members(setup, &nodes), false);
    } else {
        holds = nodes.kind == NODES_ALL || (follows_names && nodes.kind == NODES_RANDOM);
    }

    return holds;
}

/* True if chance can choose a source among the `nodes` of a failure.  Without an amount, a list fails as a whole. */
static bool may_draw_source(const Description *setup, const Section *section, const Variant *kind, bool was_down)
{
    const char *nodes = description_values(setup, section->title, "nodes").text;
    if (!nodes)
        return true;

    bool is_drawn = kind_trait_row(kind, TRAIT_KEEPS_STRIKING) != NULL;
    for (const Param *param = kind->params; param->type; param++) {
        const char *text = description_values(setup, section->title, param->name).text;
        bool is_amount = key_is(param, KEY_AMOUNT) || key_is(param, KEY_ROUGH_AMOUNT);
        is_drawn |= text && (is_amount || (param->type == PARAM_NODES && value_is_drawn(param, text)));
    }
    return is_drawn && (was_down || holds_source(setup, nodes, true));
}

/* Whether the failures that took nodes down spare the sources (FAILURE_SPARE); unknown if that depends on the row, or if
 * the scenario names the victims. */
static SourceRisk source_risk(const Description *setup)
{
    bool was_down = description_means(setup, "publications_skipped").max > 0;
    guint sections = 0, sparing = 0, exposing = 0;
    FOR_SECTIONS (section, setup->sections) {
        if (!took_nodes_down(setup, section))
            continue;

        const Variant *kind = built_in_kind(setup, section);
        KeyValues spare = description_values(setup, section->title, "spare");
        bool spares = g_strcmp0(spare.text, "source") == 0;
        bool draws_nodes = kind && params_find(kind->params, "spare") &&
                           (was_down || !kind_always_has(kind, TRAIT_NOT_RANDOM)) &&
                           may_draw_source(setup, section, kind, was_down);
        sections++;
        sparing += spares && !spare.varies;
        exposing += !spares && !spare.varies && draws_nodes;
    }

    bool has_source =
        description_is_planned(setup) ? setup_only_source(setup) != NULL : description_publications(setup).max > 0;
    if (!sections || !has_source)
        return SOURCES_UNKNOWN;
    if (sparing == sections && !was_down)
        return SOURCES_SPARED;
    return exposing ? SOURCES_EXPOSED : SOURCES_UNKNOWN;
}

/* Returns the set of the titles of the failures in which the variants differ.  Their lines describe these. */
static GHashTable *differing_failures(const Description *setup)
{
    GHashTable *titles = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; setup->variants > 1 && i < setup->rows->len; i++) {
        const Ini *first = description_settings(setup, i - i % setup->variants);
        g_autoptr(GArray) differences = settings_differences(first, description_settings(setup, i), MATCH_BY_NAME);
        FOR_ITEMS (const SettingDifference, difference, differences)
            if (g_str_equal(difference->section->kind, "failure"))
                g_hash_table_add(titles, (gpointer)difference->section->title);
    }
    return titles;
}

/* For a failure that takes no node down; source_risk() covers the others. */
static void add_spared_source(Description *setup, const Section *section)
{
    const Entry *entry = section_entry(section, "spare");
    bool is_spared = entry && entry->layer != LAYER_SUPPLIED &&
                     g_strcmp0(description_shared(setup, section->title, "spare"), "source") == 0;
    bool draws_nodes = section_entry(section, "fraction") || section_entry(section, "count");
    if (!is_spared || !draws_nodes || !setup_only_source(setup))
        return;

    g_string_append(setup->text, " (the source is never chosen)");
    description_tell(setup, section->title, "spare");
}

static void add_failure(Description *setup, const Section *section)
{
    g_autoptr(GHashTable) differing = differing_failures(setup);
    if (g_hash_table_contains(differing, section->title))
        return;

    phrase_new_line(setup);
    g_string_append(setup->text, "; ");
    if (!has_one_form(setup, section)) {
        add_forms(setup, section, true);
        return;
    }

    description_tell(setup, section->title, "kind");
    add_phrase(setup, section, FORM_SENTENCE);

    const Variant *kind = built_in_kind(setup, section);
    bool spares_none = kind && g_strcmp0(description_shared(setup, section->title, "spare"), "none") == 0;
    if (spares_none || (took_nodes_down(setup, section) && source_risk(setup) == SOURCES_SPARED))
        description_tell(setup, section->title, "spare");
    else if (kind && !took_nodes_down(setup, section))
        add_spared_source(setup, section);
    phrase_other_keys(setup, section);
    if (kind) /* a plug-in can have its own metric of that name */
        add_sources_apart(setup, section);
}

static void add_source_risk(Description *setup)
{
    SourceRisk risk = source_risk(setup);
    if (risk != SOURCES_UNKNOWN && setup_only_source(setup))
        g_string_append(setup->text, risk == SOURCES_SPARED ? "; the source stays up" : "; the source can fail too");
    else if (risk != SOURCES_UNKNOWN)
        g_string_append(setup->text, risk == SOURCES_SPARED ? "; sources stay up" : "; sources can fail");
}

/* Describes the failures whose titles are in the set `differing`, for the variant of row number `place`. */
static GPtrArray *failures_of_variant(const Description *setup, guint place, GHashTable *differing, bool tells_risk)
{
    GPtrArray *texts = g_ptr_array_new_with_free_func(g_free);
    if (!g_hash_table_size(differing))
        return texts;

    g_autoptr(GPtrArray) sections = g_ptr_array_new();
    g_auto(Description) own = description_of_variant(setup, place);
    bool has_failures = false;
    FOR_POINTERS (Section, section, own.sections) {
        has_failures |= g_str_equal(section->kind, "failure");
        if (g_hash_table_contains(differing, section->title))
            g_ptr_array_add(sections, section);
    }

    if (!has_failures)
        g_string_append(own.text, "; no node fails");
    for (guint i = 0; i < MIN(sections->len, MAX_SECTIONS); i++)
        add_failure(&own, sections->pdata[i]);
    if (sections->len > MAX_SECTIONS)
        g_string_append_printf(own.text, "; %u failures in all", sections->len);
    if (tells_risk)
        add_source_risk(&own);

    g_auto(GStrv) lines = g_strsplit(own.text->str, "\n", -1);
    for (char **line = lines; *line; line++)
        if (**line)
            g_ptr_array_add(texts, g_strdup(*line + strlen("; ")));
    return texts;
}

GPtrArray *failures_of_variants(const Description *setup)
{
    g_autoptr(GHashTable) differing = differing_failures(setup);
    bool tells_risk = g_hash_table_size(differing) && source_risk(setup) == SOURCES_UNKNOWN;
    GPtrArray *all = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    for (guint v = 0; v < setup->variants; v++)
        g_ptr_array_add(all, failures_of_variant(setup, v, differing, tells_risk));
    return all;
}

void setup_add_failures(Description *setup)
{
    gsize start = setup->text->len;
    if (!phrase_sections(setup, "failure", "failures", add_failure))
        g_string_append(setup->text, "; no node fails");
    else if (setup->text->len == start && (!setup->is_brief || source_risk(setup) != SOURCES_UNKNOWN))
        g_string_append(setup->text, "; see the variants");

    /* The risk of the sources concerns all failures, not only that of the last line. */
    const char *text = setup->text->str + start;
    if (strchr(text, '\n') != strrchr(text, '\n'))
        phrase_new_line(setup);
    add_source_risk(setup);
}
