# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of a messaging scenario accounts for every message, and ZeroMQ scenarios end as they do with libzmq."""
import random
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal, query, write
from screen_reader import fields, tables

Row = dict[str, float]

PARTS = {"dropped": "dropped", "queued": "queued at the end", "in_flight": "in flight at the end",
         "returned": "returned", "expired": "expired", "dead_lettered": "dead-lettered"}
STATES = {"completed": "completed", "unattempted": "never attempted", "refused": "refused", "timed_out": "timed out",
          "unavailable": "server unavailable", "interrupted": "sender crashed", "not_received": "not received",
          "consumer_crashed": "consumer crashed", "rejected": "rejected", "unfinished": "unfinished"}


def run(scenario: str, *words: object) -> tuple[str, list[Row]]:
    """Returns the screen, and the metrics of each row."""
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, "--replications", 1, *words)
    assert done.returncode in (0, 3), done
    rows: dict[int, Row] = {}
    for number, name, value in query("out")("SELECT run, name, value FROM metric ORDER BY run"):
        rows.setdefault(number, {})[name] = value
    return done.stdout, list(rows.values())


def number(cell: str) -> float:
    return float(cell.split()[0].replace(",", "")) if cell[:1].isdigit() else 0


def problems(screen: str, rows: list[Row]) -> list[str]:
    shown = tables(screen)
    work, states = shown.get("Completed work", shown.get("", [])), shown.get("Final states", [])
    counters = shown.get("Drops, backlog and duplicates", []) + shown.get("The metrics that the scenario asks for", [])

    def total(table: list[dict[str, str]], start: str) -> float:
        return sum(number(cell) for row in table for heading, cell in row.items() if heading.startswith(start))

    def stored(*names: str) -> float:
        return sum(row.get(name, 0) for row in rows for name in names)

    pairs = {"plan": (total(work, "planned"), stored("work_planned")),
             "total": (total(states, "total") or stored("work_completed"), stored("work_planned", "work_extra"))}
    for state, heading in STATES.items() if states else ():
        pairs[state] = total(states, heading), stored(f"work_{state}")
    for i, row in enumerate(states):
        pairs[f"row {i}"] = sum(total([row], heading) for heading in STATES.values()), number(row["total"])
    for part, heading in {**PARTS, "dropped": "dropped ("}.items():
        pairs[part] = total(counters, heading), stored(*(f"{model}_{part}" for model in ("zmq", "amqp", "mq", "queue")))
    return [f"{what}: {printed} is not {wanted}" for what, (printed, wanted) in pairs.items() if printed != wanted]


def case(name: str, *metrics: str, options: tuple[str, ...] = ()) -> list[tuple[float, ...]]:
    screen, rows = run(f"{HERE}/cases/{name}.ini", *options)
    check(not problems(screen, rows), f"{name}: the screen adds up", screen)
    return [tuple(row[metric] for metric in metrics) for row in rows]


def rules_of_libzmq() -> None:
    """tests/real/zeromq compares the same rules with the library."""
    outcome = "consumer_taken", "zmq_detached"
    equal(case("zeromq-large-messages", *outcome), [(3, 0)] * 2, "large messages do not break a connection")
    equal(case("zeromq-large-messages", *outcome, options=("--set", "zmq.in.heartbeat=1 s/0 s")), [(3, 0)] * 2,
          "a timeout of 0 never expires")
    equal(case("zeromq-short-ttl", *outcome), [(50, 0)] * 2, "a time to live of 50 ms has no effect")
    equal(case("zeromq-pair", "consumer_taken"), [(10,)], "a PAIR reconnects")
    equal(case("zeromq-immediate", "consumer_taken"), [(10,), (0,)], "immediate drops unread messages")
    equal(case("zeromq-reconnect-zero", "consumer_taken"), [(0,)], "an interval of 0 means never")


