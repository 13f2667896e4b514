#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Files in which a column, a unit or a shape must be chosen (choices/).  The expected values follow from the few numbers
# in each file.  corpus.tsv has the cases that need only one command.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"
cp "$here"/choices/* .

latency() { run base.ini --set "network.latency=$1" "${@:2}"; }
placed() { latency "$1" --set network.placement=in-order --set "overlay.nodes=$2"; }
graph() { run graph.ini --set "overlay.path=$1" "${@:2}"; }
churn() { run churn.ini --set "failure.c.trace=$1" "${@:2}"; }
write() { printf '%b\n' "$2" > "$1"; }

# One city has no active stake, so all nodes are in the other city, 1 ms apart.
write c.csv 'name,lat,lon,stake_pools,active_stake\na,10,10,9,0\nb,20,20,9,5'
latency 'cities(c.csv)' --set overlay.nodes=40; has 'latency_max_ms=1$'
latency 'cities(c.csv, weight = stake_pools)' --set overlay.nodes=40; has '!latency_max_ms=1$'

write e.csv 'rtt_cnt,rtt_avg\n500,7'; latency 'empirical(e.csv, unit = ms)'; has 'latency_max_ms=7$' "not 'rtt_cnt'"
latency 'empirical(e.csv, value = rtt_cnt, unit = us)'; has 'latency_max_ms=0.5$'

# A comma inside a number is no separator, also from the third column on.
write e.tsv '\t\tdelay\n\t0\t7,5\n\t1\t7,5'; latency 'empirical(e.tsv, unit = ms)'; has 'latency_max_ms=7.5$'
write e.tsv '"a"\t"b"\t"rtt"\n"1"\t"2"\t"7,5"\n"1"\t"3"\t"7,5"'; latency 'empirical(e.tsv, unit = ms)'; has 'latency_max_ms=7.5$'
write e.txt 'from to rtt\na b 7,5\na c 7,5'; latency 'empirical(e.txt, unit = ms)'; has 'latency_max_ms=7.5$'

# Here the comma separates a label with blanks from its value.
write e.csv ',rtt\n25 Mar 2024,7\n26 Mar 2024,7'; latency 'empirical(e.csv, unit = ms)'; has 'latency_max_ms=7$'
write e.csv 'host no 1,7\nhost no 2,7'; latency 'empirical(e.csv, value = 2, unit = ms)'; has 'latency_max_ms=7$'
write p.csv 'a,b,c\n0,0,9\n3000,4000,9'
placed 'coordinates(p.csv, x = a, y = b, unit = us)' 2; has 'latency_max_ms=5$'
write o.csv 'from,to,latency,p99\n0,1,20,70'
latency '10 ms' --set 'network.overrides=table(o.csv, latency = p99, unit = ms)'; has 'latency_max_ms=70$'
write o.csv 'from,to,latency'; latency '10 ms' --set network.overrides=o.csv; has 'note: o.csv: no pairs'

topology two-columns.csv -o x.edges; output+=$'\n'$(cat x.edges); has '^0 1 5$' '^1 2 7$' "is the column 'delay'" '!#'
write l.csv 'source,target,cost,delay\na,b,9,500 us'; topology l.csv -o x.edges; output=$(cat x.edges; echo status 0)
has '^0 1 0.5$'

graph topology.yaml --set 'network.latency=link(latency-ms)' --set overlay.weights=topology.yaml \
    --set workload.w.source=b --set failure.c.kind=crash --set failure.c.nodes=a --set 'failure.c.at=1 ms'
has 'c_weight_share=0.833333$'

write g.edges '0 1\n1 2\n2 3\n4 5'
largest() { graph g.edges --set overlay.disconnected=largest --set overlay.numbers=position --set "$1"; }
largest nodes.x.members=4..5; has 'warning: .*nodes x' 'only the nodes 0 to 3'
largest group.g.members=2..4; has 'warning: .*group g' 'only the nodes 0 to 3'
largest nodes.x.members=2..3; has '!only the nodes'
graph g.edges --set overlay.disconnected=largest --set nodes.x.members=4..5; has 'status 2' 'unknown node 5'
for key in nodes.x group.g; do run base.ini --set $key.members=4294967297; has 'status 2' '4294967297' '!4294967295'; done

write g.yaml 'x: &l {ms: 5, latency: 3}\nnodes:\n  a: {peers: {b: {latency: 7, <<: *l}}}\n  b: {peers: {c: *l}}'
topology g.yaml; has '^nodes +3$' 'latency: 3 to 7' 'ms: 5 to 5' '1 node is named only as a peer'
write g.yaml "a: $(printf '[%.0s' {1..200})"; topology g.yaml; has 'status 2' 'more than 100 nested'
echo 'k0: &k0 [x, x]' > g.yaml
for i in {1..40}; do echo "k$i: &k$i [*k$((i - 1)), *k$((i - 1))]"; done >> g.yaml
topology g.yaml; has 'status 2' 'aliases stand for more than'

cp sessions.avt sessions.txt; topology sessions.txt; has 'trace of 3 nodes' 'format: avt'
write t.csv 'time,node,host,event\n10,a,x,down\n10,b,x,down'
churn t.csv; has 'c_down_share=0.45$' "'node' is used as the node, not 'host'"
churn 'table(t.csv, node = host)'; has 'c_down_share=0.225$'
write t.csv 'date,time,node,event\n2024-03-25,23:00,a,down\n2024-03-26,01:00,a,up'
topology t.csv; has 'lasts 7200 s' "!not 'date'"
write t.csv 'node,start_date,start_time,end_date,end_time\na,2024-03-25,23:00,2024-03-26,01:00'
topology t.csv; has 'lasts 7200 s' '!is used as'
write t.csv 'date,time,node,event\n2024-03-25,5,a,down\n2024-03-26,9,a,up'
topology t.csv; has 'lasts 9 s' "not 'date'"
write t.csv 'node,date,start,end\na,2024-03-25,20:00,09:00'; topology t.csv; has 'status 2' 'on another day'

mapfile -t files < <(find "$here"/{cases,choices,../../topologies} -type f ! -name '*.ini' ! -name README.md)
output=$("$here/advice.py" "$program" "${files[@]}")
grep WRONG <<< "$output" | sed 's/^/# /'
! grep -q WRONG <<< "$output" && [ "$(grep -c '^ok' <<< "$output")" -gt 90 ]
outcome $? "the lines that topology recommends pass check"

echo "1..$n"
