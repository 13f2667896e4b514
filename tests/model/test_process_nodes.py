# SPDX-License-Identifier: GPL-3.0-or-later
"""A [process] without `count` starts one process, and says so if it selects several nodes."""
from lab import NETWORK, banyan, check, end, write

TEXT = (NETWORK + "[scenario]\nduration = 1 s\n[overlay]\nnodes = 4\n[nodes servers]\nmembers = {members}\n"
        "[process client]\nnode = 0\n[process replica]\nnode = {node}\n[rpc store]\nserver = replica\n"
        "[rpc-client gets]\nprocesses = client\nrpc = store\n")

CASES = ("1..3", "1..3", True), ("nodes(servers)", "1..3", True), ("nodes(servers)", "1..1", False)

for node, members, is_noted in CASES:
    done = banyan("check", write("s.ini", TEXT.format(node=node, members=members)))
    shown = " ".join((done.stdout + done.stderr).split())
    check(done.returncode == 0 and ("count = 3" in shown) == is_noted and ("only the first" in shown) == is_noted,
          f"node = {node} with the members {members}", shown)
end()
