# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes that mean nothing change no result, or the screen names the special node."""
import math
import os
import random
import statistics
import subprocess

from lab import HERE, SLOW, banyan, check, end, equal, query, text, write

VARIED = "[network]\nlatency = uniform(10 ms, 100 ms)\n"
CONSTANT = "[network]\nlatency = 50 ms\n"
NEWS = "[workload news]\nkind = publish\npublications = 1\n"
TREE = "[protocol]\nkind = tree\n"


def head(replications: int) -> str:
    return f"[scenario]\nreplications = {replications}\n"


def run(scenario: str, *options: str) -> str:
    """Returns the screen, with single blanks."""
    done = banyan("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1, *options)
    if done.returncode:
        raise SystemExit(scenario + done.stderr)
    return " ".join((done.stdout + done.stderr).split())


def values(metric: str, variant: str = "default") -> list[float]:
    rows = query("out")("SELECT value FROM metric JOIN run ON id = run WHERE name = ? AND variant = ? "
                        "ORDER BY point, replication", metric, variant)
    return [value for value, in rows]


def agree(one: list[float], other: list[float]) -> bool:
    """True if the means differ by less than four standard errors."""
    error = math.sqrt(statistics.variance(one) / len(one) + statistics.variance(other) / len(other))
    return abs(statistics.mean(one) - statistics.mean(other)) <= 4 * error + 1e-9


def check_agree(metric: str, one: str, other: str, what: str) -> None:
    a, b = values(metric, one), values(metric, other)
    print(f"# {metric}: {one} {statistics.mean(a):.4g}, {other} {statistics.mean(b):.4g}")
    check(agree(a, b), what)


def phases(starts: list[float], publications: int) -> str:
    return "".join(f"[workload p{i}]\nkind = publish\nsize = 20 kB\ninterval = 250 ms\nstart = {start} s\n"
                   f"publications = {publications}\n" for i, start in enumerate(starts))


def consecutive_workloads() -> None:
    trees = (f"{VARIED}upload = 5 Mbit/s\n[overlay]\nnodes = 64\n"
             "[variant scribe]\noverlay.kind = pastry\nprotocol.kind = scribe\n"
             "[variant upload-tree]\noverlay.kind = upload-tree\nprotocol.kind = tree\n")
    results = []
    for workloads in phases([0], 80), phases([0, 5, 10, 15], 20):
        run(head(2) + "ties = by-number\n" + trees + workloads)
        results.append([values(metric, variant) for metric in ("delivery_ratio", "latency_p50_ms")
                        for variant in ("scribe", "upload-tree")])
    equal(results[1], results[0], "four consecutive sections give the results of one")

    # A stream has 640 kbit/s, and children get 80 % of 5 Mbit/s.  The root sends each publication to its children.
    tree = f"{CONSTANT}upload = 5 Mbit/s\n[overlay]\nkind = upload-tree\nnodes = 7\n{TREE}"
    for starts, hops in ([0, 5, 10], 1), ([0, 4.75, 9.5], 1), ([0, 4, 8], 2), ([0, 0, 0, 2, 20], 6):
        run(head(1) + tree + phases(starts, 20))
        equal(values("hops_max"), [hops], f"streams that start at {starts} s leave room for a tree of depth {hops}")

    # The buffer holds 30 s: 120 publications of one stream.
    recovering = f"{CONSTANT}[overlay]\nkind = star\nnodes = 3\n{TREE}recover = yes\n"
    for starts, publications, buffer in (([0], 960, 120), ([0, 60, 120, 180], 240, 120), ([0, 20, 40], 80, 120),
                                         ([0, 5, 10, 15], 20, 80), ([0, 50], 240, 240)):
        said = text("check", write("s.ini", head(1) + recovering + phases(starts, publications)))
        check(f"buffer = {buffer}" in said, f"streams that start at {starts} s get a buffer of {buffer}", said)


def low_numbers_are_no_parents() -> None:
    mesh = (f"{VARIED}[overlay]\nkind = random-regular\nnodes = 200\ndegree = 8\n{TREE}{NEWS}"
            "[failure crash]\nkind = crash\n[variant low]\nfailure.crash.nodes = 1..20\n"
            "[variant high]\nfailure.crash.nodes = 180..199\n[variant random]\nfailure.crash.count = 20\n")
    run(head(60) + mesh)
    check_agree("delivery_ratio", "low", "high", "crashes of low and high numbers do equal harm")
    check_agree("delivery_ratio", "low", "random", "and so do random ones")

    run(head(60) + "ties = by-number\n" + mesh)
    by_number = values("delivery_ratio", "low")
    check(not agree(by_number, values("delivery_ratio", "high")), "unless ties go by number")


def uploads_stay_with_their_nodes() -> None:
    """The root can serve 2 children, nodes 5 and 9 can serve 9 each, and the other 18 nodes none."""
    run(f"{head(3)}{CONSTANT}upload = 500 kbit/s\n{NEWS}{TREE}[overlay]\nkind = upload-tree\nnodes = 21\n"
        "rate = 1 Mbit/s\nuse = 100 %\n[nodes root]\nmembers = 0..0\nnetwork.upload = 2 Mbit/s\n"
        "[nodes fast]\nmembers = 5, 9\nnetwork.upload = 9 Mbit/s\n")
    equal(values("messages[nodes.fast]"), [18] * 3, "the fast nodes of an upload-tree are the parents")


def low_members_are_not_served_first() -> None:
    run(f"{head(20)}{CONSTANT}upload = 1 Mbit/s\n{NEWS}group = g\n[overlay]\nkind = complete\nnodes = 30\n"
        "[protocol]\nkind = unicast\n[group g]\nmembers = 1..20\n[nodes low]\nmembers = 1..10\n")
    check(agree(values("latency_mean_ms[nodes.low]"), values("latency_mean_ms")),
          "the low numbers of a group wait as long for the uplink as all")


def lines_of_a_file() -> None:
    def compare(links: list[str], shuffled: list[str], crashed: str, network: str) -> None:
        write("a.csv", "\n".join(["source,target", *links, ""]))
        write("b.csv", "\n".join(["source,target", *shuffled, ""]))
        run(f"{head(100)}{network}[overlay]\nkind = file\n{TREE}{NEWS}source = s\n[failure crash]\nkind = crash\n"
            f"nodes = {crashed}\n[variant a]\noverlay.path = a.csv\n[variant b]\noverlay.path = b.csv\n")
        for metric in "delivery_ratio", "latency_mean_ms":
            check_agree(metric, "a", "b", f"the order of {len(links)} lines does not change {metric}")

    # Node c is below the crashed node in half of the runs, which then deliver 50 %.
    compare(["s,a", "s,b", "a,c", "b,c"], ["s,b", "s,a", "a,c", "b,c"], "a", CONSTANT)
    check(abs(statistics.mean(values("delivery_ratio", "a")) - 0.75) < 4 * 0.025, "the diamond delivers 75 %")

    names = ["s"] + [f"n{chr(97 + i // 8)}{chr(97 + i % 8)}" for i in range(1, 64)]
    cube = [f"{names[v]},{names[v | 1 << bit]}" for v in range(64) for bit in range(6) if not v >> bit & 1]
    compare(cube, random.Random(1).sample(cube, len(cube)), ", ".join(names[1:4]), CONSTANT + "upload = 1 Mbit/s\n")


def node_0_is_no_centre() -> None:
    for overlay, protocol, metric in ("nice", "nice", "latency_p50_ms"), ("narada", "reverse-path", "delivery_ratio"):
        run(f"{head(40 if SLOW else 10)}{CONSTANT}[overlay]\nkind = {overlay}\nnodes = {100 if SLOW else 50}\n"
            f"[protocol]\nkind = {protocol}\n[workload news]\nkind = publish\n"
            f"[variant first]\n[variant last]\nworkload.news.source = {99 if SLOW else 49}\n")
        check_agree(metric, "first", "last", f"node 0 is an ordinary source in {overlay}")


def roots_are_named() -> None:
    paths = f"{head(1)}{VARIED}{TREE}[overlay]\nkind = shortest-path-tree\n"
    generated = f"{paths}degree = 6\nnodes = 100\n{NEWS}"
    check("rooted at" not in run(generated), "a root that is the source is not named")
    said = run(generated + "[sweep]\nworkload.news.source = 0, 99\n")
    check("rooted at node 0" in said, "it is named if a sweep point has another source", said)

    write("g.csv", "source,target\nzurich,oslo\noslo,rome\n")
    said = run(f"{paths}mesh = file\npath = g.csv\n{NEWS}source = rome\n")
    check("rooted at node zurich" in said, "the root of a file has its name", said)

    said = run(f"{head(1)}{VARIED}{TREE}{NEWS}source = 5\n[overlay]\nnodes = 10\n[variant mesh]\noverlay.kind = ring\n"
               "[variant given]\noverlay.kind = kary-tree\noverlay.arity = 2\n")
    check(said.count("rooted at") == 1 and "per node; rooted at node 0" in said, "a mesh has no root", said)


def dead_contacts_are_named() -> None:
    split = (f"{head(12)}duration = 300 s\n{VARIED}[protocol]\nkind = flood\n"
             "[workload news]\nkind = publish\nsource = 7\ninterval = 2 s\npublications = 140\n"
             "[failure crash]\nkind = crash\nat = 1 s\nnodes = 0\n"
             "[failure split]\nkind = partition\nnodes = 20..31\nat = 10 s\nuntil = 200 s\n"
             "[overlay]\nkind = hyparview\nnodes = 32\n")
    said = run(split + "rejoin = 30 s\n")
    check("through node 0, which is down; set contact" in said and "rejoin =" not in said.partition("Next:")[2],
          "the note names the dead contact, and not the key that is set", said)
    said = run(split + "rejoin = 30 s\ncontact = 0\n")
    check("node 0, which is down" in said and "set contact" not in said, "nor a contact that is set", said)

    split = split.replace("nodes = 0\n", "nodes = 14\n")
    said = run(split + "rejoin = 1 h\n")
    check("repairs this with rejoin = 1 h" in said and "30 s" not in said, "a slow repair needs a longer run", said)
    said = run(split)
    check("rejoin = 30 s" in said and "is down" not in said, "a missing key is advised", said)


def order_of_the_scenario() -> None:
    sections = [
        ["[scenario]", "replications = 2", "settle = 10 s"],
        ["[network]", "latency = 20 ms", "upload = 5 Mbit/s", "loss = 2 %"],
        ["[overlay]", "nodes = 40"],
        ["[workload a]", "kind = publish", "size = 10 kB", "interval = 300 ms"],
        ["[workload b]", "kind = publish", "source = 9", "start = 2050 ms"],
        ["[failure x]", "kind = crash", "fraction = 10 %", "at = 1 s", "recover-after = 2 s"],
        ["[failure y]", "kind = crash", "count = 3", "at = 3 s"],
        ["[variant tree]", "overlay.kind = upload-tree", "protocol.kind = tree", "protocol.repair = backup"],
        ["[variant hybrid]", "overlay.kind = random-regular", "overlay.degree = 4", "protocol.kind = plumtree"],
        ["[variant nice]", "overlay.kind = nice", "protocol.kind = nice"],
    ]
    results = []
    for scenario in sections, [section[:1] + section[:0:-1] for section in reversed(sections)]:
        run("".join(line + "\n" for section in scenario for line in section))
        results.append(set(query("out")("SELECT variant, replication, name, value FROM metric JOIN run ON id = run "
                                        "WHERE name NOT IN ('wall_s', 'events_per_s')")))
    equal(results[0] ^ results[1], set(), "the order of sections, keys and variants changes no number")


def definitions_stay() -> None:
    def latencies(scenario: str, ties: str) -> list[float]:
        run(f"{head(4)}ties = {ties}\n{scenario}")
        return values("latency_mean_ms") + values("delivery_ratio")

    for shape in "kary-tree\narity = 3\nnodes = 30", "binomial-tree\norder = 5":
        scenario = (f"{VARIED}upload = 1 Mbit/s\n[overlay]\nkind = {shape}\n{TREE}{NEWS}"
                    "[failure crash]\nkind = crash\nnodes = 2\n")
        equal(latencies(scenario, "random"), latencies(scenario, "by-number"), f"{shape.split()[0]} keeps its results")

    for shape in "degree-bounded-tree\nmesh = complete\ndegree = 3", "random-tree":
        fixed = f"{CONSTANT}{TREE}{NEWS}[overlay]\nkind = {shape}\nnodes = 30\nseed = 5\n"
        said = run(f"{head(8)}{fixed}[failure crash]\nkind = crash\nnodes = 3..9\n", "--strict")
        equal(len(set(values("delivery_ratio"))), 1, f"[overlay] seed fixes the ties of {shape.split()[0]}")
        check("no effect" not in said, "and has an effect", said)


def plug_ins() -> None:
    glib = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
    subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../../sim",
                    *glib, f"{HERE}/own_ties.c", "-o", "own.so"], check=True)

    run(f"{head(1)}{CONSTANT}{NEWS}[overlay]\nkind = ring\nnodes = 10\n[protocol]\nkind = own\nties = 2\n",
        "--plugin", "./own.so", "--strict")
    equal(values("hops_max"), [2], "a plug-in keeps its own key `ties`")


consecutive_workloads()
low_numbers_are_no_parents()
uploads_stay_with_their_nodes()
low_members_are_not_served_first()
lines_of_a_file()
node_0_is_no_centre()
roots_are_named()
dead_contacts_are_named()
order_of_the_scenario()
definitions_stay()
plug_ins()
end()
