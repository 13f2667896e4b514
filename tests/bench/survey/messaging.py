# SPDX-License-Identifier: GPL-3.0-or-later
"""The communication models, with one server `s` and many clients `c`."""
from functools import partial

from features import Feature


def with_clients(model, clients, messages):
    return ("[scenario];defaults=3;replications=1;duration=300 s;[network];latency=1 ms;"
            f"[overlay];kind=complete;nodes={clients + 1};[process s];node=0;"
            f"[process c];count={clients};node=1..{clients};{model.replace('MESSAGES', str(messages))}")


def load(producers, target, consumers, source, keys=""):
    return (f"[producer p];processes={producers};to={target};count=MESSAGES;arrivals=2 ms;{keys};"
            f"[consumer w];processes={consumers};from={source};")


def calls(servers, clients, service_time="1 us"):
    return (f"[rpc x];server={servers};transport=stream;service-time={service_time};"
            f"[rpc-client y];processes={clients};rpc=x;calls=MESSAGES;loop=open;arrivals=exponential(2 ms);")


def zeromq(bound, connected):
    return f"[zmq a];processes=s;type={bound};bind=s.a;[zmq b];processes=c;type={connected};connect=s.a;"


MODELS = {
    "rpc": calls("s", "c"),
    "zeromq push": zeromq("PULL", "PUSH") + load("c", "b", "s", "a"),
    "socket": "[socket-server x];processes=s;address=n0:80;backlog=10000;answer=echo;"
              "[socket-client y];processes=c;server=x;send=MESSAGES * 100 B",
    "zeromq pub": zeromq("PUB", "SUB") + load("s", "a", "c", "b", "start=1 s"),
    "queue": "[queue q];node=0;" + load("c", "q", "c", "q"),
    "amqp": "[broker b];node=0;[amqp-queue b.q];" + load("c", "b", "c", "b.q;mode=push", "keys=q"),
    "mq": "[qmgr A];node=0;[qmgr B];node=1;[mq-queue B.Q];[mq-queue A.B];usage=xmit;[mq-queue A.Q];remote=Q@B;"
          "[channel C];from=A;to=B;xmitq=B;" + load("c", "Q@A", "c", "Q@B"),
}

# model, kind and target
FAILURES = [
    ("rpc", "process-crash", "s"), ("socket", "host-crash", "n0"), ("zeromq push", "link-down", "0-1"),
    ("amqp", "broker-kill", "b"), ("mq", "qmgr-stop", "B"), ("mq", "channel-stop", "C"),
]


def features():
    for name, model in MODELS.items():
        yield Feature(f"{name}: messages", 10000, partial(with_clients, model, 2))
        yield Feature(f"{name}: clients", 400, partial(with_clients, model, messages=20))

    for name, kind, target in FAILURES:
        failure = f";[failure f];kind={kind};target={target};at=20 ms;until=2 s"
        yield Feature(f"{name}, {kind}: clients", 400, partial(with_clients, MODELS[name] + failure, messages=20))

    yield Feature("rpc least-request: servers", 400,
                  lambda size: with_clients(calls("c", "s") + "spread=least-request", size, 20 * size))

    hedged = calls("c", "s", "exponential(1 ms)") + "hedge-after=4 ms;retry-tokens=10"
    yield Feature("rpc hedged: calls", 10000, partial(with_clients, hedged, 4))
    yield Feature("rpc hedged: servers", 400, lambda size: with_clients(hedged, size, 20 * size))


FEATURES = [*features()]
