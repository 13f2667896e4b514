# SPDX-License-Identifier: GPL-3.0-or-later
"""The dips of random runs agree with a second computation from their stored series."""
import re
from pathlib import Path
from statistics import mean, pstdev

from answer_reader import numbers, read
from by_hand import scenario
from lab import HERE, SLOW, check, end, run, text, write

STREAM = ("[scenario] replications = 3; [overlay] kind = random-regular; nodes = 30; degree = 4; "
          "[protocol] kind = tree; [workload w] interval = 200 ms; publications = 100; "
          "[failure f] kind = crash; fraction = 30 %; at = 8 s; [plot p] x = time; y = delivery_ratio; "
          "[variant dead] [variant back] failure.f.recover-after = 3 s; "
          "[variant lossy] failure.f.recover-after = 5 s; network.loss = 0.2 %; "
          "[variant repaired] protocol.repair = neighbor; [variant full] protocol.kind = flood; "
          "overlay.degree = 12")
CALLS = Path(HERE, "studies/outage.ini").read_text(encoding="utf-8")


def mean_curve(rows, variant, name):
    return rows("SELECT time_s, avg(value) FROM series JOIN run ON run.id = series.run WHERE variant = ? AND name = ? "
                "GROUP BY time_s ORDER BY time_s", variant, name)


def dip(curve, start, width):
    """Returns the form of the sentence and its numbers.  The noise is that of the mean of `width` steps."""
    times, values = zip(*curve)
    means = [mean(values[i:i + width]) for i in range(len(values) - width + 1)]
    first = sum(time <= start for time in times)
    level, deviation = mean(means[1:first - 4]), pstdev(means[1:first - 4])
    if 4 * deviation > 0.2 * level:
        return "last quarter", [mean(means[(first + 3 * len(means)) // 4:]), level]

    lowest = min(values[first:len(means)])
    floor, settled = (level - max(level / 100, factor * deviation) for factor in (4, 2))
    if min(means[first:]) >= floor:
        return "does not fall", [lowest]

    for i in range(means.index(min(means[first:]), first) + 1, len(means)):
        if min(values[i], *means[i:i + 5]) >= floor and mean(means[i:]) >= settled:
            return "recovers after", [level, lowest, float(f"{times[i - 1] - start:.2g}")]
    return "does not recover", [level, lowest, means[-1]]


def check_words(words, form, wanted, what):
    got = numbers(words)
    check(form in words and len(got) == len(wanted) and all(abs(a - b) <= 0.051 for a, b in zip(got, wanted)),
          f"{what}: {form}", (words, wanted))
    return form


def deliveries(seed):
    rows = run(scenario(STREAM), "-j", 1, "--seed", seed)
    said = read(text("compare", "out", "--format", "md")).blocks[0].lines
    for variant, words in said.items():
        curve = [(time, 100 * share) for time, share in mean_curve(rows, variant, "delivery_ratio")]
        yield check_words(words, *dip(curve, 8, 1), f"{variant} with seed {seed}")


def rates(arrivals, runs, seed):
    """Without a [plot], the report describes the rate."""
    lines = CALLS.partition("[plot")[0].replace("arrivals = 50 ms", f"arrivals = {arrivals}")
    rows = run(write("calls.ini", lines), "-j", 1, "--replications", runs, "--seed", seed)
    text("report", "out", "--format", "md")
    report = " ".join(Path("out/report.md").read_text(encoding="utf-8").split())
    for variant, words in re.findall(r"the rate for \W*(\w+)\W* (.*?)\.(?: |$)", report):
        curve = mean_curve(rows, variant, "completed_per_s")
        yield check_words(words, *dip(curve, 20, 5), f"{variant} at {arrivals} with seed {seed}")


forms = set()
for number in range(1, 21 if SLOW else 2):
    forms.update(deliveries(number), rates("20 /s", 1, number), rates("50 /s", 8, number))
check(len(forms) == 4, "all forms of the sentence occur", forms)
end()
