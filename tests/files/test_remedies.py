# SPDX-License-Identifier: GPL-3.0-or-later
"""Each setting that a reader's message recommends is tried, and must give the result that the message promises."""
from __future__ import annotations

import json

from lab import banyan, check, end, write

BASE = write("base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[protocol]\nkind = flood\n"
             "[workload w]\nkind = publish\n")
GRAPH = "overlay.kind=file; overlay.disconnected=keep; overlay.path="
NODES = "overlay.kind=chain; overlay.node-table="
LATENCY = "overlay.kind=chain; overlay.nodes=3; network.latency="


def said(settings: str) -> tuple[int, str]:
    done = banyan("check", BASE, *(f"--set={setting}" for setting in settings.split("; ")))
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def follow(name: str, content: object, first: str, advice: str, then: str, result: str) -> None:
    write(name, content if isinstance(content, str) else json.dumps(content))
    before = said(first.replace("FILE", name))[1]
    status, after = said(then.replace("FILE", name))
    check(advice in before and status == 0 and result in after, f"{name}: {advice}", f"{before}\n{after}")


# ---- the ends of links ----
ENDS = "table(FILE, from = COLUMN, to = COLUMN)"
LINKS = [{"last": "a", "next": "b"}, {"last": "b", "next": "c"}]
GRAPH_PARTS = {"nodes": [{"id": name} for name in "abcd"], "links": LINKS}
for content, nodes in [(GRAPH_PARTS, 4), ({"graph": GRAPH_PARTS}, 4), ({"result": GRAPH_PARTS}, 4), (LINKS, 3),
                       ({"links": LINKS}, 3), ({"about": {"a": 1}, "tags": ["x"], "edges": LINKS}, 3),
                       ({"elements": {"nodes": [{"data": {"id": name}} for name in "abc"],
                                      "edges": [{"data": link} for link in LINKS]}}, 3)]:
    follow("t.json", content, GRAPH + "FILE", ENDS, GRAPH + "table(FILE, from = last, to = next)", f": {nodes} nodes")
follow("t.yaml", "nodes: [a, b]\nlinks:\n- {last: a, next: b}\n", GRAPH + "FILE", ENDS,
       GRAPH + "table(FILE, from = last, to = next)", ": 2 nodes")
follow("t.csv", "day,kind,last,next\n1.5,x,a,b\n2.5,y,b,c\n", GRAPH + "FILE", ENDS,
       GRAPH + "table(FILE, from = last, to = next)", ": 3 nodes")
follow("t.json", GRAPH_PARTS, GRAPH + "table(FILE, from = lost, to = next)", "its keys are: last, next",
       GRAPH + "table(FILE, from = last, to = next)", ": 4 nodes")

# ---- formats of graphs ----
for name, content, form, nodes in [
    ("t.csv", "1,2,3\n2,3,4\n3,4,5\n", "matrix", 3), ("t.json", "[[1, 2, 3], [2, 3, 4], [3, 4, 5]]", "matrix", 3),
    ("t.txt", "3 2\n0 1\n1 2\n", "csv", 4), ("t.txt", "4 4\n0 1\n1 2\n2 3\n", "orbis", 4),
    ("t.json", '{"columns": ["a", "b"], "index": ["a", "b"], "data": [[0, 5], [5, 0]]}', "matrix", 2),
    ("t.csv", "0,1,2\n1,0,3\n2,3,0\n", "csv", 4),
    ("t.txt", "0 1 3 5\n1 0 2 4\n2 1 3 5\n3 0 2 4\n4 1 3 5\n5 0 2 4\n", "adjlist", 6),
]:
    follow(name, content, GRAPH + "FILE", f"format = {form}", f"{GRAPH}FILE; overlay.format={form}", f": {nodes} nodes")
follow("t.gml", "a b\nb c\n", GRAPH + "FILE", "looks like edgelist; add format=NAME",
       GRAPH + "FILE; overlay.format=edgelist", ": 3 nodes")
follow("t.csv", "name,stake\na,5\nb,7\n", GRAPH + "FILE", "weights = FILE",
       "overlay.kind=chain; overlay.nodes=2; overlay.weights=FILE", ": 2 nodes")
follow("t.json", {"nodes": {"a": {"stake": 1, "peers": ["b"]}, "b": {"stake": 2}}}, GRAPH + "FILE", "weights = FILE",
       GRAPH + "FILE; overlay.weights=FILE", ": 2 nodes")

