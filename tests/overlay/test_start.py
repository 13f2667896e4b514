# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes of some dynamic overlays join one after another, in the first half of `settle`."""
from __future__ import annotations

import re
from typing import Any, Callable

from lab import SLOW, banyan, check, end, equal, run, text, write

AT_ONCE = "--set=overlay.join=0 s"
SPREAD = ("--set=overlay.join=uniform(0 s, 30 s)", "--set=workload.news.start=60 s")
CHURN = ("[failure churn]\nkind = churn\nsession = exponential(40 s)\ndowntime = exponential(10 s)\n"
         "[failure crash]\nkind = crash\nfraction = 20 %\nat = 2 s\n")


def scenario(overlay: str, nodes: int, more: str = "", settings: str = "ties = by-number\ncost-window = run") -> str:
    return write("s.ini", f"[scenario]\n{settings}\nreplications = {5 if SLOW else 2}\n"
                          "[network]\nlatency = uniform(10 ms, 100 ms)\n"
                          f"[overlay]\nkind = {overlay}\nnodes = {nodes}\n[protocol]\nkind = flood\n"
                          f"[workload news]\nkind = publish\npublications = 5\n[record]\nshape = yes\n{more}")


def means(path: str, *words: str) -> dict[str, float]:
    rows = run(path, "-j1", *words)
    return dict(rows("SELECT name, avg(value) FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') GROUP BY name"))


def events(rows: Callable[[str], Any]) -> Any:
    return rows("SELECT * FROM event ORDER BY 1, 2, 3, 4, 5")


# The written joins get another seed, so that they build other overlays.
for nodes in (1000, 5000) if SLOW else (1000,):
    path = scenario("hyparview", nodes)
    default = means(path)["latency_p99_ms"]
    written = means(path, *SPREAD, "--seed=2")["latency_p99_ms"]
    check(abs(default - written) <= 0.15 * written,
          f"{nodes} nodes: a flood has a p99 of {default:.0f} ms, and {written:.0f} ms with joins over 30 s")
    check(means(path, AT_ONCE)["latency_p99_ms"] > 1.3 * written, "a written join = 0 s keeps the clustered start")

for overlay, nodes, metric in (("cyclon", 500, "clustering"), ("pastry\nbegin = join", 400, "latency_p99_ms")):
    path = scenario(overlay, nodes, settings="settle = 60 s")
    default_means, old_means = means(path), means(path, AT_ONCE)
    check(default_means[metric] < old_means[metric] and default_means["delivery_ratio"] >= old_means["delivery_ratio"],
          f"{overlay.split()[0]}: lower {metric}, and no lower delivery ratio",
          (default_means[metric], old_means[metric]))

for overlay in ("scamp", "chord", "pastry", "cyclon\nbootstrap = ring"):
    path = scenario(overlay, 40)
    equal(means(path), means(path, AT_ONCE), " with ".join(overlay.split("\n")) + " keeps its start")

path = scenario("hyparview", 100, settings="settle = 0 s")
equal(means(path), means(path, AT_ONCE), "with settle = 0 s, all nodes start at once")

path = scenario("hyparview", 200, CHURN)
planned = events(run(path, "-j1"))
check(len(planned) > 100 and planned == events(run(path, "-j1", AT_ONCE)), "the failures after time 0 stay the same")
equal(means(path, "--threads=2"), means(path), "two threads give the same results")

write("clock.py", "import banyan\nclass Clock(banyan.Protocol):\n    def start(self): print('start', self.now)\n"
                  "    def publish(self, publication): pass\n    def receive(self, sender, message): pass\n")
done = banyan("run", scenario("hyparview", 200, settings="settle = 20 s"), "--plugin=clock.py", "--format=none",
              "--set=protocol.kind=clock", "--replications=1", "-o", "clock")
starts = sorted(map(float, re.findall(r"start ([\d.e-]+)$", done.stdout + done.stderr, re.M)))
check("built without Python" in done.stderr or
      (len(starts) == 200 and -20 <= starts[0] < -19 and -16.5 < starts[100] < -13.5 and -11 < starts[-1] <= -10),
      "the nodes start evenly within the first 10 s of 20 s", done.stderr)

# With search = iroh, a node whose contact is down never joins.
equal(means(scenario("hyparview\ncontact = 77\nsearch = iroh", 100))["delivery_ratio"], 1, "the contact starts first")

text("run", scenario("hyparview", 100), "-o", "updated", "--format=none")
done = banyan("run", scenario("hyparview\njoin = 0 s", 100), "-o", "updated", "--update", "--format=csv")
equal(done.stdout.splitlines()[1].split(",")[:12],
      text("run", "s.ini", "-o", "new", "--format=csv").splitlines()[1].split(",")[:12],
      "--update does not take one start for the other")
end()
