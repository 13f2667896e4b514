# SPDX-License-Identifier: GPL-3.0-or-later
"""An error for a word of another system names the keys that do the same, and these work."""
from by_hand import expect, scenario
from lab import banyan, check, end, says, write

for kind in "tree", "flood":
    errors = banyan("check", scenario(f"[protocol] kind = {kind}; retries = 2")).stderr.splitlines()
    check(len(errors) == 1 and all(key in errors[0] for key in ("over = rpc", "over-retry", "over-deadline")),
          f"retries in a {kind} lead to RPC", errors)
errors = banyan("check", scenario("[protocol] kind = tree; resend = 2")).stderr.splitlines()
check(len(errors) == 1, "a count gives no error about a switch that nobody wrote", errors)

# The tolerance is four standard deviations; one retry more or less changes the ratio by at least 7 %.
expect("two retries per hop", "[network] loss = 50 %; [overlay] nodes = 2; [workload w] publications = 2000; "
       "[protocol] kind = tree; over = rpc; over-retry = 1 s; over-deadline = 2.9 s", 0.034,
       delivery_ratio=1 - 0.5 ** 3)

CALLS = ("[scenario] duration = 60 s; [process a] node = 0; [process b] count = 2; node = 1..2; [rpc r] server = b; "
         "[rpc-client c] processes = a; rpc = r; calls = 10; ")
says(2, "spread = all", "fanout leads to spread", "check", scenario(CALLS + "fanout = 2"))
says(2, "empirical(FILE)", "a mixture leads to a file", "check",
     scenario(CALLS + "[rpc r] service-time = choice(99 %: 1 ms, 1 %: 1 s)"))
write("times.txt", "1 ms\n" * 99 + "1 s\n")
expect("both work", CALLS + "spread = all; quorum = 2; [rpc r] service-time = empirical(times.txt)", rpc_ok=10)

says(2, "add their time to 'service-time'", "nesting leads to a key", "check", scenario(CALLS + "[rpc r] calls = db"))
expect("which adds to the round trip", CALLS + "[rpc r] service-time = 25 ms", rpc_latency_mean_ms=2 * 10 + 25)

says(2, "'deadline'", "error replies lead to failures and loss", "check", scenario(CALLS + "[rpc r] error-rate = 10 %"))
CALLS += "deadline = 50 ms; "
expect("a failure makes calls fail", CALLS + "[failure f] kind = crash; nodes = 1..2", rpc_deadline_exceeded=10)

# A call needs its request and its reply.  The tolerance is four standard deviations.
expect("so does loss", CALLS + "calls = 1000; [scenario] duration = 1 h; [network] loss = 10 %", 0.062,
       rpc_success_ratio=0.9 ** 2)
end()
