# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up loses no written key, and a note suggests the newest defaults if they would change something."""
import re
from pathlib import Path

from lab import banyan, check, end, equal, write

SHIPPED = Path(__file__).resolve().parents[3] / "scenarios"
REPAIR = "repair = grandparent"


def screen(*words, head="defaults = 3", protocol="", workload="", more=""):
    text = (f"[scenario]; replications = 1; {head}; [network]; latency = 10 ms; [overlay]; kind = kary-tree; "
            f"arity = 2; nodes = 15; [protocol]; kind = tree; {protocol}; "
            f"[workload w]; kind = publish; {workload}; {more}\n")
    done = banyan("run", write("s.ini", text.replace("; ", "\n")), "-o", "out", "--fresh", "-j", 1, *words)
    assert done.returncode == 0, done.stderr
    return " ".join((done.stdout + done.stderr).split())


def describes(phrase, **parts):
    shown = screen(**parts)
    check(phrase in shown, phrase, shown)


for failure, expected in (
        ("loss; loss = 100 %; spare = source", "100 % loss from 0 s, spare = source "),
        ("loss; loss = 10 %; [sweep]; failure.f.nodes = 1, 2", "10 % loss on selected nodes from 0 s "),
        ("loss; loss = 10 %; at = 1 s; [sweep]; failure.f.until = 2 s, 3 s", "10 % loss from 1 s, end varies "),
        ("mute; nodes = 1; [variant a]; [variant b]; failure.f.nodes = 2", "nodes = 1 (some variants)"),
        ("mute; nodes = all", "all nodes receive publications but do not forward them from 0 s "),
        ("crash; nodes = ALL; spare = source", "14 nodes crash at 0 s and stay down, nodes = ALL; the source stays up"),
        ("crash; count = 2; [sweep]; failure.f.kind = crash, attack",
         "depending on the row, 2 nodes crash at 0 s and stay down or in a targeted attack, 2 nodes crash at 0 s"),
        ("crash; nodes = 1; at = 1 s; [variant a]; [variant b]; failure.f.at = 2 s", "at = 1 s (some variants)"),
        ("link-loss; target = 0-1; value = 5 %", "link loss on 0-1 from 0 s, value = 5 % ")):
    describes(expected, more=f"[failure f]; kind = {failure}")

describes("of 1 kB from random(1)", workload="source = random(1)")

IDLE = ("[variant cut]; failure.f.kind = link-cut; failure.f.links = 5-6; "
        "[variant calm]; failure.f.kind = churn; failure.f.session = 1000 h; failure.f.downtime = 1 s")
describes("warning: cut: the failure 'f' changed nothing: its nodes are not neighbors", more=IDLE)
describes("warning: calm: the failure 'f' hit nothing", more=IDLE)

lossy = screen("--set", "network.loss=2 %", "--replications", 3, workload="publications = 1")
check("rare losses" in lossy and "rare failure" not in lossy, "without failures, the runs lack rare losses", lossy)

OUTAGE = {"workload": "publications = 30", "more": "[failure f]; kind = mute; nodes = 3; at = 10 s; until = 20 s"}
equal(["hide a drop" in screen("--set", f"network.loss={loss} %", **OUTAGE) for loss in (0, 10)], [False, True],
      "the definition of a drop says what loss does to it")

NOTE = "add defaults = 3"
LATE_CRASH = "[failure f]; kind = crash; count = 1; at = 9.5 s"
check(NOTE in screen(head="", more=LATE_CRASH), "a note comes if a crash could hit the source, also after the stream")
check(NOTE in screen(head="", protocol=REPAIR, workload="publications = 30"), "or if a protocol would get other values")
check(NOTE not in screen(head="defaults = 1", protocol=REPAIR), "but not if the scenario asks for the first set")
check(NOTE not in screen("--format", "csv", head="", protocol=REPAIR), "nor without the summary")
equal({bool(re.search("^defaults = [13]", path.read_text(), re.M)) for path in SHIPPED.rglob("*.ini")}, {True},
      "nor for a shipped scenario")
end()
