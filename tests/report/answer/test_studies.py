# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer has sizes, places and conditions, in studies where mere directions mislead."""
import re
from pathlib import Path

from answer_reader import numbers, read
from by_hand import scenario
from document_reader import markdown_tables
from lab import HERE, ask, banyan, check, end, equal, near, says, text, write

RING = "[variant a] [variant b] overlay.kind = ring; "


def markdown(name, *options):
    return text("compare", f"{HERE}/studies/{name}.ini", "--format", "md", "--details", *options)


def lines_of(answer):
    return {**answer.conditions, **dict(line for point in answer.points for line in point.lines)}


def study(name):
    return lines_of(read(markdown(name)))


def other_markdown(name, old, new):
    path = write(f"other-{name}.ini", Path(HERE, f"studies/{name}.ini").read_text(encoding="utf-8").replace(old, new))
    return text("compare", path, "--format", "md")


def changed(name, old, new):
    return lines_of(read(other_markdown(name, old, new)))


def by_hand(lines, *options):
    done = banyan("run", scenario(lines), "-o", "out", "--fresh", "--format", "none", "-j", 1)
    assert done.returncode in (0, 3), done.stderr
    return read(text("compare", "out", "--format", "md", *options))


def has(words, pattern, what):
    check(re.search(pattern, words), what, words)


def sizes():
    """A flood sends one copy over each link but the one that brought it."""
    tree, standby, two_feeds, mesh = numbers(study("standby-parents")["Cost"])
    check(tree <= standby < 1.02 and 1.8 < two_feeds <= 2 and 5 < mesh < 5.1, "one, two and five copies per node")

    lines = study("churn")
    check(min(numbers(lines["Delivery"])) > 99.9, "a tiny difference is seen to be tiny", lines)
    tree, mesh, factor = numbers(lines["Cost"])
    near(factor, mesh / tree, "two costs get their factor", absolute=0.05)

    lines = study("anti-entropy")
    has(lines["Speed"], r"^tree .* or \d\d times as long", "delivering more does not hide being slow")
    equal(len(numbers(lines["Cost"])), 2, "similar costs get no factor")

    lines = study("call-or-queue")
    equal(list(lines), ["Completed", "Speed", "Tail", "Duplicates"],
          "the throughput does not repeat the completed share")
    has(lines["Tail"], r"^queue .* 9,\d\d\d ms; rpc does not by the end", "10 s of 60 are delayed, or fail")

    lines = study("crossing-curves")
    equal([lines[label].split()[0] for label in ("Speed", "Tail", "Delivery")], ["tree", "mesh", "tree"],
          "curves that cross twice")

    lines = study("exact")
    equal((numbers(lines["Speed"]), numbers(lines["Tail"])), ([50, 30 * 50, 30], [50, 59 * 50, 59]),
          "a star needs one hop, and a chain 30 or 59")


def course(lines):
    """Returns the line of the only series."""
    return by_hand(lines).blocks[0].lines[""]


def sweeps():
    answer = read(markdown("changing-lead"))
    equal(answer.blocks[0].lead, ["Proven to lead: tree at 0 %; gossip from 10 % on."], "the points of each lead")
    check("Tail" not in lines_of(answer), "a level that no variant reaches at the quoted point needs no line")

    block = read(markdown("rising-rate")).blocks[0]
    has(block.lines["mesh"], r"to >[\d.]+ %; at least 99 % up to 2.5 Mbit/s; overloaded from 2.5 Mbit/s on$",
        "the start of an overload is named")
    has(text("compare", "results/rising-rate"), "from 2.5 Mbit/s", "no line ends before a unit")

    answer = read(markdown("attack"))
    has(str(list(answer.blocks[0].lines)), "crash.*attack", "each swept word has its line")
    has(read(markdown("two-keys")).points[0].title, "nodes crashed and .*messages lost", "a point has both keys")

    block = read(text("compare", f"{HERE}/../../../scenarios/tree-or-mesh.ini", "--format", "md")).blocks[0]
    has(block.lead[0], "tree at 2.3 Mbit/s; pull at 3.5 Mbit/s", "the winner of each bandwidth")
    has(block.lines["flood"], "overloaded (at 2.3|up to 3.5) Mbit/s$", "three copies of 1 Mbit/s fit into 5 Mbit/s")

    answer = by_hand("[failure f] kind = crash; at = 4.5 s; [variant a] [variant b] [sweep] failure.f.count = 0, 1")
    has(answer.text, r"in the worst 10\ss: - a: goes from 100.0 %", "a point without a failure has a window too")


