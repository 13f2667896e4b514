# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures keep the unit of a [metric], leave limits to the set-up, name the study's items, and label zipped marks."""
import shutil
import sys
from pathlib import Path

from by_hand import scenario
from drawn import caption, data, drawn_words, setup, table, texts
from lab import banyan, check, end, equal, near, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()


def draw(keys):
    run(scenario(keys), "-j", 1)
    text("plot", "out")


def has(figure, part, what):
    check(part in caption(figure), what, caption(figure))


def in_setup(figure, *limits):
    check(all(limit in setup() and limit not in caption(figure) for limit in limits),
          f"the caption leaves to the set-up: {', '.join(limits)}", setup() + caption(figure))


def lacks(figure, part, what):
    check(part not in caption(figure), what, caption(figure))


# ---- units: each publication of 300 kB crosses the two links of a chain, in 10 and 20 ms ----

RATIOS = ("[workload w] size = 300 kB; [metric volume] of = bytes; per = publications; "
          "[metric flow] of = bytes; per = second; [metric hop] of = latency_mean_ms; per = hops_mean; "
          "[metric spread] of = latency_max_ms; per = latency_mean_ms; "
          "[metric pace] of = publications; per = second; [metric odd] of = bytes; per = pace; ")
draw(RATIOS + "".join(f"[plot p{name}] y = bars({name}); " for name in ("volume", "flow", "hop", "spread", "odd")) +
     "[plot mega] y = bars(volume); y-label = traffic (MB)")
for name, title in (("volume", "volume (kB)"), ("flow", "flow (kB/s)"), ("hop", "hop (ms)"), ("spread", "spread"),
                    ("odd", "odd (thousand)")):
    check(title in texts("p" + name), f"the axis of a [metric] is called {title}", str(texts("p" + name)))
near(float(data("pvolume")[0]["value"]), 600, "bytes per publication are drawn in kB", relative=1e-9)
near(float(data("mega")[0]["value"]), 0.6, "a unit in the label converts them", relative=1e-9)

for value in "9 ms", "50 %":
    done = banyan("run", scenario(f"{RATIOS}[expect e] metric = hop; op = ge; value = {value}"), "--fresh", "-j", 1)
    check(done.returncode == 0, f"a goal on a [metric] with a unit can be {value}", done.stderr)

# ---- limits: an uplink of 1 Mbit/s carries 125 kB/s, which is less than arity * rate * 1 kB at 5 points ----

draw("[network] upload = 1 Mbit/s; [nodes last] members = 8..8; network.download = 9 Mbit/s; "
     "[overlay] kind = kary-tree; nodes = 9; [protocol] kind = tree; [workload w] publications = 400; "
     "[sweep] workload.w.interval = 100 ms, 20 ms, 10 ms; overlay.arity = 2, 4, 8; "
     "[plot all] x = workload.w.interval; y = latency_p99_ms; curves = overlay.arity; "
     "[plot one] x = workload.w.interval; y = latency_p99_ms; at = overlay.arity = 2")
in_setup("all", "1 Mbit/s", "9 Mbit/s")
has("all", "(5 of the 9 points)", "a caption counts many overloaded points")
lacks("all", " = 20 ms", "instead of listing them")
has("one", " = 10 ms)", "a single one is named")

REPAIRED = "[protocol] kind = tree; repair = root; [plot p] y = bars(delivery_ratio); "
draw(REPAIRED + "[protocol] heartbeat = 50 ms; [network] rate = 3 Mbit/s; burst = 10 kB; "
     "[variant a] [variant b] network.upload = 2 Mbit/s")
in_setup("p", "50 ms", "3 Mbit/s", "2 Mbit/s")

# ---- calls or messages ----

HOSTS = ("[scenario]\nreplications = 2\nduration = 2 s\n[network]\nlatency = 10 ms\n[overlay]\n"
         "kind = complete\nnodes = 2\n[process a]\nnode = 0\n[process b]\nnode = 1\n")
