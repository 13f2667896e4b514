#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refusals, errors, notes and goals of joined files name the user's file and line."""
import json
from pathlib import Path

from lab import banyan, check, end, equal, text
from files import COMMON, CRASHES, MESH, TREE, line_of, save, times


def names(status, what, words, *parts):
    done = banyan(*words)
    is_named = all(part in done.stderr for part in parts) and "+" not in done.stderr.replace("results/a+b", "")
    check(done.returncode == status and is_named, what, f"status {done.returncode}, wanted {parts}\n{done.stderr}")


def refused(what, *parts):
    names(2, what, ["check", "a.ini", "b.ini"], *parts)


def pair(first, second, **keys):
    save("a.ini", COMMON, TREE, first, **keys)
    save("b.ini", "# so that the lines differ\n", COMMON, MESH, second, **keys)


def at(name, start):
    return line_of(f"{name}.ini", start)


# ---- refusals
for key, one, other in ("seed", 1, 2), ("precision", "1 %", "2 %"), ("first-replication", 0, 10):
    save("a.ini", COMMON, TREE, scenario=f"{key} = {one}\n")
    save("b.ini", COMMON, MESH, scenario=f"{key} = {other}\n")
    refused(f"two values of {key}", at("a", key), at("b", key), "make the values equal")
equal(banyan("check", "a.ini", "b.ini", "--set", "scenario.first-replication=5").returncode, 0,
      "--set settles a conflict")

save("a.ini", COMMON, TREE, scenario="precision = 1 %\n")
save("b.ini", COMMON, MESH, scenario="precision = 0.01\n")
equal(banyan("check", "a.ini", "b.ini").returncode, 0, "two spellings of one value are no conflict")

pair("[sweep]\nnetwork.loss = 0 %, 10 %\n", "[sweep]\nnetwork.loss = 0 %, 20 %\n")
refused("two sweeps", at("a", "network.loss"), at("b", "network.loss"), "make them equal")
pair("[sweep]\nnetwork.loss = 0 %, 10 %\n", "[sweep]\noverlay.nodes = 20, 30\n")
refused("two swept keys", at("a", "network.loss"), at("b", "overlay.nodes"), "copy the line")
pair("", "[sweep]\nnetwork.loss = 0 %, 20 %\n")
refused("a sweep in one file", at("b", "network.loss"), "a.ini", "copy the section")
TWO_KEYS = "[sweep]\nnetwork.loss = 0 %, 10 %\noverlay.nodes = 20, 30\n"
pair(TWO_KEYS, TWO_KEYS + "zip = yes\n")
refused("zip in one file", at("a", "network.loss"), at("b", "network.loss"), "make 'zip' equal")
pair(TWO_KEYS, "[sweep]\noverlay.nodes = 20 .. 30 step 10\nnetwork.loss = 0, 0.1\n")
equal(banyan("check", "a.ini", "b.ini").returncode, 0, "two spellings of one sweep are equal")

pair("", "[process idle]\n")
equal(banyan("check", "a.ini", "b.ini").returncode, 0, "an empty section in one file is no conflict")
pair("", "[nodes slow.ones]\nmembers = 3..5\n")
refused("a name that a variant cannot write", at("b", "members"), "without a dot")
save("x, y/b.ini", COMMON.replace("uniform(10 ms, 100 ms)", "matrix(delays.csv, ms, rtt)"), MESH)
names(2, "a missing file behind a comma", ["check", "a.ini", "x, y/b.ini"], at("x, y/b", "latency"), "x, y/delays.csv")
names(2, "one file twice", ["check", "a.ini", "./a.ini"], "a.ini:1", "name it once")
save("b-x.ini", COMMON, TREE)
pair("", "[variant x]\n")
names(2, "two variants of one name", ["check", "b-x.ini", "b.ini"], at("b", "[variant x]"), "b-x.ini:1", "rename")

pair("", "")
for name in "a", "b":
    text("run", f"{name}.ini", "--format", "none")
for command in "run", "check", "compare", "plot", "report", "why":
    names(2, f"{command} of two results", [command, "results/a", "results/b"], f"banyan {command} a.ini b.ini\n")
names(2, "results and a file", ["compare", "a.ini", "results/b/results.db"], "banyan compare a.ini b.ini\n")

# ---- errors
Path("binary.ini").write_bytes(b"[scenario]\n\0\n")
names(2, "a file that is no text", ["check", "a.ini", "binary.ini"], "binary.ini")
names(2, "a missing file", ["check", "a.ini", "c.ini"], "c.ini: file not found")
pair("[failure f]\nkind = crsh\n", "[record]\nserie = no\n")
refused("unknown words in both files", at("a", "kind = crsh"), at("b", "serie"))
pair("", "[record]\nseries = perhaps\n")
refused("a wrong value in one file", at("b", "series") + ": [record] series:")
pair("[record]\nseries = perhaps\n", "[record]\nseries = perhaps\n")
refused("a wrong value in both files", at("a", "series"), at("b", "series"))
pair("", "[plot p]\ny = latncy_p50_ms\n")
refused("an error in [plot]", at("b", "y =") + ": [plot p] y:")
pair("", "[expect e]\nmetric = delivery_ratio\nop = gt\nvalue = much\n")
refused("an error in [expect]", at("b", "value") + ": [expect e] value:")
pair("", "[link 1-2]\nloss = 1 %\n[link 2-1]\nloss = 2 %\n")
refused("a line within a message", at("b", "[link 2-1]")[:-2], f"line {int(at('b', '[link 1-2]').split(':')[1]) + 1} ")

