#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The tiers in tests/tiers/ name only tests that exist, and together with the quick tests they leave none out.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"

# chosen VARIABLE=VALUE...: the tests that make chooses, one per line
chosen() {
    # shellcheck disable=SC2016  # make expands the variable
    env -u WHICH -u VARIANT MAKEFLAGS='' make -s -C "$tree" -f .ci/make/selection.mk --eval 'show: ; @echo $(CHOSEN)' show "$@" |
        xargs -rn 1 | sort
}

(cd "$tree" && find tests -mindepth 2 -maxdepth 4 -name 'test_*.c' -o -name 'test_*.py' -o -name '*.sh') | sort > existing

for tier in "$tree"/tests/tiers/*; do
    grep '^[^#]' "$tier" | while read -r pattern; do
        compgen -G "$tree/tests/$pattern" > /dev/null || echo "# no such test: $pattern"
    done | tee unknown
    [ ! -s unknown ]
    outcome $? "the tier ${tier##*/} names only tests that exist"
done

{ chosen WHICH=all; chosen WHICH=real-time; } | sort | diff existing -
outcome $? "test-all leaves out only the tests in real time"

{ chosen WHICH=quick; chosen VARIANT=asan; chosen WHICH=rest; chosen WHICH=real-time; } | sort -u | diff existing -
outcome $? "the steps of .ci/run --all leave out only the tests in real time"

{ chosen WHICH=medium; chosen WHICH=long; } | sort | diff <(chosen WHICH=slow) -
outcome $? "each slow test is either medium or long"

! chosen WHICH=long | grep -E '^tests/(released/|house/|cli/(manual|readme)\.sh)'
outcome $? "every change is tested against the earlier releases and the manual"

chosen WHICH=quick > quick
for test in pinned/test_pinned.c protocol/test_tree.c twin/test_twin.py cli/each_command.sh graph/format/test_formats.c; do
    grep -qx "tests/$test" quick
    outcome $? "$test is quick"
done

[ "$(chosen WHICH=quick T=cli/manual)" = tests/cli/manual.sh ]
outcome $? "T chooses a slow test too"

chosen WHICH=fast 2>&1 | grep -q 'no such tier.*slow'
outcome $? "an unknown tier is refused, and the tiers are named"

# shellcheck disable=SC2016  # make expands the variables
shows 0 '^build/asan build/asan/banyan$' "the tests with sanitizers do not overwrite a release in a chosen place" \
    env MAKEFLAGS='' make -s -f "$tree/.ci/make/variants.mk" --eval 'show: ; @echo $(BUILD) $(PROGRAM)' show \
    VARIANT=asan BUILD=mine PROGRAM=mine/banyan

echo "1..${n:?}"
