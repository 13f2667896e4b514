# SPDX-License-Identifier: GPL-3.0-or-later
"""The interval of a share of calls counts calls as trials, unless one draw can decide a run."""
import csv
import json

from lab import banyan, check, end, near, text, write

STUDY = ("[scenario]; replications = 10; duration = 12 s; [network]; latency = 10 ms; [overlay]; nodes = 3; "
         "[process client]; node = 0; [process server]; node = 1; [rpc api]; server = server; "
         "service-time = exponential(3 ms); [rpc-client c]; processes = client; rpc = api; calls = 400; loop = open; "
         "arrivals = exponential(20 ms); deadline = 500 ms; ")
TWO_SERVERS = "process.server.count = 2; process.server.node = 1..2; "

# The limits of Clopper and Pearson for 4,000 and for 10 trials without a miss.
OF_CALLS, OF_RUNS = 0.025 ** (1 / 4000), 0.025 ** (1 / 10)


def study(changes, more=""):
    return write("s.ini", f"{STUDY}{more}[variant v]; {changes}".replace("; ", "\n"))


def interval(changes, metric="completed_ratio", seed=1):
    shown = text("run", study(changes), "-o", "out", "--fresh", "-j", 1, "--seed", seed, "--format=csv",
                 "--metric", metric)
    row, = csv.DictReader(shown.splitlines())
    return tuple(float(row[key]) if row[key] else None for key in ("ci_low", "ci_high"))


def trials():
    for what, changes, lower_end in (
            ("random service times and arrivals", "", OF_CALLS),
            ("a random latency far from the deadline", "network.latency = uniform(5 ms, 50 ms)", OF_CALLS),
            ("a random choice of servers", TWO_SERVERS + "rpc-client.c.spread = random", OF_CALLS),
            ("a busy server far from any timeout", "rpc.api.service-time = exponential(10 ms); "
             "rpc-client.c.deadline = 5 s; rpc-client.c.retry-interval = 5 s", OF_CALLS),
            ("frequent loss in a closed loop", "network.loss = 1 %; rpc-client.c.loop = closed; "
             "rpc-client.c.retry-interval = 40 ms; rpc-client.c.arrivals = 0 s; scenario.duration = 20 s", OF_CALLS),
            ("a latency near the deadline", "network.latency = uniform(150 ms, 200 ms)", OF_RUNS),
            ("a busy server near a timeout", "rpc.api.service-time = exponential(10 ms); "
             "rpc-client.c.retry-interval = 100 ms; rpc-client.c.deadline = 2 s", OF_RUNS),
            ("a power law", "rpc.api.service-time = pareto(100 us, 2)", OF_RUNS),
            ("loss that no run has seen, in a closed loop", "network.loss = 0.0001 %; rpc-client.c.loop = closed; "
             "scenario.duration = 30 s", OF_RUNS)):
        near(interval(changes)[0], lower_end, f"the lower end with {what}", absolute=1e-5)


def coverage():
    """A call has one attempt, and needs its request and its reply."""
    truth = (1 - 0.002) ** 2
    found = [interval("network.loss = 0.2 %", seed=seed) for seed in range(1, 21)]
    check(sum(low <= truth <= high for low, high in found) >= 17, "the interval holds the true share", found)
    check(all(low > 0.985 for low, _ in found), "and is narrow", found)


def pick_first():
    rare = TWO_SERVERS + "rpc-client.c.spread = pick-first; network.loss = 0.0001 %"
    check(interval(rare, "completion_mean_ms") == (None, None), "runs that lack the move of a client bound no time")
    near(interval(rare)[0], OF_RUNS, "and count as ten trials", absolute=1e-5)
    check(None not in interval(rare.replace("0.0001", "0.5"), "completion_mean_ms"), "runs with many moves do")
    check(None not in interval(rare.replace("pick-first", "random"), "completion_mean_ms"), "as does another spread")

    goal = "[expect e]; metric = completion_mean_ms; op = le; value = 100 ms; "
    goal += "[expect share]; metric = completed_ratio; op = ge; value = 1 %; "
    said = banyan("run", study(rare, goal), "-o", "out", "--fresh", "-j", 1).stderr
    check("not proven" in said and "another server" in said, "the note on a goal says why", said)

    rival = "; [variant far]; network.latency = 11 ms"
    lead = "[expect e]; metric = completion_mean_ms; of = v; against = far; op = lt; value = 0 ms; "
    said = banyan("run", study(rare + rival, lead), "-o", "out", "--fresh", "-j", 1).stderr
    check("not proven" in said and "another server" in said, "nor is a lead proven", said)
    row, = csv.DictReader(text("compare", "out", "--format=csv", "--metric", "completion_mean_ms").splitlines())
    check((row["significant"], row["ci_low"]) == ("unknown", ""), "or called significant", row)


def busy_server():
    """At 80 % load, the p99 of an M/M/1 queue is ln(100) * 10 ms / 0.2 = 230 ms, and the network adds 20 ms."""
    def proves(changes, limit, seed=1):
        goal = f"[expect e]; metric = completion_p99_ms; op = le; value = {limit} ms; "
        patient = "rpc-client.c.deadline = 60 s; rpc-client.c.retry-interval = 60 s; "
        shown = banyan("run", study(patient + changes, goal), "-o", "out", "--fresh", "-j", 1, "--seed", seed,
                       "--format=json").stdout
        return json.loads(shown)["expectations"][0]["proven"]

    busy = "rpc.api.service-time = exponential(10 ms); rpc-client.c.arrivals = exponential(12.5 ms)"
    false_proofs = sum(proves(busy, 225, seed) for seed in range(1, 21))
    check(false_proofs <= 2, "ten short runs of a busy server seldom prove a p99 that is 10 % too low", false_proofs)
    check(proves(busy, 2000), "but they prove a far limit")
    check(proves("", 50), "as do those of an idle server a near one")


trials()
busy_server()
coverage()
pick_first()
end()
