#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `banyan run` and `banyan compare`: exit status, messages and files.
set -u
command -v sqlite3 > /dev/null || { echo "1..0 # SKIP no sqlite3 to look into results.db with"; exit 0; }
. "$(dirname "$0")/functions"

two_variants 'replications = 4' 'title = Two, "quoted", $(touch hacked) `touch hacked`' > two.ini

shows 0 '^ *30 % ' "a run prints a table" "$BANYAN" run two.ini
[ -s results/two/results.db ] && [ -s results/two/summary.csv ] && [ -s results/two/summary.json ]
outcome $? "results are written to results/<scenario>"
[ ! -e hacked ]; outcome $? "a title is never executed"

for j in 1 2 3; do "$BANYAN" run two.ini -j $j -o j$j --format json > j$j.json 2> err$j || cat err$j; rows j$j > j$j.rows; done
cmp -s j1.rows j2.rows && cmp -s j1.rows j3.rows && [ -s j1.rows ]
outcome $? "rows are equal with -j 1, 2 and 3"
cmp -s <(equal_part j1.json) <(equal_part j3.json) && cmp -s <(equal_part j1/summary.csv) <(equal_part j2/summary.csv)
outcome $? "JSON and CSV are equal with -j 1, 2 and 3"
"$BANYAN" run two.ini --threads 2 -o threads --format none 2> err; rows threads > threads.rows
cmp -s j1.rows threads.rows && ! grep -qv '^note: too few runs' err; outcome $? "rows are equal with --threads 2"
cmp -s j1.json j1/summary.json; outcome $? "--format json prints summary.json"
"$BANYAN" run two.ini -o j1 --format csv 2> err > again.csv; cmp -s again.csv j1/summary.csv
outcome $? "the same command prints the stored results again"
[ -z "$("$BANYAN" run two.ini -o j1 --format none 2> err)" ]; outcome $? "--format none prints nothing"

"$BANYAN" run two.ini -o part --replications 2 --format none 2> err && "$BANYAN" run two.ini -o part --format none 2> err
rows part > part.rows; cmp -s part.rows j1.rows; outcome $? "more replications are added to the results"
"$BANYAN" run two.ini -o seed --seed 2 --format none 2> err; rows seed > seed.rows; ! cmp -s seed.rows j1.rows
outcome $? "another seed gives different results"
shows 0 'previous results are in seed/earlier/1' "results of other settings move" "$BANYAN" run two.ini -o seed
shows 0 ' Next:$' "--fresh replaces the results" "$BANYAN" run two.ini -o j2 --seed 2 --fresh

shows 0 ' 1 run\b' "--only repeats one run" "$BANYAN" run two.ini -o only --only mesh:1:3 --trace trace.tsv
[ "$(sqlite3 only/results.db "SELECT group_concat(id) FROM run")" = 16 ] && [ -s trace.tsv ]
outcome $? "--only keeps the id of the run, and --trace writes its events"
a=$(sqlite3 only/results.db "SELECT name, value FROM metric WHERE run = 16 AND name NOT IN ('wall_s', 'events_per_s')")
b=$(sqlite3 j1/results.db "SELECT name, value FROM metric WHERE run = 16 AND name NOT IN ('wall_s', 'events_per_s')")
[ "$a" = "$b" ]; outcome $? "a run repeated with --only has the same metrics"

shows 2 'did you mean .json' "an unknown format is an error" "$BANYAN" run two.ini --format jsn
shows 0 '' "-j2 means -j 2" "$BANYAN" run two.ini -o j1 -j2 --format none
shows 2 'use 1 to 4096' "0 workers are an error" "$BANYAN" run two.ini -j 0
shows 2 'use 1 to 64' "0 threads are an error" "$BANYAN" run two.ini --threads 0
shows 0 'one thread was used, because the network has no minimum latency' "a run that needs one thread says why" \
    "$BANYAN" run two.ini -o one --threads 2 --replications 1 --set 'network.latency=exponential(50 ms)'
