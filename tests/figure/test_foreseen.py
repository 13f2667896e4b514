# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` and `run` name a [plot] that cannot be drawn, and no other.  The runs and `plot` are the judges."""
import re
import shutil
from pathlib import Path

from lab import HERE, IDLE, SLOW, banyan, check, end, equal, run, write

STREAM = """[scenario]
defaults = 3
replications = 1
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 2
nodes = 7
[protocol]
kind = tree
[workload news]
kind = publish
publications = 6
"""
CALLS = """[scenario]
defaults = 3
replications = 1
duration = 3 s
[network]
latency = 5 ms
[overlay]
nodes = 2
[process client]
node = 0
[process server]
node = 1
[rpc api]
server = server
[rpc-client caller]
processes = client
rpc = api
"""
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 2500 ms\n"
SWEEP = "[sweep]\nnetwork.loss = 0 %, 10 %\nnetwork.latency = 10 ms, 20 ms\nzip = network.loss, network.latency\n"


def sections(figures):
    return "".join(f"[plot p{i}]\n{keys}\n" for i, keys in enumerate(figures))


def named(done):
    """The numbers of the sections that a command has named."""
    return {int(number) for number in re.findall(r"\[plot\s+p(\d+)\]", done.stdout + done.stderr)}


def check_against_plot(what, scenario, impossible, possible):
    write("s.ini", scenario + sections(impossible + possible))
    shutil.rmtree("out", ignore_errors=True)
    for command in (("check", "--strict"), ("run", "-o", "out", "-j", 1, "--format", "none")):
        done = banyan(command[0], "s.ini", *command[1:])
        equal((done.returncode, named(done)), (0, set(range(len(impossible)))), f"{command[0]} names them: {what}")

    if shutil.which("gnuplot"):
        banyan("plot", "out")
        drawn = {int(path.stem[1:]) for path in Path("out/plots").glob("p[0-9]*.svg")}
        equal(drawn, {len(impossible) + i for i in range(len(possible))}, f"and plot draws only the others: {what}")


check_against_plot("a stream", STREAM + SWEEP, [
    "y = rpc_calls", "y = completed_ratio", "y = recovery_ms", "y = stress_max", "y = delivery_ratio[group.none]",
    "x = upload_use_max", "x = time\ny = load_max", "x = time\ny = events", "x = time\ny = interruption_ms",
    "x = time\ny = completed_ratio", "x = time\ny = upload_queue_max_ms", "x = cdf(completion)", "x = cdf(upload_use)",
    "x = box(runs(detection_ms))", "x = difference", "curves = sets", "at = 5 %", "x = depth\nat = 0 %, 20 ms",
    "x = time\nx-range = 0 % .. 50 %", "y = latency_p99_ms\ny-range = 0 B .. 9 B",
    "x = network.loss\nx-range = 0 s .. 1 s",
], ["x = time\ny = hops_mean\nx-range = 0 s .. 3 s", "x = depth\nat = 10 %, 20 ms",
    "y = delivery_ratio[workload.news]"])

check_against_plot("calls", CALLS, [
    "y = delivery_ratio", "y = latency_p99_ms", "x = depth", "x = cdf(latency)", "x = time\ny = completion_p99_ms",
    "y = queue_depth_max", "x = overlay\ny = latency", "x = section\ny = messages", "y = rpc_calls[none]",
    "y = zmq_dropped", "y = load_gini", "y = useful_ratio", "y = rpc_published[apis]", "y = rpc_published[server]",
    "y = failure_g_nodes", "x = sequence\nfrom = 9 s", "x = time\ny = publications", "y = messages[class.slow]",
    "y = bars(completion_mean_ms)\ny-range = 0 B .. 1 B", "x = variant\ny = rpc_calls\nx-range = 0 s .. 1 s",
], ["x = time", "x = section\ny = rpc_calls", "x = time\ny = rpc_queued"])

check_against_plot("variants without series", STREAM + CRASH + "[record]\nseries = no\n[nodes low]\nmembers = 3..6\n"
                   "[variant late]\nscenario.deadline = 1 s\n"
                   "[variant all]\noverlay.kind = complete\nprotocol.kind = flood\n", [
                       "x = time", "x = time\ny = messages", "x = depth", "x = difference\nvariants = all",
                       "y = overlay_components\ncurves = sets",
                   ], ["x = difference", "y = delivery_ratio\ncurves = sets"])

