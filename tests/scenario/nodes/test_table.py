# SPDX-License-Identifier: GPL-3.0-or-later
"""The node table, column(), where(), and what Banyan says about selectors."""
import os
import pathlib
import re
import shutil
import subprocess
import xml.dom.minidom

from lab import BANYAN, HERE, SLOW, banyan, check, end, equal, run, says, text, write
from screen_reader import unwrapped, words

shutil.copytree(f"{HERE}/cases", ".", dirs_exist_ok=True)
TABLE = "host,region,role,upload,stake\na,eu,origin,8,1\nb,NA,edge,4,2\nc,eu,viewer,,3\nd,NA,viewer,2,4\n"
BASE = write("base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
             "node-table = t.csv\n[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n")
write("m.csv", ",eu,NA,ap\neu,0,40,9\nNA,40,0,9\nap,9,9,0\n")
MATRIX = "network.latency=matrix(m.csv, ms, one-way)"
LINKS = "overlay.kind=file", "overlay.path=" + write("links.csv", "from,to\nd,c\nc,b\nb,a\n")


def options(keys, table):
    write("t.csv", table)
    return [f"--set={key}" for key in keys]


def checks(status, part, *keys, table=TABLE):
    done = banyan("check", BASE, *options(keys, table))
    is_said = part in unwrapped(done.stdout) + done.stderr or part in words(done.stdout)
    check(done.returncode == status and is_said and done.stderr.count("\n") <= 1, part.strip(), done)


def metric(name, *keys, table=TABLE):
    return run(BASE, *options(keys, table))("SELECT value FROM metric WHERE name = ?", name)[0][0]


# ---- scenarios without a table get notes, which --strict ignores ----
says(0, "3 = nodes 150, 151, 152 and 47 more", "sites in quotes", "check", "quoted-sites.ini")
for case, note in {"unknown-place": "no node at 'europe' (places: eu, us)",
                   "members-one-is-random": "1 random node (for node 1, write 1..1)",
                   "sources-that-never-publish": "3 of the 4 sources publish nothing (nodes 1, 2, 3)",
                   "sites-by-region-column": "6 places is a separate site, although they have only 2 names",
                   "sites-of-a-file": "sites: 0 = eu1, us1, eu2; 1 = eu3, us2, us3"}.items():
    says(0, note, f"check: {case}", "check", f"{case}.ini", "--strict")
    says(0, note, f"run: {case}", "run", f"{case}.ini", "--format=none", "--set=scenario.replications=1")
equal(run("sites-by-region-column.ini", "--set=overlay.node-table=hosts.csv", "--set=network.sites=column(region)")
      ("SELECT mean FROM summary WHERE metric = 'site_bytes'"), [(30000,)], "10 publications go to 3 nodes in us")

# ---- other readers, and hints ----
says(0, "node-table = node-list-as-graph.csv node column region: eu, us in [network] sites = column(region)",
     "a list of nodes is no graph", "topology", "node-list-as-graph.csv")
says(0, "nodes 3 links 2", "but a list of parents is", "topology", write("p.csv", "node,parent,ms\nb,a,1\nc,a,2\n"))
says(0, "2 cities", "topology offers to drop a city", "topology", "city-without-coordinates.csv")
checks(2, "cities(FILE, missing = drop)", "network.latency=cities(city-without-coordinates.csv)")
checks(0, "2 cities", "network.latency=cities(city-without-coordinates.csv, missing = drop)")
YAML = "link-ends-with-other-names.yaml"
says(2, "from = COLUMN, to = COLUMN", "unknown ends of links", "topology", YAML)
says(0, "nodes 3 links 2", "chosen ends", "topology", YAML, "from=lastHop", "to=destinationHost")
says(2, "did you mean 'lastHop'", "a wrong end", "topology", f"table({YAML}, from = lasthops, to = destinationHost)")
checks(2, "did you mean 'sites'", "network.zones=2")
write("nameless.csv", "lat,lon\n1,2\n3,4\n5,6\n")
says(2, "because no place has a name", "cities without names", "check", "unknown-place.ini",
     "--set=network.latency=cities(nameless.csv)", "--set=nodes.x.members=place(eu)")
