# SPDX-License-Identifier: GPL-3.0-or-later
"""The protocol `broker`, against values computed by hand.

Ten nodes are 10 ms apart, and node 0 publishes at 0, 1, ... 9 s.  The brokers are the first nodes that are no source,
and take the clients in turn:

    broker 1: 0, 6, 9        broker 2: 4, 7        broker 3: 5, 8
"""
from by_hand import expect, metrics, scenario
from lab import check, end, equal, near, run, text

DEFAULT = ("[scenario] ties = by-number; settle = 0 s; [overlay] kind = complete; nodes = 10; [record] nodes = yes; "
           "messages = yes; deliveries = yes; [protocol] kind = broker; brokers = 3; clock = synchronous; ")
THREE = DEFAULT + "over = datagram; "
RETAIN = THREE + "retain = 10 min; "
SIMULATED = "SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY name"


def crash(nodes, at="4.5 s", more=""):
    return f"[failure f] kind = crash; nodes = {nodes}; at = {at}; {more}; "


def rows_of(keys, *words):
    return run(scenario(keys), "-j", 1, *words)


def received(rows, node):
    return [number for (number,) in rows("SELECT publication FROM delivery WHERE node = ? ORDER BY 1", node)]


def senders(rows, publication):
    return dict(rows("SELECT node, sender FROM delivery WHERE publication = ?", publication))


def routes():
    rows = rows_of(THREE + "[scenario] duration = 9.5 s")
    equal(senders(rows, 0), {1: 0, 2: 1, 3: 1, 6: 1, 9: 1, 4: 2, 7: 2, 5: 3, 8: 3}, "ties are spread evenly")
    equal(dict(rows("SELECT round(latency_ms), count(*) FROM latency GROUP BY 1")), {10: 10, 20: 40, 30: 40},
          "a publication needs one to three hops")
    equal(dict(rows("SELECT kind, messages FROM traffic")),
          {"publication": 10 * 9, "heartbeat": 10 * (7 + 3 * 2), "alive": 10 * 7},
          "one copy per receiver, and one heartbeat per second in each direction of a link")

    expect("a source that is a broker saves a hop", THREE + "[protocol] brokers = 0..2",
           latency_mean_ms=(5 * 10 + 4 * 20) / 9, payload_messages=90)
    expect("all nodes are brokers", THREE + "[protocol] brokers = 10", latency_max_ms=10, payload_messages=90)

    # The sites are 0-2, 3-5 and 6-8, and the nodes of a site have no latency between them.
    rows = rows_of(THREE + "[overlay] nodes = 9; [network] sites = 3")
    equal(senders(rows, 0), {1: 0, 2: 1, 3: 1, 6: 1, 4: 3, 5: 3, 7: 6, 8: 6}, "clients take the broker of their site")


def moves():
    # Publication 4 is the last sign of broker 2, at 4.03 s.  The timeout of 3.5 s and one round trip follow.
    expect("a client moves after the timeout and a round trip", THREE + crash(2), repair_ms=3050, repair_max_ms=3050)
    expect("without publications, the last heartbeat counts", THREE + "timeout = 2 s; [workload w] publications = 1; "
           "[scenario] duration = 10 s" + crash(2), repair_ms=4010 + 2000 + 20 - 4500)
    expect("a second dead broker costs `retry`", THREE + crash("2, 3"), repair_ms=(2 * 3050 + 2 * 4050) / 4)

    rows = rows_of(THREE + "[workload w] publications = 20" + crash(2, more="recover-after = 6 s"))
    equal(received(rows, 4), [0, 1, 2, 3, 4, *range(8, 20)], "without retention, what comes in between is lost")
    equal([senders(rows, 19)[client] for client in (4, 7)], [1, 3], "clients spread over the others, and stay there")

    # Client 2 has the round trips 20, 100 and 60 ms to the brokers 1, 3 and 4.
    rows = rows_of(THREE + "[protocol] brokers = 1, 3, 4; [link 2-3] latency = 50 ms; [link 2-4] latency = 30 ms" +
                   crash(1))
    equal([senders(rows, number)[2] for number in (0, 9)], [1, 4], "a client takes the nearest, then the next nearest")


