# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a plug-in for classes of a notebook or script: their text, and that of everything that they use."""
from __future__ import annotations

import ast
import builtins
import contextlib
import inspect
import io
import linecache
import os
import re
import symtable
import sys
import textwrap
import types
from typing import Any, Iterator

from ._snapshots import StablePickler, changed_attributes
from .results import Error

_MUTATORS = "add|append|clear|discard|extend|fill|insert|pop|remove|reverse|setdefault|sort|update"


def _texts() -> Iterator[str]:
    """Yield the cells that have run, the latest first; or the script."""
    main = vars(sys.modules["__main__"])
    yield from reversed(main.get("_ih", ()))
    yield "".join(linecache.getlines(main.get("__file__", "")))
    words = getattr(sys, "orig_argv", [])
    if sys.argv[:1] == ["-c"] and words:
        yield words[-len(sys.argv)]


def _functions(value: Any) -> list[types.FunctionType]:
    parts = vars(value).values() if isinstance(value, type) else [value]
    inner = [inspect.unwrap(getattr(part, "__func__", getattr(part, "fget", part))) for part in parts]
    return [one for one in inner if isinstance(one, types.FunctionType) and one.__module__ == value.__module__]


def _statements(text: str, name: str) -> list[ast.stmt]:
    """Return the statements that define a name, the last one first."""
    try:
        tree = ast.parse(text)
    except (SyntaxError, ValueError):
        return []
    found = [node for node in ast.walk(tree) if isinstance(node, (ast.ClassDef, ast.FunctionDef)) and node.name == name
             or isinstance(node, ast.Assign) and any(getattr(target, "id", None) == name for target in node.targets)]
    return sorted(found, key=lambda node: -node.lineno)


def _lines(text: str, node: ast.stmt) -> str:
    first = min(part.lineno for part in [node, *getattr(node, "decorator_list", [])])
    lines = textwrap.dedent("\n".join(text.split("\n")[first - 1:node.end_lineno]))
    is_alone = [ast.dump(one) for one in _statements(lines, getattr(node, "name", ""))[-1:]] == [ast.dump(node)]
    return lines if is_alone else ast.unparse(node)     # the lines keep the comments, which are the help of keys


def _definition(value: Any, name: str) -> str:
    """Return the text of a class or function.  Its code tells the cell, if it has any."""
    for function in _functions(value):
        text, line = "".join(linecache.getlines(function.__code__.co_filename)), function.__code__.co_firstlineno
        for node in _statements(text, name):
            if min(part.lineno for part in [node, *getattr(node, "decorator_list", [])]) <= line <= \
                    (node.end_lineno or 0):
                return _lines(text, node)

    for text in _texts():
        for node in _statements(text, name):
            return _lines(text, node)
    raise Error(f"the text of {name} was not found; define it in a cell or in a file")


def _global_names(table: symtable.SymbolTable) -> Iterator[str]:
    """A class body also reads globals whose names it sets, as in `fanout: int = fanout`."""
    for symbol in table.get_symbols():
        if symbol.is_referenced() and (symbol.is_global() or not isinstance(table, symtable.Function)):
            yield symbol.get_name()
    for child in table.get_children():
        yield from _global_names(child)


def _is_literal(value: Any) -> bool:
    try:
        copy = ast.literal_eval(repr(value))
    except (SyntaxError, ValueError, TypeError):
        return False
    return type(copy) is type(value) and bool(copy == value)


def _literal_text(value: Any) -> str:
    """Like repr(), but with sorted sets of strings, because their order differs from process to process."""
    text = repr(value)
    tree = ast.parse(text if "{" in text else "")
    sets = [node for node in ast.walk(tree) if isinstance(node, ast.Set) and "'" in ast.unparse(node)]
    for node in sets:
        node.elts.sort(key=ast.unparse)
    return ast.unparse(tree) if sets else text


def is_local(value: Any) -> bool:
    """True for a class or function that the simulator cannot import."""
    return isinstance(value, (type, types.FunctionType)) and (
        value.__module__ == "__main__" or "<locals>" in value.__qualname__
        or not getattr(sys.modules.get(value.__module__), "__spec__", None))


def _class_body(text: str) -> dict[str, ast.AST]:
    """Return the function, class or expression that the text of a class gives to each name."""
    found: dict[str, ast.AST] = {}
    for node in getattr(ast.parse(text).body[0], "body", ()):
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            found[node.name] = node
        elif isinstance(node, (ast.Assign, ast.AnnAssign)) and node.value:
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            found.update({target.id: node.value for target in targets if isinstance(target, ast.Name)})
    return found


