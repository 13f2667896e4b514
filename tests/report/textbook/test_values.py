# SPDX-License-Identifier: GPL-3.0-or-later
"""Delivery ratios equal those of a breadth-first search.  Without a source or a receiver, there is none."""
from lab import end
from textbook import (ALL, BACK, HALF, HEADLINE, INNER, NEVER, ROOT, case, data, folder, has, hops, links,
                      mean_of_half, metric, need, scenario)


def ratio(rows):
    expected = sum(receivers for _, receivers in rows)
    return sum(len(reached) for reached, _ in rows) / expected if expected else None


def searched(shape, nodes=15, count=20, down=(), cut=None, side=(), at=NEVER, until=NEVER, **keys):
    """One failure, which begins and ends while nothing is in flight."""
    edges, rows = links(shape, nodes), []
    left = [(a, b) for a, b in edges if (a, b) != cut and (a in side) == (b in side)]
    for time in range(count):
        if not at <= time < until:
            rows.append((hops(edges), nodes - 1))
        else:
            receivers = len(set(range(1, nodes)) - set(down))
            rows.append(([] if 0 in down else hops(left, down), receivers))

    during = [row for time, row in enumerate(rows) if 0 < at <= time < until]  # a failure at 0 s has no phases
    distances = [d for reached, _ in rows for d in reached]
    right = {"delivery_ratio": ratio(rows), "delivery_ratio_during": ratio(during), HEADLINE: ratio(during or rows),
             "latency_mean_ms": 10 * sum(distances) / len(distances) if distances else None}
    if during:
        right["delivery_ratio_after"] = ratio([row for time, row in enumerate(rows) if time >= until])

    fail = ()
    if at < NEVER:
        listed = ", ".join(map(str, down or side))
        fail = "link-cut; links = %d-%d" % cut if cut else f"{'crash' if down else 'partition'}; nodes = {listed}"
        fail += f"; at = {at} s"
    if until < NEVER:
        fail += f"; recover-after = {until - at} s" if down else f"; until = {until} s"
    has(scenario(shape, nodes, count, fail, **keys), right)


for shape in ("tree", "ring", "star", "complete"):
    case(f"bfs/{shape}-intact", searched, shape, 7, 1, runs=1)
    case(f"bfs/{shape}-3-nodes", searched, shape, 3, down=[1], at=9.5, plain=True)
    case(f"bfs/{shape}-two-crashes", searched, shape, down=[1, 5], at=9.5)
    case(f"bfs/{shape}-cut", searched, shape, cut=(0, 1), at=9.5, plain=True)
    case(f"bfs/{shape}-partition", searched, shape, side=[2, 3, 4], at=4.5, until=9.5)
    case(f"absent/{shape}-source", searched, shape, down=[0], at=9.5)
for time in (0, 0.5, 10, 18.5, 25):
    case(f"bfs/crash-at-{time}", searched, "tree", down=[1], at=time)
for name, keys in {"1-node": dict(nodes=1), "2-nodes": dict(nodes=2), "0-publications": dict(count=0),
                   "leaf": dict(down=[7], at=9.5), "both-children": dict(down=[1, 2], at=9.5),
                   "restart": dict(down=[1], at=4.5, until=9.5), "unnoticed": dict(down=[1], at=9.25, until=9.75),
                   "root-at-0": dict(down=[0], at=0), "root-afterwards": dict(down=[0], at=25),
                   "root-cut-off": dict(side=[0], at=9.5)}.items():
    case(f"bfs/{name}", searched, "tree", **keys)
case("bfs/loss-100", has, scenario(net="latency = 10 ms; loss = 100 %"), {HEADLINE: 0, "latency_mean_ms": None})
case("bfs/crash-of-0-percent", has, scenario(fail="crash; fraction = 0 %; at = 9.5 s"), {HEADLINE: 1})
# Node 1 and the six below it miss the publication.
case("bfs/in-flight", has, scenario(count=1, fail="crash; nodes = 1; at = 5 ms"),
     {HEADLINE: 7 / 14, "delivery_ratio_stayed": 7 / 13})
# Publication 5 waits until 9.5 s, and has two hops left.
case("bfs/pause", has, scenario(fail="pause; nodes = 1; at = 4.5 s; until = 9.5 s"),
     {HEADLINE: 1, "latency_max_ms": 4520})
case("bfs/root-paused", has, scenario(fail="pause; nodes = 0; at = 4.5 s"), {HEADLINE: 0, "delivery_ratio": 5 / 20})


# ---- no value ----

def fields_stay():
    text = scenario(fail=ROOT)
    fields = data(text, "run")["variants"][0]["metrics"]
    columns = (folder(text) / "results/case/runs.csv").read_text().splitlines()[0].split(",")
    for name in (HEADLINE, "latency_failure_p99_ms"):
        need(name in fields and name in columns, f"{name} is no longer a JSON field and a CSV column")


def curve_falls():
    text = scenario(fail="crash; at = 9.5 s", runs=60, plain=True, more="[sweep]; failure.f0.fraction = 0, 0.2, 0.8")
    curve = [round(metric(text, HEADLINE, row)["mean"], 2) for row in range(3)]
    need(curve == sorted(curve, reverse=True), f"more crashes deliver more: {curve}")


case("absent/source-without-settling", searched, "tree", down=[0], at=9.5, plain=True, runs=1)
case("absent/source-restarts", searched, "tree", down=[0], at=4.5, until=14.5)
case("absent/only-receiver", searched, "tree", 2, down=[1], at=9.5)
case("absent/all-receivers", has, scenario(fail=ALL), {HEADLINE: None, "delivery_ratio": 1})
case("absent/all-nodes", has, scenario(fail=ALL, plain=True), {HEADLINE: 0, "delivery_ratio": 10 / 20})
case("absent/some-runs", lambda: has(HALF, {HEADLINE: mean_of_half()}))
case("absent/fields-stay", fields_stay)
case("absent/curve-falls", curve_falls)
# Node 1 takes over the turns of node 0, and still reaches everybody.
case("absent/one-of-two-sources", has, scenario("complete", fail=ROOT, load="source = 0, 1"),
     {HEADLINE: 1, "publications_skipped": 0})

# A section that hits nothing defines no phase, so the ratio is that of the crash alone.
for idle in ("crash; fraction = 0 %", "partition; fraction = 0 %", "loss; loss = 0 %",
             "flap; fraction = 0 %; up = 1 s; down = 1 s"):
    case(f"idle/{idle}", has, scenario(fail=[INNER + BACK, idle + "; at = 0.5 s"]), {HEADLINE: 7 / 13})
end()
