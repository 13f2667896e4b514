# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` and `report` simulate no run twice, and `report` says what it has left out.  A plug-in logs each simulation."""
import os
import re
import subprocess
from collections import Counter
from pathlib import Path

from lab import HERE, NETWORK, ask, check, end, equal, run, says, text, write

flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], encoding="utf-8").split()
subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                "counted.so", f"{HERE}/counted.c"], check=True)
PLUGIN = "--plugin", "./counted.so"
LOG = Path("simulations.log")

STAR = "kind = star\nnodes = 5"
CHAIN = "kind = chain\nnodes = 8"
CRASH = "[failure c]\nkind = crash\nat = 500 ms\n"
FANOUTS = "[variant low]\nprotocol.fanout = 4\n[variant high]\nprotocol.fanout = 5\n"


def scenario(overlay: str, more: str, settings: str = "replications = 4") -> str:
    return write("s.ini", f"[scenario]\n{settings}\n{NETWORK}[overlay]\n{overlay}\n"
                 f"[workload w]\nkind = publish\nstart = 1 s\npublications = 3\n[protocol]\nkind = counted\n{more}")


def simulations(*words: str) -> list[str]:
    LOG.write_text("")
    text(*words, *PLUGIN)
    return LOG.read_text().splitlines()


def once(count: int, what: str, *words: str) -> None:
    done = simulations(*words)
    equal((len(done), len(set(done))), (count, count), what)


# The hub serves two of four leaves.  There are 4 runs for the table, and 4 with a doubled fanout.
file = scenario(STAR, "fanout = 2")
once(8, "a scenario: the table, the example, its notes and the remedy share their runs", "why", file)
once(8, "also for one workload", "why", file, "--workload", "w")
once(8, "and for one publication", "why", file, "--publication", "1")
says(0, "[protocol] fanout = 4", "the remedy is found", "why", file, *PLUGIN)
once(8, "a written drain", "why", scenario(STAR, "fanout = 2", "replications = 4\ndrain = 5 s"))
run(scenario(STAR, "fanout = 2"), *PLUGIN)
once(8, "stored results", "why", "out")
once(8, "with two workers", "why", "out", "-j", "2")
once(1, "the story of a node needs no search for causes", "why", "out", "--node", "1")

# Twice the fanout serves 2 more of 39 leaves.
file = scenario(STAR, "fanout = 2")
once(4 + 3, "a change that helps a little gets three runs", "why", file, "--set=overlay.nodes=40")

# Node 1 serves only node 0, so all runs miss equally many deliveries.  Twice the fanout serves the chain up to the
# crash, which in the first run is at node 2.
file = scenario("kind = chain\nnodes = 40", f"fanout = 1\n{CRASH}nodes = 2, 39\ncount = 1\n",
                "replications = 4\nseed = 2")
STREAM = "--set=workload.w.source=1", "--set=workload.w.publications=30", "--set=workload.w.interval=1 ms"
check(re.search(r"^\[protocol] fanout = 2 +24\.3", text("why", file, *STREAM, *PLUGIN), re.M),
      "one run does not rule out a remedy, even if all have the same misses")
run(scenario(STAR, "fanout = 2"), *PLUGIN)

# An answer that explains the latency also tries the default of each written parameter.
counts = Counter(simulations("why", "out", "--only", "default:0:2"))
equal(sorted(counts.values()), [1] * 6 + [2], "one run: only its remedy is simulated again, for its latency and cost")

run(scenario(STAR, FANOUTS), *PLUGIN)
once(2 + 1, "without stored misses, one run of each variant gives its times", "why", "out")

# A scenario with several variants does not tell which run is the worst, and only one run's trace is kept.
counts = Counter(simulations("why", "s.ini"))
equal(sorted(counts.values()), [1] * 8 + [2], "only a run that is chosen by comparison is simulated again")

# ---- the first screen needs one rerun, for its example ----

