# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen, captions and reports say what was compared, and under which rules."""
import contextlib
import gzip
import json
import re
import shutil
import sqlite3
from pathlib import Path

from document_reader import below_setup, explained_marks, markdown_notes, terminal_rows
from lab import HERE, banyan, check, end, equal, query, text, write
from screen_reader import tables, variants as lines_of, words

CAN_PLOT = shutil.which("gnuplot")
BASE = "[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\n"
FLOOD = "[protocol]\nkind = flood\n"
RING = "[overlay]\nkind = ring\nnodes = 8\n"
TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 13\n[protocol]\nkind = tree\n"
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 2.5 s\n"
RESENDING = "Connections resend lost messages, and datagrams do not"


def joined(output: str) -> str:
    return words(output.replace("\\", ""))


def screen(scenario: object, *options: object) -> str:
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, *options)
    assert done.returncode == 0, done.stderr
    assert max(map(len, done.stdout.partition("Next:")[0].splitlines())) <= 80, done.stdout
    return done.stdout + done.stderr


def case(name: str, *options: object) -> str:
    return screen(f"{HERE}/screens/{name}.ini", *options)


def written(scenario: str, *options: object) -> str:
    return screen(write("s.ini", scenario), *options)


def has(output: str, pattern: str, what: str) -> None:
    check(re.search(pattern, joined(output)), what, output)


def lacks(output: str, pattern: str, what: str) -> None:
    check(not re.search(pattern, joined(output)), what, output)


def means(metric: str) -> dict[str, float]:
    return dict(query("out")("SELECT variant, avg(value) FROM metric JOIN run ON id = run WHERE name = ? GROUP BY 1",
                             metric))


def plot_text_has(name: str, pattern: str, what: str) -> None:
    if CAN_PLOT:
        text("plot", "out")
        has(Path(f"out/plots/{name}.md").read_text(), pattern, what)


def variant_lines() -> None:
    shown = case("caption-and-colours", "--replications", 2)
    both = "tree.*4 children.*no repair.*mesh.*6 random neighbors; flooding"
    has(str(lines_of(shown)), both, "two lines")
    has(shown, "100 nodes.* 2 runs.* 10-100 ms.* 10 publications of 1 kB.* 200 ms.* 30 % of the nodes crash at 0 s",
        "the set-up is complete")
    plot_text_has("setup", "100 nodes.*" + both, "so is that of the figures")
    has(Path(text("report", "out").strip()).read_text().partition('id="section-results"')[0], both,
        "the report has them before its results")

    shown = written(BASE + TREE + "[variant stream]\n[variant burst]\nworkload.w.interval = 0 s\n")
    has(shown, "from 0 s to at most 9 s", "the set-up of a stream and a burst")

    shown = written(BASE + TREE + "repair = root\n[variant a]\nlabel = The usual\n[variant b]\n"
                    "protocol.heartbeat = 2 s\n[variant c]\nprotocol.timeout = 9 s\nworkload.w.size = 2 kB\n")
    equal({name: re.findall(r"[\d.]+ \w+", line) for name, line in lines_of(shown).items()},
          {"The usual": ["3.5 s"], "b": ["7 s", "2 s"], "c": ["9 s", "2 kB"]},
          "effective values, labels and other keys")
    has(shown, "Overlay .* 3 children .* Protocol .* the root Workload",
        "shared phrases are in the set-up")

    shown = written(BASE + TREE + "repair = root\n[sweep]\noverlay.arity = 2, 3\nprotocol.heartbeat = 1 s, 2 s\n")
    has(shown, r"Overlay \D*tree Protocol \D* the root Workload", "phrases leave out the swept values")
    lacks(written(BASE + TREE + "timeout = 9 s\n"), "timeout (= )?9 s", "and so are keys without an effect")
    has(written(BASE + TREE + "repair = root\ntimeout = 4 s\n[nodes a]\nmembers = 1\nprotocol.timeout = 9 s\n"),
        "4 s except in a", "a value that a node set overrides names the set")

    write("g.edges", "0 1\n1 2\n2 0\n")
    shown = written(BASE + "[variant a]\noverlay.kind = file\noverlay.path = g.edges\noverlay.directed = yes\n"
                    "protocol.kind = flood\n[variant b]\noverlay.kind = file\noverlay.path = g.edges\n"
                    "protocol.kind = tree\nprotocol.repair = neighbor\n[variant c]\noverlay.kind = hyparview\n"
                    "overlay.nodes = 3\noverlay.search = iroh\nprotocol.kind = flood\n")
    has(shown, "g.edges; .* one direction .* b .* through a neighbor.* c HyParView.* iroh",
        "directed, neighbor and search have phrases")

    busy = BASE + TREE + "repair = root\n[variant a]\n[variant b]\nprotocol.suspect-busy = yes\n"
    busy = busy.replace("[network]\n", "[network]\nupload = 1 Gbit/s\n")
    has(written(busy), "a a busy neighbor does not .* b a busy neighbor can", "a contrast")
    lacks(written(busy + "protocol.repair = none\n"), "busy neighbor (can|does)", "needs two variants that have it")


