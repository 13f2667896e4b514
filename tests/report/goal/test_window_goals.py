# SPDX-License-Identifier: GPL-3.0-or-later
"""Goals in the worst window, by hand."""
import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

from by_hand import scenario
from lab import banyan, check, end, equal, query, says

# Node 1 has 12 descendants, so 26 of the other 38 receivers are still reached while it is down.
TREE = "[overlay] kind = kary-tree; arity = 3; nodes = 40; [protocol] kind = tree; [workload w] publications = 1000; "
CRASH = TREE + "[failure c] kind = crash; nodes = 1; at = 990 s; "
CUT_OFF = round(26 / 38, 9)

# In a chain of three, one publication of 1,000 takes 500 and 510 ms instead of 10 and 20.
PAUSE = "[workload w] publications = 1000; [failure p] kind = pause; nodes = 1; at = 20 s; until = 20500 ms; "


def study(keys, *goals):
    file = Path(scenario(keys))
    for number, goal in enumerate(goals):
        metric, op, value, *where = goal.split("; ")
        file.write_text(file.read_text() + f"[expect g{number}]\nmetric = {metric}\nop = {op}\nvalue = {value}\n" +
                        "".join(f"where = {point}\n" for point in where))
    return file


def found(keys, *goals):
    done = banyan("run", study(keys, *goals), "-o", "out", "-j", 1, "--format", "json")
    return json.loads(done.stdout)["expectations"]


def verdicts(keys, *goals):
    return [(one["holds"], one["observed"] and round(one["observed"], 9)) for one in found(keys, *goals)]


def ratios():
    missed = (False, CUT_OFF)
    whole = round((990 * 39 + 10 * 26) / (990 * 39 + 10 * 38), 9)
    equal(verdicts(CRASH, "delivery_ratio; ge; 95 %", "delivery_ratio; within; 95 % .. 100 %",
                   "delivery_ratio; ge; 60 %"),
          [missed, missed, (True, CUT_OFF)], "a minimum must hold in the worst window, whose value it quotes")
    equal(verdicts(CRASH, "delivery_ratio; within; 95 % .. 99.9 %", "delivery_ratio; le; 99.9 %"), [(True, whole)] * 2,
          "other expectations describe the whole stream")
    equal(verdicts(CRASH + "[scenario] worst-window = unlimited", "delivery_ratio; ge; 95 %"), [(True, whole)],
          "so do all with an unlimited window")
    equal(verdicts(CRASH + "[nodes low] members = 4..12", "delivery_ratio[nodes.low]; ge; 95 %",
                   "delivery_ratio[workload.w]; ge; 95 %"), [(False, round(6 / 9, 9)), missed],
          "sets and workloads have windows")
    equal(verdicts(CRASH, "quorum(80 %); ge; 95 %", "quorum(60 %); ge; 95 %"), [(False, 0), (True, 1)],
          "so have quorums")

    Path("late.csv").write_text("time,node,event\n0,a,up\n990,a,down\n2000,a,up\n")
    equal(verdicts(TREE + "[failure t] kind = churn; trace = late.csv; nodes = 1", "delivery_ratio; ge; 95 %"),
          [missed],
          "a trace can have the event")


def times():
    equal(verdicts(PAUSE, "latency_p99_ms; le; 100 ms", "latency_p99_ms; le; 510 ms",
                   "latency_p99_ms; within; 0 ms .. 100 ms",
                   "latency_p90_ms; le; 20 ms", "percentile(95 %); le; 100 ms"),
          [(False, 510), (True, 510), (False, 510), (True, 20), (False, 500)], "percentiles of the worst window")
    equal(verdicts(PAUSE, "latency_mean_ms; le; 50 ms", "within(100 ms); ge; 95 %", "within(100 ms); ge; 90 %"),
          [(False, 64), (False, 0.9), (True, 0.9)], "its mean, and its share in time")

    # The window with the misses has no slow delivery, and another one is the slowest.
    lossy = CRASH + "[failure p] kind = pause; nodes = 39; at = 20 s; until = 20100 ms; "
    equal([holds for holds, _ in verdicts(lossy, "latency_p99_ms; le; 1 s", "latency_p50_ms; le; 1 s",
                                          "within(1 s); ge; 90 %", "latency_worst_p99_ms; le; 1 s")],
          [False, True, False, False], "the window with most misses counts them")


