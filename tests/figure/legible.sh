#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Names, steps and axes are where a reader expects them.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"
cp "$here"/cases/*.{ini,csv} .

draw map-names '[scenario]' 'replications = 1' '[plot map]' 'x = overlay' '[plot narrow]' 'x = overlay' 'size = 1 column'
sed 1d campus.csv | cut -d , -f 1,2 | tr , '\n' | sort -u > names
for figure in map narrow; do
    equals "$(texts $figure | grep -cxFf names)" 28 "both panels of '$figure' have all 14 names"
done

draw site-names-cut '[scenario]' 'replications = 1' '[plot map]' 'x = overlay'
has map "sites have their whole names" us-east-1 us-west-1 eu-west-1 eu-north-1 ap-south-1

# Until node 3 of the chain crashes at 5 s, all nodes are reached within 40 ms.
draw step-before-crash '[plot delay]' 'x = time' 'y = latency_p99_ms' '[plot ratio]' 'x = time'
equals "$(cells delay '$3 < 39' '$2' | cut -d ' ' -f 1)" 5 "the latency steps down at the crash"
equals "$(cells ratio '$3 == 100' '$2' | sed 's/.* //')" 5 "and the delivery ratio holds until then"

mkdir -p blocked/{delay,ratio,summary}.svg
"$BANYAN" plot step-before-crash.ini -o blocked 2> said
equals "$(grep -c 'blocked/.*\.svg' said) $(grep -c '3 figures in all could not be written' said)" "1 1" \
    "files that cannot be written are reported once"

draw churned '[scenario]' 'replications = 1' 'duration = 300 s' '[network]' 'latency = 1 ms' '[overlay]' 'kind = chain' \
    'nodes = 5' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'duration = 60 s' '[failure c]' 'kind = churn' \
    'session = uniform(20 s, 30 s)' 'downtime = 2 s' 'begin = up' 'spare = source' '[plot t]' 'x = time'
says t 'whole time: nodes leave' "churn does not begin with its first departure"

# A star delivers what is not lost: about 99.98 % and 90 %.
draw shares '[scenario]' 'replications = 1' '[network]' 'latency = 1 ms' '[overlay]' 'kind = star' 'nodes = 1001' \
    '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 100' '[sweep]' \
    'network.loss = 0.02 %, 10 %' '[plot p]'
has p "values that a linear axis tells apart are not drawn as misses" 'delivery ratio (%)'
draw apart '[scenario]' 'replications = 1' '[network]' 'latency = 1 ms' '[overlay]' 'kind = chain' 'nodes = 10' \
    '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' '[failure f]' 'kind = crash' 'spare = source' \
    '[variant early]' 'failure.f.at = 2.5 s' '[variant middle]' 'failure.f.at = 4.5 s' '[variant late]' \
    'failure.f.at = 6.5 s' '[sweep]' 'failure.f.fraction = 0 %, 20 %'
equals "$(texts time | grep -c '20.*%; grey: other curves')" 1 "grey curves have their key beside the sweep point"
draw time-ticks-and-key
has latency-over-time "a logarithmic axis has a tick below the lowest curve" 0.1
echo "1..$n"
