# SPDX-License-Identifier: GPL-3.0-or-later
"""The rack maps of Cassandra, Slurm and Hadoop are node tables."""
import csv
import pathlib

from by_hand import scenario
from lab import check, end, equal, run, says, text, write


def rows(content, encoding="utf-8"):
    pathlib.Path("map.conf").write_bytes(content.encode(encoding))
    pathlib.Path("nodes.csv").unlink(missing_ok=True)
    text("topology", "map.conf", "-o", "nodes.csv")
    with open("nodes.csv", encoding="utf-8", newline="") as file:
        return [" ".join(row).strip() for row in csv.reader(file)]


def saved_forms(content):
    """The same lines as Windows and spreadsheets save them."""
    lines = content.splitlines()
    yield "CR LF and a byte order mark", rows("\r\n".join(lines), "utf-8-sig")
    yield "no-break spaces", rows(content.replace(" ", "\N{NO-BREAK SPACE}"))
    yield "TABs", rows(content.replace(" : ", ":").replace(" ", "\t "))
    yield "empty cells", rows("".join(f"{line};;\n;;\n" for line in lines))
    yield "quotes", rows("".join(f'"{line}",\n' for line in lines))
    yield "indented quotes", rows("".join(f' \t"{line}"\n' for line in lines))


def refused(content, part, what):
    says(2, part, what, "topology", write("map.conf", content))


def crashed_nodes(table, column):
    """Returns how many nodes a crash of one domain has hit, in 20 runs."""
    file = scenario(f"[scenario] duration = 20 s; replications = 20; [overlay] kind = ring; nodes = 3; node-table = "
                    f"{table}; [failure f] kind = crash; at = 1 s; spare = none; count = 1; domains = column({column})")
    found = run(file, "-j", 1)("SELECT value FROM metric WHERE name = 'failure_f_nodes'")
    return {value for value, in found}


CASSANDRA = """# hosts
192.0.2.1=east:r1
192.0.2.2 = east : r2
! an address of IPv6
2001\\:db8\\:\\:1=west:r3
default=east:r1
"""
HOSTS = ["host dc rack", "192.0.2.1 east r1", "192.0.2.2 east r2", "2001:db8::1 west r3"]
equal(rows(CASSANDRA), HOSTS, "Cassandra's hosts have a data centre and a rack, and the default is no host")
for form, found in saved_forms(CASSANDRA):
    equal(found, HOSTS, f"also with {form}")

for what, line in {"an escaped colon": "192.0.2.1=east\\:r1", "a blank for the =": "192.0.2.1 east:r1",
                   "a colon for the =": "192.0.2.1: east:r1", "a continued value": "192.0.2.1=east:\\\n  r1",
                   "a continued key": "192.0.2.1=\\\n  east:r1"}.items():
    equal(rows(line + "\n192.0.2.2=east:r2\n"), HOSTS[:3], f"a line can have {what}")
equal(rows("a=east:r#1\nb=east:r#2\n")[1:], ["a east r#1", "b east r#2"], "a # within a name begins no comment")
equal(rows("a=east:r1 # old\nb=east:r1\n")[1:], ["a east r1 # old", "b east r1"], "nor does one after it, as in Java")
equal(rows("a=Z\\u00FCrich:r1\nb=east:r2\n")[1], "a Zürich r1", "an escape of Java stands for its character")
says(0, "links", "addresses with ports are no racks", "topology",
     write("g.txt", "192.0.2.1 oak:80\n192.0.2.2 oak:80\n"))

write("same.properties", "a=east:r1\nb=east:r2\nc=west:r1\n")
equal(crashed_nodes("same.properties", "rack"), {1}, "racks with one name in two data centres fail apart")
equal(crashed_nodes("same.properties", "dc"), {1, 2}, "a data centre fails as a whole")
says(0, "'east:r1'", "a note gives the names of such racks", "topology", "same.properties")

refused("a=east:r1\nb=east\n", "map.conf:2: 'b=east'", "a host needs a rack")
refused("a=east:r1\nb=east:r1,old\n", "map.conf:2: ", "a further cell is no part of the rack")
refused("a=east:r1\na=west:r2\n", "repeated from line 1", "a host has one line")
refused("Our racks\na=east:r1\nb=east:r1\n", "map.conf:1: 'Our racks'", "a title is no host")
refused('a=east:r1\n"\n', "map.conf:2: ", "a single quote is no empty cell")
says(0, "named by the column 'host'", "half of the lines make no rack map", "topology",
     "table(" + write("map.conf", "host\nproxy=gate:3128\n") + ", name = host)")
refused("default=east:r1\n", "no hosts", "the default alone is no map")
equal(rows("[all:vars]\nproxy=gate:3128\ncache=gate:6379\nlog=gate:514\n[web]\noak\n")[1].split()[0], "oak",
      "the variables of Ansible are no hosts")
says(0, "links", "nor are the attributes of a graph", "topology",
     write("g.dot", 'graph {\na [\nlabel="a:80"\ncolor="red:blue"\ntooltip="x:y"\nURL="a:b"\nid="a:1"\n]\na -- b\n}\n'))

