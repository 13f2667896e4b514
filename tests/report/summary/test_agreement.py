# SPDX-License-Identifier: GPL-3.0-or-later
"""Terminal, report, figure, `compare`, `tune`, goals and files agree, as far as each shows a number or mark.

There are 7 random scenarios, or 40 with "-m slow"."""
import collections
import csv
import json
import math
import random
import re
import shutil
import sys
from pathlib import Path

from document_reader import html_rows, is_in_time, is_numeric, markdown_tables, without_overview
from lab import SLOW, banyan, check, end, query, text, write
from stored_numbers import check_screen, screen_tables

COST, INTERRUPTION = "bytes_per_byte", "interruption_ms"
LATENCY_OF = {"delivery_ratio": "latency_p99_ms", "delivery_ratio_worst": "latency_worst_p99_ms"}
TREE, MESH = "overlay.kind = kary-tree;overlay.arity = 3", "overlay.kind = random-regular;overlay.degree = 4"
VARIANTS = {"tree": f"{TREE};protocol.kind = tree", "heals": f"{TREE};protocol.kind = tree;protocol.repair = root",
            "flood": f"{MESH};protocol.kind = flood", "plum": f"{MESH};protocol.kind = plumtree",
            "gossip": f"{MESH};protocol.kind = gossip;protocol.fanout = 2"}
FAILURES = ["crash;fraction = 30 %;spare = source", "crash;count = 2;at = 2 s;spare = source",
            "crash;count = 3;at = uniform(1 s, 2 s);recover-after = 1 s;spare = source",
            "partition;at = 2 s;until = 3 s",
            "churn;session = exponential(20 s);downtime = 1 s;at = 1 s;spare = source"]

Row = collections.namedtuple("Row", "variant upload marks cells")      # cells: the text of each metric
seen = collections.Counter()


def scenario(seed):
    """The stream has 80 kbit/s, and a node sends up to four copies."""
    rng = random.Random(seed)
    lines = (f"[scenario];seed = {seed};replications = {rng.choice([3, 4])};drain = {rng.choice([0.5, 8])} s;"
             f"[network];latency = uniform(5 ms, 40 ms);{rng.choice(['', 'loss = 2 %', 'queue = 8 kB'])};"
             "[overlay];nodes = 16;[workload w];kind = publish;interval = 100 ms;publications = 50;"
             f"[failure f];kind = {rng.choice(FAILURES)};[expect goal];metric = delivery_ratio;op = ge;value = 15 %;"
             f"[sweep];network.upload = {rng.choice([140, 200, 260])} kbit/s, {rng.choice([300, 900])} kbit/s")
    for name in rng.sample(sorted(VARIANTS), rng.choice([2, 3])):
        lines += f";[variant {name}];{VARIANTS[name]}"
    return lines.replace(";", "\n") + "\n"


def screen_rows(output):
    cells = check_screen(output, "out")
    rows = []
    for i, (upload, name, *_) in enumerate(screen_tables(output, "out")[0].rows):
        variant, _, marks = name.partition(" ")
        rows.append(Row(variant, upload, marks, {metric: column[i] for metric, column in cells.items()}))
    return rows


def check_page(output):
    page = Path(text("report", "out").strip()).read_text()
    assert page.index('data-name="summary"') < page.index("<table"), "the page opens with the figure"

    printed = [row for table in screen_tables(output, "out") for row in table.rows]
    assert html_rows(page.partition('id="section-results"')[2])[:len(printed)] == printed, output


def is_at(row, entry):
    return entry["variant"] == row.variant and entry["point"]["network.upload"] == row.upload


def leading(row):
    headline = next(iter(row.cells))
    return [headline, LATENCY_OF[headline], COST]


def is_overloaded(directory, row):
    """The rule, from the stored values of the runs."""
    runs = [overloaded for variant, point, overloaded in query(directory)(
        "SELECT variant, point, max(name IN ('overloaded_nodes', 'overflowing_nodes') AND value > 0 OR "
        "name = 'upload_use_max' AND value > 1.5) FROM run JOIN metric ON metric.run = id GROUP BY id")
        if is_at(row, {"variant": variant, "point": json.loads(point)})]
    return 2 * sum(runs) > len(runs)


