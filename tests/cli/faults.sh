#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Faults of the machine and damaged results: each gives a message and an exit status, and never loses
# finished runs.  test_kills.c kills processes at random times.
set -u
command -v sqlite3 > /dev/null || { echo "1..0 # SKIP no sqlite3 to look into results.db with"; exit 0; }
. "$(dirname "$0")/functions"

cat > two.ini << 'END'
[scenario]
replications = 4
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 60
kind = random-regular
degree = 4
[workload news]
kind = publish
publications = 3
[protocol]
kind = flood
[variant flood]
[variant gossip]
protocol.kind = gossip
END
runs() { sqlite3 "$1/results.db" "SELECT count(*) FROM run WHERE status = 'done'"; }

# A limit on the file size acts like a full disk.
(ulimit -f 500; "$BANYAN" run two.ini -o full --replications 400 --format none) > out 2> err; status=$?
kept=$(runs full)
[ $status = 1 ] && grep -q 'free some space and repeat the command' err && [ "$kept" -gt 0 ]
outcome $? "a full disk is reported, and $kept finished runs are stored"
"$BANYAN" run two.ini -o full --replications 40 --format none 2> err && [ "$(runs full)" -ge 80 ]
outcome $? "after a full disk, the same command continues"

"$BANYAN" run two.ini -o good --format none 2> err
"$BANYAN" run two.ini -o good > /dev/full 2> err; [ $? = 1 ] && grep -q 'cannot write to standard output' err
outcome $? "a full standard output is an error"
"$BANYAN" run two.ini -o good >&- 2> err; [ $? = 1 ]; outcome $? "a closed standard output is an error"
"$BANYAN" list | head -1 > out; [ -s out ]; outcome $? "a program that reads the output may stop early"

"$BANYAN" run two.ini -o both --replications 1000 --format none 2> err & pid=$!
until [ -s both/results.db-wal ] || ! kill -0 $pid; do sleep 0.01; done
kill -STOP $pid         # so that it cannot end before the second program starts
shows 2 'both/results.db: in use by another program' "a second program cannot use the directory" "$BANYAN" run two.ini -o both
shows 2 'in use by another program' "a second program cannot delete the results with --fresh" "$BANYAN" run two.ini -o both --fresh
kill -CONT $pid
wait $pid; [ $? = 0 ] && [ "$(runs both)" = 2000 ]; outcome $? "a second program does not disturb the first"

# Other users may read results, but not write them.
if [ "$(id -u)" = 0 ] && command -v setpriv > /dev/null; then
    other() { setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; }
    chmod 755 "$scratch"; mkdir -m 777 open; cp "$BANYAN" banyan; chmod 755 banyan; chmod -R a+rX,go-w good
    other ./banyan compare good > out 2> err; outcome $? "results in a read-only directory can be compared"
    other ./banyan plot good -o open > out 2> err; outcome $? "results in a read-only directory can be plotted to another directory"
    shows 2 'good/results.db: ' "results in a read-only directory cannot be extended" other ./banyan run two.ini -o good --replications 5
fi

# Damaged results: any outcome is allowed, except a crash or a program that does not end.
size=$(stat -c %s good/results.db); bad=0
for seed in $(seq 30); do
    rm -rf hurt; mkdir hurt; cp good/results.db hurt/
    for i in 1 2 3 4 5 6; do
        at=$(( (seed * 7919 + i * 104729) * 31 % size ))
        printf "\\x$(printf %x $(( (seed * 37 + i * 11) % 256 )))" | dd of=hurt/results.db bs=1 seek=$at conv=notrunc status=none
    done
    for command in "compare hurt" "run two.ini -o hurt --format none" "report hurt -o hurt.html"; do
        timeout 60 "$BANYAN" $command > out 2> err; status=$?
        [ $status -le 3 ] || { bad=$((bad + 1)); echo "# seed $seed, $command: status $status"; }
    done
done
[ $bad = 0 ]; outcome $? "damaged results do not crash the program"
echo "1..$n"
