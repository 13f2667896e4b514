# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the bridge that is written in Python: loads the user's file, and prepares each run."""
from __future__ import annotations

import gc
import os
import random
import signal  # noqa: F401  (its first import takes over Ctrl-C; load.c undoes this, once)
import site
import sys
import types
from typing import Any, Iterator, NoReturn, Sequence

from ._core import unit, word
from ._keys import LATER, Description, Mistake, owner_of
from ._plain import Plain
from .protocol import Protocol

_codes: dict[str, tuple[str, types.CodeType]] = {}      # path of a file -> name of its module, and its code


class NodeRandom(random.Random):
    """self.random.  It has no state of its own, so one object serves all nodes."""

    def random(self) -> float:
        return unit()

    def getrandbits(self, k: int, /) -> int:
        if k < 0:
            raise ValueError("number of bits must be non-negative")
        if k <= 64:
            return word() >> 64 - k
        return sum(word() << shift for shift in range(0, k, 64)) & (1 << k) - 1

    def gauss(self, mu: float = 0.0, sigma: float = 1.0) -> float:
        return self.normalvariate(mu, sigma)            # the original keeps a number, which another node would get

    def _refuse(self, *arguments: Any, **keywords: Any) -> NoReturn:
        raise RuntimeError("the seed of the scenario determines self.random; for your own stream, use random.Random()")

    seed = getstate = setstate = _refuse


class Others(Sequence[int]):
    """self.neighbors in a large complete overlay: all nodes but one."""

    def __init__(self, node: int, length: int) -> None:
        self._node, self._places = node, range(length)

    def __len__(self) -> int:
        return len(self._places)

    def __getitem__(self, index: Any) -> Any:
        if isinstance(index, slice):
            return tuple(place + (place >= self._node) for place in self._places[index])
        place = self._places[index]
        return place + (place >= self._node)

    def __iter__(self) -> Iterator[int]:
        yield from range(self._node)
        yield from range(self._node + 1, len(self) + 1)

    def __contains__(self, node: object) -> bool:
        return node != self._node and node in range(len(self) + 1)


def _use_environment() -> None:
    """Put the packages of an activated virtual environment before those of the system."""
    root = os.environ.get("VIRTUAL_ENV")
    if not root or not os.path.isdir(f"{root}/lib"):
        return
    own = "python{}.{}".format(*sys.version_info)
    versions = sorted(name for name in os.listdir(f"{root}/lib") if os.path.isdir(f"{root}/lib/{name}/site-packages"))
    if not versions:
        return
    if own not in versions:
        print(f"note: the environment {root} has {versions[-1]}, but Banyan has {own}; its compiled packages, such as "
              "numpy, will not load", file=sys.stderr)
    before = list(sys.path)
    site.addsitedir(f"{root}/lib/{own if own in versions else versions[-1]}/site-packages")
    added = [path for path in sys.path if path not in before]
    first = next((i for i, path in enumerate(before) if path.endswith("-packages")), len(before))
    sys.path[:] = before[:first] + added + before[first:]


def _own_modules() -> dict[str, str]:
    """Return the imported modules that were found next to a file of the user, and their files."""
    directories = {os.path.dirname(path) for path in _codes}
    found = {}
    for name, module in list(sys.modules.items()):
        file = vars(module).get("__file__") if isinstance(module, types.ModuleType) else None
        tops = tuple(os.path.join(directory, name.partition(".")[0]) + end for directory in directories for end in "./")
        if isinstance(file, str) and file.endswith(".py") and file.startswith(tops):
            found[name] = file
    return found


def forget() -> None:
    """Remove all that the user's files have created."""
    own = _own_modules()
    packages = {name.partition(".")[0] for name in own}
    for name in [*own, *packages, *(name for name, _ in _codes.values())]:
        sys.modules.pop(name, None)
    gc.collect()
    for stream in sys.stdout, sys.stderr:
        if stream:
            stream.flush()


def _seed_numpy(seed: int) -> None:
    if "numpy" in sys.modules:
        sys.modules["numpy"].random.seed(seed % 2**32)


