# SPDX-License-Identifier: GPL-3.0-or-later
"""The deliveries in time of random studies: against a count of single deliveries, and between equal variants."""
import os
from collections import Counter
from collections.abc import Callable
from statistics import fmean
from unittest import mock

from by_hand import scenario
from document_reader import detailed_tables, is_in_time
from lab import SLOW, ask, check, end, equal, run, text

BUCKET_WIDTH = 1 / 128
ROUNDING = 1e-9
CURVE_UNIT = 1e-7  # a stored curve is rounded down to this

MESH = "[network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; degree = 4; nodes = 40; "
FAMILIES = ("[scenario] replications = 3; [record] deliveries = yes; [variant tree] protocol.kind = tree; "
            "[variant repaired] protocol.kind = tree; protocol.repair = neighbor; protocol.recover = yes; "
            "[variant flood]; [variant pull] protocol.kind = mesh-pull; [failure f] at = 2.5 s; ")
FAILURES = {
    "crashes and loss": "kind = crash; fraction = 20 %; [network] loss = 2 %",
    "churn": "kind = churn; until = 7.5 s; session = exponential(8 s); downtime = exponential(1 s)",
    "a partition and a deadline": "kind = partition; nodes = 1..9; until = 5.5 s; [scenario] deadline = 450 ms",
}


def counted_shares(rows: Callable, run_id: int, limits: list[float]) -> list[float]:
    """Counts the deliveries to the nodes that were up at a publication, in a stream of one window.  As in
    delivery_ratio_worst, each publication has the same weight."""
    changes = rows("SELECT time_s, node, kind FROM event WHERE run = ? AND kind IN ('down', 'up') ORDER BY 1", run_id)

    def went_down(receiver: int, published: float, arrived: float) -> bool:
        """A copy that follows the receiver's own downtime is never in time."""
        return any(node == receiver and kind == "down" and published < time <= arrived for time, node, kind in changes)

    shares = []
    for second in range(10):
        states = {node: kind for time, node, kind in changes if time <= second}
        receivers = {node for node in range(1, 40) if states.get(node) != "down"}
        arrivals = rows("SELECT node, delivered_s FROM delivery WHERE run = ?1 AND published_s = ?2 UNION ALL "
                        "SELECT node, delivered_s FROM arrival WHERE run = ?1 AND published_s = ?2 AND reason = 'late'",
                        run_id, second)
        latencies = [1000 * (time - second) for node, time in arrivals
                     if node in receivers and not went_down(node, second, time)]
        shares.append([sum(latency <= limit for latency in latencies) / len(receivers) for limit in limits])
    return list(map(fmean, zip(*shares)))


def mean_shares(rows: Callable, variant: str, limits: list[float]) -> list[float]:
    runs = rows("SELECT id FROM run WHERE variant = ?", variant)
    return list(map(fmean, zip(*(counted_shares(rows, run_id, limits) for run_id, in runs))))


def single_deliveries(what: str, failure: str) -> None:
    rows = run(scenario(MESH + FAMILIES + failure), "-j", 1)
    table = ask("compare", "out")["in_time"]

    # The times of the bucket that holds a limit are taken as evenly spread, so the error can have either sign.
    bucket_starts = [limit / (1 + BUCKET_WIDTH) for limit in table["limits_ms"]]
    bucket_ends = [limit * (1 + BUCKET_WIDTH) for limit in table["limits_ms"]]

    for row in table["rows"]:
        lows = mean_shares(rows, row["variant"], bucket_starts)
        highs = mean_shares(rows, row["variant"], bucket_ends)
        cells = list(zip(lows, row["shares"], highs))
        check(cells and all(low - CURVE_UNIT <= share <= high + ROUNDING for low, share, high in cells),
              f"{what}: {row['variant']} has the shares of its single deliveries", cells)


def outputs(*options: object) -> tuple:
    rows = run(scenario(MESH + FAMILIES + FAILURES["churn"] + "; [record] deliveries = no"), "-j", 1, *options)
    histograms = rows("SELECT * FROM histogram WHERE name LIKE 'latency%' ORDER BY run, low")
    return histograms, text("compare", "out", "--details")


def paths_agree() -> None:
    usual = outputs()
    equal(outputs("--threads", 2), usual, "threads give the same histograms and tables")
    with mock.patch.dict(os.environ, BANYAN_PLAIN="1"):
        equal(outputs(), usual, "so does the plain path")


def chance_winners(seed: int, runs: int, sweep: str) -> set[tuple[str, bool]]:
    """Returns the tables that name a winner, and whether it has no "probably".  The name of a failure selects its
    random stream, so the two trees lose different nodes."""
    variants = "".join(f"[variant {name}] failure.{name}.kind = crash; failure.{name}.fraction = 20 %; "
                       f"failure.{name}.at = 0.5 s; " for name in ("variant-a", "variant-b"))
    run(scenario(MESH + variants + "[protocol] kind = tree; [workload w] publications = 3; [record] series = no; "
                 f"[scenario] seed = {seed}; replications = {runs}; " + sweep), "-j", 1)

    found = set()
    tables = detailed_tables(text("compare", "out", "--format", "markdown"))
    for place, table in enumerate(tables):
        for verdict in (row[-1] for row in table.rows if "variant-" in row[-1]):
            name = "in time" if is_in_time(table) else f"number {place + 1}"
            found |= {(name, False), (name, not verdict.startswith("probably"))}
    return found


def false_winners(runs: int, sweep: str = "") -> None:
    """The levels of the tests in time add up to 7.5 %.  Then chance exceeds a bound in under 1 % of the tries."""
    tables, plain_bound, bound = (1000, 100, 150) if SLOW else (20, 5, 7)
    counts = Counter(table for seed in range(1, tables + 1) for table in chance_winners(seed, runs, sweep))
    check(all(count <= (plain_bound if is_plain else bound) for (_, is_plain), count in counts.items()),
          f"with {runs} runs{' and a sweep' * bool(sweep)}, equal variants rarely get a winner in {tables} tables",
          counts)
    print("#", sorted(counts.items()))


for name, keys in FAILURES.items():
    single_deliveries(name, keys)
paths_agree()
false_winners(5)
false_winners(10)
false_winners(5, "[sweep] overlay.nodes = 20, 24, 28, 32, 36, 40")
end()
