# SPDX-License-Identifier: GPL-3.0-or-later
"""`extra-links`: the links that it adds, what the protocols do with them, and its errors."""
import collections
import re

from by_hand import expect, metrics, scenario
from lab import check, end, equal, run, says, write
from lab import text as text_of

TREE = "[network] latency = uniform(10 ms, 100 ms); [overlay] kind = kary-tree; arity = 3; nodes = 40; "
CRASH = "[failure f] kind = crash; fraction = 30 %; "
RECORD = "[record] deliveries = yes; "
DELIVERIES = "SELECT * FROM delivery"


def results(text):
    return run(scenario(text + RECORD), "-j1")


def links(text):
    return {tuple(sorted(pair)) for pair in results(text)("SELECT a, b FROM link")}


own, few, many = (links(f"{TREE}extra-links = {count}; ") for count in (0, 10, 100))
check(own == {((v - 1) // 3, v) for v in range(1, 40)}, "0 adds no link")
check((len(few), len(many)) == (39 + 10, 39 + 100), "the number of links is exact")
check(own < few < many, "a larger number keeps the links of a smaller one")
check(links(TREE + "extra-links = 250 %; ") == many, "a percentage is one of the nodes")
check(len(links(TREE + "extra-links = 741; ")) == 40 * 39 / 2, "all pairs can be linked")
check(links(TREE + "extra-links = 10; [scenario] seed = 2; ") != few, "another seed draws other links")
check(links(TREE + "extra-links = 10; seed = 7; [scenario] seed = 2; ") == links(TREE + "extra-links = 10; seed = 7; "),
      "unless the overlay has its own")
members = links(TREE + "extra-links = 50 %; [group g] members = 10..29; overlay = members; [workload w] group = g; "
                "source = 10; ")
check(len(members) == 19 + 10 and all(10 <= a and b <= 29 for a, b in members), "the overlay of a group gets them")

# A chain of four nodes has three unlinked pairs: 100 runs each, with a standard deviation of 8.
rows = results("[scenario] replications = 300; [overlay] nodes = 4; extra-links = 1; [workload w] publications = 1; ")
drawn = collections.Counter(rows("SELECT min(a, b), max(a, b) FROM link WHERE abs(a - b) > 1"))
check(len(drawn) == 3 and all(70 < count < 130 for count in drawn.values()), "all pairs are equally likely", drawn)

expect("a flood uses all links", TREE + "extra-links = 10", messages=10 * (2 * 49 - 39), delivery_ratio=1)
check(results(TREE + "extra-links = 0; " + CRASH)(DELIVERIES) == results(TREE + CRASH)(DELIVERIES), "0 changes nothing")

MESH = "[network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; degree = 3; nodes = 40; "
PRUNED = "[group g] members = 0, 20..25; overlay = pruned; [workload w] group = g; "
for overlay, keys in ((TREE, ""), (TREE, "recover = yes; "), (MESH, ""), (MESH, "spanning = latency; "),
                      (MESH, "spanning = random; "), (MESH, PRUNED)):
    rest = f"{CRASH}[protocol] kind = tree; {keys}"
    plain = results(overlay + rest)(DELIVERIES)
    check(plain and sorted(plain) == sorted(results(f"{overlay}extra-links = 60; {rest}")(DELIVERIES)),
          f"a tree stays the same: {overlay[-45:]}{keys}")

# Only the link 0-2 can be added.
REPAIR = ("[workload w] start = 20 s; [failure f] kind = crash; nodes = 1; at = 1 s; "
          "[protocol] kind = tree; repair = neighbor; ")
expect("without them, an orphan has no other neighbor", REPAIR, delivery_ratio=0)
expect("repair = neighbor uses them", REPAIR + "[overlay] extra-links = 1", delivery_ratio=1, hops_mean=1)

write("g.csv", "from,to,ms\n0,1,10\n1,2,30\n")
FILE = "[network] latency = link(ms, ms); [overlay] kind = file; path = g.csv; extra-links = 1; "
expect("in a file, a new link has the latency of the shortest path", FILE + "[failure f] kind = crash; nodes = 1",
       delivery_ratio=1, latency_max_ms=40)
write("parts.csv", "from,to\n0,1\n2,3\n")
found = metrics("[overlay] kind = file; path = parts.csv; disconnected = keep; extra-links = 1")
check(found["delivery_ratio"] == 1 and found["overlay_components"] == 1, "a link joins two components")

# Each of the two sites has 10 links, and two more join the sites.  That leaves 23 of the 45 pairs.
SITES = ("[nodes a] members = 0..4; [nodes b] members = 5..9; [network] sites = nodes(a), nodes(b); "
         "[overlay] kind = complete; nodes = 10; by-site = yes; ")
check(len(links(SITES + "extra-links = 23; ")) == 45, "an overlay that is complete in each site has room for them")
says(0, "only 23 unlinked pairs", "if only a run can count them, it warns of more", "run",
     scenario(SITES + "extra-links = 35"), "-o", "crowded", "-j1")
equal(len(links(SITES + "extra-links = 35; ")), 45, "and links all pairs")

write("two.csv", "from,to,ms,lost,rate\n0,1,10,1,5\n1,2,10,1,5\n2,3,10,1,5\n4,5,10,1,5\n")
TWO = "[overlay] kind = file; path = two.csv; disconnected = "
for overlay, pairs, unlinked in (("[overlay] kind = ring; nodes = 8", 28, 20), (TWO + "largest", 6, 3),
                                 ("[overlay] kind = grid; width = 3; height = 3; nodes = 9", 36, 24),
                                 ("[overlay] kind = torus; width = 3; height = 3; nodes = 9", 36, 18),
                                 ("[overlay] kind = hypercube; dimension = 3; nodes = 8", 28, 16)):
    equal(len(links(f"{overlay}; extra-links = {unlinked}; ")), pairs, f"all pairs fit: {overlay}")
    says(2, f"at most {unlinked}", "and check refuses one more", "check",
         scenario(f"{overlay}; extra-links = {unlinked + 1}"))

# 1 kB needs 8 s on each link.  Node 1 is down, so only the extra link is used.
SLOW = FILE + "[network] link-bandwidth = 1 kbit/s; [workload w] publications = 1; "
SLOW += "[failure f] kind = crash; nodes = 1; "
expect("a new link has the bandwidth of all links", SLOW, latency_max_ms=8000 + 40, link_messages=3)
expect("and their loss", FILE + "[network] loss = 100 %", delivery_ratio=0)
says(0, "link-bandwidth", "why finds that limit", "why", scenario(SLOW + "[scenario] deadline = 1 s"), "-j1")

for status, text, part in (
        (2, TREE + "extra-links = 742", "s.ini:9: [overlay] extra-links: 742 links are more than the unlinked pairs"),
        (2, TREE + "extra-links = 742", "at most 741"),
        (2, "[overlay] kind = complete; extra-links = 1", "neighbors already"),
        (2, "[overlay] kind = hyparview; extra-links = 1", "needs a static overlay"),
        (2, TREE + "parents = 2; extra-links = 1", "'parents'"),
        (2, FILE + "directed = yes", "'directed'"),
        (2, TWO + "largest; extra-links = 1; [network] loss = link(lost, %)", "extra-links: the file has no losses"),
        (2, TWO + "largest; extra-links = 1; [network] link-bandwidth = link(rate, Mbit/s)", "has no bandwidths"),
        (2, TWO + "keep; extra-links = 1; [network] latency = link(ms, ms)", "extra-links: the file has 2 components"),
        (0, TWO + "largest; extra-links = 1; [network] latency = link(ms, ms)", ""),
        (2, TREE + "extra-links = 0.5", "percentage"),
        (2, TREE + "extra-links = -1", "whole number"),
        (0, TREE + "extra-links = 1 %", "adds no link"),
        (0, TREE + "extra-links = 5; [protocol] kind = tree", "repair"),
        (0, TREE + "[sweep] overlay.extra-links = 0, 50, 100 %", "50 has no unit")):
    says(status, part, text[-50:], "check", scenario(text))

SWEEP = TREE + "[sweep] overlay.extra-links = "
table = text_of("run", scenario(SWEEP + "1, 100 %"), "-o", "mixed", "-j1")
check(re.findall(r"^ *(\d+(?: %)?)  +100\.0", table, re.M) == ["1", "100 %"], "one link is not 100 %", table)

# Only the complete graph, with 741 links more, delivers everything in one hop.
GOAL = "; [network] latency = 10 ms; [expect g] metric = hops_mean; op = le; value = 1"
for status, values, part in ((0, "1852.5 %, 50 %, 0", "1852.5 %"), (2, "741, 50 %", "cannot be compared")):
    says(status, part, f"tune minimizes {values}", "tune", scenario(SWEEP + values + GOAL), "--minimize",
         "overlay.extra-links", "--fresh", "-j1")

says(0, "extra-links = 40", "why adds links to a tree", "why", scenario(TREE + CRASH), "-j1")
says(0, "extra-links = 20", "and doubles them", "why", scenario(TREE + "extra-links = 10; " + CRASH), "-j1")
says(0, "extra-links", "explain knows another word", "explain", "shortcuts")
end()
