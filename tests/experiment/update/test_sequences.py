# SPDX-License-Identifier: GPL-3.0-or-later
"""Random sequences of edits, commands and files of the user, all in one directory.

The user also makes hard links to all files, and reaches the scenario and the results through linked directories.
After each sequence, nothing of the user's is lost, and each export, verdict and caption equals that of a fresh
directory with the same runs.  SEED selects other sequences.
"""
import functools
import os
import random
import re
import shutil
from pathlib import Path

from lab import SLOW, banyan, check, end, text, write
from stored import ADDITIONS, alter, contents, exports, has_addition, is_kept

SCENARIO = """[scenario]
replications = {replications}
[network]
latency = uniform(5 ms, {latency} ms)
[overlay]
kind = ring
nodes = 6
[protocol]
kind = flood
[workload news]
kind = publish
publications = 1
size = empirical(../sizes.txt)
[record]
trace = {trace}
[expect fast]
metric = latency_max_ms
op = le
value = {limit} ms
[variant a]
[variant b]
overlay.kind = {other}
"""
EDITS = {"latency": [20, 90], "trace": ["off", "t.tsv"], "limit": [1, 900], "other": ["chain", "star"]}
NAMES = ["summary.csv", "summary.json", "runs.csv", "quantiles.csv", "report.md", "notes.txt", "t-a-0-0.tsv",
         "t-b-0-2.tsv", "plots/summary.svg", "plots/summary.pdf", "plots/summary.caption.md", "plots/why.svg",
         "plots/data/summary.tsv", "plots/data/style.gp", "results.db.part"]
REAL, LINKED = "study/scenarios/s.ini", "linked/s.ini"
RUN = f"run {LINKED} -j 1 -o r"
STORING = [RUN, f"{RUN} --update", f"{RUN} --fresh", f"compare {LINKED} -o r"]
OTHERS = [f"{RUN} --only a:0:0", "why r -j 1", "plot r", "report r --format md",
          f"report {LINKED} --results r --format md"]
MARK = b"by hand"


class User:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.values = {"replications": 2, **{key: values[0] for key, values in EDITS.items()}}
        self.files, self.cells, self.steps = [], [], []
        self.additions = {}     # maps a name to the statement that has added it
        self.count = 0
        self.edit()

    def new_text(self):
        self.count += 1
        return b"%s %d;" % (MARK, self.count)

    def edit(self):
        key = self.random.choice([*EDITS, "replications"])
        self.values[key] = self.random.choice(EDITS.get(key, [3]))
        self.steps.append(f"{key} = {self.values[key]}")
        write(REAL, SCENARIO.format(**self.values))

    def write_file(self):
        """Creates a file, or appends to one."""
        path = Path("r", self.random.choice(NAMES))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes((path.read_bytes() if path.exists() else b"") + self.new_text())
        self.files.append(path.read_bytes())
        self.steps.append(f"write {path}")

    def write_database(self):
        cell, table = self.new_text(), self.random.choice(["run", "node", None])
        name, value = f"mine{self.count}", f"'{cell.decode()}'"
        sql = f"ALTER TABLE {table} ADD {name}; UPDATE {table} SET {name} = {value}" if table else \
            f"CREATE TABLE {name} AS SELECT {value} AS note"
        alter("r", sql)
        self.cells.append(cell)
        self.steps.append(sql)

    def extend_database(self):
        self.count += 1
        name = f"added_{self.count}_"
        self.additions[name] = self.random.choice(ADDITIONS).replace("NAME", name)
        alter("r", self.additions[name])
        self.steps.append(self.additions[name])

    def link_files(self):
        shutil.rmtree("backup", ignore_errors=True)
        shutil.copytree("r", "backup", copy_function=os.link)
        self.steps.append("cp -al r backup")

    def link_directory(self):
        """Moves the results to another depth, and leaves a link."""
        self.count += 1
        target = f"study/results-{self.count}"
        os.rename(os.path.realpath("r"), target)
        if os.path.islink("r"):
            os.remove("r")
        os.symlink(target, "r")
        self.steps.append(f"ln -s {target} r")

    def command(self, choices=(*STORING, *OTHERS)):
        """Returns False if it is refused.  Results that have moved to another depth no longer find their file."""
        line = self.random.choice(choices)
        if "--fresh" in line:           # otherwise, fewer replications would leave stored runs unused
            self.values["replications"] = 2
            write(REAL, SCENARIO.format(**self.values))

        backup = contents("backup")
        done = banyan(*line.split())
        self.steps.append(f"{line}: {done.returncode}")
        assert done.returncode in (0, 3) or re.search("results of (other settings|another scenario)", done.stderr), \
            (self.steps, done)
        assert contents("backup") == backup, ("a linked file has changed", self.steps)
        for name, sql in self.additions.items():
            assert is_kept("r", sql, name, done.stderr), (sql, self.steps, done)

        self.additions = {name: sql for name, sql in self.additions.items() if has_addition("r", sql)}
        return done.returncode != 2

    def draw(self):
        self.command(["plot r"])

    def sequence(self):
        actions = {self.edit: 3, self.write_file: 3, self.write_database: 1, self.extend_database: 3,
                   self.link_files: 2, self.link_directory: 1, self.command: 3, self.draw: 2}
        for action in self.random.choices([*actions], actions.values(), k=self.random.randint(5, 11)):
            action()
        while not self.command(STORING):
            pass

    def losses(self):
        found = contents("r")
        return [lost[-20:] for lost in self.files + self.cells if not any(lost in content for content in found)]

    def tidy(self):
        """Removes the copies, so that each sequence costs the same."""
        shutil.rmtree("r/earlier", ignore_errors=True)
        for path in [*Path("r").rglob("*-edited-*")]:
            path.unlink()
        gone = self.losses()
        self.files, self.cells = ([one for one in kept if one[-20:] not in gone] for kept in (self.files, self.cells))
        self.steps = []


def statements(directory):
    """Returns the captions, tables and verdicts that the user has not edited, each with its file."""
    found = {(path.name, path.read_bytes()) for pattern in ("*.caption.*", "*.table.*")
             for path in Path(directory, "plots").glob(pattern) if MARK not in path.read_bytes()}
    for path in Path(directory).glob("report.md"):
        found |= {(path.name, line) for line in path.read_bytes().splitlines() if line.startswith(b"| fast")}
    return found


@functools.cache
def fresh_exports(scenario):
    shutil.rmtree("f", ignore_errors=True)
    banyan("run", LINKED, "-j", 1, "-o", "f")
    return exports("f")


@functools.cache
def fresh_statements(scenario):
    """A report has shorter captions."""
    fresh_exports.__wrapped__(scenario)
    text("plot", "f")
    found = statements("f")
    text("report", "f", "--format", "md")
    return found | statements("f")


os.makedirs("study/scenarios")
os.symlink("study/scenarios", "linked")
write("study/sizes.txt", "1 kB\n")
write("sizes.txt", "not the file that the scenario names\n")

user = User(int(os.environ.get("SEED", 1)))
user.command([RUN])
compared = 0
for number in range(200 if SLOW else 8):
    user.sequence()
    scenario, made = Path(REAL).read_text(), statements("r")
    stale = made and made - fresh_statements(scenario)
    same = os.path.exists("r/summary.csv") and exports("r") == fresh_exports(scenario)
    check(same and not stale and not user.losses(), f"sequence {number}",
          "\n".join([*user.steps, f"equal exports: {same}; stale: {stale}; lost: {user.losses()}"]))
    compared += len(made)
    user.tidy()
check(compared > 0, f"{compared} captions, tables and verdicts were compared")
end()
