/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/sets/file_links.h"

#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/file.h"
#include "core/spelling.h"
#include "graph/analyse.h"
#include "graph/format/link_values.h"
#include "network/file_links.h"
#include "scenario/effect/effects.h"
#include "scenario/extra_links.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"
#include "scenario/parents.h"

typedef struct {
    const char *name;
    const char *stand_in; /* the value with which the section is filled */
    Unit kind;
    const char *units, *plural; /* for messages */
} LinkKey;

enum { LOSS, BANDWIDTH, LINK_KEYS };

static const LinkKey link_keys[LINK_KEYS] = {
    [LOSS] = { "loss", "0", UNIT_SHARE, "%, or no unit for probabilities", "losses" },
    [BANDWIDTH] = { "link-bandwidth", "unlimited", UNIT_BANDWIDTH, "bit/s, kbit/s, Mbit/s, Gbit/s, kB/s or MB/s",
                    "bandwidths" },
};

/* ---- the keys ---- */

static const Section *network_section(const Making *making)
{
    return ini_section(making->setting, section_kind("network"), NULL);
}

/* Returns the arguments of link(…), or NULL if the key has another value.  Free them. */
static char *written_arguments(const Section *section, const char *key)
{
    return call_arguments(written_value_or(section, key, ""), "link");
}

bool is_link_column(const Section *section, const char *key)
{
    g_autofree char *arguments = written_arguments(section, key);
    for (int i = 0; arguments && i < LINK_KEYS; i++)
        if (strcmp(key, link_keys[i].name) == 0)
            return true;
    return false;
}

void file_links_defer(const Making *making)
{
    const Section *section = network_section(making);
    for (int i = 0; i < LINK_KEYS; i++)
        if (is_link_column(section, link_keys[i].name))
            keys_replace(section->keys, link_keys[i].name, link_keys[i].stand_in);
}

/* A run reads the latencies, but only the check of a scenario can give notes on files. */
static void note_latency_unit(const Scenario *scenario, const OverlayFile *file)
{
    const Part *latency = &scenario->latency;
    if (!latency->variant || !latency->config || !g_str_equal(latency->variant->name, "link"))
        return;

    Subject subject = { .scenario = scenario, .part = latency };
    g_autofree char *attribute = setting_text(subject_setting(&subject, "attribute"));
    g_autofree char *unit = setting_text(subject_setting(&subject, "unit"));
    if (!attribute || !unit || g_str_equal(unit, "own"))
        return;

    g_autofree char *note = latency_unit_conflict(file->used, file->details.format, attribute, unit);
    if (note)
        file_note(file->path, note, "");
}

static const double *read_column(const OverlayFile *file, const LinkKey *key, const char *text, GError **error)
{
    g_auto(GStrv) arguments = split_unquoted(text, ',');
    if (!*arguments[0] || g_strv_length(arguments) > 2) {
        error_set(error, SIM_ERROR_SYNTAX, "wrong arguments in 'link(%s)'; write link(COLUMN) or link(COLUMN, UNIT)",
                  text);
        return NULL;
    }

    const char *unit = arguments[1] ? unit_argument(arguments[1], key->kind) : NULL;
    if (arguments[1] && !unit) {
        error_set(error, SIM_ERROR_SYNTAX, "unknown unit '%s'; use %s", arguments[1], key->units);
        return NULL;
    }

    g_autofree char *title = quotes_removed(arguments[0]);
    const LinkColumn *column = topology_find_column(file->used, title, error);
    if (!column)
        return NULL;

    g_autofree char *note = format_unit_conflict(file->details.format, column->name, key->kind, unit);
    if (note)
        file_note(file->path, note, "");
    return overlay_file_values(file, &(LinkQuantity){ column->name, key->kind, unit }, error);
}

/* A variant or sweep point that replaces the key does so on purpose. */
static void note_unused(const Making *making, const OverlayFile *file, const LinkKey *key)
{
    const Entry *entry = section_entry(network_section(making), key->name);
    LinkQuantity guess;
    if ((entry && entry->layer != LAYER_FILE) || !parts_first(making->parts, file, key) ||
        !link_quantity_guess(file->used, file->details.format, key->kind, &guess))
        return;

    bool is_guessed = guess.unit && !format_defined_unit(file->details.format, guess.column, key->kind);
    g_autofree char *line = link_quantity_line(&guess);
    file_notef(file->path, "the column '%s' is not used; to take the %s from it, write '%s' in [network]%s",
               guess.column, key->plural, line, is_guessed ? ", if that is its unit" : "");
}

/* Returns the value of each directed link; NULL if the key names no column, or after an error. */
static const double *values_of(const Making *making, const OverlayFile *file, const LinkKey *key)
{
    const Section *section = network_section(making);
    g_autofree char *arguments = written_arguments(section, key->name);
    if (!arguments) {
        if (file)
            note_unused(making, file, key);
        return NULL;
    }

    if (!file) {
        keys_fault(section->keys, key->name,
                   "link(%s) needs an overlay from a file, but '%s' is generated; use kind = file, or another value",
                   arguments, making->scenario->overlay.variant->name);
        return NULL;
    }

    g_autoptr(GError) error = NULL;
    const double *values = read_column(file, key, arguments, &error);
    if (!values)
        keys_fault(section->keys, key->name, "%s", error->message);
    return values;
}

/* ---- the rules ---- */

