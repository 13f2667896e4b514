/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that need several sections of the communication models. */
#include <string.h>

#include "core/fault.h"
#include "core/formatted.h"
#include "core/suggest.h"
#include "core/warning.h"
#include "model/built_in.h"
#include "model/route.h"
#include "scenario/make.h"
#include "scenario/node_names.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets.h"

/* The view that a section of a communication model has of its scenario (model/model.h). */
struct ModelCheck {
    const Scenario *scenario;
    const Keys *keys; /* of the section; NULL if nothing is reported */
    bool is_stored;
};

const void *model_config(const ModelCheck *check, const char *section, const char *name)
{
    FOR_PARTS (part, check->scenario->models)
        if (strcmp(part->variant->name, section) == 0 && strcmp(part->name, name) == 0) return part->config;
    return NULL;
}

const void *model_config_at(const ModelCheck *check, const char *section, uint32_t i, const char **name)
{
    FOR_PARTS (part, check->scenario->models) {
        if (strcmp(part->variant->name, section) != 0 || i-- > 0) continue;
        *name = part->name;
        return part->config;
    }
    return NULL;
}

void model_fault(ModelCheck *check, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    keys_fault(check->keys, key, "%s", what);
}

bool model_is_stored(const ModelCheck *check) { return check->is_stored; }

void model_warn(ModelCheck *check, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    keys_warn(check->keys, key, "%s", what);
}

void model_note(ModelCheck *check, const char *key, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);
    keys_note(check->keys, key, "%s", what);
}

bool model_refer_any(ModelCheck *check, const char *key, const char *const *sections, const char *name)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    FOR_PARTS (part, check->scenario->models) {
        if (!g_strv_contains(sections, part->variant->name)) continue;
        if (strcmp(part->name, name) == 0) return true;
        g_ptr_array_add(names, (gpointer)part->name);
    }
    g_autofree char *kinds = g_strjoinv("] or [", (char **)sections);
    g_autofree char *hint = names->len ? suggest_from(name, names)
                                       : g_strdup_printf("; add a section [%s %s]", sections[0], name);
    model_fault(check, key, "unknown [%s] '%s'%s", kinds, name, hint);
    return false;
}

bool model_refer(ModelCheck *check, const char *key, const char *section, const char *name)
{
    return model_refer_any(check, key, (const char *const[]){ section, NULL }, name);
}

void model_check_node(ModelCheck *check, const char *key, NodeId node)
{
    uint32_t nodes = check->scenario->nodes;            /* 0: not known, because the overlay has an error */
    if (nodes && node != NODE_NONE && node >= nodes)
        model_fault(check, key, "unknown node %u; use 0 to %u", node, nodes - 1);
}

uint32_t model_count_nodes(const ModelCheck *check, const Nodes *set, uint32_t unknown)
{
    const NodeSet *named = set->kind == NODES_SET ? node_set_named(check->scenario->sets, set->group) : NULL;
    if (named)
        set = &named->members;

    uint32_t size = nodes_count(set, check->scenario->nodes);
    return size == SET_SIZE_UNKNOWN ? unknown : size;
}

GArray *model_process_hosts(const ModelCheck *check, const char *names)
{
    g_autoptr(GArray) hosts = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_auto(GStrv) list = parse_list(names);
    for (char **name = list; *name; name++) {
        uint32_t low, high, places, nodes = check->scenario->nodes;
        if (!**name) continue;

        g_autofree char *base = NULL, *fault = process_name_read(*name, &base, &low, &high);
        const void *config = fault ? NULL : model_config(check, "process", base);
        if (!config || !process_section_fits(config, nodes) || low >= process_section_count(config)) return NULL;

        /* The members of a named set are found among all nodes. */
        const Nodes *selection = process_section_selection(config);
        uint32_t listed = selection->kind == NODES_SET ? nodes : model_count_nodes(check, selection, nodes);
        if (listed > FIXED_NODES_MOST) return NULL;

        Random random = random_stream(0, "check", 0);
        g_autofree NodeId *offered = process_section_nodes(config, nodes, &random, &places);
        for (uint32_t i = low; places && i <= high && i < process_section_count(config); i++)
            g_array_append_val(hosts, offered[i % places]);
    }
    return g_steal_pointer(&hosts);
}

