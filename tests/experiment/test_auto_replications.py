# SPDX-License-Identifier: GPL-3.0-or-later
"""`replications = auto`: the rule, computed by hand, and the commands, which must equal those with its number."""
import contextlib
import os
import pty
import re
import shutil
import signal
import sqlite3
import subprocess
from pathlib import Path

from lab import BANYAN, ask, banyan, check, end, equal, query, run, says, text, write

TIMINGS = ("wall_s", "events_per_s")
AUTO = "[scenario]\nreplications = auto\n"
CRASHES = """[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 70
[workload news]
kind = publish
publications = 2
[failure crashes]
kind = crash
fraction = 30 %
"""
TREE = "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\n"
MESH = "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = 4\nprotocol.kind = flood\n"
SMALL = AUTO + "replications-max = 30\n" + CRASHES + TREE + MESH
FIXED = SMALL.replace("auto\nreplications-max = 30", "30")


def star(publications, settings="", latency="uniform(10 ms, 20 ms)"):
    """Each publication is one event at the source, and one at each of its 999 leaves."""
    return (f"{AUTO}{settings}[network]\nlatency = {latency}\n[overlay]\nkind = star\nnodes = 1000\n[protocol]\n"
            f"kind = flood\n[workload news]\nkind = publish\npublications = {publications}\ninterval = 1 s\n")


def counts(rows):
    return [count for count, in rows("SELECT count(*) FROM run GROUP BY variant, point")]


def chosen(*words):
    return ask("run", *words)["replications"]


def mean(rows, metric):
    return rows("SELECT avg(value) FROM metric WHERE name = ?", metric)[0][0]


def exports(directory):
    return {name: [line for line in Path(directory, name).read_text().splitlines()
                   if not any(timing in line for timing in TIMINGS)] for name in ("summary.csv", "runs.csv")}


def figures(scenario, *words):
    shutil.rmtree("drawn", ignore_errors=True)
    text("plot", scenario, "-o", "drawn", "--format", "svg", *words)
    return {path.name: path.read_bytes() for path in Path("drawn").glob("*.svg")}


def test_budget():
    # 50 runs fit 60 million events if each has at most 1,200,000 - 20,000.
    rows = run(write("s.ini", star(1181, "warmup = 1179.5 s\n")))
    equal((mean(rows, "events"), mean(rows, "events_total")), (1000, 1181000), "events_total includes the warm-up")
    equal(counts(rows), [20], "the runs of a long warm-up keep to the budget")

    equal(counts(run(write("s.ini", star(1)))), [400], "cheap runs get the largest number")
    equal(counts(run(write("s.ini", star(1, "replications-max = 30\n")))), [30], "replications-max caps the number")
    equal(counts(run(write("s.ini", star(1, "replications-max = 3\n")))), [3], "even below the first ten runs")
    equal(counts(run(write("s.ini", star(1, latency="10 ms")))), [10], "an exact result needs no further runs")


def test_default():
    cheap = star(1, "replications-max = 30\n").replace("replications = auto\n", "")
    equal(counts(run(write("s.ini", cheap))), [30], "auto is the default")
    equal(counts(run("s.ini", "--set", "scenario.first-replication=5")), [10], "but not with first-replication")
    no_section = star(1).replace(AUTO, "").replace("1000", "5")
    equal(counts(run(write("s.ini", no_section))), [400], "it needs no section [scenario]")


def test_cost_of_connections():
    def over(transport, size):
        return star(10).replace("kind = flood", f"kind = flood\nover = {transport}") + f"size = {size}\n"

    # A run has 10,000 events, 9,990 of them messages.  Those of 6,516,000 B have 100 pieces each, so that a run costs
    # 20,300 + 3 * (10,000 + 99 * 9,990) = 3,017,330.  Twenty of these are just too many, but not with 99 pieces.
    equal(counts(run(write("s.ini", over("connection", "6516000 B")))), [10], "each piece on a connection has a cost")
    equal(counts(run(write("s.ini", over("connection", "6450840 B")))), [20], "of three events")
    capped = over("datagram", "6516000 B").replace("[network]", "replications-max = 30\n[network]")
    equal(counts(run(write("s.ini", capped))), [30], "a datagram has no pieces")


def test_cost_of_counting():
    # With two nodes, a publication costs 2 events and 30.  400 runs fit if each has at most 130,000 / 32 = 4,062.
    for publications, expected in (4062, 400), (4063, 200):
        pair = star(publications).replace("nodes = 1000", "nodes = 2")
        equal(chosen(write("s.ini", pair), "--fresh", "--set=scenario.replications-max=201"), min(expected, 201),
              f"each of {publications} publications has a cost")

    # With a set, a publication costs 1,000 + 30 + 6 * 999 = 7,024, and 100 runs fit up to 580,000 / 7,024 = 82.
    for members in "1..9", "all":
        with_set = star(83, "replications-max = 51\n") + f"[nodes some]\nmembers = {members}\n"
        equal(chosen(write("s.ini", with_set), "--fresh"), 50, f"a delivery costs more with the set {members}")
    equal(chosen(write("s.ini", with_set), "--fresh", "--set=workload.news.publications=82"), 51, "exactly six events")


