# SPDX-License-Identifier: GPL-3.0-or-later
"""What the commands say and draw about multicast to a group."""
import json
import re
import shutil
from pathlib import Path

import screen_reader
from lab import ask, banyan, check, end, equal, query, text, write

BASE = ("[scenario]\nties = by-number\ncost-window = run\nreplications = 2\n"
        "[network]\nlatency = uniform(10 ms, 100 ms)\n")
TREE = "kind = kary-tree\narity = 3\n[protocol]\nkind = tree\n"
MESH = "kind = random-regular\ndegree = 4\n[protocol]\n"


def scenario(kinds: str, members: str, overlay: str, more: str = "", nodes: int = 100) -> str:
    return write("s.ini", f"{BASE}[overlay]\nnodes = {nodes}\n{kinds}[group g]\nmembers = {members}\n"
                          f"overlay = {overlay}\n[workload w]\nkind = publish\ngroup = g\n{more}")


def said(*words: str, status: int = 0) -> str:
    done = banyan(*words)
    output = " ".join((done.stdout + done.stderr).split())
    if done.returncode != status:
        check(False, f"banyan {' '.join(words)} exits with {status}", output)
    return output


def run(file: str, *options: str) -> str:
    shutil.rmtree("out", ignore_errors=True)
    return said("run", file, "-o", "out", "-j", "1", *options)


def means(metric: str) -> dict[str, float]:
    return dict(query("out")("SELECT variant, avg(value) FROM outcome WHERE metric = ? GROUP BY 1", metric))


def has(output: str, part: str, what: str) -> None:
    check(part in output, what, output)


def variant(name: str, overlay: str, protocol: str, *more: str) -> str:
    return f"[variant {name}]\noverlay.kind = {overlay}\nprotocol.kind = {protocol}\n" + "".join(f"{m}\n" for m in more)


def who_relays() -> None:
    rows = {"a": ("ring", "flood", "all", "all nodes relay"),
            "b": ("ring", "flood", "pruned", "only nodes on the paths to members"),
            "c": ("ring", "flood", "members", "members-only overlay"),
            "d": ("complete", "unicast", "all", "no relays"),
            "e": ("complete", "turbine", "all", "only members relay"),
            "f": ("pastry", "scribe", "all", "only nodes on the paths to members")}
    variants = "".join(variant(name, o, p, f"group.g.overlay = {mode}") for name, (o, p, mode, _) in rows.items())
    screen = run(scenario("", "5..9", "all", variants, nodes=20))
    lines = screen_reader.variants(text("compare", "out"))
    for name, (_, protocol, mode, words) in rows.items():
        check(words in lines[name],
              f"{protocol} with overlay = {mode}: {words}", screen)
    check("group.g.overlay" not in screen and "non-members" not in screen, "neither the key nor the metric is added")

    # The flood of the ring has 21 copies, and the pruned one runs from node 0 to node 9.
    shares = means("non_member_share")
    equal([shares[name] for name in "bcde"], [4 / 9, 0, 0, 0], "non_member_share agrees with these words")


def dynamic_overlays_obey() -> None:
    kinds = "kind = hyparview\n[protocol]\nkind = flood\n"
    run(write("s.ini", f"{BASE}[overlay]\nnodes = 20\n{kinds}[workload w]\nkind = publish\n"))
    alone = means("bytes_per_byte")["default"]
    run(scenario(kinds, "0..19", "members", nodes=200), "--strict")
    check(abs(means("bytes_per_byte")["default"] / alone - 1) < 0.15, "20 members in HyParView cost like 20 nodes")


