#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Hints name the kind or key that was meant, and a swept key applies to the variants that have it.
set -u
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../cli/functions"

base=('[network]' 'latency = 1 ms' '[protocol]' 'kind = flood' '[workload w]' 'kind = publish' 'publications = 1')
check() { printf '%s\n' "${base[@]}" "$@" > s.ini && "$BANYAN" check s.ini; }

for pair in full:complete none:complete line:chain small-world:watts-strogatz; do
    shows 2 "did you mean '${pair#*:}'" "${pair%:*} is ${pair#*:}" check '[overlay]' "kind = ${pair%:*}" 'nodes = 8'
done
grid=('overlay.kind = grid' 'overlay.width = 3' 'overlay.height = 3')
lacking="dimensions: unknown key of 'grid'; use one of: kind, .*width"
shows 2 "$lacking" "a key of a variant gets no hint from another kind" check '[variant g]' "${grid[@]}" 'overlay.dimensions = 3'
shows 2 "$lacking" "nor a key of the file" check '[overlay]' 'dimensions = 3' '[variant g]' "${grid[@]}"
shows 2 "$lacking" "nor a swept key" check '[variant g]' "${grid[@]}" '[sweep]' 'overlay.dimensions = 2, 3'

printf '0 1\n1 2\n' > g3.edgelist
printf '0 1\n1 2\n2 3\n' > g4.edgelist
variants=('[variant full]' 'overlay.kind = complete' '[variant mine]' 'overlay.kind = file' '[sweep]')
shows 0 'overlay.path does not apply to the variant without this key: full' "a note names the variant without the key" \
    check "${variants[@]}" 'overlay.nodes = 3, 4' 'overlay.path = g3.edgelist, g4.edgelist' 'zip = yes'
"$BANYAN" run s.ini --replications 1 --format none 2> /dev/null
# Flooding sends (n - 1)^2 messages in a complete overlay, and n - 1 in a chain.
[ "$(sqlite3 results/s/results.db "SELECT CAST(value AS INT) FROM outcome WHERE metric = 'messages'
                                   ORDER BY variant, value" | xargs)" = "4 9 2 3" ]
outcome $? "each variant follows the swept key that it has"
shows 2 "arity: unknown key" "a swept key that no variant has is an error" \
    check "${variants[@]:0:2}" 'overlay.nodes = 4' '[sweep]' 'overlay.arity = 2, 3'
shows 0 'does not apply to the variant without this key: calm' "a swept key of a section that only one variant has" \
    check '[overlay]' 'kind = ring' 'nodes = 9' '[variant calm]' 'network.loss = 0 %' '[variant hit]' \
    'failure.f.kind = crash' '[sweep]' 'failure.f.fraction = 10 %, 20 %'
echo "1..$n"
