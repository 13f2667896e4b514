/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which scenarios get a warning or a remark of the run, and which neighbouring ones do not. */
#include "fail.h"
#include "run_text.h"
#include "world/features/note_topics.h"

#define NETWORK "[network]\nlatency = 20 ms\n"
#define WORK "[workload w]\nkind = publish\n"
#define TREE "[overlay]\nkind = kary-tree\narity = 2\nnodes = 40\n[protocol]\nkind = tree\n"
#define MESH "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 40\n[protocol]\n"
#define LIVE "[overlay]\nkind = hyparview\nnodes = 40\n[protocol]\nkind = flood\n"
#define SCRIBE "[overlay]\nkind = pastry\nnodes = 40\n[protocol]\nkind = scribe\n"
#define GOSSIPSUB NETWORK "[overlay]\nkind = complete\nnodes = 40\n[protocol]\nkind = gossipsub\n"
#define BY_UPLOAD "[overlay]\nkind = upload-tree\nnodes = 40\nby-site = yes\nrate = 1 Mbit/s\n[protocol]\nkind = tree\n"
#define SHARED NETWORK "upload = 1 Mbit/s\nsharing = equal\n"
#define BASE NETWORK TREE WORK
#define UNSETTLED "[scenario]\nsettle = 0 s\n" NETWORK
#define CRASH "[failure f]\nkind = crash\n"
#define ON_NOBODY "[nodes few]\nmembers = 0 %\n[failure f]\nnodes = nodes(few)\n"
#define RPC \
    "[scenario]\nduration = 1 s\n" NETWORK "[overlay]\nkind = complete\nnodes = 4\n[process p]\nnode = 1\n" \
    "[rpc r]\nserver = p\n"

/* A scenario, and a part of its only warning; NULL if it has none. */
typedef struct {
    const char *text, *said;
} Case;

static const Case warnings[] = {
    { BASE, NULL },
    { NETWORK "queue = 1 kB\n" TREE WORK, ":3: [network] queue: has no effect; it applies only if the network limits" },
    { NETWORK "queue = 1 kB\nupload = 1 Mbit/s\n" TREE WORK, NULL },
    { SHARED TREE "over = connection\n" WORK, "sharing: has no effect" },
    { SHARED LIVE "over = connection\n" WORK, NULL },
    { NETWORK "sites = 2\n" BY_UPLOAD WORK, "rate: has no effect" },
    { NETWORK "sites = 2\nsite-upload = 5 Mbit/s\n" BY_UPLOAD WORK, NULL },
    { NETWORK WORK TREE "max-degree = 3\n", "max-degree: has no effect; it applies only if repair is not none" },
    { NETWORK WORK TREE "max-degree = 3\n[variant a]\n[variant b]\nprotocol.repair = root\n", NULL },
    { NETWORK WORK TREE "max-degree = 3\n[sweep]\nprotocol.repair = none, root\n", NULL },
    { BASE "[variant a]\nprotocol.max-degree = 3\n[variant b]\nprotocol.max-degree = 3\nprotocol.repair = root\n",
      ":12: [protocol] max-degree" },
    { BASE "[sweep]\nprotocol.max-degree = 2, 3\n", ":12: [protocol] max-degree" },
    { NETWORK WORK MESH "kind = gossip\ninterval = 2 s\n", "only if mode is not push, or infect is forever" },
    { NETWORK WORK MESH "kind = gossip\ninterval = 2 s\nmode = pull\n", NULL },
    { NETWORK WORK MESH "kind = gossip\nmode = anti-entropy\ninfect = forever\n", "only if mode is push or push-pull" },
    { NETWORK WORK MESH "kind = gossip\nmode = anti-entropy\nrounds = 3\n", "only if mode is push or push-pull" },
    { NETWORK WORK MESH "kind = gossip\nother-sites = 0 %\n",
      "other-sites: has no effect; it applies only if network.sites" },
    { NETWORK "sites = 2\n" WORK MESH "kind = gossip\nother-sites = 0 %\n", NULL },
    { GOSSIPSUB "fanout-ttl = 1 s\n" WORK, "fanout-ttl: has no effect; it applies only if the scenario has groups" },
    { GOSSIPSUB "fanout-ttl = 1 s\n" WORK "group = g\n[group g]\nmembers = 5\n", NULL },
    { GOSSIPSUB "fanout-ttl = 1 s\nsubscribe = 5 s\n" WORK, NULL },
    { GOSSIPSUB "graft-at-once = yes\n" WORK, "graft-at-once: has no effect; it applies only if subscribe" },
    { GOSSIPSUB "graft-at-once = yes\nsubscribe = 0 s\n" WORK, NULL },
    { GOSSIPSUB "graft-at-once = yes\nsubscribe = uniform(0 s, 1 s)\n" WORK, NULL },
    { GOSSIPSUB "graft-at-once = yes\n" WORK "[variant a]\n[variant b]\nprotocol.preset = go\n", NULL },
    { NETWORK WORK TREE "over-congestion = reno\n", "only if over is stream" },
    { BASE "[group g]\nmembers = 5\n", "[group g] has no effect, because nothing is published" },
    { BASE "group = g\n[group g]\nmembers = 5\n", NULL },
    { BASE "[group g]\nmembers = 5\n" CRASH "nodes = members(g)\n", NULL },
    { BASE CRASH "count = 1\nat = uniform(20 s, 30 s)\n", NULL },
    { BASE "publications = 10\n" CRASH "count = 1\nat = uniform(20 s, 30 s)\n", "begins after the run ends (19 s)" },
    { BASE "publications = 10\n" CRASH "count = 1\nat = uniform(10 s, 30 s)\n", NULL },
    { RPC "address = n2:111\n", "address: the node n2 has no effect" },
    { RPC "address = n1:111\n", NULL },
    { RPC "[rpc-client c]\nprocesses = p\nrpc = r\nreissue = always\n", "only if rpc.transport is stream" },
    { NETWORK WORK "[overlay]\nnodes = 9\nseed = 1\n[protocol]\nkind = broker\nbrokers = 2\n", "seed: has no effect" },
    { NETWORK WORK
      "standby = 1\n[overlay]\nkind = complete\nnodes = 9\njoin = uniform(0 s, 9 s)\n[protocol]\nkind = flood\n",
      NULL },
    { RPC "[broker b]\nport = 5000\n", "port: has no effect" },
    { RPC "[zmq z]\nprocesses = p\ntype = PUSH\nbind = p.z\nlinger = 1 s\n", "linger: has no effect" },
    { "[scenario]\nduration = 20 s\ndrain = 1 s\n" BASE, "drain: has no effect" },
    { "[scenario]\nagents = 3\n" BASE, "only if run-on is sockets" },
    { NETWORK "heal = no\n" TREE WORK, "only if a section routes" },
};

