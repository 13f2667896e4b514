# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: viewer.py SCENARIO

Starts `banyan live`, and publishes 20 times, as its page would.  BANYAN names the program."""
import os
import signal
import socket
import subprocess
import sys
from urllib.parse import urlsplit

PUBLICATIONS = 20
TEXT_FRAME, MASKED, EMPTY_MASK = 0x81, 0x80, bytes(4)  # RFC 6455


def send(connection, text):
    connection.sendall(bytes([TEXT_FRAME, MASKED | len(text)]) + EMPTY_MASK + text)


def read_until(connection, word):
    recent = b""
    while word not in recent:
        more = connection.recv(1 << 20)
        if not more:
            sys.exit("the server has closed the connection")
        recent = recent[-len(word):] + more


def publish(address):
    with socket.create_connection((address.hostname, address.port)) as connection:
        connection.sendall(f"GET {address.path}live HTTP/1.1\r\nHost: {address.netloc}\r\nUpgrade: websocket\r\n"
                           "Connection: Upgrade\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                           "Sec-WebSocket-Version: 13\r\n\r\n".encode())
        read_until(connection, b'"drives":true')

        for _ in range(PUBLICATIONS):
            send(connection, b'{"do":"publish"}')

        # Answers come in order, so this one is the last.
        send(connection, b'{"do":"save"}')
        read_until(connection, b'"say":"scenario"')


with subprocess.Popen([os.environ["BANYAN"], "live", sys.argv[1], "--no-browser"], stdout=subprocess.PIPE,
                      text=True) as server:
    try:
        publish(urlsplit(server.stdout.readline().strip()))
    finally:
        server.send_signal(signal.SIGINT)
