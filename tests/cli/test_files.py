#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands with several scenario files, and `plot` and `report` without a `run` before them."""
import os
import re
import shlex
import shutil
import sys
from pathlib import Path

from lab import HERE, banyan, check, end, equal, text

sys.path.append(f"{HERE}/../scenario/join")
from files import COMMON, CRASHES, MESH, TREE, line_of, runs, runs_of, save, times  # noqa: E402

FILES = save("my tree.ini", COMMON, TREE, CRASHES), save("other/mesh.ini", COMMON, MESH, CRASHES)
RESULTS = "results/my-tree+mesh"
ONE_FIGURE = "--metric", "hops_mean"


def state():
    return [(Path(path).read_bytes(), os.stat(path).st_mtime_ns) for path in FILES]


before = state()
screens = [text("compare", *FILES)]
first = times(RESULTS)
equal({name: len(rows) for name, rows in first.items()}, {"my-tree": 2, "mesh": 2}, "compare simulates both files")

screens += [text(command, *FILES) for command in ("run", "check", "why", "compare")]
screens.append(text("run", *FILES, "--set", "network.loss=1 %", "-o", "with loss"))
check(text("plot", *FILES, *ONE_FIGURE) == f"{RESULTS}/plots/metric-hops_mean.svg\n"
      and text("report", *FILES, "--format", "md") == f"{RESULTS}/report.md\n",
      "plot and report write next to the results")
check(times(RESULTS) == first and not os.path.exists(f"{RESULTS}/earlier"), "no later command simulates a run again")

steps = {re.split(r"\s{3}", line)[0] for screen in screens for line in re.findall(r"^  banyan (.*)", screen, re.M)}
steps = sorted(step for step in steps if not step.startswith("explain"))
check(len(steps) >= 8, "the screens have next steps", steps)
for step in steps:
    done = banyan(*shlex.split(step), *(ONE_FIGURE if step.startswith("plot") else ()))
    check(done.returncode == 0, f"the next step works: banyan {step}", done.stderr)

for path in FILES:
    equal(banyan("report", *FILES, "--format", "html", "-o", path).returncode, 2, f"a report does not replace {path}")
check(state() == before, "the files are unchanged")

save(FILES[1], COMMON, MESH.replace("degree = 4", "degree = 6").replace("30", "40"), CRASHES,
     "[nodes few]\nmembers = 1..3\n")
text("compare", *FILES)
check(times(RESULTS)["my-tree"] == first["my-tree"] and runs(RESULTS)["mesh"] == runs_of(FILES[1])["default"],
      "an edit repeats only the runs of its file")
check("degree = 6" in Path(RESULTS, "joined.ini").read_text("utf-8"), "joined.ini follows the edit")
check("degree = 4" in Path(RESULTS, "earlier/1/joined.ini").read_text("utf-8"), "the earlier results keep theirs")

text("run", *FILES, "-o", "reused")
text("run", "reused/joined.ini", "-o", "reused", "--fresh")
check(os.path.exists("reused/joined.ini"), "joined.ini stays while it is the scenario")
text("run", FILES[0], "-o", "reused", "--fresh")
check(not os.path.exists("reused/joined.ini"), "but not beside the results of another one")

# ---- stored results name only files that exist
text("report", RESULTS, "--format", "md")
command = shlex.split(re.search(r"^banyan run (.*)", Path(RESULTS, "report.md").read_text("utf-8"), re.M)[1])
check(command[:2] == list(FILES) and runs_of(*command) == runs(RESULTS), "the command in a report works", command)
for source in FILES, [RESULTS]:
    advice = " ".join(text("why", *source).split())
    check("of my tree.ini" in advice and "[variant" not in advice, f"the remedies of why {source} name a file", advice)
done = banyan("compare", f"{RESULTS}/results.db", "third.ini")
check(shlex.split(done.stderr.splitlines()[-1])[2:] == [*FILES, "third.ini"], "so does a refusal", done.stderr)
done = banyan("compare", FILES[0], RESULTS)
check(shlex.split(done.stderr.splitlines()[-1])[2:] == list(FILES), "it names each file once", done.stderr)

text("run", FILES[0], save("new\nline.ini", COMMON, MESH), "-o", "broken")
done = banyan("compare", FILES[0], "broken")
check(done.stderr.endswith(" $'new\\012line.ini'\n"), "a line break stays part of a name", done.stderr)

stored = times(RESULTS)
text("run", f"{RESULTS}/joined.ini", "--fresh", "--replications", 1)
check(times(RESULTS) == stored and os.path.exists("results/joined/summary.csv"), "joined.ini has its own results")

Path("links.edgelist").write_text("0 1\n1 2\n", "utf-8")
save("own.ini", COMMON, "[overlay]\nkind = file\npath = links.edgelist\n[protocol]\nkind = flood\n")
text("run", "own.ini", save("plain.ini", COMMON, TREE), "--seed", 3)
os.remove("links.edgelist")
done = banyan("why", "results/own+plain")
check(line_of("results/own+plain/joined.ini", "overlay.path") + ":" in done.stderr,
      "an error in the stored scenario names its line in joined.ini", done.stderr)

# ---- plot and report simulate what is missing
for command, *options in ("plot", *ONE_FIGURE), ("report", "--format", "md"):
    shutil.rmtree("results")
    one = save("one.ini", COMMON, TREE)
    done = banyan(command, one, *options, "--results", "results/one")
    check(done.returncode == 2 and not os.path.exists("results"), f"{command} --results simulates nothing", done.stderr)

    written = text(command, one, *options)
    check(os.path.isfile(written.strip()) and runs("results/one") == runs_of(one),
          f"{command} simulates a new scenario")

    save(one, COMMON, MESH)
    equal(banyan(command, one, *options, "--results", "results/one").returncode, 2, "an edit is refused with --results")
    check(text(command, one, *options) == written and runs("results/one") == runs_of(one), f"{command} follows an edit")

stored = times("results/one")["default"]
save(one, COMMON, MESH, scenario="replications = 3\n")
text("plot", one, *ONE_FIGURE, "--results", "results/one")
equal(times("results/one")["default"], stored, "--results adds no replication")
text("plot", one, *ONE_FIGURE)
check(times("results/one")["default"][:-1] == stored, "without it, only the missing one is simulated")

stored = times("results/one")
save("other/one.ini", COMMON, TREE)
done = banyan("plot", "other/one.ini")
check(done.returncode == 2 and "--update" in done.stderr and times("results/one") == stored,
      "the results of another file of that name are not replaced", done.stderr)

end()
