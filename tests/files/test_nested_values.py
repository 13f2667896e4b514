# SPDX-License-Identifier: GPL-3.0-or-later
"""A table in JSON or YAML gives the same results whether its values are nested or not."""
import json

from by_hand import expect, metrics, scenario
from lab import end, equal, says, write

PLACES = [{"url": "r1", "latitude": 50.1, "longitude": 8.7}, {"url": "r2", "latitude": 40.7, "longitude": -74.0},
          {"url": "r3", "latitude": 1.3, "longitude": 103.8}]
PAIRS = [{"from": a, "to": b, "latency_ms": 5 + 10 * a + b} for a, b in ((0, 1), (1, 2), (0, 2))]
IN_ORDER = "[network] placement = in-order; latency = "
CHURN = "[failure f] kind = churn; mapping = in-order; trace = t.json"
TABLES = [
    (IN_ORDER + "cities(t.json)", PLACES),
    (IN_ORDER + "coordinates(t.json)", [{"name": f"n{i}", "x": 3 * i, "y": 4 * i} for i in range(3)]),
    (IN_ORDER + "matrix(t.json, ms, one-way, value = latency_ms)", PAIRS),
    ("[network] overrides = t.json", PAIRS),
    ("[network] latency = empirical(t.json)", [{"host": "a", "delay_ms": 7}, {"host": "b", "delay_ms": 7}]),
    ("[network] classes = t.json", [{"name": "dsl", "share": 1, "upload": "1 Mbit/s", "download": "8 Mbit/s"}]),
    ("[overlay] weights = t.json; [failure f] kind = crash; nodes = 2; at = 3 s",
     [{"name": i, "stake": 1 + i} for i in range(3)]),
    ("[overlay] kind = file; path = table(t.json, from = from, to = to)", PAIRS[:2]),
    (CHURN, [{"node": "abc"[i], "join": 0, "end": 20 - 8 * i} for i in range(3)]),
    (CHURN, [{"node": "abc"[i], "time": 20 - 8 * i, "event": "down"} for i in range(3)]),
]


def nested(row):
    first, *others = row
    return {first: row[first], "details": {"checked": True, "seen": {key: row[key] for key in others}}}


def results(text, rows):
    write("t.json", json.dumps({"relays": rows}))
    return {name: value for name, value in metrics(text).items() if "latency" in name or "deliver" in name or
            "weight" in name}


for text, rows in TABLES:
    equal(results(text, [nested(row) for row in rows]), results(text, rows), text)

# One degree on the equator is 111.195 km.
TWO = "[overlay] nodes = 2; " + IN_ORDER
write("t.json", json.dumps([{"home": {"lat": 0, "lon": i}, "work": {"lat": 0, "lon": 2 * i}} for i in range(2)]))
home = metrics(TWO + "cities(t.json, latitude = home.lat, longitude = home.lon)")["latency_max_ms"]
write("t.csv", "lat,lon\n0,0\n0,1\n")
expect("a path chooses among equal keys", TWO + "cities(t.csv)", latency_max_ms=home)
says(2, "latitude = COLUMN", "without it, an error asks", "check", scenario(TWO + "cities(t.json)"))

write("t.json", json.dumps([{"host": host, "rtt_ms": {"avg": 7, "max": 9}} for host in "ab"]))
expect("statistics are one value, their mean", TWO + "empirical(t.json)", latency_max_ms=7)
expect("unless another is chosen", TWO + "empirical(t.json, value = rtt_ms.max, unit = ms)", latency_max_ms=9)

write("t.json", json.dumps([{"host": "a", "delay_ms": 7, "old": {"latency_ms": 9}}]))
expect("a row's own value wins", TWO + "empirical(t.json)", latency_max_ms=7)
end()
