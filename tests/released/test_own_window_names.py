# SPDX-License-Identifier: GPL-3.0-or-later
"""A plug-in's keys recover-last and cost-window, and a user's table outside_window, keep their meaning.

Earlier results are not mixed with runs whose costs have another definition."""
import gzip
import os
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, run, text, write


def unpack(release: str, directory: str) -> None:
    os.mkdir(directory)
    Path(directory, "results.db").write_bytes(gzip.decompress(Path(HERE, release, "file/results.db.gz").read_bytes()))


GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/contract-13/include", *GLIB,
                f"{HERE}/cases/own_window_names.c", "-o", "own.so"], check=True)

write("s.ini", """
[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
kind = ring
nodes = 5
[workload w]
kind = publish
publications = 1
[protocol]
recover-last = 2
cost-window = 3
[variant own]
protocol.kind = own
[variant tree]
protocol.kind = tree
protocol.repair = neighbor
protocol.recover = yes
""")
rows = run("s.ini", "--plugin", "./own.so", "--strict", "-j", 1)
equal(rows("SELECT value FROM metric JOIN run ON id = run WHERE name = 'payload_messages' ORDER BY id"), [(5,), (4,)],
      "the keys of [protocol] are for the plug-in, not for the tree")

unpack("0.7.0", "old")
with closing(sqlite3.connect("old/results.db")) as db:
    db.executescript("CREATE TABLE outside_window AS SELECT 'mine' AS note; "
                     "CREATE VIEW mine AS SELECT * FROM outside_window")
text("run", f"{HERE}/0.7.0/file.ini", "-o", "old", "--replications", 3, "-j", 1)
equal(query("old")("SELECT * FROM mine"), [("mine",)], "a user's table outside_window survives new runs")

COSTS = "SELECT run, value FROM metric WHERE name = 'bytes_per_byte'"
SCENARIO, STREAM = f"{HERE}/0.8.0/file.ini", "--set=scenario.cost-window=stream"
unpack("0.8.0", "whole")
stored = query("whole")(COSTS)
done = banyan("run", SCENARIO, "-o", "whole", "--replications", 3, "-j", 1, STREAM)
check(done.returncode and stored and query("whole")(COSTS) == stored, "run adds no such runs to 0.8.0", done.stderr)

text("run", SCENARIO, "-o", "stream", "-j", 1, STREAM, "--set=scenario.first-replication=5")
done = banyan("merge", "whole", "stream", "-o", "both")
check(done.returncode and not os.path.exists("both/results.db"), "nor does merge", done.stderr)

text("run", SCENARIO, "-o", "whole", "-j", 1, STREAM, "--update")
equal(query("whole")("SELECT count(*) FROM origin"), [(0,)], "--update reuses none of the earlier runs")
end()
