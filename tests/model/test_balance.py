# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of a messaging scenario accounts for every message, and ZeroMQ scenarios end as they do with libzmq."""
import random
import re
from collections import Counter
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal, query, write
from rows import STATES
from screen_reader import fields, tables

Row = dict[str, float]

MODELS = "zmq", "amqp", "mq", "queue"
BACKLOG = "queued", "in_flight", "returned", "expired", "dead_lettered"


def run(scenario: str, *words: object) -> tuple[str, list[Row]]:
    """Returns the screen, and the metrics of each row."""
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, "--replications", 1, *words)
    assert done.returncode in (0, 3), done
    rows: dict[int, Row] = {}
    for number, name, value in query("out")("SELECT run, name, value FROM metric ORDER BY run"):
        rows.setdefault(number, {})[name] = value
    return done.stdout, list(rows.values())


def number(cell: str) -> float:
    digits = re.match(r"\d[\d,.]*", cell)
    return float(digits[0].replace(",", "")) if digits else 0


def column_sums(table: list[list[float]]) -> list[float]:
    return [sum(column) for column in zip(*table)]


def has_account(table: list[list[float]], counts: list[float]) -> bool:
    """True if neighboring columns have these sums, and the last of them is the total in each row."""
    parts = ([row[start:start + len(counts)] for row in table] for start in range(len(table[0])))
    return any(column_sums(part) == counts and all(sum(row[:-1]) == row[-1] for row in part) for part in parts)


def problems(screen: str, rows: list[Row]) -> list[str]:
    shown = [[list(map(number, row.values())) for row in table] for table in tables(screen).values()]
    stored: Counter[str] = Counter()
    for row in rows:
        stored.update({name: value for name, value in row.items() if value and "[" not in name})

    drops = [name for name in stored if name.startswith(tuple(f"{model}_dropped_" for model in MODELS))]
    counters = ["work_planned", *drops, *(f"{model}_{part}" for model in MODELS for part in BACKLOG)]
    wanted = Counter(stored[name] for name in counters if stored[name])
    printed = Counter(total for table in shown for total in column_sums(table))
    faults = [f"no column adds up to {count}" for count in wanted - printed]
    if sum(stored[name] for name in drops) != sum(stored[f"{model}_dropped"] for model in MODELS):
        faults.append("some drops have no reason")

    others = [stored[f"work_{state}"] for state in STATES[1:] if stored[f"work_{state}"]]
    counts = [stored["work_completed"], *others, stored["work_planned"] + stored["work_extra"]]
    if counts[0] != counts[-1] and not any(has_account(table, counts) for table in shown):
        faults.append(f"no table has the final states {counts}")
    return faults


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
    """Their `answer` leaves the account to --details."""
    for path in sorted(Path(HERE).parents[1].glob("scenarios/ipc/*.ini")):
        screen, rows = run(str(path), "--details") if path.stem != "multicast-over-models" else ("", [])
        if rows:
            check(not problems(screen, rows), f"{path.stem} adds up", f"{problems(screen, rows)}\n{screen}")
            setup = fields(screen)
            names_senders = "Workload" in setup or " sends to " in setup.get("Variants", "")
            check(" = " not in " ".join(setup.get(label, "")
                                        for label in ("Workload", "Channels", "Receivers", "Variants"))
                  and "Processes" in setup and names_senders, f"{path.stem} describes its sections in words", screen)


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
            row.get(f"zmq_{part}", 0) for part in ("dropped", *BACKLOG))
        check(one_each and not problems(screen, [row]), f"random scenario {number} adds up",
              f"{problems(screen, [row])}\n{scenario}{screen}")


rules_of_libzmq()
crashed_hosts()
shipped()
random_scenarios()
end()
