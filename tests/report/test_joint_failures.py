# SPDX-License-Identifier: GPL-3.0-or-later
"""An interval allows for what can fail at once: a site, a failure domain, or a relay of calls.

With "-m slow", the coverage is measured with more seeds."""
import collections
import itertools
import math
import statistics

from by_hand import scenario
from lab import SLOW, ask, banyan, check, end, near, run, write

EVENTS = -math.log(0.025)  # the upper limit for a Poisson count of 0
PERFECT_RUNS = 0.025 ** (1 / 10)  # the limit of Clopper and Pearson for ten trials without a miss
SEEDS = 400 if SLOW else 30

ONE_PUBLICATION = "[workload w] publications = 1; [record] series = no; "
SITES = ONE_PUBLICATION + "[network] sites = 3; [overlay] kind = random-regular; nodes = 90; by-site = yes; "
RACK_AND_CUT = "[failure rack] kind = crash; nodes = 30..35; [failure wan] kind = link-cut; links = 0..29-30..59; "


def estimate(file, metric="delivery_ratio", seed=1):
    answer = ask("run", file, "-o", "ten", "--fresh", "-j", 1, "--replications", 10, "--seed", seed)
    found = answer["variants"][0]["metrics"][metric]
    return found["mean"], *found["ci95"]


def values(text, runs, metric="delivery_ratio"):
    rows = run(scenario(text), "-j", 1, "--replications", runs, "--seed", 0)
    return [value for value, in rows("SELECT value FROM metric WHERE name = ?", metric)]


def sites():
    runs, chance = 1500, math.comb(6, 2) / math.comb(30, 2)
    isolations = sum(ratio < 0.8 for ratio in values(SITES + "degree = 5; " + RACK_AND_CUT, runs))
    check(abs(isolations - runs * chance) < 3 * math.sqrt(runs * chance),
          f"a site with two links is cut off in {chance:.1%} of the runs", isolations)

    mean, low, _ = estimate(scenario(SITES + "degree = 6; " + RACK_AND_CUT))
    check(mean == 1 and low < 1 - EVENTS * 24 / 83 / 10, "so ten perfect runs allow for the loss of its 24 nodes", low)
    screen = banyan("run", "s.ini", "-o", "ten", "--replications", 10, "--seed", 1).stdout
    check(f"{math.floor(1000 * low) / 10} to 100" in screen, "and the table prints that interval", screen)

    for what, failure in (("two crashes cannot cut six links", "[failure f] kind = crash; count = 2"),
                          ("nor can a cut to one of two sites", "[failure f] kind = link-cut; links = 0..29-30..59"),
                          ("a tenth of the nodes hardly can", "[failure f] kind = crash; fraction = 10 %")):
        mean, low, _ = estimate(scenario(SITES + "degree = 6; " + failure))
        check(mean == 1 and low > 0.95, f"{what}: ten runs prove 95 %", low)


def site_in_complete_publications():
    """A run that loses a site completes no publication.  Some loss in the other runs must not hide that."""
    lossy = (SITES.replace("publications = 1", "publications = 100; interval = 100 ms")
             .replace("sites = 3", "sites = 3; loss = 1 %") + "degree = 5; ")
    mean, low, _ = estimate(scenario(lossy + RACK_AND_CUT), "atomic_ratio")
    check(0.9 < mean < 1 and low < PERFECT_RUNS, "runs with a few misses prove no more than perfect ones", (mean, low))


def sites_behind_nodes_that_stay_up():
    """A node that stops its copies cuts a link as a crash does.  The nodes of the rack still count as receivers."""
    def ten_runs(failure):
        rack_and_cut = RACK_AND_CUT.replace("kind = crash", failure)
        return estimate(scenario(f"[scenario] deadline = 2 s; {SITES}degree = 6; {rack_and_cut}"))

    for failure in ("kind = mute", "kind = free-rider; forwards = 10 %", "kind = loss; ends = from; loss = 100 %",
                    "kind = delayer; delay = 5 s", "kind = pause; until = 5 s", "kind = slow; factor = 1000"):
        mean, low, _ = ten_runs(failure)
        check(low < mean - 2 * 24 / 89 / 10, f"{failure}: ten runs allow for the loss of a site", (mean, low))

    for failure in "kind = delayer; delay = 5 ms", "kind = pause; until = 5 ms", "kind = slow; factor = 2":
        mean, low, _ = ten_runs(failure)
        check(mean == 1 and low > 0.99, f"{failure}: a delay far below the deadline cuts off no site", (mean, low))


