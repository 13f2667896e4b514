/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree that is pruned for each group (`prune = yes`).  A publication always travels up to the root, but down only to
 * the children that have grafted its group.
 *
 * A node wants a group if it is subscribed, or if a present child has grafted it.  When this changes, it sends its
 * parent a GRAFT, every `retry` until it is confirmed, or one PRUNE.  An unwanted publication from the parent causes
 * another PRUNE, at most once per `retry`.  A new parent gets a GRAFT for each wanted group.  Like the tree itself, the
 * grafts at the start are given.  Without repair, no child notices a restart, so a restarted node assumes that its
 * children want everything.
 *
 * A node has state only for the groups that it or its subtree has used.
 *
 * Sources: RFC 3973 (grafts, their confirmation, and prunes that data cause); RFC 5015 (data always go to the root). */
#include "core/compare.h"
#include "protocol/built_in.h"
#include "protocol/measured.h"
#include "protocol/tree/tree.h"

/* The latest graft or prune of a present or former child.  Messages can overtake each other, so they carry rising
 * stamps. */
typedef struct {
    NodeId child;
    bool grafted;
    SimTime stamp;
} Downstream;

/* State of a node for one group in one tree. */
typedef struct {
    Downstream *downstream; /* sorted by child */
    uint32_t count, capacity;
    uint32_t group;
    bool grafted;   /* the last message to the parent was a GRAFT */
    bool confirmed; /* the parent has answered it */
    SimTime stamp;  /* of that message: its time, or 1 ns more than the stamp before */
    SimTime next;   /* the earliest time to repeat it */
} Branch;

/* State of a node in one tree. */
typedef struct {
    Branch *branches; /* sorted by group */
    uint32_t count, capacity;
    uint32_t children; /* TreeView.count when all branches were last updated */
    bool retries;      /* the timer that repeats grafts is running */
} BranchTable;

typedef struct {
    TreeState tree;
    BranchTable *tables; /* one per tree */
} State;

typedef struct {
    NodeId parent;
    uint32_t group;
    NodeId child;
} InitialGraft;

typedef struct {
    TreeShared tree;
    GPtrArray *grafts; /* for each tree: a sorted GArray of InitialGraft */
} Shared;

enum { TAG_GRAFT = TREES_MOST * TREE_TAGS }; /* plus the number of the tree */

static uint32_t tree_count(Node *self)
{
    return ((const TreeShared *)node_shared(self))->trees;
}

static BranchTable *table_of(Node *self, uint32_t tree)
{
    return &((State *)node_state(self))->tables[tree];
}

/* Adds the branch if it is new, so the result is valid only until the next call. */
static Branch *branch_of(Node *self, uint32_t tree, uint32_t group)
{
    BranchTable *table = table_of(self, tree);
    uint32_t at = list_place(table->branches, table->count, group, group);
    if (at == table->count || table->branches[at].group != group) {
        list_insert(table->branches, table->count, table->capacity, at);
        table->branches[at] = (Branch){ .group = group };
    }
    return &table->branches[at];
}

/* Records a graft or prune, unless a later one is known. */
static void downstream_record(Branch *branch, Downstream latest)
{
    if (!branch->capacity) {
        branch->capacity = 1; /* most branches never have more */
        branch->downstream = g_new0(Downstream, 1);
    }

    uint32_t at = list_place(branch->downstream, branch->count, child, latest.child);
    if (at == branch->count || branch->downstream[at].child != latest.child)
        list_insert(branch->downstream, branch->count, branch->capacity, at);
    else if (latest.stamp < branch->downstream[at].stamp)
        return;
    branch->downstream[at] = latest;
}

static bool is_served(const TreeView *view, const Downstream *downstream)
{
    return downstream->grafted && tree_child(view, downstream->child);
}

