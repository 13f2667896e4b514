# SPDX-License-Identifier: GPL-3.0-or-later
"""The laws of invariance.py on generated scenarios: a sample, and with SLOW two whole seeds."""
import collections
import re
import subprocess
import sys

from lab import BANYAN, HERE, SLOW, check, end


def holds(seed: int, settings: int, limits: dict) -> None:
    done = subprocess.run([sys.executable, f"{HERE}/invariance.py", BANYAN, str(seed), str(settings)],
                          capture_output=True, text=True, check=False)
    totals = re.findall(r"^(\S+) (\d+) \d+$", done.stdout, re.M)
    broken = collections.Counter({law: int(count) for law, count in totals})
    broken["others"] = broken["L1-cost"] + broken["L2"] + broken["L3"]
    kept = all(broken[law] <= limits.get(law, 0) for law in ("(cut)", "L1-delivery", "L4", "others"))
    check(totals and kept, f"{settings} settings of seed {seed} keep the laws", done.stdout + done.stderr)


holds(1, 6, {})
for seed in (11, 12) if SLOW else ():
    holds(seed, 40, {"(cut)": 4, "L1-delivery": 1, "others": 10})
end()
