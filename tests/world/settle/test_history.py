# SPDX-License-Identifier: GPL-3.0-or-later
"""A plug-in reports when its nodes start and stop.  The oracles are the closed forms of stationary churn."""
import math
import os
import subprocess

from lab import HERE, NETWORK, banyan, check, end, equal, says, write

SETTLE = 60
NODES = 2000
write("clock.c", r"""#include <stdio.h>
#include "protocol/fail.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN

static void tell(const Node *self, const char *what)
{
    FILE *file = fopen("clock.txt", "a");
    fprintf(file, "%s %u %.9f\n", what, node_id(self), (double)node_now(self) / SIM_S);
    fclose(file);
}

static void start(Node *self) { tell(self, "start"); }
static void stop(Node *self) { tell(self, "stop"); }
static void fail(Node *self) { node_fail(self, "broken"); }
static void publish(Node *self, const Message *message) { tell(self, "publish"); }
static void receive(Node *self, NodeId from, const Message *message) {}

static const Protocol timed = { .variant = { .name = "timed", .summary = "reports its clock" },
                                .start = start, .stop = stop, .publish = publish, .receive = receive };
static const Protocol broken = { .variant = { .name = "broken", .summary = "fails at its start" },
                                 .start = fail, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &timed, &broken, NULL };
""")
flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([*os.environ.get("CC", "cc").split(), "-shared", "-fPIC", f"-I{HERE}/../../../sim", *flags,
                "-o", "clock.so", "clock.c"], check=True)
RUN = ("run", "clock.ini", "--plugin", "./clock.so", "-o", "out", "--fresh", "--format", "none")


def calls(failure):
    """Returns (node, time on the plug-in's clock) for each kind of call."""
    write("clock.txt", "")
    write("clock.ini", NETWORK + f"[scenario]\nreplications = 1\nsettle = {SETTLE} s\nduration = 30 s\n"
          f"[overlay]\nkind = ring\nnodes = {NODES + 1}\n[protocol]\nkind = timed\n"
          "[workload w]\nkind = publish\npublications = 1\nstart = 2 s\n"
          "[failure f]\nspare = source\nkind = " + failure.replace("; ", "\n") + "\n")
    done = banyan(*RUN)
    assert done.returncode == 0, done.stderr

    found = {"start": [], "stop": [], "publish": []}
    with open("clock.txt", encoding="utf-8") as file:
        for what, node, time in map(str.split, set(file)):
            found[what].append((int(node), float(time)))
    return {what: sorted(pairs) for what, pairs in found.items()}


def sessions(found):
    return [(begin, finish) for (node, begin), (_, finish) in zip(found["start"], found["stop"]) if node]


def check_counts(counts, mean, what):
    """Allows four standard deviations of a Poisson count; these counts vary no more than that."""
    check(all(abs(count - mean) < 4 * math.sqrt(mean) for count in counts), what, f"{counts}, wanted {mean}")


# Each has 50 joins per second and a mean session of 10 s.  By Little's law, 500 nodes are up.
for failure in ("churn; session = 10 s; downtime = 30 s",
                "churn; session = uniform(5 s, 15 s); downtime = exponential(30 s)",
                "arrivals; rate = 50 /s; session = 10 s",
                "arrivals; rate = 50 /s; session = exponential(10 s)"):
    spans = sessions(calls(failure))
    instants = range(-SETTLE, 20, 5)
    check_counts([sum(a <= time < b for a, b in spans) for time in instants], 500, f"{failure}: nodes that are up")
    check_counts([sum(time < a <= time + 5 for a, _ in spans) for time in instants], 250, "joins in 5 s")
    if "session = 10 s" in failure:
        equal({round(b - a, 6) for a, b in spans if -SETTLE < a < 0}, {10}, "sessions keep their length across time 0")

for key, first in (("begin = up", 10), ("at = 1 s", 1)):
    found = calls("churn; session = 10 s; downtime = 30 s; " + key)
    equal(min(finish for _, finish in sessions(found)), first, f"churn with {key} does not run before time 0")

equal((found["start"][0], found["publish"]), ((0, -SETTLE), [(0, 2)]), "the clock reads 0 when settling ends")
says(2, "node 0 at -60 s: broken", "an error has the scenario time", *RUN, "--set=protocol.kind=broken")
end()
