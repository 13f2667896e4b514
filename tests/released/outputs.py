#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records or checks the form of what commands write; usage: BANYAN=PROGRAM outputs.py record|check DIRECTORY

DIRECTORY/commands has one command per line, with the files that it writes.  The form of a CSV file is its first line,
and that of JSON is the path and type of each member.  Later releases may add columns at the end, and members.
"""
import collections
import csv
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path


def members(value: object, path: str) -> Iterator[str]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from members(member, f"{path}.{name}")
    elif isinstance(value, list):
        for element in value:
            yield from members(element, f"{path}[]")
    kind = "number" if type(value) in (int, float) else type(value).__name__
    yield path if value is None else f"{path}: {kind}"


def form_of(text: str) -> dict[str, list[str]]:
    if text.startswith(("{", "[")):
        return {"members": sorted(set(members(json.loads(text), "")))}
    return {"columns": next(csv.reader(text.splitlines()), [])}


def forms(directory: Path) -> Iterator[tuple[str, dict]]:
    """Runs the commands in a copy of the directory.  The file "-" is the standard output."""
    with tempfile.TemporaryDirectory() as place:
        shutil.copytree(directory, place, dirs_exist_ok=True)
        for line in (directory / "commands").read_text().splitlines():
            if line.startswith("#"):
                continue
            command, files = line.split(" > ")
            done = subprocess.run([os.environ["BANYAN"], *shlex.split(command)], cwd=place, text=True,
                                  capture_output=True, check=False)
            if done.returncode:
                print("#", done.stderr.replace("\n", "\n# "))
            for name in files.split():
                text = done.stdout if name == "-" else Path(place, name).read_text()
                yield f"{command} > {name}", {"status": done.returncode, **form_of(text)}


def fixed_members(form: dict) -> list[str]:
    """The parameters that `choose` selects for a family are its result, so only their type belongs to the form."""
    return [re.sub(r"^(\.families\[\]\.keys\.)[^:]+", r"\1*", member) for member in form.get("members", [])]


def present_members(form: dict) -> set[str]:
    return {*fixed_members(form), *(member.split(": ")[0] for member in fixed_members(form))}


def is_in_empty_list(member: str, present: set[str]) -> bool:
    lists = [member[:found.start()] for found in re.finditer(r"\[\]", member)]
    return any(f"{path}: list" in present and f"{path}[]" not in present for path in lists)


def losses(then: dict, now: dict, elsewhere: set[str]) -> Iterator[str]:
    """A list may have become empty, if its members are `elsewhere`: in another output of the same command."""
    if then["status"] != now["status"]:
        yield f"the exit status was {then['status']}, and is {now['status']}"
    columns = now.get("columns", [])
    for place, column in enumerate(then.get("columns", [])):
        if columns[place:place + 1] != [column]:
            yield f"column {place + 1} was {column}, and is {columns[place:place + 1]}"
            break
    present = present_members(now)
    for member in fixed_members(then):
        if member not in present and not (member in elsewhere and is_in_empty_list(member, present)):
            yield f"{member} is gone"


def main(action: str, directory: Path) -> None:
    stored = directory / "forms.json"
    if action == "record":
        stored.write_text(json.dumps(dict(forms(directory)), indent=0) + "\n")
        return
    released = json.loads(stored.read_text())
    now = dict(forms(directory))
    of_command = collections.defaultdict(set)
    for name, form in now.items():
        of_command[name.split()[0]] |= present_members(form)

    lost = [f"{name}: {loss}" for name, form in now.items()
            for loss in losses(released[name], form, of_command[name.split()[0]])]
    print("\n".join(lost) or f"{len(released)} outputs keep their form")
    sys.exit(bool(lost))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
