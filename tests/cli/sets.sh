#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Sets of nodes and results per node, as a user meets them: sweeps, warnings, figures, merged and old results.
set -u
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/cli/functions
. "$here/functions"

cat > a.ini << 'END'
[scenario]
replications = 2
[record]
nodes = yes
[network]
latency = uniform(10 ms, 50 ms)
[overlay]
kind = random-regular
nodes = 40
degree = 8
detector = heartbeat
[protocol]
kind = gossip
fanout = 1
[nodes new]
members = 50 %
protocol.fanout = 6
[workload w]
kind = publish
[failure cut]
kind = partition
nodes = 7
at = 12 s
END
{ cat a.ini; cat << 'END'; } > swept.ini
[sweep]
nodes.new.members = 0 %, 50 %, 100 %
[expect six-each]
metric = out_degree_max[nodes.new]
where = nodes.new.members=100 %
op = le
value = 6
[plot sets]
y = messages
[plot each]
x = cdf(delivered)
[plot box]
x = box(bytes)
END

shows 0 ' 1 of 1\b' "a share is swept from 0 to 100 % without a warning" "$BANYAN" run swept.ini -o swept --strict
"$BANYAN" plot swept > /dev/null
grep -q '>others<' swept/plots/sets.svg && grep -q '>new<' swept/plots/sets.svg
outcome $? "a figure along a sweep has a curve for each set"
grep -q 'publications that a node received' swept/plots/each.svg && grep -q 'bytes that a node sent' swept/plots/box.svg
outcome $? "figures show the distribution over the nodes"
grep -q 'delivery_ratio\[nodes.others\]' swept/runs.csv
outcome $? "the metrics of sets are exported"

printf '%s\n' '[sweep]' 'nodes.new.members = 2, 30' | cat a.ini - > counts.ini
shows 0 '^ *30  ' "swept numbers of nodes are not shown as shares" \
    "$BANYAN" run counts.ini -o counts --metric messages
sed 's/= 2, 30/= 0.25, 1.0/' counts.ini > shares.ini
shows 0 '^ *25 %  ' "swept fractions are shown as shares" "$BANYAN" run shares.ini -o shares --metric messages

tables() { sqlite3 "$1/results.db" 'SELECT * FROM node_result ORDER BY 1, 2; SELECT * FROM verdict ORDER BY 1, 2, 3, 4'; }
"$BANYAN" run a.ini -o whole --format none --jobs 2 2> /dev/null
for i in 0 1; do
    "$BANYAN" run a.ini -o part$i --format none --replications 1 --set scenario.first-replication=$i 2> /dev/null
done
"$BANYAN" merge part0 part1 -o merged > /dev/null 2>&1
[ "$(sqlite3 merged/results.db 'SELECT count(*), (SELECT count(*) FROM verdict) FROM node_result')" = '80|32' ] &&
    cmp -s <(tables whole) <(tables merged)
outcome $? "merged results have the rows of all nodes and verdicts"

warns() { shows 0 "$1" "$2" "$BANYAN" check a.ini --set "$3"; }
warns 'a.ini:17: .*protocol.fanout: has no effect, because the set has no nodes' "an empty set" 'nodes.new.members=0 %'
warns 'a.ini:14: .*fanout: has no effect, because all nodes take' "a key that all nodes replace" nodes.new.members=all
warns 'interval: has no effect; it applies only if' "a condition of a set's key" 'nodes.new.protocol.interval=2 s'
shows 0 . "a key of [protocol] that only a set uses" "$BANYAN" check a.ini --strict --set nodes.new.protocol.mode=pull \
    --set 'protocol.interval=2 s'
shows 0 . "a key of [network] that only a set uses" "$BANYAN" check a.ini --strict --set network.sharing=equal \
    --set 'nodes.new.network.upload=1 Mbit/s'
shows 2 'protocol.interval' "a period of a set has the usual limit" "$BANYAN" check a.ini \
    --set nodes.new.protocol.mode=pull --set 'nodes.new.protocol.interval=1 ns'
shows 0 'number of neighbors' "explain finds a key of a set" "$BANYAN" explain nodes.new.protocol.fanout

cat > queue.ini << 'END'
[scenario]
replications = 1
[network]
latency = 10 ms
upload = 1 Mbit/s
[overlay]
kind = chain
nodes = 3
[protocol]
kind = gossipsub
over = connection
d-lazy = 0
gossip-factor = 0
[nodes first]
members = 0..0
protocol.send-queue = 1
[workload w]
kind = publish
start = 3 s
interval = 1 ms
size = 20 kB
END
"$BANYAN" run queue.ini -o queue --format none 2> /dev/null
shows 0 '"undisturbed": ?0[,}]' "why lifts a capacity that only a set has" "$BANYAN" why queue --format json

cat > own.c << 'END'
#include "core/facts.h"
#include "overlay/overlay.h"
#include "protocol/protocol.h"
typedef struct { uint32_t local, shared; } Config;
static const Param params[] = {
    { "local", PARAM_COUNT, offsetof(Config, local), "1", 0, 99, "counted at the start", NULL },
    { "shared", PARAM_COUNT, offsetof(Config, shared), "1", 0, 99, "for prepare()", NULL },
    PARAM_END
};
KEY_FACTS(params, { "local", KEY_MAY_DIFFER, NULL })
static const MetricName counters[] = { { "locals", "1", "locals", BETTER_NEITHER, 0, "sum of local" }, METRIC_END };
static bool prepare(const void *config, const ProtocolScope *scope, void *shared, GError **error) { return true; }
static void start(Node *self) { node_counter_add(self, 0, ((const Config *)node_config(self))->local); }
static void publish(Node *self, const Message *message) {}
static void receive(Node *self, NodeId from, const Message *message) {}
static const Protocol own = {
    .variant = { .name = "own", .summary = "counts", .source = "test", .params = params, .config_size = sizeof(Config) },
    .counters = counters, .prepare = prepare, .start = start, .publish = publish, .receive = receive,
};
static const Param hub_params[] = { { "hubs", PARAM_NODES, 0, "0", 0, 0, "nodes with many links", NULL }, PARAM_END };
static Topology *build(const void *config, const OverlayScope *scope, GError **error) { return NULL; }
static const Overlay hub = {
    .variant = { .name = "hub", .summary = "-", .source = "test", .params = hub_params, .config_size = sizeof(Nodes) },
    .build = build,
};
BANYAN_PLUGIN
const Protocol *const banyan_protocols[] = { &own, NULL };
const Overlay *const banyan_overlays[] = { &hub, NULL };
END
# shellcheck disable=SC2046  # the flags are several words
cc -shared -fPIC -I "$here/../../sim" $(pkg-config --cflags glib-2.0) own.c -o own.so
own() {
    "$BANYAN" run a.ini --plugin ./own.so --fresh --format csv --set scenario.settle=0s --set protocol.kind=own \
        --set "nodes.new.protocol.$1"
}
shows 0 'locals\[nodes.new\]"?,140,' "a plug-in gets the key that it declares for each of 20 nodes" own local=7
shows 2 "'own' needs the same value" "its other key is refused" own shared=7
shows 2 'hubs: a set of nodes is not supported here' "an overlay cannot name a set" \
    "$BANYAN" check a.ini --plugin ./own.so --set overlay.kind=hub --set 'overlay.hubs=nodes(new)'
echo "1..$n"
