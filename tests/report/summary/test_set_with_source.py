# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up says whether a node set holds the source: in all runs, in some, or in none."""
from by_hand import scenario
from lab import check, end, text


def setup(members):
    file = scenario(f"[scenario] replications = 20; [workload w] publications = 1; [nodes few] members = {members}; "
                    "network.access = 5 ms")
    return " ".join(text("run", file, "--fresh", "-j1").split("\n\n")[0].split())


said = setup("0..1")
check("with the source" in said and "in some runs" not in said, "a listed source is in the set in all runs", said)

said = setup("2; spare = none")
check("with the source in some runs" in said, "a draw of two of three nodes often takes it", said)

said = setup("2")
check("few" in said and "with the source" not in said, "unless the set spares it", said)
end()
