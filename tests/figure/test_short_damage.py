# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of damage that passes."""
from pathlib import Path

from by_hand import scenario
from lab import banyan, check, end, equal, run, text

run(scenario("[scenario] replications = 2; [overlay] kind = ring; nodes = 10; [failure stall] kind = pause; at = 3 s; "
             "recover-after = 2 s; [sweep] failure.stall.count = 1, 2, 3"), "-j", 1)
equal([banyan(command, "out").returncode for command in ("plot", "report")], [0, 0],
      "a sweep in which only one metric varies has its figures")

BURST = "; ".join(f"workload.spike.{key}" for key in (
    "kind = publish", "size = 10 kB", "rate = 30 /s", "start = 10 s", "duration = 3 s"))
run(scenario("[scenario] deadline = 500 ms; [network] upload = 10 Mbit/s; [overlay] kind = star; nodes = 11; "
             f"[workload w] publications = 30; [case burst] {BURST}; [case cut] failure.f.kind = partition; "
             "failure.f.fraction = 20 %; failure.f.at = 10 s; failure.f.until = 12 s; "
             "[plot damage] x = time; y = interruption_ms"), "-j", 1)
text("plot", "out")
caption = " ".join(Path("out/plots/damage.caption.md").read_text(encoding="utf-8").split())
check("has misses, but no interruption" in caption and "not drawn" not in Path("out/plots/damage.svg").read_text(),
      "misses without a failure get a sentence, and no empty strip", caption)
end()
