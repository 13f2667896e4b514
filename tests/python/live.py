# SPDX-License-Identifier: GPL-3.0-or-later
"""live.py PROGRAM: presses "publish" on the live page for mine.py, whose second publication never returns."""
import signal
import socket
import subprocess
import sys
import urllib.parse

server = subprocess.Popen([sys.argv[1], "live", "ring.ini", "--plugin", "mine.py", "--no-browser"], text=True,
                          stdout=subprocess.PIPE, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))


def wait_for(word):
    assert any(word in line for line in server.stdout), word


try:
    url = urllib.parse.urlparse(server.stdout.readline().strip())
    page = socket.create_connection((url.hostname, url.port), timeout=100)
    page.sendall(f"GET {url.path}live HTTP/1.1\r\nHost: {url.netloc}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                 "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n".encode())
    assert b" 101 " in page.recv(64)
    publish = b'{"do":"publish"}'
    frame = bytes([0x81, 0x80 + len(publish), 0, 0, 0, 0]) + publish
    page.sendall(frame)
    wait_for("node 5 has it")
    open("loop", "w").close()
    page.sendall(frame)
    wait_for("looping")
    server.send_signal(signal.SIGINT)
    print("ended by signal", -server.wait(100))
finally:
    server.kill()
