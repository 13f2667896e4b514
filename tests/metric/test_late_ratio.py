# SPDX-License-Identifier: GPL-3.0-or-later
"""`late_ratio` counts the arrivals after the deadline at the members that were up at the publication."""
from lab import check, end, equal, is_near, run, write

SCENARIO = write("late.ini", """[scenario]
replications = 2
deadline = 120 ms
drain = 5 s
[record]
deliveries = yes
[network]
latency = uniform(10 ms, 80 ms)
[overlay]
kind = random-regular
degree = 4
nodes = 80
[nodes far]
members = 40 .. 79
[group some]
members = 0 .. 59
[workload w]
kind = publish
source = 0
group = some
interval = 250 ms
publications = 24
[failure churn]
kind = churn
session = exponential(3 s)
downtime = exponential(400 ms)
spare = source
[variant flood]
protocol.kind = flood
[variant pull]
protocol.kind = gossip
protocol.mode = push-pull
protocol.infect = forever
protocol.interval = 100 ms
""")

LATE = """SELECT count(*) FROM arrival AS a WHERE run = ?1 AND reason = 'late' AND node >= ?2"""
WAS_UP = """ AND ifnull((SELECT kind FROM event WHERE run = ?1 AND node = a.node AND time_s <= a.published_s
                       ORDER BY time_s DESC LIMIT 1), 'up') IN ('up', 'join')"""
METRIC = "SELECT numerator, denominator FROM metric WHERE run = ? AND name = ?"

for threads in 1, 2:
    rows = run(SCENARIO, "--threads", threads)
    were_down = 0
    for number, in rows("SELECT id FROM run"):
        for part, first_node in ("", 0), ("[workload.w]", 0), ("[nodes.far]", 40):
            (late, expected), = rows(METRIC, number, f"late_ratio{part}")
            (in_time, receivers), = rows(METRIC, number, f"delivery_ratio{part}")
            (counted,), = rows(LATE + WAS_UP, number, first_node)
            were_down += rows(LATE, number, first_node)[0][0] - counted
            check(0 < late == counted and is_near(expected, receivers, 0) and late + in_time <= receivers,
                  f"run {number} with {threads} threads has the late arrivals in late_ratio{part}",
                  f"{late} of {expected}; recorded {counted}; {in_time} of {receivers} in time")
    check(were_down > 0, "some late arrivals were at members that had been down, and do not count")

rows = run(SCENARIO, "--set", "scenario.deadline=off")
equal(rows("SELECT count(*) FROM metric WHERE name LIKE 'late_ratio%'"), [(0,)], "it needs a deadline")
end()
