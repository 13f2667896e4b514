#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The tables of the summary: equal digits, all sizes, all variants, and no time to recover from what never ends.
set -u
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../../cli/functions"
export COLUMNS=80

joined() { "$BANYAN" "$@" -j 1 2>&1 | tr '\n' ' ' | sed 's/\xc2\xa0/ /g; s/─//g; s/ exact / /g; s/  */ /g'; return "${PIPESTATUS[0]}"; }
has() { grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }
base=('[network]' 'latency = 10 ms' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish')

# In a star with 1,000 leaves, 13 and 60 cut links leave 98.7 % and 94.0 %.
printf '%s\n' "${base[@]}" '[scenario]' 'replications = 1' 'answer = delivery_ratio' '[overlay]' 'kind = star' \
    'nodes = 1001' '[failure f]' 'kind = link-cut' '[variant a]' 'failure.f.fraction = 1.3 %' \
    '[variant b]' 'failure.f.fraction = 6 %' > star.ini
shows 0 ' a +98\.7 b +94\.0 ' "compared numbers have the same digits" joined run star.ini

# A chain of n nodes needs n - 1 hops, a ring n / 2, and a star one.
printf '%s\n' "${base[@]}" '[scenario]' 'replications = 1' 'answer = reach_all_max_ms' 'drain = 20 s' \
    '[variant full]' 'overlay.kind = star' '[variant line]' 'overlay.kind = chain' '[variant ring]' \
    'overlay.kind = ring' '[sweep]' 'overlay.nodes = 10, 100, 300, 1200' > sizes.ini
shows 0 '10-1,200 nodes' "the set-up has the smallest and the largest size" joined run sizes.ini
output=${output// 100.0 / }
has ' 10 full 10.0 line 90.0 ring 50.0 100 full 10.0 line 990 ring 500 .* 1,200 full 10.0 line 11,990 ring 6,000 ' \
    "a row for each size, in the unit of the smallest value"

variants() {
    printf '%s\n' "${base[@]}" '[scenario]' 'replications = 2' '[overlay]' 'kind = ring' 'nodes = 10'
    for i in $(seq "$1"); do printf '[variant v%d]\nnetwork.latency = %d ms\n' "$i" "$i"; done
}
equals() { [ "$1" = "$2" ]; outcome $? "$3: $1"; }
variants 24 > many.ini
equals "$("$BANYAN" run many.ini -j 1 | grep -cE '^v[0-9]+  ')" 24 "each variant has a row"
echo "1..$n"
