# SPDX-License-Identifier: GPL-3.0-or-later
"""No work is due after `duration`, but the run lets the work that was due finish.  The values are computed by hand."""
from lab import check, end, equal, near, run, write

HEAD = ("[scenario]; replications = 1; duration = 10 s; {}; [network]; latency = 50 ms; "
        "[overlay]; kind = chain; nodes = 3; [process shop]; node = 0; [process office]; node = 1; ")
CALLS = "[rpc r]; server = office; {}; [rpc-client c]; processes = shop; rpc = r; calls = 1000; "
QUEUE = ("[queue q]; node = 2; [consumer clerk]; processes = office; from = q; {}; "
         "[producer p]; processes = shop; to = q; count = 1000; ")
ECHO = ("[socket-server s]; processes = office; answer = echo; "
        "[socket-client c]; processes = shop; server = s; ")


def metrics(sections, settings=""):
    path = write("s.ini", (HEAD.format(settings) + sections).replace(";", "\n"))
    return dict(run(path, "-j", 1)("SELECT name, avg(value) FROM metric GROUP BY name"))


def counts(found):
    return found["work_planned"], found["work_completed"]


def healthy():
    # A call takes 100 ms.  A closed loop begins one at 30 ms, and then every 130 ms.
    for what, sections, planned in (
            ("calls at fixed intervals", CALLS.format("") + "loop = open; arrivals = 30 ms", 333),
            ("a closed loop", CALLS.format("") + "arrivals = 30 ms", 77),
            ("messages at fixed intervals", QUEUE.format("") + "arrivals = 199 ms", 51)):
        equal(counts(metrics(sections)), (planned, planned), f"{what}: all that was due completes")
        planned, completed = counts(metrics(sections, "drain = 0 s"))
        check(completed < planned, "but not with drain = 0 s")

    for what, sections in (("calls at a rate", CALLS.format("") + "loop = open; arrivals = 50 /s"),
                           ("messages at a rate", QUEUE.format("") + "arrivals = 5 /s"),
                           ("sockets", ECHO + "connections = 1000; arrivals = 10 ms")):
        equal(metrics(sections, "seed = 3")["completed_ratio"], 1, what)


def overload():
    # Call n is due at n / 20 s.  The server begins at 0.1 s, and its reply n arrives at 0.15 s + n / 10 s.
    calls = CALLS.format("threads = 1; service-time = 100 ms; semantics = maybe") + "loop = open; arrivals = 50 ms"
    for settings, completed in ("", 198), ("drain = 5 s", 148), ("drain = 1 min", 199), ("drain = 0 s", 98):
        found = metrics(calls, settings)
        equal(counts(found), (199, completed), f"the drain is limited: {settings or 'by default to 10 s'}")
        near(found["rpc_throughput"], 9.8, "the throughput covers `duration`", relative=1e-9)
        near(found["completed_per_s"], 98 / 9.95, "so does the rate", relative=1e-9)
        near(found["rpc_utilisation[r]"], 0.99, "and the utilization", relative=1e-9)
    equal(metrics(calls)["completion_growing"], 1, "the backlog keeps its mark")


def failures():
    crash = "arrivals = 1 s; [failure f]; kind = crash; nodes = 0; at = 2.5 s; recover-after = 3 s"
    equal(counts(metrics(QUEUE.format("") + crash)), (10, 8), "a restarted producer does not make up for lost time")

    # Each hop of the chain takes 50 ms.
    flood = (CALLS.format("service-time = 5 s") + "calls = 1; start = 8 s; [protocol]; kind = flood; "
             "[workload w]; kind = publish; publications = 1; start = 9.99 s")
    found = metrics(flood.replace("calls = 1000; ", ""))
    equal((found["completed_ratio"], found["deliveries"]), (1, 0), "publications do not spread while calls finish")


def cut_link():
    # The request is sent at 9 s.  Its 140 B leave the link's queue at 10.12 s.
    call = (CALLS.format("semantics = maybe").replace("calls = 1000", "calls = 1") + "start = 8 s; "
            "[link 0-1]; bandwidth = 1 kbit/s; ")
    equal(metrics(call)["rpc_executions"], 1, "a queued request arrives during the drain")
    cut = "[failure f]; kind = link-cut; links = 0-1; at = 9.5 s"
    equal(metrics(call + cut)["rpc_executions"], 0, "but not over a link that has been cut")


def background():
    slow = CALLS.format("service-time = 9 s; semantics = maybe").replace("calls = 1000", "calls = 1") + "start = 8 s; "
    for what, overlay in ("an overlay", "kind = hyparview"), ("a detector", "kind = chain; detector = heartbeat"):
        sent = []
        for drain in "0 s", "10 s":
            study = HEAD.format(f"drain = {drain}").replace("kind = chain", overlay) + slow
            rows = run(write("s.ini", study.replace(";", "\n")), "-j", 1)
            sent.append(rows("SELECT value FROM metric WHERE name = 'control_messages'")[0][0])
        check(sent[0] == sent[1] > 0, f"{what} sends nothing while calls finish", sent)


for test in healthy, overload, failures, cut_link, background:
    test()
end()
