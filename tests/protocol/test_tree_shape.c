/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The shape of repaired trees in random runs with churn.  After every event of a node, the test looks at the links. */
#include "protocol/tree_links.h"
#include "registry.h"
#include "run_text.h"

#define ADD(name) g_test_add_func("/tree_shape/" #name, name)
enum { NODES_MOST = 80 };

static const Protocol *watched;                 /* the protocol that the run really uses */
static const TreeView *views[NODES_MOST];       /* NULL: the node is down */
static uint32_t limits[NODES_MOST], nodes, cycles, too_many, roots_at_end, orphans_at_end;

static bool has_child(const TreeView *view, NodeId node)
{
    return view && list_find(view->children, view->count, node, node) < view->count;
}

/* Follows the links that both ends know. */
static bool is_in_cycle(NodeId node)
{
    NodeId at = node;
    for (uint32_t hops = 0; hops < nodes; hops++) {
        NodeId parent = views[at]->parent;
        if (parent == NODE_NONE || !has_child(views[parent], at)) return false;
        if (parent == node) return true;
        at = parent;
    }
    return false;
}

static void look(Node *self)
{
    const TreeView *view = views[node_id(self)] = tree_view(self, 0);
    cycles += is_in_cycle(node_id(self));
    too_many += view->count > limits[node_id(self)];
}

static void start(Node *self)
{
    watched->start(self);
    look(self);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    watched->receive(self, from, message);
    look(self);
}

static void timer(Node *self, uint32_t tag)
{
    watched->timer(self, tag);
    look(self);
}

static void stop(Node *self)
{
    views[node_id(self)] = NULL;
    watched->stop(self);
}

static void at_end(Node *self)
{
    const TreeView *view = tree_view(self, 0);
    roots_at_end += view->is_root;
    orphans_at_end += !view->is_root && (view->parent == NODE_NONE || !view->rooted);
}

/* Runs the scenario with a protocol that looks at the links. */
static RunResult *run_watched(const char *text, uint32_t replication)
{
    g_autoptr(Plan) plan = plan_text(text);
    Part *part = &plan->scenarios[0]->protocol;
    const Variant *named = part->variant;
    watched = scenario_protocol(plan->scenarios[0]);
    Protocol watcher = *watched;
    watcher.variant = *named;
    watcher.start = start, watcher.receive = receive, watcher.timer = timer, watcher.stop = stop;
    watcher.at_end = at_end;
    part->variant = &watcher.variant;
    cycles = too_many = roots_at_end = orphans_at_end = 0;
    RunResult *result = run_plan(plan, replication, false);
    part->variant = named;
    return result;
}

#define PICK(random, ...) \
    ((const char *[]){ __VA_ARGS__ })[random_below(random, G_N_ELEMENTS(((const char *[]){ __VA_ARGS__ })))]

/* The stream has 8 kbit/s, so each 10 kbit/s of upload give a child.  Half of the nodes can have none. */
static const char uploads[] = "upload = 9 kbit/s\n[nodes middle]\nmembers = 0..%u\nnetwork.upload = 30 kbit/s\n"
                              "[nodes fast]\nmembers = 0..%u\nnetwork.upload = 80 kbit/s\n";

/* Returns a random scenario with churn until 60 s, also of the root.  Fills `limits`. */
static char *scenario_draw(Random *random)
{
    nodes = 20 + (uint32_t)random_below(random, NODES_MOST - 20);
    bool by_upload = random_below(random, 2);
    uint32_t degree = 2 + (uint32_t)random_below(random, 3);
    for (NodeId v = 0; v < nodes; v++) limits[v] = !by_upload ? degree : v <= nodes / 8 ? 8 : v <= nodes / 2 ? 3 : 0;
    GString *text = g_string_new("[scenario]\nduration = 110 s\nwarmup = 100 s\n[network]\n");
    g_string_append_printf(text, "latency = %s\n", PICK(random, "20 ms", "uniform(10 ms, 100 ms)"));
    if (by_upload) {
        g_string_append_printf(text, uploads, nodes / 2, nodes / 8);
        g_string_append_printf(text, "[overlay]\nkind = upload-tree\nrate = 8 kbit/s\nnodes = %u\n[protocol]\n"
                               "max-degree = upload\n", nodes);
    } else {
        g_string_append_printf(text, "[overlay]\nkind = kary-tree\narity = %u\nnodes = %u\n[protocol]\n"
                               "max-degree = %u\n", degree, nodes, degree);
    }
    const char *kind = PICK(random, "tree", "tree\nrecover = yes", "tree\nrecover = yes\nvia-root = yes",
                            "tree-mesh\nmesh-degree = 2\nsubset = 2\nwindow = 16");
    const char *repair = PICK(random, "grandparent", "root", "backup");
    g_string_append_printf(text, "kind = %s\nrepair = %s\nnew-root = %s\n", kind, repair, PICK(random, "yes", "no"));
    g_string_append_printf(text, "[workload w]\nkind = publish\nsize = 50 B\nsource = %u\npublications = 105\n"
                           "[failure churn]\nkind = churn\nsession = exponential(%s)\ndowntime = exponential(5 s)\n"
                           "until = 60 s\n", nodes - 1, PICK(random, "20 s", "60 s"));
    return g_string_free(text, FALSE);
}

static void trees_have_no_cycle_and_keep_their_limits(void)
{
    for (uint32_t run = 0; run < (g_test_slow() ? 300 : lighter(40)); run++) {
        Random random = random_stream(1, "tests/tree_shape", run);
        g_autofree char *text = scenario_draw(&random);
        g_autoptr(RunResult) result = run_watched(text, run);
        bool whole = roots_at_end == 1 && !orphans_at_end && metric_value(result, "delivery_ratio") == 1;
        if (!cycles && !too_many && whole) continue;
        g_test_fail_printf("run %u: %u cycles, %u times too many children; at the end %u roots and %u orphans", run,
                           cycles, too_many, roots_at_end, orphans_at_end);
        g_test_message("run %u:\n%s", run, text);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(trees_have_no_cycle_and_keep_their_limits);
    return g_test_run();
}
