# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the advice of all commands on generated scenarios.  `generate.py SEED NUMBER` prints one of them.

ADVICE="SEED COUNT [PART...]" chooses other scenarios.
EARLIER names a released program, whose results are explained."""
import copy
import os
import random
import re
import shutil
import subprocess

import generate
from follow import (alone, ask, at_point, changed, commands_of, follow_remedies, repeated_ratio, run, save,
                    screen_of, variants)
from lab import BANYAN, SLOW, banyan, check, end, is_near

RATIO = "delivery_ratio"
SEED, COUNT, *CHOSEN = os.environ.get("ADVICE", "32 11" if SLOW else "32 2").split()


def record(kind, good, detail):
    check(good, f"scenario {number}: {kind}", detail)


# ---- why ----

def remedies(s):
    answer, _ = follow_remedies(s, f"scenario {number}")
    for column in answer["mechanisms"]:
        plain = alone(s, column["variant"], answer["point"])
        for remedy in column["remedies"] + column["combined_remedies"]:
            changes = dict(one.split("=", 1) for one in remedy.get("sets") or [remedy["set"]])
            old, new = (1 - run(one, 6, 8).mean(RATIO) for one in (plain, changed(plain, changes)))
            record("a remedy helps with other seeds", old == 0 or new <= .9 * old, (changes, old, new))


def features(_):
    feature = ("group", "set", "sites", "sweep")[number % 4]
    s = generate.with_feature(random.Random(f"{SEED}/{number}/feature"), feature)
    _, rows = follow_remedies(s, f"scenario {number} with {feature}")
    record(f"{feature}: something helps", rows, s)


def stored(s):
    subprocess.run([os.environ.get("EARLIER", BANYAN), "run", save(s), "-j1", "-o", "results/stored"],
                   capture_output=True, check=True)
    follow_remedies(s, f"scenario {number}, stored", "results/stored")


def without_cause(plain, cause):
    name = cause["name"]
    if "changed_to" in cause and cause["changed_to"] is not None:
        value = cause["changed_to"]
        return changed(plain, {name: value if isinstance(value, str) else f"{value:g}"})
    if name == "network.upload" and cause.get("node") is not None:
        return {**plain, "nodes lifted": {"members": "{0}..{0}".format(cause["node"]), name: "unlimited"}}
    limits = "protocol.keep", "protocol.buffer", "protocol.availability", "protocol.mcache-len"
    if name in limits and "matters" in cause:
        return None     # the screen does not say how such a limit is lifted
    return changed(plain, {name: None})


def causes(s, tag=""):
    for name in variants(s):
        answer = ask("why", s, "--variant", name)
        plain, late = changed(alone(s, name, answer["point"]), {"record.deliveries": "yes"}), answer["late"]
        if answer["causes"].get("run_ended"):
            continue    # these numbers are from a longer run, as the screen says
        screen = screen_of("why", save(s), "--variant", name) if "failure churn" in s else ""
        for settle in re.findall(r"also set \S*settle = (.*?) in \[", " ".join(screen.split())):
            plain = changed(plain, {"scenario.settle": settle})
        counts = [(c, c["without"]) for c in answer["disturbances"] if c["without"] is not None]
        counts += [(c, c["missed"]) for c in answer.get("miss_causes", []) + [answer.get("low_parameter")] if c]
        for cause, promise in counts:
            if without_cause(plain, cause):
                after = run(without_cause(plain, cause), answer["replication"], 1)
                # Without a crash, more deliveries are expected, which `why` leaves out.
                extra = max(after.sql("SELECT sum(expected) FROM publication")[0] - answer["expected"], 0)
                record("why: misses without a cause" + tag,
                       .95 * promise <= after.missed() <= 1.05 * promise + extra,
                       f"{name} {cause['name']} {cause.get('changed_to', '')} promises "
                       f"{promise}, gives {after.missed()}  {'' if after.rows else after.said[:130]}")
        if not late or not late["causes"]:
            continue
        before = run(plain, answer["replication"], 1)
        if not is_near(before.slowest(late["deliveries"]), late["latency_ms"], .001):
            continue    # the stored rows include deliveries that do not count
        for cause in (c for c in late["causes"] if not c["joint"]):
            after = run(without_cause(plain, cause), answer["replication"], 1)
            got = after.slowest(late["deliveries"])
            if after.rows and (after.mean("caught_up") > 0 or
                               after.mean("publications") != before.mean("publications")):
                continue    # likewise
            record("why: latency without a cause" + tag, is_near(got, cause["without_ms"], .05),
                   f"{name} {cause['name']} {cause.get('changed_to', '')} promises {cause['without_ms']:.0f} ms, "
                   f"gives {got:.0f} {'' if after.rows else after.said[:130]}")


def planted(_):
    s, names = generate.planted(random.Random(f"{SEED}/{number}/planted"))
    a = ask("why", s, "--variant", "default")
    named = [c["name"] for c in [d for d in a["disturbances"] if d["matters"]] + a.get("miss_causes", [])
             + [a.get("low_parameter")] + (a["late"] or {}).get("causes", []) if c]
    if a["missed"]:
        record("why: a planted cause is named", any(n.endswith(tuple(names)) for n in named), f"{names}, but {named}")


def calls(s):
    for row in ask("why", s)["messaging"]:
        for trial in row["trials"][1:]:
            after = run(changed(s, dict.fromkeys(trial["without"])))
            for sender, promise in trial["completed_ratio"].items():
                metric = next(m for m in after.rows[0] if m.startswith("completed_ratio[") and m.endswith(sender + "]"))
                got = after.mean(metric, row["replications"])
                record("why: messaging", is_near(got, promise, 0, 5e-4),
                       f"{sender} {trial['without']} promises {promise}, gives {got}")


# ---- the other analyses ----

def sensitivity(s, tag=""):
    s = alone(s, variants(s)[0], {k: .05 for k in s.get("sweep", {})})
    answer = ask("sensitivity", s, "--fresh")
    for key in answer["keys"] + (answer.get("latency") or {}).get("keys", []):
        if key["after"] is not None:
            after = run(changed(s, {key["key"]: key["to"]}), 1000, key["runs"])
            got = after.mean(key["metric"])
            record("sensitivity: 'after'" + tag, is_near(got, key["after"], .005),
                   f"{key['key']} = {key['to']}: {key['metric']} promises {key['after']:.4g}, gives {got:.4g}")


def files(_):
    s = generate.files(random.Random(f"{SEED}/{number}/files"))
    causes(s, " (large files)")
    if number % 3 == 0:
        sensitivity(s, " (large files)")


def worst(s):
    options = "--cut" if number % 3 == 0 else "--crash", 2, "--runs", 40
    promises = [v["delivery_ratio"] for v in ask("worst", s, *options)["variants"]
                if v["delivery_ratio"] < v["without"]]
    got = [repeated_ratio(command) for command in commands_of(screen_of("worst", save(s), *options))]
    record("worst: its commands give its numbers",
           len(got) == len(promises) and all(is_near(a, b, 0, 5e-4) for a, b in zip(got, promises)), (promises, got))


GOAL = {"metric": "delivery_ratio", "op": "ge", "value": "90 %"}    # 30 new runs may fall 1 point short by chance


def question(s):
    s = alone(s, "default", {k: .05 for k in s.get("sweep", {})})
    s.pop("protocol", None)
    return {**s, "overlay": {"nodes": 30}, "expect goal": GOAL}


def tune(s):
    s = question(s)
    name, sweep = [("gossip", {"protocol.fanout": "2, 3, 4, 6"}), ("flood", {"overlay.degree": "3, 4, 6"}),
                   ("recovering", {"protocol.heartbeat": "100 ms, 500 ms, 2 s"})][number % 3]
    s = {**changed(s, {**generate.family(random.Random(number), name), "scenario.replications-max": 40}),
         "sweep": sweep}
    best = ask("tune", s)["best"]
    if best:
        got = run(at_point(s, best["point"]), 5000, 30).mean("delivery_ratio")
        record("tune: the winner meets the goal with other seeds", got >= .89, f"{best} gives {got:.2%}")


def choose(s):
    s = changed(question(s), {"workload.news.publications": 12})
    answer = ask("choose", s)
    for one in (f for f in answer["families"] if f["family"] == answer["best"]):
        pasted = {**s, "variant best": one["keys"]}
        same, other = run(pasted), run(pasted, 5000, 30).mean("delivery_ratio")
        record("choose: the pasted winner has its cost", is_near(same.mean("bytes_per_byte"), one["cost"], .02),
               f"{one['family']} promises {one['cost']}, gives {same.mean('bytes_per_byte')}")
        record("choose: the winner meets the goal with other seeds", other >= .89, f"{one['family']} gives {other:.2%}")
        done = banyan("run", "results/q-choose/chosen.ini")
        record("choose: chosen.ini passes", done.returncode == 0, done.stderr[-200:])


# ---- notes, hints and commands ----

NOTES = [(r"Set over = connection in \[protocol\]", {"protocol.over": "connection"}),
         (r"Set over-idle = restart in \[protocol\]", {"protocol.over-idle": "restart"}),
         (r"[Ss]et a longer drain", {"scenario.drain": "60 s"}),
         (r"[Ss]et a longer `?duration", {"scenario.duration": "240 s"}),
         (r"[Ss]et a later start", {"workload.news.start": "20 s"}),
         (r"Publish for longer", {"workload.news.publications": 60}),
         (r"Use a longer stream", {"workload.news.publications": 80}),
         (r"set a shorter heartbeat in \[protocol\]", {"protocol.heartbeat": "100 ms"}),
         (r"[aA] longer timeout in \[protocol\]", {"protocol.timeout": "30 s"}),
         (r"or suspect-busy = no", {"protocol.suspect-busy": "no"}),
         (r"set cost-window = run", {"scenario.cost-window": "run"}),
         (r"new-root = yes in \[protocol\]", {"protocol.new-root": "yes"}),
         (r"set max-degree = (\d+) in \[protocol\]", "protocol.max-degree"),
         (r"set loop = open in \[rpc-client\]", {"rpc-client.calls.loop": "open"}),
         (r"use (\d+) (?:runs|replications)", "scenario.replications")]


def where_told(s, said, changes):
    s = changed(s, changes)
    for path, value in changes.items():
        places = re.search(rf"change {path} (.*?), which", said)
        for section in re.findall(r"\[(.*?)\]", places[1]) if places else []:
            s[section][path] = value
    return s


def notes(s):
    said = run(s).said
    for pattern, changes in NOTES:
        match = re.search(pattern, said)
        if not match or (changes == "scenario.replications" and number % 4):    # hundreds of runs take long
            continue
        after = run(where_told(s, said, {changes: match[1]} if isinstance(changes, str) else changes))
        again = re.search(pattern, after.said)
        record("note: goes away", after.rows and not again,
               f"'{match[0]}' " + (f"then '{again[0]}'" if again else "refused: " + after.said[:130]))


def commands(s):
    options = [[], ["--seed", 7], ["-o", "results/my out"], ["--replications", 3]][number // 5 % 4]
    screen = screen_of("why", save(s))
    for command in commands_of(screen_of("run", save(s, "n.ini"), *options) + screen):
        done = banyan(*command)
        record("Next: the command works", done.returncode == 0, f"{options} {command}: {done.stderr}")

    usage = banyan("help", "why").stdout
    for option in sorted(set(re.findall(r"--[a-z]+", screen))):
        record("why: an option that it names exists", option in usage, option)


def hints(s):
    """Misspells a key or a word, and takes the first suggestion."""
    r = random.Random(f"{SEED}/{number}/hints")
    for section, key in r.sample([(n, k) for n in s for k in s[n]], 3):
        bad, value = copy.deepcopy(s), str(s[section][key])
        word = value if re.fullmatch(r"[a-z-]{5,}", value) else key.split(".")[-1]
        cut = r.randrange(1, len(word))
        wrong = word[:cut] + word[cut + 1:]
        if word == value:
            bad[section][key] = wrong
        else:
            bad[section][key[:-len(word)] + wrong] = bad[section].pop(key)
        said = banyan("check", save(bad, "h.ini")).stderr
        hint = re.search(r"did you mean '?([\w.-]+)", said)
        if hint:
            record("hint: restores the word", hint[1].split(".")[-1] == word, f"{word}: {said[:150]}")


# Each part runs if NUMBER % period == phase.
PARTS = [(remedies, 1, 0), (features, 1, 0), (stored, 3, 0), (causes, 1, 0), (notes, 1, 0), (hints, 2, 1),
         (planted, 2, 0), (commands, 5, 4), (worst, 5, 1), (tune, 5, 2), (sensitivity, 5, 3), (choose, 25, 10),
         (calls, 1, 0), (files, 1, 0)]

for number in range(int(COUNT)):
    scenario = generate.scenario(SEED, number)
    for part, period, phase in PARTS:
        fits = part in (notes, hints, commands) or (part is calls) == ("rpc desk" in scenario)
        if fits and (part.__name__ in CHOSEN if CHOSEN else number % period == phase):
            shutil.rmtree("results", ignore_errors=True)
            part(scenario)
end()
