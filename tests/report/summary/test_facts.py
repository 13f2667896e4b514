# SPDX-License-Identifier: GPL-3.0-or-later
"""The failure table, costs, notes and messaging tables, on scenarios whose results can be derived by hand."""
import json
import re
import shutil
from pathlib import Path

from document_reader import figures
from lab import HERE, banyan, check, end, equal, query, text, write
from screen_reader import words
from stored_numbers import check_screen, stored_rows

ROOT = Path(HERE).parents[2]
OF_FAILURE = {"before": ("delivery_ratio_before", 100), "during": ("delivery_ratio_failure", 100),
              "after": ("delivery_ratio_after", 100), "end": ("delivery_ratio_end", 100),
              "overall": ("delivery_ratio", 100), "p99": ("latency_failure_p99_ms", 1),
              "gap": ("delivery_gap_max_ms", 1e-3)}


def screen(scenario, *options):
    shutil.rmtree("out", ignore_errors=True)
    done = banyan("run", scenario, "-o", "out", "-j", 1, *options)
    return done.stdout + done.stderr


def case(name, *options):
    return screen(f"{HERE}/cases/{name}.ini", "--replications", 2, *options)


def has(output, pattern, what):
    check(re.search(pattern, words(output)), what, output)


def of_failure(name):
    case(name)
    rows = []
    for row in json.loads(Path("out/summary.json").read_text())["variants"]:
        means = {metric: values["mean"] for metric, values in row["metrics"].items() if values["n"]}
        rows.append({column: round(factor * means[metric], 1) if metric in means else None
                     for column, (metric, factor) in OF_FAILURE.items()})
    return rows


def expect(name, what, *rows):
    found = of_failure(name)
    equal([{column: row[column] for column in wanted} for row, wanted in zip(found, rows)], list(rows),
          f"{name}: {what}")
    return found


def failure_tables():
    """Most cases have a ternary tree of 40 nodes with 10 ms per hop, in which node 1 has 12 descendants."""
    _, recover = expect("gap-favours-dead-tree", "26 of 38", dict(before=100, during=68.4, end=68.4, p99=30),
                        dict(before=100, during=100, end=100))
    check(2000 <= recover["p99"] < 4000, "the recovered publications are late", recover)

    # The stream lasts until 10 s after the outage, so 4 of 17 publications miss a third of the receivers.
    outage = dict(before=100, during=66.7, after=100, end=100, overall=92.2, p99=30, gap=4)
    expect("outage-erased-by-deadline", "26 of 39", outage, outage)
    expect("outage-of-two-failures", "the time between them does not count", {**outage, "gap": 5, "overall": 94.4})
    expect("phase-since-drops-the-loss", "the next burst comes after 30 s", dict(end=100, gap=29.9))
    expect("recovery-threshold", "one of 198 is cut off for good",
           dict(before=100, during=99.5, end=99.5, overall=99.7))

    for name in "outage-with-background-loss", "restart-stretches-outage":
        case(name)
        first, second, *_ = [float(row["delivery_gap_max_ms"]["mean"]) for row in stored_rows("out")]
        check(first == second and 2000 <= first < 5000,
              f"{name}: both rows need the timeout of 2.5 to 3.5 s, and up to an interval", (first, second))

    short = dict(before=100, during=38.9, after=100, end=100, gap=2)
    expect("phases-short-failure", "7 of 18", {**short, "overall": 99.8})
    expect("phases-figure-differs", "7 of 18", short)

    if shutil.which("gnuplot"):
        text("plot", "out")
        lines = Path("out/plots/data/nodes-reached.tsv").read_text().splitlines()
        equal([round(float(line.split("\t")[2]), 6) for line in lines if line.startswith("tree")],
              [100, round(700 / 18, 6), 100], "the figure has the same phases")

    has(case("gap-favours-dead-tree", "--set", "scenario.answer=delivery_gap_max_ms, repair_ms"),
        r"static .*? >2\.00 not measured recover .*? [23]\.\d\d (\S+ to \S+|\D+) [23]\.\d\d ",
        "answer shows the gap and the time to repair")