static const Case remarks[] = {
    { BASE, NULL },
    { BASE CRASH "fraction = 0\n", NULL },
    { BASE CRASH "fraction = 30 %\nspare = source\n", NULL },
    { BASE CRASH "fraction = 1 %\n", "hit nothing, because its share rounds to 0" },
    { BASE "[failure f]\nkind = partition\nfraction = 100 %\nspare = none\n",
      "hit nothing, because its share rounds to all nodes" },
    { BASE "[failure f]\nkind = flap\nup = 10000 h\ndown = 1 ms\n", "because it strikes too rarely" },
    { BASE CRASH "count = 50\nat = 5 s\n", "asks for 50 nodes, but could hit only 40" },
    { BASE CRASH "count = 39\nspare = source\n", NULL },
    { BASE CRASH "nodes = 0, 5\nspare = source\n", "could hit only 1 of 2 nodes" },
    { BASE "source = 0..9\n" CRASH "fraction = 50 %\nspare = source\n", "could hit only 30 of 40 nodes" },
    { BASE "source = 0..9\n" CRASH "count = 5\nspare = source\n", NULL },
    { BASE "publications = 10\n" CRASH "count = 3\nat = 15 s\n", "met no publication: it begins at 15 s" },
    { BASE "[failure f]\nkind = attack\ncount = 4\nevery = 10 s\nspare = source\n", "2 would fail after the run ends" },
    { BASE "[failure f]\nkind = mute\nfraction = 1 %\n", "hit nothing" },
    { BASE ON_NOBODY "kind = mute\n", "hit nothing" },
    { BASE ON_NOBODY "kind = pause\n", "hit nothing" },
    { BASE ON_NOBODY "kind = slow\nfactor = 3\n", "hit nothing" },
    { BASE ON_NOBODY "kind = loss\nloss = 50 %\n", "hit nothing" },
    { BASE ON_NOBODY "kind = partition\n", "hit nothing" },
    { BASE "[failure f]\nkind = partition\nnodes = all\n", "hit nothing" },
    { BASE "[failure f]\nkind = link-cut\nlinks = 5-6\n", "its nodes are not neighbors" },
    { BASE "[failure f]\nkind = link-cut\nlinks = 2-6\n", NULL },
    { BASE "[link 5-6]\nloss = 50 %\n", "no message used [link 5-6]" },
    { BASE CRASH "nodes = 3\n[failure g]\nkind = crash\nnodes = 3\nat = 1 s\n",
      "'g' changed nothing: its nodes were already down" },
    { BASE CRASH "nodes = 3\nrecover-after = 2 s\n[failure g]\nkind = crash\nnodes = 3\nat = 1 s\n", NULL },
    { NETWORK WORK MESH "kind = flood\n[failure f]\nkind = attack\ncount = 2\nspare = source\n",
      "chose its nodes at random" },
    { NETWORK WORK TREE "repair = root\n" CRASH "nodes = 1\n", "both at 0 s, before any repair" },
    { NETWORK WORK TREE "repair = root\n" CRASH "nodes = 1\nat = 4500 ms\n", NULL },
    { NETWORK WORK "publications = 1\n[overlay]\nkind = chain\nnodes = 4\n[protocol]\nkind = flood\n" CRASH
                   "nodes = 1\nrecover-after = 1 us\n[failure g]\nkind = crash\nnodes = 2\n",
      NULL },
    { UNSETTLED WORK LIVE, "before the overlay has formed" },
    { UNSETTLED WORK "start = 20 s\n" LIVE, NULL },
    { UNSETTLED WORK "start = 10 ms\n" LIVE, "up to 10 ms missed nodes" },
    { UNSETTLED WORK TREE "repair = root\njoin = latency\n", "still forming" },
    { UNSETTLED WORK SCRIBE, "up to 0 s missed nodes" },
    { UNSETTLED WORK "start = 2 s\n" SCRIBE, NULL },
    { UNSETTLED WORK "start = 2 s\n" SCRIBE "[failure f]\nkind = partition\nat = 2010 ms\nuntil = 2500 ms\n", NULL },
    { "[scenario]\ndrain = 10 s\n" NETWORK WORK "publications = 1\n" MESH
      "kind = gossip\nmode = pull\nfanout = 1\ninterval = 4 s\n",
      "ended too early" },
    { "[scenario]\ncost-window = run\n" NETWORK WORK MESH
      "kind = gossip\ninfect = forever\ninterval = 30 ms\n[failure f]\nkind = partition\n",
      NULL },
    { "[scenario]\ndrain = 50 ms\n" BASE, "ended too early: at 9.05 s, 1 publication was" },
    { "[scenario]\ndrain = 50 ms\ndeadline = 50 ms\n" BASE, "ended too early" }, /* latencies count late copies */
    { "[scenario]\nwarmup = 15 s\n" BASE, "during the warm-up" },
    { BASE "source = random\npublications = 100\n" CRASH "fraction = 20 %\n", NULL },
    { BASE "source = random-up\npublications = 100\n" CRASH "fraction = 100 %\nat = 50 s\n", NULL },
};

