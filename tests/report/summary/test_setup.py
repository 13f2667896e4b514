# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up loses no written key."""
import re
from pathlib import Path

from lab import banyan, check, end, equal, write

SHIPPED = Path(__file__).resolve().parents[3] / "scenarios"
REPAIR = "repair = grandparent"


def screen(*words, head="", kind="tree", protocol="", workload="", more=""):
    text = (f"[scenario]; replications = 1; {head}; [network]; latency = 10 ms; [overlay]; kind = kary-tree; "
            f"arity = 2; nodes = 15; [protocol]; kind = {kind}; {protocol}; "
            f"[workload w]; kind = publish; {workload}; {more}\n")
    done = banyan("run", write("s.ini", text.replace("; ", "\n")), "-o", "out", "--fresh", "-j", 1, *words)
    assert done.returncode == 0, done.stderr
    return " ".join((done.stdout + done.stderr).split())


def describes(phrase, **parts):
    shown = screen(**parts)
    check(phrase in shown, phrase, shown)


for failure, expected in (
        ("loss; loss = 100 %; spare = source", "100 % from 0 s; spare = source"),
        ("loss; loss = 10 %; [sweep]; failure.f.nodes = 1, 2", "10 % at selected nodes from 0 s "),
        ("loss; loss = 10 %; at = 1 s; [sweep]; failure.f.until = 2 s, 3 s", "10 % from 1 s to 2 s or 3 s"),
        ("mute; nodes = 1; [variant a]; [variant b]; failure.f.nodes = 2", "a node 1 receives"),
        ("mute; nodes = all", "all nodes receive publications but do not forward them from 0 s "),
        ("crash; nodes = ALL; spare = source", "14 nodes crash at 0 s and stay down; nodes = ALL"),
        ("crash; count = 2; [sweep]; failure.f.kind = crash, attack",
         "2 nodes, chosen at random, crash at 0 s and stay down or 2 nodes crash"),
        ("crash; nodes = 1; at = 1 s; [variant a]; [variant b]; failure.f.at = 2 s", "a node 1 crashes at 1 s"),
        ("link-loss; target = 0-1; value = 5 %", "the link 0-1 has a packet loss of 5 % from 0 s")):
    describes(expected, more=f"[failure f]; kind = {failure}")

describes("of 1 kB from a random choice of 1 of the nodes", workload="source = random(1)")
describes("scale 60 s", more="[failure f]; kind = churn; session = weibull(60 s, 0.34); downtime = 1 s")

SWEPT_REPAIR = "[sweep]; protocol.repair = none, grandparent, root"
describes("timeout 3.5 s (where it applies)", more=SWEPT_REPAIR)
describes("at most 3 children (where it applies)", protocol="max-degree = 3", more=SWEPT_REPAIR)
check("3.5 s (where" not in screen(more=f"{SWEPT_REPAIR}; protocol.timeout = 3.5 s, 5 s"),
      "a key that only some points use is told only if they agree on it")

TWINS = screen(more="[variant a]; failure.one.kind = crash; failure.one.fraction = 30 %; "
                    "[variant b]; failure.two.kind = crash; failure.two.fraction = 30 %")
check('"one"' in TWINS and '"two"' in TWINS, "variants that differ only in the name of a failure both name it", TWINS)


def setup(*words, **parts):
    return screen(*words, **parts).split("delivery ratio")[0]


check(setup(protocol=f"{REPAIR}; new-root = no") != setup(protocol=REPAIR), "a key that undoes the defaults is named")
check(setup(kind="gossipsub", protocol="preset = go; flood-publish = yes")
      != setup(kind="gossipsub", protocol="preset = go"), "and so is one that undoes a preset")
SWEPT_MODE = setup(kind="gossip", more="[sweep]; protocol.mode = push, pull").split('"pull"')[0]
check("round" not in re.sub(r"[^;]*\(where it applies\)", "", SWEPT_MODE),
      "swept gossip that pushes once has no rounds")
check("at once" in setup(kind="gossip", protocol="mode = push-pull"), "push-pull does not wait for a round")
for keys in "mode = anti-entropy", "mode = push-pull; infect = forever":
    check("at once" not in setup(kind="gossip", protocol=keys), f"{keys} does")
check("sites" not in setup(kind="gossip"), "gossip without a preference names no sites")
check("more than once" not in setup(kind="gossip", protocol="infect = forever; rounds = 1"),
      "one round repeats nothing")
check("every 0 s" not in setup("--set", "overlay.kind=complete", kind="memberlist",
                               protocol="gossip-interval = 0 s"), "a timer that is off has no period")
check("rises" not in setup(more="[failure f]; kind = spike; factor = 0.5"), "a factor below 1 is no rise")
check("99.999" in setup(more="[failure f]; kind = mute; fraction = 99.999 %"), "a share is not rounded up to all")
check("in each topic" in setup(workload="group = g", more="[group g]; members = 5; topics = 3"),
      "the pace of a workload is that of one topic")
