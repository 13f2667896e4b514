#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Quorums, the peak upload and the sets of each(), against SQL on the recorded deliveries and messages."""
from fractions import Fraction
from pathlib import Path

from lab import banyan, check, end, equal, near, query, run, says, text, write

NODES, SITES, PUBLICATIONS = 210, 70, 12
SHARES = {"1 %": Fraction(1, 100), "60 %": Fraction(3, 5), "2/3": Fraction(2, 3), "70 %": Fraction(7, 10), "100 %": 1}
STUDY = f"""[scenario]
replications = 1
answer = upload_peak_mbit_s, {", ".join(f"quorum({share})" for share in SHARES)}
[network]
latency = uniform(10 ms, 300 ms)
sites = column(zone)
[overlay]
kind = random-regular
degree = 4
node-table = nodes.csv
[protocol]
kind = flood
forward-probability = 65 %
[workload news]
kind = publish
publications = {PUBLICATIONS}
interval = 400 ms
size = 10 kB
[failure outage]
kind = crash
nodes = nodes(zone-z5)
at = 1500 ms
[failure origin]
kind = crash
nodes = n0
at = 4100 ms
[nodes zone]
members = each(sites)
[nodes rack]
members = each(column(rack))
[record]
deliveries = yes
sequence = yes
nodes = yes
"""


def weight(node):
    return 1 + node % 7


def rack(node):
    return "" if node % 10 == 9 else f"r {node % 3}"


write("nodes.csv", "name,zone,rack,stake\n" +
      "".join(f"n{node},z{node % SITES},{rack(node)},{weight(node)}\n" for node in range(NODES)))


def metrics(rows):
    return dict(rows("SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"))


def quorum_times(rows, weight_of, share):
    """The time of each publication that has reached the share, in ms."""
    needed = share * sum(map(weight_of, range(NODES)))
    times = []
    for publication, source in rows("SELECT DISTINCT publication, 0 FROM delivery"):
        reached = 0
        for node, latency in [(source, 0)] + rows("SELECT node, 1000 * (delivered_s - published_s) FROM delivery "
                                                  "WHERE publication = ? AND node != 0 ORDER BY 2", publication):
            reached += weight_of(node)
            if reached >= needed:
                times.append(latency)
                break
    return times


def check_quorums(rows, weight_of, what):
    found = metrics(rows)
    for written, share in SHARES.items():
        times = quorum_times(rows, weight_of, share)
        near(found[f"quorum({written})"], len(times) / PUBLICATIONS, f"quorum({written}) {what}", absolute=1e-12)
        if times:
            near(found[f"quorum_time({written})"], sum(times) / len(times), f"its time {what}", relative=1e-9)
        else:
            check(f"quorum_time({written})" not in found, "a quorum that is never reached has no time")
    check(len({found[f"quorum({written})"] for written in SHARES}) >= 3, f"the shares give different results {what}")


def peak(rows, condition):
    return rows(f"SELECT max(bytes) * 8e-6 FROM (SELECT sum(bytes) AS bytes FROM packet WHERE {condition} "
                "GROUP BY sender, CAST(sent_s AS INTEGER))")[0][0]


rows = run(write("study.ini", STUDY), "-j", 1)
plain = metrics(rows)
check_quorums(rows, lambda node: 1, "of equal nodes")
near(plain["upload_peak_mbit_s"], peak(rows, "1"), "the peak upload", relative=1e-12)

# ---- the sets: more than 63, and two divisions that overlap
sets = {f"zone-z{site}": range(site, NODES, SITES) for site in range(SITES)}
sets |= {f"rack-r-{number}": [v for v in range(NODES) if rack(v) == f"r {number}"] for number in range(3)}
equal(sorted(rows("SELECT nodes, node FROM membership")),
      sorted((name, node) for name, nodes in sets.items() for node in nodes), "each site and each value is one set")

