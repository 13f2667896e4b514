# SPDX-License-Identifier: GPL-3.0-or-later
"""Processes return with their hosts, and the screen says what became of each planned call and message."""
import re
from pathlib import Path

from lab import HERE, banyan, check, end, equal, text, write
from rows import Row, run, values
from screen_reader import unwrapped

HEAD = "[scenario]\nduration = 30 s\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 3\n" \
       "[process a]\nnode = 1\n[process b]\nnode = 2\n"
TRAFFIC = "[producer p]\nprocesses = a\nto = {0}\n[consumer c]\nprocesses = b\nfrom = {1}\n"
BROKER = "[broker r]\n[amqp-queue r.jobs]\n"


def case(name: str, *words: object, replications: int = 1) -> tuple[str, list[Row]]:
    return run(f"{HERE}/cases/{name}.ini", *words, replications=replications)


def changed(name: str, old: str, new: str) -> str:
    scenario = Path(HERE, "cases", f"{name}.ini").read_text(encoding="utf-8")
    assert old in scenario
    return write("s.ini", scenario.replace(old, new))


def restarts() -> None:
    equal(values(case("host-returns")[1], "rpc_ok"), [15] * 5, "only the calls from 4 s to 8 s fail")
    equal(values(case("host-returns", "--set", "process.b.restart=never")[1], "rpc_ok"), [3] * 5, "restart = never")
    equal(values(case("host-returns", "--set", "process.b.start=14500 ms")[1], "rpc_ok"), [6] * 5,
          "an earlier outage does not move the start of a process")

    calls = HEAD + "[rpc r]\nserver = b\n[rpc-client c]\nprocesses = a\nrpc = r\ncalls = 20\nloop = open\n" \
                   "deadline = 500 ms\n[failure x]\nkind = process-crash\ntarget = b\nat = 3500 ms\n" \
                   "[failure y]\nkind = host-restart\ntarget = b\nat = 8500 ms\n"
    equal(values(run(write("s.ini", calls))[1], "rpc_ok"), [15], "host-restart also acts on a host that is up")


def refused_and_repeated() -> None:
    screen, rows = case("failed-puts")
    equal(values(rows, "producer_sent", "producer_failed", "consumer_taken", "consumer_duplicates"),
          [(19, 1, 19, 0), (19, 1, 20, 1), (6, 14, 6, 0)], "puts fail, and one message arrives twice")
    for variant, completed in ("producer-cut", 19), ("queue-crash", 19), ("manager-stop", 6):
        check(f"{variant} 20 {5 * completed}.0" in screen and
              re.search(f"{variant} {completed} (0 )*{20 - completed} (0 )*20 ", screen), f"{variant} adds up", screen)

    # The put at 4 s takes 20 ms, and those from 5 s on are never made.
    crash = "[failure x]\nkind = crash\nnodes = 1\nat = 4005 ms\n"
    screen, rows = run(write("s.ini", HEAD + "[queue q]\n" + TRAFFIC.format("q", "q") + crash))
    equal(values(rows, "producer_sent", "producer_interrupted", "producer_unattempted"), [(4, 1, 5)],
          "a producer crashes during a put")
    check(values(rows, "work_unattempted") == [5] and " 5 5 10 " in screen, "whose message still arrives", screen)


def blocked() -> None:
    screen, rows = case("req-hangs")
    equal(values(rows, "producer_planned", "zmq_requests", "zmq_replies", "producer_unfinished",
                 "producer_unattempted", "producer_unfinished_max_s"), [(30, 9, 6, 3, 21, 68)], "three clients hang")
    check(values(rows, "work_unfinished") == [3] and " 6 21 3 30 " in screen, "the screen shows it", screen)
    equal(values(case("req-hangs", "--set", "process.client.count=1")[1], "zmq_round_trip_mean_ms"),
          [(120 + 160) / 2], "a round trip takes 120 ms, and the first 40 ms more for the handshakes")

    screen, rows = case("req-hangs", "--set", "zmq.req.timeout=1 s")
    check(values(rows, "zmq_requests", "zmq_replies", "work_refused", "work_timed_out") == [(9, 6, 21, 3)],
          "a request without a reply is not just called refused", screen)

    screen, rows = case("dead-caller")
    check(values(rows, "work_interrupted", "work_unfinished") == [(1, 0), (0, 1)] and
          "caller-dies 0 1 0 1 server-dies 0 0 1 1" in screen,
          "the call of a dead caller has failed, and that to a dead server is pending", screen)
    equal(values(rows, "rpc_pending"), [1, 1], "rpc_pending counts both")


def zeromq() -> None:
    equal(values(case("restarted-subscriber")[1], "consumer_taken", "zmq_missed_early"), [(79, 21)] * 2,
          "a restarted subscriber has missed what it has not received")

    # The delays are uniform from 10 s to 20 s, so the mean of 60 has a standard deviation of 0.37 s.
    delays = [row["consumer_last_s[reader]"] for row in case("zeromq-reconnect-delay", replications=60)[1]]
    check(10 < min(delays) < 11.5 and 18.5 < max(delays) < 20.1 and abs(sum(delays) / 60 - 15) < 1.2,
          "a reconnection has a random delay", delays)


