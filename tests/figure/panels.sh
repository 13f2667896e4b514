#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Figures with a panel for each metric, and the keys that edit them.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

# grid FIGURE: prints the number of its columns and lines of panels
grid() { awk -F '\t' '$1 == "panel" { x += !left[$2]++; y += !top[$3]++ } END { print x, y }' "$data/$1.layout.tsv"; }
count() { texts "$1" | grep -cE -- "$2"; }
ends() { paste -d ' ' <(label "$1" "$2min") <(label "$1" "$2max") | xargs; }

# On a chain of five, a flood takes four hops.  With a limit of two hops it reaches half of the nodes.
chain=('[scenario]' 'replications = 2' '[workload w]' 'kind = publish' '[protocol]' 'kind = flood' '[overlay]'
    'kind = chain' 'nodes = 5' '[variant all]' '[variant near]' 'protocol.hop-limit = 2' '[sweep]'
    'network.latency = 100 ms, 200 ms')
three='y = delivery_ratio, latency_p99_ms, bytes_per_byte'
draw edited "${chain[@]}" '[plot summary]' 'x-label = Link delay (s)' 'size = 120 x 60 mm' 'y-range = 0 s .. 2 s' \
    '[plot same]' "$three" \
    '[plot own]' "$three" 'variants = near' 'y-label = Reached (%), Delay (s), auto' 'y-scale = log' \
    'y-range = 40 .. 60 %, auto, 0.5 .. 3' 'marks = goal 300 ms, limit at 150 ms, odd 3 kB' \
    '[plot rows]' "$three, hops_max" 'x = variant' 'at = 200 ms' 'x-label = Protocol' 'size = 150 x 70 mm' \
    '[plot groups]' "$three" 'panels = variant' '[plot single]' 'y = latency_p99_ms'
readable
equals "$(listed)" "summary same own rows groups single" "[plot summary] takes the place of the summary"
equals "$(grid summary) $(label summary width) $(label summary height)" "3 1 120 60" "with three panels, in its size"
equals "$(count summary '^Link delay') $(cells summary '$9 ~ /latency/' '$2, int($3 + 0.5)')" \
    "3 0.1 400 0.2 800 0.1 200 0.2 400" "its label gives the unit of the x axis"
equals "$(ends summary y)" "0 100 0 2000 0 1" "a range applies to the panel with its unit"
cmp "$plots/same.svg" "$plots/summary-2.svg"; outcome $? "a list of the three metrics equals the unedited summary"
equals "$(count same '^near$') $(count same '^hollow: delivery ratio below 99 %$')" "1 1" "one legend explains the marks"
equals "$(count same covers) $(count single covers)" "0 1" "a caveat is drawn only without the delivery ratio beside it"
says same 'Latency covers successful deliveries only' "but the caption has it"
equals "$(cat "$plots"/*.svg | sed -n 's/.*<title>\(.*\)<.title>/\1/p' | sed 's/_plot_.*//' | sort -u | xargs)" Figure "no tooltip has code"

has own "each panel has its label" 'Reached (%)' 'Delay (s)' 'goal: 300 ms' 'limit: 150 ms'
holds "$(count own 'bytes sent per byte') > 0 && $(count own 'scale$') == 1" "a default label names a logarithmic scale"
equals "$(ends own y) $(cells own 1 '$10' | tr ' ' '\n' | uniq)" "40 60 0.1 1 0.5 3 near" "its range, scale and variants"
equals "$(awk -F '\t' '$1 == "line" && $6 == -5 && $2 == $4' "$data/own.layout.tsv" | wc -l)" 3 "and the mark on the x axis"
grep -q "own: marks: 'odd: 3 kB' is not drawn" said; outcome $? "a mark that suits no panel has a note"
equals "$(grid rows) $(label rows height) $(count rows '^Protocol$') $(cells rows 1 'int($3 + 0.5)')" \
    "2 2 70 1 100 50 800 400 1 1 4 2" "four metrics as rows"
equals "$(grid groups)" "3 2" "each value of 'panels' gets a line of panels"

for wrong in '0 .. 1, auto|2 ranges for 3 metrics' 'auto, 2 .. 1, auto|smaller number first'; do
    printf '%s\n' "${chain[@]}" '[plot p]' "$three" "y-range = ${wrong%|*}" > wrong.ini
    shows 2 "wrong.ini:[0-9]+: .*${wrong#*|}" "y-range = ${wrong%|*} is refused" "$BANYAN" check wrong.ini
done

# "lost" and "last" have no latency, and "half" none at the second point.
draw cut "${chain[@]:0:9}" '[network]' 'latency = 10 ms' '[variant lost]' 'network.loss = 100 %' '[variant all]' \
    '[variant half]' 'failure.f.kind = loss' 'failure.f.loss = 100 %' 'failure.f.at = 15 s' 'failure.f.until = 35 s' \
    '[variant last]' 'network.loss = 100 %' '[sweep]' 'workload.w.start = 0 s, 20 s, 40 s, 60 s' \
    'network.latency = 900 ms, 700 ms, 10 ms, 800 ms' 'zip = yes' \
    '[plot one]' 'y = latency_p99_ms' 'y-range = 0 .. 500' 'curves = variant' 'format = pdf' \
    '[plot log]' "$three" 'y-range = 10 ms .. 500 ms' 'y-scale = log' \
    '[plot time]' 'x = time' 'y = delivery_ratio, latency_p99_ms' 'at = 0 s' 'y-range = 50 .. 100, 0 .. 9000'
equals "$? $(grep -c gnuplot said) $(ends time y)" "0 0 50 100 0 9" "ranges cut curves that have gaps or no values"
# The second curve falls from 2.8 s at 20 s to 0.04 s at 40 s, and enters the range of 0.5 s at 36.7 s.
echo 'set table "bands"; plot $bands index 2 using 2:5 with table' >> "$data/sweep.gp"
(cd "$data" && gnuplot -c sweep.gp one.tsv one.pdf)
read -r entry highest < <(awk '$2 < 0.5 && !x { x = $1 } $2 > y { y = $2 } END { print x, y }' "$data/bands")
holds "${entry:-0} > 36.6 && $entry < 36.9 && $highest == 0.5" "a band is cut where it leaves the range"

# A node with n neighbors needs n times 80 kbit/s, and has 200.
draw zipped '[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' 'upload = 200 kbit/s' '[workload w]' \
    'kind = publish' 'interval = 100 ms' 'publications = 40' '[protocol]' 'kind = flood' '[overlay]' 'nodes = 5' \
    '[variant tree]' 'overlay.kind = kary-tree' '[variant mesh]' 'overlay.kind = random-regular' '[sweep]' \
    'overlay.arity = 2, 4' 'overlay.degree = 2, 4' 'zip = yes' '[plot p]' 'x = overlay.arity'
equals "$(count summary '^children per node /') $(count summary 'varied|verload') $(count p verload)" "2 1 0" \
    "the axis names both zipped keys, and only the summary names the overload"
overload=$("$BANYAN" run zipped.ini --format markdown 2> /dev/null | sed -n 's/^\\\?! \(.*\)\.$/\1/p')
for figure in summary p; do
    says $figure "${overload:?}"' \(tree at children = 4[^;]*; mesh at neighbors = 4[^;,]*\)\.' \
        "the caption of $figure names the overloaded rows"
done
echo "1..$n"
