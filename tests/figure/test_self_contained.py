# SPDX-License-Identifier: GPL-3.0-or-later
"""A figure can be read without its caption, and hides no value."""
import re
from pathlib import Path

from drawn import caption, data, table, texts
from lab import check, end, equal, run, text, write
from own_plots import CHAIN, column, draw


def layout(figure: str, kind: str) -> list[list[str]]:
    return [row[1:] for row in table(figure + ".layout") if row[0] == kind]


def panel(figure: str) -> list[float]:
    """Left, top, width and height."""
    return [float(cell) for cell in layout(figure, "panel")[0][:4]]


def has(figure: str, what: str, *wanted: str) -> None:
    check(set(wanted) <= set(texts(figure)), what, str(texts(figure)))


def two_keys() -> None:
    draw(CHAIN + "[variant a]\n[variant b]\noverlay.kind = star\n[sweep]\noverlay.nodes = 3, 11\n"
         "network.latency = 10 ms, 50 ms\n",
         cut="y = latency_max_ms; variants = a; y-range = 0 ms .. 300 ms; marks = goal 150 ms; size = 2 columns")
    equal([round(float(row["mean"])) for row in data("summary") if "latency" in row["metric"]],
          [20, 100, 10, 10, 100, 500, 50, 50], "the summary has all values of two keys for each variant")
    has("cut", "a curve names its key, and a line its value", "latency: 10 ms", "goal: 150 ms")

    # The line from 100 to 500 ms crosses 300 ms halfway.
    left, top, width, _ = panel("cut")
    x, y = next(map(float, row[:2]) for row in layout("cut", "text") if row[6] == "latency: 50 ms ↑")
    check(abs(x - left - width / 2) < 8 and abs(y - top) < 6, "a name stands where its curve leaves", f"{x}, {y}")
    check(any("uparrow" in row[7] for row in layout("cut", "text")), "LaTeX can set its arrow")


def many_decades() -> None:
    # A hop limit of 20,000 misses none, one or half of the receivers.
    draw("drain = 30 s\n" + CHAIN.replace("10 ms", "1 us").replace("flood", "flood\nhop-limit = 20000")
         + "publications = 1\n[sweep]\noverlay.nodes = 3, 20002, 40001\n",
         low="y-scale = misses; size = 85 x 40 mm", rows="x = variant; y-scale = misses",
         odd="y = hops_max; y-scale = log; y-range = 1.5 .. 30000")
    left, top, _, height = panel("low")
    ticks = sorted(float(row[1]) for row in layout("low", "text") if float(row[0]) < left and row[6][0].isdigit())
    gaps = [b - a for a, b in zip([top, *ticks], [*ticks, top + height])]
    check(max(gaps) < 0.45 * height, "a logarithmic axis has labels over its whole length", str(texts("low")))
    has("rows", "and says that it is logarithmic", "deliveries missed (%), log scale")
    has("odd", "also if it begins between two round numbers", "2", "10")


def ignored_key() -> None:
    draw(CHAIN + "[variant line]\n[variant mesh]\noverlay.kind = random-regular\n[sweep]\noverlay.degree = 4, 8\n",
         cost="x = bytes_per_byte; y = hops_max", front="x = bytes_per_byte; y = latency_max_ms; at = 4",
         load="x = rank(load)")
    check("Pareto front" in " ".join(texts("front")), "the steps of a front are named")
    check("per node, with the nodes sorted" in caption("load"), "a ranking says what is sorted")
    equal(texts("cost").count("line"), 2, "the point of a variant that ignores the key has the variant's name")
    equal(sum(word.startswith("neighbors: ") for word in texts("cost")), 1, "one of the others names the key")


def sets_and_zipped_keys() -> None:
    draw(CHAIN + "[nodes near]\nmembers = 1..5\n[nodes far]\nmembers = 6..10\n[sweep]\nprotocol.hop-limit = 4, 8\n"
         "network.latency = 1 ms, 2 ms\nzip = yes\n",
         ratio="x = variant; curves = sets; at = 8; y = bars(delivery_ratio)",
         sent="x = variant; curves = sets; at = 8; y = messages")
    equal(column("ratio", "value"), [80, 100, 60], "a set with only the source has no row for its delivery ratio")
    has("sent", "but one for its messages", "others")
    has("summary", "zipped keys are named", "hop limit and latency (1 ms, 2 ms) vary together")


