# SPDX-License-Identifier: GPL-3.0-or-later
"""The interruption in tables, comparisons, goals and searches.

Node 0 sends along the chain 0 - 1 - 2 at 0, 1, …, 9 s, unless a test says otherwise."""
import json
import re
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_notes, markdown_tables, number
from lab import banyan, check, end, equal, query, text

RELAY = "[failure f] kind = crash; nodes = 1; at = 3.5 s"
TREE = "[overlay] kind = kary-tree; arity = 2; nodes = 15 [protocol] kind = tree"
GOAL = "[expect goal] metric = {}; op = {}; value = {}"

# A crash cuts off the other nodes only if it hits node 1.
SOMETIMES = "[scenario] replications = 12 [failure f] kind = crash; count = 1; at = 3.5 s"


def document(keys, *options):
    return text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, "--format", "md", *options)


def interruptions(shown):
    table, = (table for table in markdown_tables(shown) if "interruption" in table.headings[-1])
    return [row[-1] for row in table.rows]


def numbers(shown):
    return [number(cell)[0] for cell in interruptions(shown)]


def verdicts(metric="interruption_ms"):
    shown = text("compare", "out", "--metric", metric, "--format", "md")
    return [row[-1] for row in markdown_tables(shown)[0].rows], shown


def relay_crashes():
    (count,), = query("out")("SELECT count(*) FROM event WHERE node = 1")
    return count


def a_stall_loses_to_a_short_outage():
    shown = document(RELAY + "[variant short] failure.f.recover-after = 2 s "
                     "[variant stalls] failure.f.kind = pause; failure.f.until = 6.5 s")
    equal(interruptions(shown), ["2.00", "3.00"], "run shows the interruption")
    equal(verdicts()[0], ["short"], "and the shorter one wins")

    usual = markdown_tables(text("compare", "out", "--format", "md"))
    check(any("+1.00" in row for table in usual for row in table.rows), "compare shows it without being asked", usual)


def a_longer_stream_changes_nothing():
    shown = document(RELAY + "; recover-after = 3 s [sweep] workload.w.publications = 10, 100")
    equal(interruptions(shown), ["3.00"] * 2, "the length of the stream does not matter")


def rare_damage_counts():
    shown = document(SOMETIMES + "[variant down] label = down [variant back] failure.f.recover-after = 3 s")
    hits = query("out")("SELECT count(*) FROM event JOIN run ON id = run WHERE node = 1 AND variant = 'down'")[0][0]
    down, back = interruptions(shown)
    check(0 < hits < 12 and down.startswith(">") and abs(float(down[1:]) / float(back) - 2) < 0.02,
          "the mean includes the runs that never recover", shown)
    check(any(note.startswith(">") and re.search(rf'\b{hits} of 12 .*"down"', note) and "back" not in note
              for note in markdown_notes(shown)), "a note counts these runs", shown)
    equal(verdicts()[0], ["back"], "a lower bound loses to a smaller value")


def a_lower_bound_never_wins():
    document(RELAY + "[overlay] nodes = 5 [variant few] failure.f.nodes = 3 "
             "[variant all] failure.f.recover-after = 3 s")
    equal(verdicts()[0], ["not comparable"], "more than 2 s is not better than 3 s")


def an_own_metric_that_hides_the_mark_is_named():
    for name in "interruption_open", "my_open":
        shown = document(RELAY + f"[metric {name}] of = deliveries; per = publications")
        is_marked = interruptions(shown)[0].startswith(">")
        is_named = any(name in note for note in markdown_notes(shown))
        equal((is_marked, is_named), (name == "my_open", name != "my_open"), f"[metric {name}]: a mark, or else a note")


def a_generous_limit_never_wins():
    """With 300 ms per hop, the limit is over 1.8 s, so only the first paused publication is late."""
    keys = ("[failure f] kind = pause; nodes = 1; at = 3.5 s; until = 6.5 s "
            "[variant near] network.latency = 10 ms [variant far] network.latency = 300 ms")
    near, far = numbers(shown := document(keys))
    found, compared = verdicts()
    check(far < near == 3 and found == ["not comparable"], "the slow variant looks better, but does not win", compared)

    lines = [re.findall(r'"(deadline = .*?)"', " ".join(banyan(*words).stdout.split()))
             for words in (["run", "s.ini", "-o", "out"], ["compare", "out"])]
    check(lines[0] and lines[0] == lines[1], "run and compare give the same deadline", (lines, shown))

    near, far = numbers(document(keys + "[scenario] " + lines[0][0]))
    check(0 < near <= far, "with that line, the slow variant no longer looks better", (near, far))


