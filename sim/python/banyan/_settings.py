# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the argument `set` of run() into options and a sweep.

Only the simulator knows what a key takes.  So each value is first given as it stands.  If that is refused, a list
becomes a sweep, and a number that needs a unit of time gets seconds.
"""
from __future__ import annotations

import numbers
import re
from typing import Any, Iterable, Mapping


def _text(value: object, unit: str) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, type):
        return str(vars(value).get("name", value.__name__.lower()))
    if value is None:
        return "off"
    return f"{value}{unit}" if isinstance(value, numbers.Real) else f"{value}"


class _Setting:
    def __init__(self, key: str, value: Any) -> None:
        self.is_list = isinstance(value, Iterable) and not isinstance(value, (str, type))
        self.values = list(value) if self.is_list else [value]
        self.is_swept = key.startswith("sweep.")
        self.key, self.unit = key.removeprefix("sweep."), ""

    def text(self) -> str:
        return ", ".join(_text(value, self.unit) for value in self.values)

    def adapt(self, errors: str) -> bool:
        """Choose another form if the errors are about this key.  Return False if there is none."""
        def plain(text: str) -> str:
            return text.lower().replace("_", "-")

        section, _, last = plain(self.key).rpartition(".")
        names = f"[{section.replace('.', ' ')}] {last}: ", f" {plain(self.key)}: "
        own = "\n".join(line for line in errors.split("\n") if any(name in plain(line) for name in names))

        if own and self.is_list and not self.is_swept and len(self.values) > 1:
            self.is_swept = True
        elif re.search(r"unit missing.*\bms\b", own) and not self.unit:
            self.unit = " s"
        else:
            return False
        return True


class Settings:
    def __init__(self, given: Mapping[str, object] | Iterable[str]) -> None:
        self._settings: list[_Setting] = []
        self._lines: list[str] = []
        if isinstance(given, Mapping):
            self._settings = [_Setting(*item) for item in given.items()]
        else:
            self._lines = [given] if isinstance(given, str) else list(given)

    def options(self) -> list[str]:
        lines = [f"{one.key}={one.text()}" for one in self._settings if not one.is_swept]
        return [f"--set={line}" for line in lines + self._lines]

    def has_sweep(self) -> bool:
        return any(one.is_swept for one in self._settings)

    def add_sweep(self, scenario: str) -> str:
        """Return the scenario with the swept keys in its [sweep].  They replace the keys that are there already."""
        lines = [f"{one.key} = {one.text()}" for one in self._settings if one.is_swept]
        found = re.search(r"^[ \t]*\[\s*sweep\s*\].*?(?=^[ \t]*\[|\Z)", scenario, re.M | re.S | re.I)
        if not lines or not found:
            return "\n".join([scenario, "[sweep]", *lines, ""]) if lines else scenario

        keys = {one.key for one in self._settings if one.is_swept}
        kept = [line for line in found[0].rstrip().split("\n") if line.partition("=")[0].strip() not in keys]
        return scenario[:found.start()] + "\n".join([*kept, *lines, ""]) + scenario[found.end():]

    def adapt(self, errors: str) -> bool:
        """Return True if another attempt is worth it."""
        return any([one.adapt(errors) for one in self._settings])
