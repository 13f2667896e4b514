# SPDX-License-Identifier: GPL-3.0-or-later
"""A default or a shared key that can decide a comparison gets a note, and the line of that note removes the cause."""
import re

from by_hand import scenario
from lab import HERE, banyan, check, end, equal, query, write

PARTITION = ("[overlay] kind = star; [protocol] kind = tree; recover = yes; buffer = 8; "
             "[workload w] publications = 40; interval = 100 ms; [failure f] kind = partition; nodes = 2; ")
MESH = ("[overlay] kind = ring; nodes = 6; [workload w] publications = 1; "
        "[variant mesh] protocol.kind = gossipsub; [variant mine] protocol.kind = flood; ")
CALLS = ("scenario.duration = 80 s; process.p.node = 0; process.q.node = 1; rpc.r.server = q; "
         "rpc-client.c.processes = p; rpc-client.c.rpc = r; ")


def screen(keys, *options, command="run"):
    """Notes must not make --strict fail."""
    file = scenario(keys)
    done = banyan("run", file, "-o", "out", "--fresh", "-j", 1, "--strict", *options)
    if command != "run":
        done = banyan(command, "out", *options)
    if done.returncode:
        check(False, f"{keys} passes --strict", done.stderr)
    return " ".join((done.stdout + done.stderr).split())


def ratio():
    return query("out")("SELECT min(value) FROM metric WHERE name = 'delivery_ratio'")[0][0]


def advised_buffer(keys):
    found = re.search(r"could not be recovered.* set (buffer = \d+)", screen(keys))
    return found and found[1]


def small_buffer():
    """Node 2 misses 20 publications, of which its parent still has 8."""
    for what, keys in ("in mid-stream", "at = 0.95 s; until = 2.95 s"), ("from the start", "at = 0 s; until = 1.95 s"):
        equal(advised_buffer(PARTITION + keys), "buffer = 40", f"a partition {what} exceeds the buffer")
        check(ratio() < 1, "so publications are missing")
        equal((advised_buffer(f"{PARTITION}{keys}; [protocol] buffer = 40"), ratio()), (None, 1), "the line helps")

    two_sources = "at = 0.95 s; until = 2.15 s; [workload w] source = 0, 1"
    equal(advised_buffer(PARTITION + two_sources), "buffer = 40", "two sources share the buffer")

    restart = PARTITION + "kind = crash; at = 0.905 s; recover-after = 2 s"
    check(not advised_buffer(restart) and ratio() < 1, "a node that was down is no receiver of what it cannot recover")
    check(not advised_buffer(PARTITION + "at = 0.95 s; until = 2.95 s; [scenario] deadline = 500 ms"),
          "a larger buffer cannot help after the deadline")
    check(not advised_buffer(PARTITION + "at = 0.95 s; until = 2.95 s; [scenario] deadline = 10 s") and ratio() < 1,
          "with a deadline, a lowered buffer is intended")

    slow = ("[overlay] kind = ring; nodes = 4; [protocol] kind = plumtree; [workload w] publications = 5; "
            "[failure f] kind = crash; nodes = 1; at = 2.5 s; [protocol] keep = ")
    check((line := re.search(r"set keep = (\d\d s)", screen(slow + "1 ms"))) and ratio() < 1,
          "plumtree's store gets the note too")
    check("could not be recovered" not in screen(slow + line[1]) and ratio() == 1, "and its line helps")


def sized_by_the_failure() -> None:
    """The usual 64, and the publications from the start of the outage until the timers have fired."""
    longer = PARTITION + "at = 0.95 s; until = 2.95 s; [protocol] retry = 1 s; [workload w] publications = "
    equal({advised_buffer(longer + count) for count in ("200", "900")}, {"buffer = 95"}, "the stream does not matter")
    equal(advised_buffer(longer + "200; [sweep] failure.f.until = 2.95 s, 9.95 s, 3.95 s"), "buffer = 165",
          "a sweep gets the size for its longest failure")
    unequal = "200; [variant short] protocol.buffer = 9; [variant long] failure.f.until = 9.95 s"
    equal(advised_buffer(longer + unequal), "buffer = 165", "also if another variant has a larger store")

    in_set = "40; [protocol] buffer = 500; [nodes hub] members = 0..0; protocol.buffer = 8"
    check("set protocol.buffer = 40 in [nodes hub];" in screen(longer + in_set), "no advice lowers a store")

    slow = ("[overlay] kind = chain; [protocol] kind = tree; repair = grandparent; recover = yes; timeout = 60 s; "
            "heartbeat = 1 s; retry = 1 s; [workload w] publications = 1200; interval = 100 ms; "
            "[failure f] kind = crash; nodes = 1; at = 20 s")
    check(re.search("the last 300 publications.* set buffer = 921", screen(slow)), "a timeout is an outage too")
    equal((advised_buffer(slow + "; [protocol] buffer = 921"), ratio()), (None, 1), "the line helps")


