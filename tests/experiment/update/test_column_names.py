# SPDX-License-Identifier: GPL-3.0-or-later
"""An added column changes no answer, whatever its name.  Each table gets the columns of all others."""
import os
import shutil
from pathlib import Path

from lab import HERE, check, end, equal, query, text, write
from stored import BASE, alter, exports

ALIASES = {"rowid", "oid", "distance", "runs", "paired", "step", "ends", "stored", "planned", "usual"}


def add_columns(directory):
    columns = query(directory)("SELECT t.type, t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c "
                               "WHERE t.name NOT GLOB '*_block' AND t.name NOT IN ('layout', 'sqlite_stat1')")
    names = ALIASES | {name for _, _, name in columns}

    # One ALTER TABLE for each column would parse the whole schema thousands of times.
    script = "PRAGMA writable_schema = ON;"
    for table, sql in query(directory)("SELECT name, sql FROM sqlite_master WHERE type = 'table'"):
        own = {name for _, owner, name in columns if owner == table}
        if own:
            at = sql.index(" UNIQUE(") if " UNIQUE(" in sql else sql.find(" PRIMARY KEY(")
            at = sql.rindex(",", 0, at) if at > 0 else sql.rindex(")")
            added = "".join(f', "{name}" DEFAULT 7' for name in sorted(names - own))
            script += f"UPDATE sqlite_master SET sql = '{sql[:at]}{added}{sql[at:]}' WHERE name = '{table}';"
    alter(directory, script)


def answers(directory, commands):
    os.chdir(directory)
    found = {words[0]: text(*words) for words in commands}
    text("run", "../s.ini", "-j", 1, "-o", "r", "--replications", 5)
    found["added runs"] = exports("r")["summary.csv"]
    found["the drawn replication"] = query("r")("SELECT value FROM meta WHERE key = 'drawn'")
    found["views"] = [query("r")(f"SELECT * FROM {view}") for view in ("latency", "failed")]

    text("report", "r")
    text("plot", "r")
    found["figures"] = {path.name: path.read_text() for path in Path("r").rglob("*.tsv") if "earlier" not in path.parts}
    text("merge", "r", "-o", "merged")
    found["merge"] = exports("merged")["summary.csv"]

    precise = ["../s.ini", "--set=scenario.precision=50 %", "--set=scenario.precision-metric=events"]
    edited = write("edited.ini", Path("../s.ini").read_text().replace("[variant ", "[variant new-", 1))
    for what, words in ("precision", precise), ("--update", [edited, "--update"]):
        text("run", "-j", 1, "-o", "r", *words)
        found[what] = exports("r")["summary.csv"]
    os.chdir("..")
    return found


COMPARE = ["compare", "r", "--format", "csv"]
SENSITIVITY = ["sensitivity", "../s.ini", "-j", 1, "-o", "r", "--format", "json"]
CALLS = Path(HERE, "../../released/scenarios/calls.ini").read_text()

for name, scenario, commands in ("multicast", BASE, [COMPARE, SENSITIVITY]), ("calls", CALLS, [COMPARE]):
    write("s.ini", scenario)
    os.mkdir(name)
    os.chdir(name)
    for words in ["run", "../s.ini", "-j", 1, "-o", "r"], *commands:
        text(*words)
    os.chdir("..")

    shutil.copytree(name, f"own-{name}")
    add_columns(f"own-{name}/r")
    equal(query(f"own-{name}/r")("SELECT DISTINCT version, value FROM run"), [(7, 7)], f"{name}: the columns are added")

    expected = answers(name, commands)
    for what, answer in answers(f"own-{name}", commands).items():
        check(answer and answer == expected[what], f"{name}: {what}")
end()
