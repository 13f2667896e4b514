/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/load/overload.h"

#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "metric/use.h"
#include "scenario/node_names.h"
#include "world/availability.h"
#include "world/load/use.h"
#include "world/publications.h"
#include "world/remark/note.h"
#include "world/remarks.h"

#define FULL 0.98
#define FULL_BEHIND_WINDOWS 0.9 /* the windows of connections keep a downlink from being asked for more */
#define WINDOWS_FULL 1.05       /* connections are full if they are given so much more than they send */
#define ABOVE 1.005             /* is printed as more than 100 % */
#define DROPS_MANY 0.01
#define LAG_GROWS 1.1
#define REACH_FALLS 0.01

/* A link or processor, or the connections of a node. */
typedef struct {
    NodeId node; /* NODE_NONE: there is none */
    Stage stage;
    bool connections;
    double use;
} Limit;

/* What the nodes come to: of each sort, the limit with the largest use.  Connections come last. */
typedef struct {
    Limit growing, dropping; /* they are full */
    Limit at_end;            /* by its use in the last quarter */
    Limit on_average;        /* by its use in all quarters */
    uint32_t growing_nodes, dropping_nodes;
} Findings;

static void limit_keep(Limit *kept, Limit limit)
{
    bool wins = limit.connections == kept->connections ? limit.use > kept->use : kept->connections;
    if (kept->node == NODE_NONE || wins)
        *kept = limit;
}

static double dropped_share(const World *world, const Limit *limit)
{
    const LoadAccount *account = &world->access->account;
    double asked = account_rate(account, asked_of(limit->stage), limit->node, LAST_QUARTER);
    return asked > 0 ? account_rate(account, dropped_at(limit->stage), limit->node, LAST_QUARTER) / asked : 0;
}

static bool windows_are_full(const LoadAccount *account, NodeId node, Quarters quarters)
{
    double given =
        account_rate(account, ASKED_UPLOAD, node, quarters) - account_rate(account, DROPPED_UPLOAD, node, quarters);
    double left = account_rate(account, LEFT_CONNECTIONS, node, quarters);
    return left > 0 && given > WINDOWS_FULL * left;
}

/* A cut also stops a connection, but that is no question of load. */
static bool connections_are_full(const World *world, NodeId node)
{
    const LoadAccount *account = &world->access->account;
    if (!world->connections || world->counters.dropped[DROP_PARTITION] || world->counters.dropped[DROP_LINK_CUT])
        return false;
    return windows_are_full(account, node, THIRD_QUARTER) && windows_are_full(account, node, LAST_QUARTER);
}

static void full_add(const World *world, Findings *found, NodeUse *node, Limit limit)
{
    bool drops = dropped_share(world, &limit) >= DROPS_MANY;
    limit_keep(drops ? &found->dropping : &found->growing, limit);
    node->overflowing |= drops;
    node->overloaded |= !drops;
}

static void node_judge(const World *world, NodeId v, Findings *found, NodeUse *node)
{
    const LoadAccount *account = &world->access->account;
    *node = (NodeUse){ .upload = use_of(world, STAGE_UPLOAD, v, ALL_QUARTERS),
                       .download = use_of(world, STAGE_DOWNLOAD, v, ALL_QUARTERS),
                       .processor = use_of(world, STAGE_PROCESSING, v, ALL_QUARTERS) };
    if (!up_at(world, v, account->marks[QUARTERS]))
        return;
    for (Stage stage = 0; stage < STAGES; stage++) {
        double last = use_of(world, stage, v, LAST_QUARTER);
        double full = stage == STAGE_DOWNLOAD && world->connections ? FULL_BEHIND_WINDOWS : FULL;
        double all = use_of(world, stage, v, ALL_QUARTERS);
        if (all >= ABOVE)
            limit_keep(&found->on_average, (Limit){ v, stage, false, all });
        if (!(last >= full))
            continue;
        if (last >= ABOVE)
            limit_keep(&found->at_end, (Limit){ v, stage, false, last });
        double half = use_of(world, stage, v, SECOND_HALF);
        if (half >= full)
            full_add(world, found, node, (Limit){ v, stage, false, half });
    }
    if (connections_are_full(world, v)) {
        double use = account_rate(account, ASKED_UPLOAD, v, SECOND_HALF) /
                     account_rate(account, LEFT_CONNECTIONS, v, SECOND_HALF);
        full_add(world, found, node, (Limit){ v, STAGE_UPLOAD, true, use });
    }
    found->growing_nodes += node->overloaded;
    found->dropping_nodes += node->overflowing;
}

/* ---- do the deliveries fall behind? ---- */

/* The publications of one quarter.  Deliveries after the deadline count. */
typedef struct {
    double lag; /* the median of their largest latencies, ns */
    double reach;
} Pace;

