# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of protocols that change a rule of GossipSub."""
from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ._core import Publication, Router
from .protocol import Protocol


class GossipSub(Protocol, Router):
    """The built-in GossipSub, with all its keys, presets and metrics.  Override forward() or duplicate().

    Its keys are attributes that can be read, such as self.d and self.heartbeat.
    """

    def forward(self, publication: Publication, sender: int | None, peers: list[int], /) -> None:
        """Send a new publication on; GossipSub would push it to `peers`.  At the source, `sender` is None."""
        for peer in peers:
            self.push(peer, publication)

    def duplicate(self, publication: Publication, sender: int, /) -> None:
        """A further copy arrives."""

    def receive(self, sender: int, message: Any, /) -> None:
        """A message of send() arrives.  Those of GossipSub do not come here."""
        raise NotImplementedError(f"add def receive(self, sender, message) to {type(self).__name__}, for the messages "
                                  "that it sends")

    if TYPE_CHECKING:
        def __getattr__(self, key: str) -> Any:
            """The simulator adds the keys."""