def failback():
    restart = "[workload w] publications = 20; start = 100 ms" + crash(2, more="recover-after = 6 s")
    for keys in THREE, DEFAULT, RETAIN, DEFAULT + "retain = 10 min; ":
        staying, returning = (rows_of(keys + more + restart) for more in ("", "failback = 2 s; "))
        equal([senders(returning, 19)[client] for client in (4, 7)], [2, 2], "clients return to their first broker")
        equal(received(returning, 4), received(staying, 4), "and miss nothing by that")

    # Broker 2 serves the group's only member, so the others learn anew that it needs the publications.
    group = "[group g] members = 0, 4; [workload w] group = g; interval = 5 ms; publications = 3000"
    rows = rows_of(DEFAULT + "failback = 2 s; " + group + crash(2, more="recover-after = 6 s"))
    equal([number for number in received(rows, 4) if number >= 2000], list(range(2000, 3000)), "also in a group")
    equal(senders(rows, 2999)[4], 2, "whose member has returned")

    equal(senders(rows_of(THREE + "failback = 2 s; [workload w] publications = 20" + crash(2)), 19)[4], 1,
          "a client keeps its substitute while that broker is down")
    equal(rows_of(THREE + "failback = 2 s")(SIMULATED), rows_of(THREE)(SIMULATED), "it is free without a failure")


def restarted_broker():
    """At this rate, a publication reaches the broker before a peer has accepted it."""
    for over in THREE, DEFAULT, DEFAULT + "[network] upload = 10 Mbit/s; [protocol] ":
        for broker, downtime in (2, "10 s"), (2, "1 s"), (1, "10 s"), (1, "1 s"):
            found = metrics(over + "retain = 10 min; [workload w] interval = 7 ms; publications = 3000" +
                            crash(broker, more=f"recover-after = {downtime}"))
            twice = found["duplicates[nodes.brokers]"]
            check(twice < 50 and found["delivery_ratio"] == 1,
                  f"broker {broker} fetches the history once after {downtime}", twice)

    # The history takes two round trips of 20 ms.  A repeated request would follow after 1 s.
    for brokers in "1, 2", "2, 3":
        found = metrics(DEFAULT + "retain = 10 min; [workload w] interval = 100 ms; publications = 200" +
                        crash(brokers, more="recover-after = 10 s"))
        near(found["catch_up_p99_ms[nodes.brokers]"], 40, f"brokers {brokers} restart together, and fetch it at once")


def one_broker():
    """The star's hub is node 0, and node 3 publishes."""
    common = "[scenario] ties = by-number; [overlay] nodes = 12; [workload w] source = 3; publications = 20; "
    common += "[record] deliveries = yes; "
    broker = "[overlay] kind = complete; [protocol] kind = broker; brokers = 0..0; over = datagram; "
    tree = "[overlay] kind = star; [protocol] kind = tree; over = datagram; "
    repair = "repair = root; new-root = no; max-degree = 0; "
    for what, condition, of_tree in [
            ("", "", ""), (" with uneven latencies", "[network] latency = uniform(5 ms, 80 ms)", ""),
            (" if a client crashes", crash(5), ""), (" if the hub crashes", crash(0), ""),
            (" with limited uplinks", "[network] upload = 1 Mbit/s", repair),
            (" if a client returns", crash(5, more="recover-after = 6 s"), repair),
            (" if the hub returns", crash(0, more="recover-after = 1 s"), repair)]:
        found = [rows_of(common + kind + condition)("SELECT publication, node, sender, delivered_s FROM delivery "
                                                    "ORDER BY 1, 2") for kind in (broker, tree + of_tree)]
        check(found[0] == found[1] and len(found[0]) >= 5 * 11, "one broker delivers as a tree on a star" + what)