# ---- node tables ----
OUTPUT = {"sensitive": False, "type": "object"}
TERRAFORM = {"api": {**OUTPUT, "value": "api.example"}, "workers": {**OUTPUT, "value": {"pool": {"replicas": 3}}},
             "cluster": {**OUTPUT, "value": {"control": {"user": "admin", "hostnames": ["a", "b", "c"]}}}}
PROVIDERS = ("hosts:\n- build:\n  - north: {a: {ip: 192.0.2.1}, b: {ip: 192.0.2.2}}\n"
             "  - south: {c: {ip: 192.0.2.3}, d: {ip: 192.0.2.4}}\n"
             "- test:\n  - north: {e: {ip: 192.0.2.5}, f: {ip: 192.0.2.6}}\n  - south: {g: {ip: 192.0.2.7}}\n")
HOSTS = "0 192.0.2.1 alpha\n1 192.0.2.2 beta\n1 192.0.2.3 gamma\n"
OPERATORS = "operator,region\np,east\np,west\nq,east\n"
for name, table, first, advice, choice, nodes in [
    ("t.json", TERRAFORM, "FILE", "under 'hostnames' (3)", "rows = hostnames", 3),
    ("t.json", TERRAFORM, "table(FILE, rows = cluster)", "look like groups; the nodes could be under 'hostnames' (3)",
     "rows = hostnames", 3),
    ("t.yaml", PROVIDERS, "FILE", "under 'north' (4), 'south' (3)", "rows = north south", 7),
    ("t.yaml", PROVIDERS, "table(FILE, rows = build test)", "look like groups; the nodes could be under 'north' (4)",
     "rows = north south", 7),
    ("t.json", {"web": ["a", "b"], "db": ["c", "d"]}, "FILE", "rows = KEY KEY", "rows = web db", 4),
    ("t.csv", "name,server\nOslo,a\nOslo,b\n", "FILE", "table(FILE, name = server)", "name = server", 2),
    ("t.csv", "zone,host,ip\nx,a,p\nx,b,q\n", "FILE", "table(FILE, name = COLUMN)", "name = ip", 2),
    ("t.csv", "h0,x\nh1,x\nh2,y\n", "FILE", "table(FILE, name = NUMBER)", "name = 1", 3),
    ("t.txt", HOSTS, "FILE", "table(FILE, name = NUMBER)", "name = 3", 3),
    ("t.txt", HOSTS, "table(FILE, name = alpha)", "'alpha' is read as the header", "name = 3", 3),
    ("t.csv", "oak,east\nelm,west\n", "FILE", "'oak' is read as the header", "name = 1", 2),
    ("t.csv", "zone,host\nx,a\nx,b\n", "table(FILE, name = 1)", "table(FILE, name = host)", "name = 2", 2),
    ("t.csv", OPERATORS, "FILE", "table(FILE, name = none)", "name = none", 3),
    ("t.json", [{"zone": "x"}, {"zone": "x"}], "FILE", "table(FILE, name = none)", "name = none", 2),
]:
    follow(name, table, NODES + first, advice, f"{NODES}table(FILE, {choice})", f": {nodes} nodes")
follow("t.csv", "host\n2\n1\n0\n", NODES + "FILE", "where(host = 2)", NODES + "FILE; nodes.x.members=where(host = 2)",
       "nodes x: 2")
follow("t.csv", OPERATORS, NODES + "FILE", "name = none",
       NODES + "table(FILE, name = none); nodes.x.members=where(region = east)", "nodes x: 0, 2")
follow("t.txt", HOSTS, NODES + "FILE", "NUMBER", NODES + "table(FILE, name = 3); nodes.x.members=where(1 = 1)",
       "nodes x: beta, gamma")
follow("t.csv", "host,up\na,1\nb,2\n", NODES + "FILE; network.upload=column(up)", "column(up, Mbit/s)",
       NODES + "FILE; network.upload=column(up, Mbit/s)", ": 2 nodes")
write("g.csv", "from,to\np,q\n")
follow("t.csv", "host,ip\na,p\nb,q\n", GRAPH + "g.csv; overlay.node-table=FILE", "table(FILE, name = ip)",
       GRAPH + "g.csv; overlay.node-table=table(FILE, name = ip)", "the first is p")

