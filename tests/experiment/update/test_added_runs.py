# SPDX-License-Identifier: GPL-3.0-or-later
"""After runs are added to the results of an earlier release, they show the same numbers as fresh ones."""
import gzip
import os
from pathlib import Path

from lab import HERE, check, end, equal, query, text
from stored import BASE, TIMINGS, alter, each_in_its_directory, ends, everything, exports, rows_by_run, run

RELEASED = Path(HERE, "../../released")
AS_EARLIER = """UPDATE meta SET value = '1.0.0' WHERE key = 'version';
                DELETE FROM metric WHERE name LIKE 'latency_m%';
                DELETE FROM series WHERE name = (SELECT min(name) FROM series);
                DELETE FROM run_facts;
                UPDATE risk SET tries = 77;"""


def table(screen):
    """Leaves out the lines about the directory and the time."""
    return [line for line in screen.splitlines() if not any(word in line for word in ("-dir", " runs in ", "stored"))]


def releases():
    for scenario in sorted(RELEASED.glob("[1-9]*/*.ini")):
        what = f"{scenario.parent.name}-{scenario.stem}"
        old, new = f"{what}-old-dir", f"{what}-new-dir"
        os.mkdir(old)
        Path(old, "results.db").write_bytes(gzip.decompress((scenario.with_suffix("") / "results.db.gz").read_bytes()))
        alter(old, (RELEASED / "corrected.sql").read_text(encoding="utf-8"))

        screens = [table(text("run", scenario, "-j", 1, "-o", place, "--replications", 3)) for place in (old, new)]
        equal(screens[0], screens[1], f"{what}: the screen")
        equal(*(sorted(exports(place)["summary.csv"]) for place in (old, new)), f"{what}: all means and intervals")


def lacking_rows():
    def measured(directory):
        return {key: sorted(rows, key=str) for key, rows in rows_by_run(directory).items()
                if key[1] in ("metric", "series", "histogram", "event", "remark", "risk", "run_facts")}

    run(BASE, "r")
    alter("r", AS_EARLIER + "ALTER TABLE risk ADD mine; UPDATE risk SET mine = 5")
    timings = f"SELECT * FROM metric WHERE run <= 6 AND name IN {TIMINGS}"
    before = query("r")(timings)

    done = run(BASE, "r", "--replications", 4)
    check(done.returncode == 0 and "computed 6 of these 8 runs" in done.stderr, "runs are added", done)
    equal(query("r")(timings), before, "the stored runs keep their timings")
    equal(query("r")("SELECT DISTINCT mine FROM risk WHERE run <= 6"), [(5,)], "and the user's values")

    alter("r", "ALTER TABLE risk DROP mine")
    run(BASE, "f", "--replications", 4)
    equal(measured("r"), measured("f"), "all runs have the rows of fresh ones")


def refusal():
    run(BASE, "r")
    alter("r", AS_EARLIER + "UPDATE metric SET value = value + 1 WHERE name = 'messages' AND run = 6")
    before = everything("r")
    ends(run(BASE, "r", "--replications", 4), 2, "no run was added", "a changed value in the last run is refused")
    check(everything("r") == before, "and the runs before it get no rows")

    changed = ("messages", "bytes", "deliveries", "hops_max", "hops_mean", "duplicates", "load_max")
    for count, unlisted in (5, []), (7, ["  and 2 more"]):
        place = f"c{count}"
        run(BASE, place)
        alter(place, AS_EARLIER + f"UPDATE metric SET value = value + 1 WHERE name IN {changed[:count]}")
        lines = run(BASE, place, "--replications", 4).stderr.splitlines()
        equal([line for line in lines if line.endswith(" more")], unlisted, f"it lists 5 of {count} changed metrics")

    run(BASE, "d")
    alter("d", AS_EARLIER + "UPDATE metric SET denominator = 2 * denominator WHERE name = 'delivery_ratio'")
    ends(run(BASE, "d", "--replications", 4), 2, "the denominator", "so is an equal ratio of other counts")

    run(BASE, "w")
    alter("w", AS_EARLIER + "INSERT INTO metric(run, name, value) VALUES (1, 'due_to_done_mean_ms', 10)")
    ends(run(BASE, "w", "--replications", 4), 2, "10 then, no value now", "and a value that this version has withdrawn")
    alter("w", "UPDATE metric SET name = 'mine' WHERE name = 'due_to_done_mean_ms'")
    equal(run(BASE, "w", "--replications", 4).returncode, 0, "but not a metric that the user has inserted")


def precision_of_a_new_metric():
    run(BASE, "r")
    alter("r", AS_EARLIER)
    for place in "r", "f":
        text("run", "s.ini", "-j", 1, "-o", place, "--set=scenario.precision=20 %",
             "--set=scenario.precision-metric=latency_mean_ms")
    runs = "SELECT variant, count(*) FROM run GROUP BY 1"
    equal(query("r")(runs), query("f")(runs), "the stored runs count for the precision of a new metric")


each_in_its_directory([releases, lacking_rows, refusal, precision_of_a_new_metric], with_python=[])
end()
