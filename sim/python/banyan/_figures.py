# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures that show themselves in a notebook."""
from __future__ import annotations

import os
from typing import Any, List, Sequence

from .results import Error, _absolute, call


class Figure:
    """One figure of `banyan plot`."""

    def __init__(self, name: str, svg: str, caption: str, results: str | Sequence[str] = "") -> None:
        self.name = name        # that of its [plot] section
        self.svg = svg
        self.caption = caption  # in Markdown
        self._results = [results] if isinstance(results, str) else results    # or their scenario files

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write the figure to a file that ends with .svg, .pdf or .png, or its data to one that ends with .tsv."""
        import pathlib
        import tempfile
        file = pathlib.Path(path)
        ending = file.suffix.lower()
        if ending not in (".svg", ".pdf", ".png", ".tsv"):
            raise Error(f"cannot save a figure as '{file.name}'; use a name that ends with .svg, .pdf, .png or .tsv")

        if ending == ".svg":
            file.write_text(self.svg, "utf-8")
            return

        with tempfile.TemporaryDirectory(prefix="banyan-") as scratch:
            _draw(self._results, scratch, "svg" if ending == ".tsv" else f"svg,{ending[1:]}")
            again = pathlib.Path(scratch, f"{self.name}.svg")
            if not again.exists() or again.read_text("utf-8") != self.svg:
                raise Error(f"the results of {', '.join(self._results)} have changed; call figures() again")
            drawn = pathlib.Path(scratch, "data" if ending == ".tsv" else "", self.name + ending)
            file.write_bytes(drawn.read_bytes())

    def _repr_svg_(self) -> str:
        return self.svg

    def __repr__(self) -> str:
        return f"<banyan figure {self.name}>"


class Figures(List[Figure]):
    """A list of figures.  The name of a figure also works as an index."""

    _appended: tuple[Figure, ...] = ()      # in the list, but not displayed
    _unlisted: tuple[Figure, ...] = ()      # only available by name

    def _displayed(self) -> list[Figure]:
        return [figure for figure in self if figure not in self._appended]

    def __getitem__(self, index: Any) -> Any:
        if not isinstance(index, str):
            return super().__getitem__(index)
        for figure in (*self, *self._unlisted):
            if figure.name == index:
                return figure
        raise KeyError(f"no figure is called {index}; use one of: {', '.join(figure.name for figure in self)}")

    def _ipython_display_(self) -> None:
        import importlib
        for figure in self._displayed():
            importlib.import_module("IPython.display").display(figure)

    def _repr_html_(self) -> str:
        """For notebooks without IPython.  Each figure is an image, because their ids would collide in one page."""
        import base64
        images = (base64.b64encode(figure.svg.encode()).decode() for figure in self._displayed())
        return "".join(f'<img src="data:image/svg+xml;base64,{image}">' for image in images)


def _draw(results: Sequence[str], directory: str, ending: str) -> tuple[str, str]:
    """Run `banyan plot`, and return its list of files and its notes."""
    done = call(["plot", f"--output={directory}", f"--format={ending}", "--", *results], BANYAN_TEMPORARY="1")
    if done.returncode:
        raise Error(done.stderr.strip() or f"banyan ended with status {done.returncode}")
    return done.stdout, done.stderr


def figures(directory: str | os.PathLike[str] | Sequence[str | os.PathLike[str]]) -> Figures:
    """Draw the figures of stored results, such as those of run(…, output=directory), or of a list of scenario files.

    The [plot] sections of the scenario choose them.  For a paper, a figure has save("NAME.pdf").
    """
    import pathlib
    import sys
    import tempfile
    given = directory if isinstance(directory, (list, tuple)) else [directory]
    paths = [os.fspath(one) for one in given if isinstance(one, (str, os.PathLike))]
    if not paths or len(paths) < len(given):
        raise Error('figures() needs the directory of the results; use run(…, output="results"), and then '
                    'figures("results")')

    with tempfile.TemporaryDirectory(prefix="banyan-") as scratch:
        listed, notes = _draw(paths, scratch, "svg")
        sys.stderr.write(notes)
        found = Figures()
        for path in sorted(pathlib.Path(scratch).glob("*.svg"), key=lambda path: (listed.find(str(path)), path)):
            caption = path.with_suffix(".caption.md")
            text = caption.read_text("utf-8") if caption.exists() else ""
            figure = Figure(path.stem, path.read_text("utf-8"), text, [_absolute(one) for one in paths])
            if path.with_suffix(".by-name").exists():   # so that `a, b = figures(…)` gets those of the [plot] sections
                found._unlisted += (figure,)
            elif str(path) in listed:
                found.append(figure)
            else:
                found._appended += (figure,)

    found.extend(found._appended)
    return found
