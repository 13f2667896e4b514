#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# All shipped scenarios pass `banyan check`.  Those of the communication models are also run, and
# their expectations must hold; with "-m slow" all scenarios are run.
#
# A scenario keeps the few expectations that state its lesson.  Those that only guard against regressions are in
# expectations/NAME.ini, and are appended here.
set -u
. "$(dirname "$0")/../tap"
cd "$(dirname "$0")/../.."
program=${BANYAN:-./banyan}
scratch=$(mktemp -d)
clean_up() { rm -rf "$scratch"; }
work=$scratch
. tests/cli/shipped

# A scenario meets its goals.  Only in deployment.ini, each of the four designs is meant to miss one.
shows_its_lesson() {
    if [ "$1" = scenarios/deployment.ini ]; then
        grep -qx 3 "$ran/status" && [ "$(grep -cE '^(broker|relays|tree|mesh) .* missed$' "$ran/out")" = 4 ]
    else
        grep -qx 0 "$ran/status"
    fi
}

slow=
[[ "$*" != *slow* ]] || slow=yes
for scenario in scenarios/*.ini scenarios/*/*.ini; do
    case $scenario in scenarios/write/*|scenarios/plug-ins/*) continue ;; esac     # their own tests load their plug-ins
    ! grep -qE '^(defaults|replications = auto)' "$scenario"
    outcome $? "$scenario has no needless line"
    further=tests/cli/expectations/${scenario##*/}
    if [ -e "$further" ]; then
        cat "$scenario" "$further" > "$scratch/${scenario##*/}"
        scenario=$scratch/${scenario##*/}
    fi
    "$program" check "$scenario" > "$scratch/out" 2>&1
    status=$?
    [ $status = 0 ] || sed 's/^/# /' "$scratch/out"
    outcome $status "check ${scenario#"$scratch"/}"
    [ -n "$slow" ] || [[ "$scenario" == scenarios/ipc/* ]] || continue
    [[ "$scenario" != scenarios/papers/* ]] || continue                             # tests/validation/test_papers.py
    ! grep -q 'a question for choose' "$scratch/out" || continue                    # tests/analysis/test_choose.py asks them
    if grep -q '^# Ask with: banyan tune' "$scenario"; then                         # only some sweep points meet its goal
        "$program" tune "$scenario" --minimize messages -o "$scratch/tune-$n" > /dev/null
        outcome $? "tune $scenario"
        continue
    fi
    shipped "$scenario" && shows_its_lesson "$scenario"
    status=$?
    sed 's/^/# /' "$ran/out" "$ran/err"
    outcome $status "run ${scenario#"$scratch"/}"
done
shipped scenarios/channel-switching.ini && ! grep -q 'add an \[expect\]' "$ran/err"
outcome $? "the example of changing members gets no note on its expectations"
echo "1..$n"
