# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a NetworkX graph the overlay of a scenario."""
from __future__ import annotations

import numbers
import re
from typing import Any, Callable, Iterable, Mapping
from xml.etree import ElementTree

from ._settings import with_keys, without_keys, written_keys
from .results import Error

_NAME = "LABEL"     # the reader takes the first attribute called label or name, in any case, for the names of the nodes


def _is_numbered(graph: Any) -> bool:
    """NetworkX reads the numbers in a file as texts, so these count too."""
    return all(isinstance(node, (numbers.Integral, str)) and re.fullmatch(r"0|[1-9][0-9]*", str(node))
               for node in graph.nodes)


def _scalar(value: Any) -> object:
    """Return the value in a NumPy array without dimensions, which cannot be iterated."""
    is_array = getattr(value, "ndim", None) == 0 and hasattr(value, "__iter__")
    return value[()] if is_array else value


def _with_defaults(graph: Any, kind: str, data: Mapping[object, object]) -> dict[object, object]:
    """NetworkX keeps the defaults of GraphML and GEXF apart from the nodes and edges."""
    defaults = getattr(graph, "graph", {}).get(f"{kind}_default")
    if not isinstance(defaults, Mapping):
        return dict(data)
    return {**data, **{name: value for name, value in defaults.items() if name not in data}}


def _cell(value: object) -> str:
    value = _scalar(value)
    if isinstance(value, Iterable) and not isinstance(value, (str, bytes, Mapping)):
        items = [_cell(item) for item in value]
        return f"({', '.join(sorted(items) if isinstance(value, (set, frozenset)) else items)})"
    return re.sub(r"[\x00-\x1f]", " ", str(value))        # XML has no control characters


def _check(graph: Any) -> None:
    if not all(hasattr(graph, name) for name in ("nodes", "edges", "is_directed")):
        raise Error(f"graph: a {type(graph).__name__} is not supported; give a NetworkX graph")
    if not len(graph):
        raise Error("graph: no nodes found; add at least one")

    seen: dict[str, object] = {}
    for node in graph.nodes:
        if seen.setdefault(_cell(node), node) is not node:
            raise Error(f"graph: the nodes {seen[_cell(node)]!r} and {node!r} have the same name; rename one")


def graphml(graph: Any) -> str:
    """Return the graph as GraphML.  networkx.write_graphml() would refuse attributes such as tuples and None."""
    _check(graph)
    root = ElementTree.Element("graphml", xmlns="http://graphml.graphdrawing.org/xmlns")
    body = ElementTree.Element("graph", edgedefault="directed" if graph.is_directed() else "undirected")
    keys: dict[tuple[str, str], str] = {}

    def add(tag: str, ids: dict[str, str], data: Mapping[object, object]) -> None:
        element = ElementTree.SubElement(body, tag, ids)
        for name, value in data.items():
            if value is not None and not (isinstance(value, float) and value != value):
                key = keys.setdefault((tag, _cell(name)), f"d{len(keys)}")
                ElementTree.SubElement(element, "data", key=key).text = _cell(value)

    nodes = {node: _with_defaults(graph, "node", data) for node, data in graph.nodes(data=True)}
    has_labels = any(str(name).lower() in ("label", "name") for data in nodes.values() for name in data)
    for node in sorted(nodes, key=int) if _is_numbered(graph) else nodes:
        add("node", {"id": _cell(node)}, {_NAME: node if has_labels else None, **nodes[node]})
    for a, b, data in graph.edges(data=True):
        add("edge", {"source": _cell(a), "target": _cell(b)}, _with_defaults(graph, "edge", data))

    for (tag, name), key in keys.items():
        ElementTree.SubElement(root, "key", {"id": key, "for": tag, "attr.name": name, "attr.type": "string"})
    root.append(body)
    ElementTree.indent(root)
    return ElementTree.tostring(root, "unicode") + "\n"


def use_graph(graph: Any, path: str, scenario: str, changed: set[str], known: Callable[[str, set[str]], set[str]],
              is_alone: bool) -> tuple[str, list[str]]:
    """Return the scenario and the options that use the graph in the file `path`.  `changed` has the keys of `set`.

    `known(scenario, keys)` returns those of the keys that the kind in [overlay] has.  If that kind is built on a mesh,
    as a spanning tree is, the graph becomes that mesh.
    `is_alone`: the experiment has no other scenario, to which the options would apply too.
    """
    keys = {"kind": "file", "path": path}
    if _is_numbered(graph) and max(map(int, graph.nodes)) >= len(graph):
        keys["numbers"] = "file"

    written = written_keys(scenario, "overlay")
    of_old_kind = known(scenario, written | {"mesh"})
    if "mesh" in of_old_kind | written:
        keys["mesh"] = keys.pop("kind")

    has_other_overlays = re.search(r"^\s*overlay\.(kind|mesh)\b", scenario, re.M | re.I)
    if not (has_other_overlays or "mesh" in written or changed & {"overlay.kind", "overlay.mesh"}):
        if is_alone:
            return scenario, [f"--set=overlay.{key}={value}" for key, value in keys.items()]

        # Like --set, the new kind drops the keys that only the old one has.
        edited = with_keys(scenario, "overlay", keys)
        return without_keys(edited, "overlay", of_old_kind - known(edited, of_old_kind)), []

    # --set would replace these overlays.  They keep their kinds, and get the nodes of the graph.
    if "node-table" not in written:
        has_own_ids = any("id" in _with_defaults(graph, "node", data) for _, data in graph.nodes(data=True))
        keys["node-table"] = f"table({path}, name = {'file id' if has_own_ids else 'id'})"
    return with_keys(scenario, "overlay", keys), []
