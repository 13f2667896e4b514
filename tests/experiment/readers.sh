#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# results.db next to other programs, in read-only directories, and on network file systems.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
clean_up() { chmod -R u+w "$scratch"; rm -rf "$scratch"; }

two_variants 'replications = 2' > two.ini
run() { "$BANYAN" run two.ini --format none -j 1 "$@"; }
runs() { sqlite3 -cmd '.timeout 20000' "$1/results.db" "SELECT count(*) FROM run WHERE status = 'done'" 2> /dev/null; }
is_one_file() { [ "$(echo "$1"/results.db*)" = "$1/results.db" ] && [ "$(od -An -tu1 -j18 -N1 "$1/results.db")" -eq 1 ]; }

# notebook DIR PYTHON: runs the statements with the connection `db`, and keeps it open until `notebook_end`
notebook() {
    coproc python3 -u -c "import sqlite3, sys; db = sqlite3.connect('$1/results.db'); $2; print('ready'); exec(input())"
    read -r _ <&"${COPROC[0]}"
}
# notebook_end PYTHON: runs the last statement, and sets `output` to the line that it prints
notebook_end() {
    local process=$COPROC_PID from
    exec {from}<&"${COPROC[0]}"
    echo "$1" >&"${COPROC[1]}"
    read -r output <&"$from"
    wait "$process"
}

# long_run DIR: starts a run that does not end soon, and returns when it has stored some runs
long_run() {
    "$BANYAN" run two.ini --format none -j 1 --replications 1000000 -o "$1" &
    long=$!
    until [ -s "$1/results.db" ] && [ "$(runs "$1")" -ge 8 ] 2> /dev/null; do kill -0 $long || return; sleep 0.05; done
}
sleeps_at_database() { [ -n "$(find "/proc/$1/fd" -lname '*/results.db')" ] && grep -q '^State:.S' "/proc/$1/status"; }
kill_run() { kill -9 $long; wait $long; } 2> /dev/null

run -o plain
is_one_file plain
outcome $? "after a run, results.db is one file and not in WAL mode"

for place in file:x 'odd ?#%41'; do
    run -o "$place" && "$BANYAN" compare "$place" > /dev/null && "$BANYAN" merge "$place" -o "$place/m" > /dev/null &&
        [ "$(runs "./$place/m")" = 8 ]
    outcome $? "-o '$place'"
done

# ---- other programs
run -o idle
notebook idle "db.execute('SELECT * FROM summary').fetchall()"
shows 0 '^(note: too few runs .*)?$' "an idle notebook does not block a run" run -o idle --replications 3
shows 0 '^(note: too few runs .*)?$' "nor --fresh" run -o idle --replications 4 --fresh
notebook_end "print(db.execute('SELECT count(*) FROM run').fetchone()[0])"
[ "$output" = 16 ]
outcome $? "and then it sees the new runs"

run -o cursor
notebook cursor "rows = db.execute('SELECT id FROM run'); rows.fetchone()"
shows 0 'keeps the old file' "a notebook in the middle of a query does not block a run" run -o cursor --replications 3
notebook_end "print(len(rows.fetchall()))"
[ "$output" = 7 ] && [ "$(runs cursor)" = 12 ] && is_one_file cursor
outcome $? "its query ends with the old rows, and the results have the new ones"

notebook plain "db.execute('BEGIN EXCLUSIVE')"
"$BANYAN" compare plain > /dev/null &
reader=$!
until sleeps_at_database $reader || ! kill -0 $reader; do sleep 0.01; done
notebook_end "print(db.rollback())"
wait $reader
outcome $? "a reader waits for a lock"

long_run busy
readers=()
for _ in 1 2 3; do "$BANYAN" compare busy > /dev/null & readers+=($!); done
wait "${readers[0]}" && wait "${readers[1]}" && wait "${readers[2]}" && kill -0 $long
outcome $? "three readers work beside a run"
shows 2 'in use by another program' "a second run is refused" run -o busy
worker=$(cat "/proc/$long/task/$long/children")
# An open query keeps the last commits in the log.  No commit follows after it ends.
notebook busy "db.execute('BEGIN'); db.execute('SELECT count(*) FROM run').fetchall()"
await_runs busy $long "$(runs busy)"
kill -STOP "${worker% }"
sleep 1
notebook_end "print(db.rollback())"
mkdir alone
for attempt in $(seq 300); do
    cp busy/results.db alone
    [ "$(runs alone)" != "$(runs busy)" ] || break
    sleep 0.1
done
[ "$attempt" -lt 300 ] && [ -e busy/results.db-wal ]
outcome $? "during a long run, a copy of results.db alone has all finished runs"
kill_run
cp -r busy killed
# A program that is killed before it copies its log into results.db leaves rows that are only in the log.
stored=$(($(runs busy) - 1))
python3 -c "import os, sqlite3; db = sqlite3.connect('killed/results.db', isolation_level=None)
db.execute('UPDATE run SET status = ? WHERE id = 1', ['failed']); os._exit(0)"

