/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the network of a set-up, with its sites, node sets and special links. */
#include <string.h>

#include "registry.h"
#include "report/summary/setup_private.h"

/* Only a duration or a common distribution is certainly no model, which could bring its own bandwidth or loss. */
static bool is_plain_latency(const char *text)
{
    static const char *const laws[] = { "uniform", "exponential", "normal", "lognormal", NULL };
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text, &inner);
    return function ? g_strv_contains(laws, function) : parse_duration(text, &(SimTime){ 0 }, NULL);
}

/* True if a setting can give some links or nodes a bandwidth or loss of their own. */
static bool can_change_links(const Section *section, const Entry *entry)
{
    static const char *const plain[] = { "jitter", "access", "loss", "upload", "download", NULL };
    if (entry->layer == LAYER_SUPPLIED)
        return false;

    if (g_str_equal(section->kind, "network"))
        return g_str_equal(entry->key, "latency") ? !is_plain_latency(entry->value)
                                                  : !g_strv_contains(plain, entry->key);
    if (g_str_equal(section->kind, "overlay"))
        return g_str_equal(entry->key, "path") || g_str_equal(entry->key, "node-table");
    if (g_str_equal(section->kind, "scenario"))
        return g_str_equal(entry->key, "run-on");
    return g_str_equal(section->kind, "link") || g_str_equal(section->kind, "nodes");
}

/* True if the keys upload, download and loss say all about bandwidth and loss. */
static bool is_plain_network(const Description *setup)
{
    for (guint i = 0; i < setup->rows->len; i++) {
        const SummaryRow *row = description_row(setup, i);
        const Ini *settings = settings_of(setup->samples, row->variant, row->point);
        if (!settings_section(settings, "network"))
            return false;

        for (guint s = 0; s < settings->sections->len; s++) {
            const Section *section = settings->sections->pdata[s];
            for (guint k = 0; k < section->entries->len; k++)
                if (can_change_links(section, &g_array_index(section->entries, Entry, k)))
                    return false;
        }
    }
    return true;
}

static bool is_set(const Description *setup, const char *key)
{
    return description_values(setup, "network", key).text != NULL;
}

/* A screen lists the properties of the links with commas. */
static const char *separator(const Description *setup)
{
    return setup->is_caption || !setup->text->len ? "; " : ", ";
}

static void add_property(Description *setup, const char *name, const char *key)
{
    g_autofree char *words = g_strconcat(separator(setup), name, " ", NULL);
    if (setup->is_caption)
        (void)phrase_known(setup, words, "network", key);
    else
        phrase_key(setup, words, "network", key);
}

static void add_latency(Description *setup)
{
    KeyValues latency = description_values(setup, "network", "latency");
    const char *text = latency.varies ? latency.base : latency.text;
    g_autofree char *inner = NULL;
    g_autofree char *function = text ? parse_call(text, &inner) : NULL;
    bool is_model = false;
    for (guint i = 0; function && networks[i]; i++)
        is_model |= strcmp(networks[i]->variant.name, function) == 0;

    const char *name = setup->is_caption ? "link latency" : "latency";
    add_property(setup, is_model ? "latency model" : name, "latency");
    add_property(setup, "access latency", "access");
    add_property(setup, "jitter", "jitter");
}

static void add_bandwidth(Description *setup)
{
    add_property(setup, setup->is_caption ? "upload bandwidth" : "upload per node", "upload");
    add_property(setup, setup->is_caption ? "download bandwidth" : "download per node", "download");
    add_property(setup, "rate limit per node", "rate");
    if (description_shared(setup, "network", "classes")) {
        g_string_append(setup->text, "; bandwidth by class");
        description_tell(setup, "network", "classes");
    }
}

static void add_sites(Description *setup)
{
    const char *sites = description_shared(setup, "network", "sites");
    if (!sites)
        return;

    double count;
    description_tell(setup, "network", "sites");
    if (parse_number(sites, &count, NULL))
        phrase_count(setup, "; ", (Range){ count, count }, "site");
    else
        phrase_value(setup, "; sites by ", sites);
    phrase_shared(setup, ", site uplink ", "network", "site-upload");
    phrase_shared(setup, ", site downlink ", "network", "site-download");
}

static void add_node_set(Description *setup, const Section *section)
{
    const char *members = description_shared(setup, section->title, "members");
    bool is_share = members && g_str_has_suffix(members, "%");
    phrase_new_line(setup);
    phrase_value(setup, setup->is_caption ? "; set " : "; node set ", section->name);
    phrase_value(setup, is_share ? " with " : " with members ", members);
    if (is_share)
        g_string_append(setup->text, " of the nodes");

    for (guint i = 0; i < section->entries->len; i++) {
        const char *key = g_array_index(section->entries, Entry, i).key;
        const char *dot = strrchr(key, '.');
        if (!dot || !description_shared(setup, section->title, key))
            continue;

        phrase_value(setup, ", ", dot + 1);
        phrase_shared(setup, " ", section->title, key);
    }
}

static void add_other_network_keys(Description *setup, const Section *section)
{
    phrase_other_keys(setup, "; ", section, section_kind("network")->params);
}

/* Returns false unless the sweep sets the loss to a few percentages. */
static bool add_swept_loss(Description *setup)
{
    g_autofree char *shares = description_swept_values(setup, "network", "loss");
    if (!shares || !g_str_has_suffix(shares, "%"))
        return false;

    phrase_new_line(setup);
    g_string_append_printf(setup->text, "; the share of messages lost is set to %s", shares);
    description_tell(setup, "network", "loss");
    return true;
}

static void add_loss(Description *setup, bool is_plain)
{
    const char *shared = description_shared(setup, "network", "loss");
    bool is_final =
        !setup->is_caption && description_values(setup, "network", "loss").percent.max > 0 && all_send_datagrams(setup);

    if (is_plain && !is_set(setup, "loss")) {
        g_string_append(setup->text, ", no loss");
    } else if (is_plain && is_final && shared && g_str_has_suffix(shared, "%")) {
        phrase_new_line(setup);
        phrase_shared(setup, "; ", "network", "loss");
        g_string_append(setup->text, " of the messages are lost, and the network does not resend them");
    } else {
        if (!is_plain || !add_swept_loss(setup))
            add_property(setup, "loss", "loss");
        if (is_final)
            g_string_append(setup->text, "; the network does not resend lost messages");
    }
}

void setup_add_network(Description *setup)
{
    bool is_plain = !setup->is_caption && is_plain_network(setup);
    add_latency(setup);
    add_bandwidth(setup);
    if (is_plain && !is_set(setup, "upload") && !is_set(setup, "download"))
        phrase_value(setup, separator(setup), "unlimited bandwidth");
    add_sites(setup);
    add_loss(setup, is_plain);

    phrase_sections(setup, "network", "networks", add_other_network_keys);
    phrase_sections(setup, "nodes", "node sets", add_node_set);
    phrase_new_line(setup);
    phrase_sections(setup, "link", "special links", phrase_section);
}
