# SPDX-License-Identifier: GPL-3.0-or-later
"""Metrics and sentences about a failure describe what it did within the run."""
from by_hand import expect, metrics, scenario
from lab import banyan, check, end, equal, run

STREAM = "[scenario] duration = 20 s; [workload w] publications = 20; "
CRASH = STREAM + "[failure real] kind = crash; nodes = 1; at = 10 s; recover-after = 5 s"


def said(text):
    done = banyan("run", scenario(text), "-o", "out", "--fresh", "-j", 1)
    check(done.returncode == 0, "the scenario runs", done)
    return " ".join(done.stderr.split())


def mentions(what, text, words):
    notices = said(text)
    check(words in notices, what, notices)


def lacks(what, text, words):
    notices = said(text)
    check(words not in notices, what, notices)


# ---- sections that hit nothing ----

for name, keys in (("a mute of nobody", "kind = mute; fraction = 0 %; at = 1 s"),
                   ("a crash of a node that is down", "kind = crash; nodes = 1; at = 11 s; recover-after = 1 s")):
    expect(f"{name} does not change the period", CRASH + "[failure idle] " + keys, delivery_ratio_failure=0,
           delivery_gap_max_ms=5020)

# Node 2 misses all five publications during the crash of its parent.  Nodes 4 and 5 are outside the overlay.
OUTSIDERS = "[overlay] nodes = 6; [workload w] group = g; [group g] members = 1, 2; overlay = members; "
for keys in ("link-cut; links = 0-2", "link-down; target = 0-2", "link-loss; target = 0-2; value = 50 %",
             "crash; nodes = 4", "mute; nodes = 4", "pause; nodes = 4", "slow; nodes = 4; factor = 2",
             "loss; nodes = 4; loss = 50 %", "partition; nodes = 4, 5", "free-rider; nodes = 4",
             "delayer; nodes = 4; delay = 1 s", "spike; nodes = 4; extra = 1 s"):
    expect(f"{keys}: a failure outside the overlay has no period",
           f"{OUTSIDERS}{CRASH}[failure idle] at = 2 s; kind = {keys}",
           delivery_ratio_failure=0, delivery_gap_max_ms=5020)

# The source sends to each node directly, so only the run shows whether a cut is used.
DIRECT = STREAM + ("[overlay] nodes = 4; [protocol] kind = unicast; [failure real] kind = link-loss; target = 0-1; "
                   "value = 100 %; at = 10 s; until = 15 s; [failure cut] kind = link-cut; at = 5 s; links = ")
expect("nor has a cut that no message meets", DIRECT + "1-3", delivery_ratio_failure=2 / 3)
expect("but one that drops messages has", DIRECT + "0-3", delivery_ratio_failure=(45 - 5 - 15) / 45)

# Node 3 is slow, so the latency shows whether publications outside the period from 10 to 15 s count.
SLOW_NODE = STREAM + ("[overlay] nodes = 4; [protocol] kind = unicast; [link 0-3] latency = 90 ms; "
                      "[failure real] at = 10 s; until = 15 s; kind = ")
for real in "link-cut; links = 0-3", "link-loss; target = 0-3; value = 100 %":
    for idle in "link-cut; links = 1-3", "link-loss; target = 1-3; value = 50 %":
        expect(f"the drops of {real} are not those of {idle}",
               f"{SLOW_NODE}{real}; [failure idle] at = 2 s; kind = {idle}", tolerance=0.01,
               delivery_ratio_failure=2 / 3, latency_failure_p99_ms=10)

LOSSY_TREE = CRASH + ("; [network] loss = 2 %; [overlay] kind = kary-tree; arity = 2; nodes = 15; "
                      "[protocol] kind = tree; repair = grandparent; ")
expect("nor are the losses of the network",
       LOSSY_TREE + "[failure idle] kind = link-loss; target = 7-14; value = 50 %; at = 2 s",
       delivery_ratio_failure=metrics(LOSSY_TREE)["delivery_ratio_failure"])

expect("alone, a section with 0 % keeps its values", STREAM + "[failure f] kind = mute; fraction = 0 %; at = 1 s",
       interruption_ms=0, delivery_gap_max_ms=20, delivery_ratio_failure=1)
expect("alone, churn keeps its period in a run that it spares",
       STREAM + "[failure f] kind = churn; begin = up; session = 1 h; downtime = 1 s; at = 5 s",
       delivery_ratio_during=1)
lacks("a section that is off can come after the last publication",
      "[failure f] kind = mute; fraction = 0 %; at = 12 s", "'f'")

SLOW = ("[scenario] deadline = 1 s; replications = 3; [overlay] kind = complete; nodes = 20; "
        "[failure f] kind = slow; fraction = 30 %; spare = none; at = 1 s; factor = ")
