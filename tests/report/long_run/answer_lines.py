# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the orders in the answer of `compare`, and judges them by the answer for a long run."""
import collections
import math
import re

from report.answer.answer_reader import doubted

SUBJECTS = ("Delivery", "Completed", "Speed", "Tail", "Interruption", "Cost")
SHARES = ("Delivery", "Completed")
MARGIN = 1.05  # by which the order of two times or costs must be wrong

Tie = collections.namedtuple("Tie", "names value")  # the value is infinite if the level is not reached
Line = collections.namedtuple("Line", "ties doubts bounds")
Order = collections.namedtuple("Order", "subject ahead behind is_stated truth")


def read_line(text, doubts, variants):
    def names(part):
        return [word for word in re.findall(r"[\w-]+", part) if word in variants]

    def number(digits):
        return float(digits.replace(",", ""))

    def value(part):
        if re.search(r"do(es)? not", part):
            return math.inf
        return number(re.search(r" (\d[\d,]*(\.\d+)?)", part.replace(" 99 % within", ""))[1])

    text = text.partition(" But with ")[0]
    ranked, unranked = (re.split(r"[Nn]ot ranked|[Nn]o value", text, maxsplit=1) + [""])[:2]
    ties = [Tie(names(part), value(part)) for part in ranked.split("; ") if names(part)]
    bounds = {name: number(digits) for part, digits in re.findall(r"([^;:]+)(?:>|at least )([\d,]+\.?\d*)", unranked)
              for name in names(part)}

    # A variant that reaches the level leads those that do not, unless the line doubts that it does.
    short = [name for tie in ties if tie.value == math.inf for name in tie.names]
    groups = [names(what) for what in doubts if what.startswith("the order of")]
    groups += [[name, *short] for what in doubts if "% for " in what for name in names(what)]
    return Line(ties, groups, bounds)


def read_answer(screen, variants):
    """Returns a Line for each subject."""
    answer = re.split("\n\n|\nNot proven", screen.partition("the best first:\n")[2])[0]
    fields = [field.split() for field in re.split(r"\n(?=\S)", answer)]
    return {words[0]: read_line(" ".join(words[1:]), doubted(screen, words[0]), variants)
            for words in fields if words and words[0] in SUBJECTS}


def is_doubted(line, ahead, behind):
    return any(ahead in names and behind in names for names in line.doubts)


def leads(line, ahead, behind, margin):
    """True if one variant leads by the margin, and at least one step between the two is significant."""
    place = {name: i for i, tie in enumerate(line.ties) for name in tie.names}
    if ahead not in place:
        return False

    limit = line.ties[place[ahead]].value * margin
    if behind not in place:
        return line.bounds.get(behind, 0) > limit
    if place[ahead] >= place[behind] or (margin > 1 and line.ties[place[behind]].value < limit):
        return False

    between = [tie.names for tie in line.ties[place[ahead] + 1:place[behind]] if tie.value < math.inf]
    steps = [[ahead], *between, [behind]]
    return limit < math.inf and any(not any(is_doubted(line, a, b) for a in one for b in other)
                                    for one, other in zip(steps, steps[1:]))


def truth_of(long_line, ahead, behind, margin):
    if leads(long_line, behind, ahead, margin):
        return "wrong"
    return "right" if leads(long_line, ahead, behind, 1) else "open"


def judge_orders(lines, long_lines):
    """Yields an Order for each pair of neighbors in a line."""
    for subject, line in lines.items():
        long_line = long_lines.get(subject, Line([], [], {}))
        margin = 1 if subject in SHARES else MARGIN
        for one, other in zip(line.ties, line.ties[1:]):
            for a, b in ((a, b) for a in one.names for b in other.names if one.value < math.inf):
                yield Order(subject, a, b, not is_doubted(line, a, b), truth_of(long_line, a, b, margin))
