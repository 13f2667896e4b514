#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Results and answers have the numbers of the file.  g.gml is the chain 10 - 20 - 30 - 40 - 50,
# with 10 ms per link.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

shows 0 '^200 right' "arrival times are those of Dijkstra" "$here/arrivals.py" "$program"

{
    echo 'graph ['
    for id in 30 50 10 40 20; do echo "node [ id $id label \"at$id\" ]"; done
    for id in 10 20 30 40; do echo "edge [ source $id target $((id + 10)) ]"; done
    echo ']'
} > g.gml
printf '%s\n' '[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' '[overlay]' 'kind = file' 'path = g.gml' \
    > chain.ini
{ cat chain.ini; printf '%s\n' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 1'; } > g.ini
crash=(--set failure.c.kind=crash --set 'failure.c.at=0 s' --set failure.c.nodes=30)
json() { "$program" "$@" --format json | tr -d ' \n'; }

shows 0 '"story":\{"node":40,"name":"at40"[^{]*"publication":0,[^{]*"latency_ms":30(\.0)?,' "why --node" json why g.ini --node 40
shows 2 'unknown node 3' "why --node with a position" "$program" why g.ini --node 3
shows 0 '"node":40.*"path":\[10,20,30,40\].*"from":30' "the path of why" json why g.ini --node 40
shows 0 '"culprits":\[\{"node":30' "the culprit of why" json why g.ini "${crash[@]}"
shows 0 '"nodes":\[20\].*nodes=20' "the worst crash" json worst g.ini --crash 1
shows 0 'links = 10-20' "the worst cut" "$program" worst g.ini --cut 1
shows 0 '"from":"10","to":"50"' "sensitivity tries the highest node as the source" json sensitivity g.ini \
    --set 'link.10-20.latency=500 ms'

{
    cat chain.ini
    printf '%s\n' '[process server]' 'node = 50' '[process client]' 'node = 20' '[socket-server s]' 'process = server' \
        'address = n50:80' '[socket-client c]' 'processes = client' 'address = n50:80'
} > socket.ini
"$program" run socket.ini --set 'scenario.duration=1 s' -o out > /dev/null && "$program" plot out --format svg > /dev/null
shows 0 'node 20.*node 50' "a sequence chart" sh -c "cat out/plots/*sequence*.svg | tr -d '\n'"

echo "1..$n"
