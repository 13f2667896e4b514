#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# y-scale = misses draws 100 % minus a share on a logarithmic axis.
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

# A cut behind node K of a chain with 100 receivers costs 100 - K of them.
chain=('[scenario]' 'replications = 1' '[network]' 'latency = 1 ms' '[overlay]' 'kind = chain'
       'nodes = 101' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 1')
cut=('[failure f]' 'kind = link-cut' 'links = 99-100')
plot=('[plot p]' 'y-scale = misses')

draw rows "${chain[@]}" "${cut[@]}" '[variant a]' '[variant b]' 'failure.f.links = 40-41' \
    "${plot[@]}" 'y = delivery_ratio' 'x = variant'
has p "rows show the misses" 1.00 60.0

draw curve "${chain[@]}" "${cut[@]}" '[sweep]' 'overlay.nodes = 101, 199' "${plot[@]}" 'y = delivery_ratio'
# shellcheck disable=SC2016 # $3 is a column of awk
equals "$(cells p 1 'sprintf("%.3f", $3)')" "1.000 50.000" "so does a curve"
has p "on a logarithmic axis" 1 10

draw whole "${chain[@]}" "${plot[@]}" 'y = delivery_ratio' 'x = variant'
shows 0 'misses has no effect' "without misses, plot says so" cat said

for line in 'y = latency_p99_ms' 'y = bars(delivery_ratio)' 'x = time' 'y-range = 1 % .. 9 %'; do
    printf '%s\n' "${chain[@]}" "${plot[@]}" "$line" > wrong.ini
    shows 2 'wrong.ini:[0-9]+: .*misses' "it is refused with $line" "$BANYAN" check wrong.ini
done
echo "1..$n"