def retention():
    for broker in 1, 2, 3:
        expect(f"nothing is lost if broker {broker} crashes", RETAIN + crash(broker), delivery_ratio=1)

    # The source moves at 7.53 s, and lists its stream.  Broker 2 requests the rest at 7.54 s, and has it at 7.56 s.
    rows = rows_of(RETAIN + crash(1))
    equal(rows("SELECT round(delivered_s, 3) FROM delivery WHERE node = 2 AND publication IN (5, 6, 7)"), [(7.56,)] * 3,
          "the source resends to its new broker")
    equal(received(rows_of(THREE + crash(1)), 2), [0, 1, 2, 3, 4, 8, 9], "but only with retention")

    # Broker 1 needs 80 ms per copy, and crashes when only broker 2 has publication 4.  Its source is down too.
    rows = rows_of(RETAIN + "[nodes slow] members = 1..1; network.upload = 100 kbit/s" + crash("0, 1", "4.13 s"))
    equal([received(rows, node) for node in range(2, 10)], [[0, 1, 2, 3, 4]] * 8, "brokers fetch from each other")

    expect("nothing is lost with 20 % loss", RETAIN + "[network] loss = 20 %; "
           "[scenario] replications = 5; drain = 200 s" + crash(1), delivery_ratio_stayed=1)

    # A request and its answer arrive with 81 %, so ten attempts are enough, even if other gaps open all the time.
    found = metrics(THREE + "retain = 10 s; [network] loss = 10 %; [scenario] drain = 15 s; [workload w] interval = "
                    "10 ms; publications = 3000; [workload v] kind = publish; source = 4; publications = 3; "
                    "interval = 5 s; [overlay] nodes = 40")
    equal(found["delivery_ratio"], 1, "the answers for a fast stream do not hold up the requests for a slow one")

    as_broker = RETAIN + "[protocol] brokers = 0..2"
    expect("a source that is a broker takes the rest of the stream with it", as_broker + crash(0), delivery_ratio=.5)
    expect("but survives another broker", as_broker + crash(1), delivery_ratio_stayed=1)

    # The six other clients and three brokers get five publications, and the clients miss five.
    for keys in THREE, RETAIN:
        expect("all brokers are down", keys + crash("nodes(brokers)"), delivery_ratio=5 * 9 / (5 * 9 + 5 * 6))
    expect("the source refills brokers that all return empty",
           RETAIN + crash("nodes(brokers)", more="recover-after = 30 s"), delivery_ratio=1, delivery_ratio_all=1)


def returning_clients():
    for state in "yes", "no":
        away = crash(5, "2.5 s", f"recover-after = 6 s; keep-state = {state}")
        rows = rows_of(RETAIN + away)
        equal(rows("SELECT DISTINCT round(delivered_s, 3) FROM delivery "
                   "WHERE node = 5 AND publication BETWEEN 3 AND 8"),
              [(8.54,)], f"a client fills its gaps two round trips after its restart, with keep-state = {state}")
        equal(received(rows, 5), list(range(10)), "all of them")

        # Its request arrives at 8.53 s.
        equal(received(rows_of(THREE + "retain = 3 s" + away), 5), [0, 1, 2, 6, 7, 8, 9], "or those that are retained")
        equal(received(rows_of(THREE + away), 5), [0, 1, 2, 9], "and none without retention")

    away = crash(5, "2.5 s", "recover-after = 6 s")
    expect("the catch-up has the same time", RETAIN + away, caught_up_ratio=1, catch_up_mean_ms=40)
    expect("and the same share", THREE + "retain = 3 s" + away, caught_up_ratio=3 / 6)
    check("retain = 3 s" in " ".join(text("why", "out", "-j", 1).split()), "why names the retention")

    requests = [metrics(THREE + f"retain = 3 s; [scenario] duration = {duration} s" +
                        crash(5, "2.5 s", "recover-after = 6 s; keep-state = yes"))["requests"]
                for duration in (60, 600)]
    equal(requests[0], requests[1], "a client gives up what has expired")

    expect("a broker that returns fetches each publication once, and does not pass it on",
           RETAIN + "[workload w] publications = 5; [scenario] duration = 30 s" +
           crash(2, "6.5 s", "recover-after = 1 s"), payload_messages=5 * 9 + 5)


