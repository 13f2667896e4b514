#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The notes of mesh-pull: a publication does not fit into the store; requests time out in a queue.
set -u
# shellcheck source=tests/cli/functions
. "$(dirname "$0")/../cli/functions"

# noted COUNT PATTERN WHAT ARGUMENT...: `run` succeeds, and COUNT notes on standard error match the pattern
noted() {
    local count=$1 pattern=$2 what=$3
    shift 3
    "$BANYAN" run --fresh -o out --replications 1 "$@" > table 2> said &&
        [ "$(grep -c "^note: .*$pattern" said)" = "$count" ] &&
        ! sed '1,/^$/d' table | grep -q "$pattern"       # the set-up describes the written keys
    local status=$?
    [ $status = 0 ] || sed 's/^/# /' said
    outcome $status "$what"
}

printf '%s\n' '[network]' 'latency = 1 ms' '[overlay]' 'kind = chain' 'nodes = 2' '[protocol]' 'kind = mesh-pull' \
    'availability = 120' 'over = datagram' 'timeout = 2 s' \
    '[workload file]' 'kind = publish' 'publications = 1' 'size = 1 MB' > file.ini
packets=workload.file.packets
noted 0 availability "120 packets fit" file.ini --set $packets=120
noted 1 'holds 120 packets.*availability' "121 do not; --strict ignores the note" file.ini --set $packets=121 --strict
noted 1 'larger availability' "the note comes with JSON too" file.ini --set $packets=121 --format json
noted 0 availability "the remedy ends it" file.ini --set $packets=121 --set protocol.availability=121
noted 0 availability "a code may lose packets" file.ini --set $packets=200 --set workload.file.needed=120
noted 1 'larger availability' "but not too many" file.ini --set $packets=200 --set workload.file.needed=121
# Of 4 * 32 packets, the first group loses 8.
noted 0 availability "a group may lose 8" file.ini --set $packets=32 --set workload.file.packet-groups=4 \
    --set workload.file.needed=24
noted 1 'larger availability' "a group may lose only 7" file.ini --set $packets=32 --set workload.file.packet-groups=4 \
    --set workload.file.needed=25
noted 0 availability "a long stream fits" file.ini --set workload.file.publications=200
noted 1 'holds 120 publications' "a burst does not" file.ini --set workload.file.publications=200 \
    --set workload.file.interval=1us

# A piece takes 0.16 s on the uplink, so the 20 * 5 requests to the source need 16 s.
printf '%s\n' '[scenario]' 'drain = 600 s' '[network]' 'latency = 0.5 ms' 'upload = 200 Mbit/s' \
    'download = 200 Mbit/s' '[overlay]' 'kind = complete' 'nodes = 21' '[protocol]' 'kind = mesh-pull' \
    '[workload image]' 'kind = publish' 'publications = 1' 'size = 400 MB' 'packets = 100' > image.ini
noted 1 'timed out after 2 s.*queue.*timeout' "requests time out in a queue" image.ini
noted 0 timeout "not with a timeout of 60 s" image.ini --set protocol.timeout=60s
noted 0 timeout "an answer just in time" file.ini --set network.latency=990ms
noted 1 timeout "an answer just too late" file.ini --set network.latency=1010ms
noted 0 timeout "lost answers are not late" file.ini --set $packets=100 --set network.loss=30%
[ "$(sqlite3 out/results.db "SELECT value > 0 FROM metric WHERE name = 'request_timeouts'")" = 1 ]
outcome $? "although their requests time out"

for threads in 1 2; do
    noted 2 mesh-pull "both notes with $threads threads" file.ini --set $packets=121 --set network.latency=1100ms \
        --set overlay.kind=star --set overlay.nodes=200 --threads $threads
    sqlite3 out/results.db "SELECT * FROM remark" > remarks$threads
done
cmp remarks1 remarks2
outcome $? "they are stored alike"
echo "1..$n"
