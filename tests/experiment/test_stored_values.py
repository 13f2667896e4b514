# SPDX-License-Identifier: GPL-3.0-or-later
"""Stored results do not depend on the defaults of the program that opens them, nor on where they lie."""
import contextlib
import gzip
import json
import os
import re
import shutil
import sqlite3
from pathlib import Path

from lab import HERE, ask, banyan, check, end, equal, query, run, says, text, write

RELEASED = Path(HERE, "../released")
MESH = """[scenario]
replications = 2
[network]
latency = uniform(10 ms, 50 ms)
loss = 30 %
[overlay]
kind = random-regular
degree = 4
nodes = 30
[protocol]
kind = gossip
fanout = 1
[workload news]
kind = publish
publications = 4
"""
OVERLOAD = """[scenario]
replications = 3
drain = 10 s
[network]
latency = uniform(10 ms, 50 ms)
upload = 1 Mbit/s
[overlay]
kind = kary-tree
arity = 4
nodes = 21
[protocol]
kind = tree
[workload news]
kind = publish
size = 10 kB
interval = 100 ms
publications = 100
"""
CALLS = """[scenario]
replications = 2
duration = 60 s
[network]
latency = 10 ms
loss = 30 %
[overlay]
nodes = 2
[process server]
node = 0
[process client]
node = 1
[rpc s]
server = server
[rpc-client c]
processes = client
rpc = s
calls = 30
deadline = 100 ms
"""
ZEROMQ = CALLS.partition("[rpc s]")[0] + """[producer seller]
processes = client
to = out
count = 5
[consumer clerk]
processes = server
from = in
[variant zeromq]
zmq.out.processes = client
zmq.out.type = PUB
zmq.out.bind = client.out
zmq.in.processes = server
zmq.in.type = SUB
zmq.in.connect = client.out
"""


def meta(directory, key):
    return query(directory)("SELECT value FROM meta WHERE key = ?", key)[0][0]


def alter(directory, **values):
    with contextlib.closing(sqlite3.connect(f"{directory}/results.db")) as database, database:
        database.executemany("REPLACE INTO meta VALUES (?, ?)", values.items())


def unpack(release, name):
    shutil.rmtree("old", ignore_errors=True)
    os.mkdir("old")
    Path("old/results.db").write_bytes(gzip.decompress((RELEASED / release / name / "results.db.gz").read_bytes()))
    return "old"


def causes(directory):
    return ask("why", directory, "-j1")["mechanisms"]


def names_no_cause(what, directory, *options):
    done = banyan("why", directory, "-j1", *options)
    check(done.returncode and "differs from the stored run" in done.stderr and not done.stdout, what, done)


def like(then, now):
    """Leaves out the members that later releases have added."""
    if isinstance(then, dict):
        return {key: like(then[key], now.get(key)) for key in then}
    if isinstance(then, list) and len(then) == len(now):
        return [like(*pair) for pair in zip(then, now)]
    return now


def of_whole_stream(answer):
    """1.9.0 gave the shares of its remedies from the first failure on.  All runs expect equally many deliveries."""
    for column in answer["mechanisms"]:
        whole, since = sum(column["shares"].values()), sum(column.pop("shares_failure").values())
        for remedy in column["remedies"]:
            for share in "missed_share", "unchanged_share":
                remedy[share] *= whole / since
    return answer


def rounded(answer):
    return json.loads(json.dumps(answer), parse_float=lambda number: round(float(number), 12))


def test_why_of_a_release():
    """why.json is the answer of the release itself, with the numbers of its remedies."""
    for name in "repair", "repair-3":
        then = of_whole_stream(json.loads((RELEASED / "1.9.0" / name / "why.json").read_text()))
        now = ask("why", unpack("1.9.0", name), "-j1")
        equal(rounded(like(then, now)), rounded(then), f"why repeats {name} of 1.9.0 with its own values")


def test_redefined_metrics():
    run(write("s.ini", MESH), "-j1")
    expected = [variant["runs"] for variant in causes("out")]
    alter("out", version="1.9.0")
    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE metric SET value = value + 1 WHERE name IN ('hops_mean', 'bytes_per_byte')")
    equal([variant["runs"] for variant in causes("out")], expected, "a metric of an older definition is no obstacle")

    for name in "payload_messages", "arrived", "deliveries", "latency_mean_ms":
        for change in 1, -1:
            with sqlite3.connect("out/results.db") as db:
                db.execute("UPDATE metric SET value = value + ? WHERE name = ?", (change, name))
            if change > 0:
                names_no_cause(f"another value of {name} is one", "out")


