# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines in ARCHIVE.md do restore earlier results.  The expected values were measured with 0.8.0."""
from pathlib import Path

from lab import HERE, check, end, equal, run, text, write

NOTES = Path(HERE, "../../.github/ARCHIVE.md").read_text(encoding="utf-8")
COMMON = "[network]\nlatency = uniform(10 ms, 90 ms)\nupload = 5 Mbit/s\n[scenario]\ndefaults = 2\nreplications = 1\n"
TREE = """[overlay]\nkind = kary-tree\narity = 2\nnodes = 7
[protocol]\nkind = tree\nrepair = grandparent\nrecover = yes\n"""
NEWS = "[workload news]\nkind = publish\n"
STREAM = "kind = publish\nsize = 12.5 kB\ninterval = 100 ms\npublications = 300\n"
STREAMS = f"[workload first]\n{STREAM}[workload second]\n{STREAM}start = 40 s\n"
CRASH = "[failure crash]\nkind = crash\nnodes = 1\nat = 3.5 s\n"
ORDERS = """[overlay]\nkind = complete\nnodes = 3\n[process shop]\nnode = 0\n[process office]\nnode = 1
[queue orders]\nnode = 2\n[producer seller]\nprocesses = shop\nto = orders\ncount = 20
[consumer clerk]\nprocesses = office\nfrom = orders\n"""

# The words of the notes, the scenario, the restoring line, a metric, and its value in 0.8.0.
CASES = [
    ("`drain` = the `drain_s`", TREE + NEWS + "[failure cut]\nkind = partition\nnodes = 6\nat = 5 s\nuntil = 30 s\n",
     "scenario.drain=10 s", "deliveries", 55),
    ("`rate` in `[overlay]`", "[overlay]\nkind = upload-tree\nnodes = 15\n[protocol]\nkind = tree\n" + STREAMS,
     "overlay.rate=2 Mbit/s", "hops_max", 3),
    ("`buffer = 600`", TREE + STREAMS + CRASH + "recover-after = 68 s\n",
     "protocol.buffer=600", "payload_messages", 3487),
    ("`overlay = all`", "[overlay]\nkind = complete\nnodes = 10\n[protocol]\nkind = flood\n" + NEWS +
     "group = few\n[group few]\nmembers = 1..3\noverlay = members\n", "group.few.overlay=all", "messages", 810),
    ("`restart = never`", "duration = 30 s\n" + ORDERS + CRASH + "recover-after = 5 s\n",
     "process.office.restart=never", "consumer_taken", 4),
]


def measure(scenario: str, metric: str, *words: str) -> float:
    rows = run(write("s.ini", COMMON + scenario), "-j", 1, *words)("SELECT value FROM metric WHERE name = ?", metric)
    return float(rows[0][0])


def restoring_lines() -> None:
    for words, scenario, line, metric, earlier in CASES:
        check(words in NOTES, f"the notes have {words}")
        check(measure(scenario, metric) != earlier, f"{metric} has changed")
        equal(measure(scenario, metric, "--set", line), earlier, f"{line} restores it")


def exceptions() -> None:
    """The notes name the exceptions to the promises of the manual.  test_failure_answers.py has those of tune."""
    supplied = text("check", write("s.ini", COMMON + TREE + NEWS))
    for line in "suspect-busy = no", "drain = auto":
        check(line in supplied and f"| `{line}`" in NOTES.partition("### Supplied defaults")[2],
              f"defaults = 2 supplies {line}, and the notes say that it did not always")


restoring_lines()
exceptions()
end()
