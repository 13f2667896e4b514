/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each rule for the structure can fail: a test damages the state of a node, and the run must say which. */
#include "protocol/parts/tree_links.h"
#include "protocol/plumtree/state.h"
#include "run_text.h"
#include "world/features/run_abort.h"
#include "world/observe/measure/measures.h"
#include "world/publications.h"

#define COMMON \
    "[scenario]\nties = by-number\nduration = 20 s\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\nsource = 0\n" \
    "publications = 3\ninterval = 3 s\n"

/* Node 1 has the parent 0, and the children 3 and 4.  Node 6 is down from 1 s on. */
#define BINARY \
    COMMON "[failure f]\nkind = crash\nnodes = 6\nat = 1 s\n[overlay]\nkind = kary-tree\narity = 2\nnodes = 7\n" \
           "[protocol]\nmax-degree = 2\n"
#define TREE BINARY "kind = tree\nrepair = grandparent\n"
#define NEIGHBOR BINARY "kind = tree\nrepair = neighbor\n"
#define TREE_MESH BINARY "kind = tree-mesh\nrepair = grandparent\n"

/* Node 0 has eager links to 1 and 2, and the link between these two is lazy. */
#define PLUMTREE COMMON "[overlay]\nkind = complete\nnodes = 3\n[protocol]\nkind = plumtree\n"

typedef struct {
    const char *name, *scenario;
    NodeId node;
    void (*damage)(Node *self); /* at the end of the run */
    const char *level;          /* the lowest that notices it */
    const char *fault;          /* a part of the error */
} Case;

/* ---- trees ---- */

static TreeView *view(Node *self)
{
    return tree_view(self, 0);
}

static void lose_parent(Node *self)
{
    view(self)->parent = NODE_NONE;
}

static void crown(Node *self)
{
    view(self)->is_root = true;
}

static void move_without_path(Node *self)
{
    view(self)->parent = 2;
}

static void move_to_2(Node *self)
{
    view(self)->parent = view(self)->path[0] = 2;
}

static void enter_own_path(Node *self)
{
    view(self)->path[1] = node_id(self);
}

static void mistake_grandparent(Node *self)
{
    view(self)->path[1] = 2;
}

static void forget_root(Node *self)
{
    view(self)->rooted = false;
}

static void stop_watching_parent(Node *self)
{
    view(self)->watch = 0;
}

static void stop_watching_children(Node *self)
{
    view(self)->watch_children = 0;
}

static void adopt_parent(Node *self)
{
    view(self)->children[0].node = view(self)->parent;
}

static void repeat_child(Node *self)
{
    view(self)->children[1] = view(self)->children[0];
}

static void adopt_6(Node *self)
{
    TreeView *own = view(self);
    own->children = g_renew(TreeChild, own->children, own->count + 1);
    own->children[own->count++] = (TreeChild){ .node = 6, .rank = 6 };
}

static void forget_child(Node *self)
{
    view(self)->count--;
}

/* Node 4 leaves its parent, which knows this. */
static void secede(Node *self)
{
    forget_child(&(Node){ self->world, 1 });
    lose_parent(self);
    crown(self);
}

static void search_for_ever(Node *self)
{
    forget_child(&(Node){ self->world, 1 });
    lose_parent(self);
    view(self)->retry = 1;
}

/* ---- Plumtree ---- */

static PlumtreeState *state(Node *self)
{
    return node_state(self);
}

static void miscount_links(Node *self)
{
    state(self)->lazy.degree--;
}

static void repeat_tree(Node *self)
{
    (void)lazy_of_source(&state(self)->lazy, 0);
    (void)lazy_of_source(&state(self)->lazy, 1);
    state(self)->lazy.trees[1].source = 0;
}

static void expect(Node *self, uint32_t publication, bool timed)
{
    PlumtreeMissing *missing = multimap_add(&state(self)->missing, publication, sizeof *missing);
    *missing = (PlumtreeMissing){ .publication = publication, .timed = timed };
}

static void expect_known(Node *self)
{
    expect(self, 2, true);
}

/* It is still stored, so the run knows who has it. */
static void forget_last(Node *self)
{
    bit_clear(self->world->publications[2].seen, node_id(self));
}

static void expect_without_timer(Node *self)
{
    forget_last(self);
    expect(self, 2, false);
}

static void expect_for_ever(Node *self)
{
    forget_last(self);
    expect(self, 2, true);
}

static void hold_announcement(Node *self)
{
    state(self)->waiting_count = 1;
}

static void announce_once(Node *self)
{
    unconfirmed_add(&state(self)->unconfirmed, 0, (Announcement){ 2, 1, 0 }, SIM_NEVER);
}

static void make_all_eager(Node *self)
{
    state(self)->lazy.shared.few = 0;
}

static void make_all_lazy(Node *self)
{
    state(self)->lazy.shared.few = 3;
}

