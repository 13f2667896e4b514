# SPDX-License-Identifier: GPL-3.0-or-later
"""The interruption in tables, comparisons, goals and searches.

Node 0 sends along the chain 0 - 1 - 2 at 0, 1, …, 9 s, unless a test says otherwise."""
import csv
import json
import re
import sqlite3
from contextlib import closing
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_notes, markdown_tables, number
from lab import ask, banyan, check, end, equal, query, text, write

RELAY = "[failure f] kind = crash; nodes = 1; at = 3.5 s"
TREE = "[overlay] kind = kary-tree; arity = 2; nodes = 15 [protocol] kind = tree"
GOAL = "[expect goal] metric = {}; op = {}; value = {}"

# A crash cuts off the other nodes only if it hits node 1.
SOMETIMES = "[scenario] replications = 12 [failure f] kind = crash; count = 1; at = 3.5 s"

# One of three receivers misses the last 6 s, or all of them do.
FEW_OR_ALL = RELAY + "[overlay] nodes = 5 [variant few] failure.f.nodes = 3 [variant all] label = all"


def document(keys, *options):
    return text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, "--format", "md", *options)


def interruptions(shown):
    (table, column), = ((table, column) for table in markdown_tables(shown)
                        for column, heading in enumerate(table.headings) if "interruption" in heading)
    return [row[column] for row in table.rows]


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


def a_repeated_row_adds_no_runs():
    shown = document(RELAY + "[scenario] replications = 3 [variant chain] label = chain "
                     "[variant tree] overlay.kind = kary-tree [sweep] overlay.arity = 2, 3")
    check('all runs of "chain"' in shown, "a variant that ignores the swept key has its runs counted once", shown)


def a_growing_value_can_win():
    document(FEW_OR_ALL)
    equal(verdicts()[0], ["few"], "of two growing values, the smaller one wins")
    compared, = ask("run", "s.ini", "-o", "out", "--metric", "interruption_ms")["comparisons"]
    equal(round(compared["difference"]), 4000, "the exports have their difference")

    document(FEW_OR_ALL + "; failure.f.recover-after = 3 s")
    found, shown = verdicts()
    check(found == ["few so far"] and '"So far"' in shown, "a growing 2 s beats a final 3 s, for the time being", shown)


def a_shorter_stream_gains_nothing():
    for keys, wanted, what in (
            ("workload.w.publications = 9", "not comparable", "a growing value does not win against a longer stream"),
            ("failure.f.at = 5.5 s", "not comparable", "nor against an earlier failure"),
            ("failure.f.at = 5.5 s; workload.w.publications = 12; failure.f.nodes = 3", "b",
             "unless the stream is longer by as much"),
            ("workload.w.publications = 9; failure.f.recover-after = 2 s", "b", "a value that has ended does"),
            ("workload.w.publications = 12; failure.f.nodes = 3", "b", "so does a growing one with the longer stream"),
            ("workload.w.publications = 5; workload.w.interval = 2 s; failure.f.nodes = 3", "b",
             "a lower rate does not shorten the stream")):
        document(RELAY + "[overlay] nodes = 5 [variant a] label = a [variant b] " + keys)
        equal(verdicts()[0], [wanted], what)

    status = "[scenario] replications = 5 [group g] members = 1 " \
             "[workload status] kind = publish; group = g; publications = 12 "
    for keys, wanted in (("publications = 7", "not comparable"), ("interval = 600 ms", "not comparable"),
                         ("size = 1 B", "b")):
        document(RELAY + "; nodes = 2 [overlay] nodes = 6 " + status +
                 f"[variant a] label = a [variant b] failure.f.nodes = 4; workload.w.{keys}")
        equal(verdicts()[0], [wanted], f"a second workload does not hide the end of the damaged one: {keys}")


def without_final_losses_an_open_run_decides():
    """The results of 1.4.0 lack them."""
    document(FEW_OR_ALL)
    with closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM metric WHERE name LIKE 'interruption_final%'")
    shown = text("run", "s.ini", "-o", "out", "--format", "md")
    equal(interruptions(shown), [">2.00", ">6.00"], "an open run gives the mark")
    equal(verdicts()[0], ["few so far"], "and a marked winner may still be overtaken")


def loss_hides_no_lasting_outage():
    """The crash cuts off 2 of 61 receivers for the last 100 s."""
    file = scenario("[scenario] deadline = 1 s; replications = 10 [network] loss = 1 %" + TREE +
                    "[overlay] nodes = 63 [workload w] interval = 100 ms; publications = 1200" +
                    RELAY + "; nodes = 15; at = 20 s"
                    "[variant broken] label = broken [variant repaired] protocol.repair = grandparent; "
                    "protocol.recover = yes; protocol.retry = 100 ms")
    done = banyan("run", file, "-o", "out", "--fresh", "-j", 1, "--format", "md")
    (mean,), = query("out")("SELECT avg(value) FROM metric JOIN run ON id = run "
                            "WHERE name = 'interruption_ms' AND variant = 'broken'")
    check(abs(mean / (100000 * 2 / 61) - 1) < 0.2, "a lasting outage shows under loss", mean)
    equal([cell[0] == ">" for cell in interruptions(done.stdout)], [True, False], "only the broken tree has the mark")
    equal(verdicts()[0], ["repaired"], "and the repaired one wins")


