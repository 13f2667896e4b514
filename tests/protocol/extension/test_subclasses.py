#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Subclasses of flood, gossip, tree and plumtree: values computed by hand, their limits and mistakes, and what the
commands say about them."""
import sys

from fixture import EXAMPLES, HAS_PYTHON, metrics, settings, small, subclass
from lab import HERE, banyan, check, end, equal, says, text, write

if not HAS_PYTHON:
    print("1..0 # SKIP libpython3-dev is not installed")
    sys.exit()

GAP_TREE = EXAMPLES / "gap-tree.py"
FORWARD = "def forward(self, publication, sender, peers):\n    "
BASES = "Flood", "Gossip", "Tree", "Plumtree"

# On a chain, hop h + 1 needs the luck of h nodes: 1 + 1/2 + 1/8 + 1/64 deliveries each, with a variance of 0.54.
for decay, mean, error in ("0%", 1, 0), ("50%", 1.640625, 4 * (0.54 / 2000) ** 0.5), ("100%", 4, 0):
    got, = metrics(small("chain", 5, kind="fading-flood"), f"{HERE}/fading_flood.py", "deliveries",
                   f"protocol.decay={decay}", "workload.w.publications=2000")
    check(abs(got / 2000 - mean) <= error, f"a flood that fades by {decay}", str(got))

# Each of the seven nodes sends `fanout` copies of each of six publications.  With one copy, they pass it round a ring.
for fanout, latency in (1, 35), (2, 20), (6, 10):
    equal(metrics(small("complete", 7, kind="cycle-gossip"), f"{HERE}/cycle_gossip.py",
                  "deliveries duplicates latency_mean_ms", f"protocol.fanout={fanout}", "workload.w.publications=6"),
          [36, 42 * fanout - 36, latency], f"gossip in a cycle with fanout {fanout}")

# Node 1 is down for the publications at 3 s and 4 s.  Its children see the gap at 5.02 s, and ask all six others.
# The four nodes outside the subtree answer each with both publications, after 20 ms.
OUTAGE = "[failure f]\nkind = crash\nnodes = 1\nat = 2.5 s\nrecover-after = 2 s\n"
BINARY = ["overlay.arity=2", "workload.w.publications=8", "workload.w.interval=1s"]
equal(metrics(small("kary-tree", 7, OUTAGE, "gap-tree"), GAP_TREE, "pulls delivery_ratio duplicates latency_max_ms",
              "protocol.k=6", *BINARY), [12, 1, 2 * 2 * 3, 2040], "a tree whose nodes ask after a gap")

# If node 1 stays down, the orphans miss the publications up to their repair.  They ask once, and get them all.
CRASH = small("kary-tree", 7, "[failure f]\nkind = crash\nnodes = 1\nat = 2.5 s\n", "gap-tree")
REPAIRED = [*BINARY, "workload.w.publications=20", "protocol.repair=grandparent"]
plain, = metrics(CRASH, GAP_TREE, "delivery_ratio_worst", *REPAIRED, "protocol.kind=tree")
check(plain < 0.9, "repair alone leaves a gap", str(plain))
equal(metrics(CRASH, GAP_TREE, "pulls delivery_ratio_worst", *REPAIRED, "protocol.k=6"), [12, 1], "the rule fills it")

# In the chain 0 - 1 - 2 - 3 - 4 with the root 0, the source also pushes to the node `far`.
SHORTCUT = "pushes_anywhere = True\nfar: int = 0\n" + FORWARD + """super().forward(publication, sender, peers)
    if sender is None:
        self.push(self.far, publication)"""
for lines in [], ["protocol.recover=yes"]:
    chain = (small("kary-tree", 5), subclass(SHORTCUT, "Tree"), "latency_mean_ms duplicates requests",
             "overlay.arity=1", *lines)
    equal(metrics(*chain, "protocol.far=3"), [(10 + 20 + 10 + 20) / 4, 1, 0], f"a side copy goes only down {lines}")
    equal(metrics(*chain, "protocol.far=1", "workload.w.source=4"), [(10 + 20 + 10 + 20) / 4, 2, 0],
          f"it also goes up if the source is not the root {lines}")

FAR = ["overlay.degree=4", "network.latency=euclidean(100 ms)", "workload.w.publications=5", "protocol.within=2"]
*counts, duplicates = metrics(small("random-regular", 100, kind="far-plumtree"), f"{HERE}/far_plumtree.py",
                              "grafts prunes delivery_ratio duplicates", *FAR)
check(counts == [0, 0, 1] and duplicates > 0, "far pushes change no link of Plumtree", f"{counts} {duplicates}")

# On a ring of 30, the only lazy link ends at node 15.  Its announcement of the far copy is 120 ms ahead of the tree,
# so the other end requests the publication, once.
for lines in [], ["protocol.batch=20ms"], ["protocol.repeat=500ms"], ["protocol.threshold=1"]:
    equal(metrics(small("ring", 30), subclass(SHORTCUT, "Plumtree"), "grafts prunes requests delivery_ratio",
                  "protocol.far=15", *lines), [0, 0, 1, 1], f"nor do the announcements that follow them {lines}")

# ---- what push() refuses ----


def notes(scenario, body, base, *lines):
    plugin = subclass(body, base)
    done = banyan("run", scenario, "-j1", "--fresh", "--format=none", "--plugin", plugin, *settings(*lines))
    return " ".join(done.stderr.split())


TO_ALL = FORWARD + "for neighbor in self.neighbors:\n        self.push(neighbor, publication)"
TIERS = ["overlay.core=1", "workload.w.source=4"]
check("at a client or leaf" in notes(small("two-tier", 5), TO_ALL, "Flood", *TIERS), "a client's push gives a note")
equal(metrics(small("two-tier", 5), "mine.py", "payload_messages deliveries", *TIERS), [1 + 4, 4], "and sends nothing")

write("arrows.csv", "from,to\n0,1\n1,2\n")
ARROWS = write("arrows.ini", "[scenario]\nreplications = 1\n[overlay]\nkind = file\npath = arrows.csv\ndirected = yes\n"
               "[network]\nlatency = 10 ms\n[protocol]\nkind = mine\n[workload w]\nkind = publish\npublications = 1\n")
check("against the direction" in notes(ARROWS, TO_ALL, "Flood"), "a push against an arrow gives a note")
equal(metrics(ARROWS, "mine.py", "payload_messages"), [2], "and sends nothing")

# Node 2 hangs below node 0 while node 1 is down, and then returns to node 1.  Only later does it ask node 0 for a copy.
ASKS = FORWARD + """self.last = publication
    super().forward(publication, sender, peers)
    if (self.id, sender) == (2, 0):
        self.after(20, self.send, sender, "again")
