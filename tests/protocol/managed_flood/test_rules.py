# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the managed flood in cases that can be computed by hand, and what the commands say about them."""
import os
import subprocess

from lab import BANYAN, SLOW, ask, banyan, check, end, equal, run, says, text, write

CHAIN = "kind = chain\nnodes = 3"
DIAMOND = "kind = file\npath = " + write("diamond.edges", "0 1\n0 2\n1 3\n2 3\n")
STAR = "kind = star\nnodes = 4"


def scenario(protocol, more="", overlay=CHAIN, workload="publications = 1", settings="", network="",
             kind="managed-flood"):
    return write("s.ini", f"[scenario]\nreplications = 1\n{settings}\n"
                          f"[network]\nlatency = 100 ms\n{network}\n"
                          f"[overlay]\n{overlay}\n[protocol]\nkind = {kind}\n{protocol}\n"
                          f"[workload w]\nkind = publish\n{workload}\n{more}\n")


def crash(at, more=""):
    return f"[failure f]\nkind = crash\nnodes = 1\nat = {at}\n{more}\n"


def values(file, *names):
    found = dict(run(file, "-j", 1)("SELECT name, value FROM metric"))
    return [round(found[name], 6) for name in names]


def why(file):
    return ask("why", file, "--only", "default:0:0", "-j", 1)


def mechanisms(answer):
    (row,) = answer["mechanisms"]
    return {name for name, share in row["shares"].items() if share}


def crashes():
    # Node 1 of the chain crashes while it has the second publication, and is down for half a second.
    stream = "publications = 3\ninterval = 3 s"
    for what, protocol, at in (("a hold", "hold = 1 s", "3.5 s"), ("a batch", "batch = 1 s", "4.5 s"),
                               ("a request", "push = 0", "3.45 s")):
        file = scenario(protocol, crash(at, "recover-after = 500 ms"), workload=stream)
        equal(values(file, "delivery_ratio", "payload_messages"), [round(5 / 6, 6), 5],
              f"a crash during {what} loses one delivery")

        # Alone, the publication is lost later than any delivery takes.
        file = scenario(protocol, crash(at, "recover-after = 500 ms"), workload="publications = 1\nstart = 3 s")
        answer = why(file)
        equal((answer["causes"], [(culprit["cause"], culprit["node"]) for culprit in answer["culprits"]]),
              ({"node_down": 1}, [("node_down", 1)]), f"why names the node that crashed during {what}")
        equal(mechanisms(answer), {"no_path"}, "and does not call its path unused")

    # The requester crashes while the answer is in flight.
    equal(values(scenario("push = 0", crash("250 ms", "recover-after = 1 s")), "delivery_ratio", "requests",
                 "request_timeouts"), [0, 1, 0], "a crash forgets a request")

    # Both announcements reach node 3 at 0.4 s.  It asks node 1 in vain, and node 2 after the timeout.
    equal(values(scenario("push = 0\ntimeout = 2 s", crash("450 ms"), DIAMOND), "delivery_ratio", "latency_max_ms",
                 "hops_max", "requests", "request_timeouts"), [1, 2600, 2, 4, 1], "the next announcer is asked")

    # Node 1 restarts before the request arrives.
    equal(values(scenario("push = 0", crash("420 ms", "recover-after = 10 ms")), "payload_messages",
                 "request_timeouts"), [1, 1], "a restarted node cannot answer")

    cut = "[failure f]\nkind = link-cut\nlinks = 1-2\nat = 1 s\n"
    file = scenario("batch = 60 s\nover = connection", crash("1 s").replace("nodes = 1", "nodes = 2"), STAR)
    equal(values(file, "payload_messages"), [2], "the queue for a neighbor that is down is dropped")
    file = scenario("hold = 2 s", cut)
    equal(why(file)["causes"], {"link_cut": 1}, "a link that is cut during a hold is named")


