#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Static and live overlays in Python, and failure detectors.  The values are computed by hand, or by a built-in overlay.
set -u
# shellcheck source=/dev/null
. "$(dirname "$0")/functions"
cp "${here:?}/overlays.py" mine.py
# has WHAT METRIC,VALUE...: the last output has these rows
has() {
    local row status=0
    for row in "${@:2}"; do grep -q ",$row," rows.csv || { status=1; echo "# no row $row in:"; grep ",${row%,*}," rows.csv; }; done
    outcome $status "$1"
}
sed -i 's/kind = mine/kind = flood/' ring.ini

# A flood sends 2 x links - (nodes - 1) copies.
ring --set overlay.kind=wheel > rows.csv
has "a wheel of 11 nodes has 20 links" messages,30 hops_max,1
ring --set overlay.kind=wheel --set overlay.spokes=no > rows.csv
has "a static overlay has keys" messages,12 hops_max,6
ring --set overlay.kind=shortest-path-tree --set overlay.mesh=wheel > rows.csv
has "it can be the mesh of a tree" messages,10 hops_max,1

sed '/^\[protocol/,$d; s/^replications.*/&\nsettle = 0 s\nduration = 3.9 s/; s/^latency.*/&\ncrashed-nodes = reset/' ring.ini > quiet.ini
printf '%s\n' '[failure one]' 'kind = crash' 'nodes = 5' 'at = 1.5 s' >> quiet.ini
quiet() { "$BANYAN" run quiet.ini --plugin mine.py --fresh --format csv "$@"; }
# 11 pings arrive in the first round, 9 in the second, and 10 in the third.  Node 4 learns of the crash at 2.02 s.
quiet --set overlay.kind=next > rows.csv
has "a live overlay needs no protocol; it counts, measures and detects" pings,30 view_min,1 detections,1 \
    detection_ms,1020 connected_least,1
quiet --set overlay.kind=next --set overlay.connected=no > rows.csv
has "without connections, unreachable() is not called" pings,29 detected_share,0
shows 0 'note: .*count only the verdicts of \[overlay\] detector' "with a detector, a note says whose verdicts count" \
    quiet --set overlay.kind=next --set overlay.detector=heartbeat
shows 0 'one thread was used, because the overlay' "--threads uses one" quiet --set overlay.kind=next --threads 2
for overlay in ring hyparview; do
    quiet --set protocol.kind=judge --set overlay.kind=$overlay > rows.csv
    has "a protocol without publish() is a failure detector on $overlay" detections,10 detection_ms,1500 \
        false_suspicions,1 detected_share,1
done
shows 2 "kind: 'judge' has no method publish" "a workload needs publish()" ring --set protocol.kind=judge
quiet --set overlay.kind=next --set protocol.kind=pass --set workload.news.kind=publish \
    --set workload.news.publications=1 --set workload.news.start=3s > rows.csv
has "a protocol runs on an overlay from the same file" delivery_ratio,1 hops_max,9 ups,1 pings,30

cat > churn.ini <<'END'
[scenario]
replications = 8
duration = 24 s
[network]
latency = uniform(10 ms, 50 ms)
[overlay]
nodes = 60
cache = 4
shuffle = 2
period = 1 s
[protocol]
kind = plumtree
[workload news]
kind = publish
source = random-up
start = 10 s
[failure churn]
kind = churn
session = exponential(20 s)
downtime = exponential(10 s)
[variant built-in]
overlay.kind = cyclon
[variant python]
overlay.kind = shuffle
END
"$BANYAN" run churn.ini --plugin mine.py --format none -j 1
"$BANYAN" run churn.ini --plugin mine.py --format none -j 2 -o two
same "1 and 2 workers give equal rows" "$(rows results/churn)" "$(rows two)"
# Prints 1 if the intervals of the two variants overlap; 2.36 is the quantile of Student's t for 8 runs.
overlap() {
    sqlite3 -separator ' ' two/results.db "SELECT variant, value FROM ($1) JOIN run ON id = run" | awk '
        { n[$1]++; sum[$1] += $2; squares[$1] += $2 * $2 }
        END { for (v in n) { mean = sum[v] / n[v]; half = 2.36 * sqrt((squares[v] / n[v] - mean * mean) / (n[v] - 1))
                             print "#", v, mean, "+-", half; gap = mean - gap; room += half }
              print (length(n) == 2 && gap * gap <= room * room) }'
}
for metric in delivery_ratio connected_mean control_messages; do
    shows 0 '^1$' "Cyclon in Python has the $metric of the built-in one" \
        overlap "SELECT run, value FROM metric WHERE name = '$metric'"
    grep '^#' <<< "${output:?}"
done
shows 0 '^1$' "and its degree" \
    overlap "SELECT run, 1.0 * sum(low * count) / sum(count) AS value FROM histogram WHERE name = 'degree' GROUP BY run"
grep '^#' <<< "$output"

# graph STATUS PATTERN BODY: runs a flood on the links of this method
graph() {
    printf '%s\n' 'import banyan' 'class Net(banyan.Graph):' '    def links(self):' "        $3" > mine.py
    shows "$1" "$2" "$3" ring --set overlay.kind=net "${@:4}"
}
graph 2 'Net.links\(\) \(mine.py, line 3\) gives the link 0, 11; a node must be from 0 to 10' 'yield 0, self.nodes'
graph 2 'gives 3; a link is a pair' 'yield 3'
graph 2 'returns None; yield pairs' 'pass'
graph 2 'ZeroDivisionError in mine.py, line 4' 'yield 1 / 0'
graph 2 'let its loop end' 'while True: yield 0, 1'
graph 0 ',overlay_components,11,' 'return []'
if "$(pkg-config --variable=exec_prefix python3-embed)/bin/python3" -c 'import networkx' 2> /dev/null; then
    graph 0 ',messages,23,' 'import networkx; return networkx.grid_2d_graph(3, 4)' --set overlay.nodes=12
    graph 2 'set nodes = 12 in' 'import networkx; return networkx.grid_2d_graph(3, 4)'
fi
printf '%s\n' 'import banyan' 'class Net(banyan.Overlay):' '    join: int = 1' > mine.py
shows 2 "every overlay has the key 'join'" "a key cannot hide a common one" ring
printf '%s\n' 'import banyan' 'class Net(banyan.Overlay):' '    def start(self): self.link(0)' > mine.py
shows 2 'node 0 is this node itself' "a node cannot link to itself" ring --set overlay.kind=net
echo "1..${n:?}"
