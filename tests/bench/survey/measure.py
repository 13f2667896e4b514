# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures one feature at one size, with one program."""
import csv
import os
import re
import resource
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

LIMIT_SECONDS = 60  # of CPU time, for each process
SECONDS_OF_UNIT = {"s": 1, "min": 60, "h": 3600, "days": 86400}
MEASURED_TIMES = {"wall_s", "events_per_s", "events_total"}


class Failed(Exception):
    """A command has ended with an error, or at the limit."""


class Cost(NamedTuple):
    seconds: float   # of CPU time, with start-up and child processes
    mebibytes: float
    events: float    # also those before time 0; 0 unless the feature is one `run`
    estimate: float  # of `banyan check`, in seconds; 0 likewise
    columns: dict    # a hash of each column of runs.csv; empty likewise


def write_inputs(directory, feature, size):
    """A file name with {i} stands for as many files as the size says."""
    (directory / "s.ini").write_text(feature.scenario(size).replace(";", "\n") + "\n")
    for pattern, lines in feature.files.items():
        for name in {pattern.format(i=i) for i in range(size if "{i}" in pattern else 1)}:
            (directory / name).parent.mkdir(exist_ok=True)
            with open(directory / name, "w") as file:
                file.writelines(line + "\n" for line in lines(size))


def execute(directory, program, command):
    """Returns what the command has used.  `python` gets the package that lies beside the program."""
    first, *arguments = shlex.split(command)
    arguments = [name for word in arguments for name in (sorted(directory.glob(word)) if "*" in word else [word])]
    environment = {**os.environ, "BANYAN": str(program), "PYTHONPATH": str(program.parent / "sim/python")}

    with open(directory / "errors", "w+") as errors:
        child = subprocess.Popen([program if first == "banyan" else sys.executable, *arguments], cwd=directory,
                                 env=environment, stdout=subprocess.DEVNULL, stderr=errors,
                                 preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (LIMIT_SECONDS,) * 2))
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)

        goal_is_missed = 3
        if child.returncode not in (0, goal_is_missed):
            errors.seek(0)
            raise Failed(f"`{command}` ends with {child.returncode}: {' '.join(errors.read().split())[-300:]}")
    return usage


def estimate(directory, program, command):
    """Returns the seconds that `banyan check` predicts for one core, or 0."""
    plugins = re.findall(r"--plugin \S+", command)
    one_core = {min(os.sched_getaffinity(0))}
    done = subprocess.run([program, "check", "s.ini", *" ".join(plugins).split()], cwd=directory, capture_output=True,
                          text=True, check=False, preexec_fn=lambda: os.sched_setaffinity(0, one_core))
    found = re.search(r"^Time +(?:about|less than) ([\d.]+) (\w+) on 1 core", done.stdout, re.MULTILINE)
    return float(found[1]) * SECONDS_OF_UNIT[found[2]] if found else 0


def read_runs(path):
    """Returns the events of all runs, and a hash of each column."""
    csv.field_size_limit(sys.maxsize)
    with open(path) as file:
        titles, *rows = csv.reader(file)
    columns = dict(zip(titles, zip(*rows)))

    events = sum(float(value or 0) for value in columns.get("events_total", ()))
    return events, {title: hash(values) for title, values in columns.items() if title not in MEASURED_TIMES}


def measure(program, feature, size):
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        write_inputs(directory, feature, size)

        commands = [command.replace("{size}", str(size)) for command in feature.commands]
        usage = [execute(directory, program, command) for command in commands][-1]
        seconds, mebibytes = usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024
        if len(commands) > 1 or not commands[0].startswith("banyan run"):
            return Cost(seconds, mebibytes, 0, 0, {})

        events, columns = read_runs(directory / "r/runs.csv")
        return Cost(seconds, mebibytes, events, estimate(directory, program, commands[0]), columns)
