# SPDX-License-Identifier: GPL-3.0-or-later
"""The head describes the plan, a screen fits 80 columns, and `explain summary` has the definitions."""
from lab import check, end, text as output_of
from textbook import BACK, INNER, ROOT, case, need, says, scenario, screen


def calm(text, command):
    lines = screen(text, command).splitlines()
    need(max(map(len, lines)) <= 80, "a line has more than 80 columns")


STUDY = scenario("tree repaired mesh", 200, 100, "crash; fraction = 20 %; at = 8 s", 10, load="interval = 200 ms",
                 net="latency = uniform(10 ms, 100 ms); loss = 1 %")
case("words/no-verdict", says, STUDY, never="that recover|run recovers")
case("calm/run-sweep", calm, scenario(fail="crash; at = 9.5 s", more="[sweep]; failure.f0.nodes = 0, 1"), "run")
case("calm/run-study", calm, STUDY, "run")
case("calm/compare-study", calm, STUDY, "compare")

case("head/plan", says, scenario(fail=ROOT), must="node 0 sends 20 publications of 1 kB, one every 1 s")
case("head/no-source-to-spare", says, scenario(fail="crash; fraction = 100 %; spare = source; at = 9.5 s",
                                               load="source = random-up"), must="source down", never="stays? up")
case("head/probability", says, scenario(fail="crash; probability = 10 %"), must="each with probability 10 %")
case("head/periods", says, scenario(fail=[INNER + BACK, "crash; nodes = 2; at = 17.5 s"]),
     must="'during failure' covers 7 publications from 10 s to 19 s")
case("head/swept-transport", says, scenario(nodes=3, more="[sweep]; protocol.over = datagram, zeromq"),
     never="datagrams")
DETAILED = scenario("repaired", fail="link-cut; links = 6-14",
                    net="latency = 10 ms; processing = 5 ms; rate = 1 Mbit/s; burst = 1 kB; [link 0-1]; loss = 5 %",
                    load="packets = 4; needed = 2; group = g; [group g]; members = all; topics = 2")
for phrase in ("processing = 5 ms", "rate limit per node 1 Mbit/s", "link 0-1: loss = 5 %", "packets = 4, needed = 2",
               "topics = 2", "at most 2 children", "link cut of 6-14"):
    case(f"head/{phrase}", says, DETAILED, must=phrase)

GLOSSARY = output_of("explain", "summary")
for term in ("before failure", "during failure", "p99 during failure", "at the end", "longest drop", "95 % CI", "exact",
             "source down", "*", "all 20 runs"):
    check(f"\n{term}  " in GLOSSARY, f"explain summary defines '{term}'", GLOSSARY)
end()
