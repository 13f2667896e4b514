# SPDX-License-Identifier: GPL-3.0-or-later
"""A second computation of the phases and gaps of a run, from its stored deliveries.

The results need `[record] deliveries = yes`.  Times are whole nanoseconds, so boundaries are exact.
Gaps are computed only for scenarios without groups, and phases only for those without `host-restart`."""
import bisect
import collections
import json
import math
import re
import sys

PHASES = ("before", "during", "after")
REPAIRS = {"up", "mend", "heal", "normal", "restart", "join"}
UNITS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400}
Publication = collections.namedtuple("Publication", "time source expected delivered")
Event = collections.namedtuple("Event", "time section kind node")


def ns(seconds):
    return round(seconds * 1e9)


def constant_time(text):
    """None for `off` and for distributions."""
    match = re.fullmatch(r"([0-9.e+-]+) *([a-z]*)", str(text).strip())
    return ns(float(match[1]) * UNITS[match[2] or "s"]) if match else None


def settings_of(db, variant, point):
    """The keys of one row, as {"failure.NAME.at": "5 s", ...}."""
    meta = dict(db.execute("SELECT key, value FROM meta"))
    keys, section = {}, "scenario"
    for line in meta["scenario"].splitlines():
        line = line.split("#")[0].strip()
        if line.startswith("["):
            section = ".".join(line.strip("[]").split())
        elif "=" in line:
            key, value = line.split("=", 1)
            keys[f"{section}.{key.strip()}"] = value.strip()

    prefix = f"variant.{variant}."
    keys.update({key[len(prefix):]: value for key, value in keys.items() if key.startswith(prefix)})
    if "failure." in (meta.get("overrides") or ""):
        sys.exit("write failures in the scenario, not with --set")
    keys.update(json.loads(point))
    return keys


def failure_sections(settings):
    sections = collections.defaultdict(dict)
    for key, value in settings.items():
        if key.startswith("failure."):
            name, _, own = key[len("failure."):].rpartition(".")
            sections[name][own] = value
    return sections


def recurs(keys):
    """TRAIT_KEEPS_STRIKING."""
    kind = keys.get("kind")
    return (kind in ("churn", "correlated", "flap", "arrivals")
            or kind == "partition" and "trace" in keys or kind == "spike" and "every" in keys)


def latest_start(keys):
    """The largest value of `at`.  Distributions other than uniform count as unbounded."""
    text = str(keys.get("at", "0 s"))
    uniform = re.fullmatch(r"uniform\(.*,(.*)\)", text)
    time = constant_time(uniform[1] if uniform else text)
    return math.inf if time is None else time


def window(keys, events):
    """The period [start, end) of one section in one run."""
    until = constant_time(keys.get("until", "off"))
    until = math.inf if until is None else until
    if recurs(keys):
        return latest_start(keys), until

    failures = [event.time for event in events if event.kind not in REPAIRS]
    repairs = [event.time for event in events if event.kind in REPAIRS]
    if not failures:
        return math.inf, math.inf
    return min(failures), max(repairs) if len(repairs) >= len(failures) else until


def windows_of(settings, events, publications):
    """A section that must begin by the first publication is background.  The keys decide this, not the drawn times:
    otherwise the runs with early failures would drop out of the means."""
    return [window(keys, [event for event in events if event.section == name])
            for name, keys in failure_sections(settings).items() if latest_start(keys) > publications[0].time]


def phase_of(time, windows):
    if any(start <= time < end for start, end in windows):
        return "during"
    return "before" if time < min(windows)[0] else "after"


def phase_counts(publications, windows):
    """{phase: [delivered, expected]}"""
    counts = {phase: [0, 0] for phase in PHASES}
    for publication in publications if windows else ():
        count = counts[phase_of(publication.time, windows)]
        count[0] += publication.delivered
        count[1] += publication.expected
    return counts


def gaps_of(times, arrivals):
    """Yields (length, is open) for one receiver, from the sorted times of its publications and deliveries."""
    previous = -1
    for arrival in arrivals:
        index = bisect.bisect_right(times, previous)
        yield max(arrival - times[index], 0) if index < len(times) else 0, False
        previous = arrival
    if times and previous < times[-1]:
        yield times[-1] - times[bisect.bisect_right(times, previous)], True


def was_sent(publication, events):
    """False if the source was down when the publication was due."""
    changes = [event for event in events if event.node == publication.source and event.kind in ("down", "up")
               and event.time <= publication.time]
    return not changes or changes[-1].kind == "up"


def awaited(publications, sent):
    """The due publications of each source from its first sent one on.  Each workload needs its own source."""
    first = {}
    for publication in sent:
        first.setdefault(publication.source, publication.time)
    return [p for p in publications if p.time >= first.get(p.source, math.inf)]


def longest_gap(db, run, publications, events):
    """(delivery_gap_max_ms in ns, is open); None if no receiver stayed up.  An open gap wins a tie."""
    arrivals = collections.defaultdict(list)
    for node, time in db.execute("SELECT node, delivered_s FROM delivery WHERE run = :run UNION ALL "
                                 "SELECT node, delivered_s FROM arrival WHERE run = :run AND reason = 'late' "
                                 "ORDER BY 2", {"run": run}):
        arrivals[node].append(ns(time))

    (nodes,), = db.execute("SELECT sum(count) FROM histogram WHERE run = ? AND name = 'load'", (run,))
    went_down = {event.node for event in events if event.kind in ("down", "leave", "absent")}
    return max((gap for node in set(range(nodes)) - went_down
                for gap in gaps_of([p.time for p in publications if p.source != node], arrivals[node])), default=None)


def read_run(db, run):
    publications = [Publication(ns(time), *rest) for time, *rest in db.execute(
        "SELECT published_s, source, expected, delivered FROM publication WHERE run = ? ORDER BY 1", (run,))]
    events = [Event(ns(time), *rest) for time, *rest in db.execute(
        "SELECT time_s, failure, kind, node FROM event WHERE run = ?", (run,))]
    return publications, events


def measure_run(db, run, settings, planned=()):
    """The values of one run.  Checks them against the metrics that the run has stored.

    `planned` may have the publications of the same run without failures.  All of them must be due here too."""
    publications, events = read_run(db, run)
    stored = {name: rest for name, *rest in db.execute(
        "SELECT name, value, numerator, denominator FROM metric WHERE run = ?", (run,))}
    if len(publications) != stored["publications"][0] + stored["publications_skipped"][0]:
        sys.exit("the results need [record] deliveries = yes")
    if not publications:
        return {}

    sent = [publication for publication in publications if was_sent(publication, events)]
    assert len(sent) == stored["publications"][0], run
    assert {(p.time, p.source) for p in planned} <= {(p.time, p.source) for p in publications}, run

    counts = phase_counts(publications, windows_of(settings, events, publications))
    values = {phase: delivered / expected for phase, (delivered, expected) in counts.items() if expected}
    if values:
        assert [sum(column) for column in zip(*counts.values())] == stored["delivery_ratio"][1:], run
    values["pause_ms"] = max((b.time - a.time for a, b in zip(sent, sent[1:])), default=0) / 1e6

    if "delivery_gap_max_ms" in stored and not any(key.startswith("group.") for key in settings):
        length, is_open = longest_gap(db, run, awaited(publications, sent), events)
        assert abs(length / 1e6 - stored["delivery_gap_max_ms"][0]) < 1e-3, run
        values.update(gap_ms=length / 1e6, gap_ended=float(not is_open))
    return values
