# SPDX-License-Identifier: GPL-3.0-or-later
"""Computes what restarted members receive, and how soon, from the recorded events and deliveries of a study.

The study needs `deliveries = yes` in [record].  Groups with topics are not supported.

A gap is a pair of a publication that was sent and a member that was down but subscribed then, if the member restarts
within the run.  A first start and the failure `arrivals` are no restarts.  Under churn or `correlated`, the restart
must come by the last publication.  The time of a gap runs from the restart to the arrival, even after the deadline
or another crash.  It is infinite if the publication never arrives.
"""
import bisect
import collections
import json
import math
import re
import sqlite3
import sys

INF = math.inf
RECURRING = {"churn", "correlated"}


def keys_read(text):
    """Returns {section title: {key: value}} of a scenario."""
    sections, current = {}, {}
    for line in text.splitlines():
        line = re.sub(r"(^|\s)#.*", "", line).strip()
        if line.startswith("["):
            current = sections.setdefault(" ".join(line.strip("[]").split()), {})
        elif "=" in line:
            key, value = line.split("=", 1)
            current[key.strip()] = value.strip()
    return sections


def key_of(sections, variant, point, kind, name, key):
    """The value of a key in one row: the sweep point, case and variant come before the section."""
    path = f"{kind}.{name}.{key}"
    for keys in (point, sections.get(f"case {point.get('case')}", {}), sections.get(f"variant {variant}", {})):
        if path in keys:
            return keys[path]
    return sections.get(f"{kind} {name}", {}).get(key)


def outages_read(db, run):
    """Returns {node: [(down, up, failure)]}; `failure` is None if the outage does not end in a restart."""
    outages, since = collections.defaultdict(list), {}
    for time, failure, kind, node in db.execute(
            "SELECT time_s, failure, kind, node FROM event_row WHERE run = ? AND other IS NULL "
            "AND kind IN ('down', 'up', 'absent', 'join') ORDER BY time_s, place", (run,)):
        if kind in ("down", "absent"):
            since.setdefault(node, time)
        else:
            outages[node].append((since.pop(node), time, failure if kind == "up" else None))
    for node, time in since.items():
        outages[node].append((time, INF, None))
    return outages


def percentile(values, share):
    return sorted(values)[math.ceil(share * len(values) - 1e-9) - 1] if values else math.nan


def run_add(db, sections, run, variant, point, row):
    outages = outages_read(db, run)
    members, sessions = collections.defaultdict(set), collections.defaultdict(list)
    for name, node in db.execute("SELECT name, node FROM member WHERE run = ?", (run,)):
        members[name].add(node)
    for name, node, begin, end in db.execute(
            "SELECT name, node, begin_s, end_s FROM subscription WHERE run = ?", (run,)):
        sessions[name, node].append((begin, INF if end is None else end))
    changing = {name for name, _ in sessions}

    due = db.execute("SELECT published_s, workload, publication, source FROM publication WHERE run = ? ORDER BY 1",
                     (run,))
    sent = [one for one in due if not any(down <= one[0] < up for down, up, _ in outages.get(one[3], ()))]
    times = [publication[0] for publication in sent]
    groups = {w: key_of(sections, variant, point, "workload", w, "group") for w in {p[1] for p in sent}}
    if any(group and group not in members for group in groups.values()):
        sys.exit("the results lack the members of a group; topics are not supported")

    def is_addressed(node, workload, time, until=0):
        group = groups[workload]
        if group in changing:
            return any(begin <= time and max(time, until) < end for begin, end in sessions[group, node])
        return not group or node in members[group]

    columns = "workload, publication, node, published_s, delivered_s"
    in_time = {r[:3]: r[3:] for r in db.execute(f"SELECT {columns} FROM delivery WHERE run = ?", (run,))}
    late = {r[:3]: r[3:]
            for r in db.execute(f"SELECT {columns} FROM arrival WHERE run = ? AND reason = 'late'", (run,))}
    last_due = db.execute("SELECT last_due_s FROM run_facts WHERE run = ?", (run,)).fetchone()[0]

    absent = set()
    for node, own in outages.items():
        for down, up, failure in own:
            waits = []
            for time, workload, number, source in sent[bisect.bisect_left(times, down):bisect.bisect_left(times, up)]:
                if node == source or not is_addressed(node, workload, time):
                    continue
                pair = workload, number, node
                absent.add(pair)
                waits.append(in_time.get(pair, late.get(pair, (0, INF)))[1] - up)

            kind = failure and key_of(sections, variant, point, "failure", failure, "kind")
            if waits and failure and kind != "arrivals" and (kind not in RECURRING or up <= last_due):
                row["gaps"] += waits
                row[f"gaps of {node}"] += waits

    for pair, (published, delivered) in (in_time | late).items():
        if pair not in absent and is_addressed(pair[2], pair[0], published, delivered):
            if not any(published < down <= delivered for down, _, _ in outages.get(pair[2], ())):
                row["latency"].append(delivered - published)


def rows_of(directory):
    """Returns {(variant, case): {subject: times in s}}, for all runs together.  The subjects are "gaps",
    "gaps of NODE", and "latency" for the deliveries that follow no downtime of their receiver."""
    db = sqlite3.connect(f"{directory}/results.db")
    sections = keys_read(db.execute("SELECT value FROM meta WHERE key = 'scenario'").fetchone()[0])

    rows = collections.defaultdict(lambda: collections.defaultdict(list))
    for run, variant, point in db.execute("SELECT id, variant, point FROM run WHERE status = 'done'").fetchall():
        values = json.loads(point or "{}")
        run_add(db, sections, run, variant, values, rows[variant, values.get("case")])
    db.close()
    return rows
