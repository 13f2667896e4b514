# SPDX-License-Identifier: GPL-3.0-or-later
"""Neither calm time, more harm nor another row improves the worst window, or meets a missed goal.

The studies have constant latencies, no loss, named failures in mid-stream, and a whole window after each."""
import json
import random

from lab import SLOW, banyan, check, end, write

NODES = 31
GOALS = {"ratio": ("delivery_ratio", "ge", "90 %"), "tail": ("latency_p99_ms", "le", "100 ms"),
         "quorum": ("quorum(80 %)", "ge", "90 %")}
OTHER_ROW = "[case own]\n[case other]\nfailure.g.kind = crash\nfailure.g.nodes = 9\nfailure.g.at = 1 s\n" \
            "failure.g.recover-after = 100 s\n"


def draw_failure(draw, kinds):
    """Returns the start in s, the length in s or None, and the other keys."""
    node = draw.randrange(1, 7)
    keys = {"crash": f"kind = crash\nnodes = {node}", "source": "kind = crash\nnodes = 0",
            "cut": f"kind = link-cut\nlinks = {(node - 1) // 2}-{node}", "mute": f"kind = mute\nnodes = {node}",
            "pause": f"kind = pause\nnodes = {node}"}
    kind = draw.choice(kinds)
    length = draw.choice([2, 5] if kind == "pause" else [None, 2, 5, 12, 40])
    return draw.randrange(2, 40) + draw.choice([0, 0.4, 0.9]), length, keys[kind]


def outcome(design, failures, seconds=None, other_row=""):
    """Returns the worst ratio of the first row, and the goals that it misses."""
    protocol, interval = design
    text = f"[scenario]\nreplications = 1\n[network]\nlatency = 9 ms\n[overlay]\nkind = kary-tree\narity = 2\n" \
           f"nodes = {NODES}\n[protocol]\nkind = {protocol}\n[workload w]\nkind = publish\ninterval = {interval} ms\n"
    if seconds:
        text += f"duration = {seconds} s\n"
    for number, (start, length, keys) in enumerate(failures):
        text += f"[failure f{number}]\n{keys}\nat = {round(1000 * start)} ms\n"
        text += f"recover-after = {length} s\n" if length else ""
    for name, (metric, op, value) in GOALS.items():
        text += f"[expect {name}]\nmetric = {metric}\nop = {op}\nvalue = {value}\n"
        text += "where = case=own\n" if other_row else ""

    done = banyan("run", write("s.ini", text + other_row), "-o", "out", "--fresh", "-j", 1, "--format", "json")
    found = json.loads(done.stdout)
    return found["variants"][0]["metrics"]["delivery_ratio_worst"]["mean"], \
        {goal["name"] for goal in found["expectations"] if not goal["holds"]}


def broken_laws(draw):
    design = draw.choice(["tree", "flood"]), draw.choice([250, 500, 1000])
    failure = start, length, keys = draw_failure(draw, ("crash", "source", "cut", "mute", "pause"))
    ratio, missed = outcome(design, [failure])

    for law, changed in (("a later failure", outcome(design, [(start + 60, length, keys)])),
                         ("a longer stream", outcome(design, [failure], seconds=200)),
                         ("another row", outcome(design, [failure], other_row=OTHER_ROW))):
        if abs(changed[0] - ratio) > 1e-9 or not missed <= changed[1]:
            yield f"{law} turns {ratio}, {missed} into {changed}: {design} {failure}"

    for law, failures in (("a longer outage", [(start, length and 3 * length, keys)]),
                          ("a further failure", [failure, draw_failure(draw, ("source", "cut", "mute"))]),
                          ("an early cut of a leaf", [(1, 1, f"kind = link-cut\nlinks = 14-{NODES - 1}"), failure])):
        if outcome(design, failures)[0] > ratio + 1e-9:
            yield f"{law} raises {ratio}: {design} {failures}"


for seed in range(200 if SLOW else 3):
    broken = list(broken_laws(random.Random(seed)))
    check(not broken, f"study {seed} keeps the laws", "\n".join(broken))
end()
