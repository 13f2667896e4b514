# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` with rare failures, bursts, batches, groups and sites, and with the files of the user."""
import json
import os
import subprocess
from pathlib import Path

from lab import BANYAN, HERE, SLOW, ask, banyan, check, end, equal, query, run, text, write

GOAL = "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"
CHAIN = GOAL + "[overlay]\nkind = chain\nnodes = 3\n[workload w]\nkind = publish\n"


def case(name):
    return f"{HERE}/choose/{name}.ini"


def choose(path, *words):
    """Returns the winner's row, all rows, and the answer."""
    answer = json.loads(banyan("choose", path, "-o", "answer", "--format", "json", *words).stdout)
    rows = {row["family"]: row for row in answer["families"]}
    return rows.get(answer["best"], {}), rows, answer


def means(path, metric, *words):
    rows = run(path, "--replications", 10, *words)
    return dict(rows("SELECT variant, avg(mean) FROM summary WHERE metric = ? GROUP BY 1", metric))


def rare_crash():
    winner, rows, answer = choose(case("rare-crash"))
    keys = [f"--set={key}={value}" for key, value in winner["keys"].items()]
    done = banyan("run", case("rare-crash"), "--seed", 77, "--replications", 200, *keys)
    equal(done.returncode, 0, "the winner against a single crash holds in 200 new runs")
    # Even for a mesh, 99.9 % of 79 receivers needs 47 runs.
    check(rows["plumtree"]["too_few_runs"] and rows["flood"]["too_few_runs"] and not winner["too_few_runs"],
          "only the winner has the further runs that prove the goal", rows)
    equal(len(answer.get("assumptions", [])), 3, "a static overlay, a spared source and no headers are assumptions")

    done = banyan("choose", case("dying-nodes"))
    check(done.returncode == 3 and "delivery_ratio_stayed" in done.stderr, "crashing nodes get a hint", done)


def streams_and_batches():
    winner, _, _ = choose(case("batch"), "--set=overlay.kind=chain")
    check(winner and winner["upload_use_max"] > 1, "a batch is not rejected for utilization", winner)

    winner, _, _ = choose(case("bursts"))
    check(winner and 0.599 < winner["upload_use_max"] <= 1, "bursts count in whole periods", winner)

    winner, _, answer = choose(case("short-stream"))
    check(not winner and not answer["runs"], "a short stream must fit into the downlinks", answer)

    # 1 kB every 10 ms are 800 kbit/s.
    short = write("short.ini", CHAIN + "interval = 10 ms\n[scenario]\nduration = 1 s\n[network]\nlatency = 10 ms\n")
    _, rows, _ = choose(short, "--set=network.upload=1 Mbit/s")
    equal((rows["unicast"]["verdict"], means("answer/chosen.ini", "deliveries")["tree"]), ("overloaded", 2 * 10),
          "a longer stream and run show the overload, but chosen.ini stays as written")

    said = banyan("choose", short, "-o", "answer", "--set=network.upload=10 Mbit/s").stderr
    check("measures its load" in said and "the stream is too short" not in said,
          "that stream has checked the winner's load", said)

    done = banyan("choose", short, "-o", "answer", "--set=network.upload=500 kbit/s")
    check("single burst" in done.stderr and means("answer/chosen.ini", "deliveries")["tree"] == 2 * 10,
          "if no stream is possible, the answer for one burst stands", done)

    dense = CHAIN + "rate = 8 Mbit/s\n[scenario]\ndrain = 5 s\n[network]\nlatency = 10 ms\nprocessing = 1.2 ms\n"
    winner, rows, _ = choose(write("dense.ini", dense))
    equal(rows["tree"]["verdict"], "overloaded", "a stream of over 2,000 publications is tested on the finalists")

    link = CHAIN + "rate = 80 kbit/s\n[network]\nlatency = 10 ms\n[link 1-2]\nbandwidth = 50 kbit/s\n"
    equal(choose(write("link.ini", link))[1]["flood"]["verdict"],
          "overloaded", "a [link] can be overloaded")


