# SPDX-License-Identifier: GPL-3.0-or-later
"""Mutation testing, for `make mutants`: plants faults in a copy of the tree, and prints those that no test notices."""
from __future__ import annotations

import argparse
import itertools
import os
import random
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from faults import KINDS, Fault, Source, plant
from trial import Test, process_group, scratch_directory

INTERRUPTIONS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

# A fault in such a file could do damage outside the copy.
DESTRUCTIVE = re.compile(r"\b(g_)?(kill|killpg|remove|unlink|unlinkat|rmdir)\(")


def git(*words: str) -> list[str]:
    done = subprocess.run(["git", *words], stdout=subprocess.PIPE, encoding="utf-8", errors="replace", check=False)
    if done.returncode:
        sys.exit("SINCE must name a commit of this repository")
    return done.stdout.splitlines()


def changed_lines(commit: str) -> dict[Path, set[int]]:
    changed: dict[Path, set[int]] = {}
    for line in git("diff-index", "-M", "-U0", "--no-prefix", commit, "--", "sim/*.c"):
        if line.startswith("+++ "):
            lines = changed.setdefault(Path(line[4:]), set())
        elif hunk := re.match(r"@@ \S+ \+(\d+),?(\d*)", line):
            first = int(hunk[1])
            lines.update(range(first, first + int(hunk[2] or 1)))

    for path in map(Path, git("ls-files", "--others", "--exclude-standard", "sim/*.c")):
        changed[path] = set(range(1, path.read_bytes().count(b"\n") + 1))
    return changed


def c_files(name: str) -> list[Path]:
    wanted = Path(os.path.relpath(name))
    found = [path for path in Path("sim").rglob("*.c") if path.is_relative_to(wanted) and path.parts[1] != "python"]
    if not found:
        sys.exit(f"{name} has no C source of the program; FILES takes files and directories in sim/")
    return found


def possible_faults(names: list[str], since: str) -> Iterator[Fault]:
    paths = {path for name in names or ["sim"] for path in c_files(name)}
    changed = changed_lines(since) if since else {}
    for path in sorted(paths & changed.keys() if since else paths):
        source = Source(path)
        if DESTRUCTIVE.search(source.text):
            print(f"{path} is left out, because it deletes files or ends processes.")
        else:
            yield from (fault for fault in source.faults() if not since or changed[path].intersection(fault.lines))


def draw(possible: list[Fault], count: int, seed: int) -> dict[int, Fault]:
    """Draws equally many faults of each kind, as far as there are enough, and numbers them."""
    shuffled = random.Random(seed).sample(possible, len(possible))
    by_kind = [[fault for fault in shuffled if fault.kind == kind] for kind in KINDS]
    in_turn = [fault for turn in itertools.zip_longest(*by_kind) for fault in turn if fault]
    return dict(enumerate(sorted(in_turn[:count], key=lambda fault: (fault.path, fault.start)), 1))


def copy_tree(copy: Path, build: Path) -> None:
    """The files keep their times, so that make compiles only those with a fault."""
    left_out = [".git", ".conda-env", "banyan", "build", "results"]
    shutil.copytree(".", copy, symlinks=True, ignore=lambda directory, _: left_out if directory == "." else [])
    if build.exists():
        shutil.copytree(build, copy / build, ignore=shutil.ignore_patterns("lto"), dirs_exist_ok=True)
    if Path(".conda-env").exists():
        (copy / ".conda-env").symlink_to(Path(".conda-env").absolute())


def compile_faults(originals: Path, faults: dict[int, Fault], make: list[str]) -> str | None:
    """Builds the copy with these faults.  Returns the compiler's messages if that fails."""
    paths = {fault.path for fault in faults.values()}
    for path in paths:
        own = {number: fault for number, fault in faults.items() if fault.path == path}
        path.write_text(plant((originals / path).read_text(encoding="utf-8"), own), encoding="utf-8")

    command = [*make, "--keep-going", "MUTATED=" + " ".join(map(str, paths))]
    with process_group(command, stderr=subprocess.STDOUT) as process:
        messages, _ = process.communicate()

    # Some tests read the sources.  With their old times, the objects stay up to date.
    for path in paths:
        shutil.copy2(originals / path, path)
    return messages if process.returncode else None


