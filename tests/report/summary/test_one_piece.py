# SPDX-License-Identifier: GPL-3.0-or-later
"""A failure in mid-stream fits one table and one figure, and what leaves them is in the details."""
import re
import shutil
import subprocess
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_tables, terminal_rows
from lab import check, end, equal, text
from report.answer.answer_reader import doubts_of
from screen_reader import rows_of, words

# Node 1 of a binary tree crashes at 19.5 s, and cuts off 2 of the 5 receivers that remain.  It restarts only in
# "healed", which then has 10 of its 60 publications with these misses.
TREE = ("[scenario] replications = 5; [network] latency = uniform(5 ms, 15 ms); [overlay] kind = kary-tree; arity = 2; "
        "nodes = 7; [protocol] kind = tree; [workload w] publications = 60; interval = 1 s; "
        "[failure f] kind = crash; nodes = 1; at = 19.5 s; ")
DESIGNS = "[variant broken] [variant healed] failure.f.recover-after = 10 s; "
RATIOS = [["60.0", f"{100 * (20 * 6 + 40 * 3) / (20 * 6 + 40 * 5):.1f}", "60.0"],
          ["60.0", f"{100 * (50 * 6 + 10 * 3) / (50 * 6 + 10 * 5):.1f}", "100.0"]]


def screens(keys):
    return text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1), text("compare", "out")


def is_split(screen):
    tables = [rows_of(block) for block in screen.split("\n\n")]
    return any(one and other for one, other in zip(tables, tables[1:]))


def ratios(screen):
    rows = next(filter(None, map(rows_of, screen.split("\n\n"))))
    return [[cell for heading, cell in row.items() if heading.startswith("delivery ratio") and cell[:1].isdigit()
             and " to " not in cell and "difference" not in heading] for row in rows]


def three_ratios():
    for answer in "", "[scenario] answer = latency_p99_ms; ":
        for screen in screens(TREE + DESIGNS + answer):
            equal(ratios(screen), RATIOS, f"the three ratios share a heading: {answer}")
            headings = next(filter(None, map(rows_of, screen.split("\n\n"))))[0]
            check(not answer or any("99th" in heading and "whole stream" in heading for heading in headings),
                  "beside them, a latency of the whole stream says so", screen)


def details():
    for screen in screens(TREE + DESIGNS):
        table = screen[screen.index("─"):].partition("\n\n")[0]
        check(not is_split(screen) and "ruption" not in table and "caught" not in screen,
              "the default table is one piece, without the interruption, or a catch-up that nobody makes", screen)

    for command in ("run", "s.ini", "-o", "out"), ("compare", "out"):
        full = words(text(*command, "--details"))
        check("ruption" in full and "caught" in full, f"`{command[0]} --details` has both", full)

    long = DESIGNS + "label = a tree whose inner node restarts after ten seconds; "
    usual, compared = screens(TREE + long + "[sweep] overlay.nodes = 7, 15; workload.w.size = 1 kB, 20 kB")
    check(not is_split(usual) and not is_split(compared), "long names and two swept keys leave it whole",
          usual + compared)


def periods_of_goals():
    metrics = ("delivery_ratio_all", "delivery_ratio_end", "delivery_ratio_during", "delivery_ratio_worst")
    goals = "".join(f"[expect g{i}] metric = {metric}; op = ge; value = 10 %; " for i, metric in enumerate(metrics))
    screen, _ = screens(TREE + DESIGNS + goals)
    equal(["whole stream" in line for line in re.findall(r"^  g\d .*", screen, re.M)], [True, False, False, False],
          "a goal on a part of the stream does not claim the whole")


def answer_under_loss():
    _, calm = screens(TREE + DESIGNS)
    _, lossy = screens(TREE + DESIGNS + "[network] loss = 3 %")
    equal([re.findall("^(Interruption|Whole stream) ", screen, re.M) for screen in (calm, lossy)],
          [["Interruption"], ["Whole stream"]], "under steady loss, the whole stream replaces the interruption")
    check("of the stream missed or late" in words(calm), "without its column, the line says what it is", calm)

    usual, swept = screens(TREE + "[sweep] overlay.nodes = 7, 15")
    whole = [row[1] for row in ratios(usual)]
    check(re.search(rf"whole stream: {whole[0]} % to {whole[1]} %", words(swept)),
          "a trend of the worst window quotes the whole stream", swept)


def many_doubts():
    _, screen = screens("[scenario] replications = 5; [network] latency = uniform(5 ms, 90 ms); loss = 20 %; "
                        "[overlay] kind = random-regular; degree = 3; nodes = 12; " +
                        "".join(f"[variant v{i}] network.loss = {20 + i / 2} %; " for i in range(6)))
    check(re.search(r"Not proven: .*, in \d+ comparisons", screen) and "the order of" not in words(screen),
          "many doubtful orders are only counted", screen)

    listed = doubts_of(text("compare", "out", "--details"))
    equal(sum(len(lines) for what, lines in listed if what.startswith("the order")),
          int(re.search(r"in (\d+) comparisons", words(screen))[1]), "the details name each of them")


