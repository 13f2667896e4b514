# SPDX-License-Identifier: GPL-3.0-or-later
"""What happens to a scenario whose overlay drops nodes: `disconnected = largest` and `overlay = pruned`."""
from by_hand import expect, scenario
from lab import banyan, check, end

# With a mean degree of 1.5, the largest component has about 58 % of the nodes.
LARGEST = "[overlay] kind = erdos-renyi; nodes = 100; degree = 1.5; disconnected = largest; "


def notes(what, text, *parts):
    done = banyan("run", scenario(text), "-o", "out", "--fresh", "-j", 1)
    notices = " ".join(done.stderr.split())
    check(done.returncode == 0 and all(part in notices for part in parts), what, done)


expect("the metrics describe the overlay that runs", LARGEST, overlay_components=1, overlay_largest_share=1)

for section, key, named in (("workload w", "source", "source = 99"),
                            ("process p", "node", "node = 99"),
                            ("failure f", "nodes", "kind = crash; nodes = 3, 99"),
                            ("failure f", "links", "kind = link-cut; links = 0-1, 2-99"),
                            ("failure f", "target", "kind = host-crash; target = n99")):
    notes(f"a removed node in '{key}' gets a note", LARGEST + f"[{section}] {named}",
          f"'{key}' in [{section}] names node 99, which does not exist", "disconnected = keep")
notes("so does a section [link]", LARGEST + "[link 1-99] loss = 50 %", "[link 1-99] names node 99")

notes("a pruned overlay without any node publishes nothing",
      LARGEST + "[group g] members = 95..99; overlay = pruned; [workload w] group = g; source = random-up",
      "some members of [group g] do not exist")
done = banyan("run", scenario(LARGEST + "[group g] members = 95..99; overlay = pruned; [failure f] kind = crash; "
                              "fraction = 50 %; [workload w] group = g; source = random-up"), "-o", "out", "--fresh")
check(done.returncode == 0 and "spared" not in done.stderr, "and a failure is not said to spare its nodes", done)

TREE = LARGEST + "[overlay] kind = shortest-path-tree; mesh = erdos-renyi; degree = 3; [protocol] kind = tree; "
notes("a tree that was chosen for other latencies gets a note", TREE + "[network] latency = uniform(10 ms, 100 ms)",
      "note: the latencies may be too long", "disconnected = keep")
done = banyan("run", scenario(TREE), "-o", "out", "--fresh", "-j", 1)
check(done.returncode == 0 and "latencies" not in done.stderr, "but not if all latencies are equal", done)

# The path is 7-3-8, or through the root 7-3-1-0-1-3-8.
PRUNED = ("[overlay] kind = kary-tree; arity = 2; nodes = 15; [protocol] kind = tree; "
          "[group g] members = 8..8; overlay = pruned; [workload w] source = 7; group = g; ")
expect("pruning drops a root that no path passes", PRUNED, latency_mean_ms=20)
expect("and keeps it for via-root", PRUNED + "[protocol] via-root = yes", latency_mean_ms=60)
end()
