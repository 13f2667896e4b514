# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice works when it is followed to the letter.  Separate runs of `run` give the expected numbers."""
import gzip
import json
import re
from pathlib import Path

from follow import (ask, changed, commands_of, follow_remedies, parse, remedy_tables, repeated_ratio, run, save,
                    screen_of, shows)
from lab import HERE, banyan, check, end, equal, is_near, says


def case(name):
    return parse(Path(f"{HERE}/{name}.ini").read_text(encoding="utf-8"))


def remedies(s, what, *options):
    """Returns the cells of each change, after following it."""
    return {"; ".join(lines): cells for lines, cells in follow_remedies(s, what, options=options)[1][1:]}


def places():
    s = case("variant-overrides")
    equal(list(remedies(s, "variant")), ["protocol.fanout = 4"], "a variant's key is changed in the variant")
    equal(list(remedies(s, "--set", "--set=protocol.fanout=3")), ["--set protocol.fanout=6"], "that of --set there")
    s["sweep"] = {"protocol.fanout": "2, 5"}
    equal(list(remedies(s, "sweep")), ["[sweep] protocol.fanout = 4"], "a swept key in [sweep]")
    goal = {"metric": "delivery_ratio", "op": "ge", "value": "9 %", "where": "protocol.fanout=5"}
    equal(list(remedies({**s, "expect goal": goal}, "goal")), ["[sweep] protocol.fanout = 4, 5"],
          "a value that a goal names stays")
    s["sweep"].update({"network.latency": "10 ms, 20 ms", "zip": "yes"})
    equal(list(remedies(s, "zip")), ["[sweep] protocol.fanout = 4"], "a zipped key shows its changed value")
    for named in 2, 5:
        s["expect goal"] = {**goal, "where": f"protocol.fanout={named}"}
        is_refused = banyan("check", save({**s, "sweep": {**s["sweep"], "protocol.fanout": "4, 5"}})).returncode != 0
        equal("[expect goal]" in " ".join(screen_of("why", save(s)).split()), is_refused,
              "a zipped remedy names a goal that needs the replaced value")
    check("[nodes slow]" in str(remedies(case("slow-set"), "node set")), "the line for a node set is printed")


def cases():
    s = case("variant-overrides")
    lossy = {"case calm": {}, "case lossy": {"network.loss": "20 %"}}
    check("protocol.fanout = 4" in remedies(s | lossy, "case"), "with cases, a variant's key stays there")

    s = changed(case("random-mesh"), {"scenario.replications": 3, "overlay.degree": 8, "protocol.kind": "gossip"})
    s |= {"variant a": {}, "variant b": {"overlay.degree": 10},
          "case wide": {"protocol.fanout": 6}, "case narrow": {"protocol.fanout": 2}}
    check("[case narrow] protocol.fanout = 4" in remedies(s, "key of a case"), "a key of a case is changed in the case")


def other_settings():
    s = changed(case("random-mesh"), {"scenario.replications": 3, "overlay.degree": 8, "network.loss": "30 %"})
    swept = {**s, "sweep": {"protocol.kind": "flood, gossip"}}
    for found in remedies(s, "kind of --set", "--set=protocol.kind=gossip"), remedies(swept, "swept kind"):
        check("--set protocol.fanout=8" in found, "a key that the kind in the file lacks needs --set", found)
    check("invalid" not in screen_of("why", save(swept)), "a point without this key stays valid")

    s = changed(s, {"network.loss": None, "protocol.kind": "gossip"})
    found = remedies({**s, "nodes lazy": {"members": "0..35", "protocol.fanout": 1}}, "key of a node set")
    check("[nodes lazy] protocol.fanout = 8" in found, "a key is also tried in the set that overrides it", found)

    s = {**case("random-mesh"), "failure most": {"kind": "crash", "fraction": "60 %"}}
    for nodes in 6, 8:
        s["sweep"] = {"overlay.nodes": f"{nodes}, 40"}
        screen = " ".join(screen_of("why", save(s), "--point", 1).split())
        is_refused = banyan("check", save(changed(s, {"overlay.degree": 6}))).returncode != 0
        equal(("degree = 6" in screen, "invalid, such as the sweep point" in screen), (True, is_refused),
              "a remedy names a sweep point that it makes invalid")


