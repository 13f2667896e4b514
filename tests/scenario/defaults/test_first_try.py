#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""drain = auto gives up a first try that would idle for hours, or that the cost window would replace."""
import os
import pathlib
import re

from lab import ask, check, end, equal, query, text, write
from scenarios import PLAIN, PULL, TREE, Result, of_kept_try, scenario

# One upload takes 80 s, so the first try has a drain of 8,000 s.  The tree's timeout is 70 s.
# A second thread needs more than 64 nodes.
FILE = ("scenario.replications = 1; overlay.nodes = 70; network.upload = 1 Mbit/s; "
        "workload.w.publications = 1; workload.w.size = 10 MB; workload.w.packets = 16; protocol.over = datagram")
MESH = PULL + "; overlay.degree = 4; protocol.period = 30 s"
CHURN = "failure.f.kind = churn; failure.f.session = 15 min; failure.f.downtime = 30 s"
RARE = ("scenario.replications = 1; overlay.nodes = 70; workload.w.publications = 3; "
        "workload.w.interval = 100 s")
KEPT = re.compile(r"delivery_ratio(_all|_at_send)?$|latency_|bytes_per_byte|useful_ratio|"
                  r"(copies|messages)_per_delivery")
rows = query("out")


def length() -> tuple:
    return rows("SELECT drain_s, first_length_s, tries FROM run_length")[0]


def kept(result: Result) -> dict:
    return {name: value for name, value in result.runs[0].items() if KEPT.match(name)}


def series() -> list:
    return rows("SELECT name, time_s, value FROM series ORDER BY 1, 2")


def same_on_all_paths(what: str, path: str) -> float:
    """Returns the drain."""
    auto, chosen = Result(path).runs, length()
    equal((Result(path, "--threads", 2).runs, length()), (auto, chosen), f"{what}: two threads agree")

    os.environ["BANYAN_PLAIN"] = "1"
    equal((Result(path).runs, length()), (auto, chosen), f"{what}: the plain path agrees")
    del os.environ["BANYAN_PLAIN"]

    written = Result(path, f"--set=scenario.drain={chosen[0]}s").runs
    equal(of_kept_try(written), of_kept_try(auto), f"{what}: so does the drain as a number")
    return chosen[0]


def ends_with_deliveries(what: str, *parts: str) -> None:
    path = scenario(FILE, *parts)
    drain = same_on_all_paths(what, path)
    check(drain <= 4000, f"{what}: the run does not idle until the end of its first try", drain)
    equal(kept(Result(path)), kept(Result(path, "--set=scenario.drain=8000s")),
          f"{what}: deliveries and windowed costs are those of the whole try")


# ---- a drain that is too long ----

ends_with_deliveries("heartbeats", TREE)
ends_with_deliveries("no background", PLAIN)
ends_with_deliveries("lost pieces", TREE, "network.loss = 1 %")
ends_with_deliveries("lost files", PLAIN, "overlay.nodes = 4; workload.w.packets = -; network.loss = 60 %")
ends_with_deliveries("a mesh that is cut apart", MESH, "failure.f.kind = crash; failure.f.fraction = 50 %")
ends_with_deliveries("churn without catch-up", MESH, CHURN)
ends_with_deliveries("churn with catch-up", MESH, CHURN, "protocol.backlog = 10 h")

# The hub asks one of its 19 leaves per round, so it needs 19 rounds on average to find the source.
STAR = ("overlay.kind = star; overlay.nodes = 20; protocol.kind = gossip; protocol.mode = pull; protocol.fanout = 1; "
        "workload.w.source = 5; workload.w.size = 1 MB; scenario.replications = 4")
for packets in (1, 4):
    equal(Result(scenario(FILE, STAR, f"workload.w.packets = {packets}")).mean("delivery_ratio"), 1,
          f"the run waits for a random request that finds the source, with packets = {packets}")

path = scenario(FILE, STAR, "group.g.members = 0..5; workload.w.group = g; failure.f.kind = crash",
                "failure.f.nodes = 0..4; failure.f.at = 1 s; failure.f.recover-after = 1 s; overlay.nodes = 30")
equal(Result(path).mean("delivery_ratio"), 1, "also if all members have restarted")

path = scenario(FILE, PULL, "overlay.nodes = 10; overlay.degree = 4; workload.w.size = 1 MB",
                "failure.f.kind = slow; failure.f.nodes = 0; failure.f.delay = 150 s")
