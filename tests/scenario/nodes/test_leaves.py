# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with relay = no send no payload, and repair still finds parents."""
import pathlib
import random
import shutil

from lab import HERE, SLOW, banyan, check, end, equal, run, says, write

CASE = shutil.copy(f"{HERE}/cases/viewers-become-relays.ini", ".")
LEAVES = "--set=nodes.viewers.protocol.relay=no"


def metrics(*words):
    return dict(run(*words, "--set=scenario.replications=1")("SELECT name, value FROM metric"))


check(metrics(CASE)["payload_messages[nodes.viewers]"] > 0, "max-degree = 0 is no limit")
equal(metrics(CASE, LEAVES)["payload_messages[nodes.viewers]"], 0, "viewers do not become relays")
says(0, "all relays in the tree had max-degree children", "a note if one finds no room", "run", CASE, LEAVES,
     "--format=none")
says(2, "node 2 has relay = no, but the overlay makes it the parent of node 5", "an inner node", "check", CASE, LEAVES,
     "--set=nodes.viewers.members=2..6")
says(2, "node 0 has relay = no, but is the root", "the root", "check", CASE, LEAVES, "--set=nodes.viewers.members=0..0")
says(2, "no node relays", "all nodes", "check", CASE, "--set=protocol.relay=no", "--set=overlay.kind=random-tree")
rivals = "[variant a]\nnodes.viewers.protocol.relay = no\n[variant b]\nprotocol.kind = flood\n"
says(0, "the leaves of 'tree' do forward with 'flood'", "an unequal comparison", "check",
     write("rivals.ini", pathlib.Path(CASE).read_text() + rivals))
RING = CASE, LEAVES, "--set=overlay.kind=ring", "--set=failure.edge.at=35 s"
for spanning in "hops", "latency", "random":
    found = metrics(*RING, "--set=nodes.viewers.members=1..1", f"--set=protocol.spanning={spanning}")
    equal((found["delivery_ratio"], found["hops_max"]), (1, 5), f"a ring of 7 is spanned around node 1, by {spanning}")
says(2, "node 1 has relay = no, but the overlay makes it the parent of node 2", "leaves that cut a mesh", "check",
     *RING,
     "--set=nodes.viewers.members=1, 3")
found = metrics(CASE, LEAVES, "--set=workload.news.source=6", "--set=failure.edge.at=35 s")
equal((found["delivery_ratio"], found["payload_messages[nodes.viewers]"]), (1, 30), "a leaf sends its own publications")
says(0, "a run fails if its overlay 'ring' needs a leaf", "check says what only a run can tell", "check", *RING,
     "--set=nodes.viewers.members=30%")

REGIONS = write("regions.ini", """[scenario]
replications = 6
[network]
latency = 10 ms
upload = 1 Mbit/s
sites = column(zone)
[overlay]
node-table = regions.csv
[protocol]
kind = tree
[nodes viewers]
members = where(role = viewer)
protocol.relay = no
[workload news]
kind = publish
source = h9
size = 1 kB
publications = 2
""")
BINARY = "overlay.kind=kary-tree", "overlay.arity=2"


def regions(edges, *settings):
    """Runs 3 zones of 10 nodes.  Returns the set of values of each metric."""
    write("regions.csv", "host,zone,role\n" + "".join(
        f"h{v},z{v // 10},{'edge' if v in edges else 'viewer'}\n" for v in range(30)))
    rows = run(REGIONS, *(f"--set={setting}" for setting in settings))
    return lambda name: {value for value, in rows("SELECT value FROM metric WHERE name = ?", name)}


