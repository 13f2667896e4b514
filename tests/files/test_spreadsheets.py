# SPDX-License-Identifier: GPL-3.0-or-later
"""Random tables that Python's csv saves as Windows and spreadsheets do are read as the data that was saved."""
import csv
import itertools
import random
import xml.etree.ElementTree as xml
from datetime import datetime, timedelta

from by_hand import scenario
from lab import check, end, equal, run, says, text

chance = random.Random(1)

# The encoding, the separator, the decimal mark, the quoting, and the forms of dates and times.
FORMS = [
    ("utf-8", ",", ".", csv.QUOTE_MINIMAL, "%Y-%m-%d", "%H:%M"),
    ("utf-8-sig", ",", ".", csv.QUOTE_ALL, "%m/%d/%Y", "%I:%M %p"),
    ("utf-8", ";", ",", csv.QUOTE_MINIMAL, "%d.%m.%Y", "%H:%M:%S"),
    ("utf-8", "\t", ".", csv.QUOTE_MINIMAL, "%d-%b-%y", "%I:%M:%S %p"),
    ("utf-8-sig", ";", ",", csv.QUOTE_ALL, "%d/%m/%Y 00:00", "%H:%M"),
]


def save(name, form, rows, margin):
    """A spreadsheet also saves the empty cells to the right of a table and below it."""
    encoding, separator, mark, quoting, *_ = form
    with open(name, "w", encoding=encoding, newline="") as file:
        writer = csv.writer(file, delimiter=separator, quoting=quoting)
        for row in rows + [[""] * len(rows[0])] * margin:
            cells = [str(cell).replace(".", mark) if isinstance(cell, float) else cell for cell in row]
            writer.writerow(cells + [""] * margin)
    return name


def try_outages(form, margin):
    *_, dates, times = form
    start = datetime(2024, 2, 24, 21)  # the log passes a leap day
    rows, changes = [["Host", "Outage Date", "Start Time", "Duration (h)"]], []
    for row in range(8):
        start += timedelta(minutes=chance.randrange(600, 3000))
        hours = chance.randrange(1, 20) / 2
        rows.append([("münchen", "oslo")[row % 2], start.strftime(dates), start.strftime(times), hours])
        changes += [(start, 1 + row % 2, True), (start + timedelta(hours=hours), 1 + row % 2, False)]

    found = run(scenario("[scenario] duration = 500 h; settle = 0 s; [failure f] kind = churn; nodes = 1..2; "
                         f"mapping = in-order; trace = {save('log.csv', form, rows, margin)}"), "-j", 1)
    wanted = [((time - changes[0][0]).total_seconds(), node, is_down) for time, node, is_down in changes]
    equal(found("SELECT time_s, node, kind = 'down' FROM event WHERE time_s > 0 ORDER BY time_s")[:15], wanted[1:],
          f"outages in {form}")


def try_racks(form, margin):
    racks = [chance.choice(("Süd 1", "a,b", "c;d", '19" rack')) for _ in range(12)]
    rows = [["Hostname", "Load", "Rack"]] + [[f"h{v}", chance.randrange(99) / 4, rack] for v, rack in enumerate(racks)]
    found = run(scenario(f"[scenario] replications = 30; [overlay] node-table = {save('t.csv', form, rows, margin)}; "
                         "nodes = 12; [failure f] kind = crash; domains = column(Rack); count = 1; spare = none"))
    victims = {frozenset(map(int, nodes.split(",")))
               for nodes, in found("SELECT group_concat(node) FROM event WHERE kind = 'down' GROUP BY run")}
    equal(victims, {frozenset(v for v in range(12) if racks[v] == rack) for rack in racks}, f"racks in {form}")


def try_links(form, margin):
    names = ["Zürich", "New York", "St. Louis", "Frankfurt (Oder)", "Xi'an", "eu", "eu-backup"]
    links = {(names[chance.randrange(v)], names[v]): chance.randrange(1, 400) / 4 for v in range(1, len(names))}
    rows = [["Source", "Target", "Delay"]] + [[*ends, delay] for ends, delay in links.items()]
    said = text("topology", save("links.csv", form, rows, margin), "-o", "copy.graphml")

    graph = xml.parse("copy.graphml")
    labels = {node.get("id"): node.findtext("{*}data") or node.get("id") for node in graph.findall(".//{*}node")}
    found = {frozenset(labels[link.get(side)] for side in ("source", "target")): float(link.findtext("{*}data"))
             for link in graph.findall(".//{*}edge")}
    equal(found, {frozenset(ends): delay for ends, delay in links.items()}, f"links in {form}")
    check("probably" not in said, "with ordinary names", said)


def try_latencies(form, margin):
    median = chance.randrange(41, 400, 2) / 4
    rows = [["rtt_min", "rtt_median", "rtt_max"]] + [[chance.randrange(1, 40) / 4, median, 100.5] for _ in range(5)]
    found = run(scenario(f"[network] latency = empirical({save('ping.csv', form, rows, margin)}, unit = ms); "
                         "[overlay] nodes = 2"), "-j", 1)
    equal(found("SELECT round(value, 6) FROM metric WHERE name = 'latency_mean_ms'"), [(median,)], f"medians in {form}")


def try_time_series(form, margin):
    query = [datetime(2025, 1, 31, hour).strftime(form[4].split()[0] + " " + form[5]) for hour in (10, 14)]
    values = [chance.randrange(1, 400) / 4 for _ in range(6)]
    rows = [["_start", "_stop", "_value", "target"]] + [[*query, value, "north"] for value in values]
    says(0, f"6 values from {min(values):g} to {max(values):g} ms", f"a time series in {form}", "topology",
         save("series.csv", form, rows, margin))


for reader, form, margin in itertools.product((try_outages, try_racks, try_links, try_latencies, try_time_series),
                                              FORMS, (0, 2)):
    reader(form, margin)
end()
