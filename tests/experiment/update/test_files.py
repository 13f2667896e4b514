# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that plug-ins read are inputs, and the files that Banyan writes move with their results."""
import os
import random
import shutil
from pathlib import Path
from typing import Any

from lab import SLOW, banyan, check, end, equal, query, text, write
from stored import TIMINGS, each_in_its_directory, ends, run

RING = """[scenario]
replications = 2
[network]
latency = uniform(5 ms, 50 ms)
[overlay]
kind = ring
nodes = 8
[workload news]
kind = publish
publications = 1
[protocol]
kind = flood
"""
TRACED = RING + "[record]\ntrace = ./traces/t.tsv\n[variant a]\n[variant gone]\noverlay.kind = chain\n"

# Each relay waits for the time in the file `table`.
LATE = """import os, banyan
class Late(banyan.Protocol):
    table: str = "wait.txt"
    journal: str = "journal.txt"
    def publish(self, publication):
        with open(self.journal, "w") as journal:
            journal.write("published")
        for neighbor in self.neighbors:
            self.send(neighbor, publication)
    def receive(self, sender, publication):
        if self.deliver(publication):
            with open(self.table) as table:
                self.after(float(table.read()), self.publish, publication)
"""
WAITING = RING.replace("uniform(5 ms, 50 ms)", "10 ms").replace("flood", "late")
SHAPE = """import banyan
class Shape(banyan.Graph):
    file: str = "shape.txt"
    def links(self):
        with open(self.file) as file:
            star = file.read() == "star"
        return [(0 if star else node - 1, node) for node in range(1, self.nodes)]
"""
QUESTION = "[network]\nlatency = 10 ms\n[overlay]\nkind = shape\nnodes = 5\n[workload news]\nkind = publish\n" \
           "source = 0\n[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 90 %\n"
PLUGIN = "--plugin", "late.py"


def slowest(directory: str) -> list[Any]:
    return list(query(directory)("SELECT DISTINCT round(mean) FROM summary WHERE metric = 'latency_max_ms'"))


def data_of_a_plugin() -> None:
    """The farthest node of the ring is four links and three relays away."""
    write("late.py", LATE)
    write("wait.txt", "0.01")
    run(WAITING, "r", *PLUGIN)
    run(WAITING + "[sweep]\noverlay.nodes = 8, 9\n", "r", *PLUGIN)
    ends(run(WAITING, "r", *PLUGIN), 0, "2 of 2 runs reused", "unchanged data keeps the runs")
    equal(slowest("r"), [(4 * 10 + 3 * 10,)], "with the latency of that data")

    write("wait.txt", "1")
    ends(banyan("plot", "s.ini", "--results", "r", *PLUGIN), 2, "changed: wait.txt", "plot notices edited data")
    ends(banyan("why", "r", *PLUGIN), 2, "changed: wait.txt", "so does why")
    run(WAITING, "later", *PLUGIN, "--set", "scenario.first-replication=2")
    ends(banyan("merge", "r", "later", "-o", "both"), 2, "input file", "so does merge")
    ends(run(WAITING, "r", *PLUGIN), 0, "0 of 2 runs reused", "run repeats all runs")
    equal(slowest("r"), [(4 * 10 + 3 * 1000,)], "and has the new latency")

    os.rename("wait.txt", "away.txt")
    ends(banyan("why", "r", *PLUGIN), 2, "deleted: wait.txt", "deleted data is noticed")


def log_of_a_plugin() -> None:
    write("late.py", LATE)
    write("wait.txt", "0.01")
    statuses = []
    for replications, journal in (2, "published"), (2, "one"), (2, "two"), (3, "three"), (3, "four"):
        write("journal.txt", journal)
        statuses.append(run(WAITING, "r", *PLUGIN, "--replications", replications).returncode)
    equal(statuses, [0] * 5, "a file that the runs write is no input, also if they write the same text")


def data_of_a_search() -> None:
    """The source is the end of a chain of five nodes, or the centre of a star."""
    write("shape.py", SHAPE)
    write("q.ini", QUESTION)
    slowest_ms = []
    for shape in "chain", "star":
        write("shape.txt", shape)
        text("choose", "q.ini", "-o", "r", "-j", 1, "--plugin", "shape.py")
        slowest_ms += query("r")("SELECT mean FROM summary WHERE variant = 'flood' AND metric = 'latency_max_ms'")
    equal(slowest_ms, [(40,), (10,)], "choose repeats its search after an edit of the data")


def files(directory: str, archives: bool = False) -> dict[str, bytes]:
    found = {str(path.relative_to(directory)): path for path in Path(directory).rglob("*") if path.is_file()}
    return {name: path.read_bytes() for name, path in found.items()
            if path.name not in ("results.db", ".outputs") and (archives or not name.startswith("earlier/"))}


def draw(directory: str) -> None:
    text("report", directory, "-o", f"{directory}/paper.md")
    os.makedirs(f"{directory}/notes", exist_ok=True)
    text("report", directory, "-o", f"{directory}/notes/page.html")


