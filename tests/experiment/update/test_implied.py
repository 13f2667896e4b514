# SPDX-License-Identifier: GPL-3.0-or-later
"""After an edit of the scenario's file, `run` and `compare` update its results without being asked."""
import os
import shutil
from pathlib import Path

from lab import banyan, check, end, equal, text, write
from stored import BASE, alter, ends, everything, rows_by_run, run

EDITED = BASE.replace("degree = 6", "degree = 4")
PLACE = "results/s"
KEPT = "kept/s"  # as deep as PLACE, because results store the relative path of their scenario

run(EDITED, "fresh")
run(BASE, KEPT)
text("plot", KEPT)
BEFORE = everything(KEPT)


def restore(scenario=EDITED):
    shutil.rmtree("results", ignore_errors=True)
    shutil.copytree(KEPT, PLACE)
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

for words in ("run", "-o", PLACE), ("run", "--only", "mesh:0:0"), ("compare", "-o", PLACE):
    restore()
    ends(banyan(*words, "s.ini"), 0, f"{PLACE}/earlier/1", f"{words} follows the edit too")

restore()
os.mkdir("other")
refuses("another file of the same name", "run", write("other/s.ini", EDITED))

shutil.copytree(PLACE, "a/b/c/moved")
ends(banyan("run", write("t.ini", EDITED), "-o", "a/b/c/moved"), 2, "another scenario file, s.ini\n",
     "moved results name their file without a wrong directory")
ends(banyan("run", "s.ini", "-o", "a/b/c/moved"), 0, "3 of 6 runs reused", "and still belong to it")

alter(PLACE, "UPDATE meta SET value = '1.2.0' WHERE key = 'version'")
refuses("another version", "run", write("s.ini", BASE))
for command in "sensitivity", "tune":
    write("s.ini", BASE + "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 1 %\n")
    alter(PLACE, "UPDATE meta SET value = '1.2.0' WHERE key = 'version'")
    refuses(command, command, "s.ini", "-o", PLACE)
    ends(banyan(command, "s.ini", "-o", PLACE, "-j", 1, "--update"), 0, "because version 1.2.0",
         "but not with --update")
end()
