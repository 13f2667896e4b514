#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A study that is split with `include` equals its whole text, and its errors name the user's files."""
import os

from lab import ask, banyan, check, end, equal, query, says, write

FLEET = """# The machines.
[scenario]
replications = 2
seed = 7
[network]
latency = matrix(rtt.txt, unit = ms, direction = one-way)
loss = 1 %
[overlay]
kind = kary-tree
arity = 3
nodes = 4
[workload news]
kind = publish
publications = 5
"""
VARIANTS = """[variant flood]
protocol.kind = flood
protocol.over = datagram
[variant lossless]
protocol.kind = flood
protocol.over = datagram
network.loss = 0 %
"""
STUDY = """# Does the ring deliver?
[scenario]
include = shared/fleet.ini, variants.ini
seed = 8
[overlay]
kind = ring
"""
WHOLE = (FLEET.replace("seed = 7", "seed = 8").replace("kary-tree\narity = 3", "ring")
         .replace("rtt.txt", "shared/rtt.txt") + VARIANTS)


def runs(directory):
    return query(directory)("SELECT variant, replication, seed, name, value FROM run JOIN metric ON run = id "
                            "WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2, 4")


def simulate(*files):
    done = banyan("run", *files, "--format", "none", "-j", 1)
    check(done.returncode == 0, f"{' '.join(files)} runs", done.stderr)
    return done.stderr


os.mkdir("shared")
write("shared/rtt.txt", "0 10 20 30\n10 0 15 25\n20 15 0 35\n30 25 35 0\n")
write("shared/fleet.ini", FLEET)
write("variants.ini", VARIANTS)
write("study.ini", STUDY)

# ---- the runs
simulate("study.ini")
simulate(write("whole.ini", WHOLE))
check(runs("results/study") and runs("results/study") == runs("results/whole"),
      "later keys win, a new kind drops the old keys, and paths start at the file that writes them")
simulate("results/study/joined.ini")
check(runs("results/joined") == runs("results/whole"), "the exported text gives the same runs")
check(query("results/study")("SELECT value FROM meta WHERE key = 'scenario'")[0][0].startswith("# Does the ring"),
      "the question is that of the study")

write("shared/fleet.ini", FLEET.replace("loss = 1 %", "loss = 20 %"))
check("2 of 4 runs reused" in simulate("study.ini"),
      "an edit of an included file repeats only the runs that it changes")
simulate(write("whole.ini", WHOLE.replace("loss = 1 %", "loss = 20 %")))
check(runs("results/study") == runs("results/whole"), "and gives the runs of the edited text")

write("base.ini", "[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 5\n[workload a]\nkind = publish\n")
write("left.ini", "[scenario]\ninclude = base.ini\n[overlay]\nnodes = 9\n")
write("right.ini", "[scenario]\ninclude = base.ini\n[protocol]\nkind = flood\n")
simulate(write("both.ini", "[scenario]\nreplications = 1\ninclude = left.ini, right.ini\n"))
equal(query("results/both")("SELECT value FROM metric WHERE name = 'deliveries'"), [(8 * 10,)],
      "a file that two others include undoes nothing")

for directory, latency in ("near", 3), ("far", 40):
    os.mkdir(directory)
    write(f"{directory}/rtt.txt", f"0 {latency}\n{latency} 0\n")
    write(f"{directory}/variant.ini",
          f"[variant {directory}]\nnetwork.latency = matrix(rtt.txt, unit = ms, direction = one-way)\n")
simulate(write("two.ini", "[scenario]\nreplications = 1\ninclude = right.ini, near/variant.ini, far/variant.ini\n"
               "[overlay]\nkind = chain\nnodes = 2\n"))
equal(query("results/two")("SELECT variant, value FROM run JOIN metric ON run = id WHERE name = 'latency_mean_ms' "
                           "ORDER BY 2"), [("near", 3), ("far", 40)],
      "the same path means another file in each directory")

# ---- errors
write("shared/fleet.ini", FLEET.replace("publications = 5", "publications = many"))
says(2, "shared/fleet.ini:14: [workload news] publications", "an error names the included file", "check", "study.ini")
write("other.ini", "[scenario]\ninclude = study.ini\n")
says(2, "shared/fleet.ini:14: ", "also among joined files", "check", "study.ini", "other.ini")
write("shared/fleet.ini", FLEET.replace("loss = 1 %", "loss 1 %"))
says(2, "shared/fleet.ini:7: ", "so does a line that cannot be read", "check", "study.ini")
write("shared/fleet.ini", FLEET)
says(2, "own.ini:4: [overlay] nodes", "an error in the study has its own line", "check",
     write("own.ini", "[scenario]\ninclude = study.ini\n[overlay]\nnodes = few\n"))

says(2, "model.ini:4: [protocol] kind", "so has the error that leads to a communication model", "check",
     write("model.ini", "[scenario]\ninclude = base.ini\n[protocol]\nkind = amqp\n"))
says(2, "cases.ini:4: [case b]", "and that of tune about cases", "tune",
     write("cases.ini", "[scenario]\ninclude = right.ini\n[case a]\n[case b]\nnetwork.loss = 1 %\n"))
said = banyan("check", write("typo.ini", "[scenario]\nincludes = right.ini\n")).stderr
check("did you mean 'include'" in said and "paste" not in said, "a misspelt key gets only the right remedy", said)

write("second.ini", "# back\n[scenario]\ninclude = first.ini\n")
says(2, "second.ini:3: [scenario] include: first.ini would include itself", "a cycle is an error", "check",
     write("first.ini", "[scenario]\ninclude = second.ini\n"))
says(2, "self.ini:2: ", "so is a file that includes itself",
     "check", write("self.ini", "[scenario]\ninclude = ./self.ini\n"))
says(2, "lost.ini:2: [scenario] include: nowhere.ini", "and a missing file", "check",
     write("lost.ini", "[scenario]\ninclude = nowhere.ini\n"))
check(banyan("check", "lost.ini").stderr.startswith("lost.ini:2: "), "nothing precedes such an error")
write("odd.ini", "[firts]\n")
said = banyan("check", write("both.ini", "[scenario]\ninclude = right.ini, odd.ini\n[secnod]\n")).stderr
check("odd.ini:1: [firts]" in said and "both.ini:3: [secnod]" in said, "each unknown section has its own error", said)
says(2, "bare.ini:1: [protocol] section missing", "an error without a line names the study", "check",
     write("bare.ini", "[scenario]\ninclude = base.ini\n"))
says(2, "write it in [scenario]", "--set cannot include", "check", "study.ini", "--set", "scenario.include=base.ini")

os.mkdir("lab #2")
write("lab #2/chain.txt", "0 1\n1 2\n")
write("lab #2/star.txt", "0 1\n0 2\n0 3\n")
write("lab #2/base.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = file\n"
      "[protocol]\nkind = flood\n[workload w]\nkind = publish\n[sweep]\noverlay.path = chain.txt, star.txt\n")
banyan("run", write("swept.ini", '[scenario]\ninclude = "lab #2/base.ini"\n'), "-o", "swept", "-j", 1)
equal(sorted(query("swept")("SELECT value FROM metric WHERE name = 'hops_max'")), [(1,), (2,)],
      "an included file sweeps over files in a directory with # in its name")

# ---- results need no included file
before = ask("compare", "results/study")
os.remove("variants.ini")
os.remove("shared/fleet.ini")
equal(ask("compare", "results/study"), before, "the results open after the included files are deleted")
says(0, "flood", "and can be replayed", "why", "results/study", "--variant", "flood")
end()
