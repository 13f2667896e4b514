# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` refuses a [plot] if `plot` would refuse it after all runs, and accepts a similar one that `plot` draws."""
from by_hand import scenario
from lab import banyan, end, equal

STUDY = ("[scenario] answer = quorum(67 %); [nodes far] members = 2..2; "
         "[failure f] kind = crash; nodes = 1; at = 4.5 s; "
         "[sweep] overlay.nodes = 5, 6; workload.w.publications = 15, 16; [plot p] ")

for wrong, right in (("x = time; y = quorum(67 %)", "x = variant; y = quorum(67 %)"),
                     ("x = time; y = delivery_ratio_worst", "x = time; y = delivery_ratio"),
                     ("x = time; y = reach_all_max_ms", "x = time; y = reach_50_ms"),
                     ("y = quorum_time(67 %); curves = sets", "y = latency_p99_ms; curves = sets"),
                     ("x = sequence", "x = sequence; [record] sequence = yes"),
                     ("y = messages; at = publications=6", "y = messages; at = nodes=6")):
    equal(banyan("check", scenario(STUDY + wrong)).returncode, 2, f"check refuses {wrong}")
    equal(banyan("run", scenario(STUDY + right), "-o", "out", "--fresh", "-j", 1).returncode +
          banyan("plot", "out").returncode, 0, f"plot draws {right}")
end()
