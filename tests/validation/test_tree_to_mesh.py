# SPDX-License-Identifier: GPL-3.0-or-later
"""A flood on a 4-ary tree of 1,000 nodes with extra links, of which a fifth crash.

The expected values come from 1,500 breadth-first searches in a separate program."""
from by_hand import scenario
from lab import check, end, run

EXPECTED = {250: 0.855, 1000: 0.966, 3000: 0.999}

rows = run(scenario("[scenario] replications = 1000; [overlay] kind = kary-tree; arity = 4; nodes = 1000; "
                    "[workload w] publications = 1; [failure f] kind = crash; fraction = 20 %; "
                    "[sweep] overlay.extra-links = 0, 250, 1000, 3000"), "-j1")
ratios = {}
for point, value in rows("SELECT point, value FROM metric JOIN run ON run.id = metric.run "
                         "WHERE name = 'delivery_ratio' ORDER BY length(point), point, replication"):
    ratios.setdefault(point, []).append(value)

plain, *linked = ratios.values()
for (links, expected), values in zip(EXPECTED.items(), linked):
    mean = sum(values) / len(values)
    check(len(values) == 1000 and abs(mean - expected) < 0.007, f"{links} links reach {mean:.2%}, near {expected:.1%}")
check(len(linked) == 3 and all(list(same_seed) == sorted(same_seed) for same_seed in zip(plain, *linked)),
      "with the same seed, more links never reach fewer nodes")
end()
