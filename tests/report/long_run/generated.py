# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates studies and searches in which the damage is rare or uneven."""
import random

TREE = "overlay.kind = kary-tree; overlay.arity = {arity}; protocol.kind = tree"
MESH = "overlay.kind = random-regular; overlay.degree = {degree}; "
DESIGNS = {
    "tree": TREE,
    "repaired": TREE + "; protocol.repair = grandparent",
    "recovering": TREE + "; protocol.repair = grandparent; protocol.recover = yes",
    "flood": MESH + "protocol.kind = flood",
    "bysite": MESH + "overlay.by-site = yes; protocol.kind = flood",
    "plumtree": MESH + "protocol.kind = plumtree",
    "gossip": "overlay.kind = complete; protocol.kind = gossip; protocol.fanout = {fanout}",
}
FAILURES = (
    "kind = crash; count = {few}; at = {at} s",
    "kind = crash; count = 1; domains = {domains}; at = {at} s",
    "kind = crash; probability = {percent} %; at = {at} s",
    "kind = pause; count = {few}; at = {at} s; until = 5 s",
    "kind = link-cut; probability = {percent} %; at = {at} s",
    "kind = churn; session = exponential({session} s); downtime = exponential(2 s)",
    "kind = slow; count = {few}; factor = 5",
    "kind = crash; count = 1; domains = {domains}; [failure wan]; kind = link-cut; links = 0..19-20..39",
)
SWEEPS = (
    ("messages", "kind = random-regular; [protocol]; kind = flood; [sweep]; overlay.degree = 3, 4, 6"),
    ("messages", "kind = complete; [protocol]; kind = gossip; [sweep]; protocol.fanout = 4, 5, 7"),
    ("overlay.arity", "kind = kary-tree; [protocol]; kind = tree; [sweep]; overlay.arity = 2, 4, 8, 59"),
    ("site_bytes",
     "kind = random-regular; by-site = yes; [protocol]; kind = flood; [sweep]; overlay.degree = 4, 6, 10"),
)


def common(number, publications):
    """Returns the sections that end with [overlay].  The numbers go through the kinds of failure in turn."""
    pick = random.Random(number).choice
    failure = FAILURES[number % len(FAILURES)].format(few=pick([1, 2, 4]), at=pick([0, 2.2]), domains=pick([6, 15]),
                                                      percent=pick([0.5, 3]), session=pick([60, 600]))
    return ("[scenario]; replications = 10; [network]; latency = uniform(10 ms, 60 ms); sites = 3; "
            f"loss = {pick([0, 0, 0.2])} %; [workload news]; kind = publish; publications = {publications}; "
            f"interval = 500 ms; start = 2 s; [failure f]; {failure}; [overlay]; nodes = 60; ")


def lines(text):
    return text.replace("; ", "\n") + "\n"


def study(number):
    draw = random.Random(f"study {number}")
    variants = []
    for name in draw.sample(sorted(DESIGNS), 3):
        sizes = {"arity": draw.choice([2, 3, 8]), "degree": draw.choice([3, 4, 6]), "fanout": draw.choice([4, 6])}
        variants.append(f"[variant {name}]; " + DESIGNS[name].format(**sizes))
    return lines(common(number, 6) + "; ".join(variants))


def goal(draw):
    return f"[expect goal]; metric = delivery_ratio; op = ge; value = {draw.choice([97, 99, 99.5])} %"


def search(number):
    """Returns a scenario for `tune`, whose first line names its cost."""
    cost, sweep = SWEEPS[(number + number // len(SWEEPS)) % len(SWEEPS)]
    return lines(f"# minimize: {cost}; {common(number, 2)}{sweep}; {goal(random.Random(f'search {number}'))}")


def question(number):
    """Returns a scenario for `choose`."""
    return lines(common(number, 2) + goal(random.Random(f"question {number}")))
