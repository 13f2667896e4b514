# SPDX-License-Identifier: GPL-3.0-or-later
"""All outputs name the cases in the order of the file, and describe each by itself."""
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from statistics import fmean

import worst_window
from document_reader import below_setup
from lab import HERE, check, end, equal, near, query, text
from study import BASE, STUDY, VARIANTS, in_order, one_line, runs, save, table

LABELS = "split", "mass crash", "lossy"


def read(path):
    return Path(path).read_text(encoding="utf-8")


def screen(command, scenario, *options):
    shutil.rmtree("out", ignore_errors=True)
    return text(command, save(scenario), "-o", "out", "-j1", *options)


def case_lines(output):
    """Returns the lines of the field Cases, each with its name."""
    field = re.search(r"^Cases +(.*?)\n(?! )", output, re.M | re.S)[1]
    return [one_line(line) for line in re.split(r"\n {11}(?! )", field)]


# ---- set-up and tables ----

output = screen("run", STUDY)
split, crash, lossy = case_lines(output)
check(in_order(split, "split", "30 %", "2 s", "3 s") and "crash" not in split, "a case has its own failure", split)
check(in_order(crash, "mass crash", "25 %", "4 s") and "partition" not in crash, "and its label", crash)
check(in_order(lossy, "lossy", "5 %") and one_line(output.split("Cases")[0]).count("%") == 0,
      "only its line has the loss of a case", output)
check(in_order(output.split("\n\n")[1], *LABELS), "the table keeps the order", output)

compared = screen("compare", STUDY)
check(in_order(compared.split("\n\n")[1], *LABELS), "so does that of compare", compared)
check(in_order(compared.split("\nDelivered")[-1], *(f"{label} " for label in LABELS)), "and its answer", compared)
check("\nPeriod" not in compared, "the variants of a case share their period, so it needs no line", compared)
check(in_order(text("why", "out").split("--point")[1], *LABELS), "why names the cases that can be chosen")
check(in_order(text("why", "out", "--point=1"), "Why deliveries", "mass crash"), "and the one that it explains")

swept = screen("run", STUDY | {"sweep": {"failure.storm.fraction": "10 %, 40 %"}})
check(in_order(swept.split("\n\n")[1], "crashed", *LABELS),
      "a swept key of one case keeps its heading, and the order of the cases", swept)

changed = screen("run", BASE | VARIANTS | {
    "case calm": {}, "case slow": {"network.latency": "70 ms", "workload.more.kind": "publish"}})
calm, slow = case_lines(changed)
check(in_order(slow, "70 ms", '"more"') and "ms" not in calm, "a case tells its keys and sections", changed)
check(in_order(changed.split("Cases")[0], "5-20 ms", "case") and "more" not in changed.split("Cases")[0],
      "the shared fields keep the values of the file", changed)

both = screen("run", STUDY | {"failure early": {"kind": "pause", "count": 1, "at": "1 s", "until": "1.5 s"}})
check(all("1.5 s" in line for line in case_lines(both)) and "Failures" not in both,
      "if the cases differ in their failures, each line has all of them", both)

kinds = screen("run", BASE | {"protocol": {"kind": "tree"}, "case calm": {}, "case ring": {"overlay.kind": "ring"},
                              "case flood": {"protocol.kind": "flood"}})
check(in_order(kinds.split("Cases")[0], "Overlay", "random-regular", "case", "Protocol", "tree", "case"),
      "they also keep a kind that a case changes", kinds)

# ---- the headline ----


def ratios_of_tree(case):
    """Of the worst window, and of the whole stream."""
    rows = query("out")
    runs = [worst_window.recorded(rows, run).values() for run, in rows(
        "SELECT id FROM run WHERE variant IN ('tree', 'default') AND point ->> 'case' = ?", case)]
    return (100 * fmean(worst_window.reached(worst_window.lossiest(run)) for run in runs),
            100 * fmean(sum(one.delivered for one in run) / sum(one.expected for one in run) for run in runs))


for name, scenario in ("variants", STUDY), ("no variants", {title: keys for title, keys in STUDY.items()
                                                            if title not in VARIANTS} | {"protocol": {"kind": "tree"}}):
    shown = screen("run", scenario, "--set=record.deliveries=yes")
    for case, label in ("split", "split"), ("crash", "mass crash"):
        cells = re.findall(r"[\d.]+", re.search(rf"{label} (?:tree )?([\d.].*)", below_setup(shown))[1])
        worst, whole = ratios_of_tree(case)
        near(float(cells[0]), worst, f"with {name}, the headline of '{case}' is its worst window", absolute=0.051)
        near(float(cells[3]), whole, "and the ratio of the whole stream stands beside it", absolute=0.051)

