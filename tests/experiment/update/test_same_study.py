# SPDX-License-Identifier: GPL-3.0-or-later
"""In random sequences, each command shows what it would show with its effective options in an empty directory.

The user edits values, reorders sections, adds and deletes plots, renames the project, and has two files of one name.
A model of the table in results.md says which options apply, and what is refused.  Printed commands are pasted.
SEED chooses other sequences."""
import functools
import os
import random
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

from document_reader import without_next_commands
from lab import BANYAN, SLOW, check, end, query

SECTIONS = {
    "scenario": "[scenario]\nreplications = {replications}\n",
    "network": "[network]\nlatency = uniform(10 ms, 100 ms)\n",
    "overlay": "[overlay]\nnodes = {nodes}\n",
    "workload": "[workload news]\nkind = publish\npublications = 3\ninterval = 200 ms\n",
    "failure": "[failure f]\nkind = crash\nat = 0 s\nfraction = 20 %\n",
    "tree": "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 2\nprotocol.kind = tree\n",
    "mesh": "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = {degree}\nprotocol.kind = flood\n",
}
VALUES = {"replications": [2, 3], "nodes": [10, 12], "degree": [3, 4], "plot": [None, "bytes", "hops_mean"]}
OPTIONS = {"overlay.nodes": [14, 16], "overlay.degree": [5], "scenario.title": ["Mine"], "scenario.seed": [7]}
COMMANDS = {"run": [], "compare": [], "plot": [], "report": ["--format", "md"]}
FILES = "s.ini", "other/s.ini"
PLACE = "results/s"


def scenario_text(file):
    plot = f"[plot mine]\nx = time\ny = {file['plot']}\n" if file["plot"] else ""
    return "".join(SECTIONS[name].format(**file) for name in file["order"]) + plot


def words_of(options, replications):
    words = [word for key, value in options.items()
             for word in (("--seed", value) if key == "scenario.seed" else ("--set", f"{key}={value}"))]
    return [*map(str, words), *(["--replications", str(replications)] if replications else [])]


def start(directory, *words):
    return subprocess.run([BANYAN, *words], cwd=directory, capture_output=True, encoding="utf-8", check=False)


def shown_by(command, done, directory):
    """Maps the names of the outputs to their content, without paths, times and the spelling of options."""
    assert done.returncode == 0, done
    if command in ("run", "compare"):
        return {"screen": without_next_commands(done.stdout)}

    results = Path(directory, PLACE)
    patterns = "plots/data/*.tsv", "plots/*.md"
    found = {path.name: path.read_text("utf-8") for pattern in patterns for path in results.glob(pattern)}
    if command == "report":
        lines = (results / "report.md").read_text("utf-8").splitlines()
        return {"report": [line for line in lines if not re.search("wall_s|events_per_s|--set|/s.ini", line)]}
    return found


@functools.cache
def in_empty_directory(text, command, words):
    with tempfile.TemporaryDirectory(dir=".") as directory:
        Path(directory, "s.ini").write_text(text)
        return shown_by(command, start(directory, command, "s.ini", "-j1", *COMMANDS[command], *words), directory)


def heading(text):
    """Has the title, and the numbers of nodes and runs."""
    return re.search(r"\w+: \d+\snodes; means of \d+\sruns", text)[0].replace("\xa0", " ")


