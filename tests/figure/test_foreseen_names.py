# SPDX-License-Identifier: GPL-3.0-or-later
"""Among the names in a [plot] that depend on keys or on other sections, `check` notes just those that no run stores."""
import os
import re
import subprocess

from lab import HERE, banyan, check, end, equal, run, write

TREE = """[scenario]
defaults = 3
{}
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 2
nodes = 7
[protocol]
kind = tree
[workload news]
"""
STREAM = TREE.format("") + "kind = publish\npublications = 6\n"
HOSTS = """[scenario]
defaults = 3
duration = 3 s
[network]
latency = 5 ms
[overlay]
nodes = 3
[process a]
node = 0
[process b]
node = 1
[process c]
node = 2
"""


def noted(scenario, figures, *options):
    """The figures on which `check` has a note."""
    sections = "".join(f"[plot p{i}]\n{keys}\n" for i, keys in enumerate(figures))
    done = banyan("check", write("plots.ini", scenario + sections), *options)
    assert done.returncode == 0, done.stderr
    return {figures[int(i)] for i in re.findall(r"\[plot\s+p(\d+)\]", done.stdout + done.stderr)}


def check_names(what, scenario, names, *options):
    rows = run(write("s.ini", scenario), "-j", 1, "--replications", 1, *options)
    stored = {name for name, in rows("SELECT DISTINCT name FROM metric WHERE value NOT NULL")}
    missing = {f"y = {name}" for name in names if name not in stored}
    differences = noted(scenario, [f"y = {name}" for name in names], *options) ^ missing
    check(not differences, what, f"silent: {sorted(differences & missing)}; false: {sorted(differences - missing)}")
    return stored


def in_brackets(metrics, objects):
    return [f"{metric}[{name}]" for metric in metrics.split() for name in objects.split()]


# ---- failures ----

ENDINGS = """nodes downs down_share weight_share domains arrivals_per_s refused up_at_begin session_mean_ms fallen
trace_nodes trace_departures downtime_mean_ms interval_ms common shocks largest_shock crashed crashed_share delayers
links up_mean_ms down_mean_ms free_riders cut_share mute_nodes trace_cuts largest_part links_between sources_apart
paused region_share slow_nodes spammers spikes lasting_mean_ms""".split()
FAILURES = [
    "arrivals\nrate = 2 /s\nsession = 1 s", "arrivals\nrate = 2 /s\nsession = 1 s\nbegin = down",
    "attack\ncount = 2", "attack\nbudget = 50 %",
    "churn\nsession = 1 s\ndowntime = 1 s", "churn\nsession = 1 s\ndowntime = 1 s\nbegin = up\ndomains = 3",
    "churn\ntrace = nodes.trace", "correlated\ninterval = 2 s\ncommon = 50 %\ndowntime = 1 s",
    "crash\ncount = 2", "crash\nfraction = 50 %", "crash\nprobability = 99 %\nspare = none", "crash\nnodes = 1",
    "crash\nnodes = 1..4\nfraction = 50 %", "crash\ncount = 1\ndomains = 3", "crash\nfraction = 50 %\ndomains = 3",
    "delayer\nnodes = 1\ndelay = 1 s", "flap\nup = 1 s\ndown = 1 s", "free-rider\nnodes = 1", "host-crash\ntarget = n1",
    "link-cut\nfraction = 30 %", "link-cut\nlinks = 0-1", "link-down\ntarget = 0-1", "mute\nnodes = 1",
    "partition\nfraction = 30 %", "partition\nnodes = 1", "partition\ntrace = parts.trace",
    "pause\nnodes = 1", "pause\ncount = 1\ndomains = 3", "region\nbelow = 1", "region\nbelow = 1\neffect = isolate",
    "slow\nnodes = 1\nfactor = 2", "spammer\nnodes = 1\nrate = 5 /s",
    "spike\nfactor = 2", "spike\nfactor = 2\nlasting = 1 s",
]
write("nodes.trace", "0 1 JOIN\n0 2 JOIN\n1 1 LEAVE\n1 2 LEAVE\n2 1 JOIN\n9 2 JOIN\n")
write("parts.trace", "1 0 DISCONNECT_NODETYPES 0 1\n2 0 CONNECT_NODETYPES 0 1\n")


