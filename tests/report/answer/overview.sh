#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs every shipped scenario briefly and checks what a reader sees at the end: at most 24 lines of at
# most 80 columns, a sentence with the answer, and no identifiers.  The further tables for the metrics of `answer` come on
# top of the 24 lines.  With "-m slow" also the scenarios of papers.
set -u
cd "$(dirname "$0")/../../.."
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export LC_ALL=C.UTF-8
work=$scratch
. tests/cli/shipped

n=0
outcome() { n=$((n + 1)); [ "$1" = 0 ] && echo "ok $n - $2" || echo "not ok $n - $2"; }

# The answer is the paragraph below the title: a sentence that begins with a capital letter or a name.
readable() {
    LC_ALL=C awk -v asks="$(grep -c '^answer' "$2")" '{ gsub(/[\200-\277]/, "") }       # one byte of each character stays
         /^First of the .* violations/ && !told { told = NR - 1 }        # what the scenario asks of guarantees follows
         /^$/ { table = 0 }
         asks && paragraph >= 3 && /   / && !/^(Figures|Page|Details|Misses):/ { further += 1 + !table; table = 1 }
         (told ? told - 1 : NR) - further > 24 { print "more than 24 lines"; bad = 1; exit }
         length($0) > 80 { print "line " NR " has " length($0) " columns"; bad = 1 }
         /[a-z]_[a-z]/ { print "line " NR " has an identifier"; bad = 1 }
         /^No run has a value for/ { print "the answer names a metric without a value"; bad = 1 }
         /^$/ { paragraph++; next }
         paragraph == 1 { answer = answer $0 " " }
         END { if (answer !~ /[a-z].*\. $/) { print "no sentence: " answer; bad = 1 } exit bad }' "$1"
}

scenarios=$(ls scenarios/*.ini scenarios/failures/*.ini scenarios/ipc/*.ini)
[[ "$*" != *slow* ]] || scenarios="$scenarios $(ls scenarios/papers/*.ini)"
for scenario in $scenarios; do
    : > "$scratch/why"
    shipped_briefly "$scenario" && readable "$ran/out" "$scenario" > "$scratch/why"
    status=$?
    [ $status = 0 ] || sed 's/^/# /' "$scratch/why" "$ran/out" "$ran/err"
    outcome $status "$scenario"
done
echo "1..$n"
