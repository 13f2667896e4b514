# SPDX-License-Identifier: GPL-3.0-or-later
"""`answer` replaces the default tables and panels.  Few runs show their range."""
import csv
import re

from document_reader import INTERVAL, NUMBER, markdown_tables, number, terminal_rows
from lab import ask, banyan, check, end, equal, text, write

STUDY = """[scenario]
replications = 3
{}
[network]
latency = uniform(10 ms, 100 ms)
sites = 2
[overlay]
nodes = 30
kind = random-regular
degree = 4
[workload news]
kind = publish
[failure crash]
kind = crash
count = 5
[variant tree]
protocol.kind = tree
[variant mesh]
protocol.kind = flood
"""


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def values(row):
    return [cell.rstrip("*") for cell in row[1:] if re.fullmatch(rf"{NUMBER}\*?", cell)]


def numbers(screen):
    return set(re.findall(NUMBER, screen[screen.index("─"):screen.rindex("\n\n")]))


def is_printed(cell, value):
    printed, digit = number(cell)
    return any(abs(printed - value * unit) <= digit for unit in (1, 100, 1e-3))


for name, keys, metrics in [
        ("plain", "answer = site_bytes, hops_mean", ["delivery_ratio", "site_bytes", "hops_mean"]),
        ("late", "answer = hops_mean\ndeadline = 150 ms", ["delivery_ratio", "late_ratio", "hops_mean"])]:
    scenario = write(f"{name}.ini", STUDY.format(keys))
    stored = [row["metrics"] for row in ask("run", scenario)["variants"]]
    text("plot", scenario)
    shown = {"run": terminal_rows(text("run", scenario)), "compare": terminal_rows(text("compare", scenario)),
             "summary.table.md": markdown_tables(read(f"results/{name}/plots/summary.table.md"))[0].rows}
    for place, rows in shown.items():
        cells = [values(row) for row in rows]
        check(len(cells) == 2 and all(len(row) == len(metrics) for row in cells) and
              all(is_printed(cell, own[metric]["mean"])
                  for row, own in zip(cells, stored) for cell, metric in zip(row, metrics)),
              f"{place} has one table, with {metrics}", rows)

    marks = list(csv.DictReader(filter(str.strip, read(f"results/{name}/plots/data/summary.tsv").splitlines()),
                                delimiter="\t"))
    equal({mark["metric"] for mark in marks}, set(metrics), "so has the figure")

usual = text("run", write("usual.ini", STUDY.format("")))
check(numbers(usual) <= numbers(text("run", "plain.ini", "--details")), "--details has the numbers of the usual tables")
check(not numbers(usual) <= numbers(text("run", "plain.ini")), "without it, they are left out")

write("two.ini", STUDY.format("answer = hops_mean") + "[workload sport]\nkind = publish\n")
hint = re.search(r'"banyan run(.*?)" shows each', " ".join(text("compare", "two.ini").split()))
check(hint and re.search(r"news +sport", text("run", "two.ini", *hint[1].split())),
      "the command that `compare` names shows each workload", hint)

wide = write("wide.ini", STUDY.format("answer = site_bytes, hops_mean, latency_mean_ms, latency_max_ms"))
rows = terminal_rows(text("run", wide))
check(len(rows) == 2 and len(values(rows[0])) == 5 and 0 < sum(bool(INTERVAL.fullmatch(cell)) for cell in rows[0]) < 5,
      "a wide table keeps its values together, and as many intervals as fit", rows)

write("calls.ini", "[scenario]\nreplications = 1\nduration = 9 s\nanswer = completion_mean_ms\n[network]\n"
      "latency = 10 ms\n[overlay]\nnodes = 2\n[process c]\n[process s]\nnode = 1\n[rpc r]\nserver = s\n"
      "[rpc-client k]\nprocesses = c\nrpc = r\ncalls = 5\n")
row = markdown_tables(text("run", "calls.ini", "--format", "markdown"))[0].rows[0]
equal([number(cell)[0] for cell in row if re.fullmatch(NUMBER, cell)], [100, 20],
      "calls lead with the share that completes; each takes one round trip")

# ---- few runs ----

for runs, ends in (4, lambda own: (own["min"], own["max"])), (5, lambda own: own["ci95"]):
    ratio = ask("run", "usual.ini", "--replications", runs)["variants"][0]["metrics"]["delivery_ratio"]
    table = markdown_tables(text("run", "usual.ini", "--replications", runs, "--format", "markdown"))[0]
    printed = INTERVAL.fullmatch(table.rows[0][2]).groups()
    check(all(map(is_printed, printed, ends(ratio))) and ("95" in table.headings[2]) == (runs == 5),
          f"{runs} runs show their {'interval' if runs == 5 else 'range'}", f"{table} {ratio}")
    check(ratio["ci95"][0] < ratio["min"] or runs == 5, "JSON keeps the interval")

    text("plot", "usual.ini", "--replications", runs)
    mark = next(csv.DictReader(read("results/usual/plots/data/summary.tsv").splitlines(), delimiter="\t"))
    check(all(map(is_printed, (f"{float(mark[key]):.3f}" for key in ("low", "high")), ends(ratio))) and
          ("95" in read("results/usual/plots/summary.caption.md")) == (runs == 5), "so does the figure", mark)

# ---- notes on files ----

write("rtt.csv", "from,a,b\na,0,10\nb,10,0\n")
write("gaps.csv", "from,a,b,c\na,0,10,\nb,10,0,10\nc,5,10,0\n")
for matrix, repeats in ("rtt.csv", False), ("gaps.csv", True):
    study = STUDY.format("").replace("uniform(10 ms, 100 ms)", f"matrix({matrix}, ms, rtt)")
    scenario = write(f"{matrix[:-4]}.ini", study)
    said = [f"{matrix}:" in done.stdout + done.stderr
            for done in [banyan(command, scenario) for command in ("run", "run", "compare", "check")]]
    equal(said, [True, repeats, repeats, True], f"the note on {matrix} {'stays' if repeats else 'does not repeat'}")
end()
