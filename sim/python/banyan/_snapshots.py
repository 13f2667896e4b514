# SPDX-License-Identifier: GPL-3.0-or-later
"""Notices that an attribute of a class has changed in place since the class was defined."""
from __future__ import annotations

import contextlib
import functools
import hashlib
import inspect
import io
import pickle
import types
import weakref
from typing import Any

_snapshots: weakref.WeakKeyDictionary[type, dict[str, tuple[int, bytes]]] = weakref.WeakKeyDictionary()


class StablePickler(pickle.Pickler):
    """Leaves out the caches of NetworkX graphs, so that reading a graph does not change the plug-in."""

    def reducer_override(self, value: Any) -> Any:
        kind = type(value)
        if not any(base.__module__ == "networkx.classes.graph" and base.__name__ == "Graph" for base in kind.__mro__):
            return NotImplemented

        create, arguments, state, *_ = value.__reduce_ex__(4)
        kept = {name: {} if name == "__networkx_cache__" else part for name, part in state.items()
                if not isinstance(inspect.getattr_static(kind, name, None), functools.cached_property)}
        return create, arguments, kept


class _IdentityPickler(StablePickler):
    """Also takes lambdas and local classes.  Its bytes can be compared, but not loaded."""

    def persistent_id(self, value: Any) -> int | None:
        return id(value) if isinstance(value, (type, types.FunctionType, types.ModuleType)) else None


def _digest(value: Any) -> bytes:
    file = io.BytesIO()
    with contextlib.suppress(Exception):        # a library can raise anything here
        _IdentityPickler(file, 4).dump(value)
    return hashlib.sha256(file.getvalue()).digest()


def take_snapshot(kind: type) -> None:
    _snapshots[kind] = {name: (id(value), _digest(value)) for name, value in vars(kind).items() if name[:2] != "__"}


def changed_attributes(kind: type) -> set[str] | None:
    """Return None for a class without a snapshot."""
    if kind not in _snapshots:
        return None
    return {name for name, (identity, digest) in _snapshots[kind].items()
            if id(vars(kind).get(name)) == identity and _digest(vars(kind).get(name)) != digest}
