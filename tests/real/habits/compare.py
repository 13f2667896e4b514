# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: compare.py DIRECTORY PORT.  The directory has the program banyan; RabbitMQ listens on the local port."""
import csv
import ctypes
import io
import os
import signal
import socket
import struct
import subprocess
import sys
import time

import pika

OUT, PORT = sys.argv[1], int(sys.argv[2])
SO_ATTACH_FILTER, SO_DETACH_FILTER = 26, 27
HOSTS = ("[scenario]\nreplications = 1\nduration = 20 s\n[network]\nlatency = 50 us\n[overlay]\nkind = chain\n"
         "nodes = 2\n[process a]\nnode = 0\n[process b]\nnode = 1\n")
failures = []


def simulated(text, metric):
    with open(f"{OUT}/s.ini", "w", encoding="utf-8") as file:
        file.write(HOSTS + text)
    done = subprocess.run([f"{OUT}/banyan", "run", f"{OUT}/s.ini", "-o", f"{OUT}/r", "--fresh", "--format", "csv"],
                          stdout=subprocess.PIPE, encoding="utf-8", check=True)
    return next(float(row["mean"]) for row in csv.DictReader(io.StringIO(done.stdout))
                if row["metric"].split("[")[0] == metric)


def compare(what, real, ours, tolerance):
    print(f"{what}: real {real:.4g}, simulated {ours:.4g}, tolerance {tolerance:.3g}")
    if abs(real - ours) > tolerance:
        failures.append(what)


def pair():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        near = socket.create_connection(listener.getsockname())
        near.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return near, listener.accept()[0]


def cut(end):
    """A filter that drops every packet for this socket."""
    program = ctypes.create_string_buffer(struct.pack("HBBI", 0x06, 0, 0, 0))
    end.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", 1, ctypes.addressof(program)))


def first_data_after_outage(congestion):
    """The sender writes every 100 ms, and the link is down for 2.2 s."""
    near, far = pair()
    if congestion:
        near.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, congestion)
    cut(far)
    far.settimeout(0.1)
    start, healed = time.monotonic(), False
    while True:
        near.send(b"x" * 100)
        if not healed and time.monotonic() > start + 2.2:
            far.setsockopt(socket.SOL_SOCKET, SO_DETACH_FILTER, 0)
            healed = True
        try:
            far.recv(1)
            return time.monotonic() - start
        except socket.timeout:
            pass


def time_until_failure(options, writes):
    near, far = pair()
    for level, option, value in options:
        near.setsockopt(level, option, value)
    cut(far)
    start = time.monotonic()
    if writes:
        near.send(b"x")
    near.settimeout(30)
    try:
        near.recv(1)
    except TimeoutError:
        pass
    return time.monotonic() - start


def late_reader(count):
    """Returns how many of the messages of 1 kB a subscriber of libzmq gets that reads only after the last."""
    zmq = ctypes.CDLL("libzmq.so.5")
    zmq.zmq_ctx_new.restype = zmq.zmq_socket.restype = ctypes.c_void_p
    context = ctypes.c_void_p(zmq.zmq_ctx_new())
    pub, sub = (ctypes.c_void_p(zmq.zmq_socket(context, kind)) for kind in (1, 2))
    for end, option, value in (pub, 23, 10), (sub, 24, 10), (sub, 27, 1500):    # SNDHWM, RCVHWM, RCVTIMEO
        zmq.zmq_setsockopt(end, option, ctypes.byref(ctypes.c_int(value)), ctypes.c_size_t(4))
    zmq.zmq_setsockopt(sub, 6, b"", ctypes.c_size_t(0))                         # SUBSCRIBE
    address = ctypes.create_string_buffer(100)
    zmq.zmq_bind(pub, b"tcp://127.0.0.1:*")
    zmq.zmq_getsockopt(pub, 32, address, ctypes.byref(ctypes.c_size_t(100)))    # LAST_ENDPOINT
    zmq.zmq_connect(sub, address)
    time.sleep(1)
    data = ctypes.create_string_buffer(1000)
    for _ in range(count):
        zmq.zmq_send(pub, data, ctypes.c_size_t(1000), 0)
        time.sleep(0.0004)
    return sum(1 for _ in iter(lambda: zmq.zmq_recv(sub, data, ctypes.c_size_t(1000), 0), -1))


def channel(heartbeat):
    return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", PORT, heartbeat=heartbeat)).channel()


def is_redelivered(heartbeat, work):
    """A consumer with one thread takes a job and works on it."""
    queue = f"jobs{heartbeat}"
    worker = channel(heartbeat)
    worker.confirm_delivery()
    worker.queue_declare(queue)
    worker.basic_publish("", queue, b"job")
    assert worker.basic_get(queue)[0]
    time.sleep(work)
    again = channel(60).basic_get(queue)[0]
    return bool(again and again.redelivered)


def survives_stall(heartbeat: int, stall: int) -> bool:
    """A consumer holds a job while SIGSTOP stops the broker.  Returns whether it can acknowledge the job afterwards."""
    with open(f"{OUT}/broker/server.pid", encoding="ascii") as file:
        broker = int(file.read())
    queue = f"stall{stall}"
    worker = channel(heartbeat)
    worker.confirm_delivery()
    worker.queue_declare(queue)
    worker.basic_publish("", queue, b"job")
    job = worker.basic_get(queue)[0]

    os.kill(broker, signal.SIGSTOP)
    try:
        worker.connection.sleep(stall)
    except pika.exceptions.AMQPHeartbeatTimeout:
        return False
    finally:
        os.kill(broker, signal.SIGCONT)

    worker.basic_ack(job.delivery_tag)
    return worker.basic_get(queue)[0] is None


