# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts what .ci/wheel/build has compiled into a wheel, with the libraries that it needs and their licences.

usage: pack.py DIRECTORY TAG.  `auditwheel repair` cannot do this: it expects GLib on every system.
"""
from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import backend

ON_EVERY_SYSTEM = "libgcc_s.so.1"       # and those of glibc, which are not in the environment
LINKED_STATICALLY = "libgsl.a"
SOURCES = """The wheel contains these programs and libraries; Debian and conda-forge publish their source.
Their licences are in the directories here.  .ci/wheel/ in the source of Banyan builds the wheel from them.

"""


def _patchelf(*words: str | Path) -> list[str]:
    return subprocess.run(["patchelf", *words], check=True, stdout=subprocess.PIPE, text=True).stdout.split()


def _licence_texts(package: dict[str, Any]) -> list[Path]:
    unpacked = Path(package["extracted_package_dir"])
    paths = [*unpacked.glob("info/licenses/**/*"), *unpacked.glob("share/doc/*/LICEN[CS]E*")]
    return sorted(path for path in paths if path.is_file())


def _debian_origin(title: str) -> str:
    name, _, version = title.partition("_")
    return f"{name}: Debian's package {name}, version {version}; its source: apt-get source {name}"


def _conda_origin(library: str, package: dict[str, Any]) -> str:
    """Name the source package of a library: one feedstock of conda-forge can build several packages."""
    about = json.loads(Path(package["extracted_package_dir"], "info/about.json").read_text())
    feedstock = about.get("extra", {}).get("remote_url") or "info/recipe in that package"
    return (f"{library}: conda-forge's package {package['name']}, version {package['version']}, "
            f"build {package['build']}; {package['license']}; its source: {feedstock}")


class Bundle:
    """The directories bin/, fonts/ and lib/ of the wheel, and its licences."""

    def __init__(self, work: Path, into: Path) -> None:
        self.work, self.built, self.licences = work, into / "built", into / "licenses"
        self.packages = [json.loads(path.read_text()) for path in sorted(work.glob("tools/conda-meta/*.json"))]
        shutil.copytree(work / "parts/licenses", self.licences)
        self.origins = {_debian_origin(path.name) for path in self.licences.iterdir()}
        for directory in "bin", "lib":
            (self.built / directory).mkdir(parents=True)
        shutil.copytree(work / "parts/fonts", self.built / "fonts")

    def credit(self, name: str) -> Path:
        """Add the licence of the package that has this library, and return the library as the package has it.

        The copy in the environment would contain paths of this machine.
        """
        path = f"lib/{(self.work / 'tools/lib' / name).resolve().name}"
        package = next(package for package in self.packages if path in package["files"])
        unpacked, title = Path(package["extracted_package_dir"]), f"{package['name']}_{package['version']}"
        texts = _licence_texts(package)
        if not texts and "GPL" in package["license"]:       # json-glib has only a dead link; the text is that of GLib
            same = (_licence_texts(other) for other in self.packages if other["license"] == package["license"])
            texts = next(filter(None, same), [])
        if not texts and package["license"] not in ("blessing", "Unlicense"):       # SQLite is in the public domain
            sys.exit(f"{unpacked} has no licence")
        for text in texts:
            (self.licences / title).mkdir(exist_ok=True)
            shutil.copy(text, self.licences / title)
        self.origins.add(_conda_origin(name, package))
        return unpacked / path

    def add(self, source: Path, target: Path) -> None:
        """Copy a file and the libraries that it needs.  They get new names, so that no other package uses them."""
        shutil.copy(source, target)
        target.chmod(0o755)
        subprocess.run(["strip", "--strip-unneeded", target], check=True)
        for name in _patchelf("--print-needed", target):
            own, library = self.work / "parts/lib" / name, self.work / "tools/lib" / name
            if name == ON_EVERY_SYSTEM or not library.exists():
                continue
            copy = self.built / "lib" / f"libbanyan-{library.resolve().name[3:]}"
            if not copy.exists():
                self.add(own if own.exists() else self.credit(name), copy)
                _patchelf("--set-soname", copy.name, copy)
            _patchelf("--replace-needed", name, copy.name, target)
        _patchelf("--remove-rpath", target)
        _patchelf("--force-rpath", "--set-rpath", "$ORIGIN/../lib:$ORIGIN", target)


def main(work: Path, tag: str) -> None:
    with tempfile.TemporaryDirectory() as directory:
        bundle = Bundle(work, Path(directory))
        for program in *sorted(work.glob("objects/*.so")), work / "parts/bin/gnuplot":
            bundle.add(program, bundle.built / "bin" / program.name)
        bundle.credit(LINKED_STATICALLY)
        (bundle.licences / "BUNDLED.txt").write_text(SOURCES + "\n".join(sorted(bundle.origins)) + "\n")
        print(work / backend.write_with_program(str(work), bundle.built, tag, bundle.licences))


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2])
