# SPDX-License-Identifier: GPL-3.0-or-later
"""`nodes` names the candidates of a failure, and `fraction`, `count`, `probability` or `weight` draws from them.

In a tree of 13 nodes, the source 0 has the relays 1 to 3 as its children, and each relay has three leaves."""
import collections
import math

from by_hand import metrics, scenario
from lab import banyan, check, end, equal, run, says, write

TREE = ("[overlay] kind = kary-tree; nodes = 13; arity = 3; [protocol] kind = tree; [group viewers] members = 4..12; "
        "[workload w] publications = 1; group = viewers; start = 1 s; ")
RELAYS = TREE + "[failure f] kind = crash; nodes = 1..3; "


def victims(text, runs):
    """Returns the crashed nodes of each run, for each sweep point."""
    rows = run(scenario(text), "-j", 1, "--replications", runs)
    found = collections.defaultdict(lambda: [set() for _ in range(runs)])
    for point, replication, node in rows("SELECT point, replication, node FROM event JOIN run ON run.id = event.run "
                                         "WHERE kind = 'down' ORDER BY run.id"):
        found[point][replication % runs].add(node)
    return list(found.values())


def is_near(count, trials, chance):
    return abs(count - trials * chance) <= 4 * math.sqrt(trials * chance * (1 - chance))


def draws():
    runs = 300
    for amount, chance, sizes in (("count = 1", 1 / 3, {1}), ("fraction = 67 %", 2 / 3, {2}),
                                  ("weight = 34 %", 1 / 3, {1}), ("probability = 30 %", 0.3, {0, 1, 2, 3})):
        drawn, = victims(RELAYS + amount, runs)
        hits = collections.Counter(node for nodes in drawn for node in nodes)
        check(set(hits) == {1, 2, 3} and all(is_near(count, runs, chance) for count in hits.values()),
              f"{amount} hits each candidate equally often, and no other node", hits)
        equal({len(nodes) for nodes in drawn}, sizes, "so many at a time")

    for key in "fraction", "probability":
        few, more, most = victims(RELAYS + f"nodes = members(viewers); [sweep] failure.f.{key} = 30 %, 60 %, 100 %", 20)
        check(all(a <= b <= c == set(range(4, 13)) for a, b, c in zip(few, more, most)),
              f"a larger {key} selects a superset")

    drawn, = victims(RELAYS + "nodes = 0..1; count = 1; spare = source", 10)
    equal(drawn, [{1}] * 10, "spare removes the source from the candidates")


def kinds():
    """A relay that forwards nothing in time costs a third of the viewers."""
    late = "[scenario] deadline = 500 ms; "
    for kind in ("crash", "pause", "mute", "free-rider", "slow; factor = 100", "delayer; delay = 1 s",
                 "loss; loss = 100 %", "spike; extra = 1 s"):
        ratio = metrics(late + RELAYS + f"kind = {kind}; count = 1")["delivery_ratio"]
        check(math.isclose(ratio, 2 / 3), f"{kind} hits one of the relays", ratio)

    spam = RELAYS + "kind = spammer; count = 2; rate = 1/s"
    equal(metrics(spam)["failure_f_spammers"], 2, "and so does spammer")


def risks():
    """The moment of the loss sums chance x (nodes below / all nodes)^2 over the candidates."""
    for nodes, wanted in ("1..3", 2 / 3 * (3 / 13) ** 2), ("4..12", 0):
        (second,), = run(scenario(RELAYS + f"nodes = {nodes}; count = 1"), "-j", 1)("SELECT second FROM risk")
        check(math.isclose(second, wanted), f"a crash among the nodes {nodes} has the risk of these nodes", second)

    deep = RELAYS + "count = 1; [overlay] nodes = 40"
    equal(run(scenario(deep + "; [group viewers] members = all"), "-j", 1)("SELECT behind FROM risk"), [(3 + 9,)],
          "one more crash would cost the branch of a candidate")

    # In a torus of 5 x 5 nodes, the source has the neighbors 1, 4, 5 and 20.
    torus = ("[overlay] kind = torus; nodes = 25; width = 5; height = 5; "
             "[failure f] kind = crash; count = 4; nodes = 1..5, ")
    for last, wanted in (20, 1 / math.comb(6, 4)), (12, 0):
        chances = run(scenario(torus + str(last)), "-j", 1, "--replications", 5)("SELECT max(cut_off) FROM risk")
        check(math.isclose(chances[0][0], wanted), f"the chance that the source loses all neighbors is {wanted:.3}"
              if wanted else "it cannot lose a neighbor outside the set", chances)

    mesh = "[overlay] kind = ring; nodes = 20; [failure f] kind = mute; keeps = all; count = 1; "
    rows = run(scenario(mesh + "nodes = 5..8"), "-j", 1)
    equal(rows("SELECT source_loss FROM risk WHERE source_loss > 0"), [], "a source outside the set is not at risk")


def few_runs():
    """In a tree of 121 nodes, relay 1 has a third of the nodes below it.  The leaves begin at 40."""
    deep = RELAYS + "count = 1; [overlay] nodes = 121; [group viewers] members = all; [failure f] nodes = "
    for nodes, is_risky in ("1, 71..120", True), ("70..120", False):
        done = banyan("run", scenario(deep + nodes), "--fresh", "-j", 1, "--replications", 5)
        equal("rare large outage" in " ".join(done.stdout.split()), is_risky,
              f"five runs are {'too few' if is_risky else 'enough'} for a crash among the nodes {nodes}")


def messages():
    for words, keys in (("1 of nodes 1 to 3, chosen at random, crashes", "count = 1"),
                        ("67 % of nodes 1 to 3, chosen at random, freeze", "fraction = 67 %; kind = pause"),
                        ("nodes 1 to 3, each with probability 30 %", "probability = 30 %"),
                        ("at 2 of nodes 1 to 3", "count = 2; kind = loss; loss = 1 %")):
        says(0, words, f"the set-up describes {keys}", "run", scenario(RELAYS + keys), "--fresh", "-j", 1, "--strict",
             "--replications", 10)

    says(0, "asks for 5 nodes, but could hit only 3", "a count beyond the set", "run", scenario(RELAYS + "count = 5"),
         "--fresh")
    says(0, "`nodes` selects no node", "an empty set", "run",
         scenario(RELAYS + "nodes = nodes(none); fraction = 50 %; [nodes none] members = 0 %"), "--fresh")
    says(2, "conflicts with 'count'", "two draws", "check", scenario(RELAYS + "count = 1; probability = 1 %"))
    says(2, "conflicts with 'nodes'", "the nodes of a partition are one side", "check",
         scenario(RELAYS + "kind = partition; fraction = 50 %"))


draws()
kinds()
risks()
few_runs()
messages()

# In a binary tree, rack a has the nodes 3, 4, 7 and 8.  With the children of 4, six nodes fail; 7 and 8 count once.
write("racks.csv", "name,rack\n" + "".join(f"n{v},{'a' if v in (3, 4, 7, 8) else v}\n" for v in range(15)))
rows = run(scenario("[overlay] kind = kary-tree; arity = 2; nodes = 15; node-table = racks.csv; "
                    "[failure f] kind = crash; domains = column(rack); nodes = 3..14; count = 1"),
           "-j", 1, "--replications", 10)
equal(rows("SELECT max(behind) FROM risk"), [(5,)], "the heaviest rack takes five further nodes with it")
end()
