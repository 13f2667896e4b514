# SPDX-License-Identifier: GPL-3.0-or-later
"""The interruption per receiver, in cases that can be computed by hand, and in a few runs of mid-stream/.

Node 0 floods the chain 0 - 1 - 2 at 0, 1, …, 9 s.  The mean latency is 15 ms."""
import os

from by_hand import expect, metrics, scenario
from interruption_check import check_scenario
from lab import check, end, equal, run

NAMES = "interruption_ms", "interruption_open", "interruption_limit_ms", "interruption_final_loss"
RELAY = "[failure f] kind = crash; nodes = 1; at = 3.5 s"
OUTAGE = RELAY + "; recover-after = 3 s"
PAUSE = "[failure f] kind = pause; nodes = 1; at = 3.5 s; until = 6.5 s"


def has_no_value(what, text):
    found = metrics(text)
    equal([found.get(name) for name in NAMES], [None] * len(NAMES), what)


def one_stream():
    # 4 × 15 ms lies in the step from 14 to 15 times 2^22 ns.
    expect("node 2 misses three publications", OUTAGE,
           interruption_ms=3000, interruption_open=0, interruption_limit_ms=(15 * 2 ** 22 - 1) / 1e6)
    expect("a longer stream changes nothing", OUTAGE + "[workload w] publications = 100", interruption_ms=3000)
    expect("without a restart, it grows to the end", RELAY, interruption_ms=6000, interruption_open=1)
    expect("a stall counts, although all is delivered", PAUSE, interruption_ms=3000, delivery_ratio=1)
    expect("only the first of them exceeds a deadline of 2 s", PAUSE + "[scenario] deadline = 2 s",
           interruption_ms=1000, interruption_limit_ms=2000)
    expect("one of three receivers is cut off", OUTAGE + "; nodes = 3 [overlay] nodes = 5", interruption_ms=1000)
    expect("a crashed source interrupts everyone", OUTAGE + "; nodes = 0", interruption_ms=3000)
    expect("without latency, the limit is 0", OUTAGE + "[network] latency = 0 ms",
           interruption_ms=3000, interruption_limit_ms=0)


def receivers_that_go_down():
    leaf = "[failure f] kind = crash; nodes = 2; at = 4.015 s"
    catches_up = leaf + "; recover-after = 2 s [protocol] kind = tree; repair = grandparent; recover = yes"
    expect("a receiver's own crash is no interruption", leaf, interruption_ms=0, interruption_open=0)
    expect("nor is it if the receiver catches up", catches_up, interruption_ms=0, delivery_ratio=1)
    expect("nor if it catches up after the deadline", catches_up + "[scenario] deadline = 1 s", interruption_ms=0)
    expect("a receiver that goes down after the limit has missed the publication",
           RELAY + "[failure g] kind = crash; nodes = 2; at = 4.1 s", interruption_ms=1000)


def without_damage():
    expect("a failure of 0 % costs nothing", "[failure f] kind = crash; fraction = 0 %; at = 3.5 s",
           interruption_ms=0, interruption_open=0)
    has_no_value("no failure", "")
    has_no_value("a failure from the start", RELAY + "; at = 0 s")
    has_no_value("a failure after the stream", RELAY + "; at = 9.5 s")
    has_no_value("no receiver is left", RELAY + "; nodes = 1, 2")
    has_no_value("nothing was delivered before", OUTAGE + "[network] loss = 100 %")


def the_ends_of_the_stream():
    cut = "[scenario] duration = 9.005 s"
    expect("the end of the run interrupts nobody", OUTAGE + cut, interruption_ms=3000, interruption_open=0)
    expect("nor does it with a deadline", OUTAGE + cut + "; deadline = 2 s", interruption_ms=3000, interruption_open=0)
    expect("lasting damage still grows", RELAY + cut, interruption_ms=5000, interruption_open=1)
    expect("a source that starts late does not lower the level",
           OUTAGE + "[failure g] kind = crash; nodes = 0; at = 0 s; recover-after = 1.5 s", interruption_ms=3000)


