# SPDX-License-Identifier: GPL-3.0-or-later
"""`tune` states a doubt only for the goals and settings that it concerns."""
from by_hand import scenario
from lab import ask, check, end, equal, text

FEW = "[scenario] replications-max = 6; "
RATIO = "[expect goal] metric = delivery_ratio; op = ge; "


def screen(keys):
    return " ".join(text("tune", scenario(FEW + keys), "--fresh", "-j1").split())


said = screen("[network] jitter = uniform(0 ms, 1 ms); [expect goal] metric = latency_mean_ms; op = le; value = 100")
check("new random seeds" in said and "allows no miss" not in said, "runs can prove a limit on a mean", said)

# The run ends 15 ms after the last publication.  Two faster links give node 2 two more, of 20 deliveries in all.
said = screen("[scenario] drain = 15 ms; [workload w] interval = 1 ms; [variant slow] [variant fast] "
              f"network.latency = 9 ms; {RATIO} value = 5 %; of = fast; against = slow")
check(" not proven 10.0 " in said, "the difference of two lower bounds is no lower bound", said)
check(" exact " not in said, "nor is it exact", said)

file = scenario(FEW + "[overlay] nodes = 9; [failure f] kind = crash; probability = 1 %; [variant chain] "
                f"[variant ring] overlay.kind = ring; [variant all] overlay.kind = complete; {RATIO} value = 99 %")
settings = ask("tune", file, "--fresh", "-j1")["settings"]
equal([(setting["verdict"], "too_few_crashes" in setting) for setting in settings],
      [("not_proven", True), ("not_proven", True), ("open", False)], "a setting that is left open lacks no crashes")
end()
