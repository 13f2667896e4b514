# SPDX-License-Identifier: GPL-3.0-or-later
"""Overload is judged on the load that lasts.  A queue that drains, and a stalled connection, are called that."""
from by_hand import metrics, scenario
from lab import banyan, check, end, equal, write


def screen(keys):
    done = banyan("run", scenario(keys), "--fresh", "-j", 1)
    return " ".join((done.stdout + done.stderr).split())


# ---- Each node of the second level has three children.  When node 1 crashes, the root adopts its three.
TREE = ("[overlay] kind = kary-tree; arity = 3; nodes = 13; [protocol] kind = tree; repair = grandparent; "
        "max-degree = 9; over = datagram; [workload w] size = 12.5 kB; interval = 100 ms; ")

for at in 5, 60, 200:
    for mbit, overloaded in (4, 1), (5.5, 0):
        found = metrics(TREE + f"publications = {10 * (at + 10)}; [network] upload = {mbit} Mbit/s; "
                        f"[failure f] kind = crash; nodes = 1; at = {at} s")
        equal(found["overloaded_nodes"], overloaded, f"5 Mbit/s through {mbit} Mbit/s after a crash at {at} s")

# ---- A spike needs 24 Mbit/s for 3 s.  Its backlog of 12 Mbit is gone 0.6 s later.
SPIKE = ("[network] upload = 20 Mbit/s; [overlay] kind = star; nodes = 11; [protocol] kind = tree; "
         "[workload spike] kind = publish; size = 10 kB; interval = 33.3 ms; start = 10 s; duration = 3 s; "
         "[workload w] size = 200 B; interval = 100 ms; ")

words = screen(SPIKE + "publications = 450")
check("24" in words and "drains" in words and not {"!", ">"} & set(words), "a queue that has drained", words)
equal(metrics(SPIKE + "publications = 450")["overloaded_nodes"], 0, "is no overload")
equal(metrics(SPIKE + "publications = 130")["overloaded_nodes"], 1, "but it is if the stream ends with the spike")
equal(metrics(SPIKE + "publications = 450; [network] queue = 100 kB")["overflowing_nodes"], 1, "or if the queue drops")
SLOW = "publications = 450; [nodes slow] members = 5..5; network.download = 12 kbit/s; "
for length in "", "[scenario] duration = 46 s":
    equal(metrics(SPIKE + SLOW + length)["overloaded_nodes"], 2, "or if the light stream is too much for another node")

# ---- Bursts of 10 packets outlast the timeouts of 0.2, 0.4, 0.8 … s.
PAIR = ("[scenario] replications = 5; [overlay] nodes = 2; [protocol] over = connection; "
        "[workload w] size = 100 kB; interval = 2 s; publications = 100; [network] latency = 2 ms; ")

words = screen(PAIR + "loss = gilbert-elliott(1 %, 10 %, 0, 100 %)")
check("stalled" in words and "flap" in words and "verloaded" not in words, "a stalled connection", words)
check("stalled" not in screen(PAIR + "loss = 9 %"), "the same loss without bursts stalls none")

# By the law of Mathis, 2 % loss allows 8.6 segments per round trip of 100 ms.  That is 1 Mbit/s.
OUTAGE = ("[overlay] nodes = 2; [protocol] over = connection; [network] latency = 50 ms; loss = 2 %; "
          "[workload w] interval = 100 ms; publications = 600; [failure f] kind = loss; loss = 100 %; ")
for kilobytes, overloaded in (40, 1), (4, 0):
    found = metrics(OUTAGE + f"at = 1 s; until = 12 s; [workload w] size = {kilobytes} kB")
    equal(found["overloaded_nodes"], overloaded, f"an early stall does not hide whether {kilobytes} kB are too much")
words = screen(OUTAGE + "at = 30 s; loss = 60 %; [workload w] size = 4 kB")
check("stalled" in words and "verloaded" not in words, "a late stall is no overload", words)

# ---- names
write("hosts.csv", "source,target\noslo,riga\nriga,kiel\n")
HOSTS = "[overlay] kind = file; path = hosts.csv; [workload w] size = 12.5 kB; interval = 100 ms; publications = 50; "
for limit in "upload = 500 kbit/s", "processing = 200 ms":
    words = screen(HOSTS + f"[nodes slow] members = riga; network.{limit}")
    check("node 'riga'" in words, f"the note has the name of the host: {limit}", words)
end()