def real_memory() -> None:
    """A cache stays below half of the time for which a node remembers a publication."""
    mesh = ("[overlay] kind = complete; nodes = 12; [workload w] publications = 250; interval = 1 s; "
            "[failure f] kind = partition; nodes = 6..11; at = 20 s; until = 120 s; [protocol] kind = gossipsub; ")
    for keys, memory, lines in (("preset = go", 120, "mcache-len = 59 and mcache-gossip = 59"),
                                ("preset = rust", 60, "mcache-len = 29 and mcache-gossip = 29"),
                                ("preset = go; forget-after = 40 s; mcache-len = 200", 40, "mcache-gossip = 19")):
        shown = screen(mesh + keys)
        check(re.search(f"set {lines} in .* forgets ", shown), f"{keys}: {lines}", shown)
        screen(f"{mesh}{keys}; forget-after = {memory} s; {lines.replace(' and', ';')}")
        equal(query("out")("SELECT value FROM metric WHERE name = 'repeated_deliveries'"), [(0,)], "nothing repeats")

    shown = screen(mesh + "preset = go; [sweep] failure.f.until = 78 s, 120 s")
    check("forgets" in shown, "a shorter failure with the same advice does not hide that it is not enough", shown)


def ethereum_memory() -> None:
    """100 s are 143 heartbeats of 700 ms, and less than half of 768 s."""
    shown = screen("[overlay] kind = complete; nodes = 20; [workload w] publications = 70; interval = 2 s; "
                   "[failure f] kind = partition; nodes = 6..11; at = 20 s; until = 120 s; [protocol] "
                   "kind = gossipsub; preset = ethereum")
    check("mcache-len = 148 and mcache-gossip = 146" in shown and "forgets" not in shown, "Ethereum's cache", shown)


def small_window():
    """Node 2 misses 20 publications, of which all others still have 8."""
    stream = ("[overlay] kind = complete; nodes = 4; [workload w] publications = 40; interval = 1 s; start = 20 s; "
              "[scenario] drain = 30 s; [failure f] kind = partition; nodes = 2; ")
    for protocol, key in (("gossip; mode = pull", "keep"), ("mesh-pull; announce = both; period = 1 s", "availability"),
                          ("tree-mesh", "window")):
        store = f"; [protocol] kind = {protocol}; {key} = "
        for outage in "at = 29.5 s; until = 49.5 s", "at = 19.5 s; until = 39.5 s":
            keys = stream + outage + store
            check(f"set {key} = 40" in screen(keys + "8") and ratio() < 1, f"{key} is too small with {outage}")
            check("could not be recovered" not in screen(keys + "40") and ratio() == 1, "the line helps")

        for what, outage in (("a lasting partition", "at = 29.5 s; [workload w] source = 0, 2"),
                             ("a receiver that was down", "kind = crash; at = 29.005 s; recover-after = 20 s")):
            check("could not be recovered" not in screen(stream + outage + store + "8"), f"{key}: no note for {what}")


