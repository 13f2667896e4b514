# SPDX-License-Identifier: GPL-3.0-or-later
"""delivery_ratio_failure, delivery_drop_ms and delivery_recovered, on one and on two threads.

The overlay is a ternary tree of 121 nodes.  Nodes 1 to 3 have 39 descendants each, and nodes 40 to 120 are leaves."""
import math
import re

from by_hand import expect
from drop import Publication, longest_drop
from lab import banyan, check, end, equal, query, write

TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 121\n[protocol]\nkind = tree\n"
REPAIRED = TREE + "repair = grandparent\nheartbeat = 1 s\ntimeout = 3.5 s\n"
MESH = "[overlay]\nkind = random-regular\ndegree = 6\nnodes = 121\n[protocol]\nkind = flood\n"
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 10.2 s\n"
SPLIT = "[failure f]\nkind = partition\nnodes = 85..120\nat = {} s\nuntil = {} s\n"
RATIO, DROP, RECOVERED = "delivery_ratio_failure", "delivery_drop_ms", "delivery_recovered"

# The last heartbeat is up to 1 s old at the crash, and the drop is counted in intervals of 0.5 s.
REPAIR_MS = 2000, 4500

Run = dict[str, float]
screens: dict[str, str] = {}


def runs(name: str, sections: str, threads: int, network: str = "", stream: str = "interval = 0.5 s\nduration = 30 s"
         ) -> list[Run]:
    scenario = (f"[scenario]\ndefaults = 3\nreplications = 3\n[network]\nlatency = uniform(10 ms, 30 ms)\n{network}\n"
                f"[record]\ndeliveries = yes\n[workload w]\nkind = publish\n{stream}\n{sections}")
    done = banyan("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1, "--threads", threads)
    if done.returncode or "one thread was used" in done.stderr:
        check(False, f"{name} runs on {threads} threads", done.stderr)
    screens[name] = done.stdout

    rows = query("out")
    return [dict(rows("SELECT name, value FROM metric WHERE run = ? AND value NOTNULL", run))
            for run, in rows("SELECT id FROM run")]


def time_columns(name: str) -> int:
    """Counts the headings of a screen that have a unit of time."""
    return len(re.findall(r"\(m?s\)", screens[name]))


def ratios_since(condition: str) -> list[float]:
    """A second computation from the stored publications."""
    return [ratio for ratio, in query("out")(
        f"SELECT 1.0 * sum(delivered) / sum(expected) FROM publication AS p WHERE published_s >= {condition} "
        "GROUP BY run ORDER BY run")]


def has(found: list[Run], metric: str, wanted: float) -> bool:
    return len(found) == 3 and all(math.isclose(run.get(metric, math.nan), wanted) for run in found)


def is_repair(run: Run) -> bool:
    return REPAIR_MS[0] <= run[DROP] <= REPAIR_MS[1] and run[RECOVERED] == 1


def oracles(threads: int) -> list[list[Run]]:
    on = f" ({threads} threads)"
    lasting = runs("lasting", TREE + CRASH, threads)
    check(has(lasting, RATIO, 80 / 119) and has(lasting, RECOVERED, 0) and not any(DROP in run for run in lasting),
          "a permanent crash leaves 80 of 119 receivers, for good" + on, lasting)

    repaired, mesh = runs("repaired", REPAIRED + CRASH, threads), runs("mesh", MESH + CRASH, threads)
    check(all(is_repair(run) and run[DROP] == run["outage_ms"] for run in repaired) and has(mesh, DROP, 0),
          "a repaired crash takes about the timeout, and a mesh has no drop" + on, (repaired, mesh))

    anytime = runs("anytime", REPAIRED + CRASH.replace("10.2 s", "uniform(5 s, 20 s)"), threads)
    check(all(map(is_repair, anytime)) and
          [run[RATIO] for run in anytime] == ratios_since("(SELECT min(time_s) FROM event WHERE run = p.run)"),
          "a random time does not lengthen the drop" + on, anytime)

    healed = runs("healed", TREE + SPLIT.format(10.2, 20.2), threads)
    check(has(healed, RATIO, 84 / 120) and has(healed, DROP, 10000), "a partition leaves 70 % for 10 s" + on, healed)

    lossy = runs("lossy", TREE + CRASH.replace("nodes = 1", "count = 0"), threads, "loss = 3 %")
    check(has(lossy, DROP, 0) and all(run[RATIO] == run["delivery_ratio"] < 0.95 for run in lossy),
          "loss without a crash is no drop" + on, lossy)

    churn = runs("churn", REPAIRED + "[failure f]\nkind = churn\nsession = exponential(60 s)\n"
                 "downtime = exponential(10 s)\nat = 10.2 s\n", threads)
    check([run[RATIO] for run in churn] == ratios_since("10.2") and
          time_columns("churn") == time_columns("repaired"),
          "churn has a ratio and an interruption, like a single crash" + on, screens["churn"])

    blip = runs("blip", TREE + SPLIT.format(299.7, 301.7), threads, stream="interval = 1 s\nduration = 10 min")
    check(has(blip, RATIO, 84 / 120) and has(blip, DROP, 2000), "2 s in 10 min are not diluted" + on, blip)

    twice = runs("twice", REPAIRED + CRASH + "[failure g]\nkind = crash\nnodes = 2\nat = 20.2 s\n", threads)
    check(all(is_repair(run) and run["outage_ms"] > REPAIR_MS[1] for run in twice),
          "two repaired crashes are two drops" + on, twice)

    return [[{name: run.get(name, -1) for name in (RATIO, DROP, RECOVERED)} for run in found]
            for found in (lasting, repaired, mesh, anytime, healed, lossy, churn, blip, twice)]


def limits() -> None:
    early = runs("early", TREE + CRASH.replace("10.2 s", "0 s"), 1)
    check(has(early, RATIO, 80 / 119) and not any(DROP in run or RECOVERED in run for run in early),
          "a crash at the start has no drop to measure", early)

    other = "[group few]\nmembers = 2..3\n[workload other]\nkind = publish\ngroup = few\nstart = 0.25 s\n"
    both = runs("both", TREE + SPLIT.format(10.2, 20.2) + other + "interval = 0.5 s\nduration = 30 s\n", 1)
    check(has(both, DROP, 10000), "the publications of an unharmed workload do not end a drop", both)

    # The first two publications form a dip, so a drop needs five.
    dip = "[failure dip]\nkind = partition\nnodes = 85..120\nuntil = 0.9 s\n"
    for count, length in (4, 0), (5, 2500):
        noisy = runs("noisy", TREE + dip + SPLIT.format(10.2, 10.2 + count / 2), 1)
        check(has(noisy, DROP, length), f"after a dip of 2 publications, {count} are a drop of {length} ms", noisy)

    brief = runs("brief", MESH + CRASH.replace("10.2 s", "0.5 s") + "[variant v]\nscenario.drain = 1 ms\n", 1,
                 stream="interval = 10 ms\npublications = 100")
    check(has(brief, DROP, 0) and has(brief, RECOVERED, 1), "publications in flight at the end are no drop", brief)

    cut_off = "[failure children]\nkind = crash\nnodes = 1..3\nat = 0 s\n"
    dead = runs("dead", TREE + cut_off + CRASH.replace("nodes = 1", "nodes = 120"), 1)
    check(has(dead, RATIO, 0) and has(dead, RECOVERED, 0), "a stream that reaches nobody has not recovered", dead)


def all_trees_at_once() -> None:
    expect("with use = all, one good publication ends a drop",
           "[overlay] kind = multi-tree; trees = 8; arity = 8; nodes = 20; [workload w] publications = 20; "
           "[protocol] kind = tree; use = all; repair = root; "
           "[failure f] kind = partition; nodes = 10..19; at = 4.5 s; until = 12.99 s", delivery_recovered=1)


def with_background() -> None:
    expect("delivery returns to the level that a crash at the start has left: 3/5, twice 2/4, then 3/5",
           "[overlay] kind = kary-tree; arity = 2; nodes = 7; [failure start] kind = crash; nodes = 1; at = 0 s; "
           "[failure leaf] kind = crash; nodes = 6; at = 25 ms; recover-after = 2 s", delivery_drop_ms=2000)


def overlapping_workloads() -> None:
    expect("a mute relay's own workload to the same group does not end the drop, from 3 s to 8 s",
           "[workload own] kind = publish; source = 1; start = 0.5 s; publications = 10; interval = 1 s; "
           "[failure f] kind = mute; nodes = 1; at = 2.75 s; until = 7.75 s", delivery_drop_ms=5000)


def simultaneous_publications() -> None:
    topics = ("[overlay]\nkind = star\nnodes = 5\n[protocol]\nkind = flood\n"
              "[group g]\nmembers = 1..4\ntopics = 4\ntopics-per-node = 1\n"
              "[failure f]\nkind = link-cut\nlinks = 0-1\nat = 2.5 s\n")

    healed = runs("topic heals", topics + "until = 7.5 s\n", 1, stream="group = g")
    check(has(healed, DROP, 5000), "the other topics do not end the drop of one, from 3 s to 8 s", healed)
    check(has(healed, "outage_ms", 5000) and has(healed, "recovery_ms", 5500), "nor its outage", healed)

    lasting = runs("topic is lost", topics, 1, stream="group = g")
    check(has(lasting, "recovered_share", 0), "a topic that stays cut off does not recover", lasting)
    check(has(lasting, "delivery_ratio_end", 3 / 4), "the end has all topics equally often", lasting)


def under_loss() -> None:
    for sections, start in (TREE, 10.2), (REPAIRED, 10.2), (REPAIRED, 0.7):
        found = runs("loss", sections + CRASH.replace("10.2", str(start)), 1, "loss = 2 %")
        streams = [[Publication(*row) for row in query("out")(
            "SELECT p.published_s, 1.0 * delivered / expected, max(delivered_s - d.published_s) FROM publication AS p "
            "JOIN delivery AS d USING (run, publication) WHERE run = ? GROUP BY publication", run)]
            for run in (1, 2, 3)]
        equal([run.get(DROP, math.inf) for run in found],
              [1000 * longest_drop(stream, start, start, has_loss=True) for stream in streams],
              f"under loss, the drop after a crash at {start} s equals a second computation")
        check(has(found, RECOVERED, sections == REPAIRED), "and only the repaired tree recovers", found)


equal(oracles(1), oracles(2), "threads change no value")
limits()
all_trees_at_once()
with_background()
overlapping_workloads()
simultaneous_publications()
under_loss()
end()
