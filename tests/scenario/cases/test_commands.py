# SPDX-License-Identifier: GPL-3.0-or-later
"""Stored runs, joined files and the other commands with cases."""
import os
import re
import shutil
from pathlib import Path

from lab import ask, banyan, check, end, equal, query, says, text, write
from study import BASE, CASES, STUDY, runs, save, table

METRICS = "delivery_ratio", "messages", "latency_mean_ms"


def values(rows):
    return [(row["case"], *(row[metric] for metric in METRICS)) for row in rows]


def kept_cases(scenario):
    """Runs an edit of the study, and returns the cases whose runs still have their measured time."""
    times = "SELECT point ->> 'case', max(value) FROM metric JOIN run ON run = id WHERE name = 'wall_s' GROUP BY 1"
    runs(STUDY)
    before = query("out")(times)
    text("run", save(scenario), "-o", "out", "--update", "--format=none", "-j1")
    return [case for case, time in query("out")(times) if (case, time) in before]


whole = runs(STUDY)

# ---- stored runs ----

equal(kept_cases(STUDY | {"case lossy": {"network.loss": "9 %"}}), ["crash", "split"], "an edit repeats only its case")
equal(kept_cases(STUDY | {"case calm": {}}), ["crash", "lossy", "split"], "a new case repeats none")
equal(kept_cases(STUDY | {"case lossy": {"network.loss": "5 %", "label": "noisy"}}), ["crash", "lossy", "split"],
      "nor does a label")
check("noisy" in text("compare", "out"), "the results get the new label")

for part in 0, 1:
    runs(STUDY, f"--set=scenario.first-replication={part}", "--replications=1", directory=f"part{part}")
text("merge", "part0", "part1", "-o", "merged")
equal(values(table("merged/runs.csv")), values(whole), "merge joins the replications of each case")

# ---- one case ----

GOAL = {"metric": "delivery_ratio", "op": "ge"}
goals = STUDY | {"expect easy": GOAL | {"value": "10 %", "where": "case=lossy"},
                 "expect hard": GOAL | {"value": "100 %", "where": "case=split"},
                 "plot split": {"x": "time", "y": "delivery_ratio", "at": "case = split"}}
equal(values(runs(goals, "--set=case=lossy")), [row for row in values(whole) if row[0] == "lossy"],
      "--set keeps one case, and drops the goals of the others")
says(0, "summary.svg", "a plot of another case does not stop the figures", "plot", "out")
equal(ask("tune", save(goals), "--set=case=lossy", "-j1")["best"]["point"], {"case": "lossy"}, "tune takes one case")

swept = STUDY | {"sweep": {"failure.storm.fraction": "0.1, 50 %"}}
equal(*([(row["failure.storm.fraction"], *values([row])) for row in rows if row["case"] == "lossy"]
        for rows in (runs(swept, "--set=case=lossy"), runs(swept))),
      "a case keeps its rows if the sweep concerns only another case")
says(0, "'lossy'", "a note names the case that lacks the key", "check", save(swept), "--set=case=lossy")
says(2, "failure.strom", "a wrong name is still refused", "check",
     save(STUDY | {"sweep": {"failure.strom.fraction": "10 %, 50 %"}}), "--set=case=lossy")

question = BASE | CASES | {"variant tree": STUDY["variant tree"]} | {
    title: keys for title, keys in goals.items() if title.startswith("expect")}
text("choose", save(question), "--set=case=lossy", "-j1", "-o", "chosen")
chosen = Path("chosen/chosen.ini").read_text(encoding="utf-8")
check("loss = 5 %" in chosen and "partition" not in chosen and "hard" not in chosen, "so does choose", chosen)

# ---- joined files ----

os.mkdir("sub")
write("sub/pings.csv", "\n".join(",".join("0" if a == b else "30" for a in range(20)) for b in range(20)))
far = {"case far": {"network.latency": "matrix(pings.csv, ms, one-way)"}}
files = [save(BASE | {"protocol": {"kind": kind}} | CASES | far, f"sub/{kind}.ini") for kind in ("tree", "gossip")]
text("run", *files, "-o", "joined", "--format=none", "-j1")
equal(values(row for row in table("joined/runs.csv") if row["case"] != "far"), values(whole),
      "joined files have the rows of variants")

for options in ["--set=network.loss=1 %", "--set=failure.storm.recover-after=1 s"], ["--set=case=crash"]:
    text("run", *files, *options, "-o", "set", "--fresh", "--format=none", "-j1")
    text("run", "set/joined.ini", "-o", "again", "--fresh", "--format=none", "-j1")
    equal(values(table("again/runs.csv")), values(table("set/runs.csv")), f"joined.ini includes {options}")

bare = {title: keys for title, keys in (BASE | CASES).items() if title != "network"}
pair = [save(bare | {"protocol": {"kind": kind}}, f"bare-{kind}.ini") for kind in ("tree", "gossip")]
text("run", *pair, "--set=network.latency=70 ms", "-o", "set", "--fresh", "--format=none", "-j1")
text("run", "set/joined.ini", "-o", "again", "--fresh", "--format=none", "-j1")
equal(values(table("again/runs.csv")), values(table("set/runs.csv")), "also in cases that leave its section alone")

spelt = save(BASE | {"protocol": {"kind": "flood"}} | CASES | far | {"case lossy": {"Network.Loss": "5%"}}, "sub/x.ini")
equal(banyan("check", files[0], spelt).stderr, "", "the spelling of a case may differ between the files")

for name, cases in ("no", {}), ("other", CASES | far | {"case lossy": {"network.loss": "6 %"}}):
    other = save(BASE | {"protocol": {"kind": "flood"}} | cases, "sub/flood.ini")
    done = banyan("check", files[0], other)
    check(done.returncode == 2 and re.search(r"\.ini:\d+: \[case .*same cases", done.stderr),
          f"a file with {name} cases is not joined", done.stderr)

# ---- analysis ----

worst = text("worst", save(STUDY), "--crash=1", "--point=2", "-j1", "-o", "worst")
check("lossy" in worst and "partition" not in worst, "worst searches in the chosen case", worst)
varied = ask("sensitivity", save(BASE | {"protocol": {"kind": "tree"}} | CASES), "--point=2", "-j1", "-o", "varied")
check(varied["point_label"] == "case = lossy" and "network.loss" in str(varied),
      "sensitivity varies the keys of the chosen case", varied)

shutil.rmtree("out")
pair = {"scenario": {"drain": "300 ms", "agents": 1}, "network": {"latency": "10 ms"},
        "overlay": {"kind": "chain", "nodes": 2}, "protocol": {"kind": "flood"},
        "workload w": {"kind": "publish", "start": "100 ms", "publications": 1},
        "case calm": {}, "case down": {"failure.f.kind": "crash", "failure.f.nodes": 1, "failure.f.at": "20 ms"}}
banyan("verify", save(pair), "--replications=1", "-o", "out")
equal(query("out")("SELECT variant, point ->> 'case', value FROM outcome WHERE metric = 'deliveries' ORDER BY 1, 2"),
      [(variant, *row) for variant in ("measured", "simulated") for row in (("calm", 1), ("down", 0))],
      "verify runs each case in the simulator and on the loopback")
end()