says(0, "'oak=/r1', 'elm=/r2'", "a note lists the names of Ambari's map, which are whole lines", "topology",
     write("map.conf", "[network_topology]\noak=/r1\nelm=/r2\n"), "-o", "other.csv")

SLURM = """# two leaves
SwitchName=s0 Nodes=h[08-10,7],login LinkSpeed=100  # the old rack
switchname=s1 nodes=r[1-2]n[9-10]
SwitchName=s2 Nodes=solo
SwitchName=top Switches=s[0-1]
"""
HOSTS = ["host switch parent", *(f"{host} s0 top" for host in ("h08", "h09", "h10", "h7", "login")),
         *(f"{host} s1 top" for host in ("r1n9", "r1n10", "r2n9", "r2n10")), "solo s2"]
equal(rows(SLURM), HOSTS, "Slurm's hosts have their switch and its parent")
equal(rows(SLURM.replace(",login", ",\\\n  login")), HOSTS, "a backslash continues a line")
equal(rows(SLURM.replace("s2 Nodes", "s2\\\n  Nodes")), HOSTS, "the indent of a continued line parts its words")
equal(rows("SwitchName=s\\#0 Nodes=h1\n")[1:], ["h1 s#0"], "an escaped # begins no comment")
for form, found in saved_forms(SLURM):
    equal(found, HOSTS, f"also with {form}")

write("fat.conf", "SwitchName=a Nodes=h[1-2]\nSwitchName=b Nodes=h[2-3]\n")
says(0, "'h2' is below both 'a' and 'b'", "a host at two switches gets a note", "topology", "fat.conf")
equal(crashed_nodes("fat.conf", "switch"), {1, 2}, "and fails with the first")
equal(rows(SLURM + "SwitchName=spare Switches=s[0-1]\n"), HOSTS, "the first parent counts")

equal(rows("SwitchName=a Nodes=h[9000000-9000001]\n")[1:], ["h9000000 a", "h9000001 a"], "only a range's length counts")
equal(rows("SwitchName=a Nodes=h" + "[1]" * 32 + "\n")[1:], ["h" + "1" * 32 + " a"], "a name can have 32 ranges")
for hosts in "h[1-", "h[3-1]", "h[]", "h[1,]", "h1]", "h[a-c]", "a,,b", "h[1-99999999999999999999]", "h" + "[1]" * 33:
    refused(f"SwitchName=a Nodes={hosts}\n", "not a valid list", f"{hosts[:30]} is refused")
for hosts in "h[1-2000000000]", "h[0-999999999999999999]", "r[1-100000]n[1-100000]", "x" * 100 + "[1-900000]":
    refused(f"SwitchName=a Nodes=g\nSwitchName=b Nodes={hosts}\n", "more than 1000000 hosts or 64 MiB",
            f"{hosts[-30:]} is refused before it is expanded")
refused("SwitchName=a Nodes=g\nSwitchName=b Switches=s[1-2000000000]\n", "more than", "so are too many switches")
refused("SwitchName=b Switches=c\nSwitchName=a Nodes=g\n", "map.conf:1: unknown switch 'c'", "a child needs its line")
refused("SwitchName=a Nodes=g\nSwitchName=a Nodes=h\n", "map.conf:2: the switch 'a' is repeated", "a switch has one")
for line in "SwitchName=b", "SwitchName=b Nodes=h1, h2", "SwitchName=b,Nodes=h", "Nodes=h", "BlockName=b Nodes=h":
    refused(f"SwitchName=a Nodes=g\n{line}\n", f"map.conf:2: '{line}' is not a switch", f"{line} is refused")

for content, words in (CASSANDRA, "3 nodes in a rack map of Cassandra;"), (SLURM, "10 nodes in a topology of Slurm;"):
    says(0, words, "topology names the form, and no column of names", "topology", write("map.conf", content))
refused(f"SwitchName={'s' * 100} Nodes=h[1-900000]\n", "64 MiB", "the name of the switch counts for each host")
equal(rows('a="east:r1"\n')[1:], ["a east r1"], "a place can be in quotes")

OFFER = "node-table = table(racks.data, name = 1)"
for racks in ("/east/r1", "/east/r1", "/east/r1"), ("/r1", "/r2", "/r3"), ("/east/r1", "/east/r1", "/west/r1"):
    shown = text("topology", write("racks.data", "".join(f"h{i} {rack}\n" for i, rack in enumerate(racks))))
    check(OFFER in shown and "domains = column(2)" in shown, f"Hadoop's {racks} are offered as domains", shown)
equal(crashed_nodes("table(racks.data, name = 1)", 2), {1, 2}, "and that advice reads them")
check("node-table" not in text("topology", write("paths.txt", "/a /b\n/b /c\n")), "links between paths are only links")
check(OFFER not in text("topology", write("racks.data", "a /r1 1\nb /r1 2\nc /r2 3\n")), "three columns are not")
end()
