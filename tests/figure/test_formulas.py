# SPDX-License-Identifier: GPL-3.0-or-later
"""The curves of `formula` equal Python's evaluation of random expressions, in every kind of figure and unit."""
import math
import random
import shutil
import sys
from pathlib import Path

from drawn import caption, on_paper, passes_through, points, shapes, texts
from lab import SLOW, banyan, check, end, equal, says, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = """[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 8
[protocol]
kind = flood
[workload news]
kind = publish
publications = 10
[failure f]
kind = crash
nodes = 6
at = 4500 ms
[sweep]
network.latency = 10 ms, 100 ms, 400 ms
network.loss = 0 %, 20 %
"""
NAMES = {"exp": math.exp, "ln": math.log, "log2": math.log2, "log10": math.log10, "sqrt": math.sqrt}
CONSTANTS = [("2", "2.0"), ("0.75", "0.75"), ("3e-1", "0.3"), ("40 %", "0.4"), ("250 ms", "0.25"), ("0.02 min", "1.2")]
dice = random.Random(1)


def expression(depth):
    """The same expression for Banyan and for Python.  Most operations have no brackets, so precedence decides."""
    if not depth:
        return ("x", "x") if dice.random() < 0.5 else dice.choice(CONSTANTS)
    ours, python = expression(depth - 1)
    if dice.random() < 0.35:
        name = dice.choice([*NAMES, "", "-"])
        return f"{name}({ours})", f"{name}({python})"
    sign = dice.choice("+-*/^")
    right = expression(dice.randrange(depth))
    return f"{ours} {sign} {right[0]}", f"{python} {sign.replace('^', '**')} {right[1]}"


def value(python, x):
    try:
        result = eval(python, {"x": float(x), **NAMES})  # pylint: disable=eval-used
    except OverflowError:       # Python has no value, although the formula can have one, as 1 / exp(1000) has
        return math.inf
    except (ArithmeticError, ValueError, TypeError):
        return math.nan
    return result if isinstance(result, float) else math.nan


def visible_expression(places):
    """One that changes, and lies between 0.01 and 1 at these places."""
    while True:
        ours, python = expression(4)
        values = [value(python, x) for x in places]
        if all(0.01 < y < 1 for y in values) and max(values) - min(values) > 0.001:
            return ours, python


# The keys of a figure; its x and y in the units of a formula, per unit of the axes; two values of x.
FIGURES = {
    "ms": ("x = network.latency\ny = latency_mean_ms\ny-label = t (ms)\nx-scale = linear\ny-range = 0 s .. 1 s\n",
           1e-3, 1e-3, (0.1, 0.4)),
    "log": ("x = network.latency\ny = latency_mean_ms\nx-label = t (s)\ny-label = t (min)\nx-scale = log\n"
            "y-scale = log\ny-range = 1 ms .. 10 s\n", 1, 60, (0.1, 0.4)),
    "shares": ("x = network.loss\ny-range = 0 % .. 100 %\n", 0.01, 0.01, (0.1, 0.2)),
    "misses": ("x = network.loss\ny = misses(delivery_ratio)\ny-range = 0 % .. 100 %\n", 0.01, 0.01, (0.1, 0.2)),
    "stream": ("x = time\ny = delivery_ratio, latency_p99_ms\ny-range = 0 % .. 100 %, auto\n", 1, 0.01, (2, 8)),
    "depth": ("x = depth\ny-range = 0 % .. 100 %\n", 1, 0.01, (2, 6)),
    "cdf": ("x = cdf(latency)\nat = 100 ms, 0 %\nx-label = t (ms)\n", 1e-3, 0.01, (0.2, 0.5)),
    "panels": ("x = network.latency\ny = delivery_ratio, bytes\ny-range = 0 % .. 100 %, auto\n", 1e-3, 0.01,
               (0.1, 0.4)),
}


def draw(sections):
    write("s.ini", BASE + sections)
    done = banyan("plot", "s.ini", "-j", 1, "-o", "out/plots")
    check(done.returncode == 0, "the figures are drawn", done.stderr)
    return " ".join(done.stderr.split())


