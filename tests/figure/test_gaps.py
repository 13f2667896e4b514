# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated scenarios with an outage, a curve is 0 during each long gap, and a slow steady rate stays flat.

A gap is long if no run completes or delivers anything for over three times the interval that the scenario has written.
The stored series say where the gaps are.  SCENARIOS="4 17" selects scenarios."""
import collections
import itertools
import os
import random
import shutil
import sys

from drawn import points
from lab import SLOW, check, end, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

DURATION = 60
STEP = DURATION / 100
FLAT = 0.25  # a stair between two gaps can begin and end with a call, so five calls can fall into four intervals

CALLS = """[overlay]
nodes = 2
[process client]
node = 0
[process server]
node = 1
[rpc api]
server = server
transport = {transport}
service-time = 10 ms
[rpc-client load]
processes = client
rpc = api
calls = 1e9
arrivals = {arrivals}
loop = open
attempt-timeout = 500 ms
deadline = {deadline} ms
[plot rate]
x = time
y = completed_per_s
"""
STREAM = """[overlay]
kind = chain
nodes = 4
[protocol]
kind = flood
[workload news]
kind = publish
interval = {arrivals}
duration = 59 s
[plot rate]
x = time
y = deliveries
"""
Scenario = collections.namedtuple("Scenario", "text series interval is_steady begin end")
seen = collections.Counter()


def generate(number):
    rng = random.Random(number)
    is_slow, is_stream = number % 4 == 1, number % 4 == 3
    interval = round(rng.uniform(0.5, 3.5) if is_slow else 10 ** rng.uniform(-1.8, -0.3), 3)
    is_steady = is_slow or (rng.random() < 0.3 and not is_stream)
    arrivals = f"{interval} s" if is_steady else f"exponential({interval} s)"
    begin = round(rng.uniform(12, 30), 1)
    until = round(begin + rng.uniform(1, 4) + 3 * interval, 1)

    kind = rng.choice(["crash", "partition"] if is_slow or is_stream else ["crash", "pause", "partition"])
    ending = f"recover-after = {until - begin:.1f} s" if kind == "crash" else f"until = {until} s"
    load = (STREAM if is_stream else CALLS).format(
        arrivals=arrivals, transport="datagram" if is_slow else rng.choice(["stream", "datagram"]),
        deadline=400 if is_slow else rng.choice([400, 5000]))
    source = (f"[scenario]\nseed = {number}\nduration = {DURATION} s\n"
              f"replications = {rng.choice([1, 2, 5])}\n[network]\nlatency = 1 ms\n{load}"
              f"[failure outage]\nkind = {kind}\nnodes = 1\nat = {begin} s\n{ending}\n")
    return Scenario(source, "deliveries" if is_stream else "completed_per_s", interval, is_slow, begin, until)


def long_gaps(rows, scenario):
    """The (from, until) of the long gaps from the failure on, in whole steps."""
    steps = rows("SELECT time_s, max(value) FROM series WHERE name = ? GROUP BY time_s ORDER BY 1", scenario.series)
    for is_empty, group in itertools.groupby(steps, lambda step: step[1] == 0):
        times = [time for time, _ in group]
        is_caused = times[-1] > scenario.begin and times[0] - STEP < scenario.end + STEP
        if is_empty and is_caused and len(times) * STEP > 3 * scenario.interval:
            yield times[0] - STEP, times[-1]


def faults(rows, scenario):
    corners = points("rate")
    stairs = [(start, stop, rate) for (start, rate), (stop, _) in zip(corners[::2], corners[1::2])]

    for first, last in long_gaps(rows, scenario):
        seen["gaps"] += 1
        for start, stop, rate in stairs:
            if rate > 0 and min(stop, last) - max(start, first) > STEP / 2:
                yield f"{rate} per second from {start} to {stop} s, but the gap lasts from {first} to {last} s"

    margin = scenario.interval + STEP
    for start, stop, rate in stairs if scenario.is_steady else []:
        in_outage = rate == 0 and start > scenario.begin - margin and stop < scenario.end + margin
        seen["steady stairs"] += not in_outage
        if not in_outage and abs(rate * scenario.interval - 1) > FLAT:
            yield f"{rate} per second from {start} to {stop} s, but the rate is {1 / scenario.interval}"


for index in map(int, os.environ.get("SCENARIOS", "").split() or range(200 if SLOW else 8)):
    generated = generate(index)
    results = run(write("s.ini", generated.text), "-j", 1)
    text("plot", "out")
    found = list(faults(results, generated))
    check(not found, f"scenario {index}", "\n".join(found) + "\n" + generated.text)

for seconds in 0.7, 1, 1.7:
    stream = STREAM.format(arrivals=f"{seconds} s")
    run(write("s.ini", f"[scenario]\nduration = {DURATION} s\nreplications = 1\n[network]\n"
                       f"latency = 1 ms\n{stream}[failure leaf]\nkind = crash\nnodes = 3\nat = 30.2 s\n"))
    text("plot", "out")
    per_publication = [(start, rate * seconds) for start, rate in points("rate")[::2]]
    check(all(abs(count / (3 if start < 30 else 2) - 1) <= FLAT for start, count in per_publication),
          f"a publication every {seconds} s reaches 3 nodes, and 2 after the crash", per_publication)

for seconds in 1, 1.7, 3:
    stream = STREAM.format(arrivals=f"{seconds} s").replace("duration = 59 s", "publications = 12")
    run(write("s.ini", f"[scenario]\nreplications = 1\n[network]\nlatency = 1 ms\n{stream}"))
    text("plot", "out")
    last_time, last_rate = points("rate")[-1]
    check(abs(last_rate * seconds / 3 - 1) <= 0.1 and last_time <= 12 * seconds,
          f"the last stair of a publication every {seconds} s has the rate of the stream", points("rate"))

check(seen["gaps"] and seen["steady stairs"], f"both laws were tried: {dict(seen)}")
end()
