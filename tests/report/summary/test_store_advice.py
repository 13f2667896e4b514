# SPDX-License-Identifier: GPL-3.0-or-later
"""The advised sizes of stores work when pasted, and a failure that costs no delivery does not change them."""
import random
import re
import sqlite3

from by_hand import scenario
from lab import SLOW, ask, banyan, check, end, equal, query

STAR = "[overlay] kind = star; nodes = 6; [protocol] kind = tree; recover = yes; buffer = 8"
COMPLETE = "[overlay] kind = complete; nodes = 6; [protocol] kind = "
DESIGNS = (STAR, STAR + "; [nodes hub] members = 0..0; protocol.buffer = 10",
           STAR + "; [nodes hub] members = 0..0; protocol.buffer = 8",
           COMPLETE + "gossip; mode = pull; fanout = 5; keep = 8", COMPLETE + "gossipsub; d = 0; d-low = 0")
STREAM = "; [scenario] drain = 30 s; [workload w] publications = 150; group = g; [group g] members = 1..4"


def note(keys):
    done = banyan("run", scenario(keys), "-o", "out", "--fresh", "-j", 1)
    assert done.returncode == 0, done.stderr
    return " ".join(done.stderr.split() + done.stdout.split())


def advice(keys):
    """Returns the advised lines in the form of by_hand.py."""
    found = re.search(r"further back, set (.*?);", note(keys))
    places = re.findall(r"(?:^|, and )(.*?) in (\[.*?\])", found[1]) if found else []
    return "".join(f"; {title} {lines.replace(' and', ';')}" for lines, title in places)


def ratio():
    return query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0]


def unrelated_failure(r):
    """Node 5 is no member, and no member depends on it."""
    span = f"at = {r.randint(1, 60)}.3 s; recover-after = {r.randint(40, 80)} s"
    return "; [failure other] " + r.choice((f"kind = crash; nodes = 5; {span}", f"kind = link-cut; links = 0-5; {span}",
                                            "kind = churn; nodes = 5; session = 7 s; downtime = 45 s"))


def generated_outages():
    for number in range(60 if SLOW else 10):
        r = random.Random(number)
        keys = (f"{DESIGNS[number % len(DESIGNS)]}{STREAM}; [failure f] kind = partition; nodes = 2; "
                f"at = {r.randint(10, 40)}.5 s; recover-after = {r.randint(15, 30)} s")
        lines, other = advice(keys), unrelated_failure(r)
        check(lines and ratio() < 1, f"{number}: a store is too small", keys)
        equal(advice(keys + other), lines, f"{number}: the advice stays with{other}")
        equal((advice(keys + other + lines), ratio()), ("", 1), f"{number}: nothing is missed with{lines}")


def dropped_connections():
    """js-libp2p keeps a connection through a partition of 4 s, but not of 20 s."""
    pair = ("[overlay] kind = complete; nodes = 2; [protocol] kind = gossipsub; preset = js; [workload w] "
            "publications = 40; [failure f] kind = partition; nodes = 1; at = 9.5 s; recover-after = ")
    timeout = "; [protocol] over = connection; [network] connection-timeout = 10 s"
    for seconds, survives in (5, True), (20, False):
        keys = f"{pair}{seconds} s"
        mesh = keys + "; [overlay] nodes = 12; [failure f] nodes = 6..11"  # only nodes outside a mesh get announcements
        equal("over = connection, with connection-timeout = 10 s" in note(mesh), survives, f"the note at {seconds} s")
        check("over = connection." in note(mesh + "; [protocol] preset = go"), "Go's connections last longer")
        note(keys + timeout)
        equal(ratio() == 1, survives, f"the pasted lines at {seconds} s")

        found = ask("why", scenario(keys), "-j", 1)
        offered = re.findall(r"protocol\.over=\w+|network\.connection-timeout=10 s", str(found))
        equal(offered, ["protocol.over=connection", "network.connection-timeout=10 s"] * survives,
              f"the remedy of why at {seconds} s")


def sizes_in_topics():
    """1.5.0 stored the size of each run in the topic of its note."""
    keys = (f"{STAR}{STREAM}; [failure f] kind = partition; nodes = 2; at = 5.5 s; "
            "[sweep] failure.f.recover-after = 20 s, 100 s")
    expected = re.search(r"with recover-after = 100 s, .*?set buffer = \d+", note(keys))[0]

    db = sqlite3.connect("out/results.db")
    db.executescript("UPDATE remark SET topic = topic || '=' || (SELECT low FROM histogram h WHERE h.run = remark.run "
                     "AND name = 'store_needed') WHERE topic = 'note: store buffer'; "
                     "DELETE FROM histogram WHERE name = 'store_needed'")
    db.close()
    shown = " ".join(banyan("run", scenario(keys), "-o", "out").stderr.split())
    check(expected in shown, "the note of the longest failure stands for all", shown)


generated_outages()
sizes_in_topics()
dropped_connections()
end()
