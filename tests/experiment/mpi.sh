#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The same plan with mpirun: equal results, each error printed once, continuation after a kill.
set -u
command -v mpirun > /dev/null || { echo "1..0 # SKIP no mpirun"; exit 0; }
command -v sqlite3 > /dev/null || { echo "1..0 # SKIP no sqlite3 to look into results.db with"; exit 0; }
ldd "$BANYAN" | grep -q libmpi || { echo "1..0 # SKIP banyan was built without MPI"; exit 0; }
here=$(cd "$(dirname "$0")" && pwd)
. "$(dirname "$0")/../cli/functions"
export ASAN_OPTIONS=detect_leaks=0      # MPI has leaks
export OMPI_MCA_btl_base_warn_component_unused=0
export TERM=xterm                       # Open MPI gives ranks a terminal, but the output must have no colours

outcome() { n=$((n + 1)); [ "$1" = 0 ] && echo "ok $n - $2" || { echo "not ok $n - $2"; failed_checks=1; sed 's/^/# /' err 2> /dev/null; }; }

# Open MPI needs options to run as root or with more ranks than cores.
mpirun --version 2>&1 | grep -q 'Open MPI' && options="--oversubscribe --allow-run-as-root" || options=
table() { sed '/^The results are in/,$d' "$1"; }
ranks() { local count=$1; shift; mpirun $options -n "$count" "$BANYAN" "$@"; }

two_variants 'replications = 8' > two.ini

"$BANYAN" run two.ini -o one -j 1 > one.txt 2> err; rows one > one.rows
slow=; [ "${MODE:-}" = slow ] && slow=yes          # starting MPI takes seconds
for count in 2 ${slow:+3} 4; do
    ranks $count run two.ini -o r$count > r$count.txt 2> err; status=$?
    rows r$count > r$count.rows
    [ $status = 0 ] && [ -s one.rows ] && cmp -s one.rows r$count.rows && cmp -s <(table one.txt) <(table r$count.txt) &&
        cmp -s <(equal_part one/summary.csv) <(equal_part r$count/summary.csv)
    outcome $? "mpirun -n $count gives the same rows, table and CSV as one process"
done

auto=(--replications auto --set scenario.replications-max=20)
ranks 3 run two.ini -o auto3 "${auto[@]}" --format none 2> err && "$BANYAN" run two.ini -o auto1 "${auto[@]}" --format none 2>> err
grep -q '"replications": 20,' auto3/summary.json && cmp -s <(rows auto1) <(rows auto3)
outcome $? "replications = auto gives the same runs as in one process"

if [ $slow ]; then
ranks 3 run two.ini -o cap --set scenario.precision=0.05 --set scenario.replications-max=20 --format csv > cap.csv 2> err
"$BANYAN" run two.ini -o cap1 --set scenario.precision=0.05 --set scenario.replications-max=20 --format csv > cap1.csv 2>> err
cmp -s <(equal_part cap.csv) <(equal_part cap1.csv); outcome $? "precision stops at the same replication"

ranks 2 run two.ini -o r2 --format none > out 2> err; [ $? = 0 ] && [ ! -s out ]; outcome $? "stored runs are not repeated"
cp two.ini another.ini
ranks 3 run another.ini -o r2 --seed 2 > out 2> err; status=$?
[ $status = 2 ] && [ "$(grep -c 'results of another scenario file' err)" = 1 ]; outcome $? "an error is printed once, with its exit status"
fi
ranks 3 run missing.ini > out 2> err
[ $? = 2 ] && [ "$(grep -c 'file not found' err)" = 1 ]; outcome $? "an error of all ranks is printed once"
long=$(printf '%01000d' 0)              # the other rank has nine errors of 1000 characters
mpirun $options -n 1 "$BANYAN" run two.ini -o long : \
    -n 1 "$BANYAN" run two.ini -o long $(printf -- "--set $long%s=1 " {1..9}) > out 2> err
[ $? = 1 ] && grep -q 'MPI rank 1 failed: --set: 000' err && [ "$(wc -c < err)" -lt 6000 ]
outcome $? "rank 0 reads at most 4 kB of the errors of another rank"
OMPI_COMM_WORLD_SIZE=1 "$BANYAN" run two.ini -o alone --format none 2> err; outcome $? "one process does not use MPI"
OMPI_COMM_WORLD_SIZE= PMI_SIZE=4 "$BANYAN" run two.ini -o foreign 2> err
[ $? = 1 ] && grep -q 'another MPI library' err && [ ! -e foreign ]; outcome $? "the launcher of another library is noticed"

cc -D_GNU_SOURCE -shared -fPIC -o other.so "$here/other_machine.c"
cut_off() { mpirun $options -n "$1" "$BANYAN" run two.ini -o "$2" : -n 1 env LD_PRELOAD=./other.so NO_ROUTE=1 "$BANYAN" run two.ini; }
cut_off 1 lonely > out 2> err
[ $? = 1 ] && grep -q '1 of the 1 other MPI ranks cannot connect.*No route to host' err; outcome $? "a rank that cannot connect is an error"
cut_off 2 partly > out 2> err && grep -q '^warning: 1 of the 2 .*rank 2' err && cmp -s one.rows <(rows partly)
outcome $? "and a warning if other ranks can do the runs"

