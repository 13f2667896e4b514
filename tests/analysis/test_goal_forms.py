# SPDX-License-Identifier: GPL-3.0-or-later
"""Less common forms of questions to `tune`, `choose`, `worst` and `sensitivity`, with answers by hand."""
import json
import os
import subprocess

from lab import HERE, NETWORK, ask, banyan, check, end, equal, run, write

NEWS = "[workload news]\nkind = publish\npublications = 1\n"
CHAIN = NETWORK + NEWS + "[overlay]\nkind = chain\nnodes = 5\n[protocol]\nkind = flood\n"
HOPS = "[sweep]\nprotocol.hop-limit = 1, 2, 3, 4\n"  # each hop reaches another 25 % of the chain


def goal(metric, op, value, more=""):
    return f"[expect {metric}]\nmetric = {metric}\nop = {op}\nvalue = {value}\n{more}\n"


def tune(scenario):
    return ask("tune", write("s.ini", scenario), "--minimize", "messages", "--fresh", "-j", 1)


def tune_goals():
    for form, hops, what in ((("within", "60 % .. 80 %"), 3, "a range"),
                             (("ge", "40 %", "use = pooled"), 2, "a pooled ratio")):
        equal(tune(CHAIN + HOPS + goal("delivery_ratio", *form))["best"]["point"], {"protocol.hop-limit": hops}, what)

    answer = tune("[scenario]\nties = by-number\n" + CHAIN + HOPS + goal("delivery_ratio", "within", "100 % .. 100 %"))
    check(abs((1 - answer.get("miss_bound", 0)) ** 30 - 0.05) < 1e-9, "a range of only 100 % needs 30 runs", answer)

    # A ring reaches 50 % with one hop and 100 % with two: 25, 50, 25 and 0 points more than the chain.
    variants = "[variant chain]\n[variant ring]\noverlay.kind = ring\n"
    equal(tune(CHAIN + HOPS + variants + goal("delivery_ratio", "ge", "40 %", "of = ring\nagainst = chain"))["best"],
          {"variant": "ring", "point": {"protocol.hop-limit": 2}}, "a lead over another variant")


def improbable_crashes():
    rare = "[failure c]\nkind = crash\nprobability = 0.00001 %\n"
    answer = tune(CHAIN + HOPS + rare + goal("delivery_ratio", "ge", "40 %"))
    runs = {setting["point"]["protocol.hop-limit"]: setting["runs"] for setting in answer["settings"]}
    check(runs[2] >= 60, "the winner needs 60 runs if a possible crash is never seen", runs)


def choose(scenario, *words):
    done = banyan("choose", write("s.ini", scenario), "--fresh", "--format", "json", "-j", 1, *words)
    return json.loads(done.stdout)


def verdicts(scenario, *names):
    found = {row["family"]: row["verdict"] for row in choose(scenario)["families"]}
    return [found.get(name) for name in names]


def pooled_choice():
    variants = "[variant one]\nprotocol.hop-limit = 1\n[variant two]\nprotocol.hop-limit = 2\n"
    equal(verdicts(CHAIN + variants + goal("delivery_ratio", "ge", "40 %", "use = pooled"), "one", "two"),
          ["misses", "meets"], "choose judges a pooled ratio")


def slight_overload():
    """A publication comes every 80 ms and takes 80.24 ms at 997 kbit/s, so each waits 0.24 ms more than the last.
    The latency reaches 1,092 ms in the stream as written, 1,116 ms at three times its length, and 1,128 ms at four."""
    stream = ("[network]\nlatency = 1 s\nupload = 1003 kbit/s\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\n"
              "kind = flood\n[workload w]\nkind = publish\nsize = 10 kB\nrate = 1 Mbit/s\nduration = 4 s\n"
              "[variant below]\n[variant above]\nnetwork.upload = 997 kbit/s\n")
    equal(verdicts(stream + goal("latency_max_ms", "le", 1122), "below", "above"), ["meets", "misses"],
          "a utilization above 100 % must meet the goal in a stream four times as long")


def latency_limits():
    """Node 1 is 50 ms away, and node 2 is 450 ms away."""
    far = ("[scenario]\ndrain = 1 s\n" + NETWORK + "[link 0-2]\nlatency = 450 ms\n[link 1-2]\nlatency = 450 ms\n" +
           NEWS + "[overlay]\nkind = star\nnodes = 3\n")
    for reach, metric, least in ((100, "latency_max_ms", 450), (100, "latency_mean_ms", 250),
                                 (50, "latency_mean_ms", 50)):
        answer = choose(far + goal("delivery_ratio", "ge", f"{reach} %") + goal(metric, "le", 0.9 * least))
        check(not answer["runs"] and f"below {least} ms" in " ".join(str(answer["limit"]["beyond"]).split()),
              f"with {reach} % of the deliveries, {metric} is at least {least}", answer["limit"])

    answer = choose(far + goal("delivery_ratio", "ge", "100 %") + goal("latency_mean_ms", "within", "240 .. 250"))
    check(answer["best"] and not answer["limit"]["beyond"], "a goal at the limit is met", answer)


