# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer has sizes, places and conditions, in studies where mere directions mislead."""
import re
from pathlib import Path

from answer_reader import numbers, read
from by_hand import scenario
from document_reader import markdown_tables
from lab import HERE, ask, banyan, check, end, equal, near, run, says, text, write


def markdown(name, *options):
    return text("compare", f"{HERE}/studies/{name}.ini", "--format", "md", *options)


def lines_of(answer, point=-1):
    return {**answer.points[point].conditions, **dict(answer.points[point].lines)}


def study(name):
    return lines_of(read(markdown(name)))


def changed(name, old, new):
    path = write(f"other-{name}.ini", Path(HERE, f"studies/{name}.ini").read_text(encoding="utf-8").replace(old, new))
    return lines_of(read(text("compare", path, "--format", "md")))


def by_hand(lines, *options):
    run(scenario(lines), "-j", 1)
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
    has(lines["Tail"], r"^queue .* 9,\d\d\d ms; rpc ends the run at 8\d", "10 s of 60 are delayed, or fail")

    lines = study("crossing-curves")
    equal([lines[label].split()[0] for label in ("Speed", "Tail", "Delivery")], ["tree", "mesh", "tree"],
          "curves that cross twice")

    lines = study("exact")
    equal((numbers(lines["Speed"]), numbers(lines["Tail"])), ([50, 30 * 50, 30], [50, 59 * 50, 59]),
          "a star needs one hop, and a chain 30 or 59")

    answer = by_hand("[metric bytes_per_byte] of = duplicates; per = publications; "
                     "[variant a] [variant b]")
    check("per byte delivered" not in answer.text, "a user's metric does not get the words of ours", answer.text)


def sweeps():
    answer = read(markdown("changing-lead"))
    has(answer.text, "tree at 0 %; gossip at 10 % to 40 %", "the points of each lead are named")
    has(str([point.title for point in answer.points]), "no nodes crashed.*40 % of", "both ends are quoted")
    equal(lines_of(answer)["Tail"], "neither reaches 99 %.", "a level that no variant reaches at this point")

    has(read(markdown("rising-rate")).text,
        "lead in speed.*tree at 2.5 Mbit/s; no variant is proven to lead at .*4 Mbit/s",
        "with equal shares, the turn in speed is named")
    has(text("compare", "results/rising-rate"), "lead in speed[^.]*2.5 Mbit/s", "no line ends before a unit")

    answer = read(markdown("attack"))
    check("attack" in answer.points[1].title and "lead in delivery" not in answer.text, "one variant leads throughout")
    has(read(markdown("two-keys")).points[1].title, "30 % .* and 10 % ", "a point has both keys")

    answer = read(text("compare", f"{HERE}/../../../scenarios/tree-or-mesh.ini", "--format", "md"))
    has(answer.text, "tree at 2.3 Mbit/s; pull at 3.5 Mbit/s; flood.* at 5 Mbit/s", "the winner of each bandwidth")
    has(lines_of(answer, 0)["Overload"], "^for flood,", "three copies of 1 Mbit/s overload 2.3 Mbit/s")
    check("Overload" not in lines_of(answer, 1), "but not 5 Mbit/s")

    answer = by_hand("[overlay] nodes = 9; [variant chain] [variant star] overlay.kind = star; "
                     "[sweep] network.loss = 0 %, 40 %, 95 %, 99 %, 100 %")
    has(str([point.title for point in answer.points]), "40 %.*100 %", "the widest gap, and the end farthest from it")

    answer = by_hand("[sweep] zip = yes; overlay.nodes = 3, 3, 4; network.latency = 10 ms, 20 ms, 30 ms")
    equal((len(answer.points), numbers(lines_of(answer)["Tail"]), "chance" in answer.text),
          (1, [3, 10, 20, 3, 20, 40, 4, 30, 90], False), "zipped keys name a setting together")

    answer = by_hand("[sweep] overlay.nodes = 3, 4; network.latency = 10 ms, 20 ms")
    equal([numbers(lines_of(answer, i)["Tail"]) for i in (0, 1)], [[3, 20, 4, 30, 1.5], [3, 40, 4, 60, 1.5]],
          "without zip, the first key is compared at both ends of the second")
    has(answer.text, "pool all runs.*a miss as never arriving.*means of", "a note tells the times from those of run")

    answer = by_hand("[failure f] kind = crash; at = 4.5 s; [variant a] [variant b] [sweep] failure.f.count = 0, 1")
    equal([" sent " in lines_of(answer, i)["Delivery"] for i in (0, 1)], [False, True], "only a failure has a period")


