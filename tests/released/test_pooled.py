# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of earlier schemas get pooled percentiles, and `merge` converts them to the present schema."""
import gzip
import os
from pathlib import Path

from lab import HERE, ask, check, end, equal, query, says, text

POOLED = """SELECT low, high FROM (
            SELECT low, high, sum(sum(count)) OVER (ORDER BY low) AS up_to, sum(sum(count)) OVER () AS every
            FROM histogram JOIN run ON run.id = run WHERE name = 'latency' AND variant = ? AND point = ? GROUP BY low)
            WHERE up_to >= 0.9 * every LIMIT 1"""

for release in "0.2.0", "1.9.0":
    for name in "sweep", "calls":
        os.mkdir(f"{release}-{name}")
        with gzip.open(f"{HERE}/{release}/{name}/results.db.gz") as packed:
            Path(f"{release}-{name}/results.db").write_bytes(packed.read())
        text("merge", f"{release}-{name}", "-o", f"new-{release}-{name}")

    old, new = query(f"{release}-sweep"), query(f"new-{release}-sweep")
    check(new("PRAGMA user_version")[0][0] >= 14, f"{release}: the schema")
    rows = new("SELECT variant, point, mean, pooled FROM summary WHERE metric = 'latency_p90_ms'")
    buckets = [old(POOLED, variant, point)[0] for variant, point, _, _ in rows]
    check(rows and all(low <= 1e6 * mean < high and mean == pooled
                       for (_, _, mean, pooled), (low, high) in zip(rows, buckets)),
          f"{release}: the p90 is in the bucket of all deliveries", f"{rows} {buckets}")

    of_calls = "SELECT mean, pooled FROM summary WHERE metric LIKE 'rpc_latency_p99_ms%'"
    stored = query(f"{release}-calls")(of_calls)
    check(stored, f"{release} has a percentile without a histogram")
    equal(query(f"new-{release}-calls")(of_calls), stored, f"{release}: it stays the mean")

check(ask("compare", "1.9.0-sweep", "--metric", "within(1 s)")["comparisons"], "within() needs no conversion")
says(0, "repeat the runs with --update", "calls without a histogram", "compare", "0.2.0-calls",
     "--metric", "within(1 s)")
end()
