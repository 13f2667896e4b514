# SPDX-License-Identifier: GPL-3.0-or-later
"""The analyses treat a metric by its own definition, also if some runs lack it."""
from by_hand import scenario
from lab import banyan, check, end, text, write

QUESTION = ("[scenario]\nreplications = 10\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 2\n"
            "[workload news]\nkind = publish\n[failure f]\nkind = loss\nloss = 1 %\n")


def goal(metric, op, value):
    return f"[expect {metric}]\nmetric = {metric}\nop = {op}\nvalue = {value}\n"


def choose(*goals):
    return banyan("choose", write("q.ini", QUESTION + "".join(goals)), "-j", 1, "--fresh")


def test_choose():
    done = choose(goal("atomic_ratio", "ge", "40 %"), goal("retransmissions", "le", 5))
    check(done.returncode == 0, "a goal may name a metric that only connections measure", done.stderr)
    check("every node" in done.stdout and "delivery" not in done.stdout,
          "a goal for the atomic ratio is not called delivery ratio", done.stdout)

    done = choose(goal("delivery_ratio", "ge", "90 %"), goal("rpc_retries", "le", 5))
    check(done.returncode == 2 and "rpc_retries" in done.stderr, "a metric that no setting measures is refused",
          done.stderr)


def test_sensitivity():
    ring = scenario("[overlay] kind = ring; nodes = 4; detector = heartbeat; "
                    "[failure f] kind = crash; fraction = 25 %; at = 2 s")
    answer = text("sensitivity", ring, "--metric", "detection_ms", "-j", 1, "--fresh")
    check("never" not in answer, "a fraction that crashes no node leaves nothing to detect", answer)


def test_why():
    crash = "[failure c] kind = crash; nodes = 0; at = 12 s; "
    for what, failures in (("to the end", "[failure p] kind = pause; nodes = 0; at = 4.5 s"),
                           ("until it crashes", crash + "[failure p] kind = pause; nodes = 0; at = 4.5 s")):
        answer = text("why", scenario(failures), "--variant", "default", "-j", 1)
        check("a node held the message back" in answer and "was not used" not in answer,
              f"a source that is paused {what} holds its publications back", answer)


test_choose()
test_sensitivity()
test_why()
end()