shows 2 '--trace: no run selected' "--trace needs --only" "$BANYAN" run two.ini --trace x
shows 2 'unknown variant .mush' "an unknown variant is an error" "$BANYAN" run two.ini --only mush:0:0
shows 2 'missing.ini' "a missing scenario is an error" "$BANYAN" run missing.ini
touch file
shows 2 'cannot create the directory' "a file cannot be the results directory" "$BANYAN" run two.ini -o file
mkdir junk; head -c 4096 /dev/urandom > junk/results.db
shows 2 'not a database' "a file that is not a database is refused" "$BANYAN" run two.ini -o junk

cat two.ini - > hopeless.ini << 'END'
[expect all]
metric = delivery_ratio
op = eq
value = 1
END
shows 3 'hopeless.ini:[0-9]+: \[expect all\] delivery_ratio is 0[0-9.]+, expected 1 ' "a failed expectation exits with 3" \
    "$BANYAN" run hopeless.ini
grep -q '"holds": false' results/hopeless/summary.json; outcome $? "a failed expectation is in summary.json"

# A scenario and a results directory from somebody else: the trace must not follow a link out of it.
echo precious > diary; mkdir foreign; ln -s ../diary foreign/trace-tree-0-0.tsv
shows 0 '' "a trace is written to the results directory" "$BANYAN" run two.ini -o foreign --replications 1 --format none \
    --set record.trace=trace.tsv --only tree:0:0
[ "$(cat diary)" = precious ] && [ -s foreign/trace-tree-0-0.tsv ] && [ ! -L foreign/trace-tree-0-0.tsv ]
outcome $? "a trace does not follow a symbolic link"

echo 5 ms > delays.txt
sed 's/uniform(10 ms, 100 ms)/empirical(delays.txt)/' two.ini > file.ini
"$BANYAN" run file.ini -o file-results --replications 1 --format none 2> err
echo 6 ms > delays.txt
shows 0 '0 of 4 runs reused, because an input file' "a changed input file repeats the runs" \
    "$BANYAN" run file.ini -o file-results --replications 1
shows 0 '' "--fresh replaces results of a changed input file" "$BANYAN" run file.ini -o file-results --replications 1 --format none --fresh

"$BANYAN" run two.ini -o cut --replications 4000 --format none 2> err & pid=$!
await_runs cut $pid
workers=$(wc -w < /proc/$pid/task/$pid/children); kill -INT $pid; wait $pid; status=$?
[ "$workers" = "$(nproc)" ]; outcome $? "all cores are used ($workers workers)"
[ $status = 130 ] && grep -q 'repeat the command to continue' err
outcome $? "Ctrl-C exits with 130 and explains how to continue"
kept=$(sqlite3 cut/results.db "SELECT count(*) FROM run")
[ "$kept" -gt 0 ]; outcome $? "Ctrl-C keeps finished runs ($kept)"
"$BANYAN" run two.ini -o cut --replications 4000 --format none 2> err & pid=$!
await_runs cut $pid "$kept"
kill -KILL $pid; wait $pid 2> /dev/null
[ "$(sqlite3 cut/results.db "PRAGMA integrity_check")" = ok ] &&
    [ "$(sqlite3 cut/results.db "SELECT count(*) FROM run")" -gt "$kept" ]
outcome $? "kill -9 leaves a valid database"

shows 0 '30 % +[0-9.]+ +[0-9.]+ +\+[0-9.]+ +\+[0-9.]+ to \+[0-9.]+ +mesh' "compare prints differences" "$BANYAN" compare j1 --metric delivery_ratio
shows 0 '30 % +[0-9.]+ +[0-9.]+ +−[0-9.]+ +−[0-9.]+ to −[0-9.]+ +mesh' "--against selects the variant to compare with" "$BANYAN" compare two.ini --against mesh --metric delivery_ratio
shows 0 '-delivery-ratio.*-latency-.*-bytes-' "compare prints delivery ratio, latency and cost by default" one_line "$BANYAN" compare j1 --format latex
shows 0 '^hops_max' "--metric all prints every metric" "$BANYAN" compare j1 --metric all
shows 2 'did you mean .delivery_ratio' "an unknown metric is an error" "$BANYAN" compare j1/results.db --metric delivery_ration
shows 2 'unknown variant' "an unknown variant is an error" "$BANYAN" compare j1 --against bush
shows 2 'nothing to compare.*no runs' "a single run of a study cannot be compared" "$BANYAN" compare only
shows 2 'file not found' "missing results are an error" "$BANYAN" compare nowhere
echo "1..$n"