def groups():
    two = ("[group a] members = 4..5; [group b] members = 6..7; [workload w] group = a; "
           "[workload v] kind = publish; group = b; publications = 10; interval = 1 s; ")
    expect("with retention, all brokers and the members get a publication", RETAIN + two,
           payload_messages=20 * (3 + 2), requests=0, delivery_ratio=1)
    expect("without it, broker 3 gets none for the clients of the others", THREE + two,
           payload_messages=10 * (3 + 2) + 10 * (2 + 2), delivery_ratio=1)
    expect("unless it is a member", THREE + two + "[group b] members = 3, 6, 7", payload_messages=20 * (3 + 2),
           delivery_ratio=1)

    rows = rows_of(RETAIN + two + crash(5, "2.5 s", "recover-after = 6 s"))
    equal(received(rows, 5), list(range(10)), "a returning member fetches its group's publications")
    equal(rows("SELECT count(*) FROM arrival WHERE node > 3"), [(0,)], "and no others")


def interest():
    """Only client 7 is a member.  It moves from broker 2 to broker 3, which has had no member."""
    keys = DEFAULT + "[group a] members = 7..7; [workload w] group = a; publications = 20; "
    rows = rows_of(keys + "[network] crashed-nodes = reset" + crash(2, more="recover-after = 2 s"))
    equal(received(rows, 7), list(range(20)), "the publications follow a member to its new broker")
    equal(rows("SELECT messages FROM traffic WHERE kind = 'publication'"), [(20 * 3 + 2,)],
          "and only go there, and twice to the broker that is down")

    # The brokers 1 and 3 each name a new client, and then all their four or three.  A list has 20 B, and 6 B per node.
    rows = rows_of(keys + "[network] crashed-nodes = reset" + crash(2))
    equal(rows("SELECT messages, bytes FROM traffic WHERE kind = 'clients'"), [(4, 4 * 20 + (1 + 1 + 4 + 3) * 6)],
          "a broker reports a new client at once, and all clients with its next heartbeat")

    rows = rows_of(keys + "[workload w] publications = 0; [scenario] duration = 9.5 s" + crash(2))
    equal(rows("SELECT messages FROM traffic WHERE kind = 'clients'"), [], "but not if nothing is published")

    # Broker 2 drops its silent client at 7.51 s, and tells that with its next heartbeat, just after publication 8.
    rows = rows_of(keys + crash(7))
    equal(rows("SELECT messages FROM traffic WHERE kind = 'publication'"), [(20 + 9 + 8,)],
          "a broker that has lost its member gets no more")

    lossy = keys + "[protocol] over = datagram; [failure l] kind = loss; loss = 100 %; at = 7.545 s; until = 8.5 s"
    equal(received(rows_of(lossy + crash(2)), 7)[-10:], list(range(10, 20)), "a lost report is repeated")


def connections():
    lossy = "[overlay] kind = complete; nodes = 50; [protocol] kind = broker; brokers = 3; [network] loss = 2 %; "
    lossy += "[scenario] replications = 5; [workload w] publications = 100; "
    expect("brokers resend by default", lossy, delivery_ratio=1, connection_share=1)
    expect("but not over datagrams", lossy + "[protocol] over = datagram; brokers = 0..0", .005, delivery_ratio=.98)

    expect("a client leaves a killed broker after one latency and a round trip",
           DEFAULT + "[network] crashed-nodes = reset" + crash(2), repair_ms=30, delivery_ratio=1)
    expect("its connection waits as long as its timeout", DEFAULT + "timeout = 1 min; [workload w] publications = 80" +
           crash(2), repair_ms=4030 + 60000 + 20 - 4500)

    cut = "[failure f] kind = partition; nodes = 7..7; at = 2.5 s; until = 42 s; [workload w] publications = 60"
    expect("and so outlasts a shorter cut", DEFAULT + "timeout = 2 min" + cut, delivery_ratio=1)

    star = "[overlay] kind = star; nodes = 12; [protocol] kind = tree; "
    hub = "[overlay] kind = complete; nodes = 12; [protocol] kind = broker; brokers = 0..0; heartbeat = 1 h; "
    for condition in ("", "[network] upload = 1 Mbit/s; download = 5 Mbit/s; [workload w] size = 10 kB",
                      "[network] latency = uniform(5 ms, 80 ms); [workload w] interval = 1 ms; publications = 200"):
        found = [metrics("[scenario] ties = by-number; [workload w] source = 3" + kind + condition)
                 for kind in (hub, star)]
        for name in "latency_mean_ms", "latency_max_ms", "payload_bytes", "bytes_per_byte":
            near(found[0][name], found[1][name], f"{name} is that of a tree on a star: {condition}", relative=1e-6)