def lines_without_phrases() -> None:
    shown = written(BASE + RING + FLOOD + "[variant a]\n[variant b]\nprotocol.kind = hold\n",
                    "--plugin", f"{HERE}/claims/held.py")
    has(lines_of(shown)["b"], '"hold"', "a plug-in shows its name")

    for release in sorted(Path(HERE).parents[1].glob("released/0.[1-7].*/sweep")):
        shutil.rmtree("old", ignore_errors=True)
        Path("old").mkdir()
        Path("old/results.db").write_bytes(gzip.decompress((release / "results.db.gz").read_bytes()))
        has(lines_of(text("compare", "old"))["tree"],
            '"kary-tree".*"tree".*arity = 3', f"{release.parent.name} shows names and keys")

    written(BASE + TREE)
    stored = {"default": {"phrases": [{"section": "overlay", "text": "as it ran \x1b[2J<b>", "keys": "kind"}, 7]}}
    for value, wanted in (json.dumps(stored), r"as it ran \?\[2J&lt;b&gt;"), ("[1", "the overlay \\S*kary-tree"):
        with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
            db.execute("UPDATE meta SET value = ? WHERE key = 'phrases'", [value])
        has(Path(text("report", "out").strip()).read_text(), wanted,
            "the stored phrases count, and damaged ones do no harm")


def transport() -> None:
    shown = case("hidden-transport", "--replications", 2)
    equal([name for name, line in lines_of(shown).items() if "over connections" in line], ["plumtree"],
          "one variant has connections")
    check(RESENDING in joined(shown) and means("delivery_ratio")["tree"] < 0.9, "a footnote explains it", shown)
    has(text("compare", "out"), "after 1 s; .*keep = 10 s; over connections.*" + re.escape(RESENDING),
        "so does compare")
    plot_text_has("setup", "over connections.*datagrams", "the set-up of the figures has the difference")
    shown = case("hidden-transport", "--replications", 2, "--set", "protocol.over=connection")
    check(set(means("delivery_ratio").values()) == {1} and RESENDING not in joined(shown),
          "connections for all end the difference", shown)
    has(shown, "Protocol over connections", "a shared transport is in the set-up")

    has(case("headers-for-one-variant", "--replications", 1), "(?i)HyParView.* over connections",
        "the different transports are named")
    check(max(means("bytes_per_byte").values()) < 1.1 * min(means("bytes_per_byte").values()),
          "and neither pays for headers")
    has(case("headers-for-one-variant", "--replications", 1, "--set", "protocol.over=datagram", "--strict"),
        "note: .*'datagram' has no effect on hyparview", "over = datagram cannot remove connections")
    lacks(written(BASE + RING + FLOOD + "over = datagram\n"), "no effect|Connections", "but is right on a ring")

    shown = written(BASE + RING + FLOOD + "[sweep]\noverlay.kind = ring, hyparview\n")
    has(shown, "connections only with overlay hyparview", "a sweep can change the transport")
    lacks(shown, RESENDING, "without loss, that needs no footnote")
    equal(lines_of(written(BASE + RING + FLOOD + "[variant a]\n[variant b]\nprotocol.over = stream\n")),
          {"a": "over datagrams", "b": "over TCP streams"}, "a communication model is named")


