# SPDX-License-Identifier: GPL-3.0-or-later
"""The costs count each of a limited number of rounds, however long after the last delivery it comes."""
import re

from by_hand import expect, metrics, scenario
from lab import banyan, check, end, equal, text

TEN = "[overlay] kind = complete; nodes = 10; [workload w] publications = 1; "
GOSSIP = TEN + "[protocol] kind = gossip; fanout = 5; infect = forever; "
STRANDED = ("[workload w] publications = 1; [protocol] kind = rumour; k = 20; "
            "[failure f] kind = crash; nodes = 1; at = 9 s; ")


def cost(keys, seconds):
    return metrics(f"{keys}[scenario] duration = {seconds} s")["messages_per_delivery"]


def is_lower_bound(keys):
    screen = text("run", scenario(keys), "--fresh", "-j", 1, "--metric", "messages_per_delivery")
    return bool(re.search(r">\d", screen))


for rounds, seconds in (10, 60), (20, 60), (40, 60), (40, 600):
    expect(f"{rounds} rounds in a run of {seconds} s", f"{GOSSIP}rounds = {rounds}; [scenario] duration = {seconds} s",
           messages_per_delivery=10 * 5 * rounds / 9)
expect("a rumour is sent k times by each node",
       TEN + "[protocol] kind = rumour; interest = blind; k = 40; [scenario] duration = 90 s",
       messages_per_delivery=10 * 40 / 9)
expect("with feedback, once more for each node that needed it",
       "[overlay] nodes = 2; [workload w] publications = 1; [protocol] kind = rumour; k = 40; "
       "[scenario] duration = 90 s", messages_per_delivery=2 * 40 + 1)

equal(cost(GOSSIP, 60), cost(GOSSIP, 120), "endless rounds do not keep the window open")
equal(cost(STRANDED, 60), cost(STRANDED, 120), "nor does a node that gets no answer")

FORGETS = GOSSIP + "rounds = 20; forget-after = "
expect("a memory that outlasts the rounds changes no cost", FORGETS + "30 s; [scenario] duration = 60 s",
       messages_per_delivery=10 * 5 * 20 / 9)
equal(cost(FORGETS + "5 s; ", 60), cost(FORGETS + "5 s; ", 120), "a shorter one makes the rounds endless")

check(is_lower_bound(GOSSIP + "rounds = 40; [scenario] duration = 30 s"), "a run that ends first gives a lower bound")
check(not is_lower_bound(GOSSIP + "rounds = 20; [scenario] duration = 30 s"), "one that is long enough does not")
check(is_lower_bound(GOSSIP + "[scenario] duration = 60 s"), "endless rounds give one in any run")
check(is_lower_bound(FORGETS + "5 s; [scenario] duration = 60 s"), "also if a short memory causes them")
check(not is_lower_bound(GOSSIP + "mode = pull; [scenario] duration = 60 s"), "endless requests do not")
equal(metrics(GOSSIP + "rounds = 400")["messages"], metrics(GOSSIP)["messages"], "the run does not wait for the rounds")

for rounds, helps in ("rounds = 40", True), ("", False):
    done = banyan("run", scenario(GOSSIP + rounds), "--fresh", "--format", "none", "--set", "scenario.duration=30s")
    equal("scenario.duration" in done.stderr, helps, f"a longer run is advised only if it helps: {rounds or 'endless'}")

RESTART = "[scenario] duration = 90 s; [failure f] kind = crash; nodes = 3; recover-after = 1 s; at = "
for what, keys, is_marked in (("a restart during the rounds marks the cost", f"rounds = 40; {RESTART}12 s", True),
                              ("also during endless rounds", f"{RESTART}3 s", True),
                              ("but not after the last round", f"rounds = 5; {RESTART}9 s", False),
                              ("nor if the node only fetches", f"mode = pull; {RESTART}7 s", False)):
    done = banyan("run", scenario(GOSSIP + keys), "--fresh", "-j", 1, "--metric", "messages_per_delivery")
    signs = bool(re.search(r"\d\*", done.stdout)), "late restart" in done.stdout, "cost-window = run" in done.stderr
    check(done.returncode == 0 and set(signs) == {is_marked}, what, done)

# The true difference is 10 * 5 * (40 - 10) / 9 = 167 messages.  The run sees about 20 of these 30 rounds.
GOAL = (GOSSIP + "rounds = 40; [scenario] duration = 30 s; replications = 3; [variant few] protocol.rounds = 10; "
        "[variant many] [expect e] metric = messages_per_delivery; ")
for keys, status, has_doubt in (("against = few; op = lt; value = 140", 0, True),
                                ("against = many; op = gt; value = -140", 0, True),
                                ("against = few; op = gt; value = 140", 3, True),
                                ("against = few; op = gt; value = 0", 0, False)):
    done = banyan("run", scenario(GOAL + keys), "--fresh", "-j", 1)
    equal((done.returncode, bool(re.search(r"\[expect e\].*only a lower bound", done.stderr))), (status, has_doubt),
          f"the verdict says if it rests on a lower bound: {keys}")

done = banyan("tune", scenario(GOAL + "against = many; op = gt; value = -140"), "-o", "tuned", "-j", 1)
words = " ".join((done.stdout + done.stderr).split())
check("of one variant is only a lower bound" in words, "tune says so too", done)
check(not re.search(r">[-−]\d", words), "and does not print the difference as a lower bound", done)

done = banyan("tune", scenario(GOAL + "against = few; op = lt; value = 1400"), "-o", "opposite", "-j", 1)
check(re.search(r">1\d\d\b", done.stdout), "but the opposite difference is one", done)
end()
