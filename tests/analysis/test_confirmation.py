# SPDX-License-Identifier: GPL-3.0-or-later
"""`tune` confirms its winner with many new runs, within its limits, and in the same way after an interruption."""
import json
import math
import re
import signal
import sqlite3
import subprocess
import time

from by_hand import scenario
from lab import BANYAN, SLOW, ask, banyan, check, end, equal, query, says, text

GOAL = "[expect goal] metric = delivery_ratio; op = ge; value = {} %; [record] series = no; "

# Each of 49 receivers is missed with a chance of about exp(-fanout).
GOSSIP = ("[overlay] kind = complete; nodes = 50; [protocol] kind = gossip; [workload w] publications = 2; "
          "[sweep] protocol.fanout = 2, 7, 9; ")

# A site loses all its k links to the reachable site with the chance C(6, k) / C(30, k).  That is 3.4 % for the
# degree 5, and 0.49 % for 6.  The site is 29 % of the receivers, so both degrees miss 99.9 %.
SITES = ("[network] sites = 3; [overlay] kind = random-regular; nodes = 90; by-site = yes; "
         "[workload w] publications = 1; [failure rack] kind = crash; nodes = 30..35; "
         "[failure wan] kind = link-cut; links = 0..29-30..59; [sweep] overlay.degree = 5, 6; " + GOAL.format(99.9))


def tune(keys, *words):
    return ask("tune", scenario(keys), "-o", "out", "--fresh", "-j", 1, *words)


def winner_of(answer):
    return next(setting for setting in answer["settings"] if setting["point"] == answer["best"]["point"])


def numbers_on_screen():
    screen = text("tune", "s.ini", "-o", "out")
    return {int(digits.replace(",", "")) for digits in re.findall(r"\d[\d,]*(?=\s+runs)", screen)}


def length():
    winner = winner_of(tune(GOSSIP + GOAL.format(95)))
    equal((winner["point"], winner["confirming_runs"]), ({"protocol.fanout": 7}, 400), "a clear winner gets 400 runs")
    rarity = math.floor(1 / (1 - 0.05 ** (1 / winner["runs"])))
    check(rarity in numbers_on_screen(), f"a bad run could still occur once in {rarity} runs")

    for key, runs in ("replications-max = 100", 100), ("replications = 450", 450):
        equal(winner_of(tune(f"{GOSSIP}{GOAL.format(95)} [scenario] {key}"))["confirming_runs"], runs, f"with {key}")

    # A run has 3,500 events, so the budget allows 57,000 runs.
    winner = winner_of(tune(f"{GOSSIP}{GOAL.format(95)} [workload w] publications = 10; "
                            "[scenario] replications-max = 100000"))
    equal((winner["confirming_runs"], "budget" in text("tune", "s.ini", "-o", "out")), (400, False),
          "a budget that was not used up gets no note")

    exact = tune("[sweep] overlay.nodes = 3, 4; " + GOAL.format(90))
    equal((winner_of(exact)["confirming_runs"], exact["proven"]), (0, True), "an exact winner needs none")


def rare_loss_of_a_site():
    for seed in range(1, 5):
        done = banyan("tune", scenario(SITES), "-o", "out", "--fresh", "-j", 1, "--seed", seed, "--strict",
                      "--minimize", "site_bytes", "--format", "json")
        answer = json.loads(done.stdout)
        equal((done.returncode, answer["proven"]), (3, False), f"seed {seed}: no degree is proven")
        verdict = next(s["verdict"] for s in answer["settings"] if s["point"] == {"overlay.degree": 5})
        check(verdict in ("misses", "close"), "and the degree 5 is dropped", verdict)
        if answer["best"]:
            winner = winner_of(answer)
            check(winner["confirming_runs"] >= 400 and winner["runs_needed"] > 1000, "the other is checked too", winner)


def stored_runs(directory):
    try:
        with sqlite3.connect(f"file:{directory}/results.db?mode=ro", uri=True) as db:
            return db.execute("SELECT count(*) FROM run WHERE status = 'done'").fetchone()[0]
    except sqlite3.Error:
        return 0


def workers_and_interruption():
    file = scenario(SITES.replace("5, 6", "6, 8").replace("publications = 1", "publications = 10"))
    words = "tune", file, "--minimize", "site_bytes", "--format", "json"
    whole = text(*words, "-o", "whole", "-j", 1)
    equal(text(*words, "-o", "three", "-j", 3), whole, "three workers give the same bytes")

    answer = json.loads(whole)
    searching = answer["runs"] - sum(setting["confirming_runs"] for setting in answer["settings"])
    with subprocess.Popen([BANYAN, *words, "-o", "cut", "-j", "1"], stderr=subprocess.DEVNULL) as process:
        while process.poll() is None and stored_runs("cut") < searching + 50:
            time.sleep(0.01)
        process.send_signal(signal.SIGINT)

    times = "SELECT id, wall_s FROM run WHERE status = 'done'"
    before = query("cut")(times)
    check(searching < len(before) < answer["runs"], "Ctrl-C ends a confirmation", len(before))
    equal(text(*words, "-o", "cut", "-j", 2), whole, "which goes on to the same bytes")
    check(set(before) < set(query("cut")(times)), "and keeps its runs")
    equal(text(*words, "-o", "whole"), whole, "a finished search repeats its answer")


def further_stored_runs():
    """Each run has another tree, so more runs would change what an interval allows for."""
    trees = ("[scenario] replications-max = 30; [overlay] kind = random-regular; degree = 12; [protocol] kind = tree; "
             "[workload w] publications = 1; [failure f] kind = crash; count = 1; " + GOAL.format(50))
    for sizes in "20, 30, 40", "40, 30, 20":
        alone = tune(f"{trees}[sweep] overlay.nodes = {sizes}")
        text("run", "s.ini", "-o", "out", "--fresh", "-j", 1, "--replications", 30)
        equal(ask("tune", "s.ini", "-o", "out", "-j", 1), alone,
              f"runs that the search has not asked for change nothing, with {sizes} nodes")


def budget():
    """A flood on 1,000 nodes with all links has nearly a million copies."""
    winner = winner_of(tune("[network] latency = uniform(10 ms, 20 ms); [overlay] kind = complete; nodes = 1000; "
                            "[workload w] publications = 1; [sweep] network.access = 1 ms; " + GOAL.format(90)))
    (events,), = query("out")("SELECT avg(value) FROM outcome WHERE metric = 'events' AND replication < ?",
                              winner["runs"] - winner["confirming_runs"])
    equal(winner["confirming_runs"], min(400, int(200e6 / events)), "the budget of events limits the confirmation")
    says(0, "set replications to more than", "and a note has the remedy", "tune", "s.ini", "-o", "out")


length()
rare_loss_of_a_site()
workers_and_interruption()
further_stored_runs()
if SLOW:
    budget()
end()
