# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan why` blames only what did harm.  The right answers come from runs without the disturbance, or by hand."""
import os
import re
import subprocess

from lab import HERE, ask, check, end, equal, run, says, text, write

DETAILS = "--variant", "default"

VARYING = "latency = uniform(10 ms, 100 ms)\n"


def scenario(network, overlay, protocol, workload, more=""):
    return write("s.ini", f"[scenario]\nreplications = 1\n[network]\n{network}\n[overlay]\nkind = {overlay}\n"
                 f"[protocol]\nkind = {protocol}\n[workload news]\nkind = publish\n{workload}\n{more}")


def failure(name, kind, keys):
    return f"[failure {name}]\nkind = {kind}\n{keys}\n"


def misses(file, *settings):
    rows = run(file, *(f"--set={setting}" for setting in settings))
    return rows("SELECT denominator - numerator FROM metric WHERE name = 'delivery_ratio'")[0][0]


def table(answer):
    return {d["name"]: (d["missed"], d["without"], d["alone"]) for d in answer["disturbances"]}


def culprits(answer):
    return [(c["cause"], c.get("node", c.get("link")), c["missed"]) for c in answer["culprits"]]


# ---- harmless disturbances ----

file = scenario(VARYING + "loss = 10 %", "random-regular\nnodes = 200\ndegree = 8", "flood", "publications = 20",
                failure("crashes", "crash", "fraction = 10 %\nspare = source") +
                failure("split", "partition", "fraction = 20 %"))
got, real = ask("why", file), misses(file)
equal(got["causes"], {"partition": real}, "a mesh survives loss and crashes, but not a partition")
equal(table(got)["failure.split"][:2], (real, misses(file, "failure.split.at=1000s")), "the run without the partition")
equal(table(got)["network.loss"][:2], (0, misses(file, "network.loss=0")), "the run without loss")
says(0, "but a partition cut link", "the example names it, too", "why", file)
equal(got["runs"], 8, "three disturbances need eight runs")
check("nodes and links" not in text("why", file, *DETAILS), "no link is named for a partition")

REPAIRED = "tree\nrepair = grandparent", "publications = 100\nstart = 60 s\ninterval = 100 ms"
file = scenario(VARYING + "loss = 1 %", "kary-tree\nnodes = 200\narity = 3", *REPAIRED,
                failure("crashes", "crash", "fraction = 20 %\nat = 1 s\nspare = source"))
equal((ask("why", file)["causes"], misses(file, "network.loss=0")), ({"loss": misses(file)}, 0),
      "crashes that were repaired are not blamed for loss")
says(0, "the network lost it between nodes", "not in the example either", "why", file,
     "--set=scenario.settle=0 s")

file = scenario("latency = 10 ms", "kary-tree\nnodes = 40\narity = 3", *REPAIRED,
                failure("old", "crash", "nodes = 1\nat = 1 s") +
                failure("cut", "link-cut", "links = 4-13\nat = 62 s\nuntil = 64 s"))
got = ask("why", file)
equal((table(got), culprits(got)), ({"failure.cut": (20, 0, 20), "failure.old": (0, 20, 0)},
                                    [("link_cut", [4, 13], 20)]), "nor for a cut of 2 s, in which 20 are published")
equal(table(ask("why", file, "--publication", 25)), {"failure.cut": (1, 0, 1), "failure.old": (0, 1, 0)},
      "the table counts only the publications of the question")
says(0, "[failure cut] 20 0 20 [failure old] 0 20 0 Without [failure old] and [failure cut], no delivery is missed.",
     "the table", "why", file, *DETAILS)
says(0, "link 4–13 was cut", "the example names the cut, too", "why", file)

file = scenario("latency = 10 ms", "kary-tree\nnodes = 40\narity = 3", REPAIRED[0], "publications = 1\nstart = 60 s",
                failure("old", "crash", "nodes = 1\nat = 1 s") +
                failure("cut", "link-cut", "links = 4-13\nat = 59.9 s\nuntil = 60.5 s"))
run(file)
text("report", "out")
with open("out/report.html", encoding="utf-8") as page:
    html = page.read()
check("13 was cut" in html and "node 1 was down" not in html, "the report page gives the same reason")

file = scenario("latency = 10 ms\nconnection-timeout = 3 s", "star\nnodes = 41", "flood\nover = connection",
                "publications = 1\nstart = 1 s", failure("split", "partition", "fraction = 50 %\nspare = none") +
                failure("noise", "loss", "loss = 50 %"))
got = ask("why", file)
check(got["causes"]["partition"] == table(got)["failure.split"][2] > 15 and got["disturbances"][0]["indirect"] == 0,
      "a connection that gives up behind a partition is charged to it, also if its last attempt was lost", got)

says(0, "the failure 'few' hit nothing", "a failure that hits nothing is not just harmless", "why",
     scenario("latency = 10 ms", "chain\nnodes = 4", "flood", "", failure("few", "crash", "fraction = 1 %")))

