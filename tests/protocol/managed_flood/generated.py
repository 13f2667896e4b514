# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs generated scenarios for the tests of the managed flood."""
import os

from lab import run, write

MEASURED_IN_REAL_TIME = "('wall_s', 'events_per_s')"


def keys(section, lines):
    return "".join(f"{section}.{line}\n" for line in lines if line)


def metrics(scenario, *options, plain=False):
    """Returns the metrics of each variant of a scenario with one replication, and a function for other queries."""
    if plain:
        os.environ["BANYAN_PLAIN"] = "1"
    rows = run(write("generated.ini", scenario), "-j", 1, *options)
    if plain:
        del os.environ["BANYAN_PLAIN"]

    found = {}
    for variant, name, value in rows("SELECT variant, name, value FROM metric JOIN run ON id = run "
                                     f"WHERE name NOT IN {MEASURED_IN_REAL_TIME}"):
        found.setdefault(variant, {})[name] = value
    return found, rows


def differences(first, second, ignored=()):
    return {name: (value, second.get(name)) for name, value in first.items()
            if name not in ignored and value != second.get(name)}
