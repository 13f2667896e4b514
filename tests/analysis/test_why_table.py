# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen, the figure and the advice with which `banyan why` begins."""
import re
from pathlib import Path
from typing import Any

from lab import HERE, NETWORK, ask, check, end, equal, run, says, text, write

CRASH = "[failure c]\nkind = crash\nfraction = 25 %\nat = 2 s\n"
RIDERS = "[failure r]\nkind = free-rider\nfraction = 30 %\nspare = source\n"
SPLIT = "[failure p]\nkind = partition\nfraction = 30 %\nspare = none\nat = 2 s\nuntil = 4 s\n"
TREE = "kary-tree\narity = 3"
MESH = "random-regular\ndegree = 3"
REPAIRED = "tree\nrepair = grandparent"


def case(name: str) -> str:
    return f"{HERE}/why/{name}.ini"


def scenario(overlay: str, protocol: str, more: str = "", network: str = "", settings: str = "") -> str:
    return write("s.ini", "[scenario]\nreplications = 10\nties = by-number\ncost-window = run\nsettle = 5 s\n"
                 f"{settings}\n[network]\n"
                 f"latency = uniform(10 ms, 100 ms)\n{network}\n[overlay]\nnodes = 40\nkind = {overlay}\n"
                 f"[protocol]\nkind = {protocol}\n[workload w]\nkind = publish\npublications = 30\n"
                 f"interval = 500 ms\nsize = 1 kB\n{more}")


def labels(svg: str) -> set[str]:
    return set(re.findall(r">([^<>]+)<", svg))


def first_screen() -> None:
    lines = text("why", case("student"), "-o", "figure").partition("\n\n")[2].splitlines()
    ratios = dict(run(case("student"))("SELECT variant, avg(value) FROM outcome WHERE metric = 'delivery_ratio' "
                                       "GROUP BY 1"))
    missed = 100 * (1 - ratios["tree"])
    equal([lines[5].split(), lines[7].split()],
          [["cause", "tree", "mesh"], f"no working path from the source {missed:.1f} 0.0".split()],
          "the table follows the set-up, and has the mean of `run`")
    check("Mean of 10 runs" in lines[1] and "nodes and links" not in str(lines[:-2]), "it lists no nodes", lines)

    wanted = {"tree", "mesh", "no working path from the source", f"{missed:.1f}"}
    check(wanted <= labels(Path("figure/why.svg").read_text()), "the figure has a bar for each variant")
    setup, _, answer = text("why", "out").partition("\n\n")
    equal(setup, text("compare", "out").partition("\n\n")[0], "stored results have the set-up of the other screens")
    equal(answer.splitlines()[:10], lines[:10], "stored results give the same table")
    text("report", "out")
    figure = Path("out/report.html").read_text().partition('data-name="why"')[2].partition("</figure>")[0]
    check(wanted <= labels(figure), "the report includes the figure")

    run(case("student"), "--set", "failure.crashes.fraction=0", "--replications", 2)
    text("report", "out")
    check('data-name="why"' not in Path("out/report.html").read_text(), "but not without a miss")
    says(0, "No delivery was missed in 2 runs of each variant.", "the stored runs are repeated", "why", "out")

    for name in "crashes", "partition-and-loss", "overload", "dynamic-overlays":
        lines = text("why", write("s.ini", Path(case(name)).read_text()), "-o", "figure").splitlines()
        check(max(map(len, lines)) <= 80, f"{name} fits into 80 columns", "\n".join(lines))


def many_variants() -> None:
    """The source reaches the first of the three other nodes, and a second one has crashed."""
    names = [f"variant-{number}" for number in range(8)]
    file = write("many.ini", f"{NETWORK}[scenario]\nreplications = 1\n[overlay]\nkind = chain\nnodes = 4\n"
                 "[protocol]\nkind = flood\n[workload w]\nkind = publish\n[failure c]\nkind = crash\nnodes = 2\n" +
                 "".join(f"[variant {name}]\nnetwork.latency = {i + 1} ms\n" for i, name in enumerate(names)))
    lines = text("why", file).splitlines()
    headings = [line.split()[1:] for line in lines if line.startswith("cause ")]
    cells = [line.split()[3:] for line in lines if line.startswith("missed in total")]
    check(len(headings) > 1 and max(map(len, lines)) <= 80, "a table that is too wide continues below", lines)
    equal((sum(headings, []), sum(cells, [])), (names, ["50.0"] * 8), "with its row labels, and all variants")


