# SPDX-License-Identifier: GPL-3.0-or-later
"""Real servers on loopback, joined by proxy.c, which delays each link.  $PROXY is the compiled program.

Node j listens on 127.NET.0.(j+1).  Node i reaches it through the proxy at 127.NET.(i+1).(j+1), and node j then sees a
connection from 127.NET.(j+1).(i+1).  So every address that a node can learn belongs to the experiment."""
import asyncio
import csv
import os
import resource
import subprocess
import sys
import time
from signal import SIGTERM

PORT = 17001
MARK = b"@pub@"     # begins each publication, so that the proxy can count the copies
HERE = os.path.dirname(os.path.abspath(__file__))


def read_links(name):
    """Returns the delay of each link of a graph in ../scenarios, in seconds."""
    with open(f"{HERE}/../scenarios/{name}", encoding="utf-8") as file:
        return {(int(row["from"]), int(row["to"])): float(row["delay"]) / 1000 for row in csv.DictReader(file)}


def write_rows(path, head, rows):
    with open(path, "w", newline="", encoding="utf-8") as file:
        csv.writer(file, lineterminator="\n").writerows([head, *rows])


class Testbed:
    """The processes of one run.  Each has a name, usually the number of its node, and writes to NAME.log."""

    def __init__(self, net, links, directory):
        if not 2 <= net <= 254:
            sys.exit("NET must be from 2 to 254")
        if os.path.exists(directory):
            sys.exit(f"{directory} exists; use another number for the run")

        self.net = net
        self.dir = os.path.abspath(directory)
        self.delay = {**links, **{(b, a): delay for (a, b), delay in links.items()}}
        self.nodes = 1 + max(a for a, _ in self.delay)
        self.processes = {}
        self.started = []
        self.origin = None      # time 0 of the experiment
        os.makedirs(self.dir)

    def own(self, j):
        return f"127.{self.net}.0.{j + 1}"

    def via(self, i, j):
        return f"127.{self.net}.{i + 1}.{j + 1}"

    def neighbors(self, i):
        return sorted(b for a, b in self.delay if a == i)

    async def open(self):
        asyncio.get_running_loop().add_signal_handler(SIGTERM, asyncio.current_task().cancel)
        links = [f"{i}:{j}:{round(1000 * delay)}" for (i, j), delay in self.delay.items()]
        self.spawn("proxy", [os.environ["PROXY"], str(self.net), str(PORT), *links])
        await self.until(lambda: self.lines("proxy", "up"), 30)

    def spawn(self, name, command):
        with open(f"{self.dir}/{name}.log", "a", encoding="utf-8") as log:
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=log, stderr=log, cwd=self.dir)
        self.processes[name] = process
        self.started.append(process)

    def tell(self, name, line):
        self.processes[name].stdin.write(line.encode() + b"\n")
        self.processes[name].stdin.flush()

    def signal(self, nodes, number):
        for i in nodes:
            self.processes[i].send_signal(number)

    def lines(self, name, word):
        """Returns the other words of each complete line of a log that begins with `word`."""
        if not os.path.exists(f"{self.dir}/{name}.log"):
            return []
        with open(f"{self.dir}/{name}.log", encoding="utf-8") as file:
            return [line.split()[1:] for line in file if line.startswith(word + " ") and line.endswith("\n")]

    def events(self):
        return sorted((float(at), what, int(a), int(b)) for at, what, a, b in self.lines("proxy", "event"))

    def totals(self):
        """Returns the proxy's last counts: copies, p50 and p99 of its lateness in ms, and the bytes of each node."""
        copies, late_p50, late_p99, *sizes = map(int, self.lines("proxy", "totals")[-1])
        return copies, late_p50, late_p99, sizes

    async def until(self, condition, seconds):
        for _ in range(4 * seconds):
            if condition():
                return
            await asyncio.sleep(0.25)
        raise TimeoutError(f"the nodes did not get ready; see the logs in {self.dir}")

    async def at(self, seconds):
        await asyncio.sleep(max(0, self.origin + seconds - time.time()))

    def close(self):
        proxy = self.processes["proxy"]
        proxy.stdin.close()
        try:
            proxy.wait(10)
        finally:
            for process in self.started:
                process.kill()
                process.wait()

        _, late_p50, late_p99, _ = self.totals()
        cpu = sum(sum(resource.getrusage(who)[:2]) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
        print(f"{os.path.basename(self.dir)}: proxy late by {late_p50} ms (p50), {late_p99} ms (p99); CPU {cpu:.1f} s")
