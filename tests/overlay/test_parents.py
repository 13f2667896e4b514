# SPDX-License-Identifier: GPL-3.0-or-later
"""Several parents in a kary-tree: against a closed form, and against the same graph from a file."""
from math import comb, perm, sqrt
from pathlib import Path
from statistics import mean, stdev

from by_hand import expect, scenario
from lab import HERE, SLOW, banyan, check, end, equal, run, says, text, write

TREE = "[overlay] kind = kary-tree; arity = 4; nodes = 85; parents = 2; "
STANDBY = "[protocol] kind = tree; repair = neighbor; "
ONCE = "[workload w] publications = 1; "
LEAVES = "[nodes leaves] members = 50 %; protocol.relay = no; "


def parents_of(node: int, count: int) -> list[int]:
    first = (node - 1) // 4
    eldest = (first - 1) // 4 * 4 + 1
    return [eldest + (first - eldest + i) % 4 for i in range(count)] if first else [0]


def depth_of(node: int) -> int:
    return 1 + depth_of((node - 1) // 4) if node else 0


def share_reached(nodes: int, parents: int, down: int) -> float:
    """A survivor is reached unless a whole set of parents above it is down (inclusion and exclusion)."""
    return mean(sum((-1) ** j * comb(depth - 1, j) * perm(down, j * parents) / perm(nodes - 2, j * parents)
                    for j in range(depth)) for depth in map(depth_of, range(1, nodes)))


def runs(keys: str, count: int) -> dict[str, list[float]]:
    rows = run(scenario(keys), "-j1", "--replications", count)
    return {name: [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", name)]
            for name in ("delivery_ratio", "messages", "latency_mean_ms", "hops_mean")}


def crashes(parents: int) -> None:
    count = 600 if SLOW else 100
    rest = ONCE + ("start = 20 s; [network] latency = uniform(10 ms, 50 ms); "
                   "[failure f] kind = crash; count = 102; at = 1 s; ")
    tree = f"{rest}{TREE}nodes = 341; parents = {parents}; "
    by_key = runs(tree, count)

    ratios = by_key["delivery_ratio"]
    wanted = share_reached(341, parents, 102)
    check(abs(mean(ratios) - wanted) < 3.5 * stdev(ratios) / sqrt(count),
          f"parents = {parents} reaches {mean(ratios):.2%}; the closed form gives {wanted:.2%}")

    write("g.csv", "from,to\n" + "".join(f"{p},{v}\n" for v in range(1, 341) for p in parents_of(v, parents)))
    equal(by_key, runs(rest + "[overlay] kind = file; path = g.csv; directed = yes", count),
          "each run equals the file's")
    equal(runs(tree + STANDBY, count // 20)["delivery_ratio"], ratios[:count // 20], "a standby reaches as many")


def costs() -> None:
    expect("with flood, all parents send", TREE + ONCE, payload_messages=4 + 2 * 80, out_degree_max=8)
    expect("a standby sends nothing", TREE + ONCE + STANDBY, payload_messages=84, out_degree_max=4)

    # The last heartbeat counts as sent at 0 s.  The timeout and a round trip later, the standby has accepted.
    expect("and takes over after the timeout", TREE + STANDBY + "[failure f] kind = crash; nodes = 5; at = 1 ns; "
           "[scenario] settle = 0 s; [workload w] start = 0.05 s; interval = 100 ms; publications = 50",
           deliveries=83 * 50 - 4 * 35)


def groups_and_leaves() -> None:
    group = TREE + ONCE + "group = g; [group g] "
    expect("an overlay of members has the same shape", group + "members = 30..49; overlay = members",
           payload_messages=4 + 2 * 16)
    expect("a pruned overlay keeps both parents on each level", group + "members = 84..84; overlay = pruned",
           payload_messages=2 + 4 + 2)

    small = TREE + "nodes = 9; " + STANDBY + ONCE + "start = 9 s; [failure f] kind = crash; nodes = 1; "
    expect("a sibling that does not relay is skipped", small + "[nodes n] members = 2..3; protocol.relay = no",
           delivery_ratio=1)
    says(0, "fewer than 2 parents", "a note says if none is left",
         "run", scenario(small + "[nodes n] members = 2..4; protocol.relay = no"), "-j1", "--fresh")
    done = banyan("run", scenario(small), "-j1", "--fresh")
    check(done.returncode == 0 and "fewer than" not in done.stdout + done.stderr, "but not if all have enough")
    says(0, "no node has 2 parents", "or if the tree is a star", "run", scenario(TREE + "nodes = 5"), "-j1", "--fresh")
    expect("random leaves work if the root relays",
           TREE + STANDBY + LEAVES + "[nodes root] members = 0..0; protocol.relay = yes", delivery_ratio=1)


def messages() -> None:
    for status, keys, part in (
            (2, "parents = 0", "parents: '0' is out of range"),
            (2, "parents = 5", "at most parents = 4"),
            (2, "nodes = 3000000; arity = 1000; parents = 1000", "links are too many"),
            (2, "[workload w] source = 3", "set source = 0"),
            (2, "[workload w] source = random", "set source = 0"),
            (2, STANDBY + LEAVES, "members = 0..0 and protocol.relay = yes"),
            (2, STANDBY + "repair = root", "repair = neighbor"),
            (2, "[protocol] kind = plumtree", "parents: not supported with 'plumtree'"),
            (2, "kind = shortest-path-tree; mesh = kary-tree", "use kind = kary-tree"),
            (0, "[protocol] kind = tree", "kind = flood so that all parents send, or repair = neighbor")):
        says(status, part, keys, "check", scenario(TREE + keys))

    cuts = "[protocol] kind = tree; [failure f] kind = link-cut; fraction = 20 %; " + TREE
    equal(runs(cuts, 3), runs(cuts + "parents = 1", 3), "with that warning, the key changes nothing")
    says(0, "has 2 parents", "the set-up names the parents", "run", scenario(TREE), "-j1", "--fresh")
    says(0, "parents = 2", "why suggests a second parent",
         "why", scenario(TREE + "parents = 1; [failure f] kind = crash; nodes = 1"), "-j1")


def choice() -> None:
    """Node 2 must serve 32 children, which is more than any limit that the search tries."""
    question = write("q.ini", "[scenario]\nreplications = 10\n[network]\nlatency = 10 ms\n"
                     "[overlay]\nkind = kary-tree\narity = 16\nnodes = 49\nparents = 2\n"
                     "[workload w]\nkind = publish\nsize = 10 kB\n[failure f]\nkind = crash\nnodes = 1\n"
                     "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 90 %\n")
    text("choose", question, "-j1", "-o", "choice")
    check("repair = neighbor" in Path("choice/chosen.ini").read_text(encoding="utf-8"), "choose finds the standby")


def nodes_behind_nat() -> None:
    example = f"{HERE}/../../scenarios/plug-ins/nat"
    if "built without Python" in banyan("list", "protocols", "--plugin", f"{example}.py").stderr:
        check(True, "the example with NAT # SKIP libpython3-dev is not installed")
        return

    text("check", f"{example}.ini", "--plugin", f"{example}.py", "--strict")
    rows = run(f"{example}.ini", "--plugin", f"{example}.py", "-j1")
    ratios = [value for value, in rows("SELECT value FROM outcome WHERE variant = 'nat' AND metric = ?",
                                       "delivery_ratio[nodes.private]")]
    wanted = 1 - comb(25, 3) / comb(50, 3)
    check(abs(mean(ratios) - wanted) < 3.5 * sqrt(wanted * (1 - wanted) / 450 / len(ratios)),
          f"the example with NAT reaches {mean(ratios):.2%}; the closed form gives {wanted:.2%}")


for number in 1, 2, 3:
    crashes(number)
costs()
groups_and_leaves()
messages()
choice()
nodes_behind_nat()
end()
