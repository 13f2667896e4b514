# SPDX-License-Identifier: GPL-3.0-or-later
"""The terminal, Markdown, LaTeX and HTML have the same set-up, cells, marks and notes, and the numbers are the stored
ones.  Each shape of a study is generated once, or eight times with "-m slow"."""
import collections
import random
import re
import shutil
from pathlib import Path

import document_reader as reader
from lab import SLOW, check, end, text, write
from stored_numbers import check_tables, factor_of, has_interval, has_value, match_table, stored_rows

TREE_AND_MESH = ("[variant tree]; [variant mesh]; overlay.kind = random-regular; overlay.degree = 4; "
                 "protocol.kind = flood")
CALLS = ("duration = 20 s; [network]; latency = uniform(5 ms, 20 ms); [overlay]; nodes = 3; [process a]; node = 0; "
         "[process b]; node = 1; [process s]; node = 2; [rpc echo]; server = s; semantics = maybe; "
         "transport = datagram; [variant clean]; [variant lossy]; network.loss = 10 %")
marks_seen = set()


def multicast(rng):
    return (f"drain = 1 s; [network]; latency = uniform(5 ms, {rng.choice([20, 60])} ms); [overlay]; "
            f"nodes = {rng.randint(16, 30)}; kind = kary-tree; arity = 3; [protocol]; kind = tree; [workload w]; "
            "kind = publish; interval = 100 ms; publications = 30")


def crash(rng):
    timing = rng.choice(["at = 0 s", "at = 1.05 s", "at = 1.05 s; recover-after = 1 s"])
    return f"[failure f]; kind = crash; fraction = {rng.choice([10, 30])} %; {timing}"


def client(rng, name):
    return (f"[rpc-client from-{name}]; processes = {name}; rpc = echo; calls = {rng.randint(10, 30)}; "
            f"arrivals = 100 ms; deadline = 300 ms; loop = {rng.choice(['open', 'closed'])}")


def shapes(rng):
    eight = "; ".join(f"[variant v{arity}]; overlay.arity = {arity}" for arity in range(2, 10))
    return {
        "eight variants": f"{multicast(rng)}; {crash(rng)}; {eight}",
        "two swept keys": f"{multicast(rng)}; {crash(rng)}; {TREE_AND_MESH}; [sweep]; network.loss = 0 %, 5 %; "
                          "workload.w.size = 100 B, 2 kB",
        "a restart": f"{multicast(rng)}; [failure f]; kind = crash; count = 4; at = 1.05 s; recover-after = 1 s; "
                     f"{TREE_AND_MESH}",
        "overload": f"{multicast(rng)}; {TREE_AND_MESH}; [sweep]; network.upload = 100 kbit/s, 1 Mbit/s",
        "the source down": f"{multicast(rng)}; [failure f]; kind = crash; nodes = 0; at = 1.05 s; {TREE_AND_MESH}",
        "all is lost": f"{multicast(rng)}; [sweep]; network.loss = 0 %, 100 %",
        "one sender": f"{CALLS}; {client(rng, 'a')}",
        "two senders": f"{CALLS}; {client(rng, 'a')}; {client(rng, 'b')}",
    }


def is_part_of(part, whole):
    remaining = iter(whole)
    return all(cell in remaining for cell in part)


def numbers_of(rows):
    return [[cell for cell in row if reader.is_numeric(cell)] for row in rows]


def assert_same_rows(rows, parts):
    """A table that is too wide has several parts, each with some cells of a row."""
    counts = [collections.Counter(cell for row in numbers_of(each) for cell in row) for each in (rows, parts)]
    assert counts[0] == counts[1], (counts[0] - counts[1], counts[1] - counts[0])
    for part in parts:
        assert any(is_part_of(filter(None, part), row) for row in rows), part


def letters(words):
    """The writers differ in spaces, and in the colon after a name."""
    return re.sub(r"[\s:]", "", words)


def assert_has_texts(markdown, document):
    whole = letters(document)
    for paragraph in reader.markdown_paragraphs(markdown):
        assert letters(paragraph).removesuffix(".") in whole, (paragraph, document)     # advice can continue it


def without_legend(markdown):
    """Only a table for a paper says in a note what its intervals are."""
    return re.sub(r"^A value is followed by.*\n", "", markdown, flags=re.M)


def rows_in(markdown):
    return [row for table in reader.markdown_tables(markdown) for row in table.rows]


