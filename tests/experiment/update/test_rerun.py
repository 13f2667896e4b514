# SPDX-License-Identifier: GPL-3.0-or-later
"""What a second command does to the runs and files of the first."""
import os
import re
import shlex
import signal
import subprocess
import sys
import time
from importlib.util import find_spec
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import BASE, alter, connect, each_in_its_directory, ends, everything, exports, rows_by_run, run, swept

PACKAGE = Path(__file__).resolve().parents[3] / "sim/python"
ONE_PLOT = "[plot mine]\nx = cdf(latency)\n"
GOSSIP = BASE.split("[variant")[0].replace("[overlay]", "[overlay]\nkind = random-regular\ndegree = 6") + \
    "[protocol]\nkind = gossip\n"

# Logs each simulated run.  While the file `hold` exists, the second one waits.
COUNTED = """import os, time, banyan
class Counted(banyan.Protocol):
    def publish(self, publication):
        with open("log", "a") as log:
            log.write("x")
        while os.path.exists("hold") and os.path.getsize("log") > 1:
            time.sleep(0.01)
    def receive(self, sender, message):
        pass
"""
COUNTING = GOSSIP.replace("gossip", "counted").replace("publications = 3", "publications = 1")


def stored(directory="r"):
    return query(directory)("SELECT count(*) FROM run WHERE status = 'done'")[0][0]


def sweep_grows():
    run(swept(1, 5), "r")
    before = everything("r")
    ends(run(BASE, "r", "--update", "--fresh"), 2, "conflicts with --fresh", "--update with --fresh")
    ends(run(swept(1, 2, 5), "r"), 0, "12 of 18 runs reused; the previous results are in r/earlier/1",
         "run says what it has done")
    run(swept(1, 2, 5) + "[plot p]\nx = time\ny = delivery_ratio\n", "r", "--replications", 4)
    run(BASE, "r", "--fresh")
    check([*Path("r").glob("earlier/*")] == [Path("r/earlier/1")] and everything("r/earlier/1") == before,
          "more replications and a figure need no archive, and --fresh leaves it alone")

    done = banyan("plot", write("s.ini", BASE.replace("40", "41")), "--results", "r")
    check(done.returncode == 2 and "+ [overlay] nodes = 41" in done.stderr and "'banyan plot r'" in done.stderr,
          "--results lists an edit, and offers the directory", done)


def series_on_request():
    with_series = BASE + "[plot p]\nx = time\ny = hops_mean\n"
    run(with_series, "r")
    run(BASE, "r", "--replications", 4)
    run(with_series, "r", "--replications", 4)
    equal(query("r")("SELECT count(DISTINCT run) FROM series WHERE name = 'hops_mean'"), [(8,)],
          "runs that were added without a series are not reused for it")


def simulated(scenario, *words):
    write("log", "")
    run(scenario, "r", "--plugin", "counted.py", *words)
    return os.path.getsize("log")


def executed_runs():
    """All replications deliver nothing, so figures always show the first."""
    write("counted.py", COUNTED)
    sweep = COUNTING + "[sweep]\nnetwork.loss = 1 %, 2 %"
    equal([simulated(sweep), simulated(sweep + ", 3 %"), simulated(sweep)],
          [2 * 4, 4, 0], "only a new point is simulated: three replications, and one of them again for figures")

    write("counted.py", COUNTED + "# edited\n")
    equal(simulated(sweep), 2 * 4, "after an edit of the plug-in, all runs are")

    long = COUNTING.replace("publications = 1", "publications = 5000\ninterval = 1 ms")
    equal(simulated(long, "--fresh"), 3 * 5000, "none of three long replications is simulated twice")


def figure_data_of_long_runs():
    long = GOSSIP.replace("publications = 3", "publications = 3000\ninterval = 1 ms")
    run(long, "r")
    for count in 1, 3:                  # the second command chooses the replication first, and repeats it
        run(long, "stepwise", "--replications", count)
    check(rows_by_run("r") == rows_by_run("stepwise") and query("r")("PRAGMA freelist_count") == [(0,)],
          "recording all replications for figures leaves neither rows nor free pages")


