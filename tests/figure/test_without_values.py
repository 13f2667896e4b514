# SPDX-License-Identifier: GPL-3.0-or-later
"""`plot` succeeds whenever `run` does, unless a written [plot] cannot be drawn."""
from pathlib import Path

from drawn import texts
from lab import banyan, check, end, text, write

HEAD = "[scenario]\nreplications = 2\nduration = 15 s\n[network]\nlatency = uniform(10 ms, 50 ms)\n"
NO_RECEIVER = "[overlay]\nkind = kary-tree\nnodes = 15\n[protocol]\nkind = tree\n[workload w]\nkind = publish\n" \
    "[failure f]\nkind = crash\nfraction = 100 %\nspare = source\nat = 50 ms\nrecover-after = 20 s\n" \
    "[sweep]\noverlay.arity = 2, 3\n"
ALL_DOWN = "[overlay]\nkind = star\nnodes = 3\n[protocol]\nkind = tree\n[workload w]\nkind = publish\n" \
    "publications = 10\n[failure f]\nkind = crash\nnodes = 1, 2\nat = 4500 ms\n"
NO_SERVER = "[overlay]\nnodes = 2\n[process a]\nnode = 0\n[process b]\nnode = 1\n[rpc r]\nserver = b\n" \
    "[rpc-client c]\nprocesses = a\nrpc = r\ncalls = 5\n[failure f]\nkind = crash\nnodes = 1\nat = 0 s\n"


def plot(scenario: str, status: int, what: str) -> None:
    text("run", write("s.ini", HEAD + scenario), "-o", "out", "--fresh", "-j", 1)
    done = banyan("plot", "out")
    check(done.returncode == status, what, done.stdout + done.stderr)


plot(NO_RECEIVER, 0, "no publication has a receiver during the failure")
check(Path("out/plots/nodes-reached.svg").exists(), "the figure of the delivery ratio shows the whole stream")
plot(NO_SERVER, 0, "no call completes, so there is no time to show")
title, value = texts("summary")[-2:]
check(title.endswith("(ms)") and value == "–", "the empty panel has no scale", texts("summary"))
plot(NO_SERVER + "[plot own]\ny = rpc_latency_mean_ms\n", 2, "a written figure without values is an error")

plot(ALL_DOWN, 0, "all receivers are down during the failure")
check("no receiver" in texts("summary"), "the summary says so", texts("summary"))

table = Path("out/plots/summary.table.md").read_text(encoding="utf-8")
check("| no receiver |" in table, "the table for a paper has the reason too", table)

plot(ALL_DOWN + "[plot calls]\ny = rpc_calls\n[plot fine]\ny = messages\n", 2,
     "a figure of a metric that no run has is an error")
drawn = {path.stem for path in Path("out/plots").glob("*.svg")} & {"calls", "fine"}
check(drawn == {"fine"}, "the other figures are drawn", drawn)

said = " ".join(banyan("plot", "out").stderr.split())
check("[plot calls]" in said and "'rpc_calls'" in said, "the error names the section and the metric", said)

write("part.ini", ALL_DOWN + "[nodes leaves]\nmembers = 1..2\n[plot part]\nx = time\ny = messages[nodes.leaves]\n")
said = " ".join(banyan("check", "part.ini").stderr.split())
check("or write messages" in said and "--update" not in said, "it advises no run for a series that none records", said)
end()