def _execute(path: str, seed: int) -> types.ModuleType:
    name, code = _codes[path]
    module = sys.modules[name] = types.ModuleType(name)
    module.__file__ = path
    directory = os.path.dirname(path)
    sys.path[:] = [directory] + [other for other in sys.path if other != directory]
    random.seed(seed)
    _seed_numpy(seed)
    exec(code, vars(module))
    return module


def _describe(module: types.ModuleType, path: str, source: str) -> list[Description]:
    classes = {value: variable for variable, value in vars(module).items()
               if isinstance(value, type) and issubclass(value, Protocol) and value.__module__ == module.__name__}
    found = []
    for protocol, variable in classes.items():
        missing = [name for name in ("publish", "receive") if getattr(protocol, name) is getattr(Protocol, name)]
        is_base = any(other is not protocol and issubclass(other, protocol) for other in classes)
        if variable.startswith("_") or (missing and is_base):
            continue
        if missing:
            form = "publish(self, publication)" if missing[0] == "publish" else "receive(self, sender, message)"
            raise Mistake(f"the class {protocol.__name__} has no method {missing[0]}(); add def {form}")
        found.append(Description(protocol, variable, path, source))
    if not found:
        raise Mistake("contains no protocol; add a class such as: class Mine(banyan.Protocol)")
    return found


def load(name: bytes) -> tuple[tuple[Any, ...], tuple[bytes, ...]]:
    """Return the protocols of a file for load.c, and the files next to it that it imports."""
    path = os.fsdecode(name)
    try:
        with open(path, "rb") as file:
            source = file.read()
    except OSError as error:
        raise Mistake(f"cannot read the file: {error.strerror}") from None
    # The name of the file may be that of a module of Python, such as queue.py.
    _codes[path] = f"banyan_plugin_{len(_codes)}", compile(source, path, "exec", dont_inherit=True)
    try:
        descriptions = _describe(_execute(path, 0), path, source.decode(errors="replace"))
        return tuple(one.row() for one in descriptions), tuple(map(os.fsencode, _own_modules().values()))
    finally:
        forget()


class Session(Plain):
    """One run of a protocol."""

    def __init__(self, description: Description, values: list[Any], seed: int) -> None:
        super().__init__()
        self.protocol = getattr(_execute(description.path, seed), description.variable)
        for name in LATER:              # that of a mix-in wins too, although it may come after Protocol
            owner = owner_of(self.protocol, name)
            if owner:
                setattr(self.protocol, name, vars(owner)[name])
        for key, value in zip(description.keys, values):
            setattr(self.protocol, key.attribute, key.value(value))
        self.counters = {name: index for index, name in enumerate(description.counters)}
        self.measures = {name: index for index, name in enumerate(description.measures)}
        self.random = NodeRandom.__new__(NodeRandom)
        self.keys = description.keys

    def equip(self, node: object, values: list[Any]) -> None:
        """Give a node the keys of its set, which hide those of the class."""
        for key, value in zip(self.keys, values):
            object.__setattr__(node, key.attribute, key.value(value))


def explain(error: BaseException) -> bytes:
    """Return one line about an exception, and then its traceback without the frames of Banyan."""
    import traceback
    text = str(error) if isinstance(error, Mistake) else None
    if text is None:
        report = traceback.TracebackException.from_exception(error)
        report.stack[:] = [frame for frame in report.stack if not frame.filename.startswith(("<banyan/", "<string>"))]
        lines = "".join(report.format()).rstrip().split("\n")
        place = report.stack[-1] if report.stack else None
        if isinstance(error, SyntaxError):
            text = f"{type(error).__name__} in line {error.lineno}"
        elif place:
            text = f"{type(error).__name__} in {os.path.basename(place.filename)}, line {place.lineno}"
        text = "\n".join([text] + [f"    {line}" for line in lines] if text else lines)
    return text.replace("\0", " ").encode(errors="replace")


_use_environment()
for _stream in sys.stdout, sys.stderr:
    if hasattr(_stream, "reconfigure"):
        getattr(_stream, "reconfigure")(line_buffering=True)    # a worker may be ended at any time
