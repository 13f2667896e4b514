#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Executes every command of the README except `make demo` and `make test`, and compares what it prints.
set -u
. "$(dirname "$0")/document"

ln -s "$BANYAN" banyan
ln -s "$tree/scenarios" "$tree/topologies" .
"$BANYAN" plot scenarios/map.ini > /dev/null 2>&1
execute "$tree/README.md"
for kind in protocols overlays; do
    claimed=$(sed -n "s/.*More than \([0-9]*\) $kind.*/\1/p" "$tree/README.md")
    [ "$("$BANYAN" list $kind | grep -c '^  [a-z]')" -gt "$claimed" ]
    outcome $? "the number of $kind is true"
done
for name in GossipSub Plumtree Scribe SplitStream HyParView Cyclon Narada NICE Chord Pastry Kademlia; do
    grep -qF "$name" "$tree/README.md" && "$BANYAN" explain "${name,,}" > /dev/null
    outcome $? "$name exists"
done
drawn=results/tree-vs-mesh/plots/summary.svg
"$BANYAN" run scenarios/tree-vs-mesh.ini --format none && "$BANYAN" plot results/tree-vs-mesh > /dev/null 2>&1
"$BANYAN" plot scenarios/tree.ini scenarios/mesh.ini > /dev/null 2>&1
cmp "$drawn" results/first/plots/summary.svg && cmp "$drawn" results/tree+mesh/plots/summary.svg
outcome $? "the demo, the example and the two files draw the same picture"
"$BANYAN" run first.ini > printed 2>&1 && ! grep -iE '^(note|warning):' printed
outcome $? "the example prints no note or warning"
diff <(sed -n '/^Scenario   first/,$ { /^```$/q; p }' "$tree/sim/docs/first-study.md"; echo) \
    <("$BANYAN" run first.ini 2> /dev/null | sed '/^The results are in/,$d')
outcome $? "the first study shows the whole screen, up to the next commands"
version=$("$BANYAN" --version | cut -d ' ' -f 2)
grep -qF "version = {$version}" "$tree/README.md" && grep -m 1 '^## ' "$tree/.github/RELEASES.md" | grep -qF "## $version ("
outcome $? "the citation and the release notes have the version of the program, $version"
echo "1..$n"
