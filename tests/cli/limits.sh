#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What is too large is refused at once; the limits of the machine are respected; printed commands work.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
. "$(dirname "$0")/functions"

scenario() {            # FILE OVERLAY PROTOCOL REST; \n separates lines
    printf '%b\n' '[scenario]\nreplications = 1\nsettle = 0 s\n[network]\nlatency = 10 ms' \
        "[overlay]\nnodes = 20\n$2" "[protocol]\n$3" '[workload w]\nkind = publish\npublications = 3' "${4:-}" > "$1"
}
mesh='kind = random-regular\ndegree = 4' flood='kind = flood'
limited() {             # OPTION LIMIT ARGUMENT...
    (ulimit "$1" "$2" && ulimit -t 30 && exec "$BANYAN" "${@:3}")
}
run() { limited -v 4000000 run s.ini -o r --fresh --format none "$@"; }

# ---- periods ----

period() {              # KEY OVERLAY PROTOCOL REST
    scenario s.ini "${@:2}"
    shows 2 "^s.ini:$(grep -n "^$1 " s.ini | cut -d : -f 1): \[[a-z ]*\] $1: .*below 1 us.*--force" "$1: refused" run
}
period session "$mesh" "$flood" '[failure f]\nkind = churn\nsession = 1 ns\ndowntime = 1 ns'
period up "$mesh" "$flood" '[failure f]\nkind = flap\nup = exponential(2 ns)\ndown = 1 ns'
period interval "$mesh" "$flood" '[failure f]\nkind = correlated\ninterval = 10 ns\ndowntime = 1 s'
period rate "$mesh" "$flood" '[failure f]\nkind = spammer\nrate = 1e9 /s\ncount = 1'
period detector-period "$mesh\ndetector = heartbeat\ndetector-period = 1 ns" "$flood"
period shuffle-period 'kind = hyparview\nshuffle-period = 50 ns' "$flood"
period interval "$mesh" 'kind = gossip\nmode = pull\ninterval = 1 ns'
period heartbeat "$mesh" 'kind = gossipsub\nheartbeat = 1 ns'
# 20 nodes have one event per ns for 12 s.
shows 2 'about 240 billion events' "check refuses it, too" "$BANYAN" check s.ini
shows 0 'Time +about [0-9]+ h' "check --force estimates the time" "$BANYAN" check s.ini --force
shows 0 '' "the same period in a short run is accepted" run --set scenario.duration=10us --set workload.w.publications=1
scenario s.ini "$mesh" 'kind = gossip\ninterval = 1 ns'
shows 0 '' "short periods that end are accepted" run --set workload.w.interval=1ns
scenario s.ini "$mesh" 'kind = tree\nrepair = root\nimprove = 1 ns'
shows 0 'improve: has no effect' "and those that have no effect" run

# ---- memory ----

scenario s.ini "$mesh" "$flood"
run
memory() { shows 1 "$1: one run needs about $2 of memory, but only [34].[0-9] GB .*--force" "${*:3}: refused" run "${@:3}"; }
memory '\[workload w\] publications' '[0-9.]+ TB' --set workload.w.publications=4000000000
memory '\[overlay\] nodes' '[0-9.]+ GB' --set overlay.nodes=100000000
# 10^12 copies of 16 bytes
memory '\[overlay\] nodes' '16 TB' --set overlay.kind=complete --set overlay.nodes=1000000
memory '\[workload w\] interval' '[0-9.]+ GB' --set overlay.nodes=100000 --set workload.w.interval=0s \
    --set workload.w.publications=10000
[ "$(sqlite3 r/results.db "SELECT count(*) FROM run WHERE status = 'done'")" = 1 ]
outcome $? "a refusal keeps earlier results, even with --fresh"
shows 0 'Memory' "one hop on a complete overlay fits" limited -v 4000000 check s.ini --set overlay.kind=complete \
    --set overlay.nodes=1000000 --set protocol.hop-limit=1
scenario s.ini "$mesh" "$flood" '[failure f]\nkind = churn\nsession = 2 us\ndowntime = 1 us'
memory '\[failure f\] session' '[0-9.]+ GB'

