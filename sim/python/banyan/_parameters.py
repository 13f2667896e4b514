# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds the run, variant, replication and swept values to a table of results."""
from __future__ import annotations

import json
import math
import re
from fractions import Fraction
from typing import TYPE_CHECKING, Any, Iterable

if TYPE_CHECKING:
    import pandas

# The units that results store (core/units.c), in seconds, bytes, bit/s and 1/s.  Results load without the program.
_PREFIXES = {"": 1, "k": 10**3, "M": 10**6, "G": 10**9}
_UNITS: dict[str, int | Fraction] = {
    "ns": Fraction(1, 10**9), "us": Fraction(1, 10**6), "ms": Fraction(1, 10**3), "s": 1, "min": 60, "h": 3600,
    "d": 86400, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30, "/s": 1, "/min": Fraction(1, 60), "/h": Fraction(1, 3600),
    "%": Fraction(1, 100), "": 1,
    **{prefix + unit: factor * size for prefix, factor in _PREFIXES.items()
       for unit, size in (("B", 1), ("bit/s", 1), ("B/s", 8))},
}
_QUANTITY = re.compile(r"([+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d\d?)?) *(\S*)")
_WORDS = {"unlimited": math.inf, "off": math.nan}


def _number(value: object) -> object:
    found = _QUANTITY.fullmatch(value) if isinstance(value, str) else None
    return float(Fraction(found[1]) * _UNITS[found[2]]) if found and found[2] in _UNITS else value


def as_numbers(values: Iterable[object]) -> list[object]:
    """Convert the quantities among the values of one key.  Other values, such as distributions, stay text."""
    converted = [_number(value) for value in values]
    if all(isinstance(value, str) for value in converted):
        return converted
    return [_WORDS.get(value, value) if isinstance(value, str) else value for value in converted]


def swept_values(points: pandas.Series, all_points: Iterable[str]) -> dict[str, Any]:
    """Return a column for each swept key.  Points are JSON objects."""
    parsed = {point: json.loads(point) for point in all_points}
    keys = dict.fromkeys(key for values in parsed.values() for key in values)
    columns = {}
    for key in keys:
        values = [point.get(key) for point in parsed.values()]
        is_name = key == "case"  # even if it looks like a number
        columns[key] = points.map(dict(zip(parsed, values if is_name else as_numbers(values))))
    return columns


def with_parameters(table: pandas.DataFrame, runs: pandas.DataFrame) -> pandas.DataFrame:
    """Append the columns that apply to the table.  `runs` has the run, variant, point and replication of each run."""
    identity = ["variant", "point", "replication"]
    if "run" in table:
        found = table[["run"]].merge(runs, "left", on="run")
    elif all(name in table for name in identity) and "against" not in table:
        found = table[identity].merge(runs, "left", on=identity)
    elif "point" in table:
        found = table[["point"]]
    else:
        return table

    columns = {name: found[name] for name in found if name != "point"}
    columns.update(swept_values(found["point"], runs["point"].unique()))
    return table.assign(**{name: column for name, column in columns.items() if name not in table})
