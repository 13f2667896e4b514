# SPDX-License-Identifier: GPL-3.0-or-later
"""A paused host in Banyan behaves like a process that SIGSTOP has stopped.

The rows compare counts and the order of events, so they also hold on a busy machine.

usage: compare.py BANYAN DIRECTORY"""
import json
import os
import select
import signal
import socket
import subprocess
import sys
import time
from collections import Counter
from contextlib import closing

import grpc
import zmq

BANYAN, DIRECTORY = sys.argv[1:]
WORK = 1  # as in server.py
PATIENCE = 60


class Server:
    def __init__(self, kind):
        self.process = subprocess.Popen([sys.executable, "-B", "server.py", kind], text=True, stdout=subprocess.PIPE)
        self.port = int(self.line())

    def line(self):
        return self.process.stdout.readline()

    def stop(self):
        self.process.send_signal(signal.SIGSTOP)
        os.waitpid(self.process.pid, os.WUNTRACED)

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def is_asleep(self):
        with open(f"/proc/{self.process.pid}/stat", encoding="utf-8") as file:
            return file.read().rpartition(")")[2].split()[0] == "S"

    def cpu_time(self):
        with open(f"/proc/{self.process.pid}/schedstat", encoding="ascii") as file:
            return int(file.read().split()[0]) / 1e9

    def connect(self):
        return socket.create_connection(("127.0.0.1", self.port), PATIENCE)

    def close(self):
        self.process.kill()
        self.process.wait()


def simulated(sections, stall):
    """The process a talks to b, whose host is paused."""
    path = f"{DIRECTORY}/pause.ini"
    with open(path, "w", encoding="utf-8") as file:
        file.write("[scenario]\nduration = 20 s\nreplications = 1\n[network]\nlatency = 50 us\n"
                   "[overlay]\nnodes = 2\n[process a]\nnode = 0\n[process b]\nnode = 1\n"
                   f"[failure stall]\nkind = pause\nnodes = 1\nat = {stall[0]} s\nuntil = {stall[1]} s\n{sections}")

    command = [BANYAN, "run", path, "-o", f"{DIRECTORY}/results", "--fresh", "-j", "1", "--format", "json"]
    metrics = json.loads(subprocess.check_output(command))["variants"][0]["metrics"]
    return {name: metric["mean"] for name, metric in metrics.items()}


def tcp():
    """Returns whether the client connects during the pause, gets its echo during it, and gets it at all."""
    with closing(Server("echo")) as server:
        server.stop()
        with server.connect() as client:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            for option in socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT:
                client.setsockopt(socket.IPPROTO_TCP, option, 1)
            client.send(b"x")
            is_early = bool(select.select([client], [], [], 3)[0])
            server.resume()
            real = True, is_early, client.recv(1) == b"x"

    found = simulated("[socket-server s]\nprocess = b\nanswer = echo\n[socket-client k]\nprocesses = a\nserver = s\n"
                      "start = 1 s\nsend = 1 B\nkeepalive = 1 s/1 s/1\n", (0.5, 4))
    return real, (found["socket_connect_mean_ms"] < 3000, found["socket_round_trip_mean_ms"] < 2900,
                  found["socket_completed"] == 1)


def time_left(kind):
    """The server is stopped for 1.5 s just after it has begun a delay.  Returns whether most of the delay remains."""
    with closing(Server(kind)) as server, server.connect() as client:
        client.send(b"x")
        server.line()
        while kind == "sleep" and not server.is_asleep():
            time.sleep(0.01)
        server.stop()
        time.sleep(1.5)

        # A sleep uses no CPU time, so it is timed by the clock.
        clock = server.cpu_time if kind == "compute" else time.monotonic
        resumed = clock()
        server.resume()
        client.recv(1)
        real = clock() - resumed > 0.5 * WORK

    stall = 1.01, 2.51
    if kind == "compute":
        took = simulated(f"[rpc s]\nserver = b\ntransport = stream\nservice-time = {WORK} s\n"
                         "[rpc-client k]\nprocesses = a\nrpc = s\n", stall)["rpc_latency_mean_ms"]
    else:
        took = simulated(f"[socket-server s]\nprocess = b\nanswer = echo\nread-delay = {WORK} s\n[socket-client k]\n"
                         "processes = a\nserver = s\nstart = 1 s\nsend = 1 B\n", stall)["socket_round_trip_mean_ms"]
    return real, took / 1000 - 1.51 > 0.5 * WORK


