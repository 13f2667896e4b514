# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` on small questions whose answers are known.  With "slow", also on five of full size."""
import csv
import json
import math
import os
import signal
import subprocess
import sys
import time

from lab import BANYAN, HERE, SLOW, ask, banyan, check, end, equal, query, text, write

GOAL = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"
NODES = "[overlay]\nnodes = 12\n"
# Each uplink carries 4 copies of the stream, so a source cannot serve the 11 others, and a flood is too much.
STREAM = ("[scenario]\ndrain = 10 s\n[network]\nlatency = 50 ms\nupload = 128 kbit/s\n"
          "[workload stream]\nkind = publish\nsize = 2 kB\ninterval = 500 ms\npublications = 9\nstart = 4 s\n")
NEWS = "[scenario]\ndrain = 1 s\n[network]\nlatency = 50 ms\n[workload news]\nkind = publish\npublications = 1\n"
RING = "[overlay]\nkind = ring\nnodes = 6\n"


def rows_of(answer):
    return {row["family"]: row for row in answer["families"]}


def tells(status, part, what, *words):
    done = banyan(*words)
    check(done.returncode == status and part in " ".join((done.stdout + done.stderr).split()), what, done)


def summary(scenario, *words):
    """Runs a scenario, and returns the mean of each variant and metric."""
    banyan("run", scenario, "-o", "again", "--fresh", "--format", "none", *words)
    with open("again/summary.csv", encoding="utf-8") as file:
        return {(row["variant"], row["metric"]): float(row["mean"] or "nan") for row in csv.DictReader(file)}


def a_stream():
    stream = write("stream.ini", STREAM + NODES + GOAL)
    answer = ask("choose", stream, "-o", "out", "-j", 2)
    rows = rows_of(answer)
    check(1 <= rows[answer["best"]]["cost"] <= 1.02, "without failures, the winner sends each byte once", answer)
    unicast = rows["unicast"]
    check(unicast["verdict"] == "overloaded" and unicast["delivery_ratio"] == 1 and
          abs(unicast["upload_use_max"] - 11 / 4) < 0.01, "what passes only in a short run is rejected", unicast)
    equal(answer["limit"]["latency_p99_ms"], 125 + 50, "the limit: one copy leaves the source, and travels")
    costs = [row["cost"] for row in answer["families"] if row["cost"] is not None]
    equal(costs, sorted(costs), "the cheapest comes first")

    meeting = {name for name, row in rows.items() if row["verdict"] == "meets"}
    means = summary("out/chosen.ini")
    equal({variant for variant, _ in means}, meeting, "chosen.ini has the families that meet the goal")
    check(all(abs(means[name, "bytes_per_byte"] - rows[name]["cost"]) < 1e-9 for name in meeting),
          "and its runs give their costs", means)
    tells(0, "[variant " + answer["best"] + "] protocol.kind = ", "the keys of the winner are lines of a scenario",
          "choose", stream, "-o", "out")
    text("plot", "out")
    with open("out/plots/front.svg", encoding="utf-8") as figure:
        drawing = figure.read()
    check(answer["best"] in drawing and "physical limit" in drawing, "the figure has the winner and the limit")
    with open("out/plots/data/front.layout.tsv", encoding="utf-8") as file:
        layout = [line.split("\t") for line in file]
    rings = [(float(row[1]), float(row[2])) for row in layout if row[0] == "ring"]
    names = [(float(row[1]), float(row[2]), row[7]) for row in layout if row[0] == "text" and row[7] in meeting]
    equal([min(names, key=lambda name: math.dist(name[:2], ring))[2] for ring in rings], [answer["best"]],
          "the winner has a ring")

    search = subprocess.Popen([BANYAN, "choose", stream, "-o", "one", "-j", "1"], stderr=subprocess.DEVNULL)
    while search.poll() is None and not os.path.exists("one/search/results.db"):
        time.sleep(0.005)
    time.sleep(0.1)
    search.send_signal(signal.SIGINT)
    search.wait()
    equal(ask("choose", stream, "-o", "one", "-j", 1), answer, "the same answer with one worker, and after Ctrl-C")
    equal(query("one/search")("SELECT count(*) FROM changed_run"), [(answer["runs"],)], "no run is stored twice")
    os.makedirs("early/search")
    write("early/search/results.db", "")
    equal(ask("choose", stream, "-o", "early", "-j", 2), answer, "and after Ctrl-C before the search had its tables")
    tells(0, "question for choose", "check accepts a question", "check", stream)
    tells(2, "banyan choose stream.ini", "run names the right command", "run", stream)

    for change, metric, limit in (("network.upload=16 kbit/s", "upload_use_max", 2),
                                  ("scenario.deadline=170 ms", "delivery_ratio", 0)):
        done = banyan("choose", stream, "--format", "json", f"--set={change}")
        answer = json.loads(done.stdout)
        check(done.returncode == 3 and not answer["runs"] and not answer["best"] and answer["limit"]["beyond"] and
              math.isclose(answer["limit"][metric], limit), f"{change} lies beyond the limit: no search", done)


