/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the workloads and groups of a set-up. */
#include <string.h>

#include "report/stored/row_facts.h"
#include "report/setup/sentences.h"
#include "report/exposure/written.h"
#include "scenario/cases.h"

void setup_tell_stored_phrases(Description *setup)
{
    for (guint v = 0; v < setup->variants; v++) {
        const VariantPhrases *all = variant_phrases(setup->samples, description_row(setup, v)->variant);
        for (guint i = 0; all && i < all->phrases->len; i++) {
            const Phrase *phrase = &g_array_index(all->phrases, Phrase, i);
            const char *dot = strrchr(phrase->keys, '.'); /* follows the name of a section */
            g_autofree char *title =
                dot ? g_strdup_printf("%s %.*s", phrase->section, (int)(dot - phrase->keys), phrase->keys)
                    : g_strdup(phrase->section);
            if (!*phrase->contrast || contrast_is_written(description_settings(setup, v), phrase))
                description_tell(setup, title, dot ? dot + 1 : phrase->keys);
        }
    }
}

/* ---- workloads ---- */

/* Returns NULL unless the section is a workload that has the keys of `publish` in all rows. */
static const Variant *publishing_kind(const Description *setup, const Section *section)
{
    const char *name =
        g_str_equal(section->kind, "workload") ? description_shared(setup, section->title, "kind") : NULL;
    const Variant *kind = kind_named("workload", name);
    return kind && params_find(kind->params, "publications") ? kind : NULL;
}

/* Returns NULL if there are several. */
static const Section *only_workload(const Description *setup)
{
    const Section *found = NULL;
    FOR_SECTIONS (section, setup->sections) {
        if (strcmp(section->kind, "workload") != 0)
            continue;
        if (found)
            return NULL;
        found = section;
    }
    return found;
}

/* The same, but also NULL if it has no publishing_kind(). */
static const Section *only_publisher(const Description *setup)
{
    const Section *section = only_workload(setup);
    return section && publishing_kind(setup, section) ? section : NULL;
}

/* The value of a key of `publish`, or its default. */
static const char *effective(const Description *setup, const Section *section, const char *key)
{
    return description_effective(setup, section->title, params_find(publishing_kind(setup, section)->params, key));
}

/* True if a workload makes one publication in each topic of its group at a time. */
static bool publishes_in_each_topic(const Description *setup, const Section *section)
{
    const char *group = description_shared(setup, section->title, "group");
    const char *assignment = effective(setup, section, "to-topics");
    if (!group || g_strcmp0(assignment, "all") != 0)
        return false;

    g_autofree char *title = g_strconcat("group ", group, NULL);
    return description_values(setup, title, "topics").text != NULL;
}

static void add_pace(Description *setup, const Section *section, const char *key)
{
    KeyValues burst = description_values(setup, section->title, "burst");
    bool is_single = g_strcmp0(description_shared(setup, section->title, "publications"), "1") == 0;
    if (is_single)
        description_tell(setup, section->title, "interval rate burst burst-every");
    if (burst.varies || is_single)
        return;

    const char *interval = effective(setup, section, "interval");
    gsize start = setup->text->len;
    if (burst.text) {
        phrase_shared(setup, ", in bursts of ", section->title, "burst");
        phrase_shared(setup, " every ", section->title, "burst-every");
    } else if (description_values(setup, section->title, "rate").text) {
        phrase_shared(setup, ", at ", section->title, "rate");
    } else if (interval) {
        description_tell(setup, section->title, "interval");
        phrase_distribution(setup, ", one every ", interval);
    }

    if (setup->text->len > start && publishes_in_each_topic(setup, section))
        g_string_append(setup->text, " in each topic");
}

static void add_size(Description *setup, const Section *section, const char *key)
{
    if (!phrase_known(setup, " of ", section->title, "size"))
        phrase_distribution(setup, " of ", effective(setup, section, "size"));
}

static void add_sources(Description *setup, const Section *section, const char *key)
{
    const char *source = description_shared(setup, section->title, "source");
    if (!source)
        return;

    description_tell(setup, section->title, "source");
    if (written_nodes_kind(source) == NODES_EACH)
        g_string_append(setup->text, " from random nodes");
    else if (written_nodes_kind(source) == NODES_ALL)
        g_string_append(setup->text, " from the nodes in turn");
    else
        phrase_nodes(setup, " from ", source);
}

/* Returns NULL unless the keys of the only workload name one node.  A file can give the default another name. */
static const char *planned_source(const Description *setup)
{
    bool has_names =
        description_values(setup, "overlay", "path").text || description_values(setup, "overlay", "node-table").text;
    const char *source = effective(setup, only_workload(setup), "source");
    return source && !has_names && !source[strspn(source, G_CSET_DIGITS)] ? source : NULL;
}

/* Returns NULL unless all runs have stored the same. */
static const char *only_source(const Description *setup)
{
    if (description_is_planned(setup) || description_values(setup, only_workload(setup)->title, "standby").text)
        return planned_source(setup);

    const char *source = NULL;
    for (guint i = 0; i < setup->rows->len; i++) {
        const RowId *row = description_row(setup, i);
        const char *own = row_facts(setup->samples, *row)->source;
        if (i && own != source)
            return NULL;
        source = own;
    }
    return source;
}

