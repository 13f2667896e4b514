/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Replaces the names and numbers that the overlay's file gives its nodes by their positions. */
#include "scenario/node_names.h"

#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/file.h"
#include "core/name_list.h"
#include "core/table/sheet.h"
#include "failure/domains.h"
#include "failure/link_cut.h"
#include "registry/plugins.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets.h"

const Part *scenario_graph(const Scenario *scenario)
{
    return scenario->mesh.variant ? &scenario->mesh : &scenario->overlay;
}

const OverlayFile *scenario_file(const Scenario *scenario)
{
    return overlay_file_of(scenario_graph(scenario)->variant, scenario_graph(scenario)->config);
}

const Names *scenario_names(const Scenario *scenario)
{
    if (scenario->rows && scenario->rows->defines_nodes) return scenario->rows->table->index;
    const Part *parts[] = { &scenario->overlay, &scenario->mesh };
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        const Overlay *overlay = (const Overlay *)parts[i]->variant;
        if (parts[i]->config && overlay->names) return overlay->names(parts[i]->config);
    }
    return NULL;
}

unsigned long scenario_node_number(const Scenario *scenario, NodeId node)
{
    return names_number(scenario_names(scenario), node);
}

char *scenario_node_label(const Scenario *scenario, NodeId node)
{
    uint32_t named;
    char *const *names = scenario_node_names(scenario, &named);
    return node < named ? g_strdup(names[node]) : g_strdup_printf("%lu", scenario_node_number(scenario, node));
}

NodeId scenario_node_named(const Scenario *scenario, const char *name)
{
    const OverlayFile *file = scenario_file(scenario);
    const Names *names = scenario_names(scenario);
    uint64_t number;
    bool whole = cell_whole(name, &number);
    g_autofree char *plain = whole ? g_strdup_printf("%" G_GUINT64_FORMAT, number) : NULL;
    NodeId node = names ? names_find(names, name) : NODE_NONE;
    if (node == NODE_NONE && names && whole) node = names_find(names, plain);
    if (node == NODE_NONE && file && file->ids) node = names_find(file->ids, whole ? plain : name);
    if (node != NODE_NONE || !whole) return node;
    uint32_t nodes = file ? file->used->nodes : scenario->nodes;
    if (!file || !file->numbers) return number < nodes ? (NodeId)number : NODE_NONE;
    /* The numbers of a file that needs no names are ascending. */
    const uint64_t *found = names ? NULL : bsearch(&number, file->numbers, nodes, sizeof number, compare_u64);
    return found ? (NodeId)(found - file->numbers) : NODE_NONE;
}

typedef enum { NO_NODES, NODES, MEMBERS, TARGETS, ADDRESS } Content;

static Content content_of(const Param *param)
{
    if (!param) return NO_NODES;
    if (param->type == PARAM_MEMBERS) return MEMBERS;
    if (key_is(param, KEY_NODE)) return param->type == PARAM_TEXT ? ADDRESS : NODES;
    if (param->type == PARAM_TEXT && (strcmp(param->name, "links") == 0 || strcmp(param->name, "target") == 0))
        return TARGETS;
    return param->type == PARAM_NODES ? NODES : NO_NODES;
}

static bool is_list(const char *value) { return strchr(value, ',') || strstr(value, ".."); }

/* In `members`, a single number is a count.  So a single name becomes a range. */
static char *members_replace(const Names *names, const char *value, GError **error)
{
    uint64_t count;
    if (parse_count(value, &count, NULL)) return g_strdup(value);
    g_autofree char *numbers = names_replace(names, value, error);
    if (!numbers || !parse_count(numbers, &count, NULL)) return g_steal_pointer(&numbers);
    return g_strconcat(numbers, "..", numbers, NULL);
}

static char *address_replace(const Names *names, const char *value, GError **error)
{
    const char *port = strchr(value, ':');
    if (!names_numbers(names) || !port || *value != 'n' || !g_ascii_isdigit(value[1])) return g_strdup(value);
    g_autofree char *node = g_strndup(value + 1, (gsize)(port - value - 1));
    g_autofree char *number = names_replace(names, node, error);
    return number ? g_strconcat("n", number, port, NULL) : NULL;
}

/* Returns the value with numbers in place of names; free it.  NULL after an error. */
static char *without_names(const Names *names, const Keys *keys, const char *key, const Param *param)
{
    const char *value = keys_value(keys, key);
    Content content = content_of(param);
    if (!names || (param == nodes_params && !is_list(value))) return g_strdup(value);   /* [nodes NAME] reads a place */
    g_autoptr(GError) error = NULL;
    char *numbers = content == MEMBERS ? members_replace(names, value, &error)
                  : content == ADDRESS ? address_replace(names, value, &error)
                                       : names_replace(names, value, &error);
    /* An unknown name of a target can be that of a process. */
    if (!numbers && (content != TARGETS || error->code == SIM_ERROR_RANGE)) keys_fault(keys, key, "%s", error->message);
    return numbers;
}

static void name_key(const Making *making, Keys *keys, const char *key, const Param *param)
{
    /* After an error, these valid values avoid a second one for the same key. */
    static const char *const valid[] = { [NODES] = "0", [MEMBERS] = "1", [TARGETS] = NULL, [ADDRESS] = "n0:1" };
    Content content = content_of(param);
    if (content == NO_NODES) return;

    const Keys *overlay = making_keys(making, "overlay", NULL);
    bool names_are_lost = making->table_failed && !making->names &&
                          (making->scenario->overlay.config || (overlay && keys_given(overlay, "node-table")));
    if (link_cut_is_links(param)) {
        g_autofree char *links = names_are_lost ? NULL : links_replace(making, keys, key);
        keys_replace(keys, key, links ? links : "0-1");
        return;
    }

    g_autofree char *numbers = names_are_lost ? NULL : without_names(making->names, keys, key, param);
    bool is_name = numbers && making->names && names_find(making->names, numbers) != NODE_NONE;
    if (numbers && !is_name && (param->type != PARAM_TEXT || making->scenario->rows)) {
        g_autofree char *selector = numbers;
        bool single = param->type != PARAM_NODES && param->type != PARAM_MEMBERS;
        numbers = where_replace(making, keys, key, selector, content == MEMBERS, single);
    }
    if (numbers || valid[content]) keys_replace(keys, key, numbers ? numbers : valid[content]);
}