def queues():
    # Nodes 1 and 2 would forward to each other at 2.1 s.  The batch of node 1 is shorter, so that node 2 need not.
    file = scenario("batch = 1 s", "[nodes quick]\nmembers = 1\nprotocol.batch = 500 ms", "kind = complete\nnodes = 3")
    equal(values(file, "messages"), [3], "a duplicate removes an entry from its queue")

    burst = "publications = 5\ninterval = 0 s\nsize = 1 kB"
    file = scenario("push = 0\nbatch = 1 s", workload=burst, overlay="kind = chain\nnodes = 2", network="header = 0 B")
    equal(values(file, "messages", "bytes", "latency_max_ms"), [1 + 1 + 5, 2 * 5 * 36 + 5000, 1300],
          "announcements and requests are lists, and answers bypass the queue")
    equal(values(scenario("push = 0\nbatch = 1 s", workload=burst), "hops_mean"), [1.5], "lists keep the hop counts")

    # The first publication is lost, so its acknowledgement never comes.
    file = scenario("send-window = 1\ntimeout = 2 s", crash("50 ms", "recover-after = 100 ms"),
                    "kind = chain\nnodes = 2", "publications = 2\ninterval = 1 s")
    equal(values(file, "delivery_ratio", "latency_max_ms"), [0.5, 2100], "a blocked window opens after the timeout")
    check("a full send window was emptied" in banyan("run", file, "--fresh", "-j", 1).stderr, "with a note")

    # Node 1 is down from 50 ms to 20.5 s.  The window times out at 3, 5 and 7 s, and then holds nothing back.
    file = scenario("send-window = 1\ntimeout = 2 s", crash("50 ms", "recover-after = 20450 ms"),
                    "kind = chain\nnodes = 2", "publications = 25\ninterval = 1 s")
    equal(values(file, "dropped_node_down", "deliveries", "latency_max_ms"), [21, 4, 100],
          "no queue grows for a dead neighbor")
    burst = "[workload later]\nkind = publish\nstart = 30 s\npublications = 3\ninterval = 0 s"
    file = scenario("send-window = 1\ntimeout = 2 s", crash("50 ms", "recover-after = 20450 ms") + burst,
                    "kind = chain\nnodes = 2", "publications = 25\ninterval = 1 s")
    equal(values(file, "latency_max_ms"), [2 * 200 + 100], "the window applies again when the neighbor answers")

    # The acknowledgement of the second publication covers the lost first one, so both of 2 s leave at once.
    pair = "[workload v]\nkind = publish\npublications = 2\nstart = 2 s\ninterval = 0 s\n"
    file = scenario("send-window = 2", crash("50 ms", "recover-after = 100 ms") + pair, "kind = chain\nnodes = 2",
                    "publications = 2\ninterval = 1 s")
    equal(values(file, "deliveries", "latency_max_ms"), [3, 100], "acknowledgements are cumulative")

    # Each of two leaves gets a batch of copies and one of announcements.  It sends one acknowledgement and one request.
    file = scenario("push = 1\nbatch = 1 s\nsend-window = 1", overlay="kind = star\nnodes = 3",
                    workload="publications = 20\ninterval = 0 s")
    equal(values(file, "messages"), [2 * 4 + 20], "a batch of two messages is acknowledged once")

    for more in "", "batch = 1 s":
        file = scenario(f"hop-limit = 2\n{more}", overlay="kind = chain\nnodes = 5")
        equal(values(file, "deliveries", "hops_max"), [2, 2], f"a publication makes as many hops as its limit {more}")

    write("arrows.dot", "digraph { 0 -> 1; 2 -> 1; 1 -> 3 }")
    equal(values(scenario("push = 0", overlay="kind = file\npath = arrows.dot\ndirected = yes"), "delivery_ratio"),
          [round(2 / 3, 6)], "announcements follow the arrows, and requests go against them")


def slots():
    # Each transfer takes 1,528 B * 8 / 12,224 bit/s = 1 s.
    file = scenario("over = connection\nover-parallel = 1", overlay=STAR, kind="flood",
                    workload="publications = 1\nsize = 1448 B", network="upload = 12224 bit/s\nheader = 0 B")
    equal(values(file, "latency_mean_ms"), [2100], "three neighbors are served in turn")

    # Node 1 has the slot when it is killed.
    file = scenario("over = connection\nover-parallel = 1", crash("250 ms"), STAR, "publications = 1\nsize = 1 MB",
                    kind="flood")
    equal(values(file, "delivery_ratio"), [round(2 / 3, 6)], "a broken connection frees its slot")

    # The uplink is idle while the first two connections are in slow start.
    file = scenario("over = connection\nover-parallel = 1", overlay=STAR, workload="publications = 1\nsize = 100 kB",
                    kind="flood")
    parts = why(file)["late"]["parts"]
    check(parts["upload"] == 2 * parts["window"] > 0, "why counts the wait for a slot as upload queue", parts)

    says(0, "take turns with [protocol] over-parallel", "sharing leads to over-parallel", "check",
         scenario("over = connection", network="upload = 1 Mbit/s\nsharing = equal"))


