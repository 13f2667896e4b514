# SPDX-License-Identifier: GPL-3.0-or-later
"""What a paper takes from `plot`: short captions, the set-up, the size of a PNG, and the labels of axes."""
import re
import shutil
import struct
import subprocess
import zlib
from pathlib import Path

from drawn import caption, data, setup, table, texts
from lab import check, end, equal, near, run, says, text, write
from own_plots import CHAIN, draw


def captions_and_setup():
    draw(CHAIN + "size = 777 B\n[variant calm]\n# Costs $5 & \\more_{x}.\n[variant storm]\nlabel = Łódź 50%\n"
         "failure.f.kind = crash\nfailure.f.nodes = 7\nfailure.f.at = 3 s\n",
         both="x = variant", calm="x = variant; variants = calm")
    check(re.search(r"Node 7 crashes at 3 s[^;]*Łódź", caption("both")), "a caption names the failure", caption("both"))
    check("crash" not in caption("calm"), "but only those of its variants", caption("calm"))

    text("report", "out", "--format", "md")
    report = Path("out/report.md").read_text(encoding="utf-8").replace("\xa0", " ")
    prose, scenario = report.split("[scenario]")
    for value, part in ("777 B", prose), ("10 ms", prose), ("flooding", prose), ("Costs", scenario):
        equal([value in words for words in (caption("both"), setup(), part)], [False, True, True],
              f"'{value}' is in the set-up and the report")

    write("paper.tex", r"\documentclass{article}\begin{document}\input{out/plots/setup}\end{document}")
    for engine in "pdflatex", "xelatex":
        if not shutil.which(engine):
            check(True, f"# SKIP {engine} is not installed")
            continue

        for file in "out/plots/setup.tex", "paper.tex":
            done = subprocess.run([engine, "-halt-on-error", "-interaction=nonstopmode", file], capture_output=True,
                                  check=False)
            check(done.returncode == 0, f"{engine} compiles {file}", done.stdout)

    Path("mine").mkdir()
    write("mine/setup.tex", "mine")
    says(0, "your own setup.tex", "a user's file of that name gets a note",
         "plot", "out", "-o", "mine", "--metric", "bytes")
    equal(Path("mine/setup.tex").read_text(encoding="utf-8"), "mine", "and stays")
    check(Path("mine/setup.md").exists(), "the other format is still written")


def drawn_caption():
    draw(CHAIN.replace("flood", "tree\nrepair = grandparent")
         + "publications = 5\ninterval = 1 s\n[failure f]\nkind = crash\nnodes = 7\nat = 2 s\n"
         "[record]\nsequence = yes\n[sweep]\nprotocol.heartbeat = 200 ms, 20 s\n",
         map="x = overlay; caption = yes; at = 20 s",
         late="x = sequence; nodes = 6, 7, 8; caption = yes; at = 20 s",
         early="x = sequence; nodes = 6, 7, 8; caption = yes; at = 200 ms")
    for figure, is_late in ("map", True), ("late", True), ("early", False):
        lines = re.findall(r">([^<]+)</text>", Path(f"out/plots/{figure}.svg").read_text(encoding="utf-8"))
        for place, words in ("file", caption(figure)), ("image", " ".join(lines)):
            check(("Repair cannot act" in words) == is_late, f"'{figure}' has the warnings of its row in its {place}",
                  words)


def chunks_of(path):
    rest, chunks = Path(path).read_bytes()[8:], {}
    while rest:
        stop = 8 + int.from_bytes(rest[:4], "big")
        assert zlib.crc32(rest[4:stop]) == int.from_bytes(rest[stop:stop + 4], "big")
        chunks[rest[4:8]] = rest[8:stop]
        rest = rest[stop + 4:]
    return chunks