def swept_values():
    lines = lines_of(by_hand("[sweep] overlay.nodes = 9, 8, 7, 6, 5, 4, 3, 2"))
    equal(re.findall(r'(?<!")nodes = (\d)', lines["Tail"]), list("234569"), "of many, the best five and the worst")
    has(lines["Delivery"], "^all reach 100", "equal values need no names")

    goal = "[expect fast] metric = latency_max_ms; op = le; value = 75 ms; [sweep] "
    for key, values, kept in (("overlay.nodes", range(2, 13), [2, 3, 4, 5, 6, 8, 9, 12]),
                              ("network.latency", [f"{5 * i} ms" for i in range(1, 12)],
                               [5, 10, 15, 20, 25, 35, 40, 55])):
        path = scenario(f"{goal}{key} = {', '.join(map(str, values))}")
        line = lines_of(read(banyan("compare", path, "-j", 1, "-o", key, "--format", "md").stdout))["Tail"]
        equal(list(map(int, re.findall(r"= (\d+)", line))), kept, f"a short list of {key} keeps the turn of a goal")

    lossy = "[scenario] replications = 3; [network] loss = 20 %; "
    line = lines_of(by_hand(lossy + "[sweep] overlay.nodes = 3, 4, 5, 6"))["Delivery"]
    equal(re.findall(r"\d", line.partition("The order")[2]), ["3", "4"], "only the first place gets a doubt")

    for key, values in ("network.upload", "1 Mbit/s, 2 Mbit/s, 4 Mbit/s"), ("workload.w.size", "1 kB, 2 kB, 4 kB"):
        answer = by_hand(f"[scenario] replications = 2; [network] jitter = 1 ms; upload = 9 Mbit/s; "
                         f"[sweep] {key} = {values}")
        for label in "Speed", "Cost":
            equal(re.findall(r"= (\d)", lines_of(answer)[label]) or list("124"), list("124"), f"{key} keeps its order")
        check(not re.search("best first|The order|too few", answer.text), "and has no rank", answer.text)

    has(study("sweep-only")["Delivery"], "^fraction = 0 %.* = 10 %.* = 30 %", "so does the size of a failure")
    has(study("idle-workers")["Completed"], r"(?<![\w.])clerk\.count = 4", "the key of a process has its name")
    line = lines_of(by_hand("[workload w] publications = 40; [sweep] network.upload = 6 kbit/s, 1 Mbit/s"))["Speed"]
    has(line, r"^upload = 6 kbit/s needs at least .*growing.; upload = 1 Mbit/s reaches", "a bound keeps its place")


def names():
    has(lines_of(by_hand("[variant push] [variant both]"))["Delivery"], "^push and both ", "a variant called both")
    has(lines_of(by_hand("[variant a] [variant b] [variant c] label = All"))["Delivery"], "^a, b and All ", "or all")
    lines = lines_of(by_hand("[variant none] [variant b] [variant c] [sweep] network.loss = 0 %, 100 %"))
    has(lines["Tail"], "^no variant reaches", "or none")
    lines = lines_of(by_hand("".join(f"[variant {name}] " for name in ("others", "all", *"abcdef"))))
    has(lines["Delivery"], "^others, all, .* and 2 more ", "or others")


def work():
    """A twentieth of the replies to 500 calls is lost, and so is a twentieth of those to their repetitions."""
    has(study("payments")["Duplicates"], "^maybe and at-most-once have 0 ", "only one variant repeats a call")
    near(numbers(study("payments")["Duplicates"])[1], 500 / 19, "once for each lost reply", relative=0.2)
    check("Duplicates" not in changed("payments", "loss = 5 %", "loss = 0 %"), "equal rows need no line")
    check("in progress" not in study("payments")["Completed"], "a lost call is not in progress")

    has(study("idle-workers")["Completed"], r"%\. The rest .* in progress", "jobs in service are no loss")
    line = changed("idle-workers", "process.clerk.count = 4, 8", "queue.jobs.maxdepth = 2, 999")["Completed"]
    has(line, r"= 2 completes [\d.]+ %[;.]", "those that a full queue refuses are")
    has(line, r"= 999 completes [^;]*\(.* in progress\)", "so only the other row says so")


