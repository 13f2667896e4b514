# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan sensitivity` on scenarios whose deciding keys are known."""
import json
import math
import os
import re
import sqlite3
import statistics
import subprocess
import sys

from lab import NETWORK, SLOW, ask, banyan, check, end, equal, query, says, text, write

HERE = sys.path[0]
NEWS = "[workload news]\nkind = publish\npublications = 1\n"


def keys(answer):
    return [found["key"] for found in answer["keys"]]


def effect(answer, key):
    return next((found for found in answer["keys"] if found["key"] == key), {})


def members(found, *names):
    return tuple(found.get(name) for name in names)


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


# ---- defaults that decide ----

# Linux, which restarts slow start after an idle time, needs 1,144 ms here.
idle = write("idle.ini", NETWORK + "upload = 50 Mbit/s\ndownload = 50 Mbit/s\n[overlay]\nkind = kary-tree\narity = 2\n"
             "nodes = 15\n[protocol]\nkind = flood\nover = connection\n[workload blocks]\nkind = publish\n"
             "publications = 8\ninterval = 4 s\nsize = 200 kB\n")
answer = ask("sensitivity", idle, "-o", "idle")
found = effect(answer, "protocol.over-idle")
check("protocol.over-idle" in keys(answer)[:3], "over-idle is among the first three", answer)
equal(members(found, "written", "to", "order"), (False, "restart", "kept"), "with its other value")
check(abs(found["after"] / 1144 - 1) < 0.1, "and the latency of Linux", found)
check("network.latency" in answer["proportional"] and "network.latency" not in keys(answer),
      "a written latency acts in proportion, and is only counted", answer)
equal({"protocol.over-start", "protocol.over-congestion", "network.seed"} & set(answer["tried"]),
      {"protocol.over-start"}, "a seed is not tried, nor a key that does not apply")
says(0, "protocol.over-idle keep → restart", "the table", "sensitivity", idle, "-o", "idle")
says(0, f"note: {len(answer['tried'])} keys need about", "the cost", "sensitivity", idle, "-o", "idle")
check("over-idle: keep → restart" in read("idle/sensitivity.svg"), "the figure")
text("plot", "idle")
check("over-idle: keep → restart" in read("idle/plots/sensitivity.svg"), "`plot` draws it again")

pieces = write("pieces.ini", NETWORK + "[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = mesh-pull\n"
               "availability = 120\n" + NEWS + "size = 1 MB\n[sweep]\nworkload.news.packets = 120, 121\n")
found = ask("sensitivity", pieces)
equal(members(found["keys"][0], "key", "before", "after"), ("protocol.availability", 0, 1), "a file of 121 pieces")
equal(found["point"], {"workload.news.packets": 121}, "at the sweep point of the answer")
found = ask("sensitivity", pieces, "--point", 0, "--metric", "delivery_ratio")
equal(members(effect(found, "protocol.availability"), "to", "before", "after"), ("60", 1, 0), "--point")

# ---- stored runs ----

RUNS = "SELECT * FROM changed_run ORDER BY id"
stored = query("idle")(RUNS)
equal(len(stored), answer["runs"], "the runs are stored")
with sqlite3.connect("idle/results.db") as db:
    db.execute("DELETE FROM changed_metric WHERE run > 20")
    db.execute("DELETE FROM changed_run WHERE id > 20")
db.close()
equal(ask("sensitivity", idle, "-o", "idle"), answer, "a resumed search gives the same answer")
equal((query("idle")(RUNS)[:20], len(query("idle")(RUNS))), (stored[:20], len(stored)), "and adds the missing runs")
equal(ask("sensitivity", idle, "-o", "one", "-j", 1), answer, "one worker gives the same answer")
ask("sensitivity", idle, "-o", "one", "--set", "overlay.nodes=7")
ask("sensitivity", idle, "-o", "seven", "--set", "overlay.nodes=7")
VALUES = "SELECT name, value FROM changed_metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2"
check(query("one")(VALUES) == query("seven")(VALUES) != query("one/earlier/1")(VALUES) == query("idle")(VALUES),
      "the runs of another scenario are not used, and move to earlier/")

