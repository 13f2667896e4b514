# SPDX-License-Identifier: GPL-3.0-or-later
"""`choose` judges goals as `run` does, on the scenario as written, and prints no limit that a run beats."""
import json
import random
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal, query, write

GOAL = "[expect {0}]\nmetric = {0}\nop = {1}\nvalue = {2}\n"
FAILURES = [
    "crash\ncount = 1\nspare = none", "partition\nnodes = 0\nat = 1250 ms\nuntil = 1350 ms",
    "slow\nfraction = 50 %\nfactor = 0.1", None, "arrivals\nrate = 2 /s\nsession = 20 s\nnodes = 4..5",
    "attack\nby = degree\ncount = 1\nat = 1.3 s", "churn\nsession = exponential(30 s)\ndowntime = 1 s",
    "correlated\ninterval = 10 s\ncommon = 50 %\nhit = 30 %\ndowntime = 1 s", "delayer\ncount = 1\ndelay = 1 s",
    "flap\nup = 2 s\ndown = 200 ms\nfraction = 30 %", None, "free-rider\ncount = 2",
    "link-cut\nfraction = 20 %\nat = 1.2 s", "loss\nloss = 20 %\nuntil = 1.3 s", "mute\ncount = 1",
    "pause\ncount = 1\nat = 1.2 s\nuntil = 2 s", "region\naround = 3\nradius = 12 ms\nat = 1.3 s",
    "spammer\ncount = 1\nrate = 5 /s", "spike\nfactor = 5\nat = 1.1 s\nuntil = 1.3 s", None]


def case(name):
    return Path(f"{HERE}/choose/{name}.ini").read_text().replace("[scenario]", "[scenario]\nsettle = 0 s")


def choose(scenario, *words):
    """Returns the answer, and its rows by name."""
    done = banyan("choose", write("q.ini", scenario), "-o", "answer", "--fresh", "--format=json", "-j", 1, *words)
    answer = json.loads(done.stdout or json.dumps({"best": None, "families": [], "error": done.stderr}))
    return answer, {row["family"]: row for row in answer["families"]}


def outcome(rows, family):
    row = rows.get(family, {})
    return row.get("verdict"), round(row.get("delivery_ratio") or 0, 9)


def limits():
    answer, rows = choose(case("slow-transfer"))
    equal((outcome(rows, "flood"), answer["limit"]["delivery_ratio"]), (("meets", 1), 1), "drain = auto limits nothing")
    equal(rows["flood"]["too_few_runs"], False, "a result without chance needs no further proof")

    answer, _ = choose(case("faster-variant"))
    equal([answer["best"], *map(answer["limit"].get, ("beyond", "delivery_ratio", "latency_p99_ms"))],
          ["fibre", None, None, None], "a variant with a faster network runs, and no limit contradicts it")


def short_streams():
    answer, rows = choose(case("short-partition"))
    equal((answer["best"], outcome(rows, "flood")), (None, ("misses", 0.7)), "no longer stream dilutes a failure")

    # 1 kB every 100 ms are 80 kbit/s.
    calm = case("short-partition").partition("[failure")[0]
    _, rows = choose(calm + GOAL.format("messages", "le", 10), "--minimize=upload_use_mean")
    equal((rows["flood"]["goals"]["messages"], round(rows["flood"]["upload_use_max"], 4)), (10, 0.0008),
          "messages are counted as written, and only the load in a longer stream")


def warm_up():
    for start in "5 s", "20 s":
        _, rows = choose(case("earlier-variant").replace("start = 5 s", f"start = {start}"))
        equal(outcome(rows, "own"), ("misses", 0.5), f"all publications of a variant count, if others start at {start}")


def missing_values():
    _, rows = choose(case("source-may-crash"))
    equal(outcome(rows, "flood")[0], "misses", "runs whose source is down count")


def question(seed):
    pick = random.Random(seed).choice
    failure = FAILURES[seed % len(FAILURES)]
    settings = pick(["settle = 2 s", "drain = 2 s"]) + pick(["", "\ndeadline = 400 ms"])
    overlay = pick(["", "kind = ring", "kind = random-regular\ndegree = 3"])
    second_goal = pick(["", GOAL.format("latency_mean_ms", "le", 300), GOAL.format("messages", "le", 200)])
    return (f"[scenario]\n{settings}\nreplications = {pick([3, 10])}\n[overlay]\nnodes = 6\n{overlay}\n"
            f"[network]\nlatency = uniform(10 ms, 30 ms)\n{pick(['', 'upload = 1 Mbit/s', 'loss = 3 %'])}\n"
            f"[workload w]\nkind = publish\nstart = 1 s\npublications = 6\n"
            f"interval = {pick(['100 ms', 'exponential(200 ms)', '500 ms'])}\n" +
            (f"[failure f]\nkind = {failure}\n" if failure else "") +
            GOAL.format("delivery_ratio", "ge", pick([0.7, 0.8, 0.9])) + second_goal)


def plain_run(row, *words):
    keys = [f"--set={key}={value}" for key, value in row["keys"].items()]
    return banyan("run", "q.ini", "-o", "plain", "--fresh", "--format=none", "-j", 1, *keys, *words)


def beaten_limits(limit, row):
    """The limit is a mean over ten replications."""
    plain_run(row, "--replications=10")
    means = dict(query("plain")("SELECT metric, avg(value) FROM outcome WHERE value NOT NULL GROUP BY 1"))
    means["cost"] = means.get("bytes_per_byte", 1)
    signs = {"delivery_ratio": 1, "latency_p99_ms": -1, "upload_use_max": -1, "cost": -1}
    return [(row["family"], name, means[name]) for name, sign in signs.items()
            if limit[name] is not None and name in means and sign * (means[name] - limit[name]) > 1e-6]


def generated(count):
    winners = 0
    for seed in range(count):
        answer, rows = choose(question(seed))
        if answer["best"]:
            winners += 1
            done = plain_run(rows[answer["best"]])
            check(done.returncode == 0, f"question {seed}: {answer['best']} meets the goals in `run`", done)

        rivals = [row for name, row in rows.items() if name in (answer["best"], "flood", "unicast") and row["keys"]]
        beaten = [one for row in rivals for one in beaten_limits(answer["limit"], row)]
        check(rivals and not beaten, f"question {seed}: no run beats a limit", (beaten, answer.get("limit", answer)))
    check(winners >= count / 2, f"{winners} of {count} questions have a winner")


limits()
short_streams()
warm_up()
missing_values()
generated(40 if SLOW else 1)
end()