def swept_values():
    """A chain of n nodes needs n - 1 hops."""
    equal(course("[sweep] overlay.nodes = 9, 8, 7, 6, 5, 4, 3, 2"), "rises from 10.0 ms to 80.0 ms",
          "a condition gets its ends, in the order of the table, and no best value")

    block = by_hand("[sweep] zip = yes; overlay.nodes = 3, 3, 4; network.latency = 10 ms, 20 ms, 30 ms").blocks[0]
    equal([numbers(f"{name} {line}") for name, line in block.lines.items()], [[3, 10, 20], [3, 20, 40], [4, 30, 90]],
          "zipped keys name a setting together")
    block = by_hand("[sweep] zip = yes; overlay.nodes = 3, 4; network.loss = 10 %, 0 %").blocks[0]
    has(list(block.lines)[1], "nodes = 4 and no messages lost", "also with a zero")
    block = by_hand("[sweep] overlay.nodes = 3, 4; network.latency = 10 ms, 20 ms").blocks[0]
    equal([numbers(f"{name} {line}") for name, line in block.lines.items()], [[10, 20, 30], [20, 40, 60]],
          "without zip, the first key is the axis, and the second makes the series")
    block = by_hand("[sweep] overlay.nodes = 3, 4; network.latency = 10 ms, 20 ms; "
                    "[plot p] x = network.latency; y = latency_max_ms").blocks[0]
    equal([numbers(f"{name} {line}") for name, line in block.lines.items()], [[3, 20, 40], [4, 30, 60]],
          "unless a plot names the axis")

    # Each level of 13 nodes takes 10 ms, and 4 ms for each child.
    tree = ("[network] upload = 2 Mbit/s; [overlay] kind = kary-tree; nodes = 13; [protocol] kind = tree; "
            "[scenario] answer = latency_max_ms; [sweep] overlay.arity = 1, 3, 12")
    equal(course(tree), "best at children = 3 (44.0 ms); goes from 168 ms to 58.0 ms",
          "a best setting between the ends")
    equal(course(tree.replace("2 Mbit/s", "unlimited")), "falls from 120 ms to 10.0 ms; best at children = 12",
          "or at one of them")

    has(read(markdown("close-second")).blocks[0].lines[""],
        "best.* at neighbors = [67].* Not proven: the difference from the best at [67]", "a close second is named")
    answer = read(other_markdown("close-second", "3, 6, 7", "3, 6, 7, 8"))
    line = answer.blocks[0].lines[""]
    check("best at neighbors = 8" in line and not any(row[1] in line for row in answer.table.rows[1:3]),
          "and beside a better value, the two get no order", line)

    has(course("[workload w] publications = 40; [sweep] network.upload = 6 kbit/s, 1 Mbit/s"),
        r"^falls from >.*; overloaded at 6 kbit/s$", "a bound keeps its mark")
    equal(course("[scenario] answer = latency_max_ms; [sweep] network.loss = 0 %, 100 %"),
          "is 20.0 ms at 0 %; without a value (no delivery) at 100 %", "a missing value has its reason")
    has(course("[scenario] answer = latency_mean_ms; [overlay] nodes = 9; [sweep] network.loss = 0 %, 30 %"),
        r"^goes from 45.0 ms to [1-3]\d.\d\* ms$", "a latency does not fall because distant receivers are missed")
    has(read(markdown("idle-workers")).blocks[0].title, "by clerk processes", "the key of a process has its name")