with sqlite3.connect("idle/results.db") as db:
    db.execute("UPDATE metric SET value = 60 WHERE name = 'wall_s'")
db.close()
said = banyan("sensitivity", idle, "-o", "idle", "-j", 1).stderr
hours = re.search(r"higher cost: .* to (\d+) runs, which take .* to (\d+) h", said)
check(hours and abs(int(hours[2]) / (int(hours[1]) / 60) - 1) < 0.5, "runs of a minute correct the cost", said)

# ---- the order of the variants ----

# The last node is 2 hops from the root of the tree and 4 from a leaf; in the ring of 7 nodes, it is always 3.
shapes = write("shapes.ini", "[scenario]\nanswer = latency_max_ms\n" + NETWORK + "[overlay]\nnodes = 7\n[protocol]\n"
               "kind = flood\n" + NEWS + "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 2\n"
               "[variant ring]\noverlay.kind = ring\n")
answer = ask("sensitivity", shapes)
equal(members(answer["keys"][0], "key", "variant", "before", "after", "order"),
      ("workload.news.source", "tree", 100, 200, "reversed"), "an unwritten key that reverses the order comes first")
says(0, '"tree" is now slower than "ring"', "and is told", "sensitivity", shapes)
answer = ask("sensitivity", write("eight.ini", read(shapes) + "overlay.nodes = 8\n"))
equal(members(effect(answer, "workload.news.source"), "after", "order"), (200, "erased"), "a ring of 8 has 4 hops too")

# With 6 nodes the ring needs 3 hops, as the tree does with 12.  But a tree of 6 has no node 11, and cannot be compared.
answer = ask("sensitivity", write("twelve.ini", read(shapes).replace("nodes = 7", "nodes = 12").replace(
    "arity = 2\n", "arity = 2\nfailure.c.kind = crash\nfailure.c.nodes = 11\n")))
equal(members(effect(answer, "overlay.nodes"), "change", "order", "pairs"), ("doubled", "kept", []),
      "a change that a variant refuses changes no order")
check(("overlay.nodes", "halved") in [members(left, "key", "change") for left in answer["not_tried"]],
      "and is listed as not tried", answer)

# The lead of `noisy` passes Student's test (t > 2.09), but not the one for all 15 pairs of variants (t > 3.88).
noisy = write("noisy.ini", "[scenario]\nanswer = latency_max_ms\n" + NETWORK + "[overlay]\nkind = chain\nnodes = 2\n"
              "[protocol]\nkind = flood\n" + NEWS + "[variant noisy]\nnetwork.latency = uniform(10 ms, 100 ms)\n"
              "protocol.kind = gossip\n" +
              "".join(f"[variant at{ms}]\nnetwork.latency = {ms} ms\n" for ms in (70, 2000, 3000, 4000, 5000)))
answer = ask("sensitivity", noisy, "-o", "noisy")
leads = [math.log(70 / ms) for ms, in query("noisy")(
    "SELECT value FROM changed_run JOIN changed_metric ON run = id WHERE variant = 'noisy' AND key = '' "
    "AND replication >= 1000 AND name = 'latency_max_ms'")]
student = statistics.mean(leads) / statistics.stdev(leads) * math.sqrt(len(leads))
check(len(leads) == 20 and 2.09 < student < 3.88, "a noisy variant is ahead, but not clearly", student)
check({"lower": "noisy", "higher": "at70", "order": "reversed"} in effect(answer, "protocol.mode").get("pairs", []),
      "waiting for a round of pulls reverses this order, too", answer)

# ---- latency next to the delivery ratio ----

both = HERE + "/cases/latency-order-from-default.ini", "--set", "overlay.nodes=200", "-o", "both"
answer = ask("sensitivity", *both)
equal((answer["metric"], answer["latency"]["metric"], effect(answer["latency"], "protocol.spanning").get("order")),
      ("delivery_ratio", "latency_p99_ms", "reversed"), "a shortest-path tree reverses the order by latency")
