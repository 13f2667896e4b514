# SPDX-License-Identifier: GPL-3.0-or-later
"""Two multicast protocols under one kind of failure, and the laws of laws.py for them."""
import json
import math
import re
import statistics
from collections import Counter, defaultdict

import worst_window
from results import agree, improvement, numbers, p99

NODES = 16
PUBLICATIONS = 50
INTERVAL_S = 0.5

MESH = "random-regular\noverlay.degree = 4"
TREE = "kary-tree\noverlay.arity = 2"
PROTOCOLS = [
    (TREE, "tree\nprotocol.repair = grandparent\nprotocol.recover = yes"), (MESH, "flood"),
    (TREE, "tree\nprotocol.repair = grandparent"), (TREE, "tree"), (MESH, "mesh-pull"), (MESH, "gossip"),
    (MESH, "gossip\nprotocol.mode = push-pull\nprotocol.infect = forever\nprotocol.rounds = 20"), (MESH, "plumtree"),
    (MESH, "gossipsub"), ("kademlia", "bucket-broadcast"), ("chord", "lookup"), (MESH, "managed-flood"),
    ("complete", "memberlist"), ("nice", "nice"), ("complete", "raptorcast"), (MESH, "reverse-path"),
    ("complete", "rotor"), ("pastry", "scribe"), ("pastry", "splitstream"), (MESH, "rumour"), (TREE, "tree-mesh"),
    ("complete", "turbine"), ("complete", "unicast"),
]


def failures(at, length):
    """Returns the sections of each kind of failure."""
    crash = f"[failure f]\nkind = crash\nat = {at} s\nrecover-after = {length} s\n"
    period = f"at = {at} s\nuntil = {at + length:.2f} s\n"
    return {
        "crash": crash + "fraction = 30 %\n",
        "partition": "[failure f]\nkind = partition\nfraction = 30 %\n" + period,
        "churn": "[failure f]\nkind = churn\nsession = exponential(8 s)\ndowntime = exponential(2 s)\n",
        "members": "group = g\n[group g]\nmembers = 1..15\nsession = exponential(30 s)\ndowntime = exponential(10 s)\n",
        "outage-sweep": crash + "nodes = 1, 2\n[sweep]\nfailure.f.recover-after = 5 s, 14 s\n",
        "source": crash + "nodes = 0\n",
        "all": crash + "nodes = 1..15\n",
        "none": crash + "fraction = 0 %\n",
        "loss-sweep": "[failure f]\nkind = loss\nloss = 5 %\n" + period + "[sweep]\nfailure.f.loss = 5 %, 40 %\n",
        "pause": "[failure f]\nkind = pause\nfraction = 25 %\n" + period,
        "short-partition": f"[failure f]\nkind = partition\nnodes = 15\nat = {at} s\nuntil = {at + 3:.2f} s\n",
    }