save("a.ini", COMMON, TREE, scenario="answer = hops_mean\nreplications = 5\n")
save("b.ini", COMMON, MESH, scenario="replications = few\nanswer = hops_men\n")
refused("an error in a key that is joined", at("b", "replications"), at("b", "answer"))

save("a.ini", COMMON, "source = 25\n", TREE)
save("b.ini", "\n", COMMON, "source = 25\n", MESH.replace("30", "20"))
refused("a shared line that is wrong in one file", at("b", "source"))
check("a.ini" not in banyan("check", "a.ini", "b.ini").stderr, "the other file is not blamed")
save("b.ini", COMMON, MESH.replace("kind = random-regular\ndegree = 4\n", ""))
refused("a missing key", at("b", "[overlay]") + ": [overlay] kind:")
save("b.ini", COMMON, MESH.split("[protocol]", maxsplit=1)[0])
refused("a missing section", "b.ini:1: [protocol]")
Path("b.ini").write_text(COMMON + MESH.split("[protocol]", maxsplit=1)[0], "utf-8")
refused("the same in a file without [scenario]", "b.ini:1: [protocol]")

save("b.ini", COMMON, MESH, "over-hwm = 5\n")
names(2, "a warning with --strict", ["check", "a.ini", "b.ini", "--strict"],
      at("b", "over-hwm") + ": [protocol] over-hwm:")
save("b.ini", COMMON, MESH.replace("30", "100000000").replace("= 4", "= 4000"))
check(at("b", "nodes") in banyan("check", "a.ini", "b.ini").stderr, "a run that is too large")

HWM = "over-hwm = 5\n[variant plain]\n[variant queued]\nprotocol.over = zeromq\n"
save("b.ini", COMMON, MESH, HWM)
for files in ["b.ini"], ["a.ini", "b.ini"]:
    done = banyan("check", *files, "--strict")
    check(done.returncode == 0 and "over-hwm" not in done.stderr, f"{files}: one variant uses the line", done.stderr)

# ---- notes
pair(CRASHES, CRASHES.replace("crashes", "outage"))
for command in "check", "compare":
    names(0, f"{command} notes equal failures with two names", [command, "a.ini", "b.ini"], at("a", "[failure"),
          at("b", "[failure"), "use one name")
pair(CRASHES, CRASHES.replace("crashes", "outage").replace("20", "30"))
equal(banyan("check", "a.ini", "b.ini").stderr, "", "different failures get no note")

many = [save(f"s{i}.ini", COMMON, TREE, CRASHES.replace("crashes", f"c{i}")) for i in range(30)]
equal(banyan("check", *many).stderr.count("use one name"), 29, "each file gets one such note")

SWEEP = "[sweep]\nfailure.crashes.fraction = 0 %, 30 %\n"
pair(CRASHES + SWEEP, SWEEP)
names(0, "compare notes a sweep that misses one file", ["compare", "a.ini", "b.ini"], "failure.crashes.fraction", ": b")

save("a.ini", COMMON, TREE, scenario="")
for lines in "seed = 2\n", "first-replication = 10\n", "precision = 5 %\n":
    save("b.ini", COMMON, MESH, scenario=lines)
    names(0, f"{lines.split()[0]} changes the other file", ["check", "a.ini", "b.ini"], f"a.ini:1: {lines.split()[0]}")
save("b.ini", COMMON, MESH, scenario="seed = 1\nreplications = auto\n")
equal(banyan("check", "a.ini", "b.ini").stderr, "", "a written default does not")
save("b.ini", COMMON, MESH)
names(0, "the default wins over a small number of replications", ["check", "a.ini", "b.ini"],
      at("b", "replications") + ": replications: is auto instead of 2")

save("a.ini", COMMON, TREE, scenario="replications = 10\n")
for lines in "", "precision = 5 %\nreplications-max = 4\n":
    save("b.ini", COMMON, MESH, scenario="replications = 2\n" + lines)
    names(0, "the larger number of replications wins", ["run", "a.ini", "b.ini"], at("b", "replications"))
    equal([len(seconds) for seconds in times("results/a+b").values()], [10, 10], "so both files get 10 runs")
names(0, "a raised maximum still limits the other file", ["check", "a.ini", "b.ini"], "a.ini:1: replications-max")

