# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the default figures of seeded random scenarios in one column.  Each number of the first sentence of the answer
must be in the data of a listed figure, no texts may touch, and no figure may be higher than a page.

SCENARIOS=N sets the number of scenarios.  With EARLIER=PROGRAM, each file that this program writes must be written."""
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
TEXTS = pathlib.Path(__file__).resolve().parent / "texts"
NUMBER = r"(?<![\w.])\d[\d,]*(?:\.\d+)?(?![\w])"
PROTOCOLS = ["flood", "tree", "gossip", "plumtree", "gossipsub", "mesh-pull", "rumour"]
FAILURES = [
    [], ["kind = crash", "fraction = 20 %", "spare = source"],
    ["kind = crash", "fraction = 30 %", "at = 4.2 s", "spare = source"],
    ["kind = partition", "at = 3.2 s", "until = 4.7 s"], ["kind = loss", "loss = 30 %", "at = 3.2 s", "until = 4.7 s"],
    ["kind = churn", "session = exponential(8 s)", "downtime = exponential(2 s)", "at = 3 s", "spare = source"],
]
SWEEPS = [[], [], [], ["network.loss = 0 %, 5 %, 25 %"], ["overlay.nodes = 16, 24, 48"],
          ["network.loss = 2 %, 20 %", "overlay.degree = 4, 6, 8"]]


def queue(rng):
    return ["duration = 6 s", "[network]", "latency = 2 ms", "[overlay]", "kind = star", "nodes = 2",
            "[process shop]", "node = 0", "[process clerk]", "node = 1", "[queue orders]", "node = 0",
            "[producer selling]", "processes = shop", "to = orders", "count = 60", "arrivals = exponential(50 ms)",
            "[consumer office]", "processes = clerk", "from = orders", "mode = get",
            f"service-time = exponential({rng.choice([20, 150])} ms)",
            *rng.choice([[], ["[sweep]", "producer.selling.arrivals = exponential(30 ms), exponential(80 ms)"]])]


def multicast(rng):
    sweep, failure = rng.choice(SWEEPS), rng.choice(FAILURES)
    lines = ["drain = 2 s", *rng.choice([[], [], ["deadline = 150 ms"]]),
             *rng.choice([[], [], [], ["answer = latency_p99_ms, hops_mean"], ["answer = bytes"]]),
             "[network]", "latency = uniform(5 ms, 60 ms)", f"loss = {rng.choice([0, 0, 3])} %",
             *rng.choice([[], [], ["upload = 200 kbit/s"]]),
             "[overlay]", "kind = random-regular", "nodes = 24", "degree = 6",
             "[workload w]", "kind = publish", "start = 2 s", "publications = 8", "interval = 500 ms",
             *rng.choice([[], [], [], ["[nodes slow]", "members = 30 %", "network.access = 40 ms"]]),
             *(["[failure f]", *failure] if failure else []), *(["[sweep]", *sweep] if sweep else [])]
    for kind in rng.sample(PROTOCOLS, rng.choice([1, 2, 3] if sweep else [1, 2, 3, 7])):
        lines += [f"[variant {kind}]", f"protocol.kind = {kind}"]
        lines += ["protocol.fanout = 2"] if kind == "gossip" else []
    return lines


def scenario(number):
    rng = random.Random(number)
    body = queue(rng) if number % 10 == 4 else multicast(rng)
    return "\n".join(["[scenario]", f"seed = {number}", f"replications = {rng.choice([1, 3, 3])}", *body]) + "\n"


def numbers_of(text):
    return [found.replace(",", "") for found in re.findall(NUMBER, text)]


def is_among(number, values, sentence):
    """True if a value has these digits, in this unit or in one that is 1,000 times as large or small.  The upper end of
    an interval is rounded up."""
    step = 10.0 ** -len(number.partition(".")[2])
    below = step if f" to {number})" in sentence.replace(",", "") else 0.5001 * step
    return any(-below <= value * factor - float(number) < step for value in values for factor in (1, 1e3, 1e-3))


def faults_of(text, work):
    def call(*command):
        done = subprocess.run(command, cwd=work, capture_output=True, text=True, check=False)
        assert not done.returncode, done.stdout + done.stderr
        return done.stdout

    (work / "s.ini").write_text(text)
    answer = " ".join(call(BANYAN, "run", "s.ini", "-j", "1").split("\n\n")[1].split())
    sentence = re.split(r"(?<=\.) (?=[A-Za-z])", answer)[0]
    figures = [work / path for path in call(BANYAN, "plot", "s.ini", "--columns", "1").split()]
    assert 0 < len(figures) <= 6, f"{len(figures)} figures are listed"
    call(TEXTS, *figures)
    values = []
    for figure in figures:
        labels = (figure.parent / "data" / f"{figure.stem}.labels.tsv").read_text()
        height = float(re.search(r"^height\t\t\t(\S+)", labels, re.M)[1])
        assert height <= 210, f"{figure.name} is {height} mm high"
        if figure.stem != "overlay" and not figure.stem.startswith("sequence"):
            values += map(float, numbers_of((figure.parent / "data" / f"{figure.stem}.tsv").read_text()))
    results = re.sub(r"the deadline of \S+ \w+", "", sentence)       # this number is no result
    lacking = [number for number in numbers_of(results) if not is_among(number, values, results)]
    assert not lacking, f"{lacking} of '{sentence}' are in none of {[figure.stem for figure in figures]}"
    if earlier := os.environ.get("EARLIER"):
        call(earlier, "run", "s.ini", "-j", "1", "-o", "then")
        names = {os.path.basename(path) for path in call(earlier, "plot", "then").split()}
        lost = names - {path.name for path in figures[0].parent.iterdir()}
        assert not lost, f"{lost} are no longer written"


def main():
    count = int(os.environ.get("SCENARIOS", "100" if "slow" in sys.argv else "5"))
    for number in range(count):
        with tempfile.TemporaryDirectory() as work:
            try:
                faults_of(scenario(number), pathlib.Path(work))
                print("ok", number + 1, "- scenario", number, flush=True)
            except AssertionError as fault:
                print("# " + str(fault).replace("\n", "\n# "))
                print("not ok", number + 1, "- scenario", number, flush=True)
    print(f"1..{count}")


if __name__ == "__main__":
    main()
