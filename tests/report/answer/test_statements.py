# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer and the tables say nothing that suggests the opposite of the results."""
import re

from document_reader import markdown_tables, one_line
from lab import ask, check, end, equal, text, write

FLOOD = ("[scenario]; replications = 2; [network]; latency = 20 ms; [overlay]; kind = ring; nodes = 6; "
         "[protocol]; kind = flood; [workload w]; kind = publish; ")
RESTART = "[failure f]; kind = crash; nodes = 3; at = 2.5 s; recover-after = 4 s; "


def study(name, lines):
    return write(f"{name}.ini", lines.replace("; ", "\n") + "\n")


def line_of(label, name, lines):
    found = re.search(rf"^{label} +(.*(?:\n +.*)*)", text("compare", study(name, lines)), re.M)
    return one_line(found[1]) if found else ""


line = line_of("Catch-up", "idle", FLOOD + RESTART + "[variant a]; [variant b]; overlay.kind = complete")
check(line and not re.search(r"\b(a|b) (recovers )?\d", line), "variants that recover nothing are not ranked", line)

line = line_of("Repeats", "twice", FLOOD.replace("nodes = 6", "nodes = 3") + "[variant remembers]; "
               "[variant forgets]; protocol.forget-after = 1 ms; protocol.hop-limit = 2")
check(re.match(r"forgets has 20 ", line), "the answer says that two receivers get ten publications twice", line)

SET = "[variant all]; [variant some]; nodes.few.members = 1, 2; nodes.few."
equal(line_of("Unequal", "design", FLOOD + SET + "protocol.hop-limit = 3"), "", "a set with a parameter is a design")
check(line_of("Unequal", "slow", FLOOD + SET + "network.access = 5 ms; protocol.hop-limit = 9"),
      "one with a slower network is an unequal condition")

brokers = study("brokers", FLOOD.replace("[protocol]; kind = flood; ", "") + RESTART +
                "[variant flood]; protocol.kind = flood; [variant broker]; protocol.kind = broker")
rows = [row for table in markdown_tables(text("run", brokers, "--format", "markdown")) for row in table.rows]
check(any("not used" in row for row in rows) and not any(row[0] == "flood" and "none missed" in row for row in rows),
      "a set that a variant lacks has not caught up on everything", rows)

# ---- a metric on request ----

PEAK = "upload_peak_mbit_s"
peak = study("peak", FLOOD + "[variant a]; [variant b]; overlay.kind = complete")
text("run", peak, "--metric", PEAK)
equal(ask("run", peak)["variants"][0]["metrics"][PEAK]["n"], 2, "runs keep what they have measured on request")
equal(ask("run", peak, "--replications", 4)["variants"][0]["metrics"].get(PEAK, {}).get("mean"), None,
      "but it is no mean of runs that lack it")

labels = re.findall(r"\\label{(.*?)}", text("compare", peak, "--metric", "quorum(67 %)", "--format", "latex"))
check("tab:peak-compare-quorum-67" in labels, "a label does not end in hyphens", labels)

entries = re.findall(r"^  \S", text("explain", "late").partition("related")[2], re.M)
check(0 < len(entries) <= 12, "`explain` lists eleven entries for a common word, and counts the others", entries)
end()
