# SPDX-License-Identifier: GPL-3.0-or-later
"""The note on a trace says what was assumed or left out, and nothing else."""
from lab import check, end, text, write


def note(*lines, name="log.csv", choices="node = node"):
    write(name, "\n".join(lines))
    return " ".join(text("topology", f"table({name}, {choices})").split())


def has(said, part, what, wanted=True):
    check((part in said) == wanted, what, said)


def lacks(said, part, what):
    has(said, part, what, False)


# ---- columns that are not used ----

for titles, ending in ("abcdefghij", "'j' are not used"), ("abcdefghijkl", "'j' and 2 more are not used"):
    said = note("node,outage_start,duration,," + ",".join(titles), "x,1,2,untitled" + ",v" * len(titles))
    has(said, "columns 'a', ", "a column without a title is not listed")
    has(said, ending, f"of {len(titles)} columns, ten are named")

HOURS = "date,hour,node,duration"
for hour, is_fraction in (0, False), (0.5, True), (1, False):
    said = note(HOURS, "2026-01-01,0,a,1 h", f"2026-01-02,{hour},b,1 h", choices="outage_start = date, hour = hour")
    has(said, "fractions of a day", f"hours up to {hour} may be fractions of a day: {is_fraction}", is_fraction)

# ---- units ----

OUTAGES = "node,outage_start,outage_end"
for unit, per_second in ("ms", 10 ** 3), ("us", 10 ** 6), ("ns", 10 ** 9):
    said = note(OUTAGES, f"a,{1_700_000_000 * per_second},{1_700_000_060 * per_second}")
    has(said, "lasts 60 s", f"Unix times can be in {unit}")

has(note(OUTAGES, "a,1,2"), "without a unit", "bare numbers get a note")
lacks(note(OUTAGES, "a,1 s,2 s"), "without a unit", "times with a unit get none")
said = note(OUTAGES, "a,2025-03-01 02:00,45717.125")
has(said, "lasts 3600 s", "a day number among dates is a date")
lacks(said, "without a unit", "and no number of seconds")
lacks(note(OUTAGES, "a,1000000.5,1000002.5"), "spreadsheet", "a large number of seconds is no day number")

# ---- outages or uptimes ----

has(note("node,start,y", "a,1,2", name="outages.csv", choices="end = y"), "read as uptimes",
    "the choice `end` declares uptimes")
end()
