#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Any quantity in any view.  The networks are so simple that the numbers are known.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

base=('[scenario]' 'replications = 2' '[network]' 'latency = 10 ms')
news=('[workload w]' 'kind = publish' 'size = 1 kB')

# Eleven nodes.  A star sends 10 copies, which take 10 ms.  A chain sends 10, and the last takes 100 ms.  A flood over
# all links sends 10 + 10 × 9, and takes 10 ms.
draw three "${base[@]}" "${news[@]}" 'publications = 2' '[overlay]' 'nodes = 11' '[protocol]' 'kind = flood' \
    '[variant star]' 'overlay.kind = star' '[variant chain]' 'overlay.kind = chain' '[variant all]' \
    'overlay.kind = complete' '[expect soon]' 'metric = latency_p99_ms' 'op = le' 'value = 120 ms' \
    '[plot bytes]' 'y = bars(bytes)' '[plot bars]' 'y = bars(latency_p99_ms)' \
    '[plot front]' 'x = all_messages_per_delivery' 'y = latency_p99_ms' 'marks = goal 40 ms, physical limit 5 ms' \
    '[plot box]' 'x = box(latency)' '[plot busy]' 'x = box(load)' '[plot rank]' 'x = rank(load)' \
    '[plot stretch]' 'x = cdf(stretch)' '[plot list]' 'y = latency_p50_ms, latency_p99_ms, hops_mean' 'marks = no' \
    '[plot odd]' 'y = hops_mean' 'marks = goal 3 s'