def end_of_run():
    file = scenario("hold = 90 s", overlay="kind = chain\nnodes = 5")
    equal(values(file, "delivery_ratio"), [1], "drain = auto waits for holds")

    # Both neighbors of the source deliver at once, and forward to each other after their holds.
    file = scenario("hold = 90 s", overlay="kind = complete\nnodes = 3")
    equal(values(file, "all_messages_per_delivery"), [2], "also for those that only bring duplicates")

    # Each hop has one list of announcements, its acknowledgement, one request and five answers.
    file = scenario("push = 0\nbatch = 20 s\nsend-window = 1", workload="publications = 5\ninterval = 1 s")
    equal(values(file, "all_messages_per_delivery"), [8 / 5], "lists and acknowledgements count after the stream")

    for hold in "90 s", "3 h":
        answer = why(scenario(f"hold = {hold}", settings="drain = 10 s"))
        equal((answer["causes"], mechanisms(answer)), ({"run_ended": 1}, {"run_ended"}),
              f"why says that the run ended during a hold of {hold}")

    # Only the second publication is held at the end.  The first is lost for good, because node 1 was down.
    file = scenario("hold = 90 s", crash("50 ms", "recover-after = 1 s"), workload="publications = 2\ninterval = 5 s",
                    settings="drain = 10 s")
    check("1 publication was still in flight" in " ".join(banyan("run", file, "--fresh", "-j", 1).stderr.split()),
          "the warning counts only held publications")

    equal(why(scenario("hold = 1 s"))["late"]["parts"]["protocol"], 1000, "a hold is a wait for the protocol")
    write("tail.edges", "0 1\n0 2\n1 3\n2 3\n3 4\n")
    file = scenario("hold = 1 s\ncancel-after = 1", overlay="kind = file\npath = tail.edges")
    equal(why(file)["causes"], {"limit": 1}, "cancelling is a limit")
    check("cancel-after" in text("why", file, "--only", "default:0:0", "-j", 1), "and its key is named")


def words():
    for key, value in ("delay", "1 s"), ("validation", "1 s"), ("batch", "1 s"), ("announce", "yes"), ("suppress", 2):
        says(2, "use kind = managed-flood", f"{key} leads to the protocol", "check",
             scenario(f"{key} = {value}", kind="flood"))
    for kind in "flood", "gossip", "managed-flood":
        says(2, "[nodes NAME], with protocol.hop-limit = 1", f"relays of {kind}", "check",
             scenario("relays = 0, 2", kind=kind))
    for kind in "gossip", "tree":
        says(2, "kind = delayer", f"delay of {kind}", "check", scenario("delay = 1 s", kind=kind))

    file = scenario("push = 0\nbatch = exponential(5 s)\nbatch-limit = 35\nhold = 90 s\ncancel-after = 1\n"
                    "over = connection\nover-parallel = 1", "[nodes new]\nmembers = 1\nprotocol.batch-limit = 99\n"
                    "[record]\nmessages = yes")
    shown = " ".join(text("run", file, "--fresh", "-j", 1).split())
    for phrase in ("waits 90 s", "from 1 more", "only announces", "for 5 s on average",
                   "at most 35 per batch except in new", "1 of its neighbors at a time",
                   "announcement protocol", "request protocol"):
        check(phrase in shown, f"the summary says '{phrase}'", shown)


def sockets():
    # The batch leaves at 0.7 s, and the answers arrive 0.3 s later.  Node 1 then holds them, and batches again.
    file = scenario("push = 0\nhold = 100 ms\nbatch = 200 ms\nsend-window = 2",
                    settings="drain = 2 s\nrun-on = sockets",
                    workload="publications = 3\ninterval = 0 s\nstart = 500 ms")
    *counts, latency = values(file, "delivery_ratio", "messages", "forwards", "hops_mean", "latency_mean_ms")
    equal(counts, [1, 2 * (1 + 1 + 1 + 3), 9, 1.5], "lists of announcements and requests pass real sockets")
    check(800 <= latency < 1200, "and take about the simulated time", latency)


def peak_megabytes(file):
    with subprocess.Popen([BANYAN, "run", file, "--fresh", "-j", "1", "--format", "none"]) as process:
        return os.wait4(process.pid, 0)[2].ru_maxrss / 1024


def memory():
    """An hour of a stream needs no more memory than a flood, which keeps only the plan of the publications."""
    overlay = f"kind = random-regular\ndegree = 4\nnodes = {200 if SLOW else 40}"
    stream = "source = random\ninterval = 500 ms\npublications = 7200"
    flood = peak_megabytes(scenario("", overlay=overlay, workload=stream, kind="flood"))
    managed = peak_megabytes(scenario("push = sqrt\nhold = 200 ms\nbatch = exponential(2 s)\nsend-window = 4",
                                      overlay=overlay, workload=stream))
    check(managed < flood + 3, f"a stream of an hour needs {managed:.1f} MB, and a flood {flood:.1f} MB")


for test in crashes, queues, slots, end_of_run, words, memory:
    test()
if SLOW:
    sockets()
end()
