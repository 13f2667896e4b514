# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines on goals in generated sweeps, against verdicts computed from the means and intervals in JSON."""
import collections
import json
import operator
import random
import re
from pathlib import Path

from document_reader import html_text, latex_text, markdown_text, one_line
from lab import SLOW, banyan, check, end, equal, text, write
from report.answer.answer_reader import places, read

STUDY = """[scenario]
seed = {seed}
replications = {runs}
[network]
latency = uniform(10 ms, 60 ms)
[overlay]
nodes = 20
[workload w]
kind = publish
publications = 5
[failure f]
kind = crash
at = 0 s
count = 1
"""
VARIANTS = {"tree": "overlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\n",
            "mesh": "overlay.kind = random-regular\noverlay.degree = 4\nprotocol.kind = flood\n",
            "ring": "overlay.kind = ring\nprotocol.kind = flood\n"}
GOALS = {"delivery_ratio": ("delivery ratio", ("ge", "gt"), (0.4, 0.6, 0.8, 0.95)),
         "latency_mean_ms": ("mean latency", ("le", "lt"), (75, 90, 170)),
         "messages": ("messages", ("le", "lt"), (70, 200))}
STRETCH = r"(not met|met) ?([^(]*?)( only .*?| with a .*?)? \((.*?)\)"
Goal = collections.namedtuple("Goal", "metric op limit")
seen = collections.Counter()


def scenario(seed, runs, variants, sweep, goals):
    sections = [f"[variant {name}]\n{VARIANTS[name]}" for name in variants]
    sections += [f"[expect {goal.metric}]\nmetric = {goal.metric}\nop = {goal.op}\nvalue = {goal.limit}\n"
                 for goal in goals]
    return write("s.ini", STUDY.format(seed=seed, runs=runs) + "".join(sections) + f"[sweep]\n{sweep}\n")


def edit(file, old, new):
    write(file, Path(file).read_text(encoding="utf-8").replace(old, new))


def block_on_goals():
    return read(text("compare", "out", "--format", "md")).blocks[0]


def sentence_in(words):
    """Returns the text from the goal to the end of the last variant's line, without the signs of a list."""
    found = re.findall(r"The goals? (?:is|are) .*? tree .*? <b>.*?\)(?!;)", re.sub(":| -(?= )", "", one_line(words)))
    return found[0] if len(found) == 1 else found


def judge(goal, metrics):
    """Returns whether the mean meets the goal, and whether both ends of its interval agree with it."""
    def holds(value):
        return getattr(operator, goal.op)(round(value, 10), goal.limit)

    estimate = metrics.get(goal.metric, {"mean": None})
    if estimate["mean"] is None:
        return False, True
    met = holds(estimate["mean"])
    return met, estimate["n"] > 1 and all(holds(value) == met for value in estimate["ci95"])


def with_coverage(verdict, metrics):
    """A mean latency must also cover 90 % of the deliveries."""
    parts = verdict, judge(Goal("delivery_ratio", "ge", 0.9), metrics)
    misses = [proven for met, proven in parts if not met]
    return (False, any(misses)) if misses else (True, all(proven for _, proven in parts))


def allowed(goals, metrics):
    """Returns the verdicts that are true of a row: each is a kind, the name of a missed goal, and its proof."""
    verdicts = {goal: judge(goal, metrics) for goal in goals}
    if all(goal.metric != "delivery_ratio" for goal in goals):
        verdicts = {goal: with_coverage(verdict, metrics) if goal.metric == "latency_mean_ms" else verdict
                    for goal, verdict in verdicts.items()}

    misses = {goal: proven for goal, (met, proven) in verdicts.items() if not met}
    if misses:
        return {("miss", GOALS[goal.metric][0] if len(goals) > 1 else "", proven)
                for goal, proven in misses.items() if proven == any(misses.values())}
    return {("meet", "", all(proven for _, proven in verdicts.values()))}


def verdicts_in(block, values, has_several_goals=False):
    """Returns all verdicts that the lines give to each variant and swept value."""
    said = collections.defaultdict(list)
    for variant, line in block.lines.items():
        unproven = places(block.unproven[variant], values) if variant in block.unproven else []
        for verdict, where, rest, inside in re.findall(STRETCH, line):
            kind = "miss" if verdict == "not met" else "part" if rest else "meet"
            name = next((words for words, _, _ in GOALS.values() if words in inside and kind == "miss"), "")
            if has_several_goals and " % arrive" in inside:     # the share that the mean latency covers
                name = GOALS["latency_mean_ms"][0]
            covered = places(where, values)
            for value in covered:
                said[variant, value].append((kind, name, value not in unproven))
    return said


def results_of(file):
    done = banyan("run", file, "-o", "out", "--fresh", "-j", 1)
    return done, json.loads(Path("out/summary.json").read_text(encoding="utf-8"))


