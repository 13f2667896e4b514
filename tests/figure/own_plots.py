# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the [plot] sections of a scenario into out/, without the further default figures."""
import os
import subprocess
from pathlib import Path

from drawn import data
from lab import BANYAN, HERE, check, run, write

# Node K of this chain gets a publication after 10 K ms.
CHAIN = """[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 11
[protocol]
kind = flood
[workload w]
kind = publish
"""


def draw(scenario: str, runs: int = 1, **plots: str) -> str:
    """Semicolons separate the keys of a plot.  The scenario may begin with keys of [scenario].  Returns the notes."""
    sections = "".join(f"[plot {name}]\n" + keys.replace("; ", "\n") + "\n" for name, keys in plots.items())
    run(write("own.ini", f"[scenario]\nreplications = {runs}\n{scenario}{sections}"), "-j", 1)
    plotted = subprocess.run([BANYAN, "plot", "out"], env=os.environ | {"BANYAN_TEMPORARY": "1"}, capture_output=True,
                             text=True, check=False)
    assert plotted.returncode == 0, plotted.stderr

    images = sorted(Path("out/plots").glob("*.svg"))
    done = subprocess.run([f"{HERE}/texts", *images], capture_output=True, text=True, check=False)
    check(done.returncode == 0, f"no texts touch in {', '.join(plots)}", done.stdout + done.stderr)
    return plotted.stderr


def column(figure: str, name: str) -> list[float]:
    return [round(float(row[name]), 6) for row in data(figure)]