def wide_interval():
    repaired = "[overlay] nodes = 40; [protocol] repair = grandparent; recover = yes"
    screen = text("run", scenario(TREE.replace("nodes = 1;", "fraction = 30 %;") + repaired), "-o", "out", "--fresh")
    check(re.match(r"100\.0 \d\d\.\d to 100", " ".join(terminal_rows(screen)[0])) and "is wide" in words(screen),
          "equal runs with a wide interval get its note", screen)


def paper():
    cases = "[case crash] [case calm] failure.f.at = 0 s; "
    screens(TREE + DESIGNS + cases + "[scenario] answer = latency_p99_ms, hops_mean")
    text("plot", "out")
    markdown = Path("out/plots/summary.table.md").read_text("utf-8")
    headings = markdown[markdown.index("|"):].partition("\n")[0].split("|")
    check(max(len(heading.split()) for heading in headings) <= 8, "a heading has at most eight words", headings)
    check("| **crash** |" in markdown and re.search(r"\| [\d.]+\S* \(\S+ to \S+\) \|", markdown),
          "cases are headings, and a value shares its cell with the interval", markdown)
    equal([row[0] for row in markdown_tables(markdown)[0].rows], ["crash"] * 2 + ["calm"] * 2,
          "each row keeps its case")
    check(re.match(r"\*\*Delivery ratio, latency p99 and hops", markdown), "the caption names the metrics", markdown)

    drawn = [line.split("\t") for line in Path("out/plots/data/summary.tsv").read_text("utf-8").splitlines()]
    equal([row[6] for row in drawn if row[8:9] == ["delivery_ratio_end"]], ["60.0", "100.0"],
          "the figure tells which design heals")

    latex = Path("out/plots/summary.table.tex").read_text("utf-8")
    check(r"\begin{table}" in latex and latex.count(r"\banyantable{%") == 1, "LaTeX has one piece in one column", latex)
    if shutil.which("pdflatex"):
        Path("paper.tex").write_text(r"\documentclass{article}\textwidth84mm\def\resizebox#1#2#3{\errmessage{scaled}}"
                                     r"\begin{document}\input{out/plots/summary.table}\end{document}")
        done = subprocess.run(["pdflatex", "-interaction=nonstopmode", "paper.tex"], capture_output=True, check=False)
        check(done.returncode == 0 and b"Overfull \\hbox" not in done.stdout,
              "it fits 84 mm without scaling", done.stdout)

    screens(TREE + DESIGNS + cases + "[scenario] answer = interruption_ms")
    text("plot", "out")
    check("Give the failure" in words(text("run", "s.ini", "-o", "out")) and
          "Give the failure" not in Path("out/plots/summary.table.md").read_text("utf-8"),
          "only the terminal advises on the scenario")


def other_studies():
    detector = ("[scenario]\nreplications = 2\nduration = 30 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = complete\n"
                "nodes = 8\n[protocol]\nkind = memberlist\n[failure f]\nkind = crash\ncount = 1\nat = 5 s\n"
                "[variant quiet]\nprotocol.gossip-interval = 0 s\n[variant loud]\n")
    Path("d.ini").write_text(detector)
    for command in "run", "compare":
        headings = markdown_tables(text(command, "d.ini", "--format", "md"))[-1].headings
        check(any("maximum detection" in heading for heading in headings),
              f"`{command}` has the last detection", headings)

    # The slow subscriber has received only a few of the 100 messages when the run ends.
    Path("z.ini").write_text("""[scenario]; duration = 3 s; replications = 2; [network]; latency = 1 ms;
        [overlay]; nodes = 3; [process feed]; node = 0; [process left]; node = 1; [process right]; node = 2;
        [zmq out]; processes = feed; type = PUB; bind = feed.out; [zmq in]; processes = left, right; type = SUB;
        connect = feed.out; [producer ticks]; processes = feed; to = out; start = 1 s; arrivals = 5 ms; count = 100;
        [consumer hare]; processes = left; from = in; [consumer snail]; processes = right; from = in;
        [variant even]; [variant uneven]; consumer.snail.service-time = 300 ms
        """.replace(";", "\n"))
    screen = words(text("compare", "z.ini"))
    both = float(re.search(r"uneven ([\d.]+) %", screen)[1])
    check(f'"snail" processes only {2 * both - 100:.1f} % of its messages with uneven; "hare" 100.0 %' in screen,
          "the answer names the consumer that lowers the total", screen)


three_ratios()
details()
periods_of_goals()
answer_under_loss()
many_doubts()
wide_interval()
other_studies()
if shutil.which("gnuplot"):
    paper()
end()
