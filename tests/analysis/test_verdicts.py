# SPDX-License-Identifier: GPL-3.0-or-later
"""What `choose`, `tune` and `why` conclude must hold in runs of their own."""
import json
from pathlib import Path

from lab import HERE, ask, banyan, check, end, equal, run, says, write


def case(name):
    return write(f"{name}.ini", Path(HERE, "cases", f"{name}.ini").read_text())


def misses(scenario, *options):
    rows = run(scenario, *options)
    return rows("SELECT sum(denominator - numerator) FROM metric WHERE name = 'delivery_ratio'")[0][0]


def winner(answer):
    return next(family for family in answer["families"] if family["family"] == answer["best"])


# ---- choose ----

# A run has 45 deliveries.  Without a loss, 99.99 % needs ln 0.025 / ln 0.9999 = 36,887 of them, or 820 runs.
# Unicast sends the fewest messages, and has no random overlay that could fall apart.
file = case("choose-unproven-goal")
question = "choose", file, "--minimize", "messages"
answer = ask(*question)
best = winner(answer)
equal((best["verdict"], best["further_runs"], best["too_few_runs"]), ("meets", 400, True),
      "an unproven winner is marked")
screen = " ".join(banyan(*question).stdout.split())
check(f"{answer['best']} not proven " in screen and not set("?–") & set(screen), "in words", screen)
keys = [f"--set={key}={value}" for key, value in best["keys"].items()]
text = Path(file).read_text()
equal(misses(write("plain.ini", text.partition("[expect")[0]), *keys, "--seed", 77, "--replications", 200), 0,
      "and loses none of 9,000 other deliveries")
check("unlimited upload bandwidth" in answer["assumptions"], "unlimited bandwidth is an assumption",
      answer["assumptions"])
check("99.99 % needs at least 820 runs" in screen and "Its cost" in screen, "the text says what is known", screen)

# 99.9 % needs 3,687 deliveries, or 82 runs; their number doubles from 25.  Without jitter, the result would be exact.
lossless = text.replace("loss = 0.1 %", "upload = 1 Gbit/s\njitter = uniform(0 ms, 1 ms)")
answer = ask("choose", write("proven.ini", lossless.replace("99.99", "99.9")))
equal((winner(answer)["further_runs"], winner(answer)["too_few_runs"], "unlimited" in str(answer["assumptions"])),
      (100, False, False), "further runs prove a goal, and limited bandwidth is no assumption")

# ---- tune ----

# The source needs 1.6 Mbit/s.  With 1.4, its queue hides most of the loss in a short stream.
file = case("tune-overflowing-winner")
text = Path(file).read_text()
COST = "--minimize", "network.upload"
equal(ask("tune", file, *COST)["best"]["point"], {"network.upload": "2 Mbit/s"},
      "tune prefers a setting without overload")

file = write("marked.ini", text.replace("2 Mbit/s", "1 Mbit/s"))
equal([(s["verdict"], s.get("overloaded")) for s in ask("tune", file, *COST)["settings"]],
      [("misses", True), ("meets", True)], "an overloaded setting is the last resort")
says(0, "best !", "and has its mark", "tune", file, *COST)

for limit, upload in (0, "2 Mbit/s"), (1, "1.4 Mbit/s"):
    file = write(f"allows-{limit}.ini", f"{text}[expect load]\nmetric = overloaded_nodes\nop = le\nvalue = {limit}\n")
    equal(ask("tune", file, *COST)["best"]["point"]["network.upload"], upload, f"with {limit} overloaded nodes allowed")

# ---- why ----

file = case("why-buffer-gets-zero")
equal(misses(file, "--replications", 1, "--set", "protocol.buffer=1000"), 0, "a large buffer recovers all")
says(0, "[protocol] buffer does its harm together with another cause. Without this limit, no delivery is missed.",
     "so it is a joint cause", "why", file, "--variant=default")

file = case("why-false-suspicion")
equal(ask("why", file).get("miss_causes", [None])[0],
      {"name": "protocol.timeout", "changed_to": "880 ms",
       "missed": misses(file, "--replications", 1, "--set", "protocol.timeout=880ms")}, "a short timeout is a cause")
says(0, "is [protocol] timeout. With timeout = 880 ms", "which the text names", "why", file, "--variant=default")

file = case("why-overlay-forming")
done = banyan("why", file, "--format", "json")
check("before the overlay has formed" in done.stderr and "miss_causes" not in json.loads(done.stdout),
      "why repeats the note of run, and blames no timer", done.stderr)
end()
