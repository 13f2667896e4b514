# SPDX-License-Identifier: GPL-3.0-or-later
"""The worst windows of a stream, by trying each position."""
import collections
import math

Publication = collections.namedtuple("Publication", "due members expected delivered latencies")


def windows(publications, seconds=10):
    """Yields the publications with a receiver in each window that has some, the earliest first."""
    begin = min(one.due for one in publications)
    steps = collections.defaultdict(list)
    for one in publications:
        steps[int((one.due - begin) * 10 / seconds + 1e-9)].append(one)

    for first in range(max(1, max(steps) - 8)):
        window = [one for step in range(first, first + 10) for one in steps.get(step, ()) if one.expected]
        if window:
            yield window


def reached(window):
    return sum(one.members * one.delivered / one.expected for one in window) / sum(one.members for one in window)


def latencies(window):
    return sorted(latency for one in window for latency in one.latencies)


def p99(window):
    times = latencies(window)
    return times[math.ceil(0.99 * len(times) - 1e-9) - 1] if times else -math.inf


def lossiest(publications, seconds=10):
    return min(windows(publications, seconds), key=lambda window: round(reached(window), 12), default=None)


def slowest(publications, seconds=10):
    return max(windows(publications, seconds), key=p99, default=None)


def recorded(rows, run):
    """Returns the publications of a run with `deliveries = yes`, by workload and number.  All have the same weight."""
    times = collections.defaultdict(list)
    for workload, number, latency in rows("SELECT workload, publication, 1e3 * (delivered_s - published_s) "
                                          "FROM delivery WHERE run = ?", run):
        times[workload, number].append(latency)

    return {(workload, number): Publication(due, 1, expected, delivered, times[workload, number])
            for workload, number, due, expected, delivered in rows(
                "SELECT workload, publication, published_s, expected, delivered FROM publication WHERE run = ?", run)}
