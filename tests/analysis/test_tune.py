# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan tune` on questions whose answers are known.

Gossip with the fanout f reaches the share x = 1 - exp(-f x): 98.0 % for 4, and 99.3 % for 5.
"""
import glob

from lab import NETWORK, SLOW, ask, banyan, check, end, equal, query, says, text, write

GOAL = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"
GOSSIP = (NETWORK +
          "[overlay]\nkind = complete\nnodes = 1000\n[protocol]\nkind = gossip\n[workload news]\nkind = publish\n"
          "publications = 1\n[record]\nseries = no\n[sweep]\nprotocol.fanout = 1, 2, 3, 4, 5, 6, 7, 8, 9, 10\n")
gossip = write("gossip.ini", GOSSIP + GOAL)
seeds = 20 if SLOW else 5
answers = [ask("tune", gossip, "--minimize", "messages", "--seed", s, "--fresh", "-o", "out") for s in range(seeds)]
right = sum(a["best"] == {"variant": "default", "point": {"protocol.fanout": 5}} for a in answers)
check(right >= seeds * 19 / 20, f"fanout 5 is the answer for {right} of {seeds} seeds")
last = answers[-1]
equal(last["runner_up"]["point"], {"protocol.fanout": 6}, "the runner-up")
runs = {s["point"]["protocol.fanout"]: s["runs"] for s in last["settings"]}
check(runs[1] == runs[10] == 3 and runs[5] >= 406, "runs are spent where the decision is close", runs)
stored = query("out")("SELECT id, wall_s FROM run")
equal(len(stored), last["runs"], "the runs are stored")
equal(ask("tune", gossip, "--seed", seeds - 1, "-o", "out"), last, "a resumed search gives the same answer")
equal(query("out")("SELECT id, wall_s FROM run"), stored, "and repeats no run")
equal(ask("tune", gossip, "--seed", seeds - 1, "-o", "one", "-j", 1), last, "one worker gives the same answer")
says(0, "fanout = 5 is the cheapest setting that meets the goal.", "the sentence",
     "tune", gossip, "--seed", seeds - 1, "-o", "out")
text("plot", "out")

with open(glob.glob("out/plots/tune.svg")[0], encoding="utf-8") as figure:
    drawing = figure.read()
check("goal" in drawing and "fanout 5" in drawing, "the figure marks the goal and the winner")

done = banyan("tune", write("low.ini", GOSSIP.replace(", 5, 6, 7, 8, 9, 10", "") + GOAL), "--format", "json")
check(done.returncode == 3 and '"best":null' in done.stdout, "no setting meets the goal", done)
says(2, "there is no goal", "a scenario without a goal", "tune", write("none.ini", GOSSIP))
says(2, "did you mean 'messages'", "an unknown metric", "tune", gossip, "--minimize", "mesages")

# 12,500 bytes need 50 ms at 2 Mbit/s and 100 ms at 1 Mbit/s.  With 50 ms of latency, only the first is in time.
upload = write("upload.ini", "[scenario]\ndeadline = 120 ms\n" + NETWORK + "[overlay]\nkind = chain\nnodes = 2\n"
               "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 20\nsize = 12500 B\n"
               "[sweep]\nnetwork.upload = 1 Gbit/s, 2 Mbit/s, 1 Mbit/s, 500 kbit/s\n" + GOAL.replace("99", "90"))
answer = ask("tune", upload, "--minimize", "network.upload")
equal((answer["best"]["point"], [setting["cost"]["mean"] for setting in answer["settings"]]),
      ({"network.upload": "2 Mbit/s"}, [5e5, 1e6, 2e6, 1e9]), "a swept key can be the cost")
says(0, "Its cost (upload) is 2 Mbit/s", "and is told with its unit", "tune", upload, "--minimize", "network.upload")
says(0, "tune.svg", "and is drawn", "plot", "results/upload-tune")
says(0, "which costs 20 too", "equal costs are named", "tune", upload)
says(2, "no key of [sweep]", "a key that is not swept", "tune", upload, "--minimize", "network.download")
says(2, "'unlimited' cannot be a cost", "a value that is no number", "tune",
     write("free.ini", open(upload, encoding="utf-8").read().replace("1 Gbit/s", "unlimited")), "--minimize",
     "network.upload")

# Four equal settings have overlapping costs, so none may lose for lack of runs.  Twice the fanout is no rival.
rivals = write("rivals.ini", GOSSIP.split("[sweep]")[0].replace("1000", "200") +
               "".join(f"[variant {name}]\nprotocol.fanout = 3\n" for name in "abcd") +
               "[variant wide]\nprotocol.fanout = 6\n[expect goal]\nmetric = messages\nop = le\nvalue = 100000\n")
runs = {s["variant"]: s["runs"] for s in ask("tune", rivals)["settings"]}
check(min(runs[name] for name in "abcd") >= 6 and runs["wide"] == 3, "a rival gets as many runs as the winner", runs)

# A crash of node 1 cuts the chain, but not the ring; the complete overlay sends more.
# Without jitter, all would be exact.
shapes = write("shapes.ini", NETWORK + "jitter = uniform(0 ms, 1 ms)\n"
               "[overlay]\nnodes = 8\n[protocol]\nkind = flood\n[workload news]\nkind = publish\n"
               "[failure c]\nkind = crash\nnodes = 1\n[variant all]\noverlay.kind = complete\n[variant ring]\n"
               "overlay.kind = ring\n[variant chain]\noverlay.kind = chain\n" + GOAL.replace("99", "100"))
exact = ask("tune", shapes)
equal((exact["best"]["variant"], exact["runner_up"]["variant"]), ("ring", "all"), "a goal of exactly 100 %")
check(abs((1 - exact["miss_bound"]) ** 430 - 0.05) < 1e-9, "its bound is that of 30 + 400 runs without a miss", exact)
says(0, "No number of runs can prove a goal that allows no miss", "the screen claims no proof", "tune", shapes)
# No miss allows for -ln(0.025) = 3.69 more events.  Each costs one of 10 publications, so 99 % needs 37 runs.
with open(shapes, encoding="utf-8") as file:
    nines = ask("tune", write("nines.ini", file.read().replace("100 %", "99 %")))
check(min(s["confirming_runs"] for s in nines["settings"] if s["variant"] == "ring") >= 37, "no miss is no proof",
      nines)
with open(shapes, "a", encoding="utf-8") as longer:
    longer.write("of = all\n")
equal(ask("tune", shapes)["best"]["variant"], "all", "a setting without a goal cannot win")

# Node 2 lacks the publication in one of 20 runs, whose copy is lost.  No number of runs makes this 0 again.
NONE = (NETWORK + "[scenario]\nreplications-max = 60\n[overlay]\nkind = chain\nnodes = 3\n[protocol]\nkind = flood\n"
        "[workload news]\nkind = publish\npublications = 1\n[record]\nguarantees = yes\n[variant lossy]\n"
        "link.1-2.loss = 5 %\n[variant safe]\noverlay.kind = ring\n"
        "[expect goal]\nmetric = agreement_violations\nop = eq\nvalue = 0\n")
answer = ask("tune", write("violations.ini", NONE))
equal({s["variant"]: s["verdict"] for s in answer["settings"]}, {"lossy": "misses", "safe": "meets"},
      "one violation misses a goal of none")
check(abs((1 - answer.get("miss_bound", 0)) ** 30 - 0.05) < 1e-9, "which is met like a goal of 100 %", answer)
says(0, "the failure 'few' hit nothing", "a winner that met no failure gets a note", "tune",
     write("spared.ini", NONE + "[failure few]\nkind = crash\nfraction = 1 %\n"))

# With the fanout 3, gossip reaches 94 % of the nodes, so hardly any publication reaches 99 %.  It does with 6: a node
# is missed with the probability (1 - 6 / 99) ** 99 = 0.002, and 98 % of the publications miss at most one of 99.
REACH = (NETWORK + "[overlay]\nkind = complete\nnodes = 100\n[protocol]\nkind = gossip\n[workload news]\n"
         "kind = publish\npublications = 20\n[record]\nseries = no\n[sweep]\nprotocol.fanout = 3, 4, 7, 8\n"
         "[expect goal]\nmetric = reach_99_ms\nop = le\nvalue = 400\n")
reach = write("reach.ini", REACH)
answer = ask("tune", reach)
equal(answer["best"]["point"], {"protocol.fanout": 7}, "publications that never get so far count against the goal")
check(answer["settings"][1]["cases"]["mean"] < 0.9, "the JSON gives their share", answer)
check("cases" not in answer["settings"][3], "but only where it decides", answer)
says(0, "reach_99_ms leaves out misses, and its goal needs a coverage of 90 %; fanout = 4 has", "the text, too",
     "tune", reach)
lenient = write("lenient.ini", REACH + "[expect share]\nmetric = reach_99_share\nop = ge\nvalue = 5 %\n")
equal(ask("tune", lenient)["best"]["point"], {"protocol.fanout": 4}, "unless another goal names the share")
for file, status in (reach, 3), (lenient, 0):
    with open(file, encoding="utf-8") as whole:
        write(file, whole.read().replace("3, 4, 7, 8", "4, 7"))
    done = banyan("run", file, "--strict", "--format", "json")
    equal(done.returncode, status, f"`run` agrees, with status {status}")

# A node with k children must send k * 2 Mbit/s over 20.  The short stream meets the deadline also with 12 children.
STREAM = ("[scenario]\ndeadline = 3 s\n[network]\nlatency = 30 ms\nupload = 20 Mbit/s\n[overlay]\nnodes = 30\n"
          "kind = kary-tree\n[protocol]\nkind = tree\n[workload stream]\nkind = publish\nsize = 12.5 kB\n"
          "rate = 2 Mbit/s\npublications = 100\n[record]\nseries = no\n[sweep]\noverlay.arity = 4, 8, 12\n" + GOAL)
answer = ask("tune", write("stream.ini", STREAM), "--minimize", "hops_mean")
equal({s["point"]["overlay.arity"]: s["verdict"] for s in answer["settings"]},
      {4: "meets", 8: "meets", 12: "overloaded"}, "an overloaded setting cannot win")
says(0, "1 cheaper setting is overloaded", "and the answer says so", "tune", "stream.ini", "--minimize", "hops_mean")
allowed = write("allowed.ini", STREAM + "[expect load]\nmetric = overloaded_nodes\nop = le\nvalue = 5\n")
equal(ask("tune", allowed, "--minimize", "hops_mean")["best"]["point"], {"overlay.arity": 12},
      "unless a goal allows it")
says(0, "note: in 33.3 % of the runs: overloaded: with arity = 12, node 0 needs 24 Mbit/s", "`run` names the node",
     "run", "stream.ini", "--set", "scenario.replications=2", "--fresh")
says(2, "'rate' and 'interval' both set", "a stream has one speed", "check", "stream.ini", "--set",
     "workload.stream.interval=1 s")

# The mean of 0.998 ** (depth - 1) is 98.99 % for the arity 2, and 99.49 % for 4.  A run has half a crash.
RARE = (NETWORK + "[overlay]\nkind = kary-tree\nnodes = 255\n[protocol]\nkind = tree\n[workload news]\n"
        "kind = publish\npublications = 1\n[record]\nseries = no\n[failure crashes]\nkind = crash\n"
        "probability = 0.2 %\nspare = source\n[sweep]\noverlay.arity = 2, 4, 16\n" + GOAL.replace("99", "99.3"))
if SLOW:
    answer = ask("tune", write("rare.ini", RARE), "--minimize", "load_max", "--seed", 8, "--set",
                 "scenario.replications-max=5000")
    equal(answer["best"]["point"], {"overlay.arity": 4}, "rare crashes decide if there are enough runs")
done = banyan("tune", write("two.ini", RARE.replace("2, 4, 16", "2")), "--seed", 8, "--set",
              "scenario.replications-max=60", "--format", "json")
check('"proven":false' in done.stdout, "six runs whose crashes hit only leaves confirm nothing", done.stdout)
check("no effect" not in done.stderr, "replications-max has an effect here", done.stderr)
end()
