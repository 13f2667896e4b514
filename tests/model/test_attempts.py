# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls with many or unlimited attempts.  The expected values are computed by hand."""
from lab import end, equal, says, write
from rows import run, scenario, values

# The call begins at 1 s.  Until 30 s, the host of the server refuses each attempt, which takes 20 ms.
BASE = """scenario: duration = 60 s
network: latency = 10 ms
overlay: kind = complete; nodes = 2
process client: node = 0
process server: node = 1
rpc r: server = server; semantics = maybe; threads = 0
rpc-client c: processes = client; rpc = r; calls = 1; max-attempts = unlimited
failure f: kind = process-crash; target = server; at = 0.5 s; until = 30 s"""
BACKOFF = "rpc-client c: jitter = none; initial-backoff = 80 ms; backoff-multiplier = 1"
NO_BACKOFF = "rpc-client c: initial-backoff = 0 s"
HEDGE = "rpc-client c: hedge-after = 100 ms"
STREAM = "rpc r: transport = stream; semantics = at-least-once"


def file(*lines):
    return write("s.ini", scenario(BASE, *lines))


def measure(*lines, metrics="rpc_ok rpc_retries"):
    return values(run(file(*lines), "--format", "none")[1], *metrics.split())[0]


equal(measure(BACKOFF), (1, 29_000 / 100), "unlimited attempts go on until the server is back")
equal(measure(BACKOFF, "rpc-client c: max-attempts = 100"), (0, 99), "a number limits them")
equal(measure(BACKOFF, "rpc-client c: deadline = 1050 ms"), (0, 10), "so does the deadline")
equal(measure(BACKOFF, "rpc-client c: retry-tokens = 20"), (0, 9), "and the budget")
equal(measure(NO_BACKOFF), (1, 29_000 / 20), "a backoff of 0 s stays 0 s, however often it doubles")
equal(measure(HEDGE), (1, 29_000 / 20), "each error starts the next hedge")
equal(measure(HEDGE, "rpc r: service-time = 2 s\nfailure f: at = 40 s; until = 41 s"), (1, 20),
      "hedges overlap until the first has its reply")
equal(measure(BACKOFF, STREAM, metrics="rpc_ok"), 1, "they also outlast a refused connection")
equal(measure(HEDGE, STREAM, "rpc-client c: max-attempts = 9000"), (0, 8999), "many hedges can fail at one instant")

equal(measure(HEDGE, STREAM, metrics="rpc_ok"), 1, "endless hedges wait for their timer, until the server is back")

for name, lines in (("a refused connection", (NO_BACKOFF, STREAM)),
                    ("no latency", (NO_BACKOFF, "process server: node = 0"))):
    says(0, "repeated at once", f"check foresees it: {name}", "check", file(*lines))
    says(2, "no time passes", f"endless attempts at one instant are an error: {name}", "run", file(*lines), "-o", "out",
         "--fresh", "-j", 1, "--replications", 1)
for key, lines in ("hedge-after", ()), ("attempt-timeout", (NO_BACKOFF,)), ("attempt-timeout", (HEDGE,)):
    says(2, f"{key}: '1 ns' is too short", f"{key} has a limit", "check", file(*lines, f"rpc-client c: {key} = 1 ns"))
    says(0, "gigabytes", "and a warning above it", "check", file(*lines, f"rpc-client c: {key} = 5 us"))
says(0, "", "but not with few attempts", "check", file("rpc-client c: max-attempts = 5; hedge-after = 1 ns"))
says(2, "unlimited", "another word is refused", "check", file("rpc-client c: max-attempts = forever"))
end()
