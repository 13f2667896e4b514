# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches that version 0.4.0 has stored get no further runs.  Repeated, they end with the answer of that version."""
import gzip
import json
import os

from lab import HERE, ask, check, end, equal, query, says

STORED = f"{HERE}/stored-0.4.0"


def repeat(command, rows):
    """Returns the answer of the command, and that of 0.4.0."""
    os.mkdir(command)
    with gzip.open(f"{STORED}/{command}.db.gz") as packed, open(f"{command}/results.db", "wb") as database:
        database.write(packed.read())
    before = query(command)(rows)

    words = command, f"{STORED}/search.ini", "-o", command, "-j", 1
    says(2, "add --update", f"{command} refuses to add runs", *words)
    answer = ask(*words, "--update")
    check(before and query(f"{command}/earlier/1")(rows) == before, "--update moves the stored runs to earlier/")

    with open(f"{STORED}/{command}.json", encoding="utf-8") as file:
        return answer, json.load(file)


def searching_runs(answer):
    return answer["runs"] - sum(setting["confirming_runs"] for setting in answer["settings"])


answer, then = repeat("tune", "SELECT run, value FROM metric WHERE name = 'wall_s'")
equal((answer["best"], searching_runs(answer), answer["settings"][0]["verdict"]),
      (then["best"], searching_runs(then), "misses"), "the search of tune ends as in 0.4.0")

answer, then = repeat("sensitivity", "SELECT * FROM changed_run JOIN changed_metric ON run = id")
equal((answer["variants"], set(then["tried"]) - set(answer["tried"])), (then["variants"], set()),
      "sensitivity ends with the same values, and tries the same keys")
end()
