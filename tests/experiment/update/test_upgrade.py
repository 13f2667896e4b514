# SPDX-License-Identifier: GPL-3.0-or-later
"""After an upgrade, `run --update` says which metrics have changed.  An SQL query on both databases is the oracle."""
import gzip
import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import BASE, alter, connect, each_in_its_directory, run, swept

RELEASED = Path(__file__).resolve().parents[2] / "released"
# A metric that Banyan no longer has is no difference.
REMOVED = ("recovery_ms", "outage_ms", "recovered_share", "delivery_drop_ms", "delivery_recovered",
           "delivery_ratio_at_send", "delivery_ratio_since", "delivery_ratio_since_own", "latency_since_p99_ms",
           "window_start_s", "delivery_ratio_slowest", "latency_slowest_mean_ms", "latency_lossiest_mean_ms",
           "latency_lossiest_p99_ms")
LISTED = 50
PAIRS = """FROM old.run a JOIN main.run b USING (variant, point, replication)
           JOIN then_ ON then_.run = a.id LEFT JOIN now ON now.run = b.id AND now.name = then_.name
           WHERE then_.name NOT IN ('wall_s', 'events_per_s') AND NOT is_removed(then_.name)
           AND ((then_.value IS NULL) <> (now.value IS NULL)
           OR abs(then_.value - now.value) > 1e-12 * abs(then_.value) + 1e-6 * (then_.name LIKE '%!_ms%' ESCAPE '!')
           OR then_.denominator > 0 AND abs(then_.denominator - now.denominator) > 1e-12 * then_.denominator)"""


def expected(copy="r/earlier/1"):
    """Returns the numbers of differing and of common runs, and for each changed metric its runs and largest change."""
    with connect("r") as db:
        db.create_function("is_removed", 1, lambda name: name.partition("[")[0] in REMOVED)
        db.executescript(f"ATTACH 'file:{copy}/results.db?immutable=1' AS old;"
                         "CREATE TEMP TABLE then_ AS SELECT * FROM old.metric;"
                         "CREATE TEMP TABLE now AS SELECT * FROM main.metric; CREATE INDEX temp.i ON now(run, name)")
        common, = db.execute("SELECT count(*) FROM old.run JOIN run USING (variant, point, replication)").fetchone()
        differing, = db.execute(f"SELECT count(DISTINCT a.id) {PAIRS}").fetchone()
        metrics = db.execute(f"SELECT then_.name, count(*), max(abs(then_.value - now.value)) {PAIRS} GROUP BY 1")
        return differing, common, {name: (runs, rounded(change)) for name, runs, change in metrics}


def rounded(change):
    return None if change is None else float(f"{change:.4g}")


def verdict(notes):
    """Returns the same from the notes of a command; None if they have no verdict."""
    same = re.search(r"no metric differs .*\((\d+) runs? compared", notes)
    if same:
        return 0, int(same[1]), {}

    counts = re.search(r"results differ .* in (\d+) of (\d+) run", notes)
    lines = re.findall(r"^  (\S+), in (\d+) runs?: (the denominator )?(.*?) then, (.*?) now", notes, re.MULTILINE)
    metrics = {name: (int(runs), None if "no value" in (then, now) else
                      0 if denominator else rounded(abs(float(then) - float(now))))
               for name, runs, denominator, then, now in lines}
    return counts and (int(counts[1]), int(counts[2]), metrics)


def unpack(scenario):
    shutil.rmtree("r", ignore_errors=True)
    os.mkdir("r")
    Path("r/results.db").write_bytes(gzip.decompress((scenario.with_suffix("") / "results.db.gz").read_bytes()))


def releases():
    present = text("--version").split()[1]
    changed = 0
    for scenario in sorted(RELEASED.glob("[0-9]*/*.ini")):
        if scenario.parent.name == present:
            continue

        unpack(scenario)
        done = banyan("run", scenario, "-o", "r", "-j", 1, "--update", "--format", "none")
        got, (differing, common, metrics) = verdict(done.stderr), expected()
        if got and len(got[2]) == LISTED < len(metrics):
            metrics = {name: metrics.get(name) for name in got[2]}
        equal(got, (differing, common, metrics), f"{scenario.parent.name} {scenario.stem}")
        changed += differing > 0
    check(changed > 0, f"{changed} of these studies change")


def of_another_version(scenario, sql="", *words):
    shutil.rmtree("r", ignore_errors=True)
    run(scenario, "r", *words)
    alter("r", f"UPDATE meta SET value = '1.2.0' WHERE key = 'version'; {sql}")


