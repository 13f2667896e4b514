#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs every shipped scenario briefly and checks its summary: at most 80 columns, no identifiers or repeated phrases,
# a table, and with publications a ratio and a latency.  With "-m slow" also the scenarios of papers.
set -u
. "$(dirname "$0")/../../tap"
cd "$(dirname "$0")/../../.." || exit
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }
export LC_ALL=C.UTF-8
work=$scratch
# shellcheck source=tests/cli/shipped
. tests/cli/shipped

# readable OUTPUT SUMMARY.CSV
readable() {
    LC_ALL=C awk -v publishes="$(grep -c ',delivery_ratio,[0-9]' "$2")" '
         { gsub(/[\200-\277]/, "") }       # one byte of each character stays
         length($0) > 80 { print "line " NR " has " length($0) " columns"; bad = 1 }
         { sub(/--metric [a-z_]+/, "") }     # an option to type
         /[a-z]_[a-z]/ && !/--metric/ { print "line " NR " has an identifier"; bad = 1 }
         /\(%\)/ { ratio = 1 }
         /\((.?s|min)\)/ { latency = 1 }
         /--details/ { ratio = latency = 1 }     # `answer` has chosen the metrics
         /  [0-9]/ { numbers = 1 }
         END { if (!numbers || (publishes && !(ratio && latency))) { print "a table is missing"; bad = 1 } exit bad }' "$1"
}

scenarios=$(ls scenarios/*.ini scenarios/failures/*.ini scenarios/ipc/*.ini)
[[ "$*" != *slow* ]] || scenarios="$scenarios $(ls scenarios/papers/*.ini)"
for scenario in $scenarios; do
    : > "$scratch/why"
    shipped_briefly "$scenario" && readable "$ran/out" "$ran/r/summary.csv" > "$scratch/why" &&
        PYTHONPATH=tests python3 -B tests/report/summary/repetitions.py "$ran/out" 2> "$scratch/why"
    status=$?
    [ $status = 0 ] || sed 's/^/# /' "$scratch/why" "$ran/out" "$ran/err"
    outcome $status "$scenario"
done
echo "1..$n"
