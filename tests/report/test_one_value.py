# SPDX-License-Identifier: GPL-3.0-or-later
"""`precision`, `compare`, `tune` and [expect] use the statistics that are printed."""
import json
import re
from math import isclose, sqrt
from statistics import covariance, fmean, variance

from document_reader import figures
from lab import ask, banyan, check, end, equal, query, text, write

TREE = """[scenario]\nreplications = 10\n[network]\nlatency = 10 ms
[overlay]\nkind = kary-tree\narity = 2\nnodes = 64\n[protocol]\nkind = tree
[workload news]\nkind = publish\npublications = 1\nstart = 1 s\n"""
CRASH = "[failure c]\nkind = crash\n"


def run(scenario, *words):
    done = banyan("run", write("s.ini", scenario), "-o", "r", "--fresh", "-j", 1, "--format", "json", *words)
    return json.loads(done.stdout)


def delivery(*arguments):
    ratio = run(*arguments)["variants"][0]["metrics"]["delivery_ratio"]
    return ratio["n"], *ratio["ci95"]


def precision():
    """The 63 nodes that can crash have 201 descendants in all."""
    scenario = TREE + CRASH + "count = 1\n"
    runs, low, high = delivery(scenario, "--set=scenario.precision=1 %")
    check(high - low <= 0.02 and low < 1 - 201 / 63 / 62 < high, "precision reaches the printed interval", (low, high))
    equal(delivery(scenario, "--set=scenario.precision=1 %", "-j", 2), (runs, low, high), "with any number of workers")
    _, low, high = delivery(scenario, "--replications", runs - 1)
    check(high - low > 0.02, "and stops there", (runs, low, high))

    for crashed in "1, 2", "1":
        equal(delivery(TREE + CRASH + f"nodes = {crashed}\n", "--set=scenario.precision=1 %")[0], 10,
              f"an exact ratio needs no more runs, with the nodes {crashed} down")

    for metric, has_value in ("interruption_ms", False), ("amqp_expired", False), ("wall_s", True):
        notes = banyan("run", write("calm.ini", TREE), "--fresh", "-j", 1, "--replications", 2,
                       "--set=scenario.replications-max=3", "--set=scenario.precision=0.0001 %",
                       f"--set=scenario.precision-metric={metric}").stderr
        check((f"{metric} has no value" in notes, "replications-max" in notes) == (not has_value, has_value),
              f"more runs can help only if {metric} has a value", notes)


def unequal_numbers_of_runs():
    mesh = "overlay.kind = random-regular\noverlay.degree = 3\nprotocol.kind = flood\n"
    scenario = TREE + CRASH + f"fraction = 20 %\n[variant tree]\n[variant mesh]\n{mesh}"
    for more in "[variant wide]\noverlay.arity = 4\n", "":
        run(scenario + more, "--set=scenario.precision=5 %", "--seed", 5)
        found = ask("compare", "r", "--metric", "delivery_ratio")["comparisons"]
        check(all(isclose(one["mean_against"] + one["difference"], one["mean"]) for one in found),
              f"baseline plus difference is the variant, for {len(found) + 1} variants", found)

    (mean,), = query("r")("SELECT avg(value) FROM outcome WHERE metric = 'delivery_ratio' AND variant = 'tree'")
    shown = figures(text("compare", "r", "--details"))
    check(abs(float(re.search(r"\d+\.\d+", shown)[0]) - 100 * mean) <= 0.0501,
          "the screen shows the mean of all runs, like `run`", (mean, shown))

    tree, mesh = ([value for value, in query("r")("SELECT value FROM outcome WHERE metric = 'delivery_ratio' AND "
                                                  "variant = ? ORDER BY replication", name)]
                  for name in ("tree", "mesh"))
    pairs = min(len(tree), len(mesh))
    apart = variance(tree) / len(tree) + variance(mesh) / len(mesh)
    error = sqrt(apart - 2 * covariance(tree[:pairs], mesh[:pairs]) * pairs / len(tree) / len(mesh))

    one, = found
    check(len(tree) != len(mesh) and isclose(one["difference"], fmean(mesh) - fmean(tree)),
          "the difference is that of the means of all runs", one)
    check(1.96 < (one["ci95"][1] - one["difference"]) / error < 2.27,  # Student's t with 9 or more degrees of freedom
          "its interval allows for the covariance of the pairs", (one, error))
    check(isclose(one["variance_ratio"], error ** 2 / apart), "and so does the ratio of the variances", one)


def differences():
    """Six hops are 6 ms faster.  The loss hits only some runs."""
    goals = [("delivery_ratio", "lossy", "ne", 0, False), ("latency_max_ms", "fast", "ne", 0, True),
             ("delivery_ratio", "fast", "gt", "-5 %", True), ("latency_max_ms", "fast", "le", "-7 ms", False),
             ("latency_max_ms", "fast", "within", "-7 ms .. -5 ms", True)]
    result = run(TREE + "[variant a]\n[variant lossy]\nnetwork.loss = 0.3 %\n[variant fast]\nnetwork.latency = 9 ms\n" +
                 "".join(f"[expect e{i}]\nmetric = {metric}\nof = {of}\nagainst = a\nop = {op}\nvalue = {value}\n"
                         for i, (metric, of, op, value, _) in enumerate(goals)))
    noise = next(one for one in result["comparisons"] if one["metric"] == "delivery_ratio")
    check(noise["difference"] < 0 < noise["ci95"][1], "the loss is within the noise", noise)
    equal([one["holds"] for one in result["expectations"]], [goal[-1] for goal in goals], "goals on differences")


def counts_that_are_zero():
    """Nobody takes the ten messages from the queue."""
    scenario = """[scenario]\nduration = 20 s\nreplications = 2\n[network]\nlatency = 10 ms
[overlay]\nnodes = 2\n[process a]\nnode = 0\n[broker r]\nnode = 1\n[amqp-queue r.q]
[producer p]\nprocesses = a\nto = r.q\ncount = 10\n[metric lost]\nof = amqp_dropped_maxlen\nper = producer_sent
[expect g]\nmetric = amqp_dropped_maxlen\nop = le\nvalue = 0\n[sweep]\namqp-queue.r.q.max-length = """
    equal(run(scenario + "10, 20\n")["expectations"][0]["holds"], True, "a goal of no drops holds without any")

    rows = run(scenario + "5, 10, 20\n")["variants"]
    equal([[row["metrics"].get(name, {}).get("mean") for row in rows] for name in ("amqp_dropped_maxlen", "lost")],
          [[5, 0, 0], [0.5, 0, 0]], "the count and its ratio are 0 where nothing is dropped")
    text("tune", "s.ini", "-o", "tuned", "-j", 1, "--minimize", "amqp-queue.r.q.max-length")
    equal(query("tuned")("SELECT value FROM meta WHERE key = 'tune_point'"), [('{"amqp-queue.r.q.max-length": 10}',)],
          "tune finds the shortest queue that drops nothing")


precision()
unequal_numbers_of_runs()
differences()
counts_that_are_zero()
end()
