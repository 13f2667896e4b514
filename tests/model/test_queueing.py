# SPDX-License-Identifier: GPL-3.0-or-later
"""Without latency, the time per call or message is that of M/M/1, M/D/1 or M/M/c.  All times are in ms.

The memory of such a steady stream does not depend on its length."""
import math
import os
from collections.abc import Callable
from statistics import fmean

from lab import BANYAN, SLOW, check, end, write
from rows import run, scenario
from setups import AMQP, CHANNEL, HOSTS, PIPE, QUEUE, RPC

ITEMS = 20000
RUNS = 5
MODELS = {"RPC": RPC, "ZeroMQ": PIPE, "queue": QUEUE, "MQ": CHANNEL,
          "AMQP": AMQP + "; mode = push; ack = manual; prefetch = 1"}


def p99(tail: Callable[[float], float]) -> float:
    return next(step / 10 for step in range(1, 10000) if tail(step / 10) <= 0.01)


def mmc(rate: float, service: float, servers: int) -> tuple[float, float]:
    """Returns the mean and the p99, from Erlang's C formula."""
    load = rate * service
    all_busy = load**servers / math.factorial(servers) / (1 - load / servers)
    waits = all_busy / (all_busy + sum(load**k / math.factorial(k) for k in range(servers)))
    drain = (servers - load) / service

    def tail(time: float) -> float:
        of_service = math.exp(-time / service)
        with_wait = (drain * service * of_service - math.exp(-drain * time)) / (drain * service - 1)
        return (1 - waits) * of_service + waits * with_wait

    return service + waits / drain, p99(tail)


def md1(rate: float, service: float) -> tuple[float, float]:
    """Returns the mean and the p99, from Erlang's distribution of the wait."""
    load = rate * service

    def tail(wait: float) -> float:
        terms = [rate * (k * service - wait) for k in range(int(wait // service) + 1)]
        return 1 - (1 - load) * sum(x**k / math.factorial(k) * math.exp(-x) for k, x in enumerate(terms))

    return service + load * service / 2 / (1 - load), service + p99(tail)


def compare(model: str, per_second: int, service: str, servers: int, wanted: tuple[float, float]) -> None:
    if model == "RPC":
        keys = (f"rpc-client k: loop = open; calls = {ITEMS}; arrivals = {per_second} /s\n"
                f"rpc s: service-time = {service}; threads = {servers}")
    else:
        keys = (f"producer p: count = {ITEMS}; arrivals = {per_second} /s\n"
                f"consumer c: service-time = {service}\nprocess b: count = {servers}")
    file = write("s.ini", scenario(HOSTS, MODELS[model], keys, "network: latency = 0 ms", "scenario: duration = 800 s"))
    rows = run(file, "--format", "none", replications=RUNS)[1]

    mean, tail, growing = (fmean(row[f"completion_{name}"] for row in rows)
                           for name in ("mean_ms", "p99_ms", "growing"))
    errors = mean / wanted[0] - 1, tail / wanted[1] - 1
    is_overloaded = per_second > 100
    check(abs(errors[0]) <= (0.1 if is_overloaded else 0.05) and abs(errors[1]) <= 0.1 and growing == is_overloaded,
          f"{model}, {per_second} /s, {servers} x {service}: mean {errors[0]:+.1%}, p99 {errors[1]:+.1%}", growing)


def peak_kilobytes(model: str, items: int) -> int:
    sender = "rpc-client k: loop = open; calls" if model == "RPC" else "producer p: count"
    file = write("s.ini", scenario(HOSTS, MODELS[model], f"{sender} = {items}; arrivals = 100 ms",
                                   "scenario: duration = 15 h; replications = 1"))
    command = [BANYAN, "run", file, "-o", "out", "--fresh", "-j", "1", "--format", "none"]
    _, status, usage = os.wait4(os.posix_spawn(BANYAN, command, os.environ), 0)
    assert status == 0
    return usage.ru_maxrss


def memory() -> None:
    """The peak of equal runs varies by up to 2 MB.  The limit is 6 bytes per item."""
    for model in MODELS if SLOW else ("RPC", "ZeroMQ"):
        few, many = (peak_kilobytes(model, items) for items in (5000, 500000))
        check(many - few < 3000, f"{model}: 100 times as many items need {many} kB instead of {few} kB")


def closed_forms() -> None:
    for model in MODELS if SLOW else ("RPC", "queue"):
        for rate in (30, 60) if SLOW else (60,):
            compare(model, rate, "exponential(10 ms)", 1, mmc(rate / 1000, 10, 1))
            compare(model, rate, "10 ms", 1, md1(rate / 1000, 10))
            if model != "ZeroMQ":  # its workers take turns, and share no queue
                compare(model, rate, "exponential(40 ms)", 4, mmc(rate / 1000, 40, 4))

        if SLOW:
            last = ITEMS * (10 - 1000 / 120)
            compare(model, 120, "exponential(10 ms)", 1, (last / 2, 0.99 * last))


closed_forms()
memory()
end()
