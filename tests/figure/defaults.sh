#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The default figures follow the answer and the subject of the scenario.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

base=('[network]' 'latency = 10 ms' '[scenario]' 'replications = 2')
news=('[workload w]' 'kind = publish')
flood=('[protocol]' 'kind = flood')

# While two halves of 10 nodes are apart, a message reaches 4 of the 9 others.
draw split "${base[@]}" "${news[@]}" "${flood[@]}" '[overlay]' 'kind = complete' 'nodes = 10' '[failure f]' \
    'kind = partition' 'at = 3.5 s' 'until = 6.5 s' '[variant a]' '[variant b]' 'network.latency = 20 ms'
equals "$(cells nodes-reached '$1 == "a"' 'int($3)')" "100 44 100" "the delivery ratio has the phases of the failure"
has nodes-reached "and their names" 'delivery '{before,during,after}' failure'
readable

draw sets "${base[@]}" "${news[@]}" "${flood[@]}" '[overlay]' 'kind = chain' 'nodes = 10' '[nodes home]' 'members = 7..9'
grep -q sets.svg list; outcome $? "sets are compared"
says sets 'Median of home: 80.0 ms;.* 90.0 ms' "without a free corner, the caption has their numbers"

draw late "${base[@]}" 'deadline = 55 ms' "${news[@]}" "${flood[@]}" '[overlay]' 'kind = chain' '[sweep]' \
    'overlay.nodes = 4, 11'
has nodes-reached "the deadline is named" 'delivery ratio within 55 ms (%)'
has spread "and drawn" 'deadline: 55 ms'

draw churn "${base[@]}" "${news[@]}" 'publications = 30' 'interval = 500 ms' '[protocol]' 'kind = tree' '[overlay]' \
    'kind = kary-tree' 'arity = 2' 'nodes = 40' '[failure f]' 'kind = churn' 'session = exponential(10 s)' \
    'downtime = exponential(3 s)' 'begin = up' 'at = 6 s' 'spare = source'
equals "$(label time from) $(label time until) $(label time bands)" "6 $(label time xmax) 1" "churn is shaded from its start"
has time "and no message is called late" 'nodes leave and rejoin (churn)' 'delivery ratio (%)'

draw slow "${base[@]}" "${news[@]}" "${flood[@]}" '[overlay]' 'kind = chain' 'nodes = 3' '[failure f]' 'kind = spike' \
    'extra = 30 ms' 'at = 4.5 s' 'until = 7.5 s'
grep -q latency-over-time.svg list; outcome $? "a failure that delays gets the latency over time"

draw queue "${base[@]}" 'duration = 20 s' '[overlay]' 'kind = star' 'nodes = 2' '[process shop]' 'node = 0' \
    '[process clerk]' 'node = 0' '[queue orders]' 'node = 0' '[producer selling]' 'processes = shop' 'to = orders' \
    'count = 20' '[consumer office]' 'processes = clerk' 'from = orders' 'mode = get' 'service-time = 200 ms' '[sweep]' \
    'producer.selling.arrivals = 100 ms, 300 ms'
texts "$(listed | cut -d ' ' -f 1)" | grep -qF '(ms)'; outcome $? "the wait comes first"
says summary 'versus mean time between messages' "against the pace of its producer"
holds "$(cells waiting-over-time '$1 == "100 ms"' '$3' | tr ' ' '\n' | sort -n | tail -1) >= 9" \
    "the queue grows to half of the messages"
equals "$(listed | grep -cw received)" 0 "equal curves are listed once"

# Two copies of 1 kB cross a chain of three.
draw volume "${base[@]}" 'answer = bytes' "${news[@]}" 'publications = 1' 'size = 1 kB' "${flood[@]}" '[overlay]' \
    'kind = chain' 'nodes = 3'
holds "$(cells bytes-sent 'NF > 2' '$3' | xargs | cut -d ' ' -f 1) == 2" "the bytes of the answer are drawn whole, not per delivery"

# The first publication floods the graph, and prunes it to a tree.
draw learning '[network]' 'latency = uniform(10 ms, 80 ms)' '[scenario]' 'replications = 2' "${news[@]}" 'publications = 20' \
    'start = 5 s' '[overlay]' 'kind = random-regular' 'degree = 12' 'nodes = 150' '[protocol]' 'kind = plumtree'