class User:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.directory = tempfile.mkdtemp(dir=".")
        os.mkdir(f"{self.directory}/other")
        first = {"order": [*SECTIONS], **{key: values[0] for key, values in VALUES.items()}}
        self.files = {FILES[0]: first, FILES[1]: {**first, "nodes": 8}}
        self.name = FILES[0]
        self.steps = []

        # What the model knows of the stored results.
        self.settings, self.options, self.replications = None, {}, None

    def edit(self):
        key = self.random.choice([*VALUES, "plot"])
        self.files[self.name][key] = self.random.choice(VALUES[key])

    def reorder(self):
        self.files[self.name]["order"] = self.random.sample([*SECTIONS], len(SECTIONS))

    def rename(self):
        os.rename(self.directory, self.directory + "x")
        self.directory += "x"
        self.steps.append("mv")

    def change_file(self):
        self.name = FILES[self.name == FILES[0]]

    def stored(self, sql):
        exists = os.path.exists(f"{self.directory}/{PLACE}")
        return query(f"{self.directory}/{PLACE}")(sql) if exists else []

    def start(self, *words):
        done = start(self.directory, *words)
        self.steps.append(f"{shlex.join(words)}: {done.returncode}\n{done.stderr}")
        return done

    def command(self):
        file = self.files[self.name]
        text = scenario_text(file)
        Path(self.directory, self.name).write_text(text)
        self.steps.append(str(file))

        command, = self.random.choices([*COMMANDS], [3, 4, 2, 1])
        draws = command in ("plot", "report")
        typed = {key: self.random.choice(values) for key, values in OPTIONS.items() if self.random.random() < 0.15}
        number = self.random.choice([None, None, None, 2, 4])

        settings = file["nodes"], file["degree"]
        keeps = command != "run" and not typed and settings == self.settings
        options = self.options if keeps else typed
        replications = number or (self.replications if keeps and draws else None)
        done = self.obtain(command, words_of(typed, number))
        self.settings, self.options, self.replications = settings, options, replications
        assert all(key in done.stderr for key in options.keys() - typed.keys()), "no note names the stored options"

        planned = replications or file["replications"]
        counts = [count for count, in self.stored("SELECT count(*) FROM run GROUP BY variant")]
        used = min(counts) if draws and not number else planned
        left_out = re.search(r"(\d+) stored runs are left out", done.stderr)
        assert not left_out or int(left_out[1]) == sum(counts) - 2 * used, "the note on runs that are left out"

        got = shown_by(command, done, self.directory)
        if draws and not number and typed.keys() <= {"scenario.title"} and min(counts) < max(counts):
            # No command gives unequal numbers of runs in an empty directory.
            shown = " ".join(got["report"]) if command == "report" else got["setup.md"]
            assert not left_out and re.search(rf"of {min(counts)}-{max(counts)}\sruns", shown), "it draws all runs"
            assert command == "plot" or "This command gives other numbers" in shown, "the caveat of the report"
            return

        wanted = in_empty_directory(text, command, tuple(words_of(options, used if used != planned else replications)))
        if used != planned:
            wanted = self.without_single_runs(wanted)
        for name in wanted:
            assert name == "report" and set(wanted[name]) <= set(got[name]) or got.get(name) == wanted[name], \
                (name, got.get(name), wanted[name])
        assert wanted

        if not draws:
            self.paste(done.stdout)
        if command == "report":
            self.reproduce(text, wanted=in_empty_directory(text, "run", tuple(words_of(options, used))))

    def obtain(self, command, typed):
        """Only results of another path are refused.  Then the advised command must help."""
        path = os.path.abspath(f"{self.directory}/{self.name}")
        sql = "SELECT value FROM meta WHERE key = 'path'"
        stored_path, runs = self.stored(sql), self.stored("SELECT * FROM run")
        line = command, self.name, "-j1", *COMMANDS[command], *typed
        done = self.start(*line)
        if "--update" not in done.stderr.replace("--update' drops", ""):
            return done

        is_foreign = stored_path not in ([], [(path,)])
        assert is_foreign or command == "run" and typed and not done.returncode, "it asks for --update"
        if done.returncode:
            assert stored_path[0][0] in done.stderr and runs == self.stored("SELECT * FROM run"), "a refusal"
        advice = re.search("'banyan (run [^']*--update)'(?! drops)", done.stderr)
        if command == "run" or not advice:
            return self.start(*line, "--update")

        assert self.start(*shlex.split(advice[1])).returncode == 0
        return self.start(*line)

    @staticmethod
    def without_single_runs(outputs):
        """Figures of one run show a replication that the scenario asks for, even if there are more."""
        if "report" in outputs:
            return {"report": [line for line in outputs["report"] if line.startswith("|")]}
        return {name: text for name, text in outputs.items() if name.startswith(("summary", "setup", "mine"))}

    def paste(self, screen):
        steps = re.findall(r"^  banyan ((?:compare|plot) .*?)(?:   |$)", screen, re.M)
        words = shlex.split(self.random.choice(steps))
        with tempfile.TemporaryDirectory(dir=".") as backup:
            shutil.copytree(f"{self.directory}/results", f"{backup}/results")
            runs = self.stored("SELECT id FROM run")
            done = self.start(*words, *(["--metric", "hops_mean"] * (words[0] == "plot")))
            text = done.stdout if words[0] == "compare" else Path(self.directory, PLACE, "plots/setup.md").read_text()
            assert heading(text) == heading(screen) and runs == self.stored("SELECT id FROM run"), "another study"

            shutil.rmtree(f"{self.directory}/results")
            os.rename(f"{backup}/results", f"{self.directory}/results")

    def reproduce(self, text, wanted):
        report = Path(self.directory, PLACE, "report.md").read_text("utf-8")
        words = shlex.split(re.search("^banyan run s.ini (.*)", report, re.M)[1])
        assert in_empty_directory(text, "run", tuple(words)) == wanted, f"the command of the report: {words}"


FIRST = int(os.environ.get("SEED", 0))
for seed in range(FIRST, FIRST + (40 if SLOW else 2)):
    user, problem = User(seed), None
    changes = {user.edit: 6, user.reorder: 3, user.rename: 1, user.change_file: 1, lambda: None: 9}
    try:
        for _ in range(15 if SLOW else 9):
            user.random.choices([*changes], changes.values())[0]()
            user.command()
    except AssertionError as failure:
        problem = str(failure)
    check(problem is None, f"a sequence of commands, seed {seed}", "\n".join([*user.steps, str(problem)]))
end()
