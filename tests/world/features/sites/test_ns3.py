# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares floods over shared links with the stored results of ns-3 3.37.  In ns3/, these commands renew them:

    g++ -std=c++17 -O1 -o sites sites.cc -lns3-{core,network,internet,point-to-point,traffic-control}
    python3 truth.py ./sites 1 offices racks inbound > expected.tsv

The tolerances were set after measuring a prototype of the model.  ns-3 itself moves by 6 % in latency and 7 points in
the delivery ratio if the delays change by 2 %.
"""
import collections
import csv
import pathlib
import statistics

from lab import check, end, text, write

DATA = pathlib.Path(__file__).parent / "ns3"
# largest error of the mean latency, median of these errors, largest error of the delivery ratio
TOLERANCES = {"udp": (0.03, 0.005, 0.001), "udp with drops": (0.15, 0.05, 0.10), "tcp": (0.35, 0.08, 0.001)}
REGRET = 1.15  # in ns-3, Banyan's winner may be this much slower than the true one

Outcome = collections.namedtuple("Outcome", "ratio latency")


def outcome(row):
    return Outcome(float(row["delivery_ratio"]), float(row["latency_mean_ms"]))


def scenario(row):
    """The delays of the nodes become `access`, so the links keep only those of the sites."""
    lines = [line.split() for line in (DATA / row["network"] / "network.txt").read_text().splitlines()]
    sites, nodes = ([words[1:] for words in lines if words[0] == kind] for kind in ("site", "node"))

    links = ""
    for a, b, _ in map(str.split, (DATA / row["network"] / f"{row['overlay']}.edges").read_text().splitlines()):
        s, t = int(nodes[int(a)][0]), int(nodes[int(b)][0])
        links += f"{a} {b} {(float(sites[s][2]) + float(sites[t][2])) * (s != t):g}\n"

    tcp = row["over"] == "tcp"
    ini = (f"[scenario]\nreplications = 1\ndrain = 120 s\nties = by-number\n"
           f"[overlay]\nkind = file\npath = {write('s.edges', links)}\n"
           f"[protocol]\nkind = flood\nover = {'connection' if tcp else 'datagram'}\n"
           f"[workload w]\nkind = publish\nsize = {row['bytes']} B\npublications = {row['publications']}\n"
           f"interval = {row['interval_ms']} ms\n[network]\nlatency = link(weight, ms)\nsites = {len(sites)}\n"
           f"upload = {nodes[0][1]} Mbit/s\ndownload = {nodes[0][2]} Mbit/s\n")
    if not tcp:
        ini += f"header = 30 B\nsite-queue = {sites[0][3]} B\n"
    for s, site in enumerate(sites):
        ini += (f"[nodes s{s}]\nmembers = place({s})\n"
                f"network.site-upload = {site[0]} Mbit/s\nnetwork.site-download = {site[1]} Mbit/s\n")
    for v, node in enumerate(nodes):
        ini += f"[nodes v{v}]\nmembers = {v}..{v}\nnetwork.access = {node[3]} ms\n"
    return write("s.ini", ini)


def table(path, delimiter):
    return list(csv.DictReader(pathlib.Path(path).read_text().splitlines(), delimiter=delimiter))


def rank(result):
    return -round(result.ratio, 2), result.latency


errors, contests = collections.defaultdict(list), collections.defaultdict(list)
for case in table(DATA / "expected.tsv", "\t"):
    if case["over"] == "tcp" and case["queue"] != "fq":
        continue

    name = "-".join(case[key] for key in ("network", "load", "overlay"))
    text("run", scenario(case), "-j", 1, "--format", "none", "-o", name)
    ours, truth = outcome(table(f"{name}/runs.csv", ",")[0]), outcome(case)

    group = "udp with drops" if case["over"] == "udp" and truth.ratio < 1 else case["over"]
    errors[group].append(ours.latency / truth.latency - 1)
    contests[case["network"], case["load"]].append((ours, truth))
    check(abs(errors[group][-1]) <= TOLERANCES[group][0] and abs(ours.ratio - truth.ratio) <= TOLERANCES[group][2],
          name, (ours, truth))

for group, values in errors.items():
    median = statistics.median(map(abs, values))
    check(median <= TOLERANCES[group][1],
          f"{group}: {len(values)} cases, {min(values):+.1%} to {max(values):+.1%}, median {median:.1%}")

for contest, pairs in contests.items():
    chosen = min(pairs, key=lambda pair: rank(pair[0]))[1]
    best = min((pair[1] for pair in pairs), key=rank)
    check(chosen.latency <= REGRET * best.latency and chosen.ratio >= best.ratio - 0.01,
          f"{' '.join(contest)}: the winner is that of ns-3", (chosen, best))
end()
