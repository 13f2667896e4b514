# SPDX-License-Identifier: GPL-3.0-or-later
"""A standby continues the stream of a source that has failed.  The expected values are computed by hand."""
from by_hand import expect, scenario
from lab import banyan, check, end, equal, run, says

# Publication n is due at n seconds, and reaches all nodes after 10 ms.
FIVE = "[overlay] kind = complete; nodes = 5; [workload w] publications = 20; "
STANDBY = FIVE + "standby = 2, 1; takeover-after = 3 s; "
RECORD = "[record] deliveries = yes; "


def crash(node, at, downtime="off"):
    return f"[failure f{node}] kind = crash; nodes = {node}; at = {at} s; recover-after = {downtime}; "


def publishers(keys):
    """Returns a character for each publication: its node, or a dot if it is skipped."""
    rows = run(scenario(keys + RECORD), "-j", 1)
    made = dict(rows("SELECT publication, source FROM publication WHERE payload_messages > 0"))
    return "".join(str(made.get(number, ".")) for number in range(20))


def roles():
    dies = crash(0, 4.5)
    for what, keys, wanted in (
            ("the first standby of the list takes over", dies, "00000...222222222222"),
            ("a standby that is down is passed over, and the other keeps the role", dies + crash(2, 1, "9 s"),
             "00000...111111111111"),
            ("a source that returns in time keeps its role", crash(0, 4.5, "2 s"), "00000..0000000000000"),
            ("also at the last moment", crash(0, 4.5, "3 s"), "00000...000000000000"),
            ("a source that returns later does not get it back", crash(0, 4.5, "4 s"), "00000...222222222222"),
            ("a standby fails in turn", dies + crash(2, 11.5), "00000...2222...11111"),
            ("with no standby up, the stream stops", dies + crash(1, 1) + crash(2, 1), "00000..............."),
            ("until the first of them returns", dies + crash(1, 1, "9.5 s") + crash(2, 1, "12 s"),
             "00000......111111111"),
            ("which can be the source", crash(0, 4.5, "5 s") + crash(1, 1, "12 s") + crash(2, 1),
             "00000.....0000000000"),
            ("a source that has returned follows the last standby", crash(0, 4.5, "4 s") + crash(1, 1) + crash(2, 11.5),
             "00000...2222...00000"),
            ("a source can be down from the start", crash(0, 0), "...22222222222222222"),
            ("a restart takes no time", crash(0, 4.5, "0 s"), "0" * 20),
            ("without a delay, nothing is skipped", "takeover-after = 0 s; " + crash(0, 5), "00000222222222222222")):
        equal(publishers(STANDBY + keys), wanted, what)

    equal(publishers(FIVE + "standby = 3; " + crash(0, 4.6)), "00000....33333333333", "the default delay is 3.5 s")
    equal(run(scenario(STANDBY + dies + crash(2, 11.5)), "-j", 1)(
        "SELECT time_s, node, other FROM event WHERE kind = 'takeover'"), [(7.5, 2, 0), (14.5, 1, 2)],
        "the results have the takeovers")

    other = "[workload other] kind = publish; source = 4; publications = 20; interval = 1 s; "
    equal(run(scenario(STANDBY + dies + other + RECORD), "-j", 1)(
        "SELECT source, count(*) FROM publication WHERE payload_messages > 0 GROUP BY source"),
        [(0, 5), (2, 12), (4, 20)], "another workload keeps its source")


def measures():
    # Those at 5, 6 and 7 s are skipped.  The one at 8 s ends the wait.
    expect("the skipped publications show in the interruption and the gap", STANDBY + crash(0, 4.5), publications=17,
           publications_skipped=3, delivery_ratio=(5 * 4 + 12 * 3) / (8 * 4 + 12 * 3), delivery_gap_max_ms=3010,
           delivery_gap_open=0, interruption_ms=3000)
    expect("without a standby, the gap lasts until the last publication is due", FIVE + crash(0, 4.5),
           publications_skipped=15, delivery_gap_max_ms=14000, delivery_gap_open=1, interruption_ms=15000)
    expect("while another source takes the turns, there is no gap",
           FIVE + "source = 0, 1; " + crash(0, 4.5) + crash(1, 19.5), publications_skipped=0, delivery_gap_max_ms=10)

    failures = "SELECT run, time_s, kind, node FROM event WHERE kind <> 'takeover'"
    storm = crash(0, 4.5) + "[scenario] replications = 5; [overlay] nodes = 20; " \
                            "[failure storm] kind = crash; fraction = 50 %; at = uniform(1 s, 9 s)"
    equal(run(scenario(STANDBY + storm), "-j", 1)(failures), run(scenario(FIVE + storm), "-j", 1)(failures),
          "a standby changes no failure")


