# SPDX-License-Identifier: GPL-3.0-or-later
"""Small scenarios in which a protocol must recover, or a note must say why it cannot.  Each file derives its value."""
from pathlib import Path

from by_hand import expect, metrics
from lab import HERE, NETWORK, banyan, check, end, text, write

CASES = Path(HERE, "cases")


def run(path, *words):
    return banyan("run", path, "-j", 1, "-o", "out", "--fresh", "--format", "none", *words)


def check_note(name, part, remedy):
    def notes(*words):
        done = run(CASES / f"{name}.ini", *words)
        assert done.returncode == 0, done.stderr
        return " ".join(done.stderr.split())

    check(part in notes(), f"{name} gets a note")
    check(part not in notes(f"--set={remedy}"), f"{remedy} removes it")


def check_tree_file(links, source, has_phrase):
    write("links.txt", links)
    write("file.ini", NETWORK + "[overlay]\nkind = file\npath = links.txt\n[protocol]\nkind = tree\n"
          f"repair = grandparent\n[workload news]\nkind = publish\nsource = {source}\n")
    summary = " ".join(text("run", "file.ini", "-j", 1, "-o", "out", "--fresh").split())
    check(("one tree per source" in summary) == has_phrase, f"the variant line for source = {source}", summary)


def check_root_answers_orphan():
    """A line of the trace has: time, event, receiver, sender, kind, publication, hops, size, flags, name."""
    text("run", CASES / "splitstream-orphan-asks-root.ini", "-j", 1, "--only", "default:0:0", "--trace", "trace.txt")
    lines = [line.split("\t") for line in Path("trace.txt").read_text().splitlines() if "\tmessage\t" in line]
    answers = {(int(line[0]), line[3], line[2]) for line in lines if line[-1] in ("ACCEPT_ON_ROUTE", "REJECT")}

    latency = 50_000_000
    orphans = {}   # by the time and node at which a request last arrived
    for time, _, receiver, sender, *_ in (line for line in lines if line[-1] == "JOIN_ROOT"):
        orphans[int(time), receiver] = orphans.pop((int(time) - latency, sender), sender)

    wanted = {(time + latency, root, orphan) for (time, root), orphan in orphans.items()}
    check(bool(wanted) and wanted <= answers, "the root of a stripe answers the orphan", wanted - answers)


def check_false_verdicts():
    """A flood sends one copy for nearly each entry of a view."""
    scamp = "[overlay] kind = scamp; nodes = 20; detector = heartbeat; [workload w] start = 60 s; "
    expect("SCAMP's views regain their size after false verdicts",
           scamp + "[failure f] kind = partition; nodes = 10..19; at = 1 s; until = 9 s", tolerance=0.1,
           payload_messages=metrics(scamp)["payload_messages"])


def check_deferred_requests():
    """A copy occupies a downlink for 40 ms, more than a quarter of `retry`, so many repetitions are deferred."""
    expect("each of two trees recovers all losses, although its requests wait for a busy downlink",
           "[scenario] drain = 60 s; replications = 3; [network] download = 200 kbit/s; loss = 20 %; "
           "[overlay] kind = multi-tree; trees = 2; arity = 2; nodes = 7; "
           "[protocol] kind = tree; repair = grandparent; timeout = 1 h; recover = yes; retry = 100 ms; "
           "[workload w] interval = 100 ms; publications = 200", delivery_ratio=1)


for case in sorted(CASES.glob("*.ini")):
    if "[expect" in case.read_text():
        result = run(case)
        check(result.returncode == 0, case.stem, result.stderr)

check_note("swim-after-partition", "membership of swim is still split", "overlay.detector=heartbeat")
check_note("pastry-after-partition", "overlay is still split", "failure.cut.until=11 s")
check_note("bucket-broadcast-on-chord", "leave many buckets empty", "overlay.kind=pastry")
check_note("arrivals-among-unused-nodes", "nodes never start", "overlay.nodes=22")

check_false_verdicts()
check_deferred_requests()
check_root_answers_orphan()
check_tree_file("0 1\n0 2\n", "all", True)
check_tree_file("0 1\n0 2\n", "1", False)
end()