def stored_when_publish_returns(count):
    """Returns after how many publications with a confirm the message was already in the queue."""
    producer, watcher = channel(60), channel(60)
    producer.confirm_delivery()
    producer.queue_declare("confirmed")
    stored = 0
    for _ in range(count):
        producer.basic_publish("", "confirmed", b"x")
        stored += watcher.basic_get("confirmed", auto_ack=True)[0] is not None
    return stored


def push(keys, traffic, outage):
    return (f"[zmq out]\nprocesses = a\ntype = PUSH\nconnect = b.in\n{keys}\n[zmq in]\nprocesses = b\ntype = PULL\n"
            f"bind = b.in\n[producer p]\nprocesses = a\nto = out\n{traffic}\n[consumer c]\nprocesses = b\nfrom = in\n"
            f"[failure f]\nkind = link-down\ntarget = 0-1\n{outage}\n")


def call(keys, start):
    """One call that the server never answers, because the link fails; it blocks until the connection fails."""
    return (f"[rpc api]\nserver = b\ntransport = stream\nservice-time = {start}\n[rpc-client c]\nprocesses = a\n"
            f"rpc = api\n{keys}\n[failure f]\nkind = link-down\ntarget = 0-1\nat = 1010 ms\n")


# Linux counts its timers in ticks and sends a probe first, so it is up to 20 % later than RFC 6298.
for name in "none", "reno":
    compare(f"first data after an outage, congestion = {name} (s)", first_data_after_outage(b"reno" * (name == "reno")),
            simulated(push(f"congestion = {name}", "start = 1 s\narrivals = 100 ms\ncount = 22",
                           "at = 950 ms\nuntil = 3.2 s"), "consumer_last_s") - 1, 0.7)
TCP = socket.IPPROTO_TCP
compare("user timeout (s)", time_until_failure([(TCP, socket.TCP_USER_TIMEOUT, 2000)], True),
        simulated(call("user-timeout = 2 s\ncalls = 2", "0 s"), "rpc_blocked_s"), 0.7)
compare("keepalive (s)", time_until_failure([(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1), (TCP, socket.TCP_KEEPIDLE, 1),
                                             (TCP, socket.TCP_KEEPINTVL, 1), (TCP, socket.TCP_KEEPCNT, 2)], False),
        simulated(call("keepalive = 1 s/1 s/2", "10 s"), "rpc_blocked_s"), 0.7)

with open("/proc/sys/net/ipv4/tcp_wmem", encoding="ascii") as limits:
    usual = int(limits.read().split()[2]) == 4 << 20
if usual:
    AUTO = "sndbuf = auto\nrcvbuf = auto\n"
    # A real run can get fewer messages than the buffers hold, but never more.
    compare("messages for a late reader", max(late_reader(6000) for _ in range(3)), simulated(
        f"[zmq out]\nprocesses = a\ntype = PUB\nbind = a.out\nsndhwm = 10\n{AUTO}[zmq in]\nprocesses = b\ntype = SUB\n"
        f"connect = a.out\nrcvhwm = 10\n{AUTO}[producer p]\nprocesses = a\nto = out\narrivals = 500 us\ncount = 6000\n"
        "size = 1 kB\nstart = 1 s\n[consumer c]\nprocesses = b\nfrom = in\nstart = 10 s\n", "consumer_taken"), 1000)
else:
    print("messages for a late reader: not compared, because tcp_wmem is not the default")

JOBS = ("[broker mq]\nnode = 0\nheartbeat = {} s\n[amqp-queue mq.jobs]\n[producer p]\nprocesses = b\nto = mq\n"
        "keys = jobs\n{}\n[consumer c]\nprocesses = b\nfrom = mq.jobs\nmode = push\nack = manual\n{}\n")
for seconds in 1, 60:
    compare(f"redelivery to a busy consumer, heartbeat = {seconds} s", is_redelivered(seconds, 5),
            simulated(JOBS.format(seconds, "count = 1", "service-time = 5 s\nheartbeats = when-idle"),
                      "consumer_redelivered") > 0, 0)

# pika gives up after one to two times (heartbeat + 5 s), and Banyan after two to three heartbeats.
for stall in 4, 18:
    compare(f"a client with heartbeat = 3 s keeps its job if the broker stalls for {stall} s", survives_stall(3, stall),
            simulated(JOBS.format(3, "count = 1", "service-time = 19 s")
                      + f"[failure f]\nkind = pause\nnodes = 0\nat = 100 ms\nrecover-after = {stall} s\n",
                      "consumer_redelivered") == 0, 0)

WAITING = JOBS.format(60, "count = 20\narrivals = 0 s\nwait-for-confirm = yes", "")
compare("share of the publications that return after the broker has them", stored_when_publish_returns(20) / 20,
        min(simulated(WAITING, "producer_blocked_ms") / 0.1, 1), 1e-6)
print(f"differences in: {', '.join(failures)}" if failures else "Linux, libzmq and RabbitMQ agree with the scenarios")
sys.exit(bool(failures))
