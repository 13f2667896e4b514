# SPDX-License-Identifier: GPL-3.0-or-later
"""`run`, `compare`, `plot` and `report` share their options, their notes and their recovery."""
import contextlib
import fcntl
import os
import re
import shlex
import shutil
import struct
import subprocess
import termios
import time
from pathlib import Path

from lab import BANYAN, ask, banyan, check, end, equal, query, text, write
from stored import BASE, STAR, alter, each_in_its_directory, ends, exports, swept

PLACE = "results/s"
PLOT = "plot", "--metric", "hops_mean"
REPORT = "report", "--format", "md"
COMMANDS = ("run",), ("compare",), PLOT, REPORT
SMALLER = "--set", "overlay.nodes=20"
GRAPH = STAR.replace("kind = star\nnodes = 11", "kind = file\npath = g.csv") + "[variant a]\n[variant b]\n"


def stored(what):
    return query(PLACE)(f"SELECT {what} FROM run ORDER BY id")


def receivers():
    """Of STAR, which has one publication."""
    return {count for count, in query(PLACE)("SELECT denominator FROM metric WHERE name = 'delivery_ratio'")}


def options_and_notes():
    write("g.csv", "source,target,delay\nOslo,Riga,50\nRiga,Kiel,70\nkiel,Oslo,90\n")
    write("s.ini", GRAPH)
    for command in COMMANDS:
        shutil.rmtree("results", ignore_errors=True)
        done = banyan(*command, "s.ini", "-j", 1, "--threads", 1, "--seed", 4, "--replications", 1, "--update")
        ends(done, 0, "kiel", f"{command[0]} takes the options, and says how it has read the input")
        equal(stored("replication"), [(0,), (0,)], "with one run of each variant")

    for words in ("compare", PLACE, "-j", 1), ("plot", PLACE, *SMALLER), ("report", "s.ini", "--results", PLACE,
                                                                          "--update"):
        ends(banyan(*words), 2, "stored results", f"{words} cannot simulate")


def going_back():
    write("s.ini", BASE)
    first, times = text("compare", "s.ini", *SMALLER), stored("wall_s")
    other = text("compare", "s.ini", "--set", "overlay.nodes=30")
    check("20 nodes" in first and "30 nodes" in other, "another value takes one command")
    check(text("compare", "s.ini", *SMALLER) == first and stored("wall_s") == times, "going back simulates nothing")

    screen = text("compare", "s.ini", "--replications", 2, "--set", "network.loss=1 %")
    step = re.search(r"^  banyan (compare.*?)(   |$)", screen, re.M)[1]
    equal(ask(*shlex.split(step))["replications"], 2, "the next step has the same runs")


def new_metric():
    text("run", write("s.ini", STAR))
    text("run", write("s.ini", STAR + "[metric mine]\nof = messages\nper = second\n"), "--seed", 2)
    check(query(PLACE)("SELECT value FROM metric WHERE name = 'mine'"), "an edit with an option gets its new [metric]")


def reordered_sections():
    """Of two sections [nodes], the later one counts, also if a variant or a joined file adds them."""
    pair = [f"[nodes {name}]\nmembers = 0..10\nnetwork.upload = {rate} kbit/s\n"
            for name, rate in (("slow", 100), ("fast", 900))]
    text("run", write("a.ini", STAR), write("b.ini", STAR + pair[0] + pair[1]))
    text(*PLOT, "a.ini", write("b.ini", STAR + pair[1] + pair[0]))
    text("run", "a.ini", "b.ini", "-o", "fresh")
    check(exports("results/a+b")["runs.csv"] == exports("fresh")["runs.csv"], "plot follows their new order")


def replications():
    text("run", write("s.ini", BASE), "--replications", 2)
    equal(ask("compare", "s.ini")["replications"], 3, "compare adds the replications of the file")
    for count in 5, 2:
        text("run", "s.ini", "--replications", count)
    equal(ask("compare", "s.ini")["replications"], 3, "and uses only these")
    text("run", "s.ini", "--set", "scenario.first-replication=100")
    check(len(stored("id")) == 2 * (5 + 3) and not os.path.exists(f"{PLACE}/earlier"), "replications move no run")


def other_results_in_the_output():
    text("run", write("s.ini", STAR), *SMALLER, "-o", "other")
    for command, output in (PLOT, "other"), (REPORT, "other/report.md"):
        ends(banyan(*command, "s.ini", "-o", output), 0, "--results other", f"{command[0]} -o selects no results")
    done = banyan(*PLOT, "s.ini", "-o", "other", "--results", "other")
    check(done.returncode == 0 and "--results" not in done.stderr, "--results does", done)


