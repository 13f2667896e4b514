# SPDX-License-Identifier: GPL-3.0-or-later
"""What drain = auto waits for, and when it gives up."""
from by_hand import expect, scenario
from lab import banyan, check, end, near, run, write

ONE = "[workload w] publications = 1; [scenario] drain = auto"
SLOW_DOWNLOAD = ONE + "[network] download = 160 bit/s; [overlay] nodes = 2"

expect("it waits for a batch that needs 50 s",
       SLOW_DOWNLOAD + "[protocol] kind = gossip; infect = forever; rounds = 1; fanout = 1; round-bytes = 1 MB",
       delivery_ratio=1)
expect("it waits for a node that has kept a copy",
       ONE + "[protocol] kind = managed-flood; hold = 1 s; [failure f] kind = crash; nodes = 1; at = 500 ms; "
       "recover-after = 30 s; keep-state = yes", delivery_ratio=1)

rows = run(scenario(ONE + "[failure d] kind = delayer; nodes = 1; delay = 2 s; "
                    "[failure p] kind = pause; nodes = 1; at = 1 s"), "-j", 1)
remarks = str(rows("SELECT text FROM remark"))
check("too early" not in remarks, "it does not wait for a delayer whose pause never ends", remarks)

# Node 1 is to forward each publication to node 2, but a communication model holds the copies for it.
CUTS = {"partition": "kind = partition; nodes = 0", "crash": "kind = crash; nodes = 1",
        "link failure": "kind = link-cut; links = 0-1"}
for over in "stream", "zeromq", "queue":
    for name, cut in CUTS.items():
        rows = run(scenario(f"[protocol] over = {over}; [failure f] {cut}; at = 4.5 s"), "-j", 1)
        tries, = rows("SELECT tries FROM run_length")[0]
        check(tries <= 2, f"it does not wait for a {over} behind a lasting {name}", tries)
for name, end_key in ("partition", "until"), ("crash", "recover-after"):
    expect(f"but it does if the {name} ends",
           f"[protocol] over = queue; [failure f] {CUTS[name]}; at = 8.5 s; {end_key} = 100 s", deliveries=20)

# Each of the two hops takes 14 s, and the packets of the first have left before the partition.
for over in "stream", "zeromq", "queue":
    expect(f"it waits for the packets of a {over} that have passed a lasting partition",
           f"{ONE}; [protocol] over = {over}; [network] download = 8 kbit/s; [workload w] start = 1 s; size = 14 kB; "
           f"[failure f] {CUTS['partition']}; at = 3 s", deliveries=2)

expect("it waits for a queue to a node that joins after the first try",
       ONE + "[protocol] over = queue; [failure f] kind = arrivals; nodes = 1; begin = down; pattern = staged; "
       "rate = 0.02 /s; session = 1 h", delivery_ratio=1)

write("late.py", """import banyan

class Late(banyan.Protocol):
    def publish(self, publication):
        self.send(1, publication)

    def receive(self, sender, message):
        raise ValueError("in a later try")
""")
done = banyan("run", scenario(SLOW_DOWNLOAD + "[protocol] kind = late"), "--plugin", "late.py", "-j", 1)
check(done.returncode == 2 and "in a later try" in done.stderr, "an error in a later try ends the run", done)

# The limit of 20 million events is reached after about 7 hours.
SPLIT = ("[overlay] kind = kary-tree; arity = 2; nodes = 200; [protocol] kind = tree; repair = grandparent; "
         "recover = yes; [failure f] kind = partition; fraction = 30 %; at = 2 s; until = 1 d")
notes = str(run(scenario(SPLIT), "-j", 1)("SELECT text FROM remark"))
check("exceeds the limits" in notes, "a wait that cannot fit the limit gets a note", notes)

# The relay sends 100 s after the source has finished.  Its copy takes 1 ms or 5 s, and the run looks every 5 s.
RELAY = ("[workload w] publications = 1; size = 10 MB; [network] upload = 1 Mbit/s; jitter = exponential(1 ms); "
         "[protocol] kind = managed-flood; hold = 100.3 s; [nodes relay] members = 1..1; network.upload = ")
brief, long = (run(scenario(RELAY + upload), "-j", 1)("SELECT drain_s FROM run_length")[0][0]
               for upload in ("80 Gbit/s", "16 Mbit/s"))
near(brief, long, "a copy counts even if it is never seen in flight", absolute=15)
end()
