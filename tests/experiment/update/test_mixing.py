# SPDX-License-Identifier: GPL-3.0-or-later
"""Results never mix runs with and without a series, or with two contents of a plug-in's file, without a note."""
import os
import shutil
import subprocess
import time
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import STAR, each_in_its_directory, ends

HOPS = "[plot t]\nx = time\ny = hops_mean\n"
THREE = STAR.replace("replications = 2", "replications = 3")


def runs_with_hops(directory):
    return query(directory)("SELECT count(DISTINCT run) FROM series WHERE name = 'hops_mean'")[0][0]


def new_series():
    for name, edited, runs in ("same", STAR + HOPS, 2), ("more", THREE + HOPS, 3):
        for scenario in STAR, edited:
            text("run", write(f"{name}.ini", scenario))
        equal(runs_with_hops(f"results/{name}"), runs, "an edit repeats the runs that lack a series")

    for scenario in THREE, THREE + "[plot t]\nx = time\ny = messages\n":
        text("run", write("more.ini", scenario))
    equal(os.listdir("results/more/earlier"), ["1"], "but not for a removed figure, or a series that all runs have")


# While the file `hold` exists, the second run waits.
MINE = """import os, pathlib, time, banyan, early
class Mine(banyan.Protocol):
    table: str = "named.txt"
    journal: str = "journal.txt"
    def publish(self, publication):
        import late
        open("opened.txt").read()
        open(self.table).read()
        with open(self.journal, "a") as journal:
            journal.write("x")
        while os.path.exists("hold") and os.path.getsize(self.journal) == 2:
            pathlib.Path("waiting").touch()
            time.sleep(0.01)
    def receive(self, sender, message):
        pass
"""
FILES = ["early.py", "late.py", "opened.txt", "named.txt"]
COMMAND = ["run", "s.ini", "-o", "r", "-j", "1", "--plugin", "mine.py", "--format", "none"]


def edit_during_run(name, content):
    """Returns the notes of the command, and restores the file."""
    shutil.rmtree("r", ignore_errors=True)
    for file in *FILES, "hold":
        write(file, "1")
    write("journal.txt", "")

    with subprocess.Popen([BANYAN, *COMMAND], stderr=subprocess.PIPE, text=True) as process:
        while not os.path.exists("waiting") and process.poll() is None:
            time.sleep(0.01)
        os.replace(write("new", content), name)
        os.remove("hold")
        notes = process.communicate()[1]

    check(process.returncode == 0, f"the runs finish although {name} is written", notes)
    Path("waiting").unlink(missing_ok=True)
    write(name, "1")
    return notes


def edited_files():
    write("mine.py", MINE)
    write("s.ini", THREE.replace("flood", "mine"))
    for name in FILES:
        notes = edit_during_run(name, "22")
        equal([file for file in (*FILES, "journal.txt") if file in notes], [name], "a note names only this file")
        if name != "named.txt":         # it could be a log
            ends(banyan(*COMMAND), 0, "0 of 3 runs reused", "not even the first content matches the runs")

    check("early.py" not in edit_during_run("early.py", "1"), "saving the same content is no edit")
    ends(banyan(*COMMAND), 0, "", "and the runs stay")


each_in_its_directory([new_series], with_python=[edited_files])
end()
