# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Banyan with a second simulator for messaging, and for groups whose members join and leave.

    BANYAN=./banyan PYTHONPATH=tests python3 tests/twin/messaging/test_messaging_twin.py [SEED COUNT [FIRST]]

Times are drawn so that events rarely coincide.  The model follows the manual; rules that were taken from Banyan are
marked.  It has no sockets, loss, bandwidth, crash of a queue, or RPC connection that breaks."""
import math
import random
import sys

import lab
from calls import draw_rpc, model_rpc
from groups import draw_groups, model_groups
from queues import draw_queue, model_queue
from replicas import draw_replicas, model_replicas
from zeromq import draw_zmq, model_zmq

FAMILIES = ((draw_rpc, model_rpc), (draw_queue, model_queue), (draw_zmq, model_zmq), (draw_groups, model_groups),
            (draw_replicas, model_replicas))
SEED = 1207

# Numbers of this seed: members join after the source has crashed; a prune is in flight while its receiver restarts.
RARE = [373, 1348]


def same(a, b):
    return a is b if None in (a, b) else math.isclose(a, b, rel_tol=1e-6, abs_tol=1e-6)


def differences(case, model):
    rows = lab.run(lab.write("s.ini", case.text), "-j", 1)
    stored = dict(rows("SELECT name, value FROM metric"))
    return [f"{name} is {stored.get(name)}, not {value}"
            for name, value in model(case, rows).items() if not same(value, stored.get(name))]


def compare(seed=SEED, count=500 if lab.SLOW else 50, first=0):
    for number in [*range(first, first + count), *(RARE if seed == SEED and not first else [])]:
        draw, model = FAMILIES[number % len(FAMILIES)]
        case = draw(random.Random(f"{seed} {number}"))
        lines = differences(case, model)
        lab.check(not lines, f"scenario {number} of seed {seed}: {', '.join(case.tags)}",
                  "\n".join([*lines, case.text]))
    lab.end()


if __name__ == "__main__":
    compare(*(int(word) for word in sys.argv[1:] if word.isdigit()))
