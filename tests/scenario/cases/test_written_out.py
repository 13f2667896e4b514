# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated scenarios, each row has the metrics of a file in which its variant and its case are written out."""
import itertools
import random

from lab import SLOW, check, end, equal
from study import BASE, CASES, runs

DESIGNS = {"tree": {"protocol.kind": "tree", "protocol.repair": "neighbor"},
           "flood": {"protocol.kind": "flood"},
           "gossip": {"protocol.kind": "gossip", "overlay.degree": 6}}
CONDITIONS = {title.split()[1]: keys for title, keys in CASES.items()} | {
    "calm": {},
    "large": {"overlay.nodes": 30, "network.upload": "1 Mbit/s"},
    "more-load": {"workload.extra.kind": "publish", "workload.extra.publications": 3, "workload.extra.source": 2},
    "few": {"group.few.members": 5, "workload.news.group": "few"},
    "own-fanout": {"protocol.fanout": 2},
    "calls": {"process.a.node": 1, "process.b.node": 2, "rpc.api.server": "b", "rpc-client.c.processes": "a",
              "rpc-client.c.rpc": "api", "rpc-client.c.calls": 5}}
SWEEPS = [{},
          {"workload.news.size": ["100 B", "2 kB"], "network.loss": ["0.01", "0.1"]},
          {"workload.news.size": ["100 B", "2 kB"], "network.jitter": ["1 ms", "9 ms"], "zip": ["yes"]},
          {"failure.storm.fraction": ["0.1", "0.4"]}]


def written_out(*layers):
    scenario = {title: dict(keys) for title, keys in BASE.items()}
    for layer in layers:
        for path, value in layer.items():
            section, key = path.rsplit(".", 1)
            scenario.setdefault(section.replace(".", " "), {})[key] = value

    # These rows lack the key, or its section.
    if scenario["protocol"]["kind"] != "gossip":
        scenario["protocol"].pop("fanout", None)
    if "kind" not in scenario.get("failure storm", {}):
        scenario.pop("failure storm", None)
    return scenario


def points_of(sweep):
    lists = {key: values for key, values in sweep.items() if key != "zip"}
    combine = zip if "zip" in sweep else itertools.product
    return [dict(zip(lists, values)) for values in combine(*lists.values())]


def differences(row, alone):
    """A counter that only other rows have is 0 or empty."""
    names = list(row)[list(row).index("replication"):]
    return {name: (row[name], alone.get(name)) for name in names
            if row[name] != alone.get(name, row[name] and "0")} | {name: "missing" for name in alone if name not in row}


def compare(designs, conditions, sweep):
    """With one design, the scenario has no variants."""
    scenario = written_out(DESIGNS[designs[0]]) if len(designs) == 1 else BASE | {
        f"variant {name}": DESIGNS[name] for name in designs}
    scenario |= {f"case {name}": CONDITIONS[name] for name in conditions}
    if sweep:
        scenario["sweep"] = {key: ", ".join(values) for key, values in sweep.items()}

    rows = runs(scenario)
    plan = list(itertools.product(designs, conditions, points_of(sweep)))
    what = f"{designs} in {conditions} with {list(sweep)}"
    equal([row["case"] for row in rows[::2]], [name for _, name, _ in plan], f"{what}: every variant has every case")

    wrong = []
    for i, (design, condition, point) in enumerate(plan):
        keys = {path: value for path, value in CONDITIONS[condition].items() if path != "label"}
        for row, alone in zip(rows[2 * i:], runs(written_out(DESIGNS[design], keys, point))):
            if differences(row, alone):
                wrong.append((design, condition, point, differences(row, alone)))
    check(not wrong, f"{what}: each row equals its file", wrong[:2])


compare(["tree", "gossip"], list(CONDITIONS), {})
chance = random.Random(1)
for number in range(40 if SLOW else 4):
    others = chance.sample([name for name in CONDITIONS if name not in ("crash", "own-fanout")], 2)
    compare(chance.sample(list(DESIGNS), 1 + number // 2 % 2), chance.sample(["crash", *others], 3),
            SWEEPS[(number + number // 4) % len(SWEEPS)])
end()
