# SPDX-License-Identifier: GPL-3.0-or-later
"""Stored results are described with the values of --set, not with those of their file."""
from by_hand import scenario
from lab import check, end, run, text

file = scenario("[network] latency = 37 ms; [variant a] [variant b] protocol.kind = tree")
run(file, "--set", "network.latency=59 ms")
setup = text("compare", "out").split("\n\n")[0]
check("59" in setup and "37" not in setup, "the set-up has the latency that ran", setup)
end()
