# SPDX-License-Identifier: GPL-3.0-or-later
"""Which values get a star, and which verdicts remain if a value is marked."""
import os

from by_hand import scenario
from document_reader import is_in_time, markdown_tables
from lab import ask, check, end, equal, run, text

P99, MAXIMUM, MEDIAN = "latency_p99_ms", "latency_max_ms", "latency_p50_ms"
NONE = "not comparable"


def study(keys):
    return run(scenario(keys), "-j", 1, "--replications", 6)


def row_of(metric, *options):
    return markdown_tables(text("compare", "out", "--format", "markdown", "--metric", metric, *options))[0].rows[0]


def stars_and_verdict(metric):
    first, second, *_, verdict = row_of(metric)
    return "*" in first, "*" in second, verdict


def starred_tails_can_lose():
    """The chain 0-1-2-3-4 is cut before its last node.  A star takes one hop."""
    cut = "[overlay] nodes = 5; [variant cut] failure.f.kind = link-cut; failure.f.links = 3-4; failure.f.at = 0 s; "
    study(cut + "[variant star] overlay.kind = star")
    for metric in P99, MAXIMUM:
        equal(row_of(metric), ["30.0*", "10.0", "star"], f"{metric}: an unmarked value beats a larger starred one")
    equal(row_of(P99, "--against", "star"), ["10.0", "30.0*", "star"], "also as the baseline")
    equal([row_of(metric)[-1] for metric in (MEDIAN, "latency_mean_ms")], [NONE] * 2, "a median or mean does not")

    study(cut + "[variant whole]")
    equal(row_of(P99), ["30.0*", "40.0", NONE], "a smaller starred value does not win")
    study(cut + "[variant short] failure.f.kind = link-cut; failure.f.links = 1-2; failure.f.at = 0 s")
    equal(row_of(P99), ["30.0*", "10.0*", NONE], "two starred values are not compared")


def lower_bounds_can_lose():
    """Node 2 is cut off from 2.5 s on.  A cut that never heals stalls it from the publication at 3 s to the last."""
    gap = "delivery_gap_max_ms"
    cut = "[failure f] kind = link-cut; links = 1-2; at = 2.5 s; [variant endless]; "
    study(cut + "[variant healed] failure.f.until = 4.5 s")
    equal(row_of(gap), [">6.00", "2.02", "healed"], "an unmarked value beats a larger lower bound")
    equal([(one["difference"], one["p"]) for one in ask("compare", "out", "--metric", gap)["comparisons"]],
          [(None, None)], "their difference stays unknown")

    study(cut + "[variant healed] failure.f.until = 12.5 s; workload.w.publications = 20")
    equal(row_of(gap)[-1], NONE, "a smaller lower bound does not win")
    study(cut + "[variant later] failure.f.at = 6.5 s")
    equal(row_of(gap)[-1], NONE, "two lower bounds are not compared")


# A cut costs node 2 one of 200 publications.  With `recover`, that one comes a second late.
ONE_MISS = ("[workload w] publications = 200; [failure f] kind = link-cut; links = 1-2; at = 4.5 s; until = 5.5 s; "
            "[protocol] kind = tree; repair = grandparent; ")


def one_miss_hides_the_maximum():
    study(ONE_MISS + "[variant drops]; [variant recovers] protocol.recover = yes; network.latency = 9 ms")
    equal(stars_and_verdict(MAXIMUM), (True, False, NONE), "a single miss gives the maximum a star")
    equal(stars_and_verdict("hops_max")[:2], (True, False), "also the maximum of the hops")
    equal(stars_and_verdict(P99)[:2], (False, False), "but not the 99th percentile")

    file = scenario(ONE_MISS + "[sweep] protocol.recover = no, yes; [expect e] metric = delivery_ratio; op = ge; "
                    "value = 90 %")
    found = ask("tune", file, "--minimize", MAXIMUM, "-j", 1)
    equal((list(found["best"]["point"].values()), found["proven"]), (["yes"], False),
          "dropping does not win the search of tune")


def a_percentile_gains_nothing_from_misses():
    """Of 1,000 deliveries, the cut costs node 2 eight.  Three more wait for a paused node, so the tenth slowest is late
    only with `recover`."""
    keys = ("[workload w] publications = 500; [failure f] kind = link-cut; links = 1-2; at = 0.5 s; until = 8.5 s; "
            "[failure g] kind = pause; nodes = 2; at = 99.5 s; until = 102.5 s; [protocol] kind = tree; "
            "repair = grandparent; timeout = 20 s; [variant drops]; [variant recovers] protocol.recover = yes")
    study(keys)
    shown = markdown_tables(text("compare", "out", "--format", "markdown", "--metric", P99))
    equal((shown[0].rows[0][0], shown[0].rows[0][-1]), ("20.0", NONE), "losing the late deliveries wins no percentile")
    check(is_in_time(shown[1]) and shown[1].rows[1][-1] == "recovers", "the deliveries in time follow", shown)
    equal(ask("compare", "out", "--metric", P99)["comparisons"][0]["significant"], "yes", "JSON keeps its test")

    study(ONE_MISS + "[variant drops]; [variant recovers] protocol.recover = yes; network.latency = 50 ms")
    equal(row_of(P99)[-1], "drops", "a lead that does not come from the miss still wins")


