# SPDX-License-Identifier: GPL-3.0-or-later
"""In random sweeps, the sentence on the lead gives every point once, with the leaders that a formula gives.

One link carries each publication in its latency plus the time of its upload.  Wide links are the longer ones."""
import random
import re

from answer_reader import read
from by_hand import scenario
from lab import SLOW, check, end, equal, run, text

SIZES = [1, 2, 3, 5, 8, 10, 15, 20, 30, 50, 80, 100]  # kB
LINKS = [(5, 2), (20, 4), (60, 10), (120, 100)]  # ms, Mbit/s
SUBJECTS = {"": "speed", "[scenario] answer = latency_mean_ms; ": '"mean latency"'}


def leaders(links, size):
    """Returns None if a variant is so near the margin of 5 % that headers or rounding decide."""
    times = {name: latency + 8 * size / upload for name, (latency, upload) in links.items()}
    ratios = {name: time / min(times.values()) for name, time in times.items()}
    if any(1.02 < ratio < 1.08 for ratio in ratios.values()):
        return None
    level = {name for name, ratio in ratios.items() if ratio < 1.05}
    return level if len(level) < len(links) else set()


def stated_leaders(sentence, sizes):
    """Returns a pair of a size and its leaders for each time that the sentence covers this size."""
    pairs = []
    for clause in sentence.split("; "):
        names, places = clause.split(" at ")
        for first, last in re.findall(r"(\d+) kB(?: to (\d+) kB)?", places):
            pairs += [(size, set(re.findall(r"link-\d", names))) for size in sizes
                      if int(first) <= size <= int(last or first)]
    return sorted(pairs, key=lambda pair: pair[0])


def answer_text():
    return read(text("compare", "out", "--format", "md")).text


def check_study(links, sizes, option):
    lines = (option + "[overlay] nodes = 2; [workload w] publications = 2; "
             + "".join(f"[variant {name}] network.latency = {latency} ms; network.upload = {upload} Mbit/s; "
                       for name, (latency, upload) in links.items())
             + "[sweep] workload.w.size = " + ", ".join(f"{size} kB" for size in sizes))
    run(scenario(lines), "-j", 1)
    found = re.search(r"The lead in (.*?) changes .*?\): (.*?)\. With", answer_text())

    wanted = [(size, leaders(links, size)) for size in sorted(sizes)]
    named = [names for _, names in wanted if names]
    changes = bool(named) and not set.intersection(*named)
    got = (SUBJECTS[option] in found[1], stated_leaders(found[2], sizes)) if found else None
    equal(got, (True, wanted) if changes else None, lines)
    return changes


def many_points():
    """With two keys there are no ranges, so the list of points is long."""
    run(scenario("[overlay] nodes = 2; [variant near] network.upload = 2 Mbit/s; "
                 "[variant wide] network.latency = 50 ms; [sweep] workload.w.size = 1 kB, 10 kB, 50 kB; "
                 "workload.w.publications = 1, 2, 3, 4, 5, 6, 7"), "-j", 1)
    sentence = re.search(r"The lead .*?\): (.*?)\. With", answer_text())[1]
    got = [(clause.split()[0], re.findall(r"(\d+) kB / (\d)", clause)) for clause in sentence.split("; ")]
    equal(got, [(name, [(size, count) for count in "1234567"])
                for name, size in (("near", "1"), ("wide", "50"), ("no", "10"))], "no list of points is cut short")


def unsorted_means():
    """The table keeps distributions in the order of the file, so neighbors in it need not form a range."""
    run(scenario("[overlay] nodes = 2; [workload w] publications = 200; interval = 5 s; "
                 "[variant link-0] network.latency = 5 ms; network.upload = 2 Mbit/s; "
                 "[variant link-1] network.latency = 60 ms; network.upload = 100 Mbit/s; [sweep] workload.w.size = "
                 + ", ".join(f"exponential({size} kB)" for size in (1, 100, 200, 2, 5, 150))), "-j", 1)
    sentence = re.search(r"The lead .*?\): (.*?)\. With", answer_text())[1]
    sizes = [1, 2, 5, 100, 150, 200]
    equal(stated_leaders(sentence, sizes), [(size, {"link-0" if size < 10 else "link-1"}) for size in sizes],
          "a range passes over no other value")


rng = random.Random(1)
sentences = 0
for _ in range(200 if SLOW else 20):
    chosen = {f"link-{i}": link for i, link in enumerate(rng.choices(LINKS, k=rng.choice([2, 3, 4])))}
    clear = [size for size in rng.sample(SIZES, 6) if leaders(chosen, size) is not None]
    sentences += check_study(chosen, clear, rng.choice(list(SUBJECTS)))

check(sentences >= 10, f"{sentences} studies have a sentence")
many_points()
unsorted_means()
end()