def test_latency_of_members_that_return():
    """Before 2.1.0, the latency included the copies that came after a member had left and subscribed again."""
    group = "group = g\n[group g]\nmembers = 1..29\nsession = exponential(2 s)\ndowntime = 10 ms\n"
    run(write("s.ini", MESH + group), "-j1")
    alter("out", version="2.0.0")
    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE metric SET value = value + 1 WHERE name = 'latency_mean_ms'")
    equal(banyan("why", "out", "-j1").returncode, 0, "another mean latency is no obstacle then")


def test_source_that_was_down():
    """Before 2.1.0, the 29 receivers did not miss the two publications of the dead source."""
    run(write("s.ini", MESH + "[failure f]\nkind = crash\nnodes = 0\nat = 1500 ms\n"), "-j1")
    alter("out", version="2.0.0")
    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE metric SET denominator = denominator - 58, value = numerator / (denominator - 58) "
                   "WHERE name = 'delivery_ratio'")
    says(0, "source", "why explains a run whose source was down", "why", "out", "-j1")


def test_source_that_was_down_without_other_misses():
    """The stored ratio is 100 % in each run, but the source has sent nothing since its crash."""
    calm = MESH.replace("loss = 30 %\n", "").replace("kind = gossip\nfanout = 1", "kind = flood")
    run(write("s.ini", calm + "[failure f]\nkind = crash\nnodes = 0\nat = 1500 ms\n"), "-j1")
    alter("out", version="2.0.0")
    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE metric SET denominator = numerator, value = 1 WHERE name = 'delivery_ratio'")
        db.execute("DELETE FROM metric WHERE name = 'worst_window_s'")

    done = banyan("why", "out", "-j1")
    check(re.search(r"the source was down +50\.0", done.stdout),
          "why counts the unsent publications of all runs", done)
    check("ratio leaves them out" in " ".join(done.stdout.split()), "and says that the stored ratio does not", done)


def test_turns_that_were_skipped():
    """Before 2.1.0, node 1 did not take the third turn for node 0.  So 28 fewer deliveries were expected."""
    calm = MESH.replace("loss = 30 %\n", "").replace("kind = gossip\nfanout = 1", "kind = flood")
    crash = "[failure f]\nkind = crash\nnodes = 0\nat = 1500 ms\n"
    run(write("s.ini", calm + "source = 0, 1\n" + crash), "-j1")
    alter("out", version="2.0.0")
    with sqlite3.connect("out/results.db") as db:
        db.execute("UPDATE metric SET numerator = numerator - 28, denominator = denominator - 28 "
                   "WHERE name = 'delivery_ratio'")
        db.execute("UPDATE metric SET value = 1 WHERE name = 'publications_skipped'")
    names_no_cause("why does not explain a run in which the sources share a turn", "out")


def test_calls_that_were_cut_off():
    """Without a duration, the run ended 10 s after its one publication, and so before the reply."""
    study = (CALLS.partition("[rpc s]")[0] + "[rpc s]\nserver = server\nservice-time = 15 s\nsemantics = maybe\n"
             "[rpc-client c]\nprocesses = client\nrpc = s\ncalls = 1\n"
             "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\n")
    study = study.replace("duration = 60 s\n", "").replace("loss = 30 %\n[overlay]", "[overlay]\nkind = chain")
    run(write("s.ini", study.replace("[scenario]\n", "[scenario]\nduration = 10 s\ndrain = 0 s\n")), "-j1")
    alter("out", version="2.0.0", scenario=study)
    equal(banyan("why", "out", "-j1").returncode, 0, "why repeats such a run without a drain of the calls")


def test_renamed_key_in_a_variant():
    run(write("z.ini", ZEROMQ), "-j1")
    expected = text("why", "out", "-j1")
    alter("out", scenario=ZEROMQ.replace("zmq.out.processes", "zmq.out.process"))
    equal(text("why", "out", "-j1"), expected, "a stored variant may have the former name of a key")


def test_other_defaults():
    """Makes the results of a program in which `fanout = 1` and `loss = 30 %` are the defaults."""
    run(write("s.ini", MESH), "-j1")
    expected = causes("out")
    fallbacks = json.loads(meta("out", "fallbacks"))
    equal((fallbacks["scenario"]["seed"], fallbacks["workload publish"]["interval"]), ("1", "1 s"),
          "the results have the defaults of sections and kinds")

    alter("out", version="2.9.0", scenario=MESH.replace("fanout = 1\n", "").replace("loss = 30 %\n", ""))
    names_no_cause("a repetition that differs names no cause", "out")
    names_no_cause("not as JSON either", "out", "--format", "json")
    text("report", "out", "--format", "md", "-o", "report.md")
    check("cannot be repeated" in " ".join(Path("report.md").read_text().split()), "the report says so too")

    fallbacks["protocol gossip"]["fanout"] = "1"
    fallbacks["network"]["loss"] = "30 %"
    alter("out", fallbacks=json.dumps(fallbacks))
    equal([variant["runs"] for variant in causes("out")], [variant["runs"] for variant in expected],
          "with the stored defaults, why finds the same causes")
    says(0, "30 %", "and the set-up has their values", "why", "out", "-j1")


