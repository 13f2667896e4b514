# SPDX-License-Identifier: GPL-3.0-or-later
"""The series missed_share and late_share, by hand.

Node 0 floods a chain of six nodes, once per second from 0 s to 19 s.  Three receivers are behind node 2.  The mean
latency is 30 ms, so a delivery is late after about 120 ms."""
from by_hand import scenario
from lab import check, end, equal, run

CHAIN = "[scenario] duration = 30 s; [overlay] nodes = 6; [workload w] publications = 20; [failure f] at = 9500 ms; "
CRASH = "kind = crash; nodes = 2; "
STALL = "kind = pause; nodes = 2; until = 13500 ms; "
NONE = (0, 0, 0)
SERIES = "SELECT time_s, name, value FROM series WHERE name IN ('missed_share', 'late_share')"


def steps(rows, name: str) -> list:
    """Returns the start, the end and the value of each step."""
    found = rows("SELECT time_s, value FROM series WHERE name = ? ORDER BY time_s", name)
    starts = [0] + [time for time, _ in found]
    return [(start, stop, value) for start, (stop, value) in zip(starts, found)]


def has_outage(found: list, first: float, last: float, share: float) -> bool:
    """True if the steps are the means of a share that holds from `first` to `last`, and end with the stream."""
    return found[-1][1] == 20 and all(
        abs(value - share * max(min(stop, last) - max(start, first), 0) / (stop - start)) < 1e-9
        for start, stop, value in found)


def check_area(rows) -> None:
    both = steps(rows, "missed_share") + steps(rows, "late_share")
    area = sum((stop - start) * value for start, stop, value in both)
    (interruption,), = rows("SELECT value / 1000 FROM metric WHERE name = 'interruption_ms'")
    check(abs(area - interruption) < 1e-6 < area and all(0 <= value <= 1 + 1e-9 for *_, value in both),
          "their area is the interruption", f"{area}, {interruption}")


for what, lines, missed, late in [
        ("a crash", CRASH, (10, 20, 3 / 4), NONE),
        ("a stall", STALL, NONE, (10, 14, 4 / 5)),
        ("a dead source", "kind = crash; nodes = 0; recover-after = 3 s", (10, 13, 1), NONE),
        ("a stall beyond a deadline", STALL + "[scenario] deadline = 2 s", (10, 12, 4 / 5), NONE),
        ("a stall and a crash", STALL + "[failure g] kind = crash; nodes = 4; at = 9500 ms", (10, 20, 1 / 4),
         (10, 14, 2 / 4)),
        ("steps of several publications", CRASH + "[scenario] duration = 700 s", (10, 20, 3 / 4), NONE),
        ("a run that ends before another publication is due", CRASH + "[scenario] duration = 19200 ms",
         (10, 20, 3 / 4), NONE),
        ("the worse of two workloads", CRASH + "[workload v] kind = publish; source = 5; publications = 40; "
         "interval = 500 ms", (10, 20, 3 / 4), NONE)]:
    results = run(scenario(CHAIN + lines), "-j", 1)
    check(has_outage(steps(results, "missed_share"), *missed) and has_outage(steps(results, "late_share"), *late),
          f"the shares for {what}", str(results(SERIES)))
    check_area(results)

churn = scenario(CHAIN + "kind = churn; session = exponential(2 s); downtime = 50 ms; [overlay] kind = kary-tree; "
                 "arity = 2; nodes = 40; [protocol] kind = tree; repair = grandparent; recover = yes")
results = run(churn, "-j", 1)
check_area(results)
equal(results(SERIES), run(churn, "-j", 1, "--threads", 2)(SERIES), "threads give the same series under churn")

for what, lines in [("without an interruption", CRASH + "at = 0 s"), ("on request", CRASH + "[record] series = no")]:
    equal(run(scenario(CHAIN + lines), "-j", 1)(SERIES), [], f"there are none {what}")

results = run(scenario(CHAIN + CRASH + "[metric missed_share] of = messages; per = messages"), "-j", 1)
equal({row[1:] for row in results(SERIES)}, {("missed_share", 1)}, "a user's metric keeps its name")
end()
