#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A protocol and a metric in a plug-in, built with the installed headers.
set -u
tree=$(cd "$(dirname "$0")/../.." && pwd)
. "$(dirname "$0")/functions"

build() {
    "${CC:-cc}" -std=gnu11 -Wall -Wextra -Werror -fPIC -shared -I"$scratch/usr/include/banyan" $(pkg-config --cflags glib-2.0) \
        -o "$1.so" "$1.c" 2>&1 | sed 's/^/# /'
}

(cd "$tree" && .ci/install "$BANYAN" "$scratch" /usr) > /dev/null
cat > echo.c << 'END'
#include "metric/metric.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct { uint32_t copies; } Config;
typedef struct { double heard; } State;

static const Param params[] = {
    { "copies", PARAM_COUNT, offsetof(Config, copies), "1", 1, 10, "copies per neighbor", NULL },
    PARAM_END
};

static void publish(Node *self, const Message *publication)
{
    const Config *config = node_config(self);
    for (uint32_t i = 0; i < config->copies; i++) node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)from;
    ((State *)node_state(self))->heard++;
    if (!node_deliver(self, message)) node_counter_add(self, 0, 1);
}

static double value(Node *self, uint32_t i) { (void)i; return ((State *)node_state(self))->heard; }

static const MetricName counters[] = {
    { "echo_repeated", "messages", "repeated messages", BETTER_LOWER, 0, "messages after the first" }, METRIC_END
};
static const MetricName values[] = {
    { "echo_heard", "messages", "messages heard", BETTER_NEITHER, 0, "messages that a node received" }, METRIC_END
};

static const Protocol echo = {
    .variant = { .name = "echo", .summary = "send to the neighbors only", .source = "a test",
                 .params = params, .config_size = sizeof(Config) },
    .state_size = sizeof(State), .counters = counters, .values = values, .value = value,
    .publish = publish, .receive = receive,
};

static const MetricName names[] = {
    { .name = "answer", .unit = "1", .label = "the answer", .help = "always 42" }, METRIC_END
};
static void report(const Observation *seen, Report *out) { (void)seen; report_value(out, "answer", 42); }
static const Metric answer = { .variant = { .name = "answer", .summary = "a constant" }, .names = names, .report = report };

