# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs are a cache: in a random sequence of commands and edits, no command depends on those before it.

The oracle is the same command in an empty directory.  The user also tries options, changes an input file, has two files
of one name, kills commands, and starts two at once.  SEED chooses another sequence."""
import collections
import contextlib
import functools
import os
import random
import re
import shlex
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time
from pathlib import Path

from document_reader import without_next_commands
from lab import BANYAN, SLOW, check, end, query
from stored import TIMINGS, connect

SECTIONS = {
    "scenario": "[scenario]\nreplications = {replications}\n",
    "network": "[network]\nlatency = uniform(10 ms, 100 ms)\n",
    "overlay": "[overlay]\nnodes = {nodes}\n",
    "workload": "[workload news]\nkind = publish\npublications = 3\ninterval = 200 ms\nsize = empirical(sizes.txt)\n",
    "failure": "[failure f]\nkind = crash\nat = 0 s\ncount = 1\nspare = source\n",
    "tree": "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 2\nprotocol.kind = tree\n",
    "mesh": "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = {degree}\nprotocol.kind = flood\n",
}
EDITS = {"replications": [2, 3], "nodes": [10, 12], "degree": [3, 4], "size": ["1 kB", "2 kB"],
         "plot": ["", "[plot hops]\nx = time\ny = hops_mean\n"],
         "order": [(*SECTIONS,), (*reversed(SECTIONS),)]}
OPTIONS = {"--set=overlay.nodes=14": 0.12, "--set=overlay.degree=5": 0.12, "--set=scenario.title=Mine": 0.12,
           "--seed=7": 0.12, "--replications=6": 0.3}       # with the share of the commands that have it
COMMANDS = {"run": [], "compare": [], "plot": ["--metric", "latency_mean_ms"], "report": ["--format", "md"]}
FILES = "s.ini", "other/s.ini"
PLACE = "results/s"

# What tells the settings of a run, its replication, and its time, which differs if it is simulated again.
RUNS = """SELECT seed, (SELECT group_concat(value) FROM metric WHERE run = id AND name IN ('bytes', 'latency_mean_ms')),
                 EXISTS (SELECT 1 FROM series WHERE run = id AND name = 'hops_mean'), replication, wall_s
          FROM run WHERE status = 'done'"""


def write_scenario(path, values):
    path.write_text("".join(SECTIONS[name].format(**values) for name in values["order"]) + values["plot"])
    path.with_name("sizes.txt").write_text(values["size"])


def start(directory, *words):
    return subprocess.Popen([BANYAN, *words], cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                            encoding="utf-8", start_new_session=True)


def tables(command, screen, directory):
    """Returns what a command has printed, exported and drawn, without paths and times."""
    names = {"plot": ["plots/data/metric-latency_mean_ms.tsv"], "report": ["report.md"]}.get(command, [])
    found = {name: [line for line in Path(directory, PLACE, name).read_text("utf-8").splitlines()
                    if not any(word in line for word in (*TIMINGS, "s.ini"))]
             for name in [*names, "summary.csv", "runs.csv"]}
    return {**found, "screen": without_next_commands(screen) if not names else ""}


@functools.cache
def in_empty_directory(command, options, **values):
    with tempfile.TemporaryDirectory(dir=".") as directory:
        write_scenario(Path(directory, "s.ini"), values)
        process = start(directory, command, "s.ini", "-j1", *COMMANDS[command], *options)
        screen, notes = process.communicate()
        assert process.returncode == 0, notes
        return tables(command, screen, directory)


@functools.lru_cache(maxsize=1000)
def read_runs(directory, *stamps):
    """Reads a copy, because opening the original would repair what a killed command has left."""
    with tempfile.TemporaryDirectory(dir=".") as copy:
        for part in directory.glob("results.db*"):
            shutil.copy(part, copy)
        with connect(copy) as db, contextlib.suppress(sqlite3.OperationalError):    # it has no tables yet
            return db.execute(RUNS).fetchall()
    return []


def runs_in(directory):
    return read_runs(directory,
                     *((path.stat().st_mtime_ns, path.stat().st_size) for path in directory.glob("results.db*")))


class User:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.directory = Path(tempfile.mkdtemp(dir="."))
        self.results = self.directory / PLACE
        (self.directory / "other").mkdir()

        first = {key: values[0] for key, values in EDITS.items()}
        self.values = {FILES[0]: first, FILES[1]: {**first, "nodes": 8}}
        for name in FILES:
            write_scenario(self.directory / name, self.values[name])
        self.name = FILES[0]
        self.discarded = set()      # the copies from before --fresh
        self.seconds = 0.05         # that the last command took
        self.steps, self.seen = [], collections.Counter()

    def copies(self):
        return {*self.results.glob("earlier/[0-9]*")}

    def stored(self, without=()):
        """Maps the settings of each finished run to its times."""
        found = collections.defaultdict(set)
        for directory in {self.results, *self.copies()}.difference(without):
            for *settings, wall_s in runs_in(directory):
                found[tuple(settings)].add(wall_s)
        return found

    def path_of_results(self):
        return query(self.results)("SELECT value FROM meta WHERE key = 'path'")[0][0]

    # ---- commands ----

    def draw_command(self, commands=COMMANDS):
        command, = self.random.choices([*commands], [16, 16, 4, 1][:len(commands)])
        return command, tuple(option for option, share in OPTIONS.items() if self.random.random() < share)

    def start(self, command, options, *more):
        words = command, self.name, "-j1", *COMMANDS[command], *options, *more
        self.steps.append(shlex.join(words))
        return start(self.directory, *words)

    def finish(self, process):
        screen, notes = process.communicate()
        self.steps.append(f"  status {process.returncode}; {notes}")
        return screen, notes

    def expected(self, command, options):
        return in_empty_directory(command, options, **self.values[self.name])

    def obtain(self, command, options, *more):
        """Only the results of the other file are refused."""
        before, begin = (self.copies(), runs_in(self.results)), time.monotonic()
        process = self.start(command, options, *more)
        screen, notes = self.finish(process)
        self.seconds = time.monotonic() - begin
        if not process.returncode:
            return screen, notes

        assert process.returncode == 2 and "--update" in notes and PLACE in notes and not more, "it fails"
        assert ("other/" in self.path_of_results()) != ("other/" in self.name), "it refuses the results of its file"
        assert before == (self.copies(), runs_in(self.results)), "the refusal has changed the results"
        self.seen["refusals"] += 1
        return self.obtain(command, options, "--update")

    def command(self):
        command, options = self.draw_command()
        reusable, copies = self.stored(without=self.discarded), self.copies()
        screen, notes = self.obtain(command, options)

        got, wanted = tables(command, screen, self.directory), self.expected(command, options)
        assert got == wanted, [(name, set(got[name]) ^ set(wanted[name])) for name in got if got[name] != wanted[name]]
        assert all(str(copy.relative_to(self.directory)) in notes for copy in self.copies() - copies), "no note"
        self.check_reuse(reusable)
        self.seen["runs from earlier/"] += "from earlier/" in notes
        if command in ("run", "compare") and self.random.random() < 0.2:
            self.follow_advice(screen, options, notes)

    def check_reuse(self, reusable):
        """The runs of the replication that figures show may be repeated, to record their data."""
        (drawn,), = query(self.results)("SELECT 0 + value FROM meta WHERE key = 'drawn'")
        for *settings, wall_s in runs_in(self.results):
            times = reusable.get(tuple(settings), {wall_s})
            assert wall_s in times or settings[-1] == drawn, f"a stored run was simulated again: {settings}"

    def follow_advice(self, screen, options, notes):
        words = shlex.split(re.search(r"^  banyan (compare .*?)(?:   |$)", screen, re.M)[1])
        assert not options or words[1] == PLACE or "left out" in notes, f"it does not name the directory: {words}"

        before = self.copies(), runs_in(self.results)
        again = start(self.directory, *words).communicate()[0]
        heading = re.compile(r"\w+: \d+\snodes; \d+\sruns")
        assert heading.search(again)[0] == heading.search(screen)[0], f"another study: {words}"
        assert before == (self.copies(), runs_in(self.results)), f"other runs: {words}"
        self.seen["followed advice"] += 1

    def fresh(self):
        options = self.draw_command()[1]
        kept, everything = self.stored(without=[self.results]), self.stored()
        is_foreign = runs_in(self.results) and ("other/" in self.path_of_results()) != ("other/" in self.name)
        screen, _ = self.obtain("run", options, "--fresh")
        assert tables("run", screen, self.directory) == self.expected("run", options), "--fresh shows other tables"
        if is_foreign:
            assert everything == self.stored(without=[self.results]), "--fresh has lost results of the other file"
        else:
            assert kept == self.stored(without=[self.results]), "--fresh has changed earlier/"
        self.discarded = self.copies()

    def kill(self):
        process = self.start(*self.draw_command(), "--update")
        time.sleep(self.seconds * self.random.random())
        os.killpg(process.pid, self.random.choice([signal.SIGINT, signal.SIGTERM, signal.SIGKILL]))
        self.finish(process)
        self.seen["kills"] += process.returncode != 0

    def two_at_once(self):
        """Each prints its own tables, or says that the other is in its way."""
        started = []
        for _ in range(2):
            command, options = self.draw_command(["run", "compare"])
            started.append((command, options, self.start(command, options, "--update")))
            time.sleep(self.seconds * self.random.random())

        for command, options, process in started:
            screen, notes = self.finish(process)
            if process.returncode:
                assert process.returncode == 2 and re.search("another (program|command)", notes), "it fails"
            else:
                assert without_next_commands(screen) == self.expected(command, options)["screen"], "other tables"
        self.seen["pairs of commands"] += 1

    # ---- edits ----

    def edit(self):
        key = self.random.choice([*EDITS])
        values = self.values[self.name]
        values[key] = self.random.choice([value for value in EDITS[key] if value != values[key]])
        write_scenario(self.directory / self.name, values)
        self.steps.append(f"{key} = {values[key]!r}")

    def change_file(self):
        self.name = FILES[self.name == FILES[0]]

    def step(self):
        actions = {self.command: 36, self.edit: 46, self.change_file: 4, self.kill: 8, self.two_at_once: 4,
                   self.fresh: 2}
        action, = self.random.choices([*actions], actions.values())
        before = self.stored()
        action()
        assert action == self.fresh or before.keys() <= self.stored().keys(), "a finished run is lost"


# A test that starts in the background ignores Ctrl-C, and its commands would inherit that.
signal.signal(signal.SIGINT, signal.default_int_handler)

FIRST = int(os.environ.get("SEED", 0))
for seed in range(FIRST, FIRST + (10 if SLOW else 1)):
    user, problem = User(seed), None
    try:
        for _ in range(200):
            user.step()
    except AssertionError as failure:
        problem = repr(failure)
    check(problem is None, f"200 commands and edits, seed {seed}", "\n".join([*user.steps[-30:], str(problem)]))
    for what in "refusals", "runs from earlier/", "followed advice", "kills", "pairs of commands":
        check(user.seen[what] > 0, f"they include {what}: {user.seen[what]}")
end()