# The leaves 2 to 4 are cut off.  The last copy for leaf 1 is in flight at the end, but latency is not the subject.
CUTS = "".join(f"[failure c{leaf}]\nkind = link-cut\nlinks = 0-{leaf}\n" for leaf in (2, 3, 4))
run(scenario(STAR, f"fanout = 4\n{CUTS}", "replications = 1\ndrain = 10 ms"), *PLUGIN)
equal(ask("why", "out", *PLUGIN)["causes"], {"link_cut": 9, "run_ended": 1}, "few misses are in flight")
equal(len(simulations("why", "out")), 1 + 1 + 3,
      "the run, one without all cuts, a doubled fanout, extra links and a longer drain")

# Leaf 1 crashes while its first copy is on the way, and nothing is missed afterwards.
run(scenario(STAR, "[failure c]\nkind = crash\nat = 1010 ms\nnodes = 1\n"), *PLUGIN)
equal(len(simulations("why", "out")), 4 + 1, "misses before the failure count: each run, and one without the crash")
equal([sum(one["missed"].values()) for one in ask("why", "out", *PLUGIN)["mechanisms"][0]["runs"]], [1] * 4,
      "JSON has these misses for all runs")

# ---- the notes of `run` need no run of their own ----

file = scenario(CHAIN, "", "replications = 1\ndrain = 100 ms")
run(file, *PLUGIN)
for source in file, "out":
    says(0, "run 0: the run ended", f"the note of `run`, from {source}", "why", source, *PLUGIN)

# ---- a dynamic overlay: its parameters are both causes and remedies ----

file = scenario("kind = hyparview\nnodes = 60\nactive = 3\njoin = 0 s",
                "[failure c]\nkind = crash\nat = 500 ms\nfraction = 60 %\n",
                "replications = 1\nsettle = 5 s\ndrain = 10 s")
run(file, *PLUGIN, "--set=network.crashed-nodes=reset", "--set=network.connection-timeout=30 s")
LOG.write_text("")
answer = ask("why", "out", *PLUGIN)
check(answer["missed"] > 0 and len(LOG.read_text().splitlines()) == answer["runs"] + 1,
      "HyParView: only the runs that are compared, and one remedy", (answer["runs"], LOG.read_text()))

# ---- the report ----

# The figure needs the 4 runs of the worst point.  The replays need one run of each point, and one without the crash.
# The example traces its own publication in two of these.
run(scenario(CHAIN, CRASH + "[sweep]\nfailure.c.nodes = 6, 3..4, 1..3\n", "replications = 4\nsettle = 0 s"), *PLUGIN)
done = simulations("report", "out")
equal((len(done), len(set(done))), (7 + 2, 7), "a report: the figure and the replays share their runs")
page = Path("out/report.html").read_text()
check(all(f"node {node} was down" in page for node in (6, 3, 1)) and 'data-name="why"' in page and
      "this report leaves out" not in page, "and it has all reasons, and the figure")

run(scenario(CHAIN, CRASH + "nodes = 6\n", "replications = 1\nsettle = 0 s"), *PLUGIN,
    "--set=workload.w.publications=20000", "--set=workload.w.interval=1 ms")
equal(len(simulations("report", "out")), 2, "in a long stream, the replay also gives the example")
check(re.search(r"For example, [^<]* node [67] missed publication \d+[^<]* node 6 was down",
                Path("out/report.html").read_text()), "which names the cause")

# One flood over 2,100 complete nodes has over 4 million events.
run(write("large.ini", f"[scenario]\nreplications = 1\n{NETWORK}[overlay]\nkind = complete\nnodes = 2100\n"
          "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n[failure c]\nkind = partition\n"
          "nodes = 1\n"))
text("report", "out", "--format", "md")
check("leaves out the causes of the missed deliveries." in Path("out/report.md").read_text(),
      "a report says that its budget has left out the figure")
text("report", "out")
check("missed nodes in 1 of 1 replays" in Path("out/report.html").read_text(), "nor does it repeat so large a run")
end()
