# SPDX-License-Identifier: GPL-3.0-or-later
"""Which runs the commands use with `replications = auto`.  experiment/test_auto_replications.py checks the rule."""
import os
import shutil
from pathlib import Path

from by_hand import scenario
from lab import ask, banyan, check, end, equal, query, says, text

# These runs are cheap and differ, so their number is the maximum.
LOSSY = "[network] latency = uniform(5 ms, 15 ms); loss = 20 %; [variant a] [variant b] network.loss = 10 %; "
AUTO = LOSSY + "[scenario] replications = auto; replications-max = 12; "


def printed(*words):
    done = banyan(*words)
    return " ".join((done.stdout + done.stderr).split())


def drawn_runs(*words):
    """Returns the counts of runs that a caption names, of those that this test uses."""
    text("plot", *words, "--metric=messages", "-o", "drawn")
    caption = " ".join(Path("drawn/metric-messages.caption.md").read_text(encoding="utf-8").split())
    return [count for count in range(1, 20) if f" {count} runs" in caption]


def drawn_map(*options):
    text("plot", "s.ini", *options, "-j1")
    return Path("results/s/plots/overlay.svg").read_bytes()


# ---- before any run ----

said = printed("check", scenario(AUTO))
check("10 to 12 runs" in said and "first runs" in said, "check gives the range, and the time of the first runs", said)
said = printed("check", scenario(AUTO + "replications-max = 10; [case a] [case b]"))
check("Runs 40 " in said and "all runs" in said, "a maximum of ten leaves no choice", said)
check("Cases a, b" in said and "Sweep" not in said, "cases are no sweep", said)

says(2, "first-replication", "a part needs a number of runs", "check", scenario(AUTO + "first-replication = 5"))
PRECISE = LOSSY + "[scenario] precision = 1 %; replications-max = 12; "
equal([banyan("check", scenario(f"{PRECISE}replications = {count}")).returncode for count in (12, 13)], [0, 2],
      "the first runs of `precision` can be as many as the maximum")

twelve = ask("why", scenario(LOSSY + "[scenario] replications = 12"), "-j1")
equal(ask("why", scenario(AUTO), "-j1"), twelve, "why finds the number by itself")
check(not os.path.exists("results/s/results.db"), "and stores no results")

# ---- with further stored runs ----

text("run", scenario(AUTO), "--replications=15", "-j1")
said = printed("run", "s.ini", "-j1")
check("12 runs" in said and "--replications 1" not in said and "left out" not in said,
      "run takes the chosen number, which needs neither a note nor an option", said)
equal(query("results/s")("SELECT count(*) FROM run"), [(2 * 15,)], "the further runs stay")
equal(ask("compare", "results/s")["replications"], 12, "a command that names the results leaves them out")
equal([ask("why", source, "-j1")["mechanisms"] for source in ("s.ini", "results/s")], [twelve["mechanisms"]] * 2,
      "so does why")

WORST = "worst", "s.ini", "--crash=1", "-j1"
with_auto = ask(*WORST)
scenario(LOSSY + "[scenario] replications = 10")
equal(with_auto, ask(*WORST), "a search takes auto for the default of ten runs")

if shutil.which("gnuplot"):
    scenario(AUTO)
    equal([drawn_runs(source) for source in ("s.ini", "results/s")], [[12], [12]], "plot draws the chosen runs")

# ---- a written number ----

FIVE = LOSSY + "[scenario] replications = 5"
check("--replications" not in printed("run", scenario(FIVE), "--fresh", "-j1"), "all stored runs need no option")

if shutil.which("gnuplot"):
    equal(drawn_runs(scenario(LOSSY + "[scenario] replications = 7")), [7], "plot simulates the missing runs")
    equal(drawn_runs(scenario(FIVE)), [5], "it draws those that the file asks for")
    equal(drawn_runs("s.ini", "--replications=6"), [6], "or an option")

    # The map shows the typical one of the runs that are drawn.
    shutil.rmtree("results")
    few, many = drawn_map("--replications=1"), drawn_map("--replications=9")
    check(few != many, "the first run is not the typical one of nine")
    equal([drawn_map("--replications=1"), drawn_map("--replications=9")], [few, many],
          "a map does not depend on earlier commands")

text("run", "s.ini", "--replications=9", "-j1")
said = printed("run", scenario(FIVE), "-j1")
check("8 stored runs" in said and "plot s.ini" in said, "run names the file for a part of the stored runs", said)
end()
