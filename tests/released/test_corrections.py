# SPDX-License-Identifier: GPL-3.0-or-later
"""Results of 0.8.0 get a note for each row of "Changed results" that concerns them, and no other."""
import sqlite3
from pathlib import Path

from lab import banyan, check, end, equal, run, text, write

HEAD = "[scenario]\ndefaults = 2\nreplications = 1\n[network]\nlatency = 10 ms\n"
WORKLOAD = "[workload w]\nkind = publish\n"
RING = "[overlay]\nkind = ring\nnodes = 6\n"
FLOOD = "[protocol]\nkind = flood\n" + WORKLOAD
CRASH = "[failure f]\nkind = crash\nnodes = 1, 4\nat = 1 s\n"
GRAPH = f"[overlay]\nkind = file\npath = {write('g.dot', 'digraph { 0 -> 1; 1 -> 2 }')}\n"
GROUP = "group = g\n[group g]\nmembers = 0..3\n"
HOSTS = HEAD.replace("[network]", "duration = 5 s\n[network]") + RING + "[process a]\nnode = 1\n[process b]\nnode = 2\n"
CALLS = HOSTS + "[rpc r]\nserver = b\n[rpc-client c]\nprocesses = a\nrpc = r\n"
TOPICS = ("drain = auto", "overloaded stream", "suspect-busy", "rates of workloads", "overlay = members",
          "directed = yes", "opposite links", "Ansible", "AMQP", "restarted caller", "should join",
          "round a share", "order of the sections", "batches", "at node 0", "started a process late")


def alter(sql: str) -> None:
    db = sqlite3.connect("out/results.db")
    db.executescript(sql)
    db.close()


def named(output: str) -> list[str]:
    notes = [line for line in output.splitlines() if line.startswith("note: Version 0.8.0")]
    assert notes, output
    return [topic for topic in TOPICS if any(topic in note for note in notes)]


def case(what: str, scenario: str, wanted: list[str], *options: str) -> None:
    run(write("s.ini", scenario), "-j", 1, *options)
    alter("UPDATE meta SET value = '0.8.0' WHERE key = 'version'")
    equal(named(banyan("run", "s.ini", "-o", "out", "-j", 1, *options).stderr), wanted, what)


case("a flood without misses", HEAD + RING + FLOOD, [])
case("a supplied drain", HEAD + RING + FLOOD + CRASH, ["drain = auto"])
case("a written one", HEAD + RING + FLOOD + CRASH, [], "--set=scenario.drain=10 s")
case("an overload", HEAD + "upload = 10 kbit/s\n" + RING + FLOOD + "interval = 100 ms\npublications = 100\n",
     ["overloaded stream"], "--set=scenario.drain=1 s")
tree = "[overlay]\nkind = chain\nnodes = 6\n[protocol]\nkind = tree\nrepair = root\n"
case("heartbeats", HEAD + tree + WORKLOAD + CRASH, ["drain = auto", "suspect-busy"])
case("two workloads", HEAD + RING + FLOOD + "[workload v]\nkind = publish\n", ["rates of workloads"])
case("joins", HEAD + RING + "join = 1 s\n" + FLOOD + "start = 2 s\n", ["should join"])
SLOW = "[failure s]\nkind = slow\nfactor = 2\nfraction = 35 %\n"
case("an inexact share", HEAD + RING + FLOOD + SLOW, ["round a share"])
case("an exact one in two failures", HEAD + RING + FLOOD + (SLOW + SLOW.replace(" s]", " t]")).replace("35", "50"),
     ["order of the sections"])
case("batches", HEAD + RING + FLOOD.replace("flood", "managed-flood\nbatch = 1 s") + CRASH, ["drain = auto", "batches"])
ANY_SOURCE = HEAD + RING + FLOOD + "source = random-up\n"
case("a source that is up", ANY_SOURCE, [])
case("and a subtree", ANY_SOURCE + "[failure f]\nkind = region\nbelow = 3\n", ["at node 0"])
case("a group", HEAD + RING + FLOOD + GROUP, [])
case("its overlay in a sweep", HEAD + RING + FLOOD + GROUP + "[sweep]\ngroup.g.overlay = all, members\n",
     ["overlay = members"])
case("a directed graph", HEAD + GRAPH + FLOOD, ["directed = yes", "opposite links"], "--set=overlay.directed=true")
write("n.csv", "name,rack\na,1\nb,1\nc,2\n")
case("a node table", HEAD + "[overlay]\nkind = ring\nnode-table = n.csv\n" + FLOOD, ["Ansible"])
case("a broker", HOSTS + "[broker r]\n[amqp-queue r.q]\n[producer p]\nprocesses = a\nto = r.q\n", ["AMQP"])
case("calls", CALLS, [])
case("a delayed restart", CALLS, ["started a process late"], "--set=process.b.restart=after(1 s)")
case("calls and a crash", CALLS + CRASH, ["restarted caller"])

case("a variant", HEAD + RING + FLOOD + GROUP + "[variant a]\n[variant b]\ngroup.g.overlay = members\n",
     ["overlay = members"])
page = Path(text("report", "out").strip()).read_text(encoding="utf-8")
check("ignored overlay = members" in page, "the report has the note")

alter("UPDATE metric SET value = value + 1 WHERE name = 'messages'")
done = banyan("run", "s.ini", "-o", "out", "-j", 1, "--replications", 2)
check(done.returncode == 2 and "no run was added" in done.stderr and "ignored overlay = members" in done.stderr,
      "so has the refusal to add runs", done)
end()
