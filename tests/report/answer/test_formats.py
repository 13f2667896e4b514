# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the overview and the answer stand in each format.  The user's names stay text."""
import csv
import re
from pathlib import Path

from by_hand import scenario
from document_reader import html_text, latex_text, markdown_text, one_line
from lab import ask, check, end, equal, run, text

# A chain of three nodes needs two hops, and a triangle one.
LABEL = r"<b>*x*</b> & \emph{y} $z$ 5%s_"
TAIL = f"{LABEL} reaches 99 % within 10.0 ms; chain within 20.0 ms, or 2.0 times as long."


def report(form):
    return Path(text("report", "out", "--format", form).strip()).read_text(encoding="utf-8")


def labels():
    run(scenario(f"[variant chain] [variant ring] overlay.kind = ring; label = {LABEL}"), "-j", 1)
    for options in (), ("--details",), ("--against", "ring"):
        check(TAIL in one_line(text("compare", "out", *options)), f"the screen has the answer: {options}")
    for document in text("compare", "out", "--format", "md"), report("md"):
        check(TAIL in markdown_text(document), "so has Markdown", document)

    page = report("html")
    opening = page.partition('id="section-answer"')[2].partition("<figure")[0]
    check(TAIL in html_text(opening) and "<b>*" not in page, "and HTML, before the first figure", opening)
    for latex in text("compare", "out", "--format", "tex"), report("tex"):
        line = re.search(".*times as long.*", latex)[0]
        check(not re.search(r"\\emph|(?<!\\)[$%&_]", line) and "tab:s-overview" in latex, "and LaTeX", line)

    blocks = re.findall(r"^(## [\w-]+|!\[|\| -)", report("md"), re.M)
    equal(blocks[:5], ["## Answer", "![", "| -", "## Set-up", "## Results"], "the order of the report")
    figures = re.findall(r"\]\(plots/.*\)", report("md"))
    equal(len(figures), len(set(figures)), "its first figure is not repeated")


def sweep():
    """A chain of n nodes needs n - 1 hops, and a ring half as many, rounded up."""
    run(scenario(f"[variant chain] [variant ring] overlay.kind = ring; label = {LABEL}; [sweep] overlay.nodes = 3, 5"),
        "-j", 1)
    wanted = ("Time to 99 %, by nodes from 3 to 5 chain rises from 20.0 ms to 40.0 ms "
              f"{LABEL} rises from 10.0 ms to 20.0 ms Proven to lead {LABEL} throughout. With nodes = 5")

    def latex_words(markup):
        markup = re.sub(r"\\begin{list}.*?\\relax|\\end{list}|\\item\[|\\hfill]", "", markup, flags=re.S)
        for command, symbol in ("asteriskcentered", "*"), ("backslash{}", "BACKSLASH"):
            markup = markup.replace(r"\text" + command, symbol)
        markup = markup.replace(r"\{", "OPEN").replace(r"\}", "CLOSE")
        return latex_text(markup).replace("BACKSLASH", "\\").replace("OPEN", "{").replace("CLOSE", "}")

    texts = {"screen": one_line(text("compare", "out")), "HTML": html_text(report("html"))}
    for form, words in ("md", markdown_text), ("tex", latex_words):
        texts.update({form: words(text("compare", "out", "--format", form)), f"report.{form}": words(report(form))})
    for form, words in texts.items():
        check(wanted in words.replace(":", "").replace(" - ", " "), f"the answer to a sweep: {form}", words)


def options():
    run(scenario("[variant chain] [variant ring] overlay.kind = ring; [sweep] overlay.nodes = 3, 5"), "-j", 1)
    screen = text("compare", "out").partition("Next:")[0]
    equal(len(re.findall("^─", screen, re.M)), 1, "the screen has one table")
    check(screen.partition("\n\n")[2] in text("compare", "out", "--details"), "--details ends with the same")
    for more in ("--all",), ("--metric", "hops_max"):
        check("best first" not in text("compare", "out", *more), f"{more[0]} has no answer")

    rows = list(csv.DictReader(text("compare", "out", "--format", "csv", "--metric", "messages").splitlines()))
    equal([row.popitem() for row in rows], [("overlay.nodes", "3"), ("overlay.nodes", "5")], "CSV ends with the key")
    equal(list(ask("compare", "out"))[-1], "times", "and JSON with the times")


labels()
sweep()
options()
end()
