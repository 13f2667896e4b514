#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The plug-in in Rust repeats the structs of the headers, and floods like the built-in protocol.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=/dev/null
. "$tree/tests/cli/functions"
if ! rustc --version > /dev/null 2>&1; then
    echo "1..0 # SKIP rustc is not installed"
    exit 0
fi
rustc --edition 2021 --crate-type cdylib -O -D warnings "$tree/scenarios/plug-ins/shout.rs" 2>&1 | sed 's/^/# /'
outcome "${PIPESTATUS[0]}" "the example compiles without warnings"

printf '#include "protocol/protocol.h"\nProtocol in_c = { .once = 1 };\n' > size.c
read -ra glib <<< "$(pkg-config --cflags glib-2.0)"
"${CC:-cc}" -c -I"$tree/sim" "${glib[@]}" size.c
shows 0 "^[0-9a-f]+ $(nm -S size.o | awk '/in_c/ { print $2 }') . .*SHOUT" "its Protocol has the size that it has in C" \
    nm -S libshout.so

two_variants 'replications = 2' > two.ini
sed 's/kind = flood/kind = shout/' two.ini > rust.ini
"$BANYAN" run two.ini -o c --format none && "$BANYAN" run rust.ini -o rust --format none --plugin libshout.so &&
    [ "$(rows c | wc -l)" -gt 100 ] && [ "$(rows c)" = "$(rows rust)" ]
outcome $? "it gives the rows of the built-in flood"
echo "1..${n:?}"
