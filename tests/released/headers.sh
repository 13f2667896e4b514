#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The headers and symbols for plug-ins keep all that each released contract had.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
# shellcheck source=/dev/null
. "$tree/tests/cli/functions"
read -ra glib <<< "$(pkg-config --cflags glib-2.0)"

# keeps FROZEN PRESENT: prints "kept", or the errors of the compiler
keeps() {
    "$tree/tests/released/compare-headers" "$1" "$2" > compare.c &&
        "${CC:-cc}" -std=gnu11 -w -fsyntax-only -I"$2" "${glib[@]}" compare.c && echo kept
}

# notices WHAT PATTERN HEADER SCRIPT [CONTRACT]: the comparison finds the damage that the sed script does to a header
notices() {
    rm -rf damaged
    cp -r present/include damaged
    sed -i "$4" "damaged/$3"
    shows 1 "$2" "the comparison notices $1" keeps "$tree/tests/released/contract-${5:-9}/include" damaged
}

"$tree/.ci/contract" freeze present
nm -D --defined-only "$BANYAN" | awk '{ print $3 }' | LC_ALL=C sort > exported
absent() { LC_ALL=C sort "$1" | LC_ALL=C comm -23 - "$2" | xargs echo absent:; }

for frozen in "$tree"/tests/released/contract-*; do
    "$tree/.ci/contract" checksum "$frozen" | grep -qxFf "$tree/tests/released/checksums.txt"
    outcome $? "${frozen##*/} has the released bytes"
    shows 0 '^kept$' "offsets, types, constants and names of ${frozen##*/} are kept" \
        keeps "$frozen/include" present/include
    shows 0 '^absent:$' "every symbol of ${frozen##*/} is exported" absent "$frozen/symbols.txt" exported
done
[ -z "$(find "$tree"/tests/released/contract-* -type f -exec sha256sum {} + | cut -c -64 | sort | uniq -d)" ]
outcome $? "each version of a frozen file is stored once"
shows 0 '^absent:$' "the program exports all of sim/registry/symbols.txt" absent present/symbols.txt exported

# The functions that the installed headers declare and do not define.
cat present/include/*/*.h | perl -0777 -ne 's{/\*.*?\*/}{}gs;
    print "$1\n" while /^(?!static|typedef|G_)\w[^(){};=#]*?(\w+)\([^{;]*;/mg' > declared
grep -qx node_send declared || echo node_send_was_not_found >> declared
shows 0 '^absent:$' "each function of the installed headers is exported" absent declared exported

alone() {
    for header in $("$tree/.ci/contract" headers); do
        "${CC:-cc}" -std=c11 -MM -Ipresent/include "${glib[@]}" "present/include/$header" > /dev/null || return 1
    done
    echo complete
}
shows 0 '^complete$' "the installed headers include only installed headers" alone

notices 'a member in the middle' 'Protocol.shared_size has moved' protocol/protocol.h 's/size_t state_size;/& long x;/'
notices 'a member in padding' 'Protocol has a new member' protocol/protocol.h 's/bool fixed_overlay;/& bool x;/'
notices 'a member in an inner struct' 'weights.reached has moved' metric/metric.h 's/uint64_t reached; *\/. those/long x[2]; &/'
notices 'swapped inner structs' 'after.expected has moved' metric/metric.h \
    's/before, during, after;/after, during, before;/' 13
notices 'a frozen struct that grows' 'Variant is frozen' core/variant.h 's/^} Variant;/long x; &/'
notices 'a new reason for drops' 'DROP_REASONS has changed' metric/metric.h 's/DROP_CARRIER,/& DROP_X,/'
notices 'a changed function' 'conflicting types' core/node.h 's/^SimTime node_now/double node_now/'
notices 'a new name' 'node_x is new' core/node.h 's/^SimTime node_now/void node_x(void); &/'
echo "1..${n:?}"
