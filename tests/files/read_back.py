# SPDX-License-Identifier: GPL-3.0-or-later
"""The graph that a scenario would read from a file, by the names of its nodes."""
from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple
from xml.etree import ElementTree

from lab import banyan


class Graph(NamedTuple):
    nodes: list[str]
    links: list[list[str]]


def graph_of(peers: Mapping[Any, Iterable[Any]]) -> Graph:
    links = {tuple(sorted((str(node), str(peer)))) for node in peers for peer in peers[node]}
    return Graph(sorted({*map(str, peers), *(node for link in links for node in link)}), sorted(map(list, links)))


def read_back(path: str) -> tuple[Graph | None, str]:
    """Returns the graph, or None if the file is refused, and what Banyan has said."""
    done = banyan("topology", path, "-o", "copy.graphml")
    said = " ".join((done.stdout + done.stderr).split())
    assert done.returncode in (0, 2) and "CRITICAL" not in said, done
    if done.returncode:
        return None, said

    root = ElementTree.parse("copy.graphml").getroot()
    label = next((key.get("id") for key in root.iterfind("{*}key") if key.get("attr.name") == "label"), None)
    names = {node.attrib["id"]: node.findtext(f"{{*}}data[@key='{label}']", node.attrib["id"].lstrip("n"))
             for node in root.iterfind("{*}graph/{*}node")}
    links = {tuple(sorted(names[edge.attrib[end]] for end in ("source", "target")))
             for edge in root.iterfind("{*}graph/{*}edge")}
    return Graph(sorted(names.values()), sorted(map(list, links))), said
