# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the overview and the answer from the Markdown of `compare`."""
import collections
import re

from document_reader import NUMBER, markdown_tables, markdown_text, number

CONDITIONS = ("Source", "Overload", "Backlog", "Unequal", "Workloads", "Deadline", "Timing")
RANKED = "(?:The answer|Other results|With .*), the best first:"
SINGLE = r"((?:By|.*, by) .*? from .*? to .*?|The goals? .*): (.*)\."
PLACES = r"(?:throughout|(?:at|from|up to|down to) (?:[^;,()]|, (?=[\df]|at ))*)"
TIES = "the difference from the best"

Answer = collections.namedtuple("Answer", "table points blocks conditions text")
Point = collections.namedtuple("Point", "title lines")  # a line for each column, with all variants
# A block has a line for each series.  A single series has the name "".
Block = collections.namedtuple("Block", "title lines lead unproven")


def read_list(paragraph):
    entries = []
    for label, words in re.findall(r"^ *- (?:\*\*(.*?):\*\*)?(.*)", paragraph, re.M):
        entries.append((markdown_text(label) or entries[-1][0], markdown_text(words)))
    return entries


def doubts_of(text):
    """Returns the entries of the last sentence, each with the labels of the lines that it concerns."""
    found = re.search(r"Not proven: (.*?)\.(?: |$)", " ".join(text.split()))
    entries = [entry.partition(" in ") for entry in found[1].split("; ")] if found else []
    return [(what, re.split(", | and ", labels)) for what, _, labels in entries]


def doubted(text, label):
    """Returns what is not proven in one line."""
    return [what for what, labels in doubts_of(text) if label in labels]


def with_doubts(line, doubts):
    return line + "".join(f" Not proven: {what}." for what in doubts)


def block_of(title, lines, text):
    """`unproven` has the places of the verdicts on the goals that are not proven, for each series that has any."""
    block = Block(title, {}, [], {})
    changes = [what for what, labels in doubts_of(text) if any(title.startswith(f"{label},") for label in labels)]
    for name, line in lines.items():
        own = rf"the change{name and ' of ' + re.escape(name)}|{TIES}{name and ' for ' + re.escape(name)}( {PLACES})?"
        block.lines[name] = with_doubts(line, [what for what in changes if re.fullmatch(own, what)])
        for what, _ in doubts_of(text):
            if found := re.fullmatch(rf"the verdict{name and ' on ' + re.escape(name)}(?: ({PLACES}))?", what):
                block.unproven[name] = found[1] or ""
    return block


def read(document):
    """`text` has all that follows the table.  Each line ends with those doubts of the last sentence that concern it."""
    end = document.rpartition("|\n")[2]
    answer = Answer(markdown_tables(document.rpartition("**Goals")[0] or document)[-1], [], [], {}, markdown_text(end))
    paragraphs = end.strip().split("\n\n")
    for before, paragraph in zip(["", *paragraphs], paragraphs):
        title, words = markdown_text(before), markdown_text(paragraph)
        entries = read_list(paragraph) if paragraph.startswith("- **") else []
        lines = [(label, line) for label, line in entries if line and label not in CONDITIONS]
        answer.conditions.update((label, line) for label, line in entries if label in CONDITIONS)
        if words.startswith("Not proven"):
            break
        if re.fullmatch(RANKED, title):
            answer.points.append(Point(title, [(label, with_doubts(line, doubted(answer.text, label)))
                                               for label, line in lines]))
        elif lines:
            answer.blocks.append(block_of(title, dict(lines), answer.text))
        elif words.startswith("Proven to lead"):
            answer.blocks.extend([Block(title, {}, [], {})] if title.endswith(":") else [])
            answer.blocks[-1].lead.append(words)
        elif single := not entries and re.fullmatch(SINGLE, words):
            answer.blocks.append(block_of(single[1], {"": single[2]}, answer.text))
    return answer


def numbers(line):
    """Returns the values and the factor of a line."""
    line = re.sub(r" 99 % within| Not proven.*| But with .*", "", line)
    return [number(found)[0] for found in re.findall(NUMBER, line)]


def places(words, axis):
    """Returns the values that words such as "up to 3, at 5 and from 8 on" cover.  `axis` has all, ascending."""
    if words.strip() in ("throughout", ""):
        return list(axis)

    covered = []
    for part in re.split(", | and ", words):
        ends = numbers(part)
        low = axis[0] if "up to" in part else ends[0]
        high = axis[-1] if part.strip().endswith(" on") else ends[-1]
        assert {low, high} <= set(axis), words
        covered += [value for value in axis if low <= value <= high]
    return covered
