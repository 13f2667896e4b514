# SPDX-License-Identifier: GPL-3.0-or-later
"""Members that subscribe and unsubscribe, in each command.  The files in cases/ derive their own values."""
import math
import re
from pathlib import Path

from lab import HERE, ask, banyan, check, end, equal, query, run, says, text, write

CASES = Path(HERE, "cases")


def changed(case, *settings):
    """The arguments for a case without its expectations, and with other values."""
    scenario = (CASES / f"{case}.ini").read_text().split("[expect")[0]
    return [write("case.ini", scenario), *(f"--set={setting}" for setting in settings)]


def screen(case, *settings):
    done = banyan("run", *changed(case, *settings), "-j", 1, "-o", "out", "--fresh")
    assert done.returncode == 0, done.stderr
    return " ".join((done.stdout + done.stderr).split())


def means(case, *settings):
    return dict(run(*changed(case, *settings), "-j", 1)("SELECT name, avg(value) FROM metric GROUP BY name"))


def test_cases():
    for case in sorted(CASES.glob("*.ini")):
        done = banyan("run", case, "-j", 1, "-o", "out", "--fresh", "--format", "none")
        check(done.returncode == 0, case.stem, done.stderr)


def test_leavers_still_relay():
    """A subscriber is subscribed t seconds later with (1 + exp(-t)) / 2."""
    right = sum(2**depth * (1 + math.exp(-depth / 100)) / 2 for depth in range(1, 5)) / 30
    found = means("steady-state", "overlay.kind=kary-tree", "overlay.arity=2", "overlay.nodes=31",
                  "network.latency=10ms", "group.g.members=1..30", "group.g.session=exponential(2 s)",
                  "group.g.downtime=exponential(2 s)", "protocol.prune=no")["delivery_ratio"]
    check(abs(found - right) < .002, "a member that has left still relays", (found, right))


def test_hub():
    equal(means("topics", "overlay.arity=30", "scenario.replications=1")["messages_per_delivery"], 1,
          "a hub sends each topic only to its subscribers")
    for overlay in "pruned", "members":
        shown = screen("topics", "protocol.prune=no", f"group.g.overlay={overlay}", "scenario.replications=1")
        check("for all topics together" in shown and "prune = yes" in shown, f"overlay = {overlay} with topics", shown)


def test_lost_subscriber():
    """In the chain 0-1-2-3, the only member crashes.  Node 2 times out, and its prune causes that of node 1."""
    equal(means("repair", "protocol.prune=yes", "failure.f.nodes=3..3")["prunes"], 2,
          "a branch is pruned when its last subscriber has crashed")


def test_lost_announcement():
    """The announcement at 1005 ms and its graft are lost.  The stream begins long after that."""
    found = means("gossipsub", "group.g.session=1h", "workload.w.start=10s", "failure.f.kind=loss",
                  "failure.f.loss=100%", "failure.f.at=1s", "failure.f.until=2s")
    equal(found["delivery_ratio"], 1, "GossipSub repeats a lost subscription")


def test_summary():
    """With a deadline of 50 ms, the member stays for the 95 publications up to 1950 ms, and misses the first four."""
    shown = screen("pruned-chain", "scenario.deadline=50ms")
    check(re.search(r" 85\.0 85\.0 100\S* 95\.8", shown), "the summary has the wait", shown)
    equal(query("out")("SELECT name, node, begin_s, end_s FROM subscription"), [("g", 4, 1.005, 2.005)],
          "the results have the schedule")


def test_notes():
    note = "no member of [group g] was subscribed"
    check(note in screen("pruned-chain", "group.g.join=1h"), "a note says that no member subscribes")
    check(note not in screen("pruned-chain"), "but not if one does")

    note, delay = "subscribe during 'settle'", "protocol.subscribe=uniform(0 s, 20 s)"
    check(note in screen("gossipsub", delay), "a note says that settle hides the delay of subscriptions")
    check(note not in screen("gossipsub", delay, "scenario.settle=0s"), "but not without settle")