const char *setup_only_source(const Description *setup)
{
    const Section *section = only_publisher(setup);
    if (!section)
        return NULL;

    const char *written = description_values(setup, section->title, "source").text;
    return !written || g_strcmp0(written, only_source(setup)) == 0 ? only_source(setup) : NULL;
}

static void add_group(Description *setup, const Section *section, const char *key)
{
    const char *group = description_shared(setup, section->title, "group");
    if (!group)
        return;

    g_autofree char *title = g_strconcat("group ", group, NULL);
    const char *members = description_shared(setup, title, "members");
    double count;
    description_tell(setup, section->title, "group");
    if (members && g_str_has_suffix(members, "%")) {
        phrase_value(setup, " to ", members);
        g_string_append(setup->text, " of the nodes");
    } else if (members && parse_number(members, &count, NULL) && (count > 1 || g_str_equal(members, "1"))) {
        phrase_count(setup, " to ", (Range){ count, count }, "member");
    } else if (!members || !strstr(members, "..") || !phrase_node_list(setup, " to the ", members)) {
        phrase_value(setup, " to ", title);
        members = NULL;
    }
    if (members)
        description_tell(setup, title, "members");
}

void setup_add_payload(Description *setup)
{
    const Section *section = only_publisher(setup);
    if (!section)
        return;

    add_size(setup, section, "size");
    if (setup_only_source(setup))
        description_tell(setup, section->title, "source"); /* it is the subject of the sentence */
    else if (description_values(setup, section->title, "source").text)
        add_sources(setup, section, "source");
    else
        phrase_value(setup, " from node ", only_source(setup));
    add_group(setup, section, "group");
}

static void add_standby(Description *setup, const Section *section, const char *key)
{
    const char *standby = description_shared(setup, section->title, "standby");
    const char *delay = effective(setup, section, "takeover-after");
    if (!standby)
        return;

    g_auto(GStrv) nodes = parse_list(standby);
    g_string_append(setup->text, "; if the source is down");
    phrase_value(setup, " for ", delay);
    for (guint i = 0; nodes[i]; i++)
        phrase_value(setup, i ? " or else " : ", node ", nodes[i]);
    g_string_append(setup->text, " takes over");
    description_tell(setup, section->title, delay ? "standby takeover-after" : "standby");
}

static void add_span(Description *setup, const Section *section, const char *key)
{
    phrase_shared(setup, ", starting at ", section->title, "start");
    phrase_shared(setup, ", for ", section->title, "duration");
}

static void add_written_count(Description *setup, const Section *section)
{
    const char *count = effective(setup, section, "publications");
    if (description_values(setup, section->title, "duration").text)
        count = NULL;

    phrase_value(setup, " ", count);
    g_string_append(setup->text, g_strcmp0(count, "1") == 0 ? " publication" : " publications");
    if (count)
        description_tell(setup, section->title, "publications");
}

static void add_packets(Description *setup, const Section *section, const char *key)
{
    const char *packets = description_shared(setup, section->title, "packets");
    KeyValues parts = description_values(setup, section->title, "packet-groups");
    if (!packets || g_str_equal(packets, "1") || parts.varies)
        return;

    g_string_append(setup->text, "; each is split into ");
    if (parts.text && !g_str_equal(parts.text, "1")) {
        phrase_shared(setup, "", section->title, "packet-groups");
        g_string_append(setup->text, " parts of ");
    }
    phrase_shared(setup, "", section->title, "packets");
    g_string_append(setup->text, " packets");
    phrase_shared(setup, setup->is_brief ? ", decoded from any " : ", of which a receiver needs any ", section->title,
                  "needed");
}

/* Appends the name of a workload and its keys of `publish`. */
static void add_publications(Description *setup, const Section *section)
{
    phrase_value(setup, "\"", section->name);
    g_string_append(setup->text, "\":");
    add_written_count(setup, section);
    add_size(setup, section, "size");
    add_sources(setup, section, "source");
    add_group(setup, section, "group");
    add_pace(setup, section, "interval");
    add_span(setup, section, "start");
    description_tell(setup, section->title, "kind");
    add_packets(setup, section, "packets");
    add_standby(setup, section, "standby");
}

/* Describes one of several workloads, or one of a plug-in. */
static void add_workload(Description *setup, const Section *section)
{
    if (!publishing_kind(setup, section)) {
        gsize start = setup->text->len;
        phrase_value(setup, "; ", section->title);
        phrase_section_end(setup, section, start, setup->text->len);
        return;
    }

    phrase_new_line(setup);
    g_string_append(setup->text, "; ");
    add_publications(setup, section);
    phrase_other_keys(setup, section);
}

