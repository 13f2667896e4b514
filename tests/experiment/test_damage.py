#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""With one table of results.db damaged, each command gives its usual output, or an error that names the file."""
import pathlib
import shutil

from lab import SLOW, banyan, check, end, query, text, write

SCENARIO = write("two.ini", """[scenario]
ties = by-number
cost-window = run
replications = 2
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 2
nodes = 12
[workload news]
kind = publish
publications = 4
[failure middle]
kind = crash
nodes = 1
at = 1.5 s
[record]
messages = yes
[variant tree]
protocol.kind = tree
[variant flood]
protocol.kind = flood
""")
COMMANDS = [["run", SCENARIO, "-o", "hurt", "-j", 1], ["compare", "hurt"], ["why", "hurt", "-j", 1],
            ["merge", "hurt", "-o", "merged"],
            ["run", SCENARIO, "-o", "hurt", "-j", 1, "--update", "--replications", 3]]
DRAWING = [["plot", "hurt"], ["report", "hurt"]]
if SLOW:
    COMMANDS += DRAWING
QUICK_TABLES = ("meta", "run", "remark", "run_length", "traffic", "event_block")


def damage(page):
    """Afterwards, the first byte of the page names no kind of page."""
    with pathlib.Path("hurt/results.db").open("r+b") as file:
        file.seek((page - 1) * PAGE_SIZE)
        file.write(b"\x7f")


def is_refused(done):
    return done.returncode in (1, 2) and "results.db: database disk image is malformed; move it away" in done.stderr


def outcome(command, page=None):
    """Runs a command on a copy of the results, in which `page` is damaged."""
    for directory in ("hurt", "merged"):
        shutil.rmtree(directory, ignore_errors=True)
    shutil.copytree("good", "hurt")
    if page:
        damage(page)
    return banyan(*command)


text("run", SCENARIO, "-o", "good", "-j", 1)
(PAGE_SIZE,), = query("good")("PRAGMA page_size")
PAGES = [(name, page) for name, page in query("good")("SELECT name, rootpage FROM sqlite_master WHERE rootpage > 0")
         if SLOW or name in QUICK_TABLES]

for command in COMMANDS:
    usual = outcome(command)
    refused, wrong = [], []
    for name, page in PAGES:
        done = outcome(command, page)
        if is_refused(done):
            refused.append(name)
        elif (done.returncode, done.stdout) != (0, usual.stdout):
            wrong.append(f"{name}: status {done.returncode}\n{done.stdout}{done.stderr}")
    check(usual.returncode == 0 and "run" in refused and not wrong, " ".join(map(str, command)),
          "\n".join([usual.stderr, f"refused: {refused}", *wrong]))

for command in DRAWING:
    done = outcome(command, dict(PAGES)["run"])
    check(is_refused(done), f"{command[0]} refuses damaged runs", done.stderr)

# The other commands that store runs read only their own, when they resume.
GOAL = ("[scenario]\nreplications = 2\ndrain = 100 ms\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 3\n"
        "[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n"
        "[expect most]\nmetric = delivery_ratio\nop = ge\nvalue = 50 %\n")
ONE, SWEEP = write("one.ini", GOAL), write("sweep.ini", GOAL + "[sweep]\nnetwork.latency = 10 ms, 20 ms\n")
for command in (["tune", SWEEP, "-j", 1], ["choose", ONE, "-j", 1], ["sensitivity", ONE, "-j", 1],
                ["verify", ONE, "--replications", 1]):
    shutil.rmtree("hurt")
    banyan(*command, "-o", "hurt")
    (page,), = query("hurt")("SELECT rootpage FROM sqlite_master WHERE name = 'run'")
    damage(page)
    done = banyan(*command, "-o", "hurt")
    check(is_refused(done), f"{command[0]} refuses damaged runs", done.stderr)
end()
