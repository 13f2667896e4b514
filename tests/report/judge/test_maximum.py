# SPDX-License-Identifier: GPL-3.0-or-later
"""The stored maximum bounds the percentiles, and a goal on it judges all runs."""
import json

from lab import ask, banyan, check, end, equal, near, write


def scenario(latency, overlay, more=""):
    return write("s.ini", f"[scenario]; replications = 20; [network]; latency = {latency}; [overlay]; {overlay}; "
                          f"[protocol]; kind = flood; [workload w]; kind = publish; source = 0; {more}"
                 .replace("; ", "\n"))


def goal_holds(metric, limit):
    more = f"[expect e]; metric = {metric}; op = le; value = {limit} ms"
    done = banyan("run", scenario("uniform(10 ms, 100 ms)", STAR, more), "--format", "json", "-j", 1)
    return json.loads(done.stdout)["expectations"][0]["holds"]


STAR = "kind = star; nodes = 40"
maxima = ask("run", scenario("uniform(10 ms, 100 ms)", STAR), "-j", 1)["variants"][0]["metrics"]["latency_max_ms"]
between = (maxima["mean"] + maxima["max"]) / 2
equal([goal_holds("latency_max_ms", limit) for limit in (between, 100)], [False, True],
      "a limit on a maximum must hold in the slowest run")
check(goal_holds("percentile(99.9 %)", maxima["max"] + 1e-6),
      "a limit that every delivery keeps holds for a percentile")

goal = "[expect e]; metric = latency_max_ms; op = le; value = 100 ms"
said = " ".join(banyan("run", scenario("uniform(10 ms, 100 ms)", STAR, goal), "-j", 1).stdout.split())
check("(all runs) at most 100 ms" in said, "the goal says why its value is not the mean in the table", said)

# Three of the 11 receivers are reached after 33.3, 66.6 and 99.9 ms.  The histogram cannot tell the last from 100 ms.
chain = scenario("33.3 ms", "kind = chain; nodes = 12")
shares = ask("run", chain, "-o", "chain", "-j", 1,
             "--metric", "within(99.95 ms), within(110 ms)")["variants"][0]["metrics"]
near(shares["within(99.95 ms)"]["ci95"], [2 / 11, 3 / 11], "a limit that splits a bucket gets an interval")
near(shares["within(110 ms)"]["ci95"], [3 / 11, 3 / 11], "another one is exact")

split = write("split.ini", "[scenario]; replications = 2; [network]; latency = 5 ms; [overlay]; kind = erdos-renyi; "
                           "nodes = 30; degree = 1.5; [protocol]; kind = flood; [workload w]; kind = publish; "
                           "[sweep]; workload.w.size = 1 kB, 2 kB".replace("; ", "\n"))
notes = [{line for line in banyan(command, split, "-j", 1).stderr.splitlines() if "in all runs the ov" in line}
         for command in ("run", "compare")]
check(notes[0] and notes[0] == notes[1], "compare repeats that the overlay was not connected", notes)
end()
