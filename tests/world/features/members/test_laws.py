# SPDX-License-Identifier: GPL-3.0-or-later
"""Laws for members that subscribe and unsubscribe, and for pruned trees, in random scenarios.

MEMBERS_SEED and MEMBERS_COUNT select other scenarios.  A broken law prints its last scenario.
"""
import os
import random
from pathlib import Path
from unittest.mock import patch

from lab import SLOW, ask, check, end, query, run, write

SEED = int(os.environ.get("MEMBERS_SEED", 1))
COUNT = int(os.environ.get("MEMBERS_COUNT", 17 if SLOW else 3))

# A design is an overlay and a protocol.
MESH = {"kind": "random-regular", "degree": 12}
TREE = {"kind": "kary-tree", "arity": 3}
PRUNE = {"kind": "tree", "prune": "yes"}
PRUNED = [(TREE, {**PRUNE, "repair": way}) for way in ("none", "grandparent", "backup")] + [
    (MESH, {**PRUNE, "repair": "neighbor"}),
    ({"kind": "multi-tree", "trees": 2, "arity": 2}, {**PRUNE, "repair": "root"}),
    (TREE, {**PRUNE, "repair": "grandparent", "over": "connection"}),
]
SCRIBE = ({"kind": "pastry"}, {"kind": "scribe"})
FOLLOWING = PRUNED + [
    SCRIBE,
    ({"kind": "pastry"}, {"kind": "splitstream", "stripes": 4}),
    (MESH, {"kind": "gossipsub"}),
    (MESH, {"kind": "gossipsub", "preset": "go", "over": "connection"}),
    (MESH, {"kind": "gossipsub", "subscribe": "0 s", "validation": "30 ms", "scores": "yes"}),
    ({"kind": "complete"}, {"kind": "unicast"}),
]
BLIND = [(MESH, {"kind": kind}) for kind in ("flood", "gossip", "tree")]
ALL = FOLLOWING + BLIND + [(MESH, {"kind": "plumtree"}), (MESH, {"kind": "mesh-pull"})]
REORDERING = {"jitter": "uniform(0 ms, 80 ms)", "reorder": "yes"}


# ---- scenarios, as dictionaries of sections ----

def draw_changes(rng):
    join = {"join": "uniform(0 s, 2 s)"}
    session = {"session": f"uniform(30 ms, {rng.choice([200, 900, 3000])} ms)"}
    downtime = {"downtime": f"uniform(30 ms, {rng.choice([200, 2000])} ms)"}
    return rng.choice([join, session, join | session, session | downtime, join | session | downtime])


def draw_scenario(rng, design, nodes=40, changes=None, groups=None):
    overlay, protocol = design
    scenario = {
        "scenario": {"seed": rng.randrange(10**6), "replications": 1, "settle": "10 s"},
        "network": {"latency": "uniform(5 ms, 40 ms)"},
        "overlay": {**overlay, "nodes": nodes},
        "protocol": protocol,
    }
    for group in "abc"[:groups or rng.randint(1, 3)]:
        keys = draw_changes(rng) if changes is None else changes
        scenario["group " + group] = {"members": f"{rng.choice([20, 50, 100])} %", **keys}
        scenario["workload " + group] = {"kind": "publish", "group": group, "interval": "50 ms", "publications": 60,
                                         "source": rng.choice([0, rng.randrange(nodes)])}
    return scenario


def add_failures(rng, scenario):
    scenario["network"].update(REORDERING)
    scenario["failure loss"] = {"kind": "loss", "loss": f"{rng.choice([5, 30])} %", "until": "4 s"}
    scenario["failure crash"] = {"kind": "crash", "fraction": "20 %", "at": "uniform(0 s, 3 s)", "spare": "source",
                                 "recover-after": "uniform(10 ms, 6 s)", "keep-state": rng.choice(["yes", "no"])}
    scenario["failure pause"] = {"kind": "pause", "fraction": "10 %", "at": "1 s", "until": "1700 ms"}


def groups_of(scenario):
    return [title.split()[1] for title in scenario if title.startswith("group ")]


def with_fixed_members(scenario):
    return scenario | {f"group {name}": {"members": scenario[f"group {name}"]["members"]}
                       for name in groups_of(scenario)}


# ---- runs ----

def metrics(scenario, *words):
    write("case.ini", "".join(f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                              for title, keys in scenario.items()))
    rows = run("case.ini", "-j", 1, *words)
    return dict(rows("SELECT name, value FROM metric WHERE value NOT NULL AND name NOT IN ('wall_s', 'events_per_s')"))


def plain_metrics(scenario):
    with patch.dict(os.environ, BANYAN_PLAIN="1"):
        return metrics(scenario)


