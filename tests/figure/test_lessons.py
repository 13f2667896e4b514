# SPDX-License-Identifier: GPL-3.0-or-later
"""The sequence charts of the course show what their lessons explain, and busy ones are cheap to draw."""
import html
import re
from pathlib import Path

from lab import HERE, check, end, equal, run, text, write

TREE = Path(HERE, "../..")
BUSY = """
[scenario]
duration = 30 s
replications = 1
[network]
latency = 5 ms
[overlay]
nodes = 4
[process client]
node = 0
[process server]
count = 3
node = 1..3
[rpc api]
server = server
semantics = maybe
service-time = exponential(10 ms)
[rpc-client caller]
processes = client
rpc = api
loop = open
calls = 1e9
deadline = 1 s
arrivals = 50 /s
spread = all
quorum = 1
[failure crash]
kind = crash
nodes = 1
at = 10 s
recover-after = 10 s
[plot sequence]
x = sequence
"""


def content(name):
    return Path("out/plots", name).read_text(encoding="utf-8")


def draw(scenario):
    run(scenario)
    text("plot", "out")


def lesson(name):
    draw(TREE / f"scenarios/ipc/{name}.ini")


def texts(chart="sequence"):
    """Returns the texts of a chart, from the top, and at one height from the left."""
    found = re.findall(r'<text x="([^"]+)" y="([^"]+)"[^>]*>([^<]+)<', content(f"{chart}.svg"))
    return [html.unescape(words) for _, _, words in sorted(found, key=lambda at: (float(at[1]), float(at[0])))]


def in_order(wanted, shown, what):
    """Each of the wanted texts begins a text below that of the one before."""
    rest = iter(shown)
    check(all(any(words.startswith(start) for words in rest) for start in wanted), what, shown)


def accept_waits_for_the_handshake():
    lesson("socket-steps")
    in_order(["listen()", "accept()", "connect()", "SYN", "SYN-ACK", "ACK", "accept() returns", "close()", "FIN"],
             texts(), "accept() is called before the handshake of RFC 9293, and returns after it")
    equal({"connect", "accept", "close"} & set(texts()), set(), "no packet has the name of a call")
    check("TCP" in content("sequence.caption.md"), "the caption says whose packets these are")

    bars = re.findall(r'<path fill="#ffffff" stroke="[^"]+" stroke-width="1" d="([^"]+)"', content("sequence.svg"))
    equal("".join(bars).count("Z"), 2, "both processes have a bar for their wait")


def the_channel_delivers_again():
    lesson("mq-leaf-hub-hq")
    equal([name.split(",")[0] for name in texts()[:3]], ["LEAF", "HUB", "HQ"], "the lifelines name the queue managers")

    # The broken connection resends after 220 ms, and doubles that wait: at 1005 + 15 * 220 ms, the new one is in use.
    in_order(["link cut", "channel broken", "link repaired", "init HUB.TO.HQ", "data ORDERS", "confirmed", "discarded"],
             texts(), "the chart goes on until HQ confirms a batch, and explains the loss after the repair")


def unrecorded_messages_are_not_counted():
    """The shop goes on sending after the recording has ended."""
    source = (TREE / "scenarios/ipc/mq-leaf-hub-hq.ini").read_text(encoding="utf-8")
    draw(write("s.ini", source.partition("[expect")[0].replace("count = 500", "count = 3000")))
    box = re.search(r">([^<]+)</text>\n<text[^>]*>from here on not shown", content("sequence.svg"))
    check(box and not re.search(r"\d", box[1]), "the box for all later messages gives no number", box)


def each_sender_has_its_chart():
    lesson("zeromq-send-first")
    for chart, kinds in ("sequence", {"PUSH"}), ("sequence-bind", {"PUSH"}), ("sequence-publish", {"PUB"}):
        equal(set(re.findall(r"PUSH|PUB", " ".join(texts(chart)))), kinds, f"{chart} shows one kind of socket")


def a_late_subscriber_is_shown():
    """It connects at 6 s, and its subscription arrives after 2.5 round trips of 20 ms."""
    lesson("zeromq-pub-sub")
    check("readers[2]" in texts(), "the late subscriber has a lifeline", texts())
    in_order(["dropped", "6.05", "PUB weather"], texts(), "the chart goes on from the first loss to its messages")


def layers_do_not_grow_with_the_calls():
    """For PNG, PDF and TeX, gnuplot reads the whole table once per layer.  The outage spans 500 calls."""
    draw(write("s.ini", BUSY))
    layers = len(re.findall(r"^layer\t", content("data/sequence.labels.tsv"), re.MULTILINE))
    check(0 < layers < 150, "a box for thousands of messages adds few layers", layers)


def the_live_page_is_named():
    command = "banyan live scenarios/ipc/rpc-server-crash.ini"
    check(command in " ".join(text("help", "live").split()), "the help names the live page for calls")
    for page in "sim/docs/classroom.md", "scenarios/ipc/README.md":
        check(command in (TREE / page).read_text(encoding="utf-8"), f"and so does {page}")


accept_waits_for_the_handshake()
the_channel_delivers_again()
unrecorded_messages_are_not_counted()
each_sender_has_its_chart()
a_late_subscriber_is_shown()
layers_do_not_grow_with_the_calls()
the_live_page_is_named()
end()
