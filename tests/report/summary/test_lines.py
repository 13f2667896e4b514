# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen, captions and reports say what was compared, and under which rules."""
import contextlib
import gzip
import json
import re
import shutil
import sqlite3
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, text, write
from screen_reader import tables, variants as lines_of, words

CAN_PLOT = shutil.which("gnuplot")
BASE = "[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[workload w]\nkind = publish\n"
FLOOD = "[protocol]\nkind = flood\n"
RING = "[overlay]\nkind = ring\nnodes = 8\n"
TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 13\n[protocol]\nkind = tree\n"
CRASH = "[failure f]\nkind = crash\nnodes = 1\nat = 2.5 s\n"
EQUALIZER = "[protocol] over = connection gives connections to all"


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


def caption_has(figure: str, pattern: str, what: str) -> None:
    if CAN_PLOT:
        text("plot", "out")
        has(Path(f"out/plots/{figure}.caption.md").read_text(), pattern, what)


def variant_lines() -> None:
    shown = case("caption-and-colours", "--replications", 2)
    equal(lines_of(shown), {"tree": "4-ary tree, no repair", "mesh": "6 random neighbors, flooding"}, "two lines")
    has(shown, "100 nodes; means of 2 runs, each simulating .* Network latency 10-100 ms, unlimited bandwidth, no loss "
        "Workload node 0 sends 10 publications of 1 kB, one every 200 ms "
        "Failures 30 % of the nodes crash at 0 s and stay down; the source stays up", "the set-up is complete")
    both = "tree: 4-ary tree, no repair.*mesh: 6 random neighbors, flooding"
    caption_has("summary", both + r"\. Set-up: 100 nodes; datagrams", "so is the caption")
    page = Path(text("report", "out").strip()).read_text()
    has(re.search("<header>.*?</header>", page, re.S)[0], both, "the report begins with the lines")

    shown = written(BASE + TREE + "[variant stream]\n[variant burst]\nworkload.w.interval = 0 s\n")
    has(shown, "from 0 s to at most 9 s", "the set-up of a stream and a burst")

    shown = written(BASE + TREE + "repair = root\n[variant a]\nlabel = The usual\n[variant b]\n"
                    "protocol.heartbeat = 2 s\n[variant c]\nprotocol.timeout = 9 s\nworkload.w.size = 2 kB\n")
    equal(lines_of(shown),
          {"The usual": "heartbeat timeout 3.5 s", "b": "heartbeat timeout 7 s, protocol.heartbeat = 2 s",
           "c": "heartbeat timeout 9 s, workload.w.size = 2 kB"}, "effective values, labels and other keys")
    has(shown, "all variants: 3-ary tree, orphans rejoin below the root Workload", "shared phrases are in the set-up")

    shown = written(BASE + TREE + "repair = root\n[sweep]\noverlay.arity = 2, 3\nprotocol.heartbeat = 1 s, 2 s\n")
    has(shown, r" N-ary tree \(N = \d or \d\), orphans rejoin below the root Workload",
        "the overlay lists its swept values, and other phrases with such values are left out")
    lacks(written(BASE + TREE + "timeout = 9 s\n"), "timeout 9", "and so are keys without an effect")
    has(written(BASE + TREE + "repair = root\ntimeout = 4 s\n[nodes a]\nmembers = 1\nprotocol.timeout = 9 s\n"),
        "root, heartbeat timeout 4 s except in a", "a value that a node set overrides names the set")

    write("g.edges", "0 1\n1 2\n2 0\n")
    shown = written(BASE + "[variant a]\noverlay.kind = file\noverlay.path = g.edges\noverlay.directed = yes\n"
                    "protocol.kind = flood\n[variant b]\noverlay.kind = file\noverlay.path = g.edges\n"
                    "protocol.kind = tree\nprotocol.repair = neighbor\n[variant c]\noverlay.kind = hyparview\n"
                    "overlay.nodes = 3\noverlay.search = iroh\nprotocol.kind = flood\n")
    has(shown, "a graph g.edges, directed links, flooding b .* neighbor repair.* c HyParView .* search of iroh",
        "directed, neighbor and search have phrases")

    busy = BASE + TREE + "repair = root\n[variant a]\n[variant b]\nprotocol.suspect-busy = no\n"
    equal(lines_of(written(busy)), {"a": "suspects busy neighbors", "b": "tolerates busy neighbors"}, "a contrast")
    lacks(written(busy + "protocol.repair = none\n"), "(suspects|tolerates) busy", "needs two variants that have it")


