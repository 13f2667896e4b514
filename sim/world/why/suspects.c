/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/suspects.h"

#include "core/binary_search.h"
#include "graph/cut_sets.h"
#include "network/file_links.h"
#include "world/availability.h"
#include "world/transport/disturbance.h"
#include "world/transport/pause.h"

char *suspect_title(const Edit *removal)
{
    g_autofree char *section = g_strjoin(" ", removal->section, removal->name, NULL);
    return removal->key ? g_strdup_printf("[%s] %s", section, removal->key) : g_strdup_printf("[%s]", section);
}

Edit suspect_unlimited(const NetworkSettings *network, const LinkRule *rule)
{
    if (file_link_of(network, rule)->has_bandwidth)
        return (Edit){ "network", NULL, "link-bandwidth", "unlimited", false };
    return (Edit){ "link", rule->name, "bandwidth", "unlimited", false };
}

Edit suspect_lossless(const NetworkSettings *network, const LinkRule *rule)
{
    if (rule && rule->loses && !file_link_of(network, rule)->has_loss)
        return (Edit){ "link", rule->name, "loss", "0", false };
    return (Edit){ "network", NULL, "loss", "0", false };
}

void suspect_add_losses(const Scenario *scenario, GArray *removals)
{
    const NetworkSettings *network = &scenario->network;
    bool has_common_loss = loss_any(&network->loss);
    for (uint32_t i = 0; i < network->link_count; i++)
        has_common_loss |= file_link_of(network, &network->links[i])->has_loss && loss_any(&network->links[i].loss);

    Edit removal = suspect_lossless(network, NULL);
    if (has_common_loss)
        g_array_append_val(removals, removal);

    for (uint32_t i = 0; i < network->link_count; i++) {
        removal = suspect_lossless(network, &network->links[i]);
        if (removal.name && loss_any(&network->links[i].loss))
            g_array_append_val(removals, removal);
    }
}

int suspect_find(const Suspects *all, const char *name)
{
    return GPOINTER_TO_INT(g_hash_table_lookup(all->by_name, name)) - 1;
}

int suspect_get(Suspects *all, const char *name, int cause)
{
    int found = suspect_find(all, name);
    if (found != SUSPECT_NONE)
        return found;

    Suspect added = { .name = g_intern_string(name), .cause = cause };
    g_array_append_val(all->list, added);
    g_hash_table_insert(all->by_name, (gpointer)added.name, GUINT_TO_POINTER(all->list->len));
    return (int)all->list->len - 1;
}

int suspect_of_failure(Suspects *all, const char *failure)
{
    g_autofree char *name = g_strconcat("failure.", failure, NULL);
    int found = suspect_find(all, name);
    return found != SUSPECT_NONE ? found : suspect_get(all, SUSPECT_JOIN, DROP_NODE_DOWN);
}

/* ---- downtimes ---- */

/* The begin or end of a downtime. */
typedef struct {
    Downtime at;
    bool up, ends_other;
} Transition;

G_STATIC_ASSERT(offsetof(Downtime, b) == offsetof(GraphElement, b)); /* so downtimes are compared by their place */

/* `transitions` is sorted by time.  A repair ends the oldest open downtime of its section, or of any section. */
static void downtimes_fill(GArray *downtimes, GArray *transitions)
{
    g_array_sort(transitions, graph_element_compare); /* keeps the order of equal items */
    for (guint i = 0, open = 0; i < transitions->len; i++) {
        const Transition *transition = &g_array_index(transitions, Transition, i);
        if (i && graph_element_compare(transition, transition - 1))
            open = downtimes->len;

        if (!transition->up)
            g_array_append_val(downtimes, transition->at);
        while (open < downtimes->len && g_array_index(downtimes, Downtime, open).end != SIM_NEVER)
            open++;

        for (guint k = open; transition->up && k < downtimes->len; k++) {
            Downtime *downtime = &g_array_index(downtimes, Downtime, k);
            if (downtime->end != SIM_NEVER || (downtime->by != transition->at.by && !transition->ends_other))
                continue;
            downtime->end = transition->at.begin;
            break;
        }
    }
}

/* Every dropped copy looks up the downtimes of its nodes. */
static void downtimes_index(Suspects *all, const World *world)
{
    all->nodes = world->nodes;
    all->first_downtime = world_new(world, guint, (size_t)world->nodes + 1);

    guint next = 0;
    for (NodeId v = 0; v <= world->nodes; v++) {
        while (next < all->downtimes->len && g_array_index(all->downtimes, Downtime, next).a < v)
            next++;
        all->first_downtime[v] = next;
    }
}