def recovery():
    os.makedirs(PLACE)
    Path(PLACE, "results.db").touch()
    text(*PLOT, write("s.ini", STAR))
    equal(receivers(), {10}, "an empty database is continued")

    before = exports(PLACE), stored("wall_s")
    os.remove(f"{PLACE}/runs.csv")
    text(*PLOT, "s.ini")
    equal((exports(PLACE), stored("wall_s")), before, "a missing export is written, without a run")

    text("run", write("s.ini", BASE), "--replications", 4)
    os.remove(f"{PLACE}/runs.csv")
    text("compare", "s.ini")
    check(os.path.exists(f"{PLACE}/runs.csv"), "also by a command that uses only some of the runs")

    text("run", write("s.ini", STAR), write("t.ini", STAR))
    os.remove("results/s+t/joined.ini")
    text(*PLOT, "s.ini", "t.ini")
    check(os.path.exists("results/s+t/joined.ini"), "so is the text of joined files")


def wrong_options():
    write("s.ini", BASE)
    for *words, wrong in [("plot", "--format", "jpg"), ("plot", "--animate", "--format", "pdf"),
                          ("plot", "--style", "no.gp"), ("plot", "-o", "s.ini"), ("plot", "--metric", "hops_men"),
                          ("run", "--metric", "hops_men"), ("compare", "--metric", "hops_men"),
                          ("compare", "--against", "three"), ("compare", "-j", "none"), ("report", "--threads", "0"),
                          ("report", "-o", "res/report.html"), ("report", "-o", ".")]:
        done = banyan(*words, wrong, "s.ini")
        check(done.returncode == 2 and wrong in done.stderr and not os.path.exists("results"),
              f"{words} {wrong} is refused before any run", done)

    write("s.ini", STAR + swept(0, 10).removeprefix(BASE))
    done = banyan("compare", "s.ini", "--against", "5%")
    check(done.returncode == 2 and not os.path.exists("results"), "so is a baseline outside the sweep", done)
    ends(banyan(*REPORT, "s.ini", "-o", f"{PLACE}/mine.md"), 0, "", "the runs can create the directory of a report")
    ends(banyan("compare", "s.ini", "--against", "10%"), 0, "", "a swept value is a baseline")


def repeated_run():
    text("run", write("s.ini", STAR + "[failure f]\nkind = crash\nnodes = 3\n"))
    alter(PLACE, "UPDATE meta SET value = '1.5.0' WHERE key = 'version'")
    check("differs" not in text("why", PLACE), "why says nothing about an equal run of another version")

    alter(PLACE, "UPDATE meta SET value = replace(value, '10 ms', '30 ms') WHERE key = 'scenario'")
    ends(banyan("why", PLACE), 2, "10 then, 30 now", "but fails on a change, even one that is no miss")


def option_that_undoes_an_edit():
    text("run", write("s.ini", STAR))
    text(*PLOT, write("s.ini", STAR.replace("11", "31")), "--set", "overlay.nodes=11")
    check(re.search(r"\b11\snodes", Path(PLACE, "plots/setup.md").read_text("utf-8")), "plot describes the stored runs")
    check("differs" not in text("why", PLACE), "and they can be repeated")


def start_blocked(words, stream, room):
    """Starts a command, and waits until it has filled a pipe that has room for so many bytes."""
    reader, writer = os.pipe()
    size = fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 4096)
    os.write(writer, b" " * (size - (room or size)))
    process = subprocess.Popen([BANYAN, *words], text=True, **{"stdout": subprocess.PIPE, stream: writer})
    os.close(writer)

    while process.poll() is None and fcntl.ioctl(reader, termios.FIONREAD, bytes(4)) != struct.pack("i", size):
        time.sleep(0.01)
    return process, os.fdopen(reader)


def replaced_while_printing():
    # Each metric that was not measured gets a note, before the histograms are read.
    words = "compare", write("s.ini", BASE), "--format=json", "--metric=latency_p99_ms,rpc_utilisation,rpc_calls"
    alone = banyan(*words)
    first, second, *_ = alone.stderr.splitlines(keepends=True)
    assert "--metric" in first and "--metric" in second, alone.stderr

    compare, notes = start_blocked(words, "stderr", len(first.encode()))
    other = subprocess.Popen([BANYAN, "run", "s.ini", "--set=network.latency=1 s", "--format=none"])
    with contextlib.suppress(subprocess.TimeoutExpired):
        other.wait(2)
    with notes:
        notes.read(1)
        check(compare.communicate()[0] == alone.stdout, "compare reads none of the runs that replace its own")
    equal(other.wait(), 0, "the other command waits for it")

    compare, pager = start_blocked(("compare", "s.ini", "--format=json"), "stdout", None)
    ends(banyan("run", "s.ini", "--seed", 2), 0, "reused", "but not for a pager")
    with pager:
        pager.read()
    equal(compare.wait(), 0, "whose command ends normally")


each_in_its_directory([options_and_notes, going_back, new_metric, reordered_sections, replications,
                       other_results_in_the_output, recovery, wrong_options, repeated_run,
                       option_that_undoes_an_edit,
                       replaced_while_printing], [])
end()
