#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer says what the last columns of `compare` say, and nothing else.  It stands in all formats for people."""
import collections
import random
import re
import shutil
from pathlib import Path

from by_hand import scenario
from document_reader import html_text, latex_text, markdown_paragraphs, markdown_tables, markdown_text, one_line
from lab import SLOW, check, end, equal, run, text

# ---- the tables.  A claim is (subject, verdict, number of rows).
SUBJECTS = {"in time": "Deliveries that arrive", "ratio": "Delivery ratio", "latency": "Latency", "cost": "Bytes sent",
            "interruption": "Interruption"}


def verdict_of(cell, base, other):
    """Takes the names and times out of a cell of a last column."""
    words = cell.replace(other, "ahead").replace(base, "behind")
    return re.sub(r" up to .*, then", ",", words)


def claims_of_tables(document, base, other):
    claims = collections.Counter()
    for title, block in re.findall(r"^(.+)\n\n((?:\|.*\n)+)", document, re.M):
        subject, = (name for name, start in SUBJECTS.items() if markdown_text(title).startswith(start))
        table, = markdown_tables(block)
        column = table.headings.index("variant") if "variant" in table.headings else None
        for row in table.rows:
            if column is None or row[column] == other:
                claims[subject, verdict_of(row[-1], base, other)] += 1
    return claims


# ---- the sentence
PERIOD = r"(?: during the failure| from \S+ \w+ on| over the whole stream)?"
POINTS = r"(?: \(at (\d+) of \d+ points(.*?)\))?"
LEADS = [("speed", "is", "faster", "slower", ""),
         ("in time", "delivers", "more", "less", " in time(?! for| depending)"),
         ("ratio", "delivers", "more", "less", "(?! in time| or less)"),
         ("latency", "has", "a lower", "a higher", " 99th percentile of latency"),
         ("cost", "sends", "fewer", "more", " bytes per byte delivered"),
         ("interruption", "has", "a shorter", "a longer", " interruption")]
NOUNS = {"ratio": "delivery ratio", "speed": "(?<!of )latency", "latency": "99th percentile of latency",
         "in time": "share of deliveries in time", "cost": "cost in bytes", "interruption": "interruption"}
SIDES = {"more": "ahead", "less": "behind"}
CHANGES = [(r"(more|less) in time for (?:limits up to \S+ \w+|short limits) but (more|less) for longer ones", "{}, {}"),
           (r"(more|less) in time for (?:limits up to \S+ \w+\b|short limits)(?! but)", "{}, unclear"),
           (r"(more|less) in time for (?:limits above \S+ \w+|long limits)", "unclear, {}"),
           ("more or less in time depending on the limit", "depends on the limit")]


def lead_claims(words, points):
    for subject, verb, ahead, behind, rest in LEADS:
        # The second half of "is faster (…) but slower (…)" gets its own verb.
        words = re.sub(rf"({verb} {ahead}({rest}){PERIOD}(?: so far)? \([^)]*\) but ){behind}(?: one)?",
                       rf"\1{verb} {behind}\2", words)
        pattern = rf"(probably )?\b{verb}( probably)? ({ahead}|{behind}){rest}{PERIOD}( so far)?{POINTS}"
        for before, after, side, so_far, count, others in re.findall(pattern, words):
            side = "ahead" if side == ahead else "behind"
            yield subject, f"{'probably ' if before or after else ''}{side}{so_far}", int(count or points)
            for probably, provisional, more in re.findall(r", (probably )?(so far )?at (\d+) more", others):
                yield subject, f"{probably}{side} {provisional}".strip(), int(more)

    for pattern, verdict in CHANGES:
        for found in re.finditer(f"delivers {pattern}{POINTS}", words):
            *sides, count, _ = found.groups()
            yield "in time", verdict.format(*map(SIDES.get, sides)), int(count or points)


def noun_claims(words, points):
    for pattern, verdict in (("differences? in ([^;]*)", "unclear"), ("has the same ([^;]*)", "neither"),
                             ("; ([^;]*) could not be compared", "not comparable"),
                             ("could not be compared in (.*)", "not comparable")):
        for nouns in re.findall(pattern, words):
            for subject, noun in NOUNS.items():
                for count, _ in re.findall(noun + PERIOD + POINTS, nouns):
                    yield subject, verdict, int(count or points)


def claims_of_sentence(words, points, subjects):
    """A claim on the speed stands for each table on it.  A metric that is equal in all rows has no table."""
    claims = collections.Counter()
    for subject, verdict, count in (*lead_claims(words, points), *noun_claims(words, points)):
        for one in {"latency", "in time"} & subjects if subject == "speed" else {subject} & subjects:
            claims[one, verdict] += count
        if verdict != "neither" and subject not in {*subjects, "speed"}:
            claims[subject, "has no table"] += 1
    return claims


