# SPDX-License-Identifier: GPL-3.0-or-later
"""After each of a chain of random edits, `run` has the results of a run in an empty directory."""
import random
import re
import shutil
from pathlib import Path

from document_reader import without_next_commands
from lab import SLOW, check, end, query, text
from stored import exports, rows_by_run, run

FIGURE_TABLES = "node", "link", "site", "publication", "delivery"
COMMON = {
    ("scenario", "replications"): [3, 1, 2, 4],
    ("scenario", "first-replication"): [None, None, 1],
    ("scenario", "precision"): [None, None, "8 %\nreplications-max = 6"],
    ("scenario", "seed"): [None, 2],
    ("scenario", "title"): [None, "Edited"],
    ("record", "deliveries"): [None, "yes", "first"],
    ("record", "sequence"): [None, "yes"],
}
MULTICAST = {
    "fixed": "[network]\nlatency = uniform(10 ms, 60 ms)\nupload = uniform(2 Mbit/s, 9 Mbit/s)\nsites = 4\n"
             "[overlay]\nnodes = 16\n[protocol]\nover = datagram\n[nodes some]\nmembers = 30 %\n"
             "[workload news]\nkind = publish\nstart = 2 s\npublications = 4\n"
             "[failure f]\nkind = crash\nat = uniform(3 s, 5 s)\nspare = source\nfraction = 20 %\n",
    "keys": {**COMMON, ("scenario", "drain"): ["3 s"], ("scenario", "ties"): [None, "by-number"],
             ("record", "nodes"): [None, "yes"],
             ("plot p", "y"): [None, "hops_mean\nx = time", "delivery_ratio\nx = time"]},
    "sweeps": {"network.loss": ["0 %", "2 %", "10 %"], "protocol.fanout": [1, 2, 3]},
    "variants": ["overlay.kind = random-regular\noverlay.degree = 6\nprotocol.kind = gossip",
                 "overlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\nprotocol.repair = grandparent",
                 "overlay.kind = hyparview\nprotocol.kind = plumtree",
                 "overlay.kind = ring\nprotocol.kind = flood\nworkload.news.publications = 9\nrecord.guarantees = yes",
                 "overlay.kind = file\noverlay.path = links.csv\nprotocol.kind = flood"],
}
MESSAGING = {
    "fixed": "[network]\nlatency = uniform(5 ms, 20 ms)\n[overlay]\nkind = chain\nnodes = 2\n"
             "[process client]\nnode = 0\n[process server]\nnode = 1\n"
             "[rpc counter]\nserver = server\nservice-time = 1 ms\n"
             "[rpc-client caller]\nprocesses = client\nrpc = counter\ncalls = 20\narrivals = 100 ms\ndeadline = 1 s\n",
    "keys": {**COMMON, ("scenario", "duration"): ["8 s", "9 s"],
             ("scenario", "precision"): [None, "8 %\nreplications-max = 6\nprecision-metric = rpc_success_ratio"]},
    "sweeps": {"network.loss": ["0 %", "10 %", "20 %"], "rpc.counter.service-time": ["1 ms", "9 ms", "50 ms"]},
    "variants": [f"rpc.counter.semantics = {name}" for name in ("maybe", "at-least-once", "at-most-once")],
}


