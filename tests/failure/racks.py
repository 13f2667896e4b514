# SPDX-License-Identifier: GPL-3.0-or-later
"""Twelve nodes in three sites of two racks, for the tests of failure domains and of cuts between sets."""
from by_hand import scenario
from lab import banyan, check, run, write

NODES = 12
SITE = [("east", "west", "north")[v % 3] for v in range(NODES)]
RACK = [f"{SITE[v]}-r{v // 6}" for v in range(NODES)]
write("hosts.csv", "name,dc,rack\n" + "".join(f"h-{v},{SITE[v]},{RACK[v]}\n" for v in range(NODES)))

TABLE = f"[network] sites = column(dc); [overlay] node-table = hosts.csv; nodes = {NODES}; "
TREE = TABLE + "kind = kary-tree; arity = 2; "
MESH = TABLE + "kind = random-regular; degree = 3; "


def where(column, *values):
    return [v for v in range(NODES) if column[v] in values]


def listed(nodes):
    return ", ".join(map(str, nodes))


def rows_of(text, *words):
    return run(scenario(text), "-j", 1, *words)


def outcome(text, *words):
    """Returns all metrics but those in which a failure describes itself, and the recorded deliveries."""
    rows = rows_of(text, *words)
    return (rows("SELECT run, name, value FROM metric WHERE name NOT LIKE 'failure_f_%' "
                 "AND name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2"),
            rows("SELECT * FROM delivery"))


def same(what, first, second, *words):
    one, other = outcome(first, *words), outcome(second, *words)
    check(one == other and one[0], what, str(sorted(set(one[0]) ^ set(other[0]))[:10]))


def reached(links, down, source=0):
    """A breadth-first search."""
    found, queue = {source}, [source]
    for node in queue:
        for other in [a + b - node for a, b in links if node in (a, b)]:
            if other not in found and other not in down:
                found.add(other)
                queue.append(other)
    return found


def tells(status, text, key, *parts):
    """Checks that `check` has a message on the line of this key, with all the parts."""
    name = scenario(text)
    with open(name, encoding="utf-8") as file:
        line = max(number for number, written in enumerate(file, 1) if written.startswith(key + " ="))
    done = banyan("check", name)
    said = " ".join((done.stdout + done.stderr).split())
    check(done.returncode == status and all(part in said for part in (f"{name}:{line}:", *parts)),
          f"{text.rpartition('] ')[2]}: {parts[0]}", said)
