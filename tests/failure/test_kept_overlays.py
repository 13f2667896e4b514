# SPDX-License-Identifier: GPL-3.0-or-later
"""keep-state in dynamic overlays: the restarted node knows its neighbors, and the delivery ratio does not fall."""
import statistics

from lab import SLOW, check, end, equal, run, write

RUNS = 40 if SLOW else 8
PROTOCOLS = {"nice": "nice", "narada": "reverse-path", "cyclon": "gossip", "hyparview": "plumtree"}
CRASH = "kind = crash\nfraction = 40 %\nat = 3 s\nrecover-after = "
CHURN = "kind = churn\nsession = exponential(15 s)\ndowntime = exponential(4 s)\nbegin = up\nat = 1 s"
FAILURES = {"a short outage": CRASH + "1 s", "a long outage": CRASH + "12 s", "churn": CHURN,
            "graceful churn": CHURN + "\ngraceful = 100 %"}

NEIGHBORS = '''import banyan


class Neighbors(banyan.Protocol):
    """Node 5 looks at its neighbors just before its crash, and in a timer that is overdue at its restart."""

    counters = ["same"]

    def start(self):
        if self.id == 5:
            self.after(3 - 1e-6 - self.now, self.remember)

    def remember(self):
        self.before = set(self.neighbors)
        self.after(0.5, self.compare)

    def compare(self):
        now = set(self.neighbors)
        if now and now <= self.before and len(self.before - now) <= 1:  # an overdue shuffle of Cyclon takes one
            self.count("same")

    def receive(self, sender, message):
        pass
'''


def study(overlay, protocol, failure, runs):
    return (f"[scenario]\nreplications = {runs}\nsettle = 40 s\nduration = 30 s\n[network]\n"
            f"latency = uniform(10 ms, 100 ms)\n[overlay]\nkind = {overlay}\nnodes = 30\n"
            f"[protocol]\nkind = {protocol}\n[failure f]\n{failure}\n")


def gains(overlay, failure, runs=RUNS):
    """Returns, for each run, how much keep-state raises the delivery ratio."""
    scenario = (study(overlay, PROTOCOLS[overlay], failure, runs) + "[workload w]\nkind = publish\nduration = 25 s\n"
                "interval = 500 ms\n[variant empty]\n[variant kept]\nfailure.f.keep-state = yes\n")
    rows = run(write("s.ini", scenario), "-j", 1)
    return [gain for gain, in rows("SELECT sum(iif(variant = 'kept', value, -value)) FROM metric JOIN run ON run = id "
                                   "WHERE name = 'delivery_ratio' GROUP BY replication")]


def delivery():
    for overlay in PROTOCOLS:
        for name, failure in FAILURES.items():
            found = gains(overlay, failure)
            mean, error = statistics.mean(found), statistics.stdev(found) / len(found) ** 0.5
            check(len(found) == RUNS and mean >= -3 * error, f"{overlay}, {name}: no loss beyond chance", found)
            if name == "a short outage" and overlay != "hyparview":  # which misses almost nothing either way
                check(mean > 2 * error, f"{overlay} gains after {name}", found)


def blackout():
    """The nodes' first heartbeats are spread over a period, so they rebuild the hierarchy as fast as empty ones."""
    everybody = "kind = crash\nfraction = 100 %\nspare = none\nat = 2.5 s\nrecover-after = 6 s"
    found = gains("narada", everybody)
    check(statistics.mean(found) > 2 * statistics.stdev(found) / len(found) ** 0.5,
          "narada: the links to former neighbors hasten the routes after a restart of all nodes", found)

    found = gains("nice", everybody, 40)
    check(statistics.mean(found) > -0.002,
          "nice: a restart of all nodes loses far less than half a heartbeat (2 %)", found)


def neighbors():
    plugin = write("neighbors.py", NEIGHBORS)
    for overlay in *PROTOCOLS, "scamp", "chord", "pastry", "kademlia":
        scenario = study(overlay, "neighbors",
                         "kind = crash\nnodes = 5\nat = 3 s\nrecover-after = 1 s\nkeep-state = yes", 1)
        rows = run(write("s.ini", scenario), "-j", 1, "--plugin", plugin)
        equal(rows("SELECT value FROM metric WHERE name = 'same'"), [(1,)], f"{overlay}: the node knows its neighbors")


delivery()
blackout()
neighbors()
end()