def check_generated():
    lists = {name: [visible_expression(figure[3]) for _ in range(6)] for name, figure in FIGURES.items()}
    draw("".join(f"[plot {name}]\n{FIGURES[name][0]}formula = " +
                 ", ".join(f"f{i}: {ours}" for i, (ours, _) in enumerate(formulas)) + "\n"
                 for name, formulas in lists.items()))

    for name, formulas in lists.items():
        _, x_unit, y_unit, _ = FIGURES[name]
        wrong = []
        for i, (ours, python) in enumerate(formulas):
            drawn = curve(name, f"f{i}")
            if len(drawn) < 20 or f"f{i} = {ours}" not in caption(name):
                wrong.append((ours, len(drawn)))
            wrong += [(ours, x, y) for x, y in drawn if value(python, x * x_unit) != math.inf
                      and not math.isclose(y * y_unit, value(python, x * x_unit), rel_tol=1e-5, abs_tol=1e-5)]
        check(not wrong, f"six formulas have Python's values, and are quoted: {name}", str(wrong[:3]))


def pieces(figure, name):
    """The parts of a curve between its gaps."""
    whole = Path(f"out/plots/data/{figure}.tsv").read_text(encoding="utf-8")
    parts = [[(float(row.split("\t")[1]), float(row.split("\t")[2])) for row in part.splitlines()
              if row.startswith(name + "\t")] for part in whole.split("\n\n")]
    return [part for part in parts if part]


def curve(figure, name):
    return sum(pieces(figure, name), [])


for _ in range(10 if SLOW else 1):
    check_generated()

notes = draw("""[plot gaps]
x = depth
at = 10 ms, 20 %
formula = root: sqrt((x - 3) * (x - 5)) / 3, pole: 0.5 + 1e-9 / (x - 2.501), far: 90, never: ln(-x)
[plot overflow]
x = depth
at = 10 ms, 20 %
formula = huge: exp(200 * x) / (1 + exp(200 * x)), fine: 1 / (1 + exp(200 * x))
[plot line]
x = depth
at = 10 ms, 20 %
formula = "a'; print 1 `x`": 0.8 ^ x
[plot grows]
x = network.latency
y = latency_mean_ms
x-scale = linear
formula = high: 7 * x
[plot nines]
x = network.loss
y-scale = misses
formula = share: 0.9 - x
""")
left, right = pieces("gaps", "root")
check(abs(left[-1][0] - 3) < 1e-3 and abs(right[0][0] - 5) < 1e-3, "a root has a gap where it is undefined")
equal([round(part[0][0], 3) for part in pieces("gaps", "pole")], [1, 2.501], "a pole between two samples is a gap")
check("'far' lies outside" in notes and "'never' is undefined" in notes, "a curve that is not drawn gets a note", notes)
equal([name for name in ("huge", "fine", "root", "pole") if f"'{name}'" in notes], ["huge", "root"],
      "so does one that lacks more than a point")
check(math.isclose(max(y for _, y in curve("grows", "high")), 2800), "the axis grows to show a formula")
check(all(math.isclose(y, 10 + x) for x, y in curve("nines", "share")) and curve("nines", "share"),
      "on the scale of misses, a formula still describes the share")

DASHED = r"<path stroke='rgb\( 20,  24,  29\)'[^>]*?dasharray[^>]*? d='([^']*)'"
LABEL = "a'; print 1 `x`"
whole_numbers = [point for point in points("line", LABEL) if point[0] % 1 == 0]
check(len(whole_numbers) >= 7 and any(passes_through(line, on_paper("line", 0, whole_numbers)) for line in
                                      shapes("line", DASHED)),
      "the SVG has a dashed line through the points")
check(LABEL in " ".join(texts("line")), "a label stays text")

write("bad.ini", BASE + "[plot p]\n  formula  =  größe: 0.9 ^ (x - y)\n")
says(2, "bad.ini:21: [plot p] formula: column 33: unknown name 'y'", "a fault has its line and column", "check",
     "bad.ini")
for keys in ("x = variant", "x = box(latency)", "y = bars(bytes)", "x = network.latency, network.loss", "x = overlay"):
    write("bad.ini", f"{BASE}[plot p]\n{keys}\nformula = x\n")
    says(2, "formula: has no effect", f"no formula with {keys}", "check", "bad.ini")
end()
