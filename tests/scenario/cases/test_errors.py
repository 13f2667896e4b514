# SPDX-License-Identifier: GPL-3.0-or-later
"""A wrong case gets an error with its line and a remedy.  The word "case" stays free in other files."""
from pathlib import Path

from lab import banyan, check, end, equal, says
from study import BASE, STUDY, VARIANTS, in_order, runs, save, table


def tells(status, scenario, line, *words, options=(), command="check"):
    """The message must begin at the last line that starts with `line`."""
    file = save(scenario)
    lines = Path(file).read_text(encoding="utf-8").splitlines()
    number = max(i for i, one in enumerate(lines, 1) if one.startswith(line))
    done = banyan(command, file, *options)
    check(done.returncode == status and in_order(done.stdout + done.stderr, f"s.ini:{number}:", *words),
          f"{command}: '{line}' gets {words}", done.stdout + done.stderr)


tells(2, STUDY | {"case x": {"network.los": "1 %"}}, "network.los ", "unknown key", "'loss'")
tells(2, STUDY | {"case x": {"protocol.fanot": 3}}, "protocol.fanot", "unknown key", "'fanout'")
tells(2, STUDY | {"case x": {"loss": "1 %"}}, "loss", "[case x]", "'network.loss'")
tells(2, STUDY | {"case x": {"failure.f.kind": "crash", "failure.f.count": 1, "failure.f.links": "0-1"}},
      "failure.f.links", "links")
tells(2, STUDY | {"case x": {"scenario.seed": 2}}, "scenario.seed", "[case x]", "set it in [scenario]")
tells(2, STUDY | {"case x": {"protocol.kind": "flood"}}, "protocol.kind", "[case x]", "[variant tree]", "remove")
tells(2, STUDY | {"case  crash": {}}, "[case  crash", "repeated")
tells(2, STUDY | {"case x": {"label": "mass crash"}}, "[case x]", "[case crash]", "change one label")
tells(2, STUDY | {"case x": {"label": "lossy"}}, "[case x]", "[case lossy]", "change one label")
tells(2, STUDY | {"case": {}}, "[case]", "[case NAME]")
tells(2, STUDY | {"sweep": {"case": "split, lossy"}}, "case =", "[sweep] case", "--set case=")
GOAL = {"metric": "delivery_ratio", "op": "ge", "value": 0}
tells(2, STUDY | {"expect e": GOAL | {"where": "case=crsh"}}, "where", "unknown case", "'crash'")
RATIO = {"metric case": {"of": "bytes", "per": "messages"}}
tells(2, STUDY | RATIO, "[metric case]", "rename")
says(2, "did you mean 'crash'", "--set names a known case", "check", save(STUDY), "--set", "case=crsh")
says(2, "no [case]", "--set case needs cases", "check", save(BASE | VARIANTS), "--set", "case=crash")

# ---- lines without an effect ----

tells(0, STUDY | {"sweep": {"network.loss": "1 %, 2 %"}}, "network.loss = 5", "[sweep] replaces", "'lossy'")
tells(0, STUDY, "network.loss", "--set replaces", "'lossy'", options=["--set", "network.loss=1 %"])
says(0, "[case x] protocol.fanout does not apply to the variant without this key: tree", "a variant lacks a key",
     "check", save(STUDY | {"case x": {"protocol.fanout": 2}}))
later = STUDY | {"variant gossip": {"protocol.kind": "gossip", "protocol.fanout": 3}}
tells(0, later, "protocol.fanout", "--set replaces", "'gossip'", options=["--set", "protocol.fanout=2"])
kinds = BASE | {"protocol": {"kind": "flood"}, "case x": {"failure.f.recover-after": "uniform(1 s, 2 s)"}} | {
    f"variant {kind}": {"failure.f.kind": kind, "failure.f.fraction": "20 %"} for kind in ("crash", "partition")}
tells(0, kinds, "failure.f.recover-after", "no effect", "partition", "no distribution")

for command in "tune", "choose":
    tells(2, STUDY | {"expect e": GOAL}, "[case crash]", "--set case=split", command=command)

# ---- files without cases ----

named = BASE | RATIO | {"variant case": VARIANTS["variant tree"], "failure case": {"kind": "crash", "count": 2}}
rows = runs(named)
equal([(row["variant"], float(row["case"])) for row in rows],
      [("case", float(row["bytes"]) / float(row["messages"])) for row in rows],
      "a variant, a failure and a metric can be called case")
equal({row["point"] for row in table("out/summary.csv")}, {"{}"}, "such a file has no swept key")
end()