def broadcast_beside_a_group() -> None:
    """A flood reaches all nodes of a connected overlay, so the key must change nothing."""
    variants = (variant("static", "random-regular", "flood", "overlay.degree = 4") +
                variant("tree", "kary-tree", "tree", "overlay.arity = 2") +
                variant("complete", "complete", "flood") + variant("dynamic", "hyparview", "flood"))
    file = scenario("", "20..25", "members", "[workload v]\nkind = publish\n" + variants, nodes=30)
    screen = run(file, "--strict")
    has(screen, "'overlay' in [group g] has no effect", "a note says that a broadcast needs all nodes")
    check("members-only" not in screen and "rooted" not in screen, "and the set-up agrees", screen)
    equal(set(means("delivery_ratio").values()), {1}, "every overlay reaches all nodes")

    metrics = "SELECT variant, replication, metric, value FROM outcome WHERE metric NOT IN ('wall_s', 'events_per_s')"
    of_members = set(query("out")(metrics))
    run(file, "--set", "group.g.overlay=all")
    equal(of_members ^ set(query("out")(metrics)), set(), "all metrics are those of overlay = all")

    run(file, "--set", "workload.v.publications=0")
    equal(set(means("non_member_share").values()), {0}, "a workload without publications needs no nodes")


def sources_outside() -> None:
    variants = (variant("tree", "kary-tree", "tree", "overlay.arity = 4") +
                variant("repaired", "kary-tree", "tree", "overlay.arity = 4", "protocol.repair = grandparent") +
                variant("mesh", "random-regular", "flood", "overlay.degree = 4"))
    screen = run(scenario("", "10 %", "members", variants, nodes=200), "--replications", "5")
    check("rooted" not in screen, "node 0 publishes, and is the root", screen)
    equal(means("delivery_ratio"), {"tree": 1, "repaired": 1, "mesh": 1}, "a source outside a random group reaches it")
    equal(means("messages_per_delivery")["repaired"], 1, "and a repaired tree has no other nodes")
    has(run(scenario(TREE, "10..19", "members", "source = 50\n")), "rooted at node 10", "a higher source is no root")


def members_apart() -> None:
    file = scenario(MESH + "kind = gossipsub\n", "20 %", "all", "source = members(g)\n")
    screen = run(file, "--strict")
    has(screen, "no path of members to the source. Set overlay = members in [group]", "a note names cause and remedy")
    screen = said("why", file, "-j", "1")
    check("no working path" in screen and "the members link to each other" in screen, "so does why", screen)
    has(json.dumps(ask("why", file, "-j", 1)), '"group.g.overlay=members"', "its JSON has the assignment")

    screen = run(file, "--set", "group.g.overlay=members")
    check(means("delivery_ratio") == {"default": 1} and "no path" not in screen, "the remedy works", screen)


def failures_outside() -> None:
    crash = "[failure f]\nkind = crash\nat = 0 s\n"
    for more, words in (
            (f"source = members(g)\n{crash}fraction = 30 %\n", "hit no node of the overlay, because all"),
            (f"{crash}nodes = 50..59\n", "hit no node of the overlay, which has only"),
            (f"{crash}count = 30\n", "draws its count among all 100 nodes"),
            ("[failure f]\nkind = attack\nfraction = 3 %\nspare = source\nat = 0 s\n", "takes its share of all 100"),
            ("[workload all]\nkind = publish\n", "a workload publishes to all nodes")):
        screen = run(scenario(TREE, "0..9", "members", more))
        check(re.search(f"note: [^.]*{words}", screen) is not None, f"a note says: {words}", screen)
    screen = run(scenario(TREE, "0..9", "members", f"{crash}fraction = 30 %\n"))
    check("the failure 'f'" not in screen, "a fraction needs no note", screen)


def refusals() -> None:
    dynamic = said("check", scenario("kind = hyparview\n[protocol]\nkind = flood\n", "10", "pruned"), status=2)
    check(all(w in dynamic for w in ("s.ini:", "'members'", "scribe")), "a dynamic overlay is not pruned", dynamic)
    several = said("check", scenario(TREE, "10", "pruned", "[group h]\nmembers = 5\n"), status=2)
    check(all(w in several for w in ("several groups", "'members'", "scribe")), "nor one for several groups", several)


