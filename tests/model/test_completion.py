# SPDX-License-Identifier: GPL-3.0-or-later
"""completed_ratio and completion_mean_ms against values computed by hand, and the places that show them."""
import os
import subprocess
from pathlib import Path

from lab import HERE, check, end, equal, says, text, write
from rows import LEADING, cells_of, compared_metrics, run, values

HEAD = "[scenario]\nduration = 20500 ms\ndrain = 0 s\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 3\n" \
       "[process a]\nnode = 1\n[process b]\nnode = 2\n"
CALLS = "[rpc r]\nserver = b\nservice-time = 100 ms\n[rpc-client c]\nprocesses = a\nrpc = r\ncalls = 10\n"
TRAFFIC = "[producer p]\nprocesses = a\nto = {0}\nstart = 1 s\n[consumer c]\nprocesses = b\nfrom = {1}\n" \
          "service-time = 100 ms\n"
SOCKETS = "[zmq out]\nprocesses = a\ntype = {0}\nbind = a.out\n[zmq in]\nprocesses = b\ntype = {1}\nconnect = a.out\n"
PIPE = SOCKETS.format("PUSH", "PULL") + TRAFFIC.format("out", "in")
QUEUE = "[queue q]\nnode = 1\n" + TRAFFIC.format("q", "q")
OPEN = "rpc-client.c.loop=open"
NEW_METRICS = "completed_ratio completion_mean_ms producer_planned producer_unfinished producer_interrupted " \
              "producer_unattempted producer_unfinished_max_s rpc_planned rpc_unfinished rpc_interrupted " \
              "rpc_unattempted zmq_requests zmq_replies zmq_round_trip_mean_ms due_to_done_mean_ms " \
              "received_ratio work_planned work_completed work_refused completed_per_s consumer_planned".split()


def outage(node: int, downtime: str = "") -> str:
    return f"[failure x]\nkind = crash\nnodes = {node}\nat = 3500 ms\n" + (downtime and f"recover-after = {downtime}\n")


def expect(what: str, sections: str, ratio: float | None, mean: float | None, *settings: str) -> None:
    _, rows = run(write("s.ini", HEAD + sections), *(f"--set={setting}" for setting in settings))
    wanted = tuple(value and round(value, 6) for value in (ratio, mean))
    equal(values(rows, "completed_ratio", "completion_mean_ms"), [wanted], what)


def calls() -> None:
    """A call takes 10 + 100 + 10 ms.  An open loop plans them for 1 s, 2 s, and so on."""
    expect("all calls succeed", CALLS, 1, 120)
    expect("calls after the end are not planned", CALLS, 1, 120, OPEN, "rpc-client.c.calls=1000")
    expect("in a closed loop, call 171 is the last", CALLS, 170 / 171, 120, "rpc-client.c.calls=4e9",
           "rpc-client.c.arrivals=0 s")
    expect("five calls fail", CALLS + outage(2, "5 s"), 5 / 10, 120, OPEN, "rpc-client.c.deadline=500 ms")
    expect("the fourth call blocks the other six", CALLS + outage(2), 3 / 10, 120)
    expect("a dead caller misses 17 of 20", CALLS + outage(1), 3 / 20, 120, OPEN, "rpc-client.c.calls=1000")
    expect("a restarted caller makes the call of 4 s at 8.5 s", CALLS + outage(1, "5 s"), 1, 120 + 4500 * 7 / 10, OPEN)
    expect("in a closed loop, only the call of 4.36 s is late", CALLS + outage(1, "5 s"), 1, 120 + 4140 / 10)
    expect("an outage between two calls delays none", CALLS + outage(1, "200 ms"), 1, 120, OPEN)
    expect("a call at the end of the run does not count", CALLS, 1, 120, OPEN, "scenario.duration=10 s")
    expect("in a closed loop, it would have called every 1.12 s", CALLS + outage(1), 3 / 18, 120,
           "rpc-client.c.calls=1000")
    expect("a caller that crashes in its third call, at 3.3 s, makes the call of 4.3 s at 8.3 s",
           CALLS + outage(1, "5 s").replace("3500", "3300"), 9 / 10, 120 + 4000 / 9)
    expect("a reissued call completes once", CALLS + "[failure x]\nkind = process-crash\ntarget = b\nat = 5 s\n"
           "until = 6 s\n", 1, 140, "rpc.r.transport=stream", "rpc-client.c.calls=1", "rpc-client.c.reissue=always")


def messages() -> None:
    """A message takes 10 ms to the consumer, which needs 100 ms.  They are planned for 1 s, 2 s, and so on."""
    expect("a pipeline", PIPE, 1, 110)
    expect("a queue on the node of the producer", QUEUE, 1, 110)
    expect("message k waits for k - 1 others", PIPE, 1, 10 + 100 * 5.5, "producer.p.arrivals=0 s")
    expect("three of 5 s fit into the run", PIPE, 3 / 10, 10 + 5000 + 4000, "consumer.c.service-time=5 s")
    expect("rejected messages", QUEUE, 0, None, "consumer.c.reject-rate=100 %")
    expect("a dead producer misses 17 of 20", PIPE + outage(1), 3 / 20, 110, "producer.p.count=1000")
    _, rows = run("s.ini", "--set=producer.p.count=4e9", "--set=producer.p.arrivals=1 us", "--set=failure.x.at=500 ms")
    equal(values(rows, "producer_planned"), [19.5e6], "or one per microsecond from 1 s to the end")
    expect("two bursts of five are planned", PIPE + outage(1), 3 / 10, 110, "producer.p.count=1000",
           "producer.p.burst=5", "producer.p.burst-every=10 s")

    restart = "[failure x]\nkind = process-crash\ntarget = {}\nat = {} ms\nuntil = {} ms\n"
    expect("a restarted producer sends the message of 4 s at 9.5 s", QUEUE + restart.format("a", 3500, 8500), 1,
           110 + 5500 * 7 / 10)
    expect("it is not early after a short outage", QUEUE + restart.format("a", 3200, 3400), 1, 110,
           "producer.p.start=0 s", "process.a.start=1 s")
    expect("and delays the next burst like the rest of this one", QUEUE + restart.format("a", 3500, 4500), 1,
           110 + 1500 * 7 / 10, "producer.p.burst=5", "producer.p.burst-every=10 s")
    expect("a message at the end of the run does not count", PIPE, 1, 110, "scenario.duration=10 s")
    expect("a message is lost with its consumer", QUEUE + restart.format("b", 3050, 3500), 9 / 10, 110)
    # After the restart, the consumer needs three round trips: to connect, to open the queue, and to get the message.
    expect("or is finished after its redelivery", QUEUE + restart.format("b", 3050, 3500), 1,
           (9 * 110 + 500 + 60 + 100) / 10, "consumer.c.ack=manual")
    expect("calls and messages together", CALLS + PIPE, 1, 115)
    expect("also in sections of the same name", CALLS + PIPE.replace("producer p", "producer c"), 1, 115)