def receive(self, sender, message):
    self.push(sender, self.last)"""
RETURNS = small("kary-tree", 3, "[failure f]\nkind = crash\nnodes = 1\nat = 1 s\nrecover-after = 8 s\n")
said = notes(RETURNS, ASKS, "Tree", "overlay.arity=1", "protocol.repair=grandparent", "protocol.failback=1s",
             "workload.w.publications=40", "workload.w.interval=1s")
check("not a neighbor at that time" in said and "Error" not in said, "an answer to a former child gives a note", said)

for base in BASES:
    said = notes(small("chain", 5), FORWARD + "self.push(3, publication)", base)
    check("mine.py, line 4" in said and "pushes_anywhere" in said, f"{base}: a push to a stranger names its line", said)
    said = notes(small("chain", 5), FORWARD + "return 1 / 0", base)
    check("ZeroDivisionError in mine.py, line 4" in said, f"{base}: so does an exception", said)

for part, body, base in [("Tree has the key 'buffer'", "buffer: int = 3", "Tree"),
                         ("tree has the metric 'grafts'", "counters = ['grafts']", "Tree"),
                         ("'fanout' is a key of Gossip", FORWARD + "self.fanout = 3", "Gossip"),
                         ("flood delivers each publication itself", FORWARD + "self.deliver(publication)", "Flood"),
                         ("remove pushes_anywhere", "pushes_anywhere = True", "GossipSub"),
                         ("several built-in protocols", "pass", "Flood, banyan.Tree")]:
    said = notes(small("chain", 5), body, base)
    check(part in said, f"explained: {part}", said)

# ---- what a node can read ----

READS = FORWARD + """if sender is None:
        print(publication.workload, publication.number, self.max_degree, self.timeout)"""
SECOND = "[workload second]\nkind = publish\npublications = 2\nstart = 5 s\n"
output = text("run", small("chain", 3, SECOND), "-j1", "--fresh", "--format=none", "--plugin", subclass(READS, "Tree"),
              *settings("protocol.repair=root", "protocol.max-degree=initial"))
equal(sorted(set(output.splitlines())), [f"{place} initial 3.5" for place in ("0 0", "1 0", "1 1")],
      "the workload and number of a publication, and inherited keys")

# ---- ordinary plug-ins ----

ORDINARY = write("own.py", '''import banyan
class Mine(banyan.Protocol):
    relay: bool = True
    counters = ["at_core", "starts"]
    def start(self):
        self.count("starts")
    def publish(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, publication)
    def receive(self, sender, publication):
        if self.deliver(publication) and self.relay:
            self.count("at_core", int(self.in_core()) + 10 * int(self.in_core(sender)))
            self.publish(publication)
''')
equal(metrics(small("two-tier", 5), ORDINARY, "at_core payload_messages", *TIERS), [1 + 3 * 10, 1 + 4 + 3],
      "an ordinary plug-in runs on two-tier, knows the core, and relays at clients")
says(0, "clients may relay", "the set-up says so", "run", "small.ini", "--fresh", "--plugin", ORDINARY,
     *settings(*TIERS))

output = text("compare", small("chain", 3, "[variant on]\n[variant off]\nprotocol.relay = no\n"), "-o", "compared",
              "--plugin", ORDINARY)
check("relay = yes" in output, "the set-up has the default of a plug-in's key", output)
check("at core" in output and "starts" not in output, "compare shows the counters in which the variants differ", output)

# ---- the commands ----

STUDY = small("kary-tree", 7, OUTAGE + "[variant one]\nprotocol.k = 1\n[variant usual]\n", "gap-tree")
for command in "check", "compare", "plot", "report", "why":
    done = banyan(command, STUDY, "--plugin", GAP_TREE, *settings(*BINARY))
    equal(done.returncode, 0, f"{command} works on a subclass")
output = " ".join(text("run", small("chain", 3, kind="gap-tree"), "--fresh", "--plugin", GAP_TREE).split())
check('tree, changed by the plug-in "gap-tree"; k = 2' in output, "the set-up names the base and the own keys", output)

for kind, line in [("gossip", "peers=cycle"), ("tree", "ask-around=2"), ("flood", "forward-probability=0.5^hops"),
                   ("gossip", "fanout=log(n)"), ("plumtree", "threshold=hops / 2")]:
    says(2, "subclasses.md", f"{line} leads to the manual", "check", small("chain", 3, kind=kind),
         f"--set=protocol.{line}")
for kind, line in ("unicast", "peers=cycle"), ("gossip", "interval=5 /s"), ("gossip", "fanout=many"):
    done = banyan("check", small("chain", 3, kind=kind), f"--set=protocol.{line}")
    check("subclasses.md" not in done.stderr, f"{line} of {kind} does not", done.stderr)
end()
