#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The derived defaults, computed by hand, and the commands that show and use them."""
import os
import re
import subprocess

from lab import HERE, ask, banyan, check, end, equal, text, write
from scenarios import CHURN, CRASH, DYNAMIC, FILE, NICE, PLAIN, PULL, UNSETTLED, SCRIBE, STREAM, TREE
from scenarios import Result, listed, scenario
from screen_reader import unwrapped


def first_drain():
    """The drain with which `auto` begins."""
    output = text("check", "s.ini")
    last = max(float(time) for time in re.findall(r"\d publications?, .*?(\S+) s$", output, re.M))
    return f"{float(re.search(r'first guess: at ([0-9.]+) s', unwrapped(output))[1]) - last:g} s"


def supplies(what, wanted, *parts):
    """`wanted` has keys without their section; the value - means that no rule supplies one."""
    got = {line.split(" = ")[0].split(".")[-1]: line.split(" = ")[1] for line in listed(scenario(*parts))}
    if got.get("drain") == "auto":
        got["drain"] = first_drain()
    wanted = dict(one.split(" = ") for one in wanted.split("; "))
    equal({key: got.get(key, "-") for key in wanted}, wanted, what)


DATAGRAMS, NEAR = "protocol.over = datagram", "network.latency = 50 ms"

# FILE takes 8 s to upload.
equal(listed(scenario(PLAIN)), ["scenario.drain = auto", "scenario.cost-window = stream", "scenario.settle = 60 s"],
      "keys without an effect or a change are not listed")
supplies("tree", "drain = 800 s; heartbeat = -; retry = 32 s; max-degree = 3", TREE, FILE)
supplies("pull", "timeout = 64.001 s; timeout-trips = 2; period = 5 s; availability = -", PULL, FILE, DATAGRAMS)
supplies("pull over connections, with 12 round trips of slow start", "timeout = 64.001 s; timeout-trips = 14",
         PULL, FILE, NEAR)
supplies("periodic pull keeps its period", "period = -", PULL, "protocol.announce = periodic")
supplies("Scribe", "timeout = 3.5 s; max-degree = upload", SCRIBE, STREAM)
supplies("Scribe without a stream", "timeout = 3.5 s; max-degree = -", SCRIBE, FILE)
supplies("Scribe with too little upload", "max-degree = -", SCRIBE, STREAM, "network.upload = 550 kbit/s")
supplies("Scribe with the slower heartbeat of a node set", "timeout = 17.5 s", SCRIBE,
         "nodes.slow.members = 3; nodes.slow.protocol.heartbeat = 5 s")
supplies("NICE", "timeout = 3.5 s; settle = 300 s", NICE, FILE)
supplies("Cyclon", "settle = 120 s", DYNAMIC, "overlay.kind = cyclon; overlay.period = 4 s")
supplies("Plumtree", "timeout1 = 128.001 s; timeout2 = 64.001 s; timeout1-trips = 1; keep = 1281.01 s", DYNAMIC, FILE,
         DATAGRAMS, NEAR, "protocol.kind = plumtree")
supplies("a written heartbeat", "timeout = 140 s; settle = 1200 s", NICE, "overlay.heartbeat = 40 s")
supplies("a duration needs no drain", "drain = -", TREE, FILE, "scenario.duration = 1 h")
supplies("packets and parity", "drain = 1600 s; retry = 8 s", TREE, FILE,
         "workload.w.packets = 8; workload.w.needed = 4")
supplies("random sizes", "drain = 800 s; retry = 24 s", TREE, FILE, "workload.w.size = uniform(50 MB, 100 MB)")

CHAT = "workload.c.kind = publish; workload.c.interval = 100 ms; workload.c.publications = 1000"
supplies("several workloads", "drain = 800 s; timeout = 3.201 s; availability = 320", PULL, FILE, CHAT, DATAGRAMS,
         "workload.w.packets = 20")
supplies("tree-mesh", "window = 310; max-degree = 3", TREE, CHAT, "protocol.kind = tree-mesh")
supplies("bursts", "availability = 160", PULL, CHAT, "workload.c.burst = 50; workload.c.burst-every = 10 s")
supplies("the range limits a value", "buffer = 65536", TREE, CHAT, "protocol.recover = yes; workload.c.packets = 300")

SLOW = "nodes.a.network.upload = 10 Mbit/s; nodes.a.members = "
write("classes.txt", "30 %, 1 Mbit/s, 1 Gbit/s\n30 %, 20 Mbit/s, 1 Gbit/s\n40 %, 1 Gbit/s, 1 Gbit/s\n")
write("nodes.csv", "node,up\n" + "".join(f"{v},{40 if v % 3 else 2} Mbit/s\n" for v in range(60)))
for drain, upload in ((800, SLOW + "0..28"), (8000, SLOW + "0..30"), (800, SLOW + "40 %"), (8000, SLOW + "60 %"),
                      (8000, SLOW + "0..15; nodes.b.network.upload = 1 Mbit/s; nodes.b.members = 16..31"),
                      (8000, SLOW + "place(0, 1); network.sites = 3"), (800, SLOW + "place(0); network.sites = 3"),
                      (1600, "network.upload = lognormal(50 Mbit/s, 2)"),
                      (2000, "overlay.node-table = nodes.csv; network.upload = column(up)"),
                      (4000, "network.upload = -; network.classes = classes.txt")):
    supplies(f"median of {upload}", f"drain = {drain} s", PLAIN, FILE, upload)

for degree, overlay in (("3", "multi-tree; overlay.trees = 2"), ("upload", "upload-tree; overlay.arity = -"),
                        ("initial", "random-tree; overlay.arity = -")):
    supplies(overlay, f"max-degree = {degree}", TREE, STREAM, f"overlay.kind = {overlay}")