def amqp() -> None:
    equal(sorted(values(case("amqp-close")[1], "consumer_taken"), key=str), [20] * 4 + [60] * 4,
          "a producer waits for its close")

    for protocol in "amqp-0-9-1", "amqp-1.0":
        _, rows = run(write("s.ini", HEAD + BROKER + TRAFFIC.format("r.jobs", "r.jobs")), "--set",
                      f"broker.r.protocol={protocol}")
        equal(values(rows, "consumer_taken"), [10], f"to = BROKER.QUEUE with {protocol}")
    onward = "forward = r.done\n[amqp-queue r.done]\n[consumer d]\nprocesses = a\nfrom = r.done\n"
    _, rows = run(write("s.ini", HEAD + BROKER + TRAFFIC.format("r.jobs", "r.jobs") + onward))
    equal(values(rows, "consumer_taken[d]"), [10], "forward = BROKER.QUEUE")
    _, rows = run(write("s.ini", HEAD + BROKER + "[exchange r.jobs]\n" + TRAFFIC.format("r.jobs", "r.jobs")))
    equal(values(rows, "consumer_taken"), [0], "an exchange of the same name stays the destination")

    done = banyan("check", write("s.ini", HEAD + BROKER + TRAFFIC.format("r.jobs\nkeys = x", "r.jobs")))
    check(done.returncode != 0 and "keys: conflicts with 'to'" in done.stderr, "a queue takes no key", done)
    screen, _ = run(write("s.ini", HEAD + BROKER + TRAFFIC.format("r", "r.jobs")), "--strict")
    check("write r.QUEUE, or set 'keys'" in screen, "a note if messages have no routing key", screen)


def channels() -> None:
    note = "no message can use this channel"
    screen, rows = case("channel-bypassed", "--strict")
    check(note in screen and "remote = orders@QB" in screen, "a note names the remedy", screen)
    equal(values(rows, "consumer_taken"), [20, 0], "only the remote queue depends on the channel")

    # These lessons send over every channel, also through a hub.
    for lesson in "mq-leaf-hub-hq", "mq-dead-letters", "rpc-against-queues":
        done = banyan("check", f"{HERE}/../../scenarios/ipc/{lesson}.ini")
        check(done.returncode == 0 and note not in unwrapped(done.stdout) + done.stderr,
              f"{lesson} has no such note", done)


def carriers() -> None:
    screen, _ = case("carrier-cost")
    check("packet_bytes" in screen, "a carrier's bytes", screen)
    # The reset comes after the outage.  If the crash lies in the warm-up, `why` covers the whole stream.
    run(changed("carrier-cost", "[network]", "warmup = 3600 ms\n[network]"))
    reasons = text("why", "out", "-j", 1)
    check("the network lost the message" in reasons and "queue or limit" not in reasons, "a reset loses copies",
          reasons)
    screen, _ = run(changed("carrier-cost", ", stream, rpc, zeromq, queue", ""))
    check("packet_bytes" not in screen, "no note without a carrier", screen)


def charts() -> None:
    run(changed("socket-chart", "2 * 100 B", "100 * 100 B\nsocket-client.c.think-time = exponential(10 ms)"))
    text("plot", "out")

    def words(variant: str) -> set[str]:
        return set(re.findall(r">([^<>]+)<", Path(f"out/plots/sequence-{variant}.svg").read_text(encoding="utf-8")))

    calls = {f"{call}()" for call in "socket bind listen accept connect send receive close".split()}
    equal([calls - words("two"), calls - words("three")], [set(), set()], "charts of many messages name all operations")
    check({"connect()", "RST", "connection refused"} <= words("refused"), "a refused connection", words("refused"))


def socket_headings() -> None:
    one_way = "[socket-server s]\nprocess = b\n[socket-client c]\nprocesses = a\nserver = s\nsend = 3 * 100 B\n"
    screen, rows = run(write("s.ini", HEAD + one_way))
    check(values(rows, "socket_server_received") == [300] and " 3 100.0" in screen,
          "a message without an echo is completed at the server", screen)


def overlay_kind() -> None:
    publications = "[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
    done = banyan("check", write("s.ini", HEAD + publications))
    check("'kind' is missing" in done.stderr, "publications still need an overlay", done)
    done = banyan("check", write("s.ini", HEAD.replace("[overlay]\nnodes = 3\n", "")))
    check("'nodes' is missing" in done.stderr and "kind" not in done.stderr, "processes need only nodes", done)


for test in (restarts, refused_and_repeated, blocked, zeromq, amqp, channels, carriers, charts, socket_headings,
             overlay_kind):
    test()
end()