check_against_plot("a crash", STREAM + CRASH,
                   ["x = time\ny = interruption_ms, messages", "y = detection_ms", "y = delivery_ratio_after"],
                   ["x = time\ny = interruption_ms"])

check_against_plot("a crash at the start", STREAM + CRASH.replace("2500 ms", "0 s"),
                   ["y = interruption_ms", "x = time\ny = missed_share", "y = catch_up_mean_ms", "y = retransmissions",
                    "y = delivery_ratio_before", "y = delivery_ratio_end", "y = delivery_drop_ms",
                    "y = delivery_gap_max_ms", "y = failure_f_crashd", "y = failure_f_cut_share"],
                   ["y = missed_by_departure", "y = outage_ms", "y = failure_f_crashed", "y = failure_f_downs"])

check_against_plot("a crash after the stream", STREAM + CRASH.replace("2500 ms", "5500 ms"),
                   ["y = interruption_ms", "y = delivery_ratio_during"], ["y = delivery_ratio_before"])

CHURN = "[failure f]\nkind = churn\nsession = 9 s\ndowntime = 1 s\nat = 1500 ms\n"
check_against_plot("endless churn", STREAM + CHURN, ["y = recovery_ms", "y = delivery_ratio_after"],
                   ["y = delivery_ratio_during"])

check_against_plot("a point without the data", STREAM + CRASH + "[sweep]\nfailure.f.at = 0 s, 2500 ms\n", [
    "x = cdf(runs(delivery_ratio_during))\nat = 0 s",
    "x = time\ny = missed_share\nat = 0 s", "x = section\ny = delivery_ratio_before\nat = 0 s",
], ["x = variant\ny = interruption_ms\nat = 2500 ms", "y = interruption_ms\nat = 0 s",
    "x = failure.f.at\ny = interruption_ms\nat = 0 s"])

check_against_plot("a value of two keys",
                   STREAM + CRASH + "[sweep]\nfailure.f.at = 0 s, 2500 ms\nnetwork.access = 0 s, 1 ms\n",
                   ["x = time\ny = missed_share\ncurves = network.access\nat = 0 s"],
                   [f"x = time\ny = missed_share\n{role} = failure.f.at\nat = 0 s" for role in ("curves", "panels")])

DYNAMIC = "[variant v]\noverlay.kind = hyparview\nprotocol.kind = plumtree\n"
check_against_plot("a dynamic overlay", STREAM + DYNAMIC, ["y = retransmissions", "y = repairs"], ["y = detections"])

check_against_plot("parts", STREAM + "[nodes low]\nmembers = 3..6\n[link 0-1]\nlatency = 1 ms\n", [
    "y = link_messages[link.0-2]", "y = delivery_ratio[protocol.tree]", "y = delivery_ratio[group.a.b]",
    "x = time\ny = delivery_ratio[workload.news]", "x = time\ny = messages[nodes.low]",
    "x = time\ny = messages\ncurves = sets", "x = time\ny = available\npanels = sets",
    "x = cdf(runs(events))\ncurves = sets", "y = missed_by_departure", "y = events[nodes.low]",
    "x = section\ny = events", "y = delivery_ratio_end",
], ["y = link_messages[link.0-1]", "x = time\ny = hops_mean[nodes.low]", "x = time\ncurves = sets"])

SECOND = "[rpc-client second]\nprocesses = client\nrpc = api\n"
check_against_plot("sections", CALLS + SECOND + "[nodes one]\nmembers = 0..0\n", [
    "y = completed_ratio[api]", "y = rpc_calls[api]", "y = rpc_executions[caller]", "y = rpc_calls[callers]",
    "y = rpc_published[none]", "x = time\ny = rpc_queued[none]", "x = rpc_latency_p99_ms\ny = rpc_calls",
    "x = cdf(runs(rpc_latency_p50_ms))", "y = consumer_taken", "curves = sets", "y = rpc_calls\ncurves = sets",
    "y = bytes_per_byte", "y = out_degree_max", "x = cdf(stretch)", "y = rpc_calls[caller",
], ["x = rpc_latency_p99_ms[second]\ny = rpc_calls", "x = rpc_utilisation\ny = rpc_calls", "y = rpc_latency_p99_ms"])

check_against_plot("a carrier", STREAM + "[variant v]\nprotocol.over = zeromq\n",
                   ["y = zmq_received", "y = completed_ratio", "y = connection_share", "y = rpc_published",
                    "y = detections", "y = overloaded_nodes"], ["y = zmq_published"])