def warmup() -> None:
    note = "warmup: has no effect on the metrics of the communication models"
    screen, rows = run(write("s.ini", HEAD + CALLS), "--strict")
    check(note not in screen, "no note without a warm-up", screen)
    screen, warm = run("s.ini", "--set=scenario.warmup=5 s", "--strict")
    check(note in screen, "a note says that a warm-up excludes no calls", screen)
    metrics = [name for name in rows[0] if name.startswith(("rpc_", "complet", "packet"))]
    equal(values(warm, *metrics), values(rows, *metrics), "which is true")


def several_receivers() -> None:
    expect("publish-subscribe", SOCKETS.format("PUB", "SUB") + TRAFFIC.format("out", "in"), 1, 110)

    broker = HEAD + "[broker r]\n[exchange r.x]\n[amqp-queue r.one]\n[amqp-queue r.two]\n" \
        "[binding one]\nsource = r.x\ndestination = r.one\nkey = k\n" \
        "[binding two]\nsource = r.x\ndestination = r.two\n" + TRAFFIC.format("r.x\nkeys = k", "r.one")
    for kind, key, unwanted in ("direct", "other", None), ("direct", "k", 0), ("topic", "*", 0), ("fanout", "o", 0):
        _, rows = run(write("s.ini", broker), f"--set=exchange.r.x.type={kind}", f"--set=binding.two.key={key}")
        equal(values(rows, "completed_ratio", "work_unwanted"), [(1, unwanted)],
              f"a {kind} exchange with a second binding '{key}'")


def comparison() -> None:
    run(f"{HERE}/cases/rpc-against-queue.ini", replications=5)
    equal(compared_metrics(), LEADING, "they lead")
    _, time = cells_of("compare", "out", "--details")[0]
    sentence = text("compare", "out", "--details").partition("─")[0].rpartition("There is")[2]    # both complete all
    check("100.0" in sentence and time[3].startswith("+"), "compare shows them", (sentence, time))
    check(text("plot", "out").startswith("out/plots/summary.svg"), "the summary is the first figure")
    drawn = Path("out/plots/data/summary.tsv").read_text(encoding="utf-8")
    check(all(metric in drawn for metric in LEADING), "it has all panels", drawn)

    screen, _ = run(write("s.ini", HEAD + QUEUE + "[variant get]\n[variant poll]\nconsumer.c.mode = poll\n"))
    check("get 10 100.0 110 1.00" in screen, "variants of one model have the same columns", screen)

    run(write("s.ini", HEAD + "[variant rpc]\nrpc.r.server = b\nrpc-client.c.processes = a\nrpc-client.c.rpc = r\n"
              "[variant socket]\nsocket-server.s.process = b\nsocket-client.c.processes = a\n"
              "socket-client.c.server = s\n"), replications=2)
    equal(compared_metrics(), LEADING, "so have calls and sockets")


def own_names() -> None:
    """Neither a scenario nor a plug-in can take the name of such a metric."""
    scenario = HEAD + CALLS + SOCKETS.format("REQ", "REP") + TRAFFIC.format("out", "in") + outage(2)
    _, (row,) = run(write("s.ini", scenario))
    equal([name for name in NEW_METRICS if name not in row], [], "this scenario has all new metrics")

    for name in NEW_METRICS:
        own = write("own.ini", f"{scenario}[metric {name}]\nof = rpc_calls\nper = rpc_calls\n")
        says(2, f"'my_{name}'", f"a section [metric {name}] is refused", "check", own)

    write("own.c", '#include "metric/metric.h"\nBANYAN_PLUGIN\nstatic const MetricName names[] = { ' +
          "".join(f'{{ "{name}", "1", "own", BETTER_LOWER, 0, "seven" }}, ' for name in NEW_METRICS) +
          "METRIC_END };\nstatic void report(const Observation *seen, Report *out) "
          "{ for (const MetricName *m = names; m->name; m++) report_value(out, m->name, 7); }\n"
          'static const Metric own = { .variant = { .name = "own", .summary = "a test", .source = "a test" }, '
          ".names = names, .report = report };\nconst Metric *const banyan_metrics[] = { &own, NULL };\n")
    glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../sim", *glib,
                    "own.c", "-o", "own.so"], check=True)
    says(2, f"'{NEW_METRICS[0]}' is built in", "so is a plug-in with such metrics", "check", "s.ini", "--plugin",
         "./own.so")


for test in calls, messages, warmup, several_receivers, comparison, own_names:
    test()
end()
