#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios whose figures are easily flat or false.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

page() { "$BANYAN" report "$1.ini" -o page.html > /dev/null && tr -d ' \n' < page.html; }
network=('[network]' 'latency = 10 ms')

cp "$here/cases/churn.ini" .
draw churn && xargs "$here/texts" < list
outcome $? "the figures of three good protocols are readable"
holds "$(label nodes-reached ymin) >= 70 && $(label time ymin) >= 70" "axes of shares begin near them"
holds "$(label time xmin) >= 14 && $(label time xmax) <= 22" "publications from 15 s to 20.5 s fill the axis of time"
equals "$(texts overlay | grep -c '% reached') $(grep -c 'different moments' "$plots/overlay.caption.md")" "3 0" \
    "all panels show the same publication"
shows 0 "\"low\":$(label nodes-reached ymin)(\.0)?,\"high\":100" "the page has the axis of the figure" page churn
grep -q '"10.\?s","30.\?s","120.\?s"' <<< "$output"
outcome $? "and short names for the swept values"
draw churn '[plot own]' 'y = delivery_ratio' 'y-range = 50 .. 100 %' 'variants = flood, gossip' \
    '[plot cost]' 'x = messages' 'y = latency_mean_ms'
shows 0 '"shown":\[2,1\].*"low":50(\.0)?,"high":100' "the page follows the range and the variants of [plot]" page churn
equals "$(texts cost | grep -E '^[0-9]+.s$' | sort -nu | tr -cd '0-9\n' | xargs)" "10 30 120" "swept points have names"
# The widths of the groups that have a long path in the colour of the first variant: its curve and its legend.
widths=$(perl -0ne 'print "$1\n" while /<g [^>]*stroke-width="([\d.]+)"[^>]*>\s*<path stroke=.rgb\( 43,  95, 174\)[^>]*L/g' \
    "$plots/cost.svg")
equals "$(wc -l <<< "$widths") $(sort -u <<< "$widths" | wc -l)" "2 1" "a curve is as wide as its legend"

# A node of a star misses what its own link loses.
draw nines '[scenario]' 'replications = 3' "${network[@]}" '[overlay]' 'kind = star' 'nodes = 201' '[protocol]' \
    'kind = flood' '[workload w]' 'kind = publish' 'publications = 100' 'interval = 10 ms' '[sweep]' \
    'network.loss = 0 %, 0.02 %, 0.1 %, 1 %' '[plot reached]' 'y = delivery_ratio'
equals "$(texts reached | grep missed) $(label reached ylog)" "deliveries missed (%), log scale 1" "nines are drawn as the share missed"
missed=$(awk -F '\t' '$2 == 1 { print $3 }' "$data/reached.tsv")
holds "$missed > 0.85 && $missed < 1.15" "1 % of loss leaves 1 % missed"

draw close '[scenario]' 'replications = 2' "${network[@]}" '[overlay]' 'kind = star' 'nodes = 1001' '[protocol]' \
    'kind = flood' '[workload w]' 'kind = publish' 'publications = 1' '[failure f]' 'kind = link-cut' '[variant a]' \
    'failure.f.fraction = 1 %' '[variant b]' 'failure.f.fraction = 1.5 %' '[variant c]' 'failure.f.fraction = 3 %' \
    '[sweep]' 'network.latency = 1 ms, 2 ms' '[plot reached]' 'y = delivery_ratio' '[plot spread]' 'x = cdf(latency)' \
    '[plot less]' 'x = difference' 'y = delivery_ratio'
equals "$(grep -c '^panel' "$data/reached.layout.tsv")" 1 "99 %, 98.5 % and 97 % stay in one panel"
equals "$(texts reached | grep -cxE "$(label reached ymin)|$(label reached ymax)")" 2 "both ends have a tick"
equals "$(grep -cP '^line(\t\S+){4}\t[123]\t' "$data/spread.layout.tsv")" 3 "curves that end together have a legend"
equals "$(texts less | grep -x 'better\|worse' | xargs)" 'better worse' "beside the heading, only the side with room has a name"

draw degree "${network[@]}" '[overlay]' 'kind = hyparview' 'nodes = 40' '[protocol]' 'kind = flood' '[workload w]' \
    'kind = publish' 'start = 15 s' '[failure f]' 'kind = crash' 'fraction = 30 %' 'at = 12 s' 'spare = source' \
    '[scenario]' 'replications = 1' '[plot degree]' 'x = histogram(degree)'
equals "$(awk -F '\t' '$2 == -0.5 { print $3 }' "$data/degree.tsv") $(label degree ymin)" "0 0" \
    "nodes that are down are not isolated, and bars begin at 0"

draw silent '[scenario]' 'replications = 2' 'duration = 10 s' "${network[@]}" '[overlay]' 'kind = hyparview' \
    'nodes = 10' '[protocol]' 'kind = flood' '[failure three]' 'kind = crash' 'nodes = 7..9' 'at = 5 s'
[ ! -e "$plots/overlay.svg" ]; outcome $? "without a publication there is no overlay by default"
draw silent '[plot asked]' 'x = overlay'
equals "$(texts asked | grep -E '^[0-9]+ ' | xargs)" "7 up, 3 down" "on request it shows who is up"
! grep -q message "$plots/asked.caption.md"; outcome $? "and speaks of no message"
! draw silent '[plot empty]' 'x = cdf(latency)' '[plot last]' 'x = histogram(degree)' &&
    [ -s "$plots/last.svg" ] && grep -q latency said
outcome $? "a figure without data is reported, and the next is drawn"

