# SPDX-License-Identifier: GPL-3.0-or-later
"""The base classes of overlays.  Like a protocol, each has keys, a `name` and a description."""
from __future__ import annotations

from random import Random
from typing import Any, ClassVar, Collection, Iterable

from ._core import Peer


class Overlay(Peer):
    """An overlay that its nodes maintain.  The simulator creates one object for each node, and a new one after each
    restart.  The protocol of the node gets the neighbors that link() and unlink() choose.

    `counters`, `measures` and at_end() work as in a protocol.
    """

    name: ClassVar[str]                         # [overlay] kind = NAME; default: the name of the class in lower case
    counters: ClassVar[Collection[str]] = ()    # names for count(); a dict gives each a description
    connected = False                           # True: messages use connections, which lose nothing, but can break

    def start(self) -> None:
        """The node comes up, without neighbors.  Create its state here, and join through contact()."""

    def receive(self, sender: int, message: Any, /) -> None:
        """A message arrives from the overlay of another node."""
        raise NotImplementedError(f"a message has arrived; add def receive(self, sender, message) to the class "
                                  f"{type(self).__name__}")

    def unreachable(self, other: int, /) -> None:
        """The connection to a node has broken, or [overlay] detector considers this neighbor failed."""


class Graph:
    """An overlay whose links never change.  The simulator creates one object for each run."""

    name: ClassVar[str]         # [overlay] kind = NAME; default: the name of the class in lower case
    nodes: int                  # number of nodes; they have the numbers 0 to nodes - 1
    random: Random              # depends on the seed of the overlay

    def links(self) -> Iterable[Any]:
        """Yield or return pairs of nodes, or return a NetworkX graph.  Each link works in both directions."""
        raise NotImplementedError