def test_events_that_results_omit():
    settling = ("[scenario]\nreplications = 2\n" + CRASHES.replace("70", "130") +
                "[protocol]\nkind = plumtree\n[variant views]\noverlay.kind = hyparview\n")
    rows = run(write("s.ini", settling))
    total = mean(rows, "events_total")
    check(total > 2 * mean(rows, "events"), "events_total includes the minute in which an overlay settles")
    equal(mean(run("s.ini", "--threads", 2), "events_total"), total, "and is the same with two threads")

    # The first try ends after 10 s, with the publication as its only event.
    late = star(1, "drain = auto\n", "uniform(15 s, 16 s)").replace("auto", "1", 1)
    rows = run(write("s.ini", late))
    tries = rows("SELECT tries FROM run_length")[0][0]
    equal((tries, mean(rows, "events"), mean(rows, "events_total")), (2, 1000, 1001), "it includes a discarded try")


def test_equals_its_number():
    os.mkdir("fixed")
    write("fixed/s.ini", FIXED)
    write("s.ini", SMALL)
    os.chdir("fixed")
    expected = [text("compare", "s.ini"), exports("results/s"), figures("s.ini"), ask("why", "s.ini")]
    os.chdir("..")

    equal(ask("why", "s.ini"), expected[3], "`why` finds the number without stored results")
    equal(figures("s.ini"), expected[2], "`plot` simulates and draws the chosen runs")
    equal([text("compare", "s.ini"), exports("results/s")], expected[:2], "`compare` and the exports are the same")
    equal(ask("why", "s.ini"), expected[3], "`why` takes the number from stored results")

    for options in (["-j", 1], ["-j", 3], ["--threads", 2]):
        run("s.ini", *options)
        equal(exports("out"), expected[1], f"the same with {options[0]} {options[1]}")

    for kept in (4, 10, 17):
        run("s.ini", "--replications", kept)
        text("run", "s.ini", "-o", "out")
        equal(exports("out"), expected[1], f"the same if {kept} replications are stored")

    text("run", "s.ini", "--replications", 45)
    equal(chosen("s.ini"), 30, "further stored runs do not change the number")
    equal(figures("s.ini"), expected[2], "and are not drawn")
    equal([figures("results/s"), ask("why", "results/s")["mechanisms"]], [expected[2], expected[3]["mechanisms"]],
          "nor used by commands that name the results")
    text("report", "s.ini", "--format", "md", "-o", "report.md")
    check("--replications 30" in Path("report.md").read_text(), "the report repeats the chosen runs")


def alter(directory, script):
    with contextlib.closing(sqlite3.connect(Path(directory, "results.db"))) as database:
        database.executescript(script)


def test_results_of_earlier_versions():
    write("s.ini", SMALL)
    run("s.ini", "--replications", 45)
    equal(chosen("s.ini", "-o", "out"), 30, "auto leaves out stored replications")

    # An earlier version that is asked for all 45 changes only this line.
    alter("out", "UPDATE meta SET value = '2 0 45' WHERE key = 'planned'")
    equal(ask("compare", "out")["replications"], 45, "the chosen number hides no runs that an earlier version adds")


def test_failed_runs():
    refusing = "[variant sparse]\noverlay.kind = erdos-renyi\noverlay.degree = 5\noverlay.disconnected = refuse\n"
    done = banyan("run", write("s.ini", SMALL + refusing + "protocol.kind = flood\n"), "-o", "out")
    check(re.search(r"\d of 30 runs failed", done.stderr), "some of the first runs fail", done)
    equal(counts(query("out")), [10] * 3, "and then no row gets further runs")
    says(0, "of 30 runs failed", "a command that names the results says so", "compare", "out")


def test_missing_runs():
    run(write("s.ini", SMALL))
    alter("out", "DELETE FROM run WHERE replication >= 25")
    for command in ("compare", "why"):
        says(0, "10 of 60 runs are missing", f"`{command}` tells of an interruption after the choice", command, "out")


def test_fewer_runs_leave_the_figures():
    write("s.ini", FIXED)
    expected = figures("s.ini"), query("results/s")("SELECT value FROM meta WHERE key = 'drawn'")
    check(int(expected[1][0][0]) >= 2, "the typical run is not among the first two")

    text("compare", "s.ini", "--replications", 2)
    equal(figures("results/s"), expected[0], "`compare` with fewer runs changes no figure")

    fewer = figures("s.ini", "--replications", 2)
    equal(figures("s.ini"), expected[0], "nor does `plot` with fewer runs")
    shutil.rmtree("results")
    equal(figures("s.ini", "--replications", 2), fewer, "which shows the typical one of its own")


