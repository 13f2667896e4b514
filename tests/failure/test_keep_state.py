# SPDX-License-Identifier: GPL-3.0-or-later
"""keep-state: a node restarts with what it had, and fetches only the gap.

tests/world/transport/test_connection_end.c has the calls that a protocol in C gets."""
import os
import subprocess

from lab import HERE, banyan, check, end, equal, run, says, text, write
from screen_reader import unwrapped

# Node 2 is the end of a chain.  It has the publications of 0 to 4 s, and is down during those of 5 to 9 s.
CHAIN = """[scenario]
replications = 1
duration = 30 s
[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 3
[workload w]
kind = publish
publications = 10
interval = 1 s
[failure f]
kind = crash
nodes = 2
at = 4500 ms
recover-after = 10 s
[protocol]
"""
KEEP = "--set=failure.f.keep-state=yes"

FETCH = '''import banyan


class Fetch(banyan.Protocol):
    """Every 4 s, a node tells the node before it in the chain which publications it has."""

    def start(self):
        self.have = {}
        self.after(4, self.ask)

    def ask(self):
        if self.id:
            self.send(self.id - 1, ("have", list(self.have)), size=20)
        self.after(4, self.ask)

    def publish(self, publication):
        self.have[publication.id] = publication

    def receive(self, sender, message):
        if isinstance(message, banyan.Publication):
            self.deliver(message)
            self.have[message.id] = message
            return
        for number, publication in self.have.items():
            if number not in message[1]:
                self.send(sender, publication)
'''


def values(scenario, names, *options):
    rows = run(write("s.ini", scenario), "-j", 1, *options)
    return [rows("SELECT value FROM metric WHERE name = ?", name)[0][0] for name in names.split()]


