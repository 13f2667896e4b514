# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up, the preset `spec` and the notes of GossipSub agree with its runs and with the specification."""
import re

from lab import banyan, check, end, equal, run, text, write

FILE = write("s.ini", """[scenario]
replications = 1
duration = 10 s
[network]
latency = 10 ms
[overlay]
kind = complete
nodes = 30
[protocol]
kind = gossipsub
[workload w]
kind = publish
publications = 1
""")


def options(keys):
    return [f"--set=protocol.{key}" for key in keys.split()]


def metric(name, keys):
    return run(FILE, "-j1", *options(keys))("SELECT value FROM metric WHERE name = ?", name)[0][0]


low, high = map(int, re.search(r"(\d+) to (\d+) neighbors", " ".join(text("run", FILE, "-j1").split())).groups())
equal((low, high), (5, 12), "the set-up gives d-low and d-high")
check(low <= metric("mesh_degree", "") <= high, "the mesh is in this range")

# gossipsub-v1.0.md: D_lazy is D by default.  Go's library has a fixed 6.
for preset, lazy, other in ("spec", 10, 6), ("go", 6, 10):
    keys = f"preset={preset} d=10 gossip-factor=0"
    default, same, different = (metric("control_messages", keys + more)
                                for more in ("", f" d-lazy={lazy}", f" d-lazy={other}"))
    check(default == same != different, f"{preset}: d-lazy is {lazy} with d = 10", (default, same, different))

# gossipsub-v1.1.md: D_out < D_lo and D_out <= D / 2.  Go's library: D_out < D / 2, rounded down.  The presets have 2.
for keys, advised in (("preset=spec", None), ("preset=go", None), ("preset=ethereum", None), ("d=1 d-low=0", None),
                      ("preset=spec d=4 d-low=3", None), ("preset=spec d=3 d-low=3", "1"), ("preset=spec d-low=2", "1"),
                      ("preset=go d=5 d-low=3", "1"), ("preset=go d=3 d-low=2", "0"), ("d-out=4", "3"),
                      ("preset=spec d=2 d-low=2", "1")):
    done = banyan("check", FILE, "--strict", *options(keys))
    found = re.search(r"set d-out = (\d+)", " ".join((done.stdout + done.stderr).split()))
    equal((done.returncode, found and found[1]), (0, advised), f"{keys}: the advice on d-out")

# With these values, not even d-out = 0 meets the rule.
for keys, advised in (("preset=spec d-low=0", "d-low = 1 and d-out = 0"),
                      ("preset=spec d=1 d-low=0 d-out=1", "d-low = 1 and d-out = 0"),
                      ("preset=go d=1 d-low=1 d-out=1", "d = 2 and d-out = 0"),
                      ("preset=go d=1 d-low=0 d-out=1", "d = 2 and d-low = 1 and d-out = 0")):
    done = banyan("check", FILE, "--strict", *options(keys))
    said = " ".join((done.stdout + done.stderr).split())
    check(done.returncode == 0 and f"; set {advised}" in said, f"{keys}: the advice meets the rule", said)
end()
