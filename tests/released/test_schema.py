# SPDX-License-Identifier: GPL-3.0-or-later
"""New results have the tables and views of the last release, unless the schema has a new number."""
import gzip
from pathlib import Path

from by_hand import scenario
from lab import HERE, check, end, query, run

last = max(Path(HERE).glob("*.*.*"), key=lambda release: tuple(map(int, release.name.split("."))))
Path("released").mkdir()
Path("released/results.db").write_bytes(gzip.decompress(min(last.glob("*/results.db.gz")).read_bytes()))

then, now = query("released"), run(scenario(""), "-j", 1)
DEFINITIONS = "SELECT name, sql FROM sqlite_master"
changed = {name for name, _ in set(then(DEFINITIONS)) ^ set(now(DEFINITIONS))}
check(not changed or now("PRAGMA user_version") > then("PRAGMA user_version"),
      "a changed schema has a new number", changed)
end()
