# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths, links, modes, descriptors and SQLite's log mean what they mean to the system."""
import fcntl
import os
import shutil
import signal
import sqlite3
import stat
import subprocess
import sys
import time
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import STAR, contents, each_in_its_directory, ends, run

TRACED = STAR + "[record]\ntrace = t.tsv\n"


def leave_log(directory, sql):
    """Commits a change to the log, and ends like a killed program."""
    code = f"import os, sqlite3; db = sqlite3.connect('{directory}/results.db'); " \
           f"db.executescript({'PRAGMA journal_mode = WAL;' + sql!r}); os._exit(0)"
    subprocess.run([sys.executable, "-c", code], check=True)


def state(directory):
    return query(directory)("SELECT count(*), (SELECT * FROM pragma_integrity_check) FROM run")[0]


def hard_links():
    run(TRACED, "one")
    before = contents("one")
    for words in (["run", "s.ini", "--replications", 3, "-j", 1, "-o"], ["sensitivity", "s.ini", "-j", 1, "-o"],
                  ["plot"]):
        shutil.copytree("one", words[0], copy_function=os.link)
        text(*words, words[0])
        check(contents("one") == before, f"{words[0]} changes no file that has a second name")

    shutil.copytree("one", "two", copy_function=os.link)
    os.mkdir("link")
    os.symlink("../two/results.db", "link/results.db")
    run(TRACED, "link", "--replications", 3)
    equal((contents("one") == before, state("two")), (True, (3, "ok")), "nor does a run through a symbolic link")


def partial_downloads():
    """Browsers and tools that copy files use the name results.db.part."""
    run(STAR, "one")
    shutil.copytree("one", "linked", copy_function=os.link)
    shutil.copytree("one", "updated")
    os.mkdir("merged")

    for directory, words in [("linked", ["run", "s.ini", "-j", 1, "--replications", 3]),
                             ("updated", ["run", "s.ini", "-j", 1, "--update", "--seed", 5]),
                             ("merged", ["merge", "one"])]:
        mine = [write(f"{directory}/results.db.part{ending}", "mine") for ending in ("", "-wal")]
        text(*words, "-o", directory)
        equal({str(path): path.read_text() for path in Path(directory).glob("*.part*")}, dict.fromkeys(mine, "mine"),
              f"{directory}: the user's results.db.part stays")


