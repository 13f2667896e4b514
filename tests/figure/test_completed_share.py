# SPDX-License-Identifier: GPL-3.0-or-later
"""The completed share over time, by the time at which a call or message was due."""
import math
import re
import shutil
from pathlib import Path

from drawn import caption, points
from lab import HERE, SLOW, check, end, equal, run, text, write

PLOT = "\n[plot success]\nx = time\ny = completed_ratio\n"
CALLS = """[scenario]
duration = {seconds} s
replications = 1
[network]
latency = 5 ms
[overlay]
nodes = 4
[process client]
node = 0
[process server]
count = 3
node = 1..3
[rpc api]
server = server
semantics = maybe
service-time = 10 ms
[rpc-client caller]
processes = client
rpc = api
calls = 1e9
{client}
[failure crash]
kind = crash
{failure}
""" + PLOT
OPEN = "loop = open\ndeadline = 50 ms\narrivals = 100 ms\nstart = 1 ms"
OUTAGE = "at = 9 s\nrecover-after = 9 s\nnodes = "


def steps(rows, name, number=1):
    return dict(rows("SELECT round(time_s, 6), value FROM series WHERE run = ? AND name = ?", number, name))


def check_sums(rows, what):
    metrics = rows("SELECT run, name, numerator, denominator FROM metric WHERE name GLOB 'completed_ratio*'")
    wrong = []
    for number, name, completed, planned in metrics:
        due, shares = steps(rows, name.replace("completed_ratio", "work_planned"), number), steps(rows, name, number)
        sums = sum(share * due[time] for time, share in shares.items()), sum(due.values())
        if not (math.isclose(sums[0], completed) and math.isclose(sums[1], planned) and
                all(0 <= share <= 1 for share in shares.values())):
            wrong.append((number, name, sums, completed, planned))
    check(metrics and not wrong, f"the shares, weighted by their calls or messages, give the metric: {what}",
          str(wrong))


def calls(what, client, failure, seconds=30):
    rows = run(write("s.ini", CALLS.format(seconds=seconds, client=client, failure=failure)), "-j", 1)
    check_sums(rows, what)
    return rows


def between(rows, first, last):
    return {round(share, 6) for time, share in steps(rows, "completed_ratio").items() if first < time <= last}


rows = calls("a server is down", OPEN, OUTAGE + "1")
equal([between(rows, *span) for span in ((0, 9), (9, 18), (18, 30))], [{1}, {round(2 / 3, 6)}, {1}],
      "one of three calls fails while one of three servers is down")
if shutil.which("gnuplot"):
    text("plot", "out")
    equal({round(y, 3) for x, y in points("success") if 9.5 < x < 17.5}, {66.667}, "the figure shows this")
    check("due" in caption("success"), "its caption names the time")

    rows = calls("few random calls", "loop = open\ndeadline = 50 ms\narrivals = 10 /s", "at = 0 s\nnodes = 1")
    text("plot", "out")
    due, corners = steps(rows, "work_planned"), points("success")
    stairs = [(start[1], sum(count for time, count in due.items() if start[0] + 1e-6 < time <= stop[0] + 1e-6))
              for start, stop in zip(corners[::2], corners[1::2])]
    metric, = rows("SELECT value FROM metric WHERE name = 'completed_ratio'")[0]
    check(len(stairs) < 50 and math.isclose(sum(y * count for y, count in stairs), 100 * metric * sum(due.values())),
          "averaged steps weight their calls too", str(stairs))

rows = calls("the caller crashes", OPEN, "at = 15 s\nnodes = 0")
equal([between(rows, 0, 15), between(rows, 15, 30)], [{1}, {0}], "calls that are never made count when they were due")
equal(set(list(steps(rows, "work_planned").values())[1:]), {3}, "three in each step")

rows = calls("too many calls to draw", OPEN.replace("100 ms", "100 us"), "at = 1 ms\nnodes = 0")
check(all(abs(count - 3000) <= 1 for count in list(steps(rows, "work_planned").values())[1:]),
      "these are spread evenly")

rows = calls("a closed loop waits", "deadline = 9 s\narrivals = 80 ms", OUTAGE + "1..3")
equal([between(rows, 0, 8.7), between(rows, 9.3, 18), between(rows, 18.6, 29.7)], [{1}, {0}, {1}],
      "a closed loop misses its calls while it waits, not at the end")
rows = calls("a closed loop fails fast", "deadline = 1 ms\narrivals = 10 ms", OUTAGE + "1")

EXAMPLES = sorted((Path(HERE).parents[1] / "scenarios/ipc").glob("*.ini"))
QUICK = ("socket-crash", "socket-cut", "socket-connect", "amqp-topics", "zeromq-pub-sub", "queue-restart",
         "rpc-semantics")
for example in (path for path in EXAMPLES if SLOW or path.stem in QUICK):
    scenario = re.sub(r"(?ms)^\[expect .*?(?=^\[|\Z)", "", example.read_text(encoding="utf-8"))
    rows = run(write("s.ini", scenario + PLOT.replace("success", "added")), "-j", 1,
               "--replications", 1)
    if rows("SELECT 1 FROM metric WHERE name = 'completed_ratio'"):
        check_sums(rows, example.stem)
check(len(EXAMPLES) > len(QUICK), "the examples are found")
end()
