# SPDX-License-Identifier: GPL-3.0-or-later
"""missed_by_departure, by hand and recounted from the stored deliveries."""
import os
import random

from by_hand import expect, metrics, scenario
from lab import check, end, equal, run

# On the chain 0-1-2-3, the copies take 10, 20 and 30 ms.  The tenth and last publication is made at 9 s.
CHAIN = "[overlay] nodes = 4; "


def crash(node, at, more=""):
    return f"{CHAIN}[failure f] kind = crash; nodes = {node}; at = {at} ms; {more}"


def by_hand():
    expect("a member that crashes before its copy comes", crash(3, 9015), missed_by_departure=1, delivery_ratio=29 / 30)
    expect("one that has its copy already", crash(1, 9015), missed_by_departure=0)
    expect("the members behind it do not count", crash(1, 9005), missed_by_departure=1, delivery_ratio=27 / 30)
    expect("nor does a crash long after the copy was due",
           crash(3, 9100, "[failure g] kind = link-cut; links = 2-3; at = 8.5 s"), missed_by_departure=0)
    expect("nor one in the warm-up", crash(3, 15, "[scenario] warmup = 0.5 s"), missed_by_departure=0)
    expect("without a delivery, no miss is excused", crash("1..3", 5), missed_by_departure=0, delivery_ratio=0)

    recovery = "recover-after = 2 s; [protocol] kind = tree; repair = grandparent; recover = yes; "
    expect("a copy after the restart is no miss", crash(3, 5015, recovery), missed_by_departure=0, delivery_ratio=1)
    expect("nor is a late one, for the latency", crash(3, 5015, recovery + "[scenario] deadline = 1 s"),
           missed_by_departure=0, delivery_ratio=27 / 28)
    group = CHAIN + "[workload w] group = g; [group g] members = 2..3; join = 0 s; session = 5025 ms"
    expect("a member that unsubscribes before its copy comes", group, missed_by_departure=1, delivery_ratio=11 / 12)
    check("missed_by_departure" not in metrics(CHAIN), "a run without failures lacks the metric")


def recount(rows, outages):
    """The limit has an error of up to 3.2 %, so this returns two bounds."""
    (p99,), = rows("SELECT value / 1000 FROM metric WHERE name = 'latency_p99_ms'")
    delivered = set(rows("SELECT publication, node FROM delivery UNION SELECT publication, node FROM arrival"))
    waits = [at - published for number, published in rows("SELECT publication, published_s FROM publication")
             for node, at in outages.items() if at > published and (number, node) not in delivered]
    return sum(wait <= p99 for wait in waits), sum(wait <= 1.032 * p99 for wait in waits)


def random_crashes(protocol, settings):
    draw = random.Random(1)
    outages = {node: draw.randrange(1, 4000, 2) / 1000 for node in draw.sample(range(1, 150), 60)}
    keys = ("[overlay] kind = random-regular; degree = 4; nodes = 150; [network] latency = uniform(50 ms, 150 ms); "
            f"[workload w] publications = 20; interval = 200 ms; [record] deliveries = yes; [protocol] {protocol}; " +
            "".join(f"[failure f{node}] kind = crash; nodes = {node}; at = {at} s; recover-after = 5 s; "
                    for node, at in outages.items()) + f"[scenario] {settings}; ")

    counts = []
    for threads, plain in (1, ""), (2, ""), (1, "1"):
        os.environ.pop("BANYAN_PLAIN", None)
        os.environ.update({"BANYAN_PLAIN": plain} if plain else {})
        rows = run(scenario(keys), "-j", 1, "--threads", threads)
        counts += rows("SELECT value FROM metric WHERE name = 'missed_by_departure'")[0]
    os.environ.pop("BANYAN_PLAIN")

    low, high = recount(rows, outages)
    check(0 < low <= counts[0] <= high, f"{protocol}: the count agrees with the deliveries", (low, counts, high))
    equal(counts, counts[:1] * 3, f"{protocol}: also with threads, and on the plain path")


by_hand()
random_crashes("kind = flood", "")
random_crashes("kind = tree; repair = grandparent; recover = yes", "deadline = 1.5 s; drain = 1 s")
end()
