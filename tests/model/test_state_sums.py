# SPDX-License-Identifier: GPL-3.0-or-later
"""The final states add up to the plan in generated scenarios of every model, and agree with the models' own counters.

Each scenario has one variant without failures, one with loss, one with a crash of each part, and one with a
pause of each node, into which a crash can fall.
`test_state_sums.py FIRST END` runs a range of them."""
import random
import sys

from lab import SLOW, check, end, write
from rows import STATES, Row, run, scenario
from setups import AMQP, CHANNEL, HOSTS, MANAGER, PIPE, PUBLISH, QUEUE, RPC, SOCKETS

CALLS = RPC + "; calls = {count}; arrivals = {gap}; deadline = {timeout}\nrpc s: service-time = {service}; capacity = 2"
STREAM = "\nrpc s: transport = stream"
CONNECTIONS = SOCKETS + "; connections = {count}; arrivals = {gap}; send = 2 * 50 kB, 0 B, 1 B; think-time = {gap}\n" \
    "socket-server s: read-delay = {service}"
ECHO = "\nsocket-server s: answer = echo\nsocket-client k: receive-timeout = {timeout}"
DATAGRAMS = "\nsocket-server s: type = datagram\nsocket-client k: type = datagram"
LOAD = "\nproducer p: count = {count}; arrivals = {gap}\nconsumer c: service-time = {service}; reject-rate = {reject}"
STORE = LOAD + "; ack = {ack}"
DEAD_LETTERS = "\namqp-queue r.q: dead-letter-exchange = r; dead-letter-routing-key = dead; message-ttl = 2 s\n" \
    "amqp-queue r.dead:\nconsumer audit: processes = w; from = r.dead"
FANOUT = "\nexchange r.x: type = fanout\namqp-queue r.two:\nbinding one: source = r.x; destination = r.q\n" \
    "binding two: source = r.x; destination = r.two\nproducer p: to = r.x\nconsumer e: processes = w; from = r.two"
MODELS = [
    CALLS, CALLS + STREAM + "\nrpc-client k: loop = open; spread = all; max-attempts = 2",
    CALLS + STREAM + "\nrpc-client k: reissue = always",
    CONNECTIONS, CONNECTIONS + ECHO, CONNECTIONS + DATAGRAMS, CONNECTIONS + DATAGRAMS + ECHO,
    PIPE + LOAD, PUBLISH + LOAD + "\nproducer p: topics = x:5, y:1\nzmq i: subscribe = x",
    PIPE + LOAD + "\nzmq o: type = REQ; relaxed = yes; timeout = {timeout}\nzmq i: type = REP",
    QUEUE + STORE + "\nqueue q: maxdepth = 5\n" + CALLS, MANAGER + STORE, CHANNEL + STORE,
    AMQP + STORE + DEAD_LETTERS, AMQP + STORE + FANOUT, AMQP + STORE + "\nbroker r: protocol = amqp-1.0",
]

LAST = "\nconsumer d: processes = w; from = z; service-time = {service}"
TO_SOCKET = "consumer c: forward = on\nzmq on: processes = b; type = %s; connect = w.z; timeout = 1 s\n" \
    "zmq z: processes = w; type = %s; bind = w.z" + LAST
RELAYS = ["queue z: node = 2; maxdepth = 3\nconsumer c: forward = z" + LAST, TO_SOCKET % ("PUB", "SUB"),
          TO_SOCKET % ("REQ", "REP")]
PARTS = [("host-crash", f"n{node}") for node in range(4)] + [("process-crash", name) for name in ("a", "b[0]", "w")]
PAUSES = 4
COUNTERS_OF_CALLS = {"completed": "ok", "timed_out": "deadline_exceeded", "refused": "resource_exhausted",
                     "unavailable": "unavailable", "interrupted": "interrupted", "unfinished": "unfinished"}


