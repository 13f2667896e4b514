# SPDX-License-Identifier: GPL-3.0-or-later
"""The metrics of the worst window, against the recorded deliveries and counts by hand."""
import random
from pathlib import Path

import worst_window
from by_hand import expect, metrics, scenario
from document_reader import markdown_tables
from lab import SLOW, banyan, check, end, equal, near, query, run, says, text
from worst_window import Publication

# Node 1 has 12 descendants, so 26 of the other 38 receivers are still reached while it is down.
TREE = "[overlay] kind = kary-tree; arity = 3; nodes = 40; [protocol] kind = tree; [record] deliveries = yes; " \
       "[workload w] publications = 110; "
CRASH = "[failure c] kind = crash; nodes = 1; "
CUT_OFF = 26 / 38
GOAL = "[expect d] metric = delivery_ratio; op = ge; value = 95 %; "


def stored(rows, name):
    return dict(rows("SELECT run, value FROM metric WHERE name = ?", name))


def disagreement(rows, number, part, publications, seconds, has_times=True):
    """Returns None if the run has the ratio and the p99 of these publications."""
    ratio = worst_window.reached(worst_window.lossiest(publications, seconds))
    tail = worst_window.p99(worst_window.slowest(publications, seconds))
    own_ratio = stored(rows, "delivery_ratio_worst" + part)[number]
    own_tail = stored(rows, "latency_worst_p99_ms" + part).get(number)
    if abs(own_ratio - ratio) > 1e-12 or (has_times and tail > 0 and abs(own_tail / tail - 1) > 0.01):
        return f"run {number}{part}: {own_ratio} and {own_tail} ms, wanted {ratio} and {tail} ms"
    return None


def drawn_study(draw):
    """Returns the keys, the length of a window, and whether all receivers stay up or down."""
    seconds = draw.choice([3, 10, 10, 25])
    protocol = draw.choice(["kind = tree; repair = grandparent; recover = yes", "kind = tree; repair = grandparent",
                            "kind = flood", "kind = broker; brokers = 2"])
    restart = draw.choice(["", "", "recover-after = 7 s; "])
    keys = f"[scenario] replications = 2; seed = {draw.randrange(1000)}; worst-window = {seconds} s; " \
           f"[network] latency = uniform(10 ms, 100 ms); jitter = exponential(20 ms); " \
           f"loss = {draw.choice([0, 2])} %; " \
           f"[record] deliveries = yes; [overlay] kind = kary-tree; arity = 3; nodes = 30; [protocol] {protocol}; " \
           f"[workload w] publications = 120; interval = {draw.choice(['300 ms', 'exponential(500 ms)', '4 s'])}; " \
           f"[workload v] kind = publish; start = 3250 ms; publications = {draw.choice([4, 40])}; source = 3; " \
           f"[failure c] kind = crash; fraction = {draw.choice([10, 40])} %; at = {draw.randrange(2, 30)} s; {restart}"
    return keys, seconds, not restart


def drawn_studies():
    for seed in range(20 if SLOW else 4):
        keys, seconds, has_times = drawn_study(random.Random(seed))
        rows = run(scenario(keys), "-j", 1)
        wrong = []
        for number, in rows("SELECT id FROM run"):
            recorded = worst_window.recorded(rows, number)
            for part, workloads in ("", "wv"), ("[workload.w]", "w"), ("[workload.v]", "v"):
                publications = [one for (workload, _), one in recorded.items() if workload in workloads]
                wrong.append(disagreement(rows, number, part, publications, seconds, has_times))
        check(not any(wrong), f"study {seed} has the worst windows of its deliveries", f"{keys}\n{wrong}")


def sets_and_groups():
    """Node 1 is down from 30 s on.  The workload v publishes to a group of nine."""
    rows = run(scenario(TREE + CRASH + "at = 30 s; [scenario] replications = 2; [network] loss = 2 %; "
                        "latency = uniform(10 ms, 100 ms); [group g] members = 1..9; [nodes low] members = 1..12; "
                        "[workload v] kind = publish; publications = 40; interval = 2500 ms; group = g"), "-j", 1)
    members = {"w": set(range(1, 40)), "v": set(range(1, 10))}
    due = {"w": range(110), "v": [2.5 * i for i in range(40)]}

    for part, nodes, workloads in ("", members["w"], "wv"), ("[nodes.low]", set(range(1, 13)), "wv"), \
                                  ("[group.g]", members["v"], "v"):
        for number, in rows("SELECT id FROM run"):
            found = rows("SELECT workload, publication, node, 1e3 * (delivered_s - published_s) FROM delivery "
                         "WHERE run = ?", number)
            publications = []
            for name in workloads:
                own = members[name] & nodes
                for index, time in enumerate(due[name]):
                    times = [row[3] for row in found if row[:2] == (name, index) and row[2] in own]
                    publications.append(Publication(time, len(own), len(own) - (time >= 30), len(times), times))
            equal(disagreement(rows, number, part, publications, 10), None, f"run {number}{part} agrees with a count")