def check_command(*command):
    """Returns the Markdown."""
    details = ["--details"] if command[0] == "run" else []
    screen, markdown, latex = (text(*command, *details, "--format", name) for name in ("table", "md", "tex"))
    rows = rows_in(markdown)
    assert rows, markdown
    assert_same_rows(rows, numbers_of(reader.terminal_rows(screen)))
    assert_same_rows(rows, reader.latex_rows(latex))
    without_setup = re.sub(r"^ *- .*\n", "", without_legend(markdown), flags=re.M)
    has_only_tables = command[0] == "compare" and "--details" not in command
    assert_has_texts(without_legend(markdown) if "--all" in command else without_setup, screen)
    assert_has_texts(without_setup if has_only_tables else markdown, reader.latex_text(latex))

    marks = set(str(rows)) & set("*#!>")
    in_markdown = reader.explained_marks("\n".join(reader.markdown_paragraphs(markdown)))
    assert marks == set(str(reader.terminal_rows(screen))) & set("*#!>"), screen
    assert marks <= reader.explained_marks(screen) == in_markdown, screen
    marks_seen.update(marks)
    return markdown


def check_files(of_run, of_compare):
    page = Path(text("report", "r").strip()).read_text()
    on_page = reader.html_rows(page)
    compared = [row if row[-1] else row[:-1] for row in rows_in(of_compare)]    # the page fills blank verdicts
    for row in rows_in(of_run) + compared:
        assert any(is_part_of(row, whole) for whole in on_page), (row, on_page)     # it may merge tables
    assert_has_texts(without_legend(of_run), reader.html_text(page))

    text("plot", "r")
    whole = reader.markdown_tables(of_run)[0]
    main, = reader.markdown_tables(Path("r/plots/summary.table.md").read_text())
    assert all(is_part_of(row, of_whole) for row, of_whole in zip(main.rows, whole.rows, strict=True)), main
    assert len(main.headings) >= len(whole.headings) - 2, main     # the interruption and the messages are details
    assert_same_rows(main.rows, reader.latex_rows(Path("r/plots/summary.table.tex").read_text()))


def check_senders(table):
    """Each sender has a row with its own ratio, interval, rate and time."""
    stored = {row["events"]["variant"]: row for row in stored_rows()}
    time = "completion_mean_ms" if "closed" in Path("s.ini").read_text() else "due_to_done_mean_ms"
    for cells in table.rows:
        row = stored[cells[0]]
        sender = cells[1] if cells[1].startswith("from-") else "from-a"
        first = next(i for i, heading in enumerate(table.headings) if "(%)" in heading)
        assert has_interval(cells[first + 1], cells[first], row[f"completed_ratio[{sender}]"], 100), cells

        for name in (f"{metric}[{sender}]" for metric in ("completed_ratio", "completed_per_s", time)):
            assert name in row and any(has_value(cell, name, row, factor_of(heading, name))
                                       for heading, cell in zip(table.headings, cells)), (name, cells)


def check_compared_values(of_compare, of_run):
    """Only differences have a sign, or are 0."""
    values = {cell.rstrip("!") for row in rows_in(of_run) for cell in row}
    differences = [table for table in reader.detailed_tables(of_compare) if not reader.is_in_time(table)]
    for row in (row for table in differences for row in table.rows):
        for cell in filter(reader.VALUE.fullmatch, row):
            assert cell[0] in "+−" or not float(cell.strip(">*#!").replace(",", "")) or cell.rstrip("!") in values, row


def check_study(has_all_metrics):
    shutil.rmtree("r", ignore_errors=True)
    run = ("run", "s.ini", "-o", "r", "-j", 1)
    of_run = check_command(*run)
    stored = stored_rows()

    is_multicast = "delivery_ratio" in stored[0]
    if is_multicast:
        check_tables(reader.markdown_tables(of_run))
    else:
        check_senders(reader.markdown_tables(of_run)[0])

    metrics = ["latency_p99_ms", "bytes"] if is_multicast else ["rpc_ok", "packet_bytes"]
    chosen = check_command(*run, "--metric", ",".join(metrics))
    titles = [reader.markdown_text(title) for title in re.findall(r"^\*\*.*", chosen, re.M)]
    for table, title, name in zip(reader.markdown_tables(chosen), titles, metrics, strict=True):
        assert match_table(table._replace(headings=[title] * len(table.headings)), name, stored), table

    of_compare = check_command("compare", "r", "--details")
    check_compared_values(of_compare, of_run)
    check_compared_values(check_command("compare", "r", "--metric", ",".join(metrics)), chosen)
    if has_all_metrics:
        check_compared_values(check_command("compare", "r", "--all"), check_command(*run, "--all"))
    if shutil.which("gnuplot"):
        check_files(of_run, of_compare)


for seed in range(1, 9 if SLOW else 2):
    for shape, lines in shapes(random.Random(seed)).items():
        scenario = f"[scenario]; seed = {seed}; replications = 3; {lines}\n".replace("; ", "\n")
        write("s.ini", scenario)
        try:
            check_study(SLOW or shape in ("overload", "two senders"))
        except AssertionError as fault:
            check(False, f"{shape}, seed {seed}", f"{scenario}{fault}")
        else:
            check(True, f"{shape}, seed {seed}")

check(marks_seen >= set("*!>"), "the studies have the marks for omitted cases, overload and lower bounds", marks_seen)
end()
