# SPDX-License-Identifier: GPL-3.0-or-later
"""The failure table.  The oracles are the sizes of subtrees, and a mesh or repair that leaves no node cut off.

There are 12 generated rows, or 60 with "-m slow"."""
import random
import re

from lab import HERE, SLOW, check, end, equal, query, text, write

ROW = re.compile(r"^(\S+) +[!?~#]* +([\d.]+) +(≤?[\d.]+) +>?([\d.]+) +"
                 r"(none|to the end|[<>]? ?[\d.]+ m?s) +\S+$", re.M)
TREE = "overlay.kind = kary-tree\noverlay.arity = {}\nprotocol.kind = tree\n"

# Node 1 of a ternary tree of 40 nodes has 12 descendants.
SMALL = ("[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 40\n[variant tree]\n" +
         TREE.format(3) + "[variant repaired]\nprotocol.repair = grandparent\n" + TREE.format(3) +
         "[workload w]\nkind = publish\n")
LONG = SMALL + "interval = 200 ms\nduration = 10 min\n[failure f]\nnodes = 1\n"


def table_of(scenario: object, *options: object) -> dict[str, tuple[str, ...]]:
    shown = text("run", scenario, "-o", "out", "--fresh", "-j", 1, *options)
    return {name: tuple(cells) for name, *cells in ROW.findall(shown.partition("before failure")[2])}


def written(scenario: str) -> dict[str, tuple[str, ...]]:
    return table_of(write("s.ini", scenario))


def three_fates() -> None:
    rows = table_of(f"{HERE}/screens/unexplained-numbers.ini", "--replications", 3, "--set", "overlay.nodes=60")
    equal({name: row[0] for name, row in rows.items()}, dict.fromkeys(["tree", "repaired", "mesh"], "100.0"),
          "copies in flight do not lower the ratio before the failure")
    check(rows["tree"][1:] == (rows["repaired"][1], rows["tree"][1], "to the end"), "a tree stays at its lowest", rows)
    check(rows["repaired"][2] == "100.0" and 3 < float(rows["repaired"][3][:-2]) < 7, "repair takes a timeout", rows)
    equal(rows["mesh"][3], "none", "the mesh has no drop")


def long_streams() -> None:
    """A step of the series has 6.1 s.  The failures begin inside a step, and just before the end of one."""
    for start in 100, 103:
        rows = written(LONG + f"kind = partition\nat = {start} s\nuntil = {start + 2} s\n")
        equal(rows["tree"][:3], ("100.0", "66.7", "100.0"), "a partition of 2 s leaves 26 of 39 receivers")
        check(rows["tree"][3].startswith("<"), "and is shorter than its steps", rows)

        for restart in "", "recover-after = 5 s\n":
            lowest = written(LONG + f"kind = crash\nat = {start} s\n{restart}")["repaired"][1]
            check(lowest.startswith("≤") and float(lowest[1:]) > 68.4, "a repaired crash leaves 26 of 38", lowest)

    rows = written(LONG.replace("nodes = 1\n", "nodes = 39\n") + "kind = partition\nat = 100 s\nuntil = 101 s\n")
    equal(rows["tree"], ("100.0", "97.4", "100.0", "< 6.1 s"), "one of 39 is too little for the series")
    rows = written(LONG + "kind = crash\nat = 1 s\n")
    equal(rows["tree"], ("100.0", "68.4", "68.4", "to the end"), "a failure in the first step")


def other_streams() -> None:
    crash = "duration = 60 s\n[failure f]\nkind = crash\nnodes = 1\n"
    rows = written(SMALL + "interval = 200 ms\n" + crash + "at = 57 s\n")
    check(re.fullmatch(r">[23]\.\d s", rows["tree"][3]), "a late drop has not ended", rows)

    rows = written(SMALL.replace("= 2", "= 8", 1) + "interval = exponential(200 ms)\n" +
                   crash.replace("duration = 60 s", "publications = 300") + "at = uniform(10 s, 11 s)\n")
    equal(rows["tree"], ("100.0", "68.4", "68.4", "to the end"), "runs of different lengths")
    check(rows["repaired"][2] == "100.0" and 2.5 < float(rows["repaired"][3][:-2]) < 6, "have one curve", rows)

    # With drain = auto, the runs of 12 hops of 3 s are repeated with a longer drain.
    rows = written("[scenario]\ndefaults = 2\nreplications = 2\n[network]\nlatency = 3 s\n[overlay]\nkind = chain\n"
                   "nodes = 13\n[protocol]\nkind = flood\n[variant a]\n[variant b]\nscenario.drain = 60 s\n"
                   "[workload w]\nkind = publish\nduration = 60 s\n"
                   "[failure f]\nkind = partition\nnodes = 1..12\nat = 20 s\nuntil = 30 s\n")
    check(all(row[:3] == ("100.0", "0.0", "100.0") and 9 <= float(row[3][:-2]) <= 11 for row in rows.values()) and
          len(rows) == 2, "the length of the drain does not change the table", rows)


