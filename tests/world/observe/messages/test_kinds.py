#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names, counts and recorded rows of messages, for every built-in protocol, dynamic overlay and detector."""
import pathlib
import re
import subprocess
from collections import Counter

from lab import HERE, SLOW, banyan, check, end, equal, query, run, says, text, write

SOURCE = pathlib.Path(HERE, "../../../../sim")
MESH = "random-regular; overlay.degree = 8"
TREE = "kary-tree; overlay.arity = 3"
QUEUES = "; network.upload = 2 Mbit/s; network.download = 5 Mbit/s; network.processing = 100 us"
CASES = [
    ("bucket-broadcast", "kademlia"), ("flood", "cyclon"), ("flood", MESH + "; network.upload = 2 Mbit/s"),
    ("flood", MESH + "; overlay.detector = swim"), ("flood", "hyparview; overlay.detector = heartbeat"),
    ("flood", MESH + "; overlay.detector = heartbeat"), ("gossip", "scamp"),
    ("gossip; protocol.mode = pull", MESH), ("gossip; protocol.mode = anti-entropy", MESH), ("gossipsub", MESH),
    ("gossipsub; protocol.over = connection; protocol.idontwant = yes", MESH + QUEUES),
    ("lookup", "chord"), ("memberlist", "complete"), ("mesh-pull", MESH + QUEUES), ("mesh-pull", "hyparview"),
    ("managed-flood; protocol.push = sqrt; protocol.batch = 1500 ms; protocol.send-window = 2", MESH),
    ("nice", "nice"), ("plumtree", "hyparview"), ("plumtree; protocol.repeat = 1 s", MESH),
    ("raptorcast", "complete"), ("reverse-path", "narada"), ("rotor", "complete"), ("rumour", MESH),
    ("scribe; protocol.max-degree = 3", "pastry"), ("splitstream", "pastry"), ("tree", TREE),
    ("tree; protocol.repair = grandparent; protocol.recover = yes; protocol.join = latency", TREE),
    ("tree-mesh; protocol.repair = grandparent", TREE), ("turbine", "complete"), ("unicast", "complete"),
]


def suitable_overlay(protocol):
    empty = write("empty.ini", "[network]\nlatency = 10 ms\n[overlay]\nnodes = 24\n[workload w]\nkind = publish\n")
    for overlay in (MESH, "complete", TREE, *sorted(DYNAMIC)):
        settings = f"protocol.kind = {protocol}; overlay.kind = {overlay}".split("; ")
        if banyan("check", empty, *[f"--set={setting}" for setting in settings]).returncode == 0:
            return overlay
    raise AssertionError(f"{protocol} runs on none of the usual overlays; give it a case")


# Kinds without a case run with their defaults.
DYNAMIC = {path.stem.replace("_", "-") for path in SOURCE.glob("overlay/**/*.c")
           if ".live = &" in path.read_text(encoding="utf-8")}
PROTOCOLS = set(re.findall(r"^  ([a-z-]+)", text("list", "protocols"), re.M))
CASES += [(name, suitable_overlay(name)) for name in sorted(PROTOCOLS - {p.split(";")[0] for p, _ in CASES})]
CASES += [("flood", overlay) for overlay in sorted(DYNAMIC - {o.split(";")[0] for _, o in CASES})]
CONNECTED = next(f"v{i}" for i, (protocol, _) in enumerate(CASES) if "over = connection" in protocol)

ALL = write("all.ini", f"""
[scenario]
replications = 1
duration = 14 s
[network]
latency = uniform(10 ms, 50 ms)
loss = 2 %
header = 28 B
[overlay]
nodes = {150 if SLOW else 24}
[protocol]
over = datagram
[workload news]
kind = publish
start = 2 s
publications = 10
[failure crashes]
kind = crash
nodes = 1, 7
at = 4.5 s
recover-after = 5.5 s
[failure silent]
kind = mute
nodes = 5
at = 6 s
[failure stalled]
kind = pause
nodes = 3
at = 7 s
until = 8 s
[failure noise]
kind = spammer
nodes = 9
rate = 2 /s
""" + "".join(f"[variant v{i}]\nprotocol.kind = {protocol}; overlay.kind = {overlay}\n".replace("; ", "\n")
              for i, (protocol, overlay) in enumerate(CASES)))


def results(name, *settings, threads=1):
    text("run", ALL, "-o", name, "--format", "none", "--threads", threads, *[f"--set={s}" for s in settings])
    return query(name)


def metrics(rows):
    return set(rows("SELECT run, name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"))


def metric(rows, name):
    return dict(rows("SELECT run, value FROM metric WHERE name = ?", name))


def adds_up(rows, how):
    for name in "messages", "bytes":
        equal(dict(rows(f"SELECT run, sum({name}) FROM traffic GROUP BY run")), metric(rows, name),
              f"the kinds add up to {name}{how}")