def a_short_stream():
    fast = STREAM.replace("128 kbit/s", "128 Mbit/s").replace("500 ms", "500 us").replace("50 ms", "50 us")
    fast = fast.replace("10 s", "3 ms").replace("4 s", "4 ms")
    rows = rows_of(ask("choose", write("fast.ini", fast + RING.replace("6", "7") + GOAL)))
    check(rows["unicast"]["verdict"] == "overloaded" and abs(rows["unicast"]["upload_use_max"] - 6 / 4) < 0.01,
          "a stream of a few milliseconds is judged like a long one", rows["unicast"])


def own_protocols():
    os.makedirs("else where")
    write("else where/ring.txt", "".join(f"{v} {(v + 1) % 6}\n" for v in range(6)))
    write("echo.py", "import banyan\nclass Echo(banyan.Protocol):\n    def publish(self, publication):\n"
                     "        for neighbor in self.neighbors:\n            self.send(neighbor, publication)\n"
                     "    def receive(self, sender, message):\n"
                     "        if self.deliver(message):\n            self.publish(message)\n")
    own = write("else where/own.ini", NEWS + "[overlay]\nkind = file\npath = ring.txt\n" + GOAL +
                "[variant flood]\nprotocol.kind = flood\nprotocol.hop-limit = 2\n"
                "[variant mine]\nprotocol.kind = echo\n")
    rows = rows_of(ask("choose", own, "--plugin", "echo.py", "-o", "own"))
    equal((rows["flood-own"]["verdict"], round(rows["flood-own"]["delivery_ratio"], 9)), ("misses", 0.8),
          "a variant competes as it is written: two hops reach 4 of 5 nodes of a ring")
    equal((rows["mine"]["verdict"], round(rows["mine"]["cost"], 9)), ("meets", 2.4), "a plug-in sends 12 copies for 5")
    check("turbine" not in rows and not any(key.startswith("overlay.") for row in rows.values() for key in row["keys"]),
          "a whole overlay stays", rows)
    tells(0, "mine", "chosen.ini finds the files of the question", "run", "own/chosen.ini", "--plugin", "echo.py")


def other_goals():
    soon = write("soon.ini", NEWS + RING + "[expect soon]\nmetric = hops_max\nop = le\nvalue = 1\n")
    answer = ask("choose", soon, "--minimize", "messages")
    equal((answer["best"], rows_of(answer)["unicast"]["cost"]), ("unicast", 5), "any metric can be a goal or the cost")
    write("soon.ini", NEWS + RING + "[expect soon]\nmetric = messages\nop = le\nvalue = 4\n")
    tells(3, "none found", "4 messages cannot reach 5 nodes, although the file has no goal for reach", "choose", soon)
    check(not os.path.exists("results/soon-choose/chosen.ini"), "the earlier answer is removed")


