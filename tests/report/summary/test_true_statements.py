# SPDX-License-Identifier: GPL-3.0-or-later
"""What a table says about its numbers agrees with the runs."""
import csv

from by_hand import scenario
from document_reader import markdown_paragraphs, markdown_tables
from lab import check, end, equal, says, text, write

TREE = """
[scenario]
replications = 3
duration = 12 s
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 12
kind = kary-tree
arity = 2
[protocol]
kind = tree
[workload news]
kind = publish
publications = 10
interval = 1 s
"""


def document(sections, *options):
    scenario = write("tree.ini", TREE + sections)
    return text("run", scenario, "-o", "out", "--fresh", "-j", 1, "--format", "markdown", *options)


def only_equal_runs_are_listed_as_constant():
    tables = markdown_tables(document("", "--all"))
    with open("out/runs.csv", newline="") as file:
        runs = list(csv.DictReader(file))
    varying = {name for name in runs[0] if len({run[name] for run in runs}) > 1}
    check("latency_p50_ms" in varying, "the latency differs between the runs")

    listed = [{row[0].split()[0] for row in table.rows} for table in tables]
    constants, = [names for names in listed if "publications" in names]
    equal(constants & varying, set(), "no varying metric stands among the constants")


def healthy_variant_adds_no_note_on_misses():
    crashes = "".join(f"[variant at{time}]\nfailure.f.kind = crash\nfailure.f.nodes = 1\nfailure.f.at = {time}.8 s\n"
                      for time in (2, 4))
    notes = [markdown_paragraphs(document(crashes + more).rpartition("|")[2]) for more in ("", "[variant healthy]\n")]
    equal(notes[1], notes[0], "a row without phases has missed nothing before the failure")


def more_drops_than_missing_messages_have_a_note():
    """The queue also loses its copy of the message that the consumer is processing."""
    lines = ("[scenario]; replications = 1; duration = 30 s; [network]; latency = 10 ms; [overlay]; "
             "nodes = 3; [process a]; node = 0; [process b]; node = 1; [queue q]; node = 2; persistent-default = no; "
             "[producer p]; processes = a; to = q; count = 100; arrivals = 50 ms; [consumer c]; processes = b; "
             "from = q; service-time = 200 ms; ack = manual; [failure f]; kind = crash; nodes = 2; at = 3.5 s; "
             "recover-after = 2 s\n")
    shown = text("run", write("queue.ini", lines.replace("; ", "\n")), "-o", "queue", "--format", "markdown")

    _, states, drops = markdown_tables(shown)
    equal(int(drops.rows[0][0]), int(states.rows[0][-2]) + 1, "the queue loses one more than the consumer misses")
    check(markdown_paragraphs(shown.rpartition("|")[2]), "and a note follows these counts", shown)


def equal_answers_keep_their_interval():
    """Clopper and Pearson's upper limit for no success in five trials."""
    limit = f"{100 * (1 - 0.025 ** (1 / 5)):.1f}"
    for publications in 1, 10:
        study = scenario("[scenario] replications = 5; [network] loss = 99 %; "
                         f"[workload w] publications = {publications}")
        shown = text("run", study, "-o", "out", "--fresh", "--format", "markdown", "--metric", "atomic_ratio")
        equal(f"0 to {limit}" in shown, publications == 1, f"equal runs of {publications} trials")


def idle_failure_does_not_deny_other_losses():
    for other in "", "; [network] loss = 20 %", "; [failure g] kind = loss; loss = 20 %":
        study = scenario("[failure f] kind = loss; [sweep] failure.f.loss = 0 %, 50 %" + other)
        text("run", study, "-o", "out", "--fresh")
        shown = " ".join(text("why", "out", "--point", 0).split())
        equal("no messages lost" in shown, not other, f"a swept loss of 0 is not always the only loss{other}")


def missing_metric_names_its_key():
    says(0, "[record]", "a metric without a value says how to get one", "run", write("tree.ini", TREE), "-o", "out",
         "--fresh", "--metric", "stress_mean")


only_equal_runs_are_listed_as_constant()
healthy_variant_adds_no_note_on_misses()
more_drops_than_missing_messages_have_a_note()
equal_answers_keep_their_interval()
idle_failure_does_not_deny_other_losses()
missing_metric_names_its_key()
end()