def draw_scenario(number: int) -> str:
    draw = random.Random(number)
    lines = [HOSTS, f"scenario: duration = 20 s; seed = {number}", "process w: node = 3; count = 2",
             *(f"process {name}: count = {draw.randint(1, 2)}" for name in "ab"), MODELS[number % len(MODELS)]]
    if "consumer" in lines[-1] and number // len(MODELS) % 2:
        lines.append(draw.choice(RELAYS))

    lines += "variant calm:", f"variant loss: network.loss = {draw.choice([10, 40, 100])} %"
    for i, (kind, target) in enumerate(PARTS):
        at = draw.randrange(8000)
        until = draw.choice(["", *(f"; failure.f.until = {at + length} ms" for length in (50, 3000))])
        lines.append(f"variant v{i}: failure.f.kind = {kind}; failure.f.target = {target}; "
                     f"failure.f.at = {at} ms{until}")

    for node in range(PAUSES):
        at = draw.randrange(8000)
        until = draw.choice(["off", f"{at + 50} ms", f"{at + 3000} ms"])
        kind, target = draw.choice(PARTS)
        lines.append(f"variant p{node}: failure.p.kind = pause; failure.p.nodes = {node}; failure.p.at = {at} ms; "
                     f"failure.p.until = {until}; failure.f.kind = {kind}; failure.f.target = {target}; "
                     f"failure.f.at = {at + 1000} ms; failure.f.until = {at + 2000} ms")

    return scenario(*lines).format(
        count=draw.choice([15, 100]), gap=draw.choice(["300 ms", "exponential(300 ms)"]), reject=draw.choice([0, 0.3]),
        service=draw.choice(["100 ms", "exponential(500 ms)"]), timeout=draw.choice(["off", "700 ms"]),
        ack=draw.choice(["auto", "manual"]))


def laws(row: Row, calm: Row, text: str):
    """Yields the name of each law, and whether it holds."""
    senders = [sender for sender in ("[p]", "[k]") if f"work_planned{sender}" in row]
    for sender in "", *senders:
        planned, states = row[f"work_planned{sender}"], [row[f"work_{state}{sender}"] for state in STATES]
        yield f"sum{sender}", planned > 0 and sum(states) == planned + row[f"work_extra{sender}"]
        yield f"ratio{sender}", row[f"completed_ratio{sender}"] == row[f"work_completed{sender}"] / planned <= 1
        yield f"plan{sender}", planned >= calm[f"work_planned{sender}"]
    for name in "planned", "extra", *STATES:
        yield f"total of {name}", row[f"work_{name}"] == sum(row[f"work_{name}{sender}"] for sender in senders)
    yield "no crash without a failure", calm["work_interrupted"] == calm["work_consumer_crashed"] == 0

    if "producer_sent" in row:
        yield "fixed plan", all(row[name] == calm[name] for name in ("work_planned[p]", "consumer_planned"))
        yield "processed", row["work_completed[p]"] == row["consumer_completed"] or "REQ" in text
        yield "rejected", bool(row["work_rejected"]) <= bool(row["consumer_rejected"])
    if "rpc_calls" in row and "reissue" not in text:
        for state, counter in COUNTERS_OF_CALLS.items():
            yield state, row[f"work_{state}[k]"] == row[f"rpc_{counter}"]
    if "datagram" in text and "echo" not in text:
        yield "read", row["work_completed"] == row["socket_server_datagrams"]


def main() -> None:
    bounds = [int(word) for word in sys.argv[1:] if word.isdigit()] or [len(MODELS) * (10 if SLOW else 2)]
    seen = set()
    for number in range(*bounds):
        text = draw_scenario(number)
        _, rows = run(write("s.ini", text), "--format", "none")
        broken = [f"variant {i}: {law}" for i, row in enumerate(rows) for law, holds in laws(row, rows[0], text)
                  if not holds]
        check(len(rows) == 2 + len(PARTS) + PAUSES and not broken, f"scenario {number}", f"{broken}\n{text}")
        seen.update(name for row in rows for name in (*STATES, "extra", "unwanted") if row.get(f"work_{name}"))

    check(len(seen) == len(STATES) + 2, "the scenarios reach every state", seen)
    end()


main()
