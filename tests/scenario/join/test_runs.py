#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Joined files give the runs of each file alone, and so does joined.ini."""
import os
import re
import shutil
import subprocess
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal, query, text, write
from files import COMMON, CRASHES, MESH, TREE, runs, runs_of, save

ROOT = Path(HERE, "../../..").resolve()


def gives_runs_alone(what, names, *paths, options=()):
    alone = [rows for path in paths for rows in runs_of(path, *options).values()]
    joined = runs_of(*paths, *options)
    equal(list(joined), names, f"{what}: the names of the variants")
    check(all(alone) and list(joined.values()) == alone, f"{what}: the runs are those of the files alone")

    text("run", "scratch/joined.ini", *options, "-o", "again", "--fresh", "--format", "none", "-j", 1)
    check(runs("again") == joined, f"{what}: joined.ini gives them too")


tree, mesh = save("tree.ini", COMMON, TREE, CRASHES), save("mesh.ini", COMMON, MESH, CRASHES)
gives_runs_alone("two files", ["tree", "mesh"], tree, mesh)
written = Path("scratch/joined.ini").read_text("utf-8")
equal([written.count(line) for line in ("nodes = 30", "latency =", "fraction =", "[variant ")], [1, 1, 1, 2],
      "what the files share stands once")
gives_runs_alone("--set", ["mesh", "tree"], mesh, tree, options=("--set", "network.loss=5 %", "--seed", "7"))
gives_runs_alone("other ties", ["tree", "old"], tree,
                 save("old.ini", COMMON, TREE, scenario="replications = 2\nties = by-number\n"))

# The later [nodes] wins.  If [nodes root] stood outside the variants, [nodes all] would follow it.
ALL = "[nodes all]\nmembers = 0..29\nnetwork.upload = 100 kbit/s\n"
ROOT_SET = "[nodes root]\nmembers = 0..3\nnetwork.upload = 100 Mbit/s\n"
gives_runs_alone("the order of node sets", ["both", "root", "reversed"], save("both.ini", COMMON, TREE, ALL, ROOT_SET),
                 save("root.ini", COMMON, TREE, ROOT_SET), save("reversed.ini", COMMON, TREE, ROOT_SET, ALL))

VARIANTS = """[protocol]
kind = gossip
fanout = 2
[overlay]
kind = random-regular
degree = 6
nodes = 30
[variant push]
label = Push #2
[variant flood]
protocol.kind = flood
network.loss = 10 %
"""
gives_runs_alone("a file with variants", ["tree", "two-push", "two-flood"], tree, save("two.ini", COMMON, VARIANTS))

KINDS = "[sweep]\nprotocol.kind = gossip, flood\n"
gives_runs_alone("a swept kind", ["a-push", "a-flood", "b"], save("a.ini", COMMON, VARIANTS, KINDS),
                 save("b.ini", COMMON, MESH, KINDS))

HOSTS = "duration = 8 s\nreplications = 2\n"
PROCESSES = "[network]\nlatency = 10 ms\n[overlay]\nnodes = 3\n[process shop]\nnode = 0\n[process office]\nnode = 1\n"
calls = save("calls.ini", PROCESSES, "[rpc desk]\nserver = office\n[rpc-client orders]\nprocesses = shop\nrpc = desk\n",
             scenario=HOSTS)
queue = save("queue.ini", PROCESSES, "[queue inbox]\nnode = 2\n[producer orders]\nprocesses = shop\nto = inbox\n",
             "[consumer clerk]\nprocesses = office\nfrom = inbox\n", scenario=HOSTS)
gives_runs_alone("calls and a queue", ["calls", "queue"], calls, queue)

# ---- other directories.  Each has files of the same names, with other content.
WITH_FILES = """[network]
latency = matrix(data/delays.matrix, ms, rtt)   # a comment
[overlay]
kind = file
path = data/my links.edgelist
weights = data/weights.csv
[protocol]
kind = flood
[workload news]
kind = publish
size = empirical(data/sizes.txt)
interval = empirical(../gaps.csv, value = gap)
"""
write("gaps.csv", "number,gap\n1,100 ms\n2,300 ms\n")
for number, directory in enumerate(["first try", "second (new) #2"], 1):
    save(f"{directory}/study.ini", WITH_FILES)
    os.mkdir(f"{directory}/data")
    write(f"{directory}/data/delays.matrix", f"0 {number}0 30\n{number}0 0 40\n30 40 0\n")
    write(f"{directory}/data/my links.edgelist", "0 1\n1 2\n" + "0 2\n" * (number - 1))
    write(f"{directory}/data/weights.csv", f"node,weight\n0,1\n1,{number}\n2,5\n")
    write(f"{directory}/data/sizes.txt", f"{number} kB\n5 kB\n")
shutil.copytree("second (new) #2", "second try")
gives_runs_alone("relative paths", ["first-try", "second-try"], "first try/study.ini", "second try/study.ini")
gives_runs_alone("relative paths in one file", ["tree", "study"], tree, "second try/study.ini")
gives_runs_alone("a directory with punctuation", ["first-try", "second-new-2"], "first try/study.ini",
                 "second (new) #2/study.ini")

