# SPDX-License-Identifier: GPL-3.0-or-later
"""Where nothing happens before time 0, `settle` must change no output.  The oracle is the run without the key."""
import glob
import os
import pathlib
import re
import shutil

from lab import HERE, SLOW, banyan, check, end, query, text, write

FLOOD = """[scenario]
replications = 1
drain = 2 s
settle = 0 s
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = random-regular
degree = 3
nodes = 24
[protocol]
kind = flood
[workload news]
kind = publish
publications = 16
interval = 250 ms
[record]
trace = trace.tsv
nodes = yes
guarantees = yes
shape = yes
[metric rate]
of = messages
per = second
"""
FAILURES = [
    "crash; fraction = 40 %; spare = source; recover-after = 2 s",
    "pause; fraction = 50 %; spare = source",
    "partition; fraction = 40 %; until = 3 s",
    "churn; session = exponential(3 s); downtime = exponential(2 s); spare = source",
    "churn; session = 1 s; downtime = exponential(1 s); begin = up; until = 3 s",
    "arrivals; rate = 4 /s; session = exponential(4 s); spare = source",
    "attack; by = degree; count = 8; every = 200 ms; spare = source",
    "correlated; interval = 1 s; groups = 3; downtime = 500 ms; until = 3 s; spare = source",
    "delayer; fraction = 50 %; delay = 1 s; until = 3 s",
    "flap; up = exponential(1 s); down = exponential(1 s); until = 2 s",
    "free-rider; fraction = 50 %; until = 3 s",
    "host-crash; target = n3; until = 3 s",
    "host-restart; target = n3",
    "link-cut; fraction = 50 %; until = 3 s",
    "link-down; target = 0-1; until = 3 s",
    "link-loss; target = 0-1; value = 50 %; until = 3 s",
    "loss; loss = 40 %; until = 3 s",
    "mute; fraction = 50 %; until = 3 s",
    "region; around = 5; radius = 50 ms; until = 3 s; spare = source",
    "slow; fraction = 50 %; factor = 5; until = 3 s",
    "spammer; count = 2; rate = 20 /s; until = 3 s",
    "spike; factor = 4; lasting = 300 ms; every = 1 s; until = 3 s",
]
SETTINGS = [
    "network.upload=100kbit/s workload.news.burst=4 workload.news.burst-every=1s workload.news.interval=10ms",
    "network.upload=1Mbit/s protocol.over=connection protocol.over-idle=restart workload.news.size=30kB",
    "network.rate=200kbit/s network.burst=3kB network.processing=5ms scenario.deadline=300ms",
    "network.loss=5% scenario.warmup=700ms record.sequence=yes record.messages=yes",
    "scenario.warmup=auto workload.news.publications=60 workload.news.interval=exponential(200ms)",
    "scenario.drain=50ms record.deliveries=yes workload.news.source=random-up",
    "protocol.over=stream record.sequence=yes",
    "protocol.over=connection network.crashed-nodes=silent network.connection-timeout=1s",
]
TABLES = """metric histogram series event node link publication delivery packet step remark node_result distribution
            verdict violation arrival side risk neighbor traffic""".split()


def printed(*words):
    done = banyan(*words)
    assert done.returncode in (0, 3), (words, done.stderr)
    return (done.stdout + done.stderr).splitlines()


def files(pattern):
    found = sorted(glob.glob(pattern))
    assert found, pattern
    return [line for name in found for line in pathlib.Path(name).read_text(encoding="utf-8").splitlines()]


def stored(*words):
    shutil.rmtree("out", ignore_errors=True)
    found = {"run": printed("run", *words, "-o", "out", "-j", 1)}
    for table in TABLES:
        rows = query("out")(f"SELECT * FROM {table}")
        found[table] = [row for row in rows if row[1] not in ("wall_s", "events_per_s")]
    return found


def explained(*words):
    found = stored(*words)
    found["trace"] = files("out/trace*")
    found["why"] = printed("why", *words, "--format", "json", "--node", 5)
    return found


def presented(*words):
    found = explained(*words)
    found["why as text"] = printed("why", *words)
    text("plot", "out")
    found["figures"] = files("out/plots/data/*.tsv")
    text("report", "out")
    found["replay"] = re.findall(r'"(?:at|reasons)":\[[^]]*]', "".join(files("out/report.html")))
    assert found["replay"]
    found["worst"] = printed("worst", *words, "--crash", 1, "--runs", 10, "--format", "json")
    return found


def unchanged(what, outputs, scenario, settings="", settle="60s"):
    words = [scenario, *(f"--set={setting}" for setting in settings.split())]
    plain, settled = (outputs(*words, f"--set=scenario.settle={time}") for time in ("0s", settle))

    differences = []
    for name in plain:
        pairs = zip(comparable(plain[name]), comparable(settled[name]))
        differences += [f"{name}: {a} became {b}" for a, b in pairs if a != b][:2]
    check(not differences, what, "\n".join(differences))


def comparable(lines):
    """Advice repeats the command line.  The processes of a carrier start with the nodes, and so before time 0."""
    kept = [line for line in map(str, lines) if not re.search(r"proc\.start.*carrier-", line)]
    return [re.sub(r"settle=[\d.]+s", "", line) for line in kept] + ["the end"]


def flood(failure, at):
    return write("flood.ini", FLOOD + f"[failure f]\nat = {at}\nkind = " + failure.replace("; ", "\n") + "\n")


for number, failure in enumerate(FAILURES):
    kind = failure.split(";")[0]
    if SLOW or number < 6:
        unchanged(f"{kind} at 0 s", explained, flood(failure, "0 s"))
    unchanged(f"{kind} at 1.1 s", presented if SLOW or number < 2 else explained, flood(failure, "1.1 s"))

for at in ("5.5 s", "30 s"):
    unchanged(f"the remark on a crash at {at}", stored, flood(FAILURES[0], at))
unchanged("flapping pairs", explained, flood(FAILURES[9], "1.1 s"), "overlay.kind=complete")

for settings in SETTINGS:
    for at in ("0 s", "1.1 s") if SLOW else ("1.1 s",):
        unchanged(f"{settings}; crash at {at}", explained, flood(FAILURES[0], at), settings, "7.123456789s")

MODELS = os.path.join(HERE, "../../../scenarios/ipc")
for pattern in ["*"] if SLOW else ["socket-crash", "rpc-server-crash", "queue-restart", "mq-in-doubt"]:
    for path in sorted(glob.glob(f"{MODELS}/{pattern}.ini")):
        if not path.endswith("routed-calls.ini"):       # it has a dynamic overlay
            unchanged(os.path.basename(path), stored, path, "scenario.replications=1")

end()
