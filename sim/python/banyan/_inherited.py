# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys that a subclass of banyan.GossipSub inherits, and the mistakes of such a class."""
from __future__ import annotations

from typing import Any, NoReturn

from ._source import Mistake, Source, owner_of
from .gossipsub import GossipSub


class InheritedKey:
    """A key of GossipSub.  An assignment would not change GossipSub, so it is refused."""

    def __init__(self, name: str, index: int) -> None:
        self.name, self.index = name, index

    def __get__(self, node: Any, kind: object = None) -> Any:
        return self if node is None else node._inherited(self.index)

    def __set__(self, node: object, value: object) -> NoReturn:
        raise AttributeError(f"'{self.name}' is a key of GossipSub; set it in the scenario, or give your attribute "
                             "another name")


def inherit_key(name: str, index: int) -> None:
    """Add a key to banyan.GossipSub; gossipsub.c calls this for each."""
    setattr(GossipSub, name.replace("-", "_"), InheritedKey(name, index))


def is_inherited(attribute: str) -> bool:
    return isinstance(vars(GossipSub).get(attribute), InheritedKey)


def check_subclass(code: Source, keys: set[str]) -> None:
    """Refuse what GossipSub would ignore."""
    kind = code.kind
    if owner_of(kind, "publish"):
        raise Mistake(f"{kind.__name__}.publish(){code.place('publish')}: GossipSub publishes itself; use forward(), "
                      "whose sender is None at the source")

    for attribute, key in vars(GossipSub).items():
        if not isinstance(key, InheritedKey):
            continue
        owner = owner_of(kind, attribute)
        if attribute in keys or owner and not callable(vars(owner)[attribute]):
            raise Mistake(f"{kind.__name__}.{attribute}{code.place(attribute)}: GossipSub has the key '{key.name}'; "
                          "set it in the scenario, or give yours another name")
