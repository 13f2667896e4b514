# SPDX-License-Identifier: GPL-3.0-or-later
"""Metrics in less common combinations of features.  All numbers are worked out by hand."""
import math
import re
import statistics

from lab import HERE, NETWORK, banyan, check, end, equal, run, write

NEWS = "[workload news]\nkind = publish\npublications = 1\n"


def chain(protocol, more, network="", nodes=2):
    """Returns a function that gives all stored values of a metric."""
    file = write("s.ini", f"[scenario]\nreplications = 1\nduration = 40 s\n{NETWORK}{network}\n[protocol]\n"
                 f"kind = {protocol}\n[overlay]\nkind = chain\nnodes = {nodes}\n{more}")
    rows = run(file, "--plugin", f"{HERE}/cases/probes.py")
    return lambda name: [value for value, in rows("SELECT value FROM metric WHERE name = ?", name)]


def publications_of_a_protocol():
    use = chain("ticker", "", "upload = 32 kbit/s")("upload_use_max")
    check(len(use) == 1 and abs(use[0] - 8 / 32) < 1e-9, "a protocol's own publications load its uplink", use)

    # The publication of 10.5 s is the first to be lost, and that of 15.5 s the first to arrive again.
    cut = "[failure cut]\nkind = link-cut\nlinks = 0-1\nat = 10 s\nuntil = 15 s\n"
    equal(chain("ticker", cut)("delivery_gap_max_ms"), [5050], "and a stall begins with one of them")


def broken_connection_during_a_pause():
    failures = ("[failure c]\nkind = crash\nnodes = 0\nat = 2 s\n"
                "[failure p]\nkind = pause\nnodes = 1\nat = 1 s\nuntil = 30 s\n")
    equal(chain("watcher\nover = connection", failures, "connection-timeout = 3 s")("told_mean"), [30],
          "a paused node learns of a broken connection when it wakes")


def arrival_order(protocol, weights, network="", more=""):
    write("weights.csv", "".join(f"{weight}\n" for weight in weights))
    file = write("s.ini", f"[scenario]\nties = by-number\n{NETWORK}{network}\n"
                 f"[overlay]\nkind = complete\nnodes = {len(weights)}\n"
                 f"weights = weights.csv\n[protocol]\nkind = {protocol}\n{NEWS}{more}")
    rows = run(file, "--only", "default:0:0")
    return [node for node, in rows("SELECT node FROM delivery WHERE node > 0 ORDER BY delivered_s, node")]


def equal_weights():
    """The lower node number wins a tie, whatever the sorting algorithm of the C library."""
    for protocol in "rotor", "raptorcast":
        equal(arrival_order(protocol, [0, 1, 2, 1, 2, 1, 10 ** 9], "upload = 1 Mbit/s"), [6, 2, 4, 1, 3, 5],
              f"the relay of {protocol} sends by weight, then by number")

    slow = "[nodes slow]\nmembers = heaviest(3)\nnetwork.processing = 1 s\n"
    equal(arrival_order("flood", [1, 2, 1, 2, 2, 3, 2], more=slow), [2, 4, 6, 1, 3, 5],
          "heaviest() selects by weight, then by number")


def pooled_nines():
    """One leaf of a star misses the publication.  Crashes vary the number of leaves that count."""
    star = (f"[scenario]\nreplications = 5\n{NETWORK}[overlay]\nkind = star\nnodes = 400\n[protocol]\nkind = flood\n"
            f"{NEWS}start = 1 s\n[failure cut]\nkind = link-cut\nlinks = 0-1\n"
            "[failure c]\nkind = crash\nnodes = 2..399\nrecover-after = uniform(1 ms, 2 s)\n")
    counts = run(write("s.ini", star))("SELECT numerator, denominator FROM metric WHERE name = 'delivery_ratio'")
    delivered, expected = map(statistics.mean, zip(*counts))
    pooled, mean = delivered / expected, statistics.mean(a / b for a, b in counts)

    # Wilson's interval, from the variance of a ratio estimator and Student's quantile for four degrees of freedom
    variance = statistics.variance(a - pooled * b for a, b in counts) / expected ** 2 / 5
    k = 2.776 ** 2 * variance / (pooled * (1 - pooled))
    low = (pooled + k / 2 - math.sqrt(k * pooled * (1 - pooled) + k * k / 4)) / (1 + k)

    def supported(value, use):
        """The lower end that the note names, or None."""
        goal = f"[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = {value}\nuse = {use}\n"
        said = banyan("run", write("s.ini", star + goal), "--fresh").stderr
        found = re.search(r"not proven: 5 runs support ([\d.]+)", said)
        return found and float(found[1]) / 100

    end = supported((mean + pooled) / 2, "pooled")
    check(end and not supported((mean + pooled) / 2, "mean"), "a goal that only the pooled ratio reaches is not proven")
    check(end <= low, "its interval is at least as wide as Wilson's", (end, low))
    equal([supported(value, "pooled") for value in (end + 0.001, end)], [end, None],
          "the note ends where this interval does")


publications_of_a_protocol()
broken_connection_during_a_pause()
equal_weights()
pooled_nines()
end()
