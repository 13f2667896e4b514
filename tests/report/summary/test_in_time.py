# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the deliveries that arrive in time, with values computed by hand."""
import contextlib
import sqlite3

from by_hand import scenario
from document_reader import detailed_tables, Table, is_in_time, latex_rows, markdown_tables
from lab import ask, check, end, equal, run, text

# From the sixth publication on, the receivers of the chain 0-1-2-3-4 are 1, 2 and 4.  Node 4 gets nothing.
# So these five reach at most two thirds.  Within 10 and 20 ms, the first five are worse: they reach a quarter and half.
CRASH = "[scenario] worst-window = 5 s; [overlay] nodes = 5; [failure f] kind = crash; nodes = 3; at = 4.5 s; "
CHAIN_AND_STAR = "[variant chain]; [variant star] overlay.kind = star; network.latency = 25 ms; "
BASELINE = "(baseline)"


def study(keys: str, runs: int = 1) -> None:
    run(scenario(keys), "-j", 1, "--replications", runs)


def tables(*options: str) -> list[Table]:
    return detailed_tables(text("compare", "out", "--format", "markdown", *options))


def lines(*options: str) -> list[str]:
    """Returns the rows of the table, with a dash for an empty cell."""
    found = filter(is_in_time, tables(*options))
    return [" ".join(cell or "-" for cell in row) for table in found for row in table.rows]


def exported() -> dict:
    return ask("compare", "out")["in_time"]


def verdicts() -> list[str]:
    return [row["verdict"] for row in exported()["rows"][1:]]


def constant_latencies() -> None:
    study(CRASH + CHAIN_AND_STAR)
    chain, star = "chain 50.0 50.0 66.7", "star 0.0 100.0 100.0"
    verdict = "chain up to 20 ms, then star"
    equal(lines(), [f"{chain} {BASELINE}", f"{star} {verdict}"], "a delivery at the limit is in time")
    equal(lines("--against", "star"), [f"{star} {BASELINE}", f"{chain} {verdict}"], "another baseline")

    combined, last = tables()
    check(not any("latency" in row[0] for row in combined.rows), "the combined table loses the latency", combined)
    equal(lines("--all") + lines("--metric", "latency_worst_p99_ms"), [], "a named percentile stays")

    latex = text("compare", "out", "--format", "latex")
    equal(latex_rows(latex)[-4:-2], last.rows, "LaTeX has the same cells")
    check("compare-latency-worst-p99-ms}" in latex and "compare-2}" in latex, "and the labels of the latency", latex)

    found = exported()
    equal((found["metric"], found["limits_ms"]), ("delivery_ratio_worst", [20, 25, 30]), "the limits in JSON")
    wanted = {"variant": "star", "against": "chain", "point": {}, "point_against": {}, "shares": [0, 1, 1],
              "verdict": "worse_then_better", "up_to_ms": 20}
    equal(found["rows"][1], wanted, "a row in JSON")

    text("report", "out", "--format", "md")
    with open("out/report.md", encoding="utf-8") as report:
        check(last in markdown_tables(report.read()), "the report has the same table")


def earlier_release() -> None:
    """Five publications have four receivers, and five have three.  So 35 deliveries are expected."""
    study(CRASH + CHAIN_AND_STAR)
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM metric WHERE name = 'worst_window_s'")

    found = exported()
    equal((found["metric"], found["limits_ms"], found["rows"][0]["shares"]),
          ("delivery_ratio", [20, 25, 30, 40], [20 / 35, 20 / 35, 25 / 35, 30 / 35]),
          "if the results lack the window, all publications count")

    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM histogram WHERE run = 2")
    check("in_time" not in ask("compare", "out"), "a run without histograms does not count as one without deliveries")


def spared_rows() -> None:
    study("[overlay] kind = star; [failure f] kind = crash; at = 4.5 s; [sweep] failure.f.count = 0, 1")
    found = exported()
    equal((found["metric"], found["rows"][0]["shares"]), ("delivery_ratio_worst", [1]),
          "a row without a failure needs no histogram of the failure")