# ---- disturbances that need each other, or stand in for each other ----

RING = "latency = 10 ms", "ring\nnodes = 10", "flood", "publications = 1"
file = scenario(*RING, "".join(failure(f"c{n}", "crash", f"nodes = {n}") for n in (2, 8)))
equal({d[1:] for d in table(ask("why", file)).values()}, {(0, 0)}, "two crashes cut a ring, and one does not")
equal(ask("why", file)["causes"], {"node_down": 5}, "nodes 3 to 7 are charged to them")
got = ask("why", scenario(*RING, "".join(failure(f"c{n}", "crash", f"nodes = {n}") for n in (1, 2, 8, 9))))
equal((got["causes"], {c["node"] for c in got["culprits"]}), ({"node_down": 5}, {1, 9}),
      "with two crashes on each side, none matters alone, and the first on each side is charged")
file = scenario("latency = 10 ms", "star\nnodes = 61", "flood", "publications = 1",
                "".join(failure(f"c{n}", "link-cut", f"links = 0-{n}") for n in range(1, 56)))
got = ask("why", file)
equal((got["causes"], sum(d["without"] is None for d in got["disturbances"])), ({"link_cut": 55}, 8),
      "of 55 disturbances, the last are tried together")
says(0, "8 causes were not tried alone", "and the answer says so", "why", file, *DETAILS)

# ---- misses of the protocol itself ----

file = scenario(VARYING, "complete\nnodes = 100", "gossip\nfanout = 3", "publications = 20",
                failure("split", "partition", "fraction = 20 %\nat = 0 s\nuntil = 5 s"))
got = ask("why", file)
equal(got["undisturbed"], misses(file, "failure.split.at=1000s", "failure.split.until=1001s"), "gossip misses nodes")
check(0 < got["causes"]["never_sent"] <= got["undisturbed"], "and at most so many are charged to it", got["causes"])
parts = [ask("why", file, "--publication", p)["causes"] for p in range(20)]
equal({cause: sum(part.get(cause, 0) for part in parts) for cause in got["causes"]}, got["causes"],
      "the answers for single publications add up to the whole answer")

# ---- capacities ----

file = scenario("latency = 1 ms\nupload = 1 Gbit/s", "chain\nnodes = 2", "gossipsub\npreset = go\nover = connection",
                "publications = 100\ninterval = 0 s\nstart = 5 s")
real = misses(file)
equal(table(ask("why", file)), {"protocol.send-queue": (real, misses(file, "protocol.send-queue=1000"), real)},
      "a full send queue")
says(0, "the send queue of node 0 was full", "and its node", "why", file)
for key, network, protocol in (("network.queue", "queue = 5 kB", "flood"),
                               ("protocol.over-queue", "", "flood\nover = connection\nover-queue = 3")):
    file = scenario(f"latency = 1 ms\nupload = 1 Mbit/s\n{network}", "chain\nnodes = 2", protocol,
                    "publications = 50\ninterval = 0 s\nsize = 1 kB")
    got, real = ask("why", file), misses(file)
    equal((got["causes"], table(got)), ({"queue_full": real}, {key: (real, 0, real)}), key)
for network in "", "upload = 50 kbit/s":
    file = scenario(f"latency = 1 ms\n{network}", "chain\nnodes = 2", "mesh-pull\navailability = 120",
                    "publications = 1\nsize = 12 kB\npackets = 121")
    file = write("s.ini", open(file, encoding="utf-8").read().replace("[network]", "drain = 60 s\n[network]"))
    got = ask("why", file)
    equal((got["causes"], table(got)), ({"limit": 1}, {"protocol.availability": (1, 0, 1)}),
          f"121 pieces do not fit into a store of 120; {network or 'no limit of bandwidth'}")
says(0, "[protocol] availability was too small", "the story names the key", "why", file)
file = scenario("latency = 10 ms", "chain\nnodes = 4", "mesh-pull", "publications = 3",
                failure("c", "crash", "nodes = 2"))
equal(list(table(ask("why", file))), ["failure.c"], "a store that is large enough is not listed")

OWN = "[nodes small]\nmembers = 0..0\nprotocol."
file = scenario("latency = 10 ms", "chain\nnodes = 4", "mesh-pull", "publications = 5\ninterval = 0 s",
                OWN + "availability = 2")
equal(table(ask("why", file)), {"protocol.availability": (9, 0, 9)}, "a set of nodes keeps 2 of 5 publications")
file = scenario("latency = 1 ms\nupload = 1 Gbit/s", "chain\nnodes = 2", "gossipsub\nover = connection",
                "publications = 100\ninterval = 0 s\nstart = 5 s", OWN + "send-queue = 5")
real = misses(file)
equal(table(ask("why", file)), {"protocol.send-queue": (real, 0, real)}, "a set of nodes with a short send queue")

flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], encoding="utf-8").split()
subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                "quota.so", f"{HERE}/quota.c"], check=True)
got = ask("why", scenario("latency = 10 ms", "chain\nnodes = 4", "quota\nquota = 3", "publications = 5"), "--plugin",
          "./quota.so")
equal((table(got), culprits(got)), ({"protocol.quota": (6, 0, 6)}, [("limit", 1, 6)]),
      "a plug-in discards two of five publications at the first of three receivers")

# ---- pauses: node n of this chain is reached after n * 100 ms ----

CHAIN = "latency = 100 ms", "chain\nnodes = 10", "flood", "publications = 1\nstart = 1 s"
got = ask("why", scenario(*CHAIN, failure("short", "pause", "nodes = 2\nat = 0 s\nuntil = 3 s") +
                          failure("long", "pause", "nodes = 6\nat = 1 s")))
equal((table(got), culprits(got)), ({"failure.long": (4, 0, 4), "failure.short": (0, 4, 0)}, [("pause", 6, 4)]),
      "a pause that does not end is blamed, and one that ends is not")
for words in "but node 6 was paused (since 1 s).", "5 node 6 was paused":
    says(0, words, "its story", "why", "s.ini", "--node", 6)
equal(culprits(ask("why", scenario(*CHAIN, failure("p", "pause", "nodes = 0\nat = 0 s")))), [("pause", 0, 9)],
      "a paused source")

# ---- copies that arrive ----

write("p.py", """import banyan
class Slow(banyan.Protocol):
    def publish(self, p):
        for n in self.neighbors:
            self.send(n, p)
    def receive(self, sender, p):
        self.after(0.1, self.deliver, p)
class Deaf(Slow):
    def receive(self, sender, p):
        pass
""")
STAR = "latency = 10 ms", "star\nnodes = 4"
for kind, cause in ("crash", "node_down"), ("pause", "pause"):
    file = scenario(*STAR, "slow", "publications = 1\nstart = 0 s", failure("one", kind, "nodes = 1\nat = 50 ms"))
    equal(culprits(ask("why", file, "--plugin", "p.py")), [(cause, 1, 1)], f"a {kind} between arrival and delivery")
file = scenario(*STAR, "deaf", "publications = 1")
equal(ask("why", file, "--plugin", "p.py")["causes"], {"not_delivered": 3}, "copies that are never delivered")
RUN = "run", "s.ini", "--plugin", "p.py", "--fresh", "--strict"
says(0, "note: copies arrived, but no node delivered one", "and `run` says so", *RUN)
scenario(*STAR, "slow", "publications = 1\nstart = 0 s", failure("one", "crash", "nodes = 1\nat = 50 ms"))
text(*RUN)
text("report", "results/s", "--format", "md", "--plugin", "p.py")
with open("results/s/report.md", encoding="utf-8") as report:
    check("are up when it is sent" in report.read(), "the report says when the nodes were up")

# ---- parameters that are too small, and places ----

file = scenario(VARYING, "complete\nnodes = 100", "gossip\nfanout = 2", "")
equal(ask("why", file).get("low_parameter"),
      {"name": "protocol.fanout", "value": 2, "changed_to": 4, "missed": misses(file, "protocol.fanout=4")},
      "a small fanout is blamed")
says(0, "fanout = 2 is too small", "and the answer says so", "why", file, *DETAILS)

file = scenario(VARYING, "erdos-renyi\nnodes = 100\ndegree = 2", "gossip\nfanout = 20", "")
got = ask("why", file)
equal((got["causes"], got.get("low_parameter")), ({"never_sent": misses(file, "protocol.fanout=99")}, None),
      "but not for a disconnected overlay")

file = scenario(VARYING, "kary-tree\nnodes = 40\narity = 3", "tree", "",
                failure("crash", "crash", "nodes = 1") + failure("split", "partition", "fraction = 20 %\nat = 5 s"))
places = text("why", file, *DETAILS).split("affected\n")[1].split("\n\n")[0].splitlines()
equal(sum(int(re.split("  +", line)[1]) for line in places[1:]), misses(file), "the places add up to all misses")

# The source sends 10 copies of 1 Mbit/s from site 0 to site 1.
for key, site, direction in ("site-upload", "0", "uplink"), ("site-download", "1", "downlink"):
    file = scenario(VARYING + f"sites = 2\n{key} = 5 Mbit/s\nsite-queue = 20 kB", "star\nnodes = 20", "tree",
                    "rate = 1 Mbit/s\npublications = 50")
    equal([(c.get("site"), c.get("direction"), c["missed"]) for c in ask("why", file)["culprits"]],
          [(site, direction, misses(file))], f"the drops at the {direction} of a site have one place")
    says(0, f"the {direction} queue of site {site} was full", "which the answer names", "why", file,
         *DETAILS)
end()