# ---- generated studies
DESIGNS = ["overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree",
           "overlay.kind = kary-tree; overlay.arity = 8; protocol.kind = tree",
           "overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree; protocol.repair = grandparent",
           "overlay.kind = random-regular; overlay.degree = 4", "overlay.kind = random-regular; overlay.degree = 5",
           "overlay.kind = random-regular; overlay.degree = 8; protocol.kind = gossip; protocol.fanout = 2",
           "overlay.kind = random-regular; overlay.degree = 4; protocol.kind = plumtree", "overlay.kind = star"]
CONDITIONS = [("", 1), ("[network] loss = 5 %; ", 1), ("[sweep] network.loss = 0 %, 2 %, 5 %, 100 %; ", 4),
              ("[failure f] kind = crash; at = 0 s; [sweep] failure.f.fraction = 0 %, 10 %, 20 %, 30 %, 40 %; ", 5),
              ("[failure f] kind = crash; at = 0.55 s; fraction = 20 %; ", 1),
              ("[failure f] kind = crash; at = 0.55 s; [sweep] failure.f.fraction = 10 %, 20 %, 30 %; ", 3),
              ("[sweep] network.upload = 200 kbit/s, 1 Mbit/s, 10 Mbit/s; ", 3)]
NAMES = ["first-design", "second-design", "third-design"]
BASE = "[network] latency = uniform(10 ms, 100 ms); [overlay] nodes = 24; [workload w] interval = 100 ms; "


def answers(document):
    return [line for line in markdown_paragraphs(document) if line.startswith("Compared with")]


def random_study(rng):
    names = NAMES[:rng.choice([2, 3])]
    conditions, points = rng.choice(CONDITIONS)
    lines = (f"[scenario] replications = {rng.choice([1, 3, 5, 8])}; seed = {rng.randrange(1000)}; " + BASE + conditions
             + "".join(f"[variant {name}] {rng.choice(DESIGNS)}; " for name in names))
    return lines, names, points


def check_study(lines, names, points, seen):
    shutil.rmtree("study", ignore_errors=True)
    document = text("compare", scenario(lines), "-o", "study", "--format", "md")
    sentences = answers(document)
    problems = [] if markdown_paragraphs(document)[1 - len(names):] == sentences else ["the answer is not at the end"]

    for name, sentence in zip(names[1:], sentences):
        tables = claims_of_tables(document, names[0], name)
        said = claims_of_sentence(sentence, points, {subject for subject, _ in tables})
        seen.update(verdict for _, verdict in tables)

        # Rows without any difference are mentioned only if there are no others.
        tables -= collections.Counter({key: count for key, count in tables.items()
                                       if key[1] == "neither" and count < points})
        if said != tables or not sentence.startswith(f"Compared with {names[0]}, {name} "):
            problems.append(f"only in the tables: {tables - said}; only in the sentence: {said - tables}")
    check(not problems, f"the answer agrees with the last columns: {lines}", f"{problems}\n{document}")


def generated():
    rng, seen = random.Random(1), collections.Counter()
    for _ in range(300 if SLOW else 24):
        check_study(*random_study(rng), seen)

    # All nodes of a chain miss 3 s, or its last one misses the rest of the stream.
    check_study("[scenario] replications = 6; [overlay] nodes = 5; [failure f] kind = crash; at = 5.5 s; "
                f"[variant {NAMES[0]}] failure.f.nodes = 1; failure.f.recover-after = 3 s; "
                f"[variant {NAMES[1]}] failure.f.nodes = 3", NAMES[:2], 1, seen)

    wanted = {"ahead", "behind", "unclear", "neither", "not comparable", "ahead so far"}
    rare = {"probably ahead", "probably behind", "ahead, behind", "behind, ahead"}
    check(wanted | (rare if SLOW else set()) <= set(seen), f"the studies have all kinds of verdicts: {dict(seen)}")


