# SPDX-License-Identifier: GPL-3.0-or-later
"""A file through a libtorrent swarm: swarm.py EXPERIMENT[+OPTION] NET DIRECTORY

Node 0 seeds 64 pieces of 64 KiB to 16 leechers.  All pairs are connected, 50 ms apart, and each node uploads 1 Mbit/s.
Writes nodes.csv and progress.csv to DIRECTORY."""
import asyncio
import collections
import json
import os
import random
import shutil
import sys
import time
from pathlib import Path
from signal import SIGKILL, SIGSTOP

import libtorrent

from testbed import HERE, PORT, Testbed, write_rows

NODES, PIECES, PIECE_BYTES, BYTES_PER_S = 17, 64, 65536, 125000
VICTIMS = [1, 2, 3, 4]
EXPERIMENTS = "healthy", "seed-leaves", "kill", "stop", "restart", "restart-saved", "fast-seed", "two-seeds"
OPTIONS = "unchoked", "super"

State = collections.namedtuple("State", "time pieces up down peers bits")


class Swarm:
    def __init__(self, experiment, options, bed):
        self.experiment = experiment
        self.options = options
        self.bed = bed
        self.seeds = [0, 16] if experiment == "two-seeds" else [0]
        self.gone = {"kill": VICTIMS, "stop": VICTIMS, "seed-leaves": [0]}.get(experiment, [])

    def make_torrent(self):
        directory = self.bed.dir
        for i in range(NODES):
            os.mkdir(f"{directory}/{i}")
        for i in self.seeds:
            Path(directory, str(i), "file").write_bytes(random.Random(1).randbytes(PIECES * PIECE_BYTES))

        files = libtorrent.file_storage()
        libtorrent.add_files(files, f"{directory}/0/file")
        maker = libtorrent.create_torrent(files, PIECE_BYTES, libtorrent.create_torrent.v1_only)
        maker.set_priv(True)
        libtorrent.set_piece_hashes(maker, f"{directory}/0")
        Path(directory, "file.torrent").write_bytes(libtorrent.bencode(maker.generate()))

    def settings(self, i):
        is_fast = self.experiment == "fast-seed" and i in self.seeds
        settings = {"upload_rate_limit": 4 * BYTES_PER_S if is_fast else BYTES_PER_S,
                    "super_seeding": "super" in self.options and i in self.seeds}
        if "unchoked" in self.options:
            settings["unchoke_slots_limit"] = -1
        return settings

    async def start(self, nodes):
        bed = self.bed
        before = {i: len(bed.lines(i, "up")) for i in nodes}
        for group in [0], VICTIMS, range(5, NODES):     # nodes that fail together share a process
            if group[0] not in nodes:
                continue
            settings = json.dumps({i: self.settings(i) for i in group})
            bed.spawn(group[0], [sys.executable, f"{HERE}/torrent_node.py", str(bed.net), str(PORT), settings])
            for i in group:
                bed.processes[i] = bed.processes[group[0]]

        await bed.until(lambda: all(len(bed.lines(i, "up")) > before[i] for i in nodes), 100)
        for i in nodes:
            bed.tell(i, f"{i} " + " ".join(bed.via(i, j) for j in range(NODES) if j < i or j not in nodes))

    async def fail(self):
        bed = self.bed
        if self.gone:
            await bed.at(42 if self.experiment == "seed-leaves" else 15)
            bed.signal(self.gone, SIGSTOP if self.experiment == "stop" else SIGKILL)
        if not self.experiment.startswith("restart"):
            return

        await bed.at(25)
        bed.signal(VICTIMS, SIGKILL)
        await bed.at(30)
        for i in VICTIMS:
            bed.processes[i].wait(1)
            if self.experiment == "restart":
                os.remove(f"{bed.dir}/{i}/file")
        await self.start(VICTIMS)

    def states(self, i):
        return [State(float(words[0]) - self.bed.origin, *map(int, words[1:5]), int(words[5], 16))
                for words in self.bed.lines(i, "state")]

    async def finish(self):
        end = self.bed.origin + (80 if self.experiment == "seed-leaves" else 150)
        running = [i for i in range(NODES) if i not in self.gone]
        while time.time() < end and not all(self.states(i)[-1].pieces == PIECES for i in running):
            await asyncio.sleep(3)

    def role(self, i):
        if i in self.seeds:
            return "seed"
        if i in self.gone:
            return "gone"
        return "restarted" if self.experiment.startswith("restart") and i in VICTIMS else "leecher"

    def store_nodes(self):
        *_, sizes = self.bed.totals()
        rows = []
        for i in range(NODES):
            states = self.states(i)
            complete = [f"{state.time:.1f}" for state in states if state.pieces == PIECES and i not in self.seeds]
            last = states[-1]
            rows.append((i, self.role(i), complete[0] if complete else "", last.pieces, last.up, last.down, sizes[i]))
        write_rows(f"{self.bed.dir}/nodes.csv",
                   ["node", "role", "complete_s", "pieces", "payload_up", "payload_down", "bytes_sent"], rows)

    def store_progress(self):
        history = [self.states(i) for i in range(NODES)]
        rows = []
        for second in range(0, int(max(states[-1].time for states in history)) + 1, 2):
            last = [([state for state in states if state.time <= second] or states[:1])[-1] for states in history]
            leechers = [state for i, state in enumerate(last) if i not in self.seeds]
            union = 0
            for state in leechers:
                union |= state.bits

            seeded = sum(last[i].up for i in self.seeds) / PIECE_BYTES
            mean = sum(state.pieces for state in leechers) / len(leechers)
            fewest = min(state.peers for state in last)
            rows.append((second, f"{seeded:.1f}", bin(union).count("1"), f"{mean:.1f}", fewest))
        write_rows(f"{self.bed.dir}/progress.csv",
                   ["time_s", "seed_sent_pieces", "distinct_pieces", "mean_pieces", "fewest_peers"], rows)


async def main(name, net, directory):
    experiment, *options = name.split("+")
    if experiment not in EXPERIMENTS or not set(options) <= set(OPTIONS):
        sys.exit(f"experiments: {', '.join(EXPERIMENTS)}; options: {', '.join(OPTIONS)}")

    bed = Testbed(int(net), {(a, b): 0.05 for b in range(NODES) for a in range(b)}, directory)
    swarm = Swarm(experiment, options, bed)
    swarm.make_torrent()
    try:
        await bed.open()
        await swarm.start(range(NODES))
        bed.origin = time.time()
        await swarm.fail()
        await swarm.finish()
    finally:
        bed.close()
        for i in range(NODES):
            shutil.rmtree(f"{bed.dir}/{i}")

    swarm.store_nodes()
    swarm.store_progress()


if len(sys.argv) != 4:
    sys.exit(__doc__)
asyncio.run(main(*sys.argv[1:]))