def assert_same(first, second, names=None):
    pairs = {name: (first.get(name, -1), second.get(name, -1)) for name in names or first | second}
    different = {name: (a, b) for name, (a, b) in pairs.items() if abs(a - b) > 1e-7 * max(1, abs(a))}
    assert not different, different


def deliveries(scenario):
    """The metrics, and the set of (workload, node, step of publication, step of delivery).  A step has 10 ms."""
    values = metrics(scenario | {"record": {"deliveries": "yes"}})
    rows = query("out")("SELECT workload, node, published_s, delivered_s FROM delivery WHERE hops > 0")
    return values, {(name, node, round(made * 100), round(got * 100)) for name, node, made, got in rows}


def observe_schedule(scenario):
    """Finds who is subscribed at each step, with floods without latency from two sources."""
    probe = scenario | {"network": {"latency": "1 ns"}, "protocol": {"kind": "flood"},
                        "overlay": {"kind": "star", "nodes": scenario["overlay"]["nodes"]}}
    for group in groups_of(scenario):
        for source, name in enumerate((group, group + "2")):
            probe["workload " + name] = {"kind": "publish", "group": group, "interval": "10 ms", "publications": 340,
                                         "source": source}

    seen = {(name[0], node, step) for name, node, step, _ in deliveries(probe)[1]}
    return lambda group, node, step: (group, node, max(step, 0)) in seen


