# SPDX-License-Identifier: GPL-3.0-or-later
"""What has one meaning is accepted, and a wrong guess leads to an example."""
import re
from pathlib import Path

from lab import HERE, banyan, check, end, equal, run, says, text, write

TREE = Path(HERE, "../..")
ORDERS = re.search(r"```ini orders.ini\n(.*?)```", (TREE / "sim/docs/messaging.md").read_text("utf-8"), re.S)[1]
NETWORK = "[scenario]\nreplications = 10\n[network]\nlatency = 10 ms\n"
PUBLISH = NETWORK + "[workload w]\nkind = publish\npublications = 1\n"
FLOOD = PUBLISH + "[protocol]\nkind = flood\n[overlay]\nkind = full-mesh\nnodes = 6\n"


def column(scenario, metric, *words):
    rows = run(write("s.ini", scenario), "-j", 1, "--replications", 1, *words)
    return [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", metric)]


def numeric_keys(scenario):
    """Yields the path, number and unit of each key."""
    for title, body in re.findall(r"^\[(.*)\].*\n((?:[^[\n].*\n|\n)*)", scenario, re.M):
        prefix = "" if title.startswith("variant") else title.replace(" ", ".") + "."
        for key, number, unit in re.findall(r"^(\S+) = (\d+)( \w+)?", body, re.M):
            yield prefix + key, int(number), unit


def names_example(output):
    example = re.search(r"scenarios/ipc/\S+\.ini", output)
    return bool(example) and (TREE / example[0]).exists()


def sections_of_one_variant():
    keys = [key for key in numeric_keys(ORDERS)]
    check(len(keys) >= 10, "the manual's example has numeric keys", keys)
    for path, number, unit in keys:
        other = (number + 1) % 3 if number < 3 and not unit else number + 1
        found = column(f"{ORDERS}[sweep]\n{path} = {number}{unit}, {other}{unit}\n", "completed_ratio")
        equal(found[::2], [15 / 20, 1], f"{path} can be swept")

    equal(column(ORDERS, "completed_ratio", "--set", "rpc-client.caller.calls=10"), [5 / 10, 1],
          "--set skips a variant too")
    equal(len(column(ORDERS, "queue_published", "--set", "queue.orders.node=0")), 2, "a complete section is created")
    says(2, "no variant has a section [rpc-client typo]; add it with its 'processes'", "a wrong name is refused",
         "check", "s.ini", "--set", "rpc-client.typo.calls=10")

    write("s.ini", ORDERS + "[variant more]\nbroker.b.node = 2\namqp-queue.b.q.durable = yes\nqmgr.A.node = 2\n"
          "mq-queue.A.q.usage = normal\nsocket-server.s.process = office\n")
    for key in "amqp-queue.b.q.max-length", "mq-queue.A.q.maxdepth", "socket-server.s.backlog":
        says(0, "without this key: rpc, queue", f"{key} alone creates no section", "check", "s.ini",
             "--set", key + "=5")

    write("s.ini", ORDERS + "[variant gossip]\noverlay.kind = complete\nprotocol.kind = gossip\n"
          "workload.w.kind = publish\nworkload.w.publications = 1\n[sweep]\nprotocol.fanout = 1, 2\n")
    says(0, "without this key: rpc, queue", "nor does a key of the protocol", "check", "s.ini")


def one_meaning():
    equal(column(FLOOD + "[sweep]\noverlay.nodes = 3 .. 5\n", "messages"), [(n - 1) ** 2 for n in (3, 4, 5)],
          "a full mesh is complete, and a count needs no step")
    equal(column(FLOOD + "[failure f]\nkind = crash\n[sweep]\nfailure.f.nodes = 2..4\n", "failure_f_crashed"), [3],
          "a range of nodes is one set")

    one_hop = FLOOD.replace("kind = flood", "kind = gossip\nhop-limit = 1")
    equal(column(one_hop + "[sweep]\nprotocol.fanout = 2..4\n", "messages"), [2, 3, 4], "a fanout needs no step")
    says(2, "step missing", "a probability needs one", "check",
         write("s.ini", FLOOD + "[sweep]\nprotocol.forward-probability = 0..1\n"))

    members = PUBLISH + "[protocol]\nkind = memberlist\n[overlay]\nnodes = 3\n"
    equal(column(members, "messages"), column(members + "kind = complete\n", "messages"),
          "memberlist needs no overlay kind")


def wrong_guesses():
    for kind in "rpc", "queue", "zeromq", "socket", "amqp", "mq":
        for guess in "[overlay]\nnodes = 3\n[workload w]\nkind", "[protocol]\nkind", "[variant v]\nprotocol.kind":
            done = banyan("check", write("s.ini", f"{NETWORK}{guess} = {kind}\n"))
            error = " ".join(done.stderr.split())
            check(done.returncode == 2 and len(re.findall(r"s\.ini:\d", error)) == 1 and "[process NAME]" in error
                  and names_example(error), f"kind = {kind} gets one error, with an example", done)

    for term in "MOM", "request-reply", "publish-subscribe", "pipeline", "at-least-once", "at-most-once":
        output = text("explain", term)
        check(output.startswith(term) and names_example(output), f"explain knows {term}", output)


def advised(scenario, pattern):
    """Returns the line that the error for a scenario suggests."""
    error = " ".join(banyan("check", write("s.ini", scenario)).stderr.split())
    return re.search(pattern, error)[0] + "\n"


def advice_works():
    sites = FLOOD.replace("[network]", "[network]\nsites = 3") + "[failure f]\n"
    place = advised(sites + "kind = crash\nsite = 2\n", r"place = \d")
    equal(column(sites + "kind = region\n" + place, "failure_f_nodes"), [2], "the advice crashes one of three sites")

    sockets = (NETWORK.replace("[network]", "duration = 5 s\n[network]") + "[overlay]\nnodes = 2\n"
               "[process a]\nnode = 0\n[process b]\nnode = 1\n[socket-server s]\nprocesses = b\n"
               "[socket-client c]\nprocesses = a\nserver = s\n")
    send = advised(sockets + "count = 20\n", r"send = [^;]*")
    equal(column(sockets + send, "work_completed"), [20], "the advice sends 20 messages")


sections_of_one_variant()
one_meaning()
wrong_guesses()
advice_works()
end()
