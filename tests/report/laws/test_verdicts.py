# SPDX-License-Identifier: GPL-3.0-or-later
"""A verdict can be read from its row.  The test reads only what `compare` prints for generated scenarios."""
import random
import shutil

from document_reader import INTERVAL, VALUE, detailed_tables, is_in_time, number
from lab import SLOW, check, end, text, write
from multicast import PROTOCOLS, failures

NAMES = "one", "two", "three"
TWISTS = ["", "", "", "scenario.drain = 150 ms\n", "scenario.deadline = 400 ms\n", "network.upload = 40 kbit/s\n",
          "failure.g.kind = crash\nfailure.g.nodes = 0\nfailure.g.at = 9 s\nfailure.g.recover-after = 3 s\n"]


def generate(index):
    draw = random.Random(index)
    choices = failures(draw.choice([4.03, 6.05]), draw.choice([1, 4, 9]))
    failure = draw.choice([choices["partition"], draw.choice(list(choices.values()))])
    scenario = (f"[scenario]\nreplications = {draw.choice([4, 6])}\nseed = {index + 1}\n"
                "[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nnodes = 16\n"
                "[workload w]\nkind = publish\ninterval = 500 ms\npublications = 30\n" + failure)
    for name, (overlay, protocol) in zip(NAMES, draw.sample(PROTOCOLS[:6], 3)):
        scenario += f"[variant {name}]\noverlay.kind = {overlay}\nprotocol.kind = {protocol}\n"
    return scenario + draw.choice(TWISTS)


def named(verdict):
    return set(verdict.replace(",", "").split()) & set(NAMES)


def values_of(row):
    """Returns the name of a row, and the cells between it and the verdict."""
    place = next(i for i, cell in enumerate(row) if cell in NAMES)
    return row[place], row[place + 1:-1]


def is_marked(cell):
    return "*" in cell or ">" in cell


def lead(one, other):
    both = [VALUE.fullmatch(cell) for cell in (one, other)]
    return number(both[0]["number"])[0] - number(both[1]["number"])[0] if all(both) else 0


def breaches_in_time(table):
    cells = {}
    for row in table.rows:
        name, cells[name] = values_of(row)
        verdict = row[-1]
        if any(is_marked(cell) for winner in named(verdict) for cell in cells[winner]):
            yield f"a marked value wins: {row}"
        if verdict in NAMES:
            rival = name if verdict == NAMES[0] else NAMES[0]
            if any(lead(*pair) > 1 - 1e-9 for pair in zip(cells[rival], cells[verdict])):
                yield f"{rival} is a point ahead: {cells[NAMES[0]]} {row}"


def side(row):
    """Returns 1 or -1 if the interval excludes 0, and else 0.  Equal runs have no interval."""
    found = INTERVAL.fullmatch(row[-2])
    low, high = (number(end)[0] for end in found.groups()) if found else (0, 0)
    return (low > 0) - (high < 0)


def breaches_of_differences(table):
    """A growing interruption has a difference, so it may win with `>`."""
    for row in table.rows:
        name, (own, base, *difference) = values_of(row)
        for winner in named(row[-1]):
            value = own if winner == name else base
            if "*" in value or (">" in value and not any(difference)):
                yield f"a marked value wins: {row}"
            if INTERVAL.fullmatch(row[-2]) and not side(row):
                yield f"the winner's interval includes 0: {row}"

        has_second = side(row) and any(other is not row and side(other) == side(row) for other in table.rows)
        if has_second and row[-1] == "unclear":
            yield f"two intervals exclude 0, but it is unclear: {row}"
        if row[-1].startswith("probably") and sum(bool(named(other[-1])) for other in table.rows) < 2:
            yield f"a lone row is probable: {row}"


def breaches(tables):
    for table in tables:
        if table.headings[-1] in ("better", "cheaper"):
            yield from breaches_in_time(table) if is_in_time(table) else breaches_of_differences(table)


verdicts = 0
for index in range(300 if SLOW else 30):
    shutil.rmtree("results", ignore_errors=True)
    printed = detailed_tables(text("compare", write("s.ini", generate(index)), "--format", "markdown"))
    found = list(breaches(printed))
    check(not found, f"the verdicts of scenario {index} follow from their rows", "\n".join(found + [generate(index)]))
    verdicts += sum(bool(named(row[-1])) for table in printed for row in table.rows)

check(verdicts > 100, f"{verdicts} verdicts have named a variant")
end()