write("delays.csv", "from,to,delay_ms\na,b,5\n")
says(2, "add [network] with latency = link(delay_ms, ms)", "the hint knows the file's latencies", "check",
     write("bare.ini", "[overlay]\nkind = file\npath = delays.csv\n"))

# ---- where() ----
for selector, nodes in {"where(region = NA)": "b, d", "where(role = edge|origin, region = e*)": "a",
                        'where(upload = "")': "c", "a, where(Role = viewer)": "a, c, d"}.items():
    checks(0, f"nodes x: {nodes}\n", f"nodes.x.members={selector}")
checks(0, "nodes x: a\n", 'nodes.x.members=where(city = "Washington, D.C.")',
       table='host,city\na,"Washington, D.C."\nb,x\n')
checks(0, "nodes x: d, c\n", "nodes.x.members=where(role = viewer)", *LINKS)
checks(0, "no node has the role 'guest'", "nodes.x.members=where(role = viewer|guest)")
for cell in "Edge", "edge.", "ｅｄｇｅ":
    checks(0, f"does not select the nodes with '{cell}'", "nodes.x.members=where(role = edge)",
           table=f"{TABLE}e,eu,{cell}\n")
checks(0, "source: where(x)\n", "workload.news.source=where(x)", table="host\na\nwhere(x)\nc\n")
equal(metric("latency_max_ms", "workload.news.source=where(role = edge)"), 20, "the source b is two hops from d")

# ---- columns, by hand: 1 kB needs 1 ms at 8 Mbit/s ----
UPLOAD = "network.upload=column(upload, Mbit/s)"
equal(metric("latency_max_ms"), 30, "a column has no effect unless it is named")
equal(metric("latency_max_ms", UPLOAD), 30 + 1 + 2 + 0, "uploads; an empty cell is unlimited")
equal(metric("latency_max_ms", UPLOAD, *LINKS), 30 + 4 + 0 + 2, "rows join a graph by name")
equal(metric("latency_max_ms", "network.download=column(upload, Mbit/s)"), 30 + 2 + 0 + 4, "downloads")
equal(metric("latency_max_ms", UPLOAD, "nodes.x.members=a", "nodes.x.network.upload=1 Mbit/s"), 30 + 8 + 2,
      "a set wins")
equal(metric("latency_max_ms", UPLOAD, "network.sites=column(region)", "overlay.kind=file",
             "overlay.disconnected=largest",
             "overlay.path=" + write("parts.csv", "from,to\nx,y\nd,b\nb,a\n")), 10 + 4 + 2,
      "the largest component; d and b share a site")
equal(metric("latency_max_ms", "network.upload=column(up)", "overlay.kind=file", "overlay.numbers=file",
             "overlay.path=" + write("numbered.csv", "from,to\n30,20\n20,10\n"), "workload.news.source=where(id = 30)",
             table="id;up (Mbps)\n20;0,5\n30;8\n10;1\n"), 20 + 1 + 16, "numbers of a file, and a unit in a title")
for keys in ["network.sites=column(region)"], [MATRIX, "network.placement=column(region)"]:
    equal(metric("messages[nodes.x]", "nodes.x.members=place(eu, b)", *keys), 3, f"place() with {keys[-1]}")
    equal(metric("delivery_ratio", "failure.f.kind=region", "failure.f.place=NA", "failure.f.effect=isolate",
                 "overlay.kind=star", *keys), 1 / 3, f"a region with {keys[-1]}")

