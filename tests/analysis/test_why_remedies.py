# SPDX-License-Identifier: GPL-3.0-or-later
"""The effect that `why` prints for a remedy is the one that `run` measures in the same runs."""
import re
import sqlite3
from statistics import mean

from lab import ask, check, end, equal, run, text, write

TREE = write("s.ini", """[scenario]
replications = 6
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = kary-tree
arity = 3
nodes = 13
[protocol]
kind = tree
[workload w]
kind = publish
publications = 40
interval = 500 ms
[failure c]
kind = crash
count = 3
at = 2 s
recover-after = 15 s
""")


def missed(*settings):
    rows = run(TREE, "-j1", *(f"--set={setting}" for setting in settings))
    return dict(rows("SELECT replication, 1 - value FROM outcome WHERE metric = 'delivery_ratio' ORDER BY 1"))


def printed(screen, label):
    return float(re.search(rf"{label}  +([\d.]+)", screen.replace("\u00a0", " "), re.M)[1]) / 100


screen = text("why", TREE, "-j1")
remedies = ask("why", TREE, "-j1")["mechanisms"][0]["remedies"]
unchanged = missed()
runs = list(unchanged)
equal([remedy["replications"] for remedy in remedies], [runs, runs], "two remedies, on all runs")

before = mean(unchanged[number] for number in runs)
check(abs(printed(screen, "none") - before) < 0.00051, '"none" covers the same runs', (before, screen))
for remedy in remedies:
    changed = missed(remedy["set"])
    after = mean(changed[number] for number in runs)
    label = remedy["set"].partition(".")[2].replace("=", " = ")
    check(abs(remedy["missed_share"] - after) + abs(remedy["unchanged_share"] - before) < 1e-9,
          f"{label}: JSON", remedy)
    check(abs(printed(screen, label) - after) < 0.00051, f"{label}: the screen", (after, screen))

many = TREE, "-j1", "--set=scenario.replications=400", "--set=failure.c.count=6"
early, whole = (ask("why", *many, *more)["mechanisms"][0] for more in ((), ("--force",)))
equal([remedy["set"] for remedy in early["remedies"]], [remedy["set"] for remedy in whole["remedies"]],
      "an early stop names the remedies of all runs")
for first, full in zip(early["remedies"], whole["remedies"]):
    check(len(first["replications"]) < len(full["replications"]) == 400, f"{first['set']} stops early", first)
    equal(first["unchanged_share"], full["unchanged_share"], "the unchanged study has the value of all runs")
    check(abs(first["missed_share"] - full["missed_share"]) <= full["unchanged_share"] / 10,
          "the remedy's value is near that of all runs", (first, full))

# Each retry adds a second, so a few runs give the tail of `recover` only roughly.
LOSSY = write("lossy.ini", """[scenario]
replications = 60
[network]
latency = uniform(10 ms, 50 ms)
loss = 10 %
[overlay]
kind = kary-tree
arity = 2
nodes = 12
[protocol]
kind = tree
[workload w]
kind = publish
publications = 12
""")
equal([len(remedy["replications"]) for remedy in ask("why", LOSSY, "-j1")["mechanisms"][0]["remedies"]
       if "recover" in remedy["set"]], [60], "a remedy with an uncertain tail gets all runs")

# Each copy fills the uplink for 1 s.  With `suspect-busy`, nodes give up busy neighbors.
BUSY = write("busy.ini", """[scenario]
replications = 1
seed = 2075
settle = 14 s
[network]
latency = uniform(10 ms, 90 ms)
upload = 1 Mbit/s
download = 2 Mbit/s
[overlay]
kind = kary-tree
arity = 2
nodes = 20
[protocol]
kind = tree
repair = grandparent
recover = yes
over = datagram
heartbeat = 4 s
suspect-busy = yes
[workload w]
kind = publish
source = random
start = 1 s
publications = 3
size = 125 kB
[failure f0]
kind = partition
fraction = 50 %
at = 3.5 s
recover-after = 5 s
[failure f1]
kind = flap
at = 4 s
up = 3 s
down = 1 s
""")
before, after = (run(BUSY, "-j1", *change)("SELECT 1 - value FROM outcome WHERE metric = 'delivery_ratio'")[0][0]
                 for change in ([], ["--set=protocol.timeout=7 s"]))
check(after > before > 0, "a shorter timeout harms a busy tree", (before, after))


def advises_other_timers(what, target):
    shown = text("why", target, "-j1")
    changes = re.findall(r"^\[protocol\] (\S+ = \S+ s) +\d", shown, re.M)
    check(changes and "timeout = 7 s" not in changes, what, shown)


advises_other_timers("so it is no remedy", BUSY)

run(BUSY, "-j1")
with sqlite3.connect("out/results.db") as database:
    database.execute("UPDATE meta SET value = '1.1.0' WHERE key = 'version'")
database.close()
advises_other_timers("nor with the defaults that a release has stored", "out")
end()