# ---- latencies, places and traces ----
PAIRS = "from,to,rtt\na,b,5\nb,c,7\n"
STAR = "from,to,rtt\n" + "".join(f"p{i},hub,5\n" for i in range(600))
for content, first, advice, choice, result in [
    *((PAIRS + "a,c,1\na,b,6\n", "", "repeats = min, mean or median", f"repeats = {how}", "3 pairs from 4 lines")
      for how in ("min", "mean", "median")),
    (PAIRS, ", missing = refuse", "missing = reverse", "missing = reverse", "2 estimated"),
    (PAIRS + "b,a,5\n", ", missing = two-hop", "missing = reverse", "missing = reverse", "1 copied"),
    (STAR + "hub,p0,5\nmute,hub,-1\n", ", missing = two-hop", "missing = reverse", "missing = reverse",
     "1 of 602 places removed (mute)"),
    (PAIRS, ", reverse", "missing = reverse", "missing = reverse", "2 estimated"),
    (PAIRS + "a,c,1\nd,e,1\n", "", "missing = drop", "missing = drop", "2 of 5 places removed"),
    ("from,to,x1,x2\na,b,5,1\nb,c,7,1\n", "", "value = COLUMN", "value = x2", "2 pairs from 2 lines"),
    ("# from,to,rtt_avg,rtt_min\na,b,5,1\nb,c,7,1\n", "", "value = COLUMN", "value = rtt_min", "2 pairs from 2 lines"),
    ("a,b,rtt,src_ip,dst_ip\n1,2,8,80,81\n2,3,9,81,82\n", "", "from = COLUMN", "from = src_ip, to = dst_ip",
     "2 pairs from 2 lines"),
    ("0,0,3\n0,0,4\n3,4,0\n", "", "zero = keep", "zero = keep", "3 rows"),
    ("0,1,5\n1,2,7\n", ", form = matrix", "form = pairs", "form = pairs", "2 pairs from 2 lines"),
    ("1,2,5\n2,3,7\n3,4,9\n", "", "form = matrix or", "form = matrix", "3 rows"),
    ("1,2,5\n2,3,7\n3,4,9\n", "", "or form = pairs", "form = pairs", "4 rows, 3 pairs"),
]:
    follow("t.csv", content, f"{LATENCY}matrix(FILE, ms, rtt{first})", advice,
           f"{LATENCY}matrix(FILE, ms, rtt, {choice})", result)
for content, kind, advice, choice, result in [
    ("5\n7\n", "empirical(FILE", "unit = UNIT", "unit = ms", ": 3 nodes"),
    ("p,q\n5 ms,1\n,2\n", "empirical(FILE", "value = COLUMN", "value = p", "1 missing value"),
    ("x,y\n0,0\n3,4\n", "coordinates(FILE", "unit = us", "unit = us", "2 places, in us"),
    ("name,lat,lon,pop\na,1,1,5\nb,2,2,7\n", "cities(FILE", "weight = none", "weight = none", "2 cities"),
    (PAIRS + "d,e,1\n", "graph(FILE, csv, rtt, ms", "disconnected = largest", "disconnected = largest", "3 routers"),
]:
    follow("t.csv", content, f"{LATENCY}{kind})", advice, f"{LATENCY}{kind}, {choice})", result)
follow("t.dot", "graph { a [lon=1, lat=1]; c [lon=2, lat=2]; a -- b -- c }",
       GRAPH + "FILE; network.latency=link(great-circle)", "missing = neighbors",
       GRAPH + "FILE; network.latency=link(great-circle, missing = neighbors)", ": 3 nodes")
CITIES = "name,lat,lon\nOslo,59.9,10.7\nRome,41.9,12.5\n"
follow("t.csv", CITIES + "Lost,,\n", LATENCY + "cities(FILE)", "cities(FILE, missing = drop)",
       LATENCY + "cities(FILE, missing = drop)", ": 3 nodes")
follow("t.csv", CITIES, LATENCY + "coordinates(FILE)", "latency = cities(FILE)", LATENCY + "cities(FILE)", ": 3 nodes")
WEIGHTS = "overlay.kind=chain; overlay.nodes=2; overlay.weights="
follow("t.csv", "name,total_stake,self_stake\na,5,1\nb,7,2\n", WEIGHTS + "FILE", "table(FILE, weight = self_stake)",
       WEIGHTS + "table(FILE, weight = self_stake)", ": 2 nodes")
CHURN = "overlay.kind=chain; overlay.nodes=3; failure.f.kind=churn; failure.f.trace=FILE"
follow("t.csv", "time,node,event\n1000,a,down\n3000,a,up\n", CHURN, "set 'unit = ", CHURN + "; failure.f.unit=ms",
       "lasts 3 s")
