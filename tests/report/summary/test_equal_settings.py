# SPDX-License-Identifier: GPL-3.0-or-later
"""The set-up and the captions do not take a spelling, a default or a name for a difference."""
from pathlib import Path

import screen_reader
from by_hand import scenario
from lab import check, end, equal, run, text, write

CRASH = "[overlay] nodes = 9; [failure f] kind = crash; count = 2; "


def screen(lines):
    run(scenario(lines), "-j", 1)
    return text("compare", "out")


def caption(lines):
    run(scenario(lines), "-j", 1)
    text("plot", "out")
    return Path("out/plots/summary.caption.md").read_text(encoding="utf-8")


def spellings_and_defaults():
    common = CRASH + "[network] latency = uniform(10 ms, 20 ms); [variant a] [variant b] "
    plain = screen(common)
    for line in ("network.latency = uniform(10ms,0.02 s)", "network.loss = 0", "network.upload = unlimited",
                 "workload.w.size = 1000 B", "workload.w.start = 0 ms", "failure.f.count = 02", "failure.f.at = 0 ms",
                 "scenario.warmup = 0 s"):
        equal(screen(common + line), plain, f"{line} changes nothing on the screen")


def value_against_supplied_ones():
    shown = screen("[protocol] kind = tree; repair = grandparent; [variant a] [variant b] scenario.drain = 7 s; "
                   "[sweep] workload.w.interval = 1 s, 20 s")
    check("7 s" in screen_reader.variants(shown)["b"], "a variant names the value that replaces a supplied one", shown)


def names_of_failures():
    def crash(name):
        return f"failure.{name}.kind = crash; failure.{name}.count = 2; failure.{name}.at = 3 s; "

    nodes = "[overlay] nodes = 9; "
    renamed = caption(nodes + "".join(f"[variant {name}] {crash(name)}" for name in "abc"))
    check(renamed.count("crash at 3") == 1 and "(in " not in renamed, "equal failures are described once", renamed)

    twice = caption(f"{nodes}[variant once] {crash('f')}[variant twice] {crash('f')}{crash('g')}")
    check(twice.count("crash at 3") == 2 and "(in twice)" in twice, "but a second one counts", twice)


def empty_link_of_a_joined_file():
    base = Path(scenario("")).read_text(encoding="utf-8")
    shown = text("compare", write("a.ini", base + "[link 0-1]\n"), write("b.ini", base), "-j", 1)
    check("0-1" not in shown and "Unequal" not in shown, "a link without keys differs in nothing", shown)


spellings_and_defaults()
value_against_supplied_ones()
names_of_failures()
empty_link_of_a_joined_file()
end()