def conditions():
    has(study("partition")["Delivery"], "publications sent during the failure", "the period is that of the sending")
    has(study("deadline-tight")["Deadline"], "120 ms", "the deadline is named")
    has(study("groups")["Unequal"], "in the number of receivers and the group .members..$", "so are unequal groups")
    has(study("sizes")["Unequal"], "in the workload .size..$", "and unequal sizes")
    has(study("workloads")["Workloads"], "together", "two workloads are counted together")
    lines = lines_of(by_hand("[workload big] kind = publish; publications = 30; [variant a] [variant b]"))
    has(lines["Workloads"], '"w" 25 % and "big" 75 %.*banyan run',
        "by their deliveries; another command separates them")

    lines = study("source-crash")
    check(list(lines)[0] == "Source" and not numbers(lines["Delivery"]), "a source that is down comes first", lines)

    lines = study("nofail")
    check("healthy" in lines["Period"] and min(numbers(lines["Speed"])) > 10, "a variant without a failure", lines)

    lines = lines_of(by_hand("[variant a] failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 4.5 s; "
                             "[variant b] failure.g.kind = churn; failure.g.session = 3 s; failure.g.downtime = 1 s"))
    has(lines["Period"], "^for b, all publications count; .* from 5 s on.$", "churn has no period, though nodes fail")
    check("5 s" not in lines["Delivery"], "so its share is not that of the other's period", lines)

    answer = by_hand("[variant a] network.loss = 0 %; [variant b] network.latency = 0.01 s")
    equal(answer.points[0].conditions, {}, "a default or another spelling is no inequality")
    has(lines_of(by_hand("[variant a] scenario.deadline = 15 ms; [variant b]"))["Deadline"], "15 ms for a.$",
        "the deadline of one variant")

    trees = "[protocol] kind = tree; [variant plain] [variant repaired] protocol.repair = grandparent; "
    crash = "[failure f] kind = crash; nodes = 1; at = "
    has(lines_of(by_hand(f"{trees}{crash}0 s"))["Timing"], "^for repaired, [a-z].* first publication",
        "a crash comes too early")
    has(lines_of(by_hand(f"{trees}{crash}8.5 s"))["Timing"], "^for repaired, .* end before", "or too late")
    check("Timing" not in lines_of(by_hand(f"{trees}{crash}1.5 s")), "or in time for a repair")

    has(lines_of(by_hand("[variant a] [variant b] overlay.nodes = 4"))["Unequal"], "in the number of nodes.$",
        "one node more")
    meshes = "[overlay] nodes = 12; [variant a] overlay.kind = hyparview; [variant b] overlay.kind = ring; "
    has(lines_of(by_hand(meshes))["Unequal"], "in the transport.$", "an overlay brings its own connections")
    check("Unequal" not in lines_of(by_hand(meshes + "protocol.over = connection")), "which the other can have too")

    answer = by_hand("[failure f] kind = crash; count = 1; [variant one] [variant two] failure.g.kind = crash; "
                     "failure.g.count = 1; [overlay] nodes = 9")
    has(lines_of(answer)["Unequal"], "in the failure.$", "two equal crashes differ from one")

    for spare, differs in ("none", True), ("source", False):
        answer = by_hand(f"[failure f] kind = crash; count = 1; [variant a] failure.f.spare = {spare}; [variant b]")
        equal("Unequal" in answer.points[0].conditions, differs, f"spare = {spare} beside `defaults`, which spares it")

    slow = changed("call-or-queue", "clerk.service-time = exponential(20 ms)", "clerk.service-time = 400 ms")
    check("queue" in slow["Backlog"] and "ever longer" in slow["Backlog"], "a clerk does 2.5 of 5 orders per second")

    answer = by_hand("[workload idle] kind = publish; source = 2; "
                     "[variant a] failure.f.kind = crash; failure.f.nodes = 2; failure.f.at = 0 s; "
                     "[variant b] failure.g.at = 0 s; failure.g.nodes = 2; failure.g.kind = crash")
    equal(list(answer.points[0].conditions), ["Source"], "an idle workload and the order of lines are no conditions")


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
    equal(numbers(answer.points[0].lines[1][1]), [5, 10, 2], "a metric without a direction keeps the order")

    for victims in "nodes = 0", "fraction = 100 %":
        answer = by_hand(f"[failure f] kind = crash; {victims}; at = 0 s; [variant a] [variant b]")
        has(lines_of(answer)["Delivery"], "^no value", f"a crash with {victims}")

    lines = lines_of(by_hand("[workload w] publications = 40; [variant lossy] network.loss = 30 %; [variant full] "
                             "network.upload = 6 kbit/s"))
    has(lines["Tail"], "full needs at least .* for 99 %; lossy stays at",
        "a lower bound precedes a share that is not reached")

    answer = by_hand("[scenario] duration = 9.5 s; [variant a] [variant b] [sweep] network.latency = 10 ms, 1 s")
    has(lines_of(answer)["Tail"], "^neither .* before the run ends.$", "3 of 20 deliveries are still on their way")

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
    has(longer["Cost"], r"^both .* 1\.00 ", "and that each receiver gets one copy in both")
    has(lines_of(by_hand(lines + "16 s"))["Tail"], r"^star .*\. Not ranked .*chain ends the run",
        "a share that is still rising is not placed behind another")

    answer = by_hand("[scenario] duration = 10 s; [variant ring] overlay.kind = ring; "
                     "[variant star] overlay.kind = star; network.latency = 5.5 s")
    has(lines_of(answer)["Cost"], r"^ring \D*2\.00 .*Not ranked .*star 2\.00",
        "a ring of three sends two copies to each receiver, but shares no rank with such a star")