def short_announcements():
    """Without a mesh, nodes get only what is announced.  Node 2 is cut off for 20 heartbeats, which add to 5 and 3."""
    stream = ("[overlay] kind = complete; nodes = 4; [workload w] publications = 40; interval = 1 s; start = 20 s; "
              "[scenario] duration = 70 s; [protocol] kind = gossipsub; d = 0; d-low = 0; "
              "[failure f] kind = partition; nodes = 2; at = 29.5 s; ")
    lines = "mcache-len = 25", "mcache-gossip = 23"
    for rules in "", "; [protocol] real-sizes = yes":
        keys = stream + "until = 49.5 s" + rules
        shown = screen(keys)
        check(re.search(f"those of the last 3 s.* set {' and '.join(lines)}", shown) and ratio() < 1, "a note", shown)
        shown = screen(f"{keys}; [protocol] {'; '.join(lines)}")
        check("could not be recovered" not in shown and ratio() == 1, "its lines help", shown)

    fast = "[workload w] publications = 400; interval = 100 ms; [scenario] replications = 5"
    shown = screen(f"{stream}until = 49.5 s; {fast}")
    check("note: some publications could not" in shown, "all runs of a fast stream have it", shown)

    for what, outage in (("a lasting partition", "[workload w] source = 0, 2"),
                         ("a short partition", "until = 31.1 s"),
                         ("a receiver that was down", "kind = crash; at = 29.005 s; recover-after = 20 s")):
        check("could not be recovered" not in screen(stream + outage), f"GossipSub: no note for {what}")

    sparse = "[workload w] publications = 3; interval = 20 s; [failure g] kind = crash; nodes = 3; at = 60.005 s"
    shown = screen(f"{stream}until = 40.5 s; {sparse}")
    equal(("could not be recovered" in shown, ratio()), (False, 8 / 9), "no note if only a crash has cost a delivery")

    for size in 254, 255:
        cache = f"[protocol] heartbeat = 50 ms; mcache-len = 255; mcache-gossip = {size}"
        shown = screen(f"{stream}until = 49.5 s; {cache}")
        equal("could not be recovered" in shown, size < 255, f"{size} heartbeats: a note only below the maximum")


def settling_time():
    for command in "run", "compare":
        shown = screen(MESH + CALLS, command=command)
        check(re.search(r'"mine", no variant has a settling time.*"mesh".*settle = 60 s', shown), f"{command} names it",
              shown)

    for what, keys in (("a written settle", "[scenario] settle = 60 s"), ("a late stream", "[workload w] start = 60 s"),
                       ("a flood", "[variant mesh] protocol.kind = flood")):
        check("settling time" not in screen(MESH + CALLS + keys), f"{what} gets no note")

    with_plugin = screen(MESH + "protocol.kind = hold", "--plugin", f"{HERE}/claims/held.py")
    check("settling time" not in with_plugin, "nor does a plug-in, which settles too", with_plugin)


def network_keys():
    write("links.csv", "source,target\n0,1\n1,2\n")
    variants = "[variant own] overlay.kind = file; overlay.path = links.csv; [variant generated]; "
    shown = screen(variants + "[network] link-bandwidth = 1 Mbit/s", command="compare")
    check(re.search(r'no effect in "generated".*link-bandwidth = unlimited', shown), "a shared limit skips one", shown)

    for what, keys in (("the advised line", "[network] link-bandwidth = unlimited"),
                       ("a variant's own key", "[variant own] network.link-bandwidth = 1 Mbit/s")):
        check("no effect" not in screen(variants + keys), f"{what} gets no note")

    shown = screen("[network] upload = 1 Mbit/s; sharing = equal; [variant a]; [variant b] protocol.over = connection")
    check(re.search(r'sharing applies to only some variants.*"b"', shown), "so does any key with a condition", shown)


def headers():
    rivals = ("[overlay] kind = hyparview; nodes = 10; [workload w] publications = 2; "
              "[variant a] protocol.kind = flood; [variant b] protocol.kind = plumtree; ")
    shown = screen(rivals + "protocol.over = connection", command="compare")
    check(re.search(r" a .*without the headers that over = connection adds.* b ", shown), "the set-up says it", shown)
    check(re.search(r"Unequal.*headers.*over", shown), "and so does the answer", shown)
    for keys in "", "[protocol] over = connection":
        check("headers" not in screen(rivals + keys, command="compare"), f"but not if all rows are alike: {keys}")


def links_of_a_file():
    write("lossy.csv", "source,target,loss\n0,1,1\n1,2,1\n")
    unicast = "[overlay] kind = file; path = lossy.csv; [protocol] kind = unicast; "
    check("escape the loss of the links" in screen(unicast + "[network] loss = link(loss, %)"), "shortcuts lose none")
    check("escape" not in screen(unicast + "[network] loss = 1 %"), "but the loss of the network applies to them")


def endless_stream():
    for interval, is_noted in ("1000 d", True), ("10 d", False):
        said = banyan("check", scenario(f"[workload w] publications = 1000; interval = {interval}"), "--strict")
        equal((said.returncode, "146 years" in " ".join((said.stdout + said.stderr).split())), (0, is_noted),
              f"a note if 1,000 times {interval} exceed the limit of a run")


small_buffer()
sized_by_the_failure()
real_memory()
ethereum_memory()
small_window()
short_announcements()
settling_time()
network_keys()
headers()
links_of_a_file()
endless_stream()
end()