def metric_of_each_variant() -> None:
    draw("duration = 20 s\n[network]\nlatency = 5 ms\n[overlay]\nnodes = 2\n[process a]\nnode = 0\n[process b]\n"
         "node = 1\n[variant rpc]\nrpc.s.server = b\nrpc-client.c.processes = a\nrpc-client.c.rpc = s\n"
         "[variant queue]\nqueue.q.node = 1\nproducer.p.processes = a\nproducer.p.to = q\nconsumer.w.processes = b\n"
         "consumer.w.from = q\n[sweep]\nnetwork.latency = 5 ms, 9 ms\n",
         both="y = rpc_latency_p99_ms[c], consumer_latency_p99_ms[w]")
    equal([(row["curve"], row["panel"]) for row in data("both")], 2 * [("rpc", "")] + 2 * [("queue", "")],
          "variants with a metric each share a panel")
    check(bool(re.search("rpc: .*call latency.*queue: .*message latency", caption("both"))), "the caption names both")


def segments(image: str, colour: str) -> int:
    return sum(element.count("M") for element in re.findall(f"<path[^>]*stroke=.{colour}[^>]*>", image))


def repaired_tree() -> None:
    tree = ("[network]\nlatency = 50 ms\n[overlay]\nkind = kary-tree\narity = 2\nnodes = 7\n[protocol]\nkind = tree\n"
            "repair = grandparent\nmax-degree = 3\n[workload w]\nkind = publish\nstart = 10 s\n[failure f]\n"
            "kind = crash\nnodes = 1\nat = 1 s\n")
    draw(tree, map="x = overlay", shaded="x = overlay; y = degree")
    image = Path("out/plots/map.svg").read_text(encoding="utf-8")
    equal((image.count(">50<"), image.count(">100<")), (3, 2), "the root of a repaired tree has three children")
    check(segments(image, "#2b5fae") == 5 + 1 and segments(image, "#e6dc5a") == 2 + 1,
          "five first copies, of which two are highlighted, in the colours of the legend")
    check("new link" in caption("map") and "new link" in caption("shaded"), "both maps have the new links")

    run(write("plain.ini", "[scenario]\nreplications = 1\n" + tree), "-j", 1)
    check("overlay.svg" in text("plot", "out"), "a pipe lists the map too")


def ranges() -> None:
    bars = "x = variant; y = bars(latency_p50_ms, latency_max_ms, hops_max); y-range = 0 .. 200"
    notes = draw(CHAIN + "[sweep]\nnetwork.latency = 1 ms, 2 ms\nnetwork.loss = 0 %, 1 %\n",
                 heat="x = network.latency, network.loss; y-range = 0 % .. 100 %", single=bars,
                 each=bars + ", 0 .. 200, auto", unused=bars + ", 0 .. 300, auto",
                 curves="y = latency_max_ms, hops_max; y-range = 0 .. 200")
    equal(sorted(re.findall(r"(\w+): y-range:? (applies|metrics)", notes)),
          [("curves", "applies"), ("single", "applies"), ("unused", "metrics")], "a range with less effect gets a note")

    # The label is 47 mm long.
    heights = {row[6]: float(row[1]) for row in layout("heat", "text")}
    check(heights["messages lost in the network (%)"] - 47 / 2 > heights["delivery ratio (%)"] + 2,
          "the vertical label of a heat map ends below the heading")


def partition_in_sequence() -> None:
    draw("duration = 2 s\n[network]\nlatency = 50 ms\n[overlay]\nnodes = 2\n[process a]\nnode = 0\n[process b]\n"
         "node = 1\n[rpc s]\nserver = b\nservice-time = 100 ms\n[rpc-client c]\nprocesses = a\nrpc = s\ncalls = 1\n"
         "arrivals = 100 ms\n[failure f]\nkind = partition\nnodes = 1\nat = 200 ms\n", chart="x = sequence")
    image = Path("out/plots/chart.svg").read_text(encoding="utf-8")
    places = {word: float(x) for x, word in re.findall(r'<text x="([\d.]+)"[^>]*>([^<]*)<', image)}
    check(places["network partitioned"] > places["b"] + 5, "a failure is named beside the bars of the last lifeline")


two_keys()
many_decades()
ignored_key()
sets_and_zipped_keys()
metric_of_each_variant()
repaired_tree()
ranges()
partition_in_sequence()
end()
