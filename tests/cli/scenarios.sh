#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# All shipped scenarios pass `banyan check`.  Those of the communication models are also run, and
# their expectations must hold; with "-m slow" all scenarios are run.
set -u
cd "$(dirname "$0")/../.."
program=${BANYAN:-./banyan}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
work=$scratch
. tests/cli/shipped

n=0
outcome() { n=$((n + 1)); [ "$1" = 0 ] && echo "ok $n - $2" || echo "not ok $n - $2"; }

# The table of misses, as lines "SCENARIO EXPECTATION".
misses=$scratch/misses
sed -n '/^## Misses/,/^## /p' scenarios/papers/README.md | tr -d '`' |
    awk -F '|' '$2 ~ /\.ini $/ { for (i = split($3, names, " "); i; i--) print "scenarios/papers/" substr($2, 2) names[i] }' > $misses
known() { awk -v scenario="$1" '$1 == scenario { print $2 }' $misses | sort; }

# True if exactly the known expectations failed.  Notes and warnings also name expectations that hold.
as_known() {
    failed=$(sed -n '/^note: /d; /^warning: /d; s/.*:[0-9]*: \[expect \([^]]*\)\].*/\1/p' "$2" | sort -u)
    [ "$failed" = "$(known "$1")" ] || return 1
    [ -z "$failed" ] || echo "# misses the published value, as known:" $failed
}

while read -r scenario name; do
    case $scenario in ''|'#'*) continue ;; esac
    grep -qxF "[expect $name]" "$scenario"
    outcome $? "$scenario has the expectation $name"
done < $misses

awk '/^\[expect / && comment !~ /^# (Published|Derived): .*Tolerance:/ { print "# " FILENAME ": " $0; found = 1 }
     { comment = /^#/ ? comment $0 : "" } END { exit found }' scenarios/papers/*.ini
outcome $? "each expectation of a published experiment states its value and its tolerance"

slow=
[[ "$*" != *slow* ]] || slow=yes
for scenario in scenarios/*.ini scenarios/*/*.ini; do
    case $scenario in scenarios/write/*|scenarios/plug-ins/*) continue ;; esac     # their own tests load their plug-ins
    "$program" check "$scenario" > "$scratch/out" 2>&1
    status=$?
    [ $status = 0 ] || sed 's/^/# /' "$scratch/out"
    outcome $status "check $scenario"
    [ -n "$slow" ] || [[ "$scenario" == scenarios/ipc/* ]] || continue
    ! grep -q 'a question for choose' "$scratch/out" || continue                    # tests/analysis/test_choose.py asks them
    if grep -q '^# Ask with: banyan tune' "$scenario"; then                         # only some sweep points meet its goal
        "$program" tune "$scenario" --minimize messages -o "$scratch/tune-$n" > /dev/null
        outcome $? "tune $scenario"
        continue
    fi
    shipped "$scenario" && as_known "$scenario" "$ran/err"
    status=$?
    sed 's/^/# /' "$ran/out" "$ran/err"
    outcome $status "run $scenario"
done
echo "1..$n"