def resuming_clients():
    """Client 5 misses the 20 or 100 publications of its outage, after a short or a long stream."""
    for over in "", "over = datagram", "over = connection":
        for state, outage in ("no", .2), ("yes", .2), ("no", 1):
            found = []
            for age in 1, 9:
                rows = rows_of(DEFAULT + f"retain = 10 min; {over}; [network] upload = 10 Mbit/s; [workload w] "
                               f"interval = 10 ms; publications = {100 * age + 200}" +
                               crash(5, f"{age}.035 s", f"recover-after = {outage} s; keep-state = {state}"))
                found.append(dict(rows("SELECT name, value FROM metric")))
                found[-1]["resent"], = rows("SELECT messages FROM traffic WHERE kind = 'recovered'")[0]

            what = f"{over or 'by default'}, keep-state = {state}, {outage} s"
            check(all(run["delivery_ratio_all"] == 1 and not run["duplicates"] and run["resent"] <= 100 * outage + 3
                      for run in found), f"a client gets what it has missed, once: {what}", found)
            near(found[1]["catch_up_mean_ms"], found[0]["catch_up_mean_ms"], f"as fast at any age: {what}",
                 relative=.02)

    expect("also if that takes longer than `retry`", DEFAULT + "retain = 10 min; [network] download = 2 Mbit/s; "
           "[workload w] interval = 10 ms; publications = 900" + crash(5, "1 s", "recover-after = 3 s"),
           duplicates=0, delivery_ratio_all=1)

    expect("a source that has moved gets no copy from its former broker",
           "[scenario] seed = 12; [overlay] kind = complete; nodes = 12; "
           "[network] latency = 40 ms; upload = 10 Mbit/s; "
           "[protocol] kind = broker; brokers = 3; retain = 10 min; over = datagram; [workload w] interval = 10 ms; "
           "publications = 900" + crash(2, "3 s", "recover-after = 3 s; keep-state = yes"),
           delivery_ratio_all=1, **{"duplicates[nodes.clients]": 0})

    scenario(DEFAULT + "retain = 200 ms; [workload w] start = 100 ms" + crash(5, more="recover-after = 1.2 s"))
    check("retain = 200 ms is too small" in " ".join(text("why", "s.ini", "-j", 1).split()),
          "why knows that a publication has expired between two heartbeats")

    # Publication 5 expires at 5.3 s, and the client is back 1 ms later.
    scenario(DEFAULT + "retain = 200 ms; [workload w] start = 100 ms" + crash(5, more="recover-after = 801 ms"))
    check("retain = 200 ms is too small" in " ".join(text("why", "s.ini", "-j", 1).split()),
          "and that its age counts from the time when it was published")


def threads():
    keys = (RETAIN + "[scenario] ties = random; [overlay] nodes = 300; [protocol] clock = periodic; [network] "
            "latency = uniform(5 ms, 50 ms); loss = 1 %; [failure c] kind = churn; session = exponential(30 s); "
            "downtime = 3 s" + crash("nodes(brokers)", more="count = 1"))
    grouped = keys.replace("over = datagram; retain = 10 min", "") + "[group g] members = 4; [workload w] group = g"
    for study in keys, grouped:
        found = [rows_of(study, "--threads", count)(SIMULATED) for count in (1, 2)]
        equal(found[0], found[1], "two threads give the same results")


for part in (routes, moves, failback, restarted_broker, one_broker, retention, returning_clients, groups, interest,
             connections, resuming_clients, threads):
    part()
end()