def check_endings(what, scenario, failure):
    names = [f"failure_f_{ending}{suffix}" for ending in ENDINGS for suffix in ("", "_asked")]
    stored = check_names(f"{what}{failure}".replace("\n", ", "), f"{scenario}[failure f]\nkind = {failure}\n", names)
    assert {name for name in stored if name.startswith("failure_f_")} <= set(names)


for failure in FAILURES:
    check_endings("", STREAM, failure)

COMPLETE = STREAM.replace("kary-tree\narity = 2", "complete").replace("= tree", "= flood")
check_endings("complete overlay: ", COMPLETE, "flap\nup = 1 s\ndown = 1 s")
check_endings("complete overlay: ", COMPLETE, "partition\nfraction = 30 %")
check_endings("weights: ", STREAM.replace("nodes = 7", "nodes = 7\nweights = uniform(1, 2)"), "crash\ncount = 2")

for failure in ("fraction = 0 %", "nodes = 0\nfraction = 50 %\nspare = source",
                "nodes = 0, 0\nfraction = 50 %\nspare = source"):
    scenario = f"{STREAM}[failure f]\nkind = crash\n{failure}\n"
    ending = "crashed" if "spare" in failure else "crashed_share"
    check_names(f"a crash of no node has {ending}", scenario, [f"failure_f_{ending}"])

# ---- recovery ----

RECOVERY = ["recovery_ms", "recovered_share", "outage_ms", "delivery_ratio_during", "delivery_ratio_after"]


def crash(at):
    return f"[failure f]\nkind = crash\nnodes = 6\nat = {at}\nrecover-after = 100 ms\n"


check_names("a crash after the stream", STREAM + crash("5500 ms"), RECOVERY + ["delivery_ratio_before"])
check_names("a crash just before the last publication", STREAM + crash("4800 ms"), RECOVERY[:3])
check_names("a crash at the last publication", STREAM + crash("5 s"), RECOVERY[1:3])
WARM = STREAM.replace("\n\n", "\nwarmup = 2 s\n")
check_names("a crash in the warm-up", WARM + crash("1500 ms"), RECOVERY)
check_names("a crash at the end of the warm-up", WARM + crash("2 s"), RECOVERY[1:3])
check_names("endless churn, and a crash after the stream", STREAM + crash("5500 ms") +
            "[failure g]\nkind = churn\nsession = 2 s\ndowntime = 1 s\nat = 1500 ms\n", RECOVERY[:3])
check_names("random intervals, and a crash after the run",
            STREAM.replace("\n\n", "\nduration = 9 s\n") + "interval = exponential(1 s)\n" + crash("10 s"), RECOVERY)

flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-std=gnu11", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags, "-o",
                "metronome.so", f"{HERE}/../analysis/metronome.c"], check=True)
for at in ("19950 ms", "40500 ms"):
    check_names(f"a plug-in publishes until 40 s, and a node crashes at {at}",
                TREE.format("") + "kind = metronome\n" + crash(at), RECOVERY, "--plugin", "./metronome.so")

# ---- groups, detection and utilization ----

OF_GROUPS = ["all_topics_ratio", "all_topics_p50_ms", "first_delivery_share", "first_delivery_mean_ms"]
for keys in ("", "topics = 2", "join = 2500 ms"):
    check_names(f"a group with '{keys}'", f"{STREAM}group = g\n[group g]\nmembers = 3..6\n{keys}\n", OF_GROUPS)

