# SPDX-License-Identifier: GPL-3.0-or-later
"""A second computation of the interruption, from the stored deliveries: values, marks, goals and verdicts.

It needs `[record] deliveries = yes`, and workloads that go to all nodes.
`at` of a failure must be a time or uniform(a, b).  A fixed `drain` must exceed the limit of lateness.
Verdicts are not corrected for the number of tests.  All times are whole nanoseconds."""
import json
import re
import sys
from collections import defaultdict, namedtuple
from itertools import accumulate
from math import atan, ceil, cos, inf, pi, sqrt
from statistics import fmean, median_low, pstdev, pvariance, stdev

LATE_FACTOR = 4     # late: this many times the usual latency
LEAST_LEVEL = 0.5   # below this, there was no stream to interrupt
END_ERRORS = 2      # standard errors that chance may add to a sum of losses
LAST = 4            # the end of a stream has at least this many publications
LASTING = 0.01      # a smaller final loss counts as recovered
RUN_ERRORS = 5      # so does one within this many standard errors, in a run
ROW_ERRORS = 3      # and in a row
UNITS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600}

# `final` is the final loss and `error` its standard error.  `during` has the publications made during the failure.
Run = namedtuple("Run", "time open limit final error during")


def ns(seconds):
    return round(seconds * 1e9)