check("packets" in setup("--set", "network.loss=5 %", protocol="over = connection"), "connections lose packets")
check("per source" in setup("--set", "network.rate=1 Mbit/s", "--set", "network.burst=9 kB",
                            "--set", "network.shaped=sources"), "a rate limit names the nodes that have it")

for spare, sources, hit in ("none", "0", "15"), ("source", "0", "14"), ("source", "0..4", "up to 15"):
    describes(f"Failures {hit} nodes", workload=f"source = {sources}",
              more=f"[failure f]; kind = mute; count = 50; spare = {spare}")

for value, parts in (("12.345 %", {"more": "[failure f]; kind = mute; fraction = 12.345 %"}),
                     ("99.999999 %", {"more": "[failure f]; kind = mute; fraction = 99.999999 %"}),
                     ("99.99999 %", {"kind": "flood", "protocol": "forward-probability = 99.99999 %"}),
                     ("1,234.5 s", {"head": "duration = 1234.5 s"}),
                     ("100.25 s", {"workload": "start = 100.25 s"})):
    check(value in setup(**parts), f"the setting {value} is not rounded")

CRASH = "[failure f]; kind = crash; nodes = 1"
PLAIN = setup(more=CRASH)
for line in "protocol.heartbeat=7 s", "network.queue=7 kB", "failure.f.keep-state=yes", "workload.w.to-topics=random":
    equal(setup("--set", line, more=CRASH), PLAIN, f"{line} has no effect, and is left out")
describes("7 s (no effect)", more="[variant a]; [variant b]; protocol.heartbeat = 7 s")
check("7 s" in setup(protocol="heartbeat = 7 s", more="[sweep]; protocol.repair = none, root"),
      "a key with an effect in some rows stays")
MESSAGING = banyan("run", SHIPPED / "ipc/socket-datagram.ini", "-o", "out", "--fresh", "--replications", 1,
                   "--set", "scenario.warmup=7 ms")
check(MESSAGING.returncode == 0 and "warm-up" not in MESSAGING.stdout, "messaging has no warm-up", MESSAGING.stderr)

check("packets" in setup("--set", "network.loss=5 %", "--set", "overlay.kind=hyparview", kind="flood"),
      "the connections of an overlay lose packets too")
check("off" in setup(kind="gossip", protocol="forget-after = 5 s",
                     more="[nodes a]; members = 1; protocol.forget-after = off"), "a key that is switched off is named")

for mode, is_limited in ("get", False), ("push", True):
    amqp = ("[scenario]; duration = 1 s; [network]; latency = 1 ms; [overlay]; nodes = 2; [process a]; [broker k]; "
            "[amqp-queue k.q]; [producer p]; processes = a; to = k.q; count = 1; "
            f"[consumer c]; processes = a; from = k.q; ack = manual; prefetch = 7; mode = {mode}")
    ran = banyan("run", write("amqp.ini", amqp.replace("; ", "\n")), "-o", "out", "--fresh", "--replications", 1)
    equal((ran.returncode, "7" in ran.stdout.partition("\n\n")[0]), (0, is_limited), f"the prefetch limit with {mode}")
describes("each of them is down", more="[failure f]; kind = arrivals; rate = 1 /s; session = 1 h; begin = down")

IDLE = ("[variant cut]; failure.f.kind = link-cut; failure.f.links = 5-6; "
        "[variant calm]; failure.f.kind = churn; failure.f.session = 1000 h; failure.f.downtime = 1 s")
describes("warning: cut: the failure 'f' changed nothing: its nodes are not neighbors", more=IDLE)
describes("warning: calm: the failure 'f' hit nothing", more=IDLE)

lossy = screen("--set", "network.loss=2 %", "--replications", 3, workload="publications = 1")
check("rare large outage" in lossy and "failures" not in lossy, "without failures, rare losses are lacking", lossy)

TWO_REASONS = screen(head="duration = 10 s", more="[failure f]; kind = crash; [sweep]; "
                     "failure.f.fraction = 1 %, 30 %; failure.f.at = 1.5 s, 20 s, 30 s")
equal(re.findall(r"in ([\d.]+) % of the runs: .*?(after the run|rounds to 0)", TWO_REASONS),
      [("66.7", "after the run"), ("16.7", "rounds to 0")], "a warning counts only the runs that have its reason")

OVERRULED = "[failure f]; kind = partition; at = 2 s; until = 4 s; [sweep]; failure.f.recover-after = 1 s, 5 s"
equal(screen(more=OVERRULED).count("'until' wins"), 1, "a key without an effect is reported once")

for metric in "reach_all_p50_ms", "reach_all_max_ms", "latency_max_ms":
    check("in a run" in screen("--metric", metric, "--format", "markdown"), f"{metric} is not one of all runs")
end()