uint32_t tree_grafted_receivers(Node *self, const Message *message, NodeId parent, NodeId except, NodeId *receivers)
{
    const TreeView *view = tree_view(self, tree_of(message));
    const Branch *branch = branch_of(self, tree_of(message), node_publication(self, message->publication)->group);

    uint32_t count = 0;
    for (uint32_t i = 0; i < branch->count; i++)
        if (branch->downstream[i].child != except && is_served(view, &branch->downstream[i]))
            receivers[count++] = branch->downstream[i].child;
    if (parent == NODE_NONE || parent == except)
        return count;

    uint32_t at = count;
    for (; at > 0 && receivers[at - 1] > parent; at--)
        receivers[at] = receivers[at - 1];
    receivers[at] = parent;
    return count + 1;
}

/* ---- towards the parent ---- */

static bool is_wanted(Node *self, const TreeView *view, const Branch *branch)
{
    for (uint32_t i = 0; i < branch->count; i++)
        if (is_served(view, &branch->downstream[i]))
            return true;
    return node_is_subscribed(self, node_id(self), branch->group);
}

static void send_stamped(Node *self, NodeId to, uint8_t kind, uint64_t word, SimTime stamp)
{
    Message message = message_list(kind, word, TREE_CONTROL_BYTES + TREE_ID_BYTES, &stamp, sizeof stamp);
    node_send(self, to, &message);
}

/* Sends a GRAFT or a PRUNE.  A repeated GRAFT keeps its stamp, so that a slow confirmation still counts. */
static void tell_parent(Node *self, uint32_t tree, Branch *branch, bool wanted)
{
    const TreeConfig *config = node_config(self);
    if (!wanted || !branch->grafted)
        branch->stamp = MAX(node_now(self), branch->stamp + 1);
    branch->grafted = wanted;
    branch->confirmed = false;
    branch->next = node_now(self) + MIN(config->retry, SIM_NEVER - node_now(self));

    uint64_t word = tree | (uint64_t)branch->group << TREE_VALUE_SHIFT;
    send_stamped(self, tree_view(self, tree)->parent, wanted ? TREE_GRAFT : TREE_PRUNE, word, branch->stamp);
    node_counter_add(self, wanted ? TREE_GRAFTS : TREE_PRUNES, 1);
}

/* Tells the parent of a change, or repeats an overdue graft.  Returns when the next graft is due, or SIM_NEVER. */
static SimTime branch_update(Node *self, uint32_t tree, Branch *branch)
{
    const TreeView *view = tree_view(self, tree);
    if (view->parent == NODE_NONE)
        return SIM_NEVER;

    bool wanted = is_wanted(self, view, branch);
    bool is_overdue = wanted && !branch->confirmed && node_now(self) >= branch->next;
    if (wanted != branch->grafted || is_overdue)
        tell_parent(self, tree, branch, wanted);
    return wanted && !branch->confirmed ? branch->next : SIM_NEVER;
}

/* All grafts wait equally long, so a running timer expires early enough. */
static void retry_at(Node *self, uint32_t tree, SimTime due)
{
    BranchTable *table = table_of(self, tree);
    if (table->retries || due == SIM_NEVER)
        return;

    table->retries = true;
    node_after(self, due - node_now(self), TAG_GRAFT + tree);
}

static void table_update(Node *self, uint32_t tree)
{
    BranchTable *table = table_of(self, tree);
    table->children = tree_view(self, tree)->count;

    SimTime earliest = SIM_NEVER;
    for (uint32_t i = 0; i < table->count; i++) {
        SimTime due = branch_update(self, tree, &table->branches[i]);
        earliest = MIN(earliest, due);
    }
    retry_at(self, tree, earliest);
}

static void tables_update(Node *self)
{
    for (uint32_t t = 0; t < tree_count(self); t++)
        table_update(self, t);
}

static void notice_lost_children(Node *self, uint32_t tree)
{
    if (table_of(self, tree)->children != tree_view(self, tree)->count)
        table_update(self, tree);
}

/* ---- events ---- */