def by_hand():
    outage = TREE + CRASH + "at = 50 s; recover-after = 4 s; "
    expect("a window has the whole outage", outage, delivery_ratio_worst=(4 * CUT_OFF + 6) / 10, worst_window_s=10)
    expect("a shorter one has only the outage", outage + "[scenario] worst-window = 2 s", delivery_ratio_worst=CUT_OFF)
    expect("an unlimited one is the stream", outage + "[scenario] worst-window = unlimited",
           delivery_ratio_worst=(4 * CUT_OFF + 106) / 110)
    expect("a publication weighs no less while nodes are down", outage + "nodes = 0..35",
           delivery_ratio_worst=0.6)
    expect("a publication without a receiver does not count", outage + "nodes = 1..39", delivery_ratio_worst=1)

    # Each pair of nodes is 10 ms apart, and node 1 forwards when its pause ends.
    pause = "[workload w] publications = 40; [failure p] kind = pause; nodes = 1; at = 20 s; until = 20500 ms"
    expect("the slowest window has the pause", pause, latency_worst_p99_ms=510,
           latency_worst_mean_ms=(9 * 30 + 1010) / 20)

    # Node 4 is two hops away, so each window has the same p99.  The crash removes two of the three nearer receivers.
    expect("the mean has its own window", TREE + CRASH + "nodes = 2..3; at = 50 s; "
           "[overlay] nodes = 5", latency_worst_p99_ms=20, latency_worst_mean_ms=(10 + 20) / 2)

    quorum = outage + "[scenario] answer = quorum(80 %); "
    expect("a quorum has its own window", quorum, **{"quorum_worst(80 %)": 0.6, "quorum_time_worst(80 %)": 30})


def weights_at_a_tie():
    for weights in "7 1 1 1", "0.7 0.1 0.1 0.1", "0.07 0.01 0.01 0.01":
        Path("stakes.csv").write_text("weight\n" + weights.replace(" ", "\n") + "\n")
        expect(f"the stakes {weights} reach a quorum of exactly their share", "[scenario] answer = quorum(80 %); "
               "[overlay] nodes = 4; weights = stakes.csv; [failure f] kind = crash; nodes = 2",
               **{"quorum(80 %)": 1})


def threads():
    study = scenario("[overlay] kind = random-regular; degree = 4; nodes = 200; [workload w] publications = 150; "
                     "interval = 200 ms; [network] latency = uniform(10 ms, 400 ms); loss = 20 %; "
                     "[nodes some] members = 100..150; [failure c] kind = crash; fraction = 30 %; at = 9 s")
    one, two = (run(study, "-j", 1, "--threads", count)("SELECT name, value, numerator FROM metric WHERE name LIKE "
                "'%worst%'") for count in (1, 2))
    check(len(one) > 8 and one == two, "two threads find the same windows", f"{one}\n{two}")


def events():
    burst = "[workload v] kind = publish; start = 20 s; publications = "
    Path("late.csv").write_text("time,node,event\n0,a,up\n100,a,down\n200,a,up\n")
    for what, keys, is_event in (
            ("no failure", "", False),
            ("a crash in mid-stream", CRASH + "at = 7 s", True),
            ("a crash at the first publication", CRASH + "at = 5 s; [workload w] start = 5 s", False),
            ("one that ends in mid-stream", CRASH + "recover-after = 20 s", True),
            ("one that ends after the stream", CRASH + "recover-after = 200 s", False),
            ("a partition that ends in mid-stream", "[failure p] kind = partition; nodes = 1; until = 9 s", True),
            ("a spike at the start", "[failure s] kind = spike; factor = 2; lasting = 1 s", True),
            ("spikes from the start", "[failure s] kind = spike; factor = 2; lasting = 1 s; every = 5 s", False),
            ("a crash within the warm-up", CRASH + "at = 5 s; [scenario] warmup = 8 s", False),
            ("a crash after the stream", CRASH + "at = 500 s", False),
            ("a crash after the run", CRASH + "at = 50 s; [scenario] duration = 40 s; "
             "[workload w] interval = exponential(1 s)", False),
            ("a crash of no nodes", "[failure b] kind = crash; count = 0; at = 3 s", True),
            ("a drawn time", CRASH + "at = uniform(0 s, 9 s)", True),
            ("churn from the start", "[failure c] kind = churn; session = 50 s; downtime = 5 s", False),
            ("a trace that begins late", "[failure t] kind = churn; trace = late.csv; nodes = 1", True),
            ("a workload of half the length", burst + "55", True),
            ("a longer one", burst + "56", False),
            ("a short one that ends with the other", burst + "10; start = 100 s", True),
            ("a short one after the other", burst + "5; start = 200 s", False),
            ("an unlimited window", CRASH + "at = 7 s; [scenario] worst-window = unlimited", False)):
        equal("worst_window_s" in metrics(TREE + keys), is_event, f"{what} is {'an' if is_event else 'no'} event")


