# SPDX-License-Identifier: GPL-3.0-or-later
"""The sets `core`, `brokers` and `clients`: their members, their uses, and the errors of the keys that select them."""
import re
from collections import Counter

from by_hand import expect, scenario
from lab import banyan, check, end, equal, run, text

COMMON = "[overlay] nodes = 20; [record] nodes = yes; "
RELAYS = COMMON + "[overlay] kind = two-tier; core = 3; "
BROKER = COMMON + "[overlay] kind = complete; [protocol] kind = broker; brokers = 3; "
NUMBERED = "[scenario] ties = by-number; "


def sets_of(keys):
    found = {}
    for name, node in run(scenario(keys), "-j", 1)("SELECT nodes, node FROM membership ORDER BY node"):
        found.setdefault(name, []).append(node)
    return found


def members():
    equal(sets_of(NUMBERED + RELAYS), {"core": [1, 2, 3], "clients": [0, *range(4, 20)]}, "sources come last")
    equal(sets_of(NUMBERED + BROKER + "[workload w] source = 1..18")["brokers"], [0, 1, 19], "but are taken if needed")
    equal(sets_of(NUMBERED + RELAYS + "core = 6; [network] sites = 4")["core"], [1, 2, 5, 6, 10, 15],
          "a count is spread over the sites")
    equal(sets_of(NUMBERED + RELAYS + "core = 10 %")["core"], [1, 2], "a share is a count")

    for seed in range(3):
        equal(sets_of(f"[scenario] seed = {seed}; " + BROKER + "[network] sites = 4")["brokers"], [1, 5, 10],
              "a count takes the lowest numbers, whatever the seed")
    for keys, named in ((BROKER + "[network] sites = 4", "3 brokers (nodes 1, 5 and 10)"),
                        (RELAYS + "core = 5; [workload w] source = 2", "5 core nodes (nodes 0, 1, 3 and 2 more)"),
                        (RELAYS + "core = 6; [network] sites = 4", "6 core nodes (nodes 1, 2, 5 and 3 more)"),
                        (BROKER + "[workload w] source = random", "3 brokers;")):
        shown = " ".join(text("run", scenario(keys), "--fresh", "-j", 1).split())
        check(named in shown, "the set-up names them if all runs have the same", shown)

    drawn = set()
    for seed in range(5):
        keys = f"[scenario] seed = {seed}; [network] sites = 4; [workload w] source = random(2); "
        core = sets_of(RELAYS + "core = 6" + keys)["core"]
        equal(sets_of(BROKER + "brokers = 6" + keys)["brokers"], core, "equal counts give equal nodes")
        equal(sorted(Counter(node // 5 for node in core).values()), [1, 1, 2, 2], "also spread evenly")
        drawn.add(tuple(core))
    check(len(drawn) > 1, "they avoid the sources of each run")

    found = sets_of(BROKER + "brokers = nodes(hubs); [nodes hubs] members = 4")
    check(found["brokers"] == found["hubs"] and found["clients"] == found["others"], "a set can be the brokers")
    equal(sets_of(RELAYS + "core = nodes(others); [nodes edge] members = 0..17")["core"], [18, 19], "also `others`")
    equal(sets_of(RELAYS + "core = nodes(core); [nodes core] members = 5..6")["clients"][4:6], [4, 7],
          "also one with the name of the tier")
    equal(sets_of(NUMBERED + BROKER + "[nodes clients] members = 7..8"),
          {"brokers": [1, 2, 3], "clients": [7, 8], "others": [*range(7), *range(9, 20)]}, "a section takes the name")

    found = sets_of(RELAYS + "[protocol] kind = broker; brokers = nodes(core)")
    equal(found["brokers"], found["core"], "the core can be the brokers")


def uses():
    for keys, core in (RELAYS, "core"), (BROKER, "brokers"):
        rows = run(scenario(keys + f"[failure f] kind = crash; nodes = nodes({core}); count = 2; at = 1 s"), "-j", 1)
        equal(rows("SELECT nodes FROM event JOIN membership USING (run, node)"), [(core,)] * 2, f"{core} can fail")
        expect("or publish", keys + f"[workload w] source = nodes({core})", **{f"sources[nodes.{core}]": 3})
        expect("clients can form a group", keys + "[group g] members = nodes(clients); [workload w] group = g",
               deliveries=10 * 16)
        expect("or lose their links to the core", keys + "[failure f] kind = link-cut; at = 4.5 s; "
               f"links = nodes({core})-nodes(clients)", delivery_ratio=.5)

    # The source needs 10 ms, and the broker 8 ms for each of its 18 copies and 10 ms.
    expect("a section without members gives keys to a tier", NUMBERED + BROKER + "brokers = 1; heartbeat = 1 h; "
           "[network] header = 0 B; [nodes brokers] network.upload = 1 Mbit/s", latency_max_ms=10 + 18 * 8 + 10)
    expect("a tier can be a site", NUMBERED + BROKER + "[network] sites = nodes(brokers)", latency_max_ms=20)


def refuses(what, keys, key, *parts):
    name = scenario(keys)
    done = banyan("check", name)
    with open(name, encoding="utf-8") as file:
        lines = file.read().splitlines()
    errors = re.findall(r"s\.ini:(\d+): ", done.stderr)
    message = " ".join(done.stderr.split())
    check(done.returncode == 2 and len(errors) == 1 and lines[int(errors[0]) - 1].startswith(key) and
          all(part in message for part in parts), "refused: " + what, done.stderr)


def errors():
    refuses("more uplinks than core nodes", RELAYS + "uplinks = 4", "uplinks", "at most uplinks = 3")
    refuses("or than the nodes of a set", RELAYS + "core = nodes(s); uplinks = 3; [nodes s] members = 1..2", "uplinks",
            "at most uplinks = 2")
    refuses("too many neighbors in the core", RELAYS + "core-degree = 3", "core-degree", "lower")
    refuses("no core", RELAYS + "core = 0", "core", "1 or more")
    refuses("no broker", BROKER + "brokers = 0", "brokers", "1 or more")
    refuses("an empty set of brokers", BROKER + "brokers = nodes(s); [nodes s] members = 0 %", "brokers", "1 or more")
    refuses("more brokers than nodes", BROKER + "brokers = 21", "brokers", "fewer")
    refuses("an unknown set", RELAYS + "core = nodes(s)", "core", "unknown set")
    refuses("a core that is its own clients", RELAYS + "core = nodes(clients)", "core", "follows from this key")
    for kind in "plumtree", "gossipsub", "mesh-pull", "tree-mesh":
        refuses(f"{kind} on two tiers", RELAYS + f"[protocol] kind = {kind}", "kind", "flood, gossip, or tree")
    refuses("brokers outside the core", RELAYS + "[protocol] kind = broker; brokers = 4", "brokers", "same value")
    refuses("a tree over two tiers", RELAYS + "kind = minimum-spanning-tree; mesh = two-tier", "mesh", "protocol tree")
    refuses("one core per site", RELAYS + "by-site = yes; [network] sites = 2", "by-site", "by-site = no")
    refuses("an overlay of members", BROKER + "[group g] members = 5; overlay = members; [workload w] group = g",
            "overlay", "overlay = all")
    refuses("a row that lacks a set", BROKER + "[failure f] kind = crash; nodes = nodes(brokers); [variant one] "
            "protocol.brokers = 1; [variant mesh] protocol.kind = flood",
            "nodes", "protocol 'broker'", "[nodes brokers]")
    refuses("keys for a set that a row lacks", BROKER + "[nodes brokers] network.upload = 1 Gbit/s; [variant one] "
            "protocol.brokers = 1; [variant mesh] protocol.kind = flood", "[nodes", "as nodes.brokers.KEY")
    refuses("such a set on sockets", BROKER.replace("nodes = yes", "nodes = no") + "[scenario] run-on = sockets; "
            "[failure f] kind = crash; nodes = nodes(brokers)", "nodes", "sockets", "list the nodes")

    done = banyan("run", scenario(RELAYS + "core = nodes(s); uplinks = 6; [network] sites = 4; "
                                  "[nodes s] members = place(0)"), "-o", "small")
    check(done.returncode and "larger set" in done.stdout + done.stderr, "a run refuses a core that it finds too small",
          done.stderr)


def swept_keys():
    # The broker sends 1,000 B to 18 clients, one after the other, and the latency is 10 ms.
    rows = run(scenario(BROKER + "brokers = 1; over = datagram; heartbeat = 1 h; [network] header = 0 B; "
                        "[sweep] nodes.brokers.network.upload = 1 Mbit/s, 8 Mbit/s"), "-j", 1)
    equal(rows("SELECT round(value) FROM metric WHERE name = 'latency_max_ms' ORDER BY run"),
          [(20 + 18 * 8,), (20 + 18,)], "a sweep gives keys to the brokers without a section")


def figures():
    study = (COMMON + "[overlay] kind = complete; [plot p] x = variant; y = latency_p99_ms; curves = sets; "
             "[nodes east] members = 0..9; [nodes west] members = 10..19; [variant flood] protocol.kind = flood; "
             "[variant hub] protocol.kind = broker; nodes.hub.members = ")
    for hub, is_shown in ("0..0", False), ("5..5", True):
        text("plot", scenario(study + hub), "-o", "figure", "-j", 1)
        with open("figure/p.svg", encoding="utf-8") as file:
            picture = file.read()
        check("not measured" not in picture and "east" in picture and "clients" not in picture and
              picture.count(">hub<") == 1 + is_shown,
              f"a figure has a set only where it has a value, with the hub {hub}")


for part in members, uses, swept_keys, errors, figures:
    part()
check(all(part in text("explain", "broker") for part in ("retain", "ack-timeout")), "explain shows both brokers")
end()