scenario s.ini "$mesh" "$flood" '[variant small]\n[variant large]\nworkload.w.publications = 4000000000'
shows 1 'large.*outgrew the available memory' "with --force the run starts, and stops when memory ends" \
    limited -v 400000 run s.ini -o r --fresh --force -j 1
[ "$(sqlite3 r/results.db "SELECT variant FROM run WHERE status = 'done'")" = small ] &&
    ! grep -q 'GLib\|signal' <<< "$output"
outcome $? "and the finished run is kept"
! grep -q overloaded <<< "$output"
outcome $? "without a queue, no overload is named"

# A stream of 8 Mbit/s, and one link of 10 kbit/s that all copies of the source must pass.
overload() {            # QUEUE SETTING...
    scenario s.ini 'kind = complete' 'kind = unicast' 'size = 1 kB\ninterval = 1 ms\n[record]\ndeliveries = no'
    shows 1 "outgrew the available memory.*overloaded.*longest queue, at $1," "memory ends behind $1" \
        limited -v 300000 run s.ini -o r --fresh --force --set overlay.nodes=1000 --set workload.w.publications=50000 "${@:2}"
}
overload 'the uplink of node 0' --set network.upload=10kbit/s --set network.queue=100GB
overload 'the uplink of site 0' --set network.sites=2 --set network.site-upload=10kbit/s
scenario s.ini "$mesh" "$flood" '[record]\ndeliveries = no'
for kib in 1100000 1150000; do
    shows 0 '' "a run of 50 MB fits into $kib KiB" limited -v $kib run s.ini -o r --fresh --format none \
        --set overlay.nodes=300000 --set workload.w.publications=1
done

# ---- sections ----

scenario s.ini "$mesh" "$flood" "$(seq -f '[variant v%g]' 100001)"
shows 2 'variant v100001\] more than 100000 variants' "too many variants are refused" run
scenario s.ini "$mesh" "$flood" "$(seq -f '[variant v%g]' 10000; seq -f '[group g%g]\nmembers = 1' 1000)"
shows 2 'more than 10000000 in all' "and too many sections in all variants" run

# ---- time ----

scenario s.ini "$mesh" "$flood" '[record]\ndeliveries = no'
sed -i /^settle/d s.ini # its note would come first
"$BANYAN" run s.ini -o r --fresh --set overlay.nodes=100000 --set workload.w.publications=100000 --replications 1000 \
    2> said &
for _ in $(seq 600); do [ -s said ] && break; sleep 0.05; done
kill $! && wait $!
grep -q '^note: this is expected to take about [0-9]* \(h\|days\)' said
outcome $? "a long experiment says so first"

# ---- the machine ----

scenario s.ini "$mesh" "$flood"
shows 0 '' "more workers than open files" limited -n 80 run s.ini -o r --fresh --format none -j 100 --replications 120
shows 0 'on 1 core' "the affinity counts" taskset -c "$(taskset -cp $$ | grep -oE '[0-9]+$')" "$BANYAN" check s.ini
if full_device full; then
    shows 1 'full: cannot write the file: No space left' "a trace that is cut is an error" \
        run --only default:0:0 --trace full
else
    outcome 0 "a trace that is cut is an error # SKIP cannot create a device"
fi
cc -D_GNU_SOURCE -shared -fPIC -o other.so "$tree/tests/experiment/other_machine.c"
shows 0 '' "processes run with pages of 64 KiB" env LD_PRELOAD=./other.so LARGE_PAGES=1 \
    "$BANYAN" run "$tree/scenarios/ipc/multicast-over-models.ini" -o r --fresh --format none --replications 1

# ---- printed commands ----

banyan() { "$BANYAN" "$@"; }
name='x{a,b}'
cp s.ini "$name.ini"
banyan run "$name.ini" --set overlay.nodes=30 --set 'network.loss=20 %' > said
eval "$(sed -n 's/   [a-z ]*$//; s/^  banyan plot/banyan report/p' said) --format md" > /dev/null
outcome $? "the command for the report works as it is printed"
eval "$(grep -m 1 -o 'banyan run .*' "results/$name/report.md") -o again --format none"
[ -s again/summary.csv ] && cmp -s <(equal_part again/summary.csv) <(equal_part "results/$name/summary.csv")
outcome $? "the command in the report repeats the experiment"
echo "1..$n"
