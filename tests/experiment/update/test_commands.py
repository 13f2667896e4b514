# SPDX-License-Identifier: GPL-3.0-or-later
"""Random sequences of `run`, `compare`, `plot` and `report`, with options, edits, signals and failed writes.

A model says which settings each command means.  The expected output comes from files that have these settings written
in them, in a directory of their own.  SEED chooses other sequences."""
import functools
import os
import random
import resource
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import time
from pathlib import Path

from lab import BANYAN, SLOW, check, end
from stored import connect, exports

COMMANDS = {"run": ["--format", "csv", "--metric", "latency_mean_ms"],
            "compare": ["--format", "csv", "--metric", "latency_mean_ms"],
            "plot": ["--metric", "latency_mean_ms"],
            "report": ["--format", "md"]}
SCENARIO = """[scenario]
seed = {seed}
replications = {replications}
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = random-regular
nodes = {nodes}
degree = {degree}
[protocol]
kind = flood
[workload news]
kind = publish
publications = 2
"""
OPTIONS = {"nodes": "--set=overlay.nodes=", "seed": "--seed=", "replications": "--replications="}
STORED_RUNS = ("SELECT variant, replication, seed, events, value FROM run JOIN metric ON run = id "
               "WHERE name = 'latency_mean_ms'")


class Study:
    def __init__(self, is_joined):
        self.directory = Path(tempfile.mkdtemp(dir=".")).resolve()
        self.files = ["a.ini", "b.ini"] if is_joined else ["a.ini"]
        self.results = self.directory / "results" / ("a+b" if is_joined else "a")

    def write(self, settings, comment=""):
        first = SCENARIO.format(**{**settings, "degree": 3})
        variants = f"[variant a]\n[variant b]\noverlay.degree = {settings['degree']}\n"
        (self.directory / "a.ini").write_text(first + variants * (len(self.files) == 1) + comment)
        (self.directory / "b.ini").write_text(SCENARIO.format(**settings))

    def start(self, command, options, **keys):
        words = [BANYAN, command, *self.files, "-j1", *COMMANDS[command]]
        words += [f"{OPTIONS[key]}{value}" for key, value in options.items()]
        return subprocess.Popen(words, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                **keys)

    def show(self, command, options):
        """Returns the numbers that the command shows, and its notes."""
        process = self.start(command, options)
        output, notes = process.communicate()
        assert process.returncode == 0, notes
        if command == "plot":
            output = (self.results / "plots/data/metric-latency_mean_ms.tsv").read_text()
        if command == "report":
            output = [line for line in (self.results / "report.md").read_text().splitlines() if line.startswith("|")]
        assert output
        return output, notes

    def runs(self, pattern="**/results.db"):
        found = set()
        for path in self.results.glob(pattern):
            # Opening the original would repair what a killed command has left.
            with tempfile.TemporaryDirectory(dir=".") as copy:
                for part in path.parent.glob("results.db*"):
                    shutil.copy(part, copy)
                try:
                    with connect(copy) as db:
                        found.update(db.execute(STORED_RUNS) if path.parent.name != ".unfinished" else ())
                except sqlite3.OperationalError:    # it has no tables yet
                    pass
        return found

    def outputs(self):
        """Returns the visible files of the present results, without timings."""
        paths = [*self.results.glob("[!.]*.*"), *self.results.glob("plots/**/[!.]*.*")]
        found = {str(path.relative_to(self.results)): path.read_bytes() for path in paths
                 if not path.name.startswith("results.db")}
        return {**found, **exports(self.results), "results.db": self.runs("results.db")}


@functools.lru_cache(maxsize=None)
def expected(is_joined, command, **settings):
    study = Study(is_joined)
    study.write(settings)
    return study.show(command, {})[0]


def disturb(rng, study, command, options, seconds):
    if rng.random() < 0.4:
        limit = rng.choice([0, 4000, 50000, 150000, 250000])
        process = study.start(command, options,
                              preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit)))
    else:
        process = study.start(command, options, start_new_session=True)
        time.sleep(seconds * rng.random() ** 2)
        os.killpg(process.pid, rng.choice([signal.SIGINT, signal.SIGTERM, signal.SIGKILL]))
    process.communicate()


