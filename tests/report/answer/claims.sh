#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# An answer says what its numbers leave out: other sweep points, missed nodes, rare failures, and chance.
set -u
cases=$(realpath "$(dirname "$0")/claims")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../../cli/functions"

# Prints the output of a command as one line, with single spaces.
joined() { "$BANYAN" "$@" 2>&1 | tr -s '\n ' ' '; return "${PIPESTATUS[0]}"; }
# says CASE PATTERN WHAT OPTION...
says() { shows 0 "$2" "$3" joined run "$cases/$1.ini" -j 1 "${@:4}"; }
has() { grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }
lacks() { ! grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }
write() { printf '%s\n' '[network]' 'latency = 10 ms' "$@" '[workload w]' 'kind = publish' > s.ini; }

# ---- rows and metrics ----
says quoted-row 'With 20 % of the nodes crashed, .* 10 % .* 20 % +37\.4 .* 30 % .* 40 % .* 50 % .* 60 % ' "seven rows are printed whole"
has 'One of the 20 runs of mesh with 40 % of the nodes crashed' "an odd run has its setting in words"
# With steps of 1 %, the sentence is about a row that an even choice of rows would leave out.
write '[scenario]' 'replications = 2' '[overlay]' 'kind = chain' 'nodes = 11' '[protocol]' 'kind = flood' '[variant a]' \
    '[variant b]' 'overlay.kind = complete' '[sweep]' 'network.loss = 0 % .. 40 % step 1 %'
shows 0 'more settings' "a long sweep is shortened" joined run s.ini -j 1 --fresh
row=$(sed -E 's/.* runs With ([0-9]+) % of the messages lost.*/\1/' <<< "$output")
has "[0-9)] $row % [0-9]" "but keeps the row of the sentence: $row %"
says five-metrics 'nodes reached \(%\).*longest latency \(ms\).* messages .* duplicates most hops ' "each metric of answer is printed"
says runs-without-value 'Only 8 of 10 runs of tree with 20 % of the nodes crashed have a value' "runs are counted, not given as a share"
lacks 'more settings' "also with remarks, seven rows are printed whole"

# ---- the sentence ----
says reversal 'deadline of 2 s, and mesh 4 %[^.]*\. With upload = 10 Mbit/s, the order is reversed: mesh reaches 100 % .* tree 91' \
    "a reversal follows the first sentence"
says deadline '80 ms for healthy; 80 ms for stalled \(of the 92 % reached within the deadline of 1 s\)' "a p99 says whom it counts"
shows 0 'deadline of 500 ms' "also with --set" joined run "$cases/deadline.ini" --fresh --set scenario.deadline=500ms
shows 0 'Nodes reached in time \(set far\): 100 %[^;]* for healthy; 0 % for stalled' "a set that the mean hides is named" \
    joined run "$cases/deadline.ini" --fresh --set scenario.answer=delivery_ratio
says cut-off 'Longest latency: more than 9\.6 s' "a latency that the end has cut is a lower bound"
shows 0 'Longest latency: 51\.2 s\.' "which a longer run exceeds: 63 uploads and a download of 0.8 s" \
    joined run "$cases/cut-off.ini" --fresh --set scenario.drain=60s
says held 'note: the run may have ended too early.* longer drain' "a plug-in may still hold a publication" \
    --plugin "$cases/held.py" --strict
shows 0 '2 delay: the run ended' "why finds that it does" joined why "$cases/held.ini" --plugin "$cases/held.py"
says held 'All nodes are reached' "and the advice helps" --plugin "$cases/held.py" --fresh --set scenario.drain=100s
lacks 'note:' "without a note"

# The root must send 4 copies of 5 kB ten times per second: 1.6 Mbit/s.
write 'upload = 1 Mbit/s' '[scenario]' 'replications = 1' 'drain = 60 s' '[overlay]' 'kind = kary-tree' 'nodes = 13' \
    '[protocol]' 'kind = tree' '[variant narrow]' 'overlay.arity = 2' '[variant wide]' 'overlay.arity = 4'
printf '%s\n' 'publications = 100' 'interval = 100 ms' 'size = 5 kB' >> s.ini
shows 0 'All nodes are reached, [^.]*, but wide is overloaded\.' "the first sentence names an overload" joined run s.ini --fresh
says copies-in-a-batch 'Payload messages per node reached: 0\.6.* copies per node reached 1\.0 ' "a batch has several copies"
says memberlist-copies ' copies per node reached 8\.1 ' "and so has a packet of memberlist"

# ---- thresholds and optima ----
# The last node of a chain of 11 is 10 hops from the first; in a ring it is 5.
write '[scenario]' 'replications = 2' '[overlay]' 'kind = chain' 'nodes = 11' '[protocol]' 'kind = flood' '[sweep]' \
    'protocol.hop-limit = 2, 4, 8, 10, 12'
shows 0 'runs All nodes are reached with hop-limit = 10 or more\. Nodes reached: 80 % with hop-limit = 8; 20 % with' \
    "a sweep begins with its threshold" joined run s.ini --fresh
printf '%s\n' '[variant chain]' '[variant ring]' 'overlay.kind = ring' >> s.ini
shows 0 'runs ring reaches all nodes with hop-limit = 8 or more; chain with hop-limit = 10 or more\.' \
    "and so do variants that are compared where none works" joined run s.ini --fresh