def notes():
    def note(keys):
        done = banyan("check", scenario(TREE + CRASH + keys))
        return " ".join((done.stdout + done.stderr).split())

    check("worst-window" in note("at = 101 s") and "worst-window" not in note("at = 100 s"),
          "a stream that ends within a window has a note")
    check(" 2.03 s," in note("at = 2.03 s; [scenario] worst-window = 200 s"), "it gives the time as it is written")
    slow = "at = 50 s; [workload w] interval = "
    check("worst-window = 15 s" in note(slow + "3 s") and "worst-window" not in note(slow + "2 s"),
          "so has a window with few publications")

    file = Path(scenario(TREE + CRASH + "at = 20 s; [scenario] worst-window = 30 s"))
    file.write_text(file.read_text().replace("publications = 110\n", ""))
    equal(stored(run(file, "-j", 1), "publications"), {1: 50}, "an unwritten stream outlasts the failure by a window")

    file = Path(scenario("[workload u] kind = publish; publications = 5; "
                         "[workload v] kind = publish; start = 2 s; publications = 2"))
    written = banyan("check", file)
    file.write_text(file.read_text().replace("publications = 10\n", ""))
    unwritten = banyan("check", file)
    equal([(done.returncode, "worst-window" in done.stdout + done.stderr) for done in (written, unwritten)],
          [(0, True), (0, False)], "only a written stream has the note on its length")

    says(2, "delivery_ratio_worst", "the former metric names its successor", "check",
         scenario(TREE + "[scenario] answer = delivery_ratio_since"))


def interruption_of_sets():
    """Nodes 4 to 6 are children of node 1, nodes 7 to 12 are not.  The last ten publications follow the crash."""
    sets = "[nodes low] members = 4..12; [nodes safe] members = 7..9; [nodes lost] members = 1, 4..6; "
    rows = run(scenario(TREE + CRASH + "at = 99.5 s; " + sets), "-j", 1)
    for name, seconds in ("low", 10 / 3), ("safe", 0), ("lost", 10):
        near(stored(rows, f"interruption_ms[nodes.{name}]")[1], 1000 * seconds, f"the interruption of {name}",
             absolute=1)

    for name, status in ("safe", 0), ("low", 3):
        file = Path(scenario(TREE + CRASH + "at = 99.5 s; " + sets + GOAL + "op = le; value = 60000"))
        file.write_text(file.read_text().replace("delivery_ratio", f"interruption_ms[nodes.{name}]"))
        equal(banyan("run", file, "-o", "out", "-j", 1).returncode, status, f"a limit for {name} needs its recovery")


def headline():
    def first_row(keys):
        shown = text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, "--format", "md")
        return markdown_tables(shown)[0].rows[0]

    row = first_row(TREE + CRASH + "at = 50 s; recover-after = 4 s")
    equal([cell for cell in row if cell[0].isdigit()][:3],
          [f"{100 * (4 * CUT_OFF + 6) / 10:.1f}", f"{100 * (106 * 39 + 4 * 26) / (106 * 39 + 4 * 38):.1f}", "100.0"],
          "the table leads with the worst window, the whole stream and the end")


def healing():
    """Both trees lose the same in the worst second."""
    study = TREE + CRASH + "at = 50 s; [scenario] worst-window = 2 s; replications = 10; " \
        "[workload w] interval = 400 ms; publications = 250; [variant plain]; [variant other] protocol.repair = "
    for repair, is_named in ("grandparent", True), ("none", False):
        run(scenario(study + repair), "-j", 1)
        answer = text("compare", "out")
        equal("At the end" in answer, is_named, f"with repair = {repair}, the answer says whether the end differs")


def cache():
    late = TREE + "[variant calm]; [variant late] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = 100 s; "

    def update(keys):
        text("run", scenario(keys), "-o", "out", "-j", 1, "--format", "none")
        return query("out")("SELECT wall_s FROM run WHERE variant = 'calm'")

    run(scenario(late), "-j", 1)
    equal(update(late),
          update(late + "[variant other] failure.c.kind = crash; failure.c.nodes = 1; failure.c.at = 9 s"),
          "a run is kept if another row fails earlier")


drawn_studies()
sets_and_groups()
by_hand()
weights_at_a_tie()
threads()
events()
notes()
interruption_of_sets()
headline()
healing()
cache()
end()
