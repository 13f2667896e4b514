# SPDX-License-Identifier: GPL-3.0-or-later
"""The delivery ratio during a failure and at the end, and the longest gap, on one and on two threads.

The overlay is a ternary tree of 121 nodes.  Nodes 1 to 3 have 39 descendants each, and nodes 40 to 120 are leaves."""
import math
import re

from lab import banyan, check, end, equal, query, write

TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 121\n[protocol]\nkind = tree\n"
REPAIRED = TREE + "repair = grandparent\nheartbeat = 1 s\ntimeout = 3.5 s\n"
MESH = "[overlay]\nkind = random-regular\ndegree = 6\nnodes = 121\n[protocol]\nkind = flood\n"
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 10.2 s\n"
SPLIT = "[failure f]\nkind = partition\nnodes = 85..120\nat = {} s\nuntil = {} s\n"
RATIO, GAP, END = "delivery_ratio_failure", "delivery_gap_max_ms", "delivery_ratio_end"

# The last heartbeat is up to 1 s old at the crash, and the next publication is up to 0.5 s away.
REPAIR_MS = 2000, 4500

Run = dict[str, float]
screens: dict[str, str] = {}


def runs(name: str, sections: str, threads: int, network: str = "", stream: str = "interval = 0.5 s\nduration = 30 s"
         ) -> list[Run]:
    scenario = (f"[scenario]\nreplications = 3\n[network]\nlatency = uniform(10 ms, 30 ms)\n{network}\n"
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
    return len(re.findall(r"\(m?s\)", screens[name].partition("restarted nodes")[0]))


def ratios_since(condition: str) -> list[float]:
    """A second computation from the stored publications."""
    return [ratio for ratio, in query("out")(
        f"SELECT 1.0 * sum(delivered) / sum(expected) FROM publication AS p WHERE published_s >= {condition} "
        "GROUP BY run ORDER BY run")]


def has(found: list[Run], metric: str, wanted: float) -> bool:
    return len(found) == 3 and all(math.isclose(run.get(metric, math.nan), wanted) for run in found)


def is_repair(run: Run) -> bool:
    return REPAIR_MS[0] <= run[GAP] <= REPAIR_MS[1] and run[END] == 1


def stalls(found: list[Run], length_ms: float) -> bool:
    """The publication that ends the gap needs up to four hops of 10 to 30 ms."""
    return len(found) == 3 and all(10 <= run[GAP] - length_ms <= 120 for run in found)


def oracles(threads: int) -> list[list[Run]]:
    on = f" ({threads} threads)"
    lasting = runs("lasting", TREE + CRASH, threads)
    check(has(lasting, RATIO, 80 / 119) and has(lasting, END, 80 / 119) and has(lasting, "delivery_gap_open", 1),
          "a permanent crash leaves 80 of 119 receivers, for good" + on, lasting)

    repaired, mesh = runs("repaired", REPAIRED + CRASH, threads), runs("mesh", MESH + CRASH, threads)
    check(all(map(is_repair, repaired)) and all(run[GAP] < 500 for run in mesh),
          "a repaired crash takes about the timeout, and a mesh misses no publication" + on, (repaired, mesh))

    anytime = runs("anytime", REPAIRED + CRASH.replace("10.2 s", "uniform(5 s, 20 s)"), threads)
    check(all(map(is_repair, anytime)) and
          [run[RATIO] for run in anytime] == ratios_since("(SELECT min(time_s) FROM event WHERE run = p.run)"),
          "a random time does not lengthen the gap" + on, anytime)

    healed = runs("healed", TREE + SPLIT.format(10.2, 20.2), threads)
    check(has(healed, RATIO, 84 / 120) and stalls(healed, 10000), "a partition leaves 70 % for 10 s" + on, healed)

    lossy = runs("lossy", TREE + CRASH.replace("nodes = 1", "count = 0"), threads, "loss = 3 %")
    check(all(run[RATIO] == run["delivery_ratio"] < 0.95 for run in lossy),
          "without a crash, the ratio covers the whole stream" + on, lossy)

    churn = runs("churn", REPAIRED + "[failure f]\nkind = churn\nsession = exponential(60 s)\n"
                 "downtime = exponential(10 s)\nat = 10.2 s\n", threads)
    check([run[RATIO] for run in churn] == ratios_since("10.2") and
          time_columns("churn") == time_columns("repaired"),
          "churn has a ratio and an interruption, like a single crash" + on, screens["churn"])

    blip = runs("blip", TREE + SPLIT.format(299.7, 301.7), threads, stream="interval = 1 s\nduration = 10 min")
    check(has(blip, RATIO, 84 / 120) and stalls(blip, 2000), "2 s in 10 min are not diluted" + on, blip)

    twice = runs("twice", REPAIRED + CRASH + "[failure g]\nkind = crash\nnodes = 2\nat = 20.2 s\n", threads)
    check(all(map(is_repair, twice)), "two repaired crashes are two gaps" + on, twice)

    return [[{name: run.get(name, -1) for name in (RATIO, GAP, END)} for run in found]
            for found in (lasting, repaired, mesh, anytime, healed, lossy, churn, blip, twice)]


def limits() -> None:
    early = runs("early", TREE + CRASH.replace("10.2 s", "0 s"), 1)
    check(has(early, RATIO, 80 / 119) and not any(GAP in run for run in early),
          "a crash at the start has no gap to measure", early)

    cut_off = "[failure children]\nkind = crash\nnodes = 1..3\nat = 0 s\n"
    dead = runs("dead", TREE + cut_off + CRASH.replace("nodes = 1", "nodes = 120"), 1)
    check(has(dead, RATIO, 0) and has(dead, END, 0), "a stream that reaches nobody ends at 0 %", dead)


def simultaneous_publications() -> None:
    topics = ("[overlay]\nkind = star\nnodes = 5\n[protocol]\nkind = flood\n"
              "[group g]\nmembers = 1..4\ntopics = 4\ntopics-per-node = 1\n"
              "[failure f]\nkind = link-cut\nlinks = 0-1\nat = 2.5 s\n")

    healed = runs("topic heals", topics + "until = 7.5 s\n", 1, stream="group = g")
    check(stalls(healed, 5000), "the other topics do not end the gap of one, from 3 s to 8 s", healed)

    lasting = runs("topic is lost", topics, 1, stream="group = g")
    check(has(lasting, "delivery_ratio_end", 3 / 4), "the end has all topics equally often", lasting)


equal(oracles(1), oracles(2), "threads change no value")
limits()
simultaneous_publications()
end()
