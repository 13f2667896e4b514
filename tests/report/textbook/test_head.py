# SPDX-License-Identifier: GPL-3.0-or-later
"""The head describes the plan, and a screen fits 80 columns."""
from lab import end
from textbook import case, need, says, scenario, screen


def calm(text, command):
    lines = screen(text, command).splitlines()
    need(max(map(len, lines)) <= 80, "a line has more than 80 columns")


STUDY = scenario("tree repaired mesh", 200, 100, "crash; fraction = 20 %; at = 8 s", 10, load="interval = 200 ms",
                 net="latency = uniform(10 ms, 100 ms); loss = 1 %")
case("calm/run-sweep", calm, scenario(fail="crash; at = 9.5 s", more="[sweep]; failure.f0.nodes = 0, 1"), "run")
case("calm/run-study", calm, STUDY, "run")
case("calm/compare-study", calm, STUDY, "compare")

case("head/no-source-to-spare", says, scenario(fail="crash; fraction = 100 %; spare = source; at = 9.5 s",
                                               load="source = random-up"), must=r" 0\.0 ", never="stays? up")
case("head/swept-transport", says, scenario(nodes=3, more="[sweep]; protocol.over = datagram, zeromq"),
     never="datagrams")
end()
