# SPDX-License-Identifier: GPL-3.0-or-later
"""Which results a command line means: rules of results.md, each in its smallest case."""
import fcntl
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from lab import BANYAN, ask, banyan, check, end, equal, query, text, write
from stored import BASE, STAR, alter, each_in_its_directory, ends, everything, rows_by_run, run

PLACE = "results/s"
PLOT = "plot", "--metric", "hops_mean"
REPORT = "report", "--format", "md"
SMALLER = "--set", "overlay.nodes=20"
COMMON, TREE, MESH = re.split(r"(?=\[variant)", BASE)
TRAFFIC = "[plot traffic]\nx = time\ny = bytes\n"


def setup(place=PLACE):
    return " ".join(Path(place, "plots/setup.md").read_text("utf-8").split())


def variants():
    return [name for name, in query(PLACE)("SELECT variant FROM run WHERE replication = 0 ORDER BY id")]


def copies():
    return len([*Path(PLACE).glob("earlier/*")])


def paste(pattern, output):
    return banyan(*shlex.split(re.search(pattern, output, re.M)[1]))


def reordered_variants():
    for command in PLOT, REPORT:
        text("run", write("s.ini", BASE))
        ends(banyan(*command, write("s.ini", COMMON + MESH + TREE)), 0, "6 of 6 runs reused", "no run is repeated")
        equal(variants(), ["mesh", "tree"], f"{command[0]} takes the new baseline")


def reordered_models():
    """They start in the order of the file, which the hash of the results does not cover."""
    processes = "[process a]\nnode = 0\n", "[process b]\nnode = 1\n"
    calls = "[rpc r]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = r\ncalls = 2\narrivals = 1 s\n"
    base = "[scenario]\nreplications = 10\nduration = 5 s\n[network]\nlatency = 10 ms\n" \
           "[overlay]\nkind = chain\nnodes = 2\n"
    first, second = base + processes[0] + calls + processes[1], base + calls + processes[0] + processes[1]
    for options in (), ("--seed", 2):
        text("run", write("s.ini", first), "--fresh", *options)
        ends(banyan("run", write("s.ini", second), *options), 0, "0 of 10 runs", f"runs are repeated: {options}")


def deleted_plot():
    text("run", write("s.ini", BASE + TRAFFIC))
    text("compare", write("s.ini", BASE), "--replications", 4)
    ends(banyan("compare", "s.ini", "--seed", 2), 0, "0 of 6", "an option works after a plot was deleted")
    ends(banyan("run", "s.ini"), 0, "6 of 6", "and the runs return")

    text("run", write("s.ini", BASE + TRAFFIC), "--fresh")
    edited = BASE.replace("arity = 3", "arity = 2")
    ends(banyan("compare", write("s.ini", edited)), 0, "3 of 6", "runs with more series than needed are reused")
    ends(banyan("run", write("s.ini", BASE + TRAFFIC)), 0, "6 of 6", "going back finds those with the series")


def added_plot():
    text("run", write("s.ini", STAR))
    ends(banyan("plot", write("s.ini", STAR + TRAFFIC)), 0, "series of bytes", "plot repeats the runs, and says why")
    equal(query(PLACE)("SELECT count(DISTINCT run) FROM series WHERE name = 'bytes'"), [(2,)], "each has the series")
    check("reused" not in banyan(*PLOT, "s.ini").stderr, "once")


def more_replications():
    text("run", write("s.ini", BASE), "--replications", 8)
    times = query(PLACE)("SELECT wall_s FROM run WHERE replication != (SELECT 0 + value FROM meta WHERE key = 'drawn')")
    text("run", "s.ini", "--set", "overlay.degree=4")
    equal(query(PLACE)("SELECT count(*) FROM run"), [(3 + 3,)], "after an option, the results have only its runs")

    text("run", "s.ini")
    ends(banyan("run", "s.ini", "--replications", 8), 0, "16 of 16 runs reused",
         "the others return when they are needed")
    check({*times} < {*query(PLACE)("SELECT wall_s FROM run")}, "and are not simulated again")