class Draft:
    """A scenario of a family.  It always has the family's first variant, to which all swept keys apply."""

    def __init__(self, family, seed):
        self.family = family
        self.random = random.Random(seed)
        self.keys = {key: values[0] for key, values in family["keys"].items()}
        self.sweep = {"network.loss": family["sweeps"]["network.loss"][1:]}
        self.variants = family["variants"][:2]
        self.names = ["a", "b", "c"]
        self.edit_file()

    def edit_key(self):
        key = self.random.choice(list(self.keys))
        self.keys[key] = self.random.choice(self.family["keys"][key])

    def edit_sweep(self):
        key, values = self.random.choice(list(self.family["sweeps"].items()))
        self.sweep[key] = self.random.sample(values, self.random.randint(0, 2))

    def edit_variants(self):
        first, *others = self.family["variants"]
        self.variants = [first, *self.random.sample(others, self.random.randint(0, 2))]
        self.random.shuffle(self.variants)

    def edit_names(self):
        self.random.shuffle(self.names)

    def edit_file(self):
        self.links = "source,target\n" + "".join(f"{self.random.randrange(node)},{node}\n" for node in range(1, 16))

    def state(self):
        scenario = self.text()
        return scenario, "links.csv" in scenario and self.links

    def edit(self):
        before = self.state()
        edits = [self.edit_key, self.edit_sweep, self.edit_variants, self.edit_names, self.edit_file]
        while self.state() == before:
            for edit in self.random.choices(edits, [6, 3, 2, 1, 1], k=self.random.randint(1, 2)):
                edit()

    def text(self):
        sections = {}
        swept = {("sweep", key): ", ".join(map(str, values)) for key, values in self.sweep.items()}
        for (section, key), value in {**self.keys, **swept}.items():
            if value:
                sections[section] = sections.get(section, "") + f"{key} = {value}\n"
        sections.update({f"variant {name}": keys + "\n" for name, keys in zip(self.names, self.variants)})
        return "".join(f"[{section}]\n{keys}" for section, keys in sections.items()) + self.family["fixed"]


def figure_data(directory):
    text("plot", directory)
    return {file.name: file.read_text() for file in Path(directory).glob("plots/data/*.tsv")}


def drawn_run(directory):
    return query(directory)("SELECT value FROM meta WHERE key = 'drawn'")


def differences(updated, fresh, with_figures, drawn_before):
    if updated.returncode or fresh.returncode:
        return [updated.stderr, fresh.stderr]

    got, wanted = rows_by_run("r"), rows_by_run("f")
    found = [key for key in {*got, *wanted} if (key[0], "run") in wanted and got.get(key) != wanted.get(key)]
    has_surplus = any((run_id, "run") not in wanted for run_id, _ in got)
    meta = "SELECT * FROM meta WHERE key != 'left_out'"

    # A look at some of the stored runs keeps the run that the figures of all show.
    if has_surplus and drawn_run("r") == drawn_before != drawn_run("f"):
        found = [(run_id, table) for run_id, table in found if table not in FIGURE_TABLES]
        meta += " AND key != 'drawn'"

    same = {"meta": sorted(query("r")(meta)) == sorted(query("f")(meta)),
            "exports": exports("r") == exports("f"),
            "table": without_next_commands(updated.stdout) == without_next_commands(fresh.stdout),
            "note on surplus runs": has_surplus == ("stored runs are left out" in updated.stderr)}
    if with_figures and not has_surplus:
        shutil.rmtree("r/plots", ignore_errors=True)
        same["figures"] = figure_data("r") == figure_data("f")
    return found + [name for name, holds in same.items() if not holds]


def chain(name, family, seed):
    shutil.rmtree("r", ignore_errors=True)
    draft = Draft(family, seed)
    run(draft.text(), "r")

    reused = 0
    for step in range(10):
        draft.edit()
        Path("links.csv").write_text(draft.links)
        shutil.rmtree("f", ignore_errors=True)
        drawn_before = drawn_run("r")
        updated = run(draft.text(), "r")
        found = differences(updated, run(draft.text(), "f"), step == 1, drawn_before)
        check(not found, f"{name}, seed {seed}, edit {step}", f"{found}\n{draft.text()}")
        reused += sum(map(int, re.findall(r"(\d+) of .* runs reused", updated.stderr)))
    check(reused > 0, f"{name}, seed {seed}: {reused} runs were reused")


for number in range(7 if SLOW else 1):
    chain("multicast", MULTICAST, number)
for number in range(3 if SLOW else 1):
    chain("messaging", MESSAGING, number)
end()
