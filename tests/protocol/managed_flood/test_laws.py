# SPDX-License-Identifier: GPL-3.0-or-later
"""Laws of the managed flood and of over-parallel, in random scenarios."""
import random

from generated import differences, keys, metrics
from lab import SLOW, check, end

OVERLAYS = ["random-regular\ndegree = 4", "random-regular\ndegree = 9", "kary-tree\narity = 3",
            "watts-strogatz\ndegree = 6\nrewiring = 10 %", "hyparview"]
FAILURES = ["churn\nsession = exponential(8 s)\ndowntime = exponential(1 s)\nuntil = 10 s",
            "crash\nfraction = 20 %\nat = 600 ms", "crash\nfraction = 30 %\nat = 500 ms\nrecover-after = 300 ms",
            "partition\nat = 400 ms\nuntil = 2 s", "pause\nfraction = 20 %\nat = 300 ms\nuntil = 2 s"]


def rules(rng):
    hold = rng.choice(["", "hold = 80 ms", "hold = uniform(0 s, 500 ms)"])
    batch = rng.choice(["", "batch = 150 ms", "batch = exponential(400 ms)"])
    window = rng.choice(["", "", "send-window = 1", "send-window = 3"])
    limit = rng.choice(["", "batch-limit = 2"]) if batch or window else ""
    push = rng.choice(["", "push = 0", "push = 2", "push = sqrt"])
    if not (hold or batch or window or push):
        hold = "hold = 10 ms"
    return ["kind = managed-flood", hold, batch, window, limit, push]


def surroundings(rng, seed, overlay):
    return (f"[scenario]\nseed = {seed}\nreplications = 1\nsettle = 10 s\n"
            f"[overlay]\nkind = {overlay}\nnodes = {rng.choice([70, 100, 130])}\n"
            f"[workload w]\nkind = publish\npublications = {rng.choice([3, 8])}\n"
            f"source = {rng.choice(['0', 'random'])}\n"
            f"interval = {rng.choice(['0 s', '50 ms', '300 ms'])}\nsize = {rng.choice(['200 B', '20 kB'])}\n"
            + rng.choice(["", "", "", "packets = 3\n"])
            + f"[network]\nlatency = {rng.choice(['20 ms', 'uniform(5 ms, 80 ms)'])}\n"
            + rng.choice(["", "upload = 20 Mbit/s\n", "upload = 20 Mbit/s\nprocessing = 200 us\n"]))


def examine(seed):
    rng = random.Random(seed)
    overlay = rng.choice(OVERLAYS)
    base, managed = surroundings(rng, seed, overlay), rules(rng)
    has_connections = rng.choice([False, True])
    over = "over = connection" if has_connections else "over = datagram"
    slots = rng.choice(["", "over-parallel = 1", "over-parallel = 3"]) if has_connections else ""
    cancel = "cancel-after = 2" if managed[1] and rng.random() < 0.4 else ""
    harm = keys("network", [rng.choice(["", "loss = 3 %"])])
    harm += keys("failure.f", f"kind = {rng.choice(FAILURES)}".split("\n"))

    variants = {
        "flood": harm + keys("protocol", ["kind = flood", over]),
        "defaults": harm + keys("protocol", ["kind = managed-flood", over]),
        "managed": harm + keys("protocol", managed + [cancel, over, slots]),
        "no-limit": harm + keys("protocol", managed + ["over = connection"]),
        "high-limit": harm + keys("protocol", managed + ["over = connection", "over-parallel = 1000"]),
        "unharmed": keys("protocol", managed + [over, slots]),
    }
    if not has_connections:  # this limit changes nothing, but the nodes then keep state
        variants["with-state"] = harm + keys("protocol", ["kind = managed-flood", "push = 1000", over])
    scenario = base + "".join(f"[variant {name}]\n{lines}" for name, lines in variants.items())

    got, _ = metrics(scenario)
    wrong = {"defaults equal flood": differences(got["flood"], got["defaults"], ["events"]),
             "also with state": differences(got["flood"], got.get("with-state", got["flood"]), ["events"]),
             "a high limit is none": differences(got["no-limit"], got["high-limit"]),
             "all is delivered": differences({"delivery_ratio": 1}, got["unharmed"])}

    shorter = base + "".join(f"[variant {name}]\n{variants[name]}" for name in ("defaults", "managed"))
    for way, (other, _) in ("threads", metrics(shorter, "--threads", 2)), ("plain", metrics(shorter, plain=True)):
        for name, values in other.items():
            wrong[f"{way}, {name}"] = differences(got[name], values)

    wrong = {law: found for law, found in wrong.items() if found}
    check(not wrong and got["managed"]["forwards"] > 0, f"scenario {seed}", f"{wrong}\n{scenario}")


RESENDS_TO_RESTARTED_NODES = 29  # HyParView does, which closes the cost window
for number in range(1, 61) if SLOW else [*range(1, 6), RESENDS_TO_RESTARTED_NODES]:
    examine(number)
end()