def catching_up() -> None:
    shown = case("restart-backlog", "--replications", 1)
    has(shown, r"it missed; heartbeat = 16 s; recover-last = no pull .* does not catch up.* pull-backlog .* "
        r"the last 10 min", "the rules for restarted nodes differ")
    check(means("delivery_ratio")["pull"] < 0.9, "and so do the results")
    shown = case("restart-backlog", "--replications", 1, "--set", "protocol.backlog=1h")
    check(set(means("delivery_ratio").values()) == {1} and "backlog = 1 h" not in joined(shown),
          "the remedy works", shown)

    pull = BASE + RING + "[protocol]\nkind = mesh-pull\n" + CRASH
    lacks(written(pull), "catch up", "without restarts, the rule has no effect")
    written(pull + "recover-after = 4 s\n[variant a]\n[variant b]\nprotocol.kind = gossip\nprotocol.mode = pull\n")
    check(means("caught_up")["a"] == 0 and means("caught_up")["b"] >= 4, "pull gossip fetches the four of the downtime")


def small_buffer() -> None:
    """The outage spans the 70 publications from 2 s to 8.9 s."""
    study = ("[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 6\n"
             "[workload w]\nkind = publish\ninterval = 100 ms\npublications = 100\n[protocol]\nkind = tree\n"
             "[failure f]\nkind = crash\nnodes = 2\nat = 1.95 s\nrecover-after = 7 s\n"
             "[variant plain]\n[variant buffered]\nprotocol.recover = yes\n")
    slow = study.replace("100 ms", "1 s").replace("1.95 s", "19.5 s").replace("7 s", "70 s")
    has(written(slow), "keeps the last 64", "the set-up shows a default buffer that limits the catch-up")
    has(text("compare", "out"), "Catch-up.* buffer = 64 .buffered.", "and the answer names it")
    lacks(written(study), "keeps the last", "but not one that has grown with the rate")
    lacks(text("compare", "out"), "buffer =", "nor does the answer")


def setup() -> None:
    shown = case("constant-churn", "--replications", 1, "--set", "overlay.nodes=20")
    has(shown, r"up for exactly 30 s.* up for 30 s on average",
        "constant churn")
    has(lines_of(case("sites-remove-latency"))["zones"], 'latency 0 inside a site; .*"a".*"b"', "sites")
    lacks(case("sites-remove-latency", "--set", "network.access=1ms"), "latency 0", "unless access is set")

    shown = case("partition-source-side", "--set", "overlay.nodes=50")
    low, = query("out")("SELECT count(*) FROM metric WHERE name = 'delivery_ratio_during' AND value < 0.4")[0]
    has(shown, f"the source is in the smaller part of the network in {low} of 10 runs", "the side of the source")

    has(written(BASE + "size = 2 kB\ngroup = g\nsource = 3\n[group g]\nmembers = 4\n" + RING + FLOOD +
                "[failure f]\nkind = crash\ncount = 1\nspare = none\n", "--set", "network.upload=1Mbit/s"),
        "upload 1 Mbit/s.*node 3 sends 10 publications of 2 kB to 4 members, .* the source can fail",
        "bandwidth and group")
    lacks(written(BASE + TREE + CRASH + "[failure g]\nkind = host-restart\ntarget = n1\nat = 5 s\n"), "stays down",
          "another section can restart the nodes")

    shown = written(BASE + "source = all\npublications = 2\n" + RING + FLOOD +
                    "[failure f]\nkind = region\naround = 3\nradius = 1 us\nat = 5 s\n")
    has(shown, "2 publications of 1 kB from the nodes in turn", "not every source publishes")
    has(shown, r"of node 3 \(1 node\) crash at 5 s", "what happens to a region")

    has(written(BASE + TREE + "[failure f]\nkind = crash\ncount = 0\n"), "0 nodes crash", "a failure of no node")
    has(written(BASE + TREE + "[failure f]\nkind = attack\nfraction = 20 %\ncount = 5\n"), "Failures 5 nodes",
        "a key that gives way to another is not quoted")


