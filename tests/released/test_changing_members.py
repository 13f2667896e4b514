# SPDX-License-Identifier: GPL-3.0-or-later
"""Plug-ins of 0.9.0 know nothing of subscriptions, and lose no delivery to members that come and go."""
import os
import subprocess

from lab import HERE, end, equal, run, write

# The sessions begin at 1.05 and 3.05 s.  Each has ten publications, and none is in flight when it begins or ends.
SCENARIO = """[network]
latency = 10 ms
[overlay]
kind = complete
nodes = 6
[group viewers]
members = 1..4
join = 1050 ms
session = 1 s
downtime = 1 s
[workload video]
kind = publish
group = viewers
interval = 100 ms
publications = 50
[protocol]
"""

GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/contract-15/include", *GLIB,
                f"{HERE}/cases/to_members.c", "-o", "old.so"], check=True)

for kind, plugin in ("to-members", "./old.so"), ("relay", f"{HERE}/0.9.0/outputs/relay.py"):
    rows = run(write("case.ini", f"{SCENARIO}kind = {kind}\n"), "--plugin", plugin, "-j", 1)
    metrics = dict(rows("SELECT name, value FROM metric"))
    equal((metrics["delivery_ratio"], metrics["deliveries"]), (1, 4 * 2 * 10), f"{kind} serves every subscriber")
end()
