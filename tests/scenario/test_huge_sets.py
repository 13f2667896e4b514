# SPDX-License-Identifier: GPL-3.0-or-later
"""No check lists a huge set of nodes before the memory of a run is estimated."""
import os
import subprocess

from lab import check, end, write

TREE = """[scenario]
replications = 10
[network]
latency = 10 ms
[protocol]
kind = tree
[overlay]
kind = kary-tree
arity = 2
{}
[workload news]
kind = publish
publications = 3
"""
HALF = "0..499999999"


def measured(*arguments):
    """Returns the output of a command, and the resources that it has used."""
    with open("said", "w+", encoding="utf-8") as said:
        process = subprocess.Popen([os.environ["BANYAN"], *arguments], stdout=said, stderr=said)
        usage = os.wait4(process.pid, 0)[2]
        said.seek(0)
        return " ".join(said.read().split()), usage


small = measured("check", write("s.ini", TREE.format("nodes = 20")))[1].ru_maxrss
for keys in ("[failure f]\nkind = crash\ndomains = 10\ncount = 1", "[failure f]\nkind = link-cut\nlinks = 0..9-all",
             f"[failure f]\nkind = crash\nnodes = {HALF}", f"source = {HALF}"):
    said, usage = measured("check", write("s.ini", TREE.format("nodes = 1000000000") + keys + "\n"))
    check("one run needs about" in said and usage.ru_maxrss < small + 100_000,
          f"the estimate refuses a billion nodes before any is listed: {keys.splitlines()[-1]}", (usage, said))

CALLS = """[scenario]
duration = 1 s
[network]
latency = 10 ms
[overlay]
nodes = {}
[process s]
node = {}
[process c]
[rpc r]
server = s
[rpc-client k]
processes = c
rpc = r
"""
for nodes in HALF, "all", "random(500000000)", "nodes(few)\n[nodes few]\nmembers = 3":
    said, usage = measured("check", write("s.ini", CALLS.format(1000000000, nodes)))
    check("one run needs about" in said and usage.ru_maxrss < small + 100_000,
          f"nor are those of a process: {nodes.splitlines()[0]}", (usage, said))
said = measured("check", write("s.ini", CALLS.format(20, HALF)))[0]
check("s.ini:8:" in said and "use 0 to 19" in said, "a range beyond the last node is refused at its line", said)

ranges = "10..19, 0..4, 3..11, 15, 30..31"
sources = len({*range(10, 20), *range(5), *range(3, 12), 15, 30, 31})
said = measured("check", write("s.ini", TREE.format("nodes = 40") + f"source = {ranges}\n"))[0]
check(f"{sources - 3} of the {sources} sources" in said, "a node in several ranges counts once", said)
end()