def generated_scenario(seed: int) -> str:
    rng = random.Random(seed)
    tree = TREE.format(rng.choice([2, 3, 4, 6]))
    restart = rng.choice(["", "", f"recover-after = {rng.choice([3, 8])} s\n"])
    mesh = f"overlay.kind = random-regular\noverlay.degree = 6\nprotocol.kind = {rng.choice(['flood', 'mesh-pull'])}\n"
    return (f"[scenario]\ndefaults = 2\nseed = {seed}\nreplications = 10\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
            f"loss = {rng.choice([0, 0.5, 1, 2, 5])} %\n[overlay]\nnodes = {rng.choice([40, 60, 80])}\n"
            f"[workload w]\nkind = publish\npublications = {rng.choice([100, 150])}\ninterval = 400 ms\n"
            f"[failure f]\nkind = crash\nfraction = {rng.choice([10, 20, 30])} %\n"
            f"at = {rng.choice([5, 10])} s\n{restart}"
            f"[variant tree]\n{tree}[variant repaired]\n{tree}protocol.repair = grandparent\n[variant mesh]\n{mesh}")


def generated_rows() -> None:
    broken, others = [], []
    for seed in range(20 if SLOW else 4):
        scenario = generated_scenario(seed)
        for name, row in written(scenario).items():
            (broken if name == "tree" and "recover-after" not in scenario else others).append(row[3])

    equal(len(broken) + len(others), 60 if SLOW else 12, "all rows have a failure table")
    check(set(broken) == {"to the end"}, f"all {len(broken)} broken trees have a drop to the end", broken)
    false_alarms = others.count("to the end")
    check(false_alarms <= (2 if SLOW else 1), f"{false_alarms} of the {len(others)} other rows have one", others)


def new_metrics(threads: int) -> None:
    def values(scenario: str, metric: str) -> list[tuple[str, float]]:
        text("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1, "--threads", threads)
        return query("out")("SELECT variant, value FROM metric JOIN run ON id = run WHERE name = ? ORDER BY id", metric)

    flood = ("[scenario]\ndefaults = 2\nreplications = {}\n[network]\nlatency = uniform(10 ms, 40 ms)\n[overlay]\n"
             "kind = random-regular\ndegree = 8\nnodes = 200\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
    three = (flood.format(1) + "[variant static]\n[variant over]\nprotocol.over = connection\n[variant views]\n"
             "overlay.kind = hyparview\n")
    troubles = {"": "", ", with loss, warm-up, a crash and a mute node":
                "[failure l]\nkind = loss\nloss = 5 %\nnodes = all\n[failure c]\nkind = crash\ncount = 9\nat = 5 s\n"
                "[failure m]\nkind = mute\ncount = 9\n"}
    for what, sections in troubles.items():
        scenario = three.replace("defaults = 2", "defaults = 2\nwarmup = 2 s") + sections if sections else three
        equal(dict(values(scenario, "connection_share")), {"static": 0, "over": 1, "views": 1},
              f"connection_share on {threads} threads{what}")

    split = flood.format(12) + "[failure f]\nkind = partition\nfraction = 40 %\nat = 3 s\n"
    apart = [value for _, value in values(split, "failure_f_sources_apart")]
    rows = query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio_during' ORDER BY run")
    during = [value for value, in rows]
    check(apart == [value < 0.5 for value in during] and 0 < sum(apart) < 12,
          f"on {threads} threads, a flood reaches less than half of the nodes if its source is apart", (apart, during))

    named = flood.format(1) + "source = 0..3\n[failure f]\nkind = partition\nnodes = 3..9\n"
    equal(values(named, "failure_f_sources_apart"), [("default", 0.25)], "one of four sources is apart")


def own_metric_wins() -> None:
    scenario = SMALL + "[metric connection_share]\nof = messages\nper = deliveries\n"
    shown = text("run", write("s.ini", scenario), "-o", "out", "--fresh")
    stored = query("out")("SELECT min(value), count(*) FROM metric WHERE name = 'connection_share'")
    check(stored == [(1, 4)] and "connections" not in shown, "a user's connection_share is no transport", shown)


three_fates()
long_streams()
other_streams()
generated_rows()
new_metrics(1)
new_metrics(2)
own_metric_wins()
end()
