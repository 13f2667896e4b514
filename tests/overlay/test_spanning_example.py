# SPDX-License-Identifier: GPL-3.0-or-later
"""The trees of scenarios/spanning.ini come from one mesh."""
from lab import HERE, check, end, run

rows = run(f"{HERE}/../../scenarios/spanning.ini", "--replications", 1, "-j", 1)
links = {name: set(rows("SELECT a, b FROM link JOIN run ON id = run WHERE variant = ?", name))
         for name in ("shortest-path", "minimum-spanning", "degree-bounded")}

# Two trees of independent meshes share about 2 of their 499 links.  A tree has a quarter of the links of its mesh.
for name in "shortest-path", "degree-bounded":
    shared = len(links[name] & links["minimum-spanning"])
    check(shared > 499 / 4, f"the {name} tree shares its mesh with the minimum spanning tree", shared)
end()
