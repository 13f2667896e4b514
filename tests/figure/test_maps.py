# SPDX-License-Identifier: GPL-3.0-or-later
"""A small static overlay is a map whatever its degree, and pictures agree with the tables."""
import re
from pathlib import Path

from drawn import caption, drawn_words, page
from lab import check, end, equal, near, query, run, text, write
from own_plots import CHAIN, draw

CRASHES = "[failure f]\nkind = crash\nnodes = 3..5\n"


def scenario(overlay, nodes):
    return CHAIN.replace("chain", overlay).replace("11", str(nodes))


def image():
    return Path("out/plots/map.svg").read_text(encoding="utf-8").replace("\xa0", " ")


def small_overlays():
    # Every node has a disc at a place of its own, and so do the three symbols of the legend.
    for overlay, is_dense in (("random-regular\ndegree = 8", False), ("random-regular\ndegree = 30", True),
                              ("complete", True), ("ring", False), ("star", False)):
        draw(scenario(overlay, 64) + CRASHES, map="x = overlay")
        name = overlay.replace("\n", ", ")
        equal(len(set(re.findall(r'<circle cx="([\d.]+)" cy="([\d.]+)"', image()))), 64 + 3, f"{name}: all nodes")
        equal(("omitted" in caption("map"), "more links" in image()), (is_dense,) * 2, "omitted links are named")

    draw(scenario("random-regular\ndegree = 4", 21) + CRASHES, map="x = overlay")
    greys = set(re.findall('stroke="(#a3abb5|#dfe3e8)"', image()))
    equal(greys, {"#a3abb5"}, "all unused links of a small mesh are as dark as in the legend")

    draw(scenario("random-regular\ndegree = 8", 65), map="x = overlay")
    check("Each bar" in caption("map"), "65 nodes give a cascade")

    draw(scenario("complete", 20).replace("10 ms", "10 ms\nloss = 100 %"), map="x = overlay")
    check(">0 % reached" in image() and "<circle" in image(), "a map needs no delivery")

    draw(CHAIN + "[variant up]\n[variant down]\nfailure.f.kind = crash\nfailure.f.nodes = 0\n", map="x = overlay")
    check("not reached" in image() and 'only in "down"' in drawn_words("map"), "a source that is down reaches no node")
    check(">hops<" in image(), "ten hops still get a row each")

    draw(scenario("complete", 2), map="x = overlay")
    check("omitted" not in caption("map"), "two nodes have no link to omit", caption("map"))

    run(write("dense.ini", scenario("random-regular\ndegree = 8", 20)), "-j", 1, "--replications", 1)
    check("overlay.svg" in text("plot", "out"), "a pipe lists the map too")


def churn():
    draw(scenario("random-regular\ndegree = 4", 100) + "publications = 3\n[failure churn]\nkind = churn\n"
         "session = exponential(15 s)\ndowntime = exponential(10 s)\n", runs=3, map="x = overlay")
    rows = query("out")
    (mean,), = rows("SELECT avg(value) FROM metric WHERE name = 'delivery_ratio'")
    near(float(re.search(r"mean ([\d.]+)", image())[1]), 100 * mean, "the mean is that of the table", absolute=0.05)

    text("report", "out")
    spread, = page()[1]["spreads"]
    down = {99 - expected for expected, in rows("SELECT expected FROM publication WHERE run IN (SELECT run FROM node)")}
    check(not spread["aside"] and len(spread["down"]) - spread["later"] in down, "nodes that start down are down",
          spread)


small_overlays()
churn()
end()
