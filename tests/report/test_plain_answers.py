# SPDX-License-Identifier: GPL-3.0-or-later
"""What the screens say about equal runs, rare failures, lower bounds, crossovers, written keys and the source."""
import re
import shutil
from math import isclose

from document_reader import INTERVAL, markdown_tables
from lab import ask, banyan, check, end, equal, text, write

RANDOM = "[network]; latency = uniform(10 ms, 100 ms)"
FIXED = "[network]; latency = 10 ms"
TREE = "[overlay]; kind = kary-tree; arity = 2; nodes = 15; [protocol]; kind = tree"
ONE = "[workload w]; kind = publish; publications = 1"
EQUAL = r"(?!exact)[a-z ]+"      # words in place of an interval
PRINTED_INTERVAL = r"\d\.\d+ to \d"
STREAM = "[workload w]; kind = publish; publications = 10; interval = 500 ms"


def said(scenario, *words, command="run"):
    """Returns the exit status, and all output in one line."""
    runs = "" if "replications =" in scenario else "replications = 10; "
    write("s.ini", f"[scenario]; {runs}{scenario}\n".replace("; ", "\n"))
    shutil.rmtree("out", ignore_errors=True)
    done = banyan(command, "s.ini", "-o", "out", *words)
    return done.returncode, " ".join((done.stdout + done.stderr).replace("─", "").split())


def shows(what, pattern, outcome, never=None):
    status, screen = outcome
    check(status == 0 and re.search(pattern, screen) and not (never and re.search(never, screen)), what, outcome)


def equal_runs():
    """Node 1 has 6 of the 13 other receivers below it."""
    shows("equal runs print no interval", rf" 53\.8 {EQUAL}",
          said(f"{RANDOM}; {TREE}; {ONE}; [failure f]; kind = crash; nodes = 1"), never=PRINTED_INTERVAL)
    shows("nor a bound", rf" 100\.0 {EQUAL}", said(f"{RANDOM}; {TREE}; {ONE}"), never=r"97\.3")
    shows("also in the long table", rf"delivery_ratio: .* 100\.0 {EQUAL}",
          said(f"{RANDOM}; {TREE}; {ONE}", "--metric", "delivery_ratio"))

    chain = f"{FIXED}; upload = 100 Mbit/s; [overlay]; kind = chain; nodes = 6; [protocol]; kind = tree"
    shows("a queue that cannot lose anything gets no interval", r" 100\.0 exact ", said(f"{chain}; {ONE}"),
          never=PRINTED_INTERVAL)
    shows("unless two senders can meet in it", rf" 100\.0 {EQUAL}", said(f"{chain}; {STREAM}; source = 0, 4"))

    write("links.csv", "from,to,latency\na,b,5\na,c,8\nb,d,12\nb,e,15\nc,f,4\nc,g,9\nd,e,3\ne,g,20\nf,g,6\n")
    shows("latencies from a file leave nothing to chance", r" 100\.0 \(exact\) ",
          said("[network]; latency = link(latency, ms); [overlay]; kind = file; path = links.csv; "
               f"[protocol]; kind = flood; {STREAM}; [failure f]; kind = crash; nodes = b; at = 2.2 s"),
          never=PRINTED_INTERVAL)
    shows("a cell without a number says why", rf" 0\.0 {EQUAL} no delivery",
          said(f"{FIXED}; loss = 100 %; {TREE}; {ONE}"), never="–")

    marks = [line.split()[0] for line in text("explain", "summary").partition("\nMarks\n")[2].splitlines()
             if line[:3].strip()]
    equal(sorted(marks), sorted("*>!"), "three marks have one meaning each")


def rare_failures():
    star = f"{FIXED}; loss = 1 %; [overlay]; kind = star; nodes = 21; [protocol]; kind = flood; {STREAM}"
    shows("the crash of a named leaf is not rare", "",
          said(f"{star}; [failure f]; kind = crash; nodes = 20", "--strict", "--format", "none"), never="replications")
    shows("a line names the variants that meet a goal and need more runs",
          '"tree"',
          said(f"{RANDOM}; {ONE}; [overlay]; nodes = 121; [failure f]; kind = crash; count = 1; "
               "[variant tree]; overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree; "
               "[variant star]; overlay.kind = star; protocol.kind = tree; "
               "[expect most]; metric = delivery_ratio; op = ge; value = 50 %"), never='"star"')
    compared = banyan("compare", "out")
    check("replications" not in compared.stderr, "compare does not repeat it on standard error", compared)


