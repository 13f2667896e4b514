# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the conclusions of `banyan choose` on generated questions.  It takes minutes, and is not in the test suite.

    PYTHONPATH=tests python3 tests/analysis/choose_generated.py
"""
import itertools
import json
import random
import re
from pathlib import Path

from lab import banyan, check, end, write

QUESTIONS = 20


def question(seed, scarce):
    """Returns a stream, bursts, a short stream or a group.  With `scarce`, one kind of link is near its limit."""
    pick = random.Random(seed).choice
    size, interval = pick([500, 2000, 6000]), pick([50, 100, 200])
    rate = 8 * size / interval
    workload = [f"interval = {interval} ms\npublications = {4000 // interval}\n",
                f"interval = 1 ms\nburst = 6\nburst-every = {6 * interval} ms\npublications = {pick([12, 18, 30])}\n",
                f"rate = {rate} kbit/s\npublications = 8\n",
                f"interval = {interval} ms\npublications = {3000 // interval}\ngroup = g\n"
                f"[group g]\nmembers = 0..{pick([9, 14, 19])}\n"][seed % 4]

    if scarce:
        link = pick(["upload", "download", "sites = 3\nsite-upload", "sites = 3\nsite-download"])
        network = f"{link} = {rate * pick([0.3, 0.6, 0.85, 0.95]):.1f} kbit/s\n"
        if seed % 5 == 0:
            workload = "interval = 0 s\npublications = 20\n"
    else:
        network = f"upload = {rate * pick([3, 6, 12, 25])} kbit/s\n" + pick(["", f"download = {3 * rate} kbit/s\n"])
        if seed % 4 == 0 or pick([True, False]):
            network += f"[failure one]\nkind = crash\ncount = 1\nat = {pick([5.1, 5.5, 7])} s\nspare = source\n"

    metric = "delivery_ratio_stayed" if "failure" in network else "delivery_ratio"
    return (f"[scenario]\ndeadline = {pick([1, 2])} s\ndrain = 2 s\n[overlay]\nnodes = 30\n"
            f"[network]\nlatency = uniform(5 ms, 50 ms)\n{network}"
            f"[workload w]\nkind = publish\nstart = 5 s\nsize = {size} B\n{workload}"
            f"[expect goal]\nmetric = {metric}\nop = ge\nvalue = {pick([98, 99, 99.9])} %\n")


def choose(scenario, *words):
    return json.loads(banyan("choose", write("q.ini", scenario), "-o", "q", "--fresh", "--format=json", *words).stdout)


def holds(*words):
    return banyan("run", "winner.ini", "--fresh", "--seed", 4711, *words).returncode == 0


def winners():
    for seed in itertools.count():
        best = choose(question(seed, scarce=False))["best"]
        if not best:
            print(f"# question {seed}: no winner")
            continue

        winner = "[variant ".join(Path("q/chosen.ini").read_text().split("[variant ")[:2])
        write("winner.ini", winner)
        longer = 10 * int(re.search(r"publications = (\d+)", winner)[1])
        held = holds("--replications=400"), holds("--replications=20", f"--set=workload.w.publications={longer}")
        print(f"# question {seed}: {best}; in 400 runs, and ten times as long: {held}", flush=True)
        yield all(held)


def limits():
    for seed in itertools.count():
        scenario = question(seed, scarce=True)
        if not choose(scenario)["runs"]:
            best = choose(scenario, "--force")["best"]
            print(f"# question {seed} is beyond the limit; winner with --force: {best}", flush=True)
            yield best is None


held_count = sum(itertools.islice(winners(), QUESTIONS))
check(held_count >= QUESTIONS - 1, f"{held_count} of {QUESTIONS} winners hold")
proved_count = sum(itertools.islice(limits(), QUESTIONS))
check(proved_count == QUESTIONS, f"{proved_count} of {QUESTIONS} limits hold")
end()
