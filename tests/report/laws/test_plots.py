# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws sections [plot] at random: what `check` accepts, `plot` draws, and what `check` refuses, `run` refuses.

They name only values that the study has, because no check can foresee these.  A range has a unit only for a written
time or share; only `plot` knows the unit of other axes.  SEEDS=100..199 tries these seeds."""
import collections
import os
import random
import re

from lab import SLOW, banyan, check, end, run, write
from messaging import MODELS
from studies import lines

SECTIONS = 30
CRASH = "[failure f]; kind = crash; nodes = 1; at = 2.03 s; recover-after = 1 s; "
MULTICAST = ("[scenario]; replications = 2; answer = quorum(50 %); [network]; latency = uniform(10 ms, 30 ms); "
             "[overlay]; kind = ring; nodes = 6; [protocol]; kind = flood; "
             "[workload w]; kind = publish; publications = 8; interval = 500 ms; " + CRASH)
MESSAGING = ("[scenario]; replications = 2; duration = 6 s; [network]; latency = 10 ms; [overlay]; nodes = 4; "
             "[process a]; node = 0; [process b]; node = 1; " + CRASH)
EXTRAS = "[nodes far]; members = 2..3", "[record]; nodes = yes; sequence = yes"
VARIANTS = "[variant alpha]; [variant beta]; network.latency = 20 ms"
SWEEPS = {"overlay.nodes": ("6", "7"), "failure.f.recover-after": ("1 s", "2 s")}

KINDS = "time", "time", "time", "variant", "section", "difference", "overlay", "sequence", ""
FORMS = "cdf", "ccdf", "histogram", "box", "rank"
LOOKS = ("x-scale = log", "y-scale = log", "y-scale = misses", "x-range = 1 .. 9", "y-range = 0 .. 2",
         "marks = goal 20 ms", "formula = 2 * x", "variants = beta", "of = beta", "nodes = 0, 1")
RANGES = "y-range = 0 ms .. 50 ms", "y-range = 50 % .. 100 %"
seen = collections.Counter()


class Study:
    def __init__(self, seed):
        self.draw = draw = random.Random(f"plots {seed}")
        self.keys = draw.sample(sorted(SWEEPS), draw.randint(0, 2))
        if seed % 3 == 2:
            model = MODELS[draw.choice(["rpc-open", "queue", "push-pull", "amqp-0-9-1"])]
            self.text = lines(MESSAGING) + model.format(count=9, gap="500 ms", deadline="1 s", size="1 kB", ack="auto")
            self.kinds, self.quantities = KINDS, ["completion"]
        else:
            self.text = lines(MULTICAST + "; ".join(draw.sample(EXTRAS, draw.randint(0, 2))))
            self.kinds, self.quantities = [*KINDS, "depth"], ["latency", "hops", "load", "delivered"]

        self.text += lines(VARIANTS if draw.random() < 0.7 else "")
        self.text += lines("[sweep]" if self.keys else "")
        self.text += "".join(f"{key} = {', '.join(SWEEPS[key])}\n" for key in self.keys)

        rows = run(write("s.ini", self.text), "-j", 1)
        self.metrics = [name for name, in rows("SELECT name FROM metric GROUP BY 1 "
                                               "HAVING count(value) = (SELECT count(*) FROM run) AND min(value) > 0")]

    def metric(self, x=""):
        usual = [name for name in ("delivery_ratio", "latency_p99_ms", "completed_ratio") if name in self.metrics]
        parts = [name for name in self.metrics if "[" in name]
        others = parts + [name.partition("[")[0] for name in parts] if x == "section" else self.metrics
        return self.draw.choice(self.draw.choice([others, usual]))

    def x(self):
        draw = self.draw
        return draw.choice([*self.kinds, *self.keys, ", ".join(self.keys), self.metric(),
                            f"{draw.choice(FORMS)}({draw.choice(self.quantities)})",
                            f"{draw.choice(FORMS)}(runs({self.metric()}))"])

    def y(self, x):
        form = self.draw.choice(["", "", "{}", "{}", "{}", "{}, {}", "bars({})", "misses({})"])
        return form.format(self.metric(x), self.metric(x))

    def section(self):
        draw = self.draw
        x = self.x()
        y = self.y(x)
        roles = ["variant", "sets", *self.keys]
        points = [value for key in self.keys for value in SWEEPS[key]]
        options = [f"curves = {draw.choice(roles)}", f"panels = {draw.choice(roles)}", *draw.sample(LOOKS, 3),
                   "at = " + ", ".join(draw.sample(points, min(len(points), draw.randint(1, 2))))]
        if "(" not in x and re.fullmatch(r"\w+_(ms|ratio)", y):
            options = [draw.choice(RANGES), *options[:2]]

        keys = [f"x = {x}", f"y = {y}", *draw.sample(options, draw.choice([0, 0, 1, 1, 2]))]
        return "".join(f"{key}\n" for key in keys if not key.endswith("= "))


def breaches(study):
    sections = {f"p{number}": study.section() for number in range(SECTIONS)}

    def file():
        return write("s.ini", study.text + "".join(f"[plot {name}]\n{keys}" for name, keys in sections.items()))

    while (checked := banyan("check", file())).returncode:
        ran = banyan("run", "s.ini", "-o", "out", "-j", 1)
        if (ran.returncode, ran.stderr) != (checked.returncode, checked.stderr):
            yield f"`check` says {checked.stderr}, but `run` {ran.stderr}"

        refused = set(re.findall(r"^s.ini:\d+: \[plot (p\d+)\]", checked.stderr, re.M))
        assert refused, checked.stderr
        seen["refused"] += len(refused)
        sections = {name: keys for name, keys in sections.items() if name not in refused}

    seen["accepted"] += len(sections)
    plotted = banyan("plot", "s.ini", "-o", f"plots{seen['accepted']}", "-j", 1)
    drawn = set(re.findall(r"/(p\d+)\.svg", plotted.stdout))
    yield from (f"not drawn: [plot {name}]\n{keys}" for name, keys in sections.items() if name not in drawn)
    if plotted.returncode:
        yield plotted.stderr.partition("banyan: ")[2]


first, last = map(int, os.environ.get("SEEDS", "0..59" if SLOW else "0..2").split(".."))
for seed in range(first, last + 1):
    drawn_study = Study(seed)
    broken = list(breaches(drawn_study))
    check(not broken, f"`check`, `run` and `plot` agree on study {seed}", "\n".join([*broken, drawn_study.text]))

check(min(seen["accepted"], seen["refused"]) >= SECTIONS * (last - first + 1) / 5,
      f"both cases are common: {dict(seen)}")
end()
