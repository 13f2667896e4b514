# SPDX-License-Identifier: GPL-3.0-or-later
"""The unit of the scenario wins over that of a title or a format, with a note."""
from pathlib import Path

from by_hand import expect, scenario
from lab import banyan, check, end, equal, says, text, write

write("links.csv", "source,target,delay_us,bandwidth (kbit/s),length (km)\na,b,500,100,7\n")
write("capitals.csv", "SOURCE,TARGET,DELAY_US\na,b,500\n")
write("hosts.csv", "host,upload (kbit/s)\na,100\nb,100\nc,100\n")
write("values.csv", "rtt_us\n500\n700\n")
write("points.csv", "x (us),y (us)\n1.5,2\n3,4\n5,7\n")
write("wide.csv", "x （µs）,y （µs）\n1.5,2\n3,4\n5,7\n")
write("log.csv", "time_ms,node,event\n1000,0,leave\n2000,0,join\n")
write("two.graph", "NODES 2\nlabel x y\na 0.0 0.0\nb 1.0 1.0\n\nEDGES 2\nlabel src dest weight bw delay\n"
                   "edge_0 0 1 10 8000 500\nedge_1 1 0 10 8000 500\n")

LINKS = "[overlay] kind = file; path = links.csv; [network] "
REPETITA = "[overlay] kind = file; path = two.graph; [network] "
CASES = [  # the keys, the file's unit, and another one
    (LINKS + "latency = link(delay_us, {})", "us", "ms"),
    ("[overlay] kind = file; path = capitals.csv; [network] latency = link(DELAY_US, {})", "us", "ms"),
    (LINKS + "latency = link(length, {})", "km", "ms"),
    (LINKS + "link-bandwidth = link(bandwidth, {})", "kbit/s", "Mbit/s"),
    ("[network] latency = graph(links.csv, csv, delay_us, {})", "us", "ms"),
    ("[overlay] node-table = hosts.csv; [network] upload = column(upload, {})", "kbit/s", "Mbit/s"),
    ("[network] latency = empirical(values.csv, unit = {})", "us", "ms"),
    ("[network] latency = coordinates(points.csv, unit = {})", "us", "s"),
    ("[network] latency = coordinates(wide.csv, unit = {})", "us", "ms"),
    ("[failure f] kind = churn; trace = log.csv; unit = {}", "ms", "s"),
    (REPETITA + "link-bandwidth = link(bw, {})", "kbit/s", "bit/s"),
    (REPETITA + "latency = link(delay, {})", "us", "ms"),
    (REPETITA + "latency = link(Delay, {})", "us", "ms"),
    ("[network] latency = graph(two.graph, auto, delay, {})", "us", "ms"),
]


def notes(keys):
    done = banyan("check", scenario(keys))
    return done.returncode, " ".join((done.stdout + done.stderr).split())


for keys, own, other in CASES:
    status, said = notes(keys.format(other))
    check(status == 0 and f" {own}, but the unit of the scenario is used" in said, keys.format(other), said)
    status, said = notes(keys.format(own))
    check(status == 0 and "unit of the scenario" not in said, f"no note with {own}", said)

write("shouted.csv", "SOURCE,TARGET,BANDWIDTH_MBPS\na,b,10\n")
write("shouted-hosts.csv", "HOST,UPLOAD_MBPS\na,10\nb,10\nc,10\n")
for keys in ("[overlay] kind = file; path = shouted.csv; [network] link-bandwidth = link(BANDWIDTH_MBPS{})",
             "[overlay] node-table = shouted-hosts.csv; [network] upload = column(UPLOAD_MBPS{})"):
    for unit in "", ", Mbit/s":
        status, said = notes(keys.format(unit))
        check(status == 0 and ("is read as Mbit/s" in said) != bool(unit), f"MBPS can be bytes: {keys.format(unit)}",
              said)

# REPETITA has kbit/s and microseconds, so 1 kB takes 1 ms + 0.5 ms.
ADVICE = "latency = link(delay, us)", "link-bandwidth = link(bw, kbit/s)"
for line in ADVICE:
    says(0, line, f"topology advises {line}", "topology", "two.graph")
expect("these lines give the format's values", REPETITA + "; ".join(ADVICE), latency_max_ms=1.5)

# Both files have one link of 500 microseconds.
for name in "two.graph", "capitals.csv":
    lines = [line for line in text("topology", name).splitlines() if "latency = " in line]
    check(lines and all(", us" in line for line in lines), f"all advice for {name} has its unit", "\n".join(lines))
    text("topology", name, "-o", "copy.edges")
    equal(Path("copy.edges").read_text().split(), ["0", "1", "0.5"], f"an edge list of {name} is in ms")

write("damaged.graph", Path("two.graph").read_text().replace("EDGES 2", "EDGES 3"))
says(2, "links missing", "a damaged file is not taken for a table of latencies in ms", "topology", "damaged.graph")
end()
