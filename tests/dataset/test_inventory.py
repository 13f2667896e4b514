# SPDX-License-Identifier: GPL-3.0-or-later
"""Which objects of a JSON or YAML file, or which lines of Ansible's INI form, become the nodes."""
from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from typing import Any, Callable

from lab import BANYAN, HERE, SLOW, banyan, check, end, equal, run, write
from screen_reader import unwrapped

shutil.copytree(f"{HERE}/inventories", ".", dirs_exist_ok=True)
BASE = write("base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
             "[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n")


def document(value: Any) -> str:
    return write("t.json", json.dumps(value))


def output(source: str, *keys: str) -> tuple[int, str]:
    done = banyan("check", BASE, f"--set=overlay.node-table={source}", *(f"--set={key}" for key in keys))
    return done.returncode, unwrapped(done.stdout) + done.stderr


def reads(what: str, source: str, count: int, first: str, note: str = "") -> None:
    status, text = output(source)
    found = re.search(r"Node table .*: (\d+) nodes?\b.*the first is (.*)", text)
    check(status == 0 and found is not None and found.groups() == (str(count), first) and note in text, what, text)


def refuses(what: str, source: str, part: str) -> None:
    status, text = output(source)
    check(status == 2 and part in text, what, text)


def selects(source: str, selections: dict[str, str]) -> None:
    keys = [f"nodes.s{i}.members=where({condition})" for i, condition in enumerate(selections)]
    text = output(source, *keys)[1]
    check(re.findall(r"nodes s\d+: (.*)", text) == list(selections.values()), f"the columns of {source}", text)


# ---- one file of each shape, also with `topology` ----
for name, count, first in [("groups.yml", 5, "oak.example"), ("overlapping-groups.yml", 3, "anvil"),
                           ("regions.json", 4, "f1"), ("defaults-beside-hosts.yml", 3, "kiln"),
                           ("cluster-items.json", 2, "pool-a"), ("outputs.json", 3, "skiff"),
                           ("hosts-with-servers.yml", 3, "mill"), ("ansible.ini", 5, "jump.example"),
                           ("table(two-lists.yml, rows = senders listeners)", 3, "horn")]:
    reads(name, name, count, first)
    shown = banyan("topology", name)
    check(re.match(rf"content +{count} nodes .*the first is {first}\n", shown.stdout) is not None, f"topology {name}",
          shown)
refuses("two lists", "two-lists.yml", "'senders' (1), 'listeners' (2); choose one or more with table(FILE, rows =")
check("'senders' (1)" in banyan("topology", "two-lists.yml").stderr, "topology names them too")
reads("a range", "range.yml", 8, "edge01.example")
refuses("a range outside of Ansible", document({"nodes": {"a": {}, "w[1:3]": {}}}), "'w[1:3]' is a range")

# ---- inherited values, nested values and groups ----
selects("groups.yml", {"upload = 1 Gbit/s": "oak.example", "upload = 100 Mbit/s": "elm.example",
                       "upload = 10 Mbit/s, group = viewers": "wren.example, lark.example, tern.example"})
selects("overlapping-groups.yml", {"seeds = yes": "anvil, chisel", "archives = no": "anvil, bellows"})
selects("regions.json", {"Code = delta": "d1", "Regions = 7": "f1, f2, f3"})
selects("defaults-beside-hosts.yml", {"role = viewer": "loom, lathe", "upload = 20 Mbit/s": "loom"})
selects("cluster-items.json", {"topology.kubernetes.io/zone = down": "pool-b", "metadata.name = pool-a": "pool-a"})
selects("table(two-lists.yml, rows = senders listeners)", {"group = listeners": "owl, bat"})
for name in "ansible.ini", "ansible.yml", "ansible.json":
    selects(name, {"uplink = 1": "jump.example", "uplink = 5": "tv1, tv2", "uplink = 50": "relay2",
                   "uplink = 100": "relay1", "zone = far north": "tv2", "note = spare box": "relay2",
                   "ansible_port = 2222": "relay2", "group = relays": "relay1, relay2", "site = no": "jump.example"})
    reads(f"one group of {name}", f"table({name}, rows = site)", 4, "relay1")
equal(run(BASE, "--set=overlay.node-table=ansible.ini", "--set=network.upload=column(uplink, Mbit/s)")(
    "SELECT round(1000 * value) FROM metric WHERE name = 'latency_max_ms'"), [(4 * 10000 + 8000 + 80 + 160 + 1600,)],
    "1 kB passes uplinks of 1, 100, 50 and 5 Mbit/s")
selects(write("t.ini", "[b]\nx\ny\n[a]\nx\ny\n[c]\ny\n[b:vars]\nv=b\n[a:vars]\nv=a\n[c:vars]\nv=c\n"
              "ansible_group_priority=0\n"), {"v = b": "x, y"})
# The longest path from `all` is the depth of a group: a is below top and middle, and so wins over z.
for parents in "[near:children]\na\n[middle:children]\na\n", "[middle:children]\na\n[near:children]\na\n":
    selects(write("t.ini", f"[a]\nx\n[z]\nx\ny\n{parents}[top:children]\nmiddle\nz\n[a:vars]\nv=a\n[z:vars]\nv=z\n"),
            {"v = a": "x", "v = z": "y"})
