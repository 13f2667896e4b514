# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys that a subclass of a built-in protocol inherits, and the mistakes of such a class."""
from __future__ import annotations

from typing import Any, NoReturn

from ._source import Mistake, Source, owner_of
from .extension import BUILT_IN


class InheritedKey:
    """A key of a built-in protocol.  An assignment would not change that protocol, so it is refused."""

    def __init__(self, owner: type, name: str, index: int) -> None:
        self.owner, self.name, self.index = owner, name, index

    def __get__(self, node: Any, kind: object = None) -> Any:
        return self if node is None else node._inherited(self.index)

    def __set__(self, node: object, value: object) -> NoReturn:
        raise AttributeError(f"'{self.name}' is a key of {self.owner.__name__}; set it in the scenario, or give your "
                             "attribute another name")


def inherit_key(base: str, name: str, index: int) -> None:
    """Add a key to the class of a built-in protocol; extension.c calls this for each."""
    setattr(BUILT_IN[base], name.replace("-", "_"), InheritedKey(BUILT_IN[base], name, index))


def is_inherited(base: type, attribute: str) -> bool:
    return isinstance(vars(base).get(attribute), InheritedKey)


def check_subclass(code: Source, base: type, keys: set[str]) -> None:
    """Refuse what the built-in protocol would ignore."""
    kind = code.kind
    if sum(issubclass(kind, other) for other in BUILT_IN.values()) > 1:
        raise Mistake(f"{kind.__name__} extends several built-in protocols; choose one")
    if owner_of(kind, "publish"):
        raise Mistake(f"{kind.__name__}.publish(){code.place('publish')}: {base.__name__} publishes itself; use "
                      "forward(), whose sender is None at the source")

    for attribute, key in vars(base).items():
        if not isinstance(key, InheritedKey):
            continue
        owner = owner_of(kind, attribute)
        if attribute in keys or owner and not callable(vars(owner)[attribute]):
            raise Mistake(f"{kind.__name__}.{attribute}{code.place(attribute)}: {base.__name__} has the key "
                          f"'{key.name}'; set it in the scenario, or give yours another name")
