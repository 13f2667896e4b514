#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The laws of laws.py on generated scenarios: a sample, and with SLOW two whole seeds."""
import subprocess
import sys

from lab import BANYAN, HERE, SLOW, check, end


def holds(what: str, *words: object) -> None:
    done = subprocess.run([sys.executable, f"{HERE}/laws.py", BANYAN, *map(str, words)], capture_output=True, text=True,
                          check=False)
    check(done.returncode == 0, what, done.stdout + done.stderr)


holds("a sample of files and streams breaks no law", 104, "--only", "s00,s01,s03,s04,s05,s06,s09,s30")
for seed in (103, 104) if SLOW else ():
    holds(f"seed {seed}: at most 18 rows break a law, and none has a false suspicion", seed, "--allow", 18)
end()