equal(Result(path).mean("delivery_ratio"), 1, "and for the announcements of a slow source")

# Here too, deliveries follow a long silence.  The first try has a drain of 800 s.
SMALL = "scenario.replications = 3; overlay.nodes = 12; workload.w.size = 1 MB; workload.w.packets = -"
SLOW = "failure.s.kind = slow; failure.s.nodes = 0; failure.s.delay = 150 s"
CRASH = "failure.f.kind = crash; failure.f.at = 1 s"
QUICK_MESH = "overlay.kind = random-regular; overlay.degree = 3; protocol.kind = mesh-pull; protocol.timeout = 5 s"
FAR_PAIR = ("scenario.replications = 8; overlay.kind = chain; overlay.nodes = 2; protocol.kind = mesh-pull; "
            "protocol.timeout = 2 s; protocol.announce = immediate; "
            "failure.f.kind = churn; failure.f.session = exponential(40 s); failure.f.downtime = 1 s")
write("slow.csv", "0, 1, 10 ms, 40 s\n")
write("one-way.trace", "".join(f"0 0 DISCONNECT_NODETYPES {node} 0\n" for node in range(1, 12)))
LATE_DELIVERIES = {
    "peers outside the overlay": (
        "overlay.kind = kary-tree; overlay.arity = 2; protocol.kind = tree-mesh",
        SLOW, CRASH, "failure.f.nodes = 1..2"),
    "an overlay that joins again": (
        "overlay.kind = cyclon; protocol.kind = gossip; protocol.mode = pull; protocol.fanout = 1",
        "network.loss = 70 %"),
    "restarted nodes that pull a rumour": (
        "overlay.kind = star; overlay.nodes = 30; protocol.kind = rumour; protocol.mode = pull",
        "group.g.members = 0..5; workload.w.group = g; workload.w.source = 5",
        CRASH, "failure.f.nodes = 0..4; failure.f.recover-after = 1 s"),
    "a request from before a restart": (
        QUICK_MESH, SLOW, CRASH, "failure.f.nodes = 1..11; failure.f.recover-after = 2 s"),
    "such a request on a link of 20 s": (FAR_PAIR, "network.latency = 20 s"),
    "such a request with 20 s of jitter": (FAR_PAIR, "network.jitter = 20 s"),
    "such a request at a slow processor": (FAR_PAIR, "network.processing = 20 s"),
    "such a request in the slow direction of a link": (FAR_PAIR, f"network.overrides = {os.path.abspath('slow.csv')}"),
    "such a request in a complete overlay": (
        FAR_PAIR, f"overlay.kind = complete; network.overrides = {os.path.abspath('slow.csv')}"),
    "the open direction of a partition": (
        QUICK_MESH, SLOW, "failure.f.kind = partition; failure.f.by = number; failure.f.groups = 12",
        f"failure.f.at = 1 s; failure.f.trace = {os.path.abspath('one-way.trace')}"),
}
for what, parts in LATE_DELIVERIES.items():
    path = scenario(FILE, SMALL, "network.latency = 10 ms", *parts)
    auto, whole = (Result(path, f"--set=scenario.drain={drain}").mean("delivery_ratio") for drain in ("auto", "800s"))
    check(auto >= whole > 0, f"the run waits for {what}", (auto, whole))

# Most members have left when their copy comes, and fetch the file in a later session.
path = scenario(FILE, "overlay.kind = random-regular; overlay.degree = 4; overlay.nodes = 14; protocol.kind = gossip",
                "protocol.mode = push-pull; network.loss = 30 %; workload.w.packets = -; workload.w.group = g",
                "group.g.members = all; group.g.session = exponential(100 s); group.g.downtime = exponential(20 s)")
equal(kept(Result(path)), kept(Result(path, "--set=scenario.drain=8000s")), "the run waits for members that join again")

# No member is subscribed at the time of the publication, so only delivery_ratio_all counts the deliveries.
path = scenario(FILE, "overlay.kind = random-regular; overlay.degree = 4; overlay.nodes = 14; protocol.kind = gossip",
                "protocol.mode = push-pull; network.loss = 30 %; workload.w.packets = -; workload.w.group = g",
                "group.g.members = all; group.g.join = uniform(0 s, 2000 s)")
equal(kept(Result(path)), kept(Result(path, "--set=scenario.drain=8000s")), "and for those that join late")

