#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Which figures `plot` lists, and special cases of the figure `summary`.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"
cp "$here"/cases/*.ini .

chain=('[network]' 'latency = 10 ms' '[workload w]' 'kind = publish' '[protocol]' 'kind = flood'
    '[overlay]' 'kind = chain' 'nodes = 5' '[scenario]' 'replications = 2')
panels() { awk -F '\t' -v field="$1" '$1 == "panel" { print $field }' "$data/summary.layout.tsv" | sort -u | wc -l; }

draw crash-sweep
equals "$(listed)" "summary spread" "a sweep over a large overlay"
has summary "shows delivery ratio, latency and cost" 'delivery ratio (%)' 'latency p99 (ms)' 'bytes sent per byte delivered'
equals "$(grep -c '\.svg ' said)" "$(find "$plots" -name '*.svg' | wc -l)" "standard error names all figures"
equals "$(panels 2) $(panels 3)" "3 1" "the panels are side by side"
"$BANYAN" plot crash-sweep.ini --columns 1 > list 2> said
equals "$(panels 2) $(panels 3)" "1 3" "and stacked in one column"

# With a hop limit of 2, two of four nodes receive a publication, the last one after 20 ms.
# Each metric of `answer` has a panel; the mean numbers of hops are 2.5 and 1.5.
draw limited "${chain[@]}" 'answer = delivery_ratio, hops_mean, publications' '[variant all]' '[variant near]' \
    'protocol.hop-limit = 2'
equals "$(listed)" "summary spread hops overlay" "the metrics of answer that differ, and the map of a small overlay"
equals "$(cells summary 1 'int($3 + 0.5) ($6 ? "*" : "")')" "100 50 3 2* 10 10" \
    "only the hops of a partial delivery are hollow"
says summary 'successful deliveries only' "and the caption says what it omits"

draw few "${chain[@]}" '[sweep]' 'overlay.nodes = 3, 4' 'network.latency = 20 ms, 50 ms'
equals "$(cells summary '$9 ~ /latency/' '$2, int($3 + 0.5)')" "3 40 4 60 3 100 4 150" "few values of a second key are curves"

draw grid "${chain[@]}" '[sweep]' 'overlay.nodes = 3, 4' 'network.latency = 10 ms, 20 ms, 40 ms, 50 ms, 30 ms'
equals "$(cells summary '$9 ~ /latency/' 'int($3 + 0.5)')" "20 40 60 80 100 30 60 90 120 150" "many values are the x axis"
grep -q latency-p99.svg list; outcome $? "programs still get the figure of the latency"

draw cube "${chain[@]}" '[sweep]' 'overlay.nodes = 3, 4' 'workload.w.size = 1 kB, 2 kB' 'network.latency = 50 ms, 30 ms'
equals "$(cells summary '$9 ~ /latency/' 'int($3 + 0.5)')" "60 90 60 90" "a third key has its last value"
says summary 'Latency: 30 ms\. Only 4 of the 8 ' "which the caption names"
equals "$(grep -c 'sweep points' "$plots/summary.svg")" 0 "the figure itself has no caveat"

# Three variants lose copies at random, at similar rates.  About 24 steps divide their 90 s.
draw noisy '[scenario]' 'replications = 5' '[network]' 'latency = 1 ms' '[overlay]' 'kind = star' 'nodes = 9' '[protocol]' \
    'kind = flood' '[workload w]' 'kind = publish' 'publications = 90' '[variant a]' 'network.loss = 10 %' '[variant b]' \
    'network.loss = 15 %' '[variant c]' 'network.loss = 20 %' '[plot t]' 'x = time'
draws t 'grey: other curves' "noisy curves whose bands overlap get a panel each"
says t 'bands.* cut at the lowest' "the caption explains the bands"

draw own "${chain[@]}" '[plot summary]' 'y = hops_mean'
equals "$(listed) $(test -s "$plots/summary-2.svg"; echo $?)" "summary 0" "a figure of the user replaces the summary"
has summary "and its content" hops

draw empty-point
equals "$? $(listed)" "0 delay summary" "the figures of [plot] come first"
has delay "a CDF shows a sweep point with deliveries" 'messages lost: 0 %'
echo 'at = 100 %' >> empty-point.ini
shows 2 "100.*%.*another sweep point with 'at'" "a chosen point without any is named" "$BANYAN" plot empty-point.ini

draw steady-churn
[ -s "$plots/summary.svg" ] && [ ! -e "$plots/nodes-reached.svg" ]
outcome $? "phases that only some runs have are not drawn"

draw constant
[ -s "$plots/sent.svg" ] && ! grep -q sent list
outcome $? "without publications too, a constant figure is only written"
echo "1..$n"