equal(len(query("both")(RUNS)), answer["runs"], "the two answers share their runs")
alone = ask("sensitivity", *both, "--metric", "delivery_ratio")
equal((alone["keys"], alone["latency"]), (answer["keys"], None), "the first answer is that of --metric")
says(0, 'now faster than "mesh"', "the screen has both", "sensitivity", *both)

# ---- runs that a change leaves alone ----

# Restarting slow start delays the large publications.  The small ones fit into the first window.
uneven = write("uneven.ini", "[scenario]\nanswer = latency_p50_ms\n" + read(idle) +
               "[variant large]\n[variant small]\nworkload.blocks.size = 1 kB\n")
SEEDS = "SELECT variant, count(*) FROM changed_run WHERE key = 'protocol.over-idle' GROUP BY 1"
answer = ask("sensitivity", uneven, "-o", "reused")
os.environ["BANYAN_PLAIN"] = "1"
plain_answer = ask("sensitivity", uneven, "-o", "plain")
del os.environ["BANYAN_PLAIN"]
equal((query("reused")(SEEDS), query("plain")(SEEDS)), ([("large", 6), ("small", 3)], [("large", 6), ("small", 6)]),
      "a variant that three seeds show to be unchanged is not run again")
equal({**answer, "runs": 0}, {**plain_answer, "runs": 0}, "and the findings are the same")
equal(query("results/shapes-sensitivity")("SELECT count(*) FROM changed_run WHERE key = 'workload.news.source' AND "
                                          "variant = 'ring'"), [(6,)], "unless an order is claimed to change")

# Only a source that has not joined its group keeps a fanout.  Only a subscription that is a message causes a graft.
topic = write("topic.ini", NETWORK + "[overlay]\nkind = complete\nnodes = 8\n[protocol]\nkind = gossipsub\n" + NEWS)
OF_JOINING = {"protocol.fanout-ttl", "protocol.graft-at-once"}
equal(OF_JOINING & set(ask("sensitivity", topic)["tried"]), set(), "keys that cannot act are not screened")
answer = ask("sensitivity", topic, "--fresh", "--set", "protocol.subscribe=1 s")
equal(OF_JOINING & set(answer["tried"]), OF_JOINING, "but they are if nodes subscribe late")

# ---- links and sites ----

# Node 1 gets a stream of 2 Mbit/s over 3.  Half of that bandwidth misses the deadline.
for key, limit in (("network.site-upload", "sites = 2\nsite-upload"),
                   ("network.site-download", "sites = 2\nsite-download"),
                   ("link.0-1.bandwidth", "[link 0-1]\nbandwidth")):
    narrow = write("narrow.ini", f"[scenario]\ndeadline = 200 ms\n{NETWORK}{limit} = 3 Mbit/s\n[overlay]\n"
                   "kind = chain\nnodes = 2\n[protocol]\nkind = flood\n[workload video]\nkind = publish\n"
                   "rate = 2 Mbit/s\nsize = 10 kB\npublications = 100\n")
    found = effect(ask("sensitivity", narrow, "--fresh", "--metric", "delivery_ratio"), key)
    # Publication k arrives after 50 ms + 53.3 ms + k × 13.3 ms.
    equal((found.get("change"), round(found.get("after", 0), 6)), ("halved", 0.08), key)

# ---- latencies from a file ----

write("two.matrix", "0 40\n40 0\n")
filed = write("filed.ini", "[scenario]\ndeadline = 60 ms\n[network]\nlatency = matrix(two.matrix, ms, one-way)\n"
              "placement = in-order\n[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = flood\n" + NEWS)
found = effect(ask("sensitivity", filed, "--metric", "delivery_ratio"), "network.latency")
equal(members(found, "to", "before", "after"), ("doubled", 1, 0), "doubled, 40 ms of a matrix miss a deadline of 60 ms")

# ---- nothing found, and bad input ----

