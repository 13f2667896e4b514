# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` finds the parameters of HyParView that prolong the harm of a crash, and separate runs confirm them."""
from __future__ import annotations

from lab import check, end, run, text, write

SILENT = "--set=network.crashed-nodes=silent"
KEEP_ALIVE = "--set=overlay.keep-alive=5 s"
NO_RESEND = "--set=overlay.resend=no"

write("s.ini", """[scenario]
ties = by-number
cost-window = run
replications = 4
[network]
latency = uniform(10 ms, 100 ms)
crashed-nodes = reset
connection-timeout = 30 s
[overlay]
kind = hyparview
nodes = 300
shuffle-period = 60 s
[protocol]
kind = plumtree
timeout1 = 80 ms
timeout2 = 40 ms
[workload news]
kind = publish
publications = 70
[failure storm]
kind = crash
at = 5.5 s
fraction = 50 %
""")


def why(*words: str) -> str:
    return " ".join(text("why", "s.ini", "-j1", *words).split())


def mean(metric: str, *words: str) -> float:
    return float(run("s.ini", "-j1", "--seed=5", *words)("SELECT avg(value) FROM metric WHERE name = ?", metric)[0][0])


said = why(SILENT, "--variant=default")
check("cause is [overlay] resend. With resend = no" in said, "copies that are resent after a timeout", said)
check(", but " in said.split("With resend = no")[-1][:80], "it adds that they are then missing", said)
check(mean("latency_max_ms", SILENT) > 25000 > 10 * mean("latency_max_ms", SILENT, NO_RESEND),
      "without `resend`, no copy waits for the timeout of 30 s")

said = why()
check("keep-alive = 5 s" in said.partition(" none ")[2],
      "idle connections hide the crashes, and the table names the remedy", said)
worst = run("s.ini", "-j1")("SELECT replication FROM metric JOIN run ON run = id WHERE name = 'delivery_ratio' "
                            "ORDER BY value LIMIT 1")[0][0]
said = why(f"--only=default:0:{worst}")
check("is [overlay] keep-alive. With keep-alive = 5 s" in said, "a rerun of the worst run confirms it", said)
check("resend" not in said, "`resend` is not blamed if connections close at once", said)
check(1 - mean("delivery_ratio") > 2 * (1 - mean("delivery_ratio", KEEP_ALIVE)), "`keep-alive` halves the misses")

screen = text("why", "s.ini", "-j1", SILENT, KEEP_ALIVE, NO_RESEND, "--variant=default")
said = " ".join(screen.partition("\n\n")[2].split())
check("is [overlay]" not in said and "keep-alive = 5 s" not in said, "neither is named once it is set", said)

# A flood never waits.  But with two neighbors each, the crashes cut nodes off until they are a replacement.
write("cut.ini", """[scenario]
replications = 1
seed = 2
drain = 20 s
[network]
latency = 10 ms
[overlay]
kind = hyparview
nodes = 12
active = 2
[protocol]
kind = flood
[workload w]
kind = publish
publications = 1
[failure f]
kind = crash
nodes = 7..11
""")
stories = "".join(text("why", "cut.ini", f"--node={node}", "--publication=0") for node in range(1, 7))
check("overlay.resend" in stories and "for the protocol" not in stories,
      "a wait for a new neighbor names its key", stories)
check("resend = yes" in " ".join(text("run", "cut.ini", "-o", "cut").split()), "and so does the set-up")
end()