def killed_beside_a_hard_link():
    run(STAR, "one")
    shutil.copytree("one", "two", copy_function=os.link)
    size = os.path.getsize("two/results.db")
    with subprocess.Popen([BANYAN, "run", "s.ini", "-j", "1", "-o", "two", "--replications", "100000"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as killed:
        while killed.poll() is None and os.path.getsize("two/results.db") < size + 20_000:
            time.sleep(0.01)
        os.killpg(killed.pid, signal.SIGKILL)

    equal(state("one"), (2, "ok"), "a killed run leaves the other name alone")
    run(STAR, "one", "--replications", 40)
    check(run(STAR, "two", "--replications", 40).returncode == 0 and state("one") == (40, "ok") and
          state("two")[1] == "ok", "both take more runs")

    run(STAR, "logged")
    leave_log("logged", "CREATE TABLE mine AS SELECT 1")
    shutil.copytree("logged", "copy", copy_function=os.link)
    for directory, runs in ("copy", 9), ("logged", 5):
        run(STAR, directory, "--replications", runs)
        equal((state(directory), query(directory)("SELECT * FROM mine")), ((runs, "ok"), [(1,)]),
              f"{directory}: a linked log is applied to each file")


def log_behind_a_link():
    run(STAR, "real", "--replications", 3)
    leave_log("real", "UPDATE meta SET value = 'only in the log' WHERE key = 'title'")
    os.mkdir("link")
    os.symlink("../real/results.db", "link/results.db")

    before = Path("real/results.db").read_bytes()
    text("report", "link", "-o", "page.html")
    check("only in the log" in Path("page.html").read_text() and Path("real/results.db").read_bytes() == before,
          "a reader finds the log next to the target, and leaves it there")

    lock = os.open("real/.results.lock", os.O_RDWR | os.O_CREAT)
    fcntl.flock(lock, fcntl.LOCK_EX)
    ends(run(STAR, "link", "--replications", 4), 2, "in use by another program", "a writer respects the target's lock")
    os.close(lock)


def nodes_in(*words, cwd="."):
    done = subprocess.run([BANYAN, "check", *words], capture_output=True, text=True, check=False, cwd=cwd,
                          env={**os.environ, "PWD": os.path.abspath(cwd)})
    return " ".join((done.stdout + done.stderr).split())


def linked_directories():
    os.makedirs("study/scenarios")
    os.symlink("study/scenarios", "linked")
    write("study/links.csv", "source,target\na,b\nb,c\n")
    write("links.csv", "source,target\na,b\nb,c\nc,d\nd,e\n")
    scenario = STAR.replace("kind = star\nnodes = 11", "kind = file\npath = PATH")
    write("study/scenarios/s.ini", scenario.replace("PATH", "../links.csv"))
    write("study/top.ini", scenario.replace("PATH", "links.csv"))

    for words, cwd in [(["linked/s.ini"], "."), (["s.ini"], "linked"), (["../top.ini"], "linked"),
                       (["linked/../top.ini"], "."),
                       (["linked/s.ini", "--set=overlay.path=table(../links.csv, from = target, to = source)"], ".")]:
        said = nodes_in(*words, cwd=cwd)
        check(": 3 nodes " in said and "symbolic" not in said, f"'..' leaves the target: {words} in {cwd}", said)

    os.remove("study/links.csv")
    said = nodes_in("linked/s.ini", "--strict")
    check("not found" in said, "a file beside the link is not read in its place", said)


def modes():
    os.umask(0o022)
    run(TRACED, "r")
    text("report", "r", "-o", "page.html")
    text("topology", "ring", "nodes=3", "-o", "ring.edges")
    names = ["r/summary.csv", "r/runs.csv", "r/results.db", "r/t-default-0-0.tsv", "page.html", "ring.edges"]
    for mode, words in (0o600, ["--replications", 3]), (0o664, ["--fresh"]), (0o640, ["--update", "--seed", 5]):
        for name in names:
            os.chmod(name, mode)
        run(TRACED, "r", *words)
        text("report", "r", "-o", "page.html")
        text("topology", "ring", "nodes=4", "-o", "ring.edges")
        equal([stat.S_IMODE(os.stat(name).st_mode) for name in names], [mode] * len(names), f"{words[0]} keeps modes")
    equal(stat.S_IMODE(os.stat("r/summary.json").st_mode), 0o644, "other files follow the umask")


def groups():
    group = 100 if os.getuid() == 0 else min(set(os.getgroups()) - {os.getgid()}, default=os.getgid())
    run(TRACED, "r")
    names = ["r/results.db", "r/summary.csv", "r/t-default-0-0.tsv"]
    for name in names:
        os.chown(name, -1, group)
        os.chmod(name, 0o660)

    os.link("r/results.db", "snapshot.db")
    run(TRACED, "r", "--replications", 3)
    run(TRACED, "r", "--update", "--seed", 5)
    for name in *names, "r/earlier/1/results.db":
        equal((os.stat(name).st_gid, stat.S_IMODE(os.stat(name).st_mode)), (group, 0o660), f"{name} keeps its group")


def descriptors():
    run(STAR, "r")
    with open(write("page", "first\n"), "a", encoding="utf-8") as page:
        os.symlink(f"/proc/self/fd/{page.fileno()}", "ring.edges")
        for words in (["report", "r", "-o", f"/proc/self/fd/{page.fileno()}"],
                      ["topology", "ring", "nodes=3", "-o", "ring.edges"]):
            subprocess.run([BANYAN, *words], pass_fds=[page.fileno()], stdout=subprocess.DEVNULL, check=False)
    written = Path("page").read_text()
    check(written.startswith("first\n<!") and written.endswith("1 2\n"), "outputs are appended to an open descriptor",
          written[:50] + written[-50:])

    with open("text", "w", encoding="utf-8") as file:
        for form in "md", "tex":
            done = subprocess.run([BANYAN, "report", "r", "--format", form, "-o", f"/proc/self/fd/{file.fileno()}"],
                                  pass_fds=[file.fileno()], text=True, capture_output=True, check=False)
            ends(done, 2, "name a regular file", f"{form} needs a directory for its figures")
    check(not [*Path().rglob("plots")], "before any figure is drawn")


def through_pipe(name, *words):
    """Returns what a command writes into a named pipe, whose name is its last argument."""
    os.mkfifo(name)
    with open("received", "wb") as file, subprocess.Popen(["timeout", "60", "cat", name], stdout=file) as reader:
        if subprocess.run(["timeout", "60", BANYAN, *words, name], capture_output=True, check=False).returncode:
            reader.terminate()
    return Path("received").read_text()


def reports_into_pipes():
    run(STAR, "r")
    for form in "md", "tex":
        os.mkdir(form)
        received = through_pipe(f"{form}/pipe.{form}", "report", "r", "-o")
        check([*Path(form).glob("plots/*.*")], f"{form}: the figures are next to the named pipe")
        text("report", "r", "-o", f"{form}/file.{form}")
        equal(received, Path(form, f"file.{form}").read_text(), f"{form}: the pipe gets the text")


def traces_into_streams():
    """With `auto`, the slow links need several tries."""
    write("s.ini", STAR.replace("10 ms", "7 s").replace("star", "chain"))
    for drain in "auto", "30s":
        words = ["run", "s.ini", "-o", drain, f"--set=scenario.drain={drain}", "--only", "default:0:0", "--trace"]
        text(*words, "file.tsv")
        expected = Path("file.tsv").read_text()
        check(expected and through_pipe(f"{drain}.pipe", *words) == expected, f"drain = {drain}: a pipe gets the trace")

        with open(write("log", "first\n"), "a", encoding="utf-8") as log:
            high = fcntl.fcntl(log, fcntl.F_DUPFD, 63)      # as from >(…) in bash
            for file in log.fileno(), high:
                subprocess.run([BANYAN, *words, f"/proc/self/fd/{file}"], pass_fds=[file], capture_output=True,
                               check=False)
            os.close(high)
        check(Path("log").read_text() == "first\n" + 2 * expected, f"drain = {drain}: and so do descriptors")
    check(query("auto")("SELECT tries FROM run_length")[0][0] > 1, "although there were several tries")
    check(not [*Path().rglob("*.part")], "no temporary file is left")


def long_names():
    for letter in "x", "ä":
        name = letter * (242 // len(letter.encode())) + ".edges"
        write(name, "mine")
        done = banyan("topology", "ring", "nodes=3", "-o", name)
        check(done.returncode == 0 and Path(name).read_text() != "mine", f"a name of 248 bytes: {letter}", done)
    equal([path.read_text() for path in Path().glob("*-edited-1.edges")], ["mine"] * 2, "the user's files are kept")


def traces_of_single_runs():
    for order in (0, 1, 2), (2, 1, 0):
        for first in order:
            run(TRACED, order[0], "--replications", 1, f"--set=scenario.first-replication={first}")
        equal(sorted(path.name for path in Path(str(order[0])).glob("*.tsv")),
              ["t-default-0-1.tsv", "t-default-0-2.tsv", "t.tsv"], f"each of the replications {order} keeps its trace")


def failed_runs():
    """A graph with so few links is often disconnected."""
    sparse = STAR.replace("star\nnodes = 11", "erdos-renyi\nnodes = 20\ndegree = 3\ndisconnected = refuse")
    run(sparse, "r", "--replications", 10)
    text("report", "r")
    done = run(sparse, "r", "--replications", 10)
    check("runs failed" in done.stderr and os.path.exists("r/report.html"), "repeated failures keep the report", done)

    with sqlite3.connect("r/results.db") as db:     # as if the machine had killed a good run
        (good,), = db.execute("SELECT max(id) FROM run WHERE status = 'done'")
        db.executescript(f"UPDATE run SET status = 'failed' WHERE id = {good}; INSERT INTO problem VALUES({good}, 'x')")
    db.close()
    ends(run(sparse, "r", "--replications", 10), 2, "out of date have moved", "one that now succeeds moves it")


each_in_its_directory([hard_links, partial_downloads, killed_beside_a_hard_link, log_behind_a_link, linked_directories,
                       modes, groups, descriptors, reports_into_pipes, traces_into_streams,
                       long_names, traces_of_single_runs, failed_runs],
                      with_python=[])
end()