plain = write("plain.ini", "[scenario]\nanswer = delivery_ratio, messages\n" + NETWORK +
              "[overlay]\nkind = complete\nnodes = 12\n[protocol]\nkind = flood\n" + NEWS)
says(0, "No parameter was found", "nothing decides", "sensitivity", plain)
says(0, "--metric messages", "the next metric of the answer is suggested", "sensitivity", plain)
says(0, "note: the failure 'few' hit nothing", "a failure that hits nothing", "sensitivity",
     write("few.ini", read(plain) + "[failure few]\nkind = crash\nfraction = 1 %\n"))
says(2, "did you mean 'messages'", "an unknown metric", "sensitivity", plain, "--metric", "mesages")
says(2, "analyzes one metric", "a list of metrics", "sensitivity", plain, "--metric", "messages,bytes")
says(2, "depends on the machine", "a metric of the machine", "sensitivity", plain, "--metric", "wall_s")
says(2, "--point", "a point that does not exist", "sensitivity", plain, "--point", 1)
says(2, "on sockets", "a run on sockets", "sensitivity", plain, "--set", "scenario.run-on=sockets")

# ---- a failure in mid-stream ----

event = write("event.ini", NETWORK + "[overlay]\nnodes = 12\n[workload news]\nkind = publish\n"
              "[failure f]\nkind = crash\nnodes = 1\nat = 10 s\n"
              "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\n"
              "[variant ring]\noverlay.kind = ring\nprotocol.kind = flood\n")
answer = ask("sensitivity", event, "-o", "event")
equal((answer["metric"], [one["value"] for one in answer["variants"]]), ("delivery_ratio_worst", [0.7, 1]),
      "the worst window leads, as in `run`")
changes = set(query("event")("SELECT key, changed_to FROM changed_run"))
equal({("failure.f.at", "5 s"), ("failure.f.at", "20 s"), ("workload.news.interval", "500 ms")} & changes,
      {("failure.f.at", "5 s")}, "no change moves the failure out of the stream")

# Half the upload makes the queue of the source overflow.
queue = write("queue.ini", NETWORK + "upload = 40 kbit/s\nqueue = 8 kB\n[overlay]\nkind = star\nnodes = 5\n[protocol]\n"
              "kind = tree\n[workload news]\nkind = publish\n")
answer = ask("sensitivity", queue, "-o", "queue")
equal((answer["metric"], effect(answer, "network.upload").get("metric")), ("latency_p50_ms", "delivery_ratio"),
      "a key that moves the latency more still stands under the delivery ratio")

# ---- a plug-in, and keys that are only chance ----

flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], encoding="utf-8").split()
subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                "salted.so", f"{HERE}/salted.c"], check=True)
salted = write("salted.ini", "[scenario]\nanswer = delivery_ratio\n" + NETWORK + "[overlay]\nkind = random-regular\n"
               "nodes = 40\ndegree = 6\n[protocol]\nkind = salted\n" + NEWS.replace("1", "4"))
seeds = 100 if SLOW else 20
answers = [ask("sensitivity", salted, "--plugin", "./salted.so", "--seed", seed, "--fresh") for seed in range(seeds)]
equal(sum("salt" in key for key in answers[0]["tried"]), 10, "the keys of a plug-in are tried")
check("protocol.percent" not in answers[0]["tried"], "as its facts say")
moved = query("results/salted-sensitivity")(
    "SELECT max(value) - min(value) FROM changed_run JOIN changed_metric ON run = id "
    "WHERE key LIKE '%salt%' AND replication = 0 AND name = 'delivery_ratio'")[0][0]
check(moved > 0.1, "in one run, the salts move the result by more than 10 points", moved)
false = sum(any("salt" in key for key in keys(a)) for a in answers)
check(false <= math.ceil(seeds / 10), f"but one of them is reported for only {false} of {seeds} seeds")
true = sum(effect(a, "protocol.deaf").get("after") == 0 for a in answers)
check(true >= 0.9 * seeds, f"and the key that stops all messages for {true}", json.dumps(answers[0]))
end()