# ---- errors and notes ----
checks(2, "'arity' is missing", "overlay.kind=kary-tree", "workload.news.source=b")
says(2, "[overlay]", "no overlay", "check", write("no.ini", "[workload w]\nkind = publish\nsource = 0\n"))
checks(2, "t.csv:1: unknown column 'regoin'; did you mean 'region'?", "network.sites=column(regoin)")
checks(2, "no node has the role 'guest' in t.csv; use one of: origin, edge, viewer",
       "nodes.x.members=where(role = guest)")
checks(2, "no node meets all conditions", "nodes.x.members=where(role = edge, region = eu)")
checks(2, "'role != edge' is not supported", "nodes.x.members=where(role != edge)")
checks(2, "selects 2 nodes, but this key takes one", "failure.f.kind=region", "failure.f.below=where(region = eu)")
checks(2, "t.csv:6: the name 'b' is repeated from line 3", "workload.news.source=b", UPLOAD,
       table=TABLE + "b,eu,x,1,1\n")
checks(2, "no row for the node 'd'; add one row for each node, or rename a row without a node, such as 'D'", *LINKS,
       table=TABLE.replace("\nd,", "\nD,"))
checks(2, "write table(FILE, name = host)", *LINKS, table="id,host\n0,a\n1,b\n2,c\n3,d\n")
checks(2, "t.csv:2: unit missing in '8'; write column(upload, Mbit/s)", "network.upload=column(upload)")
checks(2, "t.csv:2: unknown place 'origin'; use one of: eu, NA, ap", MATRIX, "network.placement=column(role)")
checks(2, "t.csv:4: weight missing", "overlay.weights=column(upload)")
checks(2, "t.csv:1: header missing", table=TABLE.partition("\n")[2])
checks(2, "t.csv:2: JSON below other text", table='```json\n[{"host": "a", "role": "x"}]\n```\n')
checks(2, "nodes = 5 conflicts with the 4 rows", "overlay.nodes=5")
checks(2, "not supported with disconnected = largest", "overlay.disconnected=largest")
checks(2, "'classes' and 'upload' both", UPLOAD, "network.classes=" + write("c.csv", "100 %, 1 Mbit/s, 1 Mbit/s\n"))
checks(2, "no node at 'ap'", MATRIX, "network.placement=column(region)", "nodes.x.members=place(ap)")
checks(2, "column() is not supported here", "network.access=column(upload, ms)")
says(2, "needs a node table", "no table", "check", "quoted-sites.ini", "--set=nodes.x.members=where(a = b)")
checks(0, "1 row without a node in the overlay left out; the first is 'e'", *LINKS, table=TABLE + "e,eu,x,1,1\n")
checks(0, "such a node is a separate site", "network.sites=column(upload)")
checks(0, "write 'placement = column(region)'", MATRIX, "network.sites=column(region)")
checks(0, "the row '1' is node 0", table="id,role\n1,a\n2,b\n")

# ---- cells stay text ----
CELLS = ["</script><b id=x>", "`touch ran`", "'.system('touch ran').'", "=1+1", r"\input{ran}$x_%s", "a\x1b[31m",
         "');DROP TABLE run;--"]
extra = options(["network.sites=column(site)", "record.nodes=yes", "failure.f.kind=crash", "failure.f.nodes=3"],
                "host,site\n" + "".join(f'"{cell}","{cell}"\n' for cell in CELLS))
rows = run(BASE, *extra)
equal([row[0] for row in rows("SELECT name FROM node ORDER BY node")], CELLS, "names are stored as they are")
commands = [["check", BASE, *extra], ["topology", "t.csv"], ["why", "out"]]
if shutil.which("gnuplot"):
    commands += [["plot", "out", "--format=svg"],
                 *(["report", "out", f"--format={form}"] for form in ("html", "md", "tex"))]
check("\x1b" not in "".join(text(*command) for command in commands), "no control character reaches the terminal")
ACTIVE = {".html": "<b id=x>", ".md": r"(?<!\\)<b id=x>", ".svg": "<b id=x>", ".tex": r"\\input\{ran",
          ".csv": '(?m)(^|,)"?=1',
          ".tsv": '(?m)(^|\t)"?=1'}