def generated_sweep(seed):
    draw = random.Random(seed)
    variants = draw.sample(sorted(VARIANTS), draw.randint(1, 3))
    values = draw.sample(range(12), draw.randint(2, 7))
    goals = [Goal(metric, draw.choice(GOALS[metric][1]), draw.choice(GOALS[metric][2]))
             for metric in draw.sample(sorted(GOALS), draw.choice((1, 1, 2, 3)))]
    done, results = results_of(scenario(seed, draw.choice((1, 4, 8, 8)), variants,
                                        f"failure.f.count = {', '.join(map(str, values))}", goals))

    block = block_on_goals()
    sentence = " ".join(block.lines.values())
    said = verdicts_in(block, sorted(values), len(goals) > 1)
    wanted = {(row["name"] if len(variants) > 1 else "", row["point"]["failure.f.count"]):
              allowed(goals, row["metrics"]) for row in results["variants"]}
    equal({row: len(verdicts) for row, verdicts in said.items()}, dict.fromkeys(wanted, 1),
          f"study {seed}: each swept value stands in one range")
    wrong = {row: (said[row], wanted[row]) for row in wanted if not set(said[row]) <= wanted[row]}
    check(not wrong, "with the verdict of its mean and interval", (sentence, wrong))

    flat = [verdicts[0] for verdicts in said.values() if verdicts]
    seen.update((kind, proven) for kind, _, proven in flat)
    is_met = all(kind != "miss" for kind, _, _ in flat)
    equal((done.returncode, all(goal["holds"] for goal in results["expectations"])), (0 if is_met else 3, is_met),
          "and with that of run")
    if is_met:
        equal(all(goal["proven"] for goal in results["expectations"]), not block.unproven,
              "also on the proof")


def two_keys():
    goal = Goal("delivery_ratio", "ge", 0.8)
    sweep = "failure.f.count = 0, 3, 9\nnetwork.loss = 0, 5 %"
    done, results = results_of(scenario(1, 6, ["tree", "mesh"], sweep, [goal]))
    block = block_on_goals()
    wanted = {}
    for row in results["variants"]:
        loss = "5 % of the" if row["point"]["network.loss"] else "no"
        series = f"{row['name']} with {loss} messages lost"
        wanted[series, row["point"]["failure.f.count"]] = list(allowed([goal], row["metrics"]))
    equal(verdicts_in(block, [0, 3, 9]), wanted, "with two keys, each series has its borders")
    check(all(line in one_line(done.stdout) for line in block.lines.values()), "also in run", done.stdout)


def one_sentence_everywhere():
    label = r"<b>a&b</b> *c* $d_e$ %s"
    file = scenario(1, 4, ["tree", "mesh"], "failure.f.count = 0, 2, 4, 9", [Goal("delivery_ratio", "ge", 0.8)])
    edit(file, "[variant mesh]\n", f"[variant mesh]\nlabel = {label}\n")
    sentence = sentence_in(results_of(file)[0].stdout)
    check(f" {label} met " in sentence, "a label stays text", sentence)

    def latex_words(markup):
        markup = re.sub(r"\\begin{list}.*?\\relax|\\end{list}|\\item\[|\\hfill]", "", markup, flags=re.S)
        return latex_text(markup.replace(r"\textasteriskcentered", "*"))

    for form, words_of in ("table", str), ("markdown", markdown_text), ("latex", latex_words):
        for command in ("run", file, "-o", "out"), ("compare", file, "-o", "out"), ("compare", "out"):
            equal(sentence_in(words_of(banyan(*command, "--format", form).stdout)), sentence,
                  f"{command[:2]} as {form}")

    reports = ("html", "html", html_text), ("markdown", "md", markdown_text), ("latex", "tex", latex_words)
    for form, name, words_of in reports:
        text("report", "out", "--format", form)
        report = words_of(Path(f"out/report.{name}").read_text(encoding="utf-8"))
        equal(sentence_in(report), sentence, f"the report as {form}")
        check(report.index("The goal is") < report.index("the best first"), "has it before the other lines")

    equal(banyan("compare", "out").returncode, 0, "a missed goal is no error of compare")
    for form in "csv", "json":
        check("The goal" not in text("compare", "out", "--format", form), f"{form} has no sentence")

    edit(file, "value = 0.8", "value = 0.1")
    check("at least 10 %" in one_line(text("compare", file, "-o", "out")),
          "an edited goal applies to the stored runs")
    edit(file, "op = ge", "op = ge\nof = mesh")
    shown = text("run", file, "-o", "out")
    check("The goal" not in shown and " 1 of 1" in shown, "a claim about one variant is only counted", shown)


def growing_latency():
    """The source sends 1 kB to 3 children every 250 ms, so it needs 96 kbit/s."""
    file = scenario(1, 4, ["tree"], "network.upload = 60 kbit/s, 5 Mbit/s", [Goal("latency_p99_ms", "lt", 60000)])
    edit(file, "publications = 5", "publications = 20\nsize = 1 kB\ninterval = 250 ms")
    edit(file, "count = 1", "count = 0")
    done = results_of(file)[0]
    pattern = r"met at 60 kbit/s with a latency that is still growing \(.*; overloaded\); met at 5 Mbit/s \([^;]*\)"
    equal((done.returncode, bool(re.fullmatch(pattern, block_on_goals().lines[""]))), (0, True),
          "an overloaded row meets a goal only so far")


def tune_points_to_compare():
    goal = [Goal("delivery_ratio", "ge", 0.1)]
    for sweep, differ in ("failure.f.count = 0, 2", True), ("network.loss = 0, 1 %", False):
        shown = one_line(text("tune", scenario(1, 4, ["mesh"], sweep, goal), "--fresh", "-j", 1))
        equal("mildest" in shown and "banyan compare" in shown, differ, f"the note of tune with {sweep}")


for study in range(200 if SLOW else 16):
    generated_sweep(study)
check(len(seen) == 4, "the studies have all kinds of verdict", seen)
two_keys()
growing_latency()
one_sentence_everywhere()
tune_points_to_compare()
end()
