/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the network of a set-up, with its sites, node sets and special links. */
#include <string.h>

#include "report/answer/answer.h"
#include "report/setup/sentences.h"
#include "scenario/nodes/make.h"

/* True if a row has one of these keys, separated by blanks, in a section of this type. */
static bool any_is_set(const Description *setup, const char *type, const char *keys)
{
    g_auto(GStrv) names = g_strsplit(keys, " ", -1);
    FOR_SECTIONS (section, setup->sections) {
        for (char **key = names; *key && g_str_equal(section->kind, type); key++)
            if (section_entry(section, *key) && description_values(setup, section->title, *key).text)
                return true;
    }
    return false;
}

/* Real sockets have limits and losses that no key sets. */
static bool is_simulated(const Description *setup)
{
    KeyValues run_on = description_values(setup, "scenario", "run-on");
    return !run_on.varies && g_strcmp0(run_on.text, "sockets") != 0;
}

/* The properties of the links are listed with commas. */
static const char *separator(const Description *setup)
{
    return setup->text->len ? ", " : "; ";
}

/* Appends, for example, "upload 1 Mbit/s per node". */
static void add_property(Description *setup, const char *name, const char *key, const char *scope)
{
    if (description_ignores(setup, "network", key))
        return;

    g_autofree char *value = value_words(description_shared(setup, "network", key));
    bool is_amount = value && g_ascii_isdigit(*value);
    g_autofree char *words = g_strconcat(separator(setup), name, is_amount ? "" : scope, " ", NULL);
    phrase_key(setup, words, "network", key);
    if (is_amount)
        g_string_append(setup->text, scope);
}

static void add_latency(Description *setup, const Section *section, const char *key)
{
    const char *text = description_shared(setup, "network", "latency");
    g_autofree char *inner = NULL;
    g_autofree char *function = text ? parse_call(text, &inner) : NULL;

    bool is_drawn = false;
    for (const ValueForm *form = distribution_forms; function && form->name; form++)
        is_drawn |= g_str_equal(form->name, function);

    add_property(setup, "latency", "latency", is_drawn ? " per link" : "");
}

static void add_rate_limit(Description *setup, const Section *section, const char *key)
{
    bool shapes_sources = g_strcmp0(description_shared(setup, "network", "shaped"), "sources") == 0;
    if (shapes_sources)
        description_tell(setup, "network", "shaped");

    add_property(setup, "rate limit", "rate", shapes_sources ? " per source" : " per node");
}

