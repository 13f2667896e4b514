# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` names the cause that was planted, whatever else fails, and none that is chance."""
import json
import os
import random
import re
import subprocess
from pathlib import Path

from lab import BANYAN, HERE, SLOW, ask, banyan, check, end, equal, query, run, says, write

# For each kind of failure: its keys, and the mechanisms by which it can make a binary tree miss deliveries.  `node` is
# a child of the source, and `child` a child of that node.
DOWN = {"no_path", "receiver_down"}
FAILURES = {
    "arrivals": ("nodes = {node}..{node}\nrate = 0.01 /s\nsession = 100 s\nbegin = down", DOWN),
    "attack": ("by = betweenness\ncount = 1\nat = {at}", DOWN),
    "churn": ("nodes = {node}..{node}\nsession = {at}\ndowntime = 500 ms\nbegin = up", DOWN),
    "correlated": ("interval = 500 ms\ncommon = 100 %\nhit = 50 %\ndowntime = 500 ms\nuntil = 3 s", DOWN),
    "crash": ("nodes = {node}\nat = {at}", DOWN),
    "delayer": ("nodes = {node}\ndelay = 2 s", {"late"}),
    "flap": ("up = 500 ms\ndown = 300 ms\nfraction = 50 %", {"no_path"}),
    "free-rider": ("nodes = {node}", {"held_back"}),
    "link-cut": ("links = {node}-{child}\nat = {at}", {"no_path"}),
    "loss": ("nodes = {node}\nloss = 40 %", {"lost"}),
    "mute": ("nodes = {node}", {"held_back"}),
    "partition": ("nodes = {child}..{child}\nat = {at}", {"partition", "no_path"}),
    "pause": ("nodes = {node}\nat = {at}\nuntil = 5 s", {"late"}),
    "region": ("below = {node}\nat = {at}", DOWN),
    "slow": ("nodes = {node}\nfactor = 100", {"late"}),
    "spammer": ("nodes = {node}\nrate = 100 /s\nsize = 20 kB\nuntil = 3 s", {"late"}),
    "spike": ("extra = 2 s\nat = {at}\nuntil = 2.5 s", {"late"}),
}

# The same for the limits of [network].  The stream has 80 kbit/s.
LIMITS = {
    "network.loss": ("loss = 10 %", {"lost"}),
    "network.upload": ("upload = 90 kbit/s", {"late"}),
    "network.download": ("download = 50 kbit/s", {"late"}),
    "network.rate": ("rate = 80 kbit/s\nburst = 2 kB", {"late"}),
    "network.queue": ("upload = 130 kbit/s\nqueue = 2 kB", {"dropped"}),
    "network.processing": ("processing = 160 ms", {"late"}),
    "network.send-processing": ("send-processing = 90 ms", {"late"}),
    "network.processing-queue": ("processing = 130 ms\nprocessing-queue = 1", {"dropped"}),
    "network.site-upload": ("sites = 2\nsite-upload = 50 kbit/s", {"late"}),
    "network.site-download": ("sites = 2\nsite-download = 50 kbit/s", {"late"}),
    "network.site-queue": ("sites = 2\nsite-upload = 70 kbit/s\nsite-queue = 2 kB", {"dropped"}),
    "link.0-1.bandwidth": ("[link 0-1]\nbandwidth = 40 kbit/s", {"late"}),
    "link.0-1.loss": ("[link 0-1]\nloss = 30 %", {"lost"}),
}


def why(name, *words):
    return ask("why", f"{HERE}/why/{name}.ini", "-j", 1, *words)


def mechanisms(answer, column=0):
    return {kind: count for kind, count in answer["mechanisms"][column]["runs"][0]["missed"].items() if count}


def blamed(answer):
    return [one["name"] for one in answer["disturbances"] if one["matters"]]


def recorded_fates():
    equal(mechanisms(why("crash-in-flight")), {"receiver_down": 1, "no_path": 7}, "a copy meets a crash")
    equal(mechanisms(why("loss-then-crash")), {"lost": 10}, "a later crash of the receiver does not explain a loss")
    equal([mechanisms(why("dead-parent"), column) for column in (0, 1)], [{"no_path": 10}] * 2, "nor a dead parent")
    equal(mechanisms(why("coded-overflow")), {"dropped": 10}, "the most frequent fate of the packets decides")
    equal(mechanisms(why("crash-in-flight", "--set=scenario.deadline=120 ms")), {"late": 8}, "a crash comes too late")

    split = "--set=failure.c.kind=partition", "--set=failure.c.nodes=5..9", "--set=failure.c.at=350 ms"
    equal(mechanisms(why("crash-in-flight", *split)), {"partition": 5}, "a partition begins before the copy comes")
    healed = *split[:2], "--set=failure.c.at=0 s", "--set=failure.c.until=50 ms", "--set=link.2-3.loss=100 %"
    equal(mechanisms(why("crash-in-flight", *healed)), {"lost": 7}, "or has healed by then")


