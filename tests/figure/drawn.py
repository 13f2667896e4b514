# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what `plot` and `report` have drawn for the results in out/."""
import html
import json
import math
import re
from pathlib import Path

from document_reader import html_rows


def plain(words):
    return html.unescape(words.removeprefix("&zwnj;")).replace("\xa0", " ")


def table(name):
    lines = Path(f"out/plots/data/{name}.tsv").read_text(encoding="utf-8").splitlines()
    return [[plain(cell) for cell in line.split("\t")] for line in lines if "\t" in line]


def data(figure):
    header, *rows = table(figure)
    return [dict(zip(header, row)) for row in rows]


def points(figure, curve=None):
    return [(float(row["x"]), float(row["mean"])) for row in data(figure) if curve in (None, row["curve"])]


def texts(figure):
    return [row[7] for row in table(figure + ".layout") if row[0] == "text"]


def caption(figure):
    return plain(Path(f"out/plots/{figure}.caption.md").read_text(encoding="utf-8")).replace("\\", "")


def drawn_words(figure: str) -> str:
    """All texts in the image, of any kind of figure."""
    svg = Path(f"out/plots/{figure}.svg").read_text(encoding="utf-8")
    return " ".join(plain(re.sub(r"<[^>]*>", "", words)) for words in re.findall(r"<text[^>]*>(.*?)</text>", svg, re.S))


def setup():
    return plain(Path("out/plots/setup.md").read_text(encoding="utf-8")).replace("\\", "")


def failures(figure):
    """For each panel, the (from, until) of its red bands."""
    labels = table(figure + ".labels")
    bands = list(zip(*([float(row[3]) for row in labels if row[0] == key] for key in ("block", "from", "until"))))
    return [[band[1:] for band in bands if band[0] == float(row[5])]
            for row in table(figure + ".layout") if row[0] == "panel"]


def page_rows(section):
    """The rows of the tables in a section of the report."""
    whole = Path("out/report.html").read_text(encoding="utf-8")
    return html_rows(whole.partition(f'id="section-{section}"')[2].partition("</section>")[0])


def page():
    """The text of the report without its scripts, and the data of its charts."""
    whole = Path("out/report.html").read_text(encoding="utf-8")
    return plain(whole.partition("<script")[0]), json.loads(re.search(r'id="data">(.*?)</script>', whole)[1])


def layout(figure, kind):
    return [[float(cell) for cell in row[1:7]] for row in table(figure + ".layout") if row[0] == kind]


def shapes(figure: str, pattern: str) -> list:
    """The corners of the lines or areas that gnuplot has plotted, in mm.  `pattern` captures their coordinates."""
    svg = Path(f"out/plots/{figure}.svg").read_text(encoding="utf-8")
    plots = "".join(re.findall(r'<g id="Figure_plot.*?\n\t</g>', svg, re.S))
    return [[(float(x) * 25.4 / 96, float(y) * 25.4 / 96) for x, y in re.findall(r"([\d.]+),([\d.]+)", shape)]
            for shape in re.findall(pattern, plots)]


def on_paper(figure: str, panel: int, values: list) -> list:
    """Where the (x, y) values belong on the linear axes of a panel, in mm."""
    left, top, width, height, *_ = layout(figure, "panel")[panel]
    first, last, *_ = layout(figure, "xaxis")[0]
    low, high, *_ = layout(figure, "yaxis")[0]
    return [(left + width * (x - first) / (last - first), top + height * (high - y) / (high - low)) for x, y in values]


def passes_through(shape: list, places: list) -> bool:
    """True if the shape has a corner at each place, to a fifth of the width of a line."""
    return bool(places) and all(any(math.dist(corner, place) < 0.1 for corner in shape) for place in places)
