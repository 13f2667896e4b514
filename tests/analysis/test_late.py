# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan why` on late deliveries: causes that are planted, and times that are worked out by hand."""
import os
import re

from lab import HERE, ask, check, end, equal, run, says, text, write

TREE = "kary-tree\narity = 3\nnodes = 40"
STREAM = "size = 12.5 kB\nrate = 2 Mbit/s\npublications = 100\nstart = 1 s"
DEADLINE = "[scenario]\ndeadline = 500 ms\n"
LEAF = "[failure leaf]\nkind = crash\nnodes = 30\nat = 3 s\n"


def scenario(more="", network="", protocol="tree", overlay=TREE, workload=STREAM):
    more += "" if "[scenario]" in more else "[scenario]\n"
    more = more.replace("[scenario]\n", "[scenario]\nreplications = 10\n")
    return write("s.ini", f"[network]\nlatency = 20 ms\n{network}\n[overlay]\nkind = {overlay}\n[protocol]\n"
                 f"kind = {protocol}\n[workload stream]\nkind = publish\n{workload}\n{more}")


def node(number, key):
    return f"[nodes n{number}]\nmembers = {number}..{number}\nnetwork.{key}\n"


def causes(answer):
    late = answer["late"]
    if min(late["parts"].values()) < 0 or abs(sum(late["parts"].values()) - late["latency_ms"]) > 1e-6:
        check(False, "the parts add up to the latency", late)
    return [(cause["name"], cause["node"], cause["part"]) for cause in late["causes"]]


# ---- one planted cause, next to a harmless crash ----

UPLINK = node(2, "upload = 4 Mbit/s")
PAUSE = "[failure gc]\nkind = pause\nnodes = 1\nat = 2 s\nuntil = 4 s\n"
for over in "", "\nover = connection\nover-start = warm":
    for planted, wanted in (
            (UPLINK, ("network.upload", 2, "upload")),
            (node(2, "download = 1.5 Mbit/s"), ("network.download", 2, "download")),
            (node(2, "processing = 70 ms"), ("network.processing", 2, "processor")),
            (node(2, "send-processing = 25 ms"), ("network.send-processing", 2, "processor")),
            (PAUSE, ("failure.gc", 1, "pause"))):
        got = ask("why", scenario(planted + LEAF, protocol="tree" + over))
        equal(causes(got), [wanted], f"{wanted[0]} over {'connections' if over else 'datagrams'}")
for what, file, wanted in (
        ("a slow node", lambda: scenario("[failure far]\nkind = slow\nnodes = 2\nfactor = 20\n"),
         [("failure.far", 2, "travelling")]),
        ("loss", lambda: scenario(network="loss = 2 %", protocol="tree\nover = connection", workload="size = 1 kB"),
         [("network.loss", None, "window")]),
        ("a timer", lambda: scenario(protocol="gossip\nmode = pull", overlay="complete\nnodes = 20", workload=""),
         [("protocol.interval", None, "protocol")]),
        ("a token bucket", lambda: scenario(network="rate = 4 Mbit/s\nburst = 50 kB\nshaped = sources"),
         [("network.rate", 0, "upload")]),
        ("packets", lambda: scenario(UPLINK, workload=STREAM + "\npackets = 5\nneeded = 4"),
         [("network.upload", 2, "upload")]),
        ("all uplinks", lambda: scenario(network="upload = 4 Mbit/s", protocol="flood",
                                         overlay="random-regular\ndegree = 6\nnodes = 20",
                                         workload=STREAM + "\nsource = random"), [("network.upload", None, "upload")]),
        ("a live overlay with churn", lambda: scenario(
            node(0, "upload = 4 Mbit/s") + "[failure churn]\nkind = churn\nsession = exponential(60 s)\n"
            "downtime = exponential(2 s)\nspare = source\n", protocol="flood", overlay="hyparview\nnodes = 30",
            workload=STREAM.replace("1 s", "10 s")), [("network.upload", 0, "upload")]),
        ("two causes that hide each other", lambda: scenario(UPLINK + node(3, "upload = 4 Mbit/s")),
         [("network.upload", 2, "upload"), ("network.upload", 3, "upload")])):
    equal(sorted(causes(ask("why", file()))), wanted, what)
BULK = "[workload bulk]\nkind = publish\nsize = 1 MB\npublications = 1\nstart = 2 s\n"
equal(causes(ask("why", scenario(BULK, "upload = 20 Mbit/s"), "--workload", "stream"))[0],
      ("workload.bulk", None, "upload"), "another workload")

