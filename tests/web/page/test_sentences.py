# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of the figures in a report, and the sentences on what no table shows."""
import re
import shutil
import sys
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_text
from lab import banyan, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = ("[scenario] replications = 3; [network] latency = uniform(10 ms, 100 ms); [overlay] nodes = 30; "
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

    def read(self, form):
        return Path(text("report", "out", "--format", form).strip()).read_text(encoding="utf-8")

    def above(self, figure):
        """Returns the text between a figure and the preceding heading, caption or line of the answer."""
        before = self.markdown.partition(f"](plots/{figure}.svg)")[0]
        return markdown_text(re.split(r"\n(?:##|-) .*|</div>", before)[-1])


def sweep():
    made = Report(BASE + TREE + MESH + CRASHES)
    equal(made.figures[0], "summary", "a sweep opens with the summary")

    check(not re.search(r"\d\.\d", made.above("summary")), "no sentence recites a table", made.above("summary"))

    prose = re.sub(r"\]\(plots/.*", "", made.markdown.partition("## Appendix")[0])
    check(not re.search(r'"spread"|\.(svg|csv)', prose), "the text names no file", prose)


def failure():
    made = Report(BASE + TREE + MID_STREAM)
    equal((made.figures[0], len(set(made.figures))), ("interruption", len(made.figures)),
          "a crash opens with the strips, once")

    first = re.search(r"\\subsection\{Results.*?\\begin\{(figure\*?|table\*?)\}", made.read("tex"), re.S)[1]
    equal(first, "figure*", "it spans both columns of a paper")

    slow = MID_STREAM + "[failure s] kind = slow; nodes = 2; at = 2.05 s; delay = 1 s"
    equal(Report(BASE + TREE + slow).figures[:3], ["interruption", "time", "latency-over-time"],
          "the delivery ratio and the latency over time follow")

    # Of the other 29 receivers, 14 are below node 1.  They notice its crash after 3 to 4 s.
    dip = Report("[scenario] replications = 1; [network] latency = 50 ms; [overlay] kind = kary-tree; "
                 "arity = 2; nodes = 31; [protocol] kind = tree; repair = grandparent; [workload w] "
                 "publications = 240; interval = 250 ms; [failure f] kind = crash; nodes = 1; at = 10 s")
    check(re.search(r"48\.3 %.* 3\.\d+ s", dip.above("interruption")), "a dip has its depth and its length",
          dip.above("interruption"))
    check("51.7 %" in dip.above("time"), "and so has the curve of the delivery ratio", dip.above("time"))


def one_row():
    made = Report(BASE + MID_STREAM)
    latex = made.read("tex")
    first = latex[latex.index("plots/interruption.pdf"):].partition(r"\end{figure")[0]
    check("summary" not in made.figures and r"\label{fig:s-summary}" in first,
          "a summary of one row is left out, and the first figure has its label", made.figures)


def repeated_panel():
    made = Report(BASE + TREE + MESH + "[scenario] answer = out_degree_max")
    name = "busiest-sender-s-copies-per-publication"
    first = made.read("tex").partition("plots/summary.pdf")[2].partition(r"\end{figure")[0]
    check(name not in made.figures and rf"\label{{fig:s-{name}}}" in first and f"/{name}.svg" in text("plot", "out"),
          "a figure of `plot` that repeats a panel is left out, and the summary has its label", made.figures)


def own_figures():
    """The main figure of a failure in mid-stream would otherwise lead."""
    made = Report(BASE + TREE + MID_STREAM + "[plot mine] y = hops_mean; [plot also] x = cdf(latency)")
    equal(made.figures[:3], ["mine", "also", "interruption"], "the figures of the scenario come first")
    check(re.search(r'<figcaption[^>]*><b>Figure.1\b[^<]*</b>[^<]*hops', made.read("html")), "also in HTML")

    done = banyan("plot", "out")
    equal(re.findall(r"^(\S+)\.svg", done.stderr, re.M)[:3], made.figures[:3], "and in the list of `plot`")


def flat_curves():
    made = Report("[scenario] replications = 2; [overlay] kind = kary-tree; nodes = 40; "
                  "[sweep] overlay.arity = 1, 3")
    check(r"\label{tab:s-compare-delivery-ratio}" in made.read("tex"),
          "a metric that is equal in all rows keeps the label of its comparison")


def waiting_calls():
    write("s.ini", "\n".join(
        "[scenario]; replications = 1; duration = 10 s; [network]; latency = 1 ms; [overlay]; nodes = 2; "
        "[process client]; node = 0; [process server]; node = 1; [rpc api]; server = server; service-time = 1 ms; "
        "[rpc-client load]; processes = client; rpc = api; calls = 400; arrivals = 20 ms; loop = open; "
        "deadline = 100 ms; [failure f]; kind = pause; nodes = 1; at = 2 s; "
        "[variant brief]; failure.f.until = 3 s; [variant endless]; failure.f.until = 20 s".split("; ")))
    made = Report(None)
    check("the calls over time (open, waiting at servers)" in made.above("waiting-over-time"),
          "the text names the waiting calls")


def opening_comment():
    for comment, wanted in (("Expected load: is it met?", "Expected load: is it met?"), ("Why?\n# Expect: 5", "Why?"),
                            ("Why\n#\tand how?", "Why and how?")):
        lines = Path(scenario(BASE + MESH)).read_text(encoding="utf-8")
        run(write("s.ini", f"# {comment}\n{lines}"), "-j", 1)
        markdown = Path(text("report", "out", "--format", "md").strip()).read_text(encoding="utf-8")
        equal(markdown_text(markdown.split("\n\n")[1]), wanted, "the report begins with the user's question")


for test in sweep, failure, one_row, repeated_panel, own_figures, flat_curves, waiting_calls, opening_comment:
    test()
end()
