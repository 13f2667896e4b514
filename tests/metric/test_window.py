# SPDX-License-Identifier: GPL-3.0-or-later
"""The metrics from the first failure on, against the recorded deliveries; and the goals that use them."""
import json
import math
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_tables
from lab import banyan, end, equal, near, query, run, says, text

# Node 1 has 12 descendants, so 26 of the other 38 receivers are still reached while it is down.
TREE = "[overlay] kind = kary-tree; arity = 3; nodes = 40; [protocol] kind = tree; [record] deliveries = yes; " \
       "[workload w] publications = 110; "
CRASH = "[failure c] kind = crash; nodes = 1; "
CUT_OFF = 26 / 38
GOAL = "[expect d] metric = delivery_ratio; op = ge; value = 95 %; "


def stored(rows, name):
    return dict(rows("SELECT run, value FROM metric WHERE name = ?", name))


def agrees_with_deliveries():
    """Node 1 is down from `at` on in one variant; the other has no failure."""
    rows = run(scenario(TREE + "[scenario] replications = 2; [network] latency = uniform(10 ms, 100 ms); loss = 2 %; "
                        "[workload v] kind = publish; publications = 40; interval = 2500 ms; "
                        "[nodes low] members = 1..12; [variant calm]; "
                        "[variant early] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = 30 s; "
                        "[variant late] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = 70 s"), "-j", 1)
    due = {"w": range(110), "v": [2.5 * i for i in range(40)]}
    crash = {"calm": math.inf, "early": 30, "late": 70}
    equal(set(stored(rows, "window_start_s").values()), {30}, "all rows begin with the earliest failure")

    for part, nodes, workloads in ("", range(1, 40), "wv"), ("[nodes.low]", range(1, 13), "wv"), \
                                  ("[workload.v]", range(1, 40), "v"):
        for number, variant in rows("SELECT id, variant FROM run"):
            def since(start):
                found = rows("SELECT node, workload, 1e3 * (delivered_s - published_s) FROM delivery "
                             "WHERE run = ? AND published_s >= ? ORDER BY 3", number, start)
                latencies = [latency for node, workload, latency in found if node in nodes and workload in workloads]
                expected = sum(len(nodes) - (time >= crash[variant]) for name in workloads for time in due[name]
                               if time >= start)
                return len(latencies) / expected, latencies[math.ceil(0.99 * len(latencies)) - 1]

            where = f"{part} of run {number}"
            ratio, latency = since(30)
            near(stored(rows, "delivery_ratio_since" + part)[number], ratio, "the ratio" + where, absolute=1e-12)
            near(stored(rows, "latency_since_p99_ms" + part)[number], latency, "the p99" + where, relative=0.01)
            if variant != "calm":
                near(stored(rows, "delivery_ratio_since_own" + part)[number], since(crash[variant])[0],
                     "the ratio from the own failure" + where, absolute=1e-12)


def start_of_window():
    for what, keys, wanted in (
            ("no failure", "", None),
            ("a failure at the first publication", CRASH + "at = 5 s; [workload w] start = 5 s", None),
            ("a failure within the warm-up", CRASH + "at = 5 s; [scenario] warmup = 8 s", None),
            ("a failure beside one from the start", CRASH + "at = 7 s; [failure b] kind = crash; nodes = 39", 7),
            ("a failure of no nodes", CRASH + "at = 7 s; [failure b] kind = crash; count = 0; at = 3 s", 7),
            ("a drawn time", CRASH + "at = uniform(4 s, 9 s)", 4),
            ("a sweep from 0 s", CRASH + "[sweep] failure.c.at = 0 s, 30 s, 20 s", 20)):
        rows = run(scenario(TREE + keys), "-j", 1)
        equal(set(stored(rows, "window_start_s").values()), {wanted} - {None}, f"the window with {what}")
        if not wanted:
            equal(stored(rows, "delivery_ratio_since"), stored(rows, "delivery_ratio"), "then all publications count")


def interruption_of_sets():
    """Nodes 4 to 6 are children of node 1, nodes 7 to 12 are not.  The last ten publications follow the crash."""
    sets = "[nodes low] members = 4..12; [nodes safe] members = 7..9; [nodes lost] members = 1, 4..6; "
    rows = run(scenario(TREE + CRASH + "at = 99.5 s; " + sets), "-j", 1)
    for name, seconds in ("low", 10 / 3), ("safe", 0), ("lost", 10):
        near(stored(rows, f"interruption_ms[nodes.{name}]")[1], 1000 * seconds, f"the interruption of {name}",
             absolute=1)

    for name, status in ("safe", 0), ("low", 3):
        file = Path(scenario(TREE + CRASH + "at = 99.5 s; " + sets + GOAL + "op = le; value = 60000"))
        file.write_text(file.read_text().replace("delivery_ratio", f"interruption_ms[nodes.{name}]"))
        equal(banyan("run", file, "-o", "out", "-j", 1).returncode, status, f"a limit for {name} needs its recovery")