for spare, source in (("source", "0..5"), ("-", "0..6"), ("-", "random"), ("source", "random(6)"),
                      ("source", f"0..5; {CHAT}; workload.c.source = 3"), ("-", f"0..5; {CHAT}; workload.c.source = 9"),
                      ("source", "nodes(a); nodes.a.members = 5 %"), ("-", "members(g); group.g.members = 20"),
                      ("-", "0; failure.f.fraction = -; failure.f.count = 60")):
    supplies(f"sources {source}", f"spare = {spare}", PLAIN, CRASH, f"workload.w.source = {source}")
supplies("churn of named nodes", "spare = -", PLAIN, CHURN, "failure.f.nodes = all")
tenth = Result(scenario(PLAIN, CRASH, "workload.w.source = 0..5"))
check(tenth.runs and "spare" not in tenth.notices, "a supplied value gets no warning", tenth.notices)

output = text("check", scenario(DYNAMIC, tail="[variant a]\n[variant b]\nscenario.run-on = sockets\n"))
check("settle stays 0 s" in output and "settle = 60" not in output, "no variant settles beside sockets", output)
with open(f"{HERE}/../facts/pulse.c", encoding="utf-8") as file:
    write("pulse.c", file.read().replace("tempo", "heartbeat").replace("room", "defaults"))
glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.check_call([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../../sim", *glib, "pulse.c",
                       "-o", "pulse.so"])
path = scenario(DYNAMIC, FILE, tail="[variant a]\n[variant b]\nprotocol.kind = pulse\nprotocol.defaults = 7\n")
equal(listed(path, "--plugin", "./pulse.so"),
      ["scenario.drain = auto", "scenario.cost-window = stream", "scenario.settle = 60 s", "protocol.over = connection",
       "network.connection-timeout = 3.5 s"],
      "a plug-in gets the common values, and keeps its keys heartbeat and defaults")
check("first guess" in text("check", path, "--plugin", "./pulse.so", "--set", "scenario.drain=auto"),
      "a written auto also applies to a plug-in")
check("default  yes\n" in text("explain", "new-root"), "explain gives a constant default")
check("default  64, or the packets of 30 s" in text("explain", "buffer"), "and a derived one")

# The key `defaults`
for value in 1, 2, 4:
    done = banyan("check", scenario(PLAIN, f"scenario.defaults = {value}"))
    check(done.returncode == 2 and "s.ini:3: [scenario] defaults" in done.stderr and "UPGRADING.md" in done.stderr,
          f"defaults = {value} is an error", done.stderr)
with_line, without = (Result(scenario(TREE, CRASH, line), "--strict") for line in ("scenario.defaults = 3", ""))
check(re.search("^note: .*defaults: has no effect", with_line.notices, re.M), "defaults = 3 gets a note",
      with_line.notices)
check(with_line.runs and with_line.runs == without.runs, "and changes no run")

# A sweep, and the report
path = scenario(PLAIN, FILE, "scenario.replications = 1; overlay.nodes = 7",
                tail="[variant a]\n[variant b]\nprotocol.repair = root\n[sweep]\nworkload.w.size = 1 kB, 100 MB\n")
lines = ["scenario.drain = auto", "scenario.cost-window = stream", "protocol.over = connection",
         "scenario.settle = 60 s  (variant a)", "scenario.settle = 7 s  (variant b)",
         "protocol.max-degree = 3  (variant b)", "protocol.retry = 32 s  (variant b at size = 100 MB)"]
equal(listed(path), [line.replace("  ", " ") for line in lines], "check names variants and sweep points")
equal(Result(path).mean("false_suspicions", "b"), 0, "each point has its own configuration")
text("report", "out")
with open("out/report.html", encoding="utf-8") as file:
    report = file.read()
equal([line for line in lines if line.split("  (")[0] not in report], [], "the report lists the values")

# Analysis commands
SMALL = "overlay.nodes = 13; scenario.replications = 3"
answer = ask("sensitivity", scenario(TREE, CHURN, SMALL, UNSETTLED, "overlay.nodes = 22",
                                     "failure.f.spare = source; workload.w.start = 60 s",
                                     tail="[variant a]\n[variant b]\nprotocol.max-degree = 3\n"),
             "-o", "first", "--metric", "out_degree_max")
check("scenario.settle" in answer["tried"], "sensitivity tries settle", answer["tried"])
answer = ask("sensitivity", scenario(SCRIBE, CRASH, SMALL, "failure.f.at = 1 s"), "-o", "second",
             "--metric", "control_messages")
equal({key["from"] for key in answer["keys"] if key["key"] == "protocol.heartbeat"}, {"1 s"},
      "sensitivity starts from the supplied value")

# The orphans of node 4 first ask node 1, and wait for `retry`.
parts = (TREE, FILE, SMALL, "overlay.nodes = 16; protocol.recover = yes; scenario.deadline = 20 s",
         "failure.f.kind = crash; failure.f.nodes = 1, 4",
         "workload.w.start = 5 s; workload.w.publications = 10; workload.w.interval = 30 s")
answers = []
for more in (), (UNSETTLED, *listed(scenario(*parts)), "scenario.drain = 800 s"):
    Result(scenario(*parts, *more))
    answers.append(re.findall(r'"without_ms":([0-9.]+)', text("why", "out", "--format", "json")))
(derived, *others), (written, *same) = answers
check(float(derived) < float(written) and others == same,
      "a trial of why without the upload limit shortens the supplied timers, but not written ones", answers)
end()