def cases():
    crash = "failure.f.kind = crash; failure.f.at = 0 s; failure.f.nodes = "
    three = f"[overlay] nodes = 5; [case first] {crash}1; [case middle] {crash}3; [case calm] "
    answer = by_hand(three + "[variant chain] [variant ring] overlay.kind = ring")
    equal(answer.blocks[0].lines, {"case first": "ring 100.0 %; chain 0.0 %.", "case calm": "both 100.0 %.",
                                   "case middle": "ring 100.0 %; chain 66.7 %."}, "no case is left out")
    has(answer.points[0].title, "^With case middle,", "the hardest case in which both reach half has the other columns")
    equal([numbers(line) for line in by_hand(three).blocks[0].lines.values()], [[0], [66.7], [100]], "without variants")

    block = by_hand("[overlay] nodes = 5; [sweep] overlay.kind = chain, star, ring").blocks[0]
    equal((list(block.lines.values()), block.lead), (["40.0 ms", "10.0 ms", "20.0 ms"],
                                                     ["Proven to lead: overlay = star."]), "swept designs have a lead")

    answer = by_hand("[network] loss = 5 %; [workload w] publications = 100; [sweep] overlay.kind = chain, ring")
    check(all("time to 50 %" in line for line in answer.blocks[1].lines.values()),
          "all designs are quoted with the same columns", answer.text)


def subjects():
    two = "[overlay] nodes = 9; [variant chain] [variant star] overlay.kind = star; "
    for plot, label, values in (("x = cdf(load)", "Result", [10, 80]),
                                ("x = variant; y = bars(hops_max)", "Result", [1, 8]),
                                ("x = time; y = available", "Delivery", [100])):
        answer = by_hand(f"{two}[plot p] {plot}")
        equal((answer.points[0].lines[0][0], numbers(answer.points[0].lines[0][1])), (label, values), f"first: {plot}")

    answer = by_hand(two + "[sweep] network.latency = 10 ms, 20 ms; [plot p] x = network.latency; y = hops_max")
    equal((answer.blocks[0].lines, answer.table.rows[0][-1]), ({"chain": "stays at 8", "star": "stays at 1"}, "8"),
          "the table gets the column of a plot")
    equal(list(lines_of(answer)), ["Speed", "Tail", "Busiest node"], "beside it, only what differs by a third")

    answer = by_hand("[overlay] kind = star; [scenario] answer = latency_mean_ms, latency_max_ms; "
                     "[variant a] [variant b]")
    equal([numbers(line) for _, line in answer.points[0].lines], [[10], [10]], "each asked metric has a line")

    goal = "[expect e] metric = latency_max_ms; op = le; value = 45 ms; [sweep] overlay.nodes = 3 .. 8; "
    answer = by_hand(goal + "[scenario] answer = hops_max")
    equal([block.lines[""] for block in answer.blocks],
          ["met up to nodes = 5 (40.0 ms); not met from 6 on (50.0 ms)", "rises from 2 to 7"],
          "`answer` keeps its line beside a goal")

    answer = by_hand("[protocol] kind = gossip; [overlay] kind = complete; nodes = 4; [workload w] publications = 100; "
                     "[expect e] metric = delivery_ratio; op = ge; value = 99 %; [sweep] protocol.fanout = 1, 3")
    has(answer.text, r"Bytes per byte: (rises|goes) from 1\.\d\d to 4\.00",
        "beside a goal, the other columns get their course")

    answer = by_hand("[overlay] nodes = 11; [failure f] kind = crash; at = 0 s; [variant chain] [variant star] "
                     "overlay.kind = star; [sweep] network.loss = 0 %, 3 %, 60 %; [failure f] nodes = 10")
    has(answer.points[0].title, "^With 3 %", "or at the lowest delivery at which all reach half")


def cheapest():
    goal = ("[scenario] replications = 3; [workload w] publications = 40; "
            "[expect e] metric = latency_mean_ms; op = le; value = 1 s; "
            "[variant a] [variant b] overlay.kind = ring; ")
    check("Cheapest" in lines_of(by_hand(goal)), "of two designs that meet the goal, the cheapest is named")
    has(lines_of(by_hand(goal + "[variant c] network.loss = 50 %"))["Cheapest"], "Missing the goal: c ",
        "one that is fast only for the deliveries that arrive is not among them")


def plotted_delivery():
    """Both receivers get the first five publications, and one of them is then cut off."""
    lines = ("[failure f] kind = crash; nodes = 1; at = 4.5 s; [sweep] network.latency = 10 ms, 20 ms; "
             "[plot p] x = network.latency; y = ")
    for y, covers_stream in ("misses(delivery_ratio)", True), ("delivery_ratio_failure", False):
        equal(course(lines + y), "stays at 50.0 % (whole stream: 66.7 %)" if covers_stream else "stays at 0.0 %",
              f"{y} has its column")
        text("plot", "out")
        caption = Path("out/plots/p.caption.md").read_text(encoding="utf-8")
        equal("whole stream" in caption, covers_stream, "and the caption says if the figure covers more")


