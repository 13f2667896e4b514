#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Files in which a column, a unit or a shape must be chosen (choices/).  The expected values follow from the few numbers
# in each file.  In weights.ini node 1 crashes, so its share is its weight; churn.ini has 4 nodes and lasts 100 s.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"
cp "$here"/choices/* .

weights() { run weights.ini --set "overlay.weights=$1"; }
latency() { run base.ini --set "network.latency=$1" "${@:2}"; }
placed() { latency "$1" --set network.placement=in-order --set "overlay.nodes=$2"; }
graph() { run graph.ini --set "overlay.path=$1" "${@:2}"; }
churn() { run churn.ini --set "failure.c.trace=$1" "${@:2}"; }
write() { printf '%b\n' "$2" > "$1"; }

weights index.csv; has 'c_weight_share=0.9$' 'note: .*indices assigns the rows'
weights two-stakes.csv; has 'c_weight_share=0.9$' "note: .*'total_stake' is used.*not 'self_stake'.*weight = self_stake"
weights 'table(two-stakes.csv, weight = self_stake)'; has 'c_weight_share=0.25$' '!is used as'
weights 'table(two-stakes.csv, weight = totl_stake)'; has 'status 2' "did you mean 'total_stake'"
weights 'table(two-stakes.csv, wieght = 2)'; has 'status 2' "unknown argument 'wieght'"
weights 'table(two-stakes.csv, unit = ms)'; has 'status 2' "unknown argument 'unit'"
write w.csv '"","stake"\n"3",0\n"2",90\n"4",0\n"1",10'; weights w.csv; has 'c_weight_share=0.9$'
write w.csv 'a,7,1\nb,7,3\nc,7,0\nd,7,0'; weights 'table(w.csv, weight = 3)'; has 'c_weight_share=0.75$'
write w.csv 'address,tokens\na,5\nb,5'; weights 'empirical(w.csv)'; has 'c_weight_share=0.25$'
weights 'empirical(tokens.csv)'; has 'c_weight_share='
topology stake.csv; has '4 weights' 'weights = stake.csv' '!^links'
graph stake.csv; has 'status 2' 'has weights, not the ends'

# Other columns beside the node and its weight do not disturb.
for table in 'node,name,stake\n2,a,0\n0,b,1\n3,c,0\n1,d,9' 'id,city,stake\n2,a,0\n0,a,1\n3,c,0\n1,c,9' \
    'stake,peer_count\n1,8\n9,8\n0,5\n0,7' 'stake,number_of_cores\n1,2\n9,4\n0,1\n0,3' 'capital\n1\n9\n0\n0' \
    'pop,amount\na,1\nb,9\nc,0\nd,0' 'Source:\n  site: x\nnode,stake\n0,1\n1,9\n2,0\n3,0'; do
    write w.csv "$table"; weights w.csv; what=$table; has 'c_weight_share=0.9$'
done
write w.csv 'node,peer,stake\n0,2,0\n1,0,1\n2,3,0\n3,1,9'; weights 'table(w.csv, name = peer)'; has 'c_weight_share=0.9$'
write w.csv 'key,peer,stake\na,2,0\nb,0,1\nc,3,0\nd,1,9'; weights w.csv; has 'c_weight_share=0.9$'
for table in 'key,value\n0,1\n1,2\n2,3' 'stake_pool_a,stake_pool_b\n0,1\n1,2\n2,3' \
    'u,v,country1,country2\n0,1,NO,SE\n1,2,SE,NO\n2,3,NO,SE' 'r1,r2,region1,region2\na,b,x,y\nb,c,y,x\nc,d,x,y' \
    'n,cty1,cty2,rtt\n9,a,b,5\n8,b,c,5\n7,c,d,5'; do
    write g.csv "$table"; graph g.csv; what=$table; has '^deliveries=3$'
done
write g.txt 'region1 region2\na b\nb c'; topology g.txt; has '^nodes +3$'
write g.csv 'node,value\n0,70\n1,2\n2,30'; graph g.csv; has 'status 2' 'has weights, not the ends'
for table in 'id,city_name,lat,lon\n7,Oslo,60,11' 'country,capital,lat,lon\nNorway,Oslo,60,11' 'host,lat,lon\nOslo,60,11' \
    'name,lat,lon,power_source\nOslo,60,11,water' 'name,lat,lon,value\nOslo,60,11,-4'; do
    write c.csv "$table"
    latency 'cities(c.csv)' --set failure.c.kind=region --set failure.c.place=Oslo --set failure.c.spare=source
    what=$table; has '^deliveries=0$'
done
for table in 'ping_id,time_ms\n1,7' 'avg_load,time (ms)\n1,7' 'Pings\nrun 3\nlatency_ms\n7\n7'; do
    write e.csv "$table"; latency 'empirical(e.csv)'; what=$table; has 'latency_max_ms=7$'
done
for table in 'src_city,dst_city,country1,country2,rtt\na,b,NO,NO,7\nb,a,NO,NO,7' 'from,to,received_ms,hops\na,b,7,1\nb,a,7,1' \
    'from,to,rtt_samples (ms),hops\na,b,7,1\nb,a,7,1' \
    '[{"rtt": 7, "from": "a", "to": "b", "via": ["x"]}, {"rtt": 7, "from": "b", "to": "a", "via": ["x"]}]'; do
    write m.txt "$table"; placed 'matrix(m.txt, ms, one-way)' 2; what=$table; has 'latency_max_ms=7$'
done

# One city has no active stake, so all nodes are in the other city, 1 ms apart.
write c.csv 'name,lat,lon,stake_pools,active_stake\na,10,10,9,0\nb,20,20,9,5'
latency 'cities(c.csv)' --set overlay.nodes=40; has 'latency_max_ms=1$'
latency 'cities(c.csv, weight = stake_pools)' --set overlay.nodes=40; has '!latency_max_ms=1$'
latency 'cities(cities-stake.csv)'; has "note: .*'active_stake' is used.*cities\(FILE, weight = stake_pools\)"
latency 'cities(zero-weight.csv)'; has '3 cities' "'stake' is used"
latency 'cities(validators.json)'; has '2 cities' "'active_stake' is used"
latency 'cities(validators.json, weight = stake_pools_list)'; has 'status 2' "from the column 'stake_pools_list'"

topology count.csv; has 'link\(rtt_avg, ms, direction = rtt\)' "latency: column 'rtt_avg'"
placed 'matrix(pings.csv, ms, rtt, value=avg)' 3; has 'latency_max_ms=10$'
placed 'matrix(pings.csv, ms, rtt, value=max)' 3; has 'latency_max_ms=10.5$'
placed 'matrix(pings.csv, ms, rtt, to=destination)' 3; has 'latency_max_ms=10$' 'add value = '
latency 'matrix(mean-sd.json, ms, rtt)'; has 'status 2' 'is a list, not a number'
latency 'empirical(dirty.csv)'; has 'status 2' "dirty.csv:2: 'about 12' is not a number"
write e.csv 'rtt_cnt,rtt_avg\n500,7'; latency 'empirical(e.csv, unit = ms)'; has 'latency_max_ms=7$' "not 'rtt_cnt'"
latency 'empirical(e.csv, value = rtt_cnt, unit = us)'; has 'latency_max_ms=0.5$'
write p.csv 'a,b,c\n0,0,9\n3000,4000,9'
placed 'coordinates(p.csv, x = a, y = b, unit = us)' 2; has 'latency_max_ms=5$'
write o.csv 'from,to,latency,p99\n0,1,20,70'
latency '10 ms' --set 'network.overrides=table(o.csv, latency = p99, unit = ms)'; has 'latency_max_ms=70$'
write o.csv 'from,to,latency'; latency '10 ms' --set network.overrides=o.csv; has 'note: o.csv: no pairs'

topology two-columns.csv -o x.edges; output+=$'\n'$(cat x.edges); has '^0 1 5$' '^1 2 7$' "is the column 'delay'" '!#'
write l.csv 'source,target,cost,delay\na,b,9,500 us'; topology l.csv -o x.edges; output=$(cat x.edges; echo status 0)
has '^0 1 0.5$'
topology no-place.gml; has 'link\(great-circle, missing = neighbors\)'
graph no-place.gml --set 'network.latency=link(great-circle)'; has 'status 2' 'add missing = neighbors'
graph no-place.gml --set 'network.latency=link(great-circle, missing = neighbors)'; has 'deliveries=2$'
topology map.cch; has '^nodes +3$' '^links +2$'

topology wrapped.json; has '^nodes +4$' '^links +6$'
graph data.json; has '^deliveries=2$'
topology data.json; has '^nodes +3$' '^links +3$' 'matrix\(data.json'
graph producers.json --set 'network.latency=link(latency, ms)'; has 'deliveries=2$' 'latency_max_ms=30$'
topology topology.yaml; has '^nodes +2$' '^links +1$' 'link\(latency-ms, ms\)' 'weights = topology.yaml'
graph topology.yaml --set 'network.latency=link(latency-ms)' --set overlay.weights=topology.yaml \
    --set workload.w.source=b --set failure.c.kind=crash --set failure.c.nodes=a --set 'failure.c.at=1 ms'
has 'c_weight_share=0.833333$'
graph topology.yaml --set 'network.latency=link(latency-ms)'; has 'latency_max_ms=12$' 'stakes .* only with'
for json in '{"server": {"port": 80}, "db": {"port": 5432}}' '{"validators": [{"name": "a", "stake": 5}]}' \
    '{"name": ["a", "b"], "stake": [1, 2]}' '{"a": {"stake": 5}, "b": {"stake": 3}}' '[[59.9, 10.7], [56.9, 24.1]]' \
    '{"regions": ["eu", "us"]}' '{"x": [1, 2], "y": [3, 4]}' '{"a": {"p50": 1, "p99": 2}, "b": {"p50": 3, "p99": 4}}' \
    '{"src": ["a", "b"], "dst": ["c", "d"]}' '{"build": {"include": ["src"]}}' '{"a": {"b": false}, "b": {"a": true}}' \
    '{"hosts": ["a", "b"]}' '[[1, 2, 3, 4, 5]]' '[[1, 2, 3, 4], [5, 6, 7, 8]]' '[[0, 5, 7, 9], [5, 0, 3, 4], [7, 3, 0, 2]]' \
    '{"server": {"db": "main"}, "db": {"host": "x"}}'; do
    write g.json "$json"; graph g.json; what=$json; has 'status 2' '"links": '
done
# No neighbor is a key here.
for json in '{"hub": ["x", "y"]}' '{"root": [1, 2]}' '{"r1": ["h1"], "r2": ["h1"]}' '{"hub": {"h1": 5, "h2": 7}}' \
    '{"hub": {"x": {"delay": 5}, "y": {"delay": 7}}}' '{"hub": [{"id": "x", "delay": 5}, {"id": "y", "delay": 7}]}'; do
    write g.json "$json"; graph g.json; what=$json; has '^deliveries=2$' 'note: .*each key is read as a node'
done
for json in '{"0": [1, 2], "1": [3]}' '{"a": {"b": "fiber", "c": "air"}, "b": {"d": "copper"}}' \
    '[["a", "b", 0, 5], ["a", "c", 0, 7], ["b", "d", 0, 9]]' '{"a": {"b": [10, 1], "c": [11, 1]}, "b": {"d": [9, 1]}}' \
    '{"paris": {"rome": "fiber", "oslo": "air"}, "rome": {"bern": "copper"}}'; do
    write g.json "$json"; graph g.json; what=$json; has '^deliveries=3$'
done
# The last value is the weight, so the farthest node is 5 + 9 ms away.  The second file is square.
for json in '[[0, 1, 0, 5], [0, 2, 0, 7], [1, 3, 0, 9]]' '[[0, 1, 0, 5], [0, 2, 0, 7], [1, 3, 0, 9], [2, 3, 0, 11]]' \
    '[["a", "b", 1, 2, 5], ["a", "c", 1, 2, 7], ["b", "d", 1, 2, 9]]' '{"links": [[0, 1, 7, 5], [1, 2.5, 7, 9]]}'; do
    write g.json "$json"; graph g.json --set 'network.latency=link(weight, ms)'; what=$json
    has 'latency_max_ms=14$' 'note: .*read as a link'
done
write g.json '[[1, 10, 20, 30], [10, 2, 10, 20], [20, 10, 1, 10], [30, 20, 10, 1]]'; topology g.json; has '^nodes +4$' '^links +6$'
write g.json '[[0, 1, 5], [1, 0, 7], [2, 1, 0]]'; topology g.json; has '^links +3$' 'rows of a matrix'
write g.json '{"links": [[0, 1, 5], [1, 0, 7], [2, 1, 0]]}'; topology g.json; has '^links +2$'

write g.edges '0 1\n1 2\n2 3\n4 5'
largest() { graph g.edges --set overlay.disconnected=largest --set "$1"; }
largest nodes.x.members=4..5; has 'Warning: .*nodes x' 'only the nodes 0 to 3'
largest group.g.members=2..4; has 'Warning: .*group g' 'only the nodes 0 to 3'
largest nodes.x.members=2..3; has '!only the nodes'
for key in nodes.x group.g; do run base.ini --set $key.members=4294967297; has 'status 2' '4294967297' '!4294967295'; done

write g.yaml 'x: &l {ms: 5, latency: 3}\nnodes:\n  a: {peers: {b: {latency: 7, <<: *l}}}\n  b: {peers: {c: *l}}'
topology g.yaml; has '^nodes +3$' 'latency: 3 to 7' 'ms: 5 to 5' '1 node is named only as a peer'
write g.yaml 'nodes:\n  a: {}\n  a: {}'; topology g.yaml; has 'status 2' 'g.yaml:3: the key "a" is repeated'
write g.yaml 'nodes:\n\ta: 1'; topology g.yaml; has 'status 2' 'g.yaml:2: invalid YAML'
write g.yaml 'a: &a [*a]'; topology g.yaml; has 'status 2' "unknown alias '.a'"
write g.yaml "a: $(printf '[%.0s' {1..200})"; topology g.yaml; has 'status 2' 'more than 100 nested'
echo 'k0: &k0 [x, x]' > g.yaml
for i in {1..40}; do echo "k$i: &k$i [*k$((i - 1)), *k$((i - 1))]"; done >> g.yaml
topology g.yaml; has 'status 2' 'aliases stand for more than'

churn milliseconds.csv; has 'note: .*lasts 50000 s.*read as seconds.*unit = ms'
churn milliseconds.csv --set failure.c.unit=ms; has 'lasts 50 s' 'c_down_share=0.125$' '!read as seconds'
churn overlap.csv; has 'c_down_share=0.2$' '1 fault starts while another lasts'
# Down: alpha for 10 + 70 s, beta for 5 + 50 s, gamma for 20 s.
churn sessions.avt; has 'c_down_share=0.3875$' '3 nodes and lasts 80 s'
cp sessions.avt sessions.txt; topology sessions.txt; has 'trace of 3 nodes' 'format: avt'
write t.profile '1 0\n2 1'; topology t.profile; has 'trace of 1 node' 'format: simgrid'
write t.txt '0 1\n10 0\n11 1\n60 0\n61 1'; topology t.txt; has 'departures: 2' 'format: simgrid'
write t.txt '2 0\n3 0\n4 1\n5 1\n6 0\n7 1'; topology t.txt; has '^links +6$'
write t.avt 'a 2 0 10'; churn t.avt; has 'status 2' 't.avt:1: the number of sessions is 2, but the line has 1'
write t.csv 'node,outage_start,outage_end\na,10,30\na,20,50'; churn t.csv; has 'c_down_share=0.1$'
write t.csv 'node,start (after failure),end\na,10,30'; churn t.csv; has 'c_down_share=0.2$'
write t.csv 'time,node,host,event\n10,a,x,down\n10,b,x,down'
churn t.csv; has 'c_down_share=0.45$' "'node' is used as the node, not 'host'"
churn 'table(t.csv, node = host)'; has 'c_down_share=0.225$'

mapfile -t files < <(find "$here"/{cases,choices,../../topologies} -type f ! -name '*.ini' ! -name README.md)
output=$("$here/advice.py" "$program" "${files[@]}")
grep WRONG <<< "$output" | sed 's/^/# /'
! grep -q WRONG <<< "$output" && [ "$(grep -c '^ok' <<< "$output")" -gt 90 ]
outcome $? "the lines that topology recommends pass check"

echo "1..$n"
