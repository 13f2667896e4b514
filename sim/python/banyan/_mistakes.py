# SPDX-License-Identifier: GPL-3.0-or-later
"""Explains the mistakes that raise no exception.  watch.c finds those that show only in a run."""
from __future__ import annotations

import re
import sys
import types
from typing import Any

from ._source import BASES, OURS, Mistake, Source, owner_of
from .extension import Extension

# The methods that Banyan calls, and what else people call them.
HOOKS = {
    "protocol": ("start", "publish", "receive", "neighbor_up", "neighbor_down", "at_end"),
    "extension": ("start", "forward", "duplicate", "receive", "neighbor_up", "neighbor_down", "at_end"),
    "overlay": ("start", "receive", "unreachable", "at_end"),
    "graph": ("links",),
}
_SYNONYMS = {
    "start": "init initialize setup begin boot", "publish": "broadcast multicast", "receive": "message recv msg",
    "neighbor_up": "neighboradded newneighbor peerup linkup", "at_end": "end finish",
    "neighbor_down": "neighborremoved neighborlost peerdown linkdown", "links": "edges build",
    "unreachable": "neighbordown", "forward": "relay", "duplicate": "dup",
}
_MIN_SIMILARITY = 0.8       # about one wrong letter in five

_SILENCES = {
    "unsent": "no message was sent; {publish} must call self.send().  self.deliver() is false at the source, which "
              "has its publication already, so do not test it there",
    "alone": "no message was sent, and the source had no neighbors when {publish} was called; let the workload start "
             "later, or check the overlay",
    "undelivered": "copies arrived, but no node delivered one, so none counts as reached; {receive} must call "
                   "self.deliver(publication)",
    "empty": "messages arrived, but none had a publication, so nothing was delivered; {publish} must send the "
             "publication itself, not only its id",
    "idle": "no message was sent; without a workload, {start} must call self.send(), or set a timer with self.after()",
    "unlinked": "no node had a neighbor; {start} or {receive} must call self.link(other)",
}


def note(text: str) -> None:
    print(f"note: {text}", file=sys.stderr)


def _normalized(name: str) -> str:
    return re.sub(r"^(on|handle|do)|message$|msg$", "", name.lower().replace("_", "").replace("bour", "bor")) or "msg"


def misspelt(role: str, source: Source) -> dict[str, str]:
    """Return each method that nothing calls and that looks like a missing hook, with this hook."""
    kind = source.kind
    missing = [hook for hook in HOOKS[role] if not owner_of(kind, hook)]
    spellings = {word: hook for hook in missing for word in (_normalized(hook), *_SYNONYMS[hook].split())}

    found = {}
    for base in kind.__mro__:
        for name, value in vars(base).items():
            is_known = hasattr(BASES.get(role, Extension), name) or name in HOOKS[role]
            if base in OURS or not isinstance(value, types.FunctionType) or is_known or source.mentions(name):
                continue
            import difflib
            for word in difflib.get_close_matches(_normalized(name), spellings, 1, _MIN_SIMILARITY):
                found[name] = spellings[word]
    return found


def check_hooks(role: str, source: Source) -> None:
    for name, hook in misspelt(role, source).items():
        note(f"{source.kind.__name__}.{name}(){source.place(name)} is never called; did you mean {hook}()?")


def missing_hook(role: str, source: Source, hook: str, arguments: str) -> Mistake:
    near = [f"rename {name}(){source.place(name)}" for name, meant in misspelt(role, source).items() if meant == hook]
    return Mistake(f"the class {source.kind.__name__} has no method {hook}(); "
                   f"{near[0] if near else f'add def {hook}({arguments})'}")


def check_state(kind: type) -> None:
    """Find two usual ways to get wrong results without an exception."""
    if hasattr(kind, "__dataclass_fields__"):
        raise Mistake(f"{kind.__name__}: remove @dataclass; it would reset the keys to their defaults")
    for attribute, value in vars(kind).items():
        if type(value) in (list, set, dict) and not value and attribute != "counters" and attribute[:2] != "__":
            note(f"all nodes share {kind.__name__}.{attribute}; to give each its own, set self.{attribute} in start()")


def silences(source: Source) -> dict[str, str]:
    """Return the note for each result of inactivity_note() in watch.c."""
    places = {hook: f"{source.kind.__name__}.{hook}(){source.place(hook)}" for hook in ("start", "publish", "receive")}
    return {topic: text.format(**places) for topic, text in _SILENCES.items()}


def unannotated(source: Source, annotated: set[str]) -> dict[str, str]:
    """Return advice for each attribute that would be a key if it had an annotation."""
    kind, advice = source.kind, {}
    for name in dir(kind):
        owner = owner_of(kind, name)
        value: Any = vars(owner)[name] if owner else ()
        if name in (*annotated, "name") or name[0] == "_" or not isinstance(value, (int, float, str, type(None))):
            continue

        hint = "float | None" if value is None else type(value).__name__
        advice[name.lower().replace("_", "-")] = (
            f"{kind.__name__}.{name}{source.place(name)} has no annotation; write {name.lower()}: {hint} = {value!r}"
            + ", or use banyan.Duration for a time" * isinstance(value, float))
    return advice