def deadlines() -> None:
    down = CRASH + "at = 0 s; "
    study(down + "[variant tight] scenario.deadline = 10 ms; [variant none]; [variant slow] network.latency = 12 ms")
    equal(lines(), [f"tight 33.3 33.3 33.3 66.7 66.7 {BASELINE}", "none 33.3 33.3 33.3 66.7 66.7 neither",
                    "slow 0.0 33.3 33.3 33.3 66.7 tight"], "the shares go past the deadline")

    keys = CRASH + "[network] latency = 11 ms; " + CHAIN_AND_STAR
    study(keys)
    without = exported()["limits_ms"], lines()
    study(keys + "[scenario] deadline = 15 ms")
    equal((exported()["limits_ms"], lines()), without, "so it changes no limit, share or verdict")


def groups() -> None:
    study(CRASH + CHAIN_AND_STAR + "[group g] members = 0, 2, 4; [workload w] group = g")
    equal(lines(), [f"chain 50.0 50.0 {BASELINE}", "star 0.0 100.0 chain up to 20 ms, then star"], "only members count")


def erasure_codes() -> None:
    """An uplink needs 20 ms for a publication, and 10 ms for a packet.  So node 2 has it after 60 ms, or two
    packets after 50 ms: node 1 gets the second at 30 ms, and forwards it at once."""
    study(CRASH + "[network] upload = 400 kbit/s; [variant whole]; "
          "[variant coded] workload.w.packets = 3; workload.w.needed = 2")
    equal(lines(), [f"whole 25.0 50.0 50.0 66.7 {BASELINE}", "coded 50.0 50.0 66.7 66.7 coded"],
          "a coded publication counts once, when it can be decoded")


def no_deliveries() -> None:
    study(CRASH + "[variant relay]; [variant all] failure.f.nodes = 1..4; failure.f.at = 0 s")
    equal(lines()[1], "all no receiver - - not comparable", "a row without receivers has the words of the ratio")
    equal(exported()["rows"][1]["shares"], [None] * 3, "and no shares")

    study(CRASH + "[scenario] worst-window = 2 s; [variant relay]; [variant all] failure.f.nodes = 1..4")
    shown = text("compare", "out", "--format", "markdown")
    equal(verdicts(), ["not_comparable"], "the deliveries before the crash of all do not win")
    check("A marked value" not in shown, "and no note speaks of a mark", shown)

    study(CRASH + "[variant relay]; [variant source] failure.f.nodes = 0")
    equal(exported()["rows"][1]["shares"][-1], 0, "a dead source delivers nothing in time")

    study(CRASH + "[variant relay]; [variant all] failure.g.kind = crash; failure.g.nodes = 1..3; "
          "failure.g.at = 6.5 s; failure.f.nodes = 4")
    equal(verdicts(), ["not_comparable"], "a ratio that leaves out publications does not win")

    study(CRASH + "[failure f] nodes = 1; [variant a]; [variant b] network.latency = 20 ms")
    equal(lines(), [f"a 0.0 {BASELINE}", "b 0.0 neither"], "without any delivery, one column remains")


def unequal_periods() -> None:
    """Of the 20 deliveries, node 2 misses two or five."""
    study("[failure f] kind = link-cut; links = 1-2; at = 2.5 s; until = 4.5 s; [variant short]; "
          "[variant long] failure.f.until = 7.5 s")
    equal(lines(), [f"short 50.0 50.0 50.0 90.0 {BASELINE}", "long 50.0 50.0 50.0 75.0 short"],
          "with unequal periods of failure, the same publications count")


def sweeps() -> None:
    study(CRASH + "[sweep] network.latency = 10 ms, 15 ms")
    fast, slow = "10 ms 50.0 50.0 66.7 66.7 66.7", "15 ms 25.0 25.0 50.0 50.0 66.7"
    equal(lines(), [f"{fast} {BASELINE}", f"{slow} 10 ms"], "a sweep without variants")
    equal(lines("--against", "15 ms"), [f"{slow} {BASELINE}", f"{fast} 10 ms"], "against its second value")

    study(CRASH + "[sweep] network.latency = 10 ms, 15 ms; overlay.nodes = 5, 6")
    equal(lines()[2:], [f"6 10 ms 40.0 40.0 50.0 50.0 50.0 {BASELINE}", "6 15 ms 20.0 20.0 40.0 40.0 50.0 10 ms"],
          "each value of a second key has its own baseline")


