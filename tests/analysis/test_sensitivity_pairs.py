# SPDX-License-Identifier: GPL-3.0-or-later
"""`sensitivity` compares runs in pairs: neither scatter, a small gap nor a missing value hides an effect."""
from pathlib import Path

from lab import HERE, ask, check, end, equal, run, text, write

SCATTER = Path(f"{HERE}/cases/wide-scatter.ini").read_text()
CLOSE = Path(f"{HERE}/cases/close-variants.ini").read_text()


def effects(scenario, *words):
    answer = ask("sensitivity", write("s.ini", scenario), "--metric", "latency_mean_ms", "--fresh", "-j", 1, *words)
    return {found["key"]: found for found in answer["keys"]}


def speedups(scenario, *words):
    return {key: round(found["before"] / found["after"], 6) for key, found in effects(scenario, *words).items()
            if key.startswith("protocol.over") and found["after"]}


def reversals(scenario):
    return {key: round(found["after"], 6) for key, found in effects(scenario).items() if found["order"] == "reversed"}


THIRDS = {"protocol.over": 3, "protocol.over-start": 3}
equal(speedups(SCATTER), THIRDS, "an effect that every pair shows is found in any scatter")
equal(reversals(CLOSE), {"network.processing": 116, "network.access": 106}, "small changes reverse the order")
equal(reversals(CLOSE.replace("100 ms", "1000 ms")), {"network.processing": 1016, "network.access": 1006},
      "also if the variants differ by 0.4 %")

crashing = (SCATTER.replace("lognormal(50 ms, 1.5)", "50 ms").replace("chain\nnodes = 2", "complete\nnodes = 3") +
            "[failure f]\nkind = crash\ncount = 1\nspare = none\n")
(first,), = run(write("s.ini", crashing))("SELECT min(replication) FROM event JOIN run ON run.id = event.run "
                                          "WHERE kind = 'down' AND node = 0")
equal(speedups(crashing, f"--set=scenario.first-replication={first}"), THIRDS,
      "runs whose source is down are left out, even the first")

# Three hops take 300 ms.  With twice the latency, only the first one ends in time, after 200 ms.
CHAIN = ("[scenario]\nduration = 350 ms\n[network]\nlatency = 100 ms\n[overlay]\nkind = chain\nnodes = 4\n"
         "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n")
RIVALS = "[variant chain]\n[variant star]\noverlay.kind = star\nnetwork.latency = 160 ms\n"
answer = ask("sensitivity", write("s.ini", CHAIN + RIVALS), "--metric", "latency_max_ms", "--fresh", "-j", 1)
equal([found["key"] for found in answer["keys"] if found["order"] == "reversed" and found["change"] == "doubled"], [],
      "more than 200 ms is not faster than the 320 ms of the star")

short = CHAIN.replace("350", "250")
answer = ask("sensitivity", write("s.ini", short), "--metric", "latency_max_ms", "--fresh", "-j", 1)
equal([(row["value"], row.get("value_is_bound")) for row in answer["variants"]], [(200, True)], "a bound is marked")

screen = text("sensitivity", write("s.ini", CHAIN), "--metric", "delivery_ratio", "--fresh", "-j", 1)
check("Pending deliveries count as missed" in " ".join(screen.split()), "a cut-off delivery ratio is explained", screen)
end()