def no_delivery_by_chance():
    """With this seed the hub is down in all runs.  It survives one in ten."""
    shows("runs without any delivery claim no certainty", r" 0\.0 0 to \d",
          said(f"seed = 8; {FIXED}; [overlay]; kind = star; nodes = 201; [protocol]; kind = flood; {ONE}; source = 1; "
               "[failure c]; kind = crash; fraction = 90 %", "--strict"), never="exact")


def what_is_judged():
    crash = f"{RANDOM}; {TREE}; {STREAM}; [failure c]; kind = crash"
    status, screen = said(f"precision = 3 %; {crash}; count = 2; at = 3.9 s")
    low, high = map(float, re.search(r"\((\d+\.\d) to (\d+\.\d)\)", screen).groups())
    check(status == 0 and high - low <= 6.2, "precision applies to the printed interval, apart from rounding", screen)

    for metric in "latency_p50_ms", "all_messages_per_delivery":
        said(f"answer = {metric}; {RANDOM}; loss = 10 %; {TREE}; {ONE}")
        row, = markdown_tables(text("run", "s.ini", "-o", "out", "--format", "md"))[0].rows
        check(len(row) == 4 and INTERVAL.fullmatch(row[-1]), f"answer gives {metric} an interval", row)

    costly = f"answer = all_messages_per_delivery; {RANDOM}; {TREE}; {STREAM}"
    _, alone = said(costly.replace(RANDOM, f"{RANDOM}; loss = 20 %"))
    widest = re.search(r"1\.\d\d to 1\.\d\d", alone)[0]
    shows("a crowded table keeps them", f"20 % a-long-name .* {widest}",
          said(f"{costly}; [variant a-long-name]; [variant other]; [sweep]; network.loss = 1 %, 20 %"))


def lower_bounds():
    gap = (f"replications = 2; {FIXED}; [overlay]; kind = chain; nodes = 3; [protocol]; kind = tree; {STREAM}; "
           "[failure f]; kind = crash; nodes = 1; at = 3.7 s; [expect gap]; metric = delivery_gap_max_ms")
    shows("a lower bound proves no upper limit", r"\[expect gap\] is met, but not proven.*lower bound",
          said(f"{gap}; op = le; value = 5000"))
    shows("nor does it in tune", r" >\d+ .*\[expect gap\] is met, but not proven.*lower bound",
          said(f"{gap}; op = le; value = 5000", "--minimize", "messages", command="tune"))
    shows("or in choose", r'"mesh-pull" is cheaper, but not proven.*lower bound',
          said(f"{gap}; op = le; value = 5000; [expect most]; metric = delivery_ratio_stayed; op = ge; value = 50 %",
               command="choose"))
    shows("no delivery ratio can exceed 100 %", r"from 1 % to 100 % e \(%\) >[\d.]+ met",
          said(f"drain = 15 ms; {FIXED}; {TREE}; {ONE}; [expect e]; metric = delivery_ratio; op = within; "
               "value = 1 % .. 100 %"), never="not proven")
    shows("a lower bound proves a lower limit", " 1 of 1", said(f"{gap}; op = ge; value = 100"), never="not proven")


def rounding():
    crash = f"seed = 7; replications = 3; {RANDOM}; {TREE}; {STREAM}; [failure c]; kind = crash; count = 1; at = 4.4 s"
    shows("a long table does not round 418 of 420 deliveries up", r" 99\.5 \S+ to ",
          said(crash, "--metric", "delivery_ratio"))

    _, screen = said(f"replications-max = 3; {crash}; [expect e]; metric = delivery_ratio; op = ge; value = 99.9 %",
                     command="tune")
    check(" 99.5 " in screen, "nor does tune", screen)