def long_times() -> None:
    file = write("slow.ini", "[scenario]\nreplications = 1\ndrain = 2 h\n[network]\nlatency = 2545 s\n[overlay]\n"
                 "kind = chain\nnodes = 2\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
    says(0, "propagation 42 min 25 s 42 min 25 s", "where nothing is missed, the latency is explained", "why", file)
    says(0, "propagation 42 min 25 s", "also if it meets a deadline", "why", file, "--set=scenario.deadline=1 h")


def chosen_variant() -> None:
    says(0, "The nodes and links behind", "--variant lists the nodes of one run",
         "why", case("student"), "--variant", "tree")
    answer = ask("why", case("crashes"), "--variant", "mesh")
    equal((answer["variant"], [column["variant"] for column in answer["mechanisms"]], answer["missed"] > 0),
          ("mesh", ["mesh"], True), "and takes a run of this variant that has misses")
    says(2, "did you mean 'mesh'", "an unknown variant", "why", case("student"), "--variant", "mesk")
    says(2, "remove one of them", "--variant with --only", "why", case("student"),
         "--variant", "mesh", "--only", "mesh:0:0")

    runs = ask("why", case("crashes"), "--only", "gossip:0:3")["mechanisms"][0]["runs"]
    equal(runs, ask("why", case("crashes"))["mechanisms"][4]["runs"][3:4], "--only classifies just its run")


def large_runs() -> None:
    """A flood of one publication over 1,001 complete nodes has 1,000,000 messages."""
    file = write("large.ini", f"{NETWORK}[overlay]\nkind = complete\nnodes = 1001\n[protocol]\nkind = flood\n"
                 "[workload w]\nkind = publish\npublications = 5\n[failure c]\nkind = partition\nnodes = 1\n"
                 "[scenario]\nreplications = 10\n")
    says(0, "only the first of 10 runs", "runs with many events are not repeated ten times", "why", file)


def stories() -> None:
    says(0, "the overlay has no path from the source", "a disconnected overlay is not blamed on the protocol",
         "why", case("overlay-disconnected"), "--variant", "default")

    answer = ask("why", case("settled-churn"))
    placed = sum(culprit["missed"] for culprit in answer["culprits"])
    check(placed >= 0.95 * answer["missed"] > 0, "after settling, misses are placed at nodes that were down", answer)

    story = answer["story"]
    rows = run(case("settled-churn"), "--replications", 1, "--set", "record.deliveries=yes")
    (last,), = rows("SELECT max(publication) FROM delivery WHERE node = ? AND publication < ?", story["node"],
                    story["publication"])
    senders = dict(rows("SELECT node, sender FROM delivery WHERE publication = ?", last))
    equal([senders.get(node) for node in story["path"][1:]], story["path"][:-1],
          "the story follows the path of the node's last delivery")


def column(file: str, *words: str) -> Any:
    return ask("why", file, "-j", 1, *words)["mechanisms"][0]


def follow(kind: str, wanted: list[str], file: str) -> None:
    before = column(file)
    remedies = [remedy for remedy in before["remedies"] if remedy["mechanism"] == kind]
    check(before["shares"][kind] > 0 and [remedy["advice"] for remedy in remedies] == wanted,
          f"{kind}: the advice is {wanted}", before)
    for remedy in remedies:
        after = column(file, "--set", remedy["set"])["shares"]
        check(after[kind] < 0.75 * before["shares"][kind] and sum(after.values()) < sum(before["shares"].values()),
              f"{remedy['set']} shrinks it, and the sum", f"{before['shares']}\n{after}")


def advice() -> None:
    repair, recover, degree = "set repair = grandparent", "set recover = yes", "raise degree"
    connect = "set over = connection"
    follow("no_path", [repair], scenario(TREE, "tree", CRASH))
    follow("no_path", [degree], scenario(MESH, "flood", CRASH))
    follow("no_path", [degree], scenario("erdos-renyi\ndegree = 2", "tree"))
    follow("no_path", ["raise edges"], scenario("barabasi-albert\nedges = 1", "flood", CRASH))
    follow("repairing", ["shorten timeout", recover], scenario(TREE, REPAIRED, CRASH.replace("2 s", "12 s")))
    follow("repairing", ["shorten timeout", recover], scenario(TREE, REPAIRED, CRASH))
    follow("repairing", [recover, degree], scenario(MESH, "tree\nrepair = neighbor", CRASH))
    follow("repairing", ["shorten timeout", "shorten heartbeat"],
           scenario("pastry", "scribe", CRASH, "crashed-nodes = reset\nconnection-timeout = 30 s"))
    follow("never_sent", ["set repair = neighbor", degree], scenario("random-regular\ndegree = 6", "tree", CRASH))
    follow("never_sent", ["raise fanout"], scenario("complete", "gossip\nfanout = 2"))
    follow("never_sent", ["raise k"], scenario("complete", "rumour\nk = 1"))
    follow("lost", [recover, connect], scenario(TREE, "tree", network="loss = 5 %"))
    follow("lost", [degree, connect], scenario(MESH, "flood", network="loss = 30 %"))
    follow("lost", ["raise fanout", connect], scenario("complete", "gossip\nfanout = 4", network="loss = 30 %"))
    follow("held_back", [degree], scenario(MESH, "flood", RIDERS))
    follow("dropped", ["raise upload"], scenario(TREE, "tree", network="upload = 30 kbit/s\nqueue = 3 kB"))
    follow("partition", [recover], scenario(TREE, REPAIRED, SPLIT))
    follow("run_ended", ["raise drain"], scenario(TREE, "tree", settings="drain = 100 ms"))
    follow("run_ended", ["raise duration"], scenario(TREE, "tree", settings="duration = 14.6 s"))

    follow("partition", [], scenario(TREE, REPAIRED, SPLIT.replace("until = 4 s\n", "")))
    follow("partition", [], scenario(MESH, "flood", SPLIT))

    # A flatter tree has fewer free riders on each path, but no repair replaces one.
    flatter = column(scenario("random-regular\ndegree = 6", "tree", RIDERS))["remedies"]
    equal([remedy["advice"] for remedy in flatter], [degree], "held_back: only a flatter tree helps")


first_screen()
many_variants()
long_times()
chosen_variant()
large_runs()
stories()
advice()
end()
