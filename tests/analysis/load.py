# SPDX-License-Identifier: GPL-3.0-or-later
"""The notes of `banyan run` about load, on scenarios whose load has a closed form."""
from lab import HERE, check, end, equal, run, text


def case(name, runs=1, *words):
    return run(f"{HERE}/cases/{name}.ini", "--set", f"scenario.replications={runs}", *words)


def values(rows, metric):
    return [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", metric)]


def notes(rows, part):
    return len(rows("SELECT 1 FROM remark WHERE topic LIKE 'note: %' AND instr(text, ?)", part))


for name in "overload-link", "full-link":
    rows = case(name)
    equal((values(rows, "overloaded_nodes"), notes(rows, "[link 0-1]")), ([1], 1), f"{name}: the link is named")

rows = case("overload-idle-connections", 20)
equal((values(rows, "overloaded_nodes"), notes(rows, "connections carry")), ([0] * 20, 0), "idle connections")

rows = case("overload-collapse")
check(min(values(rows, "overloaded_nodes")) > 0 and not notes(rows, "do not fall behind"), "a collapse is an overload")

UNCHECKED = "load was not checked"
rows = case("overload-short")
equal((notes(rows, UNCHECKED), notes(rows, "needs 32 Mbit/s"), values(rows, "overloaded_nodes")), (1, 1, []),
      "a short stream gets a note, but no verdict")
for key, wanted in ("network.upload=1 Gbit/s", 1), ("network.upload=unlimited", 0), ("workload.s.publications=1", 0):
    equal(notes(case("overload-short", 1, "--set", key), UNCHECKED), wanted, f"the note with {key}")

equal(notes(case("overload-sweep", 2), UNCHECKED), 4, "both variants are too short at one sweep point")
table = text("run", f"{HERE}/cases/overload-sweep.ini", "--set", "scenario.replications=2",
             "--metric", "upload_use_max")
check("+160" in table and "to 160" not in table, "a difference of utilizations is not limited to 100 points", table)

rows = case("pull-timeout")
check(values(rows, "delivery_ratio")[0] > 0.99 or notes(rows, "longer timeout"),
      "an overload does not hide the timeout that causes it")
end()
