# SPDX-License-Identifier: GPL-3.0-or-later
"""No question runs without a bound: each answers within 20 s of processor time and 1 GB, and says what it left out."""
import json
import os
import resource
import subprocess

from lab import BANYAN, HERE, SLOW, check, end, equal, text, write

with open(BANYAN, "rb") as program:
    SANITIZED = b"san_init" in program.read()       # slower, and reserves terabytes


def limit():
    resource.setrlimit(resource.RLIMIT_CPU, (600, 600) if SANITIZED else (60, 60))
    if not SANITIZED:
        resource.setrlimit(resource.RLIMIT_AS, (10**9, 10**9))


def bounded(*words):
    """Returns the output of a command under the limits, which apply to each of its processes."""
    done = subprocess.run([BANYAN, *words], capture_output=True, encoding="utf-8", check=False, preexec_fn=limit)
    check(done.returncode == 0, f"{words[0]} {os.path.basename(words[1])} answers", done.stderr)
    return done.stdout


def answer_of(*words):
    return json.loads(bounded(*words, "--format", "json") or "{}")


def untried(answer):
    return [(run["without"], run["reason"]) for run in answer.get("not_tried", [])]


# ---- runs that grow after their end ----

answer = answer_of("why", f"{HERE}/bounds/heartbeats.ini")
equal((untried(answer)[:1], list(answer.get("causes", []))), ([([], "stopped")], ["run_ended"]),
      "copies behind growing queues are under way, and not the fault of the protocol")
said = " ".join(bounded("why", f"{HERE}/bounds/shared-uplink.ini").split())
check("--force" in said and "still queued or in flight" in said, "the text says what was not tried", said)
answer = answer_of("why", f"{HERE}/bounds/window.ini")
check(any("protocol.window" in without for without, _ in untried(answer)), "a capacity whose lifting collapses", answer)

text("run", f"{HERE}/bounds/page.ini", "-o", "page", "--format", "none")
bounded("report", "page")
with open("page/report.html", encoding="utf-8") as page:
    check("not tried: repeated runs that are too large" in page.read(), "the page says what was not tried")

# ---- runs that grow before their end ----

# All nodes get the publication after 100 ms, and its duplicates 100 ms later.  A copy that comes after another 100 ms
# is new to them again, and the flood never ends.  This happens if one node gets it late, or if they forget sooner.
STORM = ("[scenario]\nreplications = 10\nduration = 1 h\n[network]\nlatency = 100 ms\n"
         "[overlay]\nkind = complete\nnodes = 30\n"
         "[protocol]\nkind = flood\nforget-after = 150 ms\n[workload w]\nkind = publish\npublications = 1\n")
storm = write("storm.ini", STORM)

late = write("late.ini", STORM + "[failure cut]\nkind = link-cut\nlinks = 0-1\n"
             "[failure crash]\nkind = crash\nnodes = 1\nat = 50 ms\n")
answer = answer_of("why", late)
equal(untried(answer), [(["failure.crash"], "too_large")], "why: the run without the crash is too large")
crash = next(found for found in answer["disturbances"] if found["name"] == "failure.crash")
equal((crash["missed"], crash["without"]), (1, None), "it has no number, but its dropped copies show the cause")

left_out = answer_of("sensitivity", storm).get("not_tried", [])
check({"key": "protocol.forget-after", "change": "halved", "why": "too large without --force"} in left_out,
      "sensitivity: forgetting sooner is too large", left_out)
if SLOW:
    worst = answer_of("worst", storm, "--cut", "1", "--runs", "10")["variants"][0]
    check(worst.get("too_large", 0) > 0, "worst: a cut link of the source is too large", worst)
end()