def late_limit(mean_latencies):
    """The longest latency on time.  It ends a histogram step, of which each octave has 8."""
    limit = int(LATE_FACTOR * median_low(mean_latencies))
    step = 1 << max(limit.bit_length() - 4, 0)
    return (limit // step + 1) * step - 1


def exceeds(value, bound):
    return round(value - bound, 9) > 0


# ---- the definition ----

def interruption(before, later, interval):
    """Takes the on-time shares of the publications.  Returns the time in ns, the final loss and its standard error."""
    level = fmean(before)
    noise = pstdev(before) / level
    losses = [1 - share / level for share in later]

    sums = list(accumulate(losses, initial=0))
    sure = [round(total - END_ERRORS * noise * sqrt(k + k * k / len(before)), 9) for k, total in enumerate(sums)]
    time = sums[sure.index(max(sure))] * interval

    tail = losses[-max(ceil(len(losses) / 10), LAST):]
    has_healed = min(later[-min(LAST, ceil(len(later) / 4)):]) == 1
    final = min(fmean(tail), 0) if has_healed else fmean(tail)
    return time, final, sqrt(noise ** 2 / len(before) + pvariance(tail) / len(tail))


def is_open(final, error):
    return exceeds(final, max(LASTING, RUN_ERRORS * error))


def combine(streams):
    """Of several workloads, the largest value counts, with its limit; and the largest final loss, with its error."""
    lasting = max(streams, key=lambda stream: (stream.open, stream.final))
    return max(streams, key=lambda stream: stream.time)._replace(
        open=lasting.open, final=lasting.final, error=lasting.error,
        during=[publication for stream in streams for publication in stream.during])


def row_mark(runs):
    """Whether the mean has `>`.  From 9 runs on, more runs do not lower the bound."""
    runs = [run for run in runs if run]
    if not any(exceeds(run.final, LASTING) for run in runs):
        return False
    error = sqrt(fmean(run.error ** 2 for run in runs))
    return exceeds(fmean(run.final for run in runs), error * max(ROW_ERRORS / sqrt(len(runs)), 1))


def meets_goal(runs, most):
    runs = [run for run in runs if run]
    has_ended = not row_mark(runs) and not any(run.open for run in runs)
    return bool(runs) and has_ended and fmean(run.time for run in runs) <= most


def is_positive(differences):
    """The two-sided t-test at 5 %, with a mean above 0."""
    if len(differences) < 2 or not exceeds(fmean(differences), 0):
        return False
    freedom, error = len(differences) - 1, stdev(differences) / sqrt(len(differences))

    def area(angle):
        return angle * fmean(cos(angle * (i + 0.5) / 2000) ** (freedom - 1) for i in range(2000))

    return not error or area(atan(fmean(differences) / error / sqrt(freedom))) > 0.95 * area(pi / 2)


def share_within(run, limit):
    """The share of the deliveries due during the failure that arrive within the limit."""
    arrived = sum(latency <= limit for _, _, latencies, _ in run.during for latency in latencies)
    return arrived / max(sum(receivers for _, receivers, _, _ in run.during), 1)


def verdict(rows, a, b, has_deadline=False):
    """`rows` has the runs of each row, in the order of the replications.

    Returns "NAME", "NAME so far", "unclear" or "not comparable"."""
    for winner, rival in (a, b), (b, a):
        pairs = [pair for pair in zip(rows[winner], rows[rival]) if all(pair)]
        if not is_positive([(other.time - own.time) / 1e9 for own, other in pairs]):
            continue

        limit = fmean(own.limit for own, _ in pairs)
        if not has_deadline and limit > fmean(other.limit for _, other in pairs):
            if not is_positive([share_within(own, limit) - share_within(other, limit) for own, other in pairs]):
                return "not comparable"
        loses_more = exceeds(fmean(own.final - other.final for own, other in pairs), 0)
        return winner + " so far" if row_mark(rows[winner]) and loses_more else winner
    return "unclear"


# ---- reading the results ----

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


def read_publications(db, run, outages, first, last, workload=None):
    """Returns (time, receivers, latencies, exits) of each due publication, and the mean interval.

    `latencies` are those of the receivers that got it without going down first.  `exits` has, for each receiver
    that goes down later, how long it stays up and its latency."""
    where, keys = "WHERE run = ? AND workload = coalesce(?, workload)", (run, workload)
    arrivals = defaultdict(dict)
    for number, node, time in db.execute(f"SELECT publication, node, delivered_s FROM delivery {where}", keys):
        arrivals[number][node] = ns(time)

    made = {}
    query = f"SELECT publication, published_s, source, expected FROM publication {where} ORDER BY 1"
    for number, seconds, source, receivers in db.execute(query, keys):
        time = ns(seconds)
        stays = {node: min((down - time for down, up in periods if up > time), default=inf)
                 for node, periods in outages.items() if node != source}
        latency = {node: at - time for node, at in arrivals[number].items() if at - time < stays.get(node, inf)}
        exits = [(stay, latency.get(node, inf)) for node, stay in stays.items() if 0 < stay < inf]
        made[number] = (time, receivers, list(latency.values()), exits)
    return list(made.values()), (last - first) / max(len(made) - 1, 1)


def counted(db, run, publications, drain):
    """Leaves out what the source skipped before it began, and what the end of the run has cut off."""
    begin, = db.execute("SELECT min(published_s) FROM publication WHERE run = ? AND delivered + payload_messages",
                        (run,)).fetchone()
    length = db.execute("SELECT length_s FROM run_length WHERE run = ?", (run,)).fetchone()
    end = ns(length[0]) if length else inf
    return [publication for publication in publications if ns(begin) <= publication[0] <= end - drain]


def measure_stream(db, run, deadline, first, last, workload):
    start, strikes = read_start(db, run, first, last)
    if start is None:
        return None

    publications, interval = read_publications(db, run, read_outages(db, run), first, last, workload)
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

    query = "SELECT first_due_during_s, last_due_during_s FROM run_facts WHERE run = ?"
    begin, end = db.execute(query, (run,)).fetchone()
    during = [publication for publication in publications if begin is None or ns(begin) <= publication[0] <= ns(end)]
    time, final, error = interruption(before, later, interval) if strikes else (0, 0, 0)
    return Run(time, is_open(final, error), limit, final, error, during)


def measure(db, run, deadline=None):
    """Returns a Run, or None."""
    query = "SELECT min(published_s), max(published_s), workload FROM publication WHERE run = ? GROUP BY 3"
    spans = db.execute(query, (run,)).fetchall()
    if len(spans) < 2:
        spans = db.execute("SELECT first_due_s, last_due_s, NULL FROM run_facts WHERE run = ?", (run,)).fetchall()
    streams = [measure_stream(db, run, deadline, ns(first), ns(last), workload) for first, last, workload in spans]
    return combine([stream for stream in streams if stream]) if any(streams) else None
