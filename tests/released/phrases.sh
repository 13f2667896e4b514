#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A plug-in may use in its conditions each phrase that a release has accepted.  phrases.txt lists those that need no key
# today.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/../cli/functions"
read -ra glib <<< "$(pkg-config --cflags glib-2.0)"

# build CONDITION: the key `tempo` of it.so has an effect under this condition
build() {
    sed "s/\"beats = yes\"/\"$1\"/" "$here/../scenario/facts/pulse.c" > it.c
    "${CC:-cc}" -shared -fPIC -I"$here/contract-22/include" "${glib[@]}" it.c -o it.so
}

cat > ring.ini << 'END'
[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
kind = ring
nodes = 11
[protocol]
kind = pulse
tempo = 2 s
[workload news]
kind = publish
publications = 1
END

build "$(sed '$!s/$/ or /' "$here/phrases.txt" | tr -d '\n')"
shows 0 ',messages,12,' "a plug-in with all phrases floods a ring" \
    "$BANYAN" run ring.ini --plugin ./it.so --fresh --format csv

build "there are several nodes with a loss below 100 % and nodes send messages outside communication models"
shows 0 '' "a key whose phrases hold gets no warning" "$BANYAN" check ring.ini --plugin ./it.so --strict

build "the stream can be long enough for a utilization and the network has limits"
shows 0 'tempo.*no effect' "the other terms of a condition still decide" "$BANYAN" check ring.ini --plugin ./it.so
echo "1..${n:?}"
