# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of protocols, and the types of their keys."""
from __future__ import annotations

from typing import Annotated, Any, ClassVar, Collection

from ._core import Node, Publication

Duration = Annotated[float, "duration"]     # 200 ms in a scenario, 0.2 in Python
Share = Annotated[float, "share"]           # 20 % in a scenario, 0.2 in Python
Rate = Annotated[float, "rate"]             # 30 /min in a scenario, 0.5 in Python
Size = Annotated[int, "size"]               # 2 kB in a scenario, 2000 in Python


class Protocol(Node):
    """A multicast protocol.  The simulator creates one object for each node, and a new one after each restart.

    An annotated attribute of the class, such as `timeout: banyan.Duration = 0.5`, is a key of [protocol].

    `measures = ["error"]`, without an annotation, lists the names for measure(); a dict gives each a description.  In
    a class with measures, a method at_end(self) is called on each node that is up when the run ends.
    """

    name: ClassVar[str]                         # [protocol] kind = NAME; default: the name of the class in lower case
    counters: ClassVar[Collection[str]] = ()    # names for count(); a dict gives each a description
    sends_parts: ClassVar[bool]                 # True: a message counts as its share of the publication's size

    def start(self) -> None:
        """The node comes up.  Create its state here."""

    def publish(self, publication: Publication, /) -> None:
        """This node is the source of a new publication.  A workload and new_publication() need this method."""
        raise NotImplementedError(f"add def publish(self, publication) to {type(self).__name__}, or send a new "
                                  "publication at once")

    def receive(self, sender: int, message: Any, /) -> None:
        """A message arrives."""
        raise NotImplementedError

    def neighbor_up(self, neighbor: int, /) -> None:
        """A live overlay has added a neighbor, or a broken connection works again."""

    def neighbor_down(self, neighbor: int, /) -> None:
        """A live overlay has removed a neighbor, or a connection has broken."""