def _used_in_body(text: str) -> set[str]:
    """Return the names that a class uses outside of its methods, for example to fill a table of handlers."""
    parts = [part for node in getattr(ast.parse(text).body[0], "body", ())
             for part in (node.decorator_list if isinstance(node, ast.FunctionDef) else [node])]
    return {node.id for part in parts for node in ast.walk(part)
            if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)}


def _nodes_of_cells(name: str, closed: tuple[type, ...]) -> Iterator[ast.AST]:
    """Walk through the cells that mention a name, but not into definitions of the `closed` types."""
    pending: list[ast.AST] = []
    for text in _texts():
        with contextlib.suppress(SyntaxError, ValueError):
            pending += [ast.parse(text)] if name in text else []

    while pending:
        node = pending.pop()
        pending += [] if isinstance(node, closed) else ast.iter_child_nodes(node)
        yield node


def _mutated_attributes(name: str, kind: type) -> set[str]:
    """Without a snapshot of the class, only calls such as Helper.peers.append(3) reveal a change in place."""
    changed = changed_attributes(kind)
    if changed is not None:
        return changed

    calls = [node for node in _nodes_of_cells(name, (ast.ClassDef, ast.FunctionDef)) if isinstance(node, ast.Call)]
    pattern = rf"^{name}\.(\w+)[^(]*\.(?:{_MUTATORS})(?:_\w+)?$"
    return {attribute for call in calls for attribute in re.findall(pattern, ast.unparse(call.func))}


def _assigned_attributes(name: str) -> set[str]:
    """Return the attributes of a class that a cell sets, indexes or deletes outside of any class."""
    found = set()
    for node in _nodes_of_cells(name, (ast.ClassDef,)):
        if isinstance(getattr(node, "ctx", None), (ast.Store, ast.Del)):
            found.update(re.findall(rf"^{name}\.(\w+)", ast.unparse(node)))
        elif isinstance(node, ast.Call):
            found.update(re.findall(rf"^(?:set|del)attr\({name}, '(\w+)'", ast.unparse(node)))
    return found


def _constant(expression: ast.expr) -> Any:
    """Like ast.literal_eval(), but also for expressions such as list(range(3)).  Other names raise NameError."""
    containers = {kind.__name__: kind for kind in (dict, frozenset, list, range, set, tuple)}
    return eval(compile(ast.Expression(expression), "", "eval"), {"__builtins__": containers})


def _may_differ(kind: type, value: Any, written: ast.AST | None) -> bool:
    """Compare an attribute with its text, which reveals setattr() and changes in place."""
    if isinstance(value, (int, float, str)) and _is_literal(value):
        return True
    if isinstance(written, ast.expr):
        try:
            literal = _constant(written)
        except (AttributeError, NameError, ValueError, TypeError):
            return False                # each run computes it again
        if not (_is_literal(literal) or isinstance(literal, (frozenset, range))):
            return False                # such as a lambda, which cannot be compared
        return repr(value) != repr(literal) and not (_is_literal(value) and value == literal)

    is_foreign = is_local(value) and not value.__qualname__.startswith(f"{kind.__qualname__}.")
    return _is_literal(value) or is_foreign and not getattr(written, "decorator_list", None)


def _pickled(value: Any) -> bytes:
    file = io.BytesIO()
    StablePickler(file, 4).dump(value)
    return file.getvalue()


