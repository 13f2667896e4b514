#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The results of every release open, whole, with the numbers that the release itself wrote.  They move only with --update.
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

# has_all_rows DIR: DIR has each row of `old` exactly once, in each table and view, with all its columns.
has_all_rows() {
    local table columns only sql=
    for table in $(old "SELECT name FROM sqlite_master WHERE type IN ('table', 'view')
                        AND name NOT IN ('meta', 'summary')"); do
        case $table in *_block | *_row | layout | origin | sqlite_*) continue ;; esac
        columns=$(old "SELECT group_concat(name) FROM pragma_table_info('$table')")
        only="run IN (SELECT id FROM old.run)"
        [[ $columns != *replication* ]] || only="replication IN (SELECT replication FROM old.run)"
        [ "$table" != percentile ] || only=true # its rows belong to no single run
        sql+="SELECT '$table', * FROM (SELECT $columns, count(*) FROM old.$table GROUP BY $columns
              EXCEPT SELECT $columns, count(*) FROM main.$table GROUP BY $columns);"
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
    grep -q 'the best first:' <<< "$output"
    outcome $? "$what: compare has an answer"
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
    local unless_pooled="iif(metric GLOB '*_p[0-9][0-9]_ms*', '', mean || ' ' || pooled)"       # test_pooled.py has these
    same_numbers "$release/$name/runs.csv" merged/runs.csv "$columns" &&
        same_numbers "$release/$name/summary.csv" merged/summary.csv "variant, metric, n, min, max, $unless_pooled"
    outcome $? "$what: the numbers are those of the release"
}

# stays NAME: the commands on the file of the results are refused, and move nothing
stays() {
    local command what="$version $1"
    rm -rf results
    unpack "$1"
    mkdir results
    ln -s ../use "results/$1"
    for command in run compare plot report; do
        shows 2 "results/$1 has the results of version $version .* add --update .* directory results/$1" \
            "$what: $command on the file is refused" one_line "$BANYAN" "$command" "$here/scenarios/$1.ini"
    done
    unchanged && [ ! -e use/earlier ]
    outcome $? "$what: and moves nothing"
}

"$BANYAN" run "$here/scenarios/calls.ini" -o new -j 1 --format none
for release in "$here"/[0-9]*; do
    version=${release##*/}
    [[ $("$BANYAN" --version) != *"banyan $version"[!0-9]* ]] || continue       # test_store.c tests this version
    for scenario in "$release"/*.ini; do opens "$(basename "$scenario" .ini)"; done
    unpack file
    shows 0 '\.svg$' "$version: plot finds the results of a scenario" "$BANYAN" plot "$release/file.ini" --results use
    stays file

    unpack sweep
    sqlite3 use/results.db "UPDATE meta SET value = replace(value, 'of = mesh', '') WHERE key = 'scenario'"
    shows 0 'The goal is a delivery ratio of at least 50 %.* mesh .*met ' "$version: a goal gets its sentence" \
        one_line "$BANYAN" compare use

    unpack sweep
    shows 0 '30 % +tree( +[0-9.]+)+ +\(baseline\)' "$version: compare has the deliveries in time" "$BANYAN" compare use --details
    shows 2 "is from banyan $version" "$version: merge does not mix versions" "$BANYAN" merge use new -o mixed
done

release=$here/0.2.0
unpack calls
rm -rf merged
"$BANYAN" merge use -o merged > /dev/null 2>&1
for place in merged new; do
    [ "$(sqlite3 $place/results.db 'SELECT DISTINCT min(number), max(number) - count(*), count(DISTINCT number) > 9
                                    FROM packet GROUP BY run')" = '1|0|1' ]
    outcome $? "$place results number the packets of each run from 1"
done
echo "1..$n"
