# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds for each file alone holds when it is joined.  The files are generated, or mutations of shipped scenarios.

SEED chooses other files."""
import json
import os
import random
import re
import shutil
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, write
from files import COMMON, CRASHES, MESH, TREE, runs, save

ROOT = Path(HERE, "../../..").resolve()
SEED = int(os.environ.get("SEED", 0))


def study(*words):
    """Returns the runs of each variant, the missed goals and the notes; None if the files are refused."""
    done = banyan("run", *words, "-o", "out", "--fresh", "-j", 1, "--format", "none")
    if done.returncode not in (0, 3):
        return None, None, done.stderr
    missed = re.findall(r"([^\s/]+\.ini:\d+: \[expect [^]]*\])", done.stderr.partition("banyan: ")[2])
    verdicts = json.loads(Path("out/summary.json").read_text("utf-8")).get("expectations", [])
    assert bool(missed) == any(not goal["holds"] for goal in verdicts), done.stderr
    own = list(runs("out").values())
    return own, set(missed), done.stderr


def replications(rows):
    return len({row[1] for row in rows})


def check_files(paths, options, alone):
    joined, missed, notes = study(*paths, *options)
    assert joined, notes

    rest = iter(joined)
    for path, (own, own_missed, _) in zip(paths, alone):
        together = [next(rest) for _ in own]
        assert all(replications(a) >= replications(b) for a, b in zip(together, own)), f"{path} has fewer runs"
        if together == own:
            assert own_missed == {goal for goal in missed if goal.startswith(f"{Path(path).name}:")}, notes
        else:
            assert re.search(rf"{re.escape(path)}:\d+: .*differ from those of", notes), f"{path} has other runs"

    written = "".join(Path(path).read_text("utf-8") for path in paths)
    assert all(title in written for title in re.findall(r"\[(?:variant|expect) [^]]*\]", notes)), notes

    labels = re.findall(r"^\[variant (.*)\]\n(?:label = (.*))?", Path("out/joined.ini").read_text("utf-8"), re.M)
    assert len({label or name for name, label in labels}) == len(joined), labels

    again, _, notes = study("out/joined.ini")
    assert again == joined, f"joined.ini gives other runs\n{notes}"


def holds(what, paths, options):
    """Returns False if a file is refused alone, so that the law does not apply."""
    alone = [study(path, *options) for path in paths]
    if not all(own for own, _, _ in alone):
        return False

    problem = None
    try:
        check_files(paths, options, alone)
    except AssertionError as failure:
        problem = f"{options}: {failure}"
    check(not problem, what, problem)
    return True


# ---- generated files
PARTS = [CRASHES, "[failure late]\nkind = crash\nat = 1 s\ncount = 3\n", "[nodes few]\nmembers = 1..3\n",
         "[expect all]\nmetric = delivery_ratio\nop = eq\nvalue = 1\n",
         "[variant x]\nlabel = Fast\n[variant y]\nlabel = f0\nnetwork.latency = 200 ms\n"]
OPTIONS = [["--seed=9"], ["--replications=2"], ["--set=overlay.nodes=20"], ["--set=network.upload=1 Mbit/s"],
           ["--set=overlay.kind=ring"], ["--set=protocol.kind=gossip", "--set=protocol.fanout=2"],
           ["--set=failure.new.kind=crash", "--set=failure.new.count=1", "--set=failure.new.count=2"],
           ["--set=network.latency=matrix(delays.txt, ms, rtt)"], ["--set=scenario.title=No. # 1"]]
write("delays.txt", "0 10 30\n10 0 40\n30 40 0\n")


def generate(rng, name, sweep):
    keys = rng.choice(["replications = 1\n", "replications = 2\n", "replications = 2\n", "replications = 10\n"])
    keys += rng.choice(["seed = 5\n", "first-replication = 4\n", "", "", ""])
    overlay = rng.choice([TREE, MESH, TREE + "repair = grandparent\nheartbeat = 3 s\n"])
    return save(name, COMMON, overlay, *rng.sample(PARTS, rng.randrange(4)), sweep, scenario=keys)


applied = []
for number in range(SEED, SEED + (150 if SLOW else 20)):
    rng = random.Random(number)
    sweep = rng.choice(["", "", "[sweep]\nnetwork.loss = 0 %, 10 %\n"])
    paths = [generate(rng, f"f{i}.ini", sweep) for i in range(rng.choice([2, 2, 3]))]
    applied.append(holds(f"generated files, seed {number}", paths, sum(rng.sample(OPTIONS, rng.randrange(3)), [])))
check(sum(applied) > len(applied) / 2, "most generated files are valid")

pair = [save("f0.ini", COMMON, TREE), save("f1.ini", COMMON, MESH)]
check(holds("a line break in an option", pair, ["--set=scenario.title=One\nTwo"]), "each file accepts it")


# ---- shipped scenarios
def rename_section(rng, text):
    names = re.findall(r"^\[(?!variant|case|plot|expect|metric)\S+ ([a-z]+)", text, re.M)
    shared = "".join(re.findall(r"^\[(?:sweep|case ).*\n(?:(?!\[).*\n)*", text, re.M))     # these must be equal
    names = [name for name in names if f".{name}" not in shared]
    return re.sub(rf"(?<=[ .\[(]){rng.choice(names)}\b(?![-=]| =)", "renamed", text) if names else text


def drop_section(rng, text):
    sections = re.findall(r"^\[(?:failure|variant|nodes|expect) .*\n(?:(?!\[).*\n)*", text, re.M)
    return text.replace(rng.choice(sections), "") if sections else text


def change_time(rng, text):
    lines = re.findall(r"^[a-z-]+ = \d+ ms", text, re.M) or [""]
    line = rng.choice(lines)
    return text.replace(line, line.replace(" ms", ".5 ms"))


shutil.copytree(ROOT / "topologies", "topologies")
shutil.copytree(ROOT / "scenarios", "scenarios", ignore=shutil.ignore_patterns("results", "papers", "verify"))
ONCE = ["--set=scenario.replications=1"]
QUICK = re.compile(r"^Time +(less than|about) 0\.[01]\d* s", re.M)
rng = random.Random(SEED)
shipped = sorted(Path("scenarios").rglob("*.ini"))
rng.shuffle(shipped)

applied = []
for path in shipped:
    if sum(applied) >= 10 and not SLOW:
        break
    if not QUICK.search(banyan("check", path, *ONCE).stdout):
        continue

    mutate = rng.choice([rename_section, rename_section, drop_section, change_time])
    paths = [str(path), write(str(path.with_name("mutant.ini")), mutate(rng, path.read_text("utf-8")))]
    applied.append(holds(f"{path} and its copy after {mutate.__name__}", rng.sample(paths, 2), ONCE))
check(sum(applied) >= 10, "enough mutations are valid")

check(holds("sections without keys", ["scenarios/ipc/mq-fast-messages.ini", "scenarios/ipc/amqp-consumer-crash.ini"],
            ONCE), "each of these files is valid")
end()
