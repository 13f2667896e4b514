#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `banyan bench`: its output, its files and its errors.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
banyan=${BANYAN:-./banyan}
work=$(mktemp -d)
clean_up() { rm -rf "$work"; }

"$banyan" bench flood gossip tree timers storm rough live stream grid -n 1000 -p 3 -r 1 -o "$work/all.json" > "$work/table" 2>&1
outcome $? "all workloads run"
[ "$(wc -l < "$work/table")" = 11 ]
outcome $? "the table has two header lines and one line per workload"
for name in flood gossip tree timers storm rough live stream grid; do
    grep -q "\"workload\" : \"$name\"" "$work/all.json"
    outcome $? "the JSON has $name"
done

for name in repair gossipsub plumtree nice scribe splitstream kademlia; do
    "$banyan" bench $name -n 200 -r 1 --format lines | grep -q " m=3 .* delivered=$((3 * 199)) "
    outcome $? "$name delivers three publications to all nodes"
done
"$banyan" bench ethereum -n 80 -r 1 --format lines | grep -q " m=129 "
outcome $? "ethereum publishes a block and 128 columns"
mkdir "$work/tmp"
TMPDIR=$work/tmp "$banyan" bench slot -n 40 -r 1 --format lines | grep -q " m=129 " && rmdir "$work/tmp"
outcome $? "slot publishes a block and 128 columns, and leaves no files"
"$banyan" bench race -n 100 -r 1 --format lines | grep -q " m=4 .* delivered=[1-3][0-9][0-9] "
outcome $? "race counts the blocks of four protocols together"
"$banyan" bench connections -n 100 -p 2 -r 1 --format lines | grep -q " received=$((2 * (8 + 99 * 7))) delivered=$((2 * 99)) "
outcome $? "connections floods to all nodes"
"$banyan" bench live-stream -n 40 -p 10 -r 1 --format lines | grep -q " m=100 .* delivered=3[0-9][0-9][0-9] "
outcome $? "live-stream counts the deliveries of ten protocols together"
"$banyan" bench static-stream -n 85 -p 10 -r 1 --format lines | grep -q " received=840 delivered=840 "
outcome $? "static-stream delivers each publication once"
"$banyan" bench cyclon -n 200 -r 1 --format lines | grep -q " m=3 .* delivered=5[0-9][0-9] "
outcome $? "cyclon delivers three publications to most nodes"

"$banyan" bench flood -n 1000 -p 3 -r 1 --threads 2 --format lines > "$work/two"
grep -q "received=$((3 * (8 + 999 * 7))) " "$work/two"
outcome $? "two threads receive the same messages"

# Degree 8: per publication, the source sends 8 copies and every other node 7.
line=$("$banyan" bench flood -n 500 -p 3 -r 1 --edges "$work/edges" --format lines)
[[ $line == *" received=$((3 * (8 + 499 * 7))) delivered=$((3 * 499)) "* ]]
outcome $? "flooding sends the expected number of messages"
[[ $line =~ max_us=[0-9]+\.000\  ]]
outcome $? "with --edges, latencies are whole microseconds"
[ "$(stat -c %s "$work/edges")" = $((8 + 2000 * 12)) ]
outcome $? "the file has a header and 2,000 links"
[ "$(od -An -tu4 -N8 "$work/edges" | tr -s ' ')" = " 500 2000" ]
outcome $? "the header has these numbers"
od -An -v -tu4 -j8 -w12 "$work/edges" | awk '$1 >= $2 || $2 >= 500 || $3 < 10000 || $3 > 100000 { exit 1 }'
outcome $? "each link has ascending nodes and a valid latency"

"$banyan" bench experiment -n 30 -p 2 --format lines -o "$work/experiment.json" > "$work/out" &&
    grep -qE '^peer=banyan workload=experiment nodes=30 runs=24 .*bytes_per_run=[1-9].*stored_per_s=[1-9]' "$work/out" &&
    grep -q '"times_the_loops"' "$work/experiment.json"
outcome $? "the workload experiment has 12 runs per replication"

refused() {
    local words=$1
    shift
    "$banyan" bench "$@" > "$work/out" 2>&1
    [ $? = 2 ] && grep -q "$words" "$work/out"
    outcome $? "bench $* is refused: $words"
}
refused "did you mean 'flood'" floood
refused "10 to 200000000" flood -n 9
refused "10 to 200000000" flood -n 1e3
refused "1 to 1000" flood -r 0
refused "table, lines or none" flood --format csv
refused "1 to 64" flood --threads 0
refused "use one workload" flood tree -n 1000 --edges "$work/x"
"$banyan" bench flood -n 100 -r 1 --edges "$work/no/such" --format none > "$work/out" 2>&1
[ $? = 2 ] && grep -q "cannot write" "$work/out"
outcome $? "a file in a missing directory is invalid input"
echo "1..$n"
