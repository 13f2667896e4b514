# SPDX-License-Identifier: GPL-3.0-or-later
"""The cause of a miss does not depend on what follows it, and causes of equal weight are all named."""
from by_hand import scenario
from lab import ask, end, equal

TREE = ("[overlay] kind = kary-tree; arity = 2; nodes = 7; [protocol] kind = tree; repair = grandparent; "
        "[workload w] interval = 1 s; ")


def causes(keys: str) -> dict[str, int]:
    missed = ask("why", scenario(keys), "-j", 1)["mechanisms"][0]["runs"][0]["missed"]
    return {cause: count for cause, count in missed.items() if count}


for at, short in ("4.5 s", 7), ("0 s", 2):
    crash = f"; [failure f] kind = crash; nodes = 1; at = {at}"
    equal(causes(f"{TREE}publications = {short}{crash}"), {"repairing": 4}, f"{at}: two orphans miss the last two")
    equal(set(causes(f"{TREE}publications = 20{crash}")), {"repairing"}, "a longer stream has the same cause")

# The timers add up to 5.5 s, so the repair is overdue 22 s after the cut.
equal(causes(TREE + "publications = 40; [overlay] nodes = 2; [failure f] kind = link-cut; links = 0-1; at = 4.5 s"),
      {"repairing": 22, "no_path": 13}, "a repair that cannot succeed is not awaited for ever")

# The source 3 reaches only its parent 1 and its sibling 4 once the root is down.  The leaf 6 is unrelated.
ROOTLESS = (TREE + "[protocol] new-root = no; [failure f] kind = crash; nodes = 0; at = 4.5 s; "
            "[group g] members = 1..5; ")
LEAF = "; [failure leaf] kind = churn; nodes = 6; session = 10 s; downtime = 5 s"
for what, stream, wanted in (("a stream", "publications = 60", {"repairing": 2 * 22, "no_path": 2 * 33}),
                             ("sparse publications", "publications = 3; interval = 50 s", {"no_path": 2 * 2})):
    keys = f"{ROOTLESS}[workload w] source = 3; group = g; {stream}"
    equal([causes(keys), causes(keys + LEAF)], [wanted] * 2, f"{what}: an unrelated failure changes no cause")
equal(causes(TREE + "publications = 2; interval = 50 s; [failure f] kind = crash; nodes = 1; at = 49 s"),
      {"repairing": 2}, "a recent crash is being repaired, however old the last delivery is")

SCRIBE = ("[scenario] settle = 0 s; [overlay] kind = pastry; nodes = 20; [protocol] kind = scribe; [group g] "
          "members = all; session = exponential(100 h); downtime = 1 s; [workload w] group = g; start = ")
equal(set(causes(SCRIBE + "0 s")), {"joining"}, "the first members have to join too")
equal(causes(SCRIBE + "1 s"), {}, "a second later, they have")
lost = causes(SCRIBE + "5 s; [network] loss = 100 %; [scenario] drain = 1 s")
equal((sum(lost.values()), lost.get("joining")), (19 * 10, None), "their lost joins are not awaited for ever")

# Alone, the loss makes 19 % of the deliveries late, and the churn 17 %.
BOTH = (TREE + "interval = 500 ms; publications = 60; [overlay] arity = 3; nodes = 60; [protocol] recover = yes; "
        "[network] latency = uniform(10 ms, 100 ms); loss = 10 %; [failure f] kind = churn; "
        "session = exponential(30 s); downtime = exponential(10 s); [scenario] deadline = 1 s; seed = ")
for seed in "123":
    named = {cause["name"] for cause in ask("why", scenario(BOTH + seed), "-j", 1)["late"]["causes"]}
    equal({"failure.f", "network.loss"} - named, set(), f"seed {seed}: loss and churn are both named")
end()
