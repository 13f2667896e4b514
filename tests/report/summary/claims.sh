#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The summary says what its numbers leave out: other sweep points, missed nodes, rare failures, and chance.
set -u
cases=$(realpath "$(dirname "$0")/claims")
BANYAN=$(realpath "${BANYAN:-./banyan}")
. "$(dirname "$0")/../../cli/functions"

# Prints the output of a command as one line, with single spaces.
joined() { "$BANYAN" "$@" 2>&1 | sed 's/─//g' | tr -s '\n ' ' '; return "${PIPESTATUS[0]}"; }
# says CASE PATTERN WHAT OPTION...
says() { shows 0 "$2" "$3" joined run "$cases/$1.ini" -j 1 "${@:4}"; }
has() { grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }
lacks() { ! grep -qE -- "$1" <<< "$output"; outcome $? "$2"; }
# stored CASE METRIC CONDITION WHAT: tests the only row of a metric in summary.csv, with mean, low, high and runs
stored() {
    [ "$(awk -F , -v metric="$2" '$3 == metric { mean = $4; low = $5; high = $6; runs = $7; print ('"$3"') }' \
        "results/$1/summary.csv")" = 1 ]
    outcome $? "$4"
}
write() { printf '%s\n' '[network]' 'latency = 10 ms' "$@" '[workload w]' 'kind = publish' > s.ini; }

# ---- rows and metrics ----
says quoted-row ' 10 % tree .* 20 % tree 37\.4 .* 30 % .* 40 % .* 50 % .* 60 % tree' "seven sweep points are printed whole"
write '[scenario]' 'replications = 2' '[overlay]' 'kind = chain' 'nodes = 11' '[protocol]' 'kind = flood' '[variant a]' \
    '[variant b]' 'overlay.kind = complete' '[sweep]' 'network.loss = 0 % .. 40 % step 1 %'
shows 0 ' 0 % a .* 40 % a .* 60 of 82' "a long sweep is thinned, and keeps both ends" joined run s.ini -j 1 --fresh
says five-metrics 'maximum .*duplicates .* [0-9].*\(%\).* median ' "the metrics of answer precede the main table" --details
says runs-without-value '[0-9]\* .* \* [^*]* [0-9] of the 10 runs ' "runs without a value are marked"

# ---- marks ----
says deadline 'deadline .*stalled 9[12]\.[0-9] [^*]* 5,080 [^*]*counts in latency' "a p99 covers the late copies" --details
has ' far .* healthy 100\.0 .* stalled( [0-9.]+)* 0\.0 ' "a node set that the mean hides has a column"
shows 0 'deadline [a-z ]*500 ms' "the set-up follows --set" joined run "$cases/deadline.ini" --fresh --set scenario.deadline=500ms
says cut-off ' >9\.6[0-9]\*.* > ' "a latency that the end has cut is a lower bound"
shows 0 ',latency_max_ms,512[0-9]{2}[,.]' "which a longer run exceeds: 63 uploads and a download of 0.8 s" \
    joined run "$cases/cut-off.ini" --fresh --set scenario.drain=60s --format csv
says held 'note: the run may have ended too early.* longer drain' "a plug-in may still hold a publication" \
    --plugin "$cases/held.py" --strict
shows 0 '"causes":\{"run_ended":2\}' "why finds that it does" \
    joined why "$cases/held.ini" --plugin "$cases/held.py" --format json
says held '' "a longer drain" --plugin "$cases/held.py" --fresh --set scenario.drain=100s
stored held delivery_ratio 'mean == 1' "helps"
lacks 'note:' "without a note"

# The root must send 4 copies of 5 kB ten times per second: 1.6 Mbit/s.
write 'upload = 1 Mbit/s' '[scenario]' 'replications = 1' 'drain = 60 s' '[overlay]' 'kind = kary-tree' 'nodes = 13' \
    '[protocol]' 'kind = tree' '[variant narrow]' 'overlay.arity = 2' '[variant wide]' 'overlay.arity = 4'
