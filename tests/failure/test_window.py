# SPDX-License-Identifier: GPL-3.0-or-later
"""A limited recording of messages keeps the time around the first failure that hits something."""
from by_hand import scenario
from lab import check, end, equal, run, write

# Each second has 12 floods of 361 messages, so the recording is full after less than 47 s.
FLOOD = ("[overlay] kind = complete; nodes = 20; [workload w] publications = 720; interval = 83 ms; "
         "[record] sequence = yes; ")

# Each second has 100 packets, so the recording is full after at most 40 s.
CALLS = ("[scenario]; replications = 1; duration = 60 s; [network]; latency = 10 ms; [overlay]; kind = complete; "
         "nodes = 2; [process server]; node = 1; [process client]; node = 0; [rpc print]; server = server; "
         "address = n1:111; [rpc-client c]; processes = client; rpc = print; method = print; calls = 3000; "
         "arrivals = 0 s; ")

CRASH = "[failure real]; kind = crash; nodes = 1; at = 55 s; "
IDLE = "[failure idle]; kind = mute; fraction = 0 %; at = "


def recorded(path):
    """Returns the number of messages in the second before 55 s, and a checksum of all."""
    return run(path, "-j", 1)("SELECT sum(sent_s BETWEEN 54 AND 55), total(sent_s) FROM packet")[0]


def flood(failures):
    return recorded(scenario(FLOOD + failures))


def calls(failures):
    return recorded(write("calls.ini", (CALLS + failures).replace("; ", "\n") + "\n"))


for name, window in ("a protocol", flood), ("a model", calls):
    alone = window(CRASH)
    check(alone[0] > 0, f"{name}: the recording reaches a late crash", alone)
    equal(window(CRASH + IDLE + "1 s"), alone, f"{name}: a section that hits nothing does not move it")
    equal(window(IDLE + "55 s")[0], alone[0], f"{name}: alone, a section with 0 % places it")
end()
