# SPDX-License-Identifier: GPL-3.0-or-later
"""A stream that dies meets no goal on its deliveries."""
import json

from by_hand import scenario
from lab import banyan, end, equal, says

# Publication n is due at n seconds, and reaches all nodes after 10 ms.  So a crash at 6.5 s leaves 7 of 20.
STREAM = "[overlay] kind = complete; nodes = 5; [workload w] publications = 20; "
ALL_CRASH = "[failure f] kind = crash; nodes = all; at = 6.5 s; "


def expectations(goals):
    return "".join(f"[expect g{i}] metric = {metric}; op = {op}; value = {value}; "
                   for i, (metric, op, value) in enumerate(goals))


def verdicts(keys, goals):
    done = banyan("run", scenario(keys + expectations(goals)), "-j", 1, "--format=json", "--fresh")
    return [verdict["holds"] for verdict in json.loads(done.stdout)["expectations"]]


STRICT = [("latency_p99_ms", "le", "100 ms"), ("latency_mean_ms", "le", "100 ms"), ("latency_max_ms", "lt", "100 ms"),
          ("delivery_ratio", "ge", "36 %"), ("delivery_ratio", "eq", "1"), ("within(100 ms)", "ge", "99 %"),
          ("atomic_ratio", "ge", "99 %")]
MODEST = [("delivery_ratio", "ge", "35 %"), ("percentile(30 %)", "le", "100 ms"), ("delivery_ratio_before", "eq", "1"),
          ("messages", "le", "1000")]
equal(verdicts(STREAM + ALL_CRASH, STRICT + MODEST), [False] * len(STRICT) + [True] * len(MODEST),
      "a goal fails if it asks for more of the stream than had a source")

SOURCE_CRASHES = "[failure f] kind = crash; nodes = 0; at = 4.5 s; "
equal(verdicts(STREAM + "standby = 1; takeover-after = 3 s; " + SOURCE_CRASHES,
               [("delivery_ratio", "ge", "85 %"), ("delivery_ratio", "ge", "86 %"), ("delivery_ratio_end", "eq", "1")]),
      [True, False, True], "the wait for a standby costs 3 of 20 publications")
equal(verdicts(STREAM + "source = random; " + SOURCE_CRASHES, STRICT), [True] * len(STRICT),
      "a stream goes on while one of its sources is up")

for part, status in ("w", 3), ("other", 0):
    two = scenario(STREAM + "[workload other] kind = publish; source = 1; publications = 20; " + SOURCE_CRASHES)
    with open(two, "a") as file:
        file.write(f"[expect all]\nmetric = delivery_ratio[workload.{part}]\nop = eq\nvalue = 1\n")
    equal(banyan("run", two, "--fresh").returncode, status, f"the stream of workload {part} is judged by itself")

DEAD = STREAM + ALL_CRASH + expectations([("delivery_ratio", "ge", "99 %"), STRICT[0]])
says(3, "no source was up for 65 % of the publications", "`run` gives the reason", "run", scenario(DEAD), "--fresh")

cases = scenario(STREAM + "source = 0; [overlay] kind = chain; [failure f] kind = crash; at = 6.5 s; nodes = 1; "
                 "[case inner] [case all] failure.f.nodes = all; ")
screen = " ".join(banyan("run", cases, "--fresh").stdout.split())
equal([screen.count(words) for words in ("5 nodes crash", "source was down", "nodes = all", "could not send")],
      [1, 1, 0, 1], "the screen says each fact once")

dead = scenario(DEAD)
for command in "tune", "choose":
    says(3, "keep a source", f"`{command}` finds no setting, and names the remedy", command, dead, "--fresh")
end()
