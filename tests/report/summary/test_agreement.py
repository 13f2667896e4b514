# SPDX-License-Identifier: GPL-3.0-or-later
"""Terminal, report, figure, `compare`, `tune`, goals and files agree, as far as each shows a number or mark.

There are 7 random scenarios, or 40 with "-m slow"."""
import collections
import csv
import html
import json
import math
import random
import re
import shutil
import sys
from pathlib import Path

from lab import SLOW, banyan, check, end, query, text, write
from screen_reader import tables

MAIN = ["delivery_ratio", "latency_p50_ms", "latency_p99_ms", "all_messages_per_delivery", "bytes_per_byte"]
LATENCY_OF = {"delivery_ratio": "latency_p99_ms", "delivery_ratio_failure": "latency_failure_p99_ms"}
HEADLINES = ("delivery ratio during failure (%)", "delivery ratio (%)")
COLUMNS = {"during failure": ("delivery_ratio_failure", "mean"), HEADLINES[0]: ("delivery_ratio_failure", "mean"),
           "delivery ratio (%), if published: before failure": ("delivery_ratio_before", "mean"),
           "after failure": ("delivery_ratio_after", "mean"), "at the end": ("delivery_ratio_end", "mean"),
           "longest drop (s)": ("delivery_drop_ms", None),
           "delivery ratio (%)": (MAIN[0], "mean"), "latency p50 (ms)": (MAIN[1], "mean"),
           "latency p99 (ms)": (MAIN[2], "mean"), "all messages per delivery": (MAIN[3], "pooled"),
           "bytes per byte delivered": (MAIN[4], "pooled"), "maximum latency (ms)": ("latency_max_ms", "mean"),
           "latency p99 during failure (ms)": ("latency_failure_p99_ms", "mean"),
           "delivery ratio, nodes that stayed up (%)": ("delivery_ratio_stayed", "mean")}
COLUMNS.update({heading.replace("(ms)", "(s)"): column for heading, column in COLUMNS.items()})
TREE, MESH = "overlay.kind = kary-tree;overlay.arity = 3", "overlay.kind = random-regular;overlay.degree = 4"
VARIANTS = {"tree": f"{TREE};protocol.kind = tree", "heals": f"{TREE};protocol.kind = tree;protocol.repair = root",
            "flood": f"{MESH};protocol.kind = flood", "plum": f"{MESH};protocol.kind = plumtree",
            "gossip": f"{MESH};protocol.kind = gossip;protocol.fanout = 2"}
FAILURES = ["crash;fraction = 30 %;spare = source", "crash;count = 2;at = 2 s;spare = source",
            "crash;count = 3;at = uniform(1 s, 2 s);recover-after = 1 s;spare = source",
            "partition;at = 2 s;until = 3 s",
            "churn;session = exponential(20 s);downtime = 1 s;at = 1 s;spare = source"]

Row = collections.namedtuple("Row", "variant upload marks cells")      # cells: pairs of heading and text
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


def words_of(markup):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split())


def page_rows():
    """Joins the tables of the report's summary."""
    page = Path(text("report", "out").strip()).read_text()
    section = re.search(r'</header>\s*<section id="summary".*?</section>', page, re.S)[0]
    assert section.index('data-name="summary"') < section.index("<table"), "the page opens with the figure"

    rows = {}
    for table in re.findall(r"<table.*?</table>", section, re.S):
        headings, *lines = [[words_of(cell) for cell in re.findall(r"<t[dh]\b[^>]*>(.*?)</t[dh]>", line)]
                            for line in re.findall(r"<tr.*?</tr>", table, re.S)]
        for upload, name, *cells in lines:
            variant, _, marks = name.partition(" ")
            rows.setdefault((upload, name), Row(variant, upload, marks, [])).cells.extend(zip(headings[2:], cells))
    return list(rows.values())


def terminal_rows(output, count):
    """Returns the variant, marks and all cells of each of `count` rows."""
    lines = re.findall(rf"^(?:\d+ kbit/s)? *({'|'.join(VARIANTS)}) +(!?) *((?:[-+−>\dn]|to the end|unfinished).*)",
                       output.partition("\n\n")[2], re.M)
    return [(*lines[i][:2], " ".join(line[2] for line in lines[i::count]).split()) for i in range(count)]


def screen_rows(output):
    """Joins the tables of `run`.  Returns the labels and the cells of each row."""
    return [(list(parts[0].values())[:2], [cell for part in parts for cell in list(part.values())[2:]])
            for parts in zip(*tables(output, 2).values())]


def is_at(row, entry):
    return entry["variant"] == row.variant and entry["point"]["network.upload"] == row.upload


def headline_of(row):
    return next(COLUMNS[heading][0] for heading, _ in row.cells if heading in HEADLINES)


def leading(row):
    return [headline_of(row), LATENCY_OF[headline_of(row)], MAIN[4]]


