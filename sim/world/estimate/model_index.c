/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/estimate/model_index.h"

#include <math.h>
#include <string.h>

#include "model/built_in.h"
#include "model/model.h"
#include "world/estimate/burden.h"

bool model_part_is(const Part *part, const char *kind)
{
    return strcmp(part->variant->name, kind) == 0;
}

const char *model_part_text(const Part *part, const char *key)
{
    const char *const *text = part_field(part, key, PARAM_TEXT);
    return text && *text ? *text : "";
}

ModelIndex model_index_new(const Scenario *scenario)
{
    ModelIndex index = { .scenario = scenario,
                         .by_title = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                         .bindings = g_hash_table_new(g_str_hash, g_str_equal) };

    FOR_POINTERS (Part, part, scenario->models) {
        g_hash_table_insert(index.by_title, g_strjoin(" ", part->variant->name, part->name, NULL), part);
        if (!model_part_is(part, "binding"))
            continue;

        const char *source = model_part_text(part, "source");
        guint count = GPOINTER_TO_UINT(g_hash_table_lookup(index.bindings, source));
        g_hash_table_insert(index.bindings, (gpointer)source, GUINT_TO_POINTER(count + 1));
    }
    return index;
}

void model_index_clear(ModelIndex *index)
{
    g_hash_table_unref(index->by_title);
    g_hash_table_unref(index->bindings);
}

const Part *model_index_find(const ModelIndex *index, const char *kind, const char *name)
{
    g_autofree char *title = g_strjoin(" ", kind, name, NULL);
    return g_hash_table_lookup(index->by_title, title);
}

const Part *model_index_service(const ModelIndex *index, const char *name)
{
    const char *at = strchr(name, '@');
    if (at)
        return model_index_find(index, "qmgr", at + 1);

    const Part *service = model_index_find(index, "zmq", name);
    if (!service)
        service = model_index_find(index, "queue", name);

    g_autofree char *owner = name_owner(name);
    return service ? service : model_index_find(index, "broker", owner);
}

/* The node of the processes `first` to `last` of a section; NODE_NONE if they have several, or random ones. */
static NodeId only_node(const Part *process, uint32_t first, uint32_t last)
{
    const Nodes *nodes = part_field(process, "node", PARAM_NODES);
    if (!nodes || nodes->kind != NODES_LISTED || nodes->count != 1)
        return NODE_NONE;

    uint32_t places = nodes->ranges[0].last - nodes->ranges[0].first + 1;
    return places == 1 || first == last ? nodes->ranges[0].first + first % places : NODE_NONE;
}

static void widen_bounds(Processes *all, const Part *process, NodeId only)
{
    const Nodes *nodes = part_field(process, "node", PARAM_NODES);
    if (only != NODE_NONE) {
        all->lowest = MIN(all->lowest, only);
        all->highest = MAX(all->highest, only);
    } else if (nodes && nodes->kind == NODES_LISTED) {
        for (uint32_t i = 0; i < nodes->count; i++) {
            all->lowest = MIN(all->lowest, nodes->ranges[i].first);
            all->highest = MAX(all->highest, nodes->ranges[i].last);
        }
    } else {
        all->lowest = 0;
        all->highest = NODE_NONE;
    }
}

Processes model_index_processes(const ModelIndex *index, const Part *part, const char *key)
{
    Processes all = { .node = NODE_NONE, .lowest = NODE_NONE, .downtime = INFINITY };
    g_auto(GStrv) names = parse_list(model_part_text(part, key));

    for (char **name = names; *name; name++) {
        uint32_t first, last;
        g_autofree char *base = NULL;
        g_autofree char *fault = process_name_read(*name, &base, &first, &last);
        const Part *process = fault ? NULL : model_index_find(index, "process", base);
        if (!process)
            continue;

        last = MIN(last, process_section_count(process->config) - 1);
        NodeId node = only_node(process, first, last);
        all.node = all.count == 0 || all.node == node ? node : NODE_NONE;
        widen_bounds(&all, process, node);
        all.count += last + 1.0 - first;
        all.start = fmax(all.start, estimate_value(process, "start"));
        all.downtime = fmin(all.downtime, process_section_downtime(process->config));
    }
    return all;
}
