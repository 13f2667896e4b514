# SPDX-License-Identifier: GPL-3.0-or-later
"""A second computation of interruption_ms, interruption_open and interruption_limit_ms, from the stored deliveries.

It needs `[record] deliveries = yes`, and one workload that goes from one source to all nodes.  It reads `kind` and `at`
of the failures from the scenario that the results keep; `at` must be a time or uniform(a, b).  A fixed `drain` must
exceed the limit of lateness.  All times are whole nanoseconds."""
import json
import re
import sqlite3
import sys
from collections import defaultdict
from itertools import accumulate
from math import inf, sqrt
from pathlib import Path
from statistics import fmean, median_low, pstdev, stdev

from lab import HERE, check, run as run_scenario

LATE_FACTOR = 4     # late: this many times the usual latency
LASTING = 0.01      # a smaller loss in the last quarter counts as recovered
ERRORS = 3          # so does a loss within this many standard errors
LEAST_LEVEL = 0.5   # below this, there was no stream to interrupt
UNITS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600}


def ns(seconds):
    return round(seconds * 1e9)


def late_limit(mean_latencies):
    """The longest latency on time.  It ends a histogram step, of which each octave has 8."""
    limit = int(LATE_FACTOR * median_low(mean_latencies))
    step = 1 << max(limit.bit_length() - 4, 0)
    return (limit // step + 1) * step - 1


def interruption(before, later, interval):
    """Takes the on-time shares of the publications.  Returns the time in ns, and whether it is still growing."""
    level = fmean(before)
    noise = pstdev(before) / level
    losses = [1 - share / level for share in later]

    excess = [round(total, 9) for total in accumulate((loss - noise for loss in losses), initial=0)]
    end = excess.index(max(excess))
    quarter = losses[len(losses) * 3 // 4:]
    error = stdev(quarter) / sqrt(len(quarter)) if len(quarter) > 1 else 0
    is_open = end > len(losses) - len(quarter) and round(fmean(quarter) - max(LASTING, ERRORS * error), 9) > 0
    return sum(losses[:end]) * interval, is_open


def time_range(text):
    """The earliest and the latest time that a value of `at` allows."""
    inner = re.fullmatch(r"uniform\((.*,.*)\)", text)
    times = [re.fullmatch(r"\s*([\d.]+)\s*(\w*)\s*", part) for part in (inner[1].split(",") if inner else [text])]
    if not all(time and (time[2] in UNITS or not float(time[1])) for time in times):
        sys.exit(f"at = {text}: only a time or uniform(a, b) is supported")
    return [ns(float(time[1]) * UNITS.get(time[2], 0)) for time in (times[0], times[-1])]


def read_plan(db, run):
    """Per failure section, except arrivals, the range of its `at`."""
    meta = dict(db.execute("SELECT key, value FROM meta"))
    variant, point = db.execute("SELECT variant, point FROM run WHERE id = ?", (run,)).fetchone()
    keys, own, section = {}, {}, []
    for line in meta["scenario"].splitlines():
        line = line.partition("#")[0].strip()
        key, _, value = map(str.strip, line.partition("="))
        if line.startswith("["):
            section = line.strip("[]").split()
        elif value and section == ["variant", variant]:
            own[key] = value
        elif value:
            keys[".".join(section + [key])] = value
    keys |= own | json.loads(point)
    if re.search(r"failure\.\S+\.(at|kind)\b", meta["overrides"]):
        sys.exit("write `kind` and `at` of a failure into the scenario; --set is not supported for them")

    kinds = {key.split(".")[1]: kind for key, kind in keys.items() if re.fullmatch(r"failure\.[^.]+\.kind", key)}
    return {name: time_range(keys.get(f"failure.{name}.at", "0 s"))
            for name, kind in kinds.items() if kind != "arrivals"}


def read_start(db, run, first, last):
    """Returns when the failure begins, or None, and whether it strikes in this run."""
    plan = {name: latest for name, (earliest, latest) in read_plan(db, run).items()
            if latest > first and earliest <= last}
    query = "SELECT failure, min(time_s) FROM event WHERE run = ? AND kind NOT IN ('absent', 'join') GROUP BY 1"
    strikes = [ns(time) for name, time in db.execute(query, (run,)) if name in plan and ns(time) <= last]
    if strikes:
        return min(strikes), True
    return (min(*plan.values(), last) if plan else None), False


def read_outages(db, run):
    """Per node, its [down, up) periods."""
    outages = defaultdict(list)
    for time, kind, node in db.execute("SELECT time_s, kind, node FROM event WHERE run = ? ORDER BY time_s", (run,)):
        if kind in ("down", "leave", "absent"):
            outages[node].append([ns(time), inf])
        elif kind in ("up", "restart", "join") and outages[node]:
            outages[node][-1][1] = ns(time)
    return outages


def read_publications(db, run, outages, first, last):
    """Returns (time, receivers, latencies, exits) of each due publication, and the mean interval.

    `latencies` are those of the receivers that got it without going down first.  `exits` has, for each receiver
    that goes down later, how long it stays up and its latency."""
    arrivals = defaultdict(dict)
    for number, node, time in db.execute("SELECT publication, node, delivered_s FROM delivery WHERE run = ?", (run,)):
        arrivals[number][node] = ns(time)

    made = {}
    query = "SELECT publication, published_s, source, expected FROM publication WHERE run = ? ORDER BY 1"
    for number, seconds, source, receivers in db.execute(query, (run,)):
        time = ns(seconds)
        stays = {node: min((down - time for down, up in periods if up > time), default=inf)
                 for node, periods in outages.items() if node != source}
        latency = {node: at - time for node, at in arrivals[number].items() if at - time < stays.get(node, inf)}
        exits = [(stay, latency.get(node, inf)) for node, stay in stays.items() if 0 < stay < inf]
        made[number] = (time, receivers, list(latency.values()), exits)

    # What a crashed source skipped is not recorded.  Its times follow from the interval, if that is constant.
    query = "SELECT sum(value) FROM metric WHERE run = ? AND name IN ('publications', 'publications_skipped')"
    count = int(db.execute(query, (run,)).fetchone()[0])
    interval = (last - first) / max(count - 1, 1)
    base = min(made, default=0)     # after a warm-up, the numbers do not start at 0
    if made and len(made) < count:
        base = max(base - round((made[base][0] - first) / interval), max(made) + 1 - count, 0)
    return [made.get(base + i, (first + round(i * interval), 1, [], [])) for i in range(count)], interval


def counted(db, run, publications, drain):
    """Leaves out what the source skipped before it began, and what the end of the run has cut off."""
    begin, = db.execute("SELECT min(published_s) FROM publication WHERE run = ?", (run,)).fetchone()
    length = db.execute("SELECT length_s FROM run_length WHERE run = ?", (run,)).fetchone()
    end = ns(length[0]) if length else inf
    return [publication for publication in publications if ns(begin) <= publication[0] <= end - drain]


def measure(db, run, deadline=None):
    """Returns the time in ns, whether the run is open, and the limit in ns; or None."""
    first, last = map(ns, db.execute("SELECT first_due_s, last_due_s FROM run_facts WHERE run = ?", (run,)).fetchone())
    start, strikes = read_start(db, run, first, last)
    if start is None:
        return None

    publications, interval = read_publications(db, run, read_outages(db, run), first, last)
    usual = [fmean(latencies) for time, _, latencies, _ in publications if time < start and latencies]
    if not usual:
        return None

    limit = late_limit(usual) if deadline is None else ns(deadline)
    before, later, receiver_remains = [], [], False
    for time, receivers, latencies, exits in counted(db, run, publications, min(limit, late_limit(usual))):
        receivers -= sum(stay <= limit < latency for stay, latency in exits)
        if receivers:
            share = sum(latency <= limit for latency in latencies) / receivers
            (before if time + limit <= start else later).append(share)
            receiver_remains |= time >= start
    if not before or not receiver_remains or round(fmean(before), 9) < LEAST_LEVEL:
        return None
    return (*interruption(before, later, interval), limit) if strikes else (0, False, limit)


def differences(path, deadline):
    """Returns the runs whose stored metrics differ from measure(), and the number of all runs."""
    db = sqlite3.connect(path)
    runs = db.execute("SELECT id, variant, replication FROM run").fetchall()
    found = []
    for run, variant, replication in runs:
        metrics = dict(db.execute("SELECT name, value FROM metric WHERE run = ? AND name LIKE 'interruption%'", (run,)))
        stored = [metrics.get("interruption_" + name) for name in ("ms", "open", "limit_ms")]
        result = measure(db, run, deadline)
        if result is None:
            agrees = stored == [None] * 3
        else:
            wanted = result[0] / 1e6, result[1], result[2] / 1e6
            agrees = None not in stored and all(abs(a - b) < 1e-6 for a, b in zip(stored, wanted))
        if not agrees:
            found.append(f"{variant}, replication {replication}: stored {stored}, computed {result}")
    db.close()
    return found, len(runs)


def check_scenario(name, replications=None):
    """Compares each run of a scenario in mid-stream/ with measure()."""
    path = Path(HERE, "mid-stream", name + ".ini")
    fewer = ["--set", f"scenario.replications={replications}"] if replications else []
    run_scenario(path, "--set", "record.deliveries=yes", *fewer)

    written = re.search(r"^deadline = (.*)", path.read_text(encoding="utf-8"), re.M)
    found, runs = differences("out/results.db", time_range(written[1])[0] / 1e9 if written else None)
    check(runs and not found, f"{name}: all {runs} runs agree", "\n".join(found))