def prices():
    found = remedies(case("costly-fanout"), "price")
    check("!" in str(found.get("[protocol] fanout = 4")), "a remedy that overloads uplinks is marked", found)
    check("[network] upload = unlimited" in remedies(case("churn"), "churn"), "no single run rejects a remedy")
    check("timeout1" in str(remedies(case("slow-timer"), "timer")), "a timer that is blamed is shortened")


def marks():
    s = changed(case("random-mesh"), {"scenario.replications": 3, "protocol.kind": "tree", "network.loss": "5 %",
                                      "workload.news.publications": 4})
    s["failure outage"] = {"kind": "crash", "fraction": "100 %", "recover-after": "0.5 s"}
    for source in save(s), run(s).place:
        (_, rows), = remedy_tables(screen_of("why", source))
        check(all("*" in cells[0] for _, cells in rows), f"{source}: a publication without receivers is marked", rows)

    s["failure outage"] = {"kind": "crash", "fraction": "30 %", "at": "1.5 s"}
    (_, rows), = remedy_tables(screen_of("why", save(s), "--workload", "news"))
    check(shows(rows[0][1][0], 100 - 100 * run(s).mean("delivery_ratio")),
          "the only workload has the misses of the whole stream", rows)

    s["workload more"] = {"kind": "publish", "publications": 4}
    (_, rows), = remedy_tables(screen_of("why", save(s), "--workload", "more"))
    latency, = run(s).sql("SELECT value FROM percentile WHERE metric = 'latency_p99_ms'")
    check(shows(rows[0][1][0], 100 - 100 * run(s).mean("delivery_ratio[workload.more]")) and
          shows(rows[0][1][1], latency), "misses and latency cover the same time", rows)


def marks_of_choose():
    s = changed(case("random-mesh"), {"overlay.nodes": 4, "workload.news.publications": 3})
    s["failure outage"] = {"kind": "crash", "nodes": "1..3", "at": "0.9 s", "recover-after": "0.5 s"}
    s["expect goal"] = {"metric": "delivery_ratio", "op": "ge", "value": "50 %"}
    for runs in "new", "cached":
        screen = screen_of("choose", save(s), "-o", "marked")
        check(re.search(r"^flood +\w+ +100\.0\*", screen, re.M),
              f"choose marks a publication without receivers, in {runs} runs", screen)

    del s["failure outage"]["recover-after"]
    says(3, "so keep a receiver up", "choose says that a failure leaves no receiver", "choose", save(s), "-o", "none")


def released():
    Path("old.db").write_bytes(gzip.decompress(Path(f"{HERE}/../../released/1.2.0/sweep/results.db.gz").read_bytes()))
    s = case("../../released/1.2.0/sweep")
    s["scenario"] |= {"ties": "by-number", "cost-window": "run", "settle": "0 s", "drain": "10 s"}
    s["variant tree"] |= {"protocol.retry": "1 s", "protocol.max-degree": 0, "protocol.new-root": "no",
                          "protocol.suspect-busy": "yes", "protocol.buffer": 64, "protocol.recover-last": "no"}
    check(follow_remedies(s, "1.2.0", "old.db")[1], "results of 1.2.0 get remedies")


def causes():
    for name, key, value in ("busy-tree", "protocol.heartbeat", "250 ms"), ("derived-timers", "network.upload", None):
        late = ask("why", case(name), "--only", "default:0:0")["late"]
        real = run(changed(case(name), {key: value, "record.deliveries": "yes"}), 0, 1).slowest(late["deliveries"])
        promised = [round(c["without_ms"]) for c in late["causes"] if (c["name"], c["node"]) == (key, None)]
        equal(promised, [round(real)] if real < late["latency_ms"] else [], f"{key} is tried as if it were written")


