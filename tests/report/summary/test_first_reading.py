# SPDX-License-Identifier: GPL-3.0-or-later
"""No heading, mark or note of `run` invites a wrong conclusion."""
import re
import shutil
from pathlib import Path

from document_reader import explained_marks, figures, terminal_rows
from lab import ask, banyan, check, end, equal, text, write
from screen_reader import fields, words

TREE = "[overlay]; kind = kary-tree; arity = 2; nodes = 63; [protocol]; kind = tree"
STREAM = "[workload w]; kind = publish; publications = 10; interval = 200 ms"


def run(scenario, *options, network="latency = 10 ms", status=0):
    source = f"[scenario]; replications = 3; [network]; {network}; {scenario}\n"
    done = banyan("run", write("s.ini", source.replace("; ", "\n")), "-o", "out", "--fresh", "-j", 1, *options)
    assert done.returncode == status, done.stderr
    return done


def equal_runs_have_no_bound():
    shown = run(f"{TREE}; {STREAM}; [failure f]; kind = crash; [sweep]; failure.f.count = 0, 3",
                network="latency = uniform(10 ms, 50 ms)").stdout
    check(re.match(r"0 100\.0 [a-z ]+ \d", figures(shown)), "equal runs have words in place of an interval", shown)


def all_metrics_have_their_names():
    queue = ("[overlay]; nodes = 2; [process a]; node = 0; [process b]; node = 1; [queue q]; node = 1; [producer p]; "
             "processes = a; to = q; [consumer slow]; processes = b; from = q; [sweep]; producer.p.count = 2, 3")
    for scenario in queue, f"{TREE}; {STREAM}; [variant a]; [variant b]; network.loss = 5 %":
        shown = run(scenario, "--all", "--set", "scenario.duration=10s").stdout
        stored = ask("run", "s.ini", "-o", "out", "--set", "scenario.duration=10s")["variants"][0]["metrics"]
        missing = {name for name, values in stored.items() if values["n"]} - set(re.findall(r"^[^\s:]+", shown, re.M))
        equal(missing - {"wall_s", "events_per_s"}, set(), "--all names each metric")
        check(not re.search(r"\b(messages|calls) \w+ed \1\b", shown) and max(map(len, shown.splitlines())) <= 80,
              "in plain words, and in 80 columns", shown)

    equal(banyan("compare", "out", "--metric", "bytes, hops_max", "--format", "csv").stdout,
          text("compare", "out", "--metric", "bytes", "--metric", "hops_max", "--format", "csv"),
          "a list of metrics is the same as several options")


def a_short_overload_is_marked():
    """Two copies of 1 MB every 200 ms are 80 Mbit/s."""
    done = run(f"{TREE}; over = datagram; {STREAM}; [variant small]; [variant large]; workload.w.size = 1 MB",
               network="latency = 10 ms; upload = 10 Mbit/s")
    equal([row[0] for row in terminal_rows(done.stdout)], ["small", "large !"], "its row has a mark")
    check("needs 80 Mbit/s" in done.stderr and "not checked" not in words(done.stdout + done.stderr),
          "the notes lead with the finding", done)


def a_lost_source_is_no_success():
    """In both variants, the receivers get 3 of the 10 publications, and none after the failure."""
    keys = (f"{TREE}; {STREAM}; [failure f]; nodes = 0; at = 0.5 s; [variant crashed]; failure.f.kind = crash; "
            "[variant cut-off]; failure.f.kind = partition")
    rows = terminal_rows(run(keys, "--details").stdout)[:2]
    check(all(">1,400" in row for row in rows),
          "a source that stays down interrupts the stream like one that is cut off", rows)
    equal([row[1] for row in rows], ["30.0"] * 2, "the stream is shorter than a window")
    equal([row[1] for row in terminal_rows(run(keys, "--metric", "delivery_ratio").stdout)[:2]], ["30.0"] * 2,
          "the overall ratio counts the publications that were due")

    goal = "[expect reliable]; metric = delivery_ratio; of = crashed; op = ge; value = 99 %"
    check("[expect reliable]" in run(f"{keys}; {goal}", status=3).stderr, "the goal is missed")


def only_an_unlimited_network_is_called_so():
    for keys, unlimited, lossless in (("", True, True), ("loss = 1 %", True, False), ("upload = 1 Mbit/s", False, True),
                                      ("[link 0-1]; loss = 5 %", True, False),
                                      ("[nodes n]; members = 5; network.upload = 1 Mbit/s", False, True),
                                      ("[variant a]; [variant b]; network.download = 1 Mbit/s", False, True)):
        network = fields(run(f"{keys}; {TREE}; {STREAM}").stdout).get("Network", "")
        claims = [bool(re.search(f"{claim}(?! except)", network)) for claim in ("unlimited bandwidth", "no loss")]
        equal(claims, [unlimited, lossless], f"the network with '{keys}'")


def a_partial_value_is_marked_everywhere():
    """The crash of node 15 cuts off two leaves, so 59 of 61 receivers remain.  A leaf needs 5 hops of 400 ms."""
    shown = run(f"{TREE}; {STREAM}; [variant whole]; [variant cut]; failure.f.kind = crash; failure.f.nodes = 15; "
                "[expect fast]; metric = latency_p50_ms; op = le; value = 3 s",
                "--metric", "hops_max,latency_max_ms", network="latency = 400 ms").stdout
    check(re.match(r"whole 5 \D+ cut 5\* ", figures(shown)) and "*" in explained_marks(shown),
          "--metric marks a hop count", shown)

    tuned = words(text("tune", "s.ini", "--minimize", "hops_max", "-j", 1))
    check(re.search(r"cut 5(\.0+)?\* \D*2[,.]0+\* .* \* ", tuned), "tune marks cost and goal", tuned)
    check(re.search(r"whole 5(\.0+)? \D*2[,.]0+ ", tuned), "but not where all is delivered", tuned)

    varied = words(text("sensitivity", "s.ini", "--metric", "latency_max_ms", "-j", 1))
    check(re.search(r's for "whole" and 2(\.0+)? s\* for "cut".* \* ', varied),
          "so does sensitivity", varied)


def why_draws_the_latency_if_the_failure_costs_nothing():
    run(f"{TREE}; {STREAM}; [failure a]; kind = mute; nodes = 1; until = 500 ms; "
        "[failure b]; kind = slow; nodes = 62; factor = 2; at = 1 s")
    text("why", "out", "-j", 1)
    check(Path("out/plots/why.svg").exists(), "why has a figure although all misses precede the failure")


if shutil.which("gnuplot"):
    why_draws_the_latency_if_the_failure_costs_nothing()
a_partial_value_is_marked_everywhere()
equal_runs_have_no_bound()
all_metrics_have_their_names()
a_short_overload_is_marked()
a_lost_source_is_no_success()
only_an_unlimited_network_is_called_so()
end()
