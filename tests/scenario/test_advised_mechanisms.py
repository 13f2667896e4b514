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
end()
