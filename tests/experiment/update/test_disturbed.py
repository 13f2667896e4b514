# SPDX-License-Identifier: GPL-3.0-or-later
"""Every finished run stays stored if a signal or a failed write ends a command that tries another option."""
import os
import random
import resource
import shutil
import signal
import subprocess
import time
from pathlib import Path

from lab import BANYAN, SLOW, check, end, query, text, write
from stored import BASE, rows_by_run

PLACE = "results/s"
COMMANDS = ["run"], ["compare"], ["plot", "--metric", "hops_mean"], ["report", "--format", "md"]
SIGNALS = signal.SIGKILL, signal.SIGINT, signal.SIGTERM
MOMENTS = random.Random(1)


def line(command, degree):
    return [BANYAN, *command, "s.ini", "-j", "1", "--set", f"overlay.degree={degree}"]


def finished_runs():
    """Returns the metrics of each run in the results and their copies.  Its timings tell it from a repetition."""
    shutil.rmtree("copy", ignore_errors=True)
    shutil.copytree(PLACE, "copy")
    sql = "SELECT group_concat(name || value) FROM (SELECT * FROM metric ORDER BY run, name) GROUP BY run"
    files = Path("copy/results.db"), *Path("copy").glob("earlier/[0-9]*/results.db")
    return {row for file in files for row in query(str(file.parent))(sql)}


def restore():
    shutil.rmtree(PLACE)
    shutil.copytree("before", PLACE)


def recovers(what, command, degree):
    kept = BEFORE <= finished_runs()
    again = subprocess.run(line(command, degree), capture_output=True, check=False)
    finished = again.returncode == 0 and rows_by_run(PLACE) == FRESH[degree] and BEFORE <= finished_runs()
    check(kept and finished, f"{command[0]}, degree {degree}: {what}", (kept, again))


def interrupt(command, degree, number):
    """Repeats the command with earlier signals, until one ends it."""
    for attempt in range(100):
        restore()
        with subprocess.Popen(line(command, degree), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                              preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
            time.sleep(MOMENTS.uniform(0, DURATION * 0.7 ** attempt))
            process.send_signal(number)
        if process.returncode:
            return
    raise AssertionError(f"{number.name} never ends {command}")


def signals(command, degree):
    for number in SIGNALS * (5 if SLOW else 1):
        interrupt(command, degree, number)
        recovers(number.name, command, degree)


def failed_writes(command, degree):
    """The first limit stops the copy, and the second one the replacement of the results."""
    size = os.path.getsize("before/results.db")
    for limit in size // 2, size:
        restore()
        done = subprocess.run(line(command, degree), capture_output=True, text=True, check=False,
                              preexec_fn=lambda most=limit: resource.setrlimit(resource.RLIMIT_FSIZE, (most, most)))
        check(done.returncode == 1, f"{command[0]} fails after {limit} B", done)
        recovers("it then finishes", command, degree)


write("s.ini", BASE)
FRESH = {}
for value in 5, 6:
    text(*line(["run"], value)[1:], "-o", f"fresh-{value}")
    FRESH[value] = rows_by_run(f"fresh-{value}")

# earlier/ then has both values, so the next update makes no new copy.
for value in 4, 5, 4:
    start = time.monotonic()
    text(*line(["compare"], value)[1:])
DURATION = 1.5 * (time.monotonic() - start)
shutil.copytree(PLACE, "before")
BEFORE = finished_runs()
check(len(BEFORE) == 9, "three runs of the tree, and three of each mesh", BEFORE)

# The runs of degree 5 return from a copy, and those of degree 6 are simulated.
for index, words in enumerate(COMMANDS):
    for value in (5, 6) if SLOW else (5 + index % 2,):
        signals(words, value)
    failed_writes(words, 5)
end()