def crashed_hosts() -> None:
    (sent, taken, dropped, in_flight), = case("closed-connection", "producer_sent", "consumer_taken", "zmq_dropped",
                                              "zmq_in_flight")
    check(dropped == sent - taken > 0 and not in_flight, "messages on a closed connection are dropped")

    direct, routed = case("rpc-crashed-host", "packets_lost", "rpc_transmissions", "rpc_ok")
    check(direct[0] == routed[0] == routed[1] - routed[2] > 0, "an unanswered call is a lost packet", (direct, routed))


def shipped() -> None:
    for path in sorted(Path(HERE).parents[1].glob("scenarios/ipc/*.ini")):
        screen, rows = run(str(path)) if path.stem != "multicast-over-models" else ("", [])
        if rows:
            check(not problems(screen, rows), f"{path.stem} adds up", f"{problems(screen, rows)}\n{screen}")
            setup = fields(screen)
            check(" = " not in " ".join(setup.get(label, "") for label in ("Workload", "Via", "Receivers", "Variants"))
                  and {"Processes", "Workload"} <= set(setup), f"{path.stem} describes its sections in words", screen)


SOCKETS = "[zmq out]\nprocesses = a\ntype = {}\nbind = a.out\nsndhwm = 5\nheartbeat = {}\n" \
          "[zmq in]\nprocesses = b\ntype = {}\nconnect = a.out\nrcvhwm = 5\nimmediate = {}\n"
TRAFFIC = "[producer p]\nprocesses = a\nto = {}\narrivals = 100 ms\ncount = {count}\nstart = 500 ms\n{}" \
          "[consumer c]\nprocesses = b\nfrom = {}\nservice-time = {service} ms\n"


def random_scenario(draw: random.Random, family: int) -> str:
    traffic = {"count": draw.randint(20, 120), "service": draw.choice([1, 150, 400])}
    heartbeat, immediate = draw.choice(["300 ms/900 ms", "1 s/0 s"]), draw.choice(["yes", "no"])
    model = [
        SOCKETS.format("PUSH", heartbeat, "PULL", immediate) + TRAFFIC.format("out", "", "in", **traffic),
        SOCKETS.format("PUB", heartbeat, "SUB", immediate) + TRAFFIC.format("out", "", "in", **traffic),
        "[queue q]\nnode = 3\n" + TRAFFIC.format("q", "ttl = 2 s\n", "q", **traffic),
        "[broker m]\nnode = 3\n[amqp-queue m.q]\n" + TRAFFIC.format("m", "keys = q\n", "m.q", **traffic),
        "[rpc r]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = r\ncalls = 100\narrivals = 100 ms\nloop = open\n"
        "deadline = 1 s\n",
    ][family]
    nodes = draw.sample(range(4), draw.randint(1, 2))
    crashes = "".join(f"[failure f{node}]\nkind = crash\nnodes = {node}\nat = {draw.randint(600, 9000)} ms\n" +
                      draw.choice(["", "recover-after = 2 s\n"]) for node in nodes)
    return f"[scenario]\nduration = 10 s\nseed = {draw.randint(1, 999)}\n[network]\nlatency = 20 ms\n" \
           f"loss = {draw.choice([0, 5])} %\n[overlay]\nkind = ring\nnodes = 4\n" \
           "[process a]\nnode = 0\nrestart = 0 s\n[process b]\nnode = 1..2\ncount = 2\nrestart = 0 s\n" + \
           model + crashes


def random_scenarios() -> None:
    """Without subscribers or queues, each message that was sent is exactly one copy."""
    draw = random.Random(1)
    for number in range(500 if SLOW else 50):
        scenario = random_scenario(draw, number % 5)
        screen, (row,) = run(write("s.ini", scenario))
        one_each = "PUSH" not in scenario or row["producer_sent"] == row["consumer_taken"] + sum(
            row.get(f"zmq_{part}", 0) for part in PARTS)
        check(one_each and not problems(screen, [row]), f"random scenario {number} adds up",
              f"{problems(screen, [row])}\n{scenario}{screen}")


rules_of_libzmq()
crashed_hosts()
shipped()
random_scenarios()
end()