static void add_plain_property(Description *setup, const Section *section, const char *key)
{
    static const struct {
        const char *key, *name, *scope;
    } properties[] = {
        { "access", "extra latency", " at each end" }, { "jitter", "jitter", " per message" },
        { "upload", "upload", " per node" },           { "download", "download", " per node" },
        { "link-bandwidth", "link bandwidth", "" },    { "classes", "bandwidth by the classes in", "" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(properties); i++)
        if (g_str_equal(properties[i].key, key))
            add_property(setup, properties[i].name, key, properties[i].scope);
}

static void add_unlimited_bandwidth(Description *setup, const Section *section, const char *key)
{

    bool is_limited =
        any_is_set(setup, "network", "upload download link-bandwidth rate classes site-upload site-download") ||
        any_is_set(setup, "nodes", "network.upload network.download network.site-upload network.site-download") ||
        any_is_set(setup, "link", "bandwidth");
    if (!is_limited && is_simulated(setup))
        phrase_value(setup, separator(setup), "unlimited bandwidth");
}

/* Connections and communication models split a message into packets, each of which can be lost. */
static bool loses_packets(const Description *setup)
{
    if (choice_of_models(setup->samples) || transports_are_connections(setup))
        return true;

    const char *over = description_shared(setup, "protocol", "over");
    return over && !g_str_equal(over, "datagram");
}

static void add_loss(Description *setup, const Section *section, const char *key)
{
    if (!any_is_set(setup, "network", "loss")) {
        if (is_simulated(setup))
            phrase_value(setup, separator(setup),
                         any_is_set(setup, "link", "loss") ? "no loss except on single links" : "no loss");
        return;
    }

    KeyValues loss = description_values(setup, "network", "loss");
    if (loss.varies && !loss.base && description_is_set_in(setup, "network", "loss", LAYER_CASE))
        return; /* the lines of the cases have it */

    const char *shared = description_shared(setup, "network", "loss");
    g_autofree char *shares = shared ? value_words(shared) : description_swept_values(setup, "network", "loss");
    if (!shares || !g_str_has_suffix(shares, "%")) {
        add_property(setup, "loss", "loss", "");
        return;
    }

    phrase_value(setup, separator(setup), shares);
    g_string_append_printf(setup->text, " of the %s are lost", loses_packets(setup) ? "packets" : "messages");
    description_tell(setup, "network", "loss");
}

static void add_sites(Description *setup, const Section *section, const char *key)
{
    const char *sites = description_shared(setup, "network", "sites");
    if (!sites)
        return;

    double count;
    description_tell(setup, "network", "sites");
    if (parse_number(sites, &count, NULL))
        phrase_count(setup, "; ", (Range){ count, count }, "site");
    else
        phrase_distribution(setup, "; sites: ", sites);
    phrase_shared(setup, ", site uplink ", "network", "site-upload");
    phrase_shared(setup, ", site downlink ", "network", "site-download");
}

static bool add_node_set_subject(Description *setup, const Section *section)
{
    phrase_value(setup, "node set \"", section->name);
    g_string_append_c(setup->text, '"');
    return true;
}

static void add_members(Description *setup, const Section *section, const char *key)
{
    const char *members = description_shared(setup, section->title, "members");
    g_autofree char *divisor = members ? call_arguments(members, "each") : NULL;
    g_autofree char *column = divisor ? call_arguments(divisor, "column") : NULL;
    if (members && (g_str_has_suffix(members, "%") || parse_number(members, &(double){ 0 }, NULL))) {
        phrase_distribution(setup, ": ", members);
        g_string_append(setup->text, " of the nodes");
    } else if (divisor) {
        phrase_distribution(setup, ": one for each ", column ? column : "site");
    } else if (members && strchr(members, '(')) {
        phrase_distribution(setup, ": ", members);
    } else if (members) {
        phrase_nodes(setup, ": ", members);
    }

    if (members)
        description_tell(setup, section->title, "members");
}

static void add_held_source(Description *setup, const Section *section)
{
    g_autofree char *metric = g_strdup_printf("sources[nodes.%s]", section->name);
    size_t holding = 0, runs = 0;
    FOR_ITEMS (const RowId, row, setup->rows) {
        holding += samples_named(setup->samples, *row, metric).count;
        runs += samples_named(setup->samples, *row, "events").count;
    }

    if (holding)
        g_string_append_printf(setup->text, ", with %s source%s", setup_only_source(setup) ? "the" : "a",
                               holding < runs ? " in some runs" : "");
}

static void add_node_set(Description *setup, const Section *section)
{
    phrase_new_line(setup);
    g_string_append(setup->text, "; ");
    (void)add_node_set_subject(setup, section);
    add_members(setup, section, "members");
    add_held_source(setup, section);
    phrase_other_keys(setup, section);
}

static bool add_link_subject(Description *setup, const Section *section)
{
    phrase_value(setup, "the link ", section->name);
    g_string_append(setup->text, " differs");
    return true;
}

static void add_link_property(Description *setup, const Section *section, const char *key)
{
    g_autofree char *words = g_strconcat(", ", key, " ", NULL);
    phrase_key(setup, words, section->title, key);
}

static const Clause link_clauses[] = {
    { "latency", add_link_property }, { "bandwidth", add_link_property }, { "loss", add_link_property }, { 0 }
};

static void add_link(Description *setup, const Section *section)
{
    if (!section->entries->len) /* it only has its messages counted */
        return;

    phrase_new_line(setup);
    g_string_append(setup->text, "; ");
    (void)add_link_subject(setup, section);

    gsize without_keys = setup->text->len;
    for (const Clause *clause = link_clauses; clause->keys; clause++)
        clause->add(setup, section, clause->keys);
    phrase_section_end(setup, section, without_keys, without_keys);
}

/* In the order of the set-up.  A clause without keys is not for the lines of the variants. */
static const Clause network_clauses[] = {
    { "latency", add_latency },
    { "access", add_plain_property },
    { "jitter", add_plain_property },
    { "upload", add_plain_property },
    { "download", add_plain_property },
    { "link-bandwidth", add_plain_property },
    { "rate shaped", add_rate_limit },
    { "classes", add_plain_property },
    { "", add_unlimited_bandwidth },
    { "loss", add_loss },
    { "sites site-upload site-download", add_sites },
    { 0 },
};

void setup_add_network(Description *setup, const char *stored)
{
    for (const Clause *clause = network_clauses; clause->keys; clause++)
        clause->add(setup, NULL, clause->keys);
    g_string_append(setup->text, stored);

    phrase_sections(setup, "network", "networks", phrase_other_keys);
    phrase_sections(setup, "nodes", "node sets", add_node_set);
    phrase_sections(setup, "link", "special links", add_link);
}

const SectionWording network_wording = { "network", NULL, network_clauses };

const SectionWording node_set_wording = { "nodes", add_node_set_subject,
                                          (const Clause[]){ { "members", add_members }, { 0 } } };

const SectionWording link_wording = { "link", add_link_subject, link_clauses };
