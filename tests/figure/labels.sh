#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Names of curves, ticks of logarithmic axes, and characters that no font has.
set -u
here=$(realpath "$(dirname "$0")")
# shellcheck source=tests/figure/functions
. "$here/functions"

draw close '[network]' 'latency = 100 ms' '[workload w]' 'kind = publish' '[protocol]' 'kind = flood' '[overlay]' \
    'kind = chain' '[sweep]' 'overlay.nodes = 3, 5' '[variant a]' '[variant b]' 'network.latency = 97 ms' \
    '[plot ends]' 'y = latency_p99_ms' '[plot log]' 'y = latency_p99_ms' 'y-scale = log' 'y-range = 1 ms .. 5 s'
equals "$(grep -c '^line' "$data/ends.layout.tsv") $(grep -c '^mark' "$data/ends.layout.tsv")" "2 0" \
    "displaced names have a leader line, but no mark that looks like data"
has log "a logarithmic axis has a tick at its top" 1 5000

draw quoted '[network]' 'latency = 10 ms' '[workload w]' 'kind = publish' '[protocol]' 'kind = flood' '[overlay]' \
    'kind = chain' 'nodes = 3' '[variant a]' 'label = "Tree # 1"  # a comment' 'color = "#d95f02"' '[variant b]' \
    'label = "fast" or "slow"'
has summary "quotes around a label are removed, and others stay" 'Tree # 1' '"fast" or "slow"'
grep -q 'rgb(217, *95, *2)' "$plots/summary.svg"; outcome $? "a colour may stand in quotes"

# U+2FFFD is not assigned, so no font has it.
png() { sed "s/树形/tree $1/" "$here/cases/glyphs.ini" > glyphs.ini && draw glyphs 'format = png'; }
png '?'
cp "$plots/cost.png" expected.png
png $'\xf0\xaf\xbf\xbd'
equals "$? $(grep -c '^note: no installed font has .*U+2FFFD' said)" "0 1" "one note names a missing character"
cmp -s "$plots/cost.png" expected.png; outcome $? "and the rest of its label is drawn"
grep -q $'\xf0\xaf\xbf\xbd' "$plots/summary.svg"; outcome $? "SVG keeps the character"
png 'λ' && ! grep -q 'U+03BB' said && ! cmp -s "$plots/cost.png" expected.png
outcome $? "a character that a font has is drawn"
echo "1..$n"
