# SPDX-License-Identifier: GPL-3.0-or-later
"""A server on loopback, of the kind that its argument names.  It prints its port, and runs until it is killed."""
import socket
import sys
import time
from concurrent.futures import ThreadPoolExecutor

WORK = 1  # seconds of CPU time, or of sleep


def compute():
    began = time.process_time()
    while time.process_time() - began < WORK:
        pass


def echo(delay):
    """Prints a line when it begins the delay before an echo."""
    listener = socket.create_server(("127.0.0.1", 0))
    print(listener.getsockname()[1], flush=True)
    connection, _ = listener.accept()
    while data := connection.recv(1):
        print("begun", flush=True)
        delay()
        connection.send(data)


def calls():
    import grpc
    method = grpc.unary_unary_rpc_method_handler(lambda request, _context: request)
    server = grpc.server(ThreadPoolExecutor(1), [grpc.method_handlers_generic_handler("store", {"put": method})])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    print(port, flush=True)
    server.wait_for_termination()


def pull():
    """Prints each message."""
    import zmq
    inlet = zmq.Context().socket(zmq.PULL)
    print(inlet.bind_to_random_port("tcp://127.0.0.1"), flush=True)
    while True:
        print(inlet.recv_string(), flush=True)


{"echo": lambda: echo(lambda: None), "compute": lambda: echo(compute), "sleep": lambda: echo(lambda: time.sleep(WORK)),
 "grpc": calls, "pull": pull}[sys.argv[1]]()