for kind in BINARY, ["overlay.kind=random-tree"], ["overlay.kind=chain"], ["overlay.kind=upload-tree"]:
    for edges, crossings in ({8, 9, 18, 19, 28, 29}, 2), ({8, 9, 28, 29}, 1 + 10):
        values = regions(edges, *kind, "overlay.by-site=yes")
        equal([values(name) for name in ("delivery_ratio", "payload_messages[nodes.viewers]", "site_bytes")],
              [{1}, {0}, {2000 * crossings}], f"{kind[0]} by site, {len(edges)} relays: {crossings} inter-site links")
    equal(regions({18}, *kind, "overlay.by-site=yes")("hops_max"), {2}, "a single relay in another site serves all")
    equal(regions({}, *kind, "nodes.viewers.members=80%")("delivery_ratio"), {1}, "leaves that are drawn at random")

values = regions({9, 10}, *BINARY, "overlay.by-site=yes", "network.sites=1", "nodes.fast.members=10..10",
                 "nodes.fast.network.upload=100Mbit/s")
equal(values("payload_messages[nodes.fast]"), {2 * 27}, "a fast relay takes all but the root's two children")
equal(regions({}, *BINARY, "nodes.viewers.members=15")("payload_messages"), {2 * 29}, "15 relays for 15 inner nodes")
for leaves, crowded in (15, False), (27, True):
    said = banyan("run", REGIONS, "--fresh", f"--set=nodes.viewers.members={leaves}", *(f"--set={s}" for s in BINARY))
    equal(("too few nodes relay" in said.stderr, "up to 10 children instead of 2" in said.stderr), (crowded, crowded),
          f"{30 - leaves} relays share 29 children evenly, with a note only if they exceed the arity")


def random_scenario(draw):
    """The relays have room for all nodes.  Churn ends at 20 s.  The workload `late` begins at 120 s, when all
    queues are empty: a root with 39 children needs 104 s to send 200 publications."""
    nodes = draw.randint(12, 40)
    relays = nodes // 3 + 1
    overlay = draw.choice(["kary-tree\narity = 3", "upload-tree", "upload-tree\nby-site = yes", "complete",
                           "random-tree", "kary-tree\narity = 2\nby-site = yes"])
    others = list(range(1, nodes))
    if "kary" not in overlay:
        draw.shuffle(others)
    write("nodes.csv", "host,zone,role\nh0,0,edge\n" + "".join(
        f"h{v},{v % 3},{'edge' if v < relays else 'viewer'}\n" for v in others))

    keys = {"repair": "grandparent root backup", "max-degree": "0 4 6 upload", "recover": "yes no",
            "new-root": "yes no",
            "join": "given given latency", "over": "datagram connection", "via-root": "yes no"}
    protocol = "\n".join(f"{key} = {draw.choice(values.split())}" for key, values in keys.items())
    return f"""[scenario]
seed = {draw.randrange(10**6)}
settle = {draw.choice(["0 s", "60 s"])}
ties = by-number
[network]
latency = uniform(5 ms, 150 ms)
upload = 600 kbit/s
sites = column(zone)
[overlay]
kind = {overlay}
node-table = nodes.csv
[protocol]
kind = tree
{protocol}
[nodes viewers]
members = where(role = viewer)
protocol.relay = no
[workload early]
kind = publish
source = {draw.choice(["h0", "h1", "h0, h2"])}
interval = 100 ms
duration = 20 s
[workload late]
kind = publish
start = 120 s
publications = 2
[failure churn]
kind = churn
session = exponential({draw.randint(5, 20)} s)
downtime = uniform(1 s, 6 s)
until = 20 s
[failure loss]
kind = loss
loss = {draw.randint(1, 10)} %
until = 20 s
"""


COUNT = 100 if SLOW else 20
results = [metrics(write("random.ini", random_scenario(random.Random(seed)))) for seed in range(COUNT)]
equal([seed for seed, found in enumerate(results) if found["payload_messages[nodes.viewers]"]], [],
      f"no leaf sends payload in {COUNT} scenarios with churn")
equal({seed: found["delivery_ratio[workload.late]"] for seed, found in enumerate(results)
       if found["delivery_ratio[workload.late]"] < 1}, {},
      "after the churn, all nodes have a parent")
end()