def build_valid(originals: Path, faults: dict[int, Fault], make: list[str]) -> None:
    """Removes the faults that are not valid C, such as a sum of pointers, and all others in the same line."""
    while (messages := compile_faults(originals, faults, make)) is not None:
        invalid = [number for number, fault in faults.items()
                   if any(f"{fault.path}:{line}:" in messages for line in fault.lines)]
        if not invalid:
            sys.exit(messages + "The copy cannot be built; try 'make test' first.")
        for number in invalid:
            print(f"{faults.pop(number)}: left out, because the line does not compile")


def cheapest_first(paths: list[str]) -> list[Test]:
    """Recorded results and screens come last, because they prove no number."""
    times = re.findall(r"^([\d.]+) (.*)", Path("tests/times").read_text(encoding="utf-8"), re.M)
    seconds = {name: float(time) for time, name in times}
    tests = [Test(path, seconds.get(path.rpartition("tests/")[2], 1)) for path in paths]
    return sorted(tests, key=lambda test: (bool(re.search("pinned|golden|cli/manual", test.path)), test.cpu_limit))


def find_survivors(faults: dict[int, Fault], tests: list[str]) -> None:
    alive = set(faults)
    reached: set[int] = set()
    for test in cheapest_first(tests):
        if not alive:
            break

        # Most tests notice nothing, and need only this run.
        if test.passes(sorted(alive)):
            reached |= test.reached
            continue
        if not test.passes_without_faults():
            print(f"{test.path} is left out, because it fails without a fault.")
            continue

        reached |= test.reached
        if noticed := test.noticed(sorted(alive & test.reached)):
            print(test.path, "notices", *noticed)
            alive.difference_update(noticed)

    print()
    for number in sorted(alive):
        print(f"{faults[number]}: fault {number} {'survives' if number in reached else 'is not reached'}")
    print(f"The tests notice {len(faults) - len(alive)} of {len(faults)} faults.")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="make mutants", usage='make mutants FILES="…" or SINCE=COMMIT '
                                     '[T=PATTERN or WHICH=TIER] [FAULTS=N] [SEED=N] [ONLY="N…"]')
    parser.add_argument("--files", nargs="*", default=[])
    parser.add_argument("--since", nargs="?")
    parser.add_argument("--faults", nargs="?", type=int, const=20)
    parser.add_argument("--seed", nargs="?", type=int, const=1)
    parser.add_argument("--only", nargs="*", type=int, default=[])
    parser.add_argument("--build", type=Path)
    parser.add_argument("--program")
    parser.add_argument("--make", type=str.split)
    parser.add_argument("--tests", nargs="*")

    options = parser.parse_args()
    if not options.files and not options.since:
        parser.error("say where to plant faults, with FILES or SINCE")
    if options.faults < 1:
        parser.error("FAULTS must be at least 1")
    if any(os.path.isabs(path) or ".." in Path(path).parts for path in (options.build, options.program)):
        parser.error("BUILD and PROGRAM must be relative paths inside the tree, so that the copy has its own")
    return options


def stop(number: int, _: object) -> None:
    """make passes a signal on, so it can arrive twice.  The second must not interrupt the removal of the copy."""
    for interruption in INTERRUPTIONS:
        signal.signal(interruption, signal.SIG_IGN)
    sys.exit(128 + number)


def main() -> None:
    for interruption in INTERRUPTIONS:
        signal.signal(interruption, stop)

    options = parse_arguments()
    possible = list(possible_faults(options.files, options.since))
    faults = draw(possible, options.faults, options.seed)
    if not faults.keys() >= set(options.only):
        sys.exit(f"ONLY takes numbers from 1 to {len(faults)}; repeat the other variables of the earlier draw")
    faults = {number: faults[number] for number in options.only or faults}

    print(f"Planting {len(faults)} of {len(possible)} possible faults, with SEED={options.seed}.")
    if not faults:
        return

    with scratch_directory() as scratch:
        copy = Path(scratch, "tree")
        originals = Path(scratch, "originals")
        copy_tree(copy, options.build)
        os.chdir(copy)
        shutil.copytree("sim", originals / "sim")

        os.environ.pop("SEED", None)    # make has exported it, and some tests would take it for their own
        os.environ.update(TMPDIR=scratch, PWD=str(copy), BANYAN=str(copy / options.program),
                          BANYAN_OBJECTS=str(copy / options.build))
        build_valid(originals, faults, options.make)
        find_survivors(faults, options.tests)


if __name__ == "__main__":
    main()