def fewer_replications():
    text("run", write("s.ini", BASE), "--replications", 8)
    for words, count in ((), 3), (("--replications", 2), 2):
        done = banyan(*PLOT, "s.ini", *words)
        check(f"{16 - 2 * count} stored runs" in done.stderr and f"; {count} runs" in setup(), f"plot {words}", done)
    text(*PLOT, re.search(r"the directory (\S+)", done.stderr)[1])
    check("; 8 runs" in setup(), "the note leads to all runs", setup())

    text(*REPORT, "s.ini", "--replications", 1)
    check("--replications 1\n" in Path(PLACE, "report.md").read_text("utf-8"), "the command of a report has its number")

    write("s.ini", STAR.replace("replications = 2", "precision = 50 %\nprecision-metric = latency_mean_ms"))
    text("run", "s.ini", "--replications", 9, "--fresh")
    wanted = ask("compare", write("s.ini", Path("s.ini").read_text() + "[variant a]\n[variant b]\n"),
                 "--replications", 4)["replications"]
    text(*PLOT, "s.ini", "--replications", 4)
    check(wanted < 9 and f"; {wanted} runs" in setup(), "with precision, it draws the runs of compare", setup())


def options():
    screen = text("run", write("s.ini", BASE), *SMALLER)
    for command in "compare", "why":
        check("20 nodes" in paste(rf"^  banyan ({command} {PLACE})\b", screen).stdout, f"{command} gets the directory")
    text(*PLOT, "s.ini", "--results", PLACE)
    check("20 nodes" in setup() and not copies(), "--results means what is stored there")

    done = banyan("compare", "s.ini")
    check("40 nodes" in done.stdout, "the file means the file", done)
    check(f"{PLACE}/earlier/1" in done.stderr and "overlay.nodes=20" in done.stderr, "a note names what has moved",
          done)
    check("20 nodes" in setup(f"{PLACE}/earlier/1"), "with its figures")


def reasons():
    os.mkdir("one")
    os.chdir("one")
    text("run", write("s.ini", STAR))
    os.rename("../one", "../two")
    ends(banyan("run", "s.ini", "--seed", 2), 0, "earlier/1", "a renamed project keeps its file")
    os.mkdir("other")
    for command in ("compare",), PLOT:
        ends(banyan(*command, write("other/s.ini", STAR + "[variant a]\n[variant b]\n")), 2, "two/s.ini",
             f"{command[0]} names the file of the results")
    os.chdir("..")

    text("run", write("s.ini", STAR + "[record]\ntrace = t.txt\n"))
    ends(banyan("run", "s.ini", "--seed", 2), 0, "earlier/1", "results with traces move")
    ends(banyan("run", "s.ini"), 0, "0 of 2 runs reused", "but their runs are repeated")


def line_break():
    screen = text("run", write("s.ini", STAR), "--set", "scenario.title=Next try:\noverlay.nodes=50")
    text(*PLOT, PLACE)
    check("11 nodes" in screen and "overlay.nodes=50: 11 nodes" in setup(), "a second line stays text", setup())


def other_spelling():
    text("run", write("s.ini", BASE), *SMALLER)
    spelt = BASE.replace("(10 ms, 100 ms)", "(10ms,0.1 s)").replace("30 %", "30%").replace("= 1 s", "= 1000 ms")
    done = banyan("compare", write("s.ini", spelt), *SMALLER)
    check("20 nodes" in done.stdout and "6 of 6 runs reused" in done.stderr, "it keeps the runs", done)
    run(spelt, "fresh", *SMALLER)
    equal(rows_by_run(PLACE), rows_by_run("fresh"), "which are those of the new spelling")
    ends(banyan("compare", write("s.ini", spelt.replace("0.1 s", "0.1 ms").replace("10ms", "10us")), *SMALLER), 0,
         "0 of 6", "another unit is another value")


def moved_section():
    text("run", write("s.ini", BASE))
    start, workload, failure = re.split(r"(?=\[workload|\[failure)", COMMON)
    text("compare", write("s.ini", start + failure + workload + TREE + MESH))
    check(not copies(), "a failure before the workload is no other setting")