# ---- read-only results.  Root may write everywhere, so it tests as the user nobody.
mkdir open
chmod 755 .
chmod 777 open
cp "$BANYAN" two.ini open
as_user=()
[ "$(id -u)" != 0 ] || as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups)
user() { HOME=$PWD/open "${as_user[@]}" "open/${BANYAN##*/}" "$@"; }
cp -r killed log-only
rm log-only/results.db-shm
mkdir released
gzip -dc "$here/../released/0.2.0/sweep/results.db.gz" > released/results.db
mkdir linked
ln -s ../killed/results.db linked/results.db
chmod -R a+rX,a-w plain killed log-only released linked
for place in plain:8 "killed:$stored" "log-only:$stored" "linked:$stored" released:8; do
    user merge "${place%:*}" -o "open/${place%:*}" > /dev/null 2>&1 && [ "$(runs "open/${place%:*}")" = "${place#*:}" ]
    outcome $? "all runs are read from the read-only directory ${place%:*}"
done
[ "$("${as_user[@]}" sqlite3 plain/results.db 'SELECT count(*) FROM run')" = 8 ]
outcome $? "sqlite3 reads a read-only directory too"
shows 0 'out.md' "a report in Markdown on read-only results" user report plain -o open/out.md
[ -s "open/$(sed -n 's/^!\[.*\](\(.*\))$/\1/p' open/out.md | head -n 1)" ] && grep -q '^!\[' open/out.md
outcome $? "its figures are next to it"

"${as_user[@]}" sqlite3 open/plain/results.db 'PRAGMA journal_mode = WAL' > /dev/null
chmod a-w open/plain/results.db
user compare open/plain > /dev/null && [ "$(echo open/plain/results.db*)" = open/plain/results.db ]
outcome $? "compare leaves no files next to a read-only results.db"
"${as_user[@]}" sqlite3 open/plain/results.db 'SELECT count(*) FROM run' > /dev/null
chmod u+w open/plain/results.db
shows 0 '^(note: too few runs .*)?$' "run continues after another program has left such files" \
    user run open/two.ini -o open/plain --replications 3 --format none

# ---- network file systems
"${CC:-cc}" -D_GNU_SOURCE -shared -fPIC -o remote.so "$here/remote_files.c"
remote() { env "$1" LD_PRELOAD="$PWD/remote.so" ASAN_OPTIONS=verify_asan_link_order=0 "$BANYAN" "${@:2}"; }
remote NO_SHARED=1 run two.ini -o shared --format none && remote NO_SHARED=1 run two.ini -o shared --replications 3 \
    --format none && [ "$(runs shared)" = 12 ] && is_one_file shared
outcome $? "run works without shared memory"
chmod -R u+w killed
for lack in NO_SHARED=1 NO_LOCKS=37 NO_LOCKS=38; do
    remote $lack merge killed -o $lack > /dev/null && [ "$(runs $lack)" = "$stored" ]
    outcome $? "$lack: the runs of a killed job are read"
done
for code in 37 38; do
    shows 1 'does not support file locks' "errno $code: run names the missing locks" \
        remote NO_LOCKS=$code run two.ini -o locks
done

# Eight jobs start together.  Each adds its 8 runs to the 8 earlier ones, or is refused.
lost=0
for round in 1 2 3 4 5; do
    run -o array$round 2> /dev/null
    for job in 1 2 3 4 5 6 7 8; do
        remote NFS=1 run two.ini -j 1 -o array$round --format none --set scenario.first-replication=$((2 * job)) \
            2> /dev/null && echo stored &
    done | wc -l > succeeded
    [[ $(< succeeded) -gt 0 && $(runs array$round) = $((8 + 8 * $(< succeeded))) ]] || lost=1
done
outcome $lost "jobs that share a directory on NFS lose no runs"

notebook array1 "rows = db.execute('SELECT id FROM run'); rows.fetchone()"
shows 2 'in use by another program' "on NFS, a database that is in use is not replaced" \
    remote NFS=1 run two.ini -o array1 --set scenario.first-replication=50
notebook_end "print()"

loaded_without_locks() {
    NO_LOCKS=37 LD_PRELOAD=$PWD/remote.so PYTHONPATH=$here/../../sim/python python3 -B -c \
        'import banyan, sys; print((banyan.load(sys.argv[1], "run").status == "done").sum())' "$1"
}
if python3 -c 'import pandas' 2> /dev/null; then
    shows 0 '^12$' "banyan.load() works without locks" loaded_without_locks shared
    shows 0 "^$stored\$" "also for a killed job" loaded_without_locks killed
else
    outcome 0 "# SKIP pandas is not installed"
fi

# ---- results of strangers
endless='AS WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c) SELECT i AS run FROM c WHERE i < 0'
chmod -R u+w released
sqlite3 released/results.db "DROP TABLE metric; CREATE VIEW METRIC $endless"
for command in plot report compare; do
    shows 2 'replaced by a view' "$command refuses the view METRIC" timeout 60 "$BANYAN" $command released
done
sqlite3 idle/results.db "CREATE VIEW endless $endless;
                         CREATE TRIGGER slow AFTER INSERT ON run BEGIN SELECT count(*) FROM endless; END"
shows 0 '^(note: too few runs .*)?$' "run ignores triggers" timeout -s KILL 60 "$BANYAN" run two.ini -o idle --replications 5 --format none
echo "1..$n"
