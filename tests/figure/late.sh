#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Figures of copies that are late, and of the uplinks that delay them.  The networks are so simple that the numbers are
# known.
# shellcheck disable=SC2016
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

base=('[protocol]' 'kind = flood' '[network]' 'latency = 10 ms' '[scenario]' 'replications = 2' 'duration = 10 s')
news=('[workload w]' 'kind = publish' 'size = 1 kB' 'start = 50 ms')

# A chain of three takes 20 ms.  The messages of 4.05 s to 6.05 s need 110 ms for their first link, and are all late.
chain=("${news[@]}" '[overlay]' 'kind = chain' 'nodes = 3' '[plot t]' 'x = time' 'y = latency_p50_ms, latency_p99_ms'
       '[plot all]' 'y = latency_p99_ms' '[failure f]' 'kind = spike' 'at = 3.5 s')
draw slow "${base[@]}" 'deadline = 60 ms' "${chain[@]}" 'extra = 100 ms' 'until = 6.5 s'
readable
has t "the latency over time shows the deadline" 'deadline: 60 ms'
has all "and no label names it" 'latency p99 (ms)'
equals "$(cells t '$1 == "p99" && $2 > 4 && $2 < 7' '$3' | tr ' ' '\n' | sort -u)" 220 "the curve has the late copies"

# The source of a star gets 200 ms of work each 100 ms, from 0.05 s to 3.95 s.  At 2 s, it has got 4 s and done 1.95 s.
# A connection adds 80 bytes to each 1,000.
star=("${news[@]}" 'interval = 100 ms' 'publications = 40' '[overlay]' 'kind = star' 'nodes = 5')
queues=('[plot most]' 'x = time' 'y = upload_queue_max_ms' '[plot mean]' 'x = time' 'y = upload_queue_mean_ms')
draw queues "${base[@]}" "${star[@]}" "${queues[@]}" 'curves = variant' '[sweep]' 'network.upload = 160 kbit/s' \
    '[variant plain]' '[variant bounded]' 'network.queue = 1 MB' '[variant shared]' 'network.sharing = equal' \
    '[variant connected]' 'protocol.over = connection'
readable
has most "the queues of uplinks over time" 'longest queue of an uplink (s)'
for kind in plain bounded shared; do
    equals "$(cells most "\$1 == \"$kind\" && \$2 ~ /^[2469]\$/" '$3 + 0')" "2.05 4.05 2.05 0" "a $kind queue fills and empties"
done
equals "$(cells most '$1 == "connected" && $2 == 2' '$3') $(cells mean '$1 == "plain" && $2 == 2' '$3')" "2.37 410" \
    "that of connections, and the mean of five nodes"
draw free "${base[@]}" "${star[@]}" "${queues[@]}"
equals "$? $(grep -c 'needs a limit of the upload' said)" "2 2" "without a limit, the reason is given"

draw swept "${base[@]}" "${star[@]}" '[sweep]' 'network.upload = 100 kbit/s, 160 kbit/s, 1 Mbit/s'
readable
has uplinks "the uplinks of a sweep" 'uplink utilization (offered load, %)' 'limit: 100 %'
draws uplinks 'Nodes above the limit: 1 \(upload: 100 kbit/s\), 1 \(upload: 160 kbit/s\)\.' \
    "have their overloaded nodes below the figure"
says uplinks 'levels off.* need not be an overload' "which tells a load above the limit from an overload"
equals "$(sqlite3 results/swept/results.db "SELECT count(*) FROM series WHERE name LIKE 'upload%'")" 0 \
    "queues are sampled only for a [plot]"

# The source of a tree with two children each reaches 2 + 4 + 8 + 16 of the 126 others within 45 ms.
draw tree "${base[@]}" 'deadline = 45 ms' "${news[@]}" '[overlay]' 'kind = kary-tree' 'arity = 2' 'nodes = 127' \
    '[plot o]' 'x = overlay'
# ends COLOUR: prints the top and the bottom of the bars of the first hop
ends() { grep -o "fill=\"#$1\" d=\"[^\"]*" "$plots/o.svg" | grep -o ',[0-9.]*' | tr -d , | sort -n | sed -n '1p; $p' | xargs; }
read -r top _ <<< "$(ends e8890c)"
read -r middle bottom <<< "$(ends 2b5fae)"
holds "(($bottom - $middle) / ($bottom - $top) - 30 / 126) ^ 2 < 1e-4" "the blue of a cascade is as high as the share in time"
echo "1..$n"