def words():
    s = changed(case("random-mesh"), {"scenario.replications": 1, "protocol.kind": "tree",
                                      "workload.news.publications": 14})
    s["failure outage"] = {"kind": "crash", "fraction": "30 %", "at": "10.25 s"}
    screen = screen_of("why", save(s))
    equal(screen.count("10.25 s"), 2, "set-up and example have the written time")
    screen_of("why", save(s), "--publication", 12, "-o", "one")
    check("publication 12" in Path("one/why.svg").read_text(encoding="utf-8"), "the figure names its selection")

    screen = screen_of("why", save(case("labels")))
    check('"Slow server"' in screen and not re.search('"[ab]"', screen), "variants have their labels", screen)
    says(0, "rpc.orders.order = reply-then-perform", "a switched long value is a valid line", "sensitivity", "q.ini")


def points():
    s = case("sweep")
    calls = {**case("labels"), "sweep": {"failure.outage.recover-after": "1 s, 3 s"}}
    for source in save(s), run(s).place:
        for point, fraction in enumerate([0, .3]):
            answer = json.loads(screen_of("why", source, "--point", point, "--format", "json") or "{}")
            equal(answer.get("point"), {"failure.crashes.fraction": fraction}, f"{source} --point {point}")
    says(2, "use 0 to 1", "a point that does not exist", "why", save(s), "--point", 2)
    says(2, "remove one of them", "--point with --only", "why", save(s), "--point", 0, "--only", "default:1:0")
    for source in save(calls), run(calls).place:
        says(0, "recover-after = 1 s", f"--point for calls, from {source}", "why", source, "--point", 0)


def cut_costs():
    s = case("cut-cost")
    whole = run(changed(s, {"scenario.cost-window": "run"}))
    cheapest = whole.sql("SELECT variant FROM outcome WHERE metric = 'bytes_per_byte' ORDER BY value")[0]
    answer = ask("tune", s, "--minimize", "bytes_per_byte")
    equal((answer["best"]["variant"], answer["proven"]), (cheapest, False), "a cut cost neither wins nor proves")
    screen = screen_of("tune", save(s), "--minimize", "bytes_per_byte")
    check(re.search(r"^gossip +[\d.]+\*", screen, re.M), "tune marks it", screen)
    bounds = {one["family"]: one.get("cost_is_bound") for one in ask("choose", s)["families"]}
    equal((bounds["gossip-own"], bounds["flood-own"]), (True, None), "so does choose")

    del s["variant flood"]
    answer = ask("tune", s, "--minimize", "bytes_per_byte", "--fresh")
    equal((answer["best"]["variant"], answer["proven"]), ("gossip", False), "without a rival, it is still the answer")
    s["expect goal"] = {"metric": "bytes_per_byte", "op": "le", "value": 12}
    check("not proven" in run(s).said, "nor does it prove an upper limit", run(s).said)


def worst():
    for more in [], ["--replication", 12, "--seed", 5, "--force"]:
        options = "--crash", 3, "--runs", 40, *more
        found, = ask("worst", case("random-mesh"), *options)["variants"]
        commands = commands_of(screen_of("worst", "q.ini", *options))
        equal("--force" in commands[0], "--force" in more, "a forced search is repeated with --force")
        for section in "", found["section"]:
            save({**case("random-mesh"), **parse(section)})
            check(commands and is_near(repeated_ratio(commands[0]), found["delivery_ratio"], 1e-6),
                  f"the command repeats the worst case {more}, {'with' if section else 'without'} its section")


def notes():
    s = {**changed(case("random-mesh"), {"scenario.replications": 1}),
         "variant short": {"scenario.drain": "100 ms"}, "variant long": {"scenario.drain": "5 s"}}
    for command in "run", "why":
        done = banyan(command, save(s))
        equal(re.findall(r"scenario.drain in \[(.*?)\]", " ".join((done.stdout + done.stderr).split())),
              ["variant short"], f"{command}: a warning names the variant that overrides its advice")
    check("scenario.drain with --set" in run(s, options=["--set=scenario.drain=60 ms"]).said, "or --set")


for test in (places, cases, other_settings, prices, marks, marks_of_choose, released, causes, words, points, cut_costs,
             worst, notes):
    test()
end()
