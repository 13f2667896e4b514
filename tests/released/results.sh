#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The results of every release open, whole, with the numbers that the release itself wrote.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"

# unpack NAME: gives `old` and `use` the stored results, and prints nothing
unpack() {
    rm -rf old use
    mkdir old use
    gzip -dc "$release/$1/results.db.gz" | tee old/results.db > use/results.db
}
unchanged() { cmp -s old/results.db use/results.db && [ ! -e use/results.db-wal ] && [ ! -e use/results.db-shm ]; }
old() { sqlite3 "file:old/results.db?immutable=1" "$@"; }

# has_all_rows DIR [completed]: DIR has each row of `old` exactly once, in each table and view, with all its columns.
# Completed runs can have further rows, and this version's facts for their intervals.
has_all_rows() {
    local table columns only sql=
    for table in $(old "SELECT name FROM sqlite_master WHERE type IN ('table', 'view')
                        AND name NOT IN ('meta', 'summary')"); do
        case $table in *_block | *_row | layout | origin | sqlite_*) continue ;; esac
        case ${2:-}/$table in completed/risk | completed/run_facts) continue ;; esac
        columns=$(old "SELECT group_concat(name) FROM pragma_table_info('$table')")
        only="run IN (SELECT id FROM old.run)"
        [[ $columns != *replication* ]] || only="replication IN (SELECT replication FROM old.run)"
        sql+="SELECT '$table', * FROM (SELECT $columns, count(*) FROM old.$table GROUP BY $columns
              EXCEPT SELECT $columns, count(*) FROM main.$table GROUP BY $columns);"
        [ -n "${2:-}" ] ||
            sql+="SELECT '$table' WHERE (SELECT count(*) FROM old.$table) <> (SELECT count(*) FROM main.$table WHERE $only);"
    done
    output=$(sqlite3 "$1/results.db" "ATTACH 'file:old/results.db?immutable=1' AS old; $sql" 2>&1)
    [ -z "$output" ] || { head -n 5 <<< "$output" | sed 's/^/# /'; false; }
}

# same_numbers FILE FILE COLUMNS: the second CSV file has all rows of the first in these columns
same_numbers() {
    [ "$(sqlite3 :memory: ".import --csv $1 a" ".import --csv $2 b" "SELECT (SELECT count(*) > 0 FROM a), count(*)
         FROM (SELECT $3 FROM a EXCEPT SELECT $3 FROM b)" 2>&1)" = "1|0" ]
}

opens() {
    local name=$1 what="$version $1" columns
    unpack "$name"
    shows 0 "Version $version of Banyan computed" "$what: compare names the version" "$BANYAN" compare use
    shows 0 'the best first:' "$what: compare has an answer" "$BANYAN" compare use
    shows 0 '\.svg$' "$what: plot" "$BANYAN" plot use
    shows 0 'report.html' "$what: report" "$BANYAN" report use
    grep -q "Version $version of Banyan computed" use/report.html
    outcome $? "$what: the page names the version"
    rm -rf merged
    shows 0 "Version $version" "$what: merge" "$BANYAN" merge use -o merged
    unchanged
    outcome $? "$what: reading does not change the file"
    has_all_rows merged
    outcome $? "$what: the merged results have all rows"
    columns=$(head -n 1 "$release/$name/runs.csv" | tr -d '"\r' | sed 's/[^,]*/"&"/g')
    same_numbers "$release/$name/runs.csv" merged/runs.csv "$columns" &&
        same_numbers "$release/$name/summary.csv" merged/summary.csv "variant, metric, mean, n, min, max, pooled"
    outcome $? "$what: the numbers are those of the release"
    shows 0 "Version $version" "$what: run shows the stored runs" "$BANYAN" run "$release/$name.ini" -o use
    [ "$(sqlite3 use/results.db 'PRAGMA user_version')" = "$(old 'PRAGMA user_version')" ] && has_all_rows use
    outcome $? "$what: without new runs, the results keep their schema"
}

