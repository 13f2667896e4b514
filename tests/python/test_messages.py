#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of messages in Python, and the note about control messages that multiply."""
import csv
import os
import pathlib
import shutil
import subprocess
import sys
import textwrap
from xml.etree import ElementTree

from lab import HERE, banyan, check, end, equal, query, run, text, write

if "built without Python" in banyan("list", "protocols", "--plugin", f"{HERE}/classics.py").stderr:
    print("1..0 # SKIP libpython3-dev is not installed")
    sys.exit()

PAIR = write("pair.ini", "[scenario]\nreplications = 1\nduration = 175 ms\n[network]\nlatency = 10 ms\n[overlay]\n"
             "kind = complete\nnodes = 2\n[protocol]\nkind = mine\n[workload w]\nkind = publish\npublications = 1\n"
             "[plot chart]\nx = sequence\n[record]\nsequence = yes\n")
RECORD = "--set=record.messages=yes", "--set=record.sequence=yes"
HEAD = """import collections, dataclasses, enum, banyan
class Step(enum.Enum):
    VOTE = 1
Named = collections.namedtuple("Named", "text")
@dataclasses.dataclass
class Offer:
    number: int
class Mine(banyan.Protocol):
"""


def protocol(body, more=""):
    return PAIR, "--plugin", write("mine.py", HEAD + textwrap.indent(textwrap.dedent(body), "    ") + "\n" + more)


def sending(messages, more=""):
    return protocol(f"""
        def publish(self, p):
            for message in {messages}:
                self.send(1, message)
        def receive(self, sender, message):
            pass""", more)


def read(path):
    return pathlib.Path(path).read_text(encoding="utf-8")


words = sending("[p, ('data', p), ['ack', 1], 'done', Step.VOTE, (Step.VOTE, 2), {'type': 'a'}, {'kind': 'b'}, "
                "Offer(1), Named('x'), (1, 2), (), 7, '', {}, ('publication', p)]")
WANTED = "publication data ack done VOTE VOTE a b Offer Named tuple tuple int str dict publication".split()
METRICS = "SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"
plain = run(*words)(METRICS)
rows = run(*words, *RECORD)
equal([kind for kind, in rows("SELECT kind FROM packet ORDER BY number")], WANTED, "names follow from the data")
equal(sorted(rows("SELECT kind, messages FROM traffic")), sorted({(kind, WANTED.count(kind)) for kind in WANTED}),
      "each name has one count")
equal(rows(METRICS), plain, "recording changes no metric")

counting = protocol('''
    counters = ["starts", "timers"]
    def start(self):
        self.count("starts")
        self.after(0.01, self.count, "timers")
    def publish(self, p):
        pass
    def receive(self, sender, message):
        pass''')
equal(run(*counting)("SELECT value FROM metric WHERE name = 'starts'"), [(2,)], "the counts of start() are kept")
check("counter timers is 0" in banyan("run", *counting, "-o", "early").stderr, "other counts before time 0 get a note")
equal(run(*counting, "--set=scenario.settle=0s")("SELECT value FROM metric WHERE name = 'timers'"), [(2,)],
      "whose remedy counts both nodes")

output = text("run", *sending("[f'm{i}' for i in range(300)]"), *RECORD, "-o", "many")
equal(query("many")("SELECT count(*), sum(messages * (kind = 'other')) FROM traffic"), [(255, 300 - 254)],
      "after 254 names, the rest is 'other'")
check("216 more kinds" in output, "the printed table stays short", output)

rows = run(*sending("['hello']", """class Links(banyan.Overlay):
    def start(self):
        self.send(1 - self.id, ("join",))
    def receive(self, sender, message):
        self.link(sender)
"""), *RECORD, "--set=overlay.kind=links", "--set=scenario.settle=0s")
equal(sorted(rows("SELECT layer, kind, messages FROM traffic")), [("overlay", "join", 2), ("protocol", "hello", 1)],
      "an overlay has its own names")

ODD = ["</script><b>x", "`touch made`", "'); DROP TABLE run;--", r"\input{x} $_^&%s", "=1+1", '"a|b', "@x {/*2 y}"]
shown = [*ODD, "a b c?[1m?", "x" * 40 + "…"]
output = text("run", *sending(repr([*ODD, "a\tb\nc\x1b[1m\0", "x" * 5000])), *RECORD, "-o", "odd", "--only",
              "default:0:0", "--trace", "trace.tsv")
check(all(name in output for name in shown), "odd names stay text on the terminal", output)
lines = csv.reader(read("trace.tsv").splitlines(), delimiter="\t")
equal([line[9:] for line in lines if line[1] == "message"], [["'" * (name[0] in '="@') + name] for name in shown],
      "in the trace")

if shutil.which("gnuplot"):
    text("plot", "odd")
    chart = ElementTree.parse("odd/plots/chart.svg")
    labels = {"".join(node.itertext()).strip() for node in chart.iterfind(".//{*}text")}
    check(set(shown) <= labels and not list(pathlib.Path().rglob("made")), "in the chart", labels)
    for ending, raw in ("html", "<b>x"), ("md", '"a|b'), ("tex", r"\input{x}"):
        text("report", "odd", "--format", ending)
        report = read(f"odd/report.{ending}")
        check("DROP TABLE" in report and raw not in report, f"in report.{ending}")
    if shutil.which("pdflatex"):
        done = subprocess.run(["pdflatex", "-halt-on-error", "-interaction=batchmode", "report.tex"], cwd="odd",
                              capture_output=True, check=False)
        check(done.returncode == 0 and os.path.exists("odd/report.pdf"), "which LaTeX compiles")


def notes(body, *settings):
    done = banyan("run", *protocol(body), "-o", "out", "--fresh", *[f"--set={setting}" for setting in settings])
    assert done.returncode == 0, done.stderr
    return " ".join(done.stderr.split())


STORM = """\
    def publish(self, p):
        self.send(1, "ping")
    def receive(self, sender, message):
        for node in {}:
            self.send(node, {})"""
said = notes(STORM.format("sender, sender", "('ping', self.random.random())"))
check("'ping' keep multiplying" in said and "mine.py, line 13" in said, "a note names the line of a storm", said)
equal(query("out")("SELECT value FROM metric WHERE name = 'in_flight'"), [(2 ** 17,)], "and the run goes on")

MESH = "overlay.kind=random-regular", "overlay.degree=6", "overlay.nodes=200"
said = notes(STORM.format("self.neighbors", "message"), *MESH, "scenario.duration=75 ms")
check("keep multiplying" in said, "a flood without a test for duplicates is a storm", said)

said = notes("""
    def start(self):
        self.seen = set()
        self.receive(None, ("state", self.id))
    def publish(self, p):
        pass
    def receive(self, sender, message):
        if message != "ack" and sender is not None:
            self.send(sender, "ack")
        if message != "ack" and message not in self.seen:
            self.seen.add(message)
            for node in self.neighbors:
                self.send(node, message)""", *MESH, "overlay.degree=3", "overlay.nodes=300")
check("multiplying" not in said, "acknowledged floods from all nodes are none", said)

said = notes("""
    def publish(self, p):
        for _ in range(12000):
            self.send(1, "get")
    def receive(self, sender, message):
        for _ in range(8 * (message == "get")):
            self.send(sender, "chunk")""")
check("multiplying" not in said, "nor are requests with many replies", said)
end()
