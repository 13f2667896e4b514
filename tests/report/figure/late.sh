#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Figures of copies that are late, and of the uplinks that delay them.  The networks are so simple that the numbers are
# known.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/report/figure/functions
. "$here/functions"

base=('[protocol]' 'kind = flood' '[network]' 'latency = 10 ms' '[scenario]' 'replications = 2' 'duration = 10 s')
news=('[workload w]' 'kind = publish' 'size = 1 kB' 'start = 50 ms')

# A chain of three takes 20 ms.  The messages of 4.05 s to 6.05 s need 110 ms for their first link, and are all late.
chain=("${news[@]}" '[overlay]' 'kind = chain' 'nodes = 3' '[plot t]' 'x = time' 'y = latency_p50_ms, latency_p99_ms'
       '[plot all]' 'y = latency_p99_ms' '[failure f]' 'kind = spike' 'at = 3.5 s')
draw slow "${base[@]}" 'deadline = 60 ms' "${chain[@]}" 'extra = 100 ms' 'until = 6.5 s'
readable
has t "the latency over time says that it has no late copies" 'latency of copies within 60 ms (ms)' deadline
has all "and so does that of the whole run" 'latency p99 of copies within 60 ms (ms)'
equals "$(awk -F '\t' '$1 == "p99" { last = $2 } !NF && last { print last; exit }' "$data/t.tsv")" 4 \
    "its curve ends where all copies begin to be late"
equals "$(cells t '$1 == "p99" && $2 > 4' '$2' | cut -d ' ' -f 1)" 7 "and goes on with the next message in time"
draw ever "${base[@]}" 'deadline = 60 ms' "${chain[@]}" 'extra = 100 ms'
holds "$(label t xmax) > 9" "the axis has the messages that are late until the end"
draw early "${base[@]}" 'deadline = 60 ms' "${chain[@]}" 'extra = 5 ms'
has t "if no copy is missing, the title is plain" 'latency (ms)'
echo "1..$n"