static void receive_stamped(Node *self, NodeId from, const Message *message)
{
    uint32_t tree = tree_of(message);
    Branch *branch = branch_of(self, tree, (uint32_t)(message->word >> TREE_VALUE_SHIFT));
    SimTime stamp;
    memcpy(&stamp, message->data, sizeof stamp);

    if (message->kind == TREE_GRAFTED) {
        branch->confirmed |= stamp == branch->stamp;
        return;
    }

    downstream_record(branch, (Downstream){ from, message->kind == TREE_GRAFT, stamp });
    if (message->kind == TREE_GRAFT)
        send_stamped(self, from, TREE_GRAFTED, message->word, stamp);
    retry_at(self, tree, branch_update(self, tree, branch));
}

static void receive_publication(Node *self, NodeId from, const Message *message)
{
    uint32_t tree = tree_of(message);
    uint32_t group = node_publication(self, message->publication)->group;
    tree_with_repair.receive(self, from, message);
    if (!group || from != tree_view(self, tree)->parent)
        return;

    Branch *branch = branch_of(self, tree, group);
    if (!branch->grafted && node_now(self) >= branch->next)
        tell_parent(self, tree, branch, false);
}

static void receive_repair(Node *self, NodeId from, const Message *message)
{
    uint32_t tree = tree_of(message);
    tree_receive_control(self, from, message);

    const BranchTable *table = table_of(self, tree);
    bool is_accepted = message->kind == TREE_ACCEPT && from == tree_view(self, tree)->parent;
    for (uint32_t i = 0; is_accepted && i < table->count; i++)
        table->branches[i].grafted = false;

    if (is_accepted || message->kind == TREE_ATTACH)
        table_update(self, tree);
    else
        notice_lost_children(self, tree);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (message->kind < TREE_HEARTBEAT)
        receive_publication(self, from, message);
    else if (message->kind < TREE_GRAFT)
        receive_repair(self, from, message);
    else
        receive_stamped(self, from, message);
}

static void timer(Node *self, uint32_t tag)
{
    if (tag >= TAG_GRAFT) {
        table_of(self, tag - TAG_GRAFT)->retries = false;
        table_update(self, tag - TAG_GRAFT);
        return;
    }

    tree_timer(self, tag);
    notice_lost_children(self, tag / TREE_TAGS);
    for (uint32_t t = 1; tag == TREE_TICK && t < tree_count(self); t++)
        notice_lost_children(self, t);
}

static void neighbor_down(Node *self, NodeId other)
{
    tree_connection_broken(self, other);
    tables_update(self);
}

static void publish(Node *self, const Message *publication)
{
    tree_with_repair.publish(self, publication);
}

/* ---- start and end ---- */

static void adopt_initial_grafts(Node *self, uint32_t tree)
{
    const GArray *all = ((const Shared *)node_shared(self))->grafts->pdata[tree];
    const InitialGraft *grafts = (const void *)all->data;
    NodeId id = node_id(self);
    for (uint32_t i = list_place(grafts, all->len, parent, id); i < all->len && grafts[i].parent == id; i++)
        downstream_record(branch_of(self, tree, grafts[i].group), (Downstream){ grafts[i].child, true, 0 });

    const BranchTable *table = table_of(self, tree);
    for (uint32_t i = 0; i < table->count; i++) {
        Branch *branch = &table->branches[i];
        branch->grafted = branch->count || node_is_subscribed(self, id, branch->group);
        branch->confirmed = true;
    }
}

/* With repair, a node that starts late has no children yet. */
static void assume_grafts(Node *self, uint32_t tree, uint32_t group)
{
    const TreeView *view = tree_view(self, tree);
    for (uint32_t i = 0; i < view->count; i++)
        downstream_record(branch_of(self, tree, group), (Downstream){ view->children[i].node, true, node_now(self) });
}

