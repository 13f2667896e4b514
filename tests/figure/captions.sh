#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Captions, labels and notes say what the figure or the result has, and nothing else.
set -u
command -v gnuplot > /dev/null || { echo '1..0 # SKIP gnuplot is not installed'; exit; }
here=$(realpath "$(dirname "$0")")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$here/../cli/functions"

# draw NAME LINE...: floods ten nodes at 0 s, 1 s, ... 9 s with these further lines, and draws the figures
draw() {
    printf '%s\n' '[network]' 'latency = 10 ms' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' \
        'publications = 10' '[overlay]' 'nodes = 10' "${@:2}" > "$1.ini"
    plots=results/$1/plots
    "$BANYAN" run "$1.ini" -j 1 --set scenario.replications=1 > answer 2> said
    "$BANYAN" plot "results/$1" > list 2>> said
}
text_of() { sed 's/\xc2\xa0/ /g' "$1" | tr -s '\n ' '  '; }
has() { text_of "$1" | grep -qE -- "$2"; outcome $? "$3"; }
lacks() { [ -s "$1" ] && ! text_of "$1" | grep -qE -- "$2"; outcome $? "$3"; }
overlay=('[plot o]' 'x = overlay')

draw split 'kind = ring' "${overlay[@]}" '[variant whole]' '[variant halves]' 'failure.f.kind = partition' \
    '[plot shades]' 'x = overlay' 'y = latency'
has "$plots/o.svg" 'network is partitioned at this time \(only in .*halves.*\)' \
    "the overlay tells which panel has a partition"
has "$plots/shades.svg" 'up to [0-9]+ ms.*not reached' "shades and rings are explained"
draw later 'kind = ring' "${overlay[@]}" '[failure f]' 'kind = partition' 'at = 9.5 s'
lacks "$plots/o.svg" partitioned "a partition after the message is not told"

# After node 4 of the chain has crashed, 3 of the other 8 receivers have a path.  One sample of the series straddles the crash.
draw since 'kind = chain' "${overlay[@]}" '[failure f]' 'kind = crash' 'nodes = 4' 'at = 5.1 s'
has "$plots/o.svg" '37\.5 % reached<' "a map does not repeat an equal mean during the failure"
lacks "$plots/o.caption.md" 'mean beside a name' "nor does its caption mention one"
lacks "$plots/o.caption.md" representative "a typical publication has no warning"

# A second crash leaves a path to 1 of 7 receivers, so the mean lies between 14.3 and 37.5 %.
draw twice 'kind = chain' "${overlay[@]}" '[failure f]' 'kind = crash' 'nodes = 4' 'at = 5.1 s' \
    '[failure g]' 'kind = crash' 'nodes = 2' 'at = 7.1 s'
has "$plots/o.svg" '% reached \(mean [123][0-9]\.[0-9] %\)' "a map has the mean during the failure"
has "$plots/o.caption.md" 'covers only publications sent during' "as its caption says"

# The only receiver gets a publication or not, so none is near the mean of about 50 %.
draw coin 'kind = chain' "${overlay[@]}" '[variant sure]' '[variant coin]' 'overlay.nodes = 2' 'network.loss = 50 %'
has "$plots/o.caption.md" 'not representative[^.]*\(only in "coin"\)' "an atypical publication has one"
lacks "$plots/o.caption.md" 'covers only pub' "without a failure, the mean covers all publications"

# Nine hops of 2 s take longer than the 10 s that follow the last publication.
draw grid 'kind = chain' '[scenario]' 'drain = 10 s' \
    '[sweep]' 'network.latency = 1 s, 2 s' 'overlay.nodes = 3, 10' 'workload.w.size = 1 kB, 5 kB'
has "$plots/summary.caption.md" 'Size: 5 kB\. Only 4 of the 8 ' "the summary says that it omits sweep points"
has "$plots/summary.caption.md" 'lower bounds \(at [a-z ]*latency = 2 s and nodes = 10\)' \
    "a footnote names the parameter of a value"

draw still 'kind = complete' "${overlay[@]}" '[failure f]' 'kind = pause' 'nodes = 3..4' 'at = 2 s' 'until = 15 s' \
    '[failure g]' 'kind = crash' 'nodes = 7..7' 'at = 3 s' '[plot t]' 'x = time'
has "$plots/o.svg" 'nodes are paused' "paused nodes are told"
lacks "$plots/o.caption.md" 'broken link' "a complete overlay has no broken link to explain"
has "$plots/t.caption.md" 'begins at 2 s ends at 15 s' "a failure does not end with the last publication"
ends=$(awk -F '\t' '$1 == "ends" { print $4 }' "$plots/data/t.labels.tsv" | xargs)
[ "$ends" = "0 1" ]; outcome $? "and has no line for its end: $ends"

