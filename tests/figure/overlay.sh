#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The figure `x = overlay`, for cases whose numbers are known.
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

# draw NAME LINE...: runs a workload with 10 ms on each link, unless the lines say otherwise, and draws it
draw() {
    svg=results/$1/plots/o.svg
    printf '%s\n' '[plot o]' 'x = overlay' '[workload w]' 'kind = publish' 'start = 1 s' "${@:2}" > "$1.ini"
    grep -q '^latency' "$1.ini" || printf '%s\n' '[network]' 'latency = 10 ms' >> "$1.ini"
    "$BANYAN" run "$1.ini" -j 1 --replications 2 --format none 2> said && "$BANYAN" plot "$1.ini" > /dev/null 2> said &&
        "$here/texts" "$svg"
    outcome $? "$1: the texts can be read"
}
texts() { sed -n 's/\xc2\xa0/ /g; s/.*<text[^>]*>\([^<]*\)<\/text>.*/\1/p' "$svg"; }
says() { for text in "${@:2}"; do texts | grep -qxF "$text"; outcome $? "$1: $text"; done; }
ask() { sqlite3 "results/$1/results.db" "$2" | xargs; }
equals() { [ "$1" = "$2" ]; outcome $? "$3: $1"; }
# places NAME: prints x and y of each such text
places() { sed -n "s/.*<text x=\"\([0-9.]*\)\" y=\"\([0-9.]*\)\".*>$1<\/text>/\1 \2/p" "$svg"; }

# Node 1 of a binary tree with 7 levels has 62 nodes below it, and node 5 has 30; 124 others are up.
draw tree '[overlay]' 'kind = kary-tree' 'arity = 2' 'nodes = 127' '[protocol]' 'kind = tree' \
    '[failure f]' 'kind = crash' 'at = 0 s' 'nodes = 1, 5'
says "a tree" '62 behind one crashed node' '30 behind one crashed node' '92 not reached' '25.8 % reached' \
    'last after 60 ms' 'up to 6 hops'

# In one column, seven panels share the height of a page.  So only some of their rows have room for a label.
mapfile -t variants < <(for v in {1..7}; do printf '%s\n' "[variant v$v]" "network.jitter = $v us"; done)
draw low '[overlay]' 'kind = random-regular' 'nodes = 48' 'degree = 3' '[protocol]' 'kind = flood' \
    '[failure f]' 'kind = crash' 'at = 0 s' 'nodes = 1..14' "${variants[@]}"
"$BANYAN" plot results/low --columns 1 > /dev/null 2> said && "$here/texts" "$svg"
outcome $? "low panels: the labels of the rows do not touch"
says "low panels" hops 2

# In a chain, 25 of the 99 nodes are within the deadline.
draw late '[scenario]' 'deadline = 255 ms' '[overlay]' 'kind = chain' 'nodes = 100' '[protocol]' 'kind = flood'
says "a deadline" '25.3 % in time' '74 too late' 'last after 990 ms'
equals "$(ask late "SELECT reason, count(*), min(node) FROM arrival WHERE publication = 0")" 'late|74|26' "late copies are stored"

# The end of the chain is down when the publication is sent, so the copy that it gets later has no latency.
draw back 'publications = 1' '[scenario]' 'deadline = 985 ms' '[overlay]' 'kind = chain' 'nodes = 100' '[protocol]' \
    'kind = flood' '[failure f]' 'kind = crash' 'nodes = 99' 'at = 0 s' 'recover-after = 1500 ms'
says "a node that returns" '100 % reached' 'last after 980 ms'

draw split '[overlay]' 'kind = complete' 'nodes = 80' '[protocol]' 'kind = flood' '[failure f]' 'kind = partition' 'at = 0 s'
says "a partition" '40 behind the partition'
equals "$(ask split 'SELECT count(*) FROM side GROUP BY side')" '40 40' "the sides are stored"

draw relay '[overlay]' 'kind = chain' 'nodes = 100' '[protocol]' 'kind = flood' '[group g]' 'members = 0, 50, 99' \
    '[variant v]' 'workload.w.group = g'
says "a group" '100 % reached' 'last after 990 ms'
! grep -q 'not known' results/relay/plots/o.caption.md
outcome $? "the path through relays is known"

