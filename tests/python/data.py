# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends each kind of plain data around the ring."""
from __future__ import annotations

import collections
import dataclasses
import enum
import typing

import banyan


@dataclasses.dataclass(frozen=True, slots=True)
class Offer:
    number: int
    parts: list


class Pair(typing.NamedTuple):
    left: int
    right: str


class Kind(enum.Enum):
    ONE = 1


def values():
    return [None, True, False, 0, -1, 2**63, -10**40, 0.1, float("inf"), "", "grüß\0", b"\0\xff", bytearray(b"a"), (),
            (1,), [[]], {1: {"a": None}}, {1, 2}, frozenset({(1, 2)}), Offer(1, [Pair(2, "b")]), Pair(1, "a"), Kind.ONE,
            collections.deque([1]), collections.Counter("aab"), range(3), 1j]


class Mine(banyan.Protocol):
    counters = ["equal"]

    def start(self):
        self.kept = []

    def publish(self, publication):
        self.kept.append(publication)
        if len(self.kept) == 20:
            message = values(), self.kept + self.kept
            self.send(1, message)
            message[0].clear()

    def receive(self, sender, message):
        got, publications = message
        assert got == values() and list(map(type, got)) == list(map(type, values())), got
        assert [p.id for p in publications] == 2 * list(range(20))
        for p in publications:
            assert (p.source, p.size, p.group, p.hops) == (0, 100, 0, self.id), p
            assert self.has(p.id) != self.deliver(p)
        assert not self.has(20)
        self.count("equal")
        if self.id < 3:
            self.send(self.id + 1, message)
        got.clear()