def files_are_pruned() -> None:
    write("g.dot", "digraph { 0 -> 1 [ms=1]; 1 -> 2 [ms=2]; 2 -> 3 [ms=4]; 3 -> 0 [ms=8]; 1 -> 4 [ms=16] }")
    run(write("s.ini", "[network]\nlatency = link(ms, ms)\n[overlay]\nkind = file\npath = g.dot\ndirected = yes\n"
                       "[protocol]\nkind = flood\n[group g]\nmembers = 3..3\noverlay = pruned\n"
                       "[workload w]\nkind = publish\ngroup = g\n"), "--strict")
    equal((means("latency_max_ms"), query("out")("SELECT node FROM outsider")), ({"default": 7}, [(4,)]),
          "pruning follows the arrows of a file, and keeps its latencies")


def inner_source_stays() -> None:
    run(scenario(TREE, "13..13", "pruned", "source = 1\n"))
    equal((means("delivery_ratio"), means("messages_per_delivery")), ({"default": 1}, {"default": 2}),
          "a pruned tree keeps the path from an inner source to its grandchild")


def figures() -> None:
    crash = "[failure f]\nkind = crash\nnodes = 1\nat = 0 s\n"
    run(scenario(TREE, "3, 4, 7, 9", "all", crash, nodes=13))
    text("plot", "out")
    picture = Path("out/plots/overlay.svg").read_text()
    check(all(w in picture for w in ("not reached", "not a member", "down", "first copy")), "the map has all states")

    # Nodes 1, 2 and 3 relay to the members 4, 7 and 10 to 12, and the other nodes never start.
    run(scenario(TREE, "4, 7, 10..12", "pruned", crash, nodes=400))
    text("report", "out")
    page = Path("out/report.html").read_text()
    spread = json.loads(re.search(r'"spreads":\[(\{.*?"cuts":\[\])', page)[1] + "}")
    equal((len(spread["at"]), spread["down"], spread["aside"]), (9, [1], [2, 3]), "the replay has only the overlay")
    equal(spread["by"], [-1, -1, 0, 0, -1, 2, 3, 3, 3], "and the paths through the other nodes")

    run(scenario(TREE, "390..399", "all", crash.replace("= 1", "= 399"), nodes=400))
    text("plot", "out")
    picture = Path("out/plots/overlay.svg").read_text()
    check(all(w in picture for w in ("not a member", "44.3 copies/member", "1 member down")),
          "the cascade divides the 399 copies by the 9 members that are up")


def other_commands() -> None:
    # Member 91 is the first child of the source, with 3 of the 8 other members below it.
    file = scenario(TREE, "91..99", "members")
    worst = ask("worst", file, "--crash", 1, "-j", 1)["variants"][0]
    check((worst["delivery_ratio"], worst["runs"], worst["tried_all"]) == (5 / 8, 11, True),
          "worst needs 2 runs and one for each member", worst)

    file = scenario(TREE, "91..99", "members", "[failure f]\nkind = crash\nnodes = 91\nat = 0 s\n")
    answer = ask("why", file, "-j", "1")
    check((answer["missed"], answer["expected"]) == (30, 80), "why counts the members", answer)

    write("relay.py", "import banyan\nclass Relay(banyan.Protocol):\n"
                      "    def publish(self, publication):\n"
                      "        for other in self.neighbors:\n            self.send(other, publication)\n"
                      "    def receive(self, sender, message):\n        self.deliver(message)\n")
    run(scenario("kind = complete\n[protocol]\nkind = relay\n", "91..99", "members"), "--plugin", "relay.py")
    equal((means("delivery_ratio"), means("payload_messages")), ({"default": 1}, {"default": 90}),
          "the neighbors of a Python protocol are the members")

    file = scenario(TREE, "4, 7, 10..12", "pruned", "publications = 2\ninterval = 50 ms\n", nodes=40)
    run(file, "--replications", "1", *(f"--set=scenario.{key}" for key in
                                       ("run-on=sockets", "settle=0 s", "drain=1 s")))
    equal([means(name)["default"] for name in ("delivery_ratio", "payload_messages", "non_member_share")],
          [1, 16, 3 / 8], "a pruned tree runs on sockets")


for test in (who_relays, dynamic_overlays_obey, broadcast_beside_a_group, sources_outside, members_apart,
             failures_outside, refusals, files_are_pruned, inner_source_stays, figures, other_commands):
    test()
end()
