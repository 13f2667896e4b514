# SPDX-License-Identifier: GPL-3.0-or-later
"""Without chance, a delivery ratio is exact.  Anything random keeps its interval."""
from document_reader import terminal_rows
from lab import end
from textbook import BACK, HEADLINE, INNER, call, case, data, metric, need, same, says, scenario


def exact(text, right):
    interval = metric(text, HEADLINE).get("ci95")
    need(interval and all(abs(x - right) < 1e-9 for x in interval), f"interval {interval}, right: exactly {right:.4g}")


def honest(text, row=0):
    found = metric(text, HEADLINE, row)
    need(found["ci95"][0] < found["mean"] - 1e-6, f"interval {found['ci95']}, although another seed can deliver less")


def honest_with_ties():
    """In a square, node 3 hangs below node 1 or 2, so the ratio is 1/2 or 1.  Half of the seeds give two equal runs."""
    texts = [scenario("cube", 4, fail=INNER, runs=2, top=f"seed = {seed}") for seed in range(1, 7)]
    if len({metric(text, HEADLINE)["mean"] for text in texts}) > 1:
        for text in texts:
            honest(text)


for plain in (True, False):
    for name, keys, right in [("intact", {}, 1), ("inner", dict(fail=INNER), 7 / 13),
                              ("even-ring", dict(shapes="ring", nodes=8, fail=INNER), 1),
                              ("complete", dict(shapes="complete", nodes=3, fail=INNER), 1)]:
        case(f"exact/{name}-{'plain' if plain else 'usual'}", exact, scenario(plain=plain, **keys), right)
for name, keys, right in [("restart", dict(fail=INNER + BACK), 7 / 13), ("one-run", dict(fail=INNER, runs=1), 7 / 13),
                          ("cut", dict(shapes="star", fail="link-cut; links = 0-1; at = 9.5 s"), 13 / 14),
                          ("partition", dict(nodes=14, fail="partition; by = number; at = 9.5 s"), 6 / 13),
                          ("pause", dict(fail="pause; nodes = 1; at = 4.5 s; until = 9.5 s"), 1),
                          ("crash-of-0-percent", dict(fail="crash; fraction = 0 %; at = 9.5 s"), 1),
                          ("loss-0", dict(net="latency = 10 ms; loss = 0 %"), 1),
                          ("loss-100", dict(net="latency = 10 ms; loss = 100 %"), 0)]:
    case(f"exact/{name}", exact, scenario(**keys), right)
for name, keys in {"rare-crash": dict(fail="crash; probability = 0.01 %; at = 9.5 s"),
                   "rare-cut": dict(fail="link-cut; probability = 0.01 %; at = 9.5 s"),
                   "rare-loss": dict(net="latency = 10 ms; loss = 0.001 %"),
                   "rare-time": dict(fail="crash; nodes = 1; at = uniform(0 s, 10000 s)"),
                   "named-and-rare": dict(fail=[INNER, "crash; probability = 0.01 %; at = 9.5 s"]),
                   "deadline": dict(net="latency = exponential(10 ms)", top="deadline = 150 ms"),
                   "random-source": dict(shapes="star", count=1, fail="link-cut; links = 0-1", load="source = random"),
                   "gossip": dict(shapes="gossip", count=1, plain=True)}.items():
    case(f"honest/{name}", honest, scenario(**keys))
# The second variant may reuse the graph of the first, and so draw nothing itself.
case("honest/shared-graph", honest, scenario("mesh same-mesh", fail="crash; nodes = 1, 2, 3, 4; at = 9.5 s"), 1)
case("honest/ties", honest_with_ties)
case("exact/end-of-chain", exact, scenario("chain", 10, fail="crash; nodes = 9"), 1)


def constant_difference(runs, p, is_significant):
    """The latencies are random, but each difference is 6 / 13.  Below five pairs, the sign test gives 2 / 2 ** runs."""
    text = scenario("tree ring", fail=INNER, runs=runs, net="latency = uniform(5 ms, 15 ms)")
    row, = data(text, "compare", "--metric", HEADLINE)["comparisons"]
    same("p", row["p"], p)
    need(row["significant"] == ("yes" if is_significant else "no"), row)

    shown = terminal_rows(call(text, "compare", "--details").stdout)[0]
    need("+46.2" in shown and "exact" not in shown and (shown[-1] == "ring") == is_significant, shown)
    says(text, must=r"53\.8 +\(in all runs\)", never="exact")


case("equal/two-pairs", constant_difference, 2, p=0.5, is_significant=False)
case("equal/three-pairs", constant_difference, 3, p=0.25, is_significant=False)
case("equal/five-pairs", constant_difference, 5, p=0, is_significant=True)
end()
