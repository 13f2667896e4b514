# SPDX-License-Identifier: GPL-3.0-or-later
"""Exports, verdicts and figures follow the runs, the scenario and its inputs, whichever command came last."""
import json
import os
import subprocess
import time
from pathlib import Path

from lab import BANYAN, banyan, check, end, equal, query, text, write
from stored import STAR, alter, each_in_its_directory, ends, exports, run

TWO = STAR + "[variant a]\n[variant b]\nnetwork.loss = 1 %\n"
GOAL = "[expect goal]\nmetric = latency_max_ms\nop = le\nvalue = {} ms\n"

# The source sends to `count` leaves.
PLUGIN = """import banyan, importlib, os, time
class Mine(banyan.Protocol):
    file: str = "count.txt"
    def publish(self, publication):
        {}
        for node in self.neighbors[:count]:
            self.send(node, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
def show():
    print(open("r/summary.json").read())
if __name__ == "__main__":
    show()
"""
OWN = STAR.replace("flood", "mine")


def summary(directory):
    return json.loads(Path(directory, "summary.json").read_text())


def verdicts(directory):
    return [goal["holds"] for goal in summary(directory)["expectations"]]


def delivery_ratio(directory):
    return summary(directory)["variants"][0]["metrics"]["delivery_ratio"]["mean"]


def edited_goal():
    run(STAR + GOAL.format(50), "r")
    write("s.ini", STAR + GOAL.format(5))
    for words, verdict in (("s.ini", "--results", "r"), "| fails |"), (("r",), "| holds |"):
        page = Path(text("report", *words, "--format", "md").strip()).read_text("utf-8")
        check(verdict in page, f"a report on {words[0]} judges the goal that it prints")

    banyan("run", "s.ini", "-o", "r")
    equal((verdicts("r"), os.path.exists("r/report.md")), ([False], False), "run leaves no report on another goal")
    banyan("run", "s.ini", "-o", "r", "--only", "default:0:0")
    equal(verdicts("r"), [False], "--only keeps the verdict")

    write("s.ini", STAR + GOAL.format(50) + "[sweep]\nnetwork.latency = 10 ms, 20 ms\n")
    text("tune", "s.ini", "-o", "tuned", "-j", 1)
    equal(verdicts("tuned"), [True], "tune judges it too")


def compare_exports():
    run(TWO, "r")
    run(TWO.replace("replications = 2", "replications = 3") + GOAL.format(5), "f")
    text("compare", "s.ini", "-o", "r")
    check(os.path.exists("r/runs.csv") and exports("r") == exports("f"), "compare exports what run does")

    banyan("run", "s.ini", "-o", "r", "--replications", 5)
    text("compare", "s.ini", "-o", "r")
    equal(summary("r")["replications"], 3, "also if further runs are stored")


def unchanged_exports():
    def are_rewritten(*words):
        before = os.stat("r/summary.csv").st_ino
        os.link("r/summary.csv", "old")         # keeps the number of the file from being used again
        screen = text("run", "s.ini", "-o", "r", *words)
        os.remove("old")
        return os.stat("r/summary.csv").st_ino != before, screen

    first = run(TWO + GOAL.format(50), "r").stdout
    equal(are_rewritten(), (False, first), "a second run leaves the exports, and prints the same")
    check(are_rewritten("--replications", 1)[0] and are_rewritten()[0], "other replications, and back")

    alter("r", "UPDATE metric SET value = 0.995 WHERE name = 'delivery_ratio'")
    check(are_rewritten()[0] and delivery_ratio("r") == 0.995, "the exports follow an edit of the database")

    wanted = exports("r")
    for damage in lambda: os.remove("r/quantiles.csv"), lambda: write("r/summary.json", "{}"):
        damage()
        check(are_rewritten()[0] and exports("r") == wanted, "a removed or edited export is written again")


def merged_replications():
    for first in 0, 2:
        run(TWO, f"t{first}", "--set", f"scenario.first-replication={first}")
    text("merge", "t0", "t2", "-o", "r")
    counts = [json.loads(text("compare", "s.ini", "-o", "r", "--format", "json"))["replications"]]
    for _ in range(2):
        run(TWO + "[variant c]\nnetwork.loss = 2 %\n", "r")
        counts.append(summary("r")["replications"])
    equal(counts, [4, 4, 4], "compare, an edit and the next run use all merged replications")


