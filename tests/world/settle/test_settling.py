# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens while the nodes settle, and when they crash at their start."""
import glob
import pathlib

from lab import NETWORK, check, end, equal, run, says, text, write

DYNAMIC = write("dynamic.ini", """[scenario]
replications = 1
settle = 0 s
drain = 10 s
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 60
kind = hyparview
[protocol]
kind = flood
[workload w]
kind = publish
[failure c]
kind = crash
fraction = 10 %
spare = source
""")
CHURN = write("churn.ini", """[scenario]
replications = 10
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 60
kind = kary-tree
arity = 3
[protocol]
kind = tree
repair = grandparent
[workload w]
kind = publish
[failure c]
kind = churn
session = exponential(10 min)
downtime = exponential(1 min)
spare = source
""")
HEARTBEATS = write("heartbeats.ini", NETWORK + """[scenario]
replications = 1
settle = 1 s
duration = 1 s
[overlay]
kind = ring
nodes = 5
detector = heartbeat
detector-period = 100 ms
[protocol]
kind = flood
[workload w]
kind = publish
publications = 1
start = 200 ms
""")


def sets(settings):
    return [f"--set={setting}" for setting in settings.split()]


def means(rows):
    return dict(rows("SELECT name, avg(value) FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') GROUP BY name"))


def delivers(least, what, scenario, settings):
    ratio = means(run(scenario, *sets(settings)))["delivery_ratio"]
    check(ratio >= least, what, ratio)


# The oracle postpones everything by hand.  These metrics depend on the steps of the series, include a warm-up, or are
# a time of the scenario.  Plumtree floods beforehand only while the nodes settle.
WHOLE_RUN = ("connected_", "arrived", "failure_c_down_share")
for settings in ("protocol.kind=plumtree protocol.first-flood=off overlay.detector=swim",
                 "overlay.kind=pastry protocol.kind=scribe",
                 "overlay.kind=cyclon network.loss=2% network.upload=1Mbit/s"):
    rows = run(DYNAMIC, *sets(settings + " record.nodes=yes scenario.settle=20s overlay.join=0s failure.c.at=2s"))
    settled, verdicts = means(rows), rows("SELECT round(time_s, 6), node FROM verdict")
    rows = run(DYNAMIC, *sets(settings + " record.nodes=yes scenario.warmup=20s workload.w.start=20s failure.c.at=22s"))
    equal([item for item in settled.items() ^ means(rows).items() if not item[0].startswith(WHOLE_RUN)], [],
          f"settling equals a postponed scenario: {settings}")
    equal(verdicts, rows("SELECT round(time_s - 20, 6), node FROM verdict"), "so do the times of the verdicts")

delivers(0.99, "HyParView has formed before a crash at 0 s", DYNAMIC, "scenario.settle=60s")
delivers(0.99, "a node that crashes at the start is nobody's contact", DYNAMIC,
         "overlay.nodes=200 workload.w.start=20s scenario.replications=10")
delivers(0.99, "stationary churn does not begin with a mass crash", CHURN, "scenario.settle=60s")

BUSY = sets("scenario.settle=20s scenario.replications=1 failure.c.session=exponential(20s) failure.c.downtime=5s")
outputs = []
for threads in (1, 2):
    rows = run(CHURN, *BUSY, "--set=overlay.nodes=300", "--threads", threads)
    outputs.append((means(rows), rows("SELECT * FROM series"), rows("SELECT * FROM event")))
equal(outputs[0], outputs[1], "two threads give the results of one")

# 12 links carry 10 publications, and 19 heartbeats each way.  A call has a reply; a queued message passes two queues.
for carrier, model, each in (("zeromq", "zmq", 1), ("queue", "mq", 2), ("rpc", "rpc", 2)):
    found = means(run(CHURN, *sets(f"protocol.over={carrier} scenario.settle=10s scenario.replications=1 "
                                   "overlay.nodes=13 failure.c.begin=up failure.c.session=1h")))
    equal(found[f"{model}_published"], each * 12 * (10 + 2 * 19), f"{carrier} counts only the messages from time 0 on")

# 5 nodes send 10 heartbeats per second to 2 neighbors.
SETTLE_MESSAGES = "SELECT low FROM histogram WHERE name = 'settle_messages'"
rows = run(HEARTBEATS, *sets("scenario.settle=3s record.trace=trace.tsv record.sequence=yes record.messages=yes"))
equal(rows(SETTLE_MESSAGES), [(300,)], "the messages before time 0 are stored")
equal(rows("SELECT sum(value) FROM series WHERE name = 'control_messages'"), [(100,)], "the series omits them")
equal(rows("SELECT sum(messages) FROM traffic WHERE layer = 'detector'"), [(100,)], "so does the table traffic")
equal(rows("SELECT count(*), max(sent_s) <= 1 FROM packet"), [(106, 1)], "so does the chart; the flood has 6 messages")
equal(means(rows)["arrived"] + means(rows)["in_flight"], 106, "so does the count of arrivals")

lines = pathlib.Path(glob.glob("out/trace*")[0]).read_text(encoding="utf-8").splitlines()
times = [int(line.split("\t")[0]) for line in lines if "\tmessage\t" in line]
check(len(times) == 106 and 0 <= min(times) and max(times) <= 10**9, "so does the trace", times)

says(0, "started 1 s before time 0;", "the set-up line mentions settling", "run", HEARTBEATS, "-o", "shown")
text("plot", "shown")
setup = " ".join(pathlib.Path("shown/plots/setup.md").read_text(encoding="utf-8").split())
check("before time 0" in setup, "so does the set-up of the figures", setup)
says(0, "nodes start 1 s before time 0", "so does check", "check", HEARTBEATS)
says(0, "about 110 per run", "it estimates the 106 messages", "check", HEARTBEATS, "--set=scenario.settle=60s")
says(0, "no effect", "nodes that join later do not settle", "check", HEARTBEATS, "--set=overlay.join=100ms")

# On a busy machine, timers are late, so that there are fewer heartbeats.
rows = run(HEARTBEATS, *sets("scenario.run-on=sockets scenario.settle=2s"))
counts = rows(SETTLE_MESSAGES)[0][0], means(rows)["control_messages"]
check(0 < counts[0] <= 200 and 0 < counts[1] <= 110, "on sockets, the metrics omit the heartbeats before 0", counts)
equal(rows("SELECT published_s FROM publication"), [(0.2,)], "and results have scenario times")

end()
