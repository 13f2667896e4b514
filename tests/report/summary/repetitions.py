# SPDX-License-Identifier: GPL-3.0-or-later
"""Fails if a variant on this screen has a phrase twice, no description, or one that its name denies."""
import re
import sys
from pathlib import Path

from screen_reader import variants

DENIED = {"no-failure": "crash|cut", "no-repair": "repair through", "no-retries": "attempts", "no-operator": "resolved"}

for name, line in variants(Path(sys.argv[1]).read_text(encoding="utf-8")).items():
    phrases = line.split("; ")
    if len(set(phrases)) < len(phrases) or line == "no changes" or (name in DENIED and re.search(DENIED[name], line)):
        sys.exit(f"{name}: {line}")
