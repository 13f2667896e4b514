# SPDX-License-Identifier: GPL-3.0-or-later
"""Each NAME.txt here has commands, on lines that begin with "$ ", each followed by what it prints.

`make screens` writes the outputs again, so that a change of wording is one readable diff.  To add a screen, write a
file with its commands alone.  They can name the scenarios in this directory and in scenarios/ipc.  The files pin the
words and the layout; other tests check the numbers.
"""
import difflib
import os
import random
import re
import shlex
import shutil
from pathlib import Path

from lab import HERE, banyan, check, end

SCENARIOS = [*Path(HERE, "../../scenarios/ipc").glob("*.ini"), *Path(HERE).glob("*.ini")]


def transcript(command):
    """Standard error has times and progress, so it appears only if the command fails."""
    done = banyan(*shlex.split(command)[2:])
    failure = f"[exit status {done.returncode}]\n" if done.returncode else ""
    if failure and not done.stdout:
        failure = done.stderr + failure
    return f"{command}\n{done.stdout}{failure}"


def check_screen(file):
    pinned = file.read_text(encoding="utf-8")
    shutil.rmtree("results", ignore_errors=True)
    printed = "\n".join(map(transcript, re.findall(r"^\$ banyan .*", pinned, re.M)))

    if os.environ.get("REWRITE"):
        file.write_text(printed, encoding="utf-8")
        pinned = printed

    difference = difflib.unified_diff(pinned.splitlines(True), printed.splitlines(True), "pinned", "printed")
    check(printed and printed == pinned, f"{file.name} is what its commands print",
          "".join(difference) + "If you intend this change, run `make screens`.")


os.sched_setaffinity(0, [random.choice([*os.sched_getaffinity(0)])])      # `check` prints the number of cores
for scenario in SCENARIOS:
    shutil.copy(scenario, ".")
for screen in sorted(Path(HERE).glob("*.txt")):
    if re.search(os.environ.get("SCREENS", ""), screen.name):
        check_screen(screen)
end()