def all_outputs_move() -> None:
    run(TRACED, "r", "--only", "a:0:0", "--trace", "r/one.tsv")
    run(TRACED, "r")
    draw("r")
    text("plot", "r", "-o", "r/figures")
    for command in ("why", "r"), ("worst", "s.ini", "--crash", 1, "--runs", 10):
        text(*command, "-o", "r")
    before = files("r")

    run(RING, "other")
    text("report", "other", "-o", "r/other.html")
    write("r/mine.md", "mine")
    Path("r/.outputs").write_bytes(Path("r/.outputs").read_bytes().replace(b"\n", b"\r\n"))
    run(TRACED.replace("50 ms", "90 ms").replace("gone", "new"), "r")
    check(files("r/earlier/1") == before and {"one.tsv", "traces/t-gone-0-1.tsv", "worst.svg"} <= {*before},
          "traces, named reports and figures move", {*before} ^ {*files("r/earlier/1")})

    run(RING, "r", "--fresh")
    equal(sorted(files("r")), ["mine.md", "other.html", "quantiles.csv", "runs.csv", "summary.csv", "summary.json"],
          "--fresh removes traces; the user's file and a report on other results stay")


def added_replications() -> None:
    run(TRACED, "r")
    for number in 1, 2:
        text("plot", "r")
        before = files("r")
        run(TRACED, "r", "--replications", number + 1)
        check("plots/summary.svg" in files("r"), "a command that adds no run leaves the figures")

        ends(run(TRACED, "r", "--replications", number + 2), 0, f"r/earlier/{number}", "a note on added runs")
        check({**files(f"r/earlier/{number}"), **{name: data for name, data in files("r").items() if name in before
                                                  and name.startswith("traces/")}} == before and
              not [*Path("r").glob("plots/*.*")], "the figures move, and the traces stay")
        equal((os.path.exists(f"r/earlier/{number}/results.db"), query("r")("SELECT count(*) FROM run")),
              (False, [(2 * (number + 2),)]), "the runs that they show stay in the results, and are not copied")

    text("plot", "r")
    os.remove("r/results.db")
    ends(run(RING, "r"), 0, "r/earlier/3", "the outputs of a removed database move too")


def damaged_record() -> None:
    run(RING, "r")
    os.mkdir("beside")
    os.symlink("../beside", "r/link")
    names = ["../beside/mine", os.path.abspath(write("beside/mine", "mine")), "link/mine", "results.db", "", ".", "\\"]
    write("r/.outputs", "".join(f"trace {name}\n" for name in names) + "trace")
    done = run(RING, "r", "--fresh")
    check(not done.returncode and os.path.exists("beside/mine") and os.path.exists("r/results.db"),
          "a damaged record removes nothing", done)


def linked_record() -> None:
    os.mkdir("r")
    os.symlink(os.path.abspath(write("mine", "mine")), "r/.outputs")
    for latency in "50 ms", "70 ms", "90 ms":
        run(RING.replace("50 ms", latency), "r")
    equal(([*Path("r").rglob("*-edited-*")], Path("mine").read_text(encoding="utf-8")), ([], "mine"),
          "a link in place of the record is replaced, and not followed")


EDITS: dict[str, list[Any]] = {
    "latency": [50, 70, 90], "seed": [1, 2],
    "trace": ["t.tsv", "t.tsv", "deep/u", "off"],
    "variant": ["", "[variant b]\noverlay.kind = chain\n", "[variant c]\noverlay.nodes = 5\n"],
}
DRAFT = """[scenario]
replications = 2
seed = {seed}
""" + RING.split("\n", 2)[2].replace("50", "{latency}") + """[record]
trace = {trace}
[plot p]
x = cdf(latency)
[variant a]
{variant}"""


def without_timings(content: bytes) -> list[bytes]:
    return [line for line in content.splitlines() if not any(timing.encode() in line for timing in TIMINGS)]


def random_edits() -> None:
    """Figures and reports are drawn before the edit.  Any that remain are compared with new ones.
    `earlier` has repeated runs only once, so their timings can be those of the first time."""
    choice = random.Random(1).choice
    values = {key: options[0] for key, options in EDITS.items()}
    run(DRAFT.format(**values), "r")
    for step in range(50 if SLOW else 5):
        draw("r")
        before, previous = files("r"), dict(values)
        while values == previous:
            key = choice(list(EDITS))
            values[key] = choice(EDITS[key])

        shutil.rmtree("f", ignore_errors=True)
        for directory in "r", "f":
            run(DRAFT.format(**values), directory).check_returncode()
        if "paper.md" in files("r"):
            draw("f")

        fresh, kept = files("f"), [*map(without_timings, files("r", archives=True).values())]
        stale = [name for name, content in files("r").items()
                 if name not in fresh or without_timings(content) != without_timings(fresh[name])]
        lost = [name for name, content in before.items() if without_timings(content) not in kept]
        check(not stale and not lost, f"edit {step}, of {key}", f"stale {stale}\nlost {lost}")


each_in_its_directory([all_outputs_move, added_replications, damaged_record, linked_record, random_edits],
                      with_python=[data_of_a_plugin, log_of_a_plugin, data_of_a_search])
end()
