# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the advice of every note that names a key and a value.

The note must disappear.  If it promises a cure, the delivery ratio must not fall beyond its interval.
"""
import re
from pathlib import Path

from cases import Runs, case
from lab import HERE, SLOW, check, end, equal, write

CURE, REALISM = True, False
VALUE = r" = ([\w-]+(?: m?s\b)?)"
followed = ["only while the nodes settled"]  # it needs a plug-in, so python/test_messages.py follows it


def follow(finding, text, cures, *advice):
    """Each advice is a key, which gets the value that the note gives it, or a setting if the note has it in words."""
    replications = f"scenario.replications={10 if SLOW else 3}"
    before = Runs(text, replications)
    note = next((note for note in re.split("note: |warning: ", before.notes) if finding in note), None)
    if not note:
        check(False, f"a note says: {finding}", before.notes)
        return

    settings = [key if "=" in key else f"{key}={re.findall(key.split('.')[-1] + VALUE, note)[-1]}" for key in advice]
    after = Runs(text, replications, *settings)
    check(finding not in after.notes, f"{settings} ends the note: {finding}", after.notes)
    if cures:
        check(after.mean() >= before.mean() - before.margin(),
              f"and delivers {after.mean():.1%} after {before.mean():.1%}")
    followed.append(finding)


def stream(overlay, protocol, network="", more=""):
    return f"""[network]; latency = uniform(10 ms, 50 ms); {network}
[overlay]; nodes = 40; kind = {overlay}; [protocol]; kind = {protocol}
[workload w]; kind = publish; interval = 250 ms; publications = 120; {more}"""


def healing(name):
    return case("../healing/" + name)


BINARY, REPAIR = "kary-tree; arity = 2", "tree; repair = grandparent"

follow("after the last failure", healing("scamp-no-lease"), CURE, "overlay.lease")
follow("after the last failure", healing("kademlia-dead-contacts"), CURE, "overlay.refresh")
follow("after the last failure", healing("overlay-split"), CURE, "overlay.rejoin")
follow("after the last failure", healing("memberlist-split"), CURE, "protocol.rejoin-interval")
follow("has adopted children", healing("tree-no-limit"), CURE, "protocol.max-degree")

behind_file = stream(BINARY, REPAIR + "; suspect-busy = yes", "upload = 10 Mbit/s",
                     "[workload file]; kind = publish; publications = 1; size = 5 MB")
follow("no heartbeat arrived", behind_file, CURE, "protocol.timeout=14s")
follow("no heartbeat arrived", behind_file, CURE, "protocol.suspect-busy")

wide = stream("star", REPAIR + "; max-degree = upload", "upload = 1 Mbit/s",
              "size = 5 kB; start = 10 s; [scenario]; deadline = 2 s")
follow("more children than", wide, CURE, "protocol.join")
follow("more children than", wide, CURE, "overlay.kind=upload-tree")

follow("was down while another",
       stream(BINARY, REPAIR + "; new-root = no",
              more="source = 39; [failure f]; kind = crash; nodes = 0..0; at = 5 s"),
       CURE, "protocol.new-root")
follow("could not be recovered",
       stream(BINARY, "tree; recover = yes; buffer = 64",
              more="[failure f]; kind = partition; nodes = 2; at = 5 s; until = 25 s"),
       CURE, "protocol.buffer")
follow("share one tree", stream("random-regular; degree = 5", "plumtree", more="source = random-up"),
       CURE, "protocol.trees")
follow("no parent for a stripe",
       stream("pastry", "splitstream; out-degree = 16; heartbeat = 10 s; timeout = 30 s",
              more="start = 60 s; [scenario]; settle = 0 s").replace("= 40", "= 100"),
       CURE, "protocol.out-degree=18")

MESH, CRASHES = "random-regular; degree = 4", "[failure f]; kind = crash; nodes = 1..5; at = 5 s"
follow("does not link", stream(MESH, REPAIR, more=CRASHES), REALISM, "protocol.repair=neighbor")
follow("neighbor has no spare links", stream(BINARY, "tree; repair = neighbor", more=CRASHES), CURE, "protocol.repair")
follow("plumtree has no spare links", stream(BINARY, "plumtree", "loss = 5 %"), CURE, "protocol.kind=tree",
       "protocol.recover")
follow("split without any failure",
       stream("hyparview; contact = 0; shuffle-period = 1 h", "flood",
              more="start = 2 s; [scenario]; settle = 0 s").replace("= 40", "= 300"),
       CURE, "scenario.settle")

for idle in "keep", "restart":
    follow("kept their windows",
           stream(BINARY, "tree; over = connection", more="size = 200 kB").replace("250 ms", "5 s"),
           REALISM, "protocol.over-idle=" + idle)

write("places.csv", "0,1,2,3\n1,0,1,2\n2,1,0,1\n3,2,1,0\n")
follow("puts the", """[network]; latency = matrix(places.csv, ms, one-way); placement = in-order; sites = 2
[overlay]; kind = ring; nodes = 4; [protocol]; kind = flood; [workload w]; kind = publish; publications = 1""",
       CURE, "network.placement")

GROUP = "group = g; [group g]; members = 0..7"
follow("no path of members", stream("random-regular; degree = 3", "gossipsub", more="start = 5 s; " + GROUP),
       CURE, "group.g.overlay")
follow("a workload publishes to all nodes",
       stream(BINARY, "tree", more=GROUP + "; overlay = members; [workload other]; kind = publish"),
       CURE, "workload.other.group")
follow("processes route through the overlay",
       stream("pastry", "flood", more="start = 5 s; " + GROUP + "; overlay = members; [scenario]; duration = 40 s; "
              "[process client]; node = 1; [process server]; node = 2; [rpc r]; server = server; route = overlay; "
              "[rpc-client c]; processes = client; rpc = r; calls = 1; arrivals = 1 s"),
       CURE, "rpc.r.route")
follow("all of them publish",
       stream("ring", "flood", more="source = 0..7; " + GROUP + "; overlay = members; "
              "[failure f]; kind = crash; fraction = 25 %; spare = source"),
       REALISM, "failure.f.spare")

# A new note with such advice needs a case above.
NOTE_CALL = r"(?:node_note\((?!Node )|run_remark\(world, REMARK_NOTE).*?\);\n"
calls = [re.sub(r'"\s+"', "", call) for source in Path(HERE, "../../../sim").rglob("*.c")
         for call in re.findall(NOTE_CALL, source.read_text(), re.S)]
advising = [call for call in calls if re.search(r"\w = [\w%]", call)]
check(len(advising) >= 9, "the notes are found in the source", advising)
equal([call for call in advising if not any(finding in call for finding in followed)], [], "each has a case")
end()