selects(document([{"name": "a", "Upload (Mbps)": 1, "nic": {"upload": 2}},
                  {"name": "b", "Upload (Mbps)": 2, "nic": {"upload": 1}}]), {"upload = 1": "a", "nic.upload = 1": "b"})

# ---- the shapes of other programs ----
A, B, C = ({"name": name, "zone": "z"} for name in "abc")
ABC = [A, B, C]
for what, value, first, note in [
    ("names", ["a", "b", "c"], "a", ""),
    ("names below a title", ["host", "a", "b", "c"], "a", ""),
    ("addresses", {"hosts": {"a": "192.0.2.1", "b": "192.0.2.2", "c": "2001:db8::1"}}, "a", ""),
    ("a host with only an address", {"a": {"ip": "192.0.2.1"}, "b": {"zone": "z"}, "c": None}, "a", ""),
    ("a host with only a null", {"a": {"zone": None}, "b": {"zone": "z"}, "c": {}}, "a", ""),
    ("one key per element", {"hosts": [{"a": {"zone": "z"}}, {"b": None}, "c"]}, "a", ""),
    ("a group called nodes", {"nodes": {"hosts": {"a": None, "b": None}}, "etcd": {"hosts": ["a", "c"]}}, "a", ""),
    ("the same with objects", {"servers": {"hosts": [A, B]}, "agents": {"hosts": [C]}}, "a", ""),
    ("a host called nodes", {"hosts": {"nodes": None, "b": None, "c": None}}, "nodes", ""),
    ("data centres", {"dcs": [{"name": "x", "hosts": [A]}, {"name": "y", "hosts": [B, C]}]}, "a", "'dcs' (2)"),
    ("named objects with servers", [{**one, "servers": [f"s{i}"]} for i, one in enumerate(ABC)], "a", "rows = servers"),
    ("shared time servers", {"items": [{**one, "ntp": {"servers": ["t"]}} for one in ABC]}, "a", ""),
    ("servers of one host", {"items": [{**A, "servers": ["t"]}, B, C]}, "a", "rows = servers"),
    ("servers beside the table", {"items": ABC, "dns": {"servers": ["192.0.2.1"]}}, "a", "rows = servers"),
    ("defaults beside a list", {"defaults": {"zone": "y"}, "fleet": ABC}, "a", ""),
    ("columns", {"host": ["a", "b", "c"], "zone": ["x", "y", "z"]}, "a", ""),
    ("columns of pandas", {"host": {"0": "a", "1": "b", "2": "c"}, "up": {"0": 1, "1": 2, "2": 3}}, "a", ""),
    ("titles and rows", {"columns": ["host", "up"], "data": [["a", 1], ["b", 2], ["c", 3]]}, "a", ""),
    ("numbers before a nested name", [{"number": i + 5, "site": one} for i, one in enumerate(ABC)], "5", ""),
    ("Kubernetes API", {"items": [{"metadata": one, "spec": {}} for one in ABC]}, "a", ""),
    ("Terraform", {"ips": {"sensitive": False, "type": ["list", "string"], "value": ["a", "b", "c"]}}, "a", ""),
    ("EC2", {"Reservations": [{"ReservationId": f"r-{ids}", "Groups": [], "Instances": [
        {"AmiLaunchIndex": i, "InstanceId": f"i-{one}", "State": {"Name": "running"}} for i, one in enumerate(ids)]}
        for ids in ("ab", "c")]}, "i-a", ""),
    ("Consul", [{"Node": {"Node": one, "Address": ""}, "Service": {"Service": "web"}, "Checks": [{"Name": "serf"}]}
                for one in "abc"], "a", ""),
    ("Prometheus", [{"targets": ["a:9100", "b:9100"], "labels": {"job": "x"}}, {"targets": ["c:9100"]}], "a:9100", ""),
    ("Elasticsearch", {"_nodes": {"total": 3}, "nodes": {f"id{i}": one for i, one in enumerate(ABC)}}, "id0", ""),
    ("containerlab", {"name": "lab", "topology": {"nodes": {one: {"kind": "linux"} for one in "abc"},
                                                  "links": [{"endpoints": ["a:e1", "b:e1"]}]}}, "a", ""),
]:
    reads(what, document(value), 3, first, note)
selects(document([{"targets": ["a"], "labels": {"job": "x"}}, {"targets": ["b"], "labels": {"job": "y"}}]),
        {"job = y": "b"})
reads("anchors", write("t.yaml", "defaults: &d {zone: z}\nnodes:\n- {<<: *d, host: a}\n- {<<: *d, host: b}\n"), 2, "a")
selects(write("t.yaml", "hosts:\n  a: &d {zone: x}\n  b: {<<: *d, zone: y}\n  c: {zone: z, <<: *d}\n"),
        {"zone = x": "a", "zone = y": "b", "zone = z": "c"})

