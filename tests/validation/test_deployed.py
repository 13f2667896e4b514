# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Banyan with measurements of Redis replication, ngIRCd, floodsub and libtorrent (deployed/README.md).

The mean of Banyan's replications is compared with the mean of the real runs.  A stream agrees if all of RULES hold.
Each value outside its tolerance is printed."""
import collections
import csv
from pathlib import Path
from statistics import mean, median

from lab import HERE, SLOW, check, end, equal, run

DEPLOYED = Path(HERE, "deployed")
STREAMS = "healthy", "kill", "restart", "stop-short", "stop-long"

# (system, experiment): (scenario, variant)
EXPERIMENTS = {
    **{(system, name): (system, name) for system in ("redis", "ngircd", "floodsub") for name in STREAMS},
    ("redis", "cut"): ("redis", "cut"),
    ("redis", "restart-saved"): ("redis-saved", "restart"),
    ("redis", "restart-empty"): ("redis-fitted", "restart-empty"),
    ("redis", "cut-overflow"): ("redis-fitted", "cut-overflow"),
}

RULES = {
    "deliveries": lambda ours, real: abs(ours - mean(real)) <= 0.03 * mean(real) or min(real) <= ours <= max(real),
    "copies": lambda ours, real: abs(ours - mean(real)) <= 0.03 * mean(real),
    "longest_gap_s": lambda ours, real: abs(ours - mean(real)) <= max(1.5, 0.25 * mean(real)),
}

# The experiments that must agree; sim/docs/validation.md has the causes of the other differences.
AGREE = {("redis", "healthy"), ("redis", "kill"), ("redis", "stop-short"), ("redis", "cut"),
         ("ngircd", "healthy"), ("ngircd", "kill"), ("ngircd", "restart"), ("ngircd", "stop-short"),
         ("floodsub", "healthy"), ("floodsub", "kill"), ("floodsub", "restart"), ("floodsub", "stop-short")}


def stored(name):
    return list(csv.DictReader((DEPLOYED / "data" / name).read_text(encoding="utf-8").splitlines()))


def stream_figures(rows, run_id, failed):
    """The gap is the longest wait between two deliveries at a node that did not fail."""
    first = rows("SELECT node, min(delivered_s) FROM delivery WHERE run = ? AND node > 0 "
                 "GROUP BY node, publication ORDER BY 1, 2", run_id)
    gaps = [b - a for (node, a), (same, b) in zip(first, first[1:]) if node == same and node not in failed]
    [(copies,)] = rows("SELECT value FROM metric WHERE run = ? AND name = 'payload_messages'", run_id)
    return {"deliveries": len(first), "copies": copies, "longest_gap_s": max(gaps)}


def simulated(scenario):
    rows = run(DEPLOYED / f"scenarios/{scenario}.ini", "-j", 1)
    runs = collections.defaultdict(list)
    for run_id, variant in rows("SELECT id, variant FROM run"):
        runs[variant].append(stream_figures(rows, run_id, (5, 10, 11) if scenario == "floodsub" else (1,)))
    return runs


def streams():
    results = {scenario: simulated(scenario) for scenario in sorted({name for name, _ in EXPERIMENTS.values()})}
    real_runs = stored("stream-runs.csv")
    verdicts = {}
    for experiment, (scenario, variant) in EXPERIMENTS.items():
        for figure, rule in RULES.items():
            real = [float(row[figure]) for row in real_runs
                    if (row["system"], row["experiment"]) == experiment and row[figure]]
            if not real:
                continue

            ours = mean(figures[figure] for figures in results[scenario][variant])
            verdicts[experiment, figure] = rule(ours, real)
            if not verdicts[experiment, figure]:
                print(f"# {' '.join(experiment)}, {figure}: {ours:.1f}, real {min(real):g} to {max(real):g}")

    agreeing = {experiment for experiment in EXPERIMENTS
                if all(verdicts.get((experiment, figure), True) for figure in RULES)}
    check(AGREE <= agreeing, f"{len(agreeing)} of {len(EXPERIMENTS)} experiments agree", AGREE - agreeing)

    for figure, least, count in ("deliveries", 15, 19), ("copies", 11, 14), ("longest_gap_s", 14, 19):
        found = [agrees for (_, name), agrees in verdicts.items() if name == figure]
        check(sum(found) >= least and len(found) == count, f"{figure}: {sum(found)} of {len(found)} agree")


def real_swarm(experiment):
    """Returns the times at which the leechers of each real run finished."""
    runs = collections.defaultdict(list)
    for row in stored("swarm-nodes.csv"):
        if row["experiment"] == experiment:
            runs[row["run"]] += [float(row["complete_s"])] if row["complete_s"] else []
    return list(runs.values())


def swarm():
    """The keys were fitted to `healthy` and `seed-leaves`.  The other experiments test the fit."""
    rows = run(DEPLOYED / "scenarios/libtorrent-fitted.ini", "-j", 1, "--replications", 5 if SLOW else 2)
    for (variant,) in rows("SELECT DISTINCT variant FROM run"):
        ours = [[time for time, in rows("SELECT min(delivered_s) FROM delivery WHERE run = ? AND node > 0 "
                                        "GROUP BY node", run_id)]
                for run_id, in rows("SELECT id FROM run WHERE variant = ?", variant)]
        real = real_swarm(variant)
        equal({len(times) for times in ours}, {len(times) for times in real}, f"{variant}: as many leechers finish")
        if not real[0]:
            continue

        our_time, real_time = mean(map(median, ours)), mean(map(median, real))
        check(abs(our_time - real_time) <= 0.2 * real_time,
              f"{variant}: the median download takes {our_time:.0f} s, with libtorrent {real_time:.0f} s")


streams()
swarm()
end()