def screen(scenario, *options):
    return " ".join(text("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1, *options).split())


def only_the_gap():
    """Two nodes need 10 copies each.  An empty node fetches 5 of them again."""
    for protocol in "tree\nrecover = yes", "tree\nrecover = yes\nrepair = grandparent", "mesh-pull\nbacklog = 1 h":
        for over in "datagram", "connection":
            scenario = f"{CHAIN}kind = {protocol}\nover = {over}\n[variant v]\nnetwork.crashed-nodes = reset\n"
            [empty], [kept] = values(scenario, "payload_messages"), values(scenario, "payload_messages", KEEP)
            pushes_to_dead = over == "datagram" and protocol.startswith("tree")
            check(empty - kept == 5 and (kept == 20 or pushes_to_dead),
                  f"{' '.join(protocol.split())}, {over}: 5 copies fewer", (empty, kept))

    pull = f"{CHAIN}kind = mesh-pull\n"
    equal((values(pull, "payload_messages"), values(pull, "payload_messages", KEEP)), ([15], [20]),
          "mesh-pull without backlog catches up only with its state")
    equal(values(f"{CHAIN}kind = flood\n", "deliveries failure_f_downs", KEEP), [15, 1], "a flood fetches nothing")

    relay = f"{CHAIN}kind = tree\nrecover = yes\nrepair = grandparent\n".replace("nodes = 2", "nodes = 1")
    equal(values(relay, "false_victims", KEEP), [0], "a tree does not blame its neighbors for its own downtime")


def links_of_a_tree():
    """Node 1 of a binary tree of depth 3 has 6 nodes below it.  A publication is due every 100 ms."""
    tree = ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = kary-tree\narity = 2\n"
            "nodes = 15\n[workload w]\nkind = publish\ninterval = 100 ms\nduration = 20 s\n[failure f]\nkind = crash\n"
            "nodes = {}\nat = 10.05 s\nrecover-after = {}\nkeep-state = yes\n[protocol]\nkind = tree\nrepair = {}\n")
    names = "deliveries hops_max false_suspicions"
    for node in 0, 1:
        for repair in "root", "grandparent", "backup":
            equal(values(tree.format(node, "10 ms", repair), names), [200 * 14, 3, 0],
                  f"repair = {repair}: node {node} keeps its links between two publications")

    equal(values(tree.format(1, "1 s", "root"), names), [200 * 14 - 10 * 7, 3, 0], "only its downtime is missed")
    equal(values(tree.format(1, "1 s", "root\nrecover = yes"), names + " duplicates"), [200 * 14, 3, 0, 0],
          "and fetched once")
    for downtime in "2.4 s", "2.9 s", "3.6 s", "6 s":
        equal(values(tree.format(1, downtime, "root\nrecover = yes"), "deliveries false_suspicions"), [200 * 14, 0],
              f"after {downtime}, all is fetched, and no running node is declared failed")


def python_protocol():
    """At 8 s, node 2 gets the 4 publications that node 1 got at 4 s.  Then it crashes."""
    scenario = f"{CHAIN}kind = fetch\n".replace("4500 ms", "9 s")
    scenario = scenario.replace("[workload w]", "[workload w]\nstart = 500 ms")
    plugin = "--plugin", write("fetch.py", FETCH)
    for over in "datagram", "connection":
        options = *plugin, f"--set=protocol.over={over}"
        equal((values(scenario, "payload_messages", *options), values(scenario, "payload_messages", *options, KEEP)),
              ([24], [20]), f"a protocol in Python keeps its attributes and its timer, over = {over}")


def dynamic_overlays():
    """The protocol must learn of its old and new neighbors.  Then the last publication reaches all nodes."""
    scenario = ("[scenario]\nreplications = 1\nsettle = 20 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = hyparview\n"
                "nodes = 30\n[workload w]\nkind = publish\nstart = 30 s\npublications = 1\n[failure f]\nkind = churn\n"
                "session = exponential(20 s)\ndowntime = 2 s\nuntil = 10 s\nkeep-state = yes\n[protocol]\n")
    for protocol in "plumtree", "gossipsub", "mesh-pull":
        for over in "datagram", "connection":
            equal(values(f"{scenario}kind = {protocol}\nover = {over}\n", "deliveries"), [29],
                  f"{protocol} on HyParView, over = {over}")


def screens():
    pull = f"{CHAIN}kind = mesh-pull\n"
    empty, kept = screen(pull), screen(pull, KEEP)
    check("does not catch up" in empty and "keeps its state" not in empty, "without the key, no catch-up", empty)
    check("keeps its state" in kept and "catch up" not in kept, "the set-up names the kept state", kept)

    both = screen(f"{pull}[variant empty]\n[variant kept]\nfailure.f.keep-state = yes\n")
    check(both.count("does not catch up") == 1 and both.count("keeps its state") == 1, "so do variants", both)

    flood = write("flood.ini", f"{CHAIN}kind = flood\n")
    says(2, "run-on = sockets does not support restarts with state", "sockets refuse the key",
         "check", flood, KEEP, "--set=scenario.run-on=sockets")
    never = write("never.ini", f"{CHAIN}kind = flood\n".replace("recover-after = 10 s", "keep-state = yes"))
    said = banyan("check", never).stderr
    check("keep-state" in said and "no effect" in said, "without a restart, the key gets a warning", said)


def restart_at_once():
    """A node that restarts at once with its state need not fetch the 5 publications that it had."""
    at_once = CHAIN.replace("recover-after = 10 s", "recover-after = 0 s")
    tree = f"{at_once}kind = tree\nrecover = yes\n"
    equal((values(tree, "payload_messages"), values(tree, "payload_messages", KEEP)), ([25], [20]),
          "with recover-after = 0 s, the key has an effect")
    done = banyan("check", "s.ini", KEEP)
    check(not done.returncode and "no effect" not in unwrapped(done.stdout) + done.stderr,
          "and gets no warning", done.stderr)

    attacked = screen(at_once.replace("kind = crash\nnodes = 2", "kind = attack\ncount = 1") + "kind = mesh-pull\n")
    check("does not catch up" in attacked, "such an attack restarts nodes, too", attacked)


def own_key():
    """A plug-in of an earlier release has a key of the same name, and reports its value."""
    write("own.c", '''#include "failure/failure.h"
BANYAN_PLUGIN;
typedef struct { uint32_t value; } Config;
static const Param params[] = { { "keep-state", PARAM_COUNT, 0, "0", 0, 9, "a number", NULL }, PARAM_END };
static void plan(const void *config, FailureScope *scope)
{
    failure_node_down(scope, 2, SIM_S, 2 * SIM_S);
    failure_note(scope, "value", ((const Config *)config)->value, 0);
}
static const Failure own = { .variant = { .name = "own", .summary = "a test", .source = "a test", .params = params,
                                          .config_size = sizeof(Config) }, .plan = plan };
const Failure *const banyan_failures[] = { &own, NULL };
''')
    glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../sim", *glib,
                    "own.c", "-o", "own.so"], check=True)

    base = CHAIN[:CHAIN.index("[failure f]")] + "[protocol]\nkind = mesh-pull\n[failure f]\nkeep-state = 1\n"
    plugin = "--plugin", "./own.so"
    equal(values(f"{base}kind = own\n", "failure_f_value", *plugin), [1], "a plug-in keeps its own key keep-state")
    said = screen(f"{base}kind = own\n", *plugin)
    check("keeps its state" not in said, "which is not taken for the built-in one", said)


for test in only_the_gap, links_of_a_tree, python_protocol, dynamic_overlays, screens, restart_at_once, own_key:
    test()
end()
