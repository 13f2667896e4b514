# SPDX-License-Identifier: GPL-3.0-or-later
"""A feature of the survey, and the parts from which the scenarios are built.

In the text of a scenario, `;` stands for a line break.  The scenarios write the keys whose defaults differ between
releases, so that a baseline does the same work."""
from dataclasses import dataclass, field
from typing import Callable, Iterable

RUN = "banyan run s.ini -j 1 -o r"

MESH, TREE, COMPLETE = "random-regular;degree=8", "kary-tree;arity=4", "complete"
CRASH = "[failure f];kind=crash;fraction=10 %;"
CHURN = "[failure f];kind=churn;session=exponential(60 s);downtime=exponential(10 s);"
GOAL = "[expect goal];metric=delivery_ratio;op=ge;value=99 %;"


@dataclass
class Feature:
    """The scenario and the files are functions of the size.  Of several commands, only the last is timed."""
    name: str
    small_size: int
    scenario: Callable[[int], str]
    commands: Iterable[str] = (RUN,)
    files: dict[str, Callable[[int], Iterable[str]]] = field(default_factory=dict)
    is_quadratic: bool = False  # by its nature; speed.md says so


def multicast(nodes, overlay=MESH, protocol="flood", publications=20, runs=1, *,
              latency="uniform(10 ms, 100 ms)", scenario="", network="", more=""):
    """`more` continues the workload.  With 0 nodes, the overlay has its own size."""
    return (f"[scenario];defaults=3;replications={runs};{scenario};"
            f"[network];latency={latency.format(nodes)};crashed-nodes=silent;{network};"
            f"[overlay];{overlay and 'kind=' + overlay};{f'nodes={nodes}' if nodes else ''};"
            f"{protocol and '[protocol];kind=' + protocol};"
            f"[workload w];kind=publish;publications={publications};interval=200 ms;{more}")


def numbered(section, count):
    """Repeats a section.  It may use {i} from 0, {j} from 1, and {share}, which is i / 100."""
    return "".join(section.format(i=i, j=i + 1, share=i / 100) for i in range(count))


def no_scenario(size):
    return ""
