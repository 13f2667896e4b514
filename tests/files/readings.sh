#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A known header decides how a file is read, and a note reports each reading that could be the wrong one.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"

write() { printf '%s\n' "${@:2}" > "$1"; }
flood=('[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish')
write graph.ini "${flood[@]}" '[overlay]' 'kind = file' 'path = links.csv'
write three.ini "${flood[@]}" '[overlay]' 'kind = chain' 'nodes = 3'

# The row 2,4,5,fiber could label the rows that begin with 4 and 5.
for ends in source,target u,v; do
    write links.csv "$ends,delay,type" 1,2,8,fiber 1,3,7,fiber 2,4,5,fiber 4,5,9,fiber 5,6,3,fiber
    topology links.csv; has '^nodes +6$' '^links +5$'
done
write links.csv source,target,delay,type 1,2,9,fiber 2,3,8,fiber 2,4,8,fiber 3,4,7,fiber
topology links.csv; has '^nodes +4$' '^links +4$'
write pairs.csv from,to,latency,type 1,2,8,fiber 2,3,9,fiber 3,4,9,fiber 4,5,10,fiber
matrix=(three.ini --set 'network.latency=matrix(pairs.csv, ms, rtt)' --set network.placement=in-order)
run "${matrix[@]}"; has '^latency_max_ms=8.5$'

write pairs.csv a,b,rtt,src_port,dst_port 1,2,8,80,81 2,3,9,80,81
run "${matrix[@]}"; has '^latency_max_ms=8.5$'

write pairs.csv from,to,latency,type ,2,8,fiber 2,3,9,fiber 8,4,9,fiber
run "${matrix[@]}"; has 'status 2' 'pairs.csv:2: a place of the pair has no name'
write pairs.csv from,to,latency 1E+00,2,8 2E+00,3,9 3E+00,NaN,5
run "${matrix[@]}"; has '^latency_max_ms=8.5$' "'NaN' is read as a name, although 3 of the 4"
write pairs.csv ,Riga,Rome,Oslo Oslo,30,8,0 Rome,9,0,8 Riga,0,9,30
run "${matrix[@]}"; has 'place 0 is Riga'

# These tables are matrices, although they have such words.
write pairs.csv ,source,relay,target source,0,8,30 relay,8,0,9 target,30,9,0
run "${matrix[@]}"; has '^latency_max_ms=8.5$'
write pairs.csv From,To,, ,Oslo,Rome,Riga Oslo,0,8,30 Rome,8,0,9 Riga,30,9,0
run "${matrix[@]}"; has '^latency_max_ms=8.5$'

for unit in '' ' ms'; do
    write links.csv from,to,latency a,b,{300,0,310}"$unit"
    run graph.ini --set 'network.latency=link(latency, ms)'; has '^latency_max_ms=300$' '1 value of 0 or less ignored'
done
write links.csv from,to,latency a,b,0 b,c,5
run graph.ini --set 'network.latency=link(latency, ms)'; has '^latency_max_ms=5$' '1 value of 0 kept'

write peers.txt 'h,7001 h,7002 h,7003' 'h,7002 h,7001 h,7003' 'h,7003 h,7001 h,7002'
topology peers.txt format=adjlist; has '4 nodes, 3 links; the first is h-7001; commas'
write peers.txt 'a: b,c' 'b -> a,c' 'c a, b'
topology peers.txt format=adjlist; has '^links +3$' '!commas'

write links.csv source,target 1,2 2,3 3,4 4,gateway
run graph.ini --set workload.w.source=1 --strict; has "node 1 of the scenario is node 2 of the file.*node 1, write 0"
run graph.ini --set overlay.numbers=file; has 'number all nodes in the file'

write links.csv source,target Oslo,Rome
write places.csv lat,lon,loc 59.9,10.7,Oslo 41.9,12.5,Rome
by_name() { run graph.ini --set network.placement=by-name --set "network.latency=cities($1)"; }
by_name places.csv; has 'status 2' 'the places have no names; write cities\(places.csv, name = loc\)'
by_name 'places.csv, name = loc'; has '^delivery_ratio=1$'
write sites.csv site_id,lat,lon,name 7,59.9,10.7,Oslo 9,41.9,12.5,Roma
by_name sites.csv; has 'status 2' "the places are called 'Oslo', 'Roma'"
topology sites.csv; has 'cities\(FILE, name = site_id\)' '!table\('

# The rows cover 5 s.  That is 5 % of the trace (2 nodes, 53 s), and 1/60 of the run (3 nodes, 100 s).
replay() {
    write trace.csv "$@"
    run three.ini --strict --set 'scenario.duration=100 s' --set failure.f.kind=churn --set failure.f.trace=trace.csv \
        --set failure.f.mapping=in-order --set workload.w.source=2 --set workload.w.publications=90
    what="a trace with the header $1"
}
for start in crash_start incident_start outage_start; do
    replay "host,$start,end" a,10,12 b,50,53; has '^available_mean=0.983333$' 'read as outages; nodes are up 95 % of'
