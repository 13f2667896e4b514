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
check(runs[1] == runs[10] == 3 and runs[5] >= 12, "runs are spent where the decision is close", runs)
stored = query("out")("SELECT id, wall_s FROM run")
equal(len(stored), last["runs"], "the runs are stored")
equal(ask("tune", gossip, "--seed", seeds - 1, "-o", "out"), last, "a resumed search gives the same answer")
equal(query("out")("SELECT id, wall_s FROM run"), stored, "and repeats no run")
equal(ask("tune", gossip, "--seed", seeds - 1, "-o", "one", "-j", 1), last, "one worker gives the same answer")
says(0, "fanout = 5 is the cheapest setting that meets the goal (nodes reached ≥ 99 %)", "the sentence",
     "tune", gossip, "--seed", seeds - 1, "-o", "out")
text("plot", "out")

with open(glob.glob("out/plots/tune.svg")[0], encoding="utf-8") as figure:
    drawing = figure.read()
check("goal" in drawing and "fanout = 5" in drawing, "the figure marks the goal and the winner")

done = banyan("tune", write("low.ini", GOSSIP.replace(", 5, 6, 7, 8, 9, 10", "") + GOAL), "--format", "json")
check(done.returncode == 3 and '"best":null' in done.stdout, "no setting meets the goal", done)
says(2, "there is no goal", "a scenario without a goal", "tune", write("none.ini", GOSSIP))
says(2, "did you mean 'messages'", "an unknown metric", "tune", gossip, "--minimize", "mesages")

# Four equal settings have overlapping costs, so none may lose for lack of runs.  Twice the fanout is no rival.
rivals = write("rivals.ini", GOSSIP.split("[sweep]")[0].replace("1000", "200") +
               "".join(f"[variant {name}]\nprotocol.fanout = 3\n" for name in "abcd") +
               "[variant wide]\nprotocol.fanout = 6\n[expect goal]\nmetric = messages\nop = le\nvalue = 100000\n")
runs = {s["variant"]: s["runs"] for s in ask("tune", rivals)["settings"]}
check(min(runs[name] for name in "abcd") >= 6 and runs["wide"] == 3, "a rival gets as many runs as the winner", runs)

# A crash of node 1 cuts the chain, but not the ring; the complete overlay sends more.
shapes = write("shapes.ini", NETWORK +
               "[overlay]\nnodes = 8\n[protocol]\nkind = flood\n[workload news]\nkind = publish\n"
               "[failure c]\nkind = crash\nnodes = 1\n[variant all]\noverlay.kind = complete\n[variant ring]\n"
               "overlay.kind = ring\n[variant chain]\noverlay.kind = chain\n" + GOAL.replace("99", "100"))
exact = ask("tune", shapes)
equal((exact["best"]["variant"], exact["runner_up"]["variant"]), ("ring", "all"), "a goal of exactly 100 %")
check(abs((1 - exact["miss_bound"]) ** 60 - 0.05) < 1e-9, "its bound is that of 60 runs without a miss", exact)
says(0, "none of its 60 runs missed, so at most 4.9 % of all runs would", "and is printed", "tune", shapes)
# No miss in n deliveries supports 0.025 ** (1 / n); a run of the ring has 60, so 99.9 % needs 62 runs.
with open(shapes, encoding="utf-8") as file:
    nines = ask("tune", write("nines.ini", file.read().replace("100 %", "99.9 %")))
check(min(s["confirming_runs"] for s in nines["settings"] if s["variant"] == "ring") >= 62, "no miss is no proof",
      nines)
with open(shapes, "a", encoding="utf-8") as longer:
    longer.write("of = all\n")
equal(ask("tune", shapes)["best"]["variant"], "all", "a setting without a goal cannot win")
end()