def the_final_loss():
    long = RELAY + "[workload w] publications = 104 [failure f]"
    expect("one of three receivers stays cut off", RELAY + "; nodes = 3 [overlay] nodes = 5",
           interruption_final_loss=1 / 3, interruption_final_error=0, interruption_open=1)
    expect("four whole publications at the end are a recovery", long + "recover-after = 96 s",
           interruption_ms=96000, interruption_final_loss=0, interruption_open=0)
    expect("7 missed of the last 10 are within five errors", long + "recover-after = 97 s",
           interruption_final_loss=0.7, interruption_final_error=(0.7 * 0.3 / 10) ** 0.5, interruption_open=0)
    expect("8 of them are not", long + "recover-after = 98 s", interruption_final_loss=0.8, interruption_open=1)
    expect("a final loss of 1 % counts as recovered",
           RELAY + "; nodes = 100 [overlay] nodes = 102 [network] latency = 1 ms",
           interruption_ms=60, interruption_final_loss=0.01, interruption_open=0)


def several_sources():
    in_turn = "[overlay] nodes = 4 [workload w] source = 0, 1"
    expect("the stream goes on while one source is up", in_turn + RELAY + "; nodes = 0",
           interruption_ms=0, interruption_open=0, publications_skipped=0)
    expect("it stops while all are down", in_turn + OUTAGE + "; nodes = 0, 1", interruption_ms=3000)


def several_streams():
    fast = "[workload back] kind = publish; source = 2; publications = 40; interval = 250 ms"
    expect("the slow workload misses 3 × 1 s, and the fast one 10 × 0.25 s",
           fast + RELAY + "; at = 3.6 s; recover-after = 2.5 s", interruption_ms=3000)
    expect("the slow workload misses 2 × 1 s, and the fast one 11 × 0.25 s",
           fast + RELAY + "; at = 3.1 s; recover-after = 2.8 s", interruption_ms=2750)
    expect("a workload that ends during the outage leaves it open", fast + "; publications = 20" + OUTAGE,
           interruption_ms=3000, interruption_open=1, interruption_final_loss=1)

    groups = ("[overlay] nodes = 5 [group near] members = 1, 2; overlay = all "
              "[group far] members = 2, 4; overlay = all [workload w] group = near "
              "[workload v] kind = publish; publications = 10; interval = 1 s; group = far")
    expect("half of one group misses 3 s", groups + OUTAGE + "; nodes = 3", interruption_ms=1500)


def random_intervals():
    rows = run(scenario(OUTAGE + "[workload w] publications = 100; interval = exponential(100 ms) "
                        "[record] deliveries = yes"), "-j", 1)
    times = [time for time, in rows("SELECT published_s FROM publication ORDER BY 1")]
    missed = sum(3.5 <= time + 0.01 < 6.5 for time in times)
    wanted = 1000 * missed * (times[-1] - times[0]) / 99
    (found,), = rows("SELECT value FROM metric WHERE name = 'interruption_ms'")
    check(missed > 10 and abs(found - wanted) < 1e-3, "each miss costs the mean interval", f"{found}, not {wanted}")


def erasure_codes():
    # The uplink sends a packet of 1 kB in 100 ms, so the spike covers the first of the three packets of 4 s.
    coded = ("[overlay] nodes = 2 [network] upload = 80 kbit/s [workload w] size = 2 kB; packets = 3; needed = 2"
             "[failure f] kind = loss; loss = 100 %; at = 3.95 s")
    expect("a code hides the loss of one packet", coded + "; until = 4.15 s", interruption_ms=0, dropped_loss=1)
    expect("the loss of two costs one publication", coded + "; until = 4.25 s", interruption_ms=1000, dropped_loss=2)


def same_on_all_paths():
    text = ("[network] latency = uniform(10 ms, 100 ms) [overlay] kind = kary-tree; arity = 3; nodes = 200 "
            "[protocol] kind = tree; repair = grandparent; recover = yes "
            "[workload w] publications = 40; interval = 250 ms"
            "[failure f] kind = churn; at = 3 s; session = exponential(10 s); downtime = 1 s")
    query = "SELECT name, value FROM metric WHERE name LIKE 'interruption%' ORDER BY 1"
    usual = run(scenario(text), "-j", 1)(query)
    check(dict(usual)["interruption_ms"] > 0, "churn interrupts a tree")
    equal(run("s.ini", "-j", 1, "--threads", 2)(query), usual, "threads give the same values")

    os.environ["BANYAN_PLAIN"] = "1"
    equal(run("s.ini", "-j", 1)(query), usual, "so does the plain path")
    del os.environ["BANYAN_PLAIN"]


one_stream()
receivers_that_go_down()
without_damage()
the_ends_of_the_stream()
the_final_loss()
several_sources()
several_streams()
random_intervals()
erasure_codes()
same_on_all_paths()
for name in "stall", "chance-loss", "low-level", "lasting-under-loss", "few-publications":
    check_scenario(name, 1)
end()