# Nodes that are down at the publication fetch the file long after the others, which have it within 300 s.
LATECOMERS = (f"{CHURN}; failure.f.downtime = 30 min; protocol.recover = yes; protocol.heartbeat = 20 s; "
              "scenario.replications = 5")


def ratios_of_all(path: str, drain: str) -> list:
    return [run["delivery_ratio_all"] for run in Result(path, f"--set=scenario.drain={drain}").runs]


# In 8,000 s, 1 % of the nodes restart and fetch the file again.  That is within the tolerance of 5 % for the cost.
path = scenario(FILE, TREE, LATECOMERS, "failure.f.session = 200 h")
whole = ratios_of_all(path, "8000s")
check(whole != ratios_of_all(path, "300s"), "endless churn has latecomers")
equal(ratios_of_all(path, "auto"), whole, "the cut of endless churn keeps their deliveries")

# With the usual heartbeat, the first try could be given up before a node that is down from the start comes up.
path = scenario(FILE, TREE, LATECOMERS, "failure.f.session = 200 h; protocol.heartbeat = 1 s",
                "scenario.first-replication = 3; scenario.replications = 1")
equal([float(*ratios_of_all(path, drain)) for drain in ("300s", "auto")], [68 / 69, 1], "also those of an absent node")

# Here 20 % do, so the whole first try would have been cut too.
path = scenario(FILE, TREE, LATECOMERS, "failure.f.session = 10 h; overlay.nodes = 14")
equal(ratios_of_all(path, "auto"), ratios_of_all(path, "300s"), "unless the churn of the whole try distorts the cost")

path = scenario(FILE, TREE, "record.trace = trace.tsv")
slowest = Result(path).mean("latency_max_ms") / 1000
drain, auto_series = length()[0], series()
check(slowest < drain < 1.1 * slowest + 2 * 70, "the run ends two timeouts after the last delivery", (slowest, drain))
trace = next(pathlib.Path("out").glob("trace*")).read_bytes()
Result(path, f"--set=scenario.drain={drain}s")
equal(series(), auto_series, "the series are those of the drain as a number")
check(next(pathlib.Path("out").glob("trace*")).read_bytes() == trace, "and so is the trace")

Result(scenario(FILE, TREE, "scenario.warmup = auto"))
equal(length()[0], drain, "warmup = auto does not prevent this")

LATE = "failure.f.nodes = 1; failure.f.at = 1500 s"
for what, failure, last in (("a restart", f"failure.f.kind = crash; {LATE}; failure.f.recover-after = 300 s", 1800),
                            ("the end of churn", f"{CHURN}; failure.f.session = 1 h; failure.f.until = 1500 s", 1500),
                            ("the start of churn", f"{CHURN}; failure.f.session = 9 h; failure.f.at = 1500 s", 1500)):
    Result(scenario(FILE, TREE, failure))
    check(last + 70 < length()[0] <= 4000, f"the run includes {what}, and a timeout after it", length())

Result(scenario(FILE, TREE, "workload.w.packets = -; workload.w.size = 10 kB; workload.w.publications = 1000",
                "workload.w.interval = 0 s; overlay.nodes = 2"))
equal(length(), (160, 160, 1), "the drain of a burst stays")

path = scenario(FILE, TREE, "failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 1 s; protocol.repair = none")
Result(path)
equal(ask("why", path), ask("why", "out"), "why explains the same run with and without stored results")
equal(ask("worst", scenario(FILE, PLAIN, "overlay.nodes = 4"), "--crash", 1, "--at", "5000 s")["variants"][0]
      ["delivery_ratio"], 1, "worst takes any time within the first try")
check("when its deliveries have ended" in " ".join(text("check", path).split()), "check says so")

# ---- a drain that is too short ----

for what, parts, drain in (("heartbeats", [TREE], 100),
                           ("restarts", [TREE, "protocol.recover = yes", CHURN, "failure.f.session = 2 min"], None),
                           ("members that wait", [MESH, "failure.f.kind = crash; failure.f.fraction = 50 %"], None),
                           ("a short interval", [TREE, "workload.w.interval = 12 s"], 20)):
    chosen = same_on_all_paths(f"rare publications, {what}", scenario(RARE, *parts))
    check(chosen == drain if drain else chosen >= 100, f"rare publications, {what}: the drain covers one", chosen)

Result(scenario(RARE, TREE))
equal(length(), (100, 210, 2), "the series keep the steps of the first try")
Result(scenario(RARE, PLAIN))
equal(length(), (10, 210, 1), "without background messages, the first try suffices")
end()