# ---- figures and the report ----

PLOTS = {"plot one": {"x": "time", "y": "delivery_ratio", "at": "case = crash"},
         "plot rows": {"x": "case", "y": "messages"},
         "plot panels": {"x": "variant", "y": "messages", "panels": "case"}}
runs(STUDY | PLOTS)
text("plot", "out")
for figure in "summary", "time", "spread", "rows", "panels":
    check(in_order(re.sub("<[^>]*>", " ", read(f"out/plots/{figure}.svg")), *LABELS), f"{figure}.svg shows all cases")

split, crash, lossy = read("out/plots/summary.caption.md").split('Case "')[1:]
check(in_order(split, "split", "partition") and in_order(crash, "mass crash", "25 %") and "loss" not in split + crash
      and in_order(lossy, "lossy", "5 %", "no node fails"), "a caption describes each case by itself")
caption = one_line(read("out/plots/one.caption.md"))
check("25 %" in caption and "partition" not in caption and "loss" not in caption, "and only those shown", caption)

runs(STUDY | {"case few": {"protocol.fanout": 2}} | {
    f"plot {name}": {"x": "case", "y": "messages", "variants": name} for name in ("tree", "gossip")})
text("plot", "out")
equal(["fanout = 2" in one_line(read(f"out/plots/{name}.caption.md")) for name in ("tree", "gossip")], [False, True],
      "a caption omits a key of a case that its variants lack")

runs(BASE | VARIANTS | {f"case c{i}": {} for i in range(4)} | {"sweep": {"network.loss": "0 %, 5 %, 10 %"}})
text("plot", "out")
titles = re.findall(r"^text\t(.*?)\t(.*?)\t.*\tcase: c\d\t", read("out/plots/data/summary.layout.tsv"), re.M)
equal((len(titles), len({y for _, y in titles})), (4, 4), "with a sweep, each of four cases has its own line of panels")

runs(BASE | VARIANTS | {f"case c{i}": {"network.loss": f"{i} %"} for i in range(7)})
text("plot", "out")
caption = one_line(read("out/plots/summary.caption.md"))
check(caption.count('Case "') == 6 and "all 7 cases" in caption, "a caption counts the cases beyond six", caption)

# ---- names stay text ----

NAMES = ["10", "007", "1e1", "off", "+a", "<i>"]
HOSTILE = '<b>a & "b"</b> $x_1 \\y'
odd = BASE | VARIANTS | {f"case {name}": {"network.loss": f"{i} %"} for i, name in enumerate(NAMES)}
odd["case off"]["label"] = HOSTILE
odd["expect e"] = {"metric": "dropped_loss", "op": "gt", "value": 0, "where": "case=1e1"}
equal([row["case"] for row in runs(odd)][:12:2], ["10", "007", "1e1", "off", "'+a", "<i>"],
      "runs.csv has the names, and none is a formula")
equal(list(dict.fromkeys(json.loads(row["point"])["case"] for row in table("out/summary.csv"))), NAMES,
      "summary.csv has them as texts")
equal(list(dict.fromkeys(re.findall(r'"case" ?: ?"(.*?)"', screen("run", odd, "--format=json")))), NAMES, "so has JSON")

text("report", "out")
page = read("out/report.html")
check("&lt;b&gt;a &amp;" in page and "<b>a &" not in page, "a label is no markup in the report")
check(in_order(page[page.index("Cases"):], "10", "007", "1e1", "&lt;b&gt;a", "+a", "&lt;i&gt;"), "in their order")
text("report", "out", "--format=tex")
check("x\\_1" in read("out/report.tex") and "$x_1" not in read("out/report.tex"), "a label is no markup in LaTeX")

LOAD = "import banyan; print(list(banyan.load('out', '%s', parameters=True)['case'].unique()))"
for name in "runs", "summary":
    done = subprocess.run([sys.executable, "-B", "-c", LOAD % name], capture_output=True, text=True, check=False,
                          env=os.environ | {"PYTHONPATH": f"{HERE}/../../../sim/python"})
    equal(done.stdout.strip() or done.stderr, str(NAMES), f"the DataFrame '{name}' has them as texts")
end()
