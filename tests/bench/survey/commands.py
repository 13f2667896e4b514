# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands and the Python package, on studies that are large in one way each."""
from functools import partial
from pathlib import Path

from features import COMPLETE, CRASH, GOAL, RUN, TREE, Feature, multicast, no_scenario, numbered
from messaging import calls, with_clients

TWO_FLOODS = "[variant a];[variant b];protocol.hop-limit=3;"
TWO_TREES = CRASH + "[variant a];[variant b];overlay.arity=2"
SMALL = multicast(50, publications=2, runs=3)

# The smaller size, and the scenario.
STUDIES = {
    "nodes": (2000, lambda size: multicast(size, TREE, "tree", runs=5, more=TWO_TREES)),
    "publications": (1000, lambda size: multicast(50, TREE, "tree", size, 5, more=TWO_TREES)),
    "runs": (100, lambda size: multicast(50, publications=2, runs=size, more=CRASH + TWO_FLOODS)),
    "points": (30, lambda size: SMALL + TWO_FLOODS + f"[sweep];network.loss=0.1 % .. {size / 10} % step 0.1 %"),
    "cases": (100, lambda size: SMALL + TWO_FLOODS + numbered("[case c{i}];network.loss={share} %;", size)),
    "variants": (20, lambda size: SMALL + numbered("[variant v{i}];network.loss={share} %;", size)),
}
ON_RESULTS = {
    "run": RUN, "compare": "banyan compare r", "plot": "banyan plot r", "report": "banyan report r",
    "why": "banyan why r -j 1",
}

GROUP = "[group g{i}];members=10 %;[workload w{i}];kind=publish;group=g{i};publications=2;"
CASE_WITH_FAILURE = "[case c{i}];failure.f{i}.kind=crash;failure.f{i}.count=1;"
LOAD = "import banyan; banyan.load('r'); banyan.load('r', 'summary')"


def studies():
    for axis, (size, scenario) in STUDIES.items():
        yield Feature(f"check: {axis}", size, scenario, ["banyan check s.ini"])
        yield Feature(f"run: {axis}", size, scenario)
        for name, command in ON_RESULTS.items():
            yield Feature(f"{name}, stored: {axis}", size, scenario, [RUN, command])

    for axis in "runs", "points":
        yield Feature(f"percentile and within, stored: {axis}", *STUDIES[axis],
                      [RUN, "banyan compare r --metric 'percentile(99.9 %), within(200 ms)'"])
        yield Feature(f"python package, stored: {axis}", *STUDIES[axis], [RUN, f'python -c "{LOAD}"'])

    append = "python -c \"print('[metric cost]', 'of = bytes', 'per = events', sep=chr(10), file=open('s.ini', 'a'))\""
    yield Feature("new [metric], stored: runs", *STUDIES["runs"], [RUN, append, RUN])

    second = "banyan run s.ini -j 1 -o r2 --set scenario.first-replication=5000"
    yield Feature("merge: runs", *STUDIES["runs"], [RUN, second, "banyan merge r r2 -o m"])


def sections():
    for kind, keys in {"failure": "kind=crash;nodes={j};at={j} ms", "workload": "kind=publish;publications=1"}.items():
        section = f"[{kind} x{{i}}];{keys};"
        yield Feature(f"run: [{kind}] sections", 200,
                      lambda size, section=section: multicast(2500, publications=2, more=numbered(section, size)))

    yield Feature("check: files", 300, no_scenario, ["banyan check f*.ini"],
                  {"f{i}.ini": lambda size: SMALL.split(";")})
    yield Feature("check: included files", 90,
                  lambda size: f"[scenario];include={','.join(f'f{i}.ini' for i in range(size))}",
                  ["banyan check s.ini"], {"f{i}.ini": lambda size: SMALL.split(";")})
    yield Feature("check: included directories", 90,
                  lambda size: f"[scenario];include={','.join(f'd{i}/f.ini' for i in range(size))}",
                  ["banyan check s.ini"], {"d{i}/f.ini": lambda size: SMALL.split(";")})
    yield Feature("check: lines of a comment", 40000,
                  lambda size: SMALL + numbered("# line {j} of a comment;", size) + "[plot p];y=hops_mean",
                  ["banyan check s.ini"])


def unusual_studies():
    """Yields the axis, the smaller size, the scenario, and the commands that read its results."""
    def grid(size):
        return (SMALL + TWO_FLOODS + f"[sweep];workload.w.size=1 B .. {size // 4} B step 1 B;"
                "network.loss=0 %, 5 %, 10 %, 20 %")

    def swept_calls(size):
        return (with_clients(calls("s", "c"), 1, 20) + "deadline=500 ms;[failure f];kind=crash;nodes=0;at=20 ms;"
                "recover-after=3 s;[variant a];[variant b];rpc.x.service-time=1 ms;"
                f"[sweep];network.latency=11 ms .. {10 + size} ms step 1 ms")

    def drawn_variants(size):
        return multicast(300, runs=3, more=CRASH + numbered("[variant v{i}];network.loss={share};", size // 2))

    yield "points of a grid", 48, grid, "compare plot report"
    yield "points with calls", 30, swept_calls, "compare plot report"
    yield "variants with pictures", 8, drawn_variants, "plot report"
    yield "cases with failures", 100, lambda size: SMALL + numbered(CASE_WITH_FAILURE, size), "run compare"
    yield "groups", 100, lambda size: multicast(200, more=numbered(GROUP, size)), "run plot report"
    yield "clients", 20, partial(with_clients, calls("s", "c"), messages=20), "run plot report"
    yield ("recorded deliveries", 50, lambda size: multicast(500, publications=size, more="[record];deliveries=yes"),
           "run plot report")


def other_studies():
    for axis, size, scenario, readers in unusual_studies():
        yield Feature(f"run: {axis}", size, scenario)
        for name in readers.split():
            yield Feature(f"{name}, stored: {axis}", size, scenario, [RUN, ON_RESULTS[name]])


def searches():
    fanouts = GOAL + "[sweep];protocol.fanout=1 .. 10 step 1"
    yield Feature("tune: nodes", 500, partial(multicast, overlay=COMPLETE, protocol="gossip", publications=2,
                                              more=fanouts), ["banyan tune s.ini -j 1"])
    yield Feature("choose: nodes", 8, partial(multicast, overlay="", protocol="", publications=2, more=CRASH + GOAL),
                  ["banyan choose s.ini -j 1"])
    for what in "crash", "cut":
        yield Feature(f"worst --{what}: nodes", 1000, partial(multicast, publications=1),
                      [f"banyan worst s.ini -j 1 --{what} 3"])
    yield Feature("sensitivity: nodes", 2000,
                  partial(multicast, overlay=TREE, protocol="tree", publications=5, runs=10, more=CRASH),
                  ["banyan sensitivity s.ini -j 1"])


def others():
    topology = "banyan topology random-regular nodes={size} degree=8"
    yield Feature("explain", 1, no_scenario, ["banyan explain gossip"])
    yield Feature("topology: nodes", 30000, no_scenario, [topology])
    yield Feature("topology --draw: nodes", 100, no_scenario, [topology + " --draw g.svg"])

    yield Feature("live: nodes", 500, partial(multicast, publications=1, more=TWO_FLOODS),
                  [f"python '{Path(__file__).with_name('viewer.py')}' s.ini"])
    yield Feature("verify: nodes", 20, partial(multicast, publications=5, scenario="drain=1 s"),
                  ["banyan verify s.ini --replications 1"])


FEATURES = [*studies(), *sections(), *other_studies(), *searches(), *others()]
