# SPDX-License-Identifier: GPL-3.0-or-later
"""Beside communication models, a file loses its default start and end.  It gets a note, unless it writes both."""
from lab import banyan, end, equal
from files import COMMON, MESH, TREE, save

CALLS = "[process a]\nnode = 0\n[process b]\nnode = 1\n[rpc s]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = s\n"
SETTLE, DRAIN, DURATION = "settle = 1 s\n", "drain = 5 s\n", "duration = 9 s\n"

save("b.ini", COMMON, MESH, CALLS, scenario="")
for keys, is_noted in ("", True), (SETTLE, True), (DRAIN, True), (SETTLE + DRAIN, False), (SETTLE + DURATION, False):
    done = banyan("check", save("a.ini", COMMON, TREE, scenario=keys), "b.ini")
    notes = [line for line in done.stderr.splitlines() if "a.ini:1:" in line and "'drain'" in line]
    equal((done.returncode, len(notes)), (0, int(is_noted)), "written: " + (", ".join(keys.splitlines()) or "nothing"))
end()
