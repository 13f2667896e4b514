# SPDX-License-Identifier: GPL-3.0-or-later
"""A [plot] is checked before the runs, and its figure names what it draws."""
import shutil

from by_hand import scenario
from drawn import caption, drawn_words, layout, setup, texts
from lab import check, end, equal, run, says, text, write


def plot(settings, *words):
    run(scenario(settings), "-j", 1, *words)
    text("plot", "out", *words)


# ---- before the runs ----

says(2, "do not record 'load_bytes_max' over time", "a metric without a series", "check",
     scenario("[plot p] x = time; y = load_bytes_max"))

SWEEP = "[sweep] network.latency = constant(10 ms), constant(20 ms); [plot p] x = variant; y = latency_max_ms; at = "
says(2, "no point '30 ms'", "check finds a value that is not swept", "check", scenario(SWEEP + "30 ms"))
plot(SWEEP + "20 ms")
check("40" in drawn_words("p") and "20 ms" in caption("p"), "'at' takes a value as figures print it", drawn_words("p"))

# ---- a logarithmic axis ----

STARS = "".join(f"[variant s{size}] overlay.kind = star; overlay.nodes = {size}; " for size in (2, 3, 4, 5, 60))
for scale, is_cut in ("linear", True), ("log", False):
    plot(f"{STARS}[plot p] x = messages; y = load_bytes_max; y-scale = {scale}")
    equal("beyond the axis" in caption("p"), is_cut, f"a {scale} axis leaves out a far mark: {is_cut}")

# ---- a protocol of the user ----

write("mine.py", """import banyan
class Mine(banyan.Protocol):
    'Push to {a|few} neighbors.'
    fanout: int = 3
    counters = ["pushes"]
    def publish(self, p):
        self.count("pushes")
    def receive(self, sender, p):
        self.deliver(p)
""")
plot("[variant flood] label = Flooding; [variant mine] protocol.kind = mine; [sweep] network.latency = 1 ms, 2 ms; "
     "[plot p] y = pushes", "--plugin", "mine.py")
check("mine" in texts("p") and "Flooding" not in texts("p"), "a legend lists only drawn curves", texts("p"))
check("Push to {a|few} neighbors" in setup() and "fanout: 3" in setup(), "the set-up has its summary and defaults",
      setup())
check("neighbors" not in caption("summary"), "a caption leaves the variants to it", caption("summary"))

# ---- the figure of tune ----

# Each hop reaches one of 100 nodes, and costs one copy.  The first setting sends 98 kB, and lies below the axis.
shutil.rmtree("out")
text("tune", scenario("[overlay] nodes = 101; [workload w] publications = 1; [sweep] "
                      "protocol.hop-limit = 20, 67, 86, 96, 99; workload.w.size = 4900 B, 380 B, 240 B, 240 B, 310 B; "
                      "zip = yes; [expect goal] metric = delivery_ratio; op = ge; value = 95 %"),
     "-o", "out", "-j", 1, "--minimize", "bytes")
text("plot", "out", "--columns", 1)
check("hop-limit 96" in texts("tune"), "the cheapest setting has its label", texts("tune"))
check(layout("tune", "xaxis")[0][1] < 80, "the x axis covers only the marks that are shown", layout("tune", "xaxis"))
end()