DETECTOR = STREAM.replace("nodes = 7", "nodes = 7\ndetector = heartbeat") + "duration = 20 s\n"
for failure in ("crash\nnodes = 1", "pause\nnodes = 1", "link-cut\nlinks = 0-1", "region\nbelow = 1\neffect = isolate"):
    check_names(f"a detector and {failure.split()[0]}",
                DETECTOR.replace("publications = 6\n", "") + f"[failure f]\nat = 1 s\nkind = {failure}\n",
                ["detection_ms", "detected_share", "detections"])

for overlay in ("cyclon", "hyparview"):
    check_names(f"the dynamic overlay {overlay}",
                STREAM.replace("kary-tree\narity = 2", overlay).replace("= tree", "= flood"),
                ["detections", "false_suspicions"])

LIMITED = TREE.format("").replace("[overlay]", "upload = 1 Mbit/s\n[overlay]") + "kind = publish\n"
for count, interval in ((4, "1 s"), (5, "500 ms"), (5, "490 ms"), (1, "1 s")):
    check_names(f"{count} publications, every {interval}", f"{LIMITED}publications = {count}\ninterval = {interval}\n",
                ["upload_use_max", "overloaded_nodes", "download_use_max"])

# ---- amounts of 0, and total loss ----

AFTER_HIT = RECOVERY + "failure_f_downs failure_f_nodes failure_f_down_share delivery_ratio_before".split()
for failure in ("crash\ncount = 0", "crash\nfraction = 0 %", "crash\nprobability = 0 %", "crash\nweight = 0 %",
                "attack\ncount = 0", "attack\nbudget = 0 %", "link-cut\nfraction = 0 %", "link-cut\nprobability = 0 %",
                "flap\nfraction = 0 %\nup = 1 s\ndown = 1 s", "mute\ncount = 0", "pause\ncount = 0",
                "partition\nfraction = 0 %", "slow\ncount = 0\nfactor = 2", "spike\ncount = 0\nfactor = 2",
                "loss\ncount = 0\nloss = 50 %", "free-rider\ncount = 0", "delayer\ncount = 0\ndelay = 1 s",
                "spammer\ncount = 0\nrate = 5 /s"):
    check_names(failure.replace("\n", ", "),
                DETECTOR.replace("publications = 6\n", "") + f"[failure f]\nat = 1500 ms\nkind = {failure}\n",
                AFTER_HIT + ["detection_ms", "detected_share", "interruption_ms"])

check_names("of two amounts, the one that is not 0 wins",
            STREAM + "[failure f]\nkind = attack\nat = 1500 ms\nfraction = 0 %\ncount = 1\n", ["failure_f_downs"])

FIXED = STREAM.replace("\n\n", "\nduration = 9 s\n")
for at in ("9 s", "10 s"):
    for failure in ("crash\nnodes = 1", "attack\ncount = 1", "region\nbelow = 1", "host-crash\ntarget = n1"):
        check_names(f"{failure.split()[0]} at {at} of 9 s", f"{FIXED}[failure f]\nat = {at}\nkind = {failure}\n",
                    ["failure_f_downs", "failure_f_nodes"])

OF_DELIVERIES = """delivery_ratio atomic_ratio deliveries publications messages latency_mean_ms latency_p50_ms
latency_max_ms latency_failure_p99_ms hops_mean hops_max reach_50_ms reach_99_ms reach_50_share reach_all_max_ms
reach_all_share out_of_order_ratio redundancy stretch_mean bytes_per_byte copies_per_delivery messages_per_delivery
all_messages_per_delivery out_degree_max delivery_ratio_failure messages[workload.news]
latency_p50_ms[workload.news]""".split()
SILENT = STREAM.replace("publications = 6", "publications = 0")
LOSSY = STREAM.replace("[overlay]", "loss = 100 %\n[overlay]")
check_names("no publication", SILENT, OF_DELIVERIES)
check_names("no publication, but heartbeats", SILENT.replace("nodes = 7", "nodes = 7\ndetector = heartbeat"),
            ["useful_ratio", "redundancy"])
