# SPDX-License-Identifier: GPL-3.0-or-later
"""The protocol `broker` against NATS: a killed server, a frozen server, and a client that restarts.

usage: compare.py BANYAN DIRECTORY"""
import json
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, closing
from pathlib import Path
from statistics import mean

BANYAN, DIRECTORY = sys.argv[1], Path(sys.argv[2])
CLIENT = DIRECTORY / "client"
SERVERS, SUBSCRIBERS = 3, 12  # as in client.c
PUBLICATIONS = 700
PATIENCE = 60

COMMON = """[scenario]
replications = 1
ties = by-number
worst-window = unlimited
[record]
deliveries = yes
messages = yes
[workload news]
kind = publish
interval = 10 ms
"""


class Server:
    """It listens only on loopback, at ports that the system chooses."""

    def __init__(self, stack, settings):
        home = Path(tempfile.mkdtemp(dir=DIRECTORY))
        (home / "conf").write_text(f'host: 127.0.0.1\nport: -1\nports_file_dir: "{home}"\n{settings}\n')
        self.process = subprocess.Popen(["nats-server", "-c", "conf", "-l", "log"], cwd=home)
        stack.callback(self.process.wait)
        stack.callback(self.process.kill)

        end = time.monotonic() + PATIENCE
        while not (texts := [text for path in home.glob("*.ports") if (text := path.read_text())]):
            assert self.process.poll() is None and time.monotonic() < end, f"the server did not start; see {home}"
            time.sleep(0.05)
        ports = json.loads(texts[0])
        self.url, self.routes = ports["nats"][0], ports.get("cluster", [])


def cluster(stack):
    servers = []
    for _ in range(SERVERS):
        routes = json.dumps([route for server in servers for route in server.routes])
        servers.append(Server(stack, f"cluster {{ name: test, host: 127.0.0.1, port: -1, no_advertise: true, "
                                     f"routes: {routes} }}"))
    return servers


def real_failover(how):
    """Returns what each subscriber misses if the second server gets this signal."""
    with ExitStack() as stack:
        servers = cluster(stack)
        client = stack.enter_context(subprocess.Popen(
            [CLIENT, "failover", str(PUBLICATIONS), *(server.url for server in servers)],
            stdout=subprocess.PIPE, text=True))
        stack.callback(client.kill)
        assert client.stdout.readline() == "fail\n"
        servers[1].process.send_signal(how)
        return [int(client.stdout.readline()) for _ in range(SUBSCRIBERS)]


def real_restart(before, missed):
    """Returns the copies that a durable consumer gets after its restart."""
    def client(*words):
        return subprocess.check_output([CLIENT, *map(str, words), server.url], timeout=PATIENCE)

    with ExitStack() as stack:
        server = Server(stack, 'jetstream { store_dir: "store" }')
        client("store", before)
        assert int(client("consume")) == before
        client("store", missed)
        return int(client("consume"))


def simulated(sections, query):
    (DIRECTORY / "s.ini").write_text(COMMON + sections)
    subprocess.run([BANYAN, "run", "s.ini", "-o", "results", "--fresh", "-j", "1", "--format", "none"],
                   cwd=DIRECTORY, check=True)
    with closing(sqlite3.connect(DIRECTORY / "results/results.db")) as db:
        return [value for (value,) in db.execute(query)]


def simulated_failover(failure, crashed_nodes):
    """The brokers 1 to 3 take the source and the subscribers in turn.  So these begin at the second broker."""
    missed = simulated(f"publications = {PUBLICATIONS}\n[network]\nlatency = 1 ms\ncrashed-nodes = {crashed_nodes}\n"
                       f"[overlay]\nnodes = {1 + SERVERS + SUBSCRIBERS}\n[protocol]\nkind = broker\nbrokers = 3\n"
                       f"[failure f]\nkind = {failure}\nnodes = 2\nat = 1.005 s\n",
                       f"SELECT {PUBLICATIONS} - count(*) FROM delivery WHERE node > 3 GROUP BY node ORDER BY node")
    return missed[-1:] + missed[:-1]


def simulated_restart(before, missed):
    """The client returns after the last publication, so all that it gets then is sent on request."""
    copies, = simulated(f"publications = {before + missed}\n[network]\nlatency = 1 ms\n[overlay]\nnodes = 3\n"
                        "[protocol]\nkind = broker\nretain = 10 min\n[failure f]\nkind = crash\nnodes = 2\n"
                        f"at = {10 * before - 5} ms\nrecover-after = {10 * missed} ms\n",
                        "SELECT messages FROM traffic WHERE kind = 'recovered'")
    return copies


def compare_failover(name, real, model):
    print(f"{name} server, missed by each subscriber: NATS {real}, Banyan {model}")
    moved = [mean(missed[1::SERVERS]) for missed in (real, model)]
    others = [count for missed in (real, model) for i, count in enumerate(missed) if i % SERVERS != 1]
    agrees = abs(moved[0] - moved[1]) <= max(10, moved[0] / 10) and not any(others)
    return agrees, f"{name} {moved[0]:.0f} and {moved[1]:.0f}"


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the servers are ended
    rows = [compare_failover("killed", real_failover(signal.SIGKILL), simulated_failover("crash", "reset")),
            compare_failover("frozen", real_failover(signal.SIGSTOP), simulated_failover("pause", "silent"))]

    real, model = real_restart(2000, 500), simulated_restart(2000, 500)
    rows.append((real == model, f"copies after a restart {real} and {model}"))

    version = subprocess.check_output(["nats-server", "--version"], text=True).split()[-1]
    print(f"NATS {version} and Banyan: " + "; ".join(words for _, words in rows))
    return 0 if all(agrees for agrees, _ in rows) else 1


sys.exit(main())