def incomplete_pairs():
    """Half of the runs of b deliver nothing, so they have no latency."""
    scenario = (f"{RANDOM}; [overlay]; kind = chain; nodes = 3; [protocol]; kind = tree; {ONE}; [variant a]; "
                "[variant b]; network.loss = 50 %")
    _, screen = said(scenario, "--metric", "latency_p99_ms", "--format", "json", command="compare")
    found, = ask("compare", "out", "--metric", "latency_p99_ms")["comparisons"]
    check(1 < found["n"] < 10 and isclose(found["mean"] - found["mean_against"], found["difference"]),
          "the means beside a difference cover its pairs", screen)

    screen = " ".join(text("compare", "out", "--metric", "latency_p99_ms").split())
    mean = ask("run", "s.ini", "-o", "out")["variants"][0]["metrics"]["latency_p99_ms"]["mean"]
    check(re.search(rf" {mean:.3g} [\d.]+\* [^+−]", screen), "the screen has the mean of all runs, and no difference",
          screen)


def differences():
    lossy = f"replications = 4; {FIXED}; {TREE}; {ONE}; [variant a]; [variant b]; network.loss"
    for command in "compare", "run":
        shows(f"{command} says why a value is missing", "no delivery",
              said(f"{lossy} = 100 %", "--metric", "latency_p99_ms", command=command), never="–")

    # The chain needs 14 hops and the ring 7; the trees need 3 and 2.
    shapes = (f"replications = 1; {FIXED}; {ONE}; [overlay]; nodes = 15; [protocol]; kind = flood; [variant chain]; "
              "overlay.kind = chain; [variant ring]; overlay.kind = ring; [variant tree]; overlay.kind = kary-tree; "
              "[sweep]; overlay.arity = 2, 4")
    shows("rows that a swept key does not concern appear once",
          r" 2 tree 30\.0 140 −110\.0 \D*4 tree 20\.0 140 −120\.0 \D*any ring 70\.0 140 −70\.0 \D*$",
          said(shapes, "--metric", "latency_max_ms", command="compare"))
    shows("and stand together", r" any ring 70\.0 140 −70\.0 \D*mesh 10\.0 140 −130\.0 ",
          said(f"{shapes}; [variant mesh]; overlay.kind = complete", "--metric", "latency_max_ms", command="compare"))
    shows("unless it concerns the baseline", r" 2 chain 140 30\.0 \+110\.0 .* 4 chain 140 20\.0 \+120\.0 ",
          said(shapes, "--metric", "latency_max_ms", "--against", "tree", command="compare"))


def missing_value():
    shows("tune says why a cost is unknown", "100 % no delivery cost unknown",
          said(f"{FIXED}; {TREE}; {ONE}; [sweep]; network.loss = 0 %, 100 %; [expect e]; metric = delivery_ratio; "
               "op = ge; value = 0", "--minimize", "latency_p99_ms", command="tune"), never="–")

    said(f"replications = 2; {FIXED}; {TREE}; {STREAM}; [failure f]; kind = crash; fraction = 100 %; at = 2 s")
    ratio = ask("run", "s.ini", "-o", "out")["variants"][0]["metrics"]["delivery_ratio_failure"]
    equal((ratio["mean"], ratio.get("pooled", "absent")), (None, None), "a ratio without a value keeps all its fields")

    shows("failures of different lengths share their window", r"1 s 80\.0 \(exact\) 80\.0 .* 2 s 60\.0 \(exact\) ",
          said(f"replications = 1; {FIXED}; {TREE}; {STREAM}; [failure f]; kind = crash; nodes = 0; at = 1.2 s; "
               "[sweep]; failure.f.recover-after = 1 s, 2 s"))


def crossover():
    """Two hops of the tree take as long as the one of the star."""
    shows("a crossover at a tie names that point", r" nodes = 7\.",
          said(f"replications = 2; {FIXED}; [protocol]; kind = tree; {ONE}; [variant star]; overlay.kind = star; "
               "network.latency = 20 ms; [variant tree]; overlay.kind = kary-tree; overlay.arity = 2; "
               "[sweep]; overlay.nodes = 3, 7, 255", "--metric", "latency_max_ms", command="compare"))


def spared_source():
    shows("a random crash keeps the source up", "source stays up",
          said(f"{FIXED}; {TREE}; {ONE}; [failure f]; kind = crash; fraction = 50 %"))


equal_runs()
rare_failures()
no_delivery_by_chance()
what_is_judged()
lower_bounds()
rounding()
incomplete_pairs()
differences()
missing_value()
crossover()
spared_source()
end()
