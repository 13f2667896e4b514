# SPDX-License-Identifier: GPL-3.0-or-later
"""A histogram has a closed outline, and no grid line strikes through the title of a group of rows."""
import re
import shutil
import sys
from pathlib import Path

from drawn import on_paper, passes_through, points, shapes
from lab import NETWORK, check, end, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

run(write("s.ini", NETWORK + """[overlay]
kind = kary-tree
nodes = 15
arity = 2
[protocol]
kind = tree
[workload news]
kind = publish
[variant a]
[variant b]
overlay.arity = 3
[sweep]
network.loss = 0 %, 10 %
[plot load]
x = histogram(load)
variants = a
at = 0 %
[plot rows]
y = bars(delivery_ratio)
"""), "-j", 1, "--replications", 1)
text("plot", "out")

# The 8 leaves send nothing, and are the first bar.
left = points("load")[0][0]
edge = on_paper("load", 0, [(left, 0), (left, 100 * 8 / 15)])
check(any(passes_through(line, edge) for line in shapes("load", r"<path[^>]* d='([^']*)'")),
      "the first bar of a histogram has a left edge")


def box(corners):
    """Returns left, top, right and bottom."""
    xs, ys = zip(*((float(x), float(y)) for x, y in re.findall(r"([\d.]+),([\d.]+)", corners)))
    return min(xs), min(ys), max(xs), max(ys)


svg = Path("out/plots/rows.svg").read_text(encoding="utf-8")
titles = list(re.finditer(r'translate\([\d.]+,([\d.]+)\)"[^>]*?font-size="([\d.]+)"[^>]*>\s*<text>[^<]*: 1?0\s%', svg))
grid = list(re.finditer(r"class=\"gridline\" +d='([^']*)'", svg))
check(len(titles) == 2 and len(grid) > 2, "the rows have a grid and two titles")

lines = box(" ".join(line[1] for line in grid))
for title in titles:
    baseline, size = float(title[1]), float(title[2])
    painted_between = svg[grid[-1].end():title.start()]
    covers = map(box, re.findall(r"<polygon fill = 'rgb\(255, 255, 255\)' points = '([^']*)'", painted_between))
    check(any(left < lines[0] and right > lines[2] and top < baseline - 0.7 * size and bottom >= baseline
              for left, top, right, bottom in covers), "the grid is hidden behind a title")
end()
