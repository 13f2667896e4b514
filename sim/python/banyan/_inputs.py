# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the files that run() generates with the results, so that commands such as `why` can repeat a run."""
from __future__ import annotations

import contextlib
import hashlib
from pathlib import Path

from .results import Error, _absolute


class Inputs:
    """Each file is in a directory named after its content, so it never replaces one that stored runs need."""

    def __init__(self, results: str) -> None:
        self._directory = Path(_absolute(results), "inputs")
        self._created: list[Path] = []      # each path before its parent
        self._stamps = self._result_stamps()

    def _result_stamps(self) -> dict[Path, int]:
        """Return the time of the last change of each database.  A search has its own in a subdirectory."""
        results = self._directory.parent
        found = [*results.glob("results.db"), *results.glob("*/results.db")]
        return {path: path.lstat().st_mtime_ns for path in found}

    def add(self, name: str, text: str) -> str:
        """Write a file, and return its absolute path."""
        data = text.encode(errors="replace")
        path = self._directory / hashlib.sha256(data).hexdigest()[:12] / name
        if any(part.is_symlink() for part in (path, path.parent, self._directory)):
            raise Error(f"{path} is behind a symbolic link; remove the link, or use another output directory")

        self._created[:0] = [part for part in (path, *path.parents) if not part.exists()]
        try:
            path.parent.mkdir(parents=True, exist_ok=True)
            if not path.exists() or path.read_bytes() != data:
                path.write_bytes(data)
        except OSError as error:
            raise Error(f"cannot write {path}: {error.strerror}") from None
        return str(path)

    def discard(self) -> None:
        """Remove what add() has created, unless the command stored runs before it failed."""
        if self._result_stamps() != self._stamps:
            return

        for path in self._created:
            with contextlib.suppress(OSError):
                if path.is_dir():
                    path.rmdir()
                else:
                    path.unlink()