def the_runs_together_show_a_lasting_loss():
    """The crash cuts off 14 of 50 receivers.  A lost first copy costs all of them, so single runs are noisy."""
    write("tree.txt", "0 1\n" + "".join(f"{1 if node < 38 else 2} {node}\n" for node in range(2, 52)))
    file = scenario("[scenario] replications = 10 [overlay] kind = file; path = tree.txt [network] loss = 20 % "
                    "[workload w] publications = 300" + RELAY + "; nodes = 2; at = 99.5 s" +
                    GOAL.format("interruption_ms", "le", 1000000) + "[variant plain] label = plain "
                    "[variant back] failure.f.recover-after = 2 s")
    done = banyan("run", file, "-o", "out", "--fresh", "-j", 1)
    equal(query("out")("SELECT max(value) FROM metric WHERE name = 'interruption_open'"), [(0,)], "no run is open")
    check(done.returncode == 3 and "still growing" in " ".join(done.stdout.split()), "but the goal fails", done)

    tuned = json.loads(banyan("tune", file, "-o", "together", "-j", 1, "--format", "json").stdout)
    equal([setting["verdict"] for setting in tuned["settings"]], ["misses", "meets"], "also in tune")


def a_generous_limit_never_wins():
    """With 300 ms per hop, the limit is over 1.8 s, so only the first paused publication is late."""
    keys = ("[failure f] kind = pause; nodes = 1; at = 3.5 s; until = 6.5 s "
            "[variant near] network.latency = 10 ms [variant far] network.latency = 300 ms")
    near, far = numbers(document(keys))
    found, compared = verdicts()
    check(far < near == 3 and found == ["not comparable"], "the slow variant looks better, but does not win", compared)

    line, = re.findall(r'"(deadline = .*?)"', " ".join(text("compare", "out", "--details").split()))
    near, far = numbers(document(keys + "[scenario] " + line))
    check(0 < near <= far, "with the advised deadline, the slow variant no longer looks better", (near, far))


def a_slower_winner_must_deliver_more():
    document("[overlay] nodes = 2 [failure f] kind = spike; extra = 200 ms; at = 3.5 s; until = 6.5 s "
             "[variant near] network.latency = 50 ms [variant far] network.latency = 80 ms")
    equal(verdicts()[0], ["not comparable"], "280 ms does not beat 250 ms, although only the second is late")

    for rival, what in ("1", "a much slower variant wins if it delivers more"), ("0", "also against a dead source"):
        document(RELAY + f"[variant near] failure.f.nodes = {rival} "
                 "[variant far] network.latency = 100 ms; failure.f.nodes = 2")
        equal(verdicts()[0], ["far"], what)

    document(RELAY + "; recover-after = 5 s [variant near] label = near "
             "[variant far] network.latency = 12 ms; failure.f.recover-after = 1 s")
    equal(verdicts()[0], ["far"], "and if its failure is shorter, although the share during the failure is equal")


def the_source_has_one_overall_ratio():
    shown = document(RELAY + "; recover-after = 3 s [variant source] failure.f.nodes = 0 [variant relay] label = relay")
    equal([row[1] for row in markdown_tables(shown)[0].rows], ["70.0", "70.0"],
          "three of ten publications reach nobody")
    equal(interruptions(shown), ["3.00", "3.00"], "the interruption counts these publications")


def an_empty_cell_names_its_cause():
    shown = document(RELAY + "[variant usual] label = usual [variant start] failure.f.at = 0 s "
                     "[variant after] failure.f.at = 9.5 s [variant early] failure.f.at = 30 ms "
                     "[variant all] failure.f.nodes = 1, 2")
    equal(interruptions(shown)[1:-1], ["not mid-stream", "not mid-stream", "undefined"],
          "each row says why it has no interruption")
    check("no receiver" in markdown_tables(shown)[0].rows[-1], "also one without receivers", shown)
    check(any(note.startswith('"Not mid-stream" means') for note in markdown_notes(shown)), "a note explains it", shown)


def an_undefined_interruption_gets_no_guessed_cause():
    """A run does not record which condition has failed."""
    conditions = "began too soon", "under half", "run ended"
    for what, keys in (
            ("an early failure", "at = 30 ms"),
            ("late deliveries", "at = 5.5 s [overlay] nodes = 6 [scenario] deadline = 15 ms"),
            ("a short run", "at = 8.5 s [scenario] duration = 9015 ms"),
            ("a failure in a burst", "at = 30 ms [workload w] burst = 5; burst-every = 5 s; interval = 1 ms"),
            ("an overload", "at = 8.5 s [network] upload = 2 kbit/s")):
        notes = [note for note in markdown_notes(document(f"{RELAY}; {keys}")) if note.startswith('"Undefined"')]
        check(len(notes) == 1 and all(part in notes[0] for part in conditions), f"{what}: all conditions", notes)


