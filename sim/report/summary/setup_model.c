/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the protocol, overlay, links, node sets and workloads of a set-up, as far as all its rows share them. */
#include <string.h>

#include "registry.h"
#include "report/summary/setup_private.h"

static void add_shared(Description *setup, const char *words, const char *section, const char *key)
{
    phrase_distribution(setup, words, description_shared(setup, section, key));
}

static void add_overlay(Description *setup)
{
    const char *kind = description_shared(setup, "overlay", "kind");
    KeyValues path = description_values(setup, "overlay", "path");
    if (!kind || path.varies)
        return;

    if (path.text) {
        g_autofree char *file = g_path_get_basename(path.text);
        phrase_value(setup, "; the graph ", file);
        return;
    }

    phrase_value(setup, "; ", kind);
    g_string_append(setup->text, " overlay");
    if (description_shared(setup, "overlay", "degree"))
        add_shared(setup, " of degree ", "overlay", "degree");
    else
        add_shared(setup, " of arity ", "overlay", "arity");
}

static void add_links(Description *setup)
{
    const char *latency = description_shared(setup, "network", "latency");
    g_autofree char *inner = NULL;
    g_autofree char *function = latency ? parse_call(latency, &inner) : NULL;
    bool is_model = false;
    for (guint i = 0; function && networks[i]; i++)
        is_model |= strcmp(networks[i]->variant.name, function) == 0;

    if (is_model)
        phrase_value(setup, "; latency model ", function);
    else
        phrase_distribution(setup, "; link latency ", latency);
    add_shared(setup, "; upload bandwidth ", "network", "upload");
    add_shared(setup, "; download bandwidth ", "network", "download");
}

static void add_sites(Description *setup)
{
    const char *sites = description_shared(setup, "network", "sites");
    if (!sites)
        return;

    double count;
    if (parse_number(sites, &count, NULL))
        phrase_count(setup, "; ", (Range){ count, count }, "site");
    else
        phrase_value(setup, "; sites by ", sites);
    add_shared(setup, ", site uplink ", "network", "site-upload");
    add_shared(setup, ", site downlink ", "network", "site-download");
}

static void add_node_set(Description *setup, const Section *section)
{
    const char *members = description_shared(setup, section->title, "members");
    bool is_share = members && g_str_has_suffix(members, "%");
    phrase_value(setup, "; set ", section->name);
    phrase_value(setup, is_share ? " with " : " with members ", members);
    if (is_share)
        g_string_append(setup->text, " of the nodes");

    for (guint i = 0; i < section->entries->len; i++) {
        const char *key = g_array_index(section->entries, Entry, i).key;
        const char *dot = strrchr(key, '.');
        if (!dot || !description_shared(setup, section->title, key))
            continue;

        phrase_value(setup, ", ", dot + 1);
        add_shared(setup, " ", section->title, key);
    }
}

/* The value that all rows have, be it the default; NULL if there is none. */
static const char *shared_or_default(const Description *setup, const char *section, const Variant *kind,
                                     const char *key)
{
    if (description_values(setup, section, key).text)
        return description_shared(setup, section, key);

    const Param *param = params_find(kind->params, key);
    return param && param->fallback && *param->fallback ? param->fallback : NULL;
}

static void add_pace(Description *setup, const char *section, const Variant *kind)
{
    KeyValues burst = description_values(setup, section, "burst");
    bool is_single = g_strcmp0(description_shared(setup, section, "publications"), "1") == 0;
    if (burst.varies || is_single)
        return;

    if (burst.text) {
        phrase_distribution(setup, ", in bursts of ", burst.text);
        phrase_distribution(setup, " every ", shared_or_default(setup, section, kind, "burst-every"));
    } else if (description_values(setup, section, "rate").text) {
        add_shared(setup, " at ", section, "rate");
    } else {
        phrase_distribution(setup, ", one every ", shared_or_default(setup, section, kind, "interval"));
    }
}

static void add_workload(Description *setup, const Section *section)
{
    const char *name = description_shared(setup, section->title, "kind");
    const Variant *kind = name ? category_find(category_of("workload"), name, NULL) : NULL;
    if (!kind || !params_find(kind->params, "publications"))
        return;

    gsize start = setup->text->len;
    phrase_distribution(setup, " of ", shared_or_default(setup, section->title, kind, "size"));
    add_pace(setup, section->title, kind);
    if (setup->text->len > start)
        g_string_insert(setup->text, (gssize)start, "; publications");
}

void setup_add_model(Description *setup)
{
    add_shared(setup, "; protocol ", "protocol", "kind");
    add_overlay(setup);
    add_links(setup);
    add_sites(setup);
    phrase_sections(setup, "nodes", "node sets", add_node_set);
    phrase_sections(setup, "workload", "workloads", add_workload);
}
