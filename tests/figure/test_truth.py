# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the default figures of seeded random scenarios, and checks their numbers against results.db.

A text with a digit that no rule explains fails.  Means are computed here, from the values of the runs,
and percentiles are checked against the histograms of all runs.
SCENARIOS=N sets the number of scenarios."""
import collections
import html
import json
import math
import os
import pathlib
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile

import tap

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
FILES = {
    "nodes-reached": "delivery_ratio", "all-messages-per-delivery": "all_messages_per_delivery",
    "latency-p99": "latency_p99_ms", "control-messages-per-node-per-second": "control_per_node_s",
    "publications-that-reached-every-node-that-stayed": "atomic_ratio", "interruption-per-receiver": "interruption_ms",
    "messages": "messages", "payload-messages-per-delivery": "messages_per_delivery", "hops": "hops_mean",
    "detection-time": "detection_ms", "false-positives": "false_suspicions",
    "bytes-sent-per-byte-delivered": "bytes_per_byte", "latency-p50": "latency_p50_ms",
}
# A file name can show another metric if a failure begins in mid-stream.  The title of its axis says so.
TITLES = {"worst 10 s": "delivery_ratio_worst", "at the end": "delivery_ratio_end"}
POOLED = {"all_messages_per_delivery", "messages_per_delivery", "bytes_per_byte"}
PERCENTILES = {"latency_p50_ms": ("latency", 50), "latency_p99_ms": ("latency", 99),
               "latency_worst_p99_ms": ("latency_worst", 99)}
UNITS = {"%": 100, "ms": 1, "s": 1e-3, "thousand": 1e-3, None: 1}
NAMES = re.compile("p50|p99|back at 99 %|worst 10 s")      # the digits in the names of metrics
seen = collections.Counter()


def scenario(rng, number):
    """The number chooses the kind, so that a few scenarios have all kinds."""
    silent, churn, live = number % 6 == 5, number % 3 == 1, number % 2 == 1
    overlay = [rng.choice(["kind = hyparview", "kind = cyclon"])] if live else ["kind = random-regular", "degree = 6"]
    lines = ["[scenario]", f"seed = {rng.randrange(1000)}", "replications = 4", "cost-window = run",
             "duration = 14 s" if silent else "drain = 2 s",
             "[network]", "latency = uniform(5 ms, 60 ms)", f"loss = {rng.choice([0, 1, 5])} %",
             "[overlay]", f"nodes = {rng.choice([24, 40])}", *overlay]
    if not silent:
        lines += ["[workload w]", "kind = publish", "start = 8 s", "publications = 8", "interval = 500 ms"]
    lines += ["[failure f]", "spare = source"]
    lines += (["kind = churn", "at = 6 s", "session = exponential(20 s)", "downtime = exponential(3 s)"] if churn else
              ["kind = crash", f"at = {rng.choice([7, 9.7])} s", f"fraction = {rng.choice([10, 25])} %"])
    for name in "abc"[:rng.choice([2, 3])]:
        kind = rng.choice(["flood", "plumtree", "gossip", "gossip"]) if name != "a" else "gossip"
        lines += [f"[variant {name}]", f"protocol.kind = {kind}", f"network.jitter = {ord(name) - 97} ms"]
        lines += [f"protocol.fanout = {rng.choice([3, 4, 5])}"] if kind == "gossip" else []
    if number % 4 < 2:
        lines += ["[sweep]", f"network.loss = 0 %, {rng.choice([1, 4])} %, {rng.choice([8, 15])} %"]
    return "\n".join(lines) + "\n"


def unescaped(text):
    return html.unescape(text.removeprefix("&zwnj;")).replace("\xa0", " ")


def table(path):
    return [line.split("\t") for line in path.read_text().splitlines() if line]


def last_digit(text):
    return 10.0 ** -len(text.partition(".")[2])


def agrees(text, value):
    """True if the text is the value to its last digit.  Shares may be rounded down, to stay below a round one."""
    digits = text.replace(",", "").replace("−", "-").lstrip("<>+").rstrip("*?")
    shown, unit = float(digits), 10.0 ** -len(digits.partition(".")[2])
    if text[0] in "<>":
        return value >= shown if text[0] == ">" else value < shown
    if abs(shown) >= 1000:
        unit = max(unit, 10 ** (math.floor(math.log10(abs(shown))) - 2))
    return -0.5001 * unit <= value - shown < 1.0001 * unit


class Figure:
    def __init__(self, svg, db):
        self.caption = svg.with_suffix(".caption.md").read_text()
        self.name, self.db, self.data = svg.stem, db, svg.parent / "data" / svg.stem
        self.texts = [html.unescape(text).replace("\xa0", " ")
                      for text in re.findall(r"<text[^>]*>([^<]*)</text>", svg.read_text())]
        self.open = [text for text in self.texts if re.search(r"\d", NAMES.sub("", text))]
        self.points = [row[0] for row in db.execute("SELECT point FROM run GROUP BY 1 ORDER BY min(id)")]
        self.variants = [row[0] for row in db.execute("SELECT variant FROM run GROUP BY 1 ORDER BY min(id)")]
        self.point, self.axes = self.points[0], {}
        for text in list(self.open):
            if found := re.fullmatch(r"(?:whole stream; )?messages lost: (\d+) %(?:; grey: other curves)?", text):
                self.point = self.point_at(found[1])
                self.open.remove(text)

    def point_at(self, loss):
        return next(p for p in self.points if math.isclose(100 * json.loads(p)["network.loss"], float(loss)))

    def explain(self, text, true, kind):
        assert true, f"{kind}: {text} is false"
        assert text in self.texts, f"{kind}: {text} is not drawn"
        if text in self.open:
            self.open.remove(text)
        seen[kind] += 1

    def by_replication(self, variant, point, metric):
        return dict(self.db.execute(
            "SELECT replication, value FROM run JOIN metric ON run = id WHERE variant = ? AND point = ? AND name = ? "
            "AND value NOT NULL ORDER BY replication", (variant, point, metric)))

    def runs(self, variant, point, metric):
        return list(self.by_replication(variant, point, metric).values())

    def pooled(self, variant, point, metric):
        return self.db.execute(
            "SELECT 1.0 * sum(numerator) / sum(denominator) FROM run JOIN metric ON run = id "
            "WHERE variant = ? AND point = ? AND name = ?", (variant, point, metric)).fetchone()[0]

    def percentile(self, variant, point, metric):
        """The stored percentile, which must lie in the bucket that holds this rank among the deliveries of all runs."""
        histogram, percent = PERCENTILES[metric]
        buckets = self.db.execute(
            "SELECT low / 1e6, high / 1e6, sum(count) FROM run JOIN histogram ON run = id "
            "WHERE variant = ? AND point = ? AND name = ? GROUP BY low ORDER BY low", (variant, point, histogram))
        deliveries = [(low, high) for low, high, count in buckets for _ in range(count)]
        low, high = deliveries[math.ceil(percent * len(deliveries) / 100) - 1]

        stored, = self.db.execute("SELECT mean FROM summary WHERE variant = ? AND point = ? AND metric = ?",
                                  (variant, point, metric)).fetchone()
        assert low <= stored <= high, f"{metric} of {variant} is stored as {stored}, but lies from {low} to {high}"
        seen["percentile"] += 1
        return stored

    def value(self, variant, point, metric):
        if metric in PERCENTILES:
            return self.percentile(variant, point, metric)
        if metric in POOLED:
            return self.pooled(variant, point, metric)
        return statistics.fmean(self.runs(variant, point, metric))

    def recorded(self, variant):
        return self.db.execute("SELECT min(id) FROM run WHERE variant = ? AND point = ? AND id IN "
                               "(SELECT run FROM node)", (variant, self.point)).fetchone()[0]

    def read_frame(self):
        self.labels = {row[0]: float(row[3]) for row in table(self.data.with_suffix(".labels.tsv")) if row[3]}
        self.layout = [(row[0], *map(float, row[1:7]), unescaped(row[7]))
                       for row in table(self.data.with_suffix(".layout.tsv"))]
        self.header, *self.rows = (row for row in table(self.data.with_suffix(".tsv")) if len(row) > 1)

    def place(self, axis, value):
        low, high, logarithmic = self.axes[axis]
        if logarithmic:
            return math.log(max(value, low) / low) / math.log(high / low)
        return (value - low) / (high - low)

    def panels(self):
        """Yields the box of each panel, while place() has the axes of this panel."""
        for kind, *numbers in self.layout:
            if kind.endswith("axis"):
                self.axes[kind[0]] = numbers[:3]
            elif kind == "panel":
                yield numbers[:4]

    def check_summary(self):
        for _, place, mean, _, _, _, rounded, unit, metric, variant, swept in self.rows:
            cell = variant, self.point_at(place) if swept else self.point, metric
            true = UNITS[unit or None] * self.value(*cell)
            assert math.isclose(float(mean), true), f"{metric} of {variant} is {true}, not {mean}"
            if not swept:
                drawn = f">{rounded}" if f">{rounded}" in self.open else rounded        # a lower bound
                self.explain(drawn, agrees(rounded, true), "summary")
        self.open = [text for text in self.open if not re.match("hollow: |(.* )?below 99 %$|(99 )?%$", text)]
        self.check_early_ends()
        self.check_constant_ratio()

    def check_constant_ratio(self):
        """A sentence replaces the panel of a ratio that every run has."""
        for text in list(self.open):
            if found := re.fullmatch(r"The same in all runs shown: delivery ratio ?(.*?) \(([\d.]+) %\)\.", text):
                values = self.db.execute("SELECT DISTINCT value FROM metric WHERE name = ?",
                                         (TITLES.get(found[1].removeprefix(", "), "delivery_ratio"),)).fetchall()
                self.explain(text, len(values) == 1 and agrees(found[2], 100 * values[0][0]), "summary")

    def check_early_ends(self):
        """Each sweep point that the caption names has a run with the warning that it ended too early."""
        footnote = re.search(r"Runs ended early[^.]*\((.*?)\)\.", self.caption)
        if not footnote:
            return

        warned = set(self.db.execute("SELECT variant, point FROM remark JOIN run ON id = run WHERE topic = 'end'"))
        named = {(cells.split()[0], self.point_at(loss))
                 for cells in footnote[1].split("; ") for loss in re.findall(r"(\d+) %", cells)}
        assert named <= warned, f"{named - warned} did not end early"

    def check_ticks(self):
        """A number beside a panel stands where the axis has this value."""
        for left, top, width, height in self.panels():
            for kind, x, y, *_, text in self.layout:
                if kind != "text" or not re.fullmatch(r"−?[\d.]+(e[-+]\d+)?", text):
                    continue
                value = float(text.replace("−", "-"))
                if abs(y - top - height - 2.9) < 0.01 and left - 0.01 <= x <= left + width + 0.01:
                    self.explain(text, abs(self.place("x", value) - (x - left) / width) < 0.002, "tick")
                elif abs(x - left + 1.5) < 0.01 and top - 0.01 <= y <= top + height + 0.01:
                    self.explain(text, abs(self.place("y", value) - 1 + (y - top) / height) < 0.002, "tick")

    def compared(self):
        return subprocess.run([BANYAN, "compare", self.data.parents[2], "--format", "md"], check=True,
                              capture_output=True, encoding="utf-8").stdout.replace("\xa0", " ")

    def check_words(self, row, mean):
        """The words right of a row are its mean, or the verdict on a difference, whose interval is in the data."""
        _, _, top, _, height, *_ = next(item for item in self.layout if item[0] == "panel")
        step = height / (self.labels["ymax"] - 0.5)
        middle = top + height - (float(row[1]) - 0.5) * step
        lines = [item[7].lstrip("\u200c") for item in self.layout
                 if item[0] == "text" and item[1] > self.labels["width"] - 1 and abs(item[2] - middle) < step / 2]
        if not self.name.endswith("-difference"):
            true = agrees(" ".join(lines), mean)
        else:
            true = not re.search(r"\d", " ".join(lines)) or " ".join(lines) in self.compared()
            lines.append(unescaped(row[7]).split()[0])
            true &= agrees(lines[-1], mean)
            excludes_zero = float(row[3]) * float(row[4]) > 0
            is_filled = not [item[2] for item in self.layout if item[0] == "block"][self.rows.index(row)]
            true &= is_filled == excludes_zero or (excludes_zero and bool(re.search(
                r"\*|probably", " ".join(lines)) or "exclude 0 by chance" in self.caption))
            if found := re.search(r"\((\S+) to (\S+)\)", row[7]):
                low, high = (float(text.replace("−", "-").replace(",", "")) for text in found.groups())
                true &= -1e-6 < float(row[3]) - low < last_digit(found[1])
                true &= -1e-6 < high - float(row[4]) < last_digit(found[2])
        for line in lines:
            self.explain(line, true, "row")

    def check_legend(self):
        """Each other variant is compared with the first at each sweep point."""
        tests = len(self.points) * (len(self.variants) - 1)
        for line in list(self.open):
            if found := re.search(r"(?:the |^(?=.{1,4}% level))(\d+) %", line):
                self.explain(line, found[1] == "5", "setting")
        assert all(int(count) == tests for count in re.findall(r"(\d+) comparisons", self.caption)), self.caption

    def check_means(self):
        difference = self.name.endswith("-difference")
        if difference:
            self.check_legend()
        title = " ".join(text for text in self.texts if not text.startswith("messages lost"))
        title = re.split(r"Hollow: |No mark: |\* [A-Z]", title)[0]
        usual = FILES[self.name.removesuffix("-difference")]
        metric = next((TITLES[words] for words in TITLES if words in title), usual)
        unit = re.search(r"\((%|ms|s|thousand)\)", title)
        factor, missed = UNITS[unit and unit[1]], "missed (%)" in title or "100 minus" in title
        self.share, in_rows = factor == 100, self.header[0] == "row"
        shares = []
        for row in self.rows:
            if difference:
                point = self.point_at(row[0].split()[0])
                self.explain(row[0].replace("\xa0", " "), True, "setting")
                a, b = (self.by_replication(variant, point, metric) for variant in self.variants)
                values = [factor * (b[replication] - a[replication]) for replication in a if replication in b]
            else:
                point = self.point if in_rows else self.point_at(row[1])
                values = [factor * (1 - value if missed else value) for value in self.runs(row[0], point, metric)]
            if difference and "*" in row[7] and metric == "detection_ms":
                assert "only the crashes that were detected" in self.caption, "the caption does not explain the star"
            elif difference and "*" in row[7]:
                ratios = [statistics.fmean(self.runs(variant, point, ratio) or [1]) for variant in self.variants
                          for ratio in ("delivery_ratio", "delivery_ratio_worst")]
                assert min(ratios) < 0.99, f"{metric} leaves out no deliveries"
            if not values or (difference and row[2] == "NaN" and "No mark: " in " ".join(self.texts)):
                continue
            mean = statistics.fmean(values)
            if difference and metric in PERCENTILES:
                first, second = (self.percentile(variant, point, metric) for variant in self.variants)
                mean = factor * (second - first)
            elif not difference and (metric in POOLED or metric in PERCENTILES):
                mean = factor * self.value(row[0], point, metric)
            assert math.isclose(float(row[2]), mean, abs_tol=1e-6), f"{row} is drawn, but the mean is {mean}"
            seen["mean"] += 1
            shares.append(100 - mean if missed else mean)
            if in_rows:
                self.check_words(row, mean)
        if self.share and not difference and shares:
            self.check_height("x" if in_rows else "y", shares)

    def check_height(self, axis, shares):
        """Holds for all shares that differ, and so for those that differ significantly."""
        if min(shares) <= 80 or max(shares) - min(shares) < 1e-6:
            return
        columns = slice(2, 5 if axis == "x" or self.labels.get("bands") else 3)
        places = [self.place(axis, float(text)) for row in self.rows for text in row[columns] if text != "NaN"]
        used = min(max(places), 1) - max(min(places), 0)
        assert used >= 1 / 3, f"the shares use {used:.0%} of the axis"
        seen["height"] += 1

    def check_time(self):
        for variant in self.variants:
            stored = [row[0] for row in self.db.execute(
                "SELECT 100 * value FROM series JOIN run ON id = run WHERE variant = ? AND point = ? AND "
                "name = 'delivery_ratio'", (variant, self.point))]
            drawn = [float(row[2]) for row in self.rows if row[0] == variant]
            assert min(stored) - 1e-6 <= min(drawn) and max(drawn) <= max(stored) + 1e-6, f"{variant} over time"
        times = [self.place("x", float(row[1])) for row in self.rows]
        assert min(times) > -1e-6 and max(times) < 1 + 1e-6 and max(times) - min(times) > 0.8, "the axis of time"
        self.check_height("y", [float(row[2]) for row in self.rows])
        self.check_failure()

    def check_strips(self):
        """The texts beside a strip follow its panel in the layout."""
        forms = {r"(>?[\d.,]+) (m?s)\*?": "interruption_ms", r"late: after ([\d.]+) (m?s)": "interruption_limit_ms",
                 r"([\d.]+) (%) still affected": "interruption_final_loss"}
        rows = ((variant, point) for variant in self.variants for point in self.points)
        for kind, *_, text in self.layout:
            if kind == "panel":
                row = next(rows)
            for form, metric in forms.items():
                if found := re.fullmatch(form, text):
                    true = UNITS[found[2]] * statistics.fmean(self.runs(*row, metric))
                    self.explain(text, agrees(found[1].lstrip(">"), true), "strip")
            if found := re.fullmatch(r"(\w), messages lost: (\d+) %", text):
                self.explain(text, (found[1], self.point_at(found[2])) == row, "strip")
        self.check_failure()

    def series(self, variant, name):
        return [row[0] for row in self.db.execute(
            "SELECT value FROM series JOIN run ON id = run WHERE variant = ? AND point = ? AND name = ?",
            (variant, self.point, name))]

    def unit(self):
        return UNITS[re.search(r"\((ms|s)\)", " ".join(self.texts))[1]]

    def check_latency_over_time(self):
        for name, _, value, _, _, variant, _ in self.rows:
            stored = self.series(variant, f"latency_{name}_ms")
            assert min(stored) - 1e-6 <= float(value) / self.unit() <= max(stored) + 1e-6, f"{variant} {name} over time"
        self.check_failure()

    def phases(self):
        return [found[1] for text in self.texts if (found := re.fullmatch(r"delivery (\w+) failure", text))]

    def check_phases(self):
        cells = [self.runs(variant, self.point, f"delivery_ratio_{phase}")
                 for phase in self.phases() for variant in self.variants]
        means = [100 * statistics.fmean(values) for values in cells if values]
        rows = [row for row in self.rows if row[2] != "NaN"]
        assert len(rows) == len(means), f"{rows} are drawn for {means}"
        for row, mean in zip(rows, means):
            assert math.isclose(float(row[2]), mean), f"{row} is drawn, but the mean is {mean}"
            self.check_words(row, mean)

    def explain_any(self, values, kind):
        for text in list(self.open):
            if re.fullmatch(r"[\d,.]+\*?", text):
                self.explain(text, any(agrees(text, value) for value in values), kind)

    def check_bytes(self):
        """Each message has 1 kB."""
        factor, numbers = 1e-3 if "(kB)" in " ".join(self.texts) else 1, []
        for row in self.rows:
            total, control, deliveries = (self.runs(row[0], self.point, name)
                                          for name in ("bytes", "control_bytes", "deliveries"))
            total, control = (factor * sum(values) / sum(deliveries) for values in (total, control))
            (sent, useful), = self.db.execute(
                "SELECT sum(numerator), sum(denominator) FROM metric JOIN run ON id = run "
                "WHERE name = 'bytes_per_byte' AND variant = ? AND point = ?", (row[0], self.point))
            whole = 1000 * factor * sent / useful
            wanted = [whole, 1000 * factor, total - control - 1000 * factor, control, whole - total][:len(row) - 7]
            drawn = [float(text) for text in (row[2], *row[8:])]
            assert all(math.isclose(a, b, abs_tol=1e-6) for a, b in zip(drawn, wanted)), f"{drawn} is not {wanted}"
            numbers += wanted
        self.explain_any(numbers, "bar")

        (has_segments,), = self.db.execute("SELECT max(cost.numerator > sent.value) FROM metric cost JOIN metric sent "
                                           "USING (run) WHERE cost.name = 'bytes_per_byte' AND sent.name = 'bytes'")
        assert ("per segment" in self.caption) == has_segments, f"wrong about connections: {self.caption}"

    def check_boxes(self):
        self.explain_any([self.unit() * self.percentile(variant, self.point, metric)
                          for variant in self.variants for metric in ("latency_p50_ms", "latency_p99_ms")], "box")

    def check_failure(self):
        crashed = {row[0] for row in self.db.execute(
            "SELECT count(DISTINCT node) FROM event JOIN run ON id = run WHERE point = ? AND kind = 'down' "
            "GROUP BY run", (self.point,))}
        (nodes,), = self.db.execute("SELECT max(node) + 1 FROM node")
        for text in list(self.open):
            if found := re.fullmatch(r"(?:red: )?(\d+) % of the nodes crash", text):
                candidates = nodes - 1     # the source is spared
                self.explain(text, crashed == {(int(found[1]) * candidates + 50) // 100}, "failure")

    def check_spread(self):
        """A curve ends at the share of all expected deliveries that have a latency."""
        for variant in self.variants:
            share, = self.db.execute(
                "SELECT 100.0 * sum((SELECT sum(count) FROM histogram h WHERE h.run = id AND h.name = 'latency')) / "
                "sum(denominator) FROM metric JOIN run ON id = metric.run "
                "WHERE variant = ? AND point = ? AND name = 'delivery_ratio'", (variant, self.point)).fetchone()
            last = [float(row[2]) for row in self.rows if row[0] == variant][-1]
            assert -0.21 < last - share < 1e-6, f"{variant} ends at {last}, not at {share}"
            seen["spread"] += 1

    def reaches(self, variant):
        """For each recorded publication: the numbers that may stand in its panel."""
        was_up = ("(SELECT total(kind = 'down') = total(kind = 'up') FROM event "
                  "WHERE event.run = p.run AND event.node = delivery.node AND time_s <= p.published_s)")
        for row in self.db.execute(
                "SELECT publication, expected, delivered, payload_messages, "
                f"max(delivered_s) FILTER (WHERE {was_up}) - p.published_s, "
                "max(hops), count(node) FROM publication p LEFT JOIN delivery USING (run, workload, publication) "
                "WHERE run = ? GROUP BY publication", (self.recorded(variant),)):
            number, expected, delivered, copies, last, hops, reached = row
            yield number, {"reached": 100 * delivered / max(expected, 1), "lost": expected - delivered,
                           "last": 1000 * (last or 0), "hops": hops or 0, "copies": copies / max(reached, 1)}

    def check_overlay(self):
        forms = {"reached": r"([\d.]+) % reached.*", "lost": r"(\d+) not reached", "last": r"last after ([\d.]+) ms",
                 "hops": r"(?:up to )?(\d+) hops?", "copies": r"([\d.]+) copies/node"}
        panels = {}
        for text in self.texts:
            plain = text.replace("\xa0", " ")
            if text in self.variants:
                said = panels[text] = {}
            for name, form in forms.items():
                if found := re.fullmatch(form, plain):
                    said[name] = float(found[1])
                    self.explain(text, True, "count")
            if re.fullmatch(r"[\d.]+|last after [\d.]+ s|\d+ behind .*|nodes.*\(%\), branch by branch", plain):
                self.explain(text, True, "axis")        # overlay.sh checks the blocks and the times
        assert all("reached" in said for said in panels.values()), f"a panel has no reach: {panels}"
        moments = [{number for number, true in self.reaches(variant)
                    if all(math.isclose(said[name], true[name], rel_tol=0.005, abs_tol=0.051) for name in said)}
                   for variant, said in panels.items()]
        assert set.intersection(*moments), f"no publication has the counts {panels}"

    def check(self):
        if self.name == "overlay":
            self.check_overlay()
        else:
            self.read_frame()
            self.check_ticks()
            checks = {"time": self.check_time, "spread": self.check_spread, "bytes": self.check_bytes,
                      "latency-over-time": self.check_latency_over_time, "latency-boxes": self.check_boxes,
                      "summary": self.check_summary, "interruption": self.check_strips}
            (self.check_phases if self.phases() else checks.get(self.name, self.check_means))()
        if "below 99 %" in " ".join(self.texts):     # the legend of partial values, in any line break
            self.open = [text for text in self.open if re.search(r"\d", re.sub(r"(^|below )99 %[.:]", "", text))]
        assert not self.open, f"nothing explains {self.open}"


def faults_of(text, work):
    (work / "s.ini").write_text(text)
    for command in (["run", "s.ini", "-j", "1", "--format", "none"], ["plot", "s.ini"]):
        done = subprocess.run([BANYAN, *command], cwd=work, capture_output=True, text=True, check=False)
        if done.returncode:
            return [done.stderr]
    db = sqlite3.connect(work / "results/s/results.db")
    faults = []
    for path in sorted((work / "results/s/plots").glob("*.svg")):
        try:
            Figure(path, db).check()
        except AssertionError as fault:
            faults.append(f"{path}: {fault}")
    db.close()
    return faults


def main():
    count = int(os.environ.get("SCENARIOS", "120" if "slow" in sys.argv else "12"))
    for number in range(count):
        text = scenario(random.Random(number), number)
        with tempfile.TemporaryDirectory() as work:
            faults = faults_of(text, pathlib.Path(work))
        tap.check(not faults, f"scenario {number}", "\n".join([*faults, text]))
    kinds = ("tick", "row", "mean", "percentile", "height", "failure", "spread", "count", "bar")
    tap.check(all(seen[kind] for kind in kinds), f"every rule was used: {dict(seen)}")
    tap.end()


if __name__ == "__main__":
    main()
