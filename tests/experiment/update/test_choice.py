# SPDX-License-Identifier: GPL-3.0-or-later
"""Which results a command line means: rules of results.md, each in its smallest case."""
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

    alter(PLACE, "UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    done = banyan(*PLOT, write("s.ini", BASE))
    check(done.returncode == 0 and "order" in done.stderr and "1.6.0" in done.stderr, "or says why it cannot", done)


def reordered_models():
    """They start in the order of the file, which the hash of the results does not cover."""
    processes = "[process a]\nnode = 0\n", "[process b]\nnode = 1\n"
    calls = "[rpc r]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = r\ncalls = 2\narrivals = 1 s\n"
    base = "[scenario]\nduration = 5 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 2\n"
    first, second = base + processes[0] + calls + processes[1], base + calls + processes[0] + processes[1]
    for options in (), ("--seed", 2):
        text("run", write("s.ini", first), "--fresh", *options)
        ends(banyan("run", write("s.ini", second), *options), 0, "0 of 10 runs", f"runs are repeated: {options}")
    ends(run(first, PLACE, *options), 0, "another order", "with -o, a note asks for --update")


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
    text("run", write("s.ini", STAR), "--seed", 2)
    ends(banyan("run", write("s.ini", STAR + TRAFFIC), "--seed", 2), 0, "--update", "run with an option only asks")
    ends(banyan("plot", "s.ini"), 0, "series of bytes", "plot repeats the runs, and says why")
    equal(query(PLACE)("SELECT count(DISTINCT run) FROM series WHERE name = 'bytes'"), [(2,)], "each has the series")
    check("reused" not in banyan(*PLOT, "s.ini").stderr, "once")


def unequal_numbers():
    text("compare", write("s.ini", BASE), "--replications", 8)
    done = banyan(*REPORT, "s.ini", "--set", "overlay.degree=4")
    report = Path(PLACE, "report.md").read_text("utf-8")
    check("left out" not in done.stderr and "--replications 3" in report and "other numbers" not in report,
          "the report has the replications that both variants have", done)
    equal(query(PLACE)("SELECT count(*) FROM run"), [(8 + 3,)], "the others stay stored")
    text(*PLOT, re.search(r"other 5 stored runs too, name (\S+)", done.stderr)[1])
    check("of 3-8 runs" in setup(), "and a note leads to them", setup())


def added_variant():
    text("run", write("s.ini", BASE), "--replications", 8)
    done = banyan(*PLOT, write("s.ini", BASE + "[variant star]\noverlay.kind = star\nprotocol.kind = flood\n"))
    check("of 3-8 runs" in setup() and "left out" not in done.stderr, "without options, plot draws all runs", done)

    text(*REPORT, "s.ini", "--set", "scenario.title=Mine")
    report = " ".join(Path(PLACE, "report.md").read_text("utf-8").split())
    check("of 3 to 8 runs" in report and "other numbers" in report, "so does report with a title; it has a caveat")


def fewer_replications():
    text("run", write("s.ini", BASE), "--replications", 8)
    for words in ("--replications", 2), ("--replications", 2), ("--set", "scenario.replications=2"):
        done = banyan(*PLOT, "s.ini", *words)
        check("12 stored runs" in done.stderr and "of 2 runs" in setup(), f"plot {words[0]} draws so many", done)
    done = banyan(*PLOT, "s.ini")
    check("of 8 runs" in setup() and "replications" not in done.stderr, "otherwise all, without a note", done)

    alter(PLACE, "UPDATE meta SET value = '1.6.0' WHERE key = 'version'; REPLACE INTO meta VALUES('drawn', '1')")
    ends(banyan(*REPORT, "s.ini", "--replications", 1), 0, "14 stored runs", "so does report, also for older results")
    check("--replications 1\n" in Path(PLACE, "report.md").read_text("utf-8"), "its command has that number")

    write("s.ini", STAR.replace("replications = 2", "precision = 50 %\nprecision-metric = latency_mean_ms"))
    text("run", "s.ini", "--replications", 9, "--fresh")
    wanted = ask("compare", write("s.ini", Path("s.ini").read_text() + "[variant a]\n[variant b]\n"),
                 "--replications", 4)["replications"]
    text(*PLOT, "s.ini", "--replications", 4)
    check(wanted < 9 and f"of {wanted} runs" in setup(), "with precision, it draws the runs of compare", setup())


def stored_options():
    text("run", write("s.ini", BASE), "--set", "scenario.title=Mine", "--set", "scenario.answer=hops_mean", *SMALLER)
    done = banyan("compare", "s.ini", "--replications", 4)
    check("Mine: 20 nodes" in done.stdout and "hops" in done.stdout and "title=Mine" in done.stderr,
          "compare keeps a title and an answer", done)
    check("Mine: 20 nodes; means of 4 runs" in paste(r"^  banyan (compare .*--details)", done.stdout).stdout,
          "so does its next command")
    text(*PLOT, "s.ini")
    check("Mine: 20 nodes" in setup(), "and plot still has them")
    check("s: 40 nodes" in paste(r"'banyan (run [^']*)' drops", done.stderr).stdout, "the note names the way back")

    run(BASE, "named", *SMALLER, "--replications", 4)
    done = banyan("compare", "s.ini", "-o", "named")
    check("20 nodes; means of 3 runs" in paste(r"^  banyan (compare .*--details)", done.stdout).stdout,
          "with -o, the next command has the same runs")
    check("40 nodes" in paste(r"'banyan (run [^']*)' drops", done.stderr).stdout, "and the way back works")

    text("run", "s.ini", *SMALLER)
    alter(PLACE, "UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    check("40 nodes" in paste(r"'banyan (run [^']*)' drops", banyan(*PLOT, "s.ini").stderr).stdout,
          "also from the results of another version")