CALLS = ("[rpc api]\nserver = b\nservice-time = 5 ms\n"
         "[rpc-client c]\nprocesses = a\nrpc = api\ncalls = 20\narrivals = 50 ms\n")
MESSAGES = ("[queue jobs]\nnode = 0\n[producer p]\nprocesses = a\nto = jobs\ncount = 20\narrivals = 50 ms\n"
            "[consumer w]\nprocesses = b\nfrom = jobs\n")
PLOTS = {"tail": "y = completion_p99_ms", "both": "y = completion_p50_ms, completion_p99_ms",
         "cdf": "x = cdf(completion)", "box": "x = box(completion)", "missed": "y = bars(misses(completed_ratio))",
         "due": "x = time\ny = work_planned", "runs": "x = cdf(runs(completion_p99_ms))"}
for sections, item in (CALLS, "call"), (MESSAGES, "message"), (CALLS + MESSAGES, "call or message"):
    run(write("s.ini", HOSTS + sections + "".join(f"[plot {name}]\n{keys}\n" for name, keys in PLOTS.items())), "-j", 1)
    said = text("plot", "out") + " ".join(caption(name) + drawn_words(name) for name in PLOTS)
    has("tail", f"Time per {item} p99", f"a figure speaks of a {item}")
    equal("or message" in said, " " in item, "and the others agree")
in_setup("tail", "5 ms")

# ---- labels ----

draw("[overlay] nodes = 40; [failure f] kind = crash; fraction = 30 %; "
     "[variant mesh] overlay.kind = random-regular; [variant talk] overlay.kind = complete; protocol.kind = gossip; "
     "[sweep] overlay.degree = 3, 8; protocol.fanout = 1, 4; zip = yes; "
     "[plot cost] x = copies_per_delivery; y = delivery_ratio")
has("cost", "(3, 8) and fanout (1, 4)", "a scatter plot gives the values of both zipped keys")
has("cost", 'For talk, it is one of "fanout"', "and the key of each curve")
colours = {row[7]: row[4] for row in table("cost.layout") if row[0] == "text"}
mesh_label = next(words for words in colours if words.startswith("neighbors:"))
equal((colours[mesh_label], colours["fanout: 1"]), (colours["mesh"], colours["talk"]),
      "a label has the colour of its curve")

draw("[sweep] network.loss = 0 %, 5 %, 10 %; [expect goal] metric = hops_mean; op = le; value = 9; "
     "[plot reached] y = delivery_ratio; marks = goal: at least 99.9 %")
check(any("99.9 %" in line for line in texts("reached")), "a number stays with its unit", str(texts("reached")))

for sentence in "Tree vs. GossipSub under loss.", "Trees (e.g. Scribe) lose.", "It ends with revs.":
    with open(scenario(""), "a", encoding="utf-8") as file:
        file.write(f"# {sentence}  More follows.\n[plot p]\ny = bars(delivery_ratio)\n")
    text("plot", "s.ini", "-o", "figures", "-j", 1)
    tex = Path("figures/p.caption.tex").read_text(encoding="utf-8")
    check(tex.startswith(f"\\caption[{{{sentence}}}]"), f"the short caption is: {sentence}", tex)

# ---- series ----

with open(scenario("[workload v] kind = publish"), "a", encoding="utf-8") as file:
    file.write("[plot p]\nx = time\ny = delivery_ratio[workload.w]\n")
done = banyan("check", "s.ini")
check(done.returncode != 0 and "remove x = time" in done.stderr and "--update" not in done.stderr,
      "no further run would record a single workload over time", done.stderr)

# ---- sequence charts ----

draw("[network] loss = 50 %; [record] sequence = yes; [plot steps] x = sequence")
has("steps", "A cross marks a lost message.", "without connections, a cross has one meaning")
draw("[overlay] kind = star; nodes = 4; [failure f] kind = crash; nodes = 3; [protocol] kind = unicast; "
     "[group g] members = 0..1; [workload w] group = g; [record] sequence = yes; [plot steps] x = sequence")
check("node 3 down" in drawn_words("steps"), "a chart names a crash at 0 s outside its columns", drawn_words("steps"))
end()
