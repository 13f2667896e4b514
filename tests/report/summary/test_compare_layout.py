# SPDX-License-Identifier: GPL-3.0-or-later
"""`compare` keeps a verdict beside its difference, and has no table for a metric that is equal in all rows."""
import re

from by_hand import scenario
from document_reader import detailed_tables, markdown_paragraphs, markdown_tables, one_line, without_overview
from lab import check, end, equal, run, text

BASE = "[scenario] replications = 3; [network] latency = uniform(5 ms, 60 ms); [workload w] publications = 3; "
TWO_KEYS = "[sweep] overlay.nodes = 10, 30; network.loss = 0 %, 10 %"


def shapes(*names):
    return "".join(f"[variant {name}] overlay.kind = {kind}; " for name, kind in zip(names, ("chain", "ring", "star")))


def tables_of(*command):
    return detailed_tables(text(*command, "--format", "md"))


def check_rows_are_whole(what):
    lines = [one_line(line) for line in text("compare", "out", "--details").splitlines()]
    rows = [row for table in tables_of("compare", "out") for row in table.rows]
    ends = [one_line(" ".join([*row[-3:-1], row[-1][:6]])) for row in rows]    # a long verdict may be wrapped
    missing = [words for words in ends if not any(words in line for line in lines)]
    check(len(ends) > 10 and not missing, f"{what}: one line has the difference, its interval and the verdict", missing)


def two_keys():
    run(scenario(BASE + shapes("chain", "ring", "star") + TWO_KEYS), "-j", 1)
    check_rows_are_whole("two swept keys")

    screen = text("compare", "out", "--details")
    equal(len(re.findall("^─", screen, re.M)), 4, "the overview and each of the three metrics has an undivided table")
    check(max(map(len, screen.splitlines())) <= 80 and "nodes: 30" in screen, "it fits, and names the points", screen)

    run(scenario(BASE + shapes("a-long-chain-of-nodes", "a-long-ring-of-nodes", "star") + TWO_KEYS), "-j", 1)
    check_rows_are_whole("long names")


def swept_distribution():
    churn = "[failure c] kind = churn; downtime = 1 s; [sweep] failure.c.session = exponential(30 s), "
    for last, wanted in ("exponential(10 min)", ["30 s", "10 min"]), ("10 min", ["10 min", "exponential(30 s)"]):
        run(scenario(BASE + "[overlay] nodes = 10; " + shapes("chain", "ring") + churn + last), "-j", 1)
        for table in tables_of("run", "s.ini", "-o", "out", "--metric", "messages")[0], tables_of("compare", "out")[0]:
            equal(({row[0] for row in table.rows}, "mean" in table.headings[0]), (set(wanted), "(" in last),
                  f"a column has means only if all swept values are exponential: {last}")

        explained = one_line(text("why", "out", "--point", 0, "-j", 1))
        setting = "30 s on average" if "(" in last else "exponential(30 s)"
        check(f"with session = {setting}" in explained, "and so has a sentence", explained)


def labels(*options):
    return re.findall(r"\\label\{tab:s-(compare-\D.*?)\}", text("compare", "out", "--format", "tex", *options))


def equal_metrics():
    """Without loss, a flood over a tree reaches each node with one copy."""
    run(scenario(BASE + shapes("chain") + "[variant star] overlay.kind = star; [sweep] overlay.nodes = 5, 9"), "-j", 1)
    document = without_overview(text("compare", "out", "--format", "md"))
    equal(len(markdown_tables(document)), 1, "only the latency has a table")
    for value in "100.0 %", "1.00":
        equal(sum(f" {value} " in words for words in markdown_paragraphs(document)), 1, f"one sentence has {value}")
        check(f" {value} " in one_line(text("compare", "out", "--details")), "also on the terminal")

    wanted = ["compare-delivery-ratio", "compare-latency-p99-ms", "compare-bytes-per-byte"]
    equal(labels(), wanted, "the remaining table has all labels")

    run(scenario(BASE + "[overlay] kind = star; nodes = 5; [variant a] [variant b]"), "-j", 1)
    equal((tables_of("compare", "out"), labels()), ([], wanted), "the labels remain even without any table")


def ties_that_vary():
    run(scenario(BASE + "[variant a] overlay.kind = chain; [variant b] overlay.kind = chain; " + TWO_KEYS), "-j", 1)
    equal(len(tables_of("compare", "out", "--metric", "delivery_ratio")), 1, "a tie that the sweep moves has a table")


def equal_runs_prove_no_equality():
    """One crash never divides a ring.  An unseen one would cost at least one of 8 receivers in 3.69 of 10 runs."""
    def compared(lines):
        run(scenario(lines), "-j", 1)
        return one_line(without_overview(text("compare", "out", "--details")))

    ring = ("[scenario] replications = 10; [overlay] kind = ring; nodes = 10; [variant ring] "
            "[variant complete] overlay.kind = complete; [failure f] kind = crash; at = 0 s; ")
    lowest = re.search(r"no difference in .delivery ratio.*? interval is ([\d.]+) to 100", compared(ring + "count = 1"))
    check(lowest and float(lowest[1]) <= 100 * (1 - 0.369 / 8) + 0.05, "a random crash leaves an interval", lowest)
    check("More runs" not in compared(ring + "nodes = 1"), "a named crash leaves no doubt")

    screen = compared("[failure f] kind = crash; nodes = 1; at = 4.5 s; [variant a] [variant b] protocol.kind = tree")
    check("it is >" not in screen and "Still growing" in screen, "equal lower bounds keep their note", screen)


equal_runs_prove_no_equality()
two_keys()
swept_distribution()
equal_metrics()
ties_that_vary()
end()