for directory, name in ("third, 50 %", "third-50-%"), ("4) fourth", "4-fourth"):
    shutil.copytree("second try", directory)
    gives_runs_alone(f"the directory {directory}", ["first-try", name], "first try/study.ini", f"{directory}/study.ini")

SWEPT = "[sweep]\nnetwork.latency = matrix(data/delays.matrix, ms, rtt), 5 ms\noverlay.path = data/my links.edgelist\n"
swept = [save(f"third, 50 %/{name}.ini", WITH_FILES, SWEPT) for name in ("left", "right")]
runs_of(*swept)
check(banyan("check", "scratch/joined.ini").returncode == 0, "joined.ini finds swept files behind a comma")

os.mkdir("elsewhere")
os.symlink(os.path.abspath("elsewhere"), "first try/linked")
text("run", "first try/study.ini", "second try/study.ini", "-o", "first try/linked/out", "--format", "none")
check(banyan("check", "first try/linked/out/joined.ini").returncode == 0, "joined.ini finds its files behind a link")

STUDIES = "first try/study.ini", "second try/study.ini"
for first in 0, 2:
    text("run", *STUDIES, "--set", f"scenario.first-replication={first}", "-o", f"part{first}", "--format", "none")
text("merge", "part0", "part2", "-o", "all/parts")
equal(runs_of("all/parts/joined.ini", "--replications", 4), runs("all/parts"), "merge writes joined.ini for its place")

for path in "x/one/s.ini", "y/one/s.ini", "y/two/s.ini", "y/t.ini":
    save(path, COMMON, TREE)
equal(list(runs_of("x/one/s.ini", "y/one/s.ini", "y/two/s.ini", "y/t.ini")), ["x-one-s", "y-one-s", "two", "t"],
      "equal names get as many directories as they need")

Path("from windows.ini").write_bytes(b"\xef\xbb\xbf" + Path(mesh).read_bytes().replace(b"\n", b"\r\n"))
gives_runs_alone("CRLF, and a blank in the name", ["tree", "from-windows"], tree, "from windows.ini")

# ---- a plug-in
write("mine.py", """import banyan
class Mine(banyan.Protocol):
    def publish(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, publication)
    def receive(self, sender, message):
        if self.deliver(message):
            self.publish(message)
""")
own = save("own/mine.ini", COMMON, MESH.replace("flood", "mine"), CRASHES)
if "without Python" in banyan("check", own, "--plugin", "mine.py").stderr:
    check(True, "a plug-in # SKIP this program has no bridge to Python")
else:
    equal(banyan("check", tree, own, "--plugin", "mine.py").stderr, "", "a plug-in changes no default of another file")
    gives_runs_alone("a plug-in", ["tree", "mine"], tree, own, options=("--plugin", "mine.py"))

    write("reader.py", """import banyan
class Reader(banyan.Protocol):
    table: str = ""
    def publish(self, publication):
        with open(self.table, encoding="utf-8") as file:
            self.send(self.neighbors[int(file.read())], publication)
    def receive(self, sender, message):
        self.deliver(message)
""")
    write("choice.txt", "1")
    reader = save("own/reader.ini", COMMON, MESH.replace("flood", "reader"), "table = choice.txt\n")
    gives_runs_alone("a plug-in's text", ["tree", "reader"], tree, reader, options=("--plugin", "reader.py"))

    write("own/choice.txt", "2")
    gives_runs_alone("a file of that name next to its scenario", ["tree", "reader"], tree, reader,
                     options=("--plugin", "reader.py"))

write("crash.c", """#include <stdio.h>
#include "failure/failure.h"
BANYAN_PLUGIN
typedef struct { char *list; unsigned node; } Config;
static const Param params[] = { { "list", PARAM_TEXT, offsetof(Config, list), NULL, 0, 0, "a file", NULL }, PARAM_END };
static void check(void *data, const Keys *keys)
{
    Config *config = data;
    const char *suffix = g_str_has_suffix(config->list, ".txt") ? "" : ".txt";
    g_autofree char *path = g_strconcat(keys_directory(keys), "/", config->list, suffix, NULL);
    g_autofree char *text = NULL;
    if (!g_file_get_contents(path, &text, NULL, NULL) || sscanf(text, "%u", &config->node) != 1)
        keys_fault(keys, "list", "cannot read %s", path);
}
static void plan(const void *config, FailureScope *scope)
{
    failure_node_down(scope, ((const Config *)config)->node, 0, 100 * SIM_S);
}
static const Failure listed = { .variant = { .name = "listed", .summary = "a test", .source = "a test", .check = check,
                                             .params = params, .config_size = sizeof(Config) }, .plan = plan };
const Failure *const banyan_failures[] = { &listed, NULL };
""")
glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../../sim", *glib,
                "crash.c", "-o", "crash.so"], check=True)
