# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the overview and the answer from the Markdown of `compare`."""
import collections
import re

from document_reader import NUMBER, markdown_tables, markdown_text, number

CONDITIONS = ("Source", "Overload", "Backlog", "Unequal", "Period", "Workloads", "Deadline", "Timing")
RANKED = "(?:The answer|Other results|With .*), the best first:"
SINGLE = r"((?:By|.*, by) .*? from .*? to .*?|The goals? .*): (.*)\."
PLACES = r"(?:throughout|(?:at|from|up to|down to) (?:[^;,()]|, (?=[\df]|at ))*)"

Answer = collections.namedtuple("Answer", "table points blocks conditions text")
Point = collections.namedtuple("Point", "title lines")  # a line for each column, with all variants
Block = collections.namedtuple("Block", "title lines lead")  # a line for each series; a single one has the name ""


def read_list(paragraph):
    entries = []
    for label, words in re.findall(r"^ *- (?:\*\*(.*?):\*\*)?(.*)", paragraph, re.M):
        entries.append((markdown_text(label) or entries[-1][0], markdown_text(words)))
    return entries


def read(document):
    """`text` has all that follows the table."""
    end = document.rpartition("|\n")[2]
    answer = Answer(markdown_tables(document)[-1], [], [], {}, markdown_text(end))
    paragraphs = end.strip().split("\n\n")
    for before, paragraph in zip(["", *paragraphs], paragraphs):
        title, words = markdown_text(before), markdown_text(paragraph)
        entries = read_list(paragraph) if paragraph.startswith("- **") else []
        lines = [(label, line) for label, line in entries if line and label not in CONDITIONS]
        answer.conditions.update((label, line) for label, line in entries if label in CONDITIONS)
        if re.fullmatch(RANKED, title):
            answer.points.append(Point(title, lines))
        elif lines:
            answer.blocks.append(Block(title, dict(lines), []))
        elif words.startswith("Proven to lead"):
            answer.blocks.extend([Block(title, {}, [])] if title.endswith(":") else [])
            answer.blocks[-1].lead.append(words)
        elif single := not entries and re.fullmatch(SINGLE, words):
            answer.blocks.append(Block(single[1], {"": single[2]}, []))
    return answer


def numbers(line):
    """Returns the values and the factor of a line."""
    line = re.sub(r" 99 % within| Reaching \d+ %", "", line)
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