def plot_over_time():
    """The crash cuts off one of the two remaining receivers for 3 s, or for ever.  It is three hops from the source."""
    lines = ("[workload w] interval = 100 ms; publications = 200; [overlay] nodes = 4; [plot p] x = time; "
             "y = delivery_ratio; [failure f] kind = crash; nodes = 2; at = 8.05 s; [variant star] "
             "overlay.kind = star; [variant back] failure.f.recover-after = 3 s")
    (first, interruption), (second, gap), *others = by_hand(lines).points[0].lines
    equal((first, second), ("Interruption", "Longest gap"), "the two measures of recovery lead")
    near(numbers(interruption)[1], 1500, "half of the receivers miss 3 s", relative=0.01)
    near(numbers(gap)[1], 3030, "and one of them waits so long", relative=0.01)
    check("Delivery" in dict(others), "the share says how much was lost", others)

    equal(by_hand(lines.replace("x = time", "x = variant")).points[0].lines[0][0], "Delivery",
          "another plot keeps the share first")
    check("Longest gap" not in lines_of(by_hand(lines.replace("8.05 s", "0 s"))), "so does a crash before the stream")


def bound_beside_goal():
    """The server needs more time per call than lies between two calls."""
    goal = "[expect e]\nmetric = completion_mean_ms\nop = lt\nvalue = 1 s\n"
    variants = "".join(f"[variant v{ms}]\nrpc.api.service-time = {ms}.321 ms\n" for ms in range(56, 60))
    server = Path(HERE, "studies/outage.ini").read_text(encoding="utf-8").partition("attempt-timeout")[0]
    document = text("compare", write("bound.ini", server + goal + variants), "--format", "md")
    overview, goals = markdown_tables(document)[-2:]
    for (_, value, verdict), row in zip(goals.rows, overview.rows, strict=True):
        has(f"{verdict} {value}", rf"^missed\S* {re.escape(row[-1])}", "a lower bound is rounded down, as in the table")
        has(row[-1], "^>", "where it has its mark")


def costs():
    answer = by_hand("[network] loss = 10 %; [protocol] kind = tree; [scenario] replications = 10; "
                     "[overlay] nodes = 9; [variant plain] [variant retransmit] protocol.over = rpc")
    has(lines_of(answer)["Cost"], r"^plain sends .*\. Not ranked .*retransmissions.*: retransmit", "an incomplete cost")
    equal(markdown_tables(text("compare", "out", "--format", "md", "--metric", "bytes_per_byte"))[0].rows[0][-1],
          "not comparable", "wins in no table")

    write("links.csv", "source,target,delay\n0,1,1\n1,2,1\n0,2,5\n")
    links = "[overlay] kind = file; path = links.csv; [variant flood] [variant unicast] protocol.kind = unicast; "
    has(lines_of(by_hand(links + "[network] latency = link(delay, ms)"))["Cost"], "however many links",
        "a unicast over several links counts once")
    has(text("run", "s.ini", "-o", "out", "--metric", "stress_mean"), r"graph\(FILE", "the hint names a file")
    check("links" not in lines_of(by_hand(links))["Cost"], "without such paths, the cost needs no caveat")


def names():
    has(lines_of(by_hand("[variant push] [variant both]"))["Delivery"], "^push and both ", "a variant called both")
    has(lines_of(by_hand("[variant a] [variant b] [variant c] label = All"))["Delivery"], "^a, b and All ", "or all")
    lines = lines_of(by_hand("".join(f"[variant {name}] " for name in ("others", "all", *"abcdef"))))
    has(lines["Delivery"], "^others, all, .* and 2 more ", "or others")


def work():
    """A twentieth of the replies to 500 calls is lost, and so is a twentieth of those to their repetitions."""
    has(study("payments")["Duplicates"], "^at-most-once has 0 .*completes less.: maybe 0",
        "only one variant repeats a call, and another fails instead")
    near(numbers(study("payments")["Duplicates"])[1], 500 / 19, "once for each lost reply", relative=0.2)
    check("Duplicates" not in changed("payments", "loss = 5 %", "loss = 0 %"), "equal rows need no line")


