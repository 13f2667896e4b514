# SPDX-License-Identifier: GPL-3.0-or-later
"""A gRPC server on loopback.  It reads its port (0: any), prints the port that it got, and runs until its input ends.

It answers each request with its port, but crashes if the request is that port."""
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc


def put(request, _context):
    if int(request) == port:
        os._exit(1)
    return str(port).encode()


handler = grpc.method_handlers_generic_handler("store", {"put": grpc.unary_unary_rpc_method_handler(put)})
server = grpc.server(ThreadPoolExecutor(1), [handler])
print("loaded", flush=True)

port = server.add_insecure_port(f"127.0.0.1:{int(input())}")
server.start()
print(port, flush=True)
sys.stdin.read()
