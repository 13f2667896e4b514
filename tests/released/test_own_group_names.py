# SPDX-License-Identifier: GPL-3.0-or-later
"""What a user or plug-in has called by a name that 0.9.0 introduces for groups keeps its meaning."""
import gzip
import os
import sqlite3
from contextlib import closing
from pathlib import Path

from lab import HERE, end, equal, query, run, text, write

BASE = "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\npublications = 1\n"
GROUP = "group = g\n[group g]\nmembers = 1..3\n[overlay]\nkind = ring\nnodes = 10\n"
SHARE = "SELECT value FROM metric WHERE name = 'non_member_share'"

rows = run(write("s.ini", f"{BASE}{GROUP}[protocol]\nkind = flood\n"
                          "[metric non_member_share]\nof = messages\nper = publications\n"))
equal(rows(SHARE), [(11,)], "a section [metric] keeps its name")

write("own.py", "import banyan\nclass Own(banyan.Protocol):\n"
                "    counters = ['non_member_share']\n"
                "    def publish(self, publication):\n"
                "        self.count('non_member_share', 7)\n        self.send(9, publication)\n"
                "    def receive(self, sender, message):\n        self.deliver(message)\n")
rows = run(write("s.ini", f"{BASE}{GROUP}[protocol]\nkind = own\n"), "--plugin", "own.py")
equal(rows(SHARE), [(7,)], "so does the metric of a plug-in")

write("links.csv", "from,to\npruned,member\nmember,outsider\n")
rows = run(write("s.ini", f"{BASE}source = pruned\ngroup = pruned\n[group pruned]\nmembers = member, outsider\n"
                          "[overlay]\nkind = file\npath = links.csv\n[protocol]\nkind = flood\n"))
equal(rows("SELECT value FROM metric WHERE name = 'deliveries'"), [(2,)], "nodes and groups keep their names")

os.mkdir("old")
Path("old/results.db").write_bytes(gzip.decompress(Path(HERE, "0.7.0/file/results.db.gz").read_bytes()))
with closing(sqlite3.connect("old/results.db")) as db:
    db.executescript("CREATE TABLE member AS SELECT 'mine' AS note; CREATE TABLE outsider AS SELECT 'too' AS note;"
                     "CREATE VIEW mine AS SELECT * FROM member UNION SELECT * FROM outsider")
text("plot", "old")
text("run", f"{HERE}/0.7.0/file.ini", "-o", "old", "--replications", 3, "-j", 1)
equal(query("old")("SELECT * FROM mine"), [("mine",), ("too",)], "a user's tables member and outsider survive")
end()