class Multicast:
    def __init__(self, draw, index):
        choices = failures(draw.choice([4.03, 6.05, 8.11]), draw.choice([1, 4, 9]))
        kind = list(choices)[index % len(choices)]
        needed = {"outage-sweep": PROTOCOLS[2], "members": (TREE, "tree\nprotocol.prune = yes")}
        pair = needed.get(kind, PROTOCOLS[draw.choice([0, 0, 2, 4, 6, 7])]), PROTOCOLS[index % len(PROTOCOLS)]

        self.title = f"{kind}: {pair[0][1].split()[0]}, {pair[1][1].split()[0]}"
        self.text = "[scenario]\nreplications = 4\nduration = 50 s\nsettle = 20 s\n" \
            f"seed = {draw.randrange(1, 10**6)}\n[network]\nlatency = uniform(10 ms, 100 ms)\n" \
            f"[overlay]\nnodes = {NODES}\n[record]\ndeliveries = yes\n" \
            f"[workload w]\nkind = publish\ninterval = {INTERVAL_S} s\npublications = {PUBLICATIONS}\n" + choices[kind]
        for name, (overlay, protocol) in zip(("one", "two"), pair):
            self.text += f"[variant {name}]\noverlay.kind = {overlay}\nprotocol.kind = {protocol}\n"
            if overlay in ("chord", "pastry", "hyparview"):  # their links resend, and those of the other row do not
                self.text += "protocol.over = datagram\n"
        self.deadline_ns = draw.choice([300, 1000, 3000]) * 10**6

    def judge(self, run):
        results = run()
        headline = list(results.draw())
        has_ratio = "ratio" in headline[0]  # the figure lacks it if no receiver is up
        ratio = headline[0] if has_ratio else "delivery_ratio_worst"
        time = next(metric for metric in headline if "ratio" not in metric)
        points = sorted({point for _, point in results.runs}, key=swept_value)

        found = {
            "plan": list(plan(results, ratio)),
            "same-set": list(same_set(results, ratio, time)),
            "deadline": list(deadline(results, run, self.deadline_ns)),
            "agree": agree(results),
        }
        if len(points) == 2:
            found["harm"] = list(harm(results, ratio, *points))
        elif reached_all(results):  # the report has this row only if the variants differ in it
            found["all"] = list(all_nodes(results, points[0]))
        return found


def swept_value(point):
    return [numbers(str(value))[0][0] for value in json.loads(point).values()]


def each_run(results):
    return [(variant, run) for (variant, _), runs in results.runs.items() for run in runs]


def presence(results, run):
    """Returns the periods [begin, end] in which each receiver is up and subscribed, and those without a source."""
    present = {node: [[-1, math.inf]] for node in range(1, NODES)}
    if results.rows("SELECT 1 FROM subscription LIMIT 1"):
        present = defaultdict(list)
        for node, begin, end in results.rows("SELECT node, begin_s, end_s FROM subscription WHERE run = ?", run):
            present[node].append([begin, math.inf if end is None else end])

    source_down = []
    for time, kind, node in results.rows("SELECT time_s, kind, node FROM event WHERE run = ? ORDER BY time_s", run):
        kind = {"absent": "down", "leave": "down", "join": "up"}.get(kind, kind)
        periods = source_down if node == 0 else present.get(node, [])
        if kind == ("down" if node == 0 else "up"):
            periods.append([time, math.inf])
        elif kind in ("down", "up") and periods:
            periods[-1][1] = time
    return present, source_down


def count_publications(results, run):
    """Returns the publications, and the delays (ms) of the deliveries that follow a downtime, by their time."""
    present, source_down = presence(results, run)
    due = [INTERVAL_S * number for number in range(PUBLICATIONS)]

    present_until = {(time, node): end for time in due for node, periods in present.items()
                     for begin, end in periods if begin <= time < end}
    for time in due:
        is_unsent = any(begin <= time < end for begin, end in source_down)
        if is_unsent and not any((time, node) in present_until for node in present):
            present_until |= {(time, node): time for node in present}

    crashes = results.rows("SELECT node, time_s FROM event WHERE run = ? AND kind = 'down'", run)
    has_group = results.rows("SELECT 1 FROM subscription LIMIT 1")
    unbroken, resumed = defaultdict(list), defaultdict(list)
    for number, node, time in results.rows("SELECT publication, node, delivered_s FROM delivery WHERE run = ?", run):
        published = INTERVAL_S * number
        if (published, node) in present_until:
            end = present_until[published, node]
            if time < end:
                unbroken[published].append(1e3 * (time - published))
            elif (node, end) in crashes or (has_group and any(a <= time < b for a, b in present[node])):
                resumed[published].append(1e3 * (time - published))

    expected = Counter(time for time, _ in present_until)
    return [worst_window.Publication(time, 1, expected[time], len(unbroken[time] + resumed[time]), unbroken[time])
            for time in due], resumed


