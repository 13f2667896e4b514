# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds, batches, announcements, cancelling and slots, against closed forms and cases/expected.py."""
import math

from lab import HERE, check, end, near, run


def case(name, *settings):
    """Returns a function that gives the means of a metric, one for each sweep point."""
    rows = run(f"{HERE}/cases/{name}.ini", "-j", 1, *[f"--set={setting}" for setting in settings])

    def means(metric):
        return [mean for mean, in rows("SELECT avg(value) FROM metric JOIN run ON id = run WHERE name = ? "
                                       "GROUP BY point ORDER BY min(id)", metric)]
    return means


def transfer_ms(size, rate):
    return size * 1528 / 1448 * 8 / rate * 1000


def batches():
    means = case("01-batches")
    near(means("messages"), [24000, 4750, 2420], "batches save messages", relative=0.05)
    near(means("latency_mean_ms"), [333, 607, 974], "and delay each hop", relative=0.01)
    near(means("latency_max_ms"), [5 * (100 + batch) for batch in (0, 100, 250)], "by at most one batch")


def relay_cap():
    means = case("02-relay-cap")
    near(means("delivery_ratio"), [1] * 3, "a batch limit drops nothing")
    near(means("latency_mean_ms"), [24000, 13900, 8700], "nodes without the limit lower the latency", relative=0.08)


def slow_ticker():
    means = case("03-slow-ticker")
    near(means("delivery_ratio"), [1, 1], "the run waits for long holds")
    near(means("latency_mean_ms"), [36700, 110000], "random holds give shortest paths", relative=0.05)


def burst_to_servers():
    means = case("04-burst-to-servers")
    messages = [415 * 451, 415 * (1 + 9)]
    near(means("payload_messages"), messages, "a backlog behind the window leaves in batches")
    near(means("latency_max_ms"), [3 * count + 100 for count in messages], "which saves the sender's time")


def cancel_at_a_bridge():
    means = case("05-cancel-at-a-bridge")
    near(means("delivery_ratio"), [1, 0.975, 0.910, 0.756], "cancelling can cut off a group", absolute=0.02)
    near(means("forwards"), [200 * each for each in (21, 8.9, 6.47, 3.78)], "and saves forwards", relative=0.03)


def validate_first():
    means = case("06-validate-first")
    wanted = [hops * (50 + hold) - hold for hops, hold in zip(means("hops_mean"), (0, 500))]
    near(means("latency_mean_ms"), wanted, "each relay holds, and holds overlap")
    near(means("latency_mean_ms"), [137, 1015], "as on shortest paths", relative=0.02)


def slots():
    each = transfer_ms(64e6, 400e9)
    near(case("07-binomial-in-turn")("latency_max_ms"), [6 * each, 3 * each], "a binomial tree in turn", relative=0.02)

    slow, fast = transfer_ms(1e6, 2e6), transfer_ms(1e6, 100e6)
    near(case("08-slow-miner")("latency_max_ms"), [8 * slow + 20, slow + 20 + 7 * fast + 20], "a slow miner",
         relative=0.02)

    means = case("10-in-sequence")
    last, mean = means("latency_max_ms"), means("latency_mean_ms")
    near(last[:3], [20 * fast + 20] * 3, "warm connections fill the uplink with any number of slots", relative=1e-4)
    near(mean[2:3], [10.5 * fast + 20], "in sequence, the mean is halved", relative=1e-4)
    check(mean[2] < mean[1] <= 12 * fast + 20, "four at a time are in between", mean)
    check(4800 <= last[5] <= 5600, "cold connections in sequence each need a slow start", last)


def one_in_flight():
    means = case("09-one-in-flight")
    near(means("latency_mean_ms") + means("latency_max_ms"), [15100, 150, 30050, 150], "a window of one per round trip")


def square_root():
    means = case("11-square-root")
    near(means("latency_mean_ms"), [111, 189, 202, 333], "announcing is slower", relative=0.01)
    near(means("copies_per_delivery"), [24.05, 5.8, 4.73, 1], "and saves copies", relative=0.01)


def some_do_not_relay():
    for kind in "flood", "managed-flood":
        near(case("12-some-do-not-relay", f"protocol.kind={kind}")("delivery_ratio"), [0.41, 0.526, 0.655, 0.732],
             f"{kind} with nodes that do not relay", absolute=0.02)


def diffusion():
    harmonic = math.fsum(1 / k for k in range(1, 20))
    near(case("13-diffusion")("latency_mean_ms"), [mean * harmonic / 19 for mean in (2000, 5000)],
         "Poisson timers per neighbor", relative=0.04)

    means = case("14-seven-a-second")
    near(means("latency_mean_ms") + means("latency_max_ms"), [52650, 100150], "35 announcements per 5 s", relative=0.12)


def radio():
    means = case("15-one-radio-cell")
    near(means("forwards"), [20, 30, 40, 500], "in one cell, the source and cancel-after others transmit")
    near(means("cancelled_forwards"), [480, 470, 460, 0], "and the others cancel")

    means = case("16-radio-or-overlay")
    near(means("delivery_ratio"), [1, 0.9985, 0.966, 1, 0.9988, 0.992], "cancelling with and without radio range",
         absolute=0.02)
    near(means("forwards"), [10 * each for each in (200, 60, 42.1, 200, 61.2, 47.8)], "needs similar forwards",
         relative=0.04)


for test in (batches, relay_cap, slow_ticker, burst_to_servers, cancel_at_a_bridge, validate_first, slots,
             one_in_flight, square_root, some_do_not_relay, diffusion, radio):
    test()
end()