def all_formats():
    figure = STAR + "[sweep]\nnetwork.latency = 10 ms, 20 ms\n[plot delay]\nx = cdf(latency)\nat = {} ms\n"
    run(figure.format(10) + "format = png\n", "r")
    text("plot", "r")
    write("s.ini", figure.format(20))
    listed = text("plot", "s.ini", "--results", "r")

    write("s.ini", figure.format(20) + "format = png\n")
    text("plot", "s.ini", "--results", "r", "-o", "new")
    check(Path("r/plots/delay.png").read_bytes() == Path("new/delay.png").read_bytes() and ".png" not in listed,
          "plot redraws an existing format, and does not list it")


def update_that_dies():
    run(TWO, "r")
    reader, writer = os.pipe()
    os.close(reader)
    subprocess.run([BANYAN, "run", write("s.ini", TWO.replace("1 %", "2 %")), "-o", "r"], stderr=writer,
                   check=False)
    os.close(writer)
    ends(banyan("merge", "r", "-o", "m", "--strict"), 2, "2 of 4 runs are missing", "its results know the plan")


def figures_during_the_runs():
    """The second run waits for the file `go`."""
    write("mine.py", PLUGIN.format("count = 1\n        while os.path.exists('ran') and not os.path.exists('go'):\n"
                                   "            time.sleep(0.01)\n        open('ran', 'w').close()"))
    with subprocess.Popen([BANYAN, "run", write("s.ini", OWN), "-o", "r", "-j1", "--plugin", "mine.py"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as study:
        while study.poll() is None and not os.path.exists("r/plots/summary.svg"):
            time.sleep(0.2)
            banyan("plot", "r")
        write("go", "")
    equal([*Path("r").rglob("summary.svg")], [Path("r/earlier/1/plots/summary.svg")], "they move after the last run")


def optional_node_file():
    write("channels.csv", "id,edge1_id,edge2_id,node1_id,node2_id,capacity\n0,0,1,0,1,5\n1,2,3,1,2,5\n")
    scenario = STAR.replace("star\nnodes = 11", "file\npath = channels.csv\ndisconnected = keep")
    ratios = []
    for step in lambda: None, lambda: write("nodes.csv", "id\n0\n1\n2\n3\n4\n"), lambda: os.remove("nodes.csv"):
        step()
        run(scenario, "r")
        ratios.append(delivery_ratio("r"))
    equal(ratios, [1, 2 / 4, 1], "run notices a file that appears or vanishes")


def files_of_methods():
    write("middle.py", "from rules import count\n")
    decorated = "\nRULES = []\n@RULES.append\ndef rule():\n    return int(open('listed.txt').read())\n"
    for code, file, form in [
        ("from middle import count", "rules.py", "count = {}"),
        ("count = importlib.import_module('ru' + 'les').count", "rules.py", "count = {}"),
        ("count = int(open('fixed.txt').read())", "fixed.txt", "{}"),
        ("count = RULES[0]()", "listed.txt", "{}"),
        ("count = 10 if os.path.exists(self.file) else 2", "count.txt", ""),
    ]:
        write("mine.py", PLUGIN.format(code) + decorated)
        ratios = []
        for count in 2, 10:
            if form or count == 10:
                write(file, form.format(count))
            run(OWN, "r", "--plugin", "mine.py")
            ratios.append(delivery_ratio("r"))
        equal(ratios, [0.2, 1], f"run notices the file in: {code}")

    timings = query("r")("SELECT wall_s FROM run")
    write("rules.py", "# no longer used")
    run(OWN, "r", "--plugin", "mine.py")
    equal(query("r")("SELECT wall_s FROM run"), timings, "another module repeats no run")


def module_edited_during_the_runs():
    """The run puts the edited module in place, as an editor would."""
    write("rules.py", "count = 2")
    write("edited", "count = 10")
    write("mine.py", PLUGIN.format("from rules import count\n"
                                   "        if os.path.exists('edited'): os.rename('edited', 'rules.py')"))
    run(OWN, "r", "--plugin", "mine.py")
    ends(run(OWN, "r", "--plugin", "mine.py"), 0, "0 of 2 runs reused", "a module that was edited during the runs")


each_in_its_directory([edited_goal, compare_exports, unchanged_exports, merged_replications, all_formats,
                       update_that_dies, optional_node_file],
                      with_python=[figures_during_the_runs, files_of_methods, module_edited_during_the_runs])
end()
