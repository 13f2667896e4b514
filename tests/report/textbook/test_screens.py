# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens say why a value is missing, and give no advice that does not apply."""
import contextlib
import re
import sqlite3

from lab import banyan, end
from textbook import ALL, HALF, INNER, ROOT, call, case, expecting, folder, need, says, scenario


def blames_variant():
    text = scenario("ring", more="[variant t]; overlay.kind = kary-tree; protocol.kind = tree")
    line = text.splitlines().index("[variant t]") + 1
    says(text, "check", must=rf"case.ini:({line}|{line + 1}):", allowed=(2,))


def earlier_release(fail, must, never):
    """Its runs have no facts, so they are not exact."""
    text = scenario(fail=fail, runs=2)
    call(text, "run")
    with contextlib.closing(sqlite3.connect(folder(text) / "results/case/results.db")) as db:
        db.executescript("DELETE FROM run_facts; UPDATE meta SET value = '0.9.0' WHERE key = 'version'")

    done = banyan("merge", folder(text) / "results/case", "-o", folder(text) / "merged")
    printed = " ".join((done.stdout + done.stderr).split())
    need(done.returncode == 0 and re.search(must, printed, re.I) and not re.search(never, printed, re.I), printed)


DOWN, NOBODY = r"sources? (is |was |were )?down", r"no (receiver|member)"
ROOT_AND_INNER = scenario(fail="crash; at = 9.5 s", more="[sweep]; failure.f0.nodes = 0, 1")
case("words/named-root", says, scenario(fail=ROOT), must=r" 0\.0 ", never="spare")
case("words/random-root", says, HALF, must="spare|source")
case("words/row-without-value-keeps-headline", says, ROOT_AND_INNER, must=r"53\.8", never="3 of 3")
case("words/all", says, scenario(fail=ALL), must=NOBODY)
case("words/all-at-0", says, scenario(fail="crash; fraction = 100 %"), must=NOBODY)
case("words/1-node", says, scenario(nodes=1), must=NOBODY)
case("words/0-publications", says, scenario(count=0), must=r"\b(no|0) publication")
case("words/compare-root", says, scenario("tree ring", fail=ROOT), "compare", must=r" 0\.0 ")
case("words/why-root", says, scenario(fail=ROOT), "why", must=DOWN, allowed=(0, 2))
case("words/exact", says, scenario(fail=INNER), must="exact")
case("words/compare-exact", says, scenario("tree ring", fail=INNER), "compare", never="unclear")
case("words/compare-one-run", says, scenario("tree ring", fail=INNER, runs=1), "compare", never="replications")
case("words/expect-exact", says, expecting(count=1), never="too few|[Nn]ot proven")
case("words/no-workload", says, re.sub(r"\[workload w\][^[]*", "", scenario()), "check", must=r"\[workload",
     allowed=(2,))
case("words/key-of-variant", blames_variant)

# Only the interruption is a lower bound: the paused node misses the rest of the stream.
case("words/endless-pause", says, scenario(fail="pause; nodes = 7; at = 4.5 s"), never=r"drain|lower bound")

# Node 1 is down for 6 or 5 publications of the worst 10: (6 * 7 / 13 + 4) / 10 = 72.3 %, or (5 * 7 / 13 + 5) / 10.
case("words/failure-at-0", says, scenario(fail="crash; nodes = 1; recover-after = 5.5 s",
                                          more="[sweep]; failure.f0.at = 0 s, 0.5 s"),
     must=r" 0 s 72\.3 .* 0\.5 s 76\.9 ")
case("words/earlier-root", earlier_release, ROOT, must="0.9.0.*--update", never="to 9 s")
case("words/earlier-inner", earlier_release, INNER, must=r"53\.8 \(in all runs\)", never="exact|source was down")
case("words/nothing-fails", says, scenario(fail="crash; at = 9.5 s", more="[sweep]; failure.f0.count = 0, 1"),
     never=r"\d#")
case("words/compare-root-at-0", says, scenario("tree ring", fail="crash; nodes = 0"), "compare", must=r" 0\.0 ")
case("words/note-of-all-variants", says,
     scenario("chain ring", top="drain = 1 s", net="latency = 3 s", count=30),
     must="in all variants: with chain, the run ended too early")
end()