wrong = []
for name, nodes in sets.items():
    among = f"IN ({', '.join(map(str, nodes))})"
    # The zone z5 is down for the last 8 publications.  Those of the dead source count as missed.
    due = sum(4 if node % SITES == 5 else PUBLICATIONS for node in nodes if node)
    count, latency = rows(f"SELECT count(*), 1000 * avg(delivered_s - published_s) FROM delivery WHERE node {among} "
                          "AND node != 0")[0]
    between_sites, sent = rows(f"SELECT total(bytes * (sender % {SITES} != receiver % {SITES})), total(bytes) "
                               f"FROM packet WHERE sender {among}")[0]
    expected = {"delivery_ratio": count / due, "latency_mean_ms": latency, "site_bytes": between_sites, "bytes": sent,
                "upload_peak_mbit_s": peak(rows, f"sender {among}") or 0}
    wrong += [(name, metric, value, plain.get(f"{metric}[nodes.{name}]")) for metric, value in expected.items()
              if value is not None and not abs(plain.get(f"{metric}[nodes.{name}]", -1) - value) <= 1e-9 * value]
equal(wrong, [], "the metrics of each set")

# ---- weights, and threads
rows = run("study.ini", "-j", 1, "--set", "overlay.weights=column(stake)")
check_quorums(rows, weight, "by weight")
weighted = metrics(rows)
equal((weighted["quorum(2/3)"], weighted["quorum_time(2/3)"]),
      (weighted["weight_two_thirds_share"], weighted["weight_two_thirds_ms"]),
      "quorum(2/3) is the two thirds of the weight")

write("unrecorded.ini", STUDY[:STUDY.index("[record]")].replace("[overlay]", "access = 5 ms\n[overlay]"))
one = metrics(run("unrecorded.ini", "-j", 1, "--threads", 1))
done = banyan("run", "unrecorded.ini", "-o", "two", "--format", "none", "-j", 1, "--threads", 2)
check(metrics(query("two")) == one and "thread" not in done.stderr, "two threads give the same results", done.stderr)

# ---- a figure has room for 24 rows of each of two variants
write("figure.ini", STUDY[:STUDY.index("[record]")] + "[variant a]\n[variant b]\nprotocol.forward-probability = 1\n"
      "[plot zones]\nx = variant\ny = latency_mean_ms\ncurves = sets\n")
rows = run("figure.ini", "-j", 1)
text("plot", "out")
slowest = rows("SELECT name FROM metric WHERE name LIKE 'latency_mean_ms[nodes.%' "
               "GROUP BY name ORDER BY max(value) DESC")
picture = Path("out/plots/zones.svg").read_text(encoding="utf-8")
equal([picture.count(f">{name[len('latency_mean_ms[nodes.'):-1]}<") for name, in slowest], [2] * 23 + [0] * 50,
      "a figure of many sets shows the worst ones, for all variants")

# ---- other kinds of sites, and requests
SMALL = ("[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\nsites = 3\n[overlay]\nkind = chain\nnodes = 10\n"
         "[protocol]\nkind = flood\n[workload news]\nkind = publish\n[record]\nnodes = yes\n"
         "[nodes at]\nmembers = each(sites)\n")
rows = run(write("small.ini", SMALL), "-j", 1)
equal(rows("SELECT nodes, min(node), max(node) FROM membership GROUP BY 1"),
      [("at-0", 0, 2), ("at-1", 3, 5), ("at-2", 6, 9)], "numbered sites")
says(0, "have not measured quorum(70 %)", "a share on the command line repeats the runs",
     "run", "small.ini", "-o", "out", "--metric", "quorum_time(70%)", "-j", 1)
equal(metrics(rows)["quorum_time(70 %)"], 20, "the seventh node of the chain is two sites away")
check("reused" not in banyan("run", "small.ini", "-o", "out", "-j", 1).stderr, "runs that have measured more are kept")

equal(metrics(run("small.ini", "-j", 1, "--set", "scenario.answer=quorum_time(40%)"))["quorum_time(40 %)"], 10,
      "--set takes any spelling of a share")

# The last site is down for two publications, and a flood sends none of them again.
found = metrics(run(write("back.ini", SMALL + "[failure f]\nkind = crash\nnodes = nodes(at-2)\n"
                          "at = 2500 ms\nrecover-after = 2 s\n"), "-j", 1))