def cells_of(row):
    return {COLUMNS[heading][0]: cell for heading, cell in row.cells if heading in COLUMNS}


def median_drop(row):
    with open("out/runs.csv", newline="") as file:
        drops = sorted(float(run["delivery_drop_ms"] or math.inf) for run in csv.DictReader(file)
                       if (run["variant"], run["network.upload"]) == row[:2] and run["delivery_recovered"])
    if not drops:
        return ""
    median = drops[len(drops) // 2]
    return {0: "none", math.inf: "to the end"}.get(median, f"{median / 1000:.3g}")


def check_json(row, metrics):
    unit = None     # the first column of a group has it for all
    for heading, cell in row.cells:
        unit = next(iter(re.findall(r"\((m?s)\)", heading)), unit)
        if heading == "95 % CI":
            continue
        name, field = COLUMNS[heading]
        if cell in ("", "no phase", "no delivery") and name != "delivery_drop_ms":
            assert name not in metrics, (row, name)
            continue

        if name == "delivery_drop_ms":
            assert cell == median_drop(row), (row, name)
            continue

        digits = cell.strip(">*+").replace(",", "")
        is_share = name.startswith("delivery_ratio")       # a share may be rounded down
        in_seconds = name.startswith("latency") and unit == "s"
        error = metrics[name][field] * (100 if is_share else 1e-3 if in_seconds else 1) - float(digits)
        assert -0.501 <= error * 10 ** len(digits.partition(".")[2]) <= (1 if is_share else 0.501), (row, metrics[name])
        ratio = metrics["delivery_ratio_failure" if "failure" in name else MAIN[0]]["mean"]
        assert ("*" in cell) == (name.startswith("latency") and ratio < 0.99), (row, name)
        seen.update(set(cell) & set(">*+"))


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
    assert [mark["metric"] for mark in marks if mark["metric"] != "delivery_ratio_after"] == leading(row), marks

    cells = cells_of(row)
    for mark in marks:
        field = "pooled" if mark["metric"] == MAIN[4] else "mean"
        cell, factor = cells[mark["metric"]], {"%": 100, "s": 1e-3}.get(mark["unit"], 1)
        assert math.isclose(float(mark["mean"]), factor * metrics[mark["metric"]][field], rel_tol=1e-6), mark
        assert mark["rounded"].strip(">") == cell.strip(">*+"), (mark, row)
        assert int(mark["hollow"]) == ("*" in cell), (mark, row)

    assert caption_names("Overload", row) == ("!" in row.marks), row
    assert caption_names("Runs ended early", row) == any(">" in cells[mark["metric"]] for mark in marks), row


def check_compare(rows):
    baselines = {row.upload: row for row in rows if row.variant == rows[0].variant}
    others = [row for row in rows if row.variant != rows[0].variant]
    has_names = len({row.variant for row in others}) > 1
    shown = tables(text("compare", "out"), 1 + has_names)

    for table, name in zip(shown.values(), leading(rows[0]), strict=True):
        for line, row in zip(table, others, strict=True):
            first, second, difference = list(line.values())[1 + has_names:][:3]
            cells = [first, second] if has_names else [second, first]
            assert cells == [cells_of(each)[name] + each.marks for each in (row, baselines[row.upload])], (line, row)
            assert (difference == "unfinished") == (">" in first + second), line
            assert difference == "unfinished" or ("*" in difference) == ("*" in first + second), line


def check_files(summary):
    """The goal, summary.csv and the records of `compare` have exactly the values of summary.json."""
    cells = {(entry["name"], entry["point"]["network.upload"]): entry["metrics"] for entry in summary["variants"]}
    with open("out/summary.csv", newline="") as file:
        for line in csv.DictReader(file):
            cell = cells[line["variant"], json.loads(line["point"])["network.upload"]][line["metric"]]
            fields = [float(line[name]) if line[name] else None for name in ("mean", "ci_low", "ci_high", "n")]
            assert fields == [cell["mean"], *(cell["ci95"] or [None, None]), cell["n"]], (line, cell)

    goal, = summary["expectations"]
    assert goal["observed"] == cells[goal["variant"], goal["point"]["network.upload"]][MAIN[0]]["mean"], goal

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
    rows = page_rows()
    summary = json.loads(Path("out/summary.json").read_text())
    entries = summary["variants"]
    assert len(rows) == len(entries) > 0, rows
    text("plot", "out")

    assert screen_rows(done.stdout) == [([row.upload, f"{row.variant} {row.marks}".strip()],
                                         [cell for _, cell in row.cells]) for row in rows], (done.stdout, rows)
    for row in rows:
        metrics, = [entry["metrics"] for entry in entries if is_at(row, {**entry, "variant": entry["name"]})]
        check_json(row, metrics)
        check_figure(row, metrics)
        assert ("!" in row.marks) == is_overloaded("out", row), row
        seen.update(row.marks)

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
