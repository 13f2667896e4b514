# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds in the code of a plug-in the files that its methods may import or read, so that a change is noticed."""
from __future__ import annotations

import ast
import os
from typing import Iterable, Iterator


def _called(node: ast.Call) -> str:
    return str(getattr(node.func, "id", getattr(node.func, "attr", "")))


def _text(node: ast.expr) -> str | None:
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else None


def _module_files(directory: str, name: str) -> Iterator[str]:
    """Yield the places of a module and of its packages, whether they exist or not."""
    for part in filter(None, name.split(".")):
        if not os.path.isdir(directory):
            return
        directory = os.path.join(directory, part)
        yield from (f"{directory}.py", f"{directory}/__init__.py")


def _imported(node: ast.AST, file: str, directories: Iterable[str]) -> Iterator[str]:
    names: list[str | None] = []
    level = getattr(node, "level", 0)
    if isinstance(node, ast.Import):
        names = [alias.name for alias in node.names]
    elif isinstance(node, ast.ImportFrom):
        names = [f"{node.module or ''}.{alias.name}" for alias in node.names]
    elif isinstance(node, ast.Call) and node.args and _called(node) in ("import_module", "__import__"):
        names = [_text(node.args[0])]

    for name in names:
        for directory in [os.path.normpath(file + "/.." * level)] if level else directories:
            if name is None:            # a computed name can mean any module
                yield from (f"{directory}/{entry}" for entry in os.listdir(directory) if entry.endswith(".py"))
            else:
                yield from _module_files(directory, name)


def _opened(node: ast.AST) -> str | None:
    """Return the name in a call such as open("rules.txt"), unless the file is written."""
    if not isinstance(node, ast.Call) or not node.args or _called(node) != "open":
        return None
    modes = [*node.args[1:2], *(keyword.value for keyword in node.keywords if keyword.arg == "mode")]
    return _text(node.args[0]) if all(_text(mode) in ("r", "rt", "rb") for mode in modes) else None


def _names(statements: list[ast.stmt]) -> set[str]:
    return {node.id for statement in statements for node in ast.walk(statement) if isinstance(node, ast.Name)}


def _is_main_block(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.If) and ast.unparse(statement.test) == "__name__ == '__main__'"


def _nodes(file: str, is_plugin: bool) -> Iterable[ast.AST]:
    """Leave out what only runs as a script, because that may read the results."""
    try:
        with open(file, "rb") as source:
            body = ast.parse(source.read()).body
    except (OSError, SyntaxError, ValueError):          # a run that imports it reports this
        return ()

    script = [one for one in body if _is_main_block(one)]
    body = [one for one in body if one not in script]
    decorated = {one.name for one in body if isinstance(one, ast.FunctionDef) and one.decorator_list}
    used = _names(body) | (decorated - _names(script))      # a decorator can put its function into a table
    body = [one for one in body if not (is_plugin and isinstance(one, ast.FunctionDef)) or one.name in used]
    return (node for statement in body for node in ast.walk(statement))


def files_of_runs(loaded: list[str], directories: set[str]) -> list[str]:
    """Return the paths that a plug-in and its modules (`loaded`) refer to, also through modules in `directories`."""
    found, pending = set(loaded), list(loaded)
    while pending:
        file = pending.pop()
        for node in _nodes(file, file == loaded[0]):
            modules = set(_imported(node, file, directories)) - found
            pending += filter(os.path.isfile, modules)
            found.update(modules, filter(None, [_opened(node)]))
    return sorted(found - set(loaded))