# A copy needs 8 ms to leave a node, and 10 ms to travel.  To 20 nodes: 20 hops of 18 ms, 2 hops of 42 ms, or 1 of 170 ms.
write 'upload = 1 Mbit/s' '[scenario]' 'replications = 2' '[overlay]' 'kind = kary-tree' 'nodes = 21' '[protocol]' \
    'kind = tree' '[sweep]' 'overlay.arity = 1, 4, 20'
printf '%s\n' 'publications = 1' 'size = 1 kB' >> s.ini
shows 0 'runs All nodes are reached, and the latency p99 is 3[56][0-9] ms with arity = 1, and 8[34] ms with arity = 4 \(the best mean\)\.' \
    "an optimum is named, in the first sentence" joined run s.ini --fresh
write '[scenario]' 'replications = 1' 'drain = 60 s' '[overlay]' 'kind = kary-tree' 'arity = 4' 'nodes = 13' '[protocol]' \
    'kind = tree' '[sweep]' 'network.upload = 500 kbit/s, 1 Mbit/s, 2 Mbit/s'
printf '%s\n' 'publications = 100' 'interval = 100 ms' 'size = 5 kB' >> s.ini
shows 0 'overloaded with upload = 1 Mbit/s or less\.' "an overload has its range: the root must send 1.6 Mbit/s" \
    joined run s.ini --fresh
shows 0 'within the deadline of 1 s only with upload = 2 Mbit/s\.' "with a deadline, that is the threshold" \
    joined run s.ini --fresh --set scenario.deadline=1s
lacks '\. Messages per node reached' "and late copies do not inflate a cost in the sentences"

# ---- the subject ----
# In a complete graph of 10, a flood sends 81 copies for 9 deliveries, and the latency is equal for all protocols.
write '[overlay]' 'kind = complete' 'nodes = 10' '[variant flood]' 'protocol.kind = flood' '[variant plumtree]' \
    'protocol.kind = plumtree'
printf '%s\n' 'publications = 50' 'size = 100 kB' >> s.ini
shows 0 'All nodes are reached; bytes sent per byte delivered: 1\.[0-9] for plumtree; 9\.0 for flood' \
    "bytes come first if the messages would mislead" joined run s.ini --fresh --replications 2

# The last node of a chain is 10 ms per hop away.
write '[scenario]' 'replications = 2' '[overlay]' 'kind = chain' '[protocol]' 'kind = flood' '[variant chain]' '[variant star]' \
    'overlay.kind = star' '[sweep]' 'overlay.nodes = 5, 10, 20'
shows 0 'with nodes = 5 is 10 ms for star, and 40 ms for chain; with nodes = 20, it is 10 ms for star, and 190 ms for chain\.' \
    "one sentence tells the growth" joined run s.ini --fresh

# ---- intervals ----
says wide-interval '94 % \(87 to 97\) of the nodes' "a wide interval near 100 % is printed"
write '[overlay]' 'kind = ring' 'nodes = 20' '[protocol]' 'kind = flood'
"$BANYAN" run s.ini --fresh --format csv > out
[ "$(grep -E ',delivery_ratio(_at_send)?,' out | cut -d , -f 4- | uniq | wc -l)" = 1 ]; outcome $? "two names of a metric have one interval"
for format in latex markdown; do
    "$BANYAN" run "$cases/wide-interval.ini" --format $format 2> /dev/null > out
    grep -q '(87\.[0-9] to 96\.[0-9])' out && ! grep -qE '±|\\pm' out; outcome $? "one notation in $format"
done

# ---- too few runs ----
says rare-crash 'More runs may change this.* note: too few runs: .* use 300 replications' "the note comes before the bad run" \
    --seed 7 --strict
shows 0 'Note: too few runs' "also on the page" eval "'$BANYAN' report results/rare-crash -o page.html > /dev/null; cat page.html"
says rare-crash ' ± ' "with so many runs" --seed 7 --replications 300
lacks 'too few' "it is gone"
[ "$(awk -F , '$3 == "latency_p99_ms" { print $5 < 581 && 581 < $6 }' results/rare-crash/summary.csv)" = 1 ]
outcome $? "and the interval holds the true mean"
says routers 'note: too few runs' "also if every run has reached all nodes" --plugin "$cases/routers.py"
write '[overlay]' 'kind = chain' 'nodes = 40' '[protocol]' 'kind = tree' '[failure f]' 'kind = crash' 'nodes = 30'
shows 0 'are reached' "a crash of a given node" joined run s.ini --fresh
lacks 'too few' "is no chance"

# ---- differences ----
says steady-winner 'mesh reaches 100 %' "16 wins to 0"
lacks 'not significant' "are significant"
shows 0 '\+1\.9 \(0\.3 to 4\.0\) \*' "and their interval excludes 0" joined compare results/steady-winner
says chance 'with 40 % of the messages lost: .*False suspicions.* with no messages lost' "the answer is about the effect of the loss"
shows 0 '−41 ± 35 \? .* \? excludes 0, but may be chance' "an interval without 0 is never called not significant" \
    joined compare results/chance

# ---- errors ----
write '[scenario]' 'precision = 90 %' '[overlay]' 'kind = ring' 'nodes = 9' '[protocol]' 'kind = flood' 'fanout = 3' '[sweep]' \
    'network.loss = 0-30 %'
shows 2 'use 0\.0001 % to 50 %' "a limit has no rounding error" joined check s.ini
has "write '0 % \.\. 30 % step" "a range with a dash is corrected"
has "fanout: unknown key of 'flood'.*it is a key of 'gossip'" "an unknown key names the kind that has it"
echo "1..$n"