done
replay host,start,outage_duration a,10,2 b,50,3; has '^available_mean=0.983333$'
replay host,join_time,end_time a,10,12 b,50,53
has '^available_mean=0.35$' 'rows are read as uptimes; nodes are up 5 % of the time; for outages, .*outage_start'
replay timestamp,machine_id,event_type 0,5,0 0,6,0 10,5,1 12,5,0 50,6,1 53,6,0; has '1 is read as up .* up 5 % of the time'
replay time,node,event 10,a,down 12,a,up; has '!of the time'
# An open row reaches to the next row of its node.  Of 2 * 1000 s, a is up for 20 s, and b for 420 + 20 s.
write visits.csv node,join,end a,0,10 b,900,920 b,0, b,400,420 a,990,1000
topology visits.csv; has 'up 23 % of the time' '1 row has no end .line 4.'
write visits.csv node,join,end a,0,10 b,80,100 b,580,600 b,,1000 a,990,1000
topology visits.csv; has 'up 23 % of the time' '1 row has no start .line 5.'
write visits.csv node,join,end a,0,100 a,0, b,500, a,900,1000
topology visits.csv; has 'up 35 % of the time' '2 rows have no end .first in line 3.'
write outages.csv node,outage_start,end a,100, a,300,400 a,900,1000
topology outages.csv; has 'up 60 % of the time' '1 row has no end'
write states.csv node,start,end,state a,0,100,up a,100,,down a,400,1000,up
topology states.csv; has 'up 70 % of the time' '1 row has no end'

for end in 23:59:00 00:00:30 ''; do
    write visits.csv node,start,end "a,23:58:00,$end" a,00:01:00,00:02:00
    topology visits.csv; has 'status 2' "visits.csv:3: '00:01:00' can be after midnight"
done
write visits.csv node,start,duration a,23:58:00,200 b,00:01:00,60
topology visits.csv; has 'line 3 is read as earlier on the same day'
write visits.csv date,node,start,end 2024-01-25,a,23:58:00,23:59:00 2024-01-26,a,00:01:00,00:02:00
topology visits.csv; has 'lasts 240 s'
write visits.csv node,start,end a,06:00,07:00 a,20:00,21:00 b,,05:00 b,06:00,07:00
topology visits.csv; has 'lasts 57600 s'      # from 05:00 to 21:00

write macs.csv start,end,ms 00:11:22:33:44:55,00:11:22:33:44:56,1 00:11:22:33:44:56,00:11:22:33:44:57,2
topology macs.csv; has 'nodes +3' 'links +2'

write visits.csv visitor,start_time,end_time 'x,2024-01-25 10:00,2024-01-25 11:00' 'y,2024-01-25 10:30,2024-01-25 12:00'
topology 'table(visits.csv, node = visitor)'; has 'a trace of 2 nodes' 'lasts 7200 s'
tr , '\t' < visits.csv > visits.txt
topology visits.txt; has 'status 2' 'visits.txt:1: .*node = COLUMN'
write visits.csv node,start,end a,soon,10 a,20,30
topology visits.csv; has 'status 2' "visits.csv:2: time 'soon'"
write visits.csv node,start,end a,45316.25,45316.5
topology visits.csv; has 'status 2' "visits.csv:2: .*add the word 'date'"
write visits.csv 'node,start date,end' a,45316.25,45316.5
topology visits.csv; has 'lasts 21600 s'
write links.csv start,end,length a,b,5 b,c,7
topology links.csv; has '^nodes +3$' '^links +2$'

for key in neighbors adjacency edges; do
    write map.json '{"nodes": ["a", "b", "c", "alone"], "'$key'": {"a": ["b"], "b": ["a", "c"], "c": ["b"]}}'
    topology map.json; has '^nodes +4$' '^links +2$'
done
write map.json '{"nodes": ["a", "b"], "neighbors": {"a": ["b", "typo"]}}'
run graph.ini --set overlay.path=map.json; has 'status 2' "'typo' is among the neighbors, but not among the nodes"

for name in oslo. ｏｓｌｏ; do
    write links.csv source,target oslo,rome "rome,$name"
    topology links.csv; has '^nodes +3$' "oslo and $name are nearly equal"
done

# Ids in JSON and DOT are exact.  The last pair has both Unicode forms of one accent.
for pair in 'oslo|oslo ' 'new york|new  york' 'malm\u00f6|malmo\u0308'; do
    write map.json "{\"${pair%|*}\": [\"rome\"], \"rome\": [\"${pair#*|}\"]}"
    topology map.json; has '^nodes +3$' "' and '.*' differ only in blanks"
done
write map.json '[{"source": "oslo", "target": ["rome", "bern"]}, {"source": "rome", "target": [" bern"]}]'
run graph.ini --set overlay.path=map.json; has "'bern' and ' bern'"
write map.json '{"a\nb": ["rome"], "rome": ["A\nb"]}'
topology map.json; has 'a\\nb and A\\nb'
write map.dot 'graph { oslo -- rome; rome -- Oslo }'
topology map.dot; has '^nodes +3$' 'oslo and Oslo'
write map.dot 'graph { a [label=oslo]; b [label=Oslo]; a -- b }'
topology map.dot; has '^nodes +2$' '!oslo and Oslo'

write hosts.csv Details,,Values operator,region,upload p,east,10 q,west,20
topology hosts.csv name=none; has '3 nodes' 'line 2 is read as a node; if it is the header, delete'
write hosts.csv 1,2 2,5 3,5
topology hosts.csv name=1; has '2 nodes' 'line 1 is read as the header, not as a node'
write hosts.csv host,region 1,2 2,5 3,5
topology hosts.csv name=1; has '3 nodes'

write hosts.csv operator,region p,east p,west q,east
topology hosts.csv name=none -o nodes.csv; has '3 nodes, numbered by their rows'
topology nodes.csv; has "3 nodes, named by the column 'name'; the first is 0"

echo "1..$n"
