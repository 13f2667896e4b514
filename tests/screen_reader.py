# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the parts of a printed screen, for the tests whose subject it is.  Others take numbers from JSON or CSV."""
import re

PHRASE = re.compile(r"\S+(?: \S+)*")
SUBHEADING = re.compile(r"(?:[^\s:]+(?: [^\s:]+)*: \d\S*|case:)(?: \S+)*")    # swept values above their rows
JOINED_INTERVAL = re.compile(r"(\S+) +\((\S+ to \S+|in all runs|exact)\)")


def words(screen):
    """Returns the screen as one line, without the rules of its tables."""
    return " ".join(screen.replace("─", "").split())


def unwrapped(screen):
    """Joins the lines of each field and note.  A line continues the one above if its first word had no room there."""
    lines = screen.split("\n")
    joined = lines[0]
    for above, line in zip(lines, lines[1:]):
        continues = line.startswith("    ") and len(above) + len(line.split()[0]) >= 78
        joined += " " + line.strip() if continues else "\n" + line
    return joined


def fields(screen):
    """Returns the text of each label of the set-up."""
    return {label: words(text) for label, text in re.findall(r"^(\w+)(.*(?:\n .*)*)", screen.split("\n\n")[0], re.M)}


def variants(screen):
    """Returns the description of each variant."""
    block = " " * len("Variants") + screen.split("\n\n")[0].partition("\nVariants")[2]
    entries = re.findall(r"^ {11}(\S+(?: \S+)*)(.*(?:\n {12}.*)*)", block, re.M)
    return {name: words(text) for name, text in entries}


def column_spans(lines):
    """Two blanks in all lines separate columns.  A mark can stand in the first of them."""
    lines = [re.sub(r"(?<=\S)[*#!](?= |$)", " ", line) for line in lines]
    width = max(map(len, lines))
    ink = "".join(max(line.ljust(width)[x] for line in lines) for x in range(width))
    return [found.span() for found in PHRASE.finditer(ink)]


def heading_of(span, lines):
    """Returns "group: heading", or the heading alone.  Joins a word that is divided at the end of a line."""
    pieces = []
    for line in reversed(lines):
        for found in PHRASE.finditer(line):
            if found.start() < span[1] and span[0] < found.end():
                is_rule = found[0].startswith("─")
                pieces.insert(0, ":" if is_rule else found[0])
                span = found.span() if is_rule else span
    return re.sub(r"(?<=[a-z])- ", "", " ".join(pieces)).replace(" :", ":")


def with_interval_columns(rows):
    """Gives the intervals that share the cells of their values a column of their own."""
    joined = {name for row in rows for name, cell in row.items()
              if JOINED_INTERVAL.fullmatch(cell) and "difference" not in name}
    apart = [{} for _ in rows]
    for row, cells in zip(rows, apart):
        for name, cell in row.items():
            found = JOINED_INTERVAL.fullmatch(cell) if name in joined else None
            cells[name] = found[1] if found else cell
            if name in joined:
                cells[f"{name}: interval"] = found[2].replace("in all", "same in all") if found else ""
    return apart


def rows_of(block):
    """Returns a dictionary for each line of a table; [] if the block is no table."""
    lines = block.splitlines()
    rules = [i for i, line in enumerate(lines) if re.fullmatch("─+", line) and len(line) + 1 >= max(map(len, lines))]
    if not rules:
        return []

    # A group of all columns has such a rule too, and so have totals.
    first = rules[1] if rules[1:] and not lines[rules[1] + 1].startswith("total") else rules[0]
    head, body = lines[:first], [line for line in lines[first:] if not line.startswith("─")]
    body = [line for line in body if not SUBHEADING.fullmatch(line)]
    spans = column_spans(head[-1:] + [JOINED_INTERVAL.sub(lambda found: "x" * len(found[0]), line) for line in body])
    return with_interval_columns(
        [{heading_of(span, head): line[span[0]:span[1] + 1].strip() for span in spans} for line in body])


def with_whole_labels(rows, labels, first_part):
    """Joins the lines of a wrapped label, and fills in the labels that repeat those above them.  `first_part` shows
    which lines continue a label, because a row without values gives its reason only once."""
    whole = []
    for row, first in zip(rows, first_part):
        names = list(row)[:labels]
        is_continued = whole and not any([*row.values()][labels:] + [*first.values()][labels:])
        for name in names:
            if is_continued:
                whole[-1][name] = f"{whole[-1][name]} {row[name]}".strip()
            elif not row[name]:
                row[name] = whole[-1][name]
        if not is_continued:
            whole.append(row)
    return whole


def tables(screen, labels=0):
    """Returns the rows of each table by its title, or by "".  The first `labels` columns name the rows, and each part
    of a table that continues below must repeat them."""
    found, first_parts, title = {}, {}, ""
    for block in screen.split("\n\n")[1:]:
        lines = rows_of(block)
        if not lines:
            title = words(block)
            continue

        first_part = first_parts.setdefault(title, rows_of(block))
        assert len(lines) == len(first_part), screen
        rows = with_whole_labels(lines, labels, first_part)
        earlier = found.setdefault(title, rows)
        assert [list(row.items())[:labels] for row in rows] == [list(row.items())[:labels] for row in earlier], screen
        for row, more in zip(earlier, rows):
            row.update(more)
    return found