PROCESSES = CALLS[:CALLS.index("[rpc api]")]
check_against_plot("no answers", PROCESSES + """[zmq out]
processes = client
type = PUSH
connect = server.in
[zmq in]
processes = server
type = PULL
bind = server.in
[producer p]
processes = client
to = out
[consumer c]
processes = server
from = in
[process listener]
node = 1
[process talker]
node = 0
[socket-server sink]
processes = listener
answer = none
[socket-client talk]
processes = talker
server = sink
""", ["y = zmq_requests", "y = zmq_round_trip_mean_ms[out]", "y = zmq_missed_full", "y = socket_round_trip_mean_ms",
      "y = socket_published[talk]"], ["y = zmq_published[out]", "y = socket_published[stream]"])

check_against_plot("nothing to deliver", IDLE, ["x = variant", "x = time"], ["y = events"])

check_against_plot("many nodes", STREAM.replace("= 7", "= 10001").replace("= 6", "= 1"), ["y = stretch_mean"], [])

for nodes, is_recorded in (10000, True), (10001, False):
    write("s.ini", STREAM.replace("= 7", f"= {nodes}").replace("= 6", "= 1") + sections(["x = overlay"]))
    has_links = bool(run("s.ini", "-j", 1)("SELECT 1 FROM link LIMIT 1"))
    equal((has_links, not named(banyan("check", "s.ini"))), (is_recorded, is_recorded), f"an overlay of {nodes} nodes")

BYTES = "0 B .. 9 kB"
VARIANTS = "[variant a]\n[variant b]\noverlay.arity = 3\n"
check_against_plot("ranges", STREAM + VARIANTS + "[sweep]\nnetwork.loss = 0 %, 9 %\n", [
    f"x-range = {BYTES}", f"y-range = {BYTES}", f"x = variant\nx-range = {BYTES}", f"x = section\nx-range = {BYTES}",
    f"x = difference\ny = latency_p99_ms\ny-range = {BYTES}", f"y = bars(bytes_per_byte)\ny-range = {BYTES}",
    f"x = time\ny = messages\ny-range = {BYTES}", f"x = time\ny = latency_p99_ms, bytes\ny-range = {BYTES}",
    f"y = latency_p99_ms, hops_mean\ny-range = {BYTES}", "y = hops_mean, bytes\ny-range = auto, 0 s .. 1 s",
    f"x = cdf(latency)\ny-range = {BYTES}", f"x = box(latency)\ny-range = {BYTES}",
    f"x = rank(load)\nx-range = {BYTES}", f"x = histogram(runs(latency_p99_ms))\nx-range = {BYTES}",
], [
    "x-range = 0 % .. 9 %\ny-range = 0 % .. 100 %", f"y = latency_p99_ms, bytes\ny-range = {BYTES}",
    f"x = time\ny = bytes\ny-range = {BYTES}", f"y = bars(bytes)\nx-range = {BYTES}",
    "x = difference\ny-range = -9 % .. 9 %", "x = cdf(latency)\nx-range = 0 s .. 1 s\ny-range = 0 % .. 50 %",
])

check_against_plot("an answer", STREAM.replace("[network]", "answer = bytes\n[network]"),
                   ["y-range = 0 s .. 1 s"], [f"y-range = {BYTES}"])

summary = STREAM + "[sweep]\nnetwork.loss = 0 %, 9 %\n[plot summary]\nx-range = "
for limits, is_named in ((BYTES, True), ("0 % .. 9 %", False)):
    done = banyan("check", write("s.ini", f"{summary}{limits}\n"))
    equal("does not suit" in " ".join(done.stdout.split()), is_named, f"the x axis of the summary: {limits}")

if shutil.which("gnuplot"):
    write("s.ini", STREAM + "[nodes low]\nmembers = 3..6\n" + sections(["x = time\ny = messages[nodes.low]"]))
    banyan("run", "s.ini", "-o", "part", "-j", 1, "--format", "none")
    done = banyan("plot", "part")
    said = " ".join((done.stdout + done.stderr).split())
    check("or write messages" in said and "--update" not in said, "plot advises no run for what none records", said)


