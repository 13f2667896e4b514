# SPDX-License-Identifier: GPL-3.0-or-later
"""What a user has added to results.db is kept, or a note says that it is now only in a copy."""
import gzip
import os
import shutil
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, text, write
from stored import ADDITIONS, BASE, STAR, alter, each_in_its_directory, ends, is_kept, run

RELEASED = Path(HERE, "../../released")
NAMED = {f"mine_{chr(ord('a') + i)}": sql.replace("NAME", f"mine_{chr(ord('a') + i)}")
         for i, sql in enumerate(ADDITIONS)}


def unpack(release, directory):
    shutil.copytree(RELEASED / release / "file", directory)
    Path(directory, "results.db").write_bytes(gzip.decompress(Path(directory, "results.db.gz").read_bytes()))


def upgrade(directory):
    return banyan("run", RELEASED / "scenarios/file.ini", "-o", directory, "--update", "-j", 1)


def each_alone():
    run(STAR, "first")
    hidden_by_name = {"run_run": "CREATE INDEX run_run ON run(seed)",
                      "summary": "CREATE TRIGGER summary AFTER UPDATE ON run BEGIN SELECT 1; END"}
    for name, sql in {**NAMED, **hidden_by_name}.items():
        shutil.copytree("first", name)
        alter(name, sql)
        done = run(STAR, name, "--fresh", "--format", "none")
        check(done.returncode == 0 and is_kept(name, sql, name, done.stderr), f"--fresh: {sql}", done)


def all_together():
    for directory, words in ("more", ["--replications", 3]), ("update", ["--update", "--seed", 5]):
        run(STAR, directory)
        alter(directory, ";".join(NAMED.values()))
        done = run(STAR, directory, *words)
        lost = [sql for name, sql in NAMED.items() if not is_kept(directory, sql, name, done.stderr)]
        check(done.returncode == 0 and not lost, f"{words[0]} loses nothing", f"{lost}\n{done}")
    check(not os.path.exists("more/earlier"), "added runs that replace no values need no copy")


def upgrades():
    for release in "0.2.0", "0.9.0":
        unpack(release, release)
        alter(release, ";".join(NAMED.values()))
        done = upgrade(release)

        lost = [sql for name, sql in NAMED.items() if not is_kept(release, sql, name, done.stderr)]
        check(done.returncode == 0 and not lost, f"{release}: the upgrade loses nothing", f"{lost}\n{done}")


def redefinitions():
    run(STAR, "first")
    for kind, name, definition in [("view", "failed", "AS SELECT 'mine'"),
                                   ("view", "outcome", "AS SELECT * FROM run, metric"),
                                   ("index", "node_run", "ON node(run, node DESC)"),
                                   ("trigger", "metric_delete", "INSTEAD OF DELETE ON metric BEGIN SELECT 1; END")]:
        sql = f"CREATE {kind.upper()} {name} {definition}"
        shutil.copytree("first", name)
        unpack("0.9.0", f"old-{name}")
        for directory in name, f"old-{name}":
            alter(directory, f"DROP {kind} {name}; {sql}")
            done = run(STAR, name, "--fresh") if directory == name else upgrade(directory)
            check(f"only in that copy: {kind} {name}\n" in done.stderr and is_kept(directory, sql, name, done.stderr),
                  f"{directory}: a redefined {kind} counts as an addition", done)


def unchanged_releases():
    for release in sorted(path.parent.name for path in RELEASED.glob("*/file")):
        unpack(release, release)
        alter(release, "UPDATE meta SET value = '../file.ini' WHERE key = 'path'")
        done = banyan("run", write("file.ini", STAR), "-j", 1, "-o", release, "--fresh")
        check(done.returncode == 0 and not [*Path(release).glob("earlier/*/results.db")],
              f"{release}: its own definitions are no additions", done)


def unknown_schemas():
    for directory, sql in [("later", "PRAGMA user_version = 999"),
                           ("view", "DROP VIEW series; CREATE VIEW series AS SELECT 1")]:
        run(STAR, directory)
        alter(directory, f"CREATE TABLE mine AS SELECT 7; {sql}")
        done = run(STAR, directory, "--fresh")
        copy = f"{directory}/earlier/1"
        check(done.returncode == 0 and copy in done.stderr and query(copy)("SELECT * FROM mine") == [(7,)],
              f"--fresh keeps a copy after {sql}", done)


def deleted_rows_of_meta():
    run(STAR, "r")
    alter("r", "ALTER TABLE meta ADD mine; INSERT INTO meta VALUES('system_error', 'yes', 7)")
    done = run(STAR, "r", "--replications", 3)
    check("column meta.mine" in done.stderr and query("r/earlier/1")("SELECT sum(mine) FROM meta") == [(7,)],
          "the value in a row that no longer applies is in the copy", done)


def repeated_trials():
    """A trial is repeated if it was stored with another budget."""
    words = "sensitivity", write("s.ini", STAR), "-j", 1, "-o", "r"
    text(*words)
    (directory,) = [path.parent for path in Path("r").rglob("results.db")]
    tables = "changed_run", "changed_metric", "changed_result"
    for table in tables:
        alter(directory, f"ALTER TABLE {table} ADD mine; UPDATE {table} SET mine = 7")
    alter(directory, "UPDATE changed_result SET budget_events = 1, budget_bytes = 1")

    text(*words)
    equal(query(directory)("SELECT DISTINCT budget_events FROM changed_result"), [(None,)], "all trials are repeated")
    for table in tables:
        equal(query(directory)(f"SELECT DISTINCT mine FROM {table}"), [(7,)], f"the values in {table} stay")


def replaced_rows():
    """Figures show the run that is closest to the mean, so another number of runs can replace their rows."""
    replaced = 0
    for before, after in (2, 12), (12, 2), (1, 3), (3, 1):
        directory = f"{before}-{after}"
        run(BASE, directory, "--replications", before)
        alter(directory, "ALTER TABLE node ADD rack; UPDATE node SET rack = 'r' || node")
        values = "SELECT run, rack FROM node WHERE rack NOT NULL"
        mine = query(directory)(values)

        done = run(BASE, directory, "--replications", after)
        if query(directory)(values) == mine:
            check("only in" not in done.stderr, f"{directory}: values that stay get no note", done)
        else:
            replaced += 1
            check("only in that copy: the values of replaced rows in column node.rack" in done.stderr and
                  query(f"{directory}/earlier/1")(values) == mine, f"{directory}: the note leads to the values", done)
    check(replaced > 0, "some rows were replaced")


def columns_of_blocks():
    run(STAR, "r")
    alter("r", "ALTER TABLE layout ADD mine; ALTER TABLE metric_block ADD mine; UPDATE metric_block SET mine = 1")
    values = "SELECT DISTINCT run FROM metric_block WHERE mine ORDER BY run"
    done = run(STAR, "r", "--replications", 3)
    check(done.returncode == 0 and query("r")(values) == [(1,), (2,)], "packed tables take more runs", done)

    ends(run(STAR, "r", "--only", "default:0:0"), 0, "replaced rows in column metric_block.mine",
         "a note names the values that a repeated run replaces")
    equal(query("r/earlier/1")(values), [(1,), (2,)], "they are in the copy")


each_in_its_directory([each_alone, all_together, upgrades, redefinitions, unchanged_releases,
                       unknown_schemas, deleted_rows_of_meta, repeated_trials, replaced_rows, columns_of_blocks],
                      with_python=[])
end()
