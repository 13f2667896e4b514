# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of scenarios for rows.scenario().  In each model, the process a on node 0 sends to b on node 1.

A producer sends ten messages, from 0 s to 9 s, and a hop takes 10 ms."""

NETWORK = """scenario: replications = 10; duration = 60 s
network: latency = 10 ms
overlay: nodes = 4"""
HOSTS = NETWORK + "\nprocess a: node = 0\nprocess b: node = 1"
TRAFFIC = "\nproducer p: processes = a; to = {}\nconsumer c: processes = b; from = {}"

QUEUE = "queue q: node = 2" + TRAFFIC.format("q", "q")
AMQP = "broker r: node = 2\namqp-queue r.q:" + TRAFFIC.format("r.q", "r.q")
MANAGER = "qmgr M: node = 2\nmq-queue M.q:" + TRAFFIC.format("q@M", "q@M")
CHANNEL = """qmgr A: node = 0
qmgr B: node = 1
mq-queue B.q:
mq-queue A.q: remote = q@B
mq-queue A.B: usage = xmit
channel AB: from = A; to = B; xmitq = B
producer p: persistent = yes""" + TRAFFIC.format("q@A", "q@B")
PIPE = """zmq o: processes = a; type = PUSH; bind = a.o
zmq i: processes = b; type = PULL; connect = a.o""" + TRAFFIC.format("o", "i")
PUBLISH = PIPE + "\nzmq o: type = PUB\nzmq i: type = SUB\nproducer p: start = 1 s"
RPC = "rpc s: server = b\nrpc-client k: processes = a; rpc = s"
SOCKETS = "socket-server s: process = b\nsocket-client k: processes = a; server = s"


def failure(kind: str, target: str, at: float, until: float | None = None) -> str:
    """The times are in seconds."""
    end = "" if until is None else f"; until = {until} s"
    return f"failure {kind}-{round(at * 1000)}: kind = {kind}; target = {target}; at = {at} s{end}"