def equal_contest():
    _, rows, answer = choose(case("group"))
    estimate = next(line.split()[-1] for line in text("check", case("group")).splitlines() if line.startswith("Runs"))
    check(2 / 3 < int(estimate) / answer["runs"] < 1.5, "check estimates the runs of the search", estimate)
    check(max(rows["tree"]["cost"], rows["mesh-pull"]["cost"]) < 1.1, "overlays span only the group", rows)

    _, rows, answer = choose(case("lossy-tree"))
    check(answer["best"] == "tree" and rows["tree"]["cost"] < 1.03, "with 1 % loss, a tree resends about 1 %", rows)

    costs = means(case("connection-bytes"), "bytes_per_byte")
    check(abs(costs["written"] / costs["implied"] - 280 / 200) < 0.05, "only over = connection adds 80 B", costs)

    # The source sends 20 MB in 1.6 s, so any tree other than a chain needs at least 3.2 s.
    size = [] if SLOW else ["--set=overlay.nodes=10"]
    winner, rows, _ = choose(case("file"), "--minimize", "latency_p99_ms", *size)
    check(rows["tree"]["cost"] < 3200, "the search reaches the end of a range", rows["tree"])
    keys = winner["keys"]
    equal((keys.get("protocol.repair", "none"), keys.get("protocol.recover", "no"), keys.get("workload.image.needed")),
          ("none", "no", None), "the simpler of equal settings wins")


def sites():
    winner, rows, _ = choose(case("town-hall"))
    check(max(winner["site_upload_use_max"], winner["site_download_use_max"]) <= 1, "the site links suffice", winner)
    equal(rows["tree"]["keys"].get("overlay.by-site"), "yes", "the tree is built by site")
    equal((rows["unicast"]["verdict"], round(rows["unicast"]["site_upload_use_max"], 1)), ("overloaded", 48 * 3 / 20),
          "unicast sends 48 copies out of the first office")


def files_of_the_user():
    os.mkdir("study, part 2")
    write("study, part 2/m.txt", "0 5 5\n5 0 5\n5 5 0\n")
    path = write("study, part 2/q.ini", CHAIN + "publications = 1\n[network]\nlatency = matrix(m.txt, ms, one-way)\n")
    statuses = [banyan("choose", path, "-o", place).returncode for place in ("study, part 2/r", "outside")]
    os.rename("study, part 2", "moved")
    statuses += [banyan("check", f"{place}/chosen.ini").returncode for place in ("moved/r", "outside")]
    equal(statuses, [0] * 4, "chosen.ini works with a comma in the path, and after a move")

    results = Path("r")
    text("choose", "moved/q.ini", "-o", results)
    text("plot", results)
    ask("choose", "moved/q.ini", "-o", results)
    check(not list(results.glob("*-1*")) and (results / "plots/front.svg").exists(), "a repetition changes nothing")

    edited = (results / "chosen.ini").read_text() + "# mine\n"
    write("r/chosen.ini", edited)
    write("r/plots/mine.svg", "")
    text("run", "r/chosen.ini", "-o", results, "--replications", 12)
    banyan("choose", "moved/q.ini", "-o", results, "--set=scenario.deadline=1ms")
    equal([file.read_text() for file in results.glob("earlier/*/*.ini")], [edited],
          "an edited chosen.ini is kept with its runs")
    equal([query(kept.parent)("SELECT count(DISTINCT replication) FROM run")
           for kept in results.glob("earlier/*/results.db")], [[(12,)]], "added runs are kept")
    equal([file.name for file in results.glob("plots/*.svg")], ["mine.svg"], "stale figures are removed")


def estimates():
    for key, value, remedy in ("duration", "800 h", "shorter duration"), ("publications", "3e9", "fewer publications"):
        huge = f"{CHAIN}interval = 1 ms\n{key} = {value}\n[network]\nlatency = 1 ms\n"
        done = banyan("choose", write("huge.ini", huge))
        check("huge.ini:11:" in done.stderr and remedy in done.stderr, f"the remedy for a large {key}", done)

    labels = {line.partition(" ")[0] for line in text("check", case("large")).splitlines()}
    check({"Time", "Memory"} <= labels, "check estimates a search", labels)

    words = [BANYAN, "choose", case("large"), "-j", "1", "--set=overlay.nodes=1000",
             "--set=workload.radio.publications=32"]
    with subprocess.Popen(words, stderr=subprocess.PIPE, stdout=subprocess.DEVNULL, encoding="utf-8") as search:
        line = next((line for line in search.stderr if "transport" not in line), "")
        search.terminate()
    check("expected to take" in line and "memory" in line, "a long search begins with an estimate", line)


rare_crash()
streams_and_batches()
equal_contest()
files_of_the_user()
estimates()
sites()
end()
