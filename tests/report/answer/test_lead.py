# SPDX-License-Identifier: GPL-3.0-or-later
"""In random sweeps, the sentence on the lead has the leaders that a formula gives.

One link carries each publication in its latency plus the time of its upload.  Wide links are the longer ones."""
import random
import re

from answer_reader import places, read
from by_hand import scenario
from lab import SLOW, check, end, equal, run, text

SIZES = [1, 2, 3, 5, 8, 10, 15, 20, 30, 50, 80, 100]  # kB
LINKS = [(5, 2), (20, 4), (60, 10), (120, 100)]  # ms, Mbit/s
SUBJECTS = {"": "Time to 99 %", "[scenario] answer = latency_mean_ms; ": "Mean latency"}


def leader(links, size):
    """Returns "" for a tie, and None if two variants are so close that headers or rounding decide."""
    (best, name), (second, _), *_ = sorted((latency + 8 * size / upload, name)
                                           for name, (latency, upload) in links.items())
    return "" if second == best else name if second > 1.05 * best else None


def stated_leaders(clauses, sizes):
    """Returns a pair of a size and its leader for each time that the clauses cover this size."""
    return sorted((size, name) for name, where in re.findall(r"(link-\d|near|wide) ([^;]*)", clauses)
                  for size in places(where, sorted(sizes)))


def subject():
    return read(text("compare", "out", "--format", "md")).blocks[0]


def check_study(links, sizes, option):
    lines = (option + "[overlay] nodes = 2; [protocol] over = datagram; [workload w] publications = 2; "
             + "".join(f"[variant {name}] network.latency = {latency} ms; network.upload = {upload} Mbit/s; "
                       for name, (latency, upload) in links.items())
             + "[sweep] workload.w.size = " + ", ".join(f"{size} kB" for size in sizes))
    run(scenario(lines), "-j", 1)
    block = subject()

    wanted = [(size, name) for size in sorted(sizes) if (name := leader(links, size))]
    equal((block.title.partition(",")[0], stated_leaders("".join(block.lead).rstrip("."), sizes)),
          (SUBJECTS[option], wanted), lines)
    return len({name for _, name in wanted}) > 1


def many_series():
    """Seven conditions give fourteen series."""
    run(scenario("[overlay] nodes = 2; [protocol] over = datagram; [variant near] network.upload = 2 Mbit/s; "
                 "[variant wide] network.latency = 50 ms; [sweep] workload.w.size = 1 kB, 5 kB, 50 kB; "
                 "workload.w.publications = 1, 2, 3, 4, 5, 6, 7"), "-j", 1)
    block = subject()
    got = [(count, stated_leaders(clauses, [1, 5, 50]))
           for count, clauses in re.findall(r"= (\d): (.*?)\.", *block.lead)]
    equal(got, [(count, [(1, "near"), (5, "near"), (50, "wide")]) for count in "1234567"], "all leads are named")
    equal(block.lines, {}, "which stand in place of so many lines")


def unsorted_means():
    """The table keeps distributions in the order of the file, so neighbors in it need not form a range."""
    run(scenario("[overlay] nodes = 2; [workload w] publications = 200; interval = 5 s; [scenario] replications = 5; "
                 "answer = latency_mean_ms; [variant link-0] network.latency = 5 ms; network.upload = 2 Mbit/s; "
                 "[variant link-1] network.latency = 60 ms; network.upload = 100 Mbit/s; [sweep] workload.w.size = "
                 + ", ".join(f"exponential({size} kB)" for size in (1, 100, 200, 2, 5, 150))
                 + "; [protocol] over = datagram"), "-j", 1)
    sizes = [1, 2, 5, 100, 150, 200]
    equal(stated_leaders(subject().lead[0].rstrip("."), sizes),
          [(size, "link-0" if size < 10 else "link-1") for size in sizes], "a range passes over no other value")


rng = random.Random(1)
changes = 0
for _ in range(200 if SLOW else 20):
    chosen = {f"link-{i}": link for i, link in enumerate(rng.choices(LINKS, k=rng.choice([2, 3, 4])))}
    clear = [size for size in rng.sample(SIZES, 6) if leader(chosen, size) is not None]
    changes += check_study(chosen, clear, rng.choice(list(SUBJECTS)))

check(changes >= 4, f"the lead changes in {changes} studies")
many_series()
unsorted_means()
end()
