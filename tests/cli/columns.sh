#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The manual names every table, view and column of results.db, and every key of its table meta.  The tables that
# hold the packed rows are described together.
set -u
command -v sqlite3 > /dev/null || { echo "1..0 # SKIP no sqlite3 to look into results.db with"; exit 0; }
page=$(cd "$(dirname "$0")/../.." && pwd)/sim/docs/details/database.md
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/functions"

two_variants 'replications = 1' > two.ini
"$BANYAN" run two.ini -o out --format none 2> /dev/null
outcome $? "there are results"
ask() { sqlite3 out/results.db "$1"; }

for table in $(ask "SELECT name FROM sqlite_master WHERE type IN ('table', 'view')
                    AND name NOT GLOB '*_block' AND name NOT GLOB '*_row' AND name NOT IN ('layout', 'sqlite_stat1')"); do
    row=$(grep -E "^\| \`$table\` \|.*\|.*\|" "$page" | cut -d '|' -f 3-)
    missing=
    for column in $(ask "SELECT name FROM pragma_table_info('$table') WHERE name <> 'run'"); do
        [[ $row == *"\`$column\`"* ]] || missing+=" $column"
    done
    [ -z "$missing" ]
    outcome $? "all columns of $table are described${missing:+; missing:$missing}"
done
for name in $(ask "SELECT key FROM meta UNION SELECT name FROM histogram UNION SELECT name FROM series"); do
    grep -qE "^\|[^|]*\`$name\`" "$page"
    outcome $? "$name is described"
done
echo "1..$n"
