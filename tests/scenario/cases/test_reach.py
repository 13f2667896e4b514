# SPDX-License-Identifier: GPL-3.0-or-later
"""Which rows a line of a case reaches, if the variants have different sections and kinds."""
from by_hand import scenario
from lab import banyan, check, end, equal, run
from study import in_order


def tells(status, keys, *words, options=()):
    done = banyan("check", scenario(keys), *options)
    check(done.returncode == status and in_order(done.stdout + done.stderr, *words), f"check says {words}", done)


def crashed(keys):
    """Returns the number of crashed nodes of each variant and case, such as "px"."""
    return dict(run(scenario("[overlay] nodes = 9; " + keys), "-j1")(
        "SELECT variant || (point ->> 'case'), total(value) FROM run LEFT JOIN metric "
        "ON run = id AND name = 'failure_f_nodes' GROUP BY 1"))


CRASH = "[variant p] failure.f.kind = crash; failure.f.at = 1 s; [variant q] "
equal(crashed(CRASH + "[case x] failure.f.count = 2; [case y] failure.f.count = 3"),
      {"px": 2, "py": 3, "qx": 0, "qy": 0}, "a case completes the section of one variant, and adds none to the other")
equal(crashed("[variant p] failure.f.at = 2 s; [variant q] [case x] failure.f.kind = crash; failure.f.count = 4"),
      {"px": 4, "qx": 4}, "with the kind, it adds the section to all variants")

sent = run(scenario("[variant p] scenario.deadline = 5 s; [variant q] [case x] [case y] scenario.warmup = 5 s"), "-j1")(
    "SELECT point ->> 'case', value FROM run JOIN metric ON run = id WHERE name = 'publications' AND variant = 'q'")
equal(dict(sent), {"x": 10, "y": 5}, "a section that every run has is reached in all variants")

# ---- notes and errors ----

STORM = "[case storm] failure.f.kind = crash; failure.f.count = 1; [case calm] "
tells(0, STORM + "[sweep] failure.f.at = 1 s, 2 s", "failure.f.at applies only to the rows")
tells(0, STORM + "[sweep] failure.f.at = 1 s, 2 s", "failure.f.at", "'calm'", options=["--set=case=calm"])
tells(2, STORM + "[sweep] failure.g.at = 1 s, 2 s", "or selected case", "[failure g]", options=["--set=case=calm"])
tells(2, STORM + "[variant p] [variant q] [case other] failure.g.at = 1 s", "[failure g]")
tells(2, "[sweep] network.loss = 1 %, 2 %; [plot p] y = network.loss", "'network.loss' is a swept key")
tells(2, STORM + "[plot p] y = case", "'case' is a swept key")
end()
