# SPDX-License-Identifier: GPL-3.0-or-later
"""The base classes of protocols that change a rule of a built-in one."""
from __future__ import annotations

from typing import TYPE_CHECKING, Any, ClassVar

from ._core import MeshRouter, Publication, Router
from .protocol import Protocol


class Extension(Protocol, Router):
    """A built-in protocol, with all its keys, defaults and metrics.  Override forward() or duplicate().

    Its keys are attributes that can be read, such as self.fanout.
    """

    pushes_anywhere: ClassVar[bool] = False     # True: push() may send to any node, and not only along the links

    def forward(self, publication: Publication, sender: int | None, peers: list[int], /) -> None:
        """Send a new publication on; the base would push it to `peers`.  At the source, `sender` is None."""
        for peer in peers:
            self.push(peer, publication)

    def duplicate(self, publication: Publication, sender: int, /) -> None:
        """A further copy arrives."""

    def receive(self, sender: int, message: Any, /) -> None:
        """A message of send() arrives.  Those of the built-in protocol do not come here."""
        raise NotImplementedError(f"add def receive(self, sender, message) to {type(self).__name__}, for the messages "
                                  "that it sends")

    if TYPE_CHECKING:
        def __getattr__(self, key: str) -> Any:
            """The simulator adds the keys."""


class Flood(Extension):
    """The protocol flood.  The peers are all neighbors except the sender."""


class Gossip(Extension):
    """The protocol gossip.  The peers are the neighbors that it has drawn."""


class Tree(Extension):
    """The protocol tree.  The peers are the parent and the children, except the sender."""


class Plumtree(Extension):
    """The protocol plumtree.  The peers are the eager neighbors except the sender; the lazy ones get announcements."""


class GossipSub(Extension, MeshRouter):
    """The protocol gossipsub, with its presets.  The peers are those to which it would push after the validation."""


BUILT_IN = {"flood": Flood, "gossip": Gossip, "tree": Tree, "plumtree": Plumtree, "gossipsub": GossipSub}


def base_of(kind: type) -> str | None:
    """Return the name of the built-in protocol that a class extends."""
    return next((name for name, base in BUILT_IN.items() if issubclass(kind, base)), None)
