# SPDX-License-Identifier: GPL-3.0-or-later
"""Small, ordinary scenarios from a seed.  `generate.py SEED NUMBER` prints one.

A scenario is a dict of sections, each a dict of keys.  It depends only on SEED and NUMBER."""
import random
import re
import sys

FAMILIES = ["tree", "repaired", "repaired", "recovering", "flood", "gossip", "plumtree", "pull", "gossipsub"]


def text(scenario):
    return "".join(f"[{name}]\n" + "".join(f"{k} = {v}\n" for k, v in keys.items()) for name, keys in scenario.items())


def family(r, name):
    if name in ("tree", "repaired", "recovering"):
        keys = {"overlay.kind": "kary-tree", "overlay.arity": r.choice([2, 3, 4]), "protocol.kind": "tree"}
        if name != "tree":
            keys["protocol.repair"] = r.choice(["grandparent", "grandparent", "root"])
            if r.random() < .25:
                keys["protocol.heartbeat"] = r.choice(["500 ms", "2 s"])
        if name == "recovering":
            keys["protocol.recover"] = "yes"
        return keys
    keys = {"overlay.kind": "random-regular", "overlay.degree": r.choice([3, 4, 6]),
            "protocol.kind": {"pull": "mesh-pull"}.get(name, name)}
    if name == "gossip":
        keys.update({"overlay.degree": 8, "protocol.fanout": r.choice([2, 3, 4])})
    if name == "gossipsub":
        keys["overlay.degree"] = 10
    if name == "plumtree" and r.random() < .3:
        keys = {"overlay.kind": "hyparview", "protocol.kind": name}
    return keys


def failure(r, kind):
    at, share = r.choice([1, 2, 3]), f"{r.choice([10, 20, 30])} %"
    return {"crash": {"kind": "crash", "fraction": share, "at": f"{r.choice([0, at, at])} s"},
            "restart": {"kind": "crash", "fraction": share, "at": f"{at} s", "recover-after": f"{r.choice([2, 5])} s"},
            "churn": {"kind": "churn", "session": f"exponential({r.choice([20, 60])} s)",
                      "downtime": "exponential(5 s)"},
            "partition": {"kind": "partition", "fraction": share, "at": f"{at} s",
                          "until": f"{at + r.choice([2, 5])} s"}}[kind]


def put(scenario, path, value):
    section, key = re.fullmatch(r"(nodes\.[^.]+|.+)\.(.+)", path).groups()
    scenario.setdefault(section.replace(".", " "), {})[key] = value


def multicast(r):
    size, interval = r.choice([1, 1, 8, 20, 100]), r.choice([250, 500, 500])
    s = {"scenario": {"replications": 6, "seed": r.randrange(1, 1000)},
         "network": {"latency": r.choice(["uniform(10 ms, 100 ms)", "uniform(5 ms, 40 ms)", "50 ms"])},
         "overlay": {"nodes": r.choice([30, 30, 40, 40, 60, 100])},
         "workload news": {"kind": "publish", "size": f"{size} kB", "publications": r.choice([12, 20]),
                           "interval": f"{interval} ms"}}
    if r.random() < .1:
        s["scenario"] |= {"settle": "0 s", "ties": "by-number", "cost-window": "run"}
    if size > 1:    # the uplink carries 2.5 to 12 copies of the stream
        s["network"]["upload"] = f"{round(size * 8000 / interval * r.choice([2.5, 4.5, 4.5, 7, 12]))} kbit/s"
    if r.random() < .35:
        s["network"]["loss"] = f"{r.choice([1, 3, 10])} %"
    if r.random() < .3:
        s["scenario"]["deadline"] = r.choice(["1 s", "2 s"])
    if r.random() < .1:
        s["scenario"]["drain"] = "1 s"
    for kind in r.sample(["crash", "restart", "churn", "partition"], r.choice([0, 1, 1, 1, 1, 2])):
        s["failure " + kind] = failure(r, kind)
    names = list(dict.fromkeys(r.sample(FAMILIES, r.choice([1, 2, 2]))))
    for name in names:
        if len(names) > 1:
            s["variant " + name] = family(r, name)
            if s["variant " + name]["overlay.kind"] == "hyparview":  # its defaults differ from those of the other row
                s["variant " + name] |= {"protocol.over": "connection" if size > 14 else "datagram",
                                         "network.connection-timeout": "3.5 s"}
        else:
            for path, value in family(r, name).items():
                put(s, path, value)
    if r.random() < .25:
        if "failure crash" in s:
            del s["failure crash"]["fraction"]
            s["sweep"] = {"failure.crash.fraction": "10 %, 30 %"}
        else:
            s["network"].pop("loss", None)
            s["sweep"] = {"network.loss": "0 %, 5 %"}
    return s