def copies_in_pruned_tree(scenario, is_subscribed):
    """Yields each copy in the form of deliveries().  A parent forwards to a child exactly if a member d hops below the
    parent was subscribed d steps ago."""
    nodes, arity = scenario["overlay"]["nodes"], scenario["overlay"]["arity"]

    def grafted_children(group, node, step):
        return [child for child in range(arity * node + 1, min(arity * node + arity + 1, nodes))
                if is_subscribed(group, child, step - 1) or grafted_children(group, child, step - 1)]

    for group in groups_of(scenario):
        for made in range(0, 300, 5):
            holders = [(scenario["workload " + group]["source"], None, made)]
            while holders:
                node, sender, step = holders.pop()
                parents = [(node - 1) // arity] if node else []
                for receiver in {*parents, *grafted_children(group, node, step)} - {sender}:
                    holders.append((receiver, node, step + 1))
                    yield group, receiver, made, step + 1


# ---- laws ----

def pruned_tree_matches_a_second_computation(rng, design):
    nodes = rng.randint(8, 30)
    scenario = draw_scenario(rng, design, nodes)
    scenario["overlay"]["arity"] = rng.randint(2, 4)
    scenario["network"]["latency"] = "10 ms"
    scenario["scenario"]["ties"] = "by-number"

    is_subscribed = observe_schedule(scenario)
    copies = list(copies_in_pruned_tree(scenario, is_subscribed))
    wanted = {(group, node, made, got) for group, node, made, got in copies if is_subscribed(group, node, got)}
    expected = sum(is_subscribed(group, node, made) for group in groups_of(scenario) for made in range(0, 300, 5)
                   for node in range(nodes) if node != scenario["workload " + group]["source"])

    right = {"payload_messages": len(copies), "deliveries": len(wanted)}
    if expected and copies:
        right["delivery_ratio"] = sum(is_subscribed(*delivery[:3]) for delivery in wanted) / expected
        right["non_member_share"] = 1 - len(wanted) / len(copies)

    values, found = deliveries(scenario)
    assert found == wanted, sorted(found ^ wanted)[:5]
    assert_same(values, right, right)


def blind_protocol_delivers_during_subscriptions(rng, design):
    scenario = draw_scenario(rng, design, 20)
    scenario["network"]["latency"] = "10 ms"
    is_subscribed = observe_schedule(scenario)
    before, every = deliveries(with_fixed_members(scenario))
    after, found = deliveries(scenario)

    assert_same(before, after, ["messages", "bytes", "duplicates"])
    assert found == {(group, node, made, got) for group, node, made, got in every if is_subscribed(group, node, got)}


def endless_sessions_equal_a_fixed_group(rng, design):
    scenario = draw_scenario(rng, design, changes={"join": "0 s", "session": "1 d"})
    if scenario["overlay"]["kind"] == "pastry":   # other forwarders would leave sooner than in a fixed group
        for group in groups_of(scenario):
            scenario["group " + group]["members"] = "all"
    scenario["nodes some"] = {"members": "30 %"}
    if rng.random() < .5:
        scenario["scenario"]["deadline"] = "150 ms"
    add_failures(rng, scenario)

    fixed = metrics(with_fixed_members(scenario))
    assert_same(fixed, metrics(scenario), fixed)


def unsubscribed_leaf_counts_as_down(rng, design):
    times = {"session": f"{rng.randint(100, 2000)} ms", "downtime": f"{rng.randint(5, 900)} ms"}
    scenario = draw_scenario(rng, design, changes={"join": "0 s", **times}, groups=1)
    scenario["workload a"]["source"] = 0
    scenario["scenario"]["deadline"] = rng.choice(["30 ms", "1 s"])

    down = metrics(with_fixed_members(scenario) | {"failure churn": {"kind": "churn", "begin": "up", **times}})
    assert_same(down, metrics(scenario), ["delivery_ratio", "delivery_ratio_stayed", "delivery_ratio_all", "caught_up",
                                          "atomic_ratio", "deliveries", "latency_mean_ms", "reach_90_ms"])


def threads_change_nothing(rng, design):
    scenario = draw_scenario(rng, design, 140, groups=2)
    add_failures(rng, scenario)

    one = metrics(scenario)
    assert_same(one, metrics(scenario, "--threads", 2))
    assert_same(one, plain_metrics(scenario))


def shortcuts_change_nothing(rng, design):
    """Without failures, which turn off most shortcuts."""
    scenario = draw_scenario(rng, design, 200, groups=1)
    assert_same(metrics(scenario), plain_metrics(scenario))


def pruning_a_fixed_group_equals_a_pruned_overlay(rng, design):
    scenario = draw_scenario(rng, design, changes={}, groups=1)
    scenario["workload a"]["source"] = 0

    ideal = metrics(scenario | {"protocol": {"kind": "tree"}, "group a": {**scenario["group a"], "overlay": "pruned"}})
    assert_same(ideal, metrics(scenario), ["messages", "delivery_ratio", "latency_mean_ms", "non_member_share"])


def branches_heal(rng, design):
    """After the failures, all who joined are served, and a group that all left costs only the way to the root."""
    scenario = draw_scenario(rng, design, changes={"join": "uniform(0 s, 4 s)"}, groups=2)
    add_failures(rng, scenario)
    scenario["group b"]["session"] = "exponential(200 ms)"
    scenario["workload b"]["source"] = 0
    for group in "ab":
        scenario["workload " + group].update(interval="500 ms", publications=240)

    deliveries(scenario)
    (missed, _), (_, copies) = query("out")("SELECT sum(expected - delivered), max(payload_messages) FROM publication "
                                            "WHERE published_s > 110 GROUP BY workload ORDER BY workload")
    assert missed == 0, missed
    assert copies <= (3 if design == SCRIBE else 0), copies


def overtaken_prune_has_no_effect(rng, design):
    scenario = draw_scenario(rng, design, changes={"join": "0 s", "session": "8 s", "downtime": "2 ms"}, groups=1)
    scenario["network"].update(REORDERING)
    scenario["workload a"]["start"] = "10 s"
    assert metrics(scenario)["delivery_ratio"] == 1


def longer_run_changes_nothing(rng, design):
    scenario = draw_scenario(rng, design)
    assert_same(metrics(scenario), metrics(scenario, "--set", "scenario.drain=40s"),
                ["delivery_ratio", "first_delivery_mean_ms", "first_delivery_share", "non_member_share",
                 "all_messages_per_delivery"])


def why_counts_the_same_misses(rng, design):
    scenario = draw_scenario(rng, design, 20)
    scenario["network"]["loss"] = rng.choice(["0", "5 %"])

    values = metrics(scenario)
    counts = ask("why", "case.ini", "-j", 1)["mechanisms"][0]["runs"][0]
    assert_same(values, {"delivery_ratio": 1 - sum(counts["missed"].values()) / counts["expected"]}, ["delivery_ratio"])


LAWS = {
    pruned_tree_matches_a_second_computation: PRUNED[:2],
    blind_protocol_delivers_during_subscriptions: BLIND,
    endless_sessions_equal_a_fixed_group: ALL,
    unsubscribed_leaf_counts_as_down: [({"kind": "star"}, {"kind": "flood"})],
    threads_change_nothing: ALL,
    shortcuts_change_nothing: ALL,
    pruning_a_fixed_group_equals_a_pruned_overlay: [(TREE, PRUNE), ({"kind": "random-tree"}, PRUNE), (MESH, PRUNE)],
    branches_heal: PRUNED + [SCRIBE],
    overtaken_prune_has_no_effect: PRUNED,
    longer_run_changes_nothing: FOLLOWING,
    why_counts_the_same_misses: ALL,
}


def main():
    stride = 5   # has no common divisor with any number of designs, so all get their turn
    for number, (law, designs) in enumerate(LAWS.items()):
        for index in range(COUNT):
            breach = ""
            try:
                law(random.Random(f"{SEED} {law.__name__} {index}"), designs[(number + stride * index) % len(designs)])
            except AssertionError as error:
                breach = f"{error!r}\n{Path('case.ini').read_text()}"
            check(not breach, f"{law.__name__.replace('_', ' ')}, scenario {index}", breach)
    end()


if __name__ == "__main__":
    main()
