# SPDX-License-Identifier: GPL-3.0-or-later
"""Each scenario with a node table gives the metrics of one that lists its nodes, with the table in four formats."""
import csv
import json
import pathlib
import re
import shutil

from lab import HERE, SLOW, banyan, check, end, equal, run, write

shutil.copytree(f"{HERE}/pairs", ".", dirs_exist_ok=True)
BRIDGES = f"{HERE}/../../../scenarios/write/bridges.py"
HAS_PYTHON = banyan("list", "protocols", "--plugin", BRIDGES).returncode == 0


def graphml(titles, rows):
    keys = "".join(f'<key id="{title}" for="node" attr.name="{title}" attr.type="string"/>\n' for title in titles[1:])
    nodes = "".join(f'<node id="{row[0]}">' + "".join(f'<data key="{t}">{c}</data>' for t,
                                                      c in zip(titles[1:], row[1:]))
                    + "</node>\n" for row in rows)
    return f'<graphml>\n{keys}<graph edgedefault="undirected">\n{nodes}</graph></graphml>\n'


def gml(titles, rows):
    return "graph [\n" + "".join(f"node [ id {i} " + " ".join(f'{t} "{c}"' for t, c in zip(["label", *titles[1:]], row))
                                 + " ]\n" for i, row in enumerate(rows)) + "]\n"


def records(titles, rows):
    return json.dumps([dict(zip(titles, row)) for row in rows])


FORMATS = {"graphml": graphml, "gml": gml, "json": records}


def converted(scenario, ending):
    def convert(found):
        titles, *rows = csv.reader(pathlib.Path(found[1]).read_text().splitlines())
        return "node-table = " + write(f"{found[1][:-4]}-nodes.{ending}", FORMATS[ending](titles, rows))
    return write("converted.ini", re.sub(r"node-table = (\S+)", convert, pathlib.Path(scenario).read_text()))


def metrics(scenario, *words):
    rows = run(scenario, *words, *([] if SLOW else ["--set", "scenario.replications=1"]))
    return {row[:3]: row[3] for row in rows("SELECT metric, variant, replication, value FROM outcome")
            if not re.match("wall_|events_per_|peak_|rss_", row[0])}


def compare(new, old, what):
    """Only the old scenario needs some sets and classes."""
    wrong = {key: (new.get(key), old.get(key)) for key in new.keys() | old.keys()
             if new.get(key) != old.get(key) and (key in new or not re.search(r"\[(nodes|class)\.", key[0]))}
    check(len(new) > 30 and not wrong, what, wrong)


for pair in ["p1", *["p2"] * HAS_PYTHON, "p4", "p8", "all"]:
    old = metrics(f"{pair}-today.ini", *["--plugin", "p2_today.py"] * (pair == "p2"))
    plugin = ["--plugin", BRIDGES] * (pair == "p2")
    compare(metrics(f"{pair}-new.ini", *plugin), old, f"{pair} with CSV")
    for ending in FORMATS:
        compare(metrics(converted(f"{pair}-new.ini", ending), *plugin), old, f"{pair} with {ending}")

equal([old[name, "default", 0] for name in ("delivery_ratio", "site_bytes", "latency_max_ms")], [0.6, 40000, 44],
      "the values by hand")
scenario = pathlib.Path("all-new.ini").read_text()
for ending in FORMATS:
    compare(metrics("all-new.ini", "--set", f"overlay.node-table=all.{ending}"), old, f"the {ending} of NetworkX")
    own = scenario.replace("complete\nnode-table = all.csv", f"file\npath = all.{ending}")
    listed = metrics("all-today.ini", "--set=overlay.kind=file", f"--set=overlay.path=all.{ending}")
    compare(metrics(write("own.ini", own)), listed, f"the node attributes of an overlay in {ending}")
end()