def lines_without_phrases() -> None:
    shown = written(BASE + RING + FLOOD + "[variant a]\n[variant b]\nprotocol.kind = hold\n",
                    "--plugin", f"{HERE}/claims/held.py")
    equal(lines_of(shown), {"a": "flooding", "b": "protocol hold"}, "a plug-in shows its name")

    for release in sorted(Path(HERE).parents[1].glob("released/0.[1-7].*/sweep")):
        shutil.rmtree("old", ignore_errors=True)
        Path("old").mkdir()
        Path("old/results.db").write_bytes(gzip.decompress((release / "results.db.gz").read_bytes()))
        equal(lines_of(text("run", f"{release}.ini", "-o", "old"))["tree"],
              "kary-tree overlay, protocol tree, overlay.arity = 3", f"{release.parent.name} shows names and keys")

    written(BASE + TREE)
    stored = {"default": {"phrases": [{"section": "overlay", "text": "as it ran \x1b[2J<b>", "keys": "kind"}, 7]}}
    for value, wanted in (json.dumps(stored), r"as it ran \?\[2J&lt;b&gt;"), ("[1", "kary-tree overlay"):
        with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
            db.execute("UPDATE meta SET value = ? WHERE key = 'phrases'", [value])
        has(Path(text("report", "out").strip()).read_text(), wanted,
            "the stored phrases count, and damaged ones do no harm")


def transport() -> None:
    shown = case("hidden-transport", "--replications", 2)
    equal([name for name, line in lines_of(shown).items() if line.endswith(", over connections")], ["plumtree"],
          "one variant has connections")
    check(EQUALIZER in joined(shown) and means("delivery_ratio")["tree"] < 0.9, "a footnote names the remedy", shown)
    has(text("compare", "out"), "requests a missing copy after 1 s, over connections .*" + re.escape(EQUALIZER),
        "so does compare")
    caption_has("summary", "connections. Variants without connections send datagrams", "the caption has the difference")
    shown = case("hidden-transport", "--replications", 2, "--set", "protocol.over=connection")
    check(set(means("delivery_ratio").values()) == {1} and EQUALIZER not in joined(shown), "which works", shown)
    has(shown, "all variants: over connections Workload", "a shared transport is in the set-up")

    has(case("headers-for-one-variant", "--replications", 1), "HyParView of degree 5, over connections .* 80 B per",
        "the headers of segments are named")
    has(case("headers-for-one-variant", "--replications", 1, "--set", "protocol.over=datagram", "--strict"),
        "note: .*'datagram' has no effect on hyparview", "over = datagram cannot remove connections")
    lacks(written(BASE + RING + FLOOD + "over = datagram\n"), "no effect|Connections", "but is right on a ring")

    has(written(BASE + RING + FLOOD + "[sweep]\noverlay.kind = ring, hyparview\n"),
        "connections only with overlay.kind = hyparview .*" + re.escape(EQUALIZER), "a sweep can change the transport")
    equal(lines_of(written(BASE + RING + FLOOD + "[variant a]\n[variant b]\nprotocol.over = stream\n")),
          {"a": "datagrams", "b": "over TCP streams"}, "a communication model is named")


