# SPDX-License-Identifier: GPL-3.0-or-later
"""A publication that is due counts, even if no source can send it.  The expected values are computed by hand."""
from by_hand import expect, scenario
from lab import ask, check, end, equal, near, run, says

# Publication n is due at n seconds.  So 10 of 30 precede the crash, and each has 39 receivers.
STREAM = "[overlay] kind = complete; nodes = 40; [protocol] kind = unicast; [workload w] publications = 30; "
CRASH = STREAM + "[failure c] kind = crash; nodes = 0; at = 9.5 s; "
READERS = CRASH + "[workload w] group = readers; [group readers] members = 10..19; "
RECORD = "[record] deliveries = yes; "


def one_source():
    for what, keys, ratio in (
            ("the receivers miss what a dead source cannot send", "", 10 / 30),
            ("as they do if it is cut off", "kind = partition", 10 / 30),
            ("a restart ends the loss", "recover-after = 5 s", 25 / 30),
            ("if no member is up, all miss it", "nodes = 0..39", 10 / 30),
            ("otherwise only those that are up", "nodes = 0..38", 390 / 410),
            ("a paused source sends later", "kind = pause; until = 14.5 s", 1),
            ("the warm-up does not count", "[scenario] warmup = 5 s", 5 / 25),
            ("a coded publication counts once", "[workload w] packets = 6; needed = 4", 10 / 30),
            ("a standby is a receiver until it takes over", "[workload w] standby = 5; takeover-after = 3 s",
             (10 * 39 + 17 * 38) / (13 * 39 + 17 * 38))):
        expect(what, CRASH + keys, delivery_ratio=ratio)


def several_sources():
    for what, keys, ratio in (
            ("one living source of three is enough", "source = 0..2; [failure c] nodes = 0, 1", 1),
            ("two dead ones of two are not", "source = 0, 1; [failure c] nodes = 0, 1", 390 / (390 + 20 * 38)),
            ("a random source is drawn again", "source = random; [failure c] nodes = 0..29", 1),
            ("another workload takes no turns",
             "[workload x] kind = publish; source = 2; publications = 30; [failure c] nodes = 0, 1",
             (2 * 390 + 20 * 37) / (2 * 390 + 20 * 37 + 20 * 38))):
        expect(what, CRASH + "[workload w] " + keys, delivery_ratio=ratio)

    rows = run(scenario(CRASH + "nodes = 0..6; [workload w] source = 0..9; " + RECORD), "-j", 1)
    turns = dict(rows("SELECT source, count(*) FROM publication WHERE published_s > 9.5 GROUP BY source"))
    equal(turns, {7: 7, 8: 7, 9: 6}, "the living sources share the turns of a dead block")


def parts():
    sets = "[nodes near] members = 10..14; [nodes far] members = 15..19; [failure c] nodes = 0, 15..19"
    expect("a set whose members are down misses nothing while others are up", READERS + sets,
           **{"delivery_ratio": 100 / 200, "delivery_ratio[nodes.near]": 1 / 3, "delivery_ratio[nodes.far]": 1})
    expect("a group that is down misses it too", READERS + "[failure c] nodes = 0, 10..19", delivery_ratio=1 / 3)
    expect("so does each topic", READERS + "topics = 2", delivery_ratio=1 / 3)


def tables():
    for victims in "0", "0..2":
        rows = run(scenario(f"[failure c] kind = crash; nodes = {victims}; at = 3.5 s; " + RECORD), "-j", 1)
        equal(rows("SELECT count(*), sum(expected), sum(delivered) FROM publication"), [(10, 20, 8)],
              f"nodes = {victims}: the table of the publications has those that were not sent")
        equal(rows("SELECT name, low, count FROM histogram WHERE name LIKE '%_by_depth' ORDER BY 1, 2"),
              [("delivered_by_depth", 1, 4), ("delivered_by_depth", 2, 4), ("expected_by_depth", 1, 10),
               ("expected_by_depth", 2, 10)], "and so has the ratio by depth")


def churn():
    """Each node is up 60 % of the time."""
    keys = ("[scenario] replications = 200; [network] latency = 1 ms; [overlay] nodes = 20; [failure c] kind = churn; "
            "session = exponential(6 s); downtime = exponential(4 s); spare = none; [workload w] publications = 100; ")
    for count in 1, 2, 3:
        rows = run(scenario(STREAM + keys + f"source = 0..{count - 1}"), "-j", 1)
        (ratio,), = rows("SELECT avg(value) FROM metric WHERE name = 'delivery_ratio'")
        near(ratio, 1 - 0.4 ** count, f"under churn, one of {count} sources must be up", absolute=0.02)


def searches():
    """A takeover after 1, 3 or 8 s misses as many publications: 2 of the worst 10 are too many."""
    study = (CRASH + "[workload w] publications = 60; standby = 5; [sweep] workload.w.takeover-after = 8 s, 1 s, 3 s; "
             "[expect e] metric = delivery_ratio; op = ge; value = 85 %")
    says(0, "takeover-after = 1 s", "`tune` picks the fastest takeover", "tune", scenario(study))

    answer = ask("why", scenario(CRASH))
    equal((answer["expected"], answer["causes"]), (30 * 39, {"source_down": 20 * 39}), "`why` names the cause")
    says(0, "standby = 1", "and advises a standby", "why", scenario(CRASH))
    check(ask("why", scenario(CRASH + "nodes = 0..39"))["missed"] == 20 * 39, "it also counts members that are down")


for test in one_source, several_sources, parts, tables, churn, searches:
    test()
end()
