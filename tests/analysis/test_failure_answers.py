# SPDX-License-Identifier: GPL-3.0-or-later
"""What `tune`, `choose`, `worst`, `sensitivity` and `why` say about a failure."""
import json
import re
from pathlib import Path
from typing import Any

from lab import HERE, SLOW, ask, banyan, check, end, equal, near, run, text, write

BASE = ("[scenario]\nreplications = 10\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\nduration = 12 s\n"
        "[failure f]\nkind = crash\nnodes = 1\nat = 4.5 s\n[overlay]\nnodes = 13\n")
TREE = "kind = kary-tree\narity = 3\n[protocol]\nkind = tree\n"
GOAL = "[expect e]\nmetric = {}\nop = {}\nvalue = {}\n"


def search(command: str, scenario: str, *words: object) -> tuple[int, Any, str]:
    done = banyan(command, scenario, "-o", command, "--fresh", "-j", 1, "--format", "json", *words)
    return done.returncode, json.loads(done.stdout or "{}"), done.stderr


def strict() -> None:
    rare = f"{HERE}/cases/rare-crash-unproven.ini", "--seed", "8", "--set", "scenario.replications-max=60"
    status, answer, _ = search("tune", *rare)
    equal((status, answer["proven"], answer["settings"][0].get("too_few_crashes")), (0, False, True),
          "too few crashes leave an answer unproven")
    equal(search("tune", *rare, "--strict")[:2], (3, answer), "--strict makes that an error")

    safe = BASE.replace("nodes = 1\n", "nodes = 12\n") + TREE
    status, answer, _ = search("tune", write("s.ini", safe + GOAL.format("delivery_ratio", "ge", "80 %")), "--strict")
    check(status == 0 and answer["proven"] and "too_few_crashes" not in str(answer), "but not a proven answer", answer)

    varying = safe.replace("10 ms", "uniform(9 ms, 11 ms)")  # without chance, 100 % would be exact
    nines = write("s.ini", varying + GOAL.format("delivery_ratio", "ge", "99.9999 %"))
    _, answer, _ = search("tune", nines)
    check(not answer["proven"] and "too_few_crashes" not in str(answer), "nines are no lack of crashes", answer)
    status, answer, _ = search("choose", nines, "--strict")
    check(status == 3 and answer["best"], "choose has --strict too", answer)

    idle = write("s.ini", safe + "timeout = 9 s\n" + GOAL.format("delivery_ratio", "ge", "80 %"))
    equal([search(command, idle, "--strict")[0] for command in ("tune", "choose")], [2, 2], "a warning is an error")


def silenced_source() -> None:
    file = f"{HERE}/cases/silenced-source.ini"
    status, answer, _ = search("tune", file, *([] if SLOW else ["--set", "scenario.replications-max=40"]))
    check(not answer["proven"], "no setting is proven while a failure may hit the source", answer)

    for keys, loss in ("spare = none", 1 / 60), ("spare = source", 0), ("nodes = 7", 0):
        source = Path(file).read_text().replace("spare = none\n", "")
        source = source.replace("count = 1", keys if "nodes" in keys else f"count = 1\n{keys}")
        rows = run(write("s.ini", source.partition("[expect")[0]), "--replications", 2)
        equal(rows("SELECT total(source_loss) / 4 FROM risk"), [(loss,)], f"its risk with '{keys}' is {loss:.3f}")

    # A source among the 6 nodes that are cut off reaches 48 nodes fewer.
    split = Path(file).read_text().partition("[failure")[0]
    split += "[failure f]\nkind = partition\nfraction = 10 %\nspare = none\n"
    rows = run(write("s.ini", split), "--set", "overlay.degree=6", "--replications", 30)
    equal(rows("SELECT DISTINCT value, source_loss FROM risk JOIN metric USING (run) "
               "WHERE name = 'failure_f_sources_apart' ORDER BY 1"), [(0, 6 * 48 / 3600), (1, 0)],
          "a partition is such a failure until a run has shown its cost")


