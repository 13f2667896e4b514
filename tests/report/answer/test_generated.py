# SPDX-License-Identifier: GPL-3.0-or-later
"""In random studies, each line of the answer has the values of its column, the best first."""
import collections
import random
import re

from answer_reader import read
from by_hand import scenario
from document_reader import NUMBER, VALUE, detailed_tables, number
from lab import SLOW, check, end, run, text

DESIGNS = ["overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree",
           "overlay.kind = kary-tree; overlay.arity = 8; protocol.kind = tree",
           "overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree; protocol.repair = grandparent",
           "overlay.kind = random-regular; overlay.degree = 4", "overlay.kind = random-regular; overlay.degree = 5",
           "overlay.kind = random-regular; overlay.degree = 8; protocol.kind = gossip; protocol.fanout = 2",
           "overlay.kind = random-regular; overlay.degree = 4; protocol.kind = plumtree", "overlay.kind = star"]
CONDITIONS = ["", "[network] loss = 5 %; ", "[sweep] network.loss = 1 %, 2 %, 5 %, 100 %; ",
              "[failure f] kind = crash; at = 0 s; [sweep] failure.f.fraction = 5 %, 20 %, 40 %; ",
              "[failure f] kind = crash; at = 1.55 s; fraction = 20 %; ", "[scenario] deadline = 130 ms; ",
              "[failure f] kind = crash; at = 1.55 s; [sweep] failure.f.fraction = 10 %, 30 %; ",
              "[failure f] kind = crash; at = 1.55 s; nodes = 0; recover-after = 0.5 s; ",
              "[failure f] kind = crash; at = 1.55 s; nodes = 0; ",
              "[sweep] network.upload = 200 kbit/s, 10 Mbit/s; ", "[network] upload = 200 kbit/s; "]
LABELS = {"at the end": "At the end", "^deliver.*whole stream": "Whole stream", "^deliver": "Delivery",
          "time to 50": "Speed", "time to 99": "Tail", "^inter": "Interruption", "bytes": "Cost", "latency": "Time",
          "late": "Late"}
RATIOS = ("Delivery", "Whole stream", "At the end")
EITHER = {"Interruption", "Whole stream"}  # under steady misses, the second replaces the first
BURDENS = {"Busiest node", "Duplicates"}  # the table has no column for them
NAMES = [f"design-{letter}" for letter in "abcdefgh"]
BASE = ("[network] latency = uniform(10 ms, 100 ms); [overlay] nodes = 24; "
        "[workload w] interval = 100 ms; publications = 30; ")
seen = collections.Counter()


def check_line(label, line, cells):
    """`cells` has a text for each variant."""
    seen.update(re.findall("does not|ot ranked|o value|Not proven|times as|…", line))
    line = line.replace("at least ", ">")
    words = re.sub(r" 99 %(?= within)| for 99 %|, or \S+ times| Not proven.*| But with .*"
                   r"|(?<=not reach) 99 %|in the worst 10\ss", "", line)
    named, ranked, is_ranked = [], [], True
    for clause in re.split("[;.] ", words.replace("; …", "")):
        names = re.findall("design-.", clause) or list(cells)
        named += names
        is_short = re.search("do(es)? not", clause)
        is_ranked &= not (is_short or re.search("ot ranked|o value", clause))
        values = re.findall(rf">?{NUMBER}[*#]*", clause)
        for name in names:
            cell = cells[name]
            assert values == ([cell] if VALUE.fullmatch(cell) else []), (clause, cell)
            assert bool(is_short) == (cells[name] == "–"), clause
        if is_ranked:
            ranked.append(number(values[0].strip(">#"))[0])

    assert ranked == sorted(ranked, reverse=label in RATIOS), line
    assert len(named) == len(set(named)) and len(named) in (len(cells), 6), line
    assert len(set(re.findall("design-.", line))) <= 6, line


def check_answer(document):
    answer = read(document)
    name = answer.table.headings.index("variant")
    columns = [i for i, heading in enumerate(answer.table.headings) if i > name and "difference" not in heading]
    if not answer.points:
        distinct = {(*row[:name], *(row[column] for column in columns)) for row in answer.table.rows}
        assert name and len(distinct) == len({row[0] for row in answer.table.rows}), "unequal variants are not ranked"
        return

    (point,) = answer.points
    title = point.title.replace(" no ", " 0 % ")
    rows = [[cell.replace("!", "") for cell in row] for row in answer.table.rows if not name or f" {row[0]}" in title]

    # A sweep describes its subject above.  Another column without a line must say nothing.
    lines = {label: re.sub("^latency.*?: ", "", line) for label, line in point.lines if label not in BURDENS}
    assert not EITHER <= set(lines), lines
    unquoted = set()
    for column in columns:
        heading = answer.table.headings[column]
        label = next(label for pattern, label in LABELS.items() if re.search(pattern, heading))
        cells = {row[name]: row[column] for row in rows}
        if label in lines:
            check_line(label, lines.pop(label), cells)
        elif label != "At the end":  # it has a line only if it reverses the order
            name_of_column = "delivered" if label == "Delivery" else heading.partition(" (")[0]
            is_subject = any(block.title.lower().startswith(name_of_column) for block in answer.blocks)
            are_equal = len({cell.strip(">*") for cell in cells.values() if re.search("[0-9–]", cell)}) < 2
            are_zero = all(not re.search("[1-9]", cell) for cell in cells.values())
            repeats = label == "Whole stream" and all(row[column] == row[columns[0]] for row in rows)
            if not (is_subject or are_equal or are_zero or repeats):
                unquoted.add(label)
    assert unquoted < EITHER, unquoted
    assert not lines, lines


def check_differences(document):
    """The first detailed table has the same differences, unless there are none."""
    overview = read(document).table
    column = overview.headings.index("variant") + 2
    if "difference" not in overview.headings[column]:
        return

    cells = [row[column] for row in overview.rows if row[column] != "baseline"]
    if not re.search(r"^\*\*Delivery ratio", document, re.M) or "sent after the failure" in document:
        return

    for cell, row in zip(cells, detailed_tables(document)[0].rows, strict=True):
        parts = re.findall(r"[^()?]+", cell.replace("+", ""))
        assert {part.strip() for part in parts} <= {one.replace("+", "") for one in row}, (cell, row)
        if row[-1] in NAMES or cell[0] in "+−":
            assert cell.endswith("?") == (row[-1] not in NAMES), (cell, row)


def studies():
    rng = random.Random(1)
    for _ in range(400 if SLOW else 40):
        yield (f"[scenario] replications = {rng.choice([1, 3, 5, 8])}; seed = {rng.randrange(1000)}; " + BASE
               + rng.choice(CONDITIONS)
               + "".join(f"[variant {name}] {rng.choice(DESIGNS)}; " for name in NAMES[:rng.choice([2, 2, 3, 8])]))

    # A dead source gives 0 %.  Only a variant without any delivery has a cost without a value.
    yield (f"[scenario] replications = 3; {BASE}[variant design-a] {DESIGNS[0]}; "
           f"[variant design-b] {DESIGNS[0]}; network.loss = 100 %; ")


for lines in studies():
    run(scenario(lines), "-j", 1)
    printed = text("compare", "out", "--format", "md")
    try:
        check_answer(printed)
        check_differences(printed)
        check(True, lines)
    except AssertionError as fault:
        check(False, lines, f"{fault}\n{printed}")

check(len(seen) == 6, f"the studies have all kinds of clauses: {dict(seen)}")
end()