def costs():
    """A tree sends one message to each child of a node that it reaches, and 1 - p of these children are up."""
    shown = screen(ROOT / "scenarios/tree-vs-mesh.ini", "--replications", 20)
    rows = [row for row in json.loads(Path("out/summary.json").read_text())["variants"] if row["name"] == "tree"]
    errors = [abs(row["metrics"][cost]["pooled"] * (1 - row["point"]["failure.crashes.fraction"]) - 1)
              for row in rows for cost in ("all_messages_per_delivery", "bytes_per_byte")]
    check(len(errors) == 12 and max(errors) < 0.05,
          f"the demo's tree costs 1 / (1 - p), within {max(errors, default=1):.1%}", shown)
    check("latency_worst_p99_ms" in check_screen(case("p99-is-mean-of-runs"), "out"),
          "a percentile is the mean of the runs")
    check("all_messages_per_delivery" in check_screen(case("cheapest-leaves-out-control"), "out"),
          "control messages count")


def notes():
    """The centre of a star sends a stream of 0.8 Mbit/s to each leaf."""
    equal(case("harmless-overload", "--replications", 1).count("note: overloaded: node 11 needs"), 1,
          "a harmless overload")
    check(query("out")("SELECT text FROM remark")[0][0].endswith("has 2.56 Mbit/s."), "predicts nothing")

    star = write("s.ini", "[scenario]\nreplications = 2\ndrain = 100 ms\n[network]\nlatency = 10 ms\n"
                 "[overlay]\nkind = star\nnodes = 3\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
                 "size = 10 kB\ninterval = 100 ms\npublications = 50\n[variant small]\noverlay.nodes = 2\n"
                 "[variant drops]\nnetwork.queue = 30 kB\n[variant large]\noverlay.nodes = 6\n"
                 "[sweep]\nnetwork.upload = 1 Mbit/s, 2 Mbit/s\n")
    equal(re.findall("^(?:note|warning): .*", screen(star), re.M),
          ["warning: drops (50 % of the runs), large: overloaded: for example, with large, upload = 1 Mbit/s, node 0 "
           "needs 4 Mbit/s, but its uplink has 1 Mbit/s."], "overload, overflow and the early end are one cause")
    equal(banyan("run", star, "-o", "out", "--strict").returncode, 2, "which still fails --strict")

    lossy = write("l.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\n"
                  "nodes = 2\n[protocol]\nkind = flood\nover = connection\n[workload w]\nkind = publish\n"
                  "size = 1 MB\npublications = 2\ninterval = 5 s\n[sweep]\nnetwork.loss = 100 %, 0.01 %\n")
    has(screen(lossy), "with loss = 0.01 %, ", "a note writes a swept share as the table does")

    with open(star, "a", encoding="utf-8") as file:
        file.write("[variant last]\noverlay.nodes = 3\n")
    has(screen(star), r"large \(all runs\), last \(50 % of the runs\)", "a count belongs to one variant")


def proof_in_json():
    tree = ("[scenario]\nreplications = 10\n[network]\nlatency = uniform(1 ms, 2 ms)\n"
            "[overlay]\nkind = kary-tree\narity = 3\nnodes = 2000\n"
            "[protocol]\nkind = tree\n[workload w]\nkind = publish\n")
    goal = "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 99.9999 %\n"
    done = banyan("run", write("s.ini", tree + goal), "-o", "out", "--fresh", "--strict", "--format", "json")
    shown = json.loads(done.stdout)
    equal((done.returncode, shown["warnings"], shown["expectations"][0]["proven"]), (0, [], False),
          "a goal that is not proven is no warning, and passes --strict")


def messaging():
    has(figures(case("all-dropped-not-shown")), r"\| 0 10 10 \| .*10", "all are dropped")

    note = "prefetch has no effect.*mode = push.*ack = manual"
    push, manual = "--set=consumer.sink.mode=push", "--set=consumer.sink.ack=manual"
    shown = case("prefetch-without-effect", "--strict")
    has(shown, r"1,000 100\.0 .*19\.[56] ", "requests of 51 ms give the rate")
    has(shown, "note: .*" + note, "prefetch does not limit get")
    has(case("prefetch-without-effect", push), note, "nor push without acknowledgements")
    check("no effect" not in case("prefetch-without-effect", push, manual), "the advice removes the note")

    scenario = Path(HERE, "cases/messaging-as-workload.ini").read_text()
    for kind, section in ("rpc", "rpc-client"), ("queue", "queue"), ("zeromq", "zmq"):
        error = banyan("check", write("s.ini", scenario.replace("rpc", kind))).stderr
        check(f"[{section} NAME]" in error and "[protocol]" not in error, f"kind = {kind} names its sections", error)


failure_tables()
costs()
notes()
proof_in_json()
messaging()
end()