def printed_size():
    draw(CHAIN, curve="x = cdf(latency); size = 120 x 60 mm; format = png",
         map="x = overlay; size = 97 mm; format = png")
    for figure, width in ("curve", 120), ("map", 97):
        chunks = chunks_of(f"out/plots/{figure}.png")
        across, down, unit = struct.unpack(">IIB", chunks[b"pHYs"])
        equal((across, down, unit), (11811, 11811, 1), f"{figure}: 300 pixels per inch")
        near(1000 * int.from_bytes(chunks[b"IHDR"][:4], "big") / across, width, "and its width", absolute=0.1)


def redrawn_width(script, figure, *columns):
    subprocess.run(["gnuplot", "-d", "-c", script, f"{figure}.tsv", "again.png", *columns],
                   cwd="out/plots/data", check=True)
    return int.from_bytes(chunks_of("out/plots/data/again.png")[b"IHDR"][:4], "big") * 25.4 / 300


def width_of_scripts():
    draw(CHAIN + "[variant a]\n[variant b]\n", narrow="x = variant; y = hops_max; size = 85 mm",
         wide="x = variant; y = hops_max; size = 175 mm")
    for figure, columns, width in ("narrow", ["2"], 175), ("wide", ["1"], 85), ("wide", [], 175):
        near(redrawn_width("rows.gp", figure, *columns), width, f"'{figure}' with the columns {columns}", absolute=0.2)

    for options, width in ([], 175), (["--columns", "1"], 85):
        text("plot", "out", "--animate", "--format", "svg", *options)
        across, down = map(float, re.search(r'viewBox="0 0 (\S+) (\S+)"',
                                            Path("out/plots/film.svg").read_text(encoding="utf-8")).groups())
        near(across * 25.4 / 96, width, f"a film of two variants is {width} mm wide", absolute=0.3)
        near(down * 25.4 / 96, width / 2 + 10, "and has square panels below their texts", absolute=0.3)


def labels():
    draw(CHAIN + "[sweep]\nnetwork.latency = 20 ms, 30 ms, 50 ms, 100 ms, 200 ms, 1 s\n",
         f="y = latency_max_ms, hops_max")
    ticks = [float(row[1]) for row in table("f.layout") if row[0] == "xtick"]
    equal((min(ticks), max(ticks)), (0.02, 1), "both ends of a sweep have a number")

    draw(CHAIN + "[sweep]\nnetwork.loss = 5 %, gilbert-elliott(1 %, 25 %, 0, 100 %)\n", f="x = network.loss")
    equal(data("f")[0]["row"], "5 %", "a share among loss models is in percent")

    draw(CHAIN.replace("10 ms", "3 s") + "[variant a]\n[variant b]\nnetwork.latency = 500 ms\n",
         f="x = difference; y = latency_max_ms")
    unit = re.search(r"\(m?s\)", text("compare", "out", "--metric", "latency_max_ms"))[0]
    check(unit in " ".join(texts("f")), f"a difference has the unit of compare: {unit}", texts("f"))

    draw("duration = 1 s\n[network]\nlatency = 5 ms\n[overlay]\nnodes = 2\n[process a]\nnode = 0\n"
         "[process b]\nnode = 1\n[rpc s]\nserver = b\n[rpc-client c]\nprocesses = a\nrpc = s\n"
         "[zmq out]\nprocesses = a\ntype = SUB\nbind = a.out\n",
         full="x = variant; y = zmq_missed_full", away="x = variant; y = rpc_unavailable")
    check("messages dropped" in " ".join(texts("full")) and "calls" in " ".join(texts("away")),
          "an axis says what it counts", texts("full") + texts("away"))


def metric_of_another_protocol():
    file = write("joins.ini", CHAIN + "[plot p]\ny = hops_max, joins\n")
    run(file, "-j", 1, "--replications", 1)
    says(2, "scribe, splitstream", "plot names the protocols that have a metric", "plot", "out")


captions_and_setup()
drawn_caption()
printed_size()
width_of_scripts()
labels()
metric_of_another_protocol()
end()