def leading_ratios(keys):
    table = markdown_tables(text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, "--format", "md"))[0]
    return [row[1] for row in table.rows]


def headline():
    equal(leading_ratios(TREE + CRASH + "[sweep] failure.c.at = 10 s, 100 s"),
          ["68.4", f"{100 * (90 * 39 + 10 * 26) / (90 * 39 + 10 * 38):.1f}"], "the table leads with the window")
    equal(leading_ratios(TREE + CRASH + "at = 100 s; [sweep] workload.w.publications = 50, 110"),
          ["100.0", f"{100 * (100 * 39 + 10 * 26) / (100 * 39 + 10 * 38):.1f}"],
          "and with all publications if a stream ends before it")


def cache():
    late = TREE + "[variant calm]; [variant late] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = 100 s; "
    other = "[variant other] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = "

    def update(keys):
        text("run", scenario(keys), "-o", "out", "-j", 1, "--format", "none")
        return query("out")("SELECT wall_s, denominator FROM run JOIN metric ON run = id "
                            "WHERE variant = 'calm' AND name = 'delivery_ratio_since'")[0]

    run(scenario(late), "-j", 1)
    first = update(late)
    equal(first[1], 10 * 39, "a row without a failure covers the window")
    equal(update(late + other + "105 s"), first, "its run is kept if a later failure is added")
    equal(update(late + other + "90 s")[1], 20 * 39, "and repeated if an earlier one is")


def goals():
    def verdict(keys, metric="delivery_ratio", failure=CRASH):
        file = Path(scenario(TREE + failure + keys))
        file.write_text(file.read_text().replace("delivery_ratio", metric))
        done = banyan("run", file, "-o", "out", "--fresh", "-j", 1, "--format", "json")
        found, = json.loads(done.stdout)["expectations"]
        return found["holds"], round(found["observed"], 9)

    missed = (False, round(CUT_OFF, 9))
    equal(verdict("at = 100 s; " + GOAL), missed, "a late crash misses a goal, by the lower value")
    equal(verdict("[sweep] failure.c.at = 10 s, 100 s; " + GOAL + "where = failure.c.at=100 s"), missed,
          "also if another row fails earlier")
    equal(verdict("at = 100 s; [nodes low] members = 4..12; " + GOAL, "delivery_ratio[nodes.low]"),
          (False, round(6 / 9, 9)), "also for a node set")
    Path("late.csv").write_text("time,node,event\n0,a,up\n100,a,down\n200,a,up\n")
    equal(verdict(GOAL, failure="[failure t] kind = churn; trace = late.csv; nodes = 1; "), missed,
          "also if a trace has the crash")
    equal(verdict("at = 100 s; " + GOAL + "op = le")[1], round((100 * 39 + 10 * 26) / (100 * 39 + 10 * 38), 9),
          "an upper limit judges only the whole stream")
    equal(verdict("until = 100 s; kind = mute; [failure b] kind = crash; nodes = 39; at = 100 s; " + GOAL),
          (False, round((100 * 27 + 10 * 38) / (100 * 39 + 10 * 38), 9)), "the whole stream must meet the goal too")


def failure_without_receivers():
    study = TREE + CRASH + "at = 100 s; " + GOAL + "[sweep] failure.c.nodes = 39, 1..39"
    says(3, "from the first failure on has no value (no receiver)", "a crash of all receivers meets no goal", "run",
         scenario(study), "-o", "all", "-j", 1)
    says(0, "no receiver", "and `tune` does not prefer it", "tune", scenario(study), "-o", "tuned", "-j", 1)

    short = "[workload v] kind = publish; publications = 5; "
    file = Path(scenario(TREE + short + CRASH + "at = 100 s; " + GOAL))
    file.write_text(file.read_text().replace("delivery_ratio", "delivery_ratio[workload.v]"))
    equal(banyan("run", file, "-o", "short", "-j", 1).returncode, 0, "a workload that ends before the failure can")


agrees_with_deliveries()
start_of_window()
interruption_of_sets()
headline()
cache()
goals()
failure_without_receivers()
end()