def wrong_questions():
    for part, scenario in (
            ("there is no goal", NEWS + NODES),
            ("[workload] section missing", "[network]\nlatency = 1 ms\n" + NODES + GOAL),
            ("number of nodes is missing", NEWS + GOAL),
            ("wrong.ini:11: [protocol] fanout: only some", NEWS + NODES + "[protocol]\nfanout = 3\nlag = 1 s\n" + GOAL),
            ("[protocol] fanout", NEWS + RING + "[protocol]\nkind = tree\nfanout = 3\n" + GOAL),
            ("[overlay] degree: only some", NEWS + NODES + "degree = 4\n" + GOAL),
            ("so that choose sets it", NEWS + NODES + "arity = 4\n" + GOAL),
            ("which choose never tries", NEWS + NODES + "parents = 2\n" + GOAL),
            ("this protocol has no overlay", NEWS + NODES + "[protocol]\nkind = flood\n" + GOAL),
            ("[variant a] protocol.kind is missing", NEWS + RING + "[variant a]\nnetwork.loss = 1 %\n" + GOAL),
            ("one question at a time", NEWS + NODES + "[sweep]\nnetwork.loss = 1 %, 2 %\n" + GOAL),
            ("measures 'rpc_success_ratio'", NEWS + RING + GOAL.replace("delivery_ratio", "rpc_success_ratio"))):
        tells(2, part, f"refused: {part}", "choose", write("wrong.ini", scenario))
    tells(2, "did you mean 'messages'", "an unknown cost", "choose", "soon.ini", "--minimize", "mesages")
    tells(2, "is no cost", "a benefit as the cost", "choose", "soon.ini", "--minimize", "delivery_ratio")
    tells(2, "not from choose", "other results are kept", "choose", "soon.ini", "-o", "again")
    tells(2, "would replace it", "and so is the question", "choose", "out/chosen.ini", "-o", "out")


def in_a_notebook():
    sys.path.insert(0, f"{HERE}/../../sim/python")
    os.environ["BANYAN"] = BANYAN
    import banyan as package
    table = package.choose(NEWS + RING + GOAL, set={"network.latency": 0.02}, minimize="messages")
    equal((table.family[0], table.cost[0], table.attrs["limit"]["latency_p99_ms"]), ("unicast", 5, 20), "a notebook")


def full_size():
    shipped, held, verdicts = f"{HERE}/../../scenarios/questions", 0, 0
    for path, most, least in ((f"{shipped}/stream-churn.ini", 1.06, 7),
                              (f"{HERE}/choose/updates-loss.ini", 1.75, 11),
                              (f"{shipped}/block-crashes.ini", 1.07, 7),
                              (f"{HERE}/choose/datacentre-file.ini", 1.11, 9),
                              (f"{shipped}/unequal-uplinks.ini", 1.15, 1)):
        answer = ask("choose", path, "-o", "full")
        meeting = [name for name, row in rows_of(answer).items() if row["verdict"] == "meets"]
        cost = rows_of(answer)[answer["best"]]["cost"]
        check(cost <= most and len(meeting) >= least and answer["runs"] <= 2500,
              f"{os.path.basename(path)}: cost {cost:.3f}, {len(meeting)} families, {answer['runs']} runs")
        lengths = [[]]
        if rows_of(answer)[answer["best"]]["upload_use_max"]:
            lengths.append([f"--set=workload.{'updates' if 'updates' in path else 'stream'}.publications=1000"])
        for length in lengths:
            for name in meeting:
                verdicts += 1
                held += holds(name, *length)
    check(held >= 0.9 * verdicts, f"{held} of {verdicts} verdicts hold with 20 new seeds, also in longer streams")


def holds(name, *words):
    with open("full/chosen.ini", encoding="utf-8") as file:
        common, *variants = file.read().split("[variant ")
    one = write("one.ini", common + "[variant " + next(part for part in variants if part.startswith(name + "]")))
    done = banyan("run", one, "--fresh", "--seed", 77, "--replications", 20, *words)
    if done.returncode:
        print(f"# {name} {' '.join(words)} fails:", *done.stdout.splitlines()[2:4], flush=True)
    return not done.returncode


a_stream()
a_short_stream()
own_protocols()
other_goals()
wrong_questions()
in_a_notebook()
if SLOW:
    full_size()
end()
