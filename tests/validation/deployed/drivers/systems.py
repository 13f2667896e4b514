# SPDX-License-Identifier: GPL-3.0-or-later
"""The systems that stream.py measures.

Each has start(nodes), ready(), publish(number) and deliveries(), which returns (node, number, time) for each."""
import asyncio
import os
import re
import time

from testbed import MARK, PORT, read_links

NUMBER = re.compile(MARK + rb"(\d{5})")
PROBE = 99999       # the number of the publications that test whether all links are up


def payload(number, size=200):
    return (MARK + b"%05d" % number).ljust(size, b"x")


class Served:
    """A system with one subscriber per server, which is a client in this process."""
    interval = 0.5
    victims = [1]

    def __init__(self, bed, experiment):
        self.bed = bed
        self.experiment = experiment
        self.got = []
        self.writers = {}
        self.tasks = []

    async def connect(self, i):
        for _ in range(2000):
            try:
                return await asyncio.open_connection(self.bed.own(i), PORT)
            except OSError:
                await asyncio.sleep(0.05)
        raise TimeoutError(f"node {i} does not listen")

    async def listen(self, i):
        reader, writer = await self.connect(i)
        self.writers[i] = writer
        writer.write(self.hello(i))
        try:
            while line := await reader.readline():
                if found := NUMBER.search(line):
                    self.got.append((i, int(found[1]), time.time()))
                else:
                    self.answer(line, writer)
        except OSError:
            pass        # the server was killed

    def answer(self, line, writer):
        pass

    async def start(self, nodes):
        for i in nodes:
            self.bed.spawn(i, self.command(i))
            self.tasks.append(asyncio.ensure_future(self.listen(i)))

    async def await_receivers(self, count):
        for _ in range(60):
            self.got.clear()
            self.publish(PROBE)
            await asyncio.sleep(1)
            if len({i for i, *_ in self.got}) == count:
                return
        raise TimeoutError("the tree did not form")

    def deliveries(self):
        return self.got