def interruption_as_goal() -> None:
    variants = "[variant plain]\n[variant repaired]\nprotocol.repair = grandparent\n"
    by_chance = BASE.replace("nodes = 1\n", "count = 1\n") + TREE + variants
    status, answer, _ = search("tune", write("s.ini", by_chance + GOAL.format("interruption_ms", "lt", "6000")))
    equal([(setting["variant"], setting["verdict"]) for setting in answer["settings"]],
          [("plain", "misses"), ("repaired", "meets")], "tune rejects a setting whose interruption does not always end")

    goals = GOAL.format("interruption_ms", "lt", "6000") + GOAL.format("delivery_ratio_failure", "ge", "50 %").replace(
        " e]", " f]")
    own = BASE + TREE + variants + goals
    status, answer, _ = search("choose", write("s.ini", own))
    verdicts = {family["family"]: family["verdict"] for family in answer["families"]}
    check(verdicts["plain"] != "meets" == verdicts["repaired"], "so does choose", answer)
    equal(list(answer["families"][0]["goals"]), ["e", "f"], "it adds no goal on the whole stream")


def late_failure() -> None:
    """The plain tree reaches 8 of 11 receivers with the last 8 publications, which is 94 % of all deliveries."""
    late = BASE.replace("12 s", "40 s").replace("4.5 s", "32 s") + TREE + GOAL.format("delivery_ratio", "ge", "90 %")
    file = write("s.ini", late + "[variant plain]\n[variant healing]\nprotocol.repair = root\nprotocol.recover = yes\n")
    equal([(setting["variant"], setting["verdict"]) for setting in search("tune", file)[1]["settings"]],
          [("plain", "misses"), ("healing", "meets")], "tune holds a goal in the worst window")

    families = {family["family"]: family for family in search("choose", file)[1]["families"]}
    check(families["plain"]["verdict"] != "meets" == families["healing"]["verdict"], "so does choose", families)
    near(families["plain"]["goals"]["e"], (8 * 8 / 11 + 2) / 10, "and it quotes the worst 10 s", absolute=1e-9)
    check("whole stream" in banyan("worst", "--crash", 1, file, "-j", 1).stderr, "worst says what its ratios cover")


def packets() -> None:
    _, answer, _ = search("choose", f"{HERE}/cases/deadline-needs-packets.ini")
    best, = (family for family in answer["families"] if family["family"] == answer["best"])
    check(best["keys"].get("workload.w.packets") and best["cost"] < 1.05, "choose tries packets for a deadline", best)


def remedies() -> None:
    table = ask("why", f"{HERE}/why/idle-remedies.ini", "-j", 1, "--set", "scenario.replications=3")["mechanisms"]
    equal({column["variant"]: [remedy["set"] for remedy in column["remedies"]][-1] for column in table},
          {"hops": "protocol.hop-limit=6", "lossy": "protocol.over=connection", "single": "protocol.over=connection",
           "overload": "network.upload=unlimited"}, "remedies without an effect are not printed")

    short = write("s.ini", BASE.replace("duration = 12 s", "duration = 2 s").replace("4.5 s", "0 s") + TREE)
    column, = ask("why", short, "-j", 1)["mechanisms"]
    pair = ["protocol.repair=grandparent", "protocol.recover=yes"]
    equal((column["remedies"], [remedy["sets"] for remedy in column["combined_remedies"]]), ([], [pair]),
          "a short stream needs repair and recovery")
    rows = run(short, "--set", pair[0], "--set", pair[1])
    equal(rows("SELECT min(value) FROM metric WHERE name = 'delivery_ratio'"), [(1,)], "which prevent all misses")
    screen = text("why", short).replace("\u00a0", " ")
    check(re.search(r"(?s)none.*repair = grandparent.*with.*recover = yes", screen), "the screen says so", screen)


for test in strict, silenced_source, interruption_as_goal, late_failure, remedies:
    test()
if SLOW:
    packets()
end()