def test_why():
    """A copy that would never have come is not blamed on leaving.  No higher hop limit would save the last four."""
    cut = ["failure.f.kind=crash", "failure.f.nodes=2"]
    for case, settings, mechanisms, causes in [
        ("flood-on-a-chain", [], {"left": 4}, None),
        ("pruned-chain", [], {"joining": 4, "left": 4}, None),
        ("gossipsub", [], {"joining": 1, "left": 1}, None),
        ("flood-on-a-chain", ["protocol.hop-limit=2"], {"never_sent": 100}, {"limit": 96, "never_sent": 4}),
        ("flood-on-a-chain", cut, {"no_path": 100}, {"node_down": 100}),
    ]:
        answer = ask("why", *changed(case, *settings), "-j", 1)
        missed = {name: count for name, count in answer["mechanisms"][0]["runs"][0]["missed"].items() if count}
        equal((missed, answer["causes"]), (mechanisms, causes or mechanisms), f"why: {case} {settings}")

    for publication, words in (0, "was not subscribed"), (101, "not yet in effect"), (200, "unsubscribed before"):
        story = " ".join(text("why", *changed("pruned-chain"), "--node", 4, "--publication", publication).split())
        check(words in story and "no node sent" not in story, f"the story of publication {publication}", story)


def test_map():
    """The only publication reaches nodes 1 and 2 before all members leave."""
    for case in "flood-on-a-chain", "pruned-chain":
        screen(case, "group.g.members=1..4", "workload.w.publications=1", "workload.w.start=1980ms")
        text("plot", "out", "-o", "plots")
        picture = Path("plots/overlay.svg").read_text()
        check("50.0 % reached" in picture and "not a member" in picture and "not reached" not in picture,
              f"{case}: the map does not show a leaver as cut off")


def test_worst_map():
    """All members join at 1005 ms, so the earlier publications have no receiver.  The worst crash cuts off a leaf."""
    tree = ["group.g.members=1..4", "overlay.kind=kary-tree", "overlay.arity=3"]
    for session, words in ("1h", "66.7 % reached"), ("1s", "not a member"):
        text("worst", *changed("flood-on-a-chain", *tree, f"group.g.session={session}"), "--crash", 1, "-j", 1,
             "-o", "worst")
        picture = Path("worst/worst.svg").read_text()
        check(words in picture and "too late" not in picture, f"worst draws the subscribers, session {session}")


def test_nobody_stays():
    shown = screen("pruned-chain")
    check(not re.search(r"\d no receiver", shown) and re.search(r"deadline[^.]*\[scenario\]", shown),
          "the summary says how to count stayers", shown)

    file, = changed("flood-on-a-chain")
    write(file, Path(file).read_text() + "[expect all]\nmetric = delivery_ratio\nop = ge\nvalue = 99.9 %\n")
    advice = banyan("choose", file, "-j", 1).stderr
    check("members that unsubscribe" in advice, "choose names the leavers if no protocol meets the goal", advice)


def test_risk():
    """One crash cannot cut off a source with four neighbors, however few nodes are subscribed."""
    rows = run(*changed("flood-on-a-chain", "overlay.kind=complete", "group.g.members=all", "failure.f.kind=crash",
                        "failure.f.count=1", "failure.f.spare=source"), "-j", 1)
    equal(rows("SELECT max(cut_off) FROM risk"), [(0,)], "unsubscribed members do not count as crashed relays")


def test_refusals():
    for case, settings, words in [
        ("topics", ["group.g.join=1s"], "write one [group] for each topic"),
        ("repair", ["group.g.downtime=1s"], "needs 'session'"),
        ("pruned-chain", ["group.g.session=10us"], "below 1 ms"),
        ("pruned-chain", ["record.guarantees=yes"], "need fixed members"),
        ("pruned-chain", ["scenario.run-on=sockets"], "simulate the run"),
        ("pruned-chain", ["protocol.recover=yes"], "conflicts with 'recover'"),
        ("pruned-chain", ["group.g.leave=1s"], "session"),
        ("pruned-chain", ["group.g.subscribe=1s"], "join"),
        ("repair", ["failure.f.kind=leave"], "'downtime' in [group]"),
        ("repair", ["failure.f.group=g"], "nodes = members(NAME)"),
    ]:
        says(2, words, f"{settings} is refused", "check", *changed(case, *settings))

    huge = changed("steady-state", "group.g.session=1ms", "group.g.downtime=1ms", "scenario.duration=300d")
    says(1, "use longer sessions", "a schedule beyond the memory is refused", "run", *huge, "-o", "huge")


for test in (test_cases, test_leavers_still_relay, test_hub, test_lost_subscriber, test_lost_announcement, test_summary,
             test_notes, test_why, test_map, test_worst_map, test_nobody_stays,
             test_risk, test_refusals):
    test()
end()