# ---- what is ambiguous is refused, and the advice works ----
for what, value, offered, rows in [
    ("two keys for hosts", {"nodes": ABC, "servers": [A]}, "'nodes' (3), 'servers' (1)", "nodes"),
    ("groups without a key", {"x": {"a": {}, "b": {}}, "y": {"c": {}}}, "'x' (2), 'y' (1)", "x y"),
    ("the same under a key", {"servers": {"x": {"a": {}, "b": {}}, "y": {"c": {}}}}, "'x' (2), 'y' (1)", "x y"),
    ("groups of addresses", {"x": {"a": "192.0.2.1", "b": "192.0.2.2"}, "y": {"c": "::1"}}, "'x' (2), 'y' (1)", "x y"),
    ("lists of names", {"web": ["a", "b"], "db": ["c"]}, "'web' (2), 'db' (1)", "web db"),
    ("members", {"web": {"members": ["a", "b"]}, "db": {"members": ["c"]}}, "'members' (3)", "members"),
    ("a list beside settings", {"fleet": ABC, "ntp": {"servers": ["t"]}}, "'fleet' (3), 'servers' (1)", "fleet"),
    ("scalars", {"nodes": {"a": 1, "b": 2, "c": 3}}, "'nodes' (3)", "nodes"),
    ("a version among the hosts", {"version": 1, "a": A, "b": B, "c": C}, "'.' (the top level, 3)", "."),
    ("Compose", {"services": {"a": {"image": "i"}, "b": {}, "c": {}}, "volumes": {"v": None}}, "'services' (3)",
     "services"),
    ("Compute Engine", {"items": {"zones/x": {"instances": [A, B]}, "zones/y": {"instances": [C]}}}, "'instances' (3)",
     "instances"),
    ("a path", {"old": {"fleet": [C]}, "new": {"fleet": ABC}, "n": 1}, "'fleet' (4)", "new.fleet"),
]:
    refuses(what, document(value), offered)
    reads(f"{what}, chosen", f"table(t.json, rows = {rows})", 3, "a")
check("'web' (2)" in banyan("topology", document({"web": [A, B], "db": [C], "n": 1})).stderr, "topology offers them")
reads("groups as nodes", "table(groups.yml, rows = children)", 2, "relays")
reads("the top level", f"table({document({'x': {'machines': ['v']}, 'y': {'machines': ['w']}})}, rows = .)", 2, "x")
refuses("an unknown key", "table(regions.json, rows = Nodes Nodez)", "no objects or names under 'Nodez'")
refuses("rows of CSV", f"table({write('t.csv', 'host')}, rows = hosts)", "'rows' is supported only with")
refuses("repeated objects", document({"x": {"hosts": [A]}, "y": {"hosts": [A]}}), "the name 'a' is repeated")
refuses("no hosts", document({"all": {"hosts": {}}}), "no hosts in the inventory")

# ---- INI ----
for text, part in {"[a]\nx\ny zone\n": "t.ini:3: 'zone' is not a variable", "[a]\nx\ny z='\n": "t.ini:3: closing",
                   "[a]\nx\n[b:vars]\nv=1\n": "t.ini:3: unknown group 'b'",
                   "[a]\nx\nw[3:1]\n": "t.ini:3: 'w[3:1]' is not a valid range",
                   "[a]\nx\n[a:var]\n": "t.ini:3: unknown section",
                   "[a:children]\nb\n[b:children]\na\n": "contains itself"}.items():
    refuses(part, write("t.ini", text), part)
refuses("an unknown group", "table(ansible.ini, rows = relay)", "did you mean 'relays'?")
reads("no sections", write("t.ini", "a zone=x\nb zone=y\n"), 2, "a")
reads("a table below a title", write("t.csv", "[hosts]\nhost,zone\na,x\nb,y\n"), 2, "a")


# ---- scale: each host has a role and a rack, and the racks grow with the hosts ----
def as_ini(count: int) -> str:
    return write("big.ini", "".join(f"[rack{i // 10}]\nh{i} up={i}\n[role{i % 3}]\nh{i}\n" for i in range(count)))


def as_nested(count: int) -> str:
    return document({"racks": [{"name": f"r{i}", "vars": {f"own{i}": 1}, "servers": [
        {"name": f"h{i}.{k}", "nic": {f"port{i}": k}} for k in range(10)]} for i in range(count // 10)]})


def cost(make: Callable[[int], str], count: int) -> float:
    child = subprocess.Popen([BANYAN, "check", BASE, f"--set=overlay.node-table={make(count)}"],
                             stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(child.pid, 0)
    assert status == 0
    return usage.ru_utime + usage.ru_stime


def as_ranges(count: int) -> str:
    return write("big.ini", f"[a]\nh[1:{count}] up=1\n[b]\nh[1:{count}:2]\n[all:vars]\nnet={{'up': 1}}\n")


reads("too many groups for columns", as_ini(2000), 2000, "h0", "103 of the smallest groups")
for make in (as_ini, as_nested, as_ranges) if SLOW else ():
    small, large = cost(make, 10**4), cost(make, 10**5)
    check(large <= 15 * small, f"ten times the hosts cost at most 15 times as much: {small:.2f} s, {large:.2f} s")
end()