def cases():
    mean = "latency_mean_ms; le; 1 s"
    early = CRASH + "at = 0 s; "
    equal([one["holds"] for one in found(early, mean) + found(CRASH, mean)], [False, False],
          "a mean of under 90 % of the deliveries misses its goal, in the stream or in a window")
    equal([one["holds"] for one in found(early, mean, "delivery_ratio; ge; 60 %") +
           found(CRASH, mean, "delivery_ratio; ge; 60 %")], [True] * 4, "unless a goal on the ratio covers them")
    equal(found(CRASH + "[sweep] failure.c.nodes = 1, 2", mean,
                "delivery_ratio; ge; 60 %; failure.c.nodes=1")[0]["holds"],
          False, "which counts only in its own rows")
    equal(found(CRASH, "quorum_time(80 %); le; 1 s")[0]["holds"], False, "the time to a quorum needs its cases too")


def no_receiver():
    gone = CRASH + "nodes = 1..39; "
    goals = "delivery_ratio; ge; 95 %", "latency_p99_ms; le; 1 s", "latency_mean_ms; le; 1 s"
    equal(verdicts(gone, *goals), [(False, None)] * 3, "a crash of all receivers meets no goal")
    with closing(sqlite3.connect("out/results.db")) as db:
        equal(db.execute("SELECT count(value) FROM metric WHERE name = 'delivery_ratio_worst'").fetchone(), (0,),
              "and has no worst ratio")
    equal([holds for holds, _ in verdicts(gone + "recover-after = 5 s", *goals)], [True] * 3, "unless they return")
    slow = "at = 995 s; recover-after = 500 s; [scenario] drain = 1 s; [failure s] kind = slow; nodes = 3; factor = 2"
    equal(found(gone + slow, goals[0])[0]["holds"], True, "also after the run, and beside a failure that lasts")
    equal(found(gone, "delivery_ratio; eq; 1")[0]["holds"], False, "a goal of exactly 100 % is one too")
    says(0, "no receiver", "`tune` does not prefer it", "tune",
         study(CRASH + "[sweep] failure.c.nodes = 39, 1..39", goals[0]), "-o", "tuned", "-j", 1)
    equal(verdicts(gone + "[workload v] kind = publish; publications = 5", "delivery_ratio[workload.v]; ge; 95 %"),
          [(True, 1)], "a workload that ends before the failure meets its goal")


def periods():
    def run(keys, *words):
        return banyan(*words, scenario(keys), "-o", "out", "-j", 1)

    goal = "[expect e] metric = delivery_ratio; op = ge; value = 95 %; "
    for words, keys in (("run",), ""), (("tune",), "[sweep] workload.w.size = 1 kB, 2 kB"):
        said = " ".join(run(CRASH + goal + keys, *words).stdout.split())
        check("period = whole-stream" in said and "99.7 %" in said, f"`{words[0]}` names the whole stream", said)

    # No protocol delivers the publication that is due while the source is down: 1 of 10 in a window, 1 of 40 in all.
    outage = "[workload w] publications = 40; [failure c] kind = crash; nodes = 0; at = 19.9 s; recover-after = 0.2 s; "
    said = " ".join(banyan("choose", scenario(outage + goal), "-o", "chosen", "-j", 1).stdout.split())
    check("period = whole-stream" in said and "97.5 %" in said, "`choose` names it too", said)

    done = run(CRASH + goal + "period = whole-stream", "run")
    check(done.returncode == 0 and "period" not in done.stdout, "which `period` can choose", done)
    check("period" not in run(CRASH + goal + "value = 99.9 %", "run").stdout, "unless it misses the goal too")
    check("no effect" in banyan("check", scenario(goal + "op = eq; period = whole-stream")).stdout,
          "a goal without windows has no use for it")

    rare = CRASH + "[workload v] kind = publish; interval = 5 s; duration = 1000 s; "
    for name, is_rare in ("v", True), ("w", False):
        done = banyan("run", study(rare, f"delivery_ratio[workload.{name}]; ge; 1 %"), "-o", "out", "-j", 1)
        equal("fewer than 5 publications" in done.stderr, is_rare, f"a note says if workload {name} is too rare")


