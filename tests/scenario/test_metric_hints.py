# SPDX-License-Identifier: GPL-3.0-or-later
"""A wrong metric gets the nearest ones of its scenario, and a metric without a value gets the line that it needs."""
import re
import sqlite3
from contextlib import closing

from by_hand import metrics, scenario
from lab import banyan, check, end, run, says, write

CALLS = ("[scenario]\nreplications = 10\nduration = 20 s\n[network]\nlatency = 5 ms\n[overlay]\nnodes = 2\n"
         "[process client]\nnode = 0\n[process server]\nnode = 1\n[variant rpc]\nrpc.svc.server = server\n"
         "rpc-client.c.processes = client\nrpc-client.c.rpc = svc\n")


def offered(file, name):
    errors = banyan("check", file, "--set", f"scenario.answer={name}").stderr
    return re.findall(r"\w+_\w+", errors.partition(";")[2])


for typed, meant in [("worst_stall", "delivery_gap_max_ms"), ("max_upload", "upload_use_max"),
                     ("hop_count", "hops_mean"), ("loss_ratio", "delivery_ratio"), ("p95", "latency_p99_ms"),
                     ("latncy_max_ms", "latency_max_ms")]:
    names = offered(scenario(""), typed)
    check(meant in names and len(names) <= 5 and "rpc_" not in str(names), f"{typed} leads to {meant}", names)

for typed, meant in [("call_p99_ms", "rpc_latency_p99_ms"), ("response_time", "completion_mean_ms"),
                     ("latency", "rpc_latency_mean_ms")]:
    names = offered(write("calls.ini", CALLS), typed)
    foreign = [name for name in names if name.startswith(("latency_", "reach_", "consumer_"))]
    check(meant in names and not foreign, f"with calls, {typed} leads to {meant}", names)


def screen(metric):
    return " ".join(banyan("run", scenario(""), "-o", "plain", "--metric", metric).stdout.split())


for metric, section, line in [("path_length", "record", "shape = yes"),
                              ("fifo_violations", "record", "guarantees = yes"),
                              ("upload_use_max", "network", "upload = 10 Mbit/s"),
                              ("site_bytes", "network", "sites = 4"),
                              ("retransmissions", "protocol", "over = connection"),
                              ("detector_messages", "overlay", "detector = heartbeat")]:
    shown = screen(metric)
    value = metrics(f"[overlay] nodes = 4; [{section}] {line}").get(metric)
    check(line in shown and f"[{section}]" in shown and value is not None, f"{metric} needs {line}", (shown, value))

check("mesh-pull" in screen("request_timeouts"), "a metric of other protocols names them")

says(2, "upload_use", "a wrong quantity is searched like a metric", "check", scenario("[plot p] x = rank(upload)"))
says(0, "five publications", "a limit is not all that a utilization needs", "run", "-o", "single", "--metric",
     "upload_use_max", scenario("[network] upload = 10 Mbit/s; [workload w] publications = 1"))

CHURN = "[overlay] nodes = 8; [failure f] kind = churn; session = exponential(20 s); downtime = 1 s"
shown = " ".join(banyan("run", scenario(CHURN), "-o", "churn", "--metric", "interruption_ms").stdout.split())
check("not mid-stream" in shown and "at = 5 s" in shown and "interruption_ms" in metrics(CHURN + "; at = 5 s"),
      "churn from the start gets the line that gives it an interruption", shown)

run(scenario("[variant a] [variant b]"))
with closing(sqlite3.connect("out/results.db")) as db, db:
    db.execute("UPDATE meta SET value = '0.3.0' WHERE key = 'version'")
says(0, "an earlier version may not have measured it", "older results need new runs",
     "compare", "out", "--metric", "clustering")

for section in "nodes slow", "group few":
    says(2, "members = 2..2", f"in [{section}], the hint keeps node 2", "check", scenario(f"[{section}] nodes = 2"))
    says(2, "members = 1, 2", "and a list", "check", scenario(f"[{section}] nodes = 1, 2"))
says(2, "nodes = random(2)", "and a failure its count", "check", scenario("[failure f] kind = crash; members = 2"))

found = metrics("[group few] members = 2..2; [workload w] group = few")
check((found["deliveries"], found["latency_mean_ms"]) == (10, 20), "that line selects the end of the chain", found)
end()
