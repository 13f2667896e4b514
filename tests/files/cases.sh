#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Files as people and programs save them, and scenarios as people type them (cases/).  The expected values follow from
# the few numbers in each file.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"
cp "$here"/cases/* .

matrix() { run probe.ini --set "network.latency=matrix($1, ms, one-way)" --set network.placement=in-order "${@:2}"; }
churn() { run churn.ini --set "failure.c.trace=$1"; }

# same FILE [--set KEY=VALUE]: the scenario has the results of plain.ini with this setting.
same() {
    local expected
    run plain.ini "${@:2}"
    expected=$(grep '^[a-z0-9_]*=' <<< "$output" | equal_part)
    run "$1"
    [ -n "$expected" ] && [ "$expected" = "$(grep '^[a-z0-9_]*=' <<< "$output" | equal_part)" ]
    outcome $? "$1 is read as the usual spelling"
}

matrix matrix-rows-reordered.csv --set workload.w.source=1; has 'latency_mean_ms=20$' 'latency_max_ms=30$'
matrix matrix-rows-other-set.csv --set workload.w.source=1
has 'latency_mean_ms=20$' 'latency_max_ms=30$' 'row Bb has no column' 'column Ee has no row'

matrix matrix-number-labels.csv; has 'latency_mean_ms=6$' 'latency_max_ms=7$' '3 rows'

topology links-square.csv; has '^nodes +4$' '^links +4$' 'latency: 10 to 40'

topology links-header-two.csv; has '^nodes +3$' '^links +3$' '^components +1$'
topology links-title.csv; has '^nodes +3$' '^links +2$' 'delay: 5 to 7'
topology links-networkx-comma1.csv; has '^nodes +4$' '^links +3$' 'weight: 1 to 3'

churn churn-client-column.csv; has 'trace_nodes=3$' 'c_downs=3$'
churn churn-id-column.csv; has 'trace_nodes=2$'
topology links-start-end.csv; has '^nodes +3$' '^links +3$'

run sweep-shared-percent.ini; has "warning.*:[0-9]+:.*read as 100 %, not as 1 %; write '100 %' or '1 %'"
run sweep-range-percent.ini; has 'warning.*1 has no unit and is read as 100 %'
run sweep-decimal-comma.ini; has "warning.*'0, 5 %' for several values, or '0.5 %' for one"
run sweep-thousands.ini; has "warning.*'1, 000' for several values, or '1000' for one"
run size-thousands-point.ini; has "warning.*'1.500 B' is read as 2 B, not as 1500 B"
matrix matrix-thousands.tsv; has 'latency_mean_ms=1075$' 'latency_max_ms=1200$' "'1,200' is ambiguous"
topology links-thousands.csv; has '950 to 1200' "'1,200' is ambiguous"
churn churn-serial-dates.csv; has 'trace_nodes=3$' 'c_downs=2$'

topology links-name-nbsp.csv; has '^nodes +3$' '^links +3$'
topology links-name-case.csv; has 'Oslo and oslo differ only in case'
matrix pairs-case.csv; has 'Oslo and OSLO differ only in case'
churn churn-no-node.csv; has 'status 2' 'csv:2: no node'

topology dot-node-list.dot; has '^nodes +5$' '^links +4$'
run file.ini --set overlay.path=dot-default-label.dot \
    --set 'network.latency=link(delay, ms)' --set workload.w.source=Oslo
has 'latency_max_ms=12$'
topology dot-two-graphs.dot; has '^nodes +2$' '^links +1$' 'only the first graph'
topology pajek-cr.net; has '^nodes +3$' '^links +2$'
topology json-networkx1-numbers.json -o x.dot; has '0 ."label"="1"' '0 -- 1;' '0 -- 2;'
topology links-networkx-comma.csv; has 'weight: 1 to 3' "color: text, for example '(green|red)'"

run probe.ini --set network.classes=classes-same-name.csv
has 'status 2' "csv:2: the name 'fibre' is repeated; it is also in line 1"
run probe.ini --set network.classes=classes-trailing-comma.csv; has 'class.1.=' 'class.2.='
run probe.ini --set network.classes=classes-long-names.csv; has 'status 2' 'csv:2: the name .* is too long'

topology links-plain.txt; has '^nodes +4$' '^links +4$'
topology links-pattern.mtx; has '^nodes +4$' '^links +3$'
topology links-networkx.adjlist; has '^nodes +4$' '^links +5$'
topology links-trailing-comment.edgelist; has '^nodes +3$' '^links +3$'
topology links-networkx-grid.edgelist; has '^nodes +4$' '^links +4$'
topology links-float-ids.csv; has '^nodes +3$' '^links +2$'
run file.ini --set overlay.path=links-numpy2.edgelist --set 'network.latency=link(weight, ms)'; has 'latency_max_ms=4$'

topology dot-comment.dot; has '^nodes +3$' '^links +2$'
topology graphml-prefix.graphml; has '^nodes +3$' '^links +2$'

matrix matrix-na.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-dash.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-lower-empty.csv --set workload.w.source=2; has 'latency_mean_ms=25$' 'latency_max_ms=30$' '3 rows'
matrix matrix-first-row-moved.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-index-column.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-markdown.md; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-title.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
matrix matrix-pandas-no-index.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '4 rows'
matrix pairs-value-first.csv; has 'latency_mean_ms=4.5$' 'latency_max_ms=5$' '3 rows'
matrix pairs-value-first-names.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'

run probe.ini --set 'network.latency=cities(cities-header.csv)'; has '2 cities'
run probe.ini --set 'network.latency=cities(cities-no-weight.csv)'; has '2 cities'
run probe.ini --set 'network.latency=cities(cities-semicolons.csv)'; has '2 cities'
run probe.ini --set 'network.latency=cities(cities-minus.csv)'; has '2 cities'
run probe.ini --set 'network.latency=coordinates(coordinates-header.csv)'; has '3 places'
run probe.ini --set 'network.latency=coordinates(coordinates-decimal-comma.csv)'; has '3 places'
run probe.ini --set network.classes=classes-header.csv; has 'class.fibre.=' 'class.dsl.='
run probe.ini --set network.classes=classes-semicolons.csv; has 'class.1.=' 'class.2.='
run probe.ini --set 'network.latency=empirical(empirical-header.csv)'; has 'latency_max_ms=(21|22|35)$'
run probe.ini --set 'network.latency=empirical(empirical-decimal-comma.txt)'; has 'latency_max_ms=(21.5|22.5)$'

topology links-empty-rows.csv; has '^nodes +3$' '^links +2$'
matrix matrix-empty-rows.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
churn churn-empty-rows.csv; has 'trace_nodes=1$'
topology links-cp1252.csv; has '^nodes +3$' '^links +2$' 'Windows-1252'
matrix matrix-cp1252.csv; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
run file.ini --set overlay.path=links-thousands-quoted.csv --set 'network.latency=link(delay, ms)'
has 'latency_max_ms=1207$'

matrix matrix-nested.json; has 'latency_mean_ms=15$' 'latency_max_ms=20$' '3 rows'
topology json-describegraph.json; has '^nodes +2$' '^links +1$' 'capacity: 50000 to 50000'
topology json-graphology.json; has '^nodes +2$' '^links +1$' 'delay: 5 to 5'
topology json-networkx1.json; has '^nodes +2$' '^links +1$'
topology json-nan.json; has '^nodes +2$' '^links +1$'
topology json-data-beside-id.json; has '^nodes +2$' '^links +1$' 'delay: 5 to 5'
topology json-nebula.json; has '^nodes +3$' '^links +3$'
topology json-dict-of-lists.json; has '^nodes +3$' '^links +3$'
churn churn-events.json; has 'trace_nodes=1$'

churn churn-event-second.csv; has 'trace_nodes=2$' 'c_downs=1$'
churn churn-sessions.csv; has 'trace_nodes=2$'
churn churn-other-titles.csv; has 'trace_nodes=2$' 'c_downs=2$'
churn churn-online.csv; has 'trace_nodes=2$' 'c_downs=2$'
churn churn-unix-ms.csv; has 'trace_nodes=3$' 'c_downs=2$'
churn churn-local-dates.csv; has 'trace_nodes=2$' 'c_downs=1$'
churn churn-utc.csv; has 'trace_nodes=2$' 'c_downs=1$'

run file.ini --set overlay.path=gexf-weight-one.gexf --set 'network.latency=link(weight, ms)'; has 'latency_max_ms=5$'
run file.ini --set overlay.path=gexf-default.gexf --set 'network.latency=link(delay, ms)'; has 'latency_max_ms=12$'
topology gml-negative-ids.gml; has '^nodes +2$' '^links +1$'
topology gml-text-ids.gml; has '^nodes +2$' '^links +1$'
printf '%s\n' 'graph [ node [ id 0 label "C:\" kind "disk" copy "D:\" ] node [ id 1 ] edge [ source 0 target 1 ] ]' > slash.gml
topology slash.gml -o x.graphml; output+=$'\n'$(cat x.graphml); has '^nodes +2$' '>C:[\]<'
printf '%s\n' 'graph [ node [ id 0 label "the \"old\" hub" ] node [ id 1 ] edge [ source 0 target 1 ] ]' > quote.gml
topology quote.gml -o x.graphml; output+=$'\n'$(cat x.graphml); has '^nodes +2$' '>the .?&quot;old.?&quot; hub<'
printf '%%%%MatrixMarket matrix array real general\n2 2\n\f\n0\n1\n1\n0\n' > form-feed.mtx
topology form-feed.mtx; has '^nodes +2$' '^links +1$'
topology graphml-mixed.graphml; has '^nodes +3$' '^links +2$'
topology graphml-key-twice.graphml; has '^nodes +3$' '^links +2$'
topology graphml-no-edgedefault.graphml; has '^nodes +3$' '^links +2$'
topology graphml-vector.graphml; has '^nodes +3$' '^links +2$'
topology pajek-project.paj; has '^nodes +3$' '^links +2$'
topology pajek-two-mode.net; has '^nodes +3$' '^links +2$'

same typed-nbsp.ini
same typed-nbsp-value.ini
same typed-decimal-comma.ini
same typed-loss-comma.ini --set 'network.loss=0.5 %'
same typed-thousands.ini --set 'overlay.nodes=1000'
same typed-exponent.ini --set 'overlay.nodes=1000'
same typed-quotes.ini
same typed-semicolon-comment.ini
run typed-backslash.ini; has 'delivery_ratio=1$'
run typed-quoted-path.ini; has 'delivery_ratio=1$'

same typed-case.ini
same typed-colon.ini
same typed-underscore.ini
same typed-comment.ini
same typed-micro.ini --set 'network.latency=500 us'
same typed-kb.ini --set 'workload.w.size=1 kB'
same typed-false.ini --set 'network.reorder=no'
same typed-cr.ini

topology pajek-blank.net; has '^nodes +2$' '^links +1$' '!weight|latency'

topology named-subgraph.dot; has '^links +2$'
topology strict.dot; has '^links +1$' 'delay: 50 to 50'
topology edge-type.gexf; has 'weight: 5 to 50'
topology large-ids.json; has '^nodes +3$' '^links +2$'
topology colour.net; has '^links +2$' 'weight: 1 to 7'
topology directed-1.graphml; has '^links +1$' 'delay: 5 to 5'
run file.ini --set overlay.path=shadow-units.gml --set 'network.latency=link(latency)'; has 'latency_max_ms=10.5$'
topology seconds.csv -o x.gml; output+=$'\n'$(cat x.gml); has 'delay 2\.0e-05' 'label "a"'

# `topology` says what it takes for what, and gives the line for the scenario.
topology matrix-title.csv; has 'between 3 places' 'latency = matrix\(matrix-title.csv, ms, one-way\)'
topology pairs-value-first-names.csv; has "latency: column 'rtt'" 'matrix\(pairs-value-first-names.csv, ms, rtt\)'
topology cities-header.csv; has '2 cities' "weight: column 'population'" 'latency = cities\(cities-header.csv\)'
topology cities-semicolons.csv; has 'Oslo at latitude 59.91, longitude 10.75, with weight 1.1'
topology coordinates-decimal-comma.csv; has '3 points' 'at 0.5, 0.5' 'latency = coordinates'
topology classes-header.csv; has '2 classes' 'classes = classes-header.csv'
topology churn-client-column.csv; has 'trace of 3 nodes' "node: column 'peer_id'" 'trace = churn-client-column.csv'
topology churn-event-second.csv; has 'trace of 2 nodes over 5 s' 'node: column 3'
topology empirical-header.csv; has '3 values from 21 to 35 ms' 'latency = empirical'
printf 'city,lat,lon\nOslo,north,10.75\n' > wrong.csv
topology wrong.csv; has 'status 2' "wrong.csv:2: latitude 'north'"

# Other layouts of the matrix in matrix-clean.csv: from Aa, the latencies are 10 and 200 ms.
for table in 'Aa,Bb,Cc,Source\n10,,30,Bb\n,10,200,Aa\n200,30,,Cc' \
    'Source,Aa,Bb,Cc,Mean,Remarks\nAa,,10,200,105,checked\nBb,10,,30,20,\nCc,200,30,,115,\nMean,105,20,115,80,' \
    'node1,node2,node3\n0,10,200\n10,0,30\n200,30,0' \
    'to,Aa,Bb,Cc\nfrom,,,\nAa,0,10,200\nBb,10,0,30\nCc,200,30,0' \
    '"","V1","V2","V3"\n"1",0,10,200\n"2",10,0,30\n"3",200,30,0' \
    'To,a-1,b-1,c-1\nLima b-1,10,1,30\nOslo a-1,1,10,200\nRiga c-1,200,30,1' \
    'x;Aa;Bb;Cc\nAa;0\nBb;0,01 s;0\nCc;0,2 s;0,03 s;0'; do
    printf '%b\n' "$table" > other.csv
    matrix other.csv; has 'latency_mean_ms=105$' 'latency_max_ms=200$'
done

run blanks-in-section-title.ini
output+=$'\n'$("$program" plot out 2>&1); has 'mine\.'

echo "1..$n"