def cells(keys, *goals):
    return [[(cell["variant"], cell["verdict"]) for cell in one.get("cells", ())] for one in found(keys, *goals)]


def one_proof():
    """The stream is shorter than a window.  Crashes beside the source slow one of the runs far more than all others."""
    keys = ("[scenario] replications = 400; seed = 31; [network] latency = uniform(10 ms, 60 ms); sites = 3; "
            "[overlay] kind = random-regular; nodes = 60; degree = 3; "
            "[workload w] publications = 6; interval = 500 ms; start = 2 s; "
            "[failure f] kind = crash; count = 2; at = 2.2 s; "
            "[expect e] metric = latency_p99_ms; op = le; value = 234 ms; ")
    proofs = [found(keys + f"period = {period}")[0]["proven"] for period in ("whole-stream", "every-window")]
    (slowest,), = query("out")("SELECT max(value) FROM outcome WHERE metric = 'latency_p50_ms'")
    check(slowest > 234 and proofs == [True, True], "a window is proven by the same method as the stream", proofs)


def table():
    cases = (TREE + "[workload w] publications = 30; [case calm]; [case leaf] failure.c.nodes = 39; "
             "[case inner] failure.c.nodes = 1; [failure c] kind = crash; nodes = 38; at = 9 s; ")
    goal = "delivery_ratio; ge; 95 %; "
    equal([one["holds"] for one in found(cases, goal + "case=calm, case=leaf", goal + "case=leaf, case=inner")],
          [True, False], "`where` can list several cases")
    for case, status in ("leaf", 0), ("inner", 3), ("calm", 0):
        done = banyan("run", study(cases, goal + "case=leaf, case=inner"), "-o", case, "-j", 1, "--set", f"case={case}")
        equal(done.returncode, status, f"also if only the case {case} is run")

    extra = TREE + "[case calm]; [case busy] workload.v.kind = publish; workload.v.publications = 3; "
    equal(cells(extra, "delivery_ratio[workload.v]; ge; 95 %"), [[("default", "met")]],
          "a goal on a workload covers only the cases that have it")

    variants = CRASH + "[variant a]; [variant b] failure.c.nodes = 39; "
    claims = ("[expect own] metric = hops_max; of = b; op = eq; value = 3; "
              "[expect range] metric = hops_max; op = within; value = 0 .. 4; ")
    equal(cells(variants + claims), [[("b", "met")], [("a", "met"), ("b", "met")]], "all goals stand in the table")

    lead = "[expect lead] metric = delivery_ratio; against = a; op = lt; "
    lines = banyan("run", scenario(variants + claims + lead), "-o", "out", "-j", 1).stdout.splitlines()
    equal([line.split()[-1] for line in lines if line.startswith(("a ", "b ")) and " met " in line], ["met", "missed"],
          "and the verdict on all covers a goal with `against`")

    said = banyan("run", study(CRASH, "latency_p99_ms; le; 1 s"), "-o", "out", "-j", 1).stdout
    check("68.4 % in time" in " ".join(said.split()),
          "a cell has the share if its time would contradict the verdict", said)

    for goal, shares in ("latency_p99_ms", [0.684, None]), ("latency_mean_ms", [None, 0.684]):
        cell, = found(CRASH, f"{goal}; le; 1 s")[0]["cells"]
        given = [cell[key] and round(cell[key], 3) for key in ("share_in_time", "share_counted")]
        equal((cell["value"] < 1000, cell["verdict"], given), (True, "missed", shares), f"so has JSON, for {goal}")


