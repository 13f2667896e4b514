# SPDX-License-Identifier: GPL-3.0-or-later
"""`run`, `tune` and `choose` claim no delivery ratio that one unseen failure could turn."""
import math
from pathlib import Path

from lab import HERE, NETWORK, ask, banyan, check, end, equal, says, write

EVENTS = -math.log(0.025)  # the upper limit for a Poisson count of 0
GOAL = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99.9 %\n"

# The crash of a leaf costs no delivery.  The 3 children of the root have 12 nodes behind them, and their children 3.
TREE = (f"{NETWORK}[overlay]\nkind = kary-tree\narity = 3\nnodes = 40\n[protocol]\nkind = tree\n"
        "[workload w]\nkind = publish\npublications = 20\n")
RARE = "[failure c]\nkind = crash\nprobability = 0.00001 %\n"


def case(name: str) -> str:
    return write(f"{name}.ini", Path(HERE, "cases", f"{name}.ini").read_text())


def lower_end(scenario: str) -> float:
    answer = ask("run", write("s.ini", scenario), "--fresh", "--replications", 10)
    return float(answer["variants"][0]["metrics"]["delivery_ratio"]["ci95"][0])


def intervals_of_run() -> None:
    mesh = TREE.replace("kary-tree\narity = 3", "complete").replace("kind = tree", "kind = flood")
    mesh = mesh.replace("50 ms", "uniform(40 ms, 60 ms)")       # without any chance, the ratio would be exact
    for what, scenario, cost in (
            ("without failures, an event costs one delivery", mesh, 1 / (39 * 20)),
            ("also if the failure hits nothing", mesh + RARE.replace("0.00001", "0"), 1 / (39 * 20)),
            ("with failures, it costs one receiver", mesh + RARE, 1 / 39),
            ("and in a tree, the nodes behind a relay", TREE + RARE, (1 + 63 / 12) / 39)):
        got = lower_end(scenario)
        check(math.isclose(1 - got, EVENTS * cost / 10, rel_tol=1e-4), what, got)

    file = write("goal.ini", mesh + "[failure c]\nkind = crash\nnodes = 1\n" + GOAL)
    says(0, f"not proven: 10 runs support 99.02 %, not 99.9 %; use --replications {math.ceil(EVENTS / 0.038)}",
         "a doubt about an [expect] is a note, also with --strict", "run", file, "--strict",
         "--format", "csv", "--metric", "delivery_ratio", "--set", "scenario.first-replication=0")


def correlated_misses() -> None:
    file = case("tune-correlated-misses")
    answers = [ask("tune", file, "--seed", seed, "--fresh") for seed in range(1, 11)]
    proven = [s["point"]["overlay.degree"] for answer in answers for s in answer["settings"] if s["verdict"] == "meets"]
    check(not proven and not any(answer["proven"] for answer in answers),
          "with ten seeds, no degree is proven in 1,000 runs of 29 receivers", proven)

    best = next(s for s in answers[-1]["settings"] if s["point"] == answers[-1]["best"]["point"])
    searching = best["runs"] - best["confirming_runs"]
    check(best["verdict"] == "not_proven" and best["runs_needed"] >= EVENTS / 29 / 1e-4 and searching <= 30,
          "the search stops early, and says how many runs a proof needs", best)
    says(0, "Not proven: 1,000 runs support", "the text says what they support", "tune", file, "--seed", 10)

    answer = ask("tune", write("easier.ini", Path(file).read_text().replace("value = 99.99 %", "value = 99 %")))
    check(answer["proven"] and answer["best"]["point"]["overlay.degree"] in (4, 5), "99 % can be proven", answer)


def equal_runs() -> None:
    answer = ask("tune", case("tune-equal-runs"))
    equal((answer["best"]["point"], answer["proven"]), ({"protocol.fanout": 7}, True),
          "three equal runs do not eliminate a setting")


def settling() -> None:
    file = case("choose-after-settling")
    small = "--set=overlay.nodes=10", "--set=workload.w.publications=4"
    for settle, noted in ("60 s", False), ("0 s", True):
        done = banyan("choose", file, "--fresh", f"--set=scenario.settle={settle}", *small)
        equal((done.returncode, "still forming" in done.stderr), (0, noted), f"choose knows that settle is {settle}")


intervals_of_run()
correlated_misses()
equal_runs()
settling()
end()
