# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of stored results share: a scenario, and ways to compare results."""
import contextlib
import os
import sqlite3
from pathlib import Path

from lab import banyan, check, write

TIMINGS = ("wall_s", "events_per_s")
BASE = """[scenario]
replications = 3
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 40
[workload news]
kind = publish
publications = 3
start = 1 s
[failure crashes]
kind = crash
at = 0 s
spare = source
fraction = 30 %
[variant tree]
overlay.kind = kary-tree
overlay.arity = 3
protocol.kind = tree
[variant mesh]
overlay.kind = random-regular
overlay.degree = 6
protocol.kind = flood
"""


def swept(*percents):
    return BASE + "[sweep]\nnetwork.loss = " + ", ".join(f"{percent} %" for percent in percents) + "\n"


def run(scenario, directory, *words):
    Path("s.ini").write_text(scenario)
    return banyan("run", "s.ini", "-j", 1, "-o", directory, *words)


def each_in_its_directory(tests, with_python):
    """Calls the test functions.  Those in `with_python` need the Python bridge."""
    has_python = "built without Python" not in banyan("list", "protocols", "--plugin", write("empty.py", "")).stderr
    if not has_python:
        check(True, "plug-ins # SKIP libpython3-dev is not installed")

    for test in tests + with_python * has_python:
        os.mkdir(test.__name__)
        os.chdir(test.__name__)
        test()
        os.chdir("..")


def connect(directory):
    return contextlib.closing(sqlite3.connect(f"{directory}/results.db"))


def rows_by_run(directory):
    """Maps (run id, table) to its rows in the stored order, without timings.  Reads each table that has runs."""
    found = {}
    with connect(directory) as db:
        for row in db.execute("SELECT id, variant, point, replication, seed, status, events FROM run"):
            found[row[0], "run"] = [row]

        names = db.execute("SELECT replace(t.name, '_block', '') FROM sqlite_master t, pragma_table_info(t.name) c "
                           "WHERE t.type = 'table' AND c.name = 'run'").fetchall()
        for name, in names:
            for row in db.execute(f"SELECT * FROM {name}"):
                if row[1] not in TIMINGS:
                    found.setdefault((row[0], name), []).append(row)
    return found


def everything(directory):
    """Returns the schema and all rows of all tables, with timings."""
    with connect(directory) as db:
        objects = db.execute("SELECT type, name, sql FROM sqlite_master").fetchall()
        rows = [db.execute(f"SELECT * FROM {name}").fetchall() for kind, name, _ in objects if kind == "table"]
        return objects, rows, db.execute("PRAGMA user_version").fetchall()


def exports(directory):
    return {name: [line for line in Path(directory, name).read_text().splitlines()
                   if not any(timing in line for timing in TIMINGS)]
            for name in ("summary.csv", "summary.json", "runs.csv", "quantiles.csv")}


# Ten leaves, each 10 ms from the source.
STAR = """[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = star
nodes = 11
[workload news]
kind = publish
publications = 1
[protocol]
kind = flood
"""


def ends(done, status, part, what):
    check(done.returncode == status and part in done.stderr, what, done)


def alter(directory, sql):
    with connect(directory) as db:
        db.executescript(sql)


# What users add to their results.  NAME stands for a name of their own.
ADDITIONS = [
    "CREATE TABLE NAME(note TEXT PRIMARY KEY)",
    "CREATE VIEW NAME AS SELECT variant FROM run",
    "ALTER TABLE run ADD NAME",
    "ALTER TABLE run ADD NAME DECIMAL(5, 2) NOT NULL DEFAULT 7 CHECK (NAME IN (7, 8))",
    "ALTER TABLE run ADD \"NAME, (\"\"\" TEXT COLLATE NOCASE DEFAULT 'a, '')b' REFERENCES meta(key)",
    "ALTER TABLE run ADD NAME AS (max(replication, 0) / 2.0)",
    "ALTER TABLE node ADD NAME GENERATED ALWAYS AS (node + 1) VIRTUAL",
    "ALTER TABLE problem ADD NAME AS (length(message)) STORED",
    "ALTER TABLE meta ADD NAME",
    "CREATE INDEX NAME ON run(replication)",
    "CREATE INDEX NAME ON node(node + 1 DESC) WHERE node > 0",
    "CREATE UNIQUE INDEX NAME ON run(variant, point, replication)",
    "CREATE TRIGGER NAME AFTER UPDATE ON run BEGIN SELECT 1; SELECT 2; END",
    "CREATE TRIGGER NAME BEFORE DELETE ON node BEGIN SELECT raise(ABORT, 'no'); END",
    "CREATE TRIGGER NAME INSTEAD OF INSERT ON summary BEGIN SELECT 1; END",
]


def has_addition(directory, sql):
    """True if the schema has the text of the statement; of a column, its definition."""
    with connect(directory) as db:
        return any(sql.split(" ADD ")[-1] in (text or "") for text, in db.execute("SELECT sql FROM sqlite_master"))


def is_kept(directory, sql, name, notes):
    """True if an addition is still in the results, or in a copy that a note names for it."""
    copies = [line.split("kept in ")[1].split(";")[0] for line in notes.splitlines()
              if name in line.partition("only in that copy")[2]]
    return not copies if has_addition(directory, sql) else any(has_addition(copy, sql) for copy in copies)


def contents(directory):
    """Returns the contents of all regular files below a directory."""
    return {path.read_bytes() for path in Path(directory).rglob("*") if path.is_file()}