def limit_after_warmup():
    """At 8 kbit/s, the 1 kB that count take 1 s.  The 5 kB of the warm-up do not count."""
    early = "[workload early]\nkind = publish\npublications = 1\nsize = 5 kB\nstart = 0 s\n"
    answer = choose(f"[scenario]\nwarmup = 9 s\n{NETWORK}upload = 8 kbit/s\n[overlay]\nnodes = 2\n{early}{NEWS}"
                    "size = 1 kB\nstart = 10 s\n" + goal("latency_max_ms", "le", 1))
    equal(answer["limit"]["latency_p99_ms"], 1050, "the limit leaves out the warm-up")


def stream_of_a_plugin():
    flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                    "metronome.so", f"{HERE}/metronome.c"], check=True)
    answer = choose(f"[scenario]\ndrain = 100 s\n{NETWORK}upload = 4 kbit/s\n[overlay]\nnodes = 2\n[workload w]\n"
                    "kind = metronome\n" + goal("delivery_ratio", "ge", "99 %"), "--plugin", "./metronome.so")
    check(not answer["runs"] and abs(answer["limit"]["upload_use_max"] - 8 / 4) < 1e-9,
          "the stream of a plug-in needs twice the uplink", answer["limit"])


def sensitivity(scenario, key):
    """Returns the delivery ratio before and after the change of a key; None if the key does not decide."""
    answer = ask("sensitivity", write("s.ini", scenario), "--metric", "delivery_ratio", "--fresh", "-j", 1)
    return next(((found["before"], found["after"]) for found in answer["keys"] if found["key"] == key), None)


def indirect_keys():
    """Each case adds 100 ms to the 50 ms of the link.  Twice as much misses the deadline."""
    pair = "[scenario]\ndeadline = 220 ms\n" + CHAIN.replace("nodes = 5", "nodes = 2")
    equal(sensitivity(pair + "[nodes slow]\nmembers = 1..1\nnetwork.processing = 100 ms\n",
                      "nodes.slow.network.processing"), (1, 0), "a key of a node set is varied")

    for link, rates in ("uplinks", "80 kbit/s, 1 Gbit/s"), ("downlinks", "1 Gbit/s, 80 kbit/s"):
        write("classes.csv", f"100 %, {rates}\n")
        equal(sensitivity(pair.replace(NETWORK, NETWORK + "classes = classes.csv\n"), "network.classes"), (1, 0),
              f"the {link} in a file of classes are varied")


def change_into_another_variant():
    """With one hop, the center of a star reaches all four other nodes, and a leaf only one."""
    star = CHAIN.replace("chain", "star") + "hop-limit = 1\n[variant center]\n[variant leaf]\n"
    key = "workload.news.source"
    equal(sensitivity(f"{star}{key} = 4\n", key), None, "a change that gives another variant is left out")
    equal(sorted(sensitivity(f"{star}{key} = 4\nnetwork.processing = 1 ms\n", key) or ()), [0.25, 1],
          "unless that variant also differs in another key")


def worst_cuts():
    complete = CHAIN.replace("chain\nnodes = 5", "complete\nnodes = 4")
    found = ask("worst", write("s.ini", complete), "--cut", 3)["variants"][0]
    equal((found["links"], found["delivery_ratio"], found["tried_all"]), ([[0, 1], [0, 2], [0, 3]], 0, True),
          "three cuts isolate the source of a complete overlay")
    check(found["runs"] >= 20, "there are 20 ways to cut three of its six links", found)

    one_hop = CHAIN.replace("chain\nnodes = 5", "complete\nnodes = 21") + "hop-limit = 1\n"
    found = ask("worst", write("s.ini", one_hop), "--cut", 2, "--runs", 40)["variants"][0]
    equal(([a for a, _ in found["links"]], found["delivery_ratio"], found["tried_all"]), ([0, 0], 0.9, False),
          "a complete overlay with more links than runs")


def worst_again():
    """Node 1 of a ring is down already.  If node 4 crashes too, the source has no neighbor left."""
    ring = CHAIN.replace("chain", "ring") + "[failure worst]\nkind = crash\nnodes = 1\n"
    found = ask("worst", write("s.ini", ring), "--crash", 1)["variants"][0]
    equal((found["nodes"], found["delivery_ratio"]), ([4], 0), "a failure called 'worst' is kept")
    rows = run(write("s.ini", ring + found["section"]))
    equal(rows("SELECT max(value) FROM metric WHERE name = 'delivery_ratio'"), [(0,)], "and the new section is added")


tune_goals()
improbable_crashes()
pooled_choice()
slight_overload()
latency_limits()
limit_after_warmup()
stream_of_a_plugin()
indirect_keys()
change_into_another_variant()
worst_cuts()
worst_again()
end()
