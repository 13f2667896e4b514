# SPDX-License-Identifier: GPL-3.0-or-later
"""The CSV and JSON of `compare`: their rows, and the correction of their p-values."""
import csv
import math
from statistics import variance

from by_hand import scenario
from lab import ask, check, end, equal, query, run, text, write

OUTAGES = ("[overlay] nodes = 6; [failure f] kind = crash; nodes = 1; at = 2.5 s; [variant chain] "
           "[variant ring] overlay.kind = ring; [sweep] failure.f.recover-after = 2 s, 6 s")
HOSTS = ("[scenario]; replications = 1; duration = 20 s; [network]; latency = 10 ms; [overlay]; "
         "nodes = 2; [process a]; node = 0; [process b]; node = 1; [variant calm]; [variant hit]; "
         "failure.f.kind = crash; failure.f.nodes = 1; failure.f.at = 3.5 s; ")
CALLS = "[rpc r]; server = b; [rpc-client c]; processes = a; rpc = r; calls = 9; loop = open; arrivals = 1 s"
SOCKETS = "[socket-server s]; process = b; [socket-client c]; processes = a; server = s"
ZEROMQ = ("[zmq out]; type = {}; processes = a; bind = a.out; [zmq in]; type = {}; processes = b; connect = a.out; "
          "[producer p]; processes = a; to = out; count = 9; [consumer k]; processes = b; from = in")

STUDIES = {"multicast": OUTAGES, "calls": CALLS, "sockets": SOCKETS, "a pipeline": ZEROMQ.format("PUSH", "PULL"),
           "publish/subscribe": ZEROMQ.format("PUB", "SUB")}
NOT_COMPARED = {"wall_s", "events_per_s"}


def rows(what, sections):
    file = scenario(sections) if sections == OUTAGES else write("s.ini", (HOSTS + sections).replace("; ", "\n"))
    stored = {name for name, in run(file, "-j", 1)("SELECT name FROM metric")}
    written = [row["metric"] for row in csv.DictReader(text("compare", "out", "--format", "csv").splitlines())]

    equal(stored - NOT_COMPARED - set(written), set(), f"{what}: every stored metric has its rows")
    equal([row["metric"] for row in ask("compare", "out")["comparisons"]], written, f"{what}: JSON has the same")


def p_values(variants):
    run(scenario("[scenario] replications = 5; [network] latency = uniform(10 ms, 100 ms); [overlay] nodes = 10; "
                 "[variant chain]" + variants), "-j", 1)
    return [row["p"] for row in ask("compare", "out", "--metric", "latency_max_ms")["comparisons"]]


def holm(values):
    ranked = sorted(values)
    scaled = [min(1, (len(values) - rank) * p) for rank, p in enumerate(ranked)]
    return [max(scaled[:ranked.index(p) + 1]) for p in values]


def repeated_rows():
    """Neither the chain nor the star has a degree, so the six rows are four tests."""
    star, mesh = "[variant star] overlay.kind = star; ", "[variant mesh] overlay.kind = random-regular; "
    alone = p_values(star) + [p_values(f"{mesh} overlay.degree = {degree}")[0] for degree in (3, 4, 5)]
    of_star, *of_meshes = holm(alone)

    found = p_values(star + mesh + "[sweep] overlay.degree = 3, 4, 5")
    check(len(found) == 6 and all(map(math.isclose, found, [of_star] * 3 + of_meshes)),
          "a repeated comparison keeps its rows, but counts as one test", (found, alone))


def pairing():
    p_values("[variant ring] overlay.kind = ring")
    chain, ring = ([value for value, in query("out")("SELECT value FROM outcome WHERE variant = ? AND metric = "
                                                     "'latency_max_ms' ORDER BY replication", variant)]
                   for variant in ("chain", "ring"))
    wanted = variance(a - b for a, b in zip(ring, chain)) / (variance(ring) + variance(chain))

    found, = ask("compare", "out", "--metric", "latency_max_ms")["comparisons"]
    check(math.isclose(found.get("variance_ratio", 0), wanted), "JSON says how pairing changes the variance", found)


for name, lines in STUDIES.items():
    rows(name, lines)
repeated_rows()
pairing()
end()
