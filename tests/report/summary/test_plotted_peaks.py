# SPDX-License-Identifier: GPL-3.0-or-later
"""`run` prints the number for which a [plot] is drawn: the peak of a backlog, and the load of the busiest node."""
from by_hand import scenario
from document_reader import markdown_tables, number
from lab import end, equal, near, text, write

QUEUE = """[scenario]\nduration = 60 s\nreplications = 1\n[network]\nlatency = 1 ms\n[overlay]\nnodes = 3
[process shop]\nnode = 0\n[process worker]\nnode = 1\n[queue jobs]\nnode = 2
[producer orders]\nprocesses = shop\nto = jobs\narrivals = 100 ms\ncount = 500
[consumer work]\nprocesses = worker\nfrom = jobs\nservice-time = 1 ms
[failure outage]\nkind = crash\nnodes = 1\nat = 10 s\nrecover-after = 20 s
[plot backlog]\nx = time\n"""


def last_value(path):
    return number(markdown_tables(text("run", path, "-j", 1, "--format", "md"))[-1].rows[0][-1])[0]


for i, count in enumerate(("queue_queued", "queue_queued[jobs]")):
    near(last_value(write(f"queue{i}.ini", f"{QUEUE}y = {count}\n")), 200, "20 s of 10 jobs per second", relative=0.06)
equal(last_value(scenario("[overlay] kind = star; nodes = 5; [plot p] x = histogram(load)")), 40,
      "the hub sends 10 publications to 4 nodes")
end()
