# SPDX-License-Identifier: GPL-3.0-or-later
"""link-cut with an arrow drops the messages of only one direction."""
import random

from by_hand import expect, metrics, scenario
from lab import banyan, check, end, equal, run, says, write

CUT = "[failure f] kind = link-cut; "
NODES = 24


def reachable(arrows, source):
    found = {source}
    while more := {b for a, b in arrows if a in found} - found:
        found |= more
    return found


def flood():
    mesh = f"[overlay] kind = random-regular; degree = 3; nodes = {NODES}; [record] deliveries = yes; " \
           f"[workload w] source = all; publications = {NODES}; "
    links = run(scenario(mesh), "-j", 1)("SELECT a, b FROM link")
    arrows = sorted({*links, *((b, a) for a, b in links)})
    draw = random.Random(1)

    cases = [draw.sample(arrows, count) for count in (25, 35, 45)]
    cases = [(", ".join(f"{a}->{b}" for a, b in cut), cut) for cut in cases]
    cases.append(("0..11->8..23", [(a, b) for a in range(12) for b in range(8, NODES)]))
    cases.append(("all -> (3, 5), 7-8..23",
                  [(a, b) for a, b in arrows if b in (3, 5) or (7 in (a, b) and a + b >= 15)]))
    for number, (written, cut) in enumerate(cases):
        rows = run(scenario(f"{mesh}{CUT}links = {written}"), "-j", 1)
        left = set(arrows) - set(cut)
        wanted = {(source, node) for source in range(NODES) for node in reachable(left, source) - {source}}
        check(set(rows("SELECT publication, node FROM delivery")) == wanted and 0 < len(wanted) < NODES * (NODES - 1),
              f"a flood reaches what the directed graph does, with cuts {number}")

    pair = "[overlay] nodes = 2; [workload back] kind = publish; source = 1; publications = 10; "
    found = metrics(pair + CUT + "links = 0->1; at = 2.5 s; until = 6.5 s")
    equal((found["delivery_ratio[workload.w]"], found["delivery_ratio[workload.back]"], found["dropped_link_cut"]),
          (0.6, 1, 4), "a cut lasts from `at` to `until`")

    write("g.edges", "eu-west us-east\n")
    expect("the ends can be names with hyphens",
           f"[overlay] kind = file; path = g.edges; {CUT}links = eu-west->us-east; at = 4.5 s", delivery_ratio=0.5)


def heartbeats():
    """In the chain 0-1-2, node 2 hangs below node 1.  Only the node that hears nothing can notice the cut."""
    tree = "[protocol] kind = tree; repair = grandparent; heartbeat = 1 s; timeout = 3.5 s; max-degree = 0; " \
           "[workload w] publications = 20; [record] deliveries = yes; " + CUT + "at = 4.5 s; "

    def senders(links):
        rows = run(scenario(tree + f"links = {links}"), "-j", 1)
        found = dict(rows("SELECT publication, sender FROM delivery WHERE node = 2"))
        return "".join(str(found.get(number, ".")) for number in range(20))

    down, up = senders("1->2"), senders("2->1")
    check(down.startswith("11111...") and down.endswith("0" * 11),
          "a child that hears nothing leaves after the timeout", down)
    check(up.startswith("11111111") and "." in up and up.endswith("000"),
          "a child that is not heard gets the stream until its parent drops it", up)


def swim():
    group = "[scenario] duration = 60 s; [overlay] kind = complete; nodes = 6; [protocol] kind = memberlist; " + CUT
    equal(run(scenario(group + "links = 0->1; at = 1 s; [record] nodes = yes"), "-j", 1)("SELECT * FROM verdict"), [],
          "SWIM's indirect probes get around one arrow")
    for links, what in ("0->1..5", "nobody hears"), ("1..5->0", "hears nobody"):
        rows = run(scenario(f"{group}links = {links}; at = 1 s; [record] nodes = yes"), "-j", 1)
        equal(rows("SELECT observer, count(*) FROM verdict WHERE node = 0 GROUP BY 1"), [(v, 1) for v in range(1, 6)],
              f"a node that {what} is declared failed by all others, and does not return")
        equal(rows("SELECT value FROM metric WHERE name = 'false_suspicions'"),
              rows("SELECT count(*) FROM verdict WHERE 0 NOT IN (node, observer)"),
              "a verdict across the cut is no false positive")


def connections():
    pair = "[overlay] nodes = 2; [workload w] publications = 20; [network] connection-timeout = 5 s; "
    back = CUT + "links = 1->0; at = 4.5 s"
    expect("datagrams need no way back", pair + back, delivery_ratio=1)
    connected = pair + "[protocol] over = connection; "
    expect("a connection needs both directions", connected + back, delivery_ratio=5 / 20)
    expect("a connection repairs a short cut", connected + back + "; until = 5.5 s", delivery_ratio=1)

    calls = "[scenario] duration = 20 s; [process a] node = 0; [process b] node = 1; [rpc-client c] processes = a; " \
            "rpc = r; calls = 10; loop = open; " + back + "; [rpc r] server = b; "
    expect("a server executes the datagrams whose replies are dropped", calls, rpc_executions=10, rpc_ok=4)
    expect("but the connection of a call stalls", calls + "transport = stream", rpc_executions=4, rpc_ok=4)


def messages():
    says(2, "0->5 cuts one direction", "a node has no link to itself", "check", scenario(CUT + "links = 1->1"))
    says(2, "0->5 cuts one direction", "the arrow points to the right", "check", scenario(CUT + "links = 1<-0"))
    says(2, "use 0 to 2", "both nodes must exist", "check", scenario(CUT + "links = 0->3"))
    shown = banyan("check", scenario(CUT + "links = all->1"))
    check(shown.returncode == 0 and "overlap" not in shown.stdout + shown.stderr, "an arrow's ends may overlap", shown)
    says(0, "links from node 1 to node 2 are cut", "the set-up has the direction", "run",
         scenario(CUT + "links = 1->2"), "-o", "told")
    says(0, "[failure f]", "`why` finds the cut", "why", "told", "--variant", "default")
    run(scenario("[protocol] over = connection; " + CUT + "links = 2->1; at = 4.5 s"), "-j", 1)
    says(0, "no working path", "also that of a connection's way back", "why", "out")


flood()
heartbeats()
swim()
connections()
messages()
end()