static Pace pace_of(const World *world, int quarter)
{
    const SimTime *marks = world->access->account.marks;
    g_autofree double *lags = g_new(double, world->publishing->due->len + 1);
    size_t count = 0;
    uint64_t expected = 0, reached = 0;
    for (guint i = 0; i < world->publishing->due->len; i++) {
        const PublicationState *publication = publication_due(world, i);
        SimTime published = publication->public.published;
        if (published <= marks[quarter] || published > marks[quarter + 1] || publication->skipped)
            continue;
        lags[count++] = (double)publication_slowest(publication);
        expected += publication->expected;
        reached += publication->delivered + publication->late_stayed;
    }
    return (Pace){ count ? gsl_stats_median(lags, 1, count) : 0, expected ? (double)reached / (double)expected : 0 };
}

static bool falls_behind(const World *world)
{
    Pace first = pace_of(world, 0), second = pace_of(world, 1), last = pace_of(world, QUARTERS - 1);
    return last.lag > LAG_GROWS * fmax(first.lag, second.lag) ||
           last.reach < fmax(first.reach, second.reach) - REACH_FALLS;
}

/* ---- the notes ---- */

static char *limit_text(const World *world, const Limit *limit, uint32_t nodes)
{
    g_autofree char *text =
        limit->connections ? use_text_of_connections(world, limit->node) : use_text(world, limit->stage, limit->node);
    return nodes > 1 ? g_strdup_printf("%s (%u nodes are at their limit)", text, nodes) : g_steal_pointer(&text);
}

static void notes_add(World *world, const Findings *found, bool behind)
{
    if (found->growing_nodes) {
        g_autofree char *text = limit_text(world, &found->growing, found->growing_nodes);
        if (behind)
            run_remark(world, REMARK_NOTE "overload",
                       REMARK_OVERLOAD "%s.  Deliveries fall behind until the last "
                                       "publication, so the result depends on the length of the run.",
                       text);
        else if (!found->dropping_nodes)
            run_remark(world, REMARK_NOTE "full", "%s, but deliveries do not fall behind in this run.", text);
    }
    if (found->dropping_nodes) {
        g_autofree char *text = limit_text(world, &found->dropping, found->dropping_nodes);
        run_remark(world, REMARK_NOTE "overflow", REMARK_OVERLOAD "%s.  Its queue is full and drops %.0f %%.", text,
                   100 * dropped_share(world, &found->dropping));
    }
    const Limit *doubtful = found->at_end.node != NODE_NONE ? &found->at_end : &found->on_average;
    if (found->growing_nodes || found->dropping_nodes || doubtful->node == NODE_NONE)
        return;
    run_remark(world, REMARK_NOTE "perhaps full",
               "%s, the %s of node %lu is asked for %.0f %% of what it can do.  "
               "A longer run shows whether this passes.",
               doubtful == &found->at_end ? "at the end" : "on average", use_name(doubtful->stage),
               scenario_node_number(world->scenario, doubtful->node), 100 * doubtful->use);
}

/* Removes the notes of the protocol that advise a larger value of a key which cannot cure an overload. */
static void symptoms_remove(World *world)
{
    GArray *remarks = world->result->remarks;
    for (guint i = remarks->len; i-- > 0;) {
        const char *topic = g_array_index(remarks, RemarkRow, i).topic;
        if (!g_str_has_prefix(topic, REMARK_NOTE))
            continue;
        const Param *key = params_find(world->protocol->variant.params, topic + strlen(REMARK_NOTE));
        if (key && key_is(key, KEY_NO_CURE_FOR_OVERLOAD))
            g_array_remove_index(remarks, i);
    }
}

void overload_judge(World *world)
{
    if (!has_account(world))
        return;
    NodeUse *uses = g_new(NodeUse, world->nodes);
    Findings found = {
        .growing.node = NODE_NONE, .dropping.node = NODE_NONE, .at_end.node = NODE_NONE, .on_average.node = NODE_NONE
    };
    for (NodeId v = 0; v < world->nodes; v++)
        node_judge(world, v, &found, &uses[v]);
    bool behind = found.growing_nodes && falls_behind(world);
    for (NodeId v = 0; !behind && v < world->nodes; v++)
        uses[v].overloaded = false;
    world->seen.uses = uses;
    if (found.growing_nodes || found.dropping_nodes)
        symptoms_remove(world);
    notes_add(world, &found, behind);
}

bool overload_found(const World *world)
{
    for (NodeId v = 0; world->seen.uses && v < world->nodes; v++)
        if (world->seen.uses[v].overloaded || world->seen.uses[v].overflowing)
            return true;
    return false;
}