def conditions():
    has(study("partition")["Delivery"], "in the worst 10 s", "the period is named")
    has(study("deadline-tight")["Deadline"], "120 ms", "the deadline is named")
    has(study("groups")["Unequal"], "in the number of receivers and the group .members..$", "so are unequal groups")
    has(study("sizes")["Unequal"], "in the workload .size..$", "and unequal sizes")
    has(study("workloads")["Workloads"], "together", "two workloads are counted together")
    lines = lines_of(by_hand("[workload big] kind = publish; publications = 30; [variant a] [variant b]"))
    has(lines["Workloads"], '"w" 25 % and "big" 75 %.*banyan run',
        "by their deliveries; another command separates them")

    lines = study("source-crash")
    equal(numbers(lines["Delivery"])[0], 0, "a source that is down delivers nothing")

    cases = "[case calm] [case slow] network.upload = 4 kbit/s; "
    has(by_hand(RING + cases).conditions["Overload"], "^for case slow, a", "a case is named once for all variants")
    has(by_hand(RING + "workload.w.size = 10 B; " + cases).conditions["Overload"], "^for a with case slow, a",
        "but with the variant, if only one is overloaded")

    lines = study("nofail")
    has(lines["Delivery"], "^healthy reaches 100.0 % .* in the worst 10 s",
        "a variant without a failure shares the period")
    check(min(numbers(lines["Speed"])) > 10, "and has times in it", lines)

    lines = lines_of(by_hand("[variant a] failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 4.5 s; "
                             "[variant b] failure.g.kind = churn; failure.g.session = 3 s; failure.g.downtime = 1 s"))
    has(lines["Delivery"], r"^b reaches .* in the worst 10 s; a 50.0 %", "so does one with churn")

    answer = by_hand(RING + "network.loss = 0 %; network.latency = 0.01 s")
    equal(answer.conditions, {}, "a default or another spelling is no inequality")
    has(lines_of(by_hand("[variant a] scenario.deadline = 15 ms; [variant b]"))["Deadline"], "15 ms for a.$",
        "the deadline of one variant")

    trees = "[protocol] kind = tree; [variant plain] [variant repaired] protocol.repair = grandparent; "
    crash = "[failure f] kind = crash; nodes = 1; at = "
    has(lines_of(by_hand(f"{trees}{crash}0 s"))["Timing"], "^for repaired, [a-z].* first publication",
        "a crash comes too early")
    has(lines_of(by_hand(f"{trees}{crash}8.5 s"))["Timing"], "^for repaired, .* end before", "or too late")
    check("Timing" not in lines_of(by_hand(f"{trees}{crash}1.5 s")), "or in time for a repair")

    has(lines_of(by_hand(f"{RING}overlay.nodes = 4"))["Unequal"], "in the number of nodes.$", "one node more")
    check("Unequal" not in lines_of(by_hand("[variant a] [variant b] overlay.nodes = 4")), "unless that is asked")
    meshes = "[overlay] nodes = 12; [variant a] overlay.kind = hyparview; [variant b] overlay.kind = ring; "
    has(lines_of(by_hand(meshes))["Unequal"], "in the transport.$", "an overlay brings its own connections")
    has(lines_of(by_hand(meshes + "protocol.over = connection"))["Unequal"], "headers", "but not their headers")
    check("Unequal" not in lines_of(by_hand(meshes + "[protocol] over = connection")), "both can have the same")

    answer = by_hand("[failure f] kind = crash; count = 1; " + RING + "failure.g.kind = crash; "
                     "failure.g.count = 1; [overlay] nodes = 9")
    has(lines_of(answer)["Unequal"], "in the failure.$", "two equal crashes differ from one")

    for spare, differs in ("none", True), ("source", False):
        answer = by_hand(f"[failure f] kind = crash; count = 1; {RING}failure.f.spare = {spare}")
        equal("Unequal" in answer.conditions, differs, f"spare = {spare} beside the default, which spares it")

    slow = changed("call-or-queue", "clerk.service-time = exponential(20 ms)", "clerk.service-time = 400 ms")
    check("queue" in slow["Backlog"] and "ever longer" in slow["Backlog"], "a clerk does 2.5 of 5 orders per second")

    answer = by_hand("[workload idle] kind = publish; publications = 0; "
                     "[variant a] failure.f.kind = crash; failure.f.nodes = 2; failure.f.at = 0 s; "
                     "[variant b] failure.g.at = 0 s; failure.g.nodes = 2; failure.g.kind = crash")
    equal(list(answer.conditions), [], "an idle workload and the order of lines are no conditions")