def kinds_of_change():
    of_another_version(BASE, "DELETE FROM metric WHERE name = 'hops_mean'")
    done = run(BASE, "r", "--update")
    equal(verdict(done.stderr), (0, 6, {}), "a new metric is no difference")
    check(all(word in done.stderr for word in ("1.2.0", "intervals", "release notes")), "the limits are named", done)
    equal(verdict(run(BASE, "r", "--update").stderr), None, "the verdict comes once")

    of_another_version(BASE, """UPDATE metric SET value = value + run WHERE name = 'messages' AND run IN (2, 5, 3);
                                UPDATE metric SET value = NULL WHERE name = 'hops_mean' AND run = 2;
                                UPDATE metric SET denominator = 1 WHERE name = 'delivery_ratio' AND run = 6""")
    done = run(BASE, "r", "--update")
    equal(verdict(done.stderr), (4, 6, {"messages": (3, 5), "hops_mean": (1, None), "delivery_ratio": (1, 0)}),
          "values, missing values and denominators")
    check(re.search(r"messages.*tree, replication 2", done.stderr), "the run with the largest change is named", done)


def with_an_edit():
    of_another_version(swept(1, 5), "UPDATE metric SET value = value + 7 WHERE name = 'messages' AND run = 4")
    done = run(swept(5, 9, 2), "r", "--update")
    equal((verdict(done.stderr), expected()), ((1, 6, {"messages": (1, 7)}),) * 2, "unedited sweep points are compared")
    check("(12 runs)" in done.stderr, "and the others are counted", done)

    of_another_version(BASE)
    done = run(BASE.replace("nodes = 40", "nodes = 41"), "r", "--update")
    check(not verdict(done.stderr) and "not compared" in done.stderr, "an edit of all runs is no difference", done)

    scenario = BASE.replace("publications = 3", "size = empirical(sizes.txt)")
    write("sizes.txt", "1 kB\n")
    of_another_version(scenario)
    write("sizes.txt", "2 kB\n")
    done = run(scenario, "r", "--update")
    check(not verdict(done.stderr) and "not compared" in done.stderr, "nor is an edited input file", done)


# While the file `hold` exists, the run with this number waits.  While `fail` exists, each one fails.
HELD = """import os, pathlib, time, banyan
class Held(banyan.Protocol):
    def publish(self, publication):
        assert not os.path.exists("fail")
        with open("log", "a") as log:
            log.write("x")
        while os.path.exists("hold") and os.path.getsize("log") == os.path.getsize("hold"):
            pathlib.Path("waiting").touch()
            time.sleep(0.01)
    def receive(self, sender, message):
        pass
"""
HOLDING = BASE.replace("= tree", "= held").replace("= flood", "= held").replace("publications = 3", "publications = 1")
PLUGIN = "--plugin", "held.py"
CHANGE = "UPDATE metric SET value = value + 1 WHERE name = 'messages' AND run IN (1, 6)"


def interrupt(number, how):
    write("log", "")
    write("hold", "x" * number)
    with subprocess.Popen([BANYAN, "run", "s.ini", "-o", "r", "-j", "1", "--update", *PLUGIN],
                          stderr=subprocess.DEVNULL) as process:
        while not os.path.exists("waiting") and process.poll() is None:
            time.sleep(0.01)
        process.send_signal(how)
    os.remove("hold")
    time.sleep(0.05)
    Path("waiting").unlink(missing_ok=True)


def interrupted():
    write("held.py", HELD)
    for stops, words in ([(1, signal.SIGKILL)] * 2, ()), ([(3, signal.SIGINT)], ("--update",)):
        of_another_version(HOLDING, CHANGE, *PLUGIN)
        for stop in stops:
            interrupt(*stop)
        stored = query("r")("SELECT count(*) FROM run")[0][0]
        done = run(HOLDING, "r", *PLUGIN, *words)
        equal((stored, verdict(done.stderr)), (stops[0][0] - 1, (2, 6, {"messages": (2, 1)})),
              f"interrupted after {stored} runs")

    of_another_version(HOLDING, CHANGE, *PLUGIN)
    interrupt(3, signal.SIGINT)
    shutil.rmtree("r/earlier/1")
    done = run(HOLDING, "r", *PLUGIN)
    check(done.returncode == 0 and re.search("not compared.*r/earlier/1", done.stderr), "a deleted copy", done)

    of_another_version(HOLDING, CHANGE, *PLUGIN)
    interrupt(3, signal.SIGINT)
    shutil.rmtree("r/earlier")
    done = run(HOLDING + "[variant c]\noverlay.kind = ring\nprotocol.kind = held\n", "r", *PLUGIN, "--update")
    check(done.returncode == 0 and re.search("not compared.*r/earlier/1", done.stderr), "a new copy in its place", done)

    of_another_version(HOLDING, "", *PLUGIN)
    write("fail", "")
    equal(verdict(run(HOLDING, "r", *PLUGIN, "--update").stderr), (6, 6, {}), "a run that fails now is a difference")


each_in_its_directory([releases, kinds_of_change, with_an_edit], with_python=[interrupted])
end()
