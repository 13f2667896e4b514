# SPDX-License-Identifier: GPL-3.0-or-later
"""All readers of measured latencies know the same marks of a failed probe, and none uses a 0 in silence."""
from by_hand import expect, scenario
from lab import banyan, check, end, says, write
from read_back import graph_of, read_back

# Each of the 190 pairs draws its latency, so a 0 among three values would shorten nearly every path.
EMPIRICAL = "[overlay] kind = complete; nodes = 20; [network] latency = empirical(pings.csv, unit = ms{})"
PAIR = "[overlay] nodes = 2; [network] placement = in-order; latency = "
LINK = "[overlay] kind = file; path = pairs.csv; [network] latency = link({}, ms)"

for mark in "0", "0.0", "0 ms", "-1", "−1", "NaN", "", "timeout", "timed out", "*", "inf":
    write("pings.csv", f"host,delay\na,30\nb,{mark}\nc,30\n")
    expect(f"empirical leaves out '{mark}'", EMPIRICAL.format(""), latency_mean_ms=30)
    write("pairs.csv", f"from,to,delay\na,b,{mark}\nb,a,30\n")
    expect(f"matrix leaves out '{mark}'", PAIR + "matrix(pairs.csv, ms, one-way)", latency_mean_ms=30)
    write("pairs.csv", f"from,to,delay\na,b,{mark}\na,b,30\n".replace("30", "30 ms" if "ms" in mark else "30"))
    expect(f"link leaves out '{mark}'", LINK.format("delay"), latency_mean_ms=30)

write("pings.csv", "host,delay\na,30\nb,0\nc,30\n")
says(0, "1 value of 0 left out", "a note counts the zeros", "check", scenario(EMPIRICAL.format("")))
says(0, "zero = keep", "and says how to keep them", "check", "s.ini")
expect("which lets a flood reach all nodes without delay", EMPIRICAL.format(", zero = keep"), latency_max_ms=0)
says(2, "use missing or keep", "another word is refused", "check", scenario(EMPIRICAL.format(", zero = yes")))
says(0, "2 values from 30 to 30 ms", "topology shows the values of a scenario", "topology",
     write("one.csv", "delay_ms\n30\n0\n30\n"))

write("pings.csv", "host,delay\na,0\nb,0\n")
expect("a column of zeros is used", EMPIRICAL.format(""), latency_max_ms=0, delivery_ratio=1)
expect("so is a 0 in the scenario", "[network] latency = 0 ms", latency_max_ms=0, delivery_ratio=1)

write("pairs.csv", "from,to,avg\na,b,0\nb,c,30\n")
expect("a link keeps its only value", LINK.format("avg"), latency_mean_ms=15)
says(0, "1 value of 0 kept", "with a note", "check", "s.ini")
write("slow.csv", "from,to,latency_ms\n0,1,0\n")
expect("so does an override", "[network] overrides = slow.csv", latency_mean_ms=5)
says(0, "0 is kept", "with a note", "check", "s.ini")

for mark in "timeout", "-1":
    write("slow.csv", f"from,to,latency_ms,back_ms\n0,1,{mark},\n1,2,{mark},30\n")
    expect(f"an override leaves out '{mark}'", "[network] overrides = slow.csv", latency_max_ms=10 + 30)
    says(0, "failed measurements are left out", "with a note", "check", "s.ini")

write("pings.csv", "latency_ms\n20\n0\ntimeout\n0\n0\n")
expect("access leaves out failed probes", "[network] access = empirical(pings.csv)", latency_max_ms=2 * (20 + 10 + 20))
for key in ("barabasi-albert(routers = 9, delay",
            *(f"transit-stub({link}" for link in ("backbone", "transit", "uplink", "local"))):
    says(0, "3 values of 0 left out", f"so does {key})", "check",
         scenario(f"[network] latency = {key} = empirical(pings.csv))"))

write("gaps.csv", "interval_ms\n0\n20\n")
done = banyan("check", scenario("[network] jitter = empirical(gaps.csv)"))
check(done.returncode == 0 and "left out" not in done.stdout + done.stderr, "other times can be 0", done)

for first in "NaN", "timeout":
    says(0, "2 values from 30 to 40 ms", f"hosts and their latencies are no graph, also after {first}", "topology",
         write("pings.csv", f"host,rtt_ms\na,{first}\nb,30\nc,40\n"))

for top in "probe,result", "Probes,Measured values":
    write("pings.csv", f"{top}\nhost,rtt_ms\na,10\nb,30\nc,40\n")
    says(0, "3 values from 10 to 40 ms", f"nor below the row {top}", "topology", "pings.csv")