# ---- links and sites ----

# Nodes 0 to 19 are site 0.  They send 20 copies of the stream, 40 Mbit/s, to site 1.
for over in "", "\nover = connection\nover-start = warm":
    for network, more, wanted, site in (
            ("", "[link 0-2]\nbandwidth = 1.5 Mbit/s\n", ("link.0-2.bandwidth", None, "link"), None),
            ("", "[link 0-2]\nlatency = 400 ms\n", ("link.0-2.latency", None, "travelling"), None),
            ("sites = 2\nsite-upload = 30 Mbit/s\nsite-download = 90 Mbit/s", "",
             ("network.site-upload", None, "site"), "0"),
            ("sites = 2\nsite-upload = 90 Mbit/s\nsite-download = 30 Mbit/s", "",
             ("network.site-download", None, "site"), "1")):
        got = ask("why", scenario(more + "[link 0-1]\nbandwidth = 50 Mbit/s\n" + LEAF, network, "tree" + over))
        equal((causes(got), [cause.get("site") for cause in got["late"]["causes"]]), ([wanted], [site]),
              f"{wanted[0]} over {'connections' if over else 'datagrams'}")
got = ask("why", scenario(network="sites = 20\nsite-download = 3 Mbit/s"))
equal((causes(got)[:1], got["late"]["causes"][0].get("site")), ([("network.site-download", None, "site")], None),
      "the downlinks of all sites")
got = ask("why", scenario(network="sites = 2\nsite-upload = 30 Mbit/s\nsite-queue = 300 kB"))
equal(([(d["name"], d["without"]) for d in got["disturbances"]], list(got["causes"])),
      ([("network.site-queue", 0)], ["queue_full"]), "the queue of a site")
got = ask("why", scenario("[scenario]\ndeadline = 65 ms\n[link 0-2]\nlatency = 30 ms\n"))
equal(causes(got), [("link.0-2.latency", None, "travelling")], "10 ms that decide the deadline")
got = ask("why", scenario(DEADLINE + "[link 0-1]\nlatency = 1 s\n[link 0-2]\nlatency = 5 s\n"))
equal([name for name, _, _ in causes(got)], ["link.0-2.latency", "link.0-1.latency"], "two independent slow links")


def case(name):
    return "why", f"{HERE}/cases/{name}.ini"


# The last two publications leave after 7.92 and 8 s, and were published after 3.92 and 3.96 s.
parts = ask(*case("full-link"))["late"]["parts"]
equal((parts.get("link"), parts["travelling"]), (4020, 1), "the queue of a link is not propagation")
got = ask(*case("why-lossy-link"))
equal(([d["name"] for d in got["disturbances"]], causes(got)), (["link.0-2.loss"], [("link.0-2.loss", None, "window")]),
      "a lossy link is named")

# ---- parameters ----

HOLD = "--plugin", f"{HERE}/cases/hold.py"
equal(causes(ask(*case("why-idle-restart"))), [("protocol.over-idle", None, "window")], "slow start after each pause")
equal(causes(ask(*case("why-python-timer"), *HOLD)), [("protocol.period", None, "protocol")], "the timer of a plug-in")
equal(causes(ask("why", scenario(network="jitter = exponential(100 ms)"))), [("network.jitter", None, "travelling")],
      "jitter")
equal(causes(ask("why", scenario(node(2, "access = 300 ms")))), [("nodes.n2.network.access", None, "travelling")],
      "a parameter of a node set")
got = ask(*case("why-hop-limit"))
equal([(d["name"], d["missed"], d["without"]) for d in got["disturbances"]], [("protocol.hop-limit", 10, 0)],
      "the hop limit")
says(0, "stopped at node 0", "and its place", *case("why-hop-limit"))

# ---- no cause ----

late = ask(*case("why-one-node"), *HOLD)["late"]
equal((late["causes"], late.get("rejected"), late.get("most_at")), ([], [{"name": "protocol.period", "node": None}], 2),
      "a node that holds each copy")
says(0, "changes to [protocol] period, but none", "the suspects are listed", *case("why-one-node"), *HOLD)
got = ask(*case("why-short-deadline"))
equal((got["causes"], [(d["missed"], d["matters"]) for d in got["disturbances"]]), ({"too_late": 8}, [(0, False)]),
      "a crash whose removal saves no delivery is not blamed")
says(0, "The deadline of 5 ms is shorter than the fastest delivery", "but the deadline", *case("why-short-deadline"))

