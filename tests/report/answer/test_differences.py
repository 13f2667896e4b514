# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer names what differs.  Unless a test says otherwise, a chain of three nodes floods ten publications."""
import shutil

from answer_reader import numbers, read
from by_hand import scenario
from lab import banyan, check, end, equal, text, write

STAR_AND_CASCADE = ("[overlay] nodes = 13; [protocol] kind = tree; [variant star] overlay.kind = star; "
                    "[variant cascade] overlay.kind = kary-tree; overlay.arity = 3; ")
CALLS = ("[scenario]; replications = 6; duration = 60 s; [network]; latency = 1 ms; [overlay]; nodes = 3; "
         "[process client]; node = 0; [process server]; count = 2; node = 1..2; [rpc api]; server = server; "
         "semantics = at-least-once; [rpc-client c]; processes = client; rpc = api; calls = 50; loop = open; ")


def page(path):
    shutil.rmtree("out", ignore_errors=True)
    return text("compare", path, "-o", "out", "-j", 1, "--format", "md", "--details")


def lines(sections):
    answer = read(page(scenario(sections)))
    return {**answer.conditions, **dict(line for point in answer.points for line in point.lines)}


def of_calls(sections):
    return read(page(write("calls.ini", (CALLS + sections).replace("; ", "\n"))))


def burdens():
    equal(numbers(lines(STAR_AND_CASCADE)["Busiest node"]), [3, 12], "the root of a star sends all 12 copies")
    check("Busiest node" not in lines(STAR_AND_CASCADE + "[scenario] answer = hops_max"), "`answer` replaces that line")
    check("Busiest node" not in lines(STAR_AND_CASCADE.replace("arity = 3", "arity = 10")), "12 and 10 are too close")

    said = lines("[overlay] nodes = 6; [variant chain] [variant all] overlay.kind = complete")
    check(not {"Busiest node", "Duplicates"} & set(said), "a cost of 1 against 5 shows the rest", said)

    write("sites.csv", "node,site\n0,a\n1,b\n2,b\n3,b\n")
    said = lines("[overlay] nodes = 4; node-table = sites.csv; [network] sites = column(site); [variant chain] "
                 "[variant star] overlay.kind = star")
    once, thrice = numbers(said["Sites"])
    equal(thrice / once, 3, "a chain crosses to the other site once, and a star for each of its three nodes")


def burdens_of_packets():
    """A packet is only a part of a copy.  The roots send ten publications of 1 kB to 3 and to 12 children."""
    said = lines(STAR_AND_CASCADE + "workload.w.packets = 10")["Busiest node"]
    check(numbers(said) == [30, 120] and "kB" in said, "the busiest node is judged by its bytes", said)

    said = lines("[overlay] nodes = 6; [variant all] overlay.kind = complete; "
                 "[variant ring] overlay.kind = ring; workload.w.packets = 20")
    check("Duplicates" not in said, "2 spare copies in 40 packets are not more than 20 whole ones", said)


def executions():
    said = dict(of_calls("[variant one]; [variant both]; rpc-client.c.spread = all").points[0].lines)
    equal(numbers(said["Server work"]), [50, 100], "two servers execute each call")
    check("Not proven" not in said["Server work"], "which is proven", said)

    said = dict(of_calls("[variant few]; [variant many]; rpc-client.c.calls = 25").points[0].lines)
    check("Server work" not in said, "twice the calls explain twice the executions", said)


def fewest_duplicates_by_failing():
    """With 30 % loss, an attempt succeeds in 49 % of the cases.  Only an interval below the deadline repeats it."""
    answer = of_calls("deadline = 1 s; [variant lossy]; network.loss = 30 %; [sweep]; "
                      "rpc-client.c.retry-interval = 1 ms, 50 ms, 2 s; [plot p]; x = rpc-client.c.retry-interval; "
                      "y = rpc_repeated_effects")
    said = " ".join(answer.text.split())
    check("best at 50 ms" in said and "completes less at 2 s" in said, "no duplicates by failing are not best", said)


def borders():
    """The copies need 1 and 2 hops in the chain, and 1 in the star."""
    study = ("[scenario] deadline = 100 ms; [variant chain] [variant star] overlay.kind = star; "
             "[sweep] network.latency = ")
    said = read(page(scenario(study + "10 ms, 40 ms, 70 ms"))).blocks[0].lines
    check(said["chain"].endswith("at least 99 % up to 40 ms") and said["star"].endswith("at least 99 % throughout"),
          "each series says up to where it delivers 99 %", said)

    said = read(page(scenario(study + "70 ms, 200 ms"))).blocks[0].lines
    check(said["chain"].endswith("never 99 %"), "or that it never does", said)
    check("99 %" not in " ".join(read(page(scenario(study + "150 ms, 200 ms"))).blocks[0].lines.values()),
          "but only if one crosses that level")


def claims():
    study = ("[variant chain] [variant star] overlay.kind = star; [case near] [case far] network.latency = 50 ms; "
             "[expect claim] metric = hops_max; op = le; value = 1; of = ")
    goal = "; [expect quick] metric = latency_max_ms; op = le; value = 70 ms"
    check("Failed: claim" in page(scenario(study + "chain")), "a claim that fails is named")
    check("claim" not in page(scenario(study + "star")), "one that holds is not")

    said = " ".join(page(scenario(study + "chain" + goal)).split())
    check("| chain | 2 missed | 100 missed in far |" in said and "Failed:" not in said,
          "beside a goal, it stands in the table of goals, and only there", said)

    for options in [], ["--set", "case=far"]:
        paths = (scenario(f"{study}{variant}; where = case=near, case=far") for variant in ("star", "chain"))
        equal([banyan("run", path, "-o", "out", "--fresh", *options).returncode for path in paths], [0, 3],
              f"where can list two values of a key {options}")


def unequal_middle_case():
    write("three.edges", "0 1\n0 2\n")
    study = ("[variant chain] [variant given] overlay.kind = file; overlay.path = three.edges; [case a] "
             "[case b] overlay.nodes = 5; [case c] network.latency = 20 ms")
    check("Unequal" not in lines(study.replace("nodes = 5", "nodes = 3")), "three nodes each are equal")
    said = lines(study)
    check("Unequal" in said, "a difference in the middle case is named", said)


for test in (burdens, burdens_of_packets, executions, fewest_duplicates_by_failing, borders, claims,
             unequal_middle_case):
    test()
end()
