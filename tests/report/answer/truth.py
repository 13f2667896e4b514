# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs seeded random scenarios, and checks each sentence of their answers against results.db.

A sentence that matches no template fails.  Means are computed here, from the values of the runs.
SCENARIOS=N sets the number of scenarios."""
import collections
import json
import os
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
LABELS = {
    "nodes reached": "delivery_ratio", "messages per node reached": "all_messages_per_delivery",
    "payload messages per node reached": "messages_per_delivery", "copies per node reached": "copies_per_delivery",
    "latency p99": "latency_p99_ms",
    "latency p50": "latency_p50_ms", "messages": "messages", "hops": "hops_mean", "time to recover": "recovery_ms",
    "publications that reached every node": "atomic_ratio", "longest time to reach all nodes": "reach_all_max_ms",
    "control messages per node per second": "control_per_node_s", "bytes sent per byte delivered": "bytes_per_byte",
}
UNITS = {"%": 0.01, "ms": 1, "s": 1000, "k": 1000, None: 1}
SWEEPS = {
    "network.loss": ["0 %", "2 %", "20 %", "50 %"], "failure.f.fraction": ["0 %", "10 %", "30 %", "60 %"],
    "overlay.degree": ["3", "4", "6", "10"], "protocol.fanout": ["0.5", "1", "3", "6"],
}
VALUE = r"(?:more than |less than )?[\d,.]*\d(?: ± [\d,.]*\d)?(?: (?:%|ms|s|k)\b| %)?(?: \([\d,.]*\d to [\d,.]*\d\))?"
WHO = r"(nodes that are up|nodes|members that are up|members)"
CASES = r" \(?(?:of the ([^()]*?) reached|counting (.*?) of the cases)\)?"
RANGE = r"in (?:no|every) setting|(?:only )?with [^<>]*"
SHARES = {"latency_p99_ms": ("delivery_ratio", 0.99), "latency_p50_ms": ("delivery_ratio", 0.9),
          "hops_mean": ("delivery_ratio", 0.9), "reach_all_max_ms": ("reach_all_share", 1),
          "recovery_ms": ("recovered_share", 1)}
seen = collections.Counter()


def scenario(rng):
    variants = rng.choice([0, 0, 2, 3, 6])
    keys = rng.sample(sorted(SWEEPS)[:4 if not variants else 3], rng.choice([0, 1, 2] if variants else [0, 1, 2, 2]))
    answer = rng.sample(["delivery_ratio", "hops_mean", "messages", "reach_all_max_ms"], rng.choice([0, 0, 0, 2]))
    calm = rng.random() < 0.4
    kinds = ["flood"] if calm else ["flood", "tree", "gossip", "plumtree"]
    lines = ["[scenario]", f"seed = {rng.randrange(1000)}", f"replications = {rng.choice([1, 3])}", "drain = 3 s"]
    lines += [f"answer = {', '.join(answer)}"] if answer else []
    lines += ["[network]", "latency = uniform(5 ms, 60 ms)", f"loss = {rng.choice([0, 0, 5, 35])} %",
              "[overlay]", "kind = random-regular", "nodes = 60", "degree = 6",
              "[protocol]", f"kind = {'gossip' if 'protocol.fanout' in keys else rng.choice(kinds)}",
              "[group fans]", "members = 50 %", "[workload w]", "kind = publish", "publications = 4"]
    lines += ["group = fans"] if rng.random() < 0.2 else []
    lines += ["[failure f]", "kind = crash", "spare = source", f"fraction = {rng.choice([0, 0, 10, 40])} %"]
    for v in range(variants):
        lines += [f"[variant v{v}]", f"protocol.kind = {rng.choice(kinds)}", f"network.jitter = {v * 4} ms"]
    lines += ["[sweep]"] if keys else []
    lines += [f"{key} = {', '.join(rng.sample(SWEEPS[key], 2 if len(keys) > i + 1 else 4))}"
              for i, key in enumerate(keys)]
    return "\n".join(lines) + "\n"


class Results:
    def __init__(self, path, text):
        values = collections.defaultdict(list)
        db = sqlite3.connect(path)
        for variant, point, name, value in db.execute(
                "SELECT variant, point, name, value FROM run JOIN metric ON metric.run = id WHERE value IS NOT NULL"):
            values[variant, point, name].append(value)
        db.close()
        self.means = {key: statistics.fmean(runs) for key, runs in values.items()}
        self.variants = sorted({key[0] for key in values})
        self.points = {key[1]: json.loads(key[1]) for key in values}
        self.quoted = []        # the two sweep points of the last sentence that named two
        self.members = "group = fans" in text
        self.point = next(iter(self.points)) if len(self.points) == 1 else None

    def of(self, metric, point):
        assert point is not None, "the sweep point is not named"
        return {v: self.means[v, point, metric] for v in self.variants if (v, point, metric) in self.means}

    def everywhere(self, metric):
        return [mean for point in self.points for mean in self.of(metric, point).values()]

    def find(self, phrase):
        wanted = dict(setting(part) for part in phrase.split(" and "))
        found = [point for point, values in self.points.items() if values == wanted]
        assert len(found) == 1, f"no sweep point: {phrase}"
        return found[0]

    def check_receivers(self, words, points):
        down = any(up < 1 for point in points for up in self.of("available_mean", point).values())
        assert words == ("members" if self.members else "nodes") + (" that are up" if down else ""), words


def setting(phrase):
    share = re.fullmatch(r"(?:no|([\d.]+) % of the) (messages lost|nodes crashed)", phrase)
    if share:
        assert share[1] != "0", phrase
        return "network.loss" if share[2] == "messages lost" else "failure.f.fraction", float(share[1] or 0) / 100
    key, value = phrase.split(" = ")
    return {"degree": "overlay.degree", "fanout": "protocol.fanout"}[key], float(value)


def check_value(text, mean):
    limit, digits, unit = re.match(r"(more than |less than )?([\d,.]+)(?: ± [\d,.]+)?(?: (%|ms|s|k))?", text).groups()
    said, mean = float(digits.replace(",", "")), round(mean / UNITS[unit], 9)
    step = 10.0 ** -len(digits.partition(".")[2])
    seen["number"] += 1
    if limit:
        assert mean > said if limit == "more than " else mean < said, f"{text} for {mean}"
        return
    assert abs(said - mean) <= step * (1 if unit == "%" else 0.5) + 1e-9, f"{text} for {mean}"
    for border in (50, 90, 95, 99, 100) if unit == "%" else ():
        assert said < border or mean >= border, f"{text} for {mean}"


def check_groups(groups, means, whole=True):
    """`groups` are pairs of a list of names and a value."""
    count = 0
    for names, text in groups:
        more = re.search(r"(\d+) more", names)
        count += len(re.findall(r"v\d", names)) + (int(more[1]) if more else 0)
        for name in re.findall(r"v\d", names):
            check_value(text, means[name])
    assert not whole or count == len(means), "variants are missing"


def values_in(words, values):
    """Returns a function that tells whether `words` cover a sweep point."""
    if words.startswith("in "):
        return lambda point: words == "in every setting"
    found = re.fullmatch(r"(only )?with (up to |at least )?(.*?)(?: or (less|more))?", words)
    only, before, phrase, after = found.groups()
    key, border = setting(phrase)
    assert bool(only) != bool(before or after), words
    less = before == "up to " or after == "less"
    return lambda point: values[point][key] == border if only else (
        values[point][key] <= border if less else values[point][key] >= border)


def check_threshold(results, sentence):
    """Inside the ranges, the lowest mean is the printed one.  Outside, every mean is below 99 %, or below 90 %."""
    found = re.search(rf"(?i:all|at least ([\d.]+) % of the) {WHO}(?: are reached)?", sentence)
    results.check_receivers(found[2], results.points)
    inside, outside, named = [], [], 0
    for clause in (sentence[:found.start()] + sentence[found.end():]).split("; "):
        subject, words = re.fullmatch(rf"(.*?) *({RANGE})", re.sub(r"^[Ww]ith (.*?),", r"<\1>", clause)).groups()
        covers = values_in(words, results.points)
        given = dict([setting(subject[1:-1])]) if subject.startswith("<") else {}
        for variant in re.findall(r"v\d", subject) or results.variants:
            named += 1
            for point, values in results.points.items():
                if given.items() <= values.items():
                    (inside if covers(point) else outside).append(results.means[variant, point, "delivery_ratio"])
    assert named == len(results.variants) or given, "variants are missing"
    assert 0 <= round(min(inside) * 100 - float(found[1]), 9) <= 0.1 if found[1] else min(inside) == 1
    assert any(max(outside) < level <= min(inside) for level in (0.9, 0.99)), "no threshold"


def in_two(sentence):
    """Splits "All nodes are reached, and the latency is 1 ms for a, and 2 ms for b" into two plain sentences."""
    found = re.fullmatch(r"(A[lt][^,;]* are reached)(?:, and the (.*?) (?:is|ranges) (.*)|; (?!the run)(.*))", sentence)
    if not found:
        return [sentence]
    seen["joined"] += 1
    rest = found[4] or f"{found[2]}: {re.sub(r', (?:and )?(?=[0-9]|more than)', '; ', found[3])}"
    return [found[1], re.sub(r"^with ", "With ", rest)]


def check_cases(results, metric, part, cells):
    """Checks the words on the cases that count, and returns `part` without them.  A cell is a variant and a point."""
    found = re.search(CASES, part)
    share, enough = SHARES.get(metric, (None, 0))
    for variant, point in cells:
        mean = results.means.get((variant, point, share), 1)
        if found:
            check_value(found[1] or found[2], mean)
            seen["cases"] += 1
        cut = part.startswith("more than")
        assert cut or bool(found) == (round(mean, 12) < enough), f"{part}: {mean} of the cases count"
    return re.sub(CASES, "", part)


def without_cases(results, metric, part):
    return check_cases(results, metric, part, [(name, results.point) for name in re.findall(r"v\d", part)])


def check_label(results, label, rest, whole):
    label, _, condition = label.partition(" with ")
    results.point = results.find(condition) if condition else results.point
    if found := re.search(CASES, label):
        label, rest = label[:found.start()], rest + found[0]
    metric = LABELS[label.lower()]
    if " in both cases" in rest:
        text = re.sub(CASES, "", rest).removesuffix(" in both cases")
        for point in results.quoted:
            check_value(text, *results.of(metric, point).values())
        return "both"
    if " with " in rest:
        results.quoted = []
        rest = rest.replace(" (the best mean)", "")
        for part in rest.split("; "):
            last = re.sub(CASES, "", part).split(" with ")[1].split(" and ")[-len(next(iter(results.points.values()))):]
            part = check_cases(results, metric, part, [(results.variants[0], results.find(" and ".join(last)))])
            text, phrases = part.split(" with ")
            phrases, size = phrases.split(" and "), len(next(iter(results.points.values())))
            for i in range(0, len(phrases), size):
                results.quoted.append(results.find(" and ".join(phrases[i:i + size])))
                check_value(text, *results.of(metric, results.quoted[-1]).values())
        return "settings"
    means = results.of(metric, results.point) if results.point else {}
    if rest == "no run has a value":
        assert not means
    elif rest.startswith("from "):
        parts = re.split(r" to (?![\d,.]+\))", rest[5:])
        ends = [without_cases(results, metric, part).split(" for ") for part in parts]
        check_groups([(names, text) for text, names in ends], means, whole=False)
        ascending = means[ends[0][1][:2]] < means[ends[1][1][:2]]
        check_value(ends[not ascending][0], min(means.values()))
        check_value(ends[ascending][0], max(means.values()))
        return "range"
    elif " for " in rest:
        parts = [without_cases(results, metric, part) for part in rest.split("; ")]
        check_groups([part.split(" for ")[::-1] for part in parts], means, whole)
    else:
        check_value(check_cases(results, metric, rest, [(results.variants[0], results.point)]), *means.values())
    return "label"


def check_reversal(results, sentence, before):
    metric = LABELS[sentence.partition(":")[0].lower()] if ":" in sentence else "delivery_ratio"
    a, b = re.findall(r"v\d", sentence)
    there, here = results.of(metric, before), results.of(metric, results.point)
    assert (there[a] - there[b]) * (here[a] - here[b]) < 0, "the order is not reversed"
    seen["reversal"] += 1


def check_sentence(results, sentence):
    """Returns the name of the template."""
    if found := re.fullmatch(rf"(?:All|At least ([\d.]+) % of the) {WHO} are reached", sentence):
        least = min(results.everywhere("delivery_ratio"))
        assert 0 <= round(least * 100 - float(found[1]), 9) <= 0.1 if found[1] else least == 1
        results.check_receivers(found[2], results.points)
        return "at least" if found[1] else "all"
    if re.search(rf"(?:are reached|v\d reach(?:es)? (?:all|at least [\d.]+ % of the) {WHO}) (?:{RANGE})", sentence):
        check_threshold(results, sentence)
        return "threshold"
    if re.fullmatch(r"(The difference in .* is not significant|No two \w+ differ .*) with 3 replications|"
                    r"The difference in .* may be chance among so many comparisons|"
                    r"More runs may change this", sentence):
        return "doubt"
    sentence, before, whole = sentence.removesuffix("; the run ended too early"), results.point, True
    if found := re.fullmatch(r"With (.*?), (the order is reversed(?::| in) )?(.*)", sentence):
        results.point, sentence, whole = results.find(found[1]), found[3], not found[2]
        if found[2]:
            check_reversal(results, sentence, before)
    if found := re.fullmatch(r"(.*); no value (for|with) (.*)", sentence):
        sentence = found[1]
        label, _, condition = sentence.partition(":")[0].partition(" with ")
        metric = LABELS[label.lower()] if ":" in sentence else "all_messages_per_delivery"
        results.point = results.find(condition) if condition else results.point
        means = results.of(metric, results.point if found[2] == "for" else results.find(found[3]))
        assert not (set(re.findall(r"v\d", found[3])) & set(means) if found[2] == "for" else means), found[3]
    if found := re.fullmatch(rf"(?i:({VALUE})) of the {WHO} are reached", sentence):
        check_value(found[1].lower(), *results.of("delivery_ratio", results.point).values())
        results.check_receivers(found[2], [results.point])
        return "one"
    if found := re.fullmatch(r"([^:]*): (.*)", sentence):
        return check_label(results, found[1], found[2], whole)
    found = re.search(rf" (?:reach(?:es)?|sends?) ({VALUE}) (of the {WHO}|messages per node reached)", sentence)
    assert found, "no template"
    if found[3]:
        results.check_receivers(found[3], [results.point])
    rest = re.findall(rf"(v\d(?:(?:, | and )(?:v\d|\d+ more))*) ({VALUE})", sentence[found.end():])
    means = results.of("delivery_ratio" if found[3] else "all_messages_per_delivery", results.point)
    check_groups([(sentence[:found.start()], found[1])] + rest, means, whole)
    return "verb"


def check(seed, directory):
    text = scenario(random.Random(seed))
    with open(os.path.join(directory, "s.ini"), "w") as file:
        file.write(text)
    done = subprocess.run([BANYAN, "run", "s.ini", "-o", "r", "--fresh", "-j", "1"], cwd=directory,
                          capture_output=True, encoding="utf-8")
    try:
        assert done.returncode == 0, done.stderr
        results = Results(os.path.join(directory, "r", "results.db"), text)
        answer = done.stdout.split("\n\n")[1].replace("\n", " ")
        for sentence in answer[:-1].split(". "):
            for part in in_two(sentence):
                seen[check_sentence(results, part)] += 1
        assert done.stdout.count("\n") <= 24 or "answer = " in text, "more than 24 lines"
        for part in answer.split(". ") + done.stdout.split("\n\n")[2:3]:
            assert not ("±" in part and re.search(r"\([\d,.]+ to ", part)), "two notations"
    except (AssertionError, KeyError, TypeError, ValueError) as problem:
        print("\n".join("# " + line for line in f"{problem!r}\n{text}{done.stdout}".splitlines()))
        return False
    return True


def main():
    count = int(os.environ.get("SCENARIOS", 1000 if "slow" in sys.argv else 80))
    with tempfile.TemporaryDirectory() as directory:
        for seed in range(1, count + 1):
            print(f"{'ok' if check(seed, directory) else 'not ok'} {seed} - the answer of scenario {seed} is true")
    print(f"# {dict(seen)}")
    templates = ("all", "at least", "threshold", "joined", "one", "label", "range", "settings", "verb", "cases")
    complete = all(seen[name] for name in templates)
    print(f"{'ok' if complete else 'not ok'} {count + 1} - every template was used\n1..{count + 1}")


main()
