#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A study is refused if an unwritten `over` or `connection-timeout` would differ between its rows, and only then."""
import re
import shlex

from lab import banyan, check, end, equal, text, write

COMMON = """[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
nodes = 12
[workload w]
kind = publish
publications = 5
"""
STATIC = "[variant static]\noverlay.kind = random-regular\noverlay.degree = 3\nprotocol.kind = flood\n"
DYNAMIC = "[variant dynamic]\noverlay.kind = hyparview\nprotocol.kind = flood\n"
CYCLON = "[variant cyclon]\noverlay.kind = cyclon\nprotocol.kind = flood\n"
CODED = STATIC.replace("static", "coded") + "workload.w.packets = 6\nworkload.w.needed = 4\n"
UDP = "[variant udp]\noverlay.kind = complete\nprotocol.kind = rotor\n"
CONNECTED = "protocol.over = connection\n"
LOSS = "[failure f]\nkind = loss\nloss = 5 %\n"
CUT = "[failure f]\nkind = partition\nfraction = 30 %\nat = 1 s\nuntil = 3 s\n"
SIZES = "[sweep]\nworkload.w.size = 14480 B, 14481 B\n"
BROKER = "[variant broker]\nprotocol.kind = broker\n"
BOTH = ["connection-timeout", "over"]

PLUG_IN = """import banyan


class Relay(banyan.Protocol):
    def publish(self, publication):
        for neighbor in self.neighbors:
            self.send(neighbor, publication)

    def receive(self, sender, message):
        self.deliver(message)
"""


def errors(*paths):
    """Returns the error of each key."""
    done = banyan("check", *paths)
    found = dict(re.findall(r"^\S+:\d+: \[\w[^]]*\] (\S+): (.*(?:\n  .*)*)", done.stderr, re.M))
    if done.returncode == 0:
        return {}
    assert done.returncode == 2 and len(found) == 1, done.stderr
    return found


def choices(error):
    """Returns the lines of each choice, with their sections."""
    offered = (re.findall(r"'([^']+ = [^']+)' in (\[[^]]+\])", part) for part in error.splitlines()[1:])
    return [lines for lines in offered if lines]


def pasted(study, lines):
    for line, section in lines:
        study = study if section in study else f"{study}{section}\n"
        study = study.replace(f"{section}\n", f"{section}\n{line}\n")
    return study


def ask(what, keys, *studies, options=()):
    paths = [write(f"{name}.ini", study) for name, study in zip("ab", studies)]
    found = errors(*paths, *options)
    offers = [choice for error in found.values() for choice in choices(error)]
    asked = sorted({line.split(" = ")[0].removeprefix("protocol.") for lines in offers for line, _ in lines})
    equal(asked, keys, f"{what}: asks for {' and '.join(keys) or 'nothing'}")
    if not found:
        return found

    objections = []
    for lines in offers:
        for path, study in zip(paths, studies):
            write(path, pasted(study.replace("protocol.over = auto\n", ""), lines))
        done = banyan("check", *paths, *options)
        if done.returncode or "] over:" in done.stderr:
            objections.append(done.stderr)
    check(len(offers) == 2 and not objections, f"{what}: each choice is accepted without a note", (offers, objections))
    return found


