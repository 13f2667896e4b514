# SPDX-License-Identifier: GPL-3.0-or-later
"""Streams after a pause and after a lost segment, against times that were measured on Linux with CUBIC."""
from by_hand import metrics, scenario
from lab import banyan, check, end, equal, near, run, says, write

LINUX_AFTER_PAUSE = 365                 # ms for 200 kB, at a latency of 50 ms
LINUX_AFTER_LOSS = {50: 365, 150: 670}  # ms for one message, by the latency
TOLERANCE = 0.15

PAIR = "[network] latency = 50 ms; [overlay] kind = complete; nodes = 2; "
PAUSES = PAIR + "[workload w] size = 200 kB; interval = 20 s; [protocol] "
NOTE = "idle connections kept"


def notes(*words):
    return banyan(*words, "-j", 1).stderr.count(NOTE)


for over in "stream", "zeromq", "queue":
    kept, restarted = (metrics(f"{PAUSES}over = {over}; over-idle = {idle}")["latency_p50_ms"]
                       for idle in ("keep", "restart"))
    near(restarted, LINUX_AFTER_PAUSE, f"{over}: slow start after a pause", relative=TOLERANCE)
    check(kept < restarted / 2, f"{over}: a kept window saves round trips", kept)
    equal(notes("run", scenario(f"{PAUSES}over = {over}"), "--fresh"), 1, f"{over}: the default gets a note")

    # The cut takes only the first copy of publication 30.  A queue also loses the end of its batch, which is repeated
    # one round trip after the message.
    for latency, linux in LINUX_AFTER_LOSS.items():
        found = run(scenario(f"{PAIR}[network] latency = {latency} ms; [protocol] over = {over}; "
                             "[workload w] publications = 40; interval = 2 s; [record] deliveries = yes; "
                             "[failure f] kind = link-cut; links = 0-1; at = 59.99 s; until = 60.01 s"), "-j", 1)
        second_loss = 2 * latency if over == "queue" else 0
        near(found("SELECT latency_ms FROM latency WHERE publication = 30")[0][0] - second_loss, linux,
             f"{over}: a lost message at {latency} ms", relative=TOLERANCE)

equal(metrics(PAUSES + "over = stream; over-idle = restart; [workload w] interval = 250 ms")["latency_p50_ms"],
      metrics(PAUSES + "over = stream; [workload w] interval = 250 ms")["latency_p50_ms"],
      "a pause below the timeout changes nothing")
for keys in "over-idle = keep", "over-congestion = none", "[workload w] size = 1 kB":
    equal(notes("run", scenario(f"{PAUSES}over = stream; {keys}"), "--fresh"), 0, f"no note with {keys}")
for keys in "over = rpc", "over = stream; over-congestion = none":
    says(0, "over-idle", f"{keys} has no window", "check", scenario(f"{PAUSES}{keys}; over-idle = restart"))

for over in "stream", "connection":
    file = scenario(f"{PAUSES}over = {over}; [variant a]; [variant b] network.latency = 60 ms")
    equal([notes("run", file, "--fresh"), notes("run", file), notes("compare", file),
           notes("compare", file, "--replications", 2)], [1, 0, 0, 1], f"{over}: the note comes when runs are made")

# ---- the communication models ----

HOSTS = ("[scenario]\nreplications = 1\nduration = 210 s\n[network]\nlatency = 50 ms\n[overlay]\nnodes = 2\n"
         "[process a]\nnode = 0\n[process b]\nnode = 1\n")
CALLS = ("[rpc r]\nserver = b\ntransport = stream\nservice-time = 0 s\n{}\n"
         "[rpc-client c]\nprocesses = a\nrpc = r\ncalls = 10\narrivals = 20 s\nrequest-size = 200 kB\n{}\n")
CUBIC = "congestion = cubic\n"
RESTART = CUBIC + "idle = restart\n"


def call_time(server, client):
    rows = run(write("m.ini", HOSTS + CALLS.format(server, client)), "-j", 1)
    return rows("SELECT value FROM metric WHERE name = 'rpc_latency_p50_ms[c]'")[0][0]


for where, keys in ("client", ("", RESTART)), ("server", (RESTART, "")):
    near(call_time(*keys) - 50, LINUX_AFTER_PAUSE, f"a request with the key of the {where}", relative=TOLERANCE)
check(call_time(RESTART, "idle = keep") < 250, "the client's own key wins")
equal([notes("run", write("m.ini", HOSTS + CALLS.format("", keys)), "--fresh")
       for keys in (CUBIC, CUBIC + "idle = keep", "")], [1, 0, 0], "only a kept window by default gets the note")
end()
