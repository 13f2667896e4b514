# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds plug-ins that extend a built-in protocol, and runs them."""
import os
import subprocess
import textwrap
from pathlib import Path

from lab import HERE, banyan, run, write

ROOT = Path(HERE).parents[2]
EXAMPLES = ROOT / "scenarios/plug-ins"
HAS_PYTHON = "built without Python" not in banyan("list", "protocols", "--plugin", f"{HERE}/unchanged.py").stderr


def compiled(source):
    glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    library = f"./{Path(source).stem}.so"
    subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-Wall", "-Werror", "-shared", "-fPIC", f"-I{ROOT}/sim",
                    *glib, "-o", library, source], check=True)
    return library


def subclass(body, base="GossipSub"):
    """Write the class Mine; its body begins in line 3."""
    return write("mine.py", f"import banyan\nclass Mine(banyan.{base}):\n" +
                 textwrap.indent(textwrap.dedent(body).strip("\n"), "    ") + "\n")


def small(overlay, nodes, more="", kind="mine"):
    """Write a scenario in which node 0 publishes 2 kB once, when the meshes have formed."""
    return write("small.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n"
                 f"[overlay]\nkind = {overlay}\nnodes = {nodes}\n[protocol]\nkind = {kind}\n"
                 f"[workload w]\nkind = publish\npublications = 1\nsize = 2 kB\n{more}")


def settings(*lines):
    return [f"--set={line}" for line in lines]


def metrics(scenario, plugin, names, *lines):
    values = dict(run(scenario, "-j1", "--plugin", plugin, *settings(*lines))("SELECT name, value FROM metric"))
    return [values.get(name) for name in names.split()]
