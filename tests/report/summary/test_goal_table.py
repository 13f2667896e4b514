# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of goals, for chains and stars whose latencies are known."""
import json
import re
import shutil
import subprocess

from document_reader import markdown_tables
from lab import banyan, check, end, equal, says, text, write

HEAD = """[scenario]
replications = 2
[overlay]
nodes = 11
[protocol]
kind = tree
[workload news]
kind = publish
publications = 10
size = 1 kB
[case near]
network.latency = 10 ms
[case middle]
network.latency = 40 ms
[case far]
network.latency = 100 ms
"""
DESIGNS = "[variant chain]\noverlay.kind = chain\n[variant star]\noverlay.kind = star\n"


def goal(name, metric, value, more=""):
    return f"[expect {name}]\nmetric = {metric}\nop = le\nvalue = {value}\n{more}\n"


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


write("s.ini", HEAD + DESIGNS + goal("near", "latency_max_ms", "0.1 s", "where = case=near")
      + goal("one", "latency_max_ms", "500 ms") + goal("two", "latency_max_ms", 200) + goal("all", "bytes", "0.2 MB"))
done = banyan("run", "s.ini", "--format", "markdown")
table = markdown_tables(done.stdout)[-1]
equal([[cell.replace(".0", "") for cell in row] for row in table.rows],
      [["star", "10", "met", "100", "met", "100", "met", "100", "met", "met"],
       ["chain", "100", "met", "1,000", "missed", "1,000", "missed", "100", "met", "missed"]],
      "a cell has the worst value of its cases, and the design that meets all goals comes first")
check(re.search(r'\*\*near:.* at most 100.ms.*, in case "near"\n- \*\*one:[^"]*\n', done.stdout),
      "a list gives the limit of each goal, and its case", done.stdout)
check(re.search(r'"one" .* by chain only in far\.\s+"two" .* by chain only in 2 cases', done.stdout),
      "a note has the cases for which the cells have no room", done.stdout)
check(done.returncode == 3 and re.fullmatch(r".* one and two\n", done.stderr), "one line names the missed goals",
      done.stderr)

check(table in markdown_tables(text("compare", "s.ini", "--format", "markdown")), "`compare` has the same table")
text("plot", "s.ini", "--metric", "delivery_ratio")
equal(markdown_tables(read("results/s/plots/goals.table.md")), [table], "`plot` writes it")
text("report", "s.ini", "--format", "markdown", "-o", "report.md")
equal(markdown_tables(read("report.md"))[0], table, "the report begins with it")

write("few.ini", HEAD + DESIGNS + goal("one", "latency_max_ms", "500 ms") + goal("tiny", "bytes", "1 kB"))
few = banyan("run", "few.ini", "--format", "markdown").stdout
equal(markdown_tables(few)[-1].rows[0][2], "missed in far", "with fewer goals, the cell names its case")
equal(["No variant meets" in document for document in (done.stdout, few)], [False, True],
      "one line says if no variant meets all goals")

write("each.ini", HEAD + DESIGNS + goal("one", "latency_max_ms", "50 ms"))
says(3, "by chain in each case (worst: far)", "a note names the worst of the cases if all miss", "run", "each.ini")

write("sweep.ini", HEAD + DESIGNS + goal("one", "latency_max_ms", 500) + "[sweep]\noverlay.nodes = 4, 11\n")
check("cells" not in json.loads(banyan("run", "sweep.ini", "--format", "json").stdout)["expectations"][0],
      "a sweep has no such table")

# ---- caveats of cases whose value is not quoted ----

STREAM = """[scenario]
replications = 1
[network]
latency = 10 ms
upload = 1 Mbit/s
[overlay]
nodes = 11
[protocol]
kind = tree
[workload news]
kind = publish
size = 1 kB
rate = 2 /s
duration = 5 s
[expect complete]
metric = delivery_ratio
op = ge
value = 99 %
[case calm]
"""