def options_of_another_file():
    text("run", write("s.ini", STAR), *SMALLER)
    os.mkdir("other")
    for command in PLOT, REPORT, (*PLOT, "--results", PLACE):
        done = banyan(*command, write("other/s.ini", STAR.replace("11", "31")))
        check(done.returncode == 2 and "'banyan run other/s.ini -o" in done.stderr,
              f"{command} does not take them", done)

    alter(PLACE, "UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    ends(banyan(*PLOT, write("s.ini", STAR.replace("11", "31"))), 2, "nodes = 31", "nor do they hide an edit")


def reasons():
    os.mkdir("one")
    os.chdir("one")
    text("run", write("s.ini", STAR))
    os.rename("../one", "../two")
    for command in ("compare",), PLOT:
        ends(banyan(*command, "s.ini", "--seed", 2), 2, "one/s.ini", f"{command[0]} names the file of the results")
    os.chdir("..")

    text("run", write("s.ini", STAR + "[record]\ntrace = t.txt\n"))
    ends(banyan("run", "s.ini", "--seed", 2), 2, "traces", "a refusal names the traces")
    ends(banyan("run", "s.ini", "--seed", 2, "-o", PLACE), 2, "names their directory", "or -o")
    alter(PLACE, "UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    ends(banyan("run", "s.ini", "--seed", 2), 2, "version 1.6.0", "or the version")

    for name in "links.csv", "trial.csv":
        write(name, f"source,target\na,b\nb,{name[0]}\n")
    write("s.ini", STAR.replace("star\nnodes = 11", "file\npath = links.csv"))
    text("run", "s.ini", "--set", "overlay.path=trial.csv", "--fresh")
    os.remove("trial.csv")
    done = banyan("run", "s.ini")
    check("deleted: trial.csv" in done.stderr and "changed: links.csv" not in done.stderr, "or a deleted file", done)


def results_beside_the_file():
    os.mkdir("sub")
    text("run", write("sub/s.ini", BASE), "-o", f"sub/{PLACE}", *SMALLER)
    check("20 nodes" in text("compare", "sub/s.ini") and not os.path.exists("results"), "compare finds them")

    alter(f"sub/{PLACE}", "UPDATE meta SET value = '1.6.0' WHERE key = 'version'")
    for command in "compare", "run":
        shutil.rmtree("results", ignore_errors=True)
        ends(banyan(command, "sub/s.ini"), 0, f"sub/{PLACE}", f"{command} says that it starts other ones")
    equal(banyan("compare", "sub/s.ini").stderr.count("sub/"), 0, "once")


def line_break():
    screen = text("run", write("s.ini", STAR), "--set", "scenario.title=Next try:\noverlay.nodes=50")
    text(*PLOT, "s.ini")
    check("11 nodes" in screen and "overlay.nodes=50: 11 nodes" in setup(), "a second line stays text", setup())


def other_spelling():
    text("run", write("s.ini", BASE), *SMALLER)
    spelt = BASE.replace("(10 ms, 100 ms)", "(10ms,0.1 s)").replace("30 %", "30%").replace("= 1 s", "= 1000 ms")
    done = banyan("compare", write("s.ini", spelt))
    check("20 nodes" in done.stdout and "6 of 6 runs reused" in done.stderr, "it keeps the options and the runs", done)
    run(spelt, "fresh", *SMALLER)
    equal(rows_by_run(PLACE), rows_by_run("fresh"), "which are those of the new spelling")
    ends(banyan("compare", write("s.ini", spelt.replace("0.1 s", "0.1 ms").replace("10ms", "10us"))), 0, "0 of 6",
         "another unit is another value")


def moved_section():
    text("run", write("s.ini", BASE), *SMALLER)
    start, workload, failure = re.split(r"(?=\[workload|\[failure)", COMMON)
    done = banyan("compare", write("s.ini", start + failure + workload + TREE + MESH))
    check("20 nodes" in done.stdout and not copies(), "a failure before the workload keeps the options", done)


def switching():
    write("s.ini", BASE)
    for command in ("compare",), PLOT:
        shutil.rmtree("results", ignore_errors=True)
        for step in range(20 if command != PLOT else 5):
            text(*command, "s.ini", "--set", f"overlay.degree={4 + step % 2}")
        equal(copies(), 2, f"{command[0]} between two values leaves two copies")

    text(*PLOT, "s.ini", "--columns", 2)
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

    subprocess.run(["chmod", "-R", "a-w", "results"], check=True)
    advice = as_user(*PLOT, "s.ini", *SMALLER, "-o", "figures").stderr
    subprocess.run(["chmod", "-R", "u+w", "results"], check=True)
    statuses = [as_user(*shlex.split(line)).returncode for line in re.findall("'banyan ([^']*)'", advice)]
    check(statuses == [0, 0] and "20 nodes" in setup("DIR"), "the advice for read-only results works", advice)


def joined_files():
    own = "precision = 5 %\nreplications-max = 3\n"
    for name in "a.ini", "b.ini":
        write(name, STAR.replace("[network]", own + "[network]"))
    notes = banyan("check", "a.ini", "b.ini", write("c.ini", STAR.replace("replications = 2\n", ""))).stderr
    equal(re.findall(r"([ab]).ini:\d+: replications-max: .* because of (\S+);", notes),
          [("a", "c.ini"), ("b", "c.ini")], "a raised maximum is due to the file with the most replications")

    swept = STAR + "[sweep]\nnetwork.loss = 0 %, 5 %\n"
    line = swept.count("\n")
    done = banyan("run", write("a.ini", swept), write("b.ini", "#\n" + swept), "--set", "network.loss=1 %")
    check(f"a.ini:{line}" in done.stderr and f"b.ini:{line + 1}" in done.stderr, "a conflict names each file", done)


each_in_its_directory([reordered_variants, reordered_models, deleted_plot, added_plot, unequal_numbers, added_variant,
                       fewer_replications, stored_options, options_of_another_file, reasons, results_beside_the_file,
                       line_break, other_spelling, moved_section, switching, without_permission, joined_files], [])
end()