def the_source_has_one_overall_ratio():
    shown = document(RELAY + "; recover-after = 3 s [variant source] failure.f.nodes = 0 [variant relay] label = relay")
    compared = markdown_tables(text("compare", "out", "--metric", "delivery_ratio", "--format", "md"))[0]
    check(markdown_tables(shown)[1].rows[0][1] == "100.0*" and "100.0*" in compared.rows[0],
          "run and compare agree, and say that publications are left out", shown)
    equal(interruptions(shown), ["3.00", "3.00"], "the interruption counts these publications")


def an_empty_cell_names_its_cause():
    shown = document(RELAY + "[variant usual] label = usual [variant start] failure.f.at = 0 s "
                     "[variant after] failure.f.at = 9.5 s [variant early] failure.f.at = 30 ms "
                     "[variant all] failure.f.nodes = 1, 2")
    equal(interruptions(shown)[1:], ["not mid-stream", "not mid-stream", "undefined", ""],
          "each row says why it has no interruption")
    check("no receiver" in markdown_tables(shown)[1].rows[-1], "the last row says it once, in an earlier column", shown)
    check(any(note.startswith('"Not mid-stream" means') for note in markdown_notes(shown)), "a note explains it", shown)


def a_detected_warmup_can_hide_the_failure():
    def has_note(keys):
        file = scenario("[scenario] warmup = auto [workload w] publications = 60" +
                        RELAY + "; recover-after = 5 s" + keys)
        done = banyan("run", file, "-o", "out", "--fresh", "-j", 1, "--strict")
        equal(done.returncode, 0, "--strict accepts a detected warm-up")
        return "'f' begins before the detected warm-up ends" in done.stderr

    check(has_note("; at = 10.5 s"), "a note names a failure that is taken for the warm-up")
    check(not has_note("; at = 0 s"), "a failure from the start belongs to the warm-up")
    check(not has_note("; at = 10.5 s [scenario] warmup = 20 s"), "a written warm-up is not questioned")
    check(not has_note("; nodes = 2; at = 50.5 s [failure g] kind = crash; nodes = 1; recover-after = 5 s"),
          "nor is a warm-up that ends before the failure")


def goals_need_a_recovery():
    for metric in "interruption_ms", "recovery_ms", "outage_ms":
        done = banyan("run", scenario(SOMETIMES + GOAL.format(metric, "le", 60000)), "-o", "out", "--fresh", "-j", 1)
        check(done.returncode == 3 and f"{relay_crashes()} of 12 runs never recover" in done.stderr,
              f"an upper limit on {metric} fails if a run never recovers", done.stderr)

        text("report", "out", "--format", "md")
        report = Path("out/report.md").read_text(encoding="utf-8")
        goal, = (row for table in markdown_tables(report) for row in table.rows if row[0] == "goal")
        check(goal[-1] == "fails" and re.search(r"[>*]", goal[2]), "the report agrees, and marks the value", goal)

        back = SOMETIMES + "; recover-after = 2 s" + GOAL.format(metric, "le", 60000)
        equal(banyan("run", scenario(back), "-o", "out", "--fresh", "-j", 1).returncode, 0, "it holds if all recover")

    done = banyan("run", scenario(RELAY + GOAL.format("interruption_ms", "ge", 5000)), "-o", "out", "--fresh")
    equal(done.returncode, 0, "a lower bound meets a lower limit")


def searches_need_a_recovery():
    """The plain tree costs 6 of 13 receivers the last 6 s.  That is less than the goal allows, but has not ended."""
    file = scenario(TREE + RELAY + GOAL.format("interruption_ms", "le", 5000) +
                    "[expect reach] metric = delivery_ratio; op = ge; value = 50 % [variant plain] label = plain "
                    "[variant repaired] protocol.repair = grandparent; protocol.heartbeat = 200 ms")
    done = banyan("tune", file, "-o", "tuned", "-j", 1, "--format", "json")
    tuned = json.loads(done.stdout)
    check("deadline" in done.stderr, "a search without a deadline gets a note", done.stderr)
    equal([setting["verdict"] for setting in tuned["settings"]], ["misses", "meets"], "tune rejects the plain tree")

    chosen = json.loads(text("choose", file, "-j", 1, "--format", "json"))
    found = {family["family"]: family["verdict"] for family in chosen["families"]}
    check(found["plain"] != "meets" == found["repaired"], "so does choose", found)


a_stall_loses_to_a_short_outage()
a_longer_stream_changes_nothing()
rare_damage_counts()
a_lower_bound_never_wins()
an_own_metric_that_hides_the_mark_is_named()
a_generous_limit_never_wins()
the_source_has_one_overall_ratio()
an_empty_cell_names_its_cause()
a_detected_warmup_can_hide_the_failure()
goals_need_a_recovery()
searches_need_a_recovery()
end()