def caption_names(caveat, row):
    caption = " ".join(Path("out/plots/summary.caption.md").read_text().replace("\\", "").split())
    found = re.search(caveat + r"[^.(]*(?:\((.*?)\))?\.", caption)
    return bool(found and (not found[1] or re.search(rf"{row.variant} [^;]*{row.upload}", found[1])))


def check_figure(row, metrics):
    with open("out/plots/data/summary.tsv", newline="") as file:
        marks = [mark for mark in csv.DictReader(file, delimiter="\t")
                 if mark["variant"] == row.variant and row.upload.split()[0] in mark["sweep point"]]
    assert [mark["metric"] for mark in marks if mark["metric"] != "delivery_ratio_during"] == leading(row), marks

    cells = row.cells
    for mark in marks:
        field = "pooled" if mark["metric"] == COST else "mean"
        cell, factor = cells[mark["metric"]], {"%": 100, "s": 1e-3}.get(mark["unit"], 1)
        assert math.isclose(float(mark["mean"]), factor * metrics[mark["metric"]][field], rel_tol=1e-6), mark
        assert mark["rounded"].strip(">") == cell.strip(">*+"), (mark, row)
        assert int(mark["hollow"]) == ("*" in cell), (mark, row)

    assert caption_names("Overload", row) == ("!" in row.marks), row

    is_growing = caption_names("a queue was still growing", row)
    is_lower_bound = any(">" in cells[mark["metric"]] for mark in marks)
    assert (caption_names("Runs ended early", row) or is_growing) == is_lower_bound, row
    assert "!" in row.marks or not is_growing, row


def is_equal_in_all_rows(name, rows):
    """The rows print one number without a mark, and no run differs from its partners."""
    cells = {row.cells[name] for row in rows}
    differing = query("out")("SELECT 1 FROM run JOIN metric ON metric.run = id WHERE name = ? "
                             "GROUP BY point, replication HAVING min(value) < max(value)", name)
    return len(cells) == 1 and not re.search("[>*]", cells.pop()) and not differing


def check_in_time(table, rows):
    """A share has the marks of the delivery ratio, and exceeds it only by rounding.  The stream is one window."""
    for line, row in zip(table.rows, rows, strict=True):
        ratio = row.cells["delivery_ratio"] + row.marks
        for share in filter(None, line[2:-1]):
            assert re.sub(r"[\d.]", "", share) == re.sub(r"[\d.]", "", ratio), (line, row)
            assert not is_numeric(share) or float(share.strip(">*#!")) <= float(ratio.strip(">*#!")) + 0.05, (line, row)


def check_compare(rows):
    baselines = {row.upload: row for row in rows if row.variant == rows[0].variant}
    others = [row for row in rows if row.variant != rows[0].variant]
    has_names = len({row.variant for row in others}) > 1
    document = without_overview(text("compare", "out", "--format", "md"))

    names = leading(rows[0]) + [INTERRUPTION] * (INTERRUPTION in rows[0].cells)
    equal = [name for name in names if is_equal_in_all_rows(name, rows)]
    stated = re.findall(r"no difference in .*: it is ([\d,.]*\d)", document)
    assert stated == [rows[0].cells[name] for name in equal], document

    for table, name in zip(markdown_tables(document), [name for name in names if name not in equal], strict=True):
        if is_in_time(table):
            assert name in LATENCY_OF.values(), name
            check_in_time(table, rows)
            continue

        for line, row in zip(table.rows, others, strict=True):
            first, second, *rest = line[1 + has_names:]
            cells = [first, second] if has_names else [second, first]
            assert cells == [each.cells[name] + each.marks for each in (row, baselines[row.upload])], (line, row)
            obstacles = "[*]" if name == INTERRUPTION else "[>*]"
            can_subtract = is_numeric(first) and is_numeric(second) and not re.search(obstacles, first + second)
            may_refuse = can_subtract and name == INTERRUPTION and "limit of lateness" in document
            assert may_refuse or any(map(is_numeric, rest)) == can_subtract, line