def own_failures() -> None:
    crash = "failure.f.kind = crash\nfailure.f.nodes = 1\n"
    variants = f"{BASE}{RING}{FLOOD}[variant calm]\n[variant a]\n{crash}failure.f.at = 2 s\n[variant b]\n"
    shown = written(variants + "failure.g.kind = link-cut\nfailure.g.fraction = 25 %\n")
    has(shown, "calm no node fails a node 1 crashes at 2 s .* b 25 % of the links", "a line describes its failure")
    has(lines_of(written(f"{variants}{crash}failure.f.at = 3 s\n"))["b"], "at 3 s", "and the keys in which it differs")
    has(written(variants + crash.replace(".f.", ".g.")), "b node 1 crashes at 0 s", "also of two crashes")

    shown = written(BASE + "publications = 100\nstart = 5 s\n[overlay]\nkind = hyparview\nnodes = 50\n[protocol]\n"
                    "kind = plumtree\ntimeout1 = 80 ms\n[failure f]\nkind = churn\nsession = exponential(30 s)\n"
                    "downtime = 5 s\n", "--set", "network.latency=uniform(10 ms, 100 ms)")
    check(0.99 < means("connection_share")["default"] < 1, "under churn, a few copies go to former neighbors")
    lacks(shown, "partly|datagrams", "they do not count as another transport")


def noise() -> None:
    shown = case("sweep-is-second-class", "--replications", 1, "--set", "overlay.nodes=10")
    rows = [list(row.values()) for row in list(tables(shown, 2).values())[-1]]
    equal(sum(bool(re.fullmatch(r"\d+ m?s", row[1])) for row in rows), 3 * 4, "a row has its swept value")
    equal([row[1] for row in rows if row[0] == "none"], ["any"], "without repair, one row stands for all heartbeats")

    shown = case("messages-per-delivery", "--replications", 1, "--set", "overlay.nodes=30",
                 "--metric", "all_messages_per_delivery")
    plumtree = float(next(row for row in terminal_rows(shown) if row[0] == "plumtree")[1])
    check(abs(plumtree / means("all_messages_per_delivery")["plumtree"] - 1) < 0.01, "a column has its metric", shown)

    shown = written(BASE + RING + FLOOD + "[record]\nguarantees = yes\n")
    check(len(tables(shown)) == 1 and "violations" in below_setup(shown), "no table of zeros", shown)
    shown = written(BASE + RING + FLOOD, "--set", "scenario.answer=control_messages")
    check(any("0" in row for row in terminal_rows(shown)), "unless answer asks for it", shown)


def warnings_on_repair(*options: object) -> tuple[list[str], str]:
    """Returns the first sentences of the notes that name the variant with repair, and standard error."""
    done = banyan("run", f"{HERE}/screens/readme-plus-repair.ini", "-o", "out", "--fresh", "-j", 1, "--replications", 2,
                  "--format", "markdown", *options)
    return [note.partition(". ")[0] for note in markdown_notes(done.stdout) if '"repaired"' in note], done.stderr


def marks() -> None:
    shown = case("overload", "--replications", 1, "--set", "overlay.nodes=30")
    check({">", "!"} <= explained_marks(shown), "overload", shown)

    case("p99-contradicts-cdf", "--replications", 4, "--set", "overlay.nodes=60")
    plot_text_has("spread.caption", "all expected deliveries.* all 4 runs", "the CDF says why it differs")
    if CAN_PLOT:
        has(Path("out/plots/summary.table.md").read_text().replace("|", ""), r"mesh 100.0 same in all runs \d+ \d+",
            "the exported table has both percentiles")

    early, _ = warnings_on_repair()
    check(len(early) == 1, "a warning names its row", early)
    plot_text_has("summary.caption", f"{re.escape(early[0])}.*repaired", "and the caption")
    plot_text_has("summary.table", re.escape(early[0]), "and the table for a paper")

    late, notes = warnings_on_repair("--set", "failure.crashes.at=0.5s")
    check(len(late) == 1 and late != early and "note: repaired: " in notes, "so does a repair that comes too late",
          (late, notes))
    check(len(set(means("delivery_ratio").values())) == 1, "which has changed nothing")
    lacks(case("readme-plus-repair", "--replications", 2, "--set", "failure.crashes.at=0.5s", "--set",
               "workload.news.publications=30"), re.escape(late[0]), "a longer stream has no mark")


def sockets() -> None:
    scenario = write("s.ini", BASE.replace("= 2", "= 1\nrun-on = sockets\ndrain = 200 ms") + "publications = 1\n" +
                     RING + FLOOD + "[record]\nsequence = yes\n")
    shown = screen(scenario)
    has(shown, "sequence: has no effect with run-on = sockets", "sockets offer no chart")
    lacks(shown, "banyan why", "nor why")


for part in (variant_lines, lines_without_phrases, transport, catching_up, small_buffer, setup, own_failures, noise,
             marks, sockets):
    part()
end()
