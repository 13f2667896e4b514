# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the argument `set` of run() into options and a sweep.

Only the simulator knows what a key takes.  It is asked for the unit of a number, and whether a list is one value or a
sweep; see key_types_json() in scenario/hint/hint.h.
"""
from __future__ import annotations

import numbers
import re
from typing import Any, Callable, Iterable, Mapping


def _text(value: object, unit: str) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, type):
        return str(vars(value).get("name", value.__name__.lower()))
    if value is None:
        return "off"
    return f"{value} {unit}".rstrip() if isinstance(value, numbers.Real) else f"{value}"


class _Setting:
    def __init__(self, key: str, value: Any) -> None:
        self.is_list = isinstance(value, Iterable) and not isinstance(value, (str, type))
        self.values = list(value) if self.is_list else [value]
        self.is_swept = key.startswith("sweep.")
        self.key, self.unit = key.removeprefix("sweep."), ""

    def text(self) -> str:
        return ", ".join(_text(value, self.unit) for value in self.values)

    def option(self, whole: bool = True) -> str:
        """Return the option that sets all values, or only the first."""
        values = self.values if whole else self.values[:1]
        return f"--set={self.key}={', '.join(_text(value, self.unit) for value in values)}"

    def needs_type(self) -> bool:
        return self.is_list or any(isinstance(one, numbers.Real) and not isinstance(one, bool) for one in self.values)


def _find_section(scenario: str, name: str) -> re.Match[str] | None:
    return re.search(rf"^[ \t]*\[\s*{name}\s*\].*?(?=^[ \t]*\[|\Z)", scenario, re.M | re.S | re.I)


def _key_of(line: str) -> str:
    return re.split("[=:]", line)[0].strip()


def written_keys(scenario: str, section: str) -> set[str]:
    """Return the keys that a section without a name has, in lower case."""
    found = _find_section(scenario, section)
    return {_key_of(line).lower() for line in found[0].split("\n")} if found else set()


def with_keys(scenario: str, section: str, keys: Mapping[str, str]) -> str:
    """Return the scenario with these keys in a section.  They replace the keys that are there already."""
    lines = [f"{key} = {value}" for key, value in keys.items()]
    found = _find_section(scenario, section)
    if not lines:
        return scenario
    if not found:
        return "\n".join([scenario, f"[{section}]", *lines, ""])

    kept = [line for line in found[0].rstrip().split("\n") if _key_of(line) not in keys]
    return scenario[:found.start()] + "\n".join([*kept, *lines, ""]) + scenario[found.end():]


def without_keys(scenario: str, section: str, keys: set[str]) -> str:
    """Return the scenario without these keys of a section.  The other lines keep their numbers."""
    found = _find_section(scenario, section)
    if not found:
        return scenario

    lines = ["" if _key_of(line).lower() in keys else line for line in found[0].split("\n")]
    return scenario[:found.start()] + "\n".join(lines) + scenario[found.end():]


class Settings:
    def __init__(self, given: Mapping[str, object] | Iterable[str]) -> None:
        self._settings: list[_Setting] = []
        self._lines: list[str] = []
        if isinstance(given, Mapping):
            self._settings = [_Setting(*item) for item in given.items()]
        else:
            self._lines = [given] if isinstance(given, str) else list(given)

    def keys(self) -> set[str]:
        return {one.key for one in self._settings} | {_key_of(line) for line in self._lines}

    def options(self) -> list[str]:
        return [one.option() for one in self._settings if not one.is_swept] + [f"--set={line}" for line in self._lines]

    def sweep(self) -> dict[str, str]:
        return {one.key: one.text() for one in self._settings if one.is_swept}

    def single_values(self) -> dict[str, object]:
        """Return the lists of one value.  They need no sweep, but their tables have a column as with longer lists."""
        return {one.key: one.values[0] if isinstance(one.values[0], numbers.Real) and not one.unit else one.text()
                for one in self._settings if one.is_list and len(one.values) == 1 and not one.is_swept}

    def resolve(self, ask: Callable[[list[str]], list[dict[str, Any]]]) -> None:
        """Give numbers their units, and decide which lists are sweeps.  `ask` returns the type for each option."""
        def types(whole: _Setting | None = None) -> list[dict[str, Any]]:
            return ask([one.option(one is whole) for one in self._settings])

        if not any(one.needs_type() for one in self._settings):
            return

        found = types()
        for one, kind in zip(self._settings, found):
            one.unit = kind["unit"]
        for i, one in enumerate(self._settings):
            if len(one.values) > 1 and not one.is_swept:
                one.is_swept = not (found[i]["list"] and types(whole=one)[i]["list"])
