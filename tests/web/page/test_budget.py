# SPDX-License-Identifier: GPL-3.0-or-later
"""The report's budget for repeated runs counts the messages of settling, which the metric `events` leaves out."""
import sqlite3
from pathlib import Path

from lab import NETWORK, check, end, run, text, write


def lacks_causes():
    text("report", "out", "--format", "md")
    return "leaves out the causes" in Path("out/report.md").read_text()


run(write("s.ini", f"[scenario]\nreplications = 1\nsettle = 5 s\n{NETWORK}[overlay]\nkind = cyclon\nnodes = 30\n"
          "[protocol]\nkind = flood\n[workload w]\nkind = publish\n[failure f]\nkind = partition\nnodes = 1\n"))
check(not lacks_causes(), "a small study has its causes")

db = sqlite3.connect("out/results.db")
db.execute("UPDATE histogram SET low = 5000000, high = 5000001 WHERE name = 'settle_messages'")
db.commit()
db.close()
check(lacks_causes(), "5 million messages before time 0 exceed the budget")
end()
