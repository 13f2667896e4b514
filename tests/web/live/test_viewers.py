# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of several viewers controls a live server that this test starts.  A window is known by its secret."""
import re
import socket
import subprocess
import sys
import urllib.parse

from lab import BANYAN, end, equal


def join(secret):
    """Returns the connection of a new viewer, and whether it has control."""
    connection = socket.create_connection((url.hostname, url.port), timeout=60)
    connection.sendall(f"GET {url.path}live?{secret} HTTP/1.1\r\nHost: {url.netloc}\r\nUpgrade: websocket\r\n"
                       "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                       "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n".encode())
    return connection, has_control(connection, rb"\d")


def has_control(connection, viewers):
    """Waits for the role of a viewer among this number of viewers."""
    said = b""
    while not (role := re.search(rb'"drives":(\w+),"viewers":' + viewers, said)):
        more = connection.recv(1 << 16)
        assert more, said
        said += more
    return role[1] == b"true"


def reload_keeps_the_place():
    teacher, first = join("a")
    pupil, second = join("b")
    equal((first, second), (True, False), "the first viewer has control")

    twin, third = join("a")
    equal(third, False, "a second connection with its secret does not take it away")
    teacher.close()
    equal(has_control(twin, b"2"), True, "but inherits it, ahead of an earlier viewer")

    twin.close()
    equal(has_control(pupil, b"1"), True, "a viewer that is left alone has control")
    reloaded, fourth = join("a")
    equal(fourth, True, "until the first window returns")
    reloaded.close()
    pupil.close()


with subprocess.Popen([BANYAN, "live", "--no-browser"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                      text=True) as server:
    try:
        address = server.stdout.readline()
        if "without libsoup" in address:
            print("1..0 # SKIP built without libsoup")
            sys.exit()
        url = urllib.parse.urlparse(address.strip())
        reload_keeps_the_place()
    finally:
        server.terminate()
end()
