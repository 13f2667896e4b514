#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios as people type them, and the copies that `topology` writes of files (cases/).  corpus.tsv has the readings.
program=$(realpath "${BANYAN:-./banyan}")
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
# shellcheck source=tests/files/functions
. "$here/functions"
cp "$here"/cases/* .

# same FILE [--set KEY=VALUE]: the scenario has the results of plain.ini with this setting.
same() {
    local expected
    run plain.ini "${@:2}"
    expected=$(grep '^[a-z0-9_]*=' <<< "$output" | equal_part)
    run "$1"
    [ -n "$expected" ] && [ "$expected" = "$(grep '^[a-z0-9_]*=' <<< "$output" | equal_part)" ]
    outcome $? "$1 is read as the usual spelling"
}

run file.ini --set overlay.path=dot-default-label.dot \
    --set 'network.latency=link(delay, ms)' --set workload.w.source=Oslo
has 'latency_max_ms=12$'
topology json-networkx1-numbers.json -o x.dot; has '1 ."label"="1"' '0 -- 1;' '1 -- 2;'

printf '%s\n' 'graph [ node [ id 0 label "C:\" kind "disk" copy "D:\" ] node [ id 1 ] edge [ source 0 target 1 ] ]' > slash.gml
topology slash.gml -o x.graphml; output+=$'\n'$(cat x.graphml); has '^nodes +2$' '>C:[\]<'
printf '%s\n' 'graph [ node [ id 0 label "the \"old\" hub" ] node [ id 1 ] edge [ source 0 target 1 ] ]' > quote.gml
topology quote.gml -o x.graphml; output+=$'\n'$(cat x.graphml); has '^nodes +2$' '>the .?&quot;old.?&quot; hub<'
printf '%%%%MatrixMarket matrix array real general\n2 2\n\f\n0\n1\n1\n0\n' > form-feed.mtx
topology form-feed.mtx; has '^nodes +2$' '^links +1$'

same typed-nbsp.ini
same typed-nbsp-value.ini
same typed-decimal-comma.ini
same typed-loss-comma.ini --set 'network.loss=0.5 %'
same typed-thousands.ini --set 'overlay.nodes=1000'
same typed-exponent.ini --set 'overlay.nodes=1000'
same typed-quotes.ini
same typed-semicolon-comment.ini

same typed-case.ini
same typed-colon.ini
same typed-underscore.ini
same typed-comment.ini
same typed-micro.ini --set 'network.latency=500 us'
same typed-kb.ini --set 'workload.w.size=1 kB'
same typed-false.ini --set 'network.reorder=no'
same typed-cr.ini

topology seconds.csv -o x.gml; output+=$'\n'$(cat x.gml); has 'delay 2\.0e-05' 'label "a"'

printf 'city,lat,lon\nOslo,north,10.75\n' > wrong.csv
topology wrong.csv; has 'status 2' "wrong.csv:2: latitude 'north'"

run blanks-in-section-title.ini
output+=$'\n'$("$program" plot out 2>&1); has 'mine\.'

echo "1..$n"
