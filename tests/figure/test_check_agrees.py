# SPDX-License-Identifier: GPL-3.0-or-later
"""`check` refuses a [plot] if `plot` would refuse it after all runs, and accepts a similar one that `plot` draws."""
from by_hand import scenario
from lab import banyan, end, equal, run, says

STUDY = ("[scenario] answer = quorum(67 %); [nodes far] members = 2..2; "
         "[failure f] kind = crash; nodes = 1; at = 4.5 s; "
         "[sweep] overlay.nodes = 5, 6; workload.w.publications = 15, 16; [plot p] ")

for wrong, right in (("x = time; y = quorum(67 %)", "x = variant; y = quorum(67 %)"),
                     ("x = time; y = delivery_ratio_worst", "x = time; y = delivery_ratio"),
                     ("x = time; y = reach_all_max_ms", "x = time; y = reach_50_ms"),
                     ("x = time; y = failure_f_nodes", "x = variant; y = failure_f_nodes, wall_s"),
                     ("x = time; y = wall_s", "x = time; y = available"),
                     ("x = time; y = late_ratio; [scenario] deadline = 1 s", "x = time; y = late_share"),
                     ("x = time; y = interruption_ms, messages", "x = time; y = interruption_ms; panels = sets"),
                     ("x = time; y = messages; curves = sets", "x = variant; y = messages; curves = sets"),
                     ("x = time; y = available; curves = sets", "x = time; y = delivery_ratio; curves = sets"),
                     ("x = time; y = late_share; panels = sets", "x = time; y = interruption_ms; curves = sets"),
                     ("x = cdf(runs(connected_least)); curves = sets", "x = variant; curves = sets"),
                     ("x = difference", "x = difference; [variant a] [variant b]"),
                     ("y = latency_p99_ms; y-range = 0 % .. 9 %", "y = latency_p99_ms; y-range = 0 s .. 9 s"),
                     ("x = time; y = interruption_ms; y-range = 0 ms .. 50 ms",
                      "x = time; y = interruption_ms; y-range = 0 % .. 50 %"),
                     ("y = bytes_per_byte; curves = sets", "y = delivery_ratio, bytes_per_byte; curves = sets"),
                     ("y = delivery_ratio, connected_least; curves = sets",
                      "y = misses(delivery_ratio), connected_least; curves = sets"),
                     ("y = messages; y-scale = log; y-range = 0 .. 99",
                      "y = messages; y-scale = log; y-range = 1 .. 99"),
                     ("x = sequence; of = a; [variant a] [variant b] record.sequence = yes",
                      "x = sequence; of = b; [variant a] [variant b] record.sequence = yes"),
                     ("x = time; at = 5, 6", "x = time; at = 5, 16"),
                     ("y = quorum_time(67 %); curves = sets", "y = latency_p99_ms; curves = sets"),
                     ("x = sequence", "x = sequence; [record] sequence = yes"),
                     ("y = messages; at = publications=6", "y = messages; at = nodes=6")):
    equal(banyan("check", scenario(STUDY + wrong)).returncode, 2, f"check refuses {wrong}")
    equal(banyan("run", scenario(STUDY + right), "-o", "out", "--fresh", "-j", 1).returncode +
          banyan("plot", "out").returncode, 0, f"plot draws {right}")

run(scenario(STUDY), "-j", 1)
with open("s.ini", "a", encoding="utf-8") as file:
    file.write("x = time\ny = deliveries[nodes.far]\n")
says(0, "needs the time series of deliveries", "a run without the series of a set is not reused",
     "run", "s.ini", "-o", "out", "-j", 1)
end()