class _Writer:
    def __init__(self) -> None:
        self.parts: list[str] = []
        self.written: dict[str, Any] = {}
        self.modules: set[str] = set()

    def add(self, name: str, value: Any) -> None:
        if name in self.written:
            if self.written[name] is not value and is_local(value):
                raise Error(f"two different things are called {name}; run the cells that use it again")
            return

        self.written[name] = value
        if isinstance(value, types.ModuleType):
            self.modules.add(value.__name__)
            self.parts.append(f"import {value.__name__} as {name}")
        elif is_local(value):
            self.define(name, value)
        elif _is_literal(value):
            self.parts.append(f"{name} = {_literal_text(value)}")
        else:
            self.copy(name, value)

    def copy(self, name: str, value: Any) -> None:
        try:
            data = _pickled(value)
        except Exception:               # a library can raise anything here
            data = None
        if data is None or b"__main__" in data:
            raise Error(f"the class uses the variable {name}, but a {type(value).__name__} like this cannot be copied "
                        "to the simulator; create it in a method, such as start()")

        self.modules.add(str(getattr(value, "__module__", "")))
        self.parts.append(f"{name} = __import__('pickle').loads({data!r})")

    def define(self, name: str, value: Any) -> None:
        own = value.__name__ if value.__name__.isidentifier() else name         # a lambda has no name
        if own != name:
            self.add(own, value)
            self.parts.append(f"{name} = {own}")
            return

        text = _definition(value, name)
        known = dict(getattr(sys.modules.get(value.__module__), "__dict__", {}))
        known.update({base.__name__: base for base in getattr(value, "__bases__", ()) if is_local(base)})
        for function in _functions(value):
            for variable, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
                if variable != "__class__":
                    known[variable] = cell.cell_contents

        for used in dict.fromkeys(_global_names(symtable.symtable(text, name, "exec"))):
            if used in known and used[:2] != "__" and known[used] is not getattr(builtins, used, self):
                self.add(used, known[used])
        self.import_parts(text, known)
        self.parts.append(f"\n{text}\n")
        if isinstance(value, type):
            self.keep_changes(name, value, text)

    def import_parts(self, text: str, known: dict[str, Any]) -> None:
        """After `import a.b`, the name is `a`, and `import a` alone may not load `b`."""
        for node in ast.walk(ast.parse(text)):
            first, _, rest = ast.unparse(node).partition(".") if isinstance(node, ast.Attribute) else ("", "", "")
            if isinstance(known.get(first), types.ModuleType) and f"{known[first].__name__}.{rest}" in sys.modules:
                self.parts.append(f"__import__({known[first].__name__ + '.' + rest!r})")

    def keep_changes(self, name: str, kind: type, text: str) -> None:
        """A later cell may have changed an attribute, as in Mine.fanout = 5."""
        is_plugin = any(base.__module__.startswith("banyan.") for base in kind.__mro__)
        body, used, assigned = _class_body(text), _used_in_body(text), _assigned_attributes(name)
        mutated = _mutated_attributes(name, kind)
        for attribute, value in vars(kind).items():
            is_filled_by_body = attribute in used and isinstance(value, (dict, list)) and not _is_literal(value)
            is_comparable = is_plugin and attribute[:2] != "__" and not is_filled_by_body
            if attribute in assigned or is_comparable and _may_differ(kind, value, body.get(attribute)):
                self.assign(f"{name}.{attribute}", value)
            elif attribute in mutated and not self.is_variable(body.get(attribute), value):
                self.assign_or_note(f"{name}.{attribute}", value)

        self.parts += [f"del {name}.{attribute}" for attribute in body
                       if attribute in assigned and attribute not in vars(kind)]

    def is_variable(self, written: ast.AST | None, value: Any) -> bool:
        """True if the text of an attribute only names a variable that has been copied with this value."""
        return isinstance(written, ast.Name) and self.written.get(written.id) is value

    def assign_or_note(self, target: str, value: Any) -> None:
        try:
            self.assign(target, value)
        except Error:
            print(f"note: {target} has changed since its class was defined, but cannot be copied to the simulator; "
                  "make the change in the class", file=sys.stderr)

    def assign(self, target: str, value: Any) -> None:
        if _is_literal(value):
            self.parts.append(f"{target} = {_literal_text(value)}")
        elif not is_local(value):
            self.copy(target, value)
        elif not value.__name__.isidentifier():
            raise Error(f"{target} was set to a lambda, which cannot be copied to the simulator; use a def")
        elif not value.__qualname__.endswith(target):
            self.add(value.__name__, value)
            self.parts.append(f"{target} = {value.__name__}")

    def directories(self) -> list[str]:
        """Return the directories of the user's own modules; the simulator finds the installed ones itself."""
        files = [getattr(sys.modules.get(name.partition(".")[0]), "__file__", None) for name in sorted(self.modules)
                 if name.partition(".")[0] not in ("banyan", *getattr(sys, "stdlib_module_names", ()))]
        found = [os.path.dirname(os.path.abspath(file).removesuffix("/__init__.py")) for file in files if file]
        return [path for path in dict.fromkeys(found)
                if not path.endswith("-packages") and not path.startswith(os.path.dirname(os.__file__))]


def plugin_text(classes: list[type]) -> str:
    """Return a file in which Banyan finds these classes, and no others."""
    writer = _Writer()
    for kind in classes:
        writer.add(kind.__name__, kind)
    head = ["from __future__ import annotations"] * ("annotations" in vars(sys.modules["__main__"]))
    head += [f"__import__('banyan._loader')._loader.search({path!r})" for path in writer.directories()]
    return "\n".join([*head, *writer.parts, f"__banyan_kinds__ = {[kind.__name__ for kind in classes]!r}\n"])
