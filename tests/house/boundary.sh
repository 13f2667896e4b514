#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A new kind recompiles few objects, and the registry needs no command.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=tests/cli/functions
. "$tree/tests/cli/functions"
objects=${BANYAN_OBJECTS:-$tree/build/release}

(cd "$tree" && grep -rlE --include='*.h' '^#define (NETWORKS|OVERLAYS|PROTOCOLS|FAILURES|METRICS)\(X\)' sim) > lists
[ "$(cat lists)" = sim/registry/kinds.h ]
outcome $? "one header lists all kinds"

grep -rlFf lists --include='*.d' "$objects/sim" | sed 's/^/# /' | tee dependent
[ -s dependent ] && [ "$(wc -l < dependent)" -le 2 ]
outcome $? "at most two objects depend on it"

nm -u "$objects/sim/registry.o" > needed
grep -q ' protocol_flood$' needed && ! grep -q ' command_' needed
outcome $? "the registry links the kinds, but no command"

(cd "$tree" && find sim tests -name '*.h') > headers
grep -rhE --include='*.[ch]' '^ *\* |/\*' "$tree/sim" | grep -v '#include <' | grep -oE '\b[a-z_]+(/[a-z_]+)+\.h\b' | sort -u > named
awk 'NR == FNR { do known[$0]; while (sub(/^[^\/]*\//, "")); next } !($0 in known) { print "# " $0 }' headers named | tee unknown
[ -s named ] && [ ! -s unknown ]
outcome $? "the headers that comments name exist"
echo "1..${n:?}"