def calls(crashes):
    """Three calls precede the pause, two reach their deadline in it, and one waits until it ends.

    Returns the numbers of successful, late and failed calls."""
    with closing(Server("grpc")) as server, \
            grpc.insecure_channel(f"127.0.0.1:{server.port}", [("grpc.enable_http_proxy", 0)]) as channel:
        put = channel.unary_unary("/store/put")
        codes = [put.future(b"", timeout=PATIENCE).code() for _ in range(3)]
        server.stop()
        last = put.future(b"", timeout=PATIENCE)
        codes += [put.future(b"", timeout=0.3).code() for _ in range(2)]
        (server.close if crashes else server.resume)()
        count = Counter(code.name for code in [*codes, last.code()])

    crash = "[failure crash]\nkind = process-crash\ntarget = b\nat = 5.4 s\n" if crashes else ""
    found = simulated("[rpc s]\nserver = b\ntransport = stream\n[rpc-client k]\nprocesses = a\nrpc = s\ncalls = 5\n"
                      "loop = open\ndeadline = 300 ms\n[rpc-client last]\nprocesses = a\nrpc = s\narrivals = 3.9 s\n"
                      + crash, (3.5, 5.5))
    names = "OK", "DEADLINE_EXCEEDED", "UNAVAILABLE"
    return tuple(count[name] for name in names), tuple(int(found[f"rpc_{name.lower()}"]) for name in names)


def pipeline(has_heartbeats):
    """Returns whether the sender disconnects during the pause.

    Without heartbeats, also returns how many of 5 messages arrive."""
    with closing(Server("pull")) as server, zmq.Context() as context, context.socket(zmq.PUSH) as outlet:
        outlet.linger = 0
        if has_heartbeats:
            outlet.heartbeat_ivl = 200
            outlet.heartbeat_timeout = 1000
        outlet.connect(f"tcp://127.0.0.1:{server.port}")
        outlet.send_string("first")
        server.line()

        with outlet.get_monitor_socket(zmq.EVENT_DISCONNECTED) as monitor:
            server.stop()
            for number in range(4):
                outlet.send_string(str(number))
            disconnects = bool(monitor.poll(PATIENCE * 1000 if has_heartbeats else 2000))
            outlet.disable_monitor()
        server.resume()
        real = disconnects if has_heartbeats else (disconnects, 1 + sum(server.line() == f"{n}\n" for n in range(4)))

    heartbeat = "heartbeat = 200 ms/1 s\n" if has_heartbeats else ""
    found = simulated(f"[zmq o]\nprocesses = a\ntype = PUSH\nconnect = b.i\n{heartbeat}"
                      "[zmq i]\nprocesses = b\ntype = PULL\nbind = b.i\n[consumer c]\nprocesses = b\nfrom = i\n"
                      "[producer p]\nprocesses = a\nto = o\ncount = 5\narrivals = 200 ms\n", (0.1, 2.1))
    disconnects = found["zmq_detached[o]"] > 0
    return real, disconnects if has_heartbeats else (disconnects, int(found["consumer_taken"]))


rows = [("TCP connects, keepalive notices nothing, and the echo is late", *tcp()),
        ("a computation keeps its remaining time", *time_left("compute")),
        ("a sleep does not", *time_left("sleep")),
        ("calls time out, but an open one succeeds", *calls(False)),
        ("unless the server is killed", *calls(True)),
        ("messages of ZeroMQ wait", *pipeline(False)),
        ("its heartbeats notice the pause", *pipeline(True))]
for what, real, model in rows:
    print(f"{what}: {real} with SIGSTOP, {model} in Banyan")

agree = sum(real == model for _, real, model in rows)
print(f"SIGSTOP: {agree} of {len(rows)} rows agree")
sys.exit(agree < len(rows))
