# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the result of Graph.links(), and turns it into arrays for overlay.c."""
from __future__ import annotations

import array
import functools
import operator
from typing import Any, Iterable

from ._mistakes import note
from ._source import Mistake


@functools.lru_cache(maxsize=None)      # once, and not for each run
def _note_missing_nodes(where: str, count: int, nodes: int) -> None:
    note(f"{where} returns a graph of {count} nodes, but the scenario has {nodes}, so {nodes - count} have no links; "
         f"use self.nodes, or set nodes = {count} in [overlay]")


def _pairs_of_graph(graph: Any, nodes: int, where: str) -> Iterable[Any]:
    """Nodes with other names than our numbers, such as those of a grid, get numbers in the order of the graph."""
    numbers = set(range(nodes))
    if all(node in numbers for node in graph.nodes):
        if len(graph) < nodes:
            _note_missing_nodes(where, len(graph), nodes)
        return ((int(a), int(b)) for a, b in graph.edges())
    if len(graph) != nodes:
        raise Mistake(f"{where} returns a graph of {len(graph)} nodes, but the scenario has {nodes}; use self.nodes, "
                      f"or set nodes = {len(graph)} in [overlay]")

    number = {node: i for i, node in enumerate(graph.nodes)}
    return ((number[a], number[b]) for a, b in graph.edges())


def ends(links: Any, nodes: int, where: str) -> tuple[bytes, bytes]:
    """Return the first and the second node of each link."""
    if hasattr(links, "edges") and hasattr(links, "nodes"):
        links = _pairs_of_graph(links, nodes, where)
    if not isinstance(links, Iterable):
        raise Mistake(f"{where} returns {links!r:.80}; yield pairs of nodes, or return a NetworkX graph")

    first, second = array.array("I"), array.array("I")
    limit = min(10**6 + 4 * nodes**2, 2**31 - 1)        # far above a complete graph; it only ends an endless generator
    for link in links:
        try:
            a, b = map(operator.index, link)
        except (TypeError, ValueError):
            raise Mistake(f"{where} gives {link!r:.80}; a link is a pair of node numbers, as in: yield 0, 1") from None
        if not (0 <= a < nodes and 0 <= b < nodes):
            raise Mistake(f"{where} gives the link {a}, {b}; a node must be from 0 to {nodes - 1}")
        if len(first) == limit:
            raise Mistake(f"{where} gives more than {limit} links for {nodes} nodes; let its loop end")

        first.append(a)
        second.append(b)
    return first.tobytes(), second.tobytes()
