# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets of nodes as the ends of a link in link-cut."""
from by_hand import scenario
from lab import banyan, check, end, near, write
from racks import MESH, NODES, RACK, SITE, TABLE, TREE, reached, rows_of, same, tells, where

CUT = "[failure f] kind = link-cut; "
EAST, WEST = where(SITE, "east"), where(SITE, "west")
WAN = "links = place(east)-place(west)"


def pairs(first, second):
    return "links = " + ", ".join(f"{a}-{b}" for a in first for b in second if a != b)


for name, overlay in (("tree", TREE), ("mesh", MESH)):
    rows = rows_of(f"{overlay}{CUT}{WAN}")
    links = [(a, b) for a, b in rows("SELECT a, b FROM link") if {SITE[a], SITE[b]} != {"east", "west"}]
    near(rows("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0],
         (len(reached(links, ())) - 1) / (NODES - 1),
         f"the delivery ratio of a {name} is that of a search without the cut links", absolute=1e-12)

rows = rows_of(f"[network] sites = 3; [overlay] kind = complete; nodes = 30; {CUT}links = place(0)-place(1)")
near(rows("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0], 1,
     "a flood finds the way through the third site", absolute=0)

BASE = MESH + "[scenario] replications = 2; [network] latency = uniform(10 ms, 90 ms); loss = 2 %; "
SPAN = CUT + "at = 2 s; until = 6 s; "
SETS = ("[nodes left] members = 0..3; [group right] members = 6..9; "
        "[workload g] kind = publish; group = right; source = 6; ")
for links, first, second in (("0..3-4..7", range(4), range(4, 8)),
                             ('"0..3-4..7"', range(4), range(4, 8)),
                             ("nodes(left) - members(right)", range(4), range(6, 10)),
                             ("nodes(others)-0", range(4, NODES), [0]),
                             ("where(rack = east-r0)-where(rack = west-*)", where(RACK, "east-r0"), WEST),
                             ("h-0-place(west, north)", [0], where(SITE, "west", "north")),
                             ("h-0..h-2-h-3..h-8", range(3), range(3, 9)),
                             ("(h-0, h-5)-(1, h-6..h-9)", [0, 5], [1, 6, 7, 8, 9]),
                             ("0..6-4..9", range(7), range(4, 10)),
                             ("all-3", range(NODES), [3])):
    same(f"{links} equals its pairs", f"{BASE}{SETS}{SPAN}links = {links}", BASE + SETS + SPAN + pairs(first, second))

same("pairs and sets in one list", f"{BASE}{SPAN}links = 0-2, place(east)-place(west), 5..5-0",
     f"{BASE}{SPAN}{pairs(EAST, WEST)}, 0-2, 5-0")

write("gaps.edges", "1 2\n2 3\n3 4\n4 9\n")
GAPS = "[overlay] kind = file; path = gaps.edges; numbers = file; "
same("a list has the numbers of the file", f"{GAPS}{CUT}links = (1, 2)-(3, 4)", f"{GAPS}{CUT}{pairs([1, 2], [3, 4])}")

for setting in ("[protocol] kind = tree; repair = neighbor",
                "[protocol] over = connection",
                "[protocol] kind = gossip",
                "[network] upload = 100 kbit/s; [link 0-1] bandwidth = 10 kbit/s; [overlay] degree = 11",
                "[failure g] kind = link-cut; links = 0..5-6..11; at = 4 s; until = 8 s",
                "[failure f] until = off; [protocol] kind = plumtree",
                "[failure f] at = 0 s",
                "[failure f] at = 500 s; until = off; [scenario] duration = 20 s"):
    same(f"with {setting}", f"{BASE}{SPAN}{WAN}; {setting}", f"{BASE}{SPAN}{pairs(EAST, WEST)}; {setting}")

tells(2, f"{TABLE}{CUT}links = east-west", "links", "write place(east)-place(west)")
tells(2, f"{TABLE}{SETS}{CUT}links = left-right", "links", "write nodes(left)-members(right)")
tells(2, f"{CUT}links = east-west", "links", "place(east)-place(west)")
tells(2, f"{TABLE}{CUT}links = place(east)-place(wets)", "links", "'wets'", "'west'")
tells(2, f"[network] sites = 3; {CUT}links = place(0)-place(3)", "links", "unknown site or place '3'")
tells(2, f"{TABLE}{CUT}links = where(rak = a)-3", "links", "'rak'")
tells(2, f"{TABLE}{CUT}links = where(rack = east-r0, dc = west)-3", "links", "no node meets")
tells(2, f"{CUT}links = nodes(a)-2", "links", "unknown set of nodes 'a'")
tells(2, f"{CUT}links = members(a)-2", "links", "unknown group 'a'")
tells(2, f"{CUT}links = 0..1-2..3", "links", "unknown node 3")
tells(2, f"{CUT}links = 0..1-", "links", "is not a link")
same("a list can stand in quotes", f'{BASE}{SPAN}links = "0-1, 2..3-4"', f"{BASE}{SPAN}links = 0-1, 2..3-4")
same("so can each link", f'{BASE}{SPAN}links = "0-1", "2..3-4"', f"{BASE}{SPAN}links = 0-1, 2..3-4")
tells(2, f"{CUT}links = 1-1", "links", "is not a link")
tells(2, f"{CUT}links = random(1)-2", "links", "is not a link")
tells(2, "[failure f] kind = link-down; target = 0..1-2", "target", "use kind = link-cut")
tells(0, f"[nodes a] members = 0 %; {CUT}links = 1-nodes(a)", "links", "second end of a link has no node")
tells(0, f"{TABLE}{CUT}links = place(east)-0..2", "links", "overlap in h-0")

for keys, fault in ((f"{GAPS}{CUT}links = 5..6-1..2", "unknown node 5"),
                    (f"{TABLE}{CUT}links = 0-1, , place(east)-place(west)", "'' is not a link")):
    lines = banyan("check", scenario(keys)).stderr.splitlines()
    said = [line for line in lines if line and not line.startswith("note:")]
    check(len(said) == 1 and fault in said[0], f"one fault gets one message: {fault}", said)
end()
