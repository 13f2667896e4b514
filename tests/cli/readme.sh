#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Executes every command of the README except `make demo` and `make test`, and compares what it prints.
set -u
. "$(dirname "$0")/document"

ln -s "$BANYAN" banyan
ln -s "$tree/scenarios" "$tree/topologies" .
execute "$tree/README.md"
for kind in protocols overlays; do
    grep -qF " $("$BANYAN" list $kind | grep -c '^  [a-z]') $kind" "$tree/README.md"
    outcome $? "the number of $kind is true"
done
for name in GossipSub Plumtree Scribe SplitStream HyParView Cyclon Narada NICE Chord Pastry Kademlia; do
    grep -qF "$name" "$tree/README.md" && "$BANYAN" explain "${name,,}" > /dev/null
    outcome $? "$name exists"
done
# Other versions of gnuplot write other bytes.
picture=$tree/plots/tree-vs-mesh.svg drawn=results/tree-vs-mesh/plots/summary.svg
"$BANYAN" run scenarios/tree-vs-mesh.ini --format none && "$BANYAN" plot results/tree-vs-mesh > /dev/null
[ "$(grep GNUPLOT "$drawn")" != "$(grep GNUPLOT "$picture")" ] && [ -s "$drawn" ] || cmp "$drawn" "$picture"
outcome $? "the picture is that of: run scenarios/tree-vs-mesh.ini, plot results/tree-vs-mesh"
cmp "$drawn" results/first/plots/summary.svg
outcome $? "the example draws the same picture"
"$BANYAN" run first.ini > printed 2>&1 && ! grep -iE '^(note|warning):' printed
outcome $? "the example prints no note or warning"
picture=$tree/plots/assignment.svg drawn=results/assignment/plots/nodes-reached.svg
"$BANYAN" run scenarios/assignment.ini --format none && "$BANYAN" plot scenarios/assignment.ini > /dev/null
[ "$(grep GNUPLOT "$drawn")" != "$(grep GNUPLOT "$picture")" ] && [ -s "$drawn" ] || cmp "$drawn" "$picture"
outcome $? "the picture of the manual is that of: run scenarios/assignment.ini, plot scenarios/assignment.ini"
version=$("$BANYAN" --version | cut -d ' ' -f 2)
grep -qF "version = {$version}" "$tree/README.md" && grep -m 1 '^## ' "$tree/.github/RELEASES.md" | grep -qF "## $version ("
outcome $? "the citation and the release notes have the version of the program, $version"
echo "1..$n"
