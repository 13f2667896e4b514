# SPDX-License-Identifier: GPL-3.0-or-later
"""For the cases that a teacher tries first: small scenarios, their results, and a breadth-first search as the oracle.

Links take 10 ms, and node 0 publishes at 0 s, 1 s and so on.  Each command runs only once for a scenario."""
import csv
import functools
import itertools
import json
import pathlib
import re
import statistics
import subprocess
import tempfile

from lab import BANYAN, check

HEADLINE, END, NEVER = "delivery_ratio_failure", "delivery_ratio_end", float("inf")
SHAPES = {
    "tree": "overlay.kind = kary-tree; overlay.arity = 2; protocol.kind = tree",
    "chain": "overlay.kind = chain; protocol.kind = tree",
    "star": "overlay.kind = star; protocol.kind = tree",
    "ring": "overlay.kind = ring; protocol.kind = flood",
    "complete": "overlay.kind = complete; protocol.kind = flood",
    "repaired": "overlay.kind = kary-tree; overlay.arity = 2; protocol.kind = tree; protocol.repair = grandparent",
    "two-trees": "overlay.kind = multi-tree; overlay.trees = 2; overlay.arity = 2; protocol.kind = tree",
    "cube": "overlay.kind = hypercube; overlay.dimension = 2; protocol.kind = tree",
    "mesh": "overlay.kind = random-regular; overlay.degree = 4; protocol.kind = flood",
    "same-mesh": "overlay.kind = random-regular; overlay.degree = 4; protocol.kind = flood",
    "gossip": "overlay.kind = complete; protocol.kind = gossip; protocol.fanout = 8",
}


# ---- running the program ----

PLAIN = "settle = 0 s; drain = 10 s; ties = by-number; cost-window = run"


def scenario(shapes="tree", nodes=15, count=20, fail=(), runs=3, plain=False, top="", net="latency = 10 ms", load="",
             more=""):
    parts = ["[scenario]", PLAIN if plain else "", f"replications = {runs}", top, "[network]",
             net, f"[overlay]; nodes = {nodes}; [workload w]; kind = publish; publications = {count}", load]
    risk = "; spare = none" if plain else ""
    parts += [f"[failure f{i}]; kind = {f}{risk if 'fraction' in f or f == 'crash; at = 9.5 s' else ''}"
              for i, f in enumerate([fail] if isinstance(fail, str) else fail)]
    parts += [f"[variant {shape}]; {SHAPES[shape]}" for shape in shapes.split()]
    return "; ".join(filter(None, parts + [more])).replace("; ", "\n") + "\n"


@functools.lru_cache(None)
def folder(text):
    path = pathlib.Path(tempfile.mkdtemp(dir="."))
    (path / "case.ini").write_text(text)
    return path


@functools.lru_cache(None)
def call(text, command, *options, allowed=(0,)):
    if command in ("compare", "plot", "report"):
        call(text, "run")
    jobs = ["-j", "1"] if command in ("run", "why", "worst") else []
    done = subprocess.run([BANYAN, command, "case.ini", *jobs, *options], cwd=folder(text), capture_output=True,
                          encoding="utf-8", timeout=120)
    need(done.returncode in allowed, f"{command} ends with status {done.returncode}: {done.stderr.strip()[:150]}")
    return done


def data(text, command, *options):
    return json.loads(call(text, command, *options, "--format", "json").stdout)


def metric(text, name, row=0):
    return data(text, "run")["variants"][row]["metrics"].get(name) or {}


def screen(text, command="run", allowed=(0,)):
    done = call(text, command, allowed=allowed)
    return done.stdout + done.stderr


def need(holds, problem):
    if not holds:
        raise AssertionError(problem)


def same(name, got, right):
    holds = got is right if None in (got, right) else abs(got - right) <= 1e-9
    shown = ["no value" if x is None else f"{x:.4g}" for x in (got, right)]
    need(holds, f"{name} is {shown[0]}, right: {shown[1]}")


def has(text, values):
    for name, right in values.items():
        same(name, metric(text, name).get("mean"), right)


def says(text, command="run", must=None, never=None, allowed=(0,)):
    printed = " ".join(screen(text, command, allowed).split())
    need(not must or re.search(must, printed, re.I), f"{command} prints nothing like /{must}/")
    need(not never or not re.search(never, printed, re.I), f"{command} prints /{never}/")


def case(name, test, *arguments, **keys):
    try:
        test(*arguments, **keys)
    except (AssertionError, LookupError, TypeError) as error:
        check(False, name, repr(error))
    else:
        check(True, name)


# ---- the oracle ----

def links(shape, n):
    return {"tree": [((v - 1) // 2, v) for v in range(1, n)], "star": [(0, v) for v in range(1, n)],
            "ring": [(v, (v + 1) % n) for v in range(n)], "complete": list(itertools.combinations(range(n), 2))}[shape]


def hops(edges, down=()):
    """Returns the distances of the receivers that node 0 reaches."""
    distance, queue = {0: 0}, [0]
    for v in queue:
        for w in [a + b - v for a, b in edges if v in (a, b)]:
            if w not in distance and w not in down:
                distance[w] = distance[v] + 1
                queue.append(w)
    return [distance[v] for v in queue[1:]]


INNER, ROOT = "crash; nodes = 1; at = 9.5 s", "crash; nodes = 0; at = 9.5 s"
ALL, BACK = "crash; fraction = 100 %; at = 9.5 s", "; recover-after = 5 s"
HALF = scenario(fail="crash; fraction = 50 %; at = 9.5 s; spare = none", runs=10)  # it may hit the source


def runs_of_half():
    data(HALF, "run")
    with open(folder(HALF) / "results/case/runs.csv") as file:
        rows = list(csv.DictReader(file))
    need(0 < sum(float(row["publications"]) == 20 for row in rows) < 10,
         "the case needs runs with and without a source")
    return rows


def mean_of_half():
    """8 nodes crash, and 6 receivers remain."""
    return statistics.fmean((float(row["deliveries"]) - 140) / 60 for row in runs_of_half())


def missed_of_half():
    """If the source is one of the 8, then 7 receivers remain."""
    return statistics.fmean(1 - float(row["deliveries"]) / (200 if float(row["publications"]) == 20 else 210)
                            for row in runs_of_half())


def expecting(condition="op = ge; value = 99 %", **keys):
    return scenario(more=f"[expect e]; metric = {HEADLINE}; {condition}", **keys)