def messaging(r):
    s = {"scenario": {"duration": r.choice(["12 s", "60 s", "60 s"]), "replications": 6,
                      "seed": r.randrange(1, 1000)},
         "network": {"latency": "uniform(5 ms, 40 ms)"}, "overlay": {"nodes": 3},
         "process shop": {"node": 0}, "process office": {"node": 1},
         "rpc desk": {"server": "office", "service-time": f"exponential({r.choice([10, 50, 200])} ms)"},
         "rpc-client calls": {"processes": "shop", "rpc": "desk", "calls": 40, "arrivals": "250 ms",
                              "deadline": r.choice(["500 ms", "2 s"])},
         "queue inbox": {"node": 2},
         "producer orders": {"processes": "shop", "to": "inbox", "count": 40, "arrivals": "250 ms"},
         "consumer clerk": {"processes": "office", "from": "inbox", "service-time": "exponential(100 ms)"},
         "failure outage": {"kind": "crash", "nodes": r.choice([1, 1, 2]), "at": "3 s",
                            "recover-after": f"{r.choice([2, 5])} s"}}
    for path, value in [("network.loss", "3 %"), ("rpc-client.calls.loop", "open"), ("queue.inbox.maxdepth", 5),
                        ("consumer.clerk.ack", "manual"), ("rpc.desk.semantics", "maybe")]:
        if r.random() < .4:
            put(s, path, value)
    return s


def planted(r):
    """Returns a healthy scenario with one fault, and the names by which `why` may call it."""
    s = {"scenario": {"replications": 2, "seed": r.randrange(1, 1000), "deadline": "1.5 s"},
         "network": {"latency": "uniform(5 ms, 40 ms)", "upload": "20 Mbit/s"},
         "overlay": {"nodes": r.choice([30, 60])},
         "workload news": {"kind": "publish", "size": "8 kB", "publications": 20, "interval": "250 ms"},
         "failure decoy": {"kind": "crash", "nodes": 29, "at": "0 s"}}
    name, keys, names = r.choice([
        ("tree", {"failure.bad.kind": "crash", "failure.bad.nodes": 1, "failure.bad.at": "1 s"}, ["failure.bad"]),
        ("repaired", {"network.loss": "5 %"}, ["network.loss"]),
        ("tree", {"nodes.weak.members": "2..2", "nodes.weak.network.upload": "300 kbit/s"}, ["network.upload"]),
        ("flood", {"protocol.hop-limit": 2}, ["protocol.hop-limit"]),
        ("gossip", {"protocol.fanout": 1}, ["protocol.fanout"]),
        ("pull", {"protocol.announce": "periodic", "protocol.period": "2 s"}, ["protocol.period", "protocol.announce"]),
        ("flood", {"network.upload": "400 kbit/s"}, ["network.upload"]),
        ("gossipsub", {"network.processing": "100 ms"}, ["network.processing"]),
        ("plumtree", {"failure.bad": failure(r, "partition")}, ["failure.bad"]),
        ("repaired", {"protocol.heartbeat": "100 ms", "protocol.timeout": "110 ms",
                      "network.jitter": "uniform(0 ms, 60 ms)"},
         ["protocol.timeout", "protocol.heartbeat", "network.jitter"])])
    for path, value in {**family(r, name), **keys}.items():
        if isinstance(value, dict):
            s.setdefault(path.replace(".", " "), {}).update(value)
        else:
            put(s, path, value)
    return s, names


def files(r):
    """Large files on slow uplinks, where the derived defaults matter."""
    s = {"scenario": {"replications": 3, "seed": r.randrange(1, 1000)},
         "network": {"latency": "uniform(10 ms, 50 ms)", "upload": f"{r.choice([5, 10])} Mbit/s"},
         "overlay": {"nodes": 30},
         "workload news": {"kind": "publish", "size": r.choice(["200 kB", "1 MB"]), "publications": r.choice([4, 8]),
                           "interval": r.choice(["0 s", "1 s", "5 s"])},
         "failure crash": {"kind": "crash", "fraction": "20 %", "at": "2 s"}}
    if r.random() < .5:
        s["scenario"]["deadline"] = "8 s"
    for path, value in family(r, r.choice(["recovering", "recovering", "pull", "plumtree"])).items():
        put(s, path, value)
    return s


def with_feature(r, feature):
    """Two variants whose misses come from a group, a node set, the links of sites, or a swept key."""
    s = {"scenario": {"replications": 4, "seed": r.randrange(1, 1000), "deadline": "1 s"},
         "network": {"latency": "uniform(5 ms, 40 ms)"}, "overlay": {"nodes": 30},
         "workload news": {"kind": "publish", "size": "8 kB", "publications": 20, "interval": "200 ms"},
         "variant tree": family(r, "tree"), "variant gossip": family(r, "gossip")}
    rate = f"{r.choice([300, 400, 500])} kbit/s"
    if feature == "group":
        s["group g"] = {"members": f"0..{r.randrange(6, 12)}"}
        s["workload news"]["group"] = "g"
        s["variant gossipsub"] = {**family(r, "gossipsub"), "overlay.degree": 4}
    elif feature == "set":
        s["nodes weak"] = {"members": "1..8", "network.upload": rate}
        if r.random() < .5:
            s["network"]["upload"] = "50 Mbit/s"
    elif feature == "sites":
        s["network"].update({"sites": r.choice([3, 5]), "site-upload": rate})
    else:
        s["sweep"] = {"network.upload": f"10 Mbit/s, {rate}", "network.loss": "0 %, 2 %"}
        if r.random() < .5:
            s["sweep"]["zip"] = "yes"
    return s


def scenario(seed, number):
    r = random.Random(f"{seed}/{number}")
    return messaging(r) if number % 10 == 9 else multicast(r)


if __name__ == "__main__":
    print(text(scenario(int(sys.argv[1]), int(sys.argv[2]))), end="")