printf '%s\n' 'publications = 100' 'interval = 100 ms' 'size = 5 kB' >> s.ini
shows 0 'narrow 100\.0 .* wide ! 100\.0 .* ! ' "an overloaded row is marked" joined run s.ini --fresh
shows 0 'wide ! 100\.0 .* ! ' "also if the stream is too short to tell whether queues grow" \
    joined run s.ini --fresh --set workload.w.publications=10
says copies-in-a-batch ',copies_per_delivery,1[,.]' "a batch has several copies" --format csv
says memberlist-copies ',copies_per_delivery,8\.(0[5-9]|1[0-4])' "and so has a packet of memberlist" --format csv
write '[scenario]' 'replications = 1' 'drain = 60 s' '[overlay]' 'kind = kary-tree' 'arity = 4' 'nodes = 13' '[protocol]' \
    'kind = tree' '[sweep]' 'network.upload = 500 kbit/s, 1 Mbit/s, 2 Mbit/s'
printf '%s\n' 'publications = 100' 'interval = 100 ms' 'size = 5 kB' >> s.ini
shows 0 '500 kbit/s [0-9.]+! .* 1 Mbit/s [0-9.]+! .* 2 Mbit/s 100\.0 ' "marks follow the sweep: the root must send 1.6 Mbit/s" joined run s.ini --fresh

# ---- intervals ----
says wide-interval ' 87\.[0-9] to 96\.[0-9] ' "a wide interval near 100 % is printed"
for format in latex markdown; do
    "$BANYAN" run "$cases/wide-interval.ini" --format $format 2> /dev/null > out
    grep -q '(87\.[0-9] to 96\.[0-9])' out && ! grep -qE '±|\\pm' out; outcome $? "one notation in $format"
done

# ---- too few runs ----
says rare-crash ' 300\. .* 100\.0 ' "the line comes before the bad run" --seed 7 --strict --details \
    --set scenario.first-replication=0
says rare-crash '' "with so many runs" --seed 7 --replications 300 --format none
lacks replications "it is gone"
stored rare-crash latency_p99_ms 'runs == 300 && low < 360 && 360 < high' "and the interval holds the true value"
says routers '' "1.6 % of the runs lose an eighth, or 0.2 points on average" --plugin "$cases/routers.py" --format none
lacks replications "which is too little for a mark"
stored routers delivery_ratio 'mean == 1' "although these runs include no such loss"
write '[overlay]' 'kind = chain' 'nodes = 40' '[protocol]' 'kind = tree' '[failure f]' 'kind = crash' 'nodes = 30'
shows 0 '' "a crash of a given node" joined run s.ini --fresh --format none
lacks replications "is no chance"

# ---- differences ----
says steady-winner 'banyan compare ' "the summary leaves 16 wins to 0 to compare"
# The mesh has 100 % in all runs, so the far end is the distance to the lower end of the trees' interval, rounded up.
far=$(awk -F , '$1 != "mesh" && $3 == "delivery_ratio" { printf "%.1f", 100.05 - 100 * $5 }' results/steady-winner/summary.csv)
shows 0 "\+1\.9[0-9]? \+0\.3[0-9]? to \+$far " "and their interval excludes 0" joined compare results/steady-winner --metric delivery_ratio
says chance ' 0 % .* 40 % ' "all loss rates are shown"
shows 0 '−4[01][.0-9]* −7[5-7][.0-9]* to −[56][.0-9]* probably wan' "among many tests, an interval without 0 is no proof" \
    joined compare results/chance --all

# ---- errors ----
write '[scenario]' 'precision = 90 %' '[overlay]' 'kind = ring' 'nodes = 9' '[protocol]' 'kind = flood' 'fanout = 3' '[sweep]' \
    'network.loss = 0-30 %'
shows 2 'use 0\.0001 % to 50 %' "a limit has no rounding error" joined check s.ini
has "write '0 % \.\. 30 % step" "a range with a dash is corrected"
has "fanout: unknown key of 'flood'.*it is a key of 'gossip'" "an unknown key names the kind that has it"
echo "1..$n"