def test_former_arguments():
    """Makes the results of 1.9.0, whose matrix had no latency within a place unless it had `diagonal = use`."""
    write("places.csv", ",east,west\neast,8,60\nwest,60,12\n")
    chain = ("[scenario]\nreplications = 1\n[network]\nlatency = matrix(places.csv, ms, one-way{})\nsites = 2\n"
             "[overlay]\nkind = chain\nnodes = 10\n[protocol]\nkind = flood\n[workload news]\nkind = publish\n")
    inside = 4 * 8 + 4 * 12

    def latency():
        return ask("why", "out", "-j1", "--node", 9)["story"]["latency_ms"]

    run(write("s.ini", chain.format("")), "-j1")
    equal(latency(), 60 + inside, "nodes at one place have the latency on the diagonal")
    equal(json.loads(meta("out", "fallbacks"))["network matrix"]["diagonal"], "use", "the results have this default")

    for ran, written, expected in ("ignore", "", 60), ("use", ", diagonal = use", 60 + inside):
        run(write("s.ini", chain.format(f", diagonal = {ran}")), "-j1")
        alter("out", version="1.9.0", scenario=chain.format(written))
        with contextlib.closing(sqlite3.connect("out/results.db")) as database, database:
            database.execute("DELETE FROM meta WHERE key = 'fallbacks'")
        equal(latency(), expected, f"why repeats them with diagonal = {ran}")


def test_other_drain():
    """Makes the results of a program whose drain = auto ends an overloaded run after 10 s."""
    run(write("s.ini", OVERLOAD), "-j1")
    expected = ask("why", "out", "-j1")["mechanisms"]

    alter("out", version="1.9.0", scenario=OVERLOAD.replace("drain = 10 s", "drain = auto"))
    with contextlib.closing(sqlite3.connect("out/results.db")) as database, database:
        database.execute("INSERT INTO run_length SELECT id, 19.9, 10, 19.9, 0.199, 1 FROM run")
    equal(causes("out"), expected, "the runs of another version keep their drains, also with a remedy")


def test_calls_that_differ():
    run(write("s.ini", CALLS), "-j1")
    alter("out", version="1.9.0")
    says(0, "loss", "why explains the calls of another version", "why", "out", "-j1")
    alter("out", scenario=CALLS.replace("30 %", "60 %"))
    names_no_cause("unless it cannot repeat them", "out")


def test_former_names():
    attack = MESH + "[failure a]\nkind = attack\nfraction = 20 %\n"
    run(write("s.ini", attack), "-j1")
    expected = causes("out")[0]["runs"]

    former = attack.replace("fraction", "budget").replace("[scenario]", "[scenario]\nanswer = gone_ms")
    requests = "[expect e]\nmetric = gone_ms\nop = <\nvalue = 1\n[plot p]\ny = gone_ms\n"
    alter("out", version="1.9.0", scenario=former + requests)
    equal(causes("out")[0]["runs"], expected, "a stored scenario can have a former key, and metrics that are gone")
    says(0, "20 %", "the set-up has the value of that key", "why", "out", "-j1")


def test_paths():
    os.makedirs("study/results")
    write("study/links.edges", "0 1\n1 2\n2 3\n")
    write("study/s.ini", MESH.replace("random-regular\ndegree = 4\nnodes = 30", "file\npath = links.edges"))
    text("run", "study/s.ini", "-j1", "-o", "study/results/s")
    expected = causes("study/results/s")
    equal(query("study/results/s")("SELECT key FROM meta WHERE instr(value, ?)", os.getcwd()), [],
          "the results have no absolute path")

    os.rename("study", "moved")
    equal(causes("moved/results/s"), expected, "they find their input files after both have moved")
    os.makedirs("moved/results/s/earlier/7")
    shutil.copy("moved/results/s/results.db", "moved/results/s/earlier/7")
    equal(causes("moved/results/s/earlier/7"), expected, "also from earlier/N")
    text("merge", "moved/results/s", "-o", "merged")
    equal(causes("merged"), expected, "and after a merge into another directory")


test_why_of_a_release()
test_redefined_metrics()
test_latency_of_members_that_return()
test_source_that_was_down()
test_source_that_was_down_without_other_misses()
test_turns_that_were_skipped()
test_calls_that_were_cut_off()
test_renamed_key_in_a_variant()
test_other_defaults()
test_former_arguments()
test_other_drain()
test_calls_that_differ()
test_former_names()
test_paths()
end()