def share_at_its_limit():
    """One of ten publications is lost.  A crash then gives the later deliveries another weight."""
    lost = ("[overlay] kind = star; nodes = 40; [workload w] publications = 20; [failure f] kind = crash; "
            "nodes = 1..8; at = 2.5 s; [failure l] kind = loss; loss = 100 %; at = 0.9 s; until = 1.1 s; ")
    goals = found(lost, "within(1 s); ge; 90 %", "latency_p90_ms; le; 1 s", "within(1 s); ge; 90.0001 %")
    equal([goal["holds"] for goal in goals], [True, True, False], "a window with exactly 90 % meets such a goal")


def equal_shares():
    slow = ("[workload w] publications = 40; [failure s] kind = slow; nodes = 1; at = 9.5 s; until = 19.5 s; "
            "delay = 100 ms; [case mild]; [case hard] failure.s.delay = 900 ms; ")
    cell, = found(slow, "latency_p50_ms; le; 5 ms")[0]["cells"]
    equal((round(cell["value"]), cell["of_window"]), (910, True),
          "if nothing is in time anywhere, a cell has the time of the worst window and case")


def certain_misses():
    for goal in "latency_mean_ms; within; 1 .. 5 ms", "latency_mean_ms; within; 50 .. 90 ms", "hops_max; eq; 1":
        said = banyan("run", study("", "delivery_ratio; ge; 90 %", goal), "-o", "out", "-j", 1).stdout
        check("missed" in said and "missed?" not in said, f"without chance, no further run can meet {goal}", said)

    noisy = "[scenario] replications = 3; [network] latency = uniform(1 ms, 100 ms); "
    mean = found(noisy, "latency_mean_ms; le; 1 s")[0]["observed"]
    near = study(noisy, f"latency_mean_ms; within; 1 .. {mean - 1:.0f} ms")
    said = banyan("run", near, "-o", "out", "-j", 1).stdout
    check("missed?" in said, "but more runs can meet a range that the interval reaches", said)


def lines():
    for victim, has_line in (39, True), (1, False):
        keys = CRASH + f"nodes = {victim}; at = 9.5 s; [workload w] publications = 30; [variant a]; [variant b]"
        found(keys, "latency_p99_ms; le; 40 ms")
        banyan("plot", "out", "--metric", "latency_worst_p99_ms", "-o", f"figures{victim}")
        caption = "".join(file.read_text() for file in Path(f"figures{victim}").glob("metric-*.caption.md"))
        equal("Goal" in caption, has_line, "a figure has the line of a goal only if its times agree with the verdicts")


def earlier_results():
    for version, goal, lacking in (("2.1.0", "delivery_ratio; ge; 95 %", "worst_window_s"),
                                   ("2.2.0", "latency_p90_ms; le; 1 s", "latency_worst_mean_ms")):
        found(CRASH + "nodes = 39; [variant a]; [variant b]", goal, "hops_max; le; 9")
        with closing(sqlite3.connect("out/results.db")) as db, db:
            db.execute("UPDATE meta SET value = ? WHERE key = 'version'", (version,))
            db.execute("DELETE FROM metric WHERE name = ?", (lacking,))

        done = banyan("compare", "out")
        check(done.returncode == 0 and "run --update" in " ".join(done.stdout.split()) and
              "--replications" not in done.stdout, f"runs of {version} cannot prove a goal that needs a window", done)
        shutil.rmtree("out")


ratios()
times()
cases()
no_receiver()
periods()
one_proof()
table()
share_at_its_limit()
equal_shares()
certain_misses()
lines()
earlier_results()
end()