static void start(Node *self)
{
    const TreeConfig *config = node_config(self);
    State *state = node_state(self);
    uint32_t trees = tree_count(self);
    state->tables = g_new0(BranchTable, trees);
    tree_with_repair.start(self);

    bool is_late = node_now(self) > 0;
    uint32_t count;
    const uint32_t *groups = node_groups(self, &count);
    for (uint32_t g = 0; g < count; g++) {
        if (!groups[g])
            continue;

        bool is_member = node_in_group(self, node_id(self), groups[g]);
        for (uint32_t t = 0; is_member && t < trees; t++)
            (void)branch_of(self, t, groups[g]);
        for (uint32_t t = 0; is_late && t < trees; t++)
            assume_grafts(self, t, groups[g]);
    }

    for (uint32_t t = 0; !is_late && config->join == TREE_JOIN_GIVEN && t < trees; t++)
        adopt_initial_grafts(self, t);
    node_on_subscription(self, tables_update);
    tables_update(self);
}

static void stop(Node *self)
{
    State *state = node_state(self);
    for (uint32_t t = 0; state->tables && t < tree_count(self); t++) {
        const BranchTable *table = &state->tables[t];
        for (uint32_t i = 0; i < table->count; i++)
            g_free(table->branches[i].downstream);
        g_free(table->branches);
    }

    g_clear_pointer(&state->tables, g_free);
    tree_with_repair.stop(self);
}

static gint graft_compare(gconstpointer a, gconstpointer b)
{
    const InitialGraft *x = a, *y = b;
    if (x->parent != y->parent)
        return compare_u32(&x->parent, &y->parent);
    return x->group != y->group ? compare_u32(&x->group, &y->group) : compare_u32(&x->child, &y->child);
}

/* Walks up from each subscriber, until it meets a node that has grafted the group already. */
static GArray *initial_grafts(const GArray *subscribers, const NodeId *parents, uint32_t nodes)
{
    GArray *grafts = g_array_new(FALSE, FALSE, sizeof(InitialGraft));
    g_autofree uint32_t *last_group = g_new0(uint32_t, nodes);
    for (guint i = 0; i < subscribers->len; i++) {
        Subscriber member = g_array_index(subscribers, Subscriber, i);
        for (NodeId v = member.node; parents[v] != NODE_NONE && last_group[v] != member.group; v = parents[v]) {
            last_group[v] = member.group;
            g_array_append_vals(grafts, &(InitialGraft){ parents[v], member.group, v }, 1);
        }
    }

    g_array_sort(grafts, graft_compare);
    return grafts;
}

static bool prepare(const void *config, const ProtocolScope *scope, void *data, GError **error)
{
    Shared *shared = data;
    if (!tree_with_repair.prepare(config, scope, &shared->tree, error))
        return false;

    g_autoptr(GArray) subscribers = scope_subscribers(scope);
    shared->grafts = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    for (uint32_t t = 0; t < shared->tree.trees; t++)
        g_ptr_array_add(shared->grafts, initial_grafts(subscribers, shared->tree.parents[t], scope->overlay->nodes));
    return true;
}

static void release(void *data)
{
    Shared *shared = data;
    g_clear_pointer(&shared->grafts, g_ptr_array_unref);
    tree_release(&shared->tree);
}

static double idle(const void *config, const RunSize *run)
{
    return tree_with_repair.idle(config, run);
}

/* The branches depend on the groups, so world/estimate/ adds them. */
static double heap(const void *config, const RunSize *run)
{
    return tree_with_repair.heap(config, run) + run->trees * sizeof(BranchTable);
}

static const MetricName counters[] = { METRIC_REQUESTS, METRIC_GRAFTS, METRIC_PRUNES, METRIC_END };

const Protocol tree_pruned = {
    .variant = { .name = "tree", .summary = "a tree that is pruned for each group", .config_size = sizeof(TreeConfig) },
    .state_size = sizeof(State),
    .shared_size = sizeof(Shared),
    .fixed_overlay = true,
    .detects = true,
    .heap = heap,
    .idle = idle,
    .copies = tree_copies,
    .counters = counters,
    .prepare = prepare,
    .release = release,
    .start = start,
    .publish = publish,
    .receive = receive,
    .timer = timer,
    .neighbor_down = neighbor_down,
    .stop = stop,
    .at_end = tree_note_crowded,
};
