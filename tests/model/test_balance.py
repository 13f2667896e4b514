# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of a messaging scenario accounts for every message, and ZeroMQ scenarios end as they do with libzmq."""
import random
import re
from pathlib import Path

from lab import HERE, SLOW, banyan, check, end, equal, query, write

Row = dict[str, float]

NUMBER = r"(?<!\S)(?:[\d,]+(?:\.\d+)?|–)(?=[+*]?(?:\s|$))"
UNITS = {"(B)": 1, "(kB)": 1e3, "(MB)": 1e6}
PARTS = {"dropped": "dropped", "queued": "queued at the end", "in_flight": "in flight at the end",
         "returned": "returned", "expired": "expired", "dead_lettered": "dead-lettered"}


def run(scenario: str, *words: object) -> tuple[str, list[Row]]:
    """Returns the screen, and the metrics of each row."""
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, "--replications", 1, *words)
    assert done.returncode in (0, 3), done
    rows: dict[int, Row] = {}
    for number, name, value in query("out")("SELECT run, name, value FROM metric ORDER BY run"):
        rows.setdefault(number, {})[name] = value
    return done.stdout, list(rows.values())


def columns(screen: str, rows: int) -> dict[str, list[float]]:
    """Maps the headings of the tables with one line per row to their values.  Numbers are aligned to the right."""
    found: dict[str, list[float]] = {}
    for block in screen.split("\n\n")[1:]:
        lines = [line for line in block.splitlines() if not line.startswith("-- ")]
        first = next((i for i, line in enumerate(lines) if re.search(NUMBER + r"[+*]?$", line)), 0)
        if not first or re.match(r"(producer|consumer|missed by|\S*queue|broker|channel|rpc\S*|socket-\w+)  ",
                                 lines[first - 1]):
            continue

        cells = [{cell.end(): cell[0] for cell in re.finditer(NUMBER, line)} for line in lines[first:first + rows]]
        for edge in set.intersection(*map(set, cells)):
            words = [phrase[0] for line in lines[:first] for phrase in re.finditer(r"\S+(?: \S+)*", line)
                     if phrase.end() == edge]
            *heading, last = " ".join(words).split() or [""]
            heading += [] if last in UNITS else [last]
            name = re.sub(r"^(zmq: |amqp: |mq: |queue: )?(bytes )?", "", " ".join(heading))
            found[name] = [float(row[edge].replace(",", "").replace("–", "nan")) * UNITS.get(last, 1) for row in cells]
    return found


def problems(screen: str, rows: list[Row]) -> list[str]:
    shown = columns(screen, len(rows))

    def total(heading: str) -> float:
        return sum(shown.get(heading, []))

    def stored(name: str) -> float:
        return sum(row.get(name, 0) for row in rows)

    wrong = []
    for model in (model for model in ("zmq", "amqp", "mq", "queue", "socket") if stored(f"{model}_published")):
        rounding = 0.01 if model == "socket" else 0
        wrong += [f"{model}: {heading}" for part, heading in PARTS.items()
                  if abs(total(heading) - stored(f"{model}_{part}")) > rounding * total(heading)]

        rest = sum(map(total, PARTS.values()))
        whole = total("copies") + total("in total")
        made, delivered = (whole, total("delivered")) if whole else (total("sent"), total("received"))
        if rest and abs(made - delivered - rest) > rounding * made:
            wrong.append(f"{model}: {made} are not {delivered} and {rest}")

    failed = sum(total(heading) for heading in shown if heading.startswith("failed calls"))
    if total("calls") != stored("rpc_calls") or total("calls") != total("successful calls") + failed + total(
            "pending calls"):
        wrong.append("calls")

    unsent = sum(map(total, ("refused or timed out", "still blocked", "sender crashed", "never attempted")))
    if stored("producer_planned") != (total("sent") + unsent if unsent else stored("producer_sent")):
        wrong.append("planned messages")
    if stored("rpc_planned") != total("calls") + total("calls never attempted"):
        wrong.append("planned calls")
    return wrong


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

        if path.stem == "zeromq-pub-sub":
            words = " ".join(screen.split())
            check(screen.count(" 543") == 1 and "news-reader 0 1,000 0 late-reader 557 0 0" in words,
                  "each count is printed once, and late and filtered messages apart", screen)
        if path.stem == "zeromq-pipeline":
            check(len(re.findall(r"  dropped\b", screen)) == 1 and "sockets = delivered + dropped." in screen,
                  "the balance repeats no column, and names its terms", screen)
        if path.stem == "rpc-against-queues":
            check({"call latency (ms)", "message latency (ms)"} <= {*columns(screen, 2)}, "both latencies", screen)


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