def held_run(*words):
    """Starts a command, and returns when its second run waits."""
    for name, content in ("counted.py", COUNTED), ("s.ini", COUNTING), ("hold", ""), ("log", ""):
        write(name, content)
    process = subprocess.Popen([BANYAN, "run", "s.ini", "-j1", "-o", "r", "--plugin", "counted.py", *words],
                               stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    while process.poll() is None and os.path.getsize("log") < 2:
        time.sleep(0.01)
    return process


def interrupted_fresh():
    run(BASE + ONE_PLOT, "r")
    text("plot", "r")
    process = held_run("--fresh")
    process.send_signal(signal.SIGINT)
    said = process.communicate()[1]
    check(process.returncode == 130 and "without --fresh to continue" in said, "the advice after Ctrl-C", said)
    equal([*Path("r").glob("plots/*.*"), *Path("r").glob("*.csv")], [], "the outputs of the deleted results are gone")
    ends(banyan("report", "r"), 0, "2 of 3 runs are missing", "other commands say that runs are missing")


def open_reader():
    process = held_run()
    with connect("r") as reader:
        rows = reader.execute("SELECT * FROM meta")
        rows.fetchone()
        os.remove("hold")
        said = process.communicate()[1]
    check(said.count("still in r/results.db-wal") == 1, "a note says that an open query keeps runs in the log", said)


def exchanged_files():
    scenario = "[network]\nlatency = 10 ms\n[overlay]\nkind = file\n[protocol]\nkind = flood\n" \
               "[workload news]\nkind = publish\n[variant a]\noverlay.path = a.csv\n[variant b]\noverlay.path = b.csv\n"
    star, chain = "source,target\n0,1\n0,2\n0,3\n", "source,target\n0,1\n1,2\n2,3\n"
    write("a.csv", star)
    write("b.csv", chain)
    run(scenario, "r")

    write("a.csv", chain)
    write("b.csv", star)
    run(scenario, "later", "--set", "scenario.first-replication=10")
    ends(banyan("plot", "s.ini", "--results", "r"), 2, "changed: a.csv", "plot notices exchanged files")
    ends(banyan("merge", "r", "later", "-o", "both"), 2, "input file", "so does merge")
    ends(run(scenario, "r"), 0, "because an input file", "run says why it repeats all runs")
    equal(query("r")("SELECT variant, mean FROM summary WHERE metric = 'latency_max_ms'"), [("a", 30), ("b", 10)],
          "and has three hops and one")


def node_table():
    scenario = GOSSIP.replace("nodes = 40", "node-table = nodes.csv\nweights = column(stake)")
    for stake in 1, 2:
        write("nodes.csv", "name,stake\n" + "".join(f"n{node},{stake + node}\n" for node in range(12)))
        done = run(scenario, "r")
    ends(done, 0, "0 of 3 runs reused, because an input file", "a changed node table is noticed")


def surplus_runs():
    precision = "--set", "scenario.precision=20 %"
    run(BASE, "r", "--replications", 30)
    done = run(BASE, "r", *precision)
    run(BASE, "f", *precision)
    equal(stored(), 60, "precision deletes no stored run")
    ends(done, 0, f"{60 - stored('f')} stored runs are left out", "a note counts the others")
    check(exports("r") == exports("f"), "the tables are those of an empty directory")

    text("report", "r", "--format", "md")
    text(*shlex.split(re.search("banyan (run .*)", Path("r/report.md").read_text())[1]), "-o", "again")
    equal(stored("again"), 60, "the command of the report computes all runs that the report uses")

    done = run(BASE, "r", "--only", "tree:0:0", "--trace", "no/such/file")
    check(done.returncode and stored() == 60, "a failure of --only keeps the stored run", done)


def unequal_numbers_of_runs() -> None:
    for directory, fewer in ("r", "variant = 'mesh'"), ("s", "point LIKE '%2%'"):
        run(swept(1, 2), directory, "--replications", 6)
        alter(directory, f"DELETE FROM run WHERE replication >= 2 AND {fewer}; DELETE FROM meta WHERE key = 'planned'")

    for words in (), ("--format", "markdown"):
        check(re.search(r"\b2\sruns", text("compare", "r", *words)), f"compare counts the pairs, not the runs {words}")
    check(re.search(r"\b2\D+6\sruns", text("compare", "s")), "and gives their range")


def edited_files():
    def draw():
        return banyan("plot", "r").stderr + banyan("report", "r", "--format", "md").stderr

    names = "report.md", "plots/mine.caption.tex", "plots/data/style.gp", "plots/mine.svg"
    commands = {"plot and report": draw, "--fresh": lambda: run(BASE + ONE_PLOT, "r", "--fresh").stderr,
                "--seed": lambda: run(BASE + ONE_PLOT, "r", "--seed", 2).stderr}
    run(BASE + ONE_PLOT, "r")
    for what, command in commands.items():
        quiet = "kept" not in draw()
        for name in names:
            write(f"r/{name}", Path("r", name).read_text() + f"# before {what}\n")
        kept = re.findall("is kept as (.*)", command())
        check(quiet and len(kept) == len(names) and all(f"before {what}" in Path(path).read_text() for path in kept),
              f"{what}: edited files are kept, and no others", kept)

    draw()
    Path("r/.outputs").unlink(missing_ok=True)
    run(BASE, "r", "--fresh")
    check(os.path.exists("r/report.md"), "a report without a checksum is the user's")


def tune_resets():
    write("s.ini", GOSSIP + "[sweep]\nprotocol.fanout = 4, 5\n"
          "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 1 %\n")
    text("tune", "s.ini", "-o", "r")
    text("plot", "r")
    text("tune", "s.ini", "-o", "r", "--fresh", "--set", "overlay.nodes=50")
    equal(list(Path("r").glob("plots/tune*")), [], "tune --fresh removes the old figure")


def advice_and_set():
    advice = re.search(r"Next:\s+banyan (plot \S+)", text("run", write("s.ini", BASE)))[1]
    write("s.ini", BASE + ONE_PLOT)
    check("mine.svg" in text(*shlex.split(advice, comments=True)), "the advised command draws a new [plot]", advice)

    ends(run(BASE, "r", "--set", "overlay.degree=4"), 0, "does not apply to the variant without this key: tree",
         "--set names the variants without its key")
    run(BASE.replace("degree = 6", "degree = 4"), "f")
    check(os.path.exists("r") and rows_by_run("r") == rows_by_run("f"), "and applies to the others")
    ends(run(BASE, "x", "--set", "protocol.fanout=4"), 2, "unknown key", "a key of no variant is an error")
    ends(run(BASE, "x", "--set", "failure.other.at=1s"), 2, "no variant has a section", "so is a section of none")


def from_python():
    if not find_spec("pandas"):
        check(True, "banyan.run() # SKIP pandas is not installed")
        return

    write("s.ini", COUNTING)
    write("script.py", COUNTED + "for losses in [0.1, 0.2], [0.1, 0.2, 0.3]:\n"
          "    print(len(banyan.run('s.ini', Counted, {'network.loss': losses}, output='r')))\n"
          "for table in 'runs', 'run', 'run_facts':\n"
          "    print(len(banyan.run('s.ini', Counted, {'network.loss': losses, 'scenario.replications': 1},\n"
          "                         output='r', table=table)))\n"
          "print(len(banyan.load('r')))\n")
    done = subprocess.run([sys.executable, "-B", "script.py"], capture_output=True, text=True, check=False,
                          env={**os.environ, "BANYAN": BANYAN, "PYTHONPATH": str(PACKAGE)})
    check(done.stdout.split() == ["6", "9", "3", "3", "3", "9"] and "6 of 9 runs reused" in done.stderr,
          "banyan.run() reuses runs, and returns only those that it asks for", done)


each_in_its_directory([sweep_grows, series_on_request, figure_data_of_long_runs, exchanged_files, node_table,
                       surplus_runs, unequal_numbers_of_runs, edited_files, tune_resets, advice_and_set],
                      with_python=[executed_runs, interrupted_fresh, open_reader, from_python])
end()
