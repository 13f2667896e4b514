# SPDX-License-Identifier: GPL-3.0-or-later
"""Values as other programs write them, and input at the limits of size and memory."""
from __future__ import annotations

import os
import re
import resource
import subprocess

from lab import BANYAN, banyan, check, end, equal, run, says, write

BASE = write("base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
             "[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n")
UPLOAD = "--set=network.upload=column(upload, Mbit/s)"


def table(name: str, text: str) -> str:
    return f"--set=overlay.node-table={write(name, text)}"


def latency(*words: str) -> float:
    return float(run(BASE, *words)("SELECT value FROM metric WHERE name = 'latency_max_ms'")[0][0])


def selected(selector: str, option: str) -> str:
    done = banyan("check", BASE, option, f"--set=nodes.x.members={selector}")
    return (done.stdout + done.stderr).partition("nodes x: ")[2].partition("\n")[0]


# ---- bandwidths; 1 kB needs 1 ms at 8 Mbit/s ----
for word in ".inf", "+INF", "Infinity":
    equal(latency(table("n.yaml", f"- {{host: a, upload: 8}}\n- {{host: b, upload: {word}}}\n- {{host: c}}\n"), UPLOAD),
          21, f"{word} is unlimited")
equal(latency(table("n.gml", "graph [ node [ id 0 upload +INF ] node [ id 1 upload 8 ] edge [ source 0 target 1 ] ]"),
              UPLOAD), 10, "also in GML")
for title, cell in ("capacityMbps", 8), ("capacityKbps", 8000):
    equal(latency(table("t.csv", f"name,{title}\na,{cell}\nb,{cell}\n"), f"--set=network.upload=column({title})"), 11,
          f"the unit in {title}")
says(0, "upload = column(capacityKbps)", "topology offers that column", "topology", "t.csv")

# ---- DOT, as `nop` of Graphviz prints it ----
for text, milliseconds, what in [
    ("subgraph s { node [upload=8]; a } subgraph s { b } c", 22, "a reopened subgraph keeps its defaults"),
    ("subgraph s { a } node [upload=4]; subgraph s { b } c", 22, "and sees later ones around it"),
    ("subgraph o { subgraph s { node [upload=8]; a } } subgraph s { b } c", 21, "a namesake elsewhere does not"),
]:
    path = write("g.dot", f"graph {{ {text}; a -- b -- c }}")
    equal(latency("--set=overlay.kind=file", f"--set=overlay.path={path}", UPLOAD), milliseconds, what)

# ---- tables ----
ROWS = '[\n {\n  "host": "a"\n },\n {\n  "host": "b"\n }\n]\n'
for comment in "// exported\n", "/* exported\n today */":
    equal(selected("b", table("t.json", comment + ROWS)), "b", f"JSON below {comment[:2]}")
says(2, "JSON below other text", "JSON below #", "check", BASE, table("t.json", "# exported\n" + ROWS))
MODELS = "model,cards,node_name\n" + "".join(f"{'sl'[i % 2]},{1 + i % 4},{i}\n" for i in range(6))
says(0, "6 nodes, named by the column 'node_name'", "numbers that equal names are no links", "topology",
     write("t.csv", MODELS))

# ---- sessions that began before the trace ----
for title, origin, unit, share in ("join", 0, 1, 75), ("outage_start", 0, 1, 25), ("join", 1700000000000, 1000, 75):
    t = [origin + unit * seconds for seconds in (0, 20, 40, 80)]
    write("trace.csv", f"node,{title},end\na,,{t[2]}\nb,{t[1]},\nc,{t[0]},{t[3]}\n")
    says(0, f"nodes are up {share} % of the time", f"an empty {title}, from {origin}", "topology", "trace.csv")
write("trace.csv", "node,join,end\na,,\nb,,5\nc,1,5\n")
equal(run(BASE, "--set=overlay.nodes=3", "--set=failure.f.kind=churn", "--set=failure.f.trace=trace.csv",
          "--set=workload.news.start=2 s", "--set=scenario.duration=3 s")(
    "SELECT value FROM metric WHERE name = 'deliveries'"), [(2,)], "such nodes are up in a run")

# ---- where() ----
HOSTS = table("t.csv", "host,role,rack\na,origin,1.0\nab,edge,\nb,edge,12\n")
for selector, nodes in {'"where(role = edge)"': "ab, b", "'a, where(rack = 12)'": "a, b", "where(rack = 1)": "a",
                        "where(host = ab*|a*)": "a, ab", "where(host = *)": "a, ab, b"}.items():
    equal(selected(selector, HOSTS), nodes, selector)
says(2, "or where(COLUMN = VALUE)", "the hint names where()", "check", BASE, "--set=overlay.nodes=3",
     "--set=workload.news.source=were(a = b)")

# ---- texts that only begin like something else ----
says(0, "nodes 3 links 2", "points at both ends of a link", "topology",
     write("grid.edgelist", "(0, 0) (0, 1)\n(0, 1) (1, 1)\n"))
says(0, "nodes 3 links 2", "a name that begins like a comment", "topology", write("paths.txt", "/*a b\nb c\n"))
says(2, "no links and no square matrix", "a matrix that lacks a row", "check", BASE, "--set=overlay.kind=file",
     "--set=overlay.path=" + write("rows.json", "[[0, 5, 7, 9], [5, 0, 3, 4], [7, 3, 0, 2]]"))
write("racks.gml", 'graph [ node [ id 0 rack "1a" zip "01" ] node [ id 1 rack "2.5b" ] edge [ source 0 target 1 ] ]')
says(0, "nodes 2", "values that begin like numbers", "topology", "racks.gml", "-o", "racks.graphml")
with open("racks.graphml", encoding="utf-8") as copy:
    check({"rack", "zip"} <= set(re.findall(r'name="(\w+)" attr.type="string"', copy.read())), "stay texts in a copy")


# ---- limits ----
def attempt(*words: str, memory: int = resource.RLIM_INFINITY) -> tuple[int, str]:
    """Returns the status and the errors of a command."""
    def limit() -> None:
        if memory != resource.RLIM_INFINITY:
            resource.setrlimit(resource.RLIMIT_DATA, (memory, memory))

    done = subprocess.run([BANYAN, *words], capture_output=True, encoding="utf-8", check=False, preexec_fn=limit)
    return done.returncode, done.stderr


# A process that touches the pages of the sparse file has them in its resident set.
os.truncate(write("big.csv", ""), 1100 << 20)
status, errors = attempt("check", BASE, "--set=overlay.node-table=big.csv")
megabytes = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10
check(status == 2 and "larger than 1 GiB" in errors and megabytes < 500, "a file beyond the limit is not read", errors)

LITTLE = 30 << 20
if attempt("check", BASE, HOSTS, memory=LITTLE)[0] < 2 and attempt("--version", memory=LITTLE)[0] == 0:
    write("many.csv", "from,to\n" + "".join(f"h{i},h{i // 2}\n" for i in range(1, 600000)))
    write("many.json", "[" + ",".join(f'{{"host":"h{i}"}}' for i in range(150000)) + "]")
    for words in (["check", BASE, "--set=overlay.node-table=many.csv"], ["topology", "many.csv"],
                  ["run", BASE, "--set=overlay.node-table=many.json"]):
        status, errors = attempt(*words, memory=LITTLE)
        check(status == 1 and "not enough memory for many." in errors, f"{words[0]} reports exhausted memory", errors)
end()
