# SPDX-License-Identifier: GPL-3.0-or-later
"""The notes on too few runs and on a wide interval appear only with their cause, and their remedies work."""
import re
from pathlib import Path

from by_hand import scenario
from lab import banyan, check, end, write
from screen_reader import words

RARE = "rare large outage"
WIDE = "outage that no run had"
ONCE = """import banyan
class Once(banyan.Protocol):
    def publish(self, publication):
        self.send(1, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
"""


def screen(keys, *options):
    done = banyan("run", scenario("[scenario] replications = 10; " + keys), "-o", "out", "--fresh", "-j", 1, *options)
    assert done.returncode == 0, done.stderr
    return words(done.stdout + done.stderr)


def remedy_works(note, keys, *options):
    shown = screen(keys, *options)
    advice = re.search(note + r"[^.]*; (?:use )?(--replications) (\d+)", shown)
    check(advice and note not in screen(keys, *options, *advice.groups()), f"{note}: the remedy works", shown)


OVERLOAD = ("[scenario] drain = 30 s; [network] latency = uniform(10 ms, 100 ms); upload = 20 kbit/s; "
            "[overlay] kind = random-regular; degree = 8; nodes = 30; [workload w] publications = 20; ")
for more in "", "[failure f] kind = crash; count = 1":
    pending = screen(OVERLOAD + more)
    check("still pending" in pending and "rare" not in pending, f"a backlog is no rare outage {more}", pending)

remedy_works(RARE, "[overlay] kind = kary-tree; arity = 3; nodes = 40; [failure f] kind = crash; count = 1")

LINK = "[network] loss = 5 %; [overlay] nodes = 2; [workload w] publications = 200; "
check(WIDE not in screen(LINK), "the narrow interval of a flood has no note")
remedy_works(WIDE, LINK + "[protocol] kind = once", "--plugin", write("once.py", ONCE))

# All runs are equal, but other members could give another result.
SET = "[overlay] nodes = 9; [nodes s] members = 2; [expect e] op = ge; value = 0.9999; metric = METRIC"
for metric, is_in_doubt in ("delivery_ratio", False), ("delivery_ratio[nodes.s]", True):
    source = Path(scenario(SET)).read_text(encoding="utf-8").replace("METRIC", metric)
    said = banyan("run", write("s.ini", source), "-o", "out", "--fresh", "--replications", 3).stderr
    check(("not proven" in said) == is_in_doubt, f"the note on the nines of {metric}", said)
end()