def a_growing_latency_is_a_lower_bound():
    """An uplink needs 200 ms for each publication."""
    keys = ("[overlay] nodes = 2; [network] upload = 40 kbit/s; [workload w] interval = 100 ms; publications = 100; "
            "[variant slow]; [variant slower] network.upload = 32 kbit/s; ")
    goal = f"[expect e] metric = {P99}; op = lt; value = 60 s; "
    study(keys + goal + f"[expect f] metric = {P99}; of = slow; against = slower; op = lt; ")
    check(all(cell.startswith(">") for cell in row_of(P99)[:2]) and row_of(P99)[-1] == NONE,
          "overloaded latencies have the mark, and goals on them hold", row_of(P99))
    check(ask("compare", "out", "--metric", P99)["comparisons"][0]["difference"] > 0, "JSON keeps their difference")
    notes = text("compare", "out", "--format", "markdown", "--metric", P99)
    check("a queue was still growing" in notes, "the note names what is known to grow", notes)

    accepted = scenario(keys + goal + "[expect accept] metric = overloaded_nodes; op = le; value = 2")
    check(ask("tune", accepted, "--strict", "--fresh", "-j", 1)["proven"], "tune can accept the overload")

    study(keys + "[network] queue = 5 kB")
    check(">" not in "".join(row_of(P99)), "a full queue stops the growth", row_of(P99))


def late_copies_are_no_missing_copies():
    study("[scenario] deadline = 5 ms; [variant late]; [variant lost] network.loss = 100 %")
    notes = text("compare", "out", "--format", "markdown", "--metric", P99)
    check("| 20.0 | no delivery |" in notes, "late copies have a latency, and lost ones have none", notes)


def a_note_names_only_its_own_table():
    study("[failure f] kind = crash; nodes = 1, 2; at = 2.5 s; recover-after = 2 s; [variant a]; "
          "[variant b] overlay.kind = ring")
    notes = text("compare", "out", "--format", "markdown", "--metric", "bytes_per_byte").partition("\n|")[2]
    check("cost counts" in notes and "latency" not in notes, "the note on a cost does not speak of the latency", notes)


def report_names_the_mean_of_maxima():
    study("[scenario] answer = latency_max_ms; [failure f] kind = crash; nodes = 2; at = 2.5 s; [variant a]; "
          "[variant b] overlay.kind = ring; [sweep] failure.f.recover-after = 2 s, 4 s")
    text("report", "out", "--format", "md")
    with open(os.path.join("out", "report.md"), encoding="utf-8") as file:
        report = file.read().lower()
    check("maximum latenc" in report and "the maximum latency is" not in report, "a mean of maxima is not the maximum")


# Node 3 of a chain goes down 5 ms after the fifth publication, and returns after 2 s.  That is one of 28 deliveries.
REBOOT = ("[overlay] nodes = 4; [failure f] kind = crash; nodes = 3; at = 4005 ms; "
          "recover-after = 2 s; [variant fast]; ")


def own_crash_earns_no_star():
    study(REBOOT + "[variant slow] network.latency = 20 ms")
    for metric in P99, MAXIMUM, MEDIAN, "latency_failure_p99_ms", P99 + "[workload.w]":
        equal(stars_and_verdict(metric), (False, False, "fast"), f"{metric}: a receiver's own crash earns no star")

    study(REBOOT + "[variant relay] failure.f.nodes = 2")
    equal(stars_and_verdict(MEDIAN), (False, True, NONE), "the crash of its relay does")


def catching_up_is_not_punished():
    study(REBOOT + "[variant patient] protocol.kind = tree; protocol.repair = grandparent; protocol.recover = yes")
    for metric in P99, "latency_mean_ms":
        shown = text("compare", "out", "--format", "markdown", "--metric", metric)
        check(not markdown_tables(shown) and "no difference" in shown,
              f"{metric}: ignoring a restarted node does not win", shown)


def floods_under_churn():
    study("[overlay] kind = random-regular; degree = 8; nodes = 100; [network] latency = 200 ms; "
          "[failure f] kind = churn; session = exponential(15 s); downtime = exponential(2 s); "
          "[variant flood]; [variant slow] protocol.kind = managed-flood; protocol.hold = 300 ms")
    ratios = [float(cell) for cell in row_of("delivery_ratio")[:2]]
    check(max(ratios) < 99, "churn costs both floods over 1 % of their deliveries", ratios)
    equal([stars_and_verdict(metric) for metric in (P99, MEDIAN)], [(False, False, "flood")] * 2,
          "the one that does not wait is faster")


starred_tails_can_lose()
lower_bounds_can_lose()
one_miss_hides_the_maximum()
a_percentile_gains_nothing_from_misses()
a_growing_latency_is_a_lower_bound()
late_copies_are_no_missing_copies()
a_note_names_only_its_own_table()
report_names_the_mean_of_maxima()
own_crash_earns_no_star()
catching_up_is_not_punished()
floods_under_churn()
end()
