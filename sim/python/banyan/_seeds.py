# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes the generators of Python and numpy depend on the seed of the run, also those that are created without one."""
from __future__ import annotations

import importlib.machinery
import os
import random
import sys
import types
from typing import Any

_seed = 0
_asked: dict[str, int] = {}     # name of a module -> seeds that it has got in this run
_seed_given = random.Random.seed


def _entropy(bits: int) -> int:
    """Each module has its own sequence, because a library is imported, and may ask, only in the first run."""
    frame = sys._getframe(1)
    while frame.f_back and frame.f_globals.get("__name__") in (__name__, "random"):
        frame = frame.f_back
    module = str(frame.f_globals.get("__name__"))
    module = "" if module.startswith("banyan_plugin_") else module
    _asked[module] = _asked.get(module, 0) + 1
    return random.Random(f"{_seed} {module} {_asked[module]}").getrandbits(bits)


def _seed_always(self: random.Random, a: Any = None, version: int = 2) -> None:
    _seed_given(self, _entropy(128) if a is None else a, version)


def _seed_numpy() -> None:
    module = sys.modules.get("numpy.random")
    if hasattr(module, "bit_generator"):
        setattr(getattr(module, "bit_generator"), "randbits", _entropy)
    if hasattr(module, "seed"):
        getattr(module, "seed")(_seed % 2**32)


class _NumpyFinder:
    """Seeds numpy.random if it is imported during a run."""

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> Any:
        spec: Any = importlib.machinery.PathFinder.find_spec(name, path) if name == "numpy.random" else None
        if spec and isinstance(spec.loader, importlib.machinery.SourceFileLoader):
            execute = spec.loader.exec_module

            def execute_and_seed(module: types.ModuleType) -> None:
                execute(module)
                _seed_numpy()
            setattr(spec.loader, "exec_module", execute_and_seed)
        return spec


def seed_all(seed: int) -> None:
    global _seed
    _seed = seed
    random.seed(seed)
    _seed_numpy()


def forget() -> None:
    _asked.clear()


def install() -> None:
    setattr(random.Random, "seed", _seed_always)
    random.seed = getattr(random, "_inst").seed
    sys.meta_path.insert(0, _NumpyFinder())
    os.register_at_fork(after_in_child=lambda: random.seed(_seed))      # `random` has just taken a seed from the system
