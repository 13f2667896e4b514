# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs one test with planted faults, and finds those that it notices."""
import contextlib
import os
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

# A fault can cause an endless loop.  A test that exceeds these limits has noticed it.
SLOWDOWN = 10
MEMORY_BYTES = 8 << 30


@contextlib.contextmanager
def process_group(command: list[str], **options: Any) -> Iterator[subprocess.Popen]:
    """Starts a command.  Leaving the block ends it, and its children."""
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8", errors="replace",
                          start_new_session=True, **options) as process:
        try:
            yield process
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


@contextlib.contextmanager
def scratch_directory() -> Iterator[str]:
    """A process that was just ended may still write there, so an incomplete removal is no error."""
    path = os.path.abspath(tempfile.mkdtemp(prefix="mutants-", dir=os.environ.get("TMPDIR") or None))
    try:
        yield path
    finally:
        shutil.rmtree(path, ignore_errors=True)


def cpu_seconds_of_children() -> float:
    times = os.times()
    return times.children_user + times.children_system


class Test:
    def __init__(self, path: str, usual_seconds: float) -> None:
        self.path = path
        self.reached: set[int] = set()      # the faults that the latest passing run has reached
        self.set_limits(usual_seconds, usual_seconds)

    def set_limits(self, wall_seconds: float, cpu_seconds: float) -> None:
        self.wall_limit = 60 + round(SLOWDOWN * wall_seconds)
        self.cpu_limit = 2 + round(SLOWDOWN * cpu_seconds)

    def passes_without_faults(self) -> bool:
        """Also sets the time limits from this run."""
        self.wall_limit = self.cpu_limit = int(os.environ.get("LIMIT", 900))
        wall_start = time.monotonic()
        cpu_start = cpu_seconds_of_children()
        passes = self.passes([])

        self.set_limits(time.monotonic() - wall_start, cpu_seconds_of_children() - cpu_start)
        return passes

    def noticed(self, faults: list[int]) -> list[int]:
        """Switches the faults on together, and bisects if the test fails."""
        if not faults or self.passes(faults):
            return []
        if len(faults) == 1:
            return faults

        # Neighbors in the source are separated first, because they can hide each other.
        return sorted(self.noticed(faults[::2]) + self.noticed(faults[1::2]))

    def passes(self, faults: list[int]) -> bool:
        """Unlike tests/run, it stops at the first failed check."""
        interpreter = [sys.executable, "-B"] if self.path.endswith(".py") else []
        command = ["timeout", "--signal=KILL", str(self.wall_limit), *interpreter, self.path, "--tap"]

        with scratch_directory() as log, scratch_directory() as scratch:
            environment = dict(os.environ, MUTANTS=f",{','.join(map(str, faults))},", MUTANT_LOG=log, TMPDIR=scratch,
                               BANYAN_INVARIANTS="fatal", LC_ALL="C.UTF-8", PYTHONPATH=os.path.abspath("tests"))
            with process_group(command, env=environment, stderr=subprocess.DEVNULL, preexec_fn=self.limit) as process:
                if any(line.startswith("not ok") for line in process.stdout) or process.wait():
                    return False

            self.reached = {int(name.strip(",")) for name in os.listdir(log)}
            return True

    def limit(self) -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (self.cpu_limit, self.cpu_limit))
        resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_BYTES, MEMORY_BYTES))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