def check_files(summary):
    """The goal, summary.csv and the records of `compare` have exactly the values of summary.json."""
    cells = {(entry["name"], entry["point"]["network.upload"]): entry["metrics"] for entry in summary["variants"]}
    with open("out/summary.csv", newline="") as file:
        for line in csv.DictReader(file):
            cell = cells[line["variant"], json.loads(line["point"])["network.upload"]][line["metric"]]
            fields = [float(line[name]) if line[name] else None for name in ("mean", "ci_low", "ci_high", "n")]
            assert fields == [cell["mean"], *(cell["ci95"] or [None, None]), cell["n"]], (line, cell)

    goal, = summary["expectations"]
    judged = cells[goal["variant"], goal["point"]["network.upload"]]
    names = ["delivery_ratio"] + ["delivery_ratio_worst"] * ("worst_window_s" in judged)
    ratios = [judged[name]["mean"] for name in names]
    assert goal["observed"] in ratios and math.isclose(goal["observed"], min(ratios), rel_tol=1e-11), (goal, ratios)

    for found in json.loads(text("compare", "out", "--format", "json"))["comparisons"]:
        for side, field in ("variant", "mean"), ("against", "mean_against"):
            cell = cells[found[side], found["point"]["network.upload"]].get(found["metric"])
            assert not found["n"] or found["n"] < cell["n"] or found[field] == cell["mean"], (found, cell)
            if found.get("pooled_difference") is not None:
                assert found[field.replace("mean", "pooled")] == cell["pooled"], (found, cell)
        if found["difference"] is not None:
            assert math.isclose(found["mean"] - found["mean_against"], found["difference"], abs_tol=1e-6), found


def check_tune(rows):
    """`tune` chooses its own number of runs, so the rule is applied to these."""
    shutil.rmtree("tuned", ignore_errors=True)
    answer = json.loads(banyan("tune", "s.ini", "--minimize", "network.upload", "-o", "tuned", "-j", 1,
                               "--format", "json").stdout)
    verdicts = [(setting["verdict"], is_overloaded("tuned", row), bool(answer["best"]) and is_at(row, answer["best"]))
                for setting in answer["settings"] for row in rows if is_at(row, setting)]
    assert len(verdicts) == len(rows), answer

    if any(marked and wins for _, marked, wins in verdicts):
        assert not any(verdict in ("meets", "open") and not marked for verdict, marked, _ in verdicts), answer
    assert all(marked for verdict, marked, _ in verdicts if verdict == "overloaded"), answer
    seen["tune skips a marked row"] += bool(answer["best"]) and verdicts[0][1:] == (True, False)


def check_scenario(source):
    done = banyan("run", write("s.ini", source), "-o", "out", "--fresh", "-j", 1)
    rows = screen_rows(done.stdout)
    summary = json.loads(Path("out/summary.json").read_text())
    entries = summary["variants"]
    assert len(rows) == len(entries) > 0, rows
    text("plot", "out")

    check_page(done.stdout)
    for row in rows:
        metrics, = [entry["metrics"] for entry in entries if is_at(row, {**entry, "variant": entry["name"]})]
        check_figure(row, metrics)
        assert ("!" in row.marks) == is_overloaded("out", row), row
        seen.update(row.marks + "".join(row.cells.values()))

    assert done.stderr.count("overloaded: ") == any("!" in row.marks for row in rows), done.stderr
    check_files(summary)
    check_compare(rows)
    check_tune(rows)


if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

for number in range(40) if SLOW else [*range(6), 32]:       # 32 ends early, but after the deliveries of its failure
    fault = None
    try:
        check_scenario(scenario(number))
    except AssertionError as error:
        fault = f"{scenario(number)}{error}"
    check(not fault, f"random scenario {number}", fault)

check(all(seen[what] for what in (*"!>*", "tune skips a marked row")), f"the scenarios have each mark: {dict(seen)}")
end()