check_names("random intervals that start after the run", FIXED + "start = 10 s\ninterval = exponential(1 s)\n",
            OF_DELIVERIES[:-2])
check_names("no publication in one of two workloads", SILENT + "[workload more]\nkind = publish\n", OF_DELIVERIES[:-2])
check_names("total loss", LOSSY, OF_DELIVERIES)
check_names("total loss on connections", LOSSY.replace("= tree", "= tree\nover = connection"), OF_DELIVERIES)
check_names("total loss, but not on one link", LOSSY + "[link 0-1]\nloss = 0\n", ["latency_p50_ms", "hops_max"])
check_names("total loss in one state", LOSSY.replace("100 %", "gilbert-elliott(50 %, 50 %, 100 %, 0 %)"), ["hops_max"])

GROUP = "[group g]\nmembers = 3..6\njoin = 2500 ms\n"
for what, scenario in (("all nodes", STREAM), ("a group", STREAM + "group = g\n"), ("nobody", SILENT + "group = g\n"),
                       ("a group, with total loss", LOSSY + "group = g\n")):
    check_names(f"publications to {what}", scenario + GROUP, ["non_member_share", *OF_GROUPS[2:]])

check_names("a copy in flight reaches a restarted node, although the protocol does not catch up",
            STREAM.replace("10 ms", "400 ms") + crash("1100 ms"), ["catch_up_mean_ms"])
check_names("no member is ever away", STREAM + "group = g\n[group g]\nmembers = 3..6\n", ["catch_up_mean_ms"])

# ---- one node, one empty workload, and failures at the start ----

ALONE = STREAM.replace("nodes = 7", "nodes = 1")
check_names("one node", ALONE, OF_DELIVERIES + """delivery_ratio_all delivery_ratio_stayed load_gini load_max
useful_ratio connection_share""".split())
check_names("one node that restarts", ALONE + crash("1500 ms").replace("nodes = 6", "nodes = 0"), RECOVERY +
            "delivery_gap_max_ms delivery_ratio_before delivery_ratio_end interruption_ms failure_f_downs".split())
check_names("two nodes", STREAM.replace("nodes = 7", "nodes = 2"), OF_DELIVERIES)

MORE = "[workload more]\nkind = publish\npublications = 3\n"
OF_WORKLOADS = in_brackets("delivery_ratio messages publications hops_max", "workload.news workload.more")
check_names("an empty workload beside another", SILENT + MORE, OF_WORKLOADS)
check_names("a workload that starts after the run, beside another",
            FIXED + "start = 10 s\ninterval = exponential(1 s)\n" + MORE, OF_WORKLOADS)

GAPS = ["delivery_gap_max_ms", "delivery_gap_open"]
for failure in ("host-crash\ntarget = n1", "link-down\ntarget = 0-1", "link-loss\ntarget = 0-1\nvalue = 50 %",
                "link-cut\nlinks = 0-1", "region\nbelow = 1"):
    for times in ("at = 0 s", "at = 0 s\nuntil = 2500 ms", "at = 1500 ms"):
        section = f"[failure f]\nkind = {failure}\n{times}\n"
        check_names(f"{failure.split()[0]}, {times}".replace("\n", ", "), STREAM + section, GAPS)
    check_names(f"{failure.split()[0]} in the warm-up", WARM + section, RECOVERY[:3])

for times in ("at = 0 s", "at = 1500 ms\nuntil = 2500 ms"):
    check_names(f"a process crashes, {times}".replace("\n", ", "),
                f"{FIXED}[process a]\nnode = 1\n[queue jobs]\nnode = 2\n[producer p]\nprocesses = a\nto = jobs\n"
                f"[failure f]\nkind = process-crash\ntarget = a\n{times}\n", GAPS)

