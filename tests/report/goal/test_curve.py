# SPDX-License-Identifier: GPL-3.0-or-later
"""The share that a goal judges is the lowest of any window: by trying each position, and by hand."""
import json
import random
from statistics import fmean

import worst_window
from by_hand import scenario
from lab import SLOW, banyan, check, end, equal, query

BUCKET = 1 / 128  # of a time, at most

DESIGNS = ["[overlay] kind = kary-tree; arity = 3; [protocol] kind = tree; repair = grandparent; recover = yes; ",
           "[overlay] kind = complete; [protocol] kind = broker; brokers = 3; ",
           "[overlay] kind = complete; [protocol] kind = gossip; fanout = 3; ",
           "[overlay] kind = random-regular; degree = 3; "]

# Node 0 sends to 100 receivers, each 50 ms away.
STAR = ("[network] latency = 50 ms; [overlay] kind = complete; nodes = 101; [protocol] kind = unicast; "
        "[workload w] publications = 60; ")
CUT = "[failure cut] kind = partition; nodes = 1..20; at = 10 s; until = 20 s; "
P90 = "latency_p90_ms", "200 ms"


def judged(keys, *goals, options=()):
    """Returns the share of each goal, which is a percentile with its limit, or within()."""
    file = scenario(keys)
    with open(file, "a", encoding="utf-8") as out:
        for number, (metric, limit) in enumerate(goals):
            condition = f"op = le\nvalue = {limit}" if limit else "op = ge\nvalue = 100 %"
            out.write(f"[expect g{number}]\nmetric = {metric}\n{condition}\n")

    done = banyan("run", file, "-o", "out", "-j", 1, "--format", "json", *options)
    return [round(one["observed"] if one["share_in_time"] is None else one["share_in_time"], 6)
            for one in json.loads(done.stdout)["expectations"]]


def lowest_share(publications, limit):
    return min(fmean(sum(time <= limit + 1e-6 for time in one.latencies) / one.expected for one in window)
               for window in worst_window.windows(publications))


def equals_oracle(draw, number):
    harm = draw.choice(["kind = partition", "kind = slow; delay = 300 ms", "kind = pause"])
    keys = (DESIGNS[number % len(DESIGNS)] + "[scenario] replications = 2; [record] deliveries = yes; "
            "[overlay] nodes = 30; "
            f"[network] latency = uniform(5 ms, 60 ms); loss = {draw.choice([0, 2, 5])} %; "
            f"[workload w] publications = 60; interval = {draw.choice([500, 700])} ms; "
            f"[failure f] {harm}; fraction = 20 %; at = {draw.randint(5, 15)} s; until = 18 s; " +
            "[workload v] kind = publish; source = 7; interval = 1300 ms; duration = 30 s; " * (number % 3 == 1))
    limits = [draw.randint(40, 120), draw.randint(120, 500), 60000]
    goals = [(f"within({limit} ms)", None) for limit in limits] + [("percentile(99.99 %)", f"{limits[1]} ms")]
    *shares, of_percentile = judged(keys, *goals)

    rows = query("out")
    runs = [list(worst_window.recorded(rows, run).values()) for run, in rows("SELECT id FROM run")]
    for limit, share in zip([*limits, limits[1]], [*shares, of_percentile]):
        least, most = (fmean(lowest_share(run, limit * factor) for run in runs) for factor in (1 - BUCKET, 1 + BUCKET))
        check(least - 1e-6 <= share <= most + 1e-6, f"study {number}: the share within {limit} ms",
              (least, share, most))

    (delivered,), = rows("SELECT avg(value) FROM metric WHERE name = 'delivery_ratio_worst'")
    check(max(shares) <= delivered + 1e-6, f"study {number}: no more arrive in time than at all", (shares, delivered))


def later_failures():
    crash = "[failure crash] kind = crash; nodes = 1..20; at = 20 s; "
    slow = "[failure slow] kind = slow; nodes = 21..25; delay = 15 s; at = 40 s; until = 50 s; "
    equal(judged(STAR + CUT + crash, P90) + judged(STAR + CUT + crash + slow, P90), [0.8, 0.8],
          "a crash after the limit excuses no miss, however slow other receivers are")

    many = "[failure many] kind = slow; nodes = 1..70; delay = 300 ms; at = 10 s; until = 20 s; "
    few = "[failure few] kind = slow; nodes = 1..2; delay = 900 ms; at = 40 s; until = 50 s; "
    equal(judged(STAR + many + few, ("latency_p50_ms", "200 ms"), ("within(200 ms)", None), ("within(400 ms)", None)),
          [0.3, 0.3, 0.98], "each limit has its own window")


