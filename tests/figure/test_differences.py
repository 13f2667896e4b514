# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated scenarios, each difference that `compare` prints has a mark in its figure, with the same verdict.

A mark is filled only if `compare` names a winner.  A row without a printed difference still has the words of `compare`.
SCENARIOS="4 17" selects scenarios."""
import collections
import os
import random
import re
import shutil
import sys

from document_reader import INTERVAL, VALUE, detailed_tables, is_in_time, number, one_line
from drawn import data, table
from lab import SLOW, check, end, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

LATENCY = "latency_p99_ms"
METRICS = ["delivery_ratio", LATENCY, "bytes_per_byte"]
PROTOCOLS = {
    "tree": ["overlay.kind = kary-tree", "overlay.arity = 4", "protocol.kind = tree"],
    "mesh": ["overlay.kind = random-regular", "overlay.degree = 6", "protocol.kind = flood"],
    "thin": ["overlay.kind = random-regular", "overlay.degree = 4", "protocol.kind = flood"],
    "gossip": ["overlay.kind = complete", "protocol.kind = gossip", "protocol.fanout = 4"],
}
Row = collections.namedtuple("Row", "value number verdict is_filled")
seen = collections.Counter()


def generate(index):
    """Returns a scenario, and its variants."""
    rng = random.Random(index)
    variants = rng.sample(sorted(PROTOCOLS), 2 + index % 2) if index else ["tree", "mesh"]
    lines = ["[scenario]", f"seed = {index}", f"replications = {rng.choice([4, 6, 10])}",
             "[network]", "latency = uniform(10 ms, 100 ms)", "[overlay]", f"nodes = {rng.choice([40, 80])}",
             "[workload w]", "kind = publish", "publications = 3", "[failure f]", "kind = crash", "at = 0 s",
             "[sweep]", f"failure.f.fraction = 0 % .. {rng.choice([20, 40, 60])} % step 10 %"]
    for variant in variants:
        lines += [f"[variant {variant}]", *PROTOCOLS[variant]]
    for metric in METRICS:
        lines += [f"[plot {metric}]", "x = difference", f"y = {metric}"]
    return "\n".join(lines) + "\n", variants


def drawn_rows(figure):
    """The rows of a figure from the top.  The verdict is the text at the right edge."""
    layout = table(figure + ".layout")
    labels = {row[0]: row[3] for row in table(figure + ".labels")}
    top, _, height = map(float, next(item for item in layout if item[0] == "panel")[2:5])
    step = height / (float(labels["ymax"]) - 0.5)
    hollow = [float(item[2]) for item in layout if item[0] == "block"]

    for row, is_hollow in zip(data(figure), hollow, strict=True):
        middle = top + height - (float(row["y"]) - 0.5) * step
        words = [item[7] for item in layout if item[0] == "text" and float(item[1]) > float(labels["width"]) - 1
                 and abs(float(item[2]) - middle) < step / 2]
        yield Row(float(row["value"]), row["in words"].split()[0], one_line(" ".join(words)), not is_hollow)


def printed_tables(*options):
    return detailed_tables(text("compare", "out", "--format", "md", *options))


def difference_in(cells):
    """A difference stands after the two values; None if there is none."""
    numbers = [cell for cell in cells[1:] if VALUE.fullmatch(cell) and not INTERVAL.fullmatch(cell)]
    return numbers[2] if len(numbers) > 2 else None


def in_time_verdicts():
    """The verdicts on speed, if the deliveries in time replace the table of the latency."""
    tables = printed_tables()
    is_replaced = len(tables) == len(METRICS) and is_in_time(tables[1])
    return [row[-1] for row in tables[1].rows if row[-1] != "(baseline)"] if is_replaced else None


def faults(metric, variants):
    printed, = (found for found in printed_tables("--metric", metric) if not is_in_time(found))
    in_time = in_time_verdicts() if metric == LATENCY else None
    rows = list(drawn_rows(metric))
    if len(rows) != len(printed.rows):
        yield f"{metric}: {len(rows)} rows for {len(printed.rows)} of compare"

    for i, (row, cells) in enumerate(zip(rows, printed.rows)):
        difference = difference_in(cells)
        verdict = in_time[i] if in_time and not difference else cells[-1]
        kind = re.sub("|".join(variants), "NAME", verdict) if difference else "no printed difference"
        seen[kind] += 1

        if row.verdict != verdict or row.is_filled != (verdict in variants and cells[-1] == verdict):
            yield f"{metric}: {row} for {cells}, and the verdict {verdict}"
        elif difference and not abs(row.value - number(difference)[0]) <= number(difference)[1]:
            yield f"{metric}: {row} for {cells}"
        elif not difference and not row.number.endswith("*"):
            yield f"{metric}: {row} has no mark with a star for {cells}"


for selected in map(int, os.environ.get("SCENARIOS", "").split() or range(60 if SLOW else 4)):
    source, names = generate(selected)
    run(write("s.ini", source), "-j", 1)
    text("plot", "out")
    found = [fault for name in METRICS for fault in faults(name, names)]
    check(not found, f"scenario {selected}", "\n".join(found) + "\n" + source)

check(all(seen[kind] for kind in ("NAME", "unclear", "no printed difference")), f"all kinds occur: {dict(seen)}")
end()
