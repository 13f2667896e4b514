# SPDX-License-Identifier: GPL-3.0-or-later
"""A key that changes nothing in some or all rows gets a note, and `attack` takes the keys of `crash`."""
from __future__ import annotations

from typing import Any

from lab import check, end, equal, run, says, text, write

START = "[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\npublications = 2\n"
GOSSIP = START + "[overlay]\nkind = complete\nnodes = 20\n[protocol]\nkind = gossip\nfanout = 1\ninterval = 1 s\n"
FLOOD = START + "[overlay]\nkind = ring\nnodes = 20\n[protocol]\nkind = flood\n"
TREE = START + "[overlay]\nkind = chain\nnodes = 20\n[protocol]\nkind = tree\nrepair = grandparent\n"


def notes(scenario: str, *sets: str) -> str:
    return " ".join(text("check", write("s.ini", scenario), "--strict", *(f"--set={key}" for key in sets)).split())


def noted(scenario: str, part: str, what: str, *sets: str) -> None:
    said = notes(scenario, *sets)
    check(part in said, what, said)


def metrics(scenario: str, *sets: str) -> Any:
    return run(write("s.ini", scenario), "-j", 1, *(f"--set={key}" for key in sets))(
        "SELECT run, name, value FROM metric WHERE name IN ('delivery_ratio', 'latency_mean_ms', 'messages') "
        "ORDER BY 1, 2")


# ---- a switch for groups, in a scenario without any ----

ALL_METRICS = "SELECT run, name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2"
plain_tree = write("tree.ini", TREE.replace("repair = grandparent\n", ""))
says(0, "no effect", "prune without groups gets a warning", "check", plain_tree, "--set=protocol.prune=yes")
equal(run(plain_tree, "--set=protocol.prune=yes")(ALL_METRICS), run(plain_tree)(ALL_METRICS), "which is true")

# ---- a swept value switches a key off ----
MODES = "[sweep]\nprotocol.mode = push, push-pull\n"
noted(GOSSIP + MODES + "network.loss = 0 %, 1 %\n",
      "[protocol] interval: in the rows with protocol.mode = push, this key has no effect; it applies only if",
      "the note names the value")
equal(metrics(GOSSIP + MODES)[:3], metrics(GOSSIP + MODES, "protocol.interval=3 s")[:3], "and is true")
check("no effect" not in notes(GOSSIP + MODES, "protocol.infect=forever"), "no note if all rows use the key")
noted(GOSSIP + MODES + "protocol.infect = die, forever\n", "in 1 row (the first has mode = push, infect = die)",
      "a combination of values")
noted(GOSSIP + MODES + "[variant a]\n[variant b]\nprotocol.infect = forever\n", "in the rows of 'a' with protocol.mode",
      "one of two variants")
noted(FLOOD + "[failure f]\nkind = crash\ncount = 1\n[sweep]\nfailure.f.at = 1 s, 1 h\n",
      "in the rows with failure.f.at = 1 h, the failure has no effect", "a failure after the end")

# ---- keys without an effect ----
CHURN = "[failure c]\nkind = churn\nsession = exponential(5 s)\ndowntime = exponential(1 s)\n"
for scenario, key, remedy in [(TREE + CHURN, "protocol.suspect-busy=no", "network.upload=1 Mbit/s"),
                              (FLOOD + CHURN, "scenario.settle=10 s", "overlay.kind=cyclon")]:
    noted(scenario, "has no effect; it applies only if", key, key)
    equal(metrics(scenario, key), metrics(scenario), "the note is true")
    check("has no effect" not in notes(scenario, key, remedy), f"no note with {remedy}")

# ---- a large publication: 10^8 bytes need 8 s at 100 Mbit/s ----
LARGE = ("workload.w.size=100 MB", "network.upload=100 Mbit/s")
noted(FLOOD, "one copy takes 8 s; to split it, set 'packets'", "a publication in one piece", *LARGE)
for sets in [(*LARGE, "workload.w.packets=256"), (*LARGE, "workload.w.packets=1"), LARGE[:1], LARGE[1:]]:
    check("one piece" not in notes(FLOOD, *sets), f"no note with {sets}")

# ---- attack: the hub of a star is its source ----
STAR = START + "[overlay]\nkind = star\nnodes = 21\n[protocol]\nkind = flood\n[failure f]\nkind = attack\n"


def crashed(scenario: str, *sets: str) -> Any:
    return run(write("s.ini", scenario), "-j", 1, *(f"--set={key}" for key in sets))(
        "SELECT round(21 * (1 - value)) FROM metric WHERE name = 'available_mean' AND run <= 2 ORDER BY run")


says(2, "'fraction'", "budget gets a hint", "check", write("s.ini", STAR + "budget = 20 %\n"))
BOTH = STAR.replace("kind = attack", "kind = crash\nfraction = 20 %") + "[sweep]\nfailure.f.kind = crash, attack\n"
equal(crashed(BOTH), [(4,), (4,)], "one fraction for both kinds")
for spare, ratio in ("", 1), ("spare = none\n", 0):
    rows = metrics(STAR + "fraction = 20 %\n" + spare)
    equal(rows[0][2] if rows[0][1] == "delivery_ratio" else None, ratio,
          f"the source with {spare.strip() or 'the defaults'}")
equal(crashed(STAR + "count = 21\n"), [(21,), (21,)], "a count that needs the source wins")
INHERITED = BOTH.partition("[sweep]")[0] + "spare = source\n[variant a]\nfailure.f.kind = attack\n"
equal(crashed(f"{INHERITED}failure.f.count = 10\n"), [(10,), (10,)], "count wins over an inherited fraction")
says(0, "has no effect, because 'count' wins", "and over a written one", "check",
     write("s.ini", STAR + "count = 10\nfraction = 5 %\n"))

# ---- hints ----
CRASH = FLOOD + "[failure f]\nkind = crash\n"
says(2, "use kind = attack", "hubs", "check", write("s.ini", CRASH + "target = hubs\n"))
says(2, "add 'zip = yes'", "a variable", "check", write("s.ini", CRASH + "count = $k\n"))
said = " ".join(text("run", write("s.ini", FLOOD), "-j", 1, "--fresh", "--set=network.latency=25ms").split())
check("latency 25 ms" in said, "the set-up has the usual spelling", said)
end()