# At 20 /s, the ten children of the star's center need 1.6 Mbit/s, and the one child in a chain a tenth.
write("busy.ini", STREAM + "[case busy]\nworkload.news.rate = 20 /s\n" + DESIGNS)
text("plot", "busy.ini", "--metric", "delivery_ratio")
alone = read("results/busy/plots/goals.table.md")
equal([row[:2] for row in markdown_tables(alone)[0].rows], [["chain", "100.0"], ["star", "100.0!"]],
      "a goal that is met has the mark of overload, whichever case is overloaded")
check("Overloaded" in alone, "the table explains the mark", alone)
check(re.search(r"^Overload +for star with case busy", text("compare", "busy.ini"), re.MULTILINE),
      "the answer says where, as it does without goals")

write("away.ini", STREAM + "[case away]\nfailure.all.kind = crash\nfailure.all.fraction = 100 %\n"
      "failure.all.at = 2.25 s\nfailure.all.recover-after = 1 s\n" + DESIGNS)
equal([row[1] for row in markdown_tables(text("run", "away.ini", "--format", "markdown"))[-1].rows], ["100.0*"] * 2,
      "it also has the mark of publications without a receiver")

# Only the runs with jitter are random, so only they can hide a rare miss.
for case in "calm", "jitter":
    write("rare.ini", STREAM.replace("replications = 1", "replications = 7")
          .replace("value = 99 %", f"value = 100 %\nwhere = case={case}")
          + "[case jitter]\nnetwork.latency = uniform(5 ms, 15 ms)\n" + DESIGNS)
    screen = " ".join(text("run", "rare.ini").split())
    equal("none of the 7 runs" in screen, case == "jitter", f"a goal for the case {case} judges by its runs alone")

# ---- units of limits ----

for metric, limit, number in [("bytes", "1.1 MB", 1100000), ("bytes", "2 KiB", 2048), ("latency_max_ms", "1.1 s", 1100),
                              ("upload_peak_mbit_s", "300 kbit/s", 0.3), ("upload_peak_mbit_s", "2 Gbit/s", 2000),
                              ("control_bytes_per_node_s", "2 kB/s", 2000)]:
    write("unit.ini", HEAD + DESIGNS + goal("g", metric, limit))
    export = json.loads(banyan("run", "unit.ini", "--format", "json").stdout)
    equal(export["expectations"][0]["expected"], f"le {number}", f"{limit} is {number} for {metric}")

done = banyan("check", write("unit.ini", HEAD + DESIGNS + goal("g", "bytes", "2 Mbit/s")))
check(done.returncode == 2 and re.search(r"unit\.ini:\d+.*kB", done.stderr),
      "another quantity is refused, with the units", done.stderr)

# ---- twelve variants and eight goals ----

METRICS = ("latency_max_ms", "latency_p99_ms", "latency_mean_ms", "latency_p50_ms", "hops_mean", "hops_max", "bytes",
           "bytes_per_byte")
write("large.ini", HEAD + "".join(f"[variant tree_of_{arity}]\noverlay.kind = kary-tree\noverlay.arity = {arity}\n"
                                  for arity in range(2, 14))
      + "".join(goal(f"goal_{place}&%", metric, 3 if "hops" in metric else 150)
                for place, metric in enumerate(METRICS)))
screen = banyan("run", "large.ini").stdout
goals = screen[screen.index("goal_0"):screen.index("No variant meets")]
check(max(map(len, goals.splitlines())) <= 80 and len(re.findall(r"\b(?:met|missed)\b", goals)) == 12 * 9,
      "a screen of 80 columns has all verdicts", goals)

if shutil.which("pdflatex"):
    text("plot", "large.ini", "--metric", "delivery_ratio")
    write("paper.tex", r"\documentclass{article}\begin{document}See Table~\ref{tab:large-goals}."
                       r"\input{results/large/plots/goals.table.tex}\end{document}")
    for _ in range(2):
        latex = subprocess.run(["pdflatex", "-interaction=nonstopmode", "paper.tex"], capture_output=True, check=False)
    log = latex.stdout.decode(errors="replace")
    check(latex.returncode == 0 and not re.search("Overfull|too large|undefined", log), "the table fits the page", log)
end()