draw live 'kind = hyparview' "${overlay[@]}"
has "$plots/o.caption.md" 'Each bar' "a live overlay gets a cascade, which needs no links"

draw parts 'kind = chain' '[scenario]' 'answer = delivery_ratio[nodes.far], delivery_ratio[group.g], fifo_violations' \
    '[nodes far]' 'members = 5..9' '[group g]' 'members = 0, 5, 9' '[workload v]' 'kind = publish' 'group = g' \
    '[record]' 'guarantees = yes' '[sweep]' 'network.loss = 0 %, 1 %'
has "$plots/nodes-reached-nodes-far.svg" 'delivery ratio, set far' "a set is named in words"
has "$plots/nodes-reached-group-g.svg" 'delivery ratio, group g' "and so is a group"
has "$plots/overlay.caption.md" 'of the workload [vw];' "of several workloads, the one shown is named"
lacks "$plots/FIFO-violations.caption.md" record "a caption has no advice for the scenario"

draw relay 'kind = chain' '[group g]' 'members = 0, 5, 9' "${overlay[@]}" '[variant v]' 'workload.w.group = g'
has "$plots/o.svg" 'not a member' "relays outside a group are explained"

draw absent 'kind = ring' '[nodes a]' 'members = 3' '[metric m]' 'of = events[workload.w]' 'per = messages' \
    '[metric fine]' 'of = bytes' 'per = messages' '[expect e]' 'metric = events[nodes.a]' 'op = gt' 'value = 0'
has said 'note: [^ ]* \[metric m\] has no value.* events\[workload.w\]; the runs have events' \
    "a [metric] without a value says why"
has said '\[expect e\] has no value.* events\[nodes.a\]; the runs have events' "and so does an [expect]"
lacks said 'metric fine' "one with a value has no note"

draw charts 'kind = ring' '[record]' 'sequence = yes' '[variant 快速]' '[variant 缓慢]' \
    '[plot a]' 'x = sequence' '[plot b]' 'x = sequence' 'of = 缓慢'
has said 'a.svg [^.]*快速.*b.svg [^.]*缓慢' "the list of figures names the variant of a sequence chart"
lacks "$plots/a.caption.md" 'cross|white bar' "whose caption explains no mark that it lacks"

draw each 'kind = chain' '[failure f]' 'kind = crash' '[sweep]' 'failure.f.nodes = 3, 5'
has "$plots/overlay.caption.md" 'crashed node' "a figure calls a swept target what the table calls it"

draw front 'kind = ring' '[variant all]' '[variant near]' 'protocol.hop-limit = 1' \
    '[plot f]' 'x = messages_per_delivery' 'y = latency_p99_ms'
has "$plots/f.caption.md" 'front leaves out.* 99 %' "a front says why it lacks a mark that beats the others"

draw calls 'kind = complete' '[process s]' '[process c]' 'node = 1' '[rpc r]' 'server = s' \
    '[rpc-client c]' 'processes = c' 'rpc = r' '[plot l]' 'x = variant' 'y = rpc_latency_p99_ms[c]'
has "$plots/l.caption.md" '^Call latency p99.* 99th percentile' "a caption has the label of the axis, and explains it"

# down NAME LINE...: node 0 of a ring is down from the start; these lines may add a workload
down() {
    printf '%s\n' '[scenario]' 'replications = 1' 'duration = 15 s' '[network]' 'latency = 10 ms' '[overlay]' 'kind = ring' \
        'nodes = 6' '[protocol]' 'kind = flood' '[failure f]' 'kind = crash' 'nodes = 0' "${overlay[@]}" "${@:2}" > "$1.ini"
    plots=results/$1/plots
    "$BANYAN" run "$1.ini" -j 1 > answer 2> said
    "$BANYAN" plot "$1.ini" > list 2>> said
}
down commented '#[workload w]' '#kind = publish'
lacks "$plots/o.svg" 'source is down' "a workload in a comment has no source"
down varied '[variant only]' 'workload.w.kind = publish'
has "$plots/o.svg" 'source is down' "the workload of a variant has one"

printf '%s\n' node,outage_start,outage_end 0,2,6 1,4,8 > outages.csv
draw traced 'kind = ring' '[failure f]' 'kind = churn' 'trace = outages.csv' 'nodes = 5..6' 'mapping = in-order'
has "$plots/setup.md" 'nodes 5 to 6 leave.*first selected node gets' "a trace in order begins at the first selected node"
echo "1..$n"
