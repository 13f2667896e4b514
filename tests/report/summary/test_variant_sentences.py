# SPDX-License-Identifier: GPL-3.0-or-later
"""A variant's key gets the words that it has in the main set-up, and a drawn value appears as its range."""
import re

from by_hand import scenario
from lab import banyan, check, end, equal

BASE = ("[overlay] kind = complete; nodes = 6; [group g] members = 1..3; [group h] members = 2..4; "
        "[nodes slow] members = 1..1; network.upload = 9 Mbit/s; [link 0-1] loss = 1 %; "
        "[workload w] publications = 2; group = g; ")
CALLS = ("[process a] node = 0; [process b] node = 1; [rpc r] server = b; transport = stream; "
         "[rpc-client c] processes = a; rpc = r; max-attempts = 3; ")
SOCKETS = ("[process a] node = 0; [process b] node = 1; [zmq i] type = PULL; processes = b; bind = b.in; "
           "[zmq o] type = PUSH; processes = a; connect = b.in; [producer p] processes = a; to = o; ")


def setup(keys):
    done = banyan("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, "--all")
    assert done.returncode == 0, done.stderr
    return " ".join(done.stdout.split("\n\n")[0].split())


def variant_keys():
    """Each section and its lines run once in the main part, and once as a variant."""
    rows = (("workload w", "packets = 16", "each is split into 16 packets"),
            ("workload w", "packets = 16; needed = 12",
             "each is split into 16 packets, of which a receiver needs any 12"),
            ("workload w", "packets = 4; packet-groups = 2", "each is split into 2 parts of 4 packets"),
            ("workload w", "publications = 3", "3 publications"),
            ("group g", "members = 4", "to 4 members"),
            ("workload w", "size = 2kB", "publications of 2 kB"),
            ("workload w", "interval = uniform(1 s, 3 s)", "one every 1-3 s"),
            ("workload w", "group = h", "to the nodes 2 to 4"),
            ("network", "latency = uniform(1 ms, 9 ms)", "latency 1-9 ms per link"),
            ("network", "jitter = 2 ms", "jitter 2 ms per message"),
            ("network", "upload = 5 Mbit/s", "upload 5 Mbit/s per node"),
            ("network", "loss = 2 %", "2 % of the messages are lost"),
            ("network", "sites = 2", "2 sites"),
            ("network", "header = 40 B", "added to each message: 40 B"),
            ("scenario", "deadline = 3 s", "the delivery ratio has a deadline of 3 s"),
            ("scenario", "warmup = 500 ms", "the results leave out a warm-up of 500 ms"),
            ("overlay", "nodes = 7", "7 nodes"),
            ("group g", "join = 500 ms", "group g: members join at 500 ms"),
            ("nodes slow", "members = 50 %", 'node set "slow": 50 % of the nodes'),
            ("nodes slow", "members = 2..2", 'node set "slow": node 2(?! to)'),
            ("link 0-1", "latency = 3 ms", "the link 0-1 differs: latency 3 ms"),
            ("protocol", "kind = gossipsub; idontwant = yes", r"what it has received \(IDONTWANT\)"))
    for title, lines, words in rows:
        main = setup(f"{BASE}[{title}] {lines}")
        keys = "; ".join(f"{title.replace(' ', '.')}.{line}" for line in lines.split("; "))
        own = setup(f"{BASE}[variant plain]; [variant changed] {keys}").split(" changed ")[-1]
        check(re.search(words, main) and re.search(words, own), f"[{title}] {lines}: {words}", f"{main}\n{own}")
        check("error correction" not in main + own, "no claim of error correction", own)


def own_workload():
    lines = "kind = publish", "size = 2 kB", "publications = 4", "source = 3"
    keys = "; ".join(f"workload.bulk.{line}" for line in lines)
    main, own = setup(f"{BASE}[variant plain]; [variant loaded] {keys}").split(" loaded ")
    words = '"bulk": 4 publications of 2 kB from node 3, one every 1 s'
    check(words not in main and own == f"workload {words}", "a workload of one variant has one sentence",
          f"{main}\n{own}")


def drawn_values():
    for keys, words in ((CALLS + "initial-backoff = 5 s", "backs off 0-5 s"),
                        (CALLS + "initial-backoff = 5 s; jitter = 20%", "backs off 4-6 s"),
                        (CALLS + "initial-backoff = 5 s; jitter = none", "backs off 5 s before"),
                        (CALLS + "initial-backoff = 100 ms", "backs off 0-100 ms"),
                        (CALLS + "initial-backoff = 20 s; jitter = none", "backs off 10 s before"),
                        (CALLS + "[sweep] rpc-client.c.initial-backoff = 1 s, 5 s", "0-100 % of its backoff time"),
                        (CALLS + "[rpc r] service-time = uniform(10 ms, 30 ms)", "needs 10-30 ms per call"),
                        (SOCKETS + "[zmq o] reconnect-ivl = 2 s", "reconnects after 2-4 s"),
                        ("[broker b] node = 0; heartbeat = 4 s", "after 8-12 s of silence"),
                        ("[overlay] kind = chord; stabilise = 10 s; fix-fingers = 4 s", "every 5-15 s .* every 2-6 s"),
                        ("[protocol] kind = gossip; mode = pull; clock = poisson", "one round every 1 s on average"),
                        (CALLS + "loop = open; calls = 1e9; [scenario] duration = 12 s", "at most 1,000,000,000 calls"),
                        (SOCKETS + "count = 1e9; [scenario] duration = 12 s", "at most 1,000,000,000 messages")):
        shown = setup(keys)
        check(re.search(words, shown), words, shown)
    equal("backoff" in setup(CALLS + "max-attempts = 1; initial-backoff = 5 s"), False, "one attempt has no backoff")


variant_keys()
own_workload()
drawn_values()
end()