# After a rank is killed, the same command continues.  If it was a worker, the other one goes on until mpirun ends the job.
for victim in 1 ${slow:+2}; do
    replications=$((victim == 1 ? 800 : 8000))
    runs=$((4 * replications))
    mpirun $options -n 3 "$BANYAN" run two.ini -o cut$victim --replications $replications --format none > out 2> err & pid=$!
    await_runs cut$victim $pid
    kill -KILL "$(pgrep -P $pid | sed -n ${victim}p)"; wait $pid; status=$?
    kept=$(sqlite3 cut$victim/results.db "SELECT count(*) FROM run")
    ranks 3 run two.ini -o cut$victim --replications $replications --format none > out 2> err
    again=$?
    [ $status != 0 ] && [ "$kept" -gt 0 ] && [ "$kept" -lt $runs ] && [ $again = 0 ] &&
        [ "$(sqlite3 cut$victim/results.db "SELECT count(*) FROM run WHERE status = 'done'")" = $runs ]
    outcome $? "after a killed rank the same command continues ($kept runs stored)"
done

# Open MPI 4 can let the job go on without the rank.
if mpirun --version 2>&1 | grep -q 'Open MPI) 4'; then
    mpirun $options --enable-recovery -n 3 "$BANYAN" run two.ini -o lost --replications 300 --format none > out 2> err & pid=$!
    await_runs lost $pid
    kill -KILL "$(pgrep -P $pid | sed -n 2p)"; wait $pid
    [ "$(sqlite3 lost/results.db "SELECT count(*) FROM run WHERE status = 'done'")" = 1200 ]
    outcome $? "another rank does the job of a dead rank"
fi

sed 's/0 %, 30 %/30 %/' two.ini > half.ini
"$BANYAN" run half.ini -o grown --format none 2> err
SLURM_MEM_PER_NODE=1 ranks 3 run two.ini -o grown --update --force > out 2> err
grep -q '16 of 32 runs reused' err && cmp -s one.rows <(rows grown); outcome $? "--update gives the rows of one process"
[ "$(grep -c 'note: the runs of 2 MPI ranks .* memory' err)" = 1 ]; outcome $? "one note says that the ranks exceed the memory"
OMPI_COMM_WORLD_SIZE=2 flock grown/.results.lock "$BANYAN" compare two.ini -o grown > out 2> err
grep -q "in use by another program.*Only 'banyan run' uses MPI" err; outcome $? "other commands say that they do not use MPI"

# A stream of 8 Mbit/s queues at an uplink of 10 kbit/s.  ASan cannot start under a limit on memory.
if ! ldd "$BANYAN" | grep -q libasan && (ulimit -d 300000 && "$BANYAN" --version) > out 2> err; then
    printf '%s\n' '[scenario]' 'replications = 1' '[network]' 'latency = 10 ms' 'upload = 10 kbit/s' 'queue = 100 GB' \
        '[overlay]' 'kind = complete' 'nodes = 1000' '[protocol]' 'kind = unicast' '[record]' 'deliveries = no' \
        '[workload w]' 'kind = publish' 'interval = 1 ms' 'publications = 50000' > queue.ini
    (ulimit -d 300000 && ranks 2 run queue.ini -o queue --force) > out 2> err
    grep -q 'rank 1.*outgrew the available memory.*the uplink of node 0' err
    outcome $? "a rank names the queue that has filled its memory"
fi

# The exit status after Ctrl-C is 130, except if the launcher of Open MPI was interrupted: it returns 1.
for whom in ${slow:+launcher} rank; do
    mpirun $options -n 2 "$BANYAN" run two.ini -o stop$whom --replications 8000 --format none > out 2> err & pid=$!
    await_runs stop$whom $pid
    [ $whom = rank ] && kill -INT "$(pgrep -P $pid | head -1)" || kill -INT $pid
    wait $pid; status=$?
    [ $status = 130 ] || { [ $whom = launcher ] && [ $status != 0 ]; } &&
        [ "$(grep -c 'interrupted: [1-9][0-9]* of 32000 runs are stored' err)" = 1 ] &&
        [ "$(sqlite3 stop$whom/results.db "SELECT count(*) FROM run WHERE status <> 'done'")" = 0 ]
    outcome $? "an interrupt of the $whom keeps finished runs (status $status)"
done

if [ $slow ]; then
mpirun $options -n 2 "$BANYAN" run two.ini -o child --replications 800 --format none > out 2> err & pid=$!
for _ in $(seq 200); do [ -s child/results.db-wal ] && break; sleep 0.05; done
kill -KILL "$(pgrep -P "$(pgrep -P $pid | sed -n 2p)" | head -1)"; wait $pid; status=$?
[ $status = 0 ] && [ "$(sqlite3 child/results.db "SELECT count(*) FROM run WHERE status = 'done'")" = 3200 ]
outcome $? "the run of a killed worker is repeated"
fi
echo "1..$n"
