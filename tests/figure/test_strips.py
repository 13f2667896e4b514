# SPDX-License-Identifier: GPL-3.0-or-later
"""The figure `interruption` has a strip for each row.  Its area is the interruption, and its texts can be read.

Node 0 floods a chain of six nodes, once per second for 20 s.  Three receivers are behind node 2."""
import itertools
import re
import shutil
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

from by_hand import scenario
from drawn import caption, data, failures, layout, on_paper, passes_through, points, shapes, texts
from lab import HERE, SLOW, banyan, check, end, equal, run, text

if not all(map(shutil.which, ("gnuplot", "pdftotext", "pdflatex"))):
    print("1..0 # SKIP gnuplot, pdftotext or pdflatex is not installed")
    sys.exit()

FIGURE = "interruption"
CHAIN = ("[scenario] duration = 30 s; [overlay] nodes = 6; [workload w] publications = 20; "
         "[failure f] kind = crash; nodes = 2; at = 9500 ms; ")
STRIPS = "x = time; y = interruption_ms; "
STALL = "[failure p] kind = pause; nodes = 1; at = 9500 ms; until = 13500 ms; "


def draw(lines: str) -> subprocess.CompletedProcess:
    run(scenario(lines), "-j", 1)
    return banyan("plot", "out")


def outline(name: str, *parts: str) -> list:
    return [(float(row["x"]), sum(float(row[part]) for part in parts)) for row in data(FIGURE) if row["curve"] == name]


def area(name: str, part: str) -> float:
    stairs = itertools.pairwise(outline(name, part))
    return round(sum((stop - start) * share / 100 for (start, share), (stop, _) in stairs), 4)


def is_drawn() -> bool:
    return Path(f"out/plots/{FIGURE}.svg").exists()


def values() -> None:
    done = draw(CHAIN + STALL + "[variant near]; [variant far] failure.f.nodes = 5; scenario.duration = 45 s")
    equal([area(name, part) for name in ("near", "far") for part in ("missed", "late")], [7.5, 1, 0, 4],
          "3 of 4 receivers miss 10 s, and one gets 4 s late; or all get 4 s late")

    wanted = [on_paper(FIGURE, strip, outline(name, *parts))
              for strip, name in enumerate(("near", "far")) for parts in (("missed", "late"), ("missed",))]
    areas = shapes(FIGURE, r"<polygon[^>]* points = '([^']*)'")
    check(len(areas) == 4 and all(map(passes_through, areas, wanted)), "the SVG stacks these values", str(areas))

    words = " | ".join(texts(FIGURE))
    check(re.search(r"near \| >8\.50 s \| 75 %[^|]* \| late[^|]* 12\d ms .* far \| 4\.00 s \| late", words),
          "a strip has its cell, its final loss and its limit", words)
    equal([sorted(spans) for spans in failures(FIGURE)], [[(9.5, 9.5), (9.5, 13.5)]] * 2, "and its failures")
    check("shorter than a step" in caption(FIGURE), "the caption says what a step does to a peak", caption(FIGURE))
    check(FIGURE in done.stdout, "a pipe lists the strips too", done.stdout)

    draw(CHAIN + "[scenario] deadline = 1 s; [workload w] publications = 15; [variant alone]; "
         "[plot curve] x = time; y = missed_share; [plot ms] x = time; x-label = time (ms); "
         "[plot strips] x-label = time (ms); " + STRIPS)
    equal([words for words in texts(FIGURE) if re.search("missed|delivered|alone", words)], ["missed or too late"],
          "a deadline leaves one colour, and a single row has no name")
    equal(layout(FIGURE, "xaxis")[0][:2], [0, 15], "the axis ends with the stream")
    equal(points("curve")[-1], (15, 75), "a series can be a curve")
    for name in "ms", "strips":
        last = float(data(name)[-1]["x"])
        check(14000 <= last <= layout(name, "xaxis")[0][1] <= 16000 and failures(name) == [[(9500, 9500)]],
              f"{name}: the axis, the values and the failure have the unit of the label")

    draw(CHAIN.replace("duration = 30 s", "replications = 4") + "nodes = 0; recover-after = 3 s; "
         "at = uniform(5 s, 15 s); [network] latency = uniform(1 ms, 200 ms)")
    equal(area("-", "missed"), 3, "the mean of runs that lose their source at different times keeps the area")


