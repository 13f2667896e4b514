# SPDX-License-Identifier: GPL-3.0-or-later
"""delivery_ratio_end has the level of a lasting loss."""
from lab import end
from textbook import BACK, END, INNER, ROOT, case, has, scenario


TWO_TREES = scenario("two-trees", 31, 59, "crash; nodes = 1; at = 10.5 s")  # one of them reaches nobody afterwards
TWICE = scenario("tree", 7, 100, ["crash; nodes = 1; at = 10 s; recover-after = 30 s", "crash; nodes = 2; at = 80 s"])

for name, text, right in [("inner", scenario(fail=INNER), 7 / 13), ("two-trees", TWO_TREES, 1 / 2),
                          ("twice", TWICE, 3 / 5), ("in-flight", scenario(fail="crash; nodes = 1; at = 5 ms"), 7 / 13)]:
    case(f"end/{name}", has, text, {END: right})
case("end/restart", has, scenario(fail=INNER + BACK), {END: 1})
case("end/root-restarts", has, scenario(fail=ROOT + BACK), {END: 1})
case("end/repaired", has, scenario("repaired", fail=INNER), {END: 1})  # the timeout is 3.5 s
end()