equal([found.get(f"caught_up_ratio[nodes.at-{site}]") for site in range(3)], [None, None, 0],
      "the catch-up of each set")

write("rtt.csv", "from,eu,us\neu,1,80\nus,80,1\n")
rows = run("small.ini", "-j", 1, "--set", "network.latency=matrix(rtt.csv, unit = ms, direction = rtt)",
           "--set", "network.sites=places", "--set", "record.deliveries=first")
equal(rows("SELECT nodes, node FROM membership WHERE run = 1 ORDER BY 2"),
      rows("SELECT 'at-' || site, node FROM site WHERE run = 1 ORDER BY 2"), "sites that are places")

write("hosts.csv", "name,region\n" + "".join(f"h{node},{'eu' if node % 3 else 'us'}\n" for node in range(10)))
rows = run("small.ini", "-j", 1, "--set", "network.latency=matrix(rtt.csv, unit = ms, direction = rtt)",
           "--set", "network.sites=places", "--set", "overlay.node-table=hosts.csv",
           "--set", "network.placement=column(region)")
equal(rows("SELECT nodes, group_concat(node) FROM membership WHERE run = 1 GROUP BY 1"),
      [("at-eu", "1,2,4,5,7,8"), ("at-us", "0,3,6,9")], "also if the nodes name them")

said = " ".join(text("run", "small.ini", "-o", "long", "-j", 1, "--set", "overlay.nodes=30",
                     "--set", "network.sites=30").split())
check("worst 12 of 29" in said and said.count("at-29") == 1 and said.count("at-12 ") == 1 and "at-17" not in said,
      "the table of many sets shows the slowest, at the end of the chain", said)
says(0, "measure neither quorums", "sockets say what they leave out", "check",
     write("real.ini", SMALL[:SMALL.index("[record]")].replace("sites = 3\n", "")),
     "--set", "scenario.run-on=sockets", "--set", "scenario.answer=quorum(2/3)")

# ---- what requests a metric
for what, added, wanted in (
    ("a title requests nothing", "[plot p]\ntitle = No quorum(2/3), no upload_peak_mbit_s\n", []),
    ("a figure requests its metric", "[plot p]\nx = cdf(runs(misses(quorum(2/3))))\n", ["quorum(2/3)"]),
    ("so does a variant", "[metric m]\nof = bytes\nper = second\n[variant a]\nmetric.m.of = upload_peak_mbit_s\n",
     ["upload_peak_mbit_s"]),
):
    measured = metrics(run(write("asks.ini", SMALL + added), "-j", 1))
    equal([name for name in ("quorum(2/3)", "upload_peak_mbit_s") if name in measured], wanted, what)

# ---- errors
for what, added, part in (
    ("a quorum above 100 %", "[expect q]\nmetric = quorum(101 %)\nop = ge\nvalue = 1\n",
     ":18: [expect q] metric: unknown metric 'quorum(101 %)'; write a share above 0 and up to 100 %"),
    ("a fraction above 1", "[plot q]\nx = variant\ny = quorum_time(4/3)\n", "up to 100 %"),
    ("a set that each() has too", "[nodes at-1]\nmembers = 2\n",
     ":16: [nodes at] members: '1' would give a second set 'at-1'"),
    ("the section in place of its sets", "[failure f]\nkind = crash\nnodes = nodes(at)\n", "such as 'at-0'"),
    ("another argument", "[nodes b]\nmembers = each(racks)\n", "write each(sites) or each(column(NAME))"),
    ("a column without a table", "[nodes b]\nmembers = each(column(rack))\n", "add 'node-table"),
):
    says(2, part, f"{what} is an error", "check", write("wrong.ini", SMALL + added))
says(2, "add 'sites' to [network]", "so is each(sites) without sites",
     "check", write("wrong.ini", SMALL.replace("sites = 3\n", "")))
says(2, "at most 1000", "and with too many",
     "check", "small.ini", "--set", "network.sites=1001", "--set", "overlay.nodes=2000")
end()