for members in ("1..4", "random(3)", "0"):
    check_names(f"a share of the set {members} crashes", f"{STREAM}[nodes s]\nmembers = {members}\n"
                "[failure f]\nkind = crash\nnodes = nodes(s)\nfraction = 50 %\nspare = source\n", ["failure_f_crashed"])

# ---- figures that are more than a metric ----


def check_figures(what, scenario, figures):
    """`check` notes just the figures that `plot` does not draw."""
    notes = noted(scenario, figures)
    run("plots.ini", "-j", 1, "--replications", 1)
    banyan("plot", "out", "--format", "svg")
    equal(notes, {keys for i, keys in enumerate(figures) if not os.path.exists(f"out/plots/p{i}.svg")}, what)


CHARTED = "[record]\nsequence = yes\n"
FORMS = ["x = time\ny = latency_p50_ms", "x = cdf(hops)", "x = overlay\ny = latency", "x = depth", "x = time",
         "x = time\ny = deliveries", "x = sequence"]
check_figures("figures without a publication", SILENT + CHARTED, FORMS)
check_figures("figures of total loss", LOSSY + CHARTED, FORMS)
check_figures("figures of one node", ALONE + CHARTED, FORMS + ["x = variant", "x = overlay"])
check_figures("the window of a chart", FIXED + "start = 2 s\n" + CHARTED,
              [f"x = sequence\n{keys}" for keys in ("until = 0 s", "until = 1999 ms", "until = 2 s", "from = 10 s")])
equal(noted(FIXED + CHARTED + "[sweep]\nscenario.duration = 20 s, 9 s\n", ["x = sequence\nfrom = 10 s"]), set(),
      "the window of a chart lies within the run at one sweep point")
check_figures("without publish/subscribe, a section has its count of unwanted messages",
              HOSTS + "[queue jobs]\nnode = 1\n[producer p]\nprocesses = a\nto = jobs\n", ["y = work_unwanted"])

QUEUE = HOSTS + "[queue jobs]\nnode = 1\n[producer p]\nprocesses = a\nto = jobs\n"
QUEUE += "[consumer q]\nprocesses = c\nfrom = jobs\n"
BYTES = "0 B .. 5 B"
for what, scenario, ranges in (
        ("a stream", STREAM, (BYTES, "0 ms .. 50 ms", "0 .. 5", "0 /s .. 5 /s", "auto, 0 % .. 5 %, auto",
                              "0 % .. 100 %, 0 s .. 1 s, 0 .. 5", "auto, auto, 0 s .. 1 s")),
        ("a crash", STREAM + crash("1500 ms"), ("auto, 0 s .. 1 s, auto", "auto, 0 % .. 100 %, auto")),
        ("total loss", LOSSY, (BYTES, "auto, 0 s .. 1 s, auto", "auto, 0 % .. 5 %, auto", "auto, auto, 0 s .. 1 s")),
        ("an answer", STREAM.replace("\n\n", "\nanswer = bytes\n"), ("0 /s .. 5 /s", "0 s .. 1 s")),
        ("an answer without a share", SILENT.replace("\n\n", "\nanswer = bytes\n"), (BYTES,)),
        ("a sweep", STREAM + "[sweep]\nnetwork.latency = 10 ms, 20 ms\n",
         ("auto, 0 s .. 1 s, auto", "0 s .. 1 s, auto, auto")),
        ("a queue", QUEUE, (BYTES, "0 /s .. 5 /s"))):
    for limits in ranges:
        done = banyan("check", write("s.ini", f"{scenario}[plot summary]\ny-range = {limits}\n"))
        assert done.returncode == 0, done.stderr
        run("s.ini", "-j", 1, "--replications", 1)
        is_refused = banyan("plot", "out", "--format", "svg").returncode != 0
        equal("does not suit" in " ".join(done.stdout.split()), is_refused, f"the summary of {what}: {limits}")

# ---- communication models ----

