#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The same scenario and seed give the same bytes: in each process, with one or two workers, with gcc
# and clang, with and without optimisation.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
program=${BANYAN:-./banyan}
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }

skip() { n=$((n + 1)); echo "ok $n - $1 # SKIP $2"; }

cc -o "$scratch/rows" tests/cli/rows.c $(pkg-config --cflags --libs sqlite3) || exit 1

# run NAME PROGRAM ARGUMENT...: writes the bytes that must be equal to $scratch/NAME/
run() {
    local name=$1 with=$2
    shift 2
    "$with" run tests/cli/determinism.ini -o "$scratch/$name/results" --format json "$@" \
        > "$scratch/$name.json" 2> "$scratch/$name.err" || { sed 's/^/# /' "$scratch/$name.err"; return 1; }
    "$scratch/rows" "$scratch/$name/results/results.db" > "$scratch/$name/rows" || return 1
    without_clocks < "$scratch/$name.json" > "$scratch/$name/stdout"
    without_clocks < "$scratch/$name/results/summary.json" > "$scratch/$name/json"
    grep -v ',wall_s,\|,events_per_s,' "$scratch/$name/results/summary.csv" > "$scratch/$name/csv"
}

# Removes the two metrics that depend on the clock from JSON.
without_clocks() { perl -0pe 's/,?\s*"(wall_s|events_per_s)"\s*:\s*\{[^{}]*\}//g'; }

# same NAME: compares with the first run
same() {
    local name=$1 part
    for part in rows stdout json csv; do
        cmp "$scratch/first/$part" "$scratch/$name/$part" 2>&1 | sed 's/^/# /'
        [ "${PIPESTATUS[0]}" = 0 ] || { diff "$scratch/first/$part" "$scratch/$name/$part" | head -5 | sed 's/^/# /'; return 1; }
    done
}

run first "$program" -j 1 --seed 42
outcome $? "a run with one worker"
for table in run metric histogram series event node link publication delivery; do
    grep -q "^$table"$'\t' "$scratch/first/rows"
    outcome $? "there are rows of $table to compare"
done
grep -q '"delivery_ratio"' "$scratch/first/stdout" && ! grep -q 'wall_s' "$scratch/first/stdout"
outcome $? "metrics of the clock are excluded"

run again "$program" -j 2 --seed 42 && same again
outcome $? "the same bytes with two workers"

run other "$program" -j 2 --seed 43 && ! same other > /dev/null
outcome $? "different bytes with another seed"

# .ci/run names the other builds that it has made, with gcc and with clang.
for other in ${OTHER_BUILDS:-}; do
    run "build-$n" "$other" -j 2 --seed 42 && same "build-$n"
    outcome $? "the same bytes with $other"

    pages=$scratch/pages-$n
    "$program" help --reference "$pages-own" && "$other" help --reference "$pages" && diff -rq "$pages-own" "$pages" >&2
    outcome $? "and the same pages of the reference"
done
[ -n "${OTHER_BUILDS:-}" ] || skip "the same bytes with other compilers" "OTHER_BUILDS names no other program"
echo "1..$n"
