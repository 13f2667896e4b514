# SPDX-License-Identifier: GPL-3.0-or-later
"""On generated scenarios, `why` and the report's reasons are the same with all shortcuts as on the plain path.

WHY_PLAIN="SEED COUNT [FIRST]" chooses other scenarios."""
import difflib
import os
import random
import re
import shutil
from pathlib import Path

from lab import SLOW, banyan, check, end, text, write

SEED, COUNT, *FIRST = map(int, os.environ.get("WHY_PLAIN", "1 100" if SLOW else "1 3").split())

MESH = "kind = random-regular\ndegree = 4"
TREE = "kind = kary-tree\narity = 3"
SYSTEMS = [
    (TREE, "kind = tree"),
    (TREE, "kind = tree\nrepair = grandparent\nrecover = yes"),
    (TREE, "kind = tree-mesh"),
    (MESH, "kind = flood"),
    (MESH, "kind = flood\nover = connection"),
    (MESH, "kind = gossip\nfanout = 2"),
    (MESH, "kind = mesh-pull"),
    (TREE, "kind = tree\nover = stream"),
    (MESH, "kind = managed-flood\nbatch = 100 ms"),
    ("kind = random-regular\ndegree = 8", "kind = gossipsub"),
    ("kind = hyparview", "kind = plumtree"),
    ("kind = cyclon", "kind = gossip\nmode = push-pull\nfanout = 2"),
    ("kind = pastry", "kind = scribe"),
    ("kind = pastry", "kind = splitstream"),
    ("kind = kademlia", "kind = bucket-broadcast"),
    ("kind = complete", "kind = turbine"),
]

# With so many links, the engine handles events node by node.
DENSE = "kind = random-regular\ndegree = 84\nnodes = 100", "kind = gossipsub"


def failure(draw, name):
    at = draw.choice([0.2, 0.55, 1, 1.5])
    period = f"at = {at} s\nuntil = {at + draw.choice([0.3, 1, 4])} s"
    keys = draw.choice([
        f"crash\nat = {at} s\nfraction = 20 %",
        f"crash\nat = {at} s\nfraction = 30 %\nrecover-after = 1 s",
        "churn\nsession = exponential(10 s)\ndowntime = exponential(2 s)",
        f"partition\ngroups = 2\n{period}",
        f"partition\nfraction = 30 %\n{period}",
        f"link-cut\nfraction = 30 %\n{period}",
        f"loss\nloss = 40 %\n{period}",
        f"pause\nfraction = 20 %\n{period}",
    ])
    return f"[failure {name}]\nkind = {keys}\n"


def some(draw, *lines):
    """Returns each line with its probability."""
    return "".join(f"{line}\n" for probability, line in lines if draw.random() < probability)


def scenario(draw, is_dense):
    overlay, protocol = draw.choice(SYSTEMS)
    overlay += f"\nnodes = {draw.randrange(12, 33)}"
    if is_dense:
        overlay, protocol = DENSE

    settings = some(draw, (0.3, "deadline = 400 ms"), (0.4, f"drain = {draw.choice([50, 300, 2000])} ms"))
    network = some(draw, (0.8, f"upload = {draw.choice([0.3, 2, 20])} Mbit/s"), (0.15, "jitter = uniform(0 ms, 20 ms)"),
                   (0.7, f"loss = {draw.choice([1, 5, 20])} %"), (0.1, "download = 5 Mbit/s"), (0.1, "queue = 30 kB"))
    latency = draw.choice(["uniform(10 ms, 100 ms)", "uniform(10 ms, 100 ms)", "20 ms"])
    failures = "".join(failure(draw, name) for name in "fg"[:draw.choice([0, 1, 1, 2])])
    if is_dense:
        failures = f"[failure f]\nkind = {draw.choice(['partition', 'link-cut'])}\nfraction = 40 %\nat = 0.2 s\n"

    return (f"[scenario]\nseed = {draw.randrange(10 ** 6)}\nreplications = {1 if is_dense else 2}\n"
            f"settle = 5 s\n{settings}[network]\nlatency = {latency}\n{network}[overlay]\n{overlay}\n"
            f"[protocol]\n{protocol}\n[workload w]\nkind = publish\nsize = {draw.choice([1, 5])} kB\n"
            f"publications = {4 if is_dense else 12}\ninterval = 150 ms\n{failures}")


def answers(questions, is_plain):
    """Returns the output and the figure of each question, and the reasons of the report."""
    os.environ["BANYAN_PLAIN"] = str(int(is_plain))
    found = []
    for words in questions:
        shutil.rmtree("figure", ignore_errors=True)
        done = banyan("why", *words, "-j", 1, "-o", "figure")
        figures = "".join(path.read_text() for path in Path("figure").glob("*.svg"))
        found.append(f"status {done.returncode}\n{done.stdout}{done.stderr}{figures}".replace(',"', ',\n"'))

    text("report", "r")
    reasons = re.findall(r'"why":\{.*?"reasons":\[.*?\]\}|For example, in run [^<]*', Path("r/report.html").read_text())
    del os.environ["BANYAN_PLAIN"]
    return [*found, "\n".join(reasons).replace(',"', ',\n"')]


def difference(plain, fast):
    return "\n".join(list(difflib.unified_diff(plain.splitlines(), fast.splitlines(), n=1))[:30])


explained = with_reasons = 0
for number in range(FIRST[0] if FIRST else 0, COUNT):
    dice = random.Random(f"{SEED}/{number}")
    source = scenario(dice, is_dense=number % 10 == 2)
    text("run", write("s.ini", source), "-j", 1, "-o", "r", "--fresh", "--format", "none")

    asked = [("r",), dice.choice([("s.ini",), ("r", "--format", "json"), ("r", "--variant", "default"),
                                  ("r", "--node", dice.randrange(12))])]
    expected, got = answers(asked, True), answers(asked, False)
    for what, one, other in zip([*asked, "the report"], expected, got):
        check(one == other, f"scenario {number}: {what}", f"{source}\n{difference(one, other)}")

    explained += expected[0].startswith("status 0") and expected[1].startswith("status 0")
    with_reasons += "reasons" in expected[-1]

check(2 * explained > COUNT - sum(FIRST), "most scenarios have an answer", explained)
check(with_reasons > 0, "some reports have reasons", with_reasons)
end()
