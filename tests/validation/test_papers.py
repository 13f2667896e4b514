# SPDX-License-Identifier: GPL-3.0-or-later
"""scenarios/papers/README.md agrees with its scenarios.

With "-m slow" all of them are run, and exactly the listed expectations must miss.  Further arguments, such as
nice-size.ini, select the files to run.
"""
import json
import re
import sys
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal

ROOT = Path(HERE).parents[1]
PAPERS = ROOT / "scenarios" / "papers"
PAGE = (PAPERS / "README.md").read_text(encoding="utf-8")
SCENARIOS = {path.name: path.read_text(encoding="utf-8") for path in sorted(PAPERS.glob("*.ini"))}
MARK = re.compile(r"# (quoted: \S|assumed)")


def table(heading):
    """The rows of the first table below a heading, as dictionaries."""
    section = PAGE.split(f"\n## {heading}\n")[1]
    lines = re.search(r"(^\|.*\n)+", section, re.M)[0].splitlines()
    head, _, *rows = ([cell.strip() for cell in line.split("|")[1:-1]] for line in lines)
    return [dict(zip(head, row)) for row in rows]


def listed(heading, column):
    """The expectations in a column, as (file, name)."""
    return [(row["file"].strip("`"), name) for row in table(heading) for name in re.findall(r"`(.+?)`", row[column])]


def unmarked(text):
    """The settings that have no mark on their line or on a comment line above it."""
    found = []
    section = previous = ""
    for line in text.splitlines():
        if line.startswith("["):
            section = line.strip("[]").split()[0]
        is_setting = re.match(r"(?!title|answer)[\w.-]+ = ", line) and section not in ("expect", "plot", "record")
        if is_setting and not MARK.search(line) and not MARK.match(previous):
            found.append(line)
        previous = line
    return found


def check_files():
    unexplained = [(file, name) for file, text in SCENARIOS.items()
                   for comment, name in re.findall(r"^((?:#.*\n)*)\[expect (.+)\]", text, re.M)
                   if not re.match(r"# (Published|Derived): .*Tolerance:", comment, re.S)]
    equal(unexplained, [], "each expectation states its value and its tolerance")

    for file, text in SCENARIOS.items():
        if MARK.search(text):
            equal(unmarked(text), [], f"{file} marks each setting as quoted or assumed")

    announced = {file for file, text in SCENARIOS.items() if "the exit status is 3" in text}
    equal(announced, {file for file, _ in MISSES}, "exactly the files with misses announce them")


def check_counts():
    known = {(file, name) for file, text in SCENARIOS.items() for name in re.findall(r"^\[expect (.+)\]", text, re.M)}
    rows = DIFFERS + NOT_COMPARABLE
    equal(sorted(rows), sorted(known.intersection(rows)), "each listed expectation exists, and is listed once")

    counts = [len(known) - len(rows), len(DIFFERS), len(NOT_COMPARABLE)]
    sums = [sum(int(row[column]) for row in table("Protocols")) for column in ("agrees", "differs", "not comparable")]
    equal(sums, counts, "the table of protocols counts all expectations")

    sentence = "{} agree, {} differ and {} are not comparable".format(*counts)
    readme = " ".join((ROOT / "README.md").read_text(encoding="utf-8").split())
    check(f" {sentence}" in readme, "the README gives the three counts", sentence)


def check_run(file):
    done = banyan("run", PAPERS / file, "-o", "out", "--fresh", "--format", "json")
    if done.returncode not in (0, 3):
        check(False, f"{file} runs", done.stderr)
        return

    outcomes = json.loads(done.stdout)["expectations"]
    for outcome in outcomes:
        print(f"# {outcome['name']}: {outcome['observed']}, expected {outcome['expected']}")

    missed = {outcome["name"] for outcome in outcomes if not outcome["holds"]}
    equal(missed, {name for owner, name in MISSES if owner == file}, f"exactly the listed expectations of {file} miss")


DIFFERS = listed("Differs", "expectations")
MISSES = DIFFERS + listed("Not comparable", "misses")
NOT_COMPARABLE = listed("Not comparable", "misses") + listed("Not comparable", "hits")

check_files()
check_counts()
if SLOW:
    for scenario in [word for word in sys.argv if word.endswith(".ini")] or SCENARIOS:
        check_run(scenario)
end()
