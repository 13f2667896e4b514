# SPDX-License-Identifier: GPL-3.0-or-later
"""Variants with different settings have different lines: 500 generated pairs, or 5,000 with "-m slow"."""
import itertools
import os
import random

import screen_reader
from lab import SLOW, check, end, text, write

Settings = dict[str, str]
Choices = dict[str, list[str]]

LIST = [str(node) for node in range(3, 28)]
LISTS = [", ".join(LIST[:i] + [new] + LIST[i + 1:]) for i in (1, 13, 14, 24) for new in ("1", "2")]
PATHS = ["old/links.txt", "new/links.txt", "other.txt"] + [f"{'long-' * 12}{i}/links.txt" for i in (1, 2)]

OVERLAYS: dict[str, Choices] = {
    "kary-tree": {"arity": ["2", "3"]},
    "random-regular": {"degree": ["4", "6"], "seed": ["1", "2"]},
    "barabasi-albert": {"edges": ["2", "3"]},
    "file": {"path": PATHS},
    "hyparview": {"active": ["4", "5"], "passive": ["20", "30"]},
}
PROTOCOLS: dict[str, Choices] = {
    "flood": {},
    "gossip": {"fanout": ["2", "4"], "hop-limit": ["3", "4"], "mode": ["push", "push-pull"]},
    "tree": {"repair": ["none", "grandparent", "root"], "recover": ["no", "yes"], "heartbeat": ["1 s", "1001 ms"]},
    "plumtree": {},
    "mesh-pull": {"backlog": ["1 min", "1 h"]},
}
OTHERS: Choices = {
    "protocol.over": ["datagram", "connection"],
    "network.latency": ["10 ms", "uniform(5 ms, 15 ms)"],
    "network.loss": ["1 %", "1.0001 %"],
    "network.upload": ["10 Mbit/s", "20 Mbit/s"],
    "workload.w.size": ["1 kB", "1001 B"],
    "failure.f.nodes": LISTS,
    "failure.f.at": ["0 s", "0.5 s"],
}


def choices_of(overlay: str, protocol: str) -> Choices:
    return {**{f"overlay.{key}": values for key, values in OVERLAYS[overlay].items()},
            **{f"protocol.{key}": values for key, values in PROTOCOLS[protocol].items()}, **OTHERS}


def random_settings(rng: random.Random) -> Settings:
    overlay = rng.choice(sorted(OVERLAYS))
    protocol = rng.choice([kind for kind in PROTOCOLS if (kind, overlay) != ("tree", "hyparview")])
    chosen = {key: rng.choice(values) for key, values in choices_of(overlay, protocol).items()}
    return {"overlay.kind": overlay, "protocol.kind": protocol, **chosen}


def changed(rng: random.Random, settings: Settings) -> Settings:
    """Most variants differ from another in a single value."""
    if rng.random() < 0.1:
        return random_settings(rng)
    key, values = rng.choice(sorted(choices_of(settings["overlay.kind"], settings["protocol.kind"]).items()))
    return {**settings, key: rng.choice(values)}


def lines_of(variants: list[Settings]) -> list[str]:
    scenario = ("[scenario]\nreplications = 1\ndrain = 1 s\n[overlay]\nnodes = 30\n[workload w]\nkind = publish\n"
                "publications = 1\n[failure f]\nkind = crash\n")
    for number, settings in enumerate(variants):
        scenario += f"[variant v{number}]\n" + "".join(f"{key} = {value}\n" for key, value in settings.items())

    shown = text("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1)
    return list(screen_reader.variants(shown).values())


for arity, path in enumerate(PATHS, 1):
    os.makedirs(os.path.dirname(path) or ".", exist_ok=True)
    write(path, "".join(f"{(node - 1) // arity} {node}\n" for node in range(1, 30)))

RANDOM = random.Random(1)
pairs, faults = 0, []
while pairs < (5000 if SLOW else 500):
    group = [random_settings(RANDOM)]
    size = RANDOM.choice([2, 2, 3, 4, 6])
    while len(group) < size:
        if (other := changed(RANDOM, RANDOM.choice(group))) not in group:
            group.append(other)

    lines = lines_of(group)
    pairs += len(list(itertools.combinations(group, 2)))
    if len(set(lines)) != size:
        faults.append((group, lines))

check(not faults, f"{pairs} pairs of different variants have different lines", faults[:3])

same = {"overlay.kind": "ring", "protocol.kind": "flood", "network.latency": "1 ms", "failure.f.count": "1"}
check(lines_of([same, same]) == ["no changes"] * 2, "equal variants have equal lines")

# A second difference must not hide the first.  A default that is written out is no difference.
SECOND = "jitter 1 ms per message"
DEFAULTS = {"fanout": "4", "mode": "push", "repair": "none", "recover": "no", "heartbeat": "1 s"}
for protocol in "gossip", "tree":
    base = {**same, "protocol.kind": protocol}
    for key, values in PROTOCOLS[protocol].items():
        for value in values:
            own, other = lines_of([{**base, f"protocol.{key}": value, "network.jitter": "1 ms"}, base])
            check(SECOND in own and (own == SECOND) == (DEFAULTS.get(key) == value),
                  f"{key} = {value} shows beside another difference, unless it is the default", (own, other))

FILES = [{**same, "overlay.kind": "file", "overlay.path": path} for path in PATHS[:3]]
lines = lines_of(FILES)
check("old/links.txt" in lines[0] and "new/links.txt" in lines[1], "files of one name have their directories", lines)
end()
