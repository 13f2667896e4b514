# SPDX-License-Identifier: GPL-3.0-or-later
"""An update reuses the runs of the copies in earlier/, and has the results of a fresh run."""
import functools
import os
import random
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

from lab import BANYAN, SLOW, check, end, equal, query, text, write
from stored import BASE, alter, each_in_its_directory, exports, rows_by_run, run, swept

OTHER = BASE.replace("nodes = 40", "nodes = 30")


@functools.cache
def fresh(scenario):
    shutil.rmtree("f", ignore_errors=True)
    run(scenario, "f")
    return rows_by_run("f"), exports("f")


def is_fresh(scenario):
    return (rows_by_run("r"), exports("r")) == fresh(scenario)


def update(scenario, *words):
    """Returns the number of reused runs; None after an error."""
    done = run(scenario, "r", *words)
    found = re.search(r"(\d+) of \d+ runs reused", done.stderr)
    return None if done.returncode or not found else int(found[1])


def timings():
    """A run that is simulated again, even if only for figures, gets another time."""
    return query("r")("SELECT id, wall_s FROM run")


def undo():
    run(BASE, "r")
    before = timings()
    for edited in OTHER, BASE.replace("degree = 6", "degree = 3"), BASE + "[variant c]\noverlay.kind = ring\n" \
            "protocol.kind = gossip\n", swept(20, 40):
        update(edited)
        equal((update(BASE), timings() == before, is_fresh(BASE)), (6, True, True), "an undo simulates nothing")


def several_copies():
    for scenario in swept(1, 2), swept(3, 4), swept(5, 6):
        run(scenario, "r")
    equal((update(swept(6, 1, 7, 4)), is_fresh(swept(6, 1, 7, 4))), (18, True), "three sources and a new point")

    fewer = swept(2, 3).replace("replications = 3", "replications = 2")
    equal((update(fewer), is_fresh(fewer)), (8, True), "a copy adds no replication that the scenario lacks")


def input_files():
    scenario = BASE.replace("publications = 3", "size = empirical(sizes.txt)")
    reused = []
    for size in 1, 2, 1, 3:
        write("sizes.txt", f"{size} kB\n")
        reused.append(update(scenario))
    equal(reused[1:], [0, 6, 0], "a copy needs the same input files")


def after_fresh():
    run(BASE, "r")
    update(OTHER)
    run(OTHER, "r", "--fresh")
    equal([update(BASE), update(OTHER)], [0, 6], "the copies from before --fresh are not used, but later ones are")


def fresh_makes_first_copy():
    run(BASE, "r")
    alter("r", "CREATE TABLE mine(x)")
    run(OTHER, "r", "--fresh")
    equal((os.listdir("r/earlier"), update(BASE)), (["1"], 0), "the copy that --fresh makes is not used")


def merged_after_deleting():
    run(BASE, "r")
    update(OTHER)
    os.remove("r/results.db")
    run(OTHER, "task")
    text("merge", "task", "-o", "r")
    equal(update(BASE), 0, "merged results do not use the copies of the deleted ones")


def snapshot(directory):
    return {path: path.is_file() and path.read_bytes() for path in Path(directory).rglob("*")}


def overwrite(path, place, data):
    with open(path, "r+b") as file:
        file.seek(place)
        file.write(data)


def damaged_copies():
    run(BASE, "before")
    run(OTHER, "before")
    run(swept(9), "foreign")
    copy = "r/earlier/1/results.db"
    size = os.path.getsize("before/earlier/1/results.db")
    damages = {
        "missing": lambda: os.remove(copy),
        "empty": lambda: os.truncate(copy, 0),
        "truncated": lambda: os.truncate(copy, size // 2),
        "text": lambda: write(copy, "no database\n" * 100),
        "overwritten": lambda: overwrite(copy, size // 2, b"\xff" * 9000),
        "a pipe": lambda: (os.remove(copy), os.mkfifo(copy)),
        "a directory": lambda: (os.remove(copy), os.mkdir(copy)),
        "of another study": lambda: shutil.copy("foreign/results.db", copy),
        "of another program": lambda: (os.remove(copy), alter("r/earlier/1", "CREATE TABLE meta(x)")),
        "of another version": lambda: alter("r/earlier/1", "UPDATE meta SET value = '1.2.0' WHERE key = 'version'"),
        "with another value": lambda: alter("r/earlier/1", "UPDATE metric SET value = 7 WHERE name = 'messages'"),
        "without a table": lambda: alter("r/earlier/1", "DROP TABLE run"),
        "with an endless view": lambda: alter("r/earlier/1", """DROP TABLE meta; CREATE VIEW meta(key, value) AS
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i, i FROM n"""),
    }
    for name, damage in damages.items():
        shutil.rmtree("r", ignore_errors=True)
        shutil.copytree("before", "r")
        damage()
        before = snapshot("r/earlier/1")
        equal((update(BASE), is_fresh(BASE), snapshot("r/earlier/1") == before), (0, True, True), f"a copy: {name}")


def after_failures():
    run(BASE, "r")
    failing = BASE.replace("kary-tree\noverlay.arity = 3", "random-regular\noverlay.degree = 1")
    failing = failing.replace("degree = 6", "degree = 1").replace("[overlay]", "[overlay]\ndisconnected = refuse")
    for _ in range(2):
        run(failing, "r")
    finished = query("r")("SELECT count(*) FROM run WHERE status = 'done'")
    equal((finished, update(BASE), is_fresh(BASE)), ([(0,)], 6, True), "an edit without a finished run is undone")


def sequences():
    moments = random.Random(1)
    scenarios = [swept(1, 2), swept(2, 3), swept(3, 1).replace("degree = 6", "degree = 4"), OTHER]
    start = time.monotonic()
    run(scenarios[0], "r")
    duration = time.monotonic() - start

    for step in range(60 if SLOW else 6):
        write("s.ini", moments.choice(scenarios))
        with subprocess.Popen([BANYAN, "run", "s.ini", "-o", "r", "-j", "1", "--format", "none"],
                              stderr=subprocess.DEVNULL) as process:
            time.sleep(moments.uniform(0, duration))
            process.send_signal(moments.choice([signal.SIGINT, signal.SIGKILL]))

        scenario = moments.choice(scenarios)
        done = run(scenario, "r")
        check(done.returncode == 0 and is_fresh(scenario), f"edit {step}, after an interrupted one", done)


each_in_its_directory([undo, several_copies, input_files, after_fresh, fresh_makes_first_copy, merged_after_deleting,
                       damaged_copies, after_failures, sequences], [])
end()