VIEWS = "user,start,watch_minutes\nv1,2025-01-20 10:00:00,30\nv2,2025-01-20 10:05:00,10\n"
for content, first, advice, choice, seconds in [
    ("guest,room,login,end\na,x,0,1\nb,x,1,9\n", "FILE", "table(FILE, node = COLUMN)", "node = guest", 9),
    (VIEWS, "FILE", "use start and end", "start = start, duration = watch_minutes", 1800),
    (VIEWS, "table(FILE, end = watch_minutes)", "duration = watch_minutes", "start = start, duration = watch_minutes",
     1800),
    ("who,what,at\na,join,0\nb,join,9\n", "FILE", "time = COLUMN", "node = who, time = at, event = what", 9),
    ("node,start,end,state\na,0,1,up\na,1,2,down\nb,0,9,slow\n", "FILE", "event = none", "event = none", 9),
    ("time,node,type,start,end\n1,a,crash,0,5\n2,b,crash,1,9\n", "FILE", "start = start", "start = start", 9),
]:
    follow("t.csv", content, CHURN.replace("FILE", first), advice, CHURN.replace("FILE", f"table(FILE, {choice})"),
           f"2 nodes and lasts {seconds} s")

# ---- a list without a header, in which a name is repeated ----
for order in "1232", "1231":
    for first in "FILE", "table(FILE, name = 1)":
        follow("seeds.txt", "".join(f"192.0.2.{i}:9000\n" for i in order), NODES + first, "name = none",
               NODES + "table(FILE, name = none)", ": 4 nodes")

# ---- remedies that change the file ----
MATRIX = [[0, 5, 9], [5, 0, 7], [9, 7, 0]]
write("one.json", json.dumps(MATRIX))
for use in GRAPH + "FILE", LATENCY + "matrix(FILE, ms, one-way)":
    follow("two.json", {"bandwidth": MATRIX, "delay": MATRIX}, use, "a file of its own",
           use.replace("FILE", "one.json"), ": 3 nodes")
check("rows =" not in banyan("topology", "two.json").stderr, "the cells of a matrix are not offered as nodes")

WEIGHTED = "network.latency=link(weight, ms); " + GRAPH
write("full.csv", "source,target,weight\na,b,4\nb,c,1\n")
follow("t.csv", "source,target,weight\na,b,4\nb,c,\n", WEIGHTED + "FILE", "give each link a value",
       WEIGHTED + "full.csv", ": 3 nodes")

OUTAGES = "north,25-03-2026 10:30\nsouth,26-03-2026 11:45\neast,27-03-2026 09:00\n"
shown = banyan("topology", write("t.csv", "station,time_of_failure\n" + OUTAGES)).stdout
check("degree" not in shown and "node, time and event" in shown, "a list of outages is no graph", shown)
check("degree" in banyan("topology", "t.csv", "format=csv").stdout, "unless the user says so")
shown = banyan("topology", write("t.csv", "node,time,event\n" + OUTAGES.replace("\n", ",down\n"))).stdout
check("a trace of 3 nodes" in shown, "with the advised columns, it is a trace", shown)

write("t.csv", "service_name,start_time,end_time\nchat,2025-03-04 08:00:00.250117,2025-03-04 08:03:20.100919\n"
      "router,2025-03-04 11:00:00.500076,2025-03-04 11:53:18.978143\n")
shown = banyan("topology", "t.csv").stdout
check("over 3 h 53 min" in shown, "the length of a long trace is in hours", shown)

write("links.csv", "source,target,type\ncore0,agg0,100GE\ncore0,agg1,GPON\n")
follow("t.csv", "label,ip,id\nCORE,192.0.2.1,core0\nAGG,192.0.2.2,agg0\nAGG,192.0.2.3,agg1\n",
       GRAPH + "links.csv; overlay.node-table=FILE", "name = id",
       GRAPH + "links.csv; overlay.node-table=table(FILE, name = id)", ": 3 nodes")

write("gephi.csv", "source,target,type\na,b,Undirected\n")
for name, value, is_kept in ("links.csv", "GPON", True), ("gephi.csv", "Undirected", False):
    banyan("topology", name, "-o", f"{name}.graphml")
    with open(f"{name}.graphml", encoding="utf-8") as copy:
        check((value in copy.read()) == is_kept, f"a column `type` is an attribute unless it has directions: {value}")
end()