readable
equals "$(cells bytes 1 '$1, $3, $9, $10, $11')" "star 1 1 0 0 chain 1 1 0 0 all 10 1 9 0" "stacked bars, in kB"
equals "$(grep -c '<polygon' "$plots/bytes.svg")" 7 "only the 4 parts above 0 are drawn, and 3 in the legend"
! grep -q 'confidence interval' "$plots"/*.caption.md
outcome $? "the captions of exact results mention no interval"
has bytes "and their parts have names" 'first copy' 'other copies' control total 'bytes per delivery (kB)'
equals "$(label bars xmin) $(cells bars 1 '$3')" "0 10 100 10" "bars begin at 0"
has bars "an expectation is a goal" 'goal: at most 120 ms'
equals "$(cells front '$8 == 1' '$1')" star "only the star is on the front"
has front "marks have their names" 'goal: 40 ms' 'physical limit: 5 ms' star chain all
equals "$(cells box '$1 == "chain"' '$3, $5')" "50 100" "a box has the median and the p99 of the answer"
equals "$(cells busy '$1 == "star"' '$3, $5')" "0 20" "the box of the load has the source"
has busy "and names its numbers" median largest
equals "$(cells rank '$1 == "all" && $2 <= 2' '$3')" "20 18" "the busiest node has the first rank"
holds "$(cells stretch '$1 == "chain" && $2 > 2.9 && $2 < 3.1' '$3') == 30" "3 of 10 nodes have a stretch up to 3"
equals "$(cells list 1 '$1, $3')" "star 10 chain 50 all 10 star 10 chain 100 all 10 star 1 chain 5.5 all 1" "a list in y"
equals "$(grep -c '^panel' "$data/list.layout.tsv") $(texts list | grep -c goal)" "3 0" "has a panel per metric"
grep -q "marks: 'goal: 3 s' is not drawn" said; outcome $? "a mark without an axis has a note"
says box '^Quartiles of the latency\. A box .* runs\. No node fails' \
    "a caption has what is shown, the nodes and the statistics"

# The figure of `choose`: close costs on a logarithmic axis, a low physical limit, and a goal below 99 %.
draw close "${base[@]}" "${news[@]}" '[overlay]' 'nodes = 11' '[protocol]' 'kind = flood' \
    '[failure f]' 'kind = partition' 'nodes = 5' 'at = 0 s' '[variant star]' 'overlay.kind = star' \
    '[variant ring]' 'overlay.kind = ring' \
    '[plot front]' 'x = bytes_per_byte' 'y = latency_p99_ms' 'x-scale = log' \
    '[plot limit]' 'x = bytes_per_byte' 'y = latency_p50_ms' 'marks = physical limit 1 ms'
costs=$(cells front '$1 != "-"' '$2' | tr ' ' /)
holds "(log($(label front xmax)/$(label front xmin))/log($costs))^2 < 2^2" "the costs fill over half of the axis"
equals "$(cells front '$1 != "-"' '$9')" "1 1" "variants that miss nodes are hollow"
sqlite3 results/close/results.db "INSERT INTO meta VALUES ('winner', 'star')" && "$BANYAN" plot close.ini > list 2> said
equals "$(cells front '$1 != "-"' '$9')" "1 1" "their latency is partial even if they meet the goal of choose"
equals "$(label limit ymin)" 0 "a low line does not make the axis logarithmic"

# From 4.5 s to 7.5 s, each link of a chain of three takes 30 ms longer.
draw slow "${base[@]}" "${news[@]}" 'publications = 10' '[overlay]' 'kind = chain' 'nodes = 3' \
    '[protocol]' 'kind = flood' \
    '[nodes far]' 'members = 2..2' '[record]' 'nodes = yes' '[failure f]' 'kind = spike' 'extra = 30 ms' 'at = 4.5 s' \
    'until = 7.5 s' '[plot both]' 'x = time' 'y = latency_p50_ms, latency_p99_ms' 'marks = auto, restart at 8 s' \
    '[plot hops]' 'x = time' 'y = hops_mean' 'curves = sets' '[plot rate]' 'x = time' 'y = messages' \
    '[plot sets]' 'x = cdf(latency)' 'curves = sets' '[plot nodes]' 'x = box(messages)' 'panels = sets' \
    '[plot rows]' 'y = latency_max_ms' 'curves = sets'
readable
equals "$(cells both '$1 == "p99" && $2 < 4.9' '$3' | tr ' ' '\n' | uniq)" 20 "nothing rises before the failure"
equals "$(cells both '$1 == "p99"' '$3' | tr ' ' '\n' | uniq | xargs)" "20 80 20" "the latency over time"
has both "with the names of its curves and marks" p50 p99 'restart: 8 s'
equals "$(cells hops 1 '$1, $3' | xargs -n 2 | uniq | xargs)" "far 2 others 1" "any metric over time, for each set"
has rate "counts are rates" 'messages per second'
area='{ for (i = 3; i < NF; i += 2) sum += ($i - $(i - 2)) * $(i + 1); printf "%.6f", sum }'
equals "$(cells rate 1 '$2, $3' | awk "$area")" 20.000000 "the area below the averaged steps is the number of messages"
equals "$(cells sets '$3 == 100' '$1, $7, $8' | xargs -n 3 | uniq | xargs)" "far 20 80 others 10 40" "the cdf of sets"
has sets "has shares of each set" 'delivery ratio (% of the set)'
equals "$(cells nodes 1 '$5')" "0 10" "results per node, for each set"
equals "$(cells rows 1 '$1, $3')" "all nodes 80 far 80 others 40" "rows of sets"

# The source of a star sends 4 copies of 1 kB ten times per second: 320 kbit/s.
draw uplink "${base[@]}" 'upload = 160 kbit/s' "${news[@]}" 'interval = 100 ms' 'publications = 40' '[overlay]' \
    'kind = star' 'nodes = 5' '[protocol]' 'kind = flood' '[plot p]' 'x = rank(upload_use)'
read -r first second _ <<< "$(cells p 1 '$3')"
holds "$first > 190 && $first < 210 && $second == 0" "the upload that is needed exceeds 100 %"
has p "above the limit" 'limit: 100 %' 'nodes above the limit: 1'

draw map "${base[@]}" "${news[@]}" 'publications = 1' '[overlay]' 'kind = complete' 'nodes = 30' '[protocol]' \
    'kind = gossip' '[sweep]' 'protocol.fanout = 1, 3, 20' 'network.loss = 0 %, 50 %' '[plot p]' \
    'x = protocol.fanout, network.loss'
equals "$(texts p | grep -m 1 .)" 'delivery ratio (%)' "the title of a map names its values"
has p "its keys have their names, and its colours classes" 'fanout of the gossip protocol' \
    'messages lost in the network (%)' 'from 99.9' 100.0
equals "$(cells p '$4 !~ /^>?[0-9]+\.[0-9]\*?\??$/' '$4')" "" "all cells have one decimal"

for wrong in 'y = bars(bytes)|x = time|bars need' 'marks = goal||not a mark' 'y = hops_mean, hops_mean||listed twice' \
             'x = rank(sleep)||unknown value' 'x = cdf(latency)|panels = sets|no sets of nodes'; do
    IFS='|' read -r one two error <<< "$wrong"
    printf '%s\n' "$(sed '/^\[plot/,$d' map.ini)" '[plot p]' "$one" "$two" > wrong.ini
    shows 2 "wrong.ini:[0-9]+: .*$error" "$one $two is refused" "$BANYAN" check wrong.ini
done
echo "1..$n"
