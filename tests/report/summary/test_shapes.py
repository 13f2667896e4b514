# SPDX-License-Identifier: GPL-3.0-or-later
"""In terminals of any width, `run` prints the stored numbers.  A table of the details that is too wide continues
below; a default table stays in one piece."""
import contextlib
import fcntl
import itertools
import os
import pty
import struct
import subprocess
import termios
import traceback

from document_reader import VALUE
from lab import BANYAN, check, end, write
from screen_reader import rows_of, tables
from stored_numbers import check_screen, label_count, stored_rows

BASE = ("[scenario]; replications = 3; [network]; latency = uniform(5 ms, 50 ms); [overlay]; nodes = 20; "
        "kind = kary-tree; arity = 2; [protocol]; kind = tree; [workload w]; kind = publish; publications = 12")
TWO = "[variant narrow]; [variant wide]; overlay.arity = 5"
SWEEP = "[sweep]; network.loss = 0 %, 10 %; workload.w.size = 100 B, 2 kB"
SHAPES = {"one variant": "",
          "eight variants": "; ".join(f"[variant v{arity}]; overlay.arity = {arity}" for arity in range(2, 10)),
          "two swept keys": f"{TWO}; {SWEEP}",
          "long names": f"{TWO}; label = wide tree in which each inner node forwards to five children; {SWEEP}"}
FAILURES = {"a crash at the start": "count = 3", "a restart": "count = 3; at = 3.5 s; recover-after = 4 s",
            "the source down": "nodes = 0; at = 5.5 s"}


def in_terminal(width, *options):
    ours, its = pty.openpty()
    fcntl.ioctl(its, termios.TIOCSWINSZ, struct.pack("4H", 24, width, 0, 0))
    output = b""
    with subprocess.Popen([BANYAN, "run", "s.ini", "-o", "r", "-j", "1", *options], stdout=its,
                          stderr=subprocess.DEVNULL, env={**os.environ, "NO_COLOR": "1"}):
        os.close(its)
        with contextlib.suppress(OSError):      # the program has closed the terminal
            while chunk := os.read(ours, 4096):
                output += chunk
    os.close(ours)

    screen = output.decode().replace("\r", "")
    assert max(map(len, screen.splitlines())) <= width, screen
    return screen


def check_chosen_metrics():
    stored = stored_rows()
    found = tables(in_terminal(80, "--metric", "hops_mean,deliveries"), label_count(stored))
    assert [title.partition(":")[0] for title in found] == ["hops_mean", "deliveries"], found

    for title, rows in found.items():
        assert len(rows) == len(stored), rows
        for printed, row in zip(rows, stored):
            digits = list(printed.values())[label_count(stored)].strip("*")
            error = float(digits) - float(row[title.partition(":")[0]]["mean"])
            assert abs(error) <= 0.5001 * 10 ** -len(digits.partition(".")[2]), (title, printed)


def check_shape(shape):
    screens = [in_terminal(60, "--fresh", "--details"), in_terminal(80, "--details"), in_terminal(120, "--details")]
    for screen in screens:
        check_screen(screen)

    narrow, usual, wide = (tables(screen, label_count(stored_rows())) for screen in screens)
    assert narrow == usual == wide, screens

    default = in_terminal(80)
    pieces = [rows_of(block) for block in default.split("\n\n")]
    assert not any(one and other for one, other in zip(pieces, pieces[1:])), default
    printed = {cell for row in next(filter(None, pieces)) for cell in row.values() if VALUE.fullmatch(cell)}
    assert printed and printed <= {cell for rows in usual.values() for row in rows for cell in row.values()}, default
    check_chosen_metrics()


for shape, failure in itertools.product(SHAPES, FAILURES):
    write("s.ini", f"{BASE}; [failure f]; kind = crash; {FAILURES[failure]}; {SHAPES[shape]}\n".replace("; ", "\n"))
    try:
        check_shape(shape)
    except AssertionError:
        check(False, f"{shape} with {failure}", traceback.format_exc())
    else:
        check(True, f"{shape} with {failure}")
end()