check_names("a broker", HOSTS + """[broker hub]
node = 1
[broker spare]
node = 2
[exchange hub.used]
type = fanout
[exchange hub.idle]
[amqp-queue hub.orders]
[amqp-queue spare.direct]
[binding all]
source = hub.used
destination = hub.orders
[producer p]
processes = a
to = hub.used
[producer q]
processes = a
to = spare.direct
""", in_brackets("amqp_published amqp_confirmed amqp_depth_max",
                 "hub spare hub.used hub.idle hub.orders spare.direct spare.orders hub.typo all n1:5672 orders@hub"))

MANAGERS = HOSTS + """[qmgr near]
node = 1
[qmgr far]
node = 2
dead-letter-queue = dead
[mq-queue far.dead]
[mq-queue near.far]
usage = xmit
[mq-queue near.away]
remote = lost@far
[channel link]
from = near
to = far
xmitq = far
[producer p]
processes = a
to = away@near
"""
check_names("queue managers", MANAGERS,
            in_brackets("mq_published", "dead@far far@near lost@far typo@far dead@near lost@typo far.dead far link") +
            in_brackets("mq_depth_max mq_refused", "far.dead near.away near.typo"))

check_names("a queue", HOSTS + "[queue jobs]\nnode = 1\n[producer p]\nprocesses = a\nto = jobs\n",
            in_brackets("queue_published", "jobs jobs.typo typo@jobs n1:1400") + ["queue_dropped_typo"])

CALLS = HOSTS + """[rpc one]
server = b
[rpc two]
server = b, c
[rpc-client caller]
processes = a
rpc = one
[rpc-client second]
processes = a
rpc = two
"""
check_names("calls", CALLS, in_brackets("rpc_published", "one caller one.typo typo@one") +
            in_brackets("rpc_utilisation rpc_line_mean rpc_wait_mean_ms", "one two"))
equal(noted(CALLS, ["x = time\ny = rpc_line_mean[two]", "x = rpc_utilisation\ny = rpc_calls"]), set(),
      "several servers have a series, and leave no doubt about the section")

check_names("ZeroMQ", HOSTS + """[zmq out]
processes = a
type = PUSH
connect = b.in
[zmq in]
processes = b
type = PULL
bind = b.in
[producer p]
processes = a
to = out
""", in_brackets("zmq_published", "out in out.typo carrier-push"))

check_names("sockets", HOSTS + """[socket-server mirror]
processes = b
answer = echo
[socket-server sink]
processes = c
answer = none
[socket-client asks]
processes = a
server = mirror
[socket-client tells]
processes = a
server = sink
[socket-client guesses]
processes = a
address = n1:80
""", in_brackets("socket_round_trip_mean_ms socket_round_trip_p99_ms", "asks tells guesses") +
            in_brackets("socket_published", "stream datagram"))

for over, names in (("zeromq", "zmq_published[carrier-push] zmq_published[typo]"),
                    ("queue", "mq_published[in@carrier-1] mq_published[out-1@carrier-0] mq_published[in@typo]"),
                    ("rpc", "rpc_published[carrier] rpc_published[carrier-calls] rpc_published[typo]")):
    check_names(f"over = {over}", STREAM.replace("= tree", f"= tree\nover = {over}"), names.split())

# ---- two metrics ----

APART = STREAM + "[variant shape]\nrecord.shape = yes\n[variant connections]\nprotocol.over = connection\n"
PAIRS = ["x = path_length\ny = queue_longest", "x = path_length\ny = messages"]
equal(noted(APART, PAIRS), {PAIRS[0]}, "one run must have the metrics of both axes")

OWN = STREAM + crash("2500 ms") + "[metric late_share]\nof = deliveries\nper = messages\n"
FIGURES = ["x = time\ny = interruption_ms", "y = interruption_ms"]
equal(noted(OWN, FIGURES), {FIGURES[0]}, "an own metric replaces a series of the interruption")
end()