char *file_link_name(const Topology *topology, NodeId a, NodeId b)
{
    if (!topology->names)
        return g_strdup_printf("%u-%u", a, b);

    g_autofree char *name = g_strjoin("-", topology->names[a], topology->names[b], NULL);
    return error_text(name);
}

/* Returns UINT32_MAX if the nodes of the rule are not neighbors. */
static uint32_t link_of_rule(const Graph *graph, const LinkRule *rule)
{
    return rule->b < graph->nodes ? graph_find(graph, rule->a, rule->b) : UINT32_MAX;
}

/* Appends an empty rule for each link that has no section. */
static void add_rules(NetworkSettings *network, const Topology *topology)
{
    const Graph *graph = topology->graph;
    g_autofree bool *has_section = g_new0(bool, graph->first[graph->nodes] + 1);
    for (uint32_t i = 0; i < network->link_count; i++) {
        uint32_t link = link_of_rule(graph, &network->links[i]);
        if (link != UINT32_MAX)
            has_section[link] = true;
    }

    size_t room = network->link_count + graph_links(graph);
    network->links = g_renew(LinkRule, network->links, room);
    network->file_links = g_new0(FileLink, room);

    for (NodeId a = 0; a < graph->nodes; a++) {
        for (uint32_t link = graph->first[a]; link < graph->first[a + 1]; link++) {
            NodeId b = graph->links[link].to;
            if (b < a || has_section[link])
                continue;

            network->file_links[network->link_count].is_implied = true;
            network->links[network->link_count++] = (LinkRule){ .a = a,
                                                                .b = b,
                                                                .latency = -1,
                                                                .bandwidth.kind = LAW_ABSENT,
                                                                .mtu = UINT64_MAX,
                                                                .name = file_link_name(topology, a, b) };
        }
    }
}

static void set_losses(LinkRule *rule, FileLink *link, double there, double back)
{
    link->has_loss = true;
    link->loss[0].good = there;
    link->loss[1].good = back;

    rule->loses = true;
    rule->loss = (Loss){ .good = fmax(there, back) };
}

static void set_rates(LinkRule *rule, FileLink *link, double there, double back)
{
    link->has_bandwidth = true;
    link->rate[0] = there;
    link->rate[1] = back;

    if (isfinite(fmin(there, back)))
        rule->bandwidth = (Distribution){ .kind = LAW_CONSTANT, .a = fmin(there, back) };
}

/* The keys of a section [link] win. */
static void fill_rule(const Making *making, uint32_t index, const double *losses, const double *rates)
{
    NetworkSettings *network = &making->scenario->network;
    const Graph *graph = scenario_file(making->scenario)->used->graph;
    LinkRule *rule = &network->links[index];
    FileLink *link = &network->file_links[index];
    uint32_t there = link_of_rule(graph, rule);
    if (there == UINT32_MAX)
        return;

    uint32_t back = graph_find(graph, rule->b, rule->a);
    if (losses && !rule->loses)
        set_losses(rule, link, losses[there], losses[back]);

    if (!link->is_implied && keys_given(making_keys(making, "link", rule->name), "bandwidth"))
        return;
    if (rates) {
        set_rates(rule, link, rates[there], rates[back]);
    } else {
        link->has_bandwidth = true;
        rule->bandwidth = network->link_bandwidth;
    }
}

/* An extra link has no row in the file.  Only its latency follows from the rows: it is that of the shortest path. */
static void refuse_extra_links(const Making *making, const OverlayFile *file)
{
    const Keys *overlay = making_keys(making, "overlay", NULL);
    const Section *network = network_section(making);
    for (const LinkKey *key = link_keys; key < link_keys + LINK_KEYS; key++)
        if (is_link_column(network, key->name))
            keys_fault(overlay, EXTRA_LINKS_KEY,
                       "the file has no %s for these links; remove this key, or write one value as '%s' in [network]",
                       key->plural, key->name);

    const Network *kind = scenario_network(making->scenario);
    g_autofree uint32_t *labels = g_new(uint32_t, file->used->nodes + 1);
    uint32_t components = kind && kind->after_overlay ? graph_components(file->used->graph, labels) : 1;
    if (components > 1)
        keys_fault(overlay, EXTRA_LINKS_KEY,
                   "the file has %u components, so a link between them would have no latency; remove this key, or use "
                   "disconnected = largest or another latency",
                   components);
}

void file_links_fill(const Making *making)
{
    Scenario *scenario = making->scenario;
    NetworkSettings *network = &scenario->network;
    if (!network_section(making) || !scenario->nodes)
        return;

    const OverlayFile *file = scenario_file(scenario);
    if (file)
        note_latency_unit(scenario, file);
    if (file && scenario_has_extra_links(scenario) && !scenario_is_directed(scenario))
        refuse_extra_links(making, file);

    const double *losses = values_of(making, file, &link_keys[LOSS]);
    const double *rates = values_of(making, file, &link_keys[BANDWIDTH]);
    if (!file || (!losses && !rates && network->link_bandwidth.kind == LAW_ABSENT))
        return;

    add_rules(network, file->used);
    for (uint32_t i = 0; i < network->link_count; i++)
        fill_rule(making, i, losses, rates);
}

void network_links_free(NetworkSettings *network)
{
    for (uint32_t i = 0; i < network->link_count; i++) {
        LinkRule *rule = &network->links[i];
        if (!file_link_of(network, rule)->has_bandwidth)
            params_clear(link_params, rule);
        g_free(rule->name);
    }

    g_free(network->links);
    g_free(network->file_links);
}
