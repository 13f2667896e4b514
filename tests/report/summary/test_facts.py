# SPDX-License-Identifier: GPL-3.0-or-later
"""The failure table, costs, notes and messaging tables, on scenarios whose results can be derived by hand."""
import json
import re
import shutil
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, text, write
from screen_reader import words

ROOT = Path(HERE).parents[2]


def screen(scenario, *options):
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, *options)
    return done.stdout + done.stderr


def case(name, *options):
    return screen(f"{HERE}/cases/{name}.ini", "--replications", 2, *options)


def has(output, pattern, what):
    check(re.search(pattern, words(output)), what, output)


def failure_tables():
    """Most cases have a ternary tree of 40 nodes with 10 ms per hop, in which node 1 has 12 descendants."""
    repair = r"[234](?:\.\d+)? "      # the timeout of 2.5 to 3.5 s, and up to an interval
    for name, pattern, what in [
        ("gap-favours-dead-tree",
         r"static 68.4 exact 30.0\* recover 100.0 all 2 runs [23]\S+ .* static 100.0 68.4 68.4 to the end "
         r"recover 100.0 100.0 100.0 none .* recover (\S+ ){3}[23],\d{3}", "26 of 38"),
        ("outage-erased-by-deadline",
         r"1 s (66.7 exact 30.0\* )30 s \1.* 1 s (100.0 66.7 100.0 100.0 4 )30 s \2.* 1 s 86.7\b.* 30 s 86.7 ",
         "26 of 39"),
        ("outage-of-two-failures", r" 66.7 exact 30.0\* .* 66.7 100.0 100.0 5 .* 94.4 ",
         "the time between them does not count"),
        ("outage-with-background-loss", rf"0 % 100.0 \S+ \S+ ({repair})0.5 % [-\d.* ]+ \1", "the same repair"),
        ("phase-since-drops-the-loss", r" 100.0 29.9 ", "the next burst comes after 30 s"),
        ("phases-short-failure", r"tree 38.9 exact .* tree 100.0 38.9 100.0 100.0 2 .* tree 99.8 ", "7 of 18"),
        ("recovery-threshold", r"chain 99.5 exact .* chain 100.0 99.5 99.5 none .* chain 99.7 ",
         "one of 198 is cut off for good"),
        ("restart-stretches-outage", rf"stays-down (?:\S+ ){{2}}no phase \S+ ({repair})returns (\S+ ){{4}}\1",
         "the same drop"),
        ("phases-figure-differs", r"tree 100.0 38.9 100.0 100.0 2 ", "7 of 18"),
    ]:
        has(case(name), pattern, f"{name}: {what}")

    if shutil.which("gnuplot"):
        text("plot", "out")
        lines = Path("out/plots/data/nodes-reached.tsv").read_text().splitlines()
        equal([round(float(line.split("\t")[2]), 6) for line in lines if line.startswith("tree")],
              [100, round(700 / 18, 6), 100], "the figure has the same phases")

    has(case("gap-favours-dead-tree", "--set", "scenario.answer=delivery_gap_max_ms, repair_ms"),
        r"static >2\.00 (all 2 runs )?not measured recover [23]\.\d\d (±\S+ )?[23]\.\d\d ",
        "answer shows the gap and the time to repair")
    has(case("recovery-threshold", "--metric", "outage_ms", "--metric", "recovery_ms"),
        r"outage_ms: .*99 % \(m?s\).* recovery_ms: .*99 % \(m?s\)", "the labels name the threshold")


def costs():
    """A tree sends one message to each child of a node that it reaches, and 1 - p of these children are up."""
    shown = screen(ROOT / "scenarios/tree-vs-mesh.ini")
    rows = [row for row in json.loads(Path("out/summary.json").read_text())["variants"] if row["name"] == "tree"]
    errors = [abs(row["metrics"][cost]["pooled"] * (1 - row["point"]["failure.crashes.fraction"]) - 1)
              for row in rows for cost in ("all_messages_per_delivery", "bytes_per_byte")]
    check(len(errors) == 12 and max(errors) < 0.05,
          f"the demo's tree costs 1 / (1 - p), within {max(errors, default=1):.1%}", shown)
    has(text("compare", "out"), "Bytes sent per ", "compare has the bytes")
    case("p99-is-mean-of-runs")
    has(Path(text("report", "out").strip()).read_text(), "Latencies are means over runs. Costs are pooled",
        "the report names its method")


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
          ["warning: drops (2 of 4 runs), large: overloaded: with large, upload = 1 Mbit/s, node 0 needs 4 Mbit/s, "
           "but its uplink has 1 Mbit/s."], "overload, overflow and the early end are one cause")
    equal(banyan("run", star, "-o", "out", "--strict").returncode, 2, "which still fails --strict")

    lossy = write("l.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\n"
                  "nodes = 2\n[protocol]\nkind = flood\nover = stream\n[workload w]\nkind = publish\nsize = 100 kB\n"
                  "[sweep]\nnetwork.loss = 0 %, 1 %\n")
    has(screen(lossy), "with loss = 1 %, ", "a note writes a swept share as the table does")

    with open(star, "a", encoding="utf-8") as file:
        file.write("[variant last]\noverlay.nodes = 3\n")
    has(screen(star), r"large \(4 of 4 runs\), last \(2 of 4 runs\)", "a count belongs to one variant")


def warnings_in_json():
    tree = ("[network]\nlatency = uniform(1 ms, 2 ms)\n[overlay]\nkind = kary-tree\narity = 3\nnodes = 2000\n"
            "[protocol]\nkind = tree\n[workload w]\nkind = publish\n")
    goal = "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 99.9999 %\n"
    done = banyan("run", write("s.ini", tree + goal), "-o", "out", "--fresh", "--strict", "--format", "json")
    check(done.returncode == 2 and "too few" in str(json.loads(done.stdout)["warnings"]),
          "too few runs for a goal fail --strict, and are a warning in JSON", done.stderr)


def messaging():
    has(case("all-dropped-not-shown"), r"not received total 0 10 10 .*no matching queue\) 10 ",
        "all are dropped")

    note = "prefetch has no effect.*mode = push.*ack = manual"
    push, manual = "--set=consumer.sink.mode=push", "--set=consumer.sink.ack=manual"
    shown = case("prefetch-without-effect", "--strict")
    has(shown, r"1,000 messages 100\.0 .*19\.[56] ", "requests of 51 ms give the rate")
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
warnings_in_json()
messaging()
end()