file = scenario(overlay="chain\nnodes = 8", workload="publications = 1")
for words in "The slowest of 7 deliveries took 140 ms and 7 hops.", "found no failure, limit or timer":
    says(0, words, "a chain has no cause", "why", file)
equal(ask("why", scenario(DEADLINE))["late"], None, "nothing is late")

# ---- the numbers, against those of `run` ----

file = scenario(UPLINK + "[record]\ndeliveries = yes\n")
late = ask("why", file)["late"]
slowest = run(file, "--only", "default:0:0")("SELECT 1000 * (delivered_s - published_s) FROM delivery ORDER BY 1 DESC")
check(late["deliveries"] == 39 and abs(sum(t for t, in slowest[:39]) / 39 - late["latency_ms"]) < 1e-6,
      "the slowest 1 % are those of the stored run", late)
# They are children and grandchildren of node 2.  12.5 kB over 4 Mbit/s take 25 ms.
check(2 < late["hops"] < 3 and abs(late["parts"]["travelling"] - 20 * late["hops"]) < 1e-6 and
      (late["parts"]["sending"], late["causes"][0]["without_ms"]) == (25, 60), "their parts", late)

# ---- the tables count late deliveries ----

# Node 1 has 12 nodes below it.  Publications from 2 s on wait until 4 s; 30 of them for more than 500 ms at node 1,
# and one more is late 20 and 40 ms further down.  Without the pause, the leaf misses the copy that its crash meets.
got = ask("why", scenario(DEADLINE + PAUSE + LEAF))
first, place = got["disturbances"][0], got["culprits"][0]
equal((first["name"], first["missed"], first["late"], first["without"], first["alone"], first["matters"]),
      ("failure.gc", 30 * 13 + 12, 30 * 13 + 12, 1, 30 * 13 + 12, True), "late deliveries are charged to a pause")
equal((place["node"], place["part"], place["missed"], place["nodes_hit"]), (1, "pause", 402, 13), "and to its node")
says(0, "0 → 1 waiting in the pause of node 1 1.98 s propagation 20 ms 1 → 4 propagation 20 ms", "each hop is told",
     "why", "s.ini", "--node", 13, "--publication", 20)
says(0, "copies waited in the upload queue of node 2", "a slow relay is named like a crashed one",
     "why", scenario(DEADLINE + UPLINK), "--only", "default:0:0")
equal(ask("why", "s.ini", "--only", "default:0:0")["culprits"][0]["nodes_hit"], 12, "with the nodes below it")
with open("results/s-why/why.svg", encoding="utf-8") as figure:
    check({"where the time goes", "upload queue", "cause removed"} <= set(re.findall(r">([^<>]+)<", figure.read())),
          "the picture has the parts")
text("run", "s.ini", "-o", "page", "--fresh", "--set", "scenario.replications=1")
text("report", "page")
with open("page/report.html", encoding="utf-8") as page:
    check("it waited longest in the upload queue of node 2" in page.read(), "the page gives the same reason")
text("why", "page")
check(os.path.exists("page/plots/why.svg"), "results get the picture, too")

# ---- a source that is too slow for any store ----

file = scenario(node(0, "upload = 1.5 Mbit/s") + "[scenario]\ndrain = 3 s\n", "upload = 20 Mbit/s", "mesh-pull",
                "random-regular\ndegree = 6\nnodes = 20", STREAM.replace("100", "300"))
equal(causes(ask("why", file))[0][:2], ("network.upload", 0), "the uplink of the source is the cause")

# ---- requests ----

for keys in "\nflood-publish = no", "\npreset = go\nover = connection":
    file = scenario(protocol="gossipsub" + keys, overlay="star\nnodes = 21", workload="start = 10 s")
    hops = [hop for v in range(1, 21) for hop in ask("why", file, "--node", v)["story"].get("hops", [])]
    asked = [hop for hop in hops if hop["requested"]]
    check(asked and all(hop["waited_at"] == 0 and "IWANT" in hop["request"] and "not in" in hop["request"] and
                        hop["parts"]["protocol"] > 0 for hop in asked), "a copy outside the mesh answers an IWANT",
          hops)
equal([hop["requested"] for hop in ask("why", scenario(protocol="mesh-pull"), "--node", 4)["story"]["hops"]],
      [True, True], "mesh-pull asks for each copy")
equal([hop["requested"] for hop in ask("why", scenario(), "--node", 4)["story"]["hops"]], [False, False],
      "a tree does not")
end()
