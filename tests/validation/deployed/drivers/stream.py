# SPDX-License-Identifier: GPL-3.0-or-later
"""A stream through real servers: stream.py redis|ngircd|floodsub EXPERIMENT[,EXPERIMENT...] NET DIRECTORY

Several experiments run in turn on the same servers.  DIRECTORY is RAW/SYSTEM_EXPERIMENTS_RUN.  Each experiment writes
deliveries.csv, events.csv and totals.csv to RAW/SYSTEM_EXPERIMENT_RUN."""
import asyncio
import os
import sys
import time
from signal import SIGCONT, SIGKILL, SIGSTOP, SIGTERM

from systems import SYSTEMS
from testbed import Testbed, write_rows

EXPERIMENTS = ("healthy", "kill", "restart", "restart-empty", "restart-saved", "stop-short", "stop-long", "cut",
               "cut-overflow")


async def restart(bed, system, experiment):
    await bed.at(15)
    for i in system.victims:
        bed.processes[i].wait(1)
        if experiment == "restart-empty":
            os.remove(f"{bed.dir}/{i}/{i}.rdb")
    await system.start(system.victims)


async def fail(bed, system, experiment):
    await bed.at(5)
    if experiment == "kill":
        bed.signal(system.victims, SIGKILL)
    elif experiment.startswith("restart"):
        bed.signal(system.victims, SIGTERM if experiment == "restart-saved" else SIGKILL)
        await restart(bed, system, experiment)
    elif experiment.startswith("stop"):
        bed.signal(system.victims, SIGSTOP)
        await bed.at(8 if experiment == "stop-short" else system.long_stop_ends)
        bed.signal(system.victims, SIGCONT)
    elif experiment.startswith("cut"):
        bed.tell("proxy", "c")
        await bed.at(20)
        bed.tell("proxy", "h")


def store(bed, system, first, sent, directory):
    os.makedirs(directory, exist_ok=True)
    write_rows(f"{directory}/deliveries.csv", ["node", "publication", "published_s", "delivered_s"],
               [(i, number - first, f"{sent[number] - bed.origin:.3f}", f"{at - bed.origin:.3f}")
                for i, number, at in system.deliveries() if i and number in sent])
    write_rows(f"{directory}/events.csv", ["time_s", "event", "node", "peer"],
               [(f"{at - bed.origin:.2f}", *rest) for at, *rest in bed.events() if at > bed.origin])

    copies, late_p50, late_p99, sizes = bed.totals()
    write_rows(f"{directory}/totals.csv", ["copies", "bytes", "proxy_late_p50_ms", "proxy_late_p99_ms"],
               [(copies, sum(sizes), late_p50, late_p99)])


async def measure(bed, system, experiment, first, directory):
    """Runs one experiment, whose publications are numbered from `first` on."""
    await system.ready()
    await asyncio.sleep(1)
    bed.origin = time.time()
    bed.tell("proxy", "z")
    failure = asyncio.ensure_future(fail(bed, system, experiment))

    sent = {}
    for i in range(system.publications):
        await bed.at(0.25 + system.interval * i)
        sent[first + i] = time.time()
        system.publish(first + i)

    await asyncio.sleep(4)
    await failure
    bed.tell("proxy", "p")
    await asyncio.sleep(2)
    store(bed, system, first, sent, directory)


async def main(name, experiments, net, directory):
    bed = Testbed(int(net), SYSTEMS[name].links, directory)
    system = SYSTEMS[name](bed, experiments)
    try:
        await bed.open()
        await system.start(range(bed.nodes))
        for k, experiment in enumerate(experiments.split(",")):
            await measure(bed, system, experiment, 1000 * k, bed.dir.replace(f"_{experiments}_", f"_{experiment}_"))
    finally:
        bed.close()


if len(sys.argv) != 5 or sys.argv[1] not in SYSTEMS or not set(sys.argv[2].split(",")) <= set(EXPERIMENTS):
    sys.exit(f"{__doc__}\nExperiments: {', '.join(EXPERIMENTS)}")
asyncio.run(main(*sys.argv[1:]))
