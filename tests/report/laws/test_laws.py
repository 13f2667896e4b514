# SPDX-License-Identifier: GPL-3.0-or-later
"""The laws of laws.py: a sample of its scenarios, and with SLOW two whole seeds."""
import subprocess
import sys

from lab import BANYAN, HERE, SLOW, check, end

SAMPLE = {"multicast": (0, 4, 5), "messaging": (0, 6, 14, 15), "closed-loop": (0, 2)}


def holds(what: str, *words: object) -> None:
    done = subprocess.run([sys.executable, "-B", f"{HERE}/laws.py", BANYAN, *map(str, words)], capture_output=True,
                          text=True, check=False)
    check(done.returncode == 0, what, done.stdout + done.stderr)


for family, indices in SAMPLE.items():
    holds(f"a sample of the family {family} breaks no law", 1, f"--family={family}", *(f"--index={i}" for i in indices))
for seed in (1, 2) if SLOW else ():
    holds(f"seed {seed} breaks no law", seed)
end()