says(0, "latency = empirical(FILE) in", "a scenario that reads them as a graph has a note", "check",
     scenario("[overlay] kind = file; path = pings.csv; disconnected = largest"))
for first in "10", "10.5":
    write("pings.csv", f"host,rtt_ms\na,{first}\nb,oops\nc,40\n")
    says(2, "pings.csv:3: 'oops'", f"a word below {first} is a mistake", "topology", "pings.csv")
says(0, "times are read as nodes", "unless the user asks for a graph", "topology", "pings.csv", "format=csv")
write("pings.csv", "host,rtt_ms\na,10.5\nb,30.5\n")
says(2, "latency = empirical(FILE) in", "fractions are no nodes, and the error names the key for them", "check",
     scenario("[overlay] kind = file; path = pings.csv"))

LOGS = [
    ["host rtt_ms", "a 10", "b 30", "c 40"],
    ["host rtt_ms", "a 10", "b timeout", "c 30", "host rtt_ms", "a 40"],
    ["rtt_ms host", "10 a", "30 b", "40 c"],
    ["client ping", "1 10", "2 30", "3 40"],
    ["host rtt_ms", "30 10", "40 30", "10 40"],
    ["timestamp host rtt_ms", "1700000000 a 10", "1700000001 b 30", "1700000002 a 40"],
    ["host at rtt_ms", "a 2025-05-01T10:00:00 10", "b 2025-05-01T10:00:01 30", "a 2025-05-01T10:00:02 40"],
    ["2025-05-01T10:00:00 a 10", "2025-05-01T10:00:01 b 30", "2025-05-01T10:00:02 a 40"],
]
for rows in LOGS:
    for name, separator in ("log.txt", " "), ("log.csv", ","), ("log.tsv", "\t"):
        done = banyan("topology", write(name, "\n".join(rows).replace(" ", separator)))
        check("3 values from 10 to 40 ms" in done.stdout and "format=csv" in done.stdout, f"{name}: {rows}", done)

# Each has a header or not, and its links.
GRAPHS = [
    ("host ping_target", ["1 2", "2 3", "3 1"]),
    ("client ping", ["100 200", "200 300", "300 400", "400 500"]),
    ("client ping", ["1 2", "1 3", "2 4", "2 5", "3 6", "3 7"]),
    ("ping ping2", ["1 2", "2 3", "3 1"]),
    ("", ["input gain", "gain delay", "delay 7"]),
    ("", ["ping ping2", "ping2 ping3", "ping3 7"]),
    ("", ["hub delay", "hub a", "hub 7"]),
    ("", ["2025-05-01T10:00:00 2025-05-01T11:00:00 5", "2025-05-01T11:00:00 2025-05-01T12:00:00 7"]),
    ("", ["2025-05-01T10:00:00 1", "2025-05-01T11:00:00 1"]),
    ("time host weight", ["1 a 5", "2 a 7"]),
]
for header, rows in GRAPHS:
    links = [row.split()[:2] for row in rows]
    wanted = graph_of({node: [b for a, b in links if a == node] for node, _ in links})
    for name, separator in ("net.txt", " "), ("net.csv", ","):
        write(name, "\n".join([header, *rows]).replace(" ", separator).lstrip())
        shown = banyan("topology", name).stdout.split()[:4]
        check(read_back(name)[0] == wanted and shown[::2] == ["nodes", "links"], f"{name}: {header} {rows}", shown)
says(0, "if the lines are measurements", "links that can be latencies get a note", "topology",
     write("net.csv", "client,ping\n1,2\n2,3\n3,1\n"))

write("pings.csv", """2025-05-01T10:00:00+02:00,gateway,192.0.2.1,ok,0.6
2025-05-01T10:00:00+02:00,remote,192.0.2.9,LOSS,
2025-05-01T10:00:02+02:00,gateway,192.0.2.1,ok,0.8
2025-05-01T10:00:02+02:00,remote,192.0.2.9,ok,11.5
""")
says(0, "3 values from 0.6 to 11.5 ms", "a log of pings without a header is no graph", "topology", "pings.csv")
says(0, "empirical(pings.csv, value = 5, unit = ms)", "topology names its column", "topology", "pings.csv")
says(2, "value = 5", "so does empirical", "check", scenario(EMPIRICAL.format("")))
says(0, "value = 5", "and a scenario that reads it as a graph", "check",
     scenario("[overlay] kind = file; path = pings.csv"))
end()
