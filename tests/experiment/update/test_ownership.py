# SPDX-License-Identifier: GPL-3.0-or-later
"""Banyan replaces and deletes only what it wrote itself, and only by something complete."""
import os
import subprocess
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import BASE, STAR, alter, contents, each_in_its_directory, ends, run


def runs_in(directory):
    return query(directory)("SELECT count(*) FROM run")[0][0]


def familiar_names():
    traced = STAR + "[record]\ntrace = t.tsv\n"
    run(traced, "r")
    text("plot", "r")
    names = ["r/summary.json", "r/t-default-0-0.tsv", "r/t-default-0-2.tsv", "one.tsv", "graph.dot"]
    untouched = ["r/plots/summary.pdf", "r/plots/why.svg"]
    for name in names + untouched:
        write(name, f"my {name}")

    for _ in range(2):
        run(traced, "r", "--fresh", "--replications", 3)
        run(traced, "r", "--only", "default:0:0", "--trace", "one.tsv")
        text("topology", "chain", "nodes=3", "-o", "graph.dot")
    equal(sorted(path.read_text() for path in Path().rglob("*-edited-*")), sorted(f"my {name}" for name in names),
          "the user's files are kept, and no others")
    check(all(Path(name).read_text() == f"my {name}" for name in untouched), "those that no output needs stay in place")

    banyan("topology", "chain", "nodes=3", "-o", write("notes.txt", "mine"))
    equal(Path("notes.txt").read_text(), "mine", "a failed command leaves a file its name")

    write("graph.dot.part", "a download")
    text("topology", "chain", "nodes=3", "-o", "graph.dot")
    check(b"a download" in contents("."), "an unfinished output takes no file's name")

    run(STAR + "[record]\ntrace = runs.csv\n", "single", "--replications", 1)
    check(Path("single/runs-default-0-0.csv").exists(), "an export does not replace the trace of a single run")
    for name in "r/runs.csv", "r/results.db-wal":
        ends(run(traced, "r", "--only", "default:0:0", "--trace", name), 2, "a file of the results", f"--trace {name}")


