# SPDX-License-Identifier: GPL-3.0-or-later
"""The interruption equals its second computation in all scenarios of mid-stream/; with `slow`, in all of their runs."""
from pathlib import Path

from interruption_check import check_scenario
from lab import HERE, SLOW, end

for path in sorted(Path(HERE, "mid-stream").glob("*.ini")):
    check_scenario(path.stem, None if SLOW else 1)
end()