bool setup_has_constant_interval(const Description *setup)
{
    const Section *section = only_publisher(setup);
    if (!section || g_strcmp0(description_shared(setup, section->title, "publications"), "1") == 0)
        return false;

    const char *interval = effective(setup, section, "interval");
    KeyValues burst = description_values(setup, section->title, "burst");
    return !burst.text && !burst.varies && !description_values(setup, section->title, "rate").text && interval &&
           parse_duration(interval, &(SimTime){ 0 }, NULL);
}

static void add_sessions(Description *setup, const Section *section, const char *only)
{
    static const char *const words[][2] = { { "join", ", members join at " },
                                            { "session", ", a member leaves after " },
                                            { "downtime", ", it returns after " } };
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        if (!only || (i == 0) == g_str_equal(only, "join")) /* "it returns" needs the words before it */
            (void)phrase_known(setup, words[i][1], section->title, words[i][0]);
}

static void add_membership(Description *setup, const Section *section)
{
    gsize start = setup->text->len;
    phrase_new_line(setup);
    phrase_value(setup, "; ", section->title);

    gsize without_keys = setup->text->len;
    add_sessions(setup, section, NULL);
    phrase_section_end(setup, section, start, without_keys);
}

void setup_add_pace(Description *setup)
{
    const Section *section = only_publisher(setup);
    if (section) {
        add_pace(setup, section, "interval");
        if (description_is_planned(setup))
            add_span(setup, section, "start");
        description_tell(setup, section->title, "kind publications start duration");
        add_packets(setup, section, "packets");
        add_standby(setup, section, "standby");
        phrase_other_keys(setup, section);
    } else {
        phrase_sections(setup, "workload", "workloads", add_workload);
    }
    phrase_sections(setup, "group", "groups", add_membership);
}

void setup_add_planned_workloads(Description *setup)
{
    const Section *section = only_publisher(setup);
    if (section) {
        g_string_append_c(setup->text, ';');
        if (setup_only_source(setup))
            g_string_append_printf(setup->text, " node %s sends", setup_only_source(setup));
        add_written_count(setup, section);
        setup_add_payload(setup);
    }
    setup_add_pace(setup);
}

/* ---- the keys of a variant ---- */

static bool is_in_all_variants(const Samples *samples, const Section *section)
{
    if (cases_add_section(settings_layers(samples), section->title))
        return false;
    if (settings_section(settings_layers(samples)->file, section->title))
        return true;

    for (guint v = 0; v < samples->variants->len; v++)
        if (!settings_section(settings_of_variant(samples, v), section->title))
            return false;
    return true;
}

static void own_workload_clause(Description *setup, const Section *section, const char *key)
{
    if (!publishing_kind(setup, section) || is_in_all_variants(setup->samples, section))
        return;

    g_string_append(setup->text, "; workload ");
    add_publications(setup, section);
}

/* A workload that another variant or case lacks gets one whole sentence. */
const SectionWording own_workload_wording = {
    "workload", NULL,
    (const Clause[]){ { "kind publications size source group interval rate burst burst-every start duration packets "
                        "needed packet-groups standby takeover-after",
                        own_workload_clause },
                      { 0 } }
};

static void add_workload_name(Description *setup, const Section *section)
{
    if (only_workload(setup))
        return;

    phrase_value(setup, "\"", section->name);
    g_string_append(setup->text, "\": ");
}

static void count_clause(Description *setup, const Section *section, const char *key)
{
    if (!publishing_kind(setup, section))
        return;

    g_string_append(setup->text, "; ");
    add_workload_name(setup, section);
    g_string_truncate(setup->text, setup->text->len - 1); /* the count begins with a blank */
    add_written_count(setup, section);
}

const SectionWording count_wording = { "workload", NULL, (const Clause[]){ { "publications", count_clause }, { 0 } } };

static bool add_workload_subject(Description *setup, const Section *section)
{
    add_workload_name(setup, section);
    g_string_append(setup->text, "publications");
    return publishing_kind(setup, section) != NULL;
}

const SectionWording workload_wording = { "workload", add_workload_subject,
                                          (const Clause[]){ { "size", add_size },
                                                            { "source", add_sources },
                                                            { "standby takeover-after", add_standby },
                                                            { "group", add_group },
                                                            { "interval rate burst burst-every", add_pace },
                                                            { "start duration", add_span },
                                                            { "packets needed packet-groups", add_packets },
                                                            { 0 } } };

/* The set-up counts the members of a group where it describes the workload. */
static bool add_audience_subject(Description *setup, const Section *group)
{
    const Section *workload = only_workload(setup);
    return workload && g_strcmp0(description_shared(setup, workload->title, "group"), group->name) == 0 &&
           add_workload_subject(setup, workload);
}

static void audience_clause(Description *setup, const Section *group, const char *key)
{
    add_group(setup, only_workload(setup), "group");
}

const SectionWording audience_wording = { "group", add_audience_subject,
                                          (const Clause[]){ { "members", audience_clause }, { 0 } } };

static bool add_group_subject(Description *setup, const Section *section)
{
    phrase_value(setup, "", section->title);
    return true;
}

const SectionWording group_wording = { "group", add_group_subject,
                                       (const Clause[]){
                                           { "join", add_sessions }, { "session downtime", add_sessions }, { 0 } } };