# The uplink of a star needs 0.8 s for a publication, and gets one in 0.5 s.  So the first ones are in time, and the
# last ones late.
draw typical 'publications = 9' 'interval = 500 ms' 'size = 10 kB' '[scenario]' 'deadline = 1800 ms' '[network]' \
    'latency = 1 ms' 'upload = 1 Mbit/s' '[overlay]' 'kind = star' 'nodes = 11' '[protocol]' 'kind = flood'
nearest=$(ask typical "SELECT publication FROM publication ORDER BY abs(1.0 * delivered / expected -
                       (SELECT 1.0 * sum(delivered) / sum(expected) FROM publication)) LIMIT 1")
grep -q "publication $nearest)" results/typical/plots/o.caption.md && [ "$nearest" -lt 8 ]
outcome $? "the publication nearest to the mean is shown: $nearest"

# West is left of East, and North above both, in each panel at the same place; also if a link is cut in one of them.
cat > towns.gml << 'END'
graph [ node [ id 0 label "West" Longitude 0 Latitude 50 ] node [ id 1 label "East" Longitude 20 Latitude 50 ]
  node [ id 2 label "North" Longitude 10 Latitude 60 ]
  edge [ source 0 target 1 ] edge [ source 1 target 2 ] edge [ source 0 target 2 ] ]
END
draw towns '[overlay]' 'kind = file' 'path = towns.gml' '[protocol]' 'kind = flood' '[variant whole]' '[variant cut]' \
    'failure.f.kind = link-cut' 'failure.f.links = 0-1'
{ places West; places East; places North; } | xargs |
    awk '{ exit !($1 < $9 && $9 < $5 && $10 < $2 && $2 == $4 && $6 == $8 && ($3 - $1 - $7 + $5) ^ 2 < 0.01) }'
outcome $? "the towns stand at their coordinates"
says "a map" 'cut link' '20' 'reached (ms)'
"$BANYAN" report towns.ini -o page.html > /dev/null && tr -d ' \n' < page.html | grep -qE '"places":\[-1000,[0-9]+,1000,[0-9]+,0,-[0-9]+\]'
outcome $? "the page has the same places"

# Tables have three digits, and round a half up.  100 hops take 2.125 s.
draw long '[network]' 'latency = 21.25 ms' '[overlay]' 'kind = chain' 'nodes = 101' '[protocol]' 'kind = flood'
says "a cascade rounds as the tables do" 'last after 2.13 s' '1.00 copies/node'
draw halves '[network]' 'latency = 12.5 ms' '[overlay]' 'kind = chain' 'nodes = 4' '[protocol]' 'kind = flood'
says "and so does a map" 12.5 25 37.5
draw rack '[network]' 'latency = 20 us' '[overlay]' 'kind = chain' 'nodes = 4' '[protocol]' 'kind = flood'
says "a map of a fast network" 20 40 60 'reached (µs)'

printf '%s\n' 'A B' 'A C' 'B D' 'C D' 'D E' > campus.txt
draw campus '[overlay]' 'kind = file' 'path = campus.txt' '[protocol]' 'kind = flood' '[variant whole]' '[variant cut]' \
    'failure.f.kind = link-cut' 'failure.f.links = A-B'
equals "$(for name in A B C D E; do places $name | xargs | awk '{ printf "%.0f %d\n", $3 - $1, $4 - $2 }'; done | sort -u | wc -l)" 1 \
    "one graph has one layout"

mapfile -t variants < <(seq -f '[variant v%g]' 9)
draw many '[overlay]' 'kind = random-regular' 'nodes = 100' 'degree = 4' '[protocol]' 'kind = flood' "${variants[@]}"
sed -n 's/.*<svg[^>]* width="\([0-9.]*\)mm" height="\([0-9.]*\)mm".*/\1 \2/p' "$svg" | awk '{ exit !($1 == 85 && $2 <= 210) }'
outcome $? "eight panels fit one column of a page"

shows 0 'West–East, West–North' "worst names both links" one_line "$BANYAN" worst towns.ini --cut 2
svg=results/towns-worst/worst.svg
says "worst" '0 % reached' 'not reached' 'cut link'
echo "1..$n"
