# SPDX-License-Identifier: GPL-3.0-or-later
"""Which runs the commands use with `replications = auto`.  experiment/test_auto_replications.py checks the rule."""
import os
import shutil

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
    with open("drawn/metric-messages.caption.md", encoding="utf-8") as file:
        caption = " ".join(file.read().split())
    return [count for count in range(1, 20) if f" {count} runs" in caption]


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
check("12 runs" in said and "--replications 1" not in said,
      "run takes the chosen number, and the next commands need no option for it", said)
equal(query("results/s")("SELECT count(*) FROM run"), [(2 * 15,)], "the further runs stay")
equal(ask("compare", "results/s")["replications"], 12, "a command that names the results leaves them out")
equal([ask("why", source, "-j1")["mechanisms"] for source in ("s.ini", "results/s")], [twelve["mechanisms"]] * 2,
      "so does why")

if shutil.which("gnuplot"):
    equal([drawn_runs(source) for source in ("s.ini", "results/s")], [[12], [12]], "and so does plot")

    text("run", scenario(LOSSY + "[scenario] replications = 5"), "--fresh", "--replications=7", "-j1")
    equal([drawn_runs("s.ini"), drawn_runs("s.ini", "--replications=6")], [[7], [6]],
          "with a written number, it draws all stored runs, unless an option selects some")
end()
