# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs scenarios and reads their results, for notebooks and scripts.  Needs pandas."""
from __future__ import annotations

import os
import sys
from typing import TYPE_CHECKING, Any, Iterable, Mapping

if TYPE_CHECKING:
    import pandas

# The simulator imports this file for each protocol, so the functions import what only they need.


class Error(Exception):
    """Banyan has refused a scenario, a run has failed, or results cannot be read."""


def _pandas() -> Any:
    try:
        import pandas
    except ImportError:
        raise ImportError("banyan.run() and banyan.load() need pandas: pip install pandas, or apt-get install "
                          "python3-pandas") from None
    return pandas


def _checkout() -> str:
    """Return the directory of the source from which this package comes, if it comes from one."""
    import importlib.metadata
    import json
    import urllib.parse
    source = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    if not os.path.exists(f"{source}/pyproject.toml"):
        try:
            origin = importlib.metadata.distribution("banyan-sim").read_text("direct_url.json")
        except importlib.metadata.PackageNotFoundError:
            origin = None
        if not origin:
            return ""
        source = urllib.parse.unquote(urllib.parse.urlparse(json.loads(origin)["url"]).path)
    return os.path.normpath(f"{source}/../..")


def _program() -> list[str]:
    """Return the words that start the program.  The one that was installed with this package need not be in PATH."""
    import importlib.util
    import shutil
    import sysconfig
    found = os.environ.get("BANYAN")
    launcher = None if found else importlib.util.find_spec("banyan_sim")
    if launcher and launcher.origin:
        return [sys.executable, launcher.origin]
    found = found or shutil.which("banyan", path=sysconfig.get_path("scripts")) or shutil.which("banyan")
    checkout = "" if found else _checkout()
    found = found or (checkout and shutil.which(f"{checkout}/banyan"))
    if not found:
        raise Error("the program banyan was not found, only its Python module is installed; install the wheel, build "
                    "the program with make, or set the variable BANYAN to its path")
    return [found]


def _text(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, (list, tuple, range)):
        return ", ".join(map(_text, value))
    return "off" if value is None else str(value)


def run(scenario: str | os.PathLike[str], plugins: Iterable[str | os.PathLike[str]] | str | os.PathLike[str] = (),
        set: Mapping[str, object] | Iterable[str] = (), *, output: str | os.PathLike[str] | None = None,
        table: str = "runs", jobs: int | None = None, fresh: bool = False) -> pandas.DataFrame:
    """Run a scenario and return a table of its results; see load().

    `set` changes keys, as in {"overlay.nodes": 500, "network.loss": "1 %"}.  The results are kept only if `output`
    names a directory.  A failed [expect] section gives a warning; wrong input and a failed run raise Error.
    """
    import subprocess
    import tempfile
    import warnings
    _pandas()
    files = [plugins] if isinstance(plugins, (str, os.PathLike)) else list(plugins)
    if isinstance(set, Mapping):
        set = [f"{key}={_text(value)}" for key, value in set.items()]
    options = [f"--plugin={os.fspath(file)}" for file in files]
    options += [f"--set={line}" for line in ([set] if isinstance(set, str) else set)]
    options += [f"--jobs={jobs}"] * (jobs is not None) + ["--fresh"] * fresh
    environment = dict(os.environ)
    if sys.prefix != sys.base_prefix:           # a notebook can use an environment without activating it
        environment["VIRTUAL_ENV"] = sys.prefix
    with tempfile.TemporaryDirectory(prefix="banyan-") as scratch:
        directory = os.fspath(output) if output is not None else scratch
        command = [*_program(), "run", "--format=none", f"--output={directory}", *options, "--", os.fspath(scenario)]
        done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                              encoding="utf-8", errors="replace", check=False)
        sys.stdout.write(done.stdout)
        if done.returncode == 3:
            warnings.warn(done.stderr.strip(), stacklevel=2)
        elif done.returncode:
            raise Error(done.stderr.strip() or f"banyan ended with status {done.returncode}")
        else:
            sys.stderr.write(done.stderr)
        return load(directory, table)


def _runs(database: Any) -> pandas.DataFrame:
    import json
    pd = _pandas()
    runs = pd.read_sql_query("SELECT id, variant, point, replication FROM run WHERE id IN (SELECT run FROM metric) "
                             "ORDER BY id", database, index_col="id")
    points = pd.DataFrame([json.loads(point) for point in runs["point"]], index=runs.index)
    metrics = pd.read_sql_query("SELECT run, name, value FROM metric", database)
    columns = metrics.pivot(index="run", columns="name", values="value")
    return pd.concat([runs[["variant"]], points, runs[["replication"]], columns], axis=1).reset_index(drop=True)


def load(directory: str | os.PathLike[str], table: str = "runs") -> pandas.DataFrame:
    """Return a table of stored results.

    "runs" has one row per run, and one column for the variant, each swept key, the replication and each metric.
    "summary" has the mean and the confidence interval of each metric.  Any other name is a table of results.db.
    """
    import contextlib
    import pathlib
    import sqlite3
    pd = _pandas()
    path = pathlib.Path(directory).absolute()
    path = path if path.is_file() else path / "results.db"
    if not path.is_file():
        raise Error(f"{directory} has no results.db; name a directory that `banyan run` has written")
    try:
        if table == "summary":
            return pd.read_csv(path.with_name("summary.csv"), keep_default_na=False, na_values=[""])
        with contextlib.closing(sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True)) as database:
            names = [row[0] for row in database.execute("SELECT name FROM sqlite_master WHERE type IN "
                                                        "('table', 'view') ORDER BY name")]
            if "metric" not in names:
                raise Error(f"{path} does not contain results of Banyan")
            if table == "runs":
                return _runs(database)
            if table not in names:
                raise Error(f"unknown table {table!r}; use one of: {', '.join(['runs', 'summary', *names])}")
            return pd.read_sql_query('SELECT * FROM "{}"'.format(table.replace('"', '""')), database)
    except (sqlite3.Error, OSError) as error:
        raise Error(f"cannot read the results in {directory}: {error}") from None
