# SPDX-License-Identifier: GPL-3.0-or-later
"""gRPC and Banyan complete equally many calls if servers crash, and spread them alike.

usage: compare.py BANYAN DIRECTORY"""
import errno
import json
import queue
import socket
import subprocess
import sys
import time
from collections import Counter
from contextlib import ExitStack

import grpc

BANYAN, DIRECTORY = sys.argv[1:]
CALLS = 30
CALLS_BEFORE = 6
SHARED_CALLS = 600

FAILOVER = {
    "loadBalancingConfig": [{"round_robin": {}}],
    "methodConfig": [{
        "name": [{"service": "store"}],
        "retryPolicy": {"maxAttempts": 3, "initialBackoff": "0.05s", "maxBackoff": "10s", "backoffMultiplier": 2,
                        "retryableStatusCodes": ["UNAVAILABLE"]},
    }],
}
FAILOVER_KEYS = "max-attempts = 3\ninitial-backoff = 50 ms\nfailover = yes"


class Server:
    def __init__(self, stack):
        self.port = 0
        self.process = stack.enter_context(subprocess.Popen([sys.executable, "-B", "server.py"], text=True,
                                                            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        stack.callback(self.crash)
        self.process.stdout.readline()

    def listen(self, port=0):
        print(port, file=self.process.stdin, flush=True)
        self.port = int(self.process.stdout.readline())
        return self

    def crash(self):
        self.process.kill()
        self.process.wait()


def closed_port(stack):
    """Returns a socket that refuses connections, and keeps its port from other programs."""
    holder = stack.enter_context(socket.socket())
    holder.bind(("127.0.0.1", 0))
    return holder


def silent_port(stack):
    """Linux ignores a SYN while the queue of a listening socket is full, as if the host were down."""
    holder = closed_port(stack)
    holder.listen(0)
    stack.enter_context(socket.create_connection(holder.getsockname()))
    with socket.socket() as probe:
        probe.settimeout(0.5)
        assert probe.connect_ex(holder.getsockname()) == errno.EWOULDBLOCK, "the port answers"
    return holder


def take_port(server, holder):
    port = holder.getsockname()[1]
    holder.close()
    return server.listen(port)


def open_channel(stack, ports, config):
    target = "ipv4:" + ",".join(f"127.0.0.1:{port}" for port in ports)
    options = [("grpc.service_config", json.dumps(config)), ("grpc.enable_http_proxy", 0)]
    return stack.enter_context(grpc.insecure_channel(target, options))


def connect(stack, servers, config, on_state=None):
    """Returns the method to call, as soon as each server has answered."""
    channel = open_channel(stack, [server.port for server in servers], config)
    put = channel.unary_unary("/store/put")

    answered = set()
    deadline = time.monotonic() + 60
    while len(answered) < len(servers):
        answered.add(put(b"0", timeout=deadline - time.monotonic(), wait_for_ready=True))

    if on_state:
        channel.subscribe(on_state)
    return put


def completed(put, calls, crashing_port=0):
    return sum(put.future(str(crashing_port).encode(), timeout=20).code() == grpc.StatusCode.OK for _ in range(calls))


def crash_between_calls(crashes):
    with ExitStack() as stack:
        servers = [Server(stack).listen() for _ in range(3)]
        put = connect(stack, servers, FAILOVER)
        before = completed(put, CALLS_BEFORE)
        for server in servers[:crashes]:
            server.crash()
        return before + completed(put, CALLS - CALLS_BEFORE)


def crash_without_retries(wait_for_ready):
    with ExitStack() as stack:
        servers = [Server(stack).listen() for _ in range(4)]
        put = connect(stack, servers, {"loadBalancingConfig": FAILOVER["loadBalancingConfig"]})
        for server in servers[:2]:
            server.crash()

        count = 0
        time.sleep(1)  # until the client has noticed the crashes
        for _ in range(CALLS):
            count += put.future(b"0", timeout=20, wait_for_ready=wait_for_ready).code() == grpc.StatusCode.OK
            time.sleep(0.05)  # so that the calls span a try to reconnect
        return count


def crash_during_call():
    with ExitStack() as stack:
        servers = [Server(stack).listen() for _ in range(3)]
        put = connect(stack, servers, FAILOVER)
        count = completed(put, CALLS_BEFORE) + completed(put, CALLS - CALLS_BEFORE, servers[0].port)
        assert servers[0].process.wait(20) == 1
        return count


def restart_between_calls():
    with ExitStack() as stack:
        server = Server(stack).listen()
        successor = Server(stack)
        states = queue.SimpleQueue()
        put = connect(stack, [server], {}, states.put)
        before = completed(put, CALLS_BEFORE)
        server.crash()
        successor.listen(server.port)
        while states.get(timeout=60) == grpc.ChannelConnectivity.READY:
            pass  # until the client has noticed the crash
        return before + completed(put, CALLS - CALLS_BEFORE)


def return_during_calls() -> int:
    """All servers are down while the calls begin.  Then one returns."""
    with ExitStack() as stack:
        servers = [Server(stack).listen() for _ in range(3)]
        successor = Server(stack)
        states: queue.SimpleQueue[object] = queue.SimpleQueue()
        put = connect(stack, servers, {"loadBalancingConfig": FAILOVER["loadBalancingConfig"]}, states.put)
        for server in servers:
            server.crash()
        while states.get(timeout=60) != grpc.ChannelConnectivity.TRANSIENT_FAILURE:
            pass  # until all servers have refused the client

        calls = [put.future(b"0", timeout=40, wait_for_ready=True) for _ in range(CALLS)]
        time.sleep(1)
        successor.listen(servers[0].port)
        return sum(call.code() == grpc.StatusCode.OK for call in calls)


def waiting_calls(stack, holders, config, request=0):
    """Starts the calls while no server listens."""
    put = open_channel(stack, [holder.getsockname()[1] for holder in holders], config).unary_unary("/store/put")
    calls = [put.future(str(request).encode(), timeout=60, wait_for_ready=True) for _ in range(CALLS)]
    time.sleep(1)
    return calls


def return_beside_silent_host():
    with ExitStack() as stack:
        server = Server(stack)
        holders = [silent_port(stack), closed_port(stack), closed_port(stack)]
        calls = waiting_calls(stack, holders, {"loadBalancingConfig": FAILOVER["loadBalancingConfig"]})
        take_port(server, holders[1])
        return sum(call.code() == grpc.StatusCode.OK for call in calls)


def return_and_crash_again():
    """The first server returns, and crashes at the calls.  Then the second returns."""
    with ExitStack() as stack:
        first, second = Server(stack), Server(stack)
        holders = [closed_port(stack) for _ in range(3)]
        calls = waiting_calls(stack, holders, FAILOVER, holders[0].getsockname()[1])
        assert take_port(first, holders[0]).process.wait(30) == 1
        time.sleep(1)
        take_port(second, holders[1])
        return sum(call.code() == grpc.StatusCode.OK for call in calls)


def shares_after_crash():
    """Returns the number of calls that each of the three live servers answers."""
    with ExitStack() as stack:
        servers = [Server(stack).listen() for _ in range(4)]
        put = connect(stack, servers, FAILOVER)
        servers[0].crash()
        answers = Counter(int(put(b"0", timeout=60)) for _ in range(SHARED_CALLS))
        return [answers[server.port] for server in servers[1:]]


def means(sections):
    path = f"{DIRECTORY}/calls.ini"
    with open(path, "w", encoding="utf-8") as file:
        file.write("[scenario]\nreplications = 10\nduration = 60 s\n[network]\nlatency = 50 us\n[overlay]\nnodes = 5\n"
                   f"[process client]\nnode = 0\n{sections}")

    command = [BANYAN, "run", path, "-o", f"{DIRECTORY}/results", "--fresh", "-j", "1", "--format", "json"]
    metrics = json.loads(subprocess.check_output(command))["variants"][0]["metrics"]
    return {name: metric["mean"] for name, metric in metrics.items()}


def simulated(servers, client_keys, crashes, times, server_keys="service-time = 100 ms"):
    """Call number n begins at n seconds, and takes 100 ms by default."""
    failures = "".join(f"[failure f{i}]\nkind = process-crash\ntarget = replica[{i}]\n{times}\n"
                       for i in range(crashes))
    return means(f"[process replica]\ncount = {servers}\nnode = 1..{servers}\n"
                 f"[rpc store]\nserver = replica\ntransport = stream\n{server_keys}\n"
                 f"[rpc-client puts]\nprocesses = client\nrpc = store\ncalls = {CALLS}\nloop = open\n{client_keys}\n"
                 + failures)["rpc_ok"]


def simulated_shares():
    servers = "".join(f"[rpc r{i}]\nserver = replica[{i}]\ntransport = stream\n" for i in range(4))
    found = means(f"[process replica]\ncount = 4\nnode = 1..4\n{servers}"
                  f"[rpc-client puts]\nprocesses = client\nrpc = r0, r1, r2, r3\ncalls = {SHARED_CALLS}\n"
                  f"arrivals = 1 ms\n{FAILOVER_KEYS}\n[failure f]\nkind = process-crash\ntarget = replica[0]\n")
    return [found[f"rpc_executions[r{i}]"] for i in (1, 2, 3)]


def are_even(shares):
    """Each try to reconnect can shift a call, and a busy machine has time for more tries."""
    return all(abs(share - SHARED_CALLS / 3) <= 15 for share in shares)


rows = [(f"{crashes} of 3 servers crash between calls", crash_between_calls(crashes),
         simulated(3, FAILOVER_KEYS, crashes, "at = 6.5 s")) for crashes in (1, 2, 3)]
rows += [(f"2 of 4 servers are dead; no retries, wait-for-ready = {waits}", crash_without_retries(waits == "yes"),
          simulated(4, f"failover = yes\nwait-for-ready = {waits}", 2, "at = 0.5 s")) for waits in ("no", "yes")]
rows.append(("a server crashes during a call", crash_during_call(), simulated(3, FAILOVER_KEYS, 1, "at = 7.05 s")))
rows.append(("the only server restarts; no retries", restart_between_calls(),
             simulated(1, "", 1, "at = 6.6 s\nuntil = 6.7 s")))
rows.append(("1 of 3 dead servers returns; wait-for-ready = yes", return_during_calls(),
             simulated(3, "failover = yes\nwait-for-ready = yes\narrivals = 10 ms\ndeadline = 40 s\n"
                       "[failure others]\nkind = process-crash\ntarget = replica[1..2]", 1, "until = 1.3 s")))

WAITING = ("wait-for-ready = yes\narrivals = 10 ms\ndeadline = 40 s\n[failure third]\nkind = process-crash\n"
           "target = replica[2]\n[failure second]\nkind = process-crash\ntarget = replica[1]\n")
rows.append(("1 of 3 dead servers returns beside a silent host; wait-for-ready = yes", return_beside_silent_host(),
             simulated(3, f"failover = yes\n{WAITING}until = 1.3 s\n"
                       "[failure silent]\nkind = host-crash\ntarget = replica[0]", 0, "")))
rows.append(("a server returns and crashes again, then another returns; 3 attempts", return_and_crash_again(),
             simulated(3, f"{FAILOVER_KEYS}\n{WAITING}until = 7 s\n"
                       "[failure again]\nkind = process-crash\ntarget = replica[0]\nat = 6 s", 1, "until = 1.3 s",
                       "threads = 30\nservice-time = 5 s")))

for what, real, model in rows:
    print(f"{what}: gRPC completes {real} of {CALLS} calls, Banyan {model:g}")
verdicts = [real == model for _, real, model in rows]

real, model = shares_after_crash(), simulated_shares()
print(f"1 of 4 servers is dead: the others get {real} calls from gRPC, and {model} from Banyan")
verdicts.append(are_even(real) and are_even(model))

print(f"gRPC {grpc.__version__}: {sum(verdicts)} of {len(verdicts)} rows agree")
sys.exit(not all(verdicts))
