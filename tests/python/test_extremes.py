# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls after the end of a run change no result, and a whole number is never rounded."""
from lab import NETWORK, end, equal, run, says, write

PLUGIN = "--plugin", write("mine.py", """import banyan
class Mine(banyan.Protocol):
    measures = ["unused"]
    signed: int = -1
    def publish(self, publication):
        print("signed is", self.signed)
        self.send(1, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
    def at_end(self):
        self.send(self.neighbors[0], self.new_publication())
""")
file = write("s.ini", f"[scenario]\ncost-window = run\nreplications = 1\n{NETWORK}[overlay]\nkind = chain\nnodes = 2\n"
             "[protocol]\nkind = mine\n[workload w]\nkind = publish\npublications = 1\n")

rows = run(file, *PLUGIN)
equal(rows("SELECT value FROM outcome WHERE metric IN ('messages', 'publications', 'delivery_ratio')"), [(1,)] * 3,
      "at_end() neither sends nor publishes")
equal(rows("SELECT text LIKE 'send() in at_end() is ignored%' FROM remark"), [(1,)], "and the only note says so")

RUN = "run", file, *PLUGIN, "--fresh", "--format=none"
says(0, f"signed is {-2 ** 60}", "a large number that a float can hold", *RUN, f"--set=protocol.signed={-2 ** 60}")
says(0, f"signed is {2 ** 53 + 1}", "and one that it cannot", *RUN, f"--set=protocol.signed={2 ** 53 + 1}")
end()
