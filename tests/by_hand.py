# SPDX-License-Identifier: GPL-3.0-or-later
"""Tiny scenarios whose results can be computed by hand.

A scenario is written in one line, such as "[overlay] nodes = 2; [failure f] kind = crash; nodes = 1".  Its keys replace
those of BASE, in which node 0 floods a chain of three nodes with ten publications, one per second."""
import math
import re

from lab import check, run, write

BASE = ("[scenario] replications = 1; [network] latency = 10 ms; [overlay] kind = chain; nodes = 3; "
        "[protocol] kind = flood; [workload w] kind = publish; publications = 10; interval = 1 s; size = 1 kB")


def scenario(text):
    """Writes the file, and returns its name."""
    sections = {}
    for title, lines in re.findall(r"\[(.*?)\]([^[]*)", BASE + text):
        keys = (line.strip().split(" = ", 1) for line in lines.split(";") if line.strip())
        sections.setdefault(title, {}).update(keys)
    if "path" in sections["overlay"]:
        del sections["overlay"]["nodes"]

    return write("s.ini", "".join(f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                                  for title, keys in sections.items()))


def metrics(text):
    """Returns the mean of each metric."""
    return dict(run(scenario(text), "-j", 1)("SELECT name, avg(value) FROM metric GROUP BY name"))


def expect(what, text, tolerance=1e-9, **wanted):
    found = metrics(text)
    got = {name: found.get(name) for name in wanted}
    agree = all(value is not None and math.isclose(value, wanted[name], rel_tol=tolerance)
                for name, value in got.items())
    check(agree, what, f"got    {got}\nwanted {wanted}")
