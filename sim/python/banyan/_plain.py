# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes apart and rebuilds the data in messages that codec.c does not know, such as dataclasses."""
from __future__ import annotations

import collections
import enum
import numbers
import operator
import sys
from typing import Any, Callable

# Types that arrive as the simple type on the right, with the function that gives their content.
_SIMPLE: list[tuple[Any, str, Callable[[Any], Any]]] = [
    (collections.Counter, "Counter", dict), (collections.OrderedDict, "OrderedDict", dict), (dict, "dict", dict),
    (collections.deque, "deque", list), (bytearray, "bytearray", bytes),
    (range, "range", lambda r: (r.start, r.stop, r.step)), (numbers.Integral, "same", operator.index),
    (float, "same", float), (complex, "complex", lambda z: (z.real, z.imag)),
]
_MAKERS: dict[str, Callable[[Any], Any]] = {
    "Counter": collections.Counter, "OrderedDict": collections.OrderedDict, "dict": dict, "deque": collections.deque,
    "bytearray": bytearray, "range": lambda r: range(*r), "same": lambda x: x, "complex": lambda z: complex(*z),
}


def _is_record(kind: Any) -> bool:
    return isinstance(kind, type) and (hasattr(kind, "__dataclass_fields__") or issubclass(kind, enum.Enum)
                                       or (issubclass(kind, tuple) and hasattr(kind, "_fields")))


def _tag(message: Any) -> Any:
    """Return the part of a message that may name its kind."""
    if isinstance(message, dict):
        return dict.get(message, "type", dict.get(message, "kind"))
    if type(message) in (tuple, list) and message:
        return message[0]
    return message


class Plain:
    """The classes that the messages of one run use."""

    def __init__(self) -> None:
        self._names: dict[type, str] = {}
        self._classes: dict[str, Any] = {}
        self._fields: dict[type, tuple[str, ...]] = {}

    def _find(self, name: str) -> Any:
        """Return the dataclass, named tuple or enum with this name, or None.  Never imports a module."""
        if name not in self._classes:
            module, _, path = name.partition(":")
            found: Any = sys.modules.get(module)
            for part in path.split("."):
                found = getattr(found, "__dict__", {}).get(part)
            if not _is_record(found):
                return None
            if hasattr(found, "__dataclass_fields__"):
                import dataclasses
                self._fields[found] = tuple(field.name for field in dataclasses.fields(found))
            self._classes[name] = found
        return self._classes[name]

    def flatten(self, value: Any) -> tuple[Any, ...]:
        """Return the name of the type of a value, and its parts."""
        kind = type(value)
        if kind not in self._names:
            if not _is_record(kind):
                for simple, name, content in _SIMPLE:
                    if isinstance(value, simple):
                        return name, content(value)
                raise TypeError(f"a message cannot contain an object of type {kind.__name__}; use publications, "
                                "numbers, strings, bytes, tuples, lists, dicts, sets and dataclasses")

            name = f"{kind.__module__}:{kind.__qualname__}"
            if self._find(name) is not kind:
                raise TypeError(f"a message cannot contain a {kind.__name__}, because the receiver cannot find this "
                                "class; define it at the top of the file, under this name")
            self._names[kind] = name

        if kind in self._fields:
            return (self._names[kind], *[getattr(value, field) for field in self._fields[kind]])
        return (self._names[kind], value.value) if isinstance(value, enum.Enum) else (self._names[kind], *value)

    @staticmethod
    def kind_name(message: Any) -> bytes:
        """Return the name of a message in traces, tables and sequence charts."""
        tag = _tag(message)
        name = tag.name if isinstance(tag, enum.Enum) else tag
        if type(name) is not str or not name.strip():
            name = type(message).__name__
        return name.replace("\0", "?").encode(errors="replace")

    def rebuild(self, name: str, *parts: Any) -> Any:
        """The opposite of flatten()."""
        if name in _MAKERS:
            return _MAKERS[name](*parts)

        kind = self._find(name)
        if kind is None:
            raise TypeError(f"a message contains the unknown class {name}")
        if kind not in self._fields:
            return kind(*parts) if issubclass(kind, enum.Enum) else tuple.__new__(kind, parts)

        value = object.__new__(kind)
        for field, part in zip(self._fields[kind], parts):
            object.__setattr__(value, field, part)
        return value