/* Returns the position of the node whose name is this number, in a file that mixes names and numbers; or NODE_NONE. */
static NodeId node_called(const OverlayFile *file, NodeId number)
{
    char name[sizeof "4294967295"];
    g_snprintf(name, sizeof name, "%u", number);
    return names_find(file->names, name);
}

static bool is_renumbered(const OverlayFile *file, NodeId node)
{
    NodeId namesake = node_called(file, node);
    return namesake != NODE_NONE && namesake != node;
}

/* Returns the node at the start of a text such as "3, 5" or "n3", if the file has another number for it. */
static NodeId first_renumbered(const OverlayFile *file, const char *text)
{
    text += *text == 'n';
    uint64_t node = g_ascii_strtoull(text, NULL, 10);
    bool exists = g_ascii_isdigit(*text) && node < file->used->nodes;
    return exists && is_renumbered(file, (NodeId)node) ? (NodeId)node : NODE_NONE;
}

/* Returns a node that has another number in the file: one that the scenario names, else the first, else NODE_NONE. */
static NodeId find_renumbered(const Making *making, const OverlayFile *file)
{
    NodeId node = NODE_NONE;
    for (guint s = 0; node == NODE_NONE && s < making->setting->sections->len; s++) {
        const Section *section = making->setting->sections->pdata[s];
        Vocabulary words = section_vocabulary(section);
        if (section->type == section_kind("link") && section->name) node = first_renumbered(file, section->name);
        for (unsigned i = 0; node == NODE_NONE && keys_name(section->keys, i); i++) {
            const char *key = keys_name(section->keys, i), *value = keys_value(section->keys, key);
            Content content = content_of(vocabulary_find(&words, key));
            if (content != NO_NODES && (content != MEMBERS || is_list(value))) node = first_renumbered(file, value);
        }
    }
    for (NodeId v = 0; node == NODE_NONE && v < file->used->nodes; v++)
        if (is_renumbered(file, v)) node = v;
    return node;
}

static void note_mixed_names(const Making *making)
{
    const OverlayFile *file = scenario_file(making->scenario);
    if (!file || file->numbers || !file->names) return;
    const char *numbering = keys_value(making_keys(making, "overlay", NULL), "numbers");
    if (g_strcmp0(numbering, "position") == 0 || !parts_first(making->parts, file, NULL)) return;
    NodeId node = find_renumbered(making, file);
    if (node == NODE_NONE) return;

    g_autofree char *name = error_text(file->used->names[node]);
    g_autofree char *note = g_strdup_printf("Banyan counts the nodes from 0, so node %u of the scenario is node %s of "
                                            "the file, which mixes numbers and names; for the file's node %u, write "
                                            "%u, or number all nodes", node, name, node, node_called(file, node));
    file_note(file->path, note, "");
}

static bool is_node_name(const Names *names, const char *word)
{
    uint32_t count = 0;
    char *const *list = names ? names_list(names, &count) : NULL;
    for (NodeId v = 0; v < count; v++)
        if (strcmp(list[v], word) == 0)
            return true;
    return false;
}

/* Refuses nodes = west in a failure, if that names a place or a set.  Call it before name_key(). */
static void refuse_bare_selector(const Making *making, Keys *keys, const Variant *kind)
{
    const Param *param = params_find(kind->params, "nodes");
    const char *value = param && param->type == PARAM_NODES ? keys_value(keys, "nodes") : NULL;
    if (!value || strchr(value, '('))
        return;

    g_autofree char *numbers = making->names ? names_replace(making->names, value, NULL) : g_strdup(value);
    g_auto(Nodes) nodes = { 0 };
    if (numbers && nodes_parse(numbers, &nodes, NULL))
        return;

    g_autofree char *selector = is_node_name(making->names, value) ? NULL : selector_named(making, value);
    if (selector) {
        keys_fault(keys, "nodes", "'%s' is not a node; write %s", value, selector);
        keys_replace(keys, "nodes", "all"); /* avoids a second error */
    }
}

/* Call it after name_key(), which leaves place(…) as it is. */
static void name_failure(const Making *making, Keys *keys, const Variant *kind)
{
    const Param *nodes = params_find(kind->params, "nodes");
    const char *value = nodes && nodes->type == PARAM_NODES ? keys_value(keys, "nodes") : NULL;
    g_autofree char *places = value ? places_as_set(value) : NULL;
    if (places)
        keys_replace(keys, "nodes", places);

    if (!registry_is_added(kind) && params_find(kind->params, DOMAINS_KEY))
        making_domain_column(making, keys);
}

void making_name_nodes(Making *making)
{
    note_mixed_names(making);
    making->names = scenario_names(making->scenario);
    FOR_SECTIONS (section, making->setting->sections) {
        Vocabulary words = section_vocabulary(section);
        bool is_failure = section->type == section_kind("failure") && words.variant;
        if (is_failure)
            refuse_bare_selector(making, section->keys, words.variant);

        const char *key;
        for (unsigned i = 0; (key = keys_name(section->keys, i)); i++)
            name_key(making, section->keys, key, vocabulary_find(&words, key));
        if (is_failure)
            name_failure(making, section->keys, words.variant);
    }
}