# Of the members 1 to 5 in a chain, a cut behind node 2 leaves out three; 6 to 9 are no members.
chain=('[scenario]' 'replications = 1' "${network[@]}" '[overlay]' 'kind = chain' 'nodes = 10' '[protocol]' 'kind = flood'
       '[group g]' 'members = 0..5' '[workload w]' 'kind = publish' 'group = g' 'publications = 1' '[plot o]' 'x = overlay'
       '[variant cut]' 'failure.f.kind = link-cut' 'failure.f.links = 2-3')
draw alone "${chain[@]}"
equals "$(texts o | grep reached | xargs)" "40.0 % reached reached (ms) not reached" "only the members count"
draw pair "${chain[@]}" '[variant whole]' 'network.loss = 0 %'
equals "$(sed -n 's/.*<g fill="#\(a3abb5\|e8890c\)">\(.*\)/\2/p' "$plots/o.svg" | awk -F '<circle' '{ print NF - 1 }' | xargs)" "9 4" \
    "the results list the members: twice 4 others and 3 that are missed, each with one in the legend"

draw keys '[scenario]' 'replications = 1' "${network[@]}" '[overlay]' 'kind = star' '[protocol]' 'kind = flood' \
    '[workload w]' 'kind = publish' '[sweep]' 'overlay.nodes = 20, 30, 40' 'network.loss = 0 %, 10 %, 60 %' \
    '[plot s]' 'x = cdf(latency)'
equals "$(cut -f 1 "$data/s.tsv" | tail -n +2 | uniq | xargs) $(texts s | grep -o 'lost: [0-9]*')" "20 30 40 lost: 60" \
    "of too many settings, one key varies"
draw keys '[plot near]' 'x = hops_mean' 'y = hops_max' 'at = 0 %'
equals "$(texts near | grep ' to ')" "nodes: 20 to 40" "points that cover each other share a name"

draw few '[scenario]' 'replications = 4' "${network[@]}" '[overlay]' 'kind = complete' 'nodes = 20' '[protocol]' \
    'kind = flood' '[workload w]' 'kind = publish' 'publications = 10' '[failure f]' 'kind = crash' 'at = 5 s' \
    'probability = 30 %' 'spare = source' '[plot t]' 'x = time'
equals "$(texts t | grep crash)" "nodes, each with probability 30 %, crash" "the count of one run does not stand for all"

draw sizes '[scenario]' 'replications = 1' 'answer = reach_90_ms' "${network[@]}" '[overlay]' 'kind = ring' \
    '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' '[sweep]' 'overlay.nodes = 10, 20'
[ -s "$plots/time-to-reach-90-of-the-nodes.svg" ]; outcome $? "the name of a file has single hyphens"

routers=('[scenario]' 'replications = 1' '[workload w]' 'kind = publish' '[overlay]' 'kind = star' 'nodes = 20' '[protocol]'
         'kind = flood' '[plot most]' 'y = stress_max' '[plot all]' 'x = cdf(stress)' '[plot stretch]' 'x = cdf(stretch)'
         '[network]')
draw waxman "${routers[@]}" 'latency = waxman(50, 20 ms)'
equals "$(cells all '$3 == 100' '$2' | cut -d ' ' -f 1)" "$(cells most 1 '$3')" "the cdf of the stress ends at its maximum"
! draw stub "${routers[@]}" 'latency = transit-stub(domains = 2, stubs = 2)'
equals "$? $(grep -c 'stress = yes in .record. for transit-stub' said)" "0 2" "transit-stub counts stress only on request"
# Each of the 20 nodes has a stub domain of its own.  The uplink of the source carries 19 copies, and 19 others one.
draw asked "${routers[@]}" 'latency = transit-stub(1, 1, 20, 1)' 'placement = in-order' '[record]' 'stress = yes'
equals "$(cells most 1 '$3') $(cells all '$2 == 1' '$3' | awk '{ print $NF }')" "19 95" "and then has its distribution"
equals "$(cells stretch '$3 == 100' 'int($2 + 0.5)' | cut -d ' ' -f 1)" 1 "and that of the stretch"

# In a chain of eleven, the median is 50 ms and the p99 100 ms.  A lossy star has runs that differ.
draw rows '[scenario]' 'replications = 3' "${network[@]}" '[overlay]' 'kind = chain' 'nodes = 11' '[protocol]' \
    'kind = flood' '[workload w]' 'kind = publish' '[variant chain]' '[variant star]' 'overlay.kind = star' \
    'network.loss = 20 %' '[plot box]' 'x = box(latency)' 'variants = chain' '[plot marks]' 'y = delivery_ratio'
# lines FIGURE COLOUR: prints x, y, x, y of each straight line of this colour
lines() { sed -n "s/.*<path stroke='rgb( *$2)' *d='M\([0-9.]*\),\([0-9.]*\) L\([0-9.]*\),\([0-9.]*\) *'.*/\1 \2 \3 \4/p" "$plots/$1.svg"; }
read -r median _ <<< "$(lines box '20,  24,  29' | awk '$1 == $3')"
read -r p1 p99 <<< "$(lines box '43,  95, 174' | awk '$1 == $3 { print $1 }' | xargs)"
holds "((${median:-0} - $p1) / ($p99 - $p1) - 40 / 90) ^ 2 < 1e-4" "a box has a black line at its median"
equals "$(lines marks '18, 160, 143' | awk '{ print $2 == $4 ? "along" : "across" }' | xargs)" along "an interval has no caps"

"$BANYAN" live --no-browser "$here/cases/churn.ini" > said 2>&1 &
for _ in $(seq 600); do grep -q 'http\|libsoup' said && break; sleep 0.1; done
kill $! 2> /dev/null; wait
grep -q 'without libsoup\|You choose the failures.*first sweep point' said
outcome $? "live says what it leaves out"
echo "1..$n"
