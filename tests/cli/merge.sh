#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Joined results of several machines equal those of one machine.
set -u
command -v sqlite3 > /dev/null || { echo "1..0 # SKIP no sqlite3 to look into results.db with"; exit 0; }
. "$(dirname "$0")/functions"

two_variants 'replications = 10' > two.ini
part() { "$BANYAN" run two.ini -o "$1" --set scenario.first-replication="$2" --replications "$3" --format none; }
part whole 0 6 && part a 0 2 && part b 2 1 && part c 3 3
outcome $? "each machine runs different replications"

"$BANYAN" merge c a b -o joined > joined.txt 2> err; outcome $? "results are joined in any order"
metrics() { sqlite3 "$1/results.db" "SELECT * FROM run JOIN metric ON run = id WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, name" | cut -d'|' -f1-7,9-; }
metrics whole > whole.rows; metrics joined > joined.rows
[ -s whole.rows ] && cmp -s whole.rows joined.rows; outcome $? "all joined rows equal those of one machine"
cmp -s <(equal_part whole/summary.csv) <(equal_part joined/summary.csv) && cmp -s whole/runs.csv joined/runs.csv
outcome $? "the exports of joined results equal those of one machine"
"$BANYAN" run two.ini -o whole > whole.txt 2> err
"$BANYAN" run two.ini -o joined --replications 10 > again.txt 2> err && diff -b whole.txt <(sed 's: joined\b: whole:' again.txt)
outcome $? "run adds replications to joined results"
rows whole > whole.rows; rows joined > joined.rows; cmp -s whole.rows joined.rows
outcome $? "after more replications, all rows equal those of one machine, with those for figures"

shows 2 'runs are also in an earlier file, for example tree' "sources with the same run are refused" "$BANYAN" merge a b a -o twice
[ ! -e twice/results.db ] && [ -z "$(ls twice)" ]; outcome $? "refused sources leave no file"
"$BANYAN" run two.ini -o other --set overlay.nodes=41 --set scenario.first-replication=9 --replications 1 --format none
shows 2 '\+ --set overlay.nodes=41' "other settings are refused and listed" "$BANYAN" merge a other -o mixed
for variants in 'x y' 'y x'; do
    two_variants 'replications = 1' | sed '/^\[variant/,$d' > order.ini
    for name in $variants; do printf '[variant %s]\noverlay.kind = star\nprotocol.kind = flood\n' "$name"; done >> order.ini
    "$BANYAN" run order.ini -o "order-${variants% *}" --format none 2> err
done
shows 2 'compare the order' "no input file is blamed for another order" "$BANYAN" merge order-x order-y -o mixed
shows 2 'exists already' "existing results are not overwritten" "$BANYAN" merge a b -o joined
shows 2 'output directory missing; add -o DIR' "the output directory is required" "$BANYAN" merge a b
shows 2 'file not found' "missing results are an error" "$BANYAN" merge a nowhere -o gone
echo "1..$n"