def switching():
    write("s.ini", BASE)
    for command in ("compare",), PLOT:
        shutil.rmtree("results", ignore_errors=True)
        for step in range(20 if command != PLOT else 5):
            text(*command, "s.ini", "--set", f"overlay.degree={4 + step % 2}")
        equal(copies(), 2, f"{command[0]} between two values leaves two copies")

    text(*PLOT, PLACE, "--columns", 2)
    figure = Path(PLACE, "plots/metric-hops_mean.svg").read_bytes()
    text("run", "s.ini", "--set", "overlay.degree=5")
    equal(Path(PLACE, "earlier/3/plots/metric-hops_mean.svg").read_bytes(), figure, "another figure is kept")

    for sql in "CREATE TABLE mine(x)", "UPDATE metric SET value = 7 WHERE name = 'messages'":
        alter(PLACE, sql)
        before, count = everything(PLACE), copies()
        for degree in 4, 5:
            text("run", "s.ini", "--set", f"overlay.degree={degree}")
        equal((copies(), everything(f"{PLACE}/earlier/{count + 1}") == before), (count + 1, True), f"so is {sql}")


def without_permission():
    """Root may write everywhere, so it tests as the user nobody."""
    def as_user(*words):
        user = {"user": 65534, "group": 65534, "extra_groups": []} if os.getuid() == 0 else {}
        return subprocess.run(["./banyan", *map(str, words)], capture_output=True, encoding="utf-8", check=False,
                              env={**os.environ, "HOME": os.getcwd(), "TMPDIR": os.getcwd()}, **user)

    os.chmod("..", 0o755)
    os.chmod(".", 0o777)
    shutil.copy(BANYAN, "banyan")
    os.mkdir("paper", 0o555)
    as_user("run", write("s.ini", STAR))
    for words in (*PLOT, "-o", "paper"), (*PLOT, "-o", "paper/new"), (*REPORT, "-o", "paper/report.md"):
        done = as_user(*words, "s.ini", "--seed", 2)
        check(done.returncode == 2 and "paper" in done.stderr and not copies(), f"{words} is refused at once", done)

    with open(f"{PLACE}/.results.lock", "w") as lock:  # as if another user were running
        os.chmod(lock.name, 0o444)
        fcntl.flock(lock, fcntl.LOCK_EX)
        ends(as_user("run", "s.ini", "--fresh"), 2, "in use by another program", "a read-only lock file is respected")
    equal(as_user("run", "s.ini").returncode, 0, "but only while it is held")

    subprocess.run(["chmod", "-R", "a-w", "results"], check=True)
    advice = as_user(*PLOT, "s.ini", *SMALLER, "-o", "figures").stderr
    check(as_user(*PLOT, PLACE, "-o", "figures").returncode == 0, "read-only results are drawn")
    subprocess.run(["chmod", "-R", "u+w", "results"], check=True)
    statuses = [as_user(*shlex.split(line)).returncode for line in re.findall("'banyan ([^']*)'", advice)]
    check(statuses == [0, 0, 0] and "20 nodes" in setup("DIR"), "the advice for read-only results works", advice)


def joined_files():
    own = "precision = 5 %\nreplications-max = 3\n"
    for name in "a.ini", "b.ini":
        write(name, STAR.replace("[network]", own + "[network]"))
    notes = banyan("check", "a.ini", "b.ini", write("c.ini", STAR.replace("ions = 2", "ions = 10"))).stderr
    equal(re.findall(r"([ab]).ini:\d+: replications-max: .* because of (\S+);", notes),
          [("a", "c.ini"), ("b", "c.ini")], "a raised maximum is due to the file with the most replications")

    swept = STAR + "[sweep]\nnetwork.loss = 0 %, 5 %\n"
    line = swept.count("\n")
    done = banyan("run", write("a.ini", swept), write("b.ini", "#\n" + swept), "--set", "network.loss=1 %")
    check(f"a.ini:{line}" in done.stderr and f"b.ini:{line + 1}" in done.stderr, "a conflict names each file", done)


each_in_its_directory([reordered_variants, reordered_models, deleted_plot, added_plot, more_replications,
                       fewer_replications, options, reasons, line_break, other_spelling, moved_section, switching,
                       without_permission, joined_files], [])
end()