def recount(results, run, ratio):
    """Returns the number of expected deliveries, and the delays (ms) of those made: without, and after a downtime."""
    publications, resumed = count_publications(results, run)
    if ratio == "delivery_ratio_worst":
        publications = worst_window.lossiest(publications) or []
    return (sum(one.expected for one in publications), worst_window.latencies(publications),
            [delay for one in publications for delay in resumed[one.due]])


def latency_bins(results, run):
    return results.rows("SELECT low, high, count FROM histogram WHERE run = ? AND name = 'latency'", run)


def plan(results, ratio):
    for variant, run in each_run(results):
        expected, _, _ = recount(results, run, ratio)
        if (results.denominator(run, ratio) or 0) != expected:
            yield f"{variant}: {ratio} divides by {results.denominator(run, ratio)}, the plan has {expected}"


def same_set(results, ratio, time):
    statistic = max if time == "latency_max_ms" else p99
    for variant, run in each_run(results):
        delivered = results.numerator(run, "delivery_ratio") or 0
        timed = sum(count for _, _, count in latency_bins(results, run))
        _, _, resumed = recount(results, run, "delivery_ratio")
        if delivered != timed + len(resumed):
            yield f"{variant}: {delivered:.0f} deliveries count, {timed} have a latency, {len(resumed)} need none"

        counted, shown = results.numerator(run, ratio), results.value(run, time) or 0
        _, unbroken, resumed = recount(results, run, ratio)
        if (counted or 0) != len(unbroken) + len(resumed):
            yield f"{variant}: {ratio} counts {counted} deliveries, the table has {len(unbroken) + len(resumed)}"
        if time == "latency_worst_p99_ms":
            unbroken = worst_window.latencies(worst_window.slowest(count_publications(results, run)[0]) or [])
        if unbroken and not math.isclose(statistic(unbroken), shown, rel_tol=0.02):
            yield f"{variant}: {time} = {shown:.0f} stands beside {ratio}, whose deliveries have {statistic(unbroken)}"


def deadline(results, run_again, short_ns):
    bins = {run: latency_bins(results, run) for _, run in each_run(results)}
    while any(low <= short_ns < high - 1 for own in bins.values() for low, high, _ in own):
        short_ns += short_ns // 100  # the CDF is not known within a bin

    for limit in short_ns, 49 * 10**9:
        limited = run_again("--set", f"scenario.deadline={limit} ns", "--format", "none")
        for row, runs in results.runs.items():
            for run, other in zip(runs, limited.runs[row]):
                _, _, resumed = recount(results, run, "delivery_ratio")
                wanted = sum(count for low, _, count in bins[run] if low <= limit)
                wanted += sum(1e6 * delay <= limit for delay in resumed)
                got = limited.numerator(other, "delivery_ratio") or 0
                if abs(got - wanted) > 1e-6:
                    yield f"{row[0]}: {got} deliveries within {limit / 1e9:.3g} s, the latencies give {wanted}"


def harm(results, ratio, mild, harsh):
    for variant in "one", "two":
        values = ([results.value(run, ratio) for run in results.runs[variant, point]] for point in (mild, harsh))
        gain = improvement(*values, 0.01)
        if gain:
            yield f"{variant}: {ratio} rises by {100 * gain:.1f} points from {mild} to {harsh}"


def reached_all(results):
    """Returns the report's cells with the share of publications that reached all nodes."""
    table = results.report.partition("## Appendix")[2]
    match = re.search(r"^\| publications that reached[^|]*\|(.*)\|$", table, re.M)
    return match[1].split("|") if match else []


def all_nodes(results, point):
    for variant, cell in zip(("one", "two"), reached_all(results)):
        values = [results.value(run, "delivery_ratio") for run in results.runs[variant, point]]
        values = [value for value in values if value is not None]
        if numbers(cell) and (numbers(cell)[0][0] == 100) != all(value == 1 for value in values):
            yield f"{variant}: delivery ratio {100 * statistics.mean(values):.2f} %, reached all:{cell}"