extern const Protocol *const banyan_protocols[];
extern const Metric *const banyan_metrics[];
const Protocol *const banyan_protocols[] = { &echo, NULL };
const Metric *const banyan_metrics[] = { &answer, NULL };
END
build echo
cat > star.ini << 'END'
[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = star
nodes = 11
[protocol]
kind = echo
copies = 3
[workload news]
kind = publish
publications = 1
[expect all]
metric = delivery_ratio
op = eq
value = 1
[expect sent]
metric = messages
op = eq
value = 30
[expect repeated]
metric = echo_repeated
op = eq
value = 20
[expect heard]
metric = echo_heard
op = within
value = 2.7272 .. 2.7273
END
shows 0 'answer' "a protocol and a metric from a plug-in run" "$BANYAN" run star.ini --plugin echo.so --all
cp echo.so kept.so; echo >> echo.so
changed='runs reused, because an input file or plug-in has changed'
shows 0 "0 of 2 $changed" "a changed plug-in gets new runs" "$BANYAN" run star.ini --plugin ./echo.so
cp kept.so echo.so
grep -q '^default,{},answer,42,' results/star/summary.csv; outcome $? "the metric of a plug-in is exported"
shows 0 'echo +send to the neighbors only' "list prints the protocol of a plug-in" "$BANYAN" list protocols --plugin echo.so
shows 0 'copies: copies per neighbor' "explain describes the protocol of a plug-in" "$BANYAN" explain echo --plugin echo.so
shows 0 'banyan run star.ini --plugin .*echo.so' "check accepts a scenario with a plug-in" "$BANYAN" check star.ini --plugin echo.so
sed 's/^kind = echo/kind = flood/; s/^copies.*//; $a [variant a]\nprotocol.kind = flood\n[variant b]\nprotocol.kind = echo' star.ini > two.ini
shows 0 '^b,a,' "compare runs a scenario with a plug-in" "$BANYAN" compare two.ini --format csv --plugin echo.so
shows 0 'messages after the first' "compare describes a plug-in's metric in stored results" \
    "$BANYAN" compare results/two --metric echo_repeated --plugin echo.so
shows 0 '^b,a,' "stored results do not need the plug-in" "$BANYAN" compare results/two --format csv --plugin none.so
for command in 'list protocols' 'explain echo' 'check star.ini' 'compare star.ini'; do
    shows 2 'cannot open shared object' "${command%% *} refuses a missing file" "$BANYAN" $command --plugin none.so
done
shows 2 "unknown protocol 'echo'.*add --plugin" "without the plug-in the protocol is unknown" "$BANYAN" run star.ini
shows 2 'cannot open shared object' "a missing file is an error" "$BANYAN" run star.ini --plugin none.so
shows 2 "'echo' exists already" "a repeated name is refused" "$BANYAN" run star.ini --plugin echo.so --plugin ./echo.so

# Each worker's line must be one write, and none may be lost.  The write in the middle stands for another worker.
sed 's/^BANYAN_PLUGIN/#include <stdio.h>\n#include <unistd.h>\n&/
     s/^    (void)from;/    printf("from %u ", from); if (write(1, "other\\n", 6) == 6) puts("came a copy");/' echo.c > prints.c
build prints
"$BANYAN" run star.ini --plugin prints.so -o prints -j 2 --replications 100 --format none > printed
[ "$(grep -cx 'from 0 came a copy' printed)" = $((100 * 30)) ]        # the run that is repeated for figures is silent
outcome $? "all lines that a plug-in prints arrive whole"

# A plug-in's own functions may have any name, also one of the program's.
cat > helper.c << 'END'
unsigned random_below(unsigned copies), engine_run(unsigned copies);
unsigned random_below(unsigned copies) { return copies; }           /* of the contract */
unsigned engine_run(unsigned copies) { return random_below(copies); }
END
sed 's/i < config->copies/i < engine_run(config->copies)/
     s/^static const Param params/unsigned engine_run(unsigned copies);\n&/' echo.c > caller.c
"${CC:-cc}" -fPIC -shared -I"$scratch/usr/include/banyan" $(pkg-config --cflags glib-2.0) -o helper.so caller.c helper.c
if grep -q __asan_init "$BANYAN"; then
    echo "ok $((n += 1)) # SKIP the address sanitizer finds the functions of the program first"
else
    shows 0 'answer' "a plug-in calls its own functions, whatever their names" "$BANYAN" run star.ini --plugin helper.so -o helper --all
fi
cat > inner.c << 'END'
#include "metric/metric.h"
void world_run(void);
BANYAN_PLUGIN
void inner(void);
void inner(void) { world_run(); }
END
build inner
shows 2 'undefined symbol: world_run' "a plug-in sees only the contracts" "$BANYAN" run star.ini --plugin inner.so
cat > reader.c << 'END'
#include "protocol/protocol.h"
BANYAN_PLUGIN
static const Param params[] = { { "table", PARAM_FILE, 0, NULL, 0, 0, "a file for fopen()", NULL }, PARAM_END };
static void publish(Node *self, const Message *message) { (void)self, (void)message; }
static void receive(Node *self, NodeId from, const Message *message) { (void)self, (void)from, (void)message; }
static const Protocol reader = { .variant = { .name = "reader", .summary = "reads a file", .params = params,
                                              .config_size = sizeof(char *) }, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &reader, NULL };
END
build reader
two_variants 'replications = 1' > two.ini
with_table() { echo "$1" > table.txt; "$BANYAN" run two.ini --plugin reader.so --set protocol.kind=reader --set protocol.table=table.txt; }
rm -r results/two
with_table 1 > /dev/null 2>&1
shows 0 "0 of 4 $changed" "a change is noticed in a file that only the plug-in reads" with_table 2
echo 'int x;' > empty.c; build empty
shows 2 'add the line BANYAN_PLUGIN' "a file that is not a plug-in is refused" "$BANYAN" run star.ini --plugin empty.so
sed 's/^BANYAN_PLUGIN/extern const unsigned banyan_contract; const unsigned banyan_contract = 22;/' echo.c > old.c; build old
shows 2 'contract 22;.* build it again' "a plug-in for another version is refused" "$BANYAN" run star.ini --plugin old.so
for key in kind over over-parallel; do
    sed "s/\"table\"/\"$key\"/" reader.c > clash.c; build clash
    shows 2 "every protocol has the key '$key'; give yours another name" "a key cannot be called $key" \
        "$BANYAN" list --plugin clash.so
done
for kind in flood turbine; do
    sed "s/\"reader\"/\"$kind\"/" reader.c > clash.c; build clash
    shows 2 "'$kind' exists already; use another name" "a protocol cannot be called $kind" "$BANYAN" list --plugin clash.so
done
echo "1..$n"
