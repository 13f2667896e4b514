# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures that show themselves in a notebook."""
from __future__ import annotations

import os
from typing import Any, List

from .results import Error, call


class Figure:
    """One figure of `banyan plot`."""

    def __init__(self, name: str, svg: str, caption: str) -> None:
        self.name = name        # that of its [plot] section
        self.svg = svg
        self.caption = caption  # in Markdown

    def _repr_svg_(self) -> str:
        return self.svg

    def __repr__(self) -> str:
        return f"<banyan figure {self.name}>"


class Figures(List[Figure]):
    """A list of figures.  The name of a figure also works as an index."""

    def __getitem__(self, index: Any) -> Any:
        if not isinstance(index, str):
            return super().__getitem__(index)
        for figure in self:
            if figure.name == index:
                return figure
        raise KeyError(f"no figure is called {index}; use one of: {', '.join(figure.name for figure in self)}")

    def _ipython_display_(self) -> None:
        import importlib
        for figure in self:
            importlib.import_module("IPython.display").display(figure)

    def _repr_html_(self) -> str:
        """For notebooks without IPython.  Each figure is an image, because their ids would collide in one page."""
        import base64
        images = (base64.b64encode(figure.svg.encode()).decode() for figure in self)
        return "".join(f'<img src="data:image/svg+xml;base64,{image}">' for image in images)


def figures(directory: str | os.PathLike[str]) -> Figures:
    """Draw the figures of stored results, such as those of run(…, output=directory).

    The [plot] sections of the scenario choose them.  To get files for a paper, use `banyan plot`.
    """
    import pathlib
    import sys
    import tempfile
    if not isinstance(directory, (str, os.PathLike)):
        raise Error('figures() needs the directory of the results; use run(…, output="results"), and then '
                    'figures("results")')
    with tempfile.TemporaryDirectory(prefix="banyan-") as scratch:
        done = call(["plot", f"--output={scratch}", "--", os.fspath(directory)])
        if done.returncode:
            raise Error(done.stderr.strip() or f"banyan ended with status {done.returncode}")
        sys.stderr.write(done.stderr)
        found = Figures()
        for path in sorted(pathlib.Path(scratch).glob("*.svg"), key=lambda path: (done.stdout.find(str(path)), path)):
            caption = path.with_suffix(".caption.md")
            text = caption.read_text("utf-8") if caption.exists() else ""
            found.append(Figure(path.stem, path.read_text("utf-8"), text))
        return found