def long_trace():
    traced = STAR.replace("publications = 1", "publications = 500") + "[record]\ntrace = t.tsv\n"
    run(traced, "r")
    trace = Path("r/t-default-0-0.tsv")
    edited = bytearray(trace.read_bytes())
    edited[len(edited) // 2] = ord("!")
    trace.write_bytes(edited)

    run(traced, "r", "--fresh")
    check(len(edited) > 200_000 and [path.read_bytes() for path in Path("r").glob("*-edited-*")] == [edited],
          "a long trace is kept if one byte in its middle was edited", len(edited))


def inputs():
    measured = STAR.replace("10 ms", f"empirical({write('runs.csv', '17 ms')})")
    for words in (), ("--fresh",):
        ends(run(measured, ".", *words), 0, "runs.csv is an input", f"an export gives way to an input {words}")
    ends(run(measured, ".", "--only", "default:0:0", "--trace", "runs.csv"), 2, "is an input", "a trace is refused")
    ends(banyan("report", ".", "-o", "results.db"), 2, "is an input", "so is a report in place of its results")
    equal((Path("runs.csv").read_text(), runs_in("."), os.path.exists("summary.csv")), ("17 ms", 2, True), "both stay")
    ends(banyan("report", ".", "-o", "paper.pdf"), 0, "paper.pdf contains HTML", "a misleading ending gets a note")


def linked_database():
    run(STAR, "mine")
    for link, option in (os.symlink, "--fresh"), (os.symlink, "--update"), (os.link, "--fresh"):
        directory = link.__name__ + option
        os.mkdir(directory)
        link(os.path.abspath("mine/results.db"), f"{directory}/results.db")
        run(STAR, directory, option, "--seed", 5, "--replications", 1)
        equal((runs_in("mine"), runs_in(directory)), (2, 1), f"{option} replaces a {link.__name__}, not its target")

    for directory, target in ("more", "../mine/results.db"), ("dangling", "../outside.db"):
        os.mkdir(directory)
        os.symlink(target, f"{directory}/results.db")
        done = run(STAR, directory, "--replications", 3)
    equal((runs_in("mine"), done.returncode, os.path.exists("outside.db")), (3, 2, False),
          "a link takes more runs, unless it dangles")


def through_pipe(name, *words):
    """Returns what a command writes into a new pipe, which must stay one."""
    os.mkfifo(name)
    with open(os.open(name, os.O_RDONLY | os.O_NONBLOCK), "rb") as reader:
        text(*words)
        return reader.read() if Path(name).is_fifo() else b""


def pipes():
    run(STAR, "r")
    write("hosts.csv", "name,upload\nfirst,1\nsecond,2\n")
    check(b"second" in through_pipe("nodes.csv", "topology", "hosts.csv", "-o", "nodes.csv"), "a node table in a pipe")
    os.mkfifo("page.html")
    with subprocess.Popen(["sh", "-c", "timeout 300 cat page.html > page"]):    # a page exceeds the buffer of a pipe
        text("report", "r", "-o", "page.html")
    check(Path("page.html").is_fifo() and b"delivery ratio" in Path("page").read_bytes(), "a report")

    export = Path("r/runs.csv").read_bytes()
    os.remove("r/runs.csv")
    equal(through_pipe("r/runs.csv", "run", "s.ini", "-o", "r"), export, "an export")
    ends(run(STAR, "r"), 1, "has no reader", "which waits for no reader")

    os.symlink("screen", "output.html")
    with open("screen", "wb") as screen:
        subprocess.run([BANYAN, "report", "r", "-o", "output.html"], stdout=screen, check=True)
    check(os.path.islink("output.html") and b"delivery ratio" in Path("screen").read_bytes(),
          "a link to the standard output stays")

    os.mkfifo("results.db")
    for words in ("report", "."), ("compare", "results.db"), ("run", "s.ini", "-o", "."), ("merge", "r", "-o", "."):
        done = subprocess.run(["timeout", "10", BANYAN, *words], capture_output=True, text=True, check=False)
        ends(done, 2, "not a regular file", f"{words[0]} refuses a pipe as its database")


def read_error():
    run(BASE, "r")
    text("report", "r", "--format", "md")
    (offset,), = query("r")("SELECT (rootpage - 1) * page_size FROM sqlite_master, pragma_page_size "
                            "WHERE name = 'risk_run'")
    with open("r/results.db", "r+b") as file:
        file.seek(offset)
        file.write(b"\x7f")

    for words in ("plot", "r"), ("report", "r", "--format", "md"), ("run", "s.ini", "-o", "r"):
        good = contents("r") - {Path("r/results.db").read_bytes()}
        done = banyan(*words)
        check(done.returncode == 2 and good <= contents("r"), f"{words[0]} keeps its outputs after a read error", done)


def empty_images():
    """On a full disk, gnuplot leaves an empty file and reports success."""
    run(STAR, "r")
    text("report", "r", "--format", "md")
    good = {path: path.read_bytes() for path in [Path("r/report.md"), Path("r/plots/summary.svg")]}

    os.chmod(write("gnuplot", '#!/bin/sh\n: > "$5"\n'), 0o755)
    for words in ["plot"], ["report"], ["report", "--format", "md"]:
        done = subprocess.run([BANYAN, *words, "r"], capture_output=True, check=False,
                              env={**os.environ, "PATH": f"{os.getcwd()}:{os.environ['PATH']}"})
        check(done.returncode == 1 and all(path.read_bytes() == content for path, content in good.items()),
              f"{words}: an empty image replaces nothing", done)


def additions_to_the_database():
    run(STAR, "r")
    alter("r", "ALTER TABLE run ADD COLUMN note; UPDATE run SET note = 'mine'")
    run(STAR, "r", "--replications", 3)
    run(STAR, "r", "--only", "default:0:0")
    equal(query("r")("SELECT note FROM run"), [("mine",), ("mine",), (None,)], "a column survives more runs")

    alter("r", "ALTER TABLE node ADD COLUMN note; UPDATE node SET note = 'mine'")
    ends(run(STAR, "r", "--only", "default:0:0"), 0, "kept in r/earlier/1", "rows that a run replaces are copied first")
    ends(run(STAR, "r", "--fresh"), 0, "kept in r/earlier/2", "so are those that --fresh deletes")
    text("sensitivity", "s.ini", "-o", "r", "-j", 1)
    run(STAR, "r", "--fresh")
    equal([query(path.parent)("SELECT count(note) FROM run") for path in Path("r").glob("earlier/*/results.db")],
          [[(2,)]] * 2, "Banyan's own tables need no copy")


def column_of_percentiles():
    run(STAR, "r")
    alter("r", "ALTER TABLE percentile ADD COLUMN note; UPDATE percentile SET note = metric")
    (rows,), = query("r")("SELECT count(*) FROM percentile")
    equal(run(STAR, "r", "--replications", 3).returncode, 0, "a column in the table percentile allows more runs")
    check(rows and query("r")("SELECT count(*) FROM percentile WHERE note = metric AND n = 3") == [(rows,)],
          "and keeps its values when the percentiles are pooled anew")


each_in_its_directory([familiar_names, long_trace, inputs, linked_database, pipes, read_error, empty_images,
                       additions_to_the_database, column_of_percentiles], with_python=[])
end()
