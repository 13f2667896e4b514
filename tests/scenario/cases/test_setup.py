# SPDX-License-Identifier: GPL-3.0-or-later
"""Each fact of the set-up is in one field: that of its subject if the file sets it, and else the line of its case."""
import re

from by_hand import scenario
from lab import check, end, equal, text
from study import in_order, one_line


def setup(keys):
    """Returns the fields by their labels, and the line of each case by its name, which is one letter."""
    shown = text("run", scenario(keys), "--fresh", "-j1").split("\n\n")[0]
    fields = dict(re.findall(r"^(\w+) +(.*?)(?=\n\w|\Z)", shown, re.M | re.S))
    fields |= re.findall(r"(\w)   (\S.*?)(?=\n {11}\w|\Z)", fields.pop("Cases", ""), re.S)
    return {label: one_line(words) for label, words in fields.items()}


def has(field, *words, what):
    check(in_order(field, *words), what, field)


def places(fields, words):
    return [label for label, field in fields.items() if words in field]


# ---- keys ----

said = setup("[network] loss = 1 %; upload = 1 Mbit/s; queue = 10 kB; [case a] "
             "[case b] network.loss = 5 %; network.queue = 20 kB; network.jitter = 2 ms; "
             "[case c] workload.more.kind = publish; workload.more.publications = 5; nodes.slow.members = 1..1")
equal([places(said, value) for value in ("1 %", "10 kB", "1 Mbit/s")], [["Network"]] * 3,
      "only the shared field has the values of the file")
equal(said["Network"].count("unless a case"), 2, "it marks the two that a case changes")
equal([places(said, value) for value in ("5 %", "20 kB", "2 ms")], [["b"]] * 3, "only the case has its values")
has(said["b"], "; network: queue = 20 kB", what="a key without a sentence follows its section")
has(said["Network"], "jitter", "depends on the case", what="a key that the file lacks has no shared value")
equal([places(said, name) for name in ('"more"', '"slow"')], [["c"]] * 2, "only the case has the sections that it adds")
has(said["Workload"], "10-15 publications", what="but their publications count")
check(all(said[name][0].isalnum() and " ;" not in said[name] for name in "abc"), "no line has a stray separator", said)

said = setup("[network] upload = 1 Mbit/s; queue = 10 kB; [variant p] [variant q] network.queue = 20 kB")
has(said["Network"], "10 kB", "unless a variant", what="the value of the file also stays if a variant changes it")

said = setup("[sweep] network.loss = 1 %, 2 %; [case a] [case b] network.latency = 20 ms")
has(said["Network"], "1 %", "2 %", what="a swept loss is shared by the cases")

said = setup("[process p] node = 0; [process q] node = 1; [rpc api] server = q; service-time = 5 ms; "
             "[rpc-client client] processes = p; rpc = api; calls = 2; arrivals = 50 ms; "
             "[case a] [case b] rpc.api.service-time = 9 ms; network.latency = 20 ms")
equal([places(said, value) for value in ("5 ms", "9 ms", "10 ms")], [["a"], ["b"], ["Network"]],
      "every case tells a key of a communication model that one of them changes")
check("server" not in said["a"] + said["b"], "but none of its other keys", said)
check('"api"' not in said["Receivers"] and '"client"' not in said["Workload"], "single sections need no names", said)

said = setup("[protocol] over = connection")
equal(said["Protocol"].count("connection"), 1, "the transport is told once")

said = setup("[variant p] [variant q] overlay.kind = ring; protocol.kind = gossip")
equal(places(said, "kind ="), [], "the lines of the variants describe their kinds, so no field repeats the key")

# ---- failures ----

CRASH = "[overlay] nodes = 12; [failure f] kind = crash; count = 1; at = 1 s; "

said = setup(CRASH + "[case a] [case b] network.loss = 5 %")
equal(places(said, "crash"), ["Failures"], "a failure of all cases is told once")
equal(places(said, "either"), [], "and in one form")

said = setup(CRASH + "[case a] [case b] failure.g.kind = pause; failure.g.count = 2; failure.g.until = 3 s")
equal((places(said, "crash"), places(said, "3 s")), (["a", "b"], ["b"]), "unless a case adds another")

said = setup(CRASH + "[sweep] failure.f.domains = off, 3; network.loss = 0 %, 1 %")
has(said["Failures"], "either 1 node", "or 1 of 3 equal blocks", what="nodes and blocks share no sentence")
equal(said["Failures"].count("crashes"), 2, "and further rows add none")

said = setup("[overlay] nodes = 12; [case a] [case b] failure.f.kind = crash; failure.f.count = 1; "
             "[sweep] failure.f.domains = off, 3")
check("or 1 of 3" in said["b"] and "crash" not in said["a"], "also in a case", said)

has(setup(CRASH + "domains = 3; nodes = all")["Failures"], "1 of 3 equal blocks",
    what="if all nodes can fail, so can each block")

said = setup(CRASH + "spare = none; [failure g] kind = churn; session = 5 s; downtime = 1 s")
has(said["Failures"], "stays down", "churn", what="churn restarts no crashed node")
has(said["Failures"], "source can fail", what="a failure that spares no node can hit the source")
said = setup(CRASH + "[failure g] kind = partition; fraction = 50 %")
has(said["Failures"], "stays down", "partition", what="nor does a partition restart one")
end()
