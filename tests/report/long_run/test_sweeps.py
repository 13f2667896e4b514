# SPDX-License-Identifier: GPL-3.0-or-later
"""What the answer to a sweep calls proven after ten runs is true in the long run: leads, best settings and goals."""
import collections
import math
import shutil
import statistics

from lab import SLOW, check, end
from long_runs import check_wrong, long_run, output
from report.answer.answer_reader import read
from report.answer.sweep_claims import Study, best_places, leaders, named, read_runs, rivals_of, stretches, values_of

LONG, TRIALS, STUDIES = (500, 20, range(12)) if SLOW else (100, 3, (3, 6))
RUNS = 10


def truth(gaps):
    """A claim that the gaps are positive is right or wrong if the long run says so significantly."""
    mean = statistics.fmean(gaps)
    if abs(mean) <= 1.96 * statistics.stdev(gaps) / math.sqrt(len(gaps)):
        return "open"
    return "right" if mean > 0 else "wrong"


def claims(block, study, long):
    """Yields the kind of each claim without a doubt, and its truth."""
    def beats(ahead, behind):
        return truth([study.sign * (a - b) for a, b in zip(ahead, behind, strict=True)])

    for leader in leaders(block, study):
        yield from (("lead", beats(values_of(long, leader), rival)) for rival in rivals_of(long, leader, study.axis))

    for name, line in block.lines.items():
        along = {place: values_of(long, study.row(named(name), place)) for place in study.values}
        best, ties = best_places(line, study) if not line.startswith(("met", "not met")) else ([], [])
        yield from (("best", beats(along[best[0]], along[place]))
                    for place in along if best and place not in best + ties)

        for stretch in stretches(block, name, study):
            side = study.sign * (1 if stretch.is_met else -1)
            yield from (("goal", truth([side * (value - study.limit) for value in along[place]]))
                        for place in stretch.places if place not in stretch.unproven)


right = collections.Counter()
for number in STUDIES:
    generated = Study(number, ("plot", "goal")[number % 2])
    long_run(generated.write(), LONG)
    long_runs = read_runs("long", generated.metric)

    wrong = collections.Counter()
    for seed in range(1, TRIALS + 1):
        shutil.rmtree("trial", ignore_errors=True)
        answer = read(output("compare", generated.write(), "trial", seed, "--replications", RUNS, "--format", "md"))
        judged = list(claims(answer.blocks[0], generated, long_runs))
        wrong.update({kind for kind, found in judged if found == "wrong"})
        right.update(kind for kind, found in judged if found == "right")
    check_wrong(wrong, TRIALS, f"sweep {number}")

check(len(right) == 3, f"right claims are stated without a doubt: {dict(right)}")
end()