LABELS = "[variant x]\nlabel = Fast\n[variant y]\nlabel = {}\nnetwork.latency = 200 ms\n"
pair(LABELS.format("Slow"), LABELS.format("Far"))
screen = text("compare", "a.ini", "b.ini")
check("Fast (a)" in screen and "Fast (b)" in screen and "Slow (a)" not in screen, "equal labels get their file", screen)

LATE = TREE + "repair = grandparent\nheartbeat = {} s\n" + CRASHES.replace("0 s", "1 s")
save("a.ini", COMMON, LATE.format(3))
save("b.ini", COMMON, LATE.format(2), "[variant x]\n")
names(0, "advice names the user's sections", ["run", "a.ini", "b.ini"], "[protocol] of a.ini", "[variant x] of b.ini")

PLOT = "[plot p]\ny = hops_mean\n"
RATIO = "[metric waste]\nof = duplicates\nper = messages\n"
pair(PLOT + RATIO, "[plot p]\ny = messages\n[plot q]\ny = waste\n" + RATIO.replace("messages", "second"))
names(0, "the second of two sections with one name", ["run", "a.ini", "b.ini"], at("b", "[plot p]"),
      at("a", "[plot p]"), at("b", "[metric"))
joined = Path("results/a+b/joined.ini").read_text("utf-8")
check(PLOT in joined and "[plot q]" in joined and RATIO in joined and "second" not in joined, "the first counts",
      joined)
pair(PLOT + RATIO, PLOT + RATIO)
equal(banyan("check", "a.ini", "b.ini").stderr, "", "equal sections get no note")
RECORDED = "[record]\nsequence = yes\n"
save("a.ini", COMMON, TREE, RECORDED)
save("b.ini", COMMON, MESH.replace("30", "40"), RECORDED, "[plot chart]\nx = sequence\nnodes = 0, 35\n")
equal(banyan("check", "a.ini", "b.ini").returncode, 0, "a chart can name nodes that only its own file has")


# ---- goals
def verdicts(*paths):
    banyan("run", *paths, "-o", "goals", "--fresh")
    found = json.loads(Path("goals/summary.json").read_text("utf-8"))["expectations"]
    return [(goal["name"], goal["variant"], goal["holds"]) for goal in found]


GOAL = "[expect cheap]\nmetric = duplicates\nop = eq\nvalue = 0\n"
pair(GOAL, GOAL)
equal(verdicts("a.ini", "b.ini"), [("a-cheap", "a", True), ("b-cheap", "b", False)], "a goal applies to its own file")
names(3, "a missed goal", ["run", "a.ini", "b.ini"], at("b", "[expect") + ": [expect cheap]")

pair(GOAL, "[variant x]\n[variant y]\noverlay.degree = 8\n[plot p]\ny = messages\nvariants = y, x\n" + GOAL
     + "[expect more]\nmetric = messages\nagainst = x\nop = gt\n")
equal(verdicts("a.ini", "b.ini"),
      [("a-cheap", "a", True), ("b-x-cheap", "b-x", False), ("b-y-cheap", "b-y", False), ("b-y-more", "b-y", True)],
      "in a file with variants, it applies to each of them")

HOSTS = "[network]\nlatency = 10 ms\n[overlay]\nnodes = 2\n[process shop]\nnode = 0\n[process office]\nnode = 1\n"
CALLS = "[rpc desk]\nserver = office\n[rpc-client orders]\nprocesses = shop\nrpc = desk\ncalls = {}\n"
OF_OBJECT = "[expect all]\nmetric = rpc_calls\nof = orders\nop = eq\nvalue = 3\n"
for name, calls in ("a", 3), ("b", 4):
    save(f"{name}.ini", HOSTS, CALLS.format(calls), OF_OBJECT, scenario="duration = 20 s\n")
equal(verdicts("a.ini", "b.ini"), [("a-all", "a", True), ("b-all", "b", False)], "so does a goal for one section")
save("desk.ini", HOSTS, CALLS.format(3), OF_OBJECT.replace("of = orders\n", ""), scenario="duration = 20 s\n")
names(2, "a file with the name of a section", ["check", "a.ini", "desk.ini"], at("desk", "[expect"), "rename the file")

BUSY = "[expect idle]\nmetric = rpc_utilisation\nop = lt\nvalue = 0.9\n"
for name in "a", "b":
    save(f"{name}.ini", HOSTS, CALLS.format(3).replace("desk", f"desk-{name}"), BUSY, scenario="duration = 20 s\n")
equal(verdicts("a.ini", "b.ini"), [("a-idle", "a", True), ("b-idle", "b", True)], "a goal sees only its own sections")

for crashes in CRASHES, "":
    save("b.ini", COMMON, TREE, crashes)
    found = [json.loads(text("why", *files, "--format", "json")) for files in (("a.ini", "b.ini"), ("b.ini", "a.ini"))]
    equal([one["variant"] for one in found], ["b", "b"], "why finds the file with publications in any order")

end()