def check_no_false_note(what, scenario):
    """Asks for every metric and series that the runs have."""
    rows = run(write("s.ini", scenario), "-j", 1, "--replications", 1)
    stored = [name for name, in rows("SELECT DISTINCT name FROM metric WHERE value NOT NULL")]
    series = [name for name, in rows("SELECT DISTINCT name FROM series")]
    figures = [f"y = {name}" for name in stored] + [f"x = time\ny = {name}" for name in series]
    figures += [f"x = cdf(runs({name}))" for name in stored]
    done = banyan("check", write("all.ini", scenario + sections(figures)))
    check(stored and done.returncode == 0 and not named(done), f"no note on what the runs have: {what}",
          str([figures[i] for i in named(done)]) + done.stderr[:300])


VARIED = {
    "limits": "network.upload = 1 Mbit/s\nnetwork.download = 1 Mbit/s\nnetwork.processing = 1 ms\nnetwork.sites = 2\n"
              "network.site-upload = 9 Mbit/s\nnetwork.site-download = 9 Mbit/s",
    "rate": "network.rate = 1 Mbit/s\nnetwork.burst = 9 kB\nnetwork.send-processing = 1 ms",
    "repair": "protocol.repair = grandparent\nrecord.shape = yes\nrecord.guarantees = yes",
    "connections": "protocol.over = connection",
    "carried": "protocol.over = zeromq",
    "streams": "protocol.over = stream",
    "queues": "protocol.over = queue",
    "carrying calls": "protocol.over = rpc",
    "routers": "network.latency = waxman(routers = 20, width = 9 ms)\n"
               "overlay.detector = heartbeat\nprotocol.kind = flood",
    "dynamic": "overlay.kind = hyparview\nprotocol.kind = plumtree",
}
for name, keys in VARIED.items():
    check_no_false_note(name, f"{STREAM}{CRASH}[variant v]\n{keys}\n")
check_no_false_note("no failure", STREAM)
check_no_false_note("late joins", f"{STREAM}[variant v]\noverlay.join = uniform(0 s, 3 s)\nprotocol.recover = yes\n"
                                  "protocol.repair = grandparent\n")
check_no_false_note("a restart", f"{STREAM}{CRASH}recover-after = 1 s\n[variant v]\nprotocol.recover = yes\n")
check_no_false_note("calls", CALLS + CRASH)
check_no_false_note("two servers", CALLS.replace("server = server", "server = server, client"))
check_no_false_note("a short stream", STREAM.replace("= 6", "= 2") + f"[variant v]\n{VARIED['limits']}\n")
check_no_false_note("a detector without a crash", f"{STREAM}[failure f]\nkind = pause\nnodes = 1\nat = 1 s\n"
                                                  "[variant v]\noverlay.detector = heartbeat\n")
check_no_false_note("a pruned tree", f"{STREAM}group = g\n[group g]\nmembers = 3..6\n"
                                     "[variant v]\nprotocol.prune = yes\n")
check_no_false_note("spam", f"{IDLE}[failure f]\nkind = spammer\nnodes = 1\nrate = 5 /s\n")
check_no_false_note("loss on a dynamic overlay", f"{STREAM}{DYNAMIC}network.loss = 5 %\n")

FAILURES = {
    "arrivals": "rate = 2 /s\nsession = 2 s", "attack": "count = 2\nevery = 2 s",
    "churn": "session = 2 s\ndowntime = 1 s",
    "correlated": "interval = 3 s\ncommon = 50 %\ndowntime = 1 s", "crash": "fraction = 30 %",
    "delayer": "nodes = 1\ndelay = 1 s", "flap": "up = 1 s\ndown = 1 s", "free-rider": "nodes = 1",
    "link-cut": "fraction = 30 %", "mute": "nodes = 1", "partition": "fraction = 30 %", "pause": "nodes = 1",
    "region": "below = 1", "slow": "nodes = 1\nfactor = 2", "spike": "factor = 2\nlasting = 1 s",
}
for kind, keys in FAILURES.items():
    for at in ("0 s", "1500 ms"):
        check_no_false_note(f"{kind} at {at}", f"{STREAM}[failure f]\nkind = {kind}\nat = {at}\n{keys}\n")

QUICK = ("socket-crash", "amqp-topics", "zeromq-pub-sub", "mq-leaf-hub-hq", "routed-calls")
for example in sorted((Path(HERE).parents[1] / "scenarios/ipc").glob("*.ini")):
    if SLOW or example.stem in QUICK:
        check_no_false_note(example.stem,
                            re.sub(r"(?ms)^\[expect .*?(?=^\[|\Z)", "", example.read_text(encoding="utf-8")))
end()
