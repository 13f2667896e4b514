# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the overview and the answer from the Markdown of `compare`."""
import collections
import re

from document_reader import NUMBER, markdown_tables, markdown_text, number

CONDITIONS = ("Source", "Overload", "Backlog", "Unequal", "Period", "Workloads", "Deadline", "Timing")
Answer = collections.namedtuple("Answer", "table points text")
Point = collections.namedtuple("Point", "title conditions lines")


def read_point(title, block):
    entries = []
    for label, words in re.findall(r"^ *- (?:\*\*(\w+):\*\*)?(.*)", block, re.M):
        entries.append((label or entries[-1][0], markdown_text(words)))
    return Point(markdown_text(title), {label: words for label, words in entries if label in CONDITIONS},
                 [(label, words) for label, words in entries if words and label not in CONDITIONS])


def read(document):
    """`text` has all that follows the table."""
    end = document.rpartition("|\n")[2]
    points = [read_point(*found) for found in re.findall(r"^((?:The answer|With ).*:)\n\n((?: *- .*\n)+)", end, re.M)]
    return Answer(markdown_tables(document)[-1], points, markdown_text(end))


def numbers(line):
    """Returns the values and the factor of a line."""
    return [number(found)[0] for found in re.findall(NUMBER, line.replace(" 99 % within", ""))]