# continues NAME: more replications are added, and they equal those of a new experiment
continues() {
    local what="$version $1" runs
    unpack "$1"
    sqlite3 old/results.db < "$here/corrected.sql"
    cp old/results.db use/
    runs=$(old 'SELECT count(*) FROM run')
    sqlite3 use/results.db "CREATE VIEW mine AS SELECT count(*) FROM metric WHERE name = 'events'"
    shows 0 "Version $version of Banyan computed $runs of these $((runs * 3 / 2)) runs" "$what: run adds a replication" \
        "$BANYAN" run "$release/$1.ini" -o use --replications 3
    [ "$(sqlite3 use/results.db "SELECT count(*) FROM metric WHERE name = 'events_total'")" = $((runs * 3 / 2)) ]
    outcome $? "$what: the stored runs get the new metrics"
    has_all_rows use completed && [ "$(sqlite3 use/results.db 'SELECT * FROM mine')" = $((runs * 3 / 2)) ]
    outcome $? "$what: all rows and the user's own view are kept"
    "$BANYAN" run "$release/$1.ini" -o new --fresh --replications 3 --format none 2> /dev/null
    local added="SELECT * FROM outcome WHERE replication = 2 AND metric NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 5"
    cmp -s <(sqlite3 use/results.db "$added") <(sqlite3 new/results.db "$added")
    outcome $? "$what: the added runs are those of this version"
    [ -z "$(sqlite3 use/results.db "ATTACH 'new/results.db' AS new;
            SELECT run, name, 1 FROM new.metric EXCEPT SELECT run, name, count(*) FROM main.metric GROUP BY 1, 2" 2>&1)" ]
    outcome $? "$what: each run has each metric of this version once"
}

for release in "$here"/[0-9]*; do
    version=${release##*/}
    [[ $("$BANYAN" --version) != *"banyan $version"[!0-9]* ]] || continue       # test_store.c tests this version
    for scenario in "$release"/*.ini; do opens "$(basename "$scenario" .ini)"; done
    unpack file
    shows 0 '\.svg$' "$version: plot finds the results of a scenario" "$BANYAN" plot "$release/file.ini" --results use
    continues file

    unpack sweep
    sqlite3 use/results.db "UPDATE meta SET value = replace(value, 'of = mesh', '') WHERE key = 'scenario'"
    shows 0 'The goal is a delivery ratio of at least 50 %.* mesh .*met ' "$version: a goal gets its sentence" \
        one_line "$BANYAN" compare use

    unpack sweep
    shows 0 '30 % +tree( +[0-9.]+)+ +\(baseline\)' "$version: compare has the deliveries in time" "$BANYAN" compare use --details
    shows 2 'other settings' "$version: other settings are refused" \
        "$BANYAN" run "$release/sweep.ini" -o use --set overlay.nodes=22
    if [ "$version" = 0.1.0 ]; then
        shows 0 'Version 0.1.0 .* release notes' "0.1.0: compare points to the release notes" "$BANYAN" compare use
        shows 2 'redundancy: .* then, .* now' "0.1.0: runs with another redundancy are not mixed" \
            "$BANYAN" run "$release/sweep.ini" -o use --replications 3
    else
        [ "$version" != 1.5.0 ] || shows 2 'outage_ms: 12000 then, 2000 now' "1.5.0: runs with another outage are not mixed" \
            "$BANYAN" run "$release/sweep.ini" -o use --replications 3
        continues sweep
        continues calls
        unpack sweep
    fi
    unchanged
    outcome $? "$version: refused runs do not change the file"
    shows 2 "is from banyan $version" "$version: merge does not mix versions" "$BANYAN" merge use new -o mixed
done

release=$here/0.2.0
unpack file
sqlite3 use/results.db "UPDATE metric SET value = value + 1 WHERE name = 'messages' AND run % 2 = 0"
cp use/results.db old/
shows 2 'messages: .* then, .* now' "a difference in the second variant is found" \
    "$BANYAN" run "$release/file.ini" -o use --replications 3
shows 2 'no run was added' "also before --only" "$BANYAN" run "$release/file.ini" -o use --only flood:0:0
unchanged
outcome $? "and the file is kept"

unpack calls
rm -rf merged
"$BANYAN" merge use -o merged > /dev/null 2>&1
"$BANYAN" run "$release/calls.ini" -o new --fresh --format none
for place in merged new; do
    [ "$(sqlite3 $place/results.db 'SELECT DISTINCT min(number), max(number) - count(*), count(DISTINCT number) > 9
                                    FROM packet GROUP BY run')" = '1|0|1' ]
    outcome $? "$place results number the packets of each run from 1"
done
echo "1..$n"