def failures_after_the_deadline():
    """Only node 1 is in time, with or without the failure."""
    chain = Path(f"{HERE}/why/crash-in-flight.ini").read_text().partition("[failure")[0]
    for kind, place in ("partition", "nodes = 5..9"), ("link-cut", "links = 4-5"):
        file = write("late.ini", f"{chain}[failure f]\nkind = {kind}\n{place}\nat = 350 ms\n")
        equal(mechanisms(ask("why", file, "--set=scenario.deadline=120 ms")), {"late": 8}, f"a {kind} comes too late")


def waits_until_a_crash():
    """The copy for node 2 is due at 200 ms.  It waits there, or in its connection, until the node crashes at 2 s."""
    chain = Path(f"{HERE}/why/crash-in-flight.ini").read_text().replace("150 ms", "2 s")
    for keys, setting, fate in (("pause\nnodes = 2", "scenario.seed=1", "held_back"),
                                ("pause\nnodes = 2\nuntil = 3 s", "scenario.seed=1", "held_back"),
                                ("pause\nnodes = 2\nuntil = 3 s", "scenario.deadline=1 s", "late"),
                                ("partition\nnodes = 2..9", "protocol.over=connection", "partition"),
                                ("partition\nnodes = 2..9\nuntil = 3 s", "protocol.over=connection", "partition"),
                                ("link-cut\nlinks = 1-2", "protocol.over=connection", "no_path")):
        file = write("wait.ini", f"{chain}[failure f]\nat = 50 ms\nkind = {keys}\n")
        equal(mechanisms(ask("why", file, "--set", setting, "--set=scenario.duration=60 s")), {fate: 8},
              f"a copy waits until a crash: {keys!r}, {setting}")


def no_copy_sent():
    """Node 1 crashes before its first pull, which cuts off the rest of one branch.  The other branch delivers."""
    write("g.txt", "0 1\n1 2\n0 3\n")
    file = write("pull.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = file\n"
                 "path = g.txt\n[protocol]\nkind = mesh-pull\n[workload w]\nkind = publish\npublications = 1\n"
                 "[failure c]\nkind = crash\nnodes = 1\nat = 5 ms\n")
    equal(mechanisms(ask("why", file)), {"receiver_down": 1, "no_path": 1}, "a node crashes before it can pull")


def choice_of_the_run():
    equal(why("rare-crash-in-chain")["variant"], "chain", "the variant with the lowest mean is explained")

    file = f"{HERE}/choose/source-may-crash.ini"
    banyan("run", file, "--set=protocol.kind=flood", "-o", "crashes")
    down = [first for first, in query("crashes")(
        "SELECT replication FROM event JOIN run ON run.id = event.run WHERE kind = 'down' AND node = 0")]
    done = banyan("why", file, "--set=protocol.kind=flood", f"--set=scenario.first-replication={down[0]}")
    check("the source was down" in done.stdout, "a run whose source is down counts", done)

    always = "--set=failure.c.nodes=0", "--set=failure.c.at=0 s"
    answer = why("crash-in-flight", *always)
    equal(answer["causes"], {"source_down": answer["expected"]}, "a source that is always down causes all misses")
    equal([(one["name"], one["missed"], one["without"], one["alone"]) for one in answer["disturbances"]],
          [("failure.c", answer["expected"], 0, answer["expected"])], "they are traced to its crash")
    for option in "--seed=1", "--node=3", "--publication=0", "--variant=default":
        says(0, "because the source, node 0, was down", f"and the story says so, with {option}",
             "why", f"{HERE}/why/crash-in-flight.ini", *always, option)


def chance():
    seeds = range(1, 121) if SLOW else [71]
    equal([seed for seed in seeds if blamed(why("harmless-delay", "--seed", seed))], [], "chance is not blamed")


