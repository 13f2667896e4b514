# SPDX-License-Identifier: GPL-3.0-or-later
"""`run`, `sensitivity`, `why` and `report` show their progress on a terminal, and only there."""
import contextlib
import os
import pty
import re
import subprocess

from lab import BANYAN, banyan, check, end, equal, run, write

BAR = re.compile(r"\[[#.]+\] +\d+ %  \d+/\d+ runs")


def on_terminal(*words: str) -> str:
    """Return what a command writes to standard error if that is a terminal."""
    terminal, theirs = pty.openpty()
    shown = b""
    with subprocess.Popen([BANYAN, *words], stdout=subprocess.DEVNULL, stderr=theirs,
                          env={**os.environ, "NO_COLOR": "1"}):
        os.close(theirs)
        with contextlib.suppress(OSError):      # the command has ended
            while more := os.read(terminal, 4096):
                shown += more
    os.close(terminal)
    return shown.decode()


run(write("cut.ini", "[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 5\n"
          "[protocol]\nkind = tree\n[workload w]\nkind = publish\n[failure f]\nkind = crash\nnodes = 2\nat = 0 s\n"))
for command in ("report", "out"), ("why", "out"), ("sensitivity", "cut.ini", "--fresh"), ("run", "cut.ini", "--fresh"):
    said = on_terminal(*command)
    check(BAR.search(said), f"{command[0]} shows a bar", said)
    check(re.match(r"[^\r]*\r +\r", BAR.split(said)[-1]), "and removes it", said)
    check(not BAR.search(banyan(*command).stderr), "but shows none in a pipe")

said = on_terminal("why", "out", "-j", "1")
steps = re.findall(r"\d+/(\d+) runs  ([a-z ]*[a-z])", said)
equal(list(dict.fromkeys(name for _, name in steps)), ["tracing", "testing causes", "testing remedies"],
      "why names each step")
equal(steps[0], ("2", "tracing"), "and knows from the start how many runs it traces")
check(all(len(line) < 80 for line in said.split("\r")), "the bar fits a line", said)
end()
