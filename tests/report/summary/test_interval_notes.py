# SPDX-License-Identifier: GPL-3.0-or-later
"""The notes on too few runs and on a wide interval appear only with their cause, and their remedies work."""
import re
import shutil
from pathlib import Path

from by_hand import scenario
from lab import banyan, check, end, equal, write
from screen_reader import words

RARE = "rare large outage"
WIDE = "outage that no run had"
ONCE = """import banyan
class Once(banyan.Protocol):
    def publish(self, publication):
        self.send(1, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
"""


def screen(keys, *options):
    done = banyan("run", scenario("[scenario] replications = 10; " + keys), "-o", "out", "--fresh", "-j", 1, *options)
    assert done.returncode == 0, done.stderr
    return words(done.stdout + done.stderr)


def remedy_works(note, keys, *options):
    shown = screen(keys, *options)
    advice = re.search(note + r"[^.]*; use (--replications \w+( --set \S+=\d+)?)", shown)
    check(advice and note not in screen(keys, *options, *advice[1].split()), f"{note}: the remedy works", shown)


OVERLOAD = ("[scenario] drain = 30 s; [network] latency = uniform(10 ms, 100 ms); upload = 20 kbit/s; "
            "[overlay] kind = random-regular; degree = 8; nodes = 30; [workload w] publications = 20; ")
for more in "", "[failure f] kind = crash; count = 1":
    pending = screen(OVERLOAD + more)
    check("still pending" in pending and "rare" not in pending, f"a backlog is no rare outage {more}", pending)

LINK = "[network] loss = 5 %; [overlay] nodes = 2; [workload w] publications = 200; "
check(WIDE not in screen(LINK), "the narrow interval of a flood has no note")
remedy_works(WIDE, LINK + "[protocol] kind = once", "--plugin", write("once.py", ONCE))

TREE = "[overlay] kind = kary-tree; arity = 3; nodes = 40; [failure f] kind = crash; count = 1; "
NO_AUTO = "--set", "scenario.first-replication=0"
remedy_works(RARE, TREE)
remedy_works(RARE, TREE, *NO_AUTO)
CAPPED = "replications-max = 10; precision = 1 %; " + TREE
remedy_works(RARE, CAPPED)
check("replications-max=" not in screen(CAPPED, "--set", "scenario.precision=off"), "only precision needs the maximum")


def requests(shown):
    return re.findall(r"use --replications (\w+)|more replications|needs at least|narrows it", shown)


# A rare outage in the tree, a wide interval of the mesh, and a goal that both meet without a proof.
DOUBTS = """[scenario]
replications = 10
seed = 6
[network]
latency = uniform(5 ms, 15 ms)
access = 200 us
sites = 3
[overlay]
nodes = 72
by-site = yes
[workload config]
kind = publish
interval = 1 s
start = 1 s
[failure rack]
kind = crash
domains = 12
count = 1
at = 3 s
[variant tree]
overlay.kind = kary-tree
overlay.arity = 4
protocol.kind = tree
[variant mesh]
overlay.kind = random-regular
overlay.degree = 4
protocol.kind = flood
[expect edge]
metric = delivery_ratio
op = ge
value = 97 %
"""


def output(command, source, *options):
    shutil.rmtree("out", ignore_errors=True)
    done = banyan(command, write("s.ini", source), "-o", "out", *options)
    return words(done.stdout + done.stderr)


numbers = set()
for command, *options in ["run"], ["run", "--all"], ["run", "--format=none"], ["compare"], ["compare", "--details"]:
    name = " ".join([command, *options])
    equal(requests(output(command, DOUBTS, *options)), ["auto"], f"{name} asks once for auto")
    numbers.add(tuple(requests(output(command, DOUBTS, *options, *NO_AUTO))))
check(len(numbers) == 1 and len(min(numbers)) == 1, "without auto, all ask once for the same number", numbers)

without_goal = requests(output("run", DOUBTS.partition("[expect")[0] + "[expect any]\nmetric = delivery_ratio\n"
                               "op = ge\nvalue = 10 %\n", *NO_AUTO))
check(int(min(numbers)[0]) > int(without_goal[0]), "it is that of the doubt that needs most", (numbers, without_goal))

capped = DOUBTS.replace("replications = 10", "replications = auto\nreplications-max = 10")
equal(tuple(requests(output("run", capped))), min(numbers), "auto is not advised if it adds no run")

# With a fanout of 2, a publication can die out beside its source.
GOSSIP = """[scenario]
replications = 10
[network]
latency = uniform(10 ms, 60 ms)
loss = 10 %
[overlay]
kind = complete
nodes = 100
[protocol]
kind = gossip
[workload rumours]
kind = publish
publications = 5
interval = 1 s
[variant two]
protocol.fanout = 2
"""
FANOUT = "[variant other]\nprotocol.fanout = {}\n"
GOAL = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = {} %\n"
for source, has_note, what in ((GOSSIP, True, "the only variant"),
                               (GOSSIP + FANOUT.format(1), True, "a leader"),
                               (GOSSIP + FANOUT.format(5), False, "a variant that is behind"),
                               (GOSSIP + FANOUT.format(5) + GOAL.format(70), True, "one that meets a goal"),
                               (GOSSIP + FANOUT.format(5) + GOAL.format(90), False, "one that misses it")):
    commands = ["run"] if source == GOSSIP else ["run", "compare"]
    equal({RARE in output(command, source) for command in commands}, {has_note}, f"the note on an outage of {what}")

# In a sweep, each row has its own verdict.
SWEEP = GOSSIP.replace("loss = 10 %\n", "").replace("[variant two]", FANOUT.format(5) + "[variant two]")
SWEEP += "[sweep]\nnetwork.loss = 10 %, 11 %\n"
check(RARE not in output("compare", SWEEP + GOAL.format(90)), "no note on rows that miss a goal which others meet")
equal(requests(output("compare", SWEEP + GOAL.format(60))), ["auto"], "and one request if they meet it")

# The mesh delivers most, and the lossy star is fast but misses 99 %.  So the tree can lead only in the tail.
TAIL = """[scenario]
replications = 10
[network]
latency = 10 ms
[overlay]
nodes = 100
[workload news]
kind = publish
publications = 5
[variant tree]
overlay.kind = kary-tree
overlay.arity = 2
protocol.kind = tree
network.loss = 0.1 %
[variant mesh]
overlay.kind = complete
protocol.kind = flood
network.latency = MESH
[variant lossy]
overlay.kind = star
protocol.kind = tree
network.loss = 30 %
"""
for latency, has_note in ("1 s", True), ("10 ms", False):
    equal(RARE in output("compare", TAIL.replace("MESH", latency)), has_note, f"the note beside a mesh with {latency}")

# All runs are equal, but other members could give another result.
SET = "[overlay] nodes = 9; [nodes s] members = 2; [expect e] op = ge; value = 0.9999; metric = METRIC"
for metric, is_in_doubt in ("delivery_ratio", False), ("delivery_ratio[nodes.s]", True):
    source = Path(scenario(SET)).read_text(encoding="utf-8").replace("METRIC", metric)
    said = banyan("run", write("s.ini", source), "-o", "out", "--fresh", "--replications", 3).stderr
    check(("not proven" in said) == is_in_doubt, f"the note on the nines of {metric}", said)
end()
