# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds wheels for pip (PEP 517).  It needs no other package, so it works without a network.

In the source tree it also builds the program, if its libraries are installed and BANYAN_MODULE_ONLY is not set.
"""
from __future__ import annotations

import base64
import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tarfile
import tempfile
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parent.parent
METADATA = """Metadata-Version: 2.2
Name: banyan-sim
Version: {}
Summary: A simulator of multicast over overlay networks: write protocols, run scenarios and read their results
License: GPL-3.0-or-later
Requires-Python: >=3.9
Provides-Extra: tables
Requires-Dist: pandas; extra == "tables"
"""
WHEEL = "Wheel-Version: 1.0\nGenerator: banyan\nRoot-Is-Purelib: {}\nTag: {}\n"
ANYWHERE = "py3-none-any"
# pip always shows the version, and does not take a wheel with another version for one that is installed already.
WITHOUT_PROGRAM = "+module.only"
MANUAL = ("README.md", "LICENSE", ".github/RELEASES.md", ".github/UPGRADING.md", ".github/CONTRIBUTING.md",
          "sim/README.md", "sim/engine.md", "tests/README.md")


def _version() -> str:
    installed = HERE / "VERSION"
    if installed.exists():
        return installed.read_text().strip()
    return str(re.findall(r'BANYAN_VERSION "(.*)"', (HERE / "../experiment/version.h").read_text("utf-8"))[0])


def _licence() -> bytes:
    installed = HERE / "LICENSE"
    return (installed if installed.exists() else SOURCE / "LICENSE").read_bytes()


def _write(directory: str, files: dict[str, bytes], tag: str = ANYWHERE) -> str:
    """Write a wheel, always the same bytes for the same files.  Names that begin with INFO/ describe the package."""
    version = _version() + (WITHOUT_PROGRAM if tag == ANYWHERE else "")
    stem = f"banyan_sim-{version}"
    files["INFO/METADATA"] = METADATA.format(version).encode()
    files["INFO/WHEEL"] = WHEEL.format(str(tag == ANYWHERE).lower(), tag).encode()
    files["INFO/licenses/LICENSE"] = _licence()
    order = sorted(files, key=lambda path: (path.startswith("INFO/"), path))
    files = {re.sub("^INFO/", f"{stem}.dist-info/", path): files[path] for path in order}

    record = ""
    for path, data in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(data)}\n"
    files[f"{stem}.dist-info/RECORD"] = f"{record}{stem}.dist-info/RECORD,,\n".encode()

    name = f"{stem}-{tag}.whl"
    with zipfile.ZipFile(Path(directory, name), "w") as wheel:
        for path, data in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (0o100755 if data.startswith(b"\x7fELF") else 0o100644) << 16
            wheel.writestr(entry, data, zipfile.ZIP_DEFLATED)
    return name


def _files(directory: Path, name: str) -> dict[str, bytes]:
    """Return the files below a directory under the prefix `name`, without hidden files, caches and results."""
    paths = {path.relative_to(directory): path for path in directory.rglob("*") if path.is_file()}
    return {f"{name}/{short}": path.read_bytes() for short, path in paths.items()
            if not any(part.startswith(".") or part in ("__pycache__", "results") for part in short.parts)}


def write_with_program(directory: str, built: Path, tag: str, licences: Path | None = None) -> str:
    """Write a wheel with the program.  `built` has bin/ with the files of library.mk, and perhaps lib/."""
    files = {**_files(HERE / "banyan", "banyan"), **_files(built, "banyan_sim")}
    for data in "scenarios", "topologies", "plots", "sim/docs":
        files.update(_files(SOURCE / data, f"banyan_sim/share/banyan/{data}"))
    files.update({f"banyan_sim/share/banyan/{page}": (SOURCE / page).read_bytes() for page in MANUAL})
    files["banyan_sim/__init__.py"] = (HERE / "launcher.py").read_bytes()
    files["INFO/entry_points.txt"] = b"[console_scripts]\nbanyan = banyan_sim:main\n"
    return _write(directory, {**files, **(_files(licences, "INFO/licenses") if licences else {})}, tag)


def _say(text: str) -> None:
    """Tell the user.  pip shows our output only with -v, so write to the terminal too."""
    print(f"note: {text}", file=sys.stderr, flush=True)
    try:
        with open("/dev/tty", "w", encoding="utf-8") as terminal:
            print(f"\nnote: {text}", file=terminal)
    except OSError:
        pass


def _make(*words: str) -> list[str]:
    return ["make", "-s", "-C", str(SOURCE), *words]


def _obstacle() -> str:
    """Return why the program cannot be built, or nothing."""
    if os.environ.get("BANYAN_MODULE_ONLY"):
        return "BANYAN_MODULE_ONLY is set"
    if not (HERE / "library.mk").exists() or not (SOURCE / "Makefile").exists():
        return "its source is not in this directory"
    if sys.platform != "linux":
        return "it runs only on Linux"
    if not shutil.which("make"):
        return "make is missing"

    missing = subprocess.run(_make("missing"), check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines()
    return f"these are missing: {', '.join(missing)}; install them (see sim/docs/install.md)" if missing else ""


def _build_program(directory: str) -> str:
    headers = Path(sysconfig.get_path("include"))
    # make cannot use paths with spaces, so it gets a link to the headers.
    scratch = None if re.fullmatch(r"[\w/.-]+", tempfile.gettempdir()) else "/tmp"
    with tempfile.TemporaryDirectory(dir=scratch) as build, tempfile.TemporaryDirectory() as built:
        Path(build, "python").symlink_to(headers)
        hosts = f"{sys.implementation.cache_tag}{sys.abiflags}={build}/python"
        if not (headers / "Python.h").exists():
            hosts = ""
            _say("the headers of this Python are missing (Debian: python3-dev), so protocols in Python cannot run")

        _say("compiling the program banyan, which takes some minutes")
        subprocess.run(_make("library", f"BUILD={build}", f"HOSTS={hosts}", "MPI="), check=True)
        Path(built, "bin").mkdir()
        for library in Path(build).glob("*.so"):
            shutil.copy(library, Path(built, "bin"))

        python = "cp{}{}".format(*sys.version_info)
        system = sysconfig.get_platform().replace("-", "_")
        return write_with_program(directory, Path(built), f"{python}-{python}{sys.abiflags}-{system}")


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    obstacle = _obstacle()
    if not obstacle:
        return _build_program(wheel_directory)
    _say(f"installing only the module banyan, without the program, because {obstacle}")
    return _write(wheel_directory, _files(HERE / "banyan", "banyan"))


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    """Write the source of the module.  That of the program is outside this directory."""
    _say("the source distribution has only the module banyan, without the program")
    version = _version() + WITHOUT_PROGRAM
    files = {name: (HERE / name).read_bytes() for name in ("backend.py", "pyproject.toml")}
    files.update(_files(HERE / "banyan", "banyan"))
    files.update({"VERSION": _version().encode(), "LICENSE": _licence(), "PKG-INFO": METADATA.format(version).encode()})

    stem = f"banyan_sim-{version}"
    with tarfile.open(Path(sdist_directory, f"{stem}.tar.gz"), "w:gz", format=tarfile.PAX_FORMAT) as archive:
        for path, data in sorted(files.items()):
            entry = tarfile.TarInfo(f"{stem}/{path}")
            entry.size = len(data)
            archive.addfile(entry, io.BytesIO(data))
    return f"{stem}.tar.gz"


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    _say("installing only the module banyan, without the program, because the installation is editable; make builds it")
    return _write(wheel_directory, {"banyan.pth": f"{HERE}\n".encode()})
