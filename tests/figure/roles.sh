#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The keys of [plot] and [variant] reach the figures and the page without repeating a run, and figures misstate nothing.
set -u
. "$(dirname "$0")/../tap"
banyan=$(realpath "${BANYAN:-./banyan}")
here=$(cd "$(dirname "$0")" && pwd)
command -v gnuplot > /dev/null || { echo '1..0 # SKIP gnuplot is not installed'; exit; }
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }
cd "$work" || exit 1

check() {
    if "$2" > messages 2>&1; then outcome 0 "$1"; else cat messages said | sed 's/^/# /'; outcome 1 "$1"; fi
}
run() { "$banyan" run "$1.ini" -j 1 --fresh --format none 2> said; }
plot() { "$banyan" plot "$1.ini" > list 2> said && xargs "$here/texts" < list; }
refused() { "$banyan" "${@:2}" > /dev/null 2> said; [ $? = 2 ] && grep -q "$1" said; }

# The texts of a figure, one per line, in the order of the file.
texts() { sed -n 's/.*<text[^>]*>\([^<]*\)<\/text>.*/\1/p' "$1"; }
has() { local text; for text in "${@:2}"; do texts "$1" | grep -qxF -- "$text" || { echo "$1 lacks $text"; return 1; }; done; }
label() { awk -F '\t' -v key="$2" '$1 == key { print $4 }' "$1.labels.tsv"; }
panels() { grep -c '^panel' "$1.layout.tsv"; }

base='[scenario]
replications = 3
[network]
latency = uniform(10 ms, 100 ms)
[workload news]
kind = publish
publications = 2
[failure f]
kind = crash
fraction = 0 %
spare = source'
tree='[variant tree]
overlay.kind = kary-tree
overlay.arity = 2
protocol.kind = tree'
mesh='[variant mesh]
overlay.kind = random-regular
overlay.degree = 4
protocol.kind = flood'
sweep='[sweep]
overlay.nodes = 20, 30, 50
failure.f.fraction = 0 %, 20 %'
two() { printf '%s\n' "$base" "$sweep" "$@" > two.ini; }
figures=results/two/plots data=results/two/plots/data

advice() {
    two "$tree" "$mesh"
    refused "has no results" plot two.ini --results results/two && run two &&
        two "$tree" "$mesh" 'network.loss = 5 %' && refused '+ .*network.loss = 5 %' plot two.ini --results results/two &&
        two "$mesh" "$tree" && refused 'order' plot two.ini --results results/two && plot two &&
        [ "$(cut -f1 $data/nodes-reached.tsv | grep -m1 'tree\|mesh')" = mesh ] &&
        two "$tree" "$mesh" && plot two && cp results/two/results.db stored.db
}
check "a scenario without results, with other settings, or with its variants in another order" advice

default() {
    two "$tree" "$mesh" && plot two && [ "$(panels $data/nodes-reached)" = 3 ] &&
        has $figures/nodes-reached.svg 'nodes: 20' 'nodes: 30' 'nodes: 50' 'nodes crashed (%)' tree mesh
}
check "two swept keys: the failure on x, the variants as curves, the other key as panels" default

