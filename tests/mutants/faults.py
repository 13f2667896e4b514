# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the possible faults of a C file, and plants them behind switches (mutant schemata).

It reads only tokens, so it needs the layout of `make format`: a binary operator has a space on each side."""
from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

KINDS = ("clause", "boundary", "operator", "statement")

TOKEN = re.compile(r'''(?P<ignored> /\*.*?\*/ | //[^\n]* | ^\#(?:\\\n|[^\n])* )
                       | "(?:\\.|[^"\\])*" | '(?:\\.|[^'\\])*'
                       | \d[\d.]*e[-+]\d+ | [\w.]+
                       | -> | \+\+ | -- | && | \|\| | <<=? | >>=? | [-+*/%&|^<>=!]= | \S''', re.S | re.M | re.X)
EXPRESSION = r'''(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^;{"'])*'''     # a semicolon in quotes does not end it
STATEMENT = re.compile(rf"(continue|[*a-z][\w.>\[\]-]*(\+\+|--| [-+*/|&]?= {EXPRESSION}|\({EXPRESSION}\)));")
RELEASES_MEMORY = re.compile(r"free|unref|destroy|g_auto|g_clear|_clear\(")
IGNORED_LINE = re.compile(r"assert|static |for \(")

LEVELS = ("; , return else case = += -= *= /= %= |= &= ^= <<= >>= ? :", "||", "&&", "|", "^", "&", "== !=",
          "< <= > >=", "<< >>", "+ -", "* / %")
PRECEDENCE = {word: level for level, words in enumerate(LEVELS) for word in words.split()}
OPERAND = len(LEVELS)

# For each operator: the kind of its fault, its replacement, and when the two give different values.
REPLACEMENTS = {
    "<": ("boundary", "<=", "a_ == b_"),
    "<=": ("boundary", "<", "a_ == b_"),
    ">": ("boundary", ">=", "a_ == b_"),
    ">=": ("boundary", ">", "a_ == b_"),
    "+": ("operator", "-", "b_ != 0"),
    "-": ("operator", "+", "b_ != 0"),
    "*": ("operator", "/", "a_ != 0 && b_ != 1"),
    "/": ("operator", "*", "a_ != 0 && b_ != 1"),
}


@dataclass(frozen=True)
class Fault:
    """The switch encloses the text from `start` to `end` in `prefix` and `suffix`, where @ stands for its number."""
    path: Path
    lines: range
    kind: str
    change: str
    start: int
    end: int
    prefix: str
    suffix: str
    operator: tuple[int, int] | None = None

    def __str__(self) -> str:
        return f"{self.path}:{self.lines[0]}: {' '.join(self.change.split())}"


class Source:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.text = path.read_text(encoding="utf-8")
        self.tokens = [token for token in TOKEN.finditer(self.text) if not token["ignored"]]

    def faults(self) -> Iterator[Fault]:
        for index in self.tokens_in_functions():
            word = self.tokens[index][0]
            if word in ("&&", "||"):
                yield from self.dropped_clauses(index)
            elif word in REPLACEMENTS and self.precedence(index) != OPERAND:
                yield self.wrong_operator(index)
            elif self.tokens[index - 1][0] in (";", "{", "}", ")", "else"):
                yield from self.dropped_statement(self.tokens[index].start())

    def tokens_in_functions(self) -> Iterator[int]:
        depth = 0
        in_function = False
        for index, token in enumerate(self.tokens):
            if token[0] == "{" and depth == 0:
                in_function = self.tokens[index - 1][0] == ")"
            depth += (token[0] == "{") - (token[0] == "}")

            line_start = self.text.rfind("\n", 0, token.start()) + 1
            if depth and in_function and not IGNORED_LINE.search(self.text, line_start, token.end()):
                yield index

    def precedence(self, index: int) -> int:
        token = self.tokens[index]
        is_binary = self.text[token.start() - 1].isspace() and self.text[token.end()].isspace()
        return PRECEDENCE.get(token[0], OPERAND) if is_binary or token[0] in ";," else OPERAND

    def operand(self, index: int, step: int, level: int) -> tuple[int, int]:
        """Returns the span to the left (step -1) or right (1) of a token, up to an operator of at most this level."""
        depth = 0
        beyond = index + step
        while True:
            word = self.tokens[beyond][0]
            depth += step * ((word in "([{") - (word in ")]}"))
            if depth < 0 or depth == 0 and self.precedence(beyond) <= level:
                first, last = sorted((index + step, beyond - step))
                return self.tokens[first].start(), self.tokens[last].end()
            beyond += step

    def lines(self, start: int, end: int) -> range:
        return range(self.text.count("\n", 0, start) + 1, self.text.count("\n", 0, end) + 2)

    def dropped_clauses(self, index: int) -> Iterator[Fault]:
        word = self.tokens[index][0]
        left = self.operand(index, -1, PRECEDENCE[word])
        right = self.operand(index, 1, PRECEDENCE[word])
        continues_chain = self.text[:left[0]].rstrip().endswith(word)

        suffix = ") || MUTANT(@))" if word == "&&" else ") && !MUTANT(@))"
        for start, end in [right] if continues_chain else [left, right]:
            change = f"without the clause `{self.text[start:end]}`"
            yield Fault(self.path, self.lines(start, end), "clause", change, start, end, "((", suffix)

    def wrong_operator(self, index: int) -> Fault:
        word = self.tokens[index][0]
        kind, wrong, differs = REPLACEMENTS[word]
        start, _ = self.operand(index, -1, PRECEDENCE[word] - 1)
        _, end = self.operand(index, 1, PRECEDENCE[word])

        change = f"{wrong} instead of {word} in `{self.text[start:end]}`"
        suffix = f") + 0; {differs} && MUTANT(@) ? a_ {wrong} b_ : a_ {word} b_; }})"
        return Fault(self.path, self.lines(start, end), kind, change, start, end, "({ __auto_type a_ = (", suffix,
                     self.tokens[index].span())

    def dropped_statement(self, start: int) -> Iterator[Fault]:
        found = STATEMENT.match(self.text, start)
        line_start = self.text.rfind("\n", 0, start)
        if found and self.text[start - 1].isspace() and not RELEASES_MEMORY.search(self.text, line_start, found.end()):
            yield Fault(self.path, self.lines(*found.span()), "statement", f"without `{found[0]}`", *found.span(),
                        "{ if (!MUTANT(@)) ", " }")


def plant(text: str, faults: dict[int, Fault]) -> str:
    """Returns the text with the switches of these faults, which may be nested.  Each line keeps its number."""
    pieces = list(text)
    innermost_first = sorted(faults.items(), key=lambda item: (item[1].end - item[1].start, not item[1].operator))
    for number, fault in innermost_first:
        pieces[fault.start] = fault.prefix.replace("@", str(number)) + pieces[fault.start]
        pieces[fault.end - 1] += fault.suffix.replace("@", str(number))
        if fault.operator:
            start, end = fault.operator
            pieces[end - 1] = ""
            pieces[start] = ") + 0; __auto_type b_ = ("     # __auto_type takes a bit-field only in a sum

    return '#include "mutants/switch.h"\n#line 1\n' + "".join(pieces)
