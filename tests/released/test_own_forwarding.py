# SPDX-License-Identifier: GPL-3.0-or-later
"""A plug-in or user that has used the names of the managed flood, or over-parallel, keeps their meaning."""
import os
import subprocess

from lab import HERE, banyan, check, end, equal, query, write

BASE = ("[scenario]\nreplications = 1\ndrain = 60 s\n[network]\nlatency = 100 ms\nupload = 12224 bit/s\nheader = 0 B\n"
        "[overlay]\nkind = star\nnodes = 4\n[workload w]\nkind = publish\npublications = 1\nsize = 1448 B\n")
NAMES = "forwards", "cancelled_forwards"


def run(scenario, *options):
    done = banyan("run", write("s.ini", BASE + scenario), "-o", "out", "--fresh", "-j", 1, "--strict", "--all",
                  *options)
    check(done.returncode == 0, "the scenario runs with --strict", done.stderr)
    return dict(query("out")("SELECT name, value FROM metric")), " ".join((done.stdout + done.stderr).split())


GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/contract-13/include", *GLIB,
                f"{HERE}/cases/own_forwarding.c", "-o", "own.so"], check=True)

OWN = "[protocol]\nkind = managed-flood\nover = connection\nhold = 7\n"
found, said = run(OWN + "over-parallel = 1\n", "--plugin", "./own.so")
equal([found[name] for name in NAMES], [7, 1], "a plug-in keeps its name, keys and metrics")
check("own hold" in said and "serves 1" not in said, "and its words", said)

large = "--set=workload.w.size=14480 B", "--plugin", "./own.so"
equal(run(OWN + "over-parallel = 1\n", *large)[0]["latency_mean_ms"], run(OWN, *large)[0]["latency_mean_ms"],
      "its key does not limit the connections")

sections = "".join(f"[metric {name}]\nof = messages\nper = publications\n" for name in NAMES)
found, _ = run("[protocol]\nkind = flood\n" + sections)
equal([found[name] for name in NAMES], [3, 3], "a section [metric] keeps its name")
end()
