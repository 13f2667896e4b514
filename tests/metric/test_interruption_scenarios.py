# SPDX-License-Identifier: GPL-3.0-or-later
"""The interruption equals its second computation in all scenarios of mid-stream/; with `slow`, in all of their runs."""
from pathlib import Path

from interruption_check import check_scenario, check_verdict
from lab import HERE, SLOW, end

WITH_VERDICT = "both-lasting", "few-publications", "generous-limit", "lasting-under-loss", "overtaken-later"

for path in sorted(Path(HERE, "mid-stream").glob("*.ini")):
    if path.stem in WITH_VERDICT:
        check_verdict(path.stem, check_scenario(path.stem))
    else:
        check_scenario(path.stem, None if SLOW else 1)
end()
