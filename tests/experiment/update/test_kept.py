# SPDX-License-Identifier: GPL-3.0-or-later
"""No command deletes results without --fresh, --fresh deletes only those of its own file, and earlier/ has no twins."""
import contextlib
import os
import signal
import subprocess
import time
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import STAR, alter, each_in_its_directory, ends, run

GOAL = "[expect reach]\nmetric = delivery_ratio\nop = ge\nvalue = 90 %\n"
QUESTION = "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 4\n[workload w]\nkind = publish\n" + GOAL


def copies(directory):
    return sorted(Path(directory).glob("earlier/[0-9]*"))


def slowest(directory):
    """The best protocols need one hop."""
    return query(directory)("SELECT min(value) FROM metric WHERE name = 'latency_max_ms'")[0][0]


def choose(path, *words):
    return banyan("choose", path, "-j", 1, "-o", "r", *words)


def earlier_answers():
    choose(write("q.ini", QUESTION))
    text("plot", "r")
    choose("q.ini")
    check(not copies("r") and Path("r/plots/front.svg").exists(), "the same question moves nothing")

    choose(write("q.ini", QUESTION.replace("10 ms", "50 ms")))
    equal([slowest(place) for place in [*copies("r"), "r"]], [10, 50], "after an edit, the first answer has moved")
    check((copies("r")[0] / "plots/front.svg").exists(), "its figure has moved with it")

    done = choose("q.ini", "--set", "scenario.deadline=1ms")
    equal((done.returncode, [slowest(place) for place in copies("r")], Path("r/results.db").exists()),
          (3, [10, 50], False), "an answer also moves if no protocol meets the new goal")


def answers_of_others():
    choose(write("q.ini", QUESTION))
    choose(write("other.ini", QUESTION.replace("10 ms", "50 ms")), "--fresh")
    equal([slowest(place) for place in copies("r")], [10], "--fresh moves the answer to another question")

    choose("other.ini", "--fresh")
    equal(len(copies("r")), 1, "and deletes that to its own")

    alter("r", "UPDATE meta SET value = '1.9.0' WHERE key = 'version'")
    ends(choose("other.ini"), 2, "--update", "the answer of another version is refused")
    equal((choose("other.ini", "--update").returncode, len(copies("r"))), (0, 2), "--update moves it")


def results_that_replaced_an_answer():
    choose(write("q.ini", QUESTION))
    text("run", write("s.ini", STAR.replace("10 ms", "30 ms")), "-o", "r", "--update")
    ends(choose("q.ini"), 2, "--update", "the search that is left does not make them an answer")

    choose("q.ini", "--fresh")
    equal([slowest(place) for place in copies("r")], [10, 30], "so --fresh moves them")


def two_files(second):
    for name, scenario in ("x", STAR), ("y", second):
        os.mkdir(name)
        write(f"{name}/s.ini", scenario)
    text("plot", "x/s.ini", "--metric", "latency_mean_ms")


def an_interrupted_search_is_no_owner():
    def trials():
        return query("r/search")("SELECT count(*) FROM changed_run")[0][0]

    choose(write("q.ini", QUESTION))
    before = trials()
    other = write("other.ini", QUESTION.replace("10 ms", "50 ms"))
    with subprocess.Popen([BANYAN, "choose", other, "-j1", "-o", "r", "--set", "overlay.nodes=300"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as search:
        while trials() == before and search.poll() is None:
            time.sleep(0.05)
        search.send_signal(signal.SIGINT)

    choose(other, "--fresh")
    equal([slowest(place) for place in copies("r")], [10], "--fresh moves the answer that the search has not replaced")


def fresh_and_another_file():
    two_files(STAR.replace("10 ms", "30 ms"))
    for _ in range(2):
        text("run", "y/s.ini", "--fresh")
    equal([slowest(place) for place in [*copies("results/s"), "results/s"]], [10, 30], "only its own results are gone")
    check([*copies("results/s")[0].rglob("*.svg")], "the figures of the other file are kept")


def fresh_and_a_moved_file():
    two_files(STAR.replace("10 ms", "30 ms"))
    os.rename("x", "z")
    text("run", "y/s.ini", "--fresh")
    equal([slowest(place) for place in copies("results/s")], [10], "an equal name is no reason to delete")


def fresh_and_joined_files():
    for place, latency in ("x", "10 ms"), ("y", "30 ms"):
        os.mkdir(place)
        files = [write(f"{place}/{name}.ini", STAR.replace("10 ms", latency).replace("star", name))
                 for name in ("star", "complete")]
        for _ in range(2):
            text("run", *files, "-o", "r", "--fresh")
    equal([slowest(place) for place in copies("r")], [10], "joined files delete only their own results too")


def a_copy_is_no_owner():
    two_files(STAR)
    text("run", "y/s.ini")
    ends(banyan("run", write("y/s.ini", STAR.replace("10 ms", "30 ms"))), 2, "x/s.ini",
         "a copy cannot move the results")
    equal(banyan("run", write("x/s.ini", STAR.replace("10 ms", "20 ms"))).returncode, 0, "their own file can")


def a_refusal_moves_nothing():
    run(STAR, "r")
    ends(banyan("compare", "s.ini", "-o", "r", "--seed", 2), 2, "nothing to compare", "one row is refused")
    equal(copies("r"), [], "before the results move")


def no_twins():
    for scenario in [STAR, STAR + GOAL] * 3:
        text("plot", write("s.ini", scenario), "--metric", "latency_mean_ms")
    check(len(copies("results/s")) <= 2, "switching a goal keeps each set of figures once", copies("results/s"))

    for _ in range(3):
        run(STAR, "r")
        run(STAR, "r", "--only", "default:0:0", "--trace", os.devnull)
        run(STAR, "r", "--seed", 2)
    equal(len(copies("r")), 2, "a repeated run makes no further copy")


def two_writers_publish_whole_files():
    sizes = 20000, 30000
    whole = []
    for size in sizes:
        text("topology", "chain", f"nodes={size}", "-o", f"{size}.dot")
        whole.append(Path(f"{size}.dot").read_bytes())

    writers = [subprocess.Popen([BANYAN, "topology", "chain", f"nodes={size}", "-o", "g.dot"],
                                stdout=subprocess.DEVNULL) for size in sizes]
    seen = set()
    while any(writer.poll() is None for writer in writers):
        with contextlib.suppress(FileNotFoundError):
            seen.add(Path("g.dot").read_bytes())
        time.sleep(0.001)

    check(seen | {Path("g.dot").read_bytes()} <= set(whole), "a reader sees only whole files")
    equal(([writer.returncode for writer in writers], [*Path().glob("g.dot.*")]), ([0, 0], []),
          "both writers succeed, and leave no temporary file")


def long_names():
    run(STAR, "r")
    name = "a" * 243 + ".html"
    text("report", "r", "-o", name)
    check(Path(name).stat().st_size, "a name can have 248 bytes")

    text("bench", "flood", "-n", 20, "-r", 1, "--format", "none", "--edges", write("links.txt", "mine"))
    equal(Path("links-edited-1.txt").read_text(), "mine", "--edges keeps a file of the user")


each_in_its_directory([earlier_answers, answers_of_others, an_interrupted_search_is_no_owner, fresh_and_another_file,
                       results_that_replaced_an_answer, fresh_and_a_moved_file, fresh_and_joined_files,
                       a_copy_is_no_owner, a_refusal_moves_nothing, no_twins,
                       two_writers_publish_whole_files, long_names], [])
end()