roles() {
    two "$tree" "$mesh" '[plot at]' 'x = overlay.nodes' 'at = 20 %' '[plot all]' 'x = overlay.nodes' \
        '[plot turned]' 'curves = overlay.nodes' 'panels = variant' 'variants = mesh, tree' && plot two &&
        [ "$(panels $data/at) $(panels $data/all) $(panels $data/turned)" = '1 2 2' ] &&
        has $figures/at.svg 'nodes crashed: 20 %' && has $figures/all.svg 'nodes crashed: 0 %' 'nodes crashed: 20 %' &&
        [ "$(texts $figures/turned.svg | grep -x 'tree\|mesh' | xargs)" = 'mesh tree' ] &&
        [ "$(grep -c '^block' $data/turned.layout.tsv)" = 6 ] || return 1
    # The value in the figure is the mean in the database.
    local stored drawn
    stored=$(sqlite3 stored.db "SELECT printf('%.6f', 100 * mean) FROM summary WHERE metric = 'delivery_ratio' AND
                                variant = 'tree' AND point LIKE '%: 30,%0.2%'")
    drawn=$(awk -F '\t' '$1 == "tree" && $2 == 30 { printf "%.6f", $3 }' $data/at.tsv)
    echo "$stored $drawn" && [ -n "$stored" ] && [ "$stored" = "$drawn" ]
}
check "curves, panels, at and variants" roles

looks() {
    two "$tree" 'label = Our tree' 'color = #d95f02' "$mesh" '[plot p]' 'y = latency_p99_ms' 'x-label = Failed (%)' \
        'y-label = Delay (s)' 'y-range = 10 ms .. 2 s' 'y-scale = log' 'size = 15 x 5 cm' '[plot r]' 'x = variant' \
        '[plot s]' 'x = cdf(latency)' '[plot o]' 'x = overlay' && plot two || return 1
    has $figures/p.svg 'Failed (%)' 'Delay (s)' && grep -q 'viewBox="0 0 56[67] 18[89]"' $figures/p.svg &&
        [ "$(label $data/p ymin) $(label $data/p ymax) $(label $data/p ylog)" = '0.01 2 1' ] || return 1
    for name in p r s o; do has $figures/$name.svg 'Our tree' && grep -q '#d95f02\|rgb(217, *95, *2)' $figures/$name.svg || return 1; done
    "$banyan" report two.ini && grep -q '"name":"Our tree"' results/two/report.html &&
        grep -q '\.v0 {[^}]*#d95f02' results/two/report.html && has results/two/report.html 'Delay (s)' &&
        [ "$(sqlite3 stored.db 'SELECT * FROM run')" = "$(sqlite3 results/two/results.db 'SELECT * FROM run')" ] &&
        "$banyan" run two.ini -j 1 --format none
}
check "labels, colours, ranges, scales and size reach the figures and the page, and keep the runs" looks

cut_is_said() {
    two "$tree" "$mesh" '[plot p]' 'y-range = 99 .. 100 %' && plot two && grep -q 'note: p: .*outside the range' said &&
        grep -q 'outside the range' $figures/p.caption.md
}
check "a range that cuts values is said" cut_is_said

wrong_keys() {
    local keys
    for keys in 'y-range = 5' 'y-range = 3 .. 1' $'y-range = 0 .. 1\ny-scale = log' 'size = 3' 'size = 1 x 1 mm' \
                'curves = overlay.node' 'variants = tree, oak' $'x = overlay.nodes\npanels = overlay.nodes' \
                $'x = overlay\nx-label = a'; do
        two "$tree" "$mesh" '[plot p]' "$keys" && refused '^two.ini:[0-9]*: \[plot p\]\|: two.ini:[0-9]*: \[plot p\]' check two.ini || return 1
    done
    two "$tree" 'color = reddish' "$mesh" && refused 'not a colour' check two.ini &&
        two "$tree" "$mesh" '[plot p]' 'y-range = 0 ms .. 1 s' && refused 'does not suit' plot two.ini
}
check "wrong values are refused" wrong_keys

named() {
    printf '%s\n' 'Anna Ben' 'Anna Cleo' 'Cleo Finn' 'Finn Gus' 'Ben Dan' > named.edges
    printf '%s\n' '[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' '[overlay]' 'kind = file' \
        'path = named.edges' '[protocol]' 'kind = flood' '[workload news]' 'kind = publish' 'source = Anna' \
        '[failure f]' 'kind = crash' 'nodes = Dan' "$@" > named.ini && run named && plot named
}
steps() {       # Of 4 nodes, 2 have the message after one hop, 3 after two.  A line in steps has no slope.
    named && [ "$(awk -F '\t' 'NR > 3 { printf "%.0f:%s ", $2, $3 }' results/named/plots/data/spread.tsv)" = '0:0 10:50 20:75 30:100 35:100 ' ] &&
        grep -A1 "stroke='rgb( 43,  95, 174)'" results/named/plots/spread.svg | grep -o '[0-9.]*,[0-9][0-9.]*' |
        awk -F , 'NR > 1 && $1 != x && $2 != y { slope = 1 } { x = $1; y = $2 } END { exit slope || NR < 7 }'
}
check "the spread rises in steps" steps

names() {       # Cleo cuts off two nodes, Ben and Finn one.
    named '[sweep]' 'failure.f.nodes = Dan, Ben, Cleo, Gus' &&
        [ "$(cut -f1,3 results/named/plots/data/nodes-reached.tsv | sed 1d | xargs)" = 'Cleo 50 Ben 75 Dan 100 Gus 100' ] &&
        has results/named/plots/overlay.svg '50.0 % reached'
}
check "failed nodes are rows, the worst first, and the overlay shows the worst" names

bands() {
    printf '%s\n' "$base" "$tree" '[sweep]' 'overlay.nodes = 20, 40' '[plot p]' 'y = latency_max_ms' |
        sed 's/^replications = 3/replications = 5/; s/^fraction = 0 %/fraction = 50 %/' > band.ini && run band && plot band &&
        awk -F '\t' -v top="$(label results/band/plots/data/p ymax)" 'NR > 3 { n++; if ($5 > top) cut = 1; if ($5 > 1.5 * $3) wide = 1 }
            END { exit cut || !wide || !n }' results/band/plots/data/p.tsv
}
check "the axis includes the bands" bands

many() {
    { printf '%s\n' "$base" '[overlay]' 'kind = ring' 'nodes = 5' '[protocol]' 'kind = flood' '[plot s]' 'x = cdf(latency)'
      seq 30 | sed 's/.*/[variant v&]/'; } > many.ini && run many && plot many &&
        has results/many/plots/s.svg v24 'Only the first 24 of 30 variants are shown.' && grep -q '24 of 30' said &&
        [ "$(awk -F '\t' '$1 == "look" && $2 >= 8 && $2 < 12 { print $8 }' results/many/plots/data/s.layout.tsv | sort -u | grep -c 0x)" = 4 ]
}
check "variants without room are named as missing, and the ninth has a colour of its own" many

source_is_up() {
    printf '%s\n' "$base" "$tree" "$mesh" '[overlay]' 'nodes = 100' |
        sed 's/^replications = 3/replications = 10/; s/^fraction = 0 %/fraction = 30 %/' |
        sed 's/^spare = source/spare = none/' > down.ini
    run down && plot down && [ "$(sqlite3 results/down/results.db "SELECT count(*) FROM event WHERE node = 0")" -gt 0 ] &&
        ! texts results/down/plots/overlay.svg | grep -x '0 % reached.*\|.*source is down.*' || return 1
    sed -i 's/^fraction = 30 %/nodes = 0/' down.ini
    printf '%s\n' '[plot o]' 'x = overlay' >> down.ini
    run down && plot down && texts results/down/plots/o.svg | grep -q 'source is down'
}
check "the overlay shows a run whose source is up, or says that it is down" source_is_up

sockets() {
    printf '%s\n' '[scenario]' 'replications = 1' 'duration = 1 s' '[network]' 'latency = 10 ms' '[overlay]' \
        'kind = complete' 'nodes = 2' '[process server]' 'node = 0' '[process client]' 'node = 1' 'start = 5 ms' \
        '[socket-server echo]' 'processes = server' 'address = n0:80' 'answer = echo' '[socket-client greeting]' \
        'processes = client' 'server = echo' 'send = 100 B' > talk.ini && run talk && plot talk || return 1
    local order
    order=$(sed -n 's/<text x="[^"]*" y="\([^"]*\)".*>\(.*\)()<.*/\1 \2/p' results/talk/plots/sequence.svg | sort -n | cut -d' ' -f2 | xargs)
    echo "$order"
    [ "$order" = 'socket bind listen accept socket connect send receive send receive close close' ] &&
        "$banyan" report talk.ini && grep -q '\[25000000,35000000,0,1,0,"data"' results/talk/report.html
}
check "socket calls stand in the order of time, and the request is not an acknowledgement" sockets

readers() {
    cp "$here/../../scenarios/ipc/zeromq-pub-sub.ini" sub.ini && run sub && plot sub &&
        has results/sub/plots/steps.svg 'readers[2]' 'readers[3]' 'dropped: queue full' 'PUB weather #507' &&
        texts results/sub/plots/steps.svg | grep -q 'reads too slowly'
}
check "the chart of publish and subscribe shows the slow and the late reader" readers
echo "1..${n:?}"