# ---- by hand: a chain of three nodes needs two hops, a triangle one, but twice the messages
def formats():
    label = r"<b>*x*</b> & \emph{y} $z$ 5%_"
    run(scenario(f"[scenario] replications = 6; [variant chain] [variant ring] overlay.kind = ring; label = {label}"
                 .replace("[variant chain]", "[variant chain] overlay.kind = chain;")), "-j", 1)
    wanted = (f"Compared with chain, {label} is faster, sends more bytes per byte delivered, and has the same "
              "delivery ratio.")

    def report(form):
        return Path(text("report", "out", "--format", form).strip()).read_text(encoding="utf-8")

    check(one_line(text("compare", "out").partition("Next:")[0]).endswith(wanted), "the screen ends with the answer",
          text("compare", "out"))
    equal(answers(text("compare", "out", "--format", "md")), [wanted], "and so does Markdown")
    equal(markdown_paragraphs(report("md").partition("## Results")[2])[0], wanted,
          "the results of a report begin with it")

    opening = re.search(r'id="section-results">.*?<p>(.*?)</p>', report("html"), re.S)[1]
    check(html_text(opening) == wanted and "<b>" not in opening, "also in HTML, where a label stays text", opening)
    for latex in text("compare", "out", "--format", "tex"), report("tex"):
        line = re.search("Compared with.*", latex)[0]
        check(latex_text(line).endswith(wanted.partition(label)[2]) and not re.search(r"\\emph|(?<!\\)[$%&_]", line),
              "and in LaTeX", line)

    for form in "csv", "json":
        check("Compared" not in text("compare", "out", "--format", form), f"{form} has no sentence")
    equal(answers(text("compare", "out", "--format", "md", "--against", "ring", "--metric", "hops_max")),
          [f'Compared with {label}, chain has a higher value of "maximum hops in a run".'],
          "it follows --against and --metric")

    run(scenario("[sweep] overlay.nodes = 3, 4"), "-j", 1)
    check("Compared with" not in text("compare", "out") + report("md"), "a sweep without variants has no answer")


def compared(lines):
    """Returns the output of `compare`, and its answer."""
    run(scenario(lines), "-j", 1)
    document = text("compare", "out", "--format", "md")
    answer, = answers(document)
    return one_line(markdown_text(document)), one_line(answer)


def faster_needs_lower_latencies():
    star = "[scenario] replications = 6; [overlay] kind = star; nodes = 9; "
    cut = "[failure f] kind = link-cut; links = 0-1; at = 0 s; "
    whole = "[variant whole] failure.f.at = 1 h; "
    cases = (
        ("fewer misses at the same latency", f"{star}{cut}[variant cut] {whole}", "delivers more in time"),
        ("more misses", f"{star}{cut}{whole}[variant cut]", "delivers less in time"),
        ("fewer misses and a lower latency", f"{star}{cut}[variant cut] {whole}network.latency = 5 ms", "is faster"),
        ("a lower latency by chance",
         f"{star}{cut}[network] latency = uniform(10 ms, 11 ms); [variant cut] {whole}link.0-1.latency = 1 ms; "
         "network.jitter = uniform(0 ms, 0.01 ms)", "delivers more in time"),
        ("a lower 99th percentile with a higher median",
         f"{star}[variant one-far] link.0-1.latency = 50 ms; [variant even] network.latency = 20 ms",
         "has a lower 99th percentile of latency"))
    for what, lines, wanted in cases:
        _, answer = compared(lines)
        check(wanted in answer and bool(re.search("faster|slower", answer)) == (wanted == "is faster"),
              f"{what}: {wanted}", answer)


def missing_ratios_are_not_compared():
    for victims in "nodes = 0", "fraction = 100 %":
        _, answer = compared(f"[failure f] kind = crash; {victims}; at = 0 s; [variant flood] "
                             "[variant tree] protocol.kind = tree")
        check(answer.endswith("the delivery ratio could not be compared."), f"a crash with {victims}", answer)

    _, answer = compared("[failure f] kind = crash; nodes = 0; at = 4.5 s; [variant flood] "
                         "[variant tree] protocol.kind = tree")
    check(re.search("; the delivery ratio from [0-9.]+ s on .*could not be compared", answer),
          "a crash of the source in mid-stream leaves no ratio for its period", answer)


def equal_runs_prove_no_equality():
    """One crash never divides a ring.  An unseen one would cost at least one of 8 receivers in 3.69 of 10 runs."""
    ring = ("[scenario] replications = 10; [overlay] kind = ring; nodes = 10; [variant ring] "
            "[variant complete] overlay.kind = complete; [failure f] kind = crash; at = 0 s; ")
    document, answer = compared(ring + "count = 1")
    lowest = re.search(r"no difference in .delivery ratio.*? interval is ([\d.]+) to 100", document)
    check(lowest and float(lowest[1]) <= 100 * (1 - 0.369 / 8) + 0.05, "a random crash leaves an interval", document)
    check("same delivery ratio in these runs" in answer, "and the answer speaks only of these runs", answer)

    document, answer = compared(ring + "nodes = 1")
    check("same delivery ratio" in answer and "these runs" not in answer and "More runs" not in document,
          "a named crash leaves no doubt", document)

    document, _ = compared("[failure f] kind = crash; nodes = 1; at = 4.5 s; [variant flood] "
                           "[variant tree] protocol.kind = tree")
    check("it is >" not in document and "Still growing" in document, "equal lower bounds keep their note", document)


generated()
formats()
faster_needs_lower_latencies()
missing_ratios_are_not_compared()
equal_runs_prove_no_equality()
end()
