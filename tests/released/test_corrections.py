# SPDX-License-Identifier: GPL-3.0-or-later
"""Results of an earlier version get one note, and are not mixed with runs of another model."""
import sqlite3
from pathlib import Path

from lab import NETWORK, banyan, check, end, run, text, write


def alter(sql: str) -> None:
    db = sqlite3.connect("out/results.db")
    db.executescript(sql)
    db.close()


run(write("s.ini", NETWORK + "[scenario]\ndefaults = 3\nreplications = 1\n[overlay]\nkind = ring\nnodes = 6\n"
          "[protocol]\nkind = flood\n[workload w]\nkind = publish\n"))
alter("UPDATE meta SET value = '0.8.0' WHERE key = 'version'")

notes = [line for line in banyan("run", "s.ini", "-o", "out").stderr.splitlines() if "0.8.0" in line]
check(len(notes) == 1 and "release notes" in notes[0] and "--update" in notes[0],
      "one note names the version, the release notes and the remedy", notes)
page = Path(text("report", "out").strip()).read_text(encoding="utf-8")
check("Version 0.8.0 of Banyan computed" in page, "the report has the note")

alter("UPDATE metric SET value = value + 1 WHERE name = 'messages'")
done = banyan("run", "s.ini", "-o", "out", "-j", 1, "--replications", 2)
check(done.returncode == 2 and "no run was added" in done.stderr and "Version 0.8.0" in done.stderr,
      "so has the refusal to add runs", done)
end()
