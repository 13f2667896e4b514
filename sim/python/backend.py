# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the wheel of the package for pip (PEP 517).  It needs no other package, so it works without a network."""
from __future__ import annotations

import base64
import hashlib
import re
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
METADATA = """Metadata-Version: 2.1
Name: banyan
Version: {}
Summary: Write protocols for the simulator Banyan, run scenarios and read their results
License: GPL-3.0-or-later
Requires-Python: >=3.9
Provides-Extra: tables
Requires-Dist: pandas; extra == "tables"
"""
WHEEL = "Wheel-Version: 1.0\nGenerator: banyan\nRoot-Is-Purelib: true\nTag: py3-none-any\n"


def _version() -> str:
    installed = HERE / "VERSION"
    if installed.exists():
        return installed.read_text().strip()
    return str(re.findall(r'BANYAN_VERSION "(.*)"', (HERE / "../experiment/version.h").read_text("utf-8"))[0])


def _write(directory: str, files: dict[str, bytes]) -> str:
    stem = f"banyan-{_version()}"
    files[f"{stem}.dist-info/METADATA"] = METADATA.format(_version()).encode()
    files[f"{stem}.dist-info/WHEEL"] = WHEEL.encode()
    record = ""
    for path, data in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(data)}\n"
    files[f"{stem}.dist-info/RECORD"] = f"{record}{stem}.dist-info/RECORD,,\n".encode()
    name = f"{stem}-py3-none-any.whl"
    with zipfile.ZipFile(Path(directory, name), "w") as wheel:
        for path, data in files.items():
            wheel.writestr(path, data)
    return name


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    paths = sorted(path for path in (HERE / "banyan").iterdir() if path.is_file())
    return _write(wheel_directory, {f"banyan/{path.name}": path.read_bytes() for path in paths})


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write(wheel_directory, {"banyan.pth": f"{HERE}\n".encode()})
