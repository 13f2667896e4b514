# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/details/exports.md names the columns and fields that the files have, and its definitions give their values."""
import csv
import io
import json
import math
import re
from pathlib import Path
from statistics import mean

from lab import HERE, ask, check, end, equal, near, run, text, write

PAGE = Path(HERE, "../../sim/docs/details/exports.md").read_text(encoding="utf-8")
SCENARIO = """[scenario]\nreplications = 7\n[network]\nlatency = uniform(10 ms, 90 ms)
[overlay]\nkind = random-regular\ndegree = 4\nnodes = 30\n[workload news]\nkind = publish
[failure crash]\nkind = crash\nat = 0 s\n[expect sent]\nmetric = messages\nop = gt\nvalue = 0
[sweep]\nfailure.crash.fraction = 10 %, 30 %\n"""
VARIANTS = "[variant tree]\nprotocol.kind = tree\n[variant mesh]\nprotocol.kind = flood\n"


def documented(heading):
    """Maps each name in the first column of a section's table to the names in its description."""
    section = PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| (`.*?) \| (.*) \|$", section, re.M)
    return {name: re.findall("`(.*?)`", content) for names, content in rows for name in re.findall("`(.*?)`", names)}


def rows_of(table):
    return list(csv.DictReader(io.StringIO(table)))


def file_rows(name):
    return rows_of(Path("out", name).read_text(encoding="utf-8"))


def top_fields(heading):
    return {re.split(r"[.\[]", name)[0] for name in documented(heading)}


def members(heading, parent):
    return {name.split(".")[1] for name in documented(heading) if name.startswith(parent + "[].")}


def keys_of(objects):
    return {key for each in objects for key in each}


def summary_names():
    for name in "summary.csv", "quantiles.csv":
        equal(list(file_rows(name)[0]), list(documented(name)), f"the columns of {name}")
    equal(list(file_rows("runs.csv")[0])[:3], ["variant", "failure.crash.fraction", "replication"], "runs.csv")

    summary = json.loads(Path("out/summary.json").read_text(encoding="utf-8"))
    page = documented("summary.json")
    equal(set(summary), top_fields("summary.json"), "the fields of summary.json")
    for parent in "variants", "expectations":
        equal(keys_of(summary[parent]), members("summary.json", parent) - {"cells"},
              f"the fields of {parent} in a sweep")
    equal(keys_of(summary["comparisons"]), set(page["comparisons[]"]) - {"compare"}, "the fields of comparisons")
    equal(keys_of(summary["variants"][0]["metrics"].values()), set(page["variants[].metrics.*"]) - {"summary.csv"},
          "the fields of a metric")


def compare_names():
    columns = list(documented("compare as CSV"))
    swept = ["failure.crash.fraction"]
    equal(list(rows_of(text("compare", "out", "--format", "csv"))[0]), columns[:-1] + swept, "the columns of compare")

    text("run", write("alone.ini", SCENARIO + "[protocol]\nkind = tree\n"), "-o", "alone", "--format", "none")
    equal(list(rows_of(text("compare", "alone", "--format", "csv"))[0]), columns + swept, "and those without variants")

    answer = ask("compare", "alone")
    equal(set(answer), top_fields("compare as JSON"), "the fields of compare")
    fields = {re.sub("ci_(low|high)", "ci95", column) for column in columns}
    equal(keys_of(answer["comparisons"]), fields | members("compare as JSON", "comparisons"), "the fields of its rows")


def is_damaged_tree(row):
    return row["variant"] == "tree" and json.loads(row["point"]) == {"failure.crash.fraction": 0.3}


def definitions():
    runs = [row for row in file_rows("runs.csv") if row["variant"] == "tree"][7:]
    ratios = sorted(float(row["delivery_ratio"]) for row in runs)
    check(ratios[0] < ratios[3] < ratios[6], "the runs differ")

    summary = {row["metric"]: row for row in file_rows("summary.csv") if is_damaged_tree(row)}
    for column, expected in ("mean", mean(ratios)), ("min", ratios[0]), ("max", ratios[6]), ("n", 7):
        near(float(summary["delivery_ratio"][column]), expected, column, relative=1e-9)
    pooled = sum(float(row["messages"]) for row in runs) / sum(float(row["deliveries"]) for row in runs)
    near(float(summary["messages_per_delivery"]["pooled"]), pooled, "pooled", relative=1e-9)

    rows = [row for row in file_rows("quantiles.csv") if is_damaged_tree(row) and row["metric"] == "delivery_ratio"]
    equal([float(row["value"]) for row in rows], [ratios[math.ceil(q * 7) - 1] for q in (0.1, 0.5, 0.9)], "quantiles")
    near(float(rows[1]["coverage"]), 1 - 2 / 2 ** 7, "the extremes of 7 runs enclose the median", relative=1e-9)
    equal(rows[0]["ci_low"], "", "7 runs do not enclose the lowest tenth")


run(write("study.ini", SCENARIO + VARIANTS))
summary_names()
compare_names()
definitions()
end()
