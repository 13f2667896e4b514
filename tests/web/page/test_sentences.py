# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of a report open with the main figure.  Sentences have the cells that their figure shows."""
import re
import shutil
import sys
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_tables, markdown_text
from lab import check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = ("[scenario] defaults = 3; replications = 3; [network] latency = uniform(10 ms, 100 ms); [overlay] nodes = 30; "
        "[workload w] publications = 5; ")
TREE = "[variant tree] overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree; "
MESH = "[variant mesh] overlay.kind = random-regular; overlay.degree = 4; "
CRASHES = "[failure f] kind = crash; at = 0 s; [sweep] failure.f.fraction = 0 %, 20 %, 40 %"
MID_STREAM = ("[workload w] publications = 60; interval = 100 ms; [failure f] kind = crash; nodes = 1; at = 2.05 s; "
              "[variant repaired] overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree; "
              "protocol.repair = grandparent; protocol.heartbeat = 200 ms; protocol.timeout = 600 ms; ")


class Report:
    def __init__(self, lines):
        run(scenario(lines) if lines else "s.ini", "-j", 1)
        self.markdown = self.read("md")
        self.figures = re.findall(r"\]\(plots/(.*)\.svg\)", self.markdown)
        self.tables = markdown_tables(self.markdown)

    def read(self, form):
        return Path(text("report", "out", "--format", form).strip()).read_text(encoding="utf-8")

    def above(self, figure):
        """Returns the text between a figure and the preceding heading or caption."""
        return markdown_text(re.split(r"\n## .*|</div>", self.markdown.partition(f"](plots/{figure}.svg)")[0])[-1])

    def caption(self, figure):
        return markdown_text(self.markdown.partition(f"](plots/{figure}.svg)")[2].partition("</div>")[0])

    def column(self, *words):
        """Returns the cells below the first heading with these words, by the first two cells of their row."""
        for table in self.tables:
            for c, heading in enumerate(table.headings):
                if all(word in heading for word in words):
                    return {(row[0], row[1]): row[c] for row in table.rows}
        return {}


def stated(words):
    """Returns each value with its mark, and the name that follows it."""
    found = re.findall(r"(>?\d[\d.,]*)(?: (?:%|m?s))?(\*?)(?: [a-z]+){0,5}? for (\w+)", words)
    return [(number + mark, name) for number, mark, name in found]


def sweep():
    made = Report(BASE + TREE + MESH + CRASHES)
    equal(made.figures[0], "summary", "a sweep opens with the summary")

    ratio, latency, cost = made.column("ratio"), made.column("99th"), made.column("messages")
    wanted = [("100.0", "both")] + [(column[point, name], name)
                                    for point, columns in (("0 %", (latency, cost)), ("40 %", (ratio, latency, cost)))
                                    for column in columns for name in ("tree", "mesh")]
    opening = made.above("summary")
    equal(stated(opening), wanted, "the sentences have both ends of each curve")

    reason = markdown_text(re.search(r"^\\\* (.*)", made.markdown, re.M)[1])
    check("*" in latency["40 %", "tree"] and reason in opening, "a marked value comes with its note", opening)

    point = re.search(r": (\d+ %)", made.caption("spread"))[1]
    medians = [(made.column("median")[point, name], name) for name in ("tree", "mesh")]
    equal(stated(made.above("spread")), medians, f"the medians belong to the point of their figure: {point}")

    prose = re.sub(r"\]\(plots/.*", "", made.markdown.partition("## Appendix")[0])
    check(not re.search(r'"spread"|\.(svg|csv)', prose), "the text names no file", prose)


def failure():
    made = Report(BASE + TREE + MID_STREAM)
    equal((made.figures[0], len(set(made.figures))), ("interruption", len(made.figures)),
          "a crash opens with the strips, once")

    for word, figure in ("ratio", "time"), ("at the end", "time"), ("interruption", "interruption"):
        cells = [(cell, name) for (name, _), cell in made.column(word).items()]
        check(len(cells) == 2 and set(cells) <= set(stated(made.above(figure))), f"the text has {word}", cells)

    first = re.search(r"\\subsection\{Results.*?\\begin\{(figure\*?|table\*?)\}", made.read("tex"), re.S)[1]
    equal(first, "figure*", "it spans both columns of a paper")

    early = Report(BASE + TREE + MID_STREAM.replace("at = 2.05 s", "at = 2.001 s"))
    before, = set(early.column("before").values())    # no repair helps this publication
    check(float(before) < 100 and (before, "both") in stated(early.above("time")),
          "the text has the misses of a publication that the crash met on its way", before)

    slow = MID_STREAM + "[failure s] kind = slow; nodes = 2; at = 2.05 s; delay = 1 s"
    equal(Report(BASE + TREE + slow).figures[:3], ["interruption", "time", "latency-over-time"],
          "the delivery ratio and the latency over time follow")

    # Of the other 29 receivers, 14 are below node 1.  They notice its crash after 3 to 4 s.
    dip = Report("[scenario] defaults = 3; replications = 1; [network] latency = 50 ms; [overlay] kind = kary-tree; "
                 "arity = 2; nodes = 31; [protocol] kind = tree; repair = grandparent; [workload w] "
                 "publications = 240; interval = 250 ms; [failure f] kind = crash; nodes = 1; at = 10 s")
    check(re.search(r"48\.3 %.* 3\.\d+ s", dip.above("interruption")), "a dip has its depth and its length",
          dip.above("interruption"))
    check(re.search(r"from 10 s on is 96.*minimum of 51\.7 %", dip.above("time"), re.S),
          "and the mean beside it names its period", dip.above("time"))


