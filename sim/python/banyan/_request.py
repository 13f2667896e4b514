# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives scenarios to the program, with their plug-ins and their graph."""
from __future__ import annotations

import copy
import functools
import json
import os
import re
import subprocess
import sys
import textwrap
from typing import Any, Iterable, Mapping, Union

from ._inputs import Inputs
from ._settings import Settings, with_keys
from .results import _EXPECTATION_FAILED, Error, _absolute, call

Scenario = Union[str, "os.PathLike[str]"]   # a file, or a text of several lines

_INVALID_INPUT = 2      # an exit status of the program


def _plugin_files(plugins: Any, inputs: Inputs) -> list[str]:
    """Return the paths of the plug-ins.  Classes that have no file of their own are written to one of `inputs`."""
    from ._cells import is_local, plugin_text
    from ._source import BASES, OURS

    files, classes = [], []
    for one in plugins if isinstance(plugins, Iterable) and not isinstance(plugins, str) else [plugins]:
        if isinstance(one, (str, os.PathLike)):
            files.append(os.fspath(one))
        elif not isinstance(one, type) or not issubclass(one, tuple(BASES.values())) or one in OURS:
            raise Error(f"plugins: {one!r} is not a plug-in; give the name of a file, or your own subclass of "
                        "banyan.Protocol, banyan.Overlay or banyan.Graph")
        elif is_local(one):
            classes.append(one)
        else:
            files.append(str(sys.modules[one.__module__].__file__))

    if classes:
        files.append(inputs.add("notebook.py", plugin_text(classes)))
    return list({os.path.realpath(path): path for path in files}.values())


def _for_notebook(errors: str, scratch: str, forced: bool) -> str:
    """Name arguments in place of options, and files without their temporary directory."""
    text = re.sub(rf"{re.escape(scratch)}/(results/inputs/\w+/)?", "", errors)

    # Once it is given, --force appears only in a command for the shell.
    options = "fresh|update" if forced else "fresh|update|force"
    return re.sub(rf"(?<!\S)--({options})\b", r"\1=True", text).strip()


def _is_text(scenario: Scenario) -> bool:
    return isinstance(scenario, str) and "\n" in scenario


class _File:
    """A scenario.  If it has a text, the program reads that, and uses the path only for names and relative paths."""

    def __init__(self, scenario: Scenario, name_of_text: str) -> None:
        if not isinstance(scenario, (str, os.PathLike)):
            raise Error(f"{scenario!r} is not a scenario; give the name of a file, or a text of several lines")
        self.text = textwrap.dedent(str(scenario)) if _is_text(scenario) else None
        self.path = os.fspath(scenario) if self.text is None else f"{name_of_text}.ini"

    def content(self) -> str:
        if self.text is not None:
            return self.text
        try:
            with open(self.path, encoding="utf-8-sig", errors="surrogateescape") as file:
                return file.read()
        except OSError as error:
            raise Error(f"{self.path}: {error.strerror}") from None

    def rename(self, name: str) -> None:
        self.text = self.content()
        self.path = os.path.join(os.path.dirname(self.path), f"{name.replace('/', '-')}.ini")


def _files(scenarios: Scenario | Iterable[Scenario] | Mapping[str, Scenario]) -> list[_File]:
    if isinstance(scenarios, (str, os.PathLike)) or not isinstance(scenarios, Iterable):
        return [_File(scenarios, "notebook")]

    listed = scenarios.values() if isinstance(scenarios, Mapping) else scenarios
    files = [_File(one, f"notebook{number}") for number, one in enumerate(listed, 1)]
    if not files:
        raise Error("there is no scenario; give at least one file or text")

    for file, name in zip(files, scenarios if isinstance(scenarios, Mapping) else ()):
        file.rename(str(name))
    return files


class Request:
    """Scenarios with their plug-ins and their graph."""

    def __init__(self, scenarios: Any, plugins: Any, inputs: Inputs, scratch: str) -> None:
        self.files = _files(scenarios)
        self.options = [f"--plugin={file}" for file in _plugin_files(plugins, inputs)]
        self.inputs, self.scratch = inputs, scratch

    def _known_overlay_keys(self, file: _File, text: str, keys: set[str]) -> set[str]:
        draft = copy.copy(file)
        draft.text = text
        names = sorted(keys)
        types = self.key_types([f"--set=overlay.{name}=file" for name in names], [draft])
        return {name for name, kind in zip(names, types) if kind["of_file"]}

    def add_graph(self, graph: Any, settings: Settings) -> None:
        from ._graph import graphml, use_graph
        absolute = self.inputs.add("graph.graphml", graphml(graph))
        for file in self.files:
            path = absolute.removeprefix(f"{os.path.dirname(_absolute(file.path))}/")   # so the project can move
            known = functools.partial(self._known_overlay_keys, file)
            file.text, options = use_graph(graph, path, file.content(), settings.keys(), known, len(self.files) == 1)
            self.options += options

    def add_sweep(self, keys: Mapping[str, str]) -> None:
        for file in self.files:
            file.text = with_keys(file.content(), "sweep", keys)

    def _pass_texts(self, files: list[_File]) -> dict[str, str]:
        """Write the texts to files, and return the variables that name these."""
        variables = {}
        for number, file in enumerate(files):
            source = "" if file.text is None else f"{self.scratch}/scenario{number}.ini"
            variables["BANYAN_SCENARIO_FROM" + (f"_{number}" if len(files) > 1 else "")] = source
            if file.text is not None:
                with open(source, "w", encoding="utf-8", errors="surrogateescape") as written:
                    written.write(file.text)
        return variables

    def send(self, words: list[str], files: list[_File] | None = None,
             **variables: str) -> subprocess.CompletedProcess[str]:
        files = files or self.files
        sources = self._pass_texts(files)
        if any(sources.values()) or any(self.scratch in word for word in words):
            variables["BANYAN_TEMPORARY"] = "1"

        done = call([*words, *self.options, "--", *(file.path for file in files)], **sources, **variables)
        if done.returncode == _INVALID_INPUT:
            self.inputs.discard()
        if done.returncode not in (0, _EXPECTATION_FAILED):
            sys.stdout.write(done.stdout)
            errors = _for_notebook(done.stderr, self.scratch, forced="--force" in words)
            raise Error(errors or f"banyan ended with status {done.returncode}")
        return done

    def key_types(self, options: list[str], files: list[_File] | None = None) -> list[dict[str, Any]]:
        output = self.send(["check", *options], files, BANYAN_KEY_TYPES="1").stdout
        _, found, answer = output.rpartition("BANYAN_KEY_TYPES=")
        if not found:
            raise Error("the program banyan is older than this module; install both from the same version")
        return list(json.loads(answer.partition("\n")[0]))