def columns():
    crash = "[failure f] kind = crash; nodes = 1; at = 4.5 s; [variant a] [variant b] "
    answer = by_hand(crash + "[scenario] answer = delivery_ratio")
    equal([numbers(line)[0] for _, line in answer.points[0].lines], [0, 66.7],
          "`answer` adds the whole stream, with 10 of 15 deliveries, to the share of the failure")

    answer = by_hand(crash + "[scenario] answer = delivery_ratio_failure")
    has(answer.text, '"Delivered" covers only', "a single column has no times")

    table = by_hand("[scenario] answer = latency_max_ms, hops_max; [sweep] overlay.nodes = 3, 6").table
    equal([list(map(numbers, table.rows[1])), len(table.rows[0])], [[[6], [100], [50], [30], [5]], 5],
          "the difference is that of the first metric of `answer`: three more hops")

    lines = changed("membership", "[scenario]", "[scenario]\nanswer = messages")
    has(str(lines), r"^{'Result': 'messages: [^']*'}$", "without a share, `answer` gives the only column")


def chance():
    equal(read(markdown("one-run")).text.count("too few"), 1, "one run allows no test")
    check("chance" not in read(markdown("exact")).text, "an exact one needs none")

    answer = read(markdown("twins"))
    has(lines_of(answer)["Speed"], "never reaches half, and stays at .* may be chance", "only one twin reaches half")
    check(answer.table.rows[1][2].endswith("?") and not answer.points[0].conditions, "and the table doubts it too")

    answer = by_hand("[scenario] replications = 3; [overlay] kind = star; [variant a] [variant b] "
                     "[variant c] network.loss = 5 %")
    has(lines_of(answer)["Delivery"], "order of a, b and c may be", "a doubt names all variants of a tie")


def rare_outages():
    lines = study("rare-outage")
    has(lines["Tail"], "^tree .* may be chance", "runs that lack a rare outage prove no lead in the tail")
    check("chance" not in lines["Speed"] + lines["Cost"], "but in speed and cost", lines)

    lines = changed("rare-outage", "degree = 3", "degree = 8")
    has(lines["Tail"], "^mesh (?!.*chance)", "and a lead over the variant that lacks it")

    lines = study("one-split")
    check(all("chance" in lines[label] for label in ("Delivery", "Tail")), "a doubt on shares holds in the tail", lines)


def verdict(name, metric):
    return markdown_tables(markdown(name, "--metric", metric))[0].rows[0][-1]


def percentiles():
    lines = study("small-group")
    check(all(re.search("^both|chance", lines[label]) for label in ("Speed", "Tail")), "equal runs: no order", lines)
    equal(verdict("small-group", "latency_p99_ms"), "not comparable", "nor has their 99th percentile")

    lines = changed("small-group", "[scenario]", "[scenario]\nanswer = latency_p99_ms")
    has(lines["Time"], "Not ranked .*receivers.*multicast", "the answer follows that verdict")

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