const Downtime *downtime_next(const Suspects *all, const Downtime *after, NodeId a, NodeId b, SimTime from,
                              SimTime until)
{
    if (a >= all->nodes)
        return NULL;

    const Downtime *list = (const Downtime *)(void *)all->downtimes->data, wanted = { .a = a, .b = b };
    guint low = after ? (guint)(after - list) + 1 : all->first_downtime[a];
    guint high = after ? low : all->first_downtime[a + 1];
    low = binary_search(i, low, high, graph_element_compare(&list[i], &wanted) < 0);

    for (; low < all->downtimes->len && !graph_element_compare(&list[low], &wanted) && list[low].begin <= until; low++)
        if (list[low].end > from)
            return &list[low];
    return NULL;
}

const Downtime *downtime_last_pause(const World *world, const Suspects *all, NodeId node, SimTime time)
{
    time = MIN(time, world->end);
    for (const Downtime *pause = NULL; (pause = downtime_next(all, pause, node, node, world->end, time));)
        if (up_during(world, node, pause->begin, time))
            return pause;
    return NULL;
}

/* ---- the plan of the failures ---- */

static int cause_of(const World *world, const Change *change)
{
    if (change->type == CHANGE_NODE)
        return DROP_NODE_DOWN;
    if (change->type == CHANGE_LINK)
        return DROP_LINK_CUT;
    if (change->type == CHANGE_PARTITION)
        return DROP_PARTITION;
    if (change->type != CHANGE_DISTURBANCE)
        return CAUSE_OTHER;

    const Disturbance *what = &g_array_index(world->disturbances->list, ActiveDisturbance, change->index).what;
    if (g_strcmp0(what->kind, PAUSE_KIND) == 0)
        return CAUSE_PAUSE;
    if (what->withheld > 0)
        return DROP_WITHHELD;
    return what->loss ? DROP_LOSS : CAUSE_OTHER;
}

static void owner_set(GArray *owners, uint32_t index, int by)
{
    g_array_set_size(owners, MAX(owners->len, index + 1));
    g_array_index(owners, int, index) = by;
}

static void pauses_read(const World *world, const Change *change, int by, GArray *transitions)
{
    const uint64_t *nodes = g_array_index(world->disturbances->list, ActiveDisturbance, change->index).nodes;
    for (NodeId v = 0; nodes && v < world->nodes; v++) {
        Transition transition = { { v, v, change->time, SIM_NEVER, by }, change->up, false };
        if (bit_get(nodes, v))
            g_array_append_val(transitions, transition);
    }
}

static void change_read(Suspects *all, const World *world, const Change *change, GArray *transitions)
{
    int by = suspect_of_failure(all, change->failure);
    if (suspect_at(all, by)->cause == CAUSE_OTHER)
        suspect_at(all, by)->cause = cause_of(world, change);

    if (change->type == CHANGE_PARTITION)
        owner_set(all->of_partitions, change->index, by);
    if (change->type == CHANGE_DISTURBANCE)
        owner_set(all->of_disturbances, change->index, by);
    if (cause_of(world, change) == CAUSE_PAUSE)
        pauses_read(world, change, by, transitions);

    if (change->type != CHANGE_NODE && !change_is_of_pair(change))
        return;
    Transition transition = { { MIN(change->node, change->other), MAX(change->node, change->other), change->time,
                                SIM_NEVER, by },
                              change->up,
                              change->ends_other };
    g_array_append_val(transitions, transition);
}

Suspects *suspects_new(const World *world)
{
    Suspects *all = world_new(world, Suspects, 1);
    all->list = world_array_new(world, Suspect);
    all->by_name = world_own(world, g_hash_table_new(g_str_hash, g_str_equal));
    all->downtimes = world_array_new(world, Downtime);
    all->of_partitions = world_own(world, g_array_new(FALSE, TRUE, sizeof(int)));
    all->of_disturbances = world_own(world, g_array_new(FALSE, TRUE, sizeof(int)));

    for (guint i = 0; i < world->scenario->failures->len; i++) {
        g_autofree char *name = g_strconcat("failure.", ((Part *)world->scenario->failures->pdata[i])->name, NULL);
        (void)suspect_get(all, name, CAUSE_OTHER);
    }

    g_autoptr(GArray) transitions = g_array_new(FALSE, FALSE, sizeof(Transition));
    FOR_ITEMS (const EventRow, row, world->result->events) {
        Change absence = {
            .time = -1, .node = row->node, .other = NODE_NONE, .type = CHANGE_NODE, .failure = row->failure
        };
        if (g_str_equal(row->kind, "absent"))
            change_read(all, world, &absence, transitions);
    }

    FOR_CHANGES (change, world)
        change_read(all, world, change, transitions);
    downtimes_fill(all->downtimes, transitions);
    downtimes_index(all, world);
    return all;
}
