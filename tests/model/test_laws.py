# SPDX-License-Identifier: GPL-3.0-or-later
"""Three laws hold in generated scenarios of all communication models, each with an outage of one host.

1. Moving the processes to other nodes of a uniform network changes no count.
2. All ways to write the outage give the same counts.
3. The outcomes add up to what was planned.
"""
import math
import random

from lab import SLOW, check, end, write
from rows import Row, run

NODES = 6
DURATION_MS = 20000
# Messages that reach a node in the same nanosecond are ordered by their senders' numbers.  These gaps avoid such ties.
GAPS_MS = 170.017, 310.031, 730.073
COUNTS = ("rpc_", "socket_", "zmq_", "queue_", "mq_", "amqp_", "producer_", "consumer_", "complet", "packet")

CALLS = "[rpc r]\nserver = b\nservice-time = {service} ms\ntransport = %s\n[rpc-client c]\nprocesses = a\nrpc = r\n" \
        "calls = {count}\narrivals = {gap} ms\nloop = {loop}\ndeadline = {deadline}\n"
SOCKETS = "[zmq out]\nprocesses = a\ntype = %s\n{out} = {binder}.x\n" \
          "[zmq in]\nprocesses = b\ntype = %s\n{in} = {binder}.x\n"
TRAFFIC = "[producer p]\nprocesses = a\nto = %s\ncount = {count}\narrivals = {gap} ms\nstart = {gap} ms\n%s" \
          "[consumer c]\nprocesses = b\nfrom = %s\nservice-time = {service} ms\n%s"
STORED = "persistent = {persistent}\n"
ACK = "ack = {ack}\n"
BROKER = "[broker r]\nnode = {m}\nprotocol = %s\n[amqp-queue r.q]\n" + TRAFFIC % ("r.q", STORED, "r.q", ACK)
MODELS = [
    CALLS % "datagram",
    CALLS % "stream",
    SOCKETS % ("PUSH", "PULL") + TRAFFIC % ("out", "", "in", ""),
    SOCKETS % ("PUB", "SUB") + TRAFFIC % ("out", "", "in", ""),
    SOCKETS % ("REQ", "REP") + TRAFFIC % ("out", "", "in", ""),
    "[queue q]\nnode = {m}\n" + TRAFFIC % ("q", STORED, "q", ACK),
    "[qmgr A]\nnode = {m}\n[qmgr B]\nnode = {b}\n[mq-queue A.B]\nusage = xmit\n[mq-queue A.q]\nremote = q@B\n"
    "[mq-queue B.q]\n[channel AB]\nfrom = A\nto = B\nxmitq = B\nshorttmr = 1 s\n" +
    TRAFFIC % ("q@A", STORED, "q@B", ACK),
    BROKER % "amqp-0-9-1",
    BROKER % "amqp-1.0",
    "[socket-server s]\nprocess = b\nanswer = echo\n[socket-client c]\nprocesses = a\nserver = s\n"
    "connections = {count}\narrivals = {gap} ms\nstart = {gap} ms\n",
]

OUTAGES = "[variant crash]\nfailure.x.kind = crash\nfailure.x.nodes = {node}\nfailure.x.recover-after = {length} ms\n" \
          "[variant until]\nfailure.x.kind = host-crash\nfailure.x.target = n{node}\nfailure.x.until = {until} ms\n" \
          "[variant two]\nfailure.x.kind = host-crash\nfailure.x.target = {victim}\nfailure.y.kind = host-restart\n" \
          "failure.y.target = {victim}\nfailure.y.at = {until} ms\n" \
          "[variant key]\nfailure.x.kind = crash\nfailure.x.nodes = {node}\nfailure.x.recover-after = {length} ms\n" \
          "process.{victim}.restart = 0 s\n"


def draw_keys(draw: random.Random, model: str) -> dict[str, object]:
    binder = draw.choice("ab")
    at, length = draw.randint(1000, 12000), draw.randint(200, 12000)
    return {
        "count": draw.randint(5, 60), "gap": draw.choice(GAPS_MS), "service": draw.choice([0, 45, 410]),
        "loop": draw.choice(["open", "closed"]), "deadline": draw.choice(["off", "900 ms"]),
        "persistent": draw.choice(["yes", "no"]), "ack": draw.choice(["auto", "manual"]),
        "binder": binder, "out": "bind" if binder == "a" else "connect", "in": "bind" if binder == "b" else "connect",
        "victim": draw.choice("abm" if "{m}" in model else "ab"), "at": at, "length": length, "until": at + length,
    }


def scenario(model: str, keys: dict[str, object], nodes: list[int]) -> str:
    places = dict(zip("abm", nodes))
    sections = f"[scenario]\nreplications = 10\nduration = {DURATION_MS} ms\ndrain = 0 s\n" \
               "[network]\nlatency = 13 ms\n" \
               f"[overlay]\nnodes = {NODES}\n[failure x]\nat = {keys['at']} ms\n"
    sections += "".join(f"[process {name}]\nnode = {node}\n" for name, node in places.items())
    return sections + (model + OUTAGES).format(**keys, **places, node=places[str(keys["victim"])])


def differences(one: Row, other: Row) -> dict[str, object]:
    """Leaves out the peak length of a queue: if a put and a removal are simultaneous, their order decides it."""
    return {name: (one.get(name), other.get(name)) for name in {*one, *other}
            if name.startswith(COUNTS) and "depth_max" not in name and one.get(name) != other.get(name)}


def adds_up(row: Row, keys: dict[str, object]) -> bool:
    def total(prefix: str, parts: str) -> float:
        return sum(row[f"{prefix}_{part}"] for part in parts.split())

    count, gap = int(str(keys["count"])), float(str(keys["gap"]))
    due = min(count, math.ceil(DURATION_MS / gap) - 1)
    if "producer_sent" in row:
        completed = round(row.get("completed_ratio", 0) * due)
        return completed <= row["consumer_taken"] and \
            due == row["producer_planned"] == total("producer", "sent failed unfinished interrupted unattempted")

    if "rpc_calls" in row:
        planned = row["rpc_planned"]
        return (planned == due if keys["loop"] == "open" else planned <= due) and \
            round(row["completed_ratio"] * planned) == row["rpc_ok"] and \
            planned == total("rpc", "ok deadline_exceeded unavailable unfinished interrupted unattempted")

    return row["socket_published"] == total("socket", "delivered dropped queued in_flight")


def main() -> None:
    draw = random.Random(1)
    for number in range(100 if SLOW else 20):
        model = MODELS[number % len(MODELS)]
        keys = draw_keys(draw, model)
        here, there = draw.sample(range(NODES), 3), draw.sample(range(NODES), 3)
        if "transport = stream" in model:
            # The random delay of a reconnection comes from the random numbers of the caller's node.
            there = [here[0], *draw.sample([node for node in range(NODES) if node != here[0]], 2)]

        text = scenario(model, keys, here)
        _, rows = run(write("here.ini", text), "--format", "none")
        _, moved = run(write("there.ini", scenario(model, keys, there)), "--format", "none")

        wrong = [differences(*pair) for pair in zip(rows, moved)]
        check(not any(wrong), f"scenario {number}: other nodes", f"{there} {wrong}\n{text}")
        wrong = [differences(rows[0], row) for row in rows]
        check(len(rows) == 4 and not any(wrong), f"scenario {number}: other words", f"{wrong}\n{text}")
        check(all(adds_up(row, keys) for row in rows + moved), f"scenario {number}: the sum", f"{rows[0]}\n{text}")


main()
end()
