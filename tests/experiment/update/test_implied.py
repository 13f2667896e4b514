# SPDX-License-Identifier: GPL-3.0-or-later
"""After an edit of the scenario's file, `run` and `compare` update its results without being asked."""
import os
import shutil
from pathlib import Path

from lab import banyan, check, end, equal, text, write
from stored import BASE, alter, ends, everything, rows_by_run, run

EDITED = BASE.replace("degree = 6", "degree = 4")
PLACE = "results/s"

run(EDITED, "fresh")
run(BASE, "before")
text("plot", "before")
BEFORE = everything("before")


def restore(scenario=EDITED):
    shutil.rmtree("results", ignore_errors=True)
    shutil.copytree("before", PLACE)
    write("s.ini", scenario)


def refuses(what, *words):
    before = everything(PLACE)
    done = banyan(*words)
    check(done.returncode == 2 and "--update" in done.stderr and everything(PLACE) == before, f"refused: {what}", done)


for command in "run", "compare":
    restore()
    done = banyan(command, "s.ini")
    ends(done, 0, "3 of 6 runs reused", f"{command} simulates only the edited variant")
    equal(rows_by_run(PLACE), rows_by_run("fresh"), "with the results of a fresh run")
    check(f"{PLACE}/earlier/1" in done.stderr and everything(f"{PLACE}/earlier/1") == BEFORE and
          Path(PLACE, "earlier/1/plots/summary.svg").exists(), "and names the earlier results and figures", done)

text("run", "s.ini")
equal(os.listdir(f"{PLACE}/earlier"), ["1"], "without another edit, nothing more is archived")

restore(BASE + "# A comment changes no run.\n")
text("run", "s.ini")
check(Path(PLACE, "plots/summary.svg").exists(), "an edit that changes no run leaves the figures in place")

restore()
for option in ("-o", PLACE), ("--only", "mesh:0:0"):
    refuses(option[0], "run", "s.ini", *option)
refuses("compare -o", "compare", "s.ini", "-o", PLACE)

os.mkdir("other")
refuses("another file of the same name", "run", write("other/s.ini", EDITED))

alter(PLACE, "UPDATE meta SET value = '1.2.0' WHERE key = 'version'")
refuses("another version", "run", "s.ini")

restore(BASE)
text("run", "s.ini", "--fresh", "--seed", 2)
ends(banyan("run", "s.ini"), 0, "scenario.seed=2", "a dropped option counts as an edit")
text("run", "s.ini", "--seed", 2)
write("s.ini", EDITED)
ends(banyan("compare", "s.ini"), 0, "scenario.seed=2", "after an edit, a note names the dropped option")
end()