/* True if all processes of a name such as worker[0..3] run on this node, or if the name is wrong. */
static bool runs_on(const ModelCheck *check, const char *name, NodeId node)
{
    g_autoptr(GArray) hosts = model_process_hosts(check, name);
    for (guint i = 0; hosts && i < hosts->len; i++)
        if (g_array_index(hosts, NodeId, i) != node) return false;
    return true;
}

uint32_t model_check_nodes(const ModelCheck *check) { return check->scenario->nodes; }

void model_check_address(ModelCheck *check, NodeId node, const char *processes)
{
    model_check_node(check, "address", node);
    g_auto(GStrv) names = parse_list(processes);
    for (char **name = names; node != NODE_NONE && *name; name++) {
        if (runs_on(check, *name, node)) continue;
        model_warn(check, "address", "the node n%lu has no effect, because a server listens on the node of its "
                   "process; set 'node' in the [process] section of '%s'",
                   scenario_node_number(check->scenario, node), *name);
        return;
    }
}

/* Checks that the object that the key names exists in a section of this kind.  Some communication models have their
 * own rules for the names of objects. */
static void check_object(ModelCheck *check, const char *key, const char *section)
{
    const char *name = keys_value(check->keys, key);
    const Variant *variant;
    if (model_of(section, &variant) && model_kind(variant)->refer) (void)model_kind(variant)->refer(check, key, name);
    else (void)model_refer(check, key, section, name);
}

/* Checks that the node (such as n3) or the process that the key names exists. */
static void check_host(ModelCheck *check, const char *key)
{
    const char *host = keys_value(check->keys, key);
    NodeId node;
    if (failure_host_read(host, &node)) model_check_node(check, key, node);
    else check_object(check, key, "process");
}

/* Checks that the nodes of each link exist.  Syntax errors were already reported. */
static void check_links(ModelCheck *check, const char *key)
{
    g_auto(GStrv) list = parse_list(keys_value(check->keys, key));
    NodeId a, b;
    for (char **link = list; *link; link++)
        if (failure_link_read(*link, &a, &b)) model_check_node(check, key, MAX(a, b));
}

void fits_target(const Making *making, const Part *part)
{
    const char *kind = ((const Failure *)part->variant)->target;
    ModelCheck check = { making->scenario, making_keys(making, "failure", part->name), false };
    if (keys_given(check.keys, "links")) check_links(&check, "links");
    else if (keys_given(check.keys, "below")) check_host(&check, "below");
    else if (!keys_given(check.keys, "target")) return;
    else if (strcmp(kind, FAILURE_LINK) == 0) check_links(&check, "target");
    else if (strcmp(kind, FAILURE_HOST) == 0) check_host(&check, "target");
    else check_object(&check, "target", kind);
}

/* Reports an error if a section has route = overlay, but the overlay cannot route packets. */
static void check_route(ModelCheck *check, const ModelSection *section, const Variant *variant)
{
    const Overlay *overlay = scenario_overlay(check->scenario);
    if (!overlay || !overlay->live || overlay->live->route || overlay->live->next_hop) return;
    if (!route_follows_overlay(variant, section->config)) return;
    g_autofree char *fix = fits_overlays_with(ROUTES_BY_KEY | NEXT_HOPS, NULL);
    model_fault(check, "route", "'overlay' needs routes, but '%s' has none; use a static overlay, %s",
                overlay->variant.name, fix);
}

static void note_warmup(const Making *making)
{
    if (making->scenario->models->len && making->scenario->settings.warmup)
        keys_note(making_keys(making, "scenario", NULL), "warmup",
                  "has no effect on the metrics of the communication models, which cover the whole run; to begin "
                  "later, set 'start' in [process]");
}

void fits_models(Making *making)
{
    note_warmup(making);
    FOR_PARTS (part, making->scenario->models) {
        if (!part->config) continue;
        ModelSection section = { part->variant->name, part->name, part->config };
        ModelCheck check = { making->scenario, making_keys(making, section.section, section.name),
                             making->context.stored.values != NULL };
        check_route(&check, &section, part->variant);
        if (model_kind(part->variant)->check) model_kind(part->variant)->check(&section, &check);
    }
}