def values_without_rank():
    line = study("open")["Interruption"]
    has(line, r"^thin has at least [\d.,]+ m?s .still growing.; repaired", "a growing interruption has its place")
    check(numbers(line) == sorted(numbers(line)) and "times as" not in line, "by its value, but no factor", line)
    has(study("starred-metric")["Time"], r"not ranked .*\* ms; .*\* ms.$", "starred latencies have no order or factor")
    equal(study("nothing"), {"Delivery": "both reach 0.0 % of the receivers."}, "nothing is delivered")
    says(2, "nothing to compare", "one variant", "compare", f"{HERE}/studies/one-variant.ini")

    (_, rate), *_ = read(markdown("membership")).points[0].lines
    equal(numbers(rate), [2, 10], "without a share: a request and a reply in each period")

    lines = lines_of(by_hand("[workload w] publications = 40; [variant full] network.upload = 6 kbit/s; [variant far] "
                             "network.latency = 100 s"))
    has(lines["Speed"], r"^far .*Not ranked .*full needs at least ", "a time that grows under overload does not win")
    equal([row["time_to_50_grows"] for row in ask("compare", "out")["times"]["rows"]], [True, False], "JSON says so")

    answer = by_hand("[scenario] answer = publications; [variant b] workload.w.publications = 5; [variant a] "
                     "[variant c] workload.w.publications = 2")
    equal(numbers(lines_of(answer)["Result"]), [5, 10, 2], "a metric without a direction keeps the order")

    for victims, wanted in ("nodes = 0", "^both reach 0.0 %"), ("fraction = 100 %", "^no value"):
        answer = by_hand(f"[failure f] kind = crash; {victims}; at = 0 s; [variant a] [variant b]")
        has(lines_of(answer)["Delivery"], wanted, f"a crash with {victims}")

    lines = lines_of(by_hand("[workload w] publications = 40; [variant lossy] network.loss = 30 %; [variant full] "
                             "network.upload = 6 kbit/s"))
    has(lines["Tail"], "full needs at least .* for 99 %; lossy does not",
        "a lower bound precedes a share that is not reached")

    lines = changed("slow-leaf", "299..299", "290..299")
    check("least" not in lines["Speed"] and "least" in lines["Tail"], "3 % of slow leaves raise only the tail", lines)


def pending():
    """The chain needs five hops of 1 s for half of the deliveries, but the run ends with the stream."""
    lines = ("[network] latency = 1 s; [overlay] nodes = 11; [protocol] kind = tree; [variant chain] "
             "[variant star] overlay.kind = star; network.latency = 5.5 s; [scenario] duration = ")
    answer = by_hand(lines + "10 s")
    has(lines_of(answer)["Speed"], "^not ranked", "the time of a share that is a lower bound has no rank")
    equal([row[3][-1] for row in answer.table.rows], ["*", "*"], "but a mark")
    has(answer.text, "time .* pending", "which a note explains")
    equal([row["deliveries_pending"] for row in ask("compare", "out")["times"]["rows"]], [True, True], "as does JSON")
    has(lines_of(answer)["Cost"], "^not ranked .*pending", "the copies on their way make the star look twice as costly")

    longer = lines_of(by_hand(lines + "30 s"))
    has(longer["Speed"], r"^chain .* 5\.00 s; star", "a longer run shows the order")
    check("Cost" not in longer, "and equal costs, which need no line", longer)
    has(lines_of(by_hand(lines + "16 s"))["Tail"], r"^star .*\. Not ranked .*chain does not by the end",
        "a share that is still rising is not placed behind another")

    answer = by_hand("[scenario] duration = 10 s; [overlay] nodes = 4; [variant ring] overlay.kind = ring; "
                     "[variant star] overlay.kind = star; network.latency = 5.5 s")
    has(lines_of(answer)["Cost"], r"^ring \D*1\.67 .*Not ranked .*star 2\.00",
        "a ring of four sends five copies to three receivers, and shares no rank with such a star")


