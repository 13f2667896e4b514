# SPDX-License-Identifier: GPL-3.0-or-later
"""A change that helps in the worst runs is no remedy if it ends another run with an error."""
import os
import subprocess

from by_hand import scenario
from lab import HERE, ask, end, equal

flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], encoding="utf-8").split()
subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                "fickle.so", f"{HERE}/fickle.c"], check=True)

STAR = scenario("[scenario] replications = 60; [overlay] kind = star; nodes = 5; [protocol] kind = fickle; "
                "[workload w] publications = 1")


def remedies():
    found = ask("why", STAR, "--plugin", "./fickle.so", "-j1")["mechanisms"][0].get("remedies", [])
    return [(remedy["set"], len(remedy["replications"]) < 60) for remedy in found]


equal(remedies(), [("protocol.fanout=4", True)], "serving all four leaves helps, which is clear before the last run")

os.environ["FAILING_FANOUT"] = "3"
equal(remedies(), [], "but not if the runs without a miss then fail")
end()