def repeat_disturbed(rng, study, command, options):
    """Returns what the command shows without a disturbance."""
    backup = shutil.copytree(study.directory, f"{study.directory}-before")
    start = time.monotonic()
    shown, notes = study.show(command, options)
    seconds, wanted = time.monotonic() - start, study.outputs()
    shutil.rmtree(study.directory)
    os.rename(backup, study.directory)

    before = study.runs()
    disturb(rng, study, command, options, seconds)
    assert before <= study.runs(), "the disturbance has lost runs"
    assert study.show(command, options)[0] == shown, "the repeated command shows other numbers"
    got = study.outputs()
    assert got == wanted, [name for name in {*got, *wanted} if got.get(name) != wanted.get(name)]
    return shown, notes


def draw_options(rng):
    values = {"nodes": rng.choice([12, 20]), "seed": 7, "replications": 3}
    return {key: value for key, value in values.items() if rng.random() < 0.25}


def follow_sequence(rng, is_joined, steps):
    study = Study(is_joined)
    file = {"seed": 1, "replications": 2, "nodes": 12, "degree": 4}
    stored_file, stored_options = None, {}
    for step in range(12):
        if rng.random() < 0.25:
            file = {**file, **rng.choice([{"nodes": 12}, {"nodes": 16}, {"degree": 4}, {"degree": 5}])}
        study.write(file, f"# step {step}\n" * rng.randrange(2))
        command, = rng.choices(list(COMMANDS), [3, 4, 4, 1])
        options = draw_options(rng)
        steps.append(f"{command} {options}, with {file}")

        keeps = command != "run" and not options.keys() & {"nodes", "seed"} and file == stored_file
        kept = {key: value for key, value in stored_options.items()
                if keeps and (key != "replications" or command != "compare")}
        stored_file, stored_options = file, {**kept, **options}
        settings = {**file, **stored_options}

        before = study.runs()
        is_disturbed = rng.random() < 0.4
        shown, notes = repeat_disturbed(rng, study, command, options) if is_disturbed else study.show(command, options)
        assert before <= study.runs(), "runs are lost"
        assert all(f"{key}={kept[key]}" in notes for key in kept.keys() - options.keys()), notes

        # Figures use all stored replications.  After an edit of one variant, the other can have more of them.
        counts = {sum(run[0] == variant for run in study.runs("results.db")) for variant in "ab"}
        assert min(counts) >= settings["replications"], counts
        if command in ("plot", "report"):
            settings["replications"] = min(counts)
            if len(counts) > 1:
                command, shown = "compare", study.show("compare", {})[0]
                stored_options.pop("replications", None)
        assert shown == expected(is_joined, command, **settings), f"it does not show {settings}"


def compete(rng, is_joined, steps):
    """Of two commands at once, each shows its own runs, or says that the other is in its way."""
    study = Study(is_joined)
    file = {"seed": 1, "replications": 2, "nodes": 12, "degree": 4}
    study.write(file)
    study.show("run", {})
    for _ in range(3):
        before, started = study.runs(), []
        for nodes in rng.sample([12, 16, 20], 2):
            command = rng.choice(["run", "compare", "plot"])
            steps.append(f"{command} {nodes}")
            started.append((command, nodes, study.start(command, {"nodes": nodes})))
            time.sleep(rng.random() * 0.05)

        for command, nodes, process in started:
            output, notes = process.communicate()
            if process.returncode:
                assert process.returncode == 2 and "another" in notes, notes
            elif command != "plot":
                assert output == expected(is_joined, command, **{**file, "nodes": nodes}), notes
        assert before <= study.runs(), "runs are lost"
    assert study.show("run", {})[0] == expected(is_joined, "run", **file)


FIRST = int(os.environ.get("SEED", 0))
for seed in range(FIRST, FIRST + (30 if SLOW else 4)):
    for test, what in (follow_sequence, "a sequence of commands"), (compete, "two commands at once"):
        history, problem = [], None
        try:
            test(random.Random(seed), seed % 2 == 1, history)
        except AssertionError as failure:
            problem = repr(failure)
        check(not problem, f"{what}, seed {seed}", "\n".join([*history, str(problem)]))
end()