for what, lines in (("a plug-in that looks next to the scenario", "kind = listed\n"),
                    ("one that the sweep chooses", "[sweep]\nfailure.f.kind = crash, listed\n")):
    for directory, node in ("inner", 1), ("leaf", 29):
        save(f"{directory}/s.ini", COMMON, TREE, "[failure f]\nlist = node.txt\n", lines,
             "failure.f.at = 0 s\nfailure.f.nodes = 5\n" * ("sweep" in lines))
        write(f"{directory}/node.txt", f"{node}\n")
    gives_runs_alone(what, ["inner", "leaf"], "inner/s.ini", "leaf/s.ini", options=("--plugin", "./crash.so"))

# `merge` loads no plug-ins, so it cannot move their paths.
PLUGGED = ("--plugin", "./crash.so", "--format", "none")
text("run", "inner/s.ini", "leaf/s.ini", *PLUGGED, "-o", "part")
text("merge", "part", "-o", "merged")
text("run", "inner/s.ini", "leaf/s.ini", *PLUGGED, "-o", "merged")
text("run", "merged/joined.ini", *PLUGGED, "-o", "again", "--fresh")
check(runs("again") == runs("part"), "after `merge`, a run with the plug-in repairs joined.ini")

for listed, wanted in ("node.txt", 0), ("../inner/node.txt", 0), ("node", 1):
    for directory in "inner", "leaf":
        save(f"{directory}/s.ini", COMMON, TREE, f"[failure f]\nkind = listed\nlist = {listed}\n")
    said = banyan("check", "inner/s.ini", "leaf/s.ini", "--plugin", "./crash.so").stderr
    equal(len(re.findall(r"leaf/s.ini:\d+.*inner/s.ini", said)), wanted,
          f"with list = {listed}, a note comes only if no key leads the plug-in to its own directory")

# ---- the keys that all runs share
one = save("one.ini", COMMON, TREE, scenario="title = Tree #1\nseed = 5\nreplications = 2\nanswer = hops_mean\n")
other = save("other.ini", COMMON, MESH, scenario="title = A mesh\nreplications = 3\nanswer = duplicates, hops_mean\n")
joined = runs_of(one, other)
equal(dict(query("scratch")("SELECT key, value FROM meta WHERE key IN ('title', 'seed')")),
      {"title": "Tree #1 / A mesh", "seed": "5"}, "the titles are joined, and the only seed holds")
check("answer = hops_mean, duplicates\n" in Path("scratch/joined.ini").read_text("utf-8"), "the answers are joined")
check(joined["one"] == runs_of(one, "--replications", 3)["default"]
      and joined["other"] == runs_of(other, "--seed", 5)["default"], "the largest number of replications holds")


# ---- shipped scenarios, split without Banyan's help
def sections_of(path):
    sections = {}
    for line in Path(path).read_text("utf-8").splitlines():
        if line.startswith("["):
            keys = sections[line[1:line.index("]")]] = {}
        elif re.match(r"[^#\s].*=", line):
            key, value = line.split("=", 1)
            keys[key.strip()] = value.strip()
    return sections


def split(path):
    sections = sections_of(path)
    for title in (title for title in sections if title.startswith("variant ")):
        own = {name: dict(keys) for name, keys in sections.items() if not name.startswith(("variant ", "expect "))}
        for key, value in sections[title].items():
            parts = re.fullmatch(r"(nodes)\.([^.]+)\.(.+)|([^.]+)(?:\.(.+))?\.([^.]+)", key)
            if parts:
                kind, name, last = parts.groups()[:3] if parts[1] else parts.groups()[3:]
                own.setdefault(f"{kind} {name}" if name else kind, {})[last] = value

        lines = [line for name, keys in own.items() for line in [f"[{name}]", *map(" = ".join, keys.items())]]
        part = write(f"{os.path.dirname(path)}/{title.split()[1]}.ini", "\n".join(lines))

        # A variant that changes a kind drops the keys of the other kind.
        foreign = re.findall(r":(\d+): .*: unknown key", banyan("check", part).stderr)
        yield write(part, "\n".join(line for number, line in enumerate(lines, 1) if str(number) not in foreign))


shutil.copytree(ROOT / "topologies", "topologies")
SAMPLE = ["real-topology", "latency-matrix", "same-graph", "multicast-group"]
QUICK = re.compile(r"^Variants.*^Time +(less than|about) 0\.\d+ s", re.M | re.S)     # test_shipped.c has the others
shipped = [path.relative_to(ROOT) for path in sorted(ROOT.glob("scenarios/**/*.ini")) if SLOW or path.stem in SAMPLE]
once = ("--set", "scenario.replications=1")
for path in shipped:
    # A part may have the name of another scenario, and replace it.
    shutil.copytree(ROOT / "scenarios", "scenarios", ignore=shutil.ignore_patterns("results"), dirs_exist_ok=True)
    if SLOW and ("papers" in path.parts or "verify" in path.parts or not QUICK.search(banyan("check", path).stdout)):
        continue
    banyan("run", path, *once, "-o", "original", "--fresh", "--format", "none")
    original = list(runs("original").values())
    check(len(original) > 1 and list(runs_of(*split(str(path)), *once).values()) == original,
          f"{path}, split and joined, gives the runs of the original")

end()
