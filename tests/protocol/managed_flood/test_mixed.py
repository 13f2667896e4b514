# SPDX-License-Identifier: GPL-3.0-or-later
"""A longer drain changes neither delivery ratio nor cost, with groups, batches, connections and restarts together."""
import random

from generated import differences, metrics
from lab import SLOW, check, end

HEADLINES = "delivery_ratio", "all_messages_per_delivery", "bytes_per_byte"


def scenario_of(seed):
    rng = random.Random(seed)
    overlay = rng.choice(["random-regular\ndegree = 4", "random-regular\ndegree = 6", "kary-tree\narity = 3",
                          "hyparview"])
    shapes = ["all", "members"] + (["pruned"] if overlay != "hyparview" else [])
    down = rng.choice(["500 ms", "4 s", "40 s"])
    failure = rng.choice([f"crash\nfraction = {rng.choice([10, 30])} %\nat = 2.1 s\nrecover-after = {down}",
                          f"churn\nsession = exponential(15 s)\ndowntime = {down}\nbegin = up\nat = 1 s\nuntil = 5 s"])
    rules = [f"batch = {rng.choice(['200 ms', '3 s', 'exponential(1 s)', 'exponential(5 s)'])}",
             rng.choice(["", "batch-limit = 3"]), rng.choice(["", "push = 0", "push = sqrt"]),
             rng.choice(["", "hold = uniform(0 s, 2 s)"]), rng.choice(["", "", "send-window = 2"]),
             rng.choice(["", "", "over-parallel = 2"])]

    return (f"[scenario]\nseed = {seed}\nreplications = 1\n"
            f"[network]\nlatency = uniform(10 ms, 80 ms)\nupload = 20 Mbit/s\n{rng.choice(['', 'loss = 1 %'])}\n"
            f"[overlay]\nkind = {overlay}\nnodes = {rng.choice([40, 60])}\n"
            f"[group g]\nmembers = {rng.choice([40, 70])} %\noverlay = {rng.choice(shapes)}\n"
            "[protocol]\nkind = managed-flood\nover = connection\n" + "\n".join(rules) + "\n"
            f"[workload w]\nkind = publish\ngroup = g\nsource = {rng.choice(['0', 'members(g)'])}\n"
            f"publications = 20\ninterval = 250 ms\nsize = {rng.choice(['300 B', '10 kB'])}\n"
            f"[failure f]\nkind = {failure}\nkeep-state = yes\n")


for number in range(1, 61 if SLOW else 6):
    scenario = scenario_of(number)
    chosen, rows = metrics(scenario)
    (drain,), = rows("SELECT drain_s FROM run_length")
    longer, _ = metrics(scenario, f"--set=scenario.drain={round(4 * drain) + 300} s")

    changed = differences({name: chosen["default"][name] for name in HEADLINES}, longer["default"])
    check(not changed and chosen["default"]["delivery_ratio"] > 0, f"scenario {number}",
          f"{changed} after a drain of {drain} s\n{scenario}")
end()