def leads() -> None:
    cut_star = "overlay.kind = star; failure.f.kind = link-cut; failure.f.links = 0-1; failure.f.at = 0 s; "
    study(f"[overlay] nodes = 9; [variant chain]; [variant star] {cut_star} network.latency = 45 ms")
    equal(verdicts(), ["depends"], "the chain leads at 40 ms and at the end, the star at 45 ms")

    study("[overlay] kind = star; nodes = 201; [variant slow] network.latency = 20 ms; "
          f"[variant fast] {cut_star} [variant cut] {cut_star} network.latency = 20 ms")
    equal(verdicts(), ["better", "worse"], "a lead of half a point counts only if the rival has no large one")
    equal([is_in_time(table) for table in tables()], [False, False, True, False],
          "after a failure, latencies without a star keep their table beside it")

    study(CRASH + "[variant a] network.latency = 51 ms; [variant b] network.latency = 58 ms; "
          "[variant c] network.latency = 5 s")
    equal(verdicts(), ["worse", "worse"], "a third variant cannot hide a difference between the columns")

    for runs, verdict in (2, "unclear"), (5, "worse"):
        study(CRASH + "[variant a]; [variant b] network.latency = uniform(30 ms, 40 ms)", runs)
        equal(verdicts(), [verdict], f"the same lead in {runs} random runs")


def columns_take_part() -> None:
    """Both medians are at least 50 ms, so only the columns of a third variant show that the chain starts first."""
    study("[overlay] nodes = 10; [variant chain]; [variant star] overlay.kind = star; network.latency = 50 ms; "
          "[variant fast] overlay.kind = star; [failure f] kind = crash; nodes = 9; at = 0 s; "
          "[network] latency = 20 ms")
    equal(verdicts()[0], "worse_then_better", "a lead before the first test counts")

    study("[overlay] nodes = 4; [failure f] kind = pause; nodes = 3; at = 4.5 s; until = 5.5 s; [variant chain]; "
          "[variant star] overlay.kind = star")
    equal(lines()[1].split()[-1], "star", "a pause that decides both percentiles does not hide the faster variant")


def significance_level() -> None:
    """Two early tests share 2.5 %, so five pairs need t > 4.31.  Leads of 1 to 5 points have t = 4.24."""
    early, late = 2 ** 23, 2 ** 24
    study("[overlay] kind = star; nodes = 101; [workload w] publications = 1; [variant a]; [variant b]", 5)

    for least_lead, verdict in (1, "unclear"), (2, "better"):
        with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
            db.execute("DELETE FROM histogram WHERE name = 'latency'")
            for run_id, variant, replication in db.execute("SELECT id, variant, replication FROM run").fetchall():
                count = 50 if variant == "a" else 50 + least_lead + replication
                db.executemany("INSERT INTO histogram VALUES (?, 'latency', ?, ?, ?)",
                               [(run_id, early, early + 1, count), (run_id, late, late + 1, 100 - count)])
        equal(verdicts(), [verdict], f"leads of {least_lead} to {least_lead + 4} points")


def unfinished_runs() -> None:
    study(CRASH + "[workload w] publications = 1; [failure f] at = 0 s; [variant whole]; "
          "[variant stopped] scenario.drain = 15 ms")
    equal(lines()[1], "stopped >33.3 >33.3 >33.3 >33.3 unclear", "pending deliveries do not lose the test at the end")


constant_latencies()
earlier_release()
spared_rows()
deadlines()
groups()
erasure_codes()
no_deliveries()
unequal_periods()
sweeps()
leads()
columns_take_part()
significance_level()
unfinished_runs()
end()
