# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors, notes and descriptions give the fact that the user lacks."""
import os
from pathlib import Path

from by_hand import scenario
from lab import banyan, check, end, says, text, write

TREE = "[overlay] kind = kary-tree; arity = 2; nodes = 20; [protocol] kind = tree; "

says(2, "500 ms must be longer than 'heartbeat', which is 1 s by default", "a swept timeout and the default heartbeat",
     "check", scenario(TREE + "repair = root; [sweep] protocol.timeout = 500 ms, 2 s"))
says(2, "'overlay.arity' is a swept key", "a swept key is not taken for a misspelt metric",
     "check", scenario(TREE + "[sweep] overlay.arity = 2, 3; [plot p] y = overlay.arity"))
says(0, "new-root = no", "the set-up names a new-root that differs from the default",
     "run", scenario(TREE + "repair = root; new-root = no"), "-o", "root")
says(0, "Each workload is measured by itself", "a crash between two workloads is explained",
     "run", scenario("[workload v] kind = publish; source = 2; start = 10 s; publications = 5; "
                     "[failure f] kind = crash; nodes = 0; at = 10 s"), "--metric", "interruption_ms")

ZONES = "[network] sites = 3; [overlay] kind = random-regular; degree = 4; by-site = yes; nodes = 30; [protocol] "
says(2, "'gossip' with infect = forever, 'rounds' and 'other-sites'", "memberlist on a graph has a substitute",
     "check", scenario(ZONES + "kind = memberlist"))
done = banyan("check", scenario(ZONES + "kind = gossip; infect = forever; rounds = 5; other-sites = 10 %"), "--strict")
check(done.returncode == 0, "which runs on that graph", done.stderr)

GOSSIPSUB = "[overlay] kind = complete; nodes = 20; [protocol] kind = gossipsub; "
for keys, is_forbidden in (("preset = go; d = 1; d-low = 1; d-out = 0", True),
                           ("preset = spec; d-low = 0; d-out = 0", True),
                           ("preset = go; d = 0; d-low = 0; d-high = 0; d-out = 0", False),
                           ("preset = go; d = 2; d-low = 1; d-out = 0", False)):
    done = banyan("check", scenario(GOSSIPSUB + keys))
    said = " ".join((done.stdout + done.stderr).split())
    check(done.returncode == 0 and ("not allow" in said) == is_forbidden, f"the rule on {keys}", said)

says(0, "with the worst choice: the failure 'wan' stopped no message", "a note of worst says which run it concerns",
     "worst", scenario(TREE + "[failure wan] kind = link-cut; links = 3-7..8"), "--crash", 1, "--domains", 10)

text("run", scenario(TREE + "[sweep] overlay.arity = 2, 3"), "--fresh")
write("results/s/summary.csv", "outdated")
text("compare", "s.ini")
check("delivery_ratio" in Path("results/s/summary.csv").read_text(encoding="utf-8"),
      "compare renews the exports if it has read all stored runs")

os.symlink("disk/paper", "paper")
for directory in "paper", "paper/figures/":
    done = banyan("plot", "s.ini", "--seed", 2, "-o", directory)
    check(done.returncode != 0 and "is a link" in done.stderr and not os.path.exists("results/s/earlier"),
          f"a dangling link in -o {directory} is refused before any run", done.stderr)

for kind in "degree-bounded-tree", "minimum-spanning-tree", "shortest-path-tree":
    says(0, "mesh = complete", f"{kind} names its mesh", "explain", kind)

# A route is checked only if the section asks for the overlay.
CALLS = ("[overlay] kind = cyclon; nodes = 30; [process a] node = 0; [process b] node = 1; "
         "[rpc-client c] processes = a; rpc = api; calls = 1; [rpc api] server = b; route = ")
says(2, "needs routes", "calls along an overlay without routes are refused", "check", scenario(CALLS + "overlay"))
says(0, "", "direct ones are not", "check", scenario(CALLS + "direct"))
end()