def one_row():
    made = Report(BASE + MID_STREAM)
    latex = made.read("tex")
    first = latex[latex.index("plots/interruption.pdf"):].partition(r"\end{figure")[0]
    check("summary" not in made.figures and r"\label{fig:s-summary}" in first,
          "a summary of one row is left out, and the first figure has its label", made.figures)


def repeated_panel():
    made = Report(BASE + TREE + MESH + "[scenario] answer = out_degree_max")
    name = "most-copies-per-forwarding-node"
    first = made.read("tex").partition("plots/summary.pdf")[2].partition(r"\end{figure")[0]
    check(name not in made.figures and rf"\label{{fig:s-{name}}}" in first and f"/{name}.svg" in text("plot", "out"),
          "a figure of `plot` that repeats a panel is left out, and the summary has its label", made.figures)


def constant_table():
    """The source is the center of the star, so it reaches each node that stays up."""
    made = Report(BASE + "[network] latency = 300 ms; [overlay] kind = star; [workload w] publications = 20; "
                  "interval = 200 ms; [failure c] kind = churn; downtime = 1 s; "
                  "[sweep] failure.c.session = exponential(5 s), exponential(10 s)")
    results = markdown_text(made.markdown.partition("## Results")[2].partition("## Comparison")[0])
    check(not made.column("stayed up") and re.search(r'stayed up" is 100.0 % at all points', results),
          "a further table of one number becomes a sentence", results)

    first = made.read("tex").partition(r"\label{tab:s-1}")[2].partition(r"\end{table")[0]
    check(r"\label{tab:s-further}" in first, "the first table has its label", first)


def many_variants():
    made = Report(BASE + "".join(f"[variant d{d}] overlay.kind = random-regular; overlay.degree = {d}; "
                                 for d in range(3, 11)))
    cost = {name: cell for (name, _), cell in made.column("messages").items()}
    equal(stated(made.above("summary"))[-2:], [(cost["d3"], "d3"), (cost["d10"], "d10")],
          "of eight variants, the text has the extremes")


def flat_curves():
    """A wider tree has fewer levels, but its nodes need longer to send their copies."""
    made = Report("[scenario] defaults = 3; replications = 2; [network] latency = 10 ms; upload = 1 Mbit/s; "
                  "[overlay] kind = kary-tree; nodes = 40; [workload w] publications = 1; "
                  "[sweep] overlay.arity = 1, 3, 39")
    results = made.markdown.partition("## Results")[2].partition("## Method")[0]
    sentences = markdown_text(re.sub(r"<div.*?</div>|\n\|[^\n]*", "", results, flags=re.S))
    equal((sentences.count("100.0 %"), sentences.count(" 1.00 ")), (1, 1),
          "a metric that is equal in all rows is stated once, though it is compared too")
    check(r"\label{tab:s-compare-delivery-ratio}" in made.read("tex"), "the label of its comparison remains")

    latency = list(made.column("99th").values())
    check(all(f" {cell} " in made.above("summary") for cell in latency), "the minimum is stated too", latency)


def short_curves():
    made = Report(BASE + TREE + MESH + "[sweep] network.loss = 0 %, 10 %, 100 %")
    ends = [(made.column("99th")["10 %", name], name) for name in ("tree", "mesh")]
    check(set(ends) <= set(stated(made.above("summary"))), "a latency ends at the last point with a delivery", ends)


def recovery():
    """One call is due every 20 ms and takes 2 ms, so the rate returns exactly if the server does."""
    write("s.ini", "\n".join(
        "[scenario]; defaults = 3; replications = 1; duration = 10 s; [network]; latency = 1 ms; [overlay]; nodes = 2; "
        "[process client]; node = 0; [process server]; node = 1; [rpc api]; server = server; service-time = 1 ms; "
        "[rpc-client load]; processes = client; rpc = api; calls = 400; arrivals = 20 ms; loop = open; "
        "deadline = 100 ms; [failure f]; kind = pause; nodes = 1; at = 2 s; "
        "[variant brief]; failure.f.until = 3 s; [variant endless]; failure.f.until = 20 s".split("; ")))
    made = Report(None)
    check("at least four fifths of its mean before the failure for brief, but not for endless."
          in made.above("completed-over-time"), "the text says which rate recovers", made.above("completed-over-time"))
    check("the calls over time (open, waiting at servers)" in made.above("waiting-over-time"),
          "and names the waiting calls")


def opening_comment():
    for comment, wanted in (("Expected load: is it met?", "Expected load: is it met?"), ("Why?\n# Expect: 5", "Why?"),
                            ("Why\n#\tand how?", "Why and how?")):
        lines = Path(scenario(BASE + MESH)).read_text(encoding="utf-8")
        run(write("s.ini", f"# {comment}\n{lines}"), "-j", 1)
        markdown = Path(text("report", "out", "--format", "md").strip()).read_text(encoding="utf-8")
        equal(markdown_text(markdown.split("\n\n")[1]), wanted, "the report begins with the user's question")


for test in (sweep, failure, one_row, repeated_panel, constant_table, many_variants, flat_curves, short_curves,
             recovery, opening_comment):
    test()
end()