has overlay "a typical publication is not the first" '1.00 copies/node'

# The source must send 2 copies of 5 kB ten times per second: 800 kbit/s.
draw short "${base[@]}" 'deadline = 2 s' "${news[@]}" 'publications = 40' 'interval = 100 ms' 'size = 5 kB' "${flood[@]}" \
    '[overlay]' 'kind = star' 'nodes = 3' '[sweep]' 'network.upload = 200 kbit/s, 700 kbit/s, 900 kbit/s'
says nodes-reached 'Overloaded: [^.]*\(at upload = 200 kbit/s, 700 kbit/s\)' "a point that passes only in a short run is named"
says summary 'Overload.*at upload = 200 kbit/s, 700 kbit/s[)]' "the summary names the overloaded points"

draw sizes "${base[@]}" "${news[@]}" 'publications = 1' '[overlay]' 'kind = ring' '[variant a]' 'protocol.kind = flood' \
    '[variant b]' 'protocol.kind = tree' '[variant c]' 'protocol.kind = flood' 'protocol.hop-limit = 20' '[sweep]' \
    'overlay.nodes = 10, 30, 100, 300, 1000'
"$BANYAN" plot sizes.ini --columns 1 > list 2> said
equals "$(grep -c '^panel' "$data/nodes-reached.layout.tsv") $(cells nodes-reached '$1 == "a" && $4 < 100' '$4')" "1 " \
    "one column has one panel, and equal runs have no band"
has nodes-reached "with several ticks" 10 1000

draw zipped "${base[@]}" "${news[@]}" '[overlay]' 'kind = random-regular' '[protocol]' 'kind = gossip' '[sweep]' \
    'overlay.nodes = 20, 40, 60' 'overlay.degree = 4, 6, 8' 'protocol.fanout = 1, 2, 3' 'zip = yes' '[plot cost]' \
    'y = messages'
says cost 'and neighbors \(4, 6, 8\) and fanout \(1, 2, 3\) vary together' \
    "keys that change together have their values"

draw tails "${base[@]}" "${news[@]}" "${flood[@]}" '[overlay]' 'nodes = 60' '[variant star]' 'overlay.kind = star' \
    '[variant ring]' 'overlay.kind = ring' '[plot tail]' 'x = ccdf(latency)' '[plot load]' 'x = cdf(load)'
equals "$(grep -cP '^line(\t\S+){4}\t[12]\t' "$data/tail.layout.tsv")" 2 "a curve that ends early is in a legend"
equals "$(label load xlog) $(cells load '$1 == "star"' 'int($3)' | cut -d ' ' -f 2)" "1 98" \
    "one busy node makes the axis logarithmic, with a place for 0"

printf '%s\n' '[network]' 'latency = 10 ms' '[overlay]' 'kind = random-regular' 'nodes = 40' '[protocol]' \
    'kind = gossip' "${news[@]}" 'publications = 2' '[sweep]' 'protocol.fanout = 2, 6' 'overlay.degree = 6, 20' \
    '[expect goal]' 'metric = delivery_ratio' 'op = ge' 'value = 95 %' > tuned.ini
plots=results/tuned/plots data=results/tuned/plots/data
"$BANYAN" tune tuned.ini -j 1 -o results/tuned > /dev/null && "$BANYAN" plot results/tuned > list
has tune "tune names keys, values and the goal" 'degree 6' 'fanout 6' 'goal: at least 95 %'
equals "$(grep -c '^ring' "$data/tune.layout.tsv")" 1 "and has a ring around the winner"

# Both stars send the same messages, and only the second meets the deadline.  The top of the panel is at 100 %.
printf '%s\n' '[scenario]' 'deadline = 50 ms' '[overlay]' 'kind = star' 'nodes = 8' "${flood[@]}" "${news[@]}" \
    '[variant far]' 'network.latency = 100 ms' '[variant near]' 'network.latency = 10 ms' \
    '[expect goal]' 'metric = delivery_ratio' 'op = ge' 'value = 80 %' > tie.ini
"$BANYAN" tune tie.ini -j 1 -o results/tie > /dev/null && "$BANYAN" plot results/tie > list
equals "$(awk '{ y[$1] = $3 } END { print y["ring"] - y["panel"] }' results/tie/plots/data/tune.layout.tsv)" 0 \
    "also if a loser has the same cost"

echo "1..$n"
