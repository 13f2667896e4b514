# SPDX-License-Identifier: GPL-3.0-or-later
"""A plug-in still loads if its keys overlap, with a note.  Its counter replaces a newer metric in all variants."""
import os
import shlex
import subprocess

from by_hand import scenario
from lab import HERE, banyan, check, end, equal, query, write

write("own.c", r"""
#include "protocol/protocol.h"
BANYAN_PLUGIN

typedef struct {
    SHARE share;
    uint32_t hops;
} Config;

static const Param params[] = {
    { "hops", PARAM_COUNT, FIELD(hops), "2", 0, 100, "hop limit", NULL },
    { "ttl", PARAM_COUNT, FIELD(hops), "2", 0, 100, "another name of hops", NULL },
    { "share", PARAM_SHARE, FIELD(share), "50 %", 0, 0, "not used", NULL },
    PARAM_END
};

static const MetricName counters[] = { { "missed_by_departure", "1", "own", BETTER_LOWER, 0, "own" }, METRIC_END };

static void publish(Node *self, const Message *message)
{
    node_counter_add(self, 0, 7);
    node_send_neighbors(self, NODE_NONE, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    node_deliver(self, message);
}

static const Protocol own = { .variant = { .name = "own", .params = params, .config_size = sizeof(Config) },
                              .counters = counters, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &own, NULL };
""")
GLIB = shlex.split(subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True))
FILE = scenario("[failure f] kind = crash; nodes = 1; at = 2005 ms; [variant flood] [variant own] protocol.kind = own")

for field, notes in ("float", 2), ("double", 0):
    subprocess.run([*shlex.split(os.environ.get("CC", "cc")), "-shared", "-fPIC", f"-DSHARE={field}",
                    f"-I{HERE}/../../sim", *GLIB, "own.c", "-o", "own.so"], check=True)
    done = banyan("run", FILE, "-o", field, "-j", 1, "--plugin", "./own.so", "--strict")
    names_both = "'share' and 'hops'" in done.stderr
    check(done.returncode == 0 and done.stderr.count("overwrite") == notes and names_both == bool(notes),
          f"a share in a {field} gets {notes} notes", done)

equal(query("double")("SELECT variant, value FROM metric JOIN run ON id = run WHERE name = 'missed_by_departure'"),
      [("own", 10 * 7)], "only the plug-in's variant has its counter")

write("metric.c", r"""
#include "metric/metric.h"
BANYAN_PLUGIN

static const MetricName names[] = { { DECLARED, "1", "own", BETTER_LOWER, 0, "own" }, METRIC_END };

static void report(const Observation *seen, Report *report)
{
    report_value(report, "case", 7);
}

static const Metric own = { .variant = { .name = "own" }, .names = names, .report = report };
const Metric *const banyan_metrics[] = { &own, NULL };
""")
for declared in "case", "other":
    subprocess.run([*shlex.split(os.environ.get("CC", "cc")), "-shared", "-fPIC", f'-DDECLARED="{declared}"',
                    f"-I{HERE}/../../sim", *GLIB, "metric.c", "-o", "metric.so"], check=True)
    options = "-j", 1, "--plugin", "./metric.so"
    done = banyan("run", scenario("[case calm] [case lossy] network.loss = 1 %"), "-o", "cases", *options)
    check(done.returncode == 2 and "'case' conflicts" in done.stderr,
          f"beside cases, a metric 'case' is refused if the plug-in declares '{declared}'", done)
    banyan("run", scenario("[variant flood]"), "-o", declared, *options)
    equal(query(declared)("SELECT value FROM metric WHERE name = 'case'"), [(7,)], "without cases, it is stored")
end()
