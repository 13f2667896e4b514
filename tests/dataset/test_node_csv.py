# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node table means: entries that merge, labels and lists, titles, and the CSV file that `topology` writes."""
from __future__ import annotations

import csv
import json
import re
import shutil
from pathlib import Path

from lab import HERE, banyan, check, end, equal, says, text, write
from screen_reader import unwrapped

shutil.copytree(f"{HERE}/inventories", "inventories")
BASE = write("base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
             "[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n")


def rows_of(source: str, *words: str) -> list[dict[str, str]]:
    text("topology", source, *words, "-o", "nodes.csv")
    with open("nodes.csv", encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def column(source: str, title: str = "name") -> list[str]:
    return [row[title] for row in rows_of(source)]


def selections(source: str, conditions: list[str]) -> list[str]:
    sets = "".join(f"[nodes s{i}]\nmembers = where({condition})\n" for i, condition in enumerate(conditions))
    done = banyan("check", write("s.ini", Path(BASE).read_text("utf-8") + sets), f"--set=overlay.node-table={source}")
    return re.findall(r"nodes s\d+: (.*?)(?= nodes s\d+:|\n)", unwrapped(done.stdout)) or [done.stderr]


def selects(source: str, expected: dict[str, str]) -> None:
    equal(selections(source, [*expected]), [*expected.values()], f"where() in {source}")
    rows_of(source)
    equal(selections("nodes.csv", [*expected]), [*expected.values()], "and in its CSV file")


# ---- the forms of Ansible; the values are those of ansible-core 2.14 ----
for content, title, cells in [
    ("[web]\nweb[01:03]\n", "name", ["web01", "web02", "web03"]),
    ("web:\n  hosts: h1\ndb:\n  hosts: h2\n", "name", ["h1", "h2"]),
    ("[rack]\n101\n102\n103 upload=2\n", "name", ["101", "102", "103"]),
    ("[a:hosts]\nh1\nh2\n", "name", ["h1", "h2"]),
    ("all:\n  vars:\n    net: {up: 1, down: 1}\n  hosts:\n    h1:\n    h2:\n      net: {down: 2}\n", "up", ["1", ""]),
    ("h1\nh2\n[a]\nh1\n[ungrouped:vars]\nupload=1\n[all:vars]\nupload=2\n", "upload", ["2", "1"]),
    ('[a]\nh1 role=x#y\nh2 role="a #1"\n', "role", ["x", "a #1"]),
    ("all:\n  description: test\n  vars: {up: 9}\n  children:\n    edge:\n      hosts: {h1: }\n    slow:\n"
     "      vars: {up: 1}\n      children:\n        edge:\n", "up", ["1"]),
    ("edge:\n  up: 5\n  hosts: {h1: }\n", "up", ["5"]),  # not Ansible's
]:
    equal(column(write("hosts", content), title), cells, repr(content))
for pattern, part in {"h[1:999999999]": "more than 1000000 hosts", "h" + "[0:9]" * 30: "more than 1000000 hosts",
                      "h[3:1]": "ends before it begins", "h[01:100]": "equally long", "h[a:9]": "two numbers or two",
                      "h[1:3:0]": "step must be"}.items():
    says(2, part, f"{pattern[:20]} is refused", "topology", write("hosts", f"[a]\n{pattern}\n"))

# ---- notes ----
ENDPOINTS = [f"10.0.0.{host}:400{port}" for host in (1, 2) for port in (1, 2, 3)]
equal(column(write("t.json", json.dumps({"cluster": {"hosts": ENDPOINTS}}))), ENDPOINTS, "six endpoints are six nodes")
equal(column(write("t.json", '{"cluster": {"hosts": ["a:22", "b:22"]}}')), ["a", "b"], "a port of SSH is no name")
equal(column(write("hosts", "[a]\n[a:b]x[1:1]:22\n")), ["ax1", "bx1"], "ranges at both ends are no IPv6 brackets")
for content, part in {
    "[a]\n" + "\n".join(ENDPOINTS): "(the first is '10.0.0.1', whose port is no part of the name), which leaves 2",
    "[a]\nx\nx\ny\n": "1 entry is merged", "[a]\nx up=1\n[b]\nx up=2\n": "which leaves 1 node;",
    '{"eu": {"nodes": {"n1": {}, "n2": {}}}, "us": {"nodes": {"n1": {}}}}': "which leaves 2 nodes",
    "all:\n  note: x\n  hosts: {a: }\n": "1 unknown key is skipped, as in Ansible (the first is 'note')",
    "[a]\nx\n[a:vars]\nzone=east # new\n": "in line 4, the value is 'east # new'",
}.items():
    says(0, part, part, "topology", write("hosts", content))
check("note" not in text("topology", write("hosts", "[a]\nx up=1\n[b]\nx\ny\n")), "a host in two groups gets no note")

# ---- where() ----
selects(write("labels.yaml", 'items:\n- metadata: {name: a, labels: {k8s.io/control: ""}, tags: [x, y]}\n'
              "- metadata: {name: b, labels: {zone: p}, tags: [y]}\n- metadata: {name: c, labels: {zone: q}}\n"),
        {'k8s.io/control = ""': "a", "k8s.io/control = *": "a", "zone = *": "b, c", 'zone = ""': "a",
         'zone = *|""': "a, b, c", "tags = y": "a, b", "metadata.labels.zone = q": "c"})
says(0, 'where(k8s.io/control = "")', "topology offers the label", "topology", "labels.yaml")
selects(write("roles.yaml", "nodes:\n- {name: a, role: [control, etcd]}\n- {name: b, role: [etcd, worker]}\n"
              "- {name: c, role: etcd2}\n"), {"role = etcd": "a, b", "role = etc*": "a, b, c", "role = worker": "b"})
selects(write("racks.ini", '[web]\nh1 rack="a #1"\nh2 rack="a #2"\n'), {'rack = "a #2"': "h2"})

# ---- each inventory gives the same through its CSV file ----
for source in [*sorted(map(str, Path("inventories").iterdir())), "labels.yaml", "roles.yaml"]:
    source = f"table({source}, rows = senders listeners)" if "two-lists" in source else source
    rows = rows_of(source)
    written = Path("nodes.csv").read_bytes()
    plain = sorted({f"{title} = {cell}" for row in rows for title, cell in row.items()
                    if re.fullmatch(r"[\w./ -]+", cell) and re.fullmatch(r"[\w./ -]+", title)})
    original = selections(source, plain)
    check(len(original) == len(plain) and selections("nodes.csv", plain) == original, f"{source}: {len(plain)} values",
          original)
    text("topology", "nodes.csv", "-o", "again.csv")
    equal(Path("again.csv").read_bytes(), written, "its CSV file is read as it was written")

# ---- users' text stays text ----
NAMES = ["=1+1", "'=x", "@a", "-b", "007", "a,b", 'say "hi"', "#1", "x;y;z", "NA", "two\nlines", "name", "ü", "Total"]
write("t.json", json.dumps({"hosts": {name: {"=title": name, "n": 1} for name in NAMES}}))
equal(column("t.json", "'=title"), ["'" * (name[0] in "='@-") + name for name in NAMES], "no cell is a formula")
written = Path("nodes.csv").read_bytes()
says(0, f"{len(NAMES)} nodes, named by the column 'name'; the first is =1+1", "the apostrophe is no part of a name",
     "topology", "nodes.csv", "-o", "again.csv")
equal(Path("again.csv").read_bytes(), written, "and all texts are read as they were written")
rows_of(write("t.yaml", "- {number: 7, up: '1,200', id: x}\n- {number: 5, up: '2,400', id: y}\n"), "name=number")
said = text("check", BASE, "--set=overlay.node-table=nodes.csv", "--set=network.upload=column(up, Mbit/s)")
said = unwrapped(said)
check("the first is 7" in said and "read as 1.2," in said, "the names and a doubtful comma keep their meaning", said)
equal(column(write("t.csv", '"host","n"\n"a","1"\n"b","2"\n"Total","3"\n'), "host"), ["a", "b"], "a sum is no node")
says(2, "has links", "a table of links is refused", "topology", write("l.csv", "from,to\na,b\n"), "-o", "nodes.csv")

# ---- a line of any form above the header is a title ----
for title in ["[hosts]", "[site:eu]", "Export date=2024", '{"exported": "today"}', "Hosts,production", "a, b, c, d",
              "<draft>", "{draft}", "NODES and links", "graph [v2]", "*network plan", "2024", "Hosts:", "a -> b"]:
    equal(column(write("t.csv", f"{title}\nhost,zone\na,x\nb,y\n"), "host"), ["a", "b"], f"nodes below {title}")
    says(0, "nodes 3 links 2", f"links below {title}", "topology",
         write("t.csv", f"{title}\nsource,target\na,b\nb,c\n"))
equal(column(write("t.txt", "Our machines\nhost\na\nb\n"), "host"), ["a", "b"], "one column below a title")

# ---- `topology` judges the whole file, and gives the cause that `check` gives ----
write("ring.json", json.dumps({"nodes": [{"id": f"n{i}"} for i in range(400)],
                               "links": [{"source": f"n{i}", "target": f"n{(i + 1) % 400}"} for i in range(400)]}))
says(0, "links 400", "links behind many nodes", "topology", "ring.json")
for name, content in {"t.json": '[{"name": "Oslo", "server": "a"}, {"name": "Oslo", "server": "b"}]',
                      "t.csv": "host,zone,rack,role\nx,p,q,r\nx,s,t,u\n",
                      "t.yaml": "hosts:\n- {name: a}\n- {zone: b}\n"}.items():
    cause = banyan("check", BASE, f"--set=overlay.node-table={write(name, content)}").stderr.partition(name)[2]
    says(2, " ".join(cause.split()) or "a cause", f"the cause in {name}", "topology", name)
end()