for factor, runs in (1, 0), (2, 3):
    rows = run(scenario(f"{SLOW}{factor}"), "-j", 1)
    equal(rows("SELECT count(source_loss) FROM risk"), [(runs,)], f"runs in which factor {factor} endangers the source")

# One upload takes 80 s, so the first try has a drain of 8,000 s, and is given up.
FILE = ("[network] upload = 1 Mbit/s; [workload w] publications = 1; size = 10 MB; "
        "[failure real] kind = crash; nodes = 2; at = 1 s; ")
alone = metrics(FILE)["available_mean"]
for keys in "mute; fraction = 0 %", "partition; fraction = 0 %", "slow; nodes = 1; factor = 1":
    both = f"{FILE}[failure idle] at = 5000 s; kind = {keys}"
    expect(f"{keys}: the drain does not wait for it", both, available_mean=alone)
    lacks(f"{keys}: it can come after the end", both, "'idle'")

# ---- counts ----

HALF = STREAM + "[scenario] warmup = 10 s; [failure a] kind = crash; nodes = 2; "
expect("the share that is down leaves out the warm-up", HALF + "at = 1 s; recover-after = 5 s", failure_a_down_share=0)
expect("it agrees with the share that is up", HALF + "at = 1 s; recover-after = 12 s",
       failure_a_down_share=3 / 30, available_mean=27 / 30)

TEN = STREAM + "[overlay] kind = star; nodes = 11; "
expect("an attack counts the nodes that fell within the run", TEN + "[failure f] kind = attack; count = 5; every = 8 s",
       failure_f_fallen=0.3, failure_f_nodes=3)
expect("also in its last instant", TEN + "[failure f] kind = attack; count = 5; every = 10 s", failure_f_fallen=0.3)
drawn = metrics(TEN + "[failure f] kind = crash; count = 10; at = uniform(0 s, 40 s)")
check(0 < drawn["failure_f_nodes"] < 10, "some drawn crashes come after the end", drawn)
equal(drawn["failure_f_crashed"], drawn["failure_f_nodes"], "and do not count")

# ---- sentences ----

KEPT = STREAM + "[failure a] kind = crash; nodes = 2; at = 5.5 s; recover-after = 10 s; keep-state = yes; "
SECOND = "[failure b] kind = crash; nodes = 2; at = 7 s; recover-after = 1 s; "
lacks("a crash that erases kept state changes something", KEPT + SECOND, "changed nothing")
mentions("one that keeps it does not", KEPT + SECOND + "keep-state = yes", "'b' changed nothing")
mentions("nor does one inside two others",
         CRASH + "[failure b] kind = crash; nodes = 1; at = 12 s; recover-after = 2 s; "
                 "[failure c] kind = crash; nodes = 1; at = 11 s; recover-after = 2 s", "'b' changed nothing")

LONG = STREAM + "[failure a] kind = crash; nodes = 2; at = 5 s; recover-after = 100 s; "
mentions("the end of a crash can come after the run", LONG, "ends at 105 s, after the run ends")
mentions("an odd time is still given in seconds", LONG.replace("100 s", "100.0000005 s"), "ends at 105.0000005 s")
lacks("but not after an earlier restart", LONG + "[failure r] kind = host-restart; target = n2; at = 8 s", "ends at")
mentions("a restart of a running node gets a note", LONG + "[failure r] kind = host-restart; target = n1; at = 8 s",
         "note: the failure 'r' restarted no node")

notices = said(TEN + "[failure f] kind = arrivals; rate = 1 /s; session = 5 s; begin = down; at = 50 s")
check("hit nothing" not in notices and "no effect" not in notices, "nodes that arrive too late are missing", notices)

CROWD = TEN + "[failure f] kind = arrivals; nodes = 5..9; rate = 5 /s; at = 2 s; "
mentions("a crowd that is already there gets a note", CROWD + "session = 1 h", "begin = down")
mentions("also if it begins up", CROWD + "session = 1 h; begin = up", "begin = down")
lacks("unless nodes leave and make room", CROWD + "session = 500 ms; begin = up", "begin = down")
lacks("but not one that arrives", CROWD + "session = 1 h; begin = down", "begin = down")
lacks("nor a steady state that fits", CROWD + "session = 500 ms", "begin = down")

ANY = "[overlay] kind = complete; [workload w] source = random-up; [failure a] kind = crash; count = 1; at = 3 s; "
mentions("spare cannot protect sources that are drawn later", ANY + "spare = source",
         "note: spare = source in [failure a] has no effect on a workload with source = random-up")
lacks("the default of spare gets no such note", ANY, "spare")
end()
