# SPDX-License-Identifier: GPL-3.0-or-later
"""Shortcuts that change no result, so that only the CPU time shows whether they work; for `make bench-ratios`."""
import os

from by_hand import scenario
from lab import BANYAN, check, end, text


def cpu_seconds(keys: str, option: str = "--fresh") -> float:
    before = os.times()
    text("run", scenario(keys), "-j", 1, "-o", "out", "--format", "none", option)
    after = os.times()
    return after.children_user - before.children_user + after.children_system - before.children_system


def seconds_and_memory(keys: str) -> tuple[float, int]:
    """Returns the CPU time, and the peak memory of the largest process in kB."""
    words = [BANYAN, "run", scenario(keys), "-j", "1", "-o", "out", "--format", "none", "--fresh"]
    _, status, usage = os.wait4(os.spawnv(os.P_NOWAIT, BANYAN, words), 0)
    assert status == 0
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss


def at_most(seconds: float, limit: float, what: str) -> None:
    check(seconds <= limit, f"{what}: {seconds:.2f} s, and the limit is {limit:.2f} s")


# The limit of 20 million events is reached after about 7 hours.
SPLIT = ("[overlay] kind = kary-tree; arity = 2; nodes = 200; [protocol] kind = tree; repair = grandparent; "
         "recover = yes; [failure f] kind = partition; fraction = 30 %; at = 2 s; until = 1 d")
at_most(cpu_seconds(SPLIT), 4 * cpu_seconds(SPLIT + "[scenario] drain = 20 min"),
        "a wait that cannot fit the limit is not simulated")

FLAP = ("[overlay] kind = complete; nodes = 2; [workload w] publications = 3000; "
        "[failure f] kind = flap; up = exponential(100 ms); down = exponential(10 ms)")
at_most(cpu_seconds(FLAP + "[link 0-1] bandwidth = 7 kbit/s"), 5 * cpu_seconds(FLAP) + 0.5,
        "a backlog does not slow down the simulation of a flapping link")

SWEEP = ("[scenario] replications = 10; settle = 0 s; drain = 10 s; ties = by-number; cost-window = run; "
         "[network] latency = uniform(10 ms, 100 ms); "
         "[overlay] kind = random-regular; degree = 6; nodes = 2000; [workload w] publications = 100; "
         "[protocol] kind = gossip; [sweep] network.loss = 0 % .. {} % step 1 %")
cpu_seconds(SWEEP.format(9))
updated = cpu_seconds(SWEEP.format(10), "--update")
at_most(updated, cpu_seconds(SWEEP.format(10)) / 4, "--update simulates only an eleventh sweep value")

for overlay in ("kind = random-regular; degree = 6", "kind = complete; [protocol] kind = gossip"):
    HALVES = f"[overlay] nodes = 100000; {overlay}; [failure f] at = 2 s; until = 7 s; "
    cut = seconds_and_memory(HALVES + "kind = link-cut; links = 0..49999-50000..99999")
    split = seconds_and_memory(HALVES + "kind = partition; nodes = 0..49999")
    at_most(cut[0], 2 * split[0], f"a cut between two sets takes at most twice the time of a partition ({overlay})")
    check(cut[1] <= 2 * split[1], f"and at most twice its memory: {cut[1]} kB against {split[1]} kB")
end()