static void expect(const Case *wanted, guint count, const char *first)
{
    if (count != (wanted->said != NULL) || (count && !strstr(first, wanted->said)))
        test_fail_printf("%s\nwanted '%s', got %u: '%s'", wanted->text, wanted->said, count, first);
}

static void warning_is_right(gconstpointer data)
{
    g_autoptr(Plan) plan = plan_text(((const Case *)data)->text);
    expect(data, g_strv_length(plan->warnings), plan->warnings[0]);
}

static void remark_is_right(gconstpointer data)
{
    g_autoptr(RunResult) result = run_text(((const Case *)data)->text, 0);
    expect(data, result->remarks->len, result->remarks->len ? g_array_index(result->remarks, RemarkRow, 0).text : "");
}

/* Without a list of nodes, a disturbance affects all nodes.  An empty list must not count as that. */
static void an_empty_set_mutes_nobody(void)
{
    g_autoptr(RunResult) result = run_text(BASE ON_NOBODY "kind = mute\n", 0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
}

static void idle_failures_do_not_hide_an_early_end(void)
{
    g_autoptr(GString) text =
        g_string_new("[scenario]\nduration = 30 ms\n" BASE "publications = 1\n[nodes few]\nmembers = 0 %\n");
    for (int i = 0; i < 30; i++)
        g_string_append_printf(text, "[failure f%d]\nkind = mute\nnodes = nodes(few)\n", i);

    g_autoptr(RunResult) result = run_text(text->str, 0);
    g_assert_true(result_has_remark(result, REMARK_END));
    g_assert_cmpuint(result->remarks->len, ==, 20 + 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    for (size_t i = 0; i < G_N_ELEMENTS(warnings) + G_N_ELEMENTS(remarks); i++) {
        bool first = i < G_N_ELEMENTS(warnings);
        size_t row = first ? i : i - G_N_ELEMENTS(warnings);
        g_autofree char *path = g_strdup_printf("/%s/%zu", first ? "warning" : "remark", row);
        g_test_add_data_func(path, first ? &warnings[row] : &remarks[row], first ? warning_is_right : remark_is_right);
    }
    g_test_add_func("/failure/an_empty_set_mutes_nobody", an_empty_set_mutes_nobody);
    g_test_add_func("/failure/idle_failures_do_not_hide_an_early_end", idle_failures_do_not_hide_an_early_end);
    return g_test_run();
}