def test_edit_changes_the_number():
    light = star(1).replace("[protocol]\nkind = flood\n", "[variant light]\nprotocol.kind = flood\n")
    heavy = "[variant heavy]\nprotocol.kind = flood\nworkload.news.publications = 1200\n"
    equal(chosen(write("s.ini", light)), 400, "one cheap variant")
    first = query("results/s")("SELECT sum(wall_s) FROM run")

    answer = ask("compare", write("s.ini", light + heavy))
    equal(answer["replications"], 20, "an expensive variant lowers the number of all")
    equal(ask("compare", "results/s"), answer, "also for a command that names the results")
    equal(chosen(write("s.ini", light)), 400, "without it, the number is back")
    equal(query("results/s")("SELECT sum(wall_s) FROM run"), first, "and no run is repeated")


def test_explanations_of_many_runs():
    write("s.ini", star(30).replace("[overlay]", "loss = 1 %\n[overlay]").replace("auto", "200"))
    text("report", "s.ini", "-o", "report.html")
    check("mean of 10 runs" in Path("report.html").read_text().lower(), "a report explains the first ten of many runs")
    says(0, "only the first 10 of 2000 runs", "and so does `why`", "why", "s.ini", "--set=scenario.replications=2000")


def interrupted(pattern, *words):
    """Starts a command on a terminal, and presses Ctrl-C when its progress matches.  Returns all that it has shown."""
    ours, theirs = pty.openpty()
    process = subprocess.Popen([BANYAN, *words, "-j", "1"], stdout=subprocess.DEVNULL, stderr=theirs)
    os.close(theirs)

    shown = ""
    with contextlib.suppress(OSError):  # the terminal closes with the command
        while not re.search(pattern, shown):
            shown += os.read(ours, 4096).decode()
        process.send_signal(signal.SIGINT)
        while more := os.read(ours, 4096):
            shown += more.decode()
    process.wait()
    os.close(ours)
    return shown


def test_interruptions():
    write("s.ini", star(1181))
    shown = interrupted(r" [1-9]/10 runs", "run", "s.ini")
    check(re.search(r"interrupted: \d+ of (at least 10|20) runs", shown), "Ctrl-C in the first runs", shown)
    shown = interrupted(r"/20 runs", "run", "s.ini")
    check("/20 runs" in shown, "a terminal shows the progress of the chosen runs", shown)
    equal(chosen("s.ini"), 20, "interruptions do not change the number")

    goal = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 90 %\n[sweep]\nnetwork.loss = 1 %, 2 %\n"
    shown = interrupted(r"\d+/\d+ runs", "tune", write("t.ini", star(1181) + goal))
    check(re.search(r"interrupted: \d+ runs are stored", shown), "an interrupted search names no total", shown)


def test_with_other_keys():
    write("s.ini", SMALL)
    says(0, "10 to 400 runs, chosen by their cost", "`check` names the range", "check", write("star.ini", star(1)))
    equal(banyan("check", "s.ini", "--strict").returncode, 0, "replications-max has an effect")
    says(2, "set replications to a number", "first-replication is refused",
         "run", "s.ini", "--set", "scenario.first-replication=10")
    equal(counts(run("s.ini", "--replications", 4)), [4, 4], "a typed number wins")
    equal(counts(run(write("fixed.ini", star(1).replace("auto", "2")), "--replications", "auto")), [400],
          "--replications auto wins")
    equal(counts(run("s.ini", "--set", "scenario.precision=50 %")), [30, 30], "precision starts from the number")
    equal(run("s.ini", "--only", "mesh:0:25")("SELECT replication FROM run"), [(25,)], "--only repeats a later run")

    goal = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 50 %\n[sweep]\noverlay.degree = 4, 6\n"
    answers = []
    for name, head in (("auto", AUTO), ("unwritten", "[scenario]\n")):
        write("t.ini", head + CRASHES + MESH.replace("overlay.degree = 4\n", "") + goal)
        answers.append(text("tune", "t.ini", "-o", "tuned"))
        shutil.rmtree("tuned")
    equal(answers[0], answers[1], "`tune` treats it as not written")


def test_joined_files():
    write("a.ini", AUTO + "replications-max = 30\n" + CRASHES + TREE)
    for written, expected in ((20, 30), (35, 35)):
        write("b.ini", f"[scenario]\nreplications = {written}\n" + CRASHES + MESH)
        equal([chosen(*files, "-o", "out", "--fresh") for files in (["a.ini", "b.ini"], ["b.ini", "a.ini"])],
              [expected] * 2, f"joined files take the larger of 30 chosen and {written} written")


for test in (test_budget, test_default, test_cost_of_connections, test_cost_of_counting,
             test_events_that_results_omit, test_equals_its_number, test_results_of_earlier_versions,
             test_failed_runs, test_missing_runs, test_fewer_runs_leave_the_figures, test_edit_changes_the_number,
             test_explanations_of_many_runs, test_interruptions, test_with_other_keys, test_joined_files):
    os.mkdir(test.__name__)
    os.chdir(test.__name__)
    test()
    os.chdir("..")
end()