def remedies():
    found = why("token-bucket")["mechanisms"][0]["remedies"]
    equal([(one["advice"], why("token-bucket", "--set", one["set"])["missed"]) for one in found], [("raise rate", 0)],
          "the remedy for a token bucket is valid beside its burst")

    with subprocess.Popen([BANYAN, "why", f"{HERE}/why/many-sources.ini", "-j", "1"], stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE) as command:
        first = command.stdout.read1().decode()
        notes = command.communicate()[0].decode()
    check("was not used" in first and "helps" not in first, "the table is printed before the trials", first)
    check("left out" in notes and "protocol.repair" in notes, "a remedy that is too large is named", notes)


def planted(seed):
    """Returns a scenario, failures that change none of its misses, the name of its cause, and possible mechanisms."""
    pick = random.Random(seed).choice
    name, (keys, kinds) = list({**FAILURES, **LIMITS}.items())[seed % (len(FAILURES) + len(LIMITS))]
    node = pick([1, 2])
    keys = keys.format(node=node, child=2 * node + 1, at=f"{pick([505, 905, 1305])} ms")
    if name in FAILURES:
        keys = f"upload = 5 Mbit/s\n[failure f]\nkind = {name}\n{keys}"

    # A leaf outside the planted subtree pauses, unless this could make it late, or the failure could hit it.
    unrelated = "[failure later]\nkind = crash\nfraction = 50 %\nat = 50 s\n"
    if "late" not in kinds and name not in ("correlated", "network.processing-queue"):
        unrelated += f"[failure paused]\nkind = pause\nnodes = {14 if node == 1 else 10}\nuntil = 55 s\n"
        unrelated = unrelated.replace("fraction = 50 %", "nodes = 1..9, 11..13")

    scenario = (f"[scenario]\nseed = {seed}\nreplications = 1\nduration = 60 s\n"
                f"{'deadline = 1 s' if 'late' in kinds else ''}\n"
                f"[overlay]\nkind = kary-tree\narity = 2\nnodes = {pick([15, 18, 21])}\n"
                f"[protocol]\nkind = {pick(['tree', 'flood'])}\n"
                "[workload w]\nkind = publish\ninterval = 100 ms\npublications = 30\n"
                f"[network]\nlatency = {pick(['20 ms', 'uniform(10 ms, 50 ms)'])}\n{keys}\n")
    return scenario, unrelated, "failure.f" if name in FAILURES else name, kinds


def diagnosis(answer):
    causes = blamed(answer) or [one["name"] for one in (answer["late"] or {}).get("causes", [])][:1]
    return causes, mechanisms(answer)


def answer_and_candidates(file):
    """Also returns the settings of each remedy that `why` considers.  It logs them before it checks or runs them."""
    output = subprocess.check_output([BANYAN, "why", file, "-j", "1", "--format", "json"], encoding="utf-8",
                                     env={**os.environ, "G_MESSAGES_DEBUG": "all"}, stderr=subprocess.PIPE)
    candidates = [line.strip().split("\t") for line in re.findall(r"candidate remedy: (.*)", output)]
    return json.loads(re.sub(r"(?m)^.*DEBUG.*", "", output)), candidates


def generated(seeds):
    for seed in seeds:
        scenario, unrelated, cause, kinds = planted(seed)
        answer, candidates = answer_and_candidates(write("s.ini", scenario))
        causes, missed = diagnosis(answer)
        check(causes == [cause] and missed and set(missed) <= kinds, f"scenario {seed}: the cause is {cause}",
              f"{causes} {missed}\n{scenario}")
        equal(diagnosis(ask("why", write("t.ini", scenario + unrelated), "-j", 1)), (causes, missed),
              f"scenario {seed}: unrelated failures change nothing")

        settings = [remedy["set"] for remedy in answer["mechanisms"][0]["remedies"]]
        check(all([setting] in candidates for setting in settings), f"scenario {seed}: the log has all remedies")
        for candidate in candidates:
            done = banyan("check", "s.ini", *(f"--set={setting}" for setting in candidate))
            check(done.returncode == 0, f"scenario {seed}: the candidate {candidate} is valid", done.stderr)

        if "late" in kinds and cause != "failure.f":
            check(any(setting.startswith(cause + "=") for setting in settings), f"{cause} is a remedy", settings)
        for setting in settings:
            (left,), = run("s.ini", "--set", setting)("SELECT denominator - numerator FROM outcome "
                                                      "WHERE metric = 'delivery_ratio'")
            check(left < answer["missed"], f"scenario {seed}: {setting} is valid, and helps", left)


recorded_fates()
failures_after_the_deadline()
waits_until_a_crash()
no_copy_sent()
choice_of_the_run()
chance()
remedies()
generated(range(100) if SLOW else range(0, 30, 2))
end()
