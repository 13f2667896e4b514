#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Minutes after a fault, a protocol delivers again, or a note names the parameter that helps.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/../cli/functions"

# run CASE SETTING...
run() {
    local name=$1
    shift
    rm -rf out
    "$BANYAN" run "$here/healing/$name.ini" -j 1 --threads "${threads:-1}" -o out "${@/#/--set=}" > /dev/null 2> notes
}

# always METRIC CONDITION: true if the metric meets the condition in every run
always() { [ "$(sqlite3 out/results.db "SELECT min(value $2) FROM metric WHERE name = '$1'")" = 1 ]; }

heals() {
    run "$@" && always delivery_ratio '>= 0.99' && ! grep -qE 'after the last failure|max-degree|ways' notes
    outcome $? "heals: $*"
}

# needs CASE SECTION KEY VALUE [FURTHER-SETTING]
needs() {
    run "$1" && always delivery_ratio '< 0.96' && grep -q "^note: .*$3 = $4" notes
    outcome $? "$1 does not heal, and a note suggests $3"
    heals "$1" "$2.$3=$4" "${@:5}"
}

for name in pull-request-storm tree-recovery-storm tree-storm-after-partition; do
    heals $name
    heals $name protocol.over=connection
done
heals tree-recovery-storm network.upload=unlimited network.rate=962kbit/s network.burst=10kB
heals tree-storm-after-partition network.sharing=equal
heals gossip-pull-storm
heals multi-tree-limit
heals tree-orphan-for-ever
heals splitstream-orphan scenario.replications=20
heals splitstream-orphan overlay.nodes=200 'overlay.join=uniform(0 s, 50 s)' failure.restart.fraction=0% \
    scenario.warmup=110s workload.stream.publications=480 scenario.replications=3

needs kademlia-dead-contacts overlay refresh '10 s'
needs memberlist-split protocol rejoin-interval '30 s'
needs overlay-split overlay rejoin '30 s'
run overlay-split && ! grep -q contact notes
outcome $? "it does not suggest a contact, which can split the overlay at the start"
needs tree-no-limit protocol max-degree upload

# Gossip over SCAMP misses some nodes even without a failure.
run scamp-no-lease failure.crash.fraction=0%
calm=$(sqlite3 out/results.db "SELECT value FROM metric WHERE name = 'delivery_ratio'")
run scamp-no-lease && always delivery_ratio '< 0.96' && grep -q '^note: .*lease = 60 s' notes
outcome $? "scamp-no-lease does not heal, and a note suggests lease"
run scamp-no-lease overlay.lease=60s && always delivery_ratio ">= $calm" && ! grep -q 'after the last failure' notes
outcome $? "with a lease, it delivers as much as without the crashes"

run overlay-split failure.long.until=2h && ! grep -q 'after the last failure' notes
outcome $? "a partition that lasts to the end is not blamed on the overlay"

run tree-no-limit && always overloaded_nodes '> 0' && grep -q 'overloaded: ' notes
outcome $? "a collapse before the end of the warm-up is an overload"

run plumtree-graft-storm && always grafts '> 120'
outcome $? "Plumtree keeps its fixed timers, and minutes later still grafts more often than it publishes"
run plumtree-graft-storm protocol.timeout1=5s protocol.timeout2=3s && always overloaded_nodes '= 0' &&
    always grafts '= 0'
outcome $? "longer timers end it"

run tree-catch-up && always delivery_ratio_stayed '= 1' && always duplicates '= 0' && always false_victims '= 0'
outcome $? "a long recovery is complete, sends nothing twice, and lets heartbeats pass"

# A limit that is never reached makes the uplinks use events.
latency() { run "$@" && sqlite3 out/results.db "SELECT quote(value) FROM metric WHERE name = 'latency_mean_ms'"; }
plain=$(latency pull-request-storm network.upload=321kbit/s)
[ -n "$plain" ] && [ "$plain" = "$(latency pull-request-storm network.upload=321kbit/s network.queue=1GB)" ]
outcome $? "uplinks with and without events have the same backlog"

for over in datagram connection; do
    settings=(pull-request-storm "protocol.over=$over" overlay.nodes=130 scenario.warmup=0s workload.stream.publications=300)
    plain=$(latency "${settings[@]}")
    [ -n "$plain" ] && [ "$plain" = "$(threads=2 latency "${settings[@]}")" ]
    outcome $? "two threads see the same backlog with over = $over"
done

echo "1..$n"