def catching_up() -> None:
    shown = case("restart-backlog", "--replications", 1)
    has(shown, r"re-requests missed publications pull .* no catch-up on restart, .* pull-backlog .* "
        r"catch-up of 10 min, .* \[protocol\] backlog = 1 h", "the rules for restarted nodes differ")
    check(means("delivery_ratio")["pull"] < 0.9, "and so do the results")
    shown = case("restart-backlog", "--replications", 1, "--set", "protocol.backlog=1h")
    check(set(means("delivery_ratio").values()) == {1} and "backlog = 1 h" not in joined(shown),
          "the remedy works", shown)

    pull = BASE + RING + "[protocol]\nkind = mesh-pull\n" + CRASH
    lacks(written(pull), "catch-up", "without restarts, the rule has no effect")
    has(written(pull + "recover-after = 4 s\n[variant a]\n[variant b]\nprotocol.kind = gossip\nprotocol.mode = pull\n"),
        r"protocol\.backlog = 1 h", "pull gossip catches up")
    check(means("caught_up")["a"] == 0 and means("caught_up")["b"] >= 4, "with the four publications of the downtime")


def setup() -> None:
    shown = case("constant-churn", "--replications", 1, "--set", "overlay.nodes=20")
    has(shown, r"session exactly 30 s \(some variants\).* failure.churn.session = exponential\(30 s\)",
        "constant churn")
    equal(lines_of(case("sites-remove-latency")),
          {"plain": "no changes", "zones": "network.sites = nodes(a), nodes(b), latency 0 inside a site"}, "sites")
    lacks(case("sites-remove-latency", "--set", "network.access=1ms"), "latency 0", "unless access is set")

    shown = case("partition-source-side", "--set", "overlay.nodes=50")
    low, = query("out")("SELECT count(*) FROM metric WHERE name = 'delivery_ratio_during' AND value < 0.4")[0]
    has(shown, f"the source is in the smaller part of the network in {low} of 10 runs", "the side of the source")

    has(written(BASE + "size = 2 kB\ngroup = g\nsource = 3\n[group g]\nmembers = 4\n" + RING + FLOOD +
                "[failure f]\nkind = crash\ncount = 1\n", "--set", "network.upload=1Mbit/s"),
        "upload per node 1 ?Mbit/s.*node 3 sends 10 publications of 2 kB to 4 members, .* the source can fail",
        "bandwidth and group")
    lacks(written(BASE + TREE + CRASH + "[failure g]\nkind = host-restart\ntarget = n1\nat = 5 s\n"), "stays down",
          "another section can restart the nodes")

    shown = written(BASE + "source = all\npublications = 2\n" + RING + FLOOD +
                    "[failure f]\nkind = region\naround = 3\nradius = 1 us\nat = 5 s\n")
    has(shown, "2 publications of 1 kB from the nodes in turn", "not every source publishes")
    has(shown, "regional outage of 1 node at 5 s", "what happens to a region")

    has(written(BASE + TREE + "[failure f]\nkind = crash\ncount = 0\n"), "0 nodes crash", "a failure of no node")
    has(written(BASE + TREE + "[failure f]\nkind = attack\nfraction = 20 %\ncount = 5\n"), "attack, 5 nodes",
        "a key that gives way to another is not quoted")


def own_failures() -> None:
    crash = "failure.f.kind = crash\nfailure.f.nodes = 1\n"
    variants = f"{BASE}{RING}{FLOOD}[variant calm]\n[variant a]\n{crash}failure.f.at = 2 s\n[variant b]\n"
    shown = written(variants + "failure.g.kind = link-cut\nfailure.g.fraction = 25 %\n")
    equal(lines_of(shown), {"calm": "no changes", "a": "with crash", "b": "with link cut"}, "a line names its failure")
    has(shown, r"node 1 crashes at 2 s and stays down \(some variants\)", "which the set-up describes")
    equal(lines_of(written(f"{variants}{crash}failure.f.at = 3 s\n"))["b"], "with crash, failure.f.at = 3 s",
          "and the keys in which it differs")
    has(written(variants + crash.replace(".f.", ".g.")), "b failure.g.kind = crash", "two crashes need their keys")

    shown = written(BASE + "publications = 100\nstart = 5 s\n[overlay]\nkind = hyparview\nnodes = 50\n[protocol]\n"
                    "kind = plumtree\ntimeout1 = 80 ms\n[failure f]\nkind = churn\nsession = exponential(30 s)\n"
                    "downtime = 5 s\n", "--set", "network.latency=uniform(10 ms, 100 ms)")
    check(0.99 < means("connection_share")["default"] < 1, "under churn, a few copies go to former neighbors")
    lacks(shown, "partly|datagrams", "they do not count as another transport")