def delivered_share(links, down):
    neighbors = collections.defaultdict(list)
    for a, b in links:
        neighbors[a].append(b)
        neighbors[b].append(a)

    found, queue = {0}, [0]
    for node in queue:
        for other in neighbors[node]:
            if other not in found and other not in down:
                found.add(other)
                queue.append(other)
    return (len(found) - 1) / (59 - len(down))


def mean_over_domains(links):
    """Each block of four nodes crashes in turn.  The source is spared."""
    return statistics.fmean(delivered_share(links, set(range(first, first + 4)) - {0}) for first in range(0, 60, 4))


def covers(what, text, truth):
    file = scenario(text)
    intervals = [estimate(file, seed=seed)[1:] for seed in range(1, SEEDS + 1)]
    covered = sum(low - 1e-9 <= truth <= high + 1e-9 for low, high in intervals)
    check(covered >= 0.93 * SEEDS, f"{what}: {covered} of {SEEDS} intervals cover {truth:.4f}")


def domains():
    """The first of 15 domains has the only neighbors of the source, so most samples of ten runs lack the worst case."""
    crash = "[failure f] kind = crash; count = 1; domains = 15; "
    tree = [((v - 1) // 3, v) for v in range(1, 60)]
    ternary = "[overlay] kind = kary-tree; arity = 3; nodes = 60; [protocol] kind = tree; "
    covers("a tree", ONE_PUBLICATION + ternary + crash, mean_over_domains(tree))

    ring = [(v, 4 + (v - 4 + step) % 56) for v in range(4, 60) for step in (1, 5, 11)]
    mesh = [(0, 1), (0, 2), (0, 3)] + [(v, 4 + (9 * v + step) % 56) for v in (1, 2, 3) for step in (0, 20, 40)] + ring
    write("mesh.edges", "".join(f"{a} {b}\n" for a, b in mesh))
    from_file = ONE_PUBLICATION + "[overlay] kind = file; path = mesh.edges; "
    covers("a mesh", from_file + crash, mean_over_domains(mesh))

    for what, failure in (("rare crashes", "kind = crash; probability = 2 %"),
                          ("a pause", "kind = pause; count = 1; at = 0 s; until = 100 s"),
                          ("churn", "kind = churn; session = exponential(20 s); downtime = exponential(1 s)")):
        text = f"{from_file}[workload w] start = 5 s; [scenario] duration = 6 s; [failure f] domains = 15; {failure}"
        covers(f"{what} in that mesh", text, statistics.fmean(values(text, 10 * SEEDS + 700)))

    sound = ONE_PUBLICATION + "[overlay] kind = complete; nodes = 60; "
    near(estimate(scenario(sound + crash))[1], 1 - EVENTS * 4 / 55 / 10, "a domain that connects nothing counts alone",
         absolute=0.002)

    lazy = ("[overlay] kind = random-regular; degree = 6; nodes = 60; [protocol] kind = plumtree; "
            "[workload w] start = 1 s; ")
    mean, low, _ = estimate(scenario(lazy + crash))
    check(mean == 1 and low > 0.95, "also in Plumtree, whose other links replace a branch", low)


def repair_is_no_detour():
    """The publication is over before any crash is noticed, so the heartbeats of a repair change no delivery."""
    mesh = (ONE_PUBLICATION + "[workload w] start = 2 s; [scenario] duration = 8 s; "
            "[overlay] kind = random-regular; degree = 6; nodes = 60; "
            "[failure f] kind = crash; count = 1; domains = 30; at = 1.9 s; [protocol] ")

    def behind(protocol):
        rows = run(scenario(mesh + protocol), "-j", 1, "--replications", 3)
        return [nodes for nodes, in rows("SELECT behind FROM risk ORDER BY run")]

    plain = behind("kind = tree")
    check(min(plain) >= 53 / 6, "one of the source's six branches has at least a sixth of the other nodes", plain)
    repaired = behind("kind = tree; repair = neighbor")
    check(repaired == plain, "a domain costs a tree with heartbeats the same branch", (repaired, plain))

    for protocol in "plumtree; batch = 1 s", "mesh-pull", "managed-flood; push = 0":
        announced = behind("kind = " + protocol)
        check(max(announced) < 53 / 6, f"{protocol}: announcements lead around the domain", announced)


def two_domains():
    """The neighbors of the source are in two of 15 domains, so neither domain alone cuts it off."""
    ring = [(v, 8 + (v - 8 + step) % 52) for v in range(8, 60) for step in (1, 7, 19)]
    spokes = [(v, 8 + (7 * v + step) % 52) for v in range(1, 8) for step in (0, 17)]
    mesh = [(0, v) for v in range(1, 8)] + spokes + ring
    write("two.edges", "".join(f"{a} {b}\n" for a, b in mesh))
    crash = ONE_PUBLICATION + "[overlay] kind = file; path = two.edges; [failure f] kind = crash; domains = 15; "
    text = crash + "count = 4"

    chances = run(scenario(text), "-j", 1, "--replications", 3)("SELECT cut_off FROM risk")
    near(max(chances)[0], math.comb(13, 2) / math.comb(15, 4), "the chance that four include both", relative=1e-9)

    mute = crash + "count = 1; [failure g] kind = mute; nodes = 4..7"
    (behind, chance), = run(scenario(mute), "-j", 1)("SELECT max(behind), max(cut_off) FROM risk")
    check(behind == 3 + 52 - 1, "if one is mute, the other connects the whole ring", behind)
    near(chance, 1 / 15, "and its crash cuts off the source", relative=1e-9)

    draws = itertools.combinations(range(15), 4)
    covers("four domains of a mesh", text,
           statistics.fmean(delivered_share(mesh, {v for v in range(1, 60) if v // 4 in draw}) for draw in draws))


def relay_of_a_tree():
    """One crash in nine hits a relay.  Some loss in the other runs must not pass for the cost of a crash."""
    text = ("[network] loss = 0.2 %; [overlay] kind = kary-tree; arity = 8; nodes = 60; [protocol] kind = tree; "
            "repair = grandparent; [workload w] publications = 6; interval = 500 ms; [record] series = no; "
            "[failure f] kind = crash; count = 1; at = 200 ms")
    covers("a repaired tree", text, statistics.fmean(values(text, 10 * SEEDS + 700)))


def relay_of_calls():
    calls = ("[scenario]\nreplications = 10\nduration = 8 s\n[network]\nlatency = 10 ms\nloss = {} %\n"
             "[overlay]\nkind = kary-tree\narity = 30\nnodes = 900\n[process server]\nnode = 0\n[process client]\n"
             "node = 899\n[rpc api]\nserver = server\nsemantics = maybe\nroute = overlay\n[rpc-client load]\n"
             "processes = client\nrpc = api\ncalls = 100\narrivals = 50 ms\nloop = open\ndeadline = 1 s\n"
             "[failure f]\nkind = crash\ncount = 1\nnodes = 1..898\n")
    lows = []
    for loss in 0, 0.1, 1:
        mean, low, _ = estimate(write("calls.ini", calls.format(loss)), "completed_ratio")
        check(mean > 0.9 and (mean < 1) == (loss > 0), f"with {loss} % loss, no run loses its relay", mean)
        lows.append(low)

    near(lows[0], PERFECT_RUNS, "ten perfect runs prove 69 %", relative=1e-6)
    check(lows == sorted(lows, reverse=True) and lows[-1] > 0.6, "and lost calls do not prove more", lows)


sites()
site_in_complete_publications()
sites_behind_nodes_that_stay_up()
domains()
repair_is_no_detour()
two_domains()
relay_of_a_tree()
relay_of_calls()
end()
