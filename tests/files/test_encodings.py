# SPDX-License-Identifier: GPL-3.0-or-later
"""Input is UTF-8.  Every reader refuses other encodings with the line and the remedy, unless XML declares them."""
import gzip
from pathlib import Path

from lab import banyan, check, end, write

SCENARIO = ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 3\n"
            "[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
GRAPHML = ('<?xml version="1.0" encoding="{}"?>\n<graphml><graph edgedefault="undirected">\n<node id="Malmö"/>'
           '<node id="Oslo"/><edge source="Malmö" target="Oslo"/></graph></graphml>\n')

# The first letter beyond ASCII is in line 3.
FILES = [
    ("own.ini", "#\n#\n# Malmö\n" + SCENARIO, ["check"]),
    ("links.csv", "source,target\nOslo,Rome\nMalmö,Oslo\n", ["topology"]),
    ("links.json", '{"links": [\n{"source": "Oslo", "target": "Rome"},\n{"source": "Malmö", "target": "Oslo"}]}',
     ["topology"]),
    ("links.graphml", GRAPHML.format("UTF-8"), ["topology"]),
    ("pings.csv", "from,to,ms\nOslo,Rome,5\nMalmö,Oslo,7\nMalmö,Rome,9\n",
     ["check", "s.ini", "--set", "network.latency=matrix({}, ms, one-way)"]),
    ("hosts.csv", "name,rack\nOslo,1\nMalmö,1\nRome,2\n", ["check", "s.ini", "--set", "overlay.node-table={}"]),
]


def read(name, data, words):
    Path(name).write_bytes(data)
    done = banyan(*(word.format(name) for word in words), *[name] * (len(words) == 1))
    return done.returncode, " ".join((done.stdout + done.stderr).split())


write("s.ini", SCENARIO)
for name, content, words in FILES:
    for encoding in "utf-8", "utf-8-sig":
        status, said = read(name, content.encode(encoding), words)
        check(status == 0, f"{name} in {encoding} is read", said)

    for encoding, line in ("cp1252", 3), ("utf-16", 1), ("utf-16-le", 1), ("utf-16-be", 1):
        if name.endswith(".graphml") and encoding == "utf-16":
            continue
        for form, data in (encoding, content.encode(encoding)), ("gzip", gzip.compress(content.encode(encoding))):
            status, said = read(name, data, words)
            check(status == 2 and f"{name}:{line}: " in said and "save the file as UTF-8" in said,
                  f"{name} in {encoding} is refused: {form}", said)

for encoding in "ISO-8859-1", "windows-1252", "UTF-16":
    read("declared.graphml", GRAPHML.format(encoding).encode(encoding), ["topology", "{}", "-o", f"{encoding}.gml"])
    check("Malm&#246;" in Path(f"{encoding}.gml").read_text("utf-8").replace("ö", "&#246;"), f"XML declares {encoding}")
end()