def protocols():
    stream = "[workload w] publications = 60; interval = 500 ms; standby = 7; " + crash(0, 5.2)
    mesh = "[overlay] kind = random-regular; degree = 6; nodes = 130; "
    for name, keys in (
            ("a flood", mesh),
            ("a repaired tree", "[overlay] kind = kary-tree; arity = 3; nodes = 130; "
                                "[protocol] kind = tree; repair = grandparent"),
            ("GossipSub", mesh + "[protocol] kind = gossipsub"),
            ("Plumtree", mesh + "[protocol] kind = plumtree")):
        results = []
        for threads in 1, 2:
            rows = run(scenario(stream + keys + "; " + RECORD), "-j", 1, "--threads", threads)
            results.append((rows("SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"),
                            rows("SELECT publication, node, delivered_s FROM delivery ORDER BY 1, 2")))

        equal(rows("SELECT DISTINCT source, delivered FROM publication WHERE published_s >= 20"), [(7, 128)],
              f"{name} delivers again after the takeover")
        equal(results[0], results[1], f"{name} has the same results with two threads")


def verdicts():
    rivals = STANDBY + crash(0, 4.5) + "[scenario] replications = 3; [variant flood]; [variant tree] " \
                                       "overlay.kind = kary-tree; overlay.arity = 2; protocol.kind = tree"
    alike = banyan("compare", scenario(rivals), "-j", 1).stdout
    check("Delivery" in alike and "not ranked" not in alike and "not comparable" not in alike,
          "rivals that skip the same publications are ranked", alike)
    check("*" not in alike, "and no value has a mark", alike)


def messages():
    dies = crash(0, 4.5)
    for keys, remedy in (("standby = 1, 0", "list other nodes"),
                         ("standby = 5", "use 0 to 4"),
                         ("standby = random(2)", "list the nodes"),
                         ("standby = 3; source = 0, 1", "name one"),
                         ("standby = 3; source = random", "name one"),
                         ("standby = 3; group = g; [group g] members = 0..2; overlay = members", "list the standbys")):
        done = banyan("check", scenario(dies + FIVE + keys))
        check(done.returncode == 2 and remedy in done.stderr and "s.ini:" in done.stderr and "standby" in done.stderr,
              f"{keys} is refused", done.stderr)

    says(2, "has a standby", "a tree with several parents has only its root as a source", "check",
         scenario(STANDBY + dies + "[overlay] kind = kary-tree; arity = 2; nodes = 15; parents = 2"))
    for keys in "", crash(3, 1), "[failure f] kind = crash; count = 1", "[failure f] kind = pause; nodes = 0":
        says(0, "standby: has no effect", f"the source cannot go down with '{keys}'", "check", scenario(STANDBY + keys))
    shown = banyan("check", scenario(STANDBY + "[failure f] kind = crash; count = 1; spare = none"))
    check("no effect" not in shown.stdout + shown.stderr, "with spare = none, it can", shown)

    says(0, "down for 3 s, node 2 or else 1 takes over", "the set-up names the standbys", "run",
         scenario(STANDBY + dies), "-o", "told")
    shown = banyan("run", scenario(STANDBY + dies), "-o", "told")
    check("random-up" not in shown.stdout + shown.stderr, "no warning advises what a standby excludes", shown)
    says(0, "node 2 took the stream over from node 0 at 7.5 s", "`why` names the takeover", "why", "told")
    says(0, "by node 2", "and the publisher", "why", "told", "--node", 3, "--publication", 9)


roles()
measures()
protocols()
verdicts()
messages()
end()