def noise() -> None:
    shown = case("sweep-is-second-class", "--replications", 1, "--set", "overlay.nodes=10")
    rows = [list(row.values()) for row in tables(shown, 2)["All publications"]]
    equal(sum(bool(re.fullmatch(r"\d+ m?s", row[1])) for row in rows), 3 * 4, "a row has its swept value")
    equal([row[1] for row in rows if row[0] == "none"], ["any"], "without repair, one row stands for all heartbeats")

    case("messages-per-delivery", "--replications", 1, "--set", "overlay.nodes=30")
    page = Path(text("report", "out").strip()).read_text()
    cells = re.findall(r"<t[dh][^>]*>(.*?)</t[dh]>", re.findall("<table.*?</table>", page, re.S)[2])
    plumtree = float(cells[-len(cells) // 5 + cells.index("all messages per delivery")])
    check(abs(plumtree / means("all_messages_per_delivery")["plumtree"] - 1) < 0.01,
          "a heading spells its metric", cells)

    shown = written(BASE + RING + FLOOD + "[record]\nguarantees = yes\n")
    check(len(tables(shown)) == 1 and "zero in all runs: " in shown, "no table of zeros", shown)
    has(written(BASE + RING + FLOOD, "--set", "scenario.answer=control_messages"), r"control messages 0 ",
        "unless answer asks for it")


def marks() -> None:
    has(case("overload", "--replications", 1, "--set", "overlay.nodes=30"),
        "> This is a lower bound: deliveries still pending at the end of the run count as missed. "
        "! Overloaded: a link or processor is full, and delays grow or messages are lost. The results", "overload")

    case("p99-contradicts-cdf", "--replications", 4, "--set", "overlay.nodes=60")
    caption_has("spread", "all expected deliveries.* Curves pool all 4 runs, so a percentile can differ",
                "the CDF says why it differs")
    if CAN_PLOT:
        has(Path("out/plots/summary.table.md").read_text().replace("|", ""), r"mesh 100.0 all 4 runs \d+ \d+ ±\d+",
            "the exported p99 has an interval")

    shown = case("readme-plus-repair", "--replications", 2)
    has(shown, r"Nodes crash at the first publication[^.]*\. This concerns .repaired.", "a warning names its row")
    caption_has("summary", "Warning for repaired: Nodes crash at the first publication", "and the caption")
    shown = case("readme-plus-repair", "--replications", 2, "--set", "failure.crashes.at=0.5s")
    has(shown, r"Repair cannot act[^.]*\. This concerns .repaired..* note: repaired: ",
        "so does a repair that comes too late")
    check(len(set(means("delivery_ratio").values())) == 1, "which has changed nothing")
    lacks(case("readme-plus-repair", "--replications", 2, "--set", "failure.crashes.at=0.5s", "--set",
               "workload.news.publications=30"), "cannot act", "a longer stream has no mark")


def sockets() -> None:
    scenario = write("s.ini", BASE.replace("= 2", "= 1\nrun-on = sockets\ndrain = 200 ms") + "publications = 1\n" +
                     RING + FLOOD + "[record]\nsequence = yes\n")
    shown = screen(scenario)
    has(shown, "draw the figures note: .*sequence: has no effect with run-on = sockets",
        "sockets offer neither why nor a chart")


for part in variant_lines, lines_without_phrases, transport, catching_up, setup, own_failures, noise, marks, sockets:
    part()
end()
