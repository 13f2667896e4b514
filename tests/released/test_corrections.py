# SPDX-License-Identifier: GPL-3.0-or-later
"""Results of an earlier version get one note, and no further run."""
import sqlite3
from pathlib import Path

from lab import NETWORK, banyan, check, end, query, run, text, write


def alter(sql: str) -> None:
    db = sqlite3.connect("out/results.db")
    db.executescript(sql)
    db.close()


run(write("s.ini", NETWORK + "[scenario]\nreplications = 1\n[overlay]\nkind = ring\nnodes = 6\n"
          "[protocol]\nkind = flood\n[workload w]\nkind = publish\n"))
alter("UPDATE meta SET value = '0.8.0' WHERE key = 'version'")

notes = [line for line in banyan("plot", "out", "--metric", "messages").stderr.splitlines() if "0.8.0" in line]
check(len(notes) == 1 and "release notes" in notes[0] and "--update" in notes[0],
      "one note names the version, the release notes and the remedy", notes)
page = Path(text("report", "out").strip()).read_text(encoding="utf-8")
check("Version 0.8.0 of Banyan computed" in page, "the report has the note")

done = banyan("run", "s.ini", "-o", "out", "-j", 1, "--replications", 2)
check(done.returncode == 2 and "0.8.0" in done.stderr and query("out")("SELECT count(*) FROM run") == [(1,)],
      "no run is added, even if both versions compute the same", done)
end()