static const Case cases[] = {
    { "tree/idle-orphan", TREE, 3, lose_parent, "always", "does not search for a parent" },
    { "tree/root-with-parent", TREE, 3, crown, "always", "is a root, but has a parent" },
    { "tree/path-without-parent", TREE, 3, move_without_path, "always", "does not begin with its parent" },
    { "tree/own-ancestor", TREE, 3, enter_own_path, "always", "is its own ancestor" },
    { "tree/unwatched-parent", TREE, 3, stop_watching_parent, "always", "does not watch its parent" },
    { "tree/unlinked-parent", NEIGHBOR, 3, move_to_2, "always", "not its neighbor" },
    { "tree/parent-as-child", TREE, 1, adopt_parent, "always", "its parent as a child" },
    { "tree/child-twice", TREE, 1, repeat_child, "always", "has a child twice" },
    { "tree/unwatched-children", TREE, 1, stop_watching_children, "always", "does not watch its children" },
    { "tree/too-many-children", TREE, 1, adopt_6, "always", "more children than max-degree" },
    { "tree/dead-child", TREE, 2, adopt_6, "settled", "has a child that is down" },
    { "tree/moved-child", TREE, 3, move_to_2, "settled", "or has another parent" },
    { "tree/orphan", TREE, 4, search_for_ever, "settled", "has no parent that is up" },
    { "tree/forgotten-child", TREE, 1, forget_child, "settled", "is not a child of its parent" },
    { "tree/second-root", TREE, 4, secede, "settled", "is a second root" },
    { "tree/stale-path", TREE, 3, mistake_grandparent, "settled", "differs from its ancestors" },
    { "tree/unrooted", TREE, 3, forget_root, "settled", "has no path to the root" },
    { "tree-mesh/own-ancestor", TREE_MESH, 3, enter_own_path, "always", "is its own ancestor" },
    { "tree-mesh/second-root", TREE_MESH, 4, secede, "settled", "is a second root" },
    { "plumtree/links", PLUMTREE, 1, miscount_links, "always", "one eager or lazy link per neighbor" },
    { "plumtree/tree-twice", PLUMTREE, 1, repeat_tree, "always", "the tree of a source twice" },
    { "plumtree/known", PLUMTREE, 1, expect_known, "always", "a publication that it has" },
    { "plumtree/no-timer", PLUMTREE, 1, expect_without_timer, "always", "exactly one timer" },
    { "plumtree/no-batch", PLUMTREE, 1, hold_announcement, "always", "without a batch" },
    { "plumtree/no-repetition", PLUMTREE, 1, announce_once, "always", "no timer to repeat them" },
    { "plumtree/missing", PLUMTREE, 1, expect_for_ever, "settled", "still waits" },
    { "plumtree/waiting", PLUMTREE "batch = 1 ms\n", 1, hold_announcement, "settled", "still has announcements" },
    { "plumtree/cycle", PLUMTREE, 1, make_all_eager, "settled", "have a cycle" },
    { "plumtree/split", PLUMTREE, 0, make_all_lazy, "settled", "do not reach all nodes" },
};

/* Returns the error of the run, or NULL.  Free it.  After the damage, the node gets an event that changes nothing. */
static char *error_of(const Case *test, const char *level, bool damages)
{
    g_setenv("BANYAN_STRUCTURE", level, TRUE);
    g_autoptr(Plan) plan = plan_text(test->scenario);
    World world = world_prepared(plan->scenarios[0], 1, &(Recording){ 0 });
    g_autoptr(RunResult) result = world.result = result_new();
    g_assert_true(world_set_up(&world, NULL));
    world_start_all(&world);
    world_advance(&world, world.end);

    if (damages)
        test->damage(world_node(&world, test->node));

    bool is_plumtree = g_str_has_prefix(test->name, "plumtree");
    if (is_plumtree)
        world.protocol->timer(world_node(&world, test->node), 0); /* publication 0 is not missing */
    else
        world.protocol->receive(world_node(&world, test->node), 2, &(Message){ .kind = TREE_LEAVE }); /* no child */
    measures_at_end(&world);

    g_autoptr(GError) error = NULL;
    (void)run_abort_check(&world, &error);
    world_clear(&world, true);
    return error ? g_strdup(error->message) : NULL;
}

static void damage_is_noticed(gconstpointer data)
{
    const Case *test = data;
    g_autofree char *intact = error_of(test, "settled", false);
    g_assert_cmpstr(intact, ==, NULL);

    g_autofree char *error = error_of(test, test->level, true);
    if (!error || !strstr(error, test->fault))
        g_assert_cmpstr(error, ==, test->fault);

    g_autofree char *early = g_str_equal(test->level, "settled") ? error_of(test, "always", true) : NULL;
    g_assert_cmpstr(early, ==, NULL);
}

static void check_changes_no_result(gconstpointer scenario)
{
    g_setenv("BANYAN_STRUCTURE", "settled", TRUE);
    g_autoptr(RunResult) checked = run_text(scenario, 0);
    g_unsetenv("BANYAN_STRUCTURE");
    g_autoptr(RunResult) usual = run_text(scenario, 0);

    g_autofree char *checked_rows = result_rows(checked), *usual_rows = result_rows(usual);
    g_assert_cmpstr(checked_rows, ==, usual_rows);
}

static void other_runs_call_the_protocol_itself(void)
{
    g_unsetenv("BANYAN_STRUCTURE");
    g_autoptr(Plan) plan = plan_text(TREE);
    g_autoptr(RunResult) result = result_new();
    World world = world_prepared(plan->scenarios[0], 1, &(Recording){ 0 });
    world.result = result;

    g_assert_true(world_set_up(&world, NULL));
    g_assert_true(world.protocol == scenario_protocol(plan->scenarios[0]));
    world_clear(&world, false);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *path = g_strconcat("/structure/", cases[i].name, NULL);
        g_test_add_data_func(path, &cases[i], damage_is_noticed);
    }
    g_test_add_data_func("/structure/same-results/tree", TREE, check_changes_no_result);
    g_test_add_data_func("/structure/same-results/plumtree", PLUMTREE, check_changes_no_result);
    g_test_add_func("/structure/off", other_runs_call_the_protocol_itself);
    return g_test_run();
}
