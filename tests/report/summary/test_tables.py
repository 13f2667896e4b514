# SPDX-License-Identifier: GPL-3.0-or-later
"""The main table must have every row and number of summary.csv, in 80 columns.  This is checked for the cases below,
and for the random scenarios of figure/test_summary.py: 13 of them, or 200 with "-m slow"."""
import functools
import os
import random
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import tap
from document_reader import explained_marks, figures, html_rows, latex_rows, markdown_tables
from stored_numbers import RUNS, check_screen, check_tables, match_table, screen_tables, stored_rows

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
HERE = Path(__file__).resolve().parent
GENERATOR = runpy.run_path(str(HERE.parents[1] / "figure/test_summary.py"))
MAIN = ["delivery_ratio", "latency_p50_ms", "latency_p99_ms", "all_messages_per_delivery", "bytes_per_byte"]
CAN_PLOT = shutil.which("gnuplot")
CHAIN = """[network]
latency = 1 ms
[overlay]
kind = chain
nodes = 11
[protocol]
kind = flood
[workload w]
kind = publish
start = 0.5 s
publications = 20
"""


def banyan(*arguments):
    done = subprocess.run([BANYAN, *map(str, arguments)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False)
    assert done.returncode == 0, done.stdout
    return done.stdout


def answer_of(scenario):
    answer = re.search(r"^answer = (.*)", Path(scenario).read_text(), re.M)
    return answer[1].split(", ") if answer else []


def usual_tables(screen, scenario):
    """Returns the tables of the screen without that of `answer`, which it checks.  That one comes first, and begins
    with the headline."""
    tables = screen_tables(screen)
    if answer := answer_of(scenario):
        asked = tables.pop(0)
        headline = next(iter(check_tables(tables)))
        late = ["late_ratio?", f"{RUNS}?"] if headline == "delivery_ratio" else []
        names = " ".join([headline, f"{RUNS}?", *late, *(name for name in answer if name != headline)])
        assert match_table(asked, names, stored_rows()), screen
    return tables


def check_exported_tables(screen):
    """The table that `plot` writes is the first table of the screen."""
    banyan("plot", "r")
    markdown, latex = (Path(f"r/plots/summary.table.{ending}").read_text() for ending in ("md", "tex"))
    table, = markdown_tables(markdown)
    assert table.rows == screen_tables(screen)[0].rows, markdown
    assert set().union(*latex_rows(latex)) == set().union(*table.rows), latex
    for text in markdown, latex:
        assert bool(re.search(r"^[\\{}]*\* ", text, re.M)) == ("*" in str(table.rows)), text


def run(scenario, *options):
    """Checks the summary, and returns the screen."""
    details = ["--details"] if answer_of(scenario) else []
    text = banyan("run", scenario, "-o", "r", "-j", 1, "--fresh", *details, *options)
    assert max(map(len, text.partition("Next:")[0].partition("\n")[2].split("\n"))) <= 80, text
    if MAIN[0] in stored_rows()[0]:
        check_tables(usual_tables(text, scenario))
    return text


def needs_more_runs(scenario):
    Path("s.ini").write_text(scenario)
    return "replications" in banyan("run", "s.ini", "-o", "r", "-j", 1, "--fresh", "--format", "none")


def case(name, *options):
    return run(HERE / "cases" / f"{name}.ini", *options)


def written(text):
    Path("s.ini").write_text(text)
    return run("s.ini")


def means(metric):
    return [float(row[metric]["mean"]) for row in stored_rows()]


def churn_has_the_mean_of_all_runs():
    text = case("churn-headline-from-one-run", "--seed", 8)
    assert abs(means(MAIN[0])[0] - 0.64) < 0.1 and "delivery_ratio_worst" not in check_screen(text), text
    assert (len(screen_tables(text)) == 2) == (means("delivery_ratio_stayed")[0] - means(MAIN[0])[0] >= 0.01), text

    banyan("report", "r")
    assert html_rows(Path("r/report.html").read_text())[0] == screen_tables(text)[0].rows[0]


def control_traffic_counts():
    for drain in (10, 60):
        case("cost-grows-with-drain", "--set", f"scenario.drain={drain}s", "--replications", 2)
        assert abs(means(MAIN[3])[0] - (1 + 2 * (9 + drain) / 10)) < 0.05


def retransmitted_loss_needs_no_more_runs():
    assert not needs_more_runs((HERE / "cases/few-runs-repaired-loss.ini").read_text())


def a_small_risk_matters_only_to_an_expectation():
    scenario = "[scenario]\nreplications = 10\n" + (HERE.parent / "coverage/wide-tree-loss.ini").read_text()
    assert needs_more_runs(scenario), "repaired losses can move the p99 latency"

    scenario = scenario.replace("recover = yes", "")      # loses about 0.4 points on average
    assert not needs_more_runs(scenario)
    limit = means(MAIN[0])[0] - 1e-6
    assert needs_more_runs(f"{scenario}[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = {limit}\n")


def a_point_without_deliveries_says_so():
    assert "no delivery" in case("figure-picks-empty-point")
    assert not CAN_PLOT or "delay.svg" in banyan("plot", "r")


def a_crash_sweep_shows_the_latency():
    case("latency-missing-in-sweep", "--set", "overlay.nodes=200")
    if CAN_PLOT:
        assert "summary.svg" in banyan("plot", "r")
        assert Path("r/plots/summary.table.tex").read_text().count(r"\begin{table") == 1


def retransmissions_cost_latency():
    case("latency-price-hidden", "--replications", 3)
    _, repaired, mesh = means(MAIN[2])[6:9]
    assert repaired > 5 * mesh


def documents_have_the_same_table():
    text = case("report-names-wrong-run", "--replications", 4)
    readers = {"html": html_rows, "tex": latex_rows, "md": lambda document: markdown_tables(document)[0].rows}
    rows = screen_tables(text)[0].rows
    for ending in readers if CAN_PLOT else ["html"]:
        banyan("report", "r", "--format", ending)
        below_answer = Path(f"r/report.{ending}").read_text().rpartition("Set-up")[2]
        printed = readers[ending](below_answer)
        assert [row[1:] for row in printed[:len(rows)]] == [row[1:] for row in rows], ending


def the_faster_variant_changes_with_size():
    case("reversal-at-wrong-size")
    tree, mesh = means(MAIN[2])[::2], means(MAIN[2])[1::2]
    assert mesh[0] < tree[0] and tree[-1] < mesh[-1], (tree, mesh)


def all_sweep_points_are_shown():
    case("sweep-shows-one-point", "--replications", 2)
    assert len(stored_rows()) == 9


def a_messaging_sweep_shows_the_latency():
    text = case("three-cases-called-both", "--replications", 2)
    assert len(re.findall(r"\b(10|100|1,000) 1,000 ", figures(text))) == 3 and re.search(r"\(m?s\)", text), text
    assert not CAN_PLOT or "plots/sent.svg" not in banyan("plot", "r")


def there_is_one_number_of_replications():
    """first-replication rules out the advice to use auto."""
    options = "--replications", 4, "--set", "scenario.first-replication=0"
    text = case("two-replication-counts", *options)
    note = banyan("run", HERE / "cases/two-replication-counts.ini", "-o", "r", "--format", "none", *options)
    needed, = re.findall(r"--replications (\d+)", note)
    assert re.findall(r"--replications\s+(\w+)", text.rpartition("─")[2]) == [needed], text


def phases_follow_the_scenario():
    """While node 4 of the chain is down, 3 of the other 9 receivers have a path.  So 102 of 186 deliveries remain.
    If it is down for only 6 publications, the worst 10 have a ratio of 60 %, and 158 of 194 deliveries remain.
    The interruption is two thirds of 14 s, or of 6 s."""
    crash = CHAIN + "[failure f]\nkind = crash\nnodes = 4\nat = 6 s\n"
    assert figures(text := written(crash)).startswith("33.3 exact 54.8 10.0* >9.33 "), text
    text = written(crash + "recover-after = 6 s")
    assert figures(text).startswith("60.0 exact 81.4 ") and " 10.0* 4.00 " in figures(text), text
    assert "worst 10 s" not in written(crash.replace("at = 6 s", "at = 0 s"))


def sites_have_their_traffic():
    """With a site for each node, 20 publications of 1 kB cross 10 borders."""
    text = written(CHAIN.replace("[overlay]", "sites = 11\nsite-upload = 80 kbit/s\n[overlay]"))
    assert re.search(r" 200 10\.\d\b", figures(text)), text


def a_short_run_also_lowers_the_delivery_ratio():
    """With 3 s for a hop, 3 of the 10 receivers are within the 10 s of the run."""
    slow = CHAIN.replace("1 ms", "3 s").replace("publications = 20", "publications = 1")
    text = written("[scenario]\ndrain = 10 s\n" + slow)
    assert figures(text).startswith(">30.0 ") and ">" in explained_marks(text), text
    if CAN_PLOT:
        check_exported_tables(text)
    assert ">" not in written(CHAIN)


def random_scenario(number):
    rng = random.Random(number)
    text = GENERATOR["scenario"](number, GENERATOR["multicast"])
    text = text.replace("[scenario]", "[scenario]\ncost-window = run")  # summary.csv does not show a window's star
    text = written(re.sub(r"\[variant (.*)\]",
                          lambda m: f"{m[0]}\nlabel = {m[1]}{' and more' * rng.choice([0, 0, 1, 4])}", text))
    if CAN_PLOT and number % 3 == 0 and MAIN[0] in stored_rows()[0]:
        check_exported_tables(text)


def main():
    tests = {test.__name__.replace("_", " "): test for test in (
        churn_has_the_mean_of_all_runs, control_traffic_counts, retransmitted_loss_needs_no_more_runs,
        a_small_risk_matters_only_to_an_expectation, a_point_without_deliveries_says_so,
        a_crash_sweep_shows_the_latency, retransmissions_cost_latency, documents_have_the_same_table,
        the_faster_variant_changes_with_size, all_sweep_points_are_shown, a_messaging_sweep_shows_the_latency,
        there_is_one_number_of_replications, phases_follow_the_scenario, sites_have_their_traffic,
        a_short_run_also_lowers_the_delivery_ratio)}
    for number in range(200) if "slow" in sys.argv else range(13):
        tests[f"random scenario {number}"] = functools.partial(random_scenario, number)

    for name, test in tests.items():
        with tempfile.TemporaryDirectory() as work:
            os.chdir(work)
            try:
                test()
                tap.check(True, name)
            except AssertionError as fault:
                tap.check(False, name, fault)
    tap.end()


main()
