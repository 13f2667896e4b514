#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The keys, counters and measures of a protocol in Python, for sets of nodes.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"

cat > mine.py << 'END'
import banyan


class Mine(banyan.Protocol):
    """Count and measure the own key."""

    weight: int = 1
    counters = ["weights"]
    measures = ["own"]

    def __init__(self):
        self.first = self.weight

    def start(self):
        self.count("weights", self.first)
        self.measure("own", self.weight)

    def publish(self, publication):
        pass

    def receive(self, sender, message):
        pass
END
cat > a.ini << 'END'
[scenario]
replications = 1
settle = 0 s
duration = 1 s
[network]
latency = 1 ms
[overlay]
kind = ring
nodes = 10
[protocol]
kind = mine
weight = 2
[nodes a]
members = 0..3
protocol.weight = 10
[nodes b]
members = 3..4
protocol.weight = 100
END
shows 0 . "a protocol in Python runs with sets" "$BANYAN" run a.ini --plugin mine.py -o out --strict
[ "$(sqlite3 out/results.db "SELECT value + 0.0 FROM metric WHERE name LIKE 'weights%' OR name = 'own_max[nodes.others]'
                             ORDER BY name" | xargs)" = '2.0 240.0 130.0 200.0 10.0' ]
outcome $? "each node has the key of its last set, and counts in all its sets"
echo "1..${n:?}"
