# SPDX-License-Identifier: GPL-3.0-or-later
"""`run --update` loses no earlier run: not by a kill, not on a full disk, and not from an earlier release."""
import gzip
import os
import random
import resource
import shutil
import signal
import subprocess
import time
from pathlib import Path

from lab import BANYAN, SLOW, banyan, check, end, equal, query, text
from stored import connect, everything, rows_by_run, run, swept

RELEASED = Path(__file__).resolve().parents[2] / "released"
UPDATE = [BANYAN, "run", "s.ini", "-j", "1", "-o", "r", "--update", "--format", "none"]
AFTER_EDIT = [BANYAN, "run", "s.ini", "-j", "1", "--format", "none"]


def restore():
    shutil.rmtree("r", ignore_errors=True)
    shutil.copytree("before", "r")


def recovers(what, command=UPDATE):
    """The state is inspected in a copy, so that only Banyan repairs the original."""
    shutil.rmtree("copy", ignore_errors=True)
    shutil.copytree("r", "copy")
    place = "copy/earlier/1" if os.path.exists("copy/earlier/1") else "copy"
    readable = banyan("compare", place, "--format", "none").returncode == 0 and everything(place) == BEFORE

    again = subprocess.run(command, capture_output=True, check=False)
    finished = again.returncode == 0 and rows_by_run("r") == AFTER
    archived = finished and os.listdir("r/earlier") == ["1"] and everything("r/earlier/1") == BEFORE
    check(readable and archived, what, (readable, finished, archived, again))


def kills():
    os.makedirs("results", exist_ok=True)
    os.symlink("../r", "results/s")
    restore()
    start = time.monotonic()
    subprocess.run(UPDATE, capture_output=True, check=True)
    duration = time.monotonic() - start

    moments = random.Random(1)
    count = 0
    while count < (40 if SLOW else 10):
        restore()
        command = AFTER_EDIT if count % 2 else UPDATE
        with subprocess.Popen(command, stderr=subprocess.PIPE) as process:
            time.sleep(moments.uniform(0, duration))
            process.kill()
            said = process.communicate()[1]
        if process.returncode != -signal.SIGKILL:
            duration *= 0.9
            continue

        count += 1
        phase = "simulating" if b"reused" in said else "copying" if os.path.exists("r/earlier") else "starting"
        recovers(f"kill {count}, while {phase}", command)


def full_disk():
    size = os.path.getsize("before/results.db")
    for limit in 4096, size // 2, size, size + 8192:
        restore()
        done = subprocess.run(UPDATE, capture_output=True, text=True, check=False,
                              preexec_fn=lambda most=limit: resource.setrlimit(resource.RLIMIT_FSIZE, (most, most)))
        check(done.returncode == 1 and "free some space" in done.stderr, f"no space after {limit} B: status 1", done)
        recovers("the same command then finishes")


def open_connection():
    restore()
    with connect("r") as notebook:
        count = "SELECT count(*) FROM run"
        before = notebook.execute(count).fetchall()
        subprocess.run(UPDATE, capture_output=True, check=True)
        equal((before, notebook.execute(count).fetchall()), ([(18,)], [(36,)]), "an open connection sees the new runs")

        run(swept(2), "r", "--update")
        check(rows_by_run("r/earlier/2") == AFTER and query("r/earlier/2")("PRAGMA journal_mode") == [("delete",)],
              "and does not keep the next archive from being a complete, plain file")


def unpack(scenario, name):
    shutil.rmtree("r", ignore_errors=True)
    os.mkdir("r")
    Path("r/results.db").write_bytes(gzip.decompress((scenario.with_suffix("") / "results.db.gz").read_bytes()))
    with connect("r") as db:
        db.executescript(f"CREATE TABLE {name} AS SELECT 'mine' AS note")
        db.executescript(f"CREATE VIEW mine AS SELECT {name}.note FROM {name}")


def releases():
    present = text("--version").split()[1]
    for scenario in sorted(RELEASED.glob("[0-9]*/*.ini" if SLOW else "[0-9]*/file.ini")):
        version = scenario.parent.name
        if version == present:
            continue

        unpack(scenario, name="traffic" if version < "0.7" else "notes")
        before = everything("r"), text("compare", "r", "--all", "--format", "csv")
        done = banyan("run", scenario, "-o", "r", "--update")
        text("run", scenario, "-o", "f", "--fresh")
        check(f"because version {version}" in done.stderr and rows_by_run("r") == rows_by_run("f"),
              f"{version} {scenario.stem}: all runs are repeated", done)
        check((everything("r/earlier/1"), text("compare", "r/earlier/1", "--all", "--format", "csv")) == before,
              f"{version} {scenario.stem}: the archive opens whole, with the user's table and view")


run(swept(1, 5, 9), "before")
run(swept(0, 1, 2, 3, 4, 5), "after")
BEFORE, AFTER = everything("before"), rows_by_run("after")
for test in kills, full_disk, open_connection, releases:
    test()
end()