files = [path for path in pathlib.Path("out").rglob("*") if path.suffix in ACTIVE]
equal([path for path in files if re.search(ACTIVE[path.suffix], path.read_text())], [], "no output has active content")
check(all(xml.dom.minidom.parse(str(path)) for path in files if path.suffix == ".svg")
      and not list(pathlib.Path().rglob("ran")), "figures are well-formed, and no cell was executed")


# ---- scale ----
def memory(count):
    """The kB of a run that uses each column.  The graph has the rows in reverse."""
    table = TABLE.partition("\n")[0] + "".join(f"\nh{i},{'eu NA ap'.split()[i % 3]},r{i % 2},{1 + i},{i // 10}"
                                               for i in range(count))
    write("big.csv", "from,to\n" + "".join(f"h{i},h{i // 4}\n" for i in range(count - 1, 0, -1)))
    keys = [MATRIX, UPLOAD, "network.placement=column(region)", "network.sites=column(stake)", "record.stretch=no",
            "overlay.weights=column(stake)", "nodes.x.members=where(role = r1)", "overlay.kind=file",
            "overlay.path=big.csv"]
    child = subprocess.Popen([BANYAN, "run", BASE, "--fresh", "--format=none", *options(keys, table)],
                             stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(child.pid, 0)
    assert status == 0
    return usage.ru_maxrss


# ---- cells are names, and have the units of their files ----
VERSIONS = 'host,version,rack\na,1.1,19"\nb,1.10,21"\nc,1.10,19"\n'
checks(0, "nodes s: c", 'nodes.s.members=where(rack = 19", version = 1.10)', table=VERSIONS)

write("t.csv", VERSIONS)
write("versions.ini", pathlib.Path(BASE).read_text() + "[failure f]\nkind = crash\nnodes = where(version = 1.1)\n"
      "spare = none\n[variant old]\n[variant new]\nfailure.f.nodes = where(version = 1.10)\n")
shown = words(text("run", "versions.ini", "-j", 1))
check("new no changes" not in shown and "1.10" in shown, "the version 1.10 is not 1.1", shown)

BINARY = "host,host_bandwidth_up\na,1 Mibit\nb,1 Mibit\n"
equal(round(metric("latency_max_ms", "network.upload=column(host_bandwidth_up)", "workload.news.size=128 KiB",
                   "network.header=0 B", "protocol.over=datagram", table=BINARY)), 1010, "128 KiB take 1 s at 1 Mibit")
for title in "upload_MBps", "uploadMBps", "upload_MB_s", "upload_mbytes_per_sec", "Upload [MB per second]":
    equal(round(metric("latency_max_ms", f"network.upload=column({title})", "workload.news.size=1 MB",
                       "protocol.over=datagram", table=f"host,{title}\na,10\nb,10\n")), 110,
          f"{title} has bytes")
for title in "upload_kb_s", "upload_k_bytes_per_s", "upload_thousand_bytes_per_s", "upload (Ki) bytes per s":
    check("Mbit/s" in banyan("topology", write("unclear.csv", f"host,{title}\na,10\nb,20\n")).stdout,
          f"{title} has no clear unit, so the advice names one")
check("note" not in banyan("topology", write("bytes.csv", "host,upload_MBps\na,10\nb,20\n")).stdout,
      "topology finds no conflict with its unit")
says(0, "upload = column(host_bandwidth_up)", "topology suggests such a column of a graph", "topology",
     write("net.gml", 'graph [ node [ id 0 host_bandwidth_up "10 Mibit" ] node [ id 1 host_bandwidth_up "2 Gibit" ] '
           "edge [ source 0 target 1 ] ]"))

if SLOW:
    small, large = memory(10**4), memory(10**5)
    check(large <= 15 * small, f"ten times the rows need at most 15 times the memory: {small}, {large}")
end()