def columns():
    crash = "[failure f] kind = crash; nodes = 1; at = 4.5 s; [variant a] [variant b] "
    answer = by_hand(crash + "[scenario] answer = delivery_ratio")
    equal([numbers(line)[0] for _, line in answer.points[0].lines], [66.7, 50],
          "`answer` adds the whole stream, with 10 of 15 deliveries, to the worst window")

    answer = by_hand(crash + "[scenario] answer = delivery_ratio_failure")
    headings = " | ".join(answer.table.headings)
    check("worst 10 s" in headings and "time to" not in headings, "a single column has no times", headings)

    table = by_hand("[scenario] answer = latency_max_ms, hops_max; [sweep] overlay.nodes = 3, 6").table
    equal([list(map(numbers, table.rows[1])), len(table.rows[0])], [[[6], [100], [50], [30], [5]], 5],
          "the difference is that of the first metric of `answer`: three more hops")

    lines = changed("membership", "[scenario]", "[scenario]\nanswer = messages")
    has(str(lines), r"^{'Result': 'messages: [^']*'}$", "without a share, `answer` gives the only column")


def chance():
    equal(read(markdown("one-run")).text.count("Not proven: the order in"), 1, "one run allows no test")
    check("Not proven" not in read(markdown("exact")).text, "an exact one needs none")

    answer = read(markdown("twins"))
    has(lines_of(answer)["Speed"], "does not.* Not proven: 50 % for",
        "only one twin reaches half")
    check(answer.table.rows[1][2].endswith("?") and not answer.conditions, "and the table doubts it too")

    answer = by_hand("[scenario] replications = 3; [overlay] kind = star; [variant a] [variant b] "
                     "[variant c] network.loss = 5 %")
    has(lines_of(answer)["Delivery"], "order of a, b and c", "a doubt names all variants of a tie")


def rare_outages():
    lines = study("rare-outage")
    has(lines["Tail"], "^tree .* the order of", "runs that lack a rare outage prove no lead in the tail")
    check("Not proven" not in lines["Speed"] + lines["Cost"], "but in speed and cost", lines)

    lines = changed("rare-outage", "degree = 3", "degree = 8")
    has(lines["Tail"], "^mesh (?!.*the order)", "and a lead over the variant that lacks it")

    lines = study("one-split")
    check("the order" in lines["Delivery"] and "order" not in lines["Tail"],
          "a variant below 99 % is in no order", lines)


def verdict(name, metric):
    return markdown_tables(markdown(name, "--metric", metric))[0].rows[0][-1]


def percentiles():
    lines = study("small-group")
    check(all("the order" in lines.get(label, "the order") for label in ("Speed", "Tail")),
          "equal runs: no order", lines)
    equal(verdict("small-group", "latency_p99_ms"), "unclear", "nor has their 99th percentile")

    lines = changed("small-group", "[scenario]", "[scenario]\nanswer = latency_p99_ms")
    has(lines["Time"], "both have 277 ms", "fewer receivers do not lower the percentile of all runs")

    metrics = "latency_p50_ms", "latency_max_ms[nodes.others]", "latency_mean_ms", "latency_p50_ms[nodes.weak]"
    equal([verdict("slow-leaf", metric) for metric in metrics], ["wide"] * 2 + ["not comparable"] * 2,
          "one slow leaf marks only the latencies that it raises")
    equal(verdict("two-speeds", "latency_p50_ms[workload.votes]"), "near", "0.1 % of misses do not move a median")
    equal(verdict("one-bucket", "latency_p99_ms"), "fast", "a lead within one bucket remains")

    in_time = ask("compare", "results/one-bucket")["in_time"]
    equal((in_time["limits_ms"][0], in_time["rows"][0]["shares"][0]), (10, 0), "10.02 ms are not within 10 ms")

    by_hand("[overlay] kind = star; [variant a] [variant b] [sweep] network.latency = 10 ms, 10.02 ms")
    equal([row["shares"][0] for row in ask("compare", "out")["in_time"]["rows"]], [1, 0, 1, 0], "nor in a sweep")


sizes()
sweeps()
swept_values()
cases()
subjects()
cheapest()
plotted_delivery()
plot_over_time()
bound_beside_goal()
costs()
names()
work()
conditions()
values_without_rank()
pending()
columns()
chance()
rare_outages()
percentiles()
end()
