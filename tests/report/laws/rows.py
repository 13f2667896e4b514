# SPDX-License-Identifier: GPL-3.0-or-later
"""A verdict of `compare` can be read from its row.  These checks read only the printed tables."""
from document_reader import INTERVAL, VALUE, is_in_time, number
from studies import NAMES


def named(verdict):
    return set(verdict.replace(",", "").split()) & set(NAMES)


def values_of(row, headings=()):
    """Returns the name of a row, and the cells between it and the verdict.  Two variants are columns instead, with the
    baseline first."""
    if NAMES[0] in headings:
        place = headings.index(NAMES[0])
        return NAMES[1], [row[place + 1], row[place], *row[place + 2:-1]]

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
            leads = [lead(*pair) for pair in zip(cells[rival], cells[verdict])]
            if max(leads) > 1 - 1e-9 or (max(leads) > 0 and min(leads) >= 0):
                yield f"{rival} is ahead: {cells[NAMES[0]]} {row}"


def side(row):
    """Returns 1 or -1 if the interval excludes 0, and else 0.  Equal runs have no interval."""
    found = INTERVAL.fullmatch(row[-2])
    low, high = (number(end)[0] for end in found.groups()) if found else (0, 0)
    return (low > 0) - (high < 0)


def breaches_of_differences(table):
    """A growing interruption has a difference, so it may win with `>`."""
    for row in table.rows:
        name, (own, base, *difference) = values_of(row, table.headings)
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


def breaches_of_direction(table, more_is_better):
    """`more_is_better` is None if it is unknown.  Then the rows must agree on it."""
    for row in table.rows:
        name, (own, base, *_) = values_of(row, table.headings)
        for winner in named(row[-1]):
            ahead = lead(own, base) if winner == name else lead(base, own)
            if ahead and more_is_better is None:
                more_is_better = ahead > 0
            if ahead and (ahead > 0) != more_is_better:
                yield f"the winner has the worse value: {row}"


def breaches(tables):
    for table in tables:
        if table.headings[-1] not in ("better", "cheaper"):
            continue
        if is_in_time(table):
            yield from breaches_in_time(table)
            continue

        yield from breaches_of_differences(table)
        yield from breaches_of_direction(table, False if table.headings[-1] == "cheaper" else None)
