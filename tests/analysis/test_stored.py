# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches that version 0.4.0 has stored go on, keep their runs, and end with the answer of that version."""
import gzip
import json
import os

from lab import HERE, ask, check, end, equal, query

STORED = f"{HERE}/stored-0.4.0"


def go_on(command, rows):
    """Returns the stored rows before and after the command, its answer, and that of 0.4.0."""
    os.mkdir(command)
    with gzip.open(f"{STORED}/{command}.db.gz") as packed, open(f"{command}/results.db", "wb") as database:
        database.write(packed.read())
    before = query(command)(rows)
    answer = ask(command, f"{STORED}/search.ini", "-o", command)
    with open(f"{STORED}/{command}.json", encoding="utf-8") as file:
        then = json.load(file)
    return before, query(command)(rows), answer, then


def searching_runs(answer):
    return answer["runs"] - sum(setting["confirming_runs"] for setting in answer["settings"])


before, after, answer, then = go_on("tune", "SELECT run, value FROM metric WHERE name = 'wall_s'")
equal((answer["best"], searching_runs(answer), answer["settings"][0]["verdict"]),
      (then["best"], searching_runs(then), "misses"), "the search of tune ends as in 0.4.0")
check(len(before) == 9 and set(before) < set(after) and len(after) == answer["runs"], "and does only the missing runs",
      (before, after))

before, after, answer, then = go_on("sensitivity", "SELECT * FROM changed_run JOIN changed_metric ON run = id")
equal((answer["variants"], set(then["tried"]) - set(answer["tried"])), (then["variants"], set()),
      "sensitivity ends with the same values, and tries the same keys")
check(before and set(before) <= set(after), "and keeps the stored runs")
end()