for what, keys, study in (
        ("no loss", [], STATIC + DYNAMIC + SIZES),
        ("a crash", [], STATIC + DYNAMIC + "[failure f]\nkind = crash\ncount = 1\n"),
        ("a failure that loses nothing", [], STATIC + DYNAMIC + LOSS.replace("5 %", "0 %")),
        ("a link that loses nothing", [],
         STATIC + DYNAMIC + "[failure f]\nkind = link-loss\ntarget = 0-1\nvalue = 0 %\n"),
        ("a link that loses some", ["over"],
         STATIC + DYNAMIC + "[failure f]\nkind = link-loss\ntarget = 0-1\nvalue = 1 %\n"),
        ("static rows", [], STATIC + CYCLON + CUT),
        ("one dynamic overlay", [], DYNAMIC + CUT + SIZES),
        ("coded and UDP rows", [], DYNAMIC + CODED + UDP + CUT),
        ("a written transport", [], STATIC + CONNECTED + CYCLON + CUT),
        ("equal connections under loss", [], STATIC + CONNECTED + DYNAMIC + LOSS),
        ("loss", ["over"], STATIC + DYNAMIC + LOSS),
        ("a code on all overlays", ["over"], "packets = 6\nneeded = 4\n" + STATIC + DYNAMIC + LOSS),
        ("a coded row whose overlay resends", ["over"],
         STATIC + DYNAMIC + "workload.w.packets = 6\nworkload.w.needed = 4\n" + LOSS),
        ("loss on one link", ["over"], STATIC + DYNAMIC + "[link 0-1]\nloss = 5 %\n"),
        ("loss in one case", ["over"], STATIC + DYNAMIC + "[case calm]\n[case lossy]\nnetwork.loss = 1 %\n"),
        ("loss at one sweep point", ["over"], STATIC + DYNAMIC + "[sweep]\nnetwork.loss = 0 %, 1 %\n"),
        ("sizes on both sides of the first window", ["over"], STATIC + CUT + SIZES),
        ("a written auto", ["over"], STATIC + "protocol.over = auto\n" + DYNAMIC + LOSS),
        ("brokers alone", [], BROKER + CUT + "[sweep]\nprotocol.timeout = 2 s, 5 s\n"),
        ("brokers beside a dynamic overlay", [], BROKER + DYNAMIC + CUT),
        ("brokers without loss", [], BROKER + STATIC),
        ("brokers under loss", ["over"], BROKER + STATIC + LOSS),
        ("brokers with a code", ["over"], "packets = 6\nneeded = 4\n" + BROKER + STATIC + LOSS),
        ("brokers in a partition", ["over"], BROKER + STATIC + CUT),
        ("brokers beside written connections", ["connection-timeout"], BROKER + STATIC + CONNECTED + CUT),
        ("a timeout that both choices need", BOTH, STATIC + CONNECTED + CYCLON + DYNAMIC + CUT),
        ("a partition", BOTH, STATIC + DYNAMIC + CUT),
        ("a cut link", BOTH, STATIC + DYNAMIC + "[failure f]\nkind = link-down\ntarget = 0-1\n"),
        ("an isolated region", BOTH,
         STATIC + DYNAMIC + "[failure f]\nkind = region\naround = 1\nradius = 1 ms\neffect = isolate\n"),
        ("connections in a partition", ["connection-timeout"], STATIC + CONNECTED + DYNAMIC + CUT)):
    ask(what, keys, COMMON + study)

error = ask("beside coded and UDP rows", BOTH, COMMON + STATIC + DYNAMIC + CODED + UDP + CUT)["over"]
check("'static'" in error and "'dynamic'" in error, "the error names the rows", error)
check("coded" not in error and "udp" not in error and "[variant static]" in error, "and spares the others", error)

study = COMMON + STATIC + "protocol.over = auto\n" + DYNAMIC + "[sweep]\nnetwork.loss = 1 %, 2 %\n"
error = errors(write("auto.ini", study))["over"]
check("'static'" in error and "'dynamic'" in error, "a variant stands for all its sweep points", error)
check("auto" in error, "a written auto must go, since it would override the pasted line", error)

ask("two files", BOTH, COMMON + STATIC + CUT, COMMON + DYNAMIC + CUT)

ask("a plug-in", ["over"], (COMMON + STATIC + DYNAMIC + LOSS).replace("flood", "relay"),
    options=("--plugin", write("relay.py", PLUG_IN)))

# ---- commands that write scenarios ----

GOAL = "[expect all]\nmetric = delivery_ratio\nop = ge\nvalue = 50 %\n"
done = banyan("choose", write("question.ini", COMMON + CUT + GOAL), "-o", "chosen", "-j", 1)
check(done.returncode == 0 and "connection-timeout = 30 s" in done.stderr and "`over`" in done.stderr,
      "choose says which keys it writes", done.stderr)
equal(errors("chosen/chosen.ini"), {}, "and its file is accepted")

study = COMMON.replace("10 ms", "10 ms\nloss = 20 %") + "[protocol]\nover = datagram\n" + STATIC + DYNAMIC
text("run", write("why.ini", study + "[failure f]\nkind = link-down\ntarget = 0-1\n"), "-o", "why", "-j", 1)
advice = " ".join(text("why", "why", "--variant", "static", "-j", 1).split())
check("protocol.over = connection" in advice and "network.connection-timeout = 30 s" in advice,
      "why advises connections together with their timeout", advice)

RING = "[variant ring]\noverlay.kind = ring\nprotocol.kind = flood\n"
OVER, TIMEOUT = "protocol.over=connection", "network.connection-timeout=30 s"
for what, study, keys in (("static rows", RING + STATIC, []),
                          ("a dynamic row", RING + DYNAMIC, ["protocol.over=datagram"]),
                          ("brokers", RING + BROKER, ["protocol.over=datagram"]),
                          ("written connections", RING + CONNECTED + DYNAMIC, [OVER, TIMEOUT]),
                          ("a large row", RING + DYNAMIC + "workload.w.size = 15 kB\n", [OVER, TIMEOUT])):
    said = text("worst", write("worst.ini", COMMON + study), "--cut", 2, "--runs", 10, "-o", "worst", "-j", 1)
    words = shlex.split(re.search(r"banyan (run .*--only ring.*)", said)[1])
    equal([word for word in words if word.startswith(("protocol.", "network."))], keys,
          f"worst states the transport: {what}")
    done = banyan(*words)
    check(done.returncode == 0, "and its command is accepted", done.stderr)
end()