def departures():
    # The publications from 10 to 19 s miss 20 receivers.  Those of 17, 18 and 19 s are within 3 s of the crash.
    crash = "[failure crash] kind = crash; nodes = 1..20; at = 20 s; "
    equal(judged(STAR + CUT + crash, ("latency_p90_ms", "3 s"), ("within(3 s)", None), ("latency_p90_ms", "10 s")),
          [round(800 / (1000 - 3 * 20), 6), 0.8, 1], "a percentile leaves out who departs within its limit")
    equal(judged(STAR + CUT + crash + "[nodes some] members = 11..50; [scenario] worst-window = unlimited",
                 ("latency_p90_ms[nodes.some]", "3 s")),
          [round((10 * 40 + 50 * 30) / (20 * 40 + 40 * 30 - 3 * 10), 6)], "also in the whole stream of a set")
    equal(judged(STAR + CUT + crash + "[nodes some] members = 11..50; [nodes rest] members = 51..100",
                 ("latency_p90_ms[nodes.some]", "3 s"), ("latency_p90_ms[nodes.rest]", "3 s")),
          [round(300 / (400 - 3 * 10), 6), 1], "and in its windows")

    # Two of ten receivers fetch the publications of the cut only after their restart.
    returning = ("[network] latency = 10 ms; [overlay] kind = kary-tree; arity = 10; nodes = 11; "
                 "[protocol] kind = tree; recover = yes; [workload w] publications = 60; "
                 "[failure cut] kind = partition; nodes = 1..2; at = 10 s; until = 20 s; "
                 "[failure crash] kind = crash; nodes = 1..2; at = 19500 ms; recover-after = 2 s; ")
    equal(judged(returning, P90), [0.8], "a copy after a restart excuses no earlier miss")
    check(query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio'") == [(1,)], "although all arrive")

    flood = ("[overlay] kind = random-regular; degree = 6; nodes = 100; [workload w] publications = 100; "
             "interval = 20 ms; [scenario] worst-window = 200 ms; "
             "[failure crash] kind = crash; fraction = 20 %; at = 1005 ms")
    equal(judged(flood, ("latency_p99_ms", "200 ms")), [1], "a flood that reaches all survivors is in time")
    check(query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio_worst'")[0][0] < 0.99,
          "although it has misses")


def weights():
    # While 50 of the 100 members are down, a publication reaches 30 of the others.  The rest reach 80 of 100.
    down = "[failure down] kind = crash; nodes = 51..100; at = 14500 ms; "
    equal(judged(STAR + CUT + down + "[scenario] worst-window = 20 s", ("within(1 s)", None)),
          [(5 * 0.8 + 5 * 0.6 + 10) / 20], "a publication weighs no less while nodes are down")
    equal(judged(STAR + CUT + down + "[workload w] publications = 300; interval = 200 ms", ("within(1 s)", None)),
          [round((23 * 0.8 + 27 * 0.6) / 50, 6)], "also within one step")

    groups = ("[group small] members = 0..10; [group large] members = 0..40; [workload w] group = small; "
              "[workload v] kind = publish; publications = 60; group = large; ")
    equal(judged(STAR + CUT + groups, ("within(1 s)", None), ("within(1 s)[group.small]", None),
                 ("within(1 s)[group.large]", None), ("within(1 s)[workload.v]", None)),
          [20 / 50, 0, 0.5, 0.5], "a group weighs as much as its members, and has its own curve")


def threads():
    keys = ("[overlay] kind = kary-tree; arity = 4; nodes = 200; [protocol] kind = tree; recover = yes; "
            "[network] latency = uniform(10 ms, 400 ms); loss = 5 %; [workload w] publications = 100; "
            "interval = 300 ms; "
            "[nodes some] members = 100..150; [failure c] kind = crash; fraction = 20 %; at = uniform(5 s, 20 s); "
            "recover-after = 3 s")
    curves = []
    for count in 1, 2:
        banyan("run", scenario(keys), "-o", f"threads-{count}", "-j", 1, "--threads", count, "--format", "none")
        curves.append(query(f"threads-{count}")(
            "SELECT name, low, count FROM histogram WHERE name GLOB 'window_curve*' OR name GLOB 'departure*'"))
    check(len({name for name, *_ in curves[0]}) == 9 and curves[0] == curves[1], "two threads store the same curves")


random_numbers = random.Random(1)
for index in range(20 if SLOW else 4):
    equals_oracle(random_numbers, index)
later_failures()
departures()
weights()
threads()
end()