class Redis(Served):
    links = read_links("tree.csv")
    publications = 80
    long_stop_ends = 20

    def hello(self, i):
        return b"SUBSCRIBE news\r\n"

    def command(self, i):
        bed = self.bed
        os.makedirs(f"{bed.dir}/{i}", exist_ok=True)
        words = ["redis-server", "--bind", bed.own(i), "--port", str(PORT), "--dir", f"{bed.dir}/{i}", "--save", "",
                 "--dbfilename", f"{i}.rdb", "--repl-timeout", "6", "--repl-ping-replica-period", "1",
                 "--repl-diskless-sync-delay", "0",
                 "--protected-mode", "no"]      # it would accept only 127.0.0.1
        if self.experiment == "restart-saved":
            words += ["--shutdown-on-sigterm", "save", "now"]
        if self.experiment == "cut-overflow":
            words += ["--repl-backlog-size", "16kb"]
        if i:
            words += ["--replicaof", bed.via(i, (i - 1) // 2), str(PORT)]
        return words

    async def ready(self):
        _, self.publisher = await self.connect(0)
        await self.await_receivers(self.bed.nodes)
        await asyncio.sleep(2)

    def publish(self, number):
        size = 2500 if self.experiment == "cut-overflow" else 200
        self.publisher.write(b"PUBLISH news " + payload(number, size) + b"\r\n")


NGIRCD_SETTINGS = """[Global]
Name = n{node}.test
Info = n
AdminInfo1 = n
AdminInfo2 = n
AdminEMail = n@n.test
Listen = {address}
Ports = {port}
MotdPhrase = n
[Limits]
ConnectRetry = 5
PingTimeout = 5
PongTimeout = 5
MaxPenaltyTime = 0
MaxConnectionsIP = 0
[Options]
DNS = no
Ident = no
PAM = no
ConnectIPv6 = no
IncludeDir = {directory}/none
"""


class Ngircd(Served):
    """Each server lists its parent and then its grandparent, in one group.  The fallback is passive at first."""
    links = {(above, i): 0.1 for i in range(1, 15) for above in {(i - 1) // 2, max(0, ((i - 1) // 2 - 1) // 2)}}
    publications = 100
    long_stop_ends = 35

    def hello(self, i):
        return f"NICK u{i}\r\nUSER u 0 * :u\r\n".encode()

    def answer(self, line, writer):
        if line.startswith(b"PING"):
            writer.write(b"PONG" + line[4:])
        elif b" 001 " in line:
            writer.write(b"JOIN #news\r\n")

    def command(self, i):
        bed = self.bed
        settings = NGIRCD_SETTINGS.format(node=i, address=bed.own(i), port=PORT, directory=bed.dir)
        for j in reversed(bed.neighbors(i)):
            settings += f"[Server]\nName = n{j}.test\nMyPassword = test\nPeerPassword = test\n"
            if j < i:
                settings += f"Host = {bed.via(i, j)}\nPort = {PORT}\nGroup = 1\n"

        os.makedirs(f"{bed.dir}/none", exist_ok=True)
        with open(f"{bed.dir}/{i}.conf", "w", encoding="utf-8") as file:
            file.write(settings)
        return ["/usr/sbin/ngircd", "-n", "-f", f"{bed.dir}/{i}.conf"]

    async def start(self, nodes):
        for i in nodes:     # level by level, so that no server starts at its fallback
            await super().start([i])
            if i in (0, 2, 6):
                await asyncio.sleep(2)

    async def ready(self):
        await asyncio.sleep(1)
        await self.await_receivers(self.bed.nodes - 1)
        opened = {(a, b) for _, what, a, b in self.bed.events() if what == "open"}
        if opened != {(i, (i - 1) // 2) for i in range(1, 15)}:
            raise RuntimeError(f"the servers have formed another tree: {opened}")

        await asyncio.sleep(6 + self.bed.net * 0.37 % 5)    # NET varies the phase of the pings

    def publish(self, number):
        self.writers[0].write(b"PRIVMSG #news :" + payload(number) + b"\r\n")


class Floodsub:
    """The node with the higher number dials."""
    links = read_links("mesh.csv")
    victims = [5, 10, 11]
    publications = 22
    interval = 2
    long_stop_ends = 33

    def __init__(self, bed, experiment):
        self.bed = bed
        self.experiment = experiment
        self.has_started = False

    async def start(self, nodes):
        bed = self.bed
        is_first = not self.has_started
        self.has_started = True
        command = ["node", "--single-threaded", os.environ["FLOODSUB_NODE"], str(PORT)]

        for i in nodes:
            if is_first:
                bed.spawn(i, command)
            else:
                bed.processes[i] = bed.processes[f"spare{i}"]
            if is_first and i in self.victims and "restart" in self.experiment:
                bed.spawn(f"spare{i}", command)     # loaded in advance, so that a restart is quick
            bed.tell(i, f"start {i} {bed.own(i)}")
        if is_first:
            await bed.until(lambda: all(bed.lines(i, "up") for i in nodes), 90)

        for i in nodes:
            bed.tell(i, " ".join(["dial", str(i), *(bed.via(i, j) for j in bed.neighbors(i) if j < i)]))
            if is_first:
                await asyncio.sleep(0.3)

    def has_all_peers(self, i):
        counts = self.bed.lines(i, "peers")
        return counts and int(counts[-1][1]) == len(self.bed.neighbors(i))

    async def ready(self):
        await self.bed.until(lambda: all(map(self.has_all_peers, range(self.bed.nodes))), 120)
        for number in range(PROBE - 3, PROBE):      # warms up the compiler
            self.publish(number)
            await asyncio.sleep(2)

    def publish(self, number):
        self.bed.tell(0, "publish 0 " + payload(number).decode())

    def deliveries(self):
        return [(i, int(number), float(at)) for i in range(self.bed.nodes) for at, number in self.bed.lines(i, "got")]


SYSTEMS = {"redis": Redis, "ngircd": Ngircd, "floodsub": Floodsub}
