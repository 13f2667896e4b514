# SPDX-License-Identifier: GPL-3.0-or-later
"""A winner that `tune` or `choose` calls proven meets its goals in 10,000 other runs.

Without "-m slow", it makes one search.  Other arguments name searches."""
import collections
import functools
import json
import re
import shutil
import sys
from pathlib import Path

import generated
from lab import HERE, SLOW, check, end, write
from long_runs import check_wrong, long_run, output, read_goals, truth_of_goal

LONG, TRIALS = (10000, 10) if SLOW else (1000, 1)
GENERATED_SEARCHES, GENERATED_QUESTIONS = 8, 3
RIGHT_WINNERS_OF_1_7 = 50  # that release 1.7.0 proves in searches/ with these seeds

totals = collections.Counter()


@functools.cache
def truth_of_winner(scenario, variant, *keys):
    long_run(write("winner.ini", scenario), LONG, "--set=record.series=no", *(f"--set={key}" for key in keys))
    truths = {truth_of_goal(goal) for goal in read_goals(scenario, variant)}
    return next(truth for truth in ("wrong", "open", "right") if truth in truths)


def tune(scenario, seed):
    """Returns whether the winner is proven, and its truth; None without a winner."""
    cost = re.search(r"^# minimize: (\S+)", scenario, re.M)[1]
    found = json.loads(output("tune", "search.ini", "trial", seed, "--minimize", cost, "--format", "json"))
    if not found["best"]:
        return None

    keys = [f"{key}={value}" for key, value in found["best"]["point"].items()]
    return found["proven"], truth_of_winner(re.sub(r"^\[sweep\][^[]*", "", scenario, flags=re.M), "default", *keys)


def choose(scenario, seed):
    found = json.loads(output("choose", "search.ini", "trial", seed, "--format", "json"))
    if not found["best"]:
        return None

    # The first variant of this file is the winner.
    chosen = re.sub(r"^(#|seed =).*\n", "", Path("trial/chosen.ini").read_text(), flags=re.M)
    winner = "[variant ".join(chosen.split("[variant ")[:2])
    family = next(family for family in found["families"] if family["family"] == found["best"])
    return not family["too_few_runs"], truth_of_winner(winner, re.search(r"^\[variant (\S+)\]", winner, re.M)[1])


def judge(name, search, scenario, is_given):
    write("search.ini", scenario)
    outcomes = collections.Counter()
    for seed in range(1, TRIALS + 1):
        shutil.rmtree("trial", ignore_errors=True)
        outcomes[search(scenario, seed)] += 1

    check_wrong({"winner": outcomes[True, "wrong"]}, TRIALS, name)
    print(f"# proven and right: {outcomes[True, 'right']}; not proven: "
          f"{sum(outcomes[False, truth] for truth in ('right', 'open', 'wrong'))}, of which {outcomes[False, 'wrong']} "
          f"miss a goal; no winner: {outcomes[None]}", flush=True)
    totals["right"] += is_given * outcomes[True, "right"]


searches = {path.stem: (tune, path.read_text(), True) for path in sorted(Path(HERE, "searches").glob("*.ini"))}
searches.update({f"generated-{n}": (tune, generated.search(n), False) for n in range(GENERATED_SEARCHES)})
searches.update({f"question-{n}": (choose, generated.question(n), False) for n in range(GENERATED_QUESTIONS)})
chosen = [name for name in searches if name in sys.argv] or (list(searches) if SLOW else ["sparse-mesh"])
for name in chosen:
    judge(name, *searches[name])

least = 0.9 * RIGHT_WINNERS_OF_1_7 if len(chosen) == len(searches) else any(searches[name][2] for name in chosen)
check(totals["right"] >= least, f"{totals['right']} proven winners of the given searches are right")
end()