def the_column_stays_without_a_value():
    shown = document(RELAY + "; at = 30 ms")
    check(interruptions(shown) == ["undefined"] and '"Undefined"' in shown, "an early failure keeps the column", shown)

    shown = document(RELAY + "; at = uniform(21 ms, 100 ms) [scenario] replications = 12 [overlay] nodes = 4 "
                     "[network] latency = 7 ms [failure f] nodes = 2")
    (early,), = query("out")("SELECT count(*) FROM event WHERE time_s < ?", 14 * 2 ** 22 / 1e9)
    stars = [note for note in markdown_notes(shown) if "undefined" in note]
    check(len(stars) == 1 and f"{early} of 12" in stars[0], "the star's note counts the runs without a value", shown)


def a_total_failure_cannot_win():
    shown = document(RELAY + "[variant all] failure.f.nodes = 1, 2 [variant relay] label = relay")
    equal([row[1] for row in markdown_tables(shown)[0].rows], ["no receiver", "40.0"], "the crash of all has no ratio")
    equal(ask("compare", "out", "--metric", "delivery_ratio_worst")["comparisons"][0]["difference"], None,
          "and no difference")


def a_winner_outside_the_failure_has_a_note() -> None:
    """The publications of a dead source count as missed, so only absent receivers hide a failure."""
    for nodes, wanted in ("0", []), ("1, 2", ["all receivers"]), ("2", []):
        document(f"{RELAY}; nodes = {nodes}; recover-after = 3 s "
                 "[variant near] label = near [variant far] network.latency = 20 ms")
        shown = text("compare", "out", "--format", "md")
        equal(re.findall(r"(the source|all receivers)[^.]*the latency counts", shown), wanted, f"a crash of {nodes}")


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
    metric = "interruption_ms"
    done = banyan("run", scenario(SOMETIMES + GOAL.format(metric, "le", 60000)), "-o", "out", "--fresh", "-j", 1)
    check(done.returncode == 3 and f"{relay_crashes()} of 12 runs never recover" in " ".join(done.stdout.split()),
          f"an upper limit on {metric} fails if a run never recovers", done)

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


def choose_proves_by_the_interval_of_run() -> None:
    """No crash interrupts the flooding of a complete overlay, but a few runs cannot show this."""
    keys = ("[scenario] replications = 10 [overlay] kind = complete; nodes = 5 [variant own] label = own "
            "[failure f] kind = crash; count = 1; at = 3.5 s "
            "[expect reach] metric = delivery_ratio; op = ge; value = 1 %")
    text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1)
    with open("out/summary.csv", encoding="utf-8") as summary:
        high, = (float(row["ci_high"]) for row in csv.DictReader(summary) if row["metric"] == "interruption_ms")

    for factor in 0.99, 1.01:
        file = scenario(keys + GOAL.format("interruption_ms", "le", factor * high))
        chosen = ask("choose", file, "-o", "proof", "-j", 1)
        own, = (family for family in chosen["families"] if family["family"] == "own")
        equal((own["verdict"], own["too_few_runs"]), ("meets", factor < 1), f"a goal of {factor} times the upper end")
        check(not chosen["families"][0]["too_few_runs"], "the further runs of the winner prove it", chosen)

    shown = text("choose", scenario(keys + GOAL.format("interruption_ms", "le", 1)), "-o", "proof", "-j", 1)
    check("Not proven:" in " ".join(shown.split()), "the answer says if even these do not", shown)

    risks = "SELECT behind, cut_off FROM risk JOIN run ON id = run WHERE variant = 'own' ORDER BY replication"
    stored = query("proof")(risks)
    check(stored and stored == query("out")(risks), "the stored answer has what the intervals of run need", stored)


a_stall_loses_to_a_short_outage()
a_longer_stream_changes_nothing()
rare_damage_counts()
a_repeated_row_adds_no_runs()
a_growing_value_can_win()
a_shorter_stream_gains_nothing()
without_final_losses_an_open_run_decides()
loss_hides_no_lasting_outage()
the_runs_together_show_a_lasting_loss()
a_slower_winner_must_deliver_more()
an_undefined_interruption_gets_no_guessed_cause()
the_column_stays_without_a_value()
a_total_failure_cannot_win()
a_generous_limit_never_wins()
the_source_has_one_overall_ratio()
an_empty_cell_names_its_cause()
a_detected_warmup_can_hide_the_failure()
goals_need_a_recovery()
searches_need_a_recovery()
choose_proves_by_the_interval_of_run()
a_winner_outside_the_failure_has_a_note()
end()