def own_words() -> None:
    draw(CHAIN.replace("nodes = 2", "fraction = 20 %") + "[variant repaired]; [variant recovered]; "
         "[sweep] failure.f.fraction = 0 %, 20 %, 40 %; [plot cut] x-range = 12 s .. 15 s; " + STRIPS)
    equal([words for words in texts(FIGURE) if words.endswith("crash")],
          2 * ["20 % of the nodes crash", "40 % of the nodes crash"], "the label of one strip names its own failure")
    check("%" not in texts(FIGURE), "a wrapped name keeps a number with its unit")
    equal(["coloured area" in caption(name) for name in (FIGURE, "cut")], [True, False],
          "only a whole area is called the interruption")


def choice() -> None:
    draw(CHAIN + "[sweep] overlay.nodes = 4 .. 12; [plot all] " + STRIPS)
    equal((is_drawn(), len(layout("all", "panel"))), (False, 9), "nine rows are drawn only on request")

    done = draw(CHAIN + "[variant long]; [variant short] workload.w.publications = 15; [variant early] "
                "failure.f.at = 0 s; [plot all] " + STRIPS + "[plot none] variants = early; " + STRIPS)
    check(not is_drawn() and "early" not in texts("all"), "so is a row without a value, which has no strip",
          str(texts("all")))
    check(any(words.endswith(" 15 s") for words in texts("all")), "a shorter stream says when it ends")
    said = done.stderr + banyan("check", scenario(CHAIN + "[plot list] x = time; y = interruption_ms, messages")).stderr
    check("y = delivery_ratio" in said and "of its own" in said, "errors have a remedy", said)

    done = draw(CHAIN + "[record] series = no; [plot all] " + STRIPS)
    check(not is_drawn() and "series = yes" in done.stderr, "so have runs without the series", done.stderr)


def touching_words(pdf: str) -> list:
    page = subprocess.run(["pdftotext", "-raw", "-bbox", pdf, "-"], capture_output=True, encoding="utf-8", check=True)
    words = [([float(side) for side in sides], word) for *sides, word in
             re.findall(r'<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)<', page.stdout)]
    assert len(words) > 20
    return [(one, other) for (a, one), (b, other) in itertools.combinations(words, 2)
            if min(a[2], b[2]) - max(a[0], b[0]) > 0.5 and min(a[3], b[3]) - max(a[1], b[1]) > 2]


def typeset(name: str) -> str:
    document = (r"\documentclass{article}\usepackage{graphicx,color}\usepackage[a3paper]{geometry}\pagestyle{empty}"
                r"\begin{document}\input{" + name + r"-tex}\end{document}")
    subprocess.run(["pdflatex", "-interaction=nonstopmode", "-jobname=paper", document], cwd="out/plots",
                   capture_output=True, check=True)
    return "out/plots/paper.pdf"


def legibility() -> None:
    """PNG has the fonts and the positions of PDF."""
    labels = ["tree", "a tree with repair and retransmission", "WWWWWWWW", "<b>&x</b>", "a `touch made`",
              r"\bad{$x_1^2$} 5 %", "gossip-with-hyphens-and-no-blanks", '@a "b" c']
    variants = "".join(f"[variant v{i}] label = {label}; failure.f.nodes = {2 + i % 4}; "
                       f"failure.f.at = {9 + i // 6} s; " for i, label in enumerate(labels))
    sizes = {f"p{count}-{width}": (count, width) for count in (range(1, 9) if SLOW else (1, 8)) for width in (85, 175)}
    plots = "".join(f"[plot {name}-{form}] {STRIPS} format = {form}; size = {width} mm; "
                    f"variants = {', '.join(f'v{i}' for i in range(count))}; "
                    for name, (count, width) in sizes.items() for form in ("svg", "pdf", "png", "tex"))
    run(scenario(CHAIN + STALL + variants + plots), "-j", 1)
    text("plot", "out")

    for name, (count, width) in sizes.items():
        in_svg = subprocess.run([f"{HERE}/texts", f"out/plots/{name}-svg.svg"], capture_output=True, check=False)
        in_print = touching_words(f"out/plots/{name}-pdf.pdf") + touching_words(typeset(f"{name}-tex"))
        check(in_svg.returncode == 0 and not in_print, f"no texts touch: {count} strips in {width} mm",
              f"{in_svg.stdout} {in_print}")

    shown = "".join("".join(ElementTree.parse(f"out/plots/{FIGURE}.svg").getroot().itertext()).split())
    equal([label for label in labels if label.replace(" ", "") not in shown], [], "labels stay text")


values()
own_words()
choice()
legibility()
end()