plain, recorded = results("plain"), results("recorded", "record.messages=yes", "record.sequence=yes")
equal(plain("SELECT (SELECT count(*) FROM traffic), (SELECT count(*) FROM packet)"), [(0, 0)], "recording is optional")
equal(metrics(recorded) ^ metrics(plain), set(), "recording changes no metric")
adds_up(recorded, "")
equal(recorded("SELECT * FROM traffic WHERE kind LIKE 'kind-%'"), [], "no kind is unnamed")
equal({layer for layer, in recorded("SELECT layer FROM traffic")}, {"protocol", "overlay", "detector", "spam"},
      "each layer is counted")
for fate, name in ("arrived", "arrived"), ("under-way", "in_flight"):
    complete = dict(recorded("SELECT run, sum(fate = ?) FROM packet WHERE run NOT IN "
                             "(SELECT run FROM remark WHERE topic LIKE '%sequence limit') GROUP BY run", fate))
    wanted = metric(recorded, name)

    # A message that waits in a connection, to be sent or resent, has its row but is not in flight.
    waiting = {number for number, in recorded("SELECT id FROM run WHERE variant = ?", CONNECTED) if name == "in_flight"}
    agree = all(rows >= wanted[number] if number in waiting else rows == wanted[number]
                for number, rows in complete.items())
    check(len(complete) > len(CASES) / 2 and agree, f"the rows '{fate}' equal {name}", f"{complete}\n{wanted}")

WARM = "scenario.warmup=5020 ms"
threaded = results("threaded", WARM, "record.messages=yes", threads=2)
adds_up(threaded, ", with a warm-up and two threads")
equal(metrics(threaded) ^ metrics(results("warm", WARM)), set(), "and counting changes no metric")

# Two orphans send 20 B each.  The trace has arrivals, and no message is in flight at the end.
REPAIR = f"{HERE}/repair.ini"
rows = run(REPAIR, "--set=record.messages=yes", "--only", "default:0:0", "--trace", "trace.tsv")
equal(rows("SELECT layer, messages, bytes FROM traffic WHERE kind = 'attach'"), [("protocol", 2, 40)], "attach by hand")
lines = [line.split("\t") for line in pathlib.Path("trace.tsv").read_text(encoding="utf-8").splitlines()]
equal(dict(Counter(f[9] for f in lines if f[1] == "message")), dict(rows("SELECT kind, messages FROM traffic")),
      "the trace has the same names and counts")
equal(rows("SELECT DISTINCT round(ended_s - sent_s, 9) FROM packet"), [(0.01,)], "each row ends after the latency")

# Only some runs have a crash, and so an attach.
SOMETIMES = write("sometimes.ini", pathlib.Path(REPAIR).read_text(encoding="utf-8").replace(
    "nodes = 1\n", "count = 1\nspare = source\n"))
output = text("run", SOMETIMES, "-o", "sometimes", "--replications", 10, "--set=record.messages=yes")
(inner,), = query("sometimes")("SELECT count(*) FROM event WHERE node IN (1, 2)")
shown = re.search(r"^attach +protocol +([\d.]+) ", output, re.M)
check(0 < inner < 10 and shown and float(shown[1]) == 2 * inner / 10, "an absent kind counts as 0 in the mean", output)

FLOOD = write("flood.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
              "nodes = 3\n[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n"
              "[record]\nmessages = yes\n")
output = " ".join(text("run", FLOOD, "--all", "--set=protocol.over=connection").split())
check("total 2 100.0 2,000 100.0 plus segment overhead 160 8.0" in output, "two segments have 80 B each", output)
says(2, "does not support counts by message kind", "sockets refuse the counts", "check", FLOOD,
     "--set=scenario.run-on=sockets")
for name, kind in ("plumtree", "GRAFT"), ("hyparview", "SHUFFLE"), ("swim", "ping-req"):
    check(bool(re.search(f"messages.*: .*{kind}", text("explain", name))), f"explain {name} lists {kind}")


def plugin(declaration):
    write("own.c", """#include "core/message_kinds.h"
#include "protocol/protocol.h"
static void publish(Node *self, const Message *publication)
{
    node_send(self, 1, publication);
    for (uint8_t kind = 0; kind < 3; kind++)
        node_send(self, 1, &(Message){ .kind = kind, .publication = PUBLICATION_NONE });
}
static void receive(Node *self, NodeId from, const Message *message) {}
static const Protocol own = { .variant = { .name = "own", .summary = "a test" },
                              .publish = publish, .receive = receive };
BANYAN_PLUGIN
const Protocol *const banyan_protocols[] = { &own, NULL };
""" + f"MESSAGE_KINDS(own, {declaration})\n")
    flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    subprocess.run(["cc", "-shared", "-fPIC", f"-I{SOURCE}", *flags, "-o", "own.so", "own.c"], check=True)
    return FLOOD, "--plugin", "./own.so", "--set=protocol.kind=own"


equal(sorted(run(*plugin('{ 1, "hello" }'))("SELECT kind, messages FROM traffic")),
      [("hello", 1), ("kind-0", 1), ("kind-2", 1), ("publication", 1)], "a plug-in may name only some kinds")
says(2, "the kind 1 twice", "a repeated number is refused", "check", *plugin('{ 1, "a" }, { 1, "b" }'))
says(2, "the name 'a' twice", "a repeated name is refused", "check", *plugin('{ 1, "a" }, { 2, "a" }'))
end()
