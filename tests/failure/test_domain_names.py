# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up, the figures and `why` name domains and sites.  A note says if a failure hits only leaves."""
from pathlib import Path

from by_hand import scenario
from lab import ask, banyan, check, end, equal, query, text, write
from racks import RACK, TREE, listed, where

CRASH = "[failure f] kind = crash; "
RACKS = "domains = column(rack); "


def words(output):
    return " ".join(output.split())


def printed(keys, *options):
    done = banyan("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, *options)
    return words(done.stdout + done.stderr) if done.returncode == 0 else f"status {done.returncode}"


def caption(name):
    return words(Path(f"out/plots/{name}.caption.md").read_text("utf-8"))


# ---- the set-up ----

MIXED = "[sweep] failure.f.domains = off, column(rack); failure.f.count = 2, 1; zip = yes"
for keys, *parts in ((f"{CRASH}{RACKS}count = 2; spare = none", "2 racks (4 nodes)"),
                     (f"{CRASH}{RACKS}fraction = 50 %", "50 % of the racks"),
                     (f"{CRASH}domains = 3; count = 1", "1 of 3 equal blocks"),
                     (f"{CRASH}domains = 3; nodes = 1, 9", "nodes 1, 9, grouped by block, crash"),
                     (f"{CRASH}domains = 3; nodes = 4..11; fraction = 50 %", "50 % of the blocks among nodes 4 to 11",
                      "the network has 3 equal blocks"),
                     ("[failure f] kind = churn; domains = 3; nodes = 4..7; session = 5 s; downtime = 1 s",
                      "nodes 4 to 7, grouped by block, leave"),
                     ("[failure f] kind = pause; domains = 3; nodes = 4..11; count = 1; until = 2 s",
                      "1 block among nodes 4 to 11", "the network has 3 equal blocks"),
                     (f"{CRASH}nodes = place(west)", "site west (4 nodes) crashes"),
                     (f"{CRASH}{RACKS}[sweep] failure.f.count = 1, 2", "1 or 2 racks", "racks hit"),
                     (CRASH + MIXED, "2 nodes crash", "or 1 rack"),
                     (f"{CRASH}fraction = 50 %; [sweep] failure.f.domains = column(rack), off",
                      "50 % of the racks", "50 % of the nodes"),
                     ("[failure f] kind = pause; domains = sites; count = 1; until = 2 s", "1 site"),
                     (f"[failure f] kind = churn; {RACKS}session = 5 s; downtime = 1 s", "racks leave"),
                     ("[failure f] kind = link-cut; links = place(east)-place(west)",
                      "between site east and site west")):
    said = printed(TREE + keys)
    check(all(part in said for part in parts), f"the set-up says: {parts[0]}", said)

for column, plural in ("facility", "facilities"), ("bay", "bays"), ("switch", "switches"):
    write("nouns.csv", f"name,{column}\na,x\nb,y\nc,z\n")
    said = printed(f"[overlay] node-table = nouns.csv; {CRASH}domains = column({column}); count = 2")
    check(f"2 {plural} " in said, f"the plural of {column}", said)

said = printed(f"{TREE}{CRASH}{RACKS}count = 7")
check("asks for 7 racks, but could hit only 6" in said, "a warning says that there are too few racks", said)

# ---- figures ----

OUTAGE = ("[network] sites = 4; [overlay] kind = kary-tree; arity = 4; nodes = 100; [protocol] kind = tree; "
          "[failure f] kind = region; place = 2; at = 3 s; until = 6 s; ")
printed(OUTAGE + "[plot outage] x = time; y = delivery_ratio")
text("plot", "out")
check("Site 2 (25 nodes) crashes" in caption("outage"), "a caption names a site by its number", caption("outage"))
check("site 2 (25 nodes) crashes" in words(Path("out/plots/outage.svg").read_text("utf-8")), "so does the figure")

printed(f"{TREE}{CRASH}{RACKS}count = 1; [plot map] x = overlay")
(node,), *_ = query("out")("SELECT node FROM event")
text("plot", "out")
check(f"rack {RACK[node]}" in Path("out/plots/map.svg").read_text(encoding="utf-8").replace("\xa0", " "),
      "a map names the rack that is down")

said = printed(TREE + "[failure f] at = 2 s; links = place(east)-place(west); "
               "[variant a] [variant b] overlay.arity = 3; "
               "[sweep] failure.f.kind = crash, crash, link-cut; failure.f.domains = off, column(rack), off; "
               "failure.f.count = 2, 1, 0; zip = yes")
check("applies only" not in said, "off and 0 fill a zipped list without a note", said)
check("crash off 2 nodes" in said and "link-cut – –" in said, "the row of a cut has no victims", said)
said += words(text("compare", "out") + text("why", "out", "--point", 2))
check("kind = link-cut" in said and "0 nodes" not in said, "nor has its description", said)
text("plot", "out")
drawn = words(Path("out/plots/summary.svg").read_text("utf-8"))
check(all(part in drawn for part in ("victims: 2 nodes", "victims: 1 rack", "failure: link-cut")),
      "the main figure names each of three zipped failures, and puts nodes and racks on no common axis")
check("failure: crash, victims: 1 rack" in drawn and "vary together" not in drawn + caption("summary"),
      "its rows say all that the zipped keys do", drawn)

ZIPPED = (TREE + "[failure f] at = 2 s; links = place(east)-place(west); "
          "[plot cut] x = cdf(hops); at = failure.f.kind = link-cut; "
          "[sweep] failure.f.kind = crash, link-cut; zip = yes; failure.f.count = 2, ")
said = printed(ZIPPED + "3")
check("failure.f.count applies only" in said, "another value for a kind without the key gets a note", said)
text("plot", "out")
check("Failure: link-cut." in caption("cut"), "a figure of the cut has no victims", caption("cut"))

# ---- why ----

# Node 1 has the descendants 3, 4 and 7 to 10.  Its rack also has node 4.
ONE_RACK = f"{TREE}[protocol] kind = tree; {CRASH}{RACKS}nodes = {listed(where(RACK, 'west-r0'))}; count = 1"
equal(ask("why", scenario(ONE_RACK), "-j", 1)["culprits"],
      [{"domain": "rack west-r0", "missed": 10 * 5, "cause": "node_down", "nodes_hit": 5}],
      "why charges the misses to the rack")
check("rack west-r0 was down" in words(text("why", scenario(ONE_RACK), "--variant", "default")), "and prints its name")

write("odd.csv", 'name,rack\na,x\nb,"<b>\'$(y)\x1b[2J"\nc,z\n')
ODD = "[overlay] node-table = odd.csv; "
for command in (("why", scenario(f"{ODD}{CRASH}{RACKS}nodes = 1; count = 1"), "--variant", "default"),
                ("worst", "s.ini", "--crash", 1, "--domains", "column(rack)", "--set", "failure.f.count=0")):
    output = text(*command)
    check("rack <b>'$(y)" in output and "\x1b" not in output, f"{command[0]} prints a name as text", output)

# ---- only leaves ----

said = printed(OUTAGE, "--strict")
check("'f' hit only leaves" in said and "by-site = yes" in said, "a site of leaves gets a note with a remedy", said)
check("only leaves" in printed(TREE + "[failure f] kind = pause; nodes = 11; until = 2 s"), "so does a pause of a leaf")
check("only leaves" in printed(f"{TREE}[network] loss = 30 %; {CRASH}nodes = 11"), "and a fixed tree with loss")
for why_not, keys in (("the site has inner nodes", OUTAGE + "[overlay] by-site = yes"),
                      ("other runs hit inner nodes", f"{TREE}[scenario] replications = 20; {CRASH}{RACKS}count = 1"),
                      ("the protocol builds its own tree", f"{TREE}[protocol] kind = tree; join = latency; "
                       f"repair = root; recover = yes; [workload w] start = 20 s; {CRASH}nodes = 6..11; at = 21 s"),
                      ("the root has one child", "[overlay] nodes = 6; [protocol] kind = tree; via-root = yes; "
                       f"repair = root; [workload w] source = 3; start = 30 s; {CRASH}nodes = 0"),
                      ("a tree that can change has missed something", f"{TREE}[network] loss = 30 %; [protocol] "
                       f"kind = tree; repair = root; recover = no; {CRASH}nodes = 11"),
                      ("a mesh has no leaves", f"[overlay] kind = ring; nodes = 9; {CRASH}nodes = 4"),
                      ("a star has no inner node", f"[overlay] kind = star; nodes = 9; {CRASH}nodes = 4"),
                      ("nothing fails", f"{TREE}{CRASH}{RACKS}count = 0")):
    said = printed(keys)
    check("Failures" in said and "leaves of" not in said, f"no note on leaves if {why_not}", said)
end()
