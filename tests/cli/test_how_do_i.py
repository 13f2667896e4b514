# SPDX-License-Identifier: GPL-3.0-or-later
"""Each recipe of "Change the scenario" in how-do-i.md does what it says in first.ini of the README."""
import re
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, write

TREE = Path(HERE).parents[1]
FIRST = re.search(r"```ini first.ini\n(.*?)```", (TREE / "README.md").read_text("utf-8"), re.S)[1]
PAGE = (TREE / "sim/docs/how-do-i.md").read_text("utf-8").split("\n## ")[1]

NODES = 200
FIXED = "[network] latency = 10 ms"
CRASHES = "[failure crashes] fraction = 20 %"
LONGER = "[workload news] publications = 60"
TWO_TREES = "[variant mesh] overlay.kind = kary-tree; overlay.arity = 2"
OUTAGE = "[failure f] kind = crash; nodes = 1; at = 1 s; recover-after = "


def is_complete_with_control(metrics):
    """The flood of first.ini sends no control message."""
    return metrics["delivery_ratio"] == 1 and metrics["control_messages"] > 0


# The tree has four levels below its root, and gets 10 publications.
# Each recipe has a pattern for its row, the lines that it takes from there, further edits, and the expected effect.
# In an edit, {N} is a line of the row, and a key without a value is removed.
RECIPES = [
    ("arrive in time", [0], "[network] latency = 900 ms", lambda m: m["deliveries"] == 10 * (4 + 16)),
    ("bandwidth, loss", [0, 1], "", lambda m: m["dropped_loss"] > 0),
    ("time for each message", [0], FIXED, lambda m: m["latency_max_ms"] == 11 * m["hops_max"]),
    ("loss in bursts", [0], "", lambda m: m["dropped_loss"] > 0),
    ("data centres", [0], FIXED, lambda m: m["latency_max_ms"] == 10),
    ("data centres", [1], "", lambda m: m["latency_max_ms"] == 20 * m["hops_max"]),
    ("routers", [0], "[record] {1}", lambda m: m["stress_mean"] > 1),

    ("a repaired tree", [0, 1, 2, 3], CRASHES, lambda m: m["delivery_ratio"] == 1),
    ("nearby parents", [0, 1, 2], "", lambda m: m["delivery_ratio"] == 1 and m["out_degree_max"] <= 5),
    ("regains its shape", [0], f"; protocol.repair = grandparent [workload news] start = 60 s {OUTAGE} 10 s",
     lambda m: (m["delivery_ratio"], m["hops_max"]) == (1, 4)),
    ("standby parent", [0, 2], f"{LONGER} {OUTAGE} 1 h", lambda m: m["interruption_final_loss"] == 0),
    ("two feeds", [1, 2], f"{OUTAGE} 1 h", lambda m: m["delivery_ratio_stayed"] == 1),
    ("long outage", [0, 1], f"[workload news] publications = 1100; interval = 100 ms {OUTAGE} 95 s",
     lambda m: m["delivery_ratio_stayed"] == 1),
    ("two retries", [0, 1, 2], "[network] loss = 5 %", lambda m: m["delivery_ratio"] > 0.99),

    ("extra links", [0, 1], "", lambda m: abs(m["messages_per_delivery"] - 1.5) < 0.01),
    ("picks 8 peers", [0, 1], "", lambda m: 14 < m["messages_per_delivery"] < 15.1),
    ("scale-free", [2, 3], "", lambda m: m["out_degree_max"] > 16 and m["messages_per_delivery"] < 3.1),
    ("your graph", [0, 1], "[overlay] nodes = 3", lambda m: m["deliveries"] == 10 * 2),
    ("your hosts", [2], "; failure.f.kind = crash; failure.f.nodes = host7", lambda m: m["failure_f_nodes"] == 1),
    ("a hybrid", [0, 1], "", is_complete_with_control),
    ("probabilistic", [0], "", lambda m: abs(m["messages_per_delivery"] - 0.7 * 7) < 0.2),
    ("gossip; pull", [0, 1, 2], "", lambda m: (m["out_degree_max"], m["hops_max"]) == (4, 6)),
    ("gossip; pull", [3], "", lambda m: m["requests"] > 0),
    ("in rounds", [0, 1, 2, 3], "", lambda m: m["messages"] == 10 * NODES * 5 * 4),
    ("in rounds", [0, 1, 2, 3, 4], FIXED, lambda m: m["latency_max_ms"] % 200 == 10),
    ("anti-entropy", [0, 1, 2], "", is_complete_with_control),
    ("anti-entropy", [0, 1, 2, 3], "[network] sites = 3", is_complete_with_control),

    ("several conditions", [0, 1], "", lambda m: m["failure_outage_nodes"] == 0.3 * NODES),
    ("several conditions", [2], "", lambda m: m["dropped_loss"] > 0),

    ("a stream", [0, 1, 2], "[workload news] publications; interval", lambda m: m["publications"] == 60 * 25),
    ("error correction", [0, 1], "", lambda m: m["messages_per_delivery"] == 10),
    ("several publishers", [0], "", lambda m: m["hops_max"] > 4),

    ("to some nodes", [0, 1], "[workload news] {2}", lambda m: m["messages"] == m["deliveries"] <= 10 * 20),
    ("to some nodes", [3], "[workload news] {2}", lambda m: m["deliveries"] in (10 * 2, 10 * 3)),
    ("^relays", [0], "[workload news] {1}", lambda m: m["deliveries"] in (10 * 89, 10 * 90)),
    ("join and leave", [0, 1, 2], "[workload news] {3}", lambda m: 0.1 < m["deliveries"] / (10 * NODES) < 0.3),

    ("^restarts", [0, 1, 2, 3], LONGER, lambda m: m["failure_NAME_nodes"] == 20),
    ("rolling restart", [0, 1, 2, 3], LONGER, lambda m: m["failure_NAME_downs"] == 3),
    ("clean shutdown", [0, 1, 2], "[variant tree] protocol.{3}", lambda m: m["failure_NAME_nodes"] == 5),
    ("different times", [0, 1, 2], "[workload news] publications = 310", lambda m: m["failure_NAME_nodes"] == 20),
    ("among some", [0, 1, 2], "", lambda m: m["failure_NAME_nodes"] == 3),
    ("among some", [0, 2, 3], "[group NAME] members = 1..30", lambda m: m["failure_NAME_nodes"] == 10),
    ("a rack", [0, 1, 2], "[overlay] node-table = hosts.csv", lambda m: m["failure_NAME_nodes"] in (9, 10)),
    ("a rack", [0, 1, 3], "[network] sites = 4", lambda m: m["failure_NAME_nodes"] in (49, 50)),
    ("a rack", [0, 1, 4], "", lambda m: m["failure_NAME_nodes"] in (9, 10)),
    ("two sites", [0, 1], "[network] sites = 3", lambda m: m["dropped_link_cut"] > 0),
    ("not heard", [0, 1], TWO_TREES + "[workload news] source = 1", lambda m: m["dropped_link_cut"] == 10),
    ("not heard", [0, 1], TWO_TREES, lambda m: m["delivery_ratio"] == 1),
    ("failed links", [0, 1], "", lambda m: m["dropped_link_cut"] > 0),
    ("failed links", [0, 2, 3, 4], LONGER + TWO_TREES, lambda m: m["dropped_link_cut"] == 2 * 20),
    ("stalls", [0, 1, 2, 3], "", lambda m: m["delivery_ratio"] == 1 and m["latency_max_ms"] > 4000),
    ("flash crowd", [0, 1, 2, 3, 4], LONGER, lambda m: 0.8 < m["delivery_ratio_all"] < 1),
    ("an attack", [0, 1], TWO_TREES, lambda m: m["failure_NAME_nodes"] == 20),
    ("do not forward", [0, 1], "", lambda m: m["dropped_withheld"] > 0),
    ("regional", [0, 1, 2], "", lambda m: m["failure_NAME_nodes"] > 1),
    ("regional", [0, 3], "[network] sites = 3", lambda m: m["failure_NAME_nodes"] in (66, 67)),
    ("churn", [0, 1, 2], "", lambda m: abs(m["available_mean"] - 10 / 11) < 0.06),
    ("churn", [0, 1, 2, 3], "[workload news] publications = 300", lambda m: m["interruption_ms"] > 0),
    ("a partition", [0, 1, 2, 3], "", lambda m: m["dropped_partition"] > 0),
]


def read_rows():
    """Returns the section and the lines of each row, by its purpose."""
    rows = {}
    section = None
    for title, purpose, lines in re.findall(r"^\|(.*?)\| (.*?) \| (.*) \|$", PAGE, re.M)[1:]:
        section = title.strip(" `") or section
        rows[purpose] = section, re.findall(r"`([a-z.-]+ = .*?)`", lines)
    return rows


def edit(keys, line):
    key, _, value = line.partition(" = ")
    if key.endswith(".kind"):
        for old in [old for old in keys if old.startswith(key.removesuffix("kind"))]:
            del keys[old]

    if value:
        keys[key] = value
    else:
        del keys[key]


def edited_first(edits):
    """Writes first.ini with these edits, but with fewer nodes, one run and no sweep."""
    text = re.sub("#.*", "", FIRST).partition("[sweep]")[0]
    text += f"[scenario] replications = 1 [overlay] nodes = {NODES} [failure crashes] fraction = 0 % {edits}"

    sections = {}
    for title, lines in re.findall(r"(\[.*?\])([^[]*)", text):
        for line in filter(str.strip, re.split("[;\n]", lines)):
            edit(sections.setdefault(title, {}), line.strip())

    return write("first.ini", "".join(f"{title}\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                                      for title, keys in sections.items()))


def check_recipe(edits, variant, condition):
    done = banyan("run", edited_first(edits), "-o", "out", "--fresh", "--strict", "-j", 1)
    if done.returncode:
        check(False, edits, done.stderr)
        return

    metrics = dict(query("out")("SELECT name, value FROM metric JOIN run ON run = run.id WHERE variant = ?", variant))
    check(condition(metrics), edits, done.stdout)


write("links.csv", "0,1\n1,2\n")
write("hosts.csv", "name,rack\n" + "".join(f"host{i},r{i // 10}\n" for i in range(NODES)))
write("pings.csv", "".join(",".join("0" if i == k else "40" for k in range(NODES)) + "\n" for i in range(NODES)))

rows = read_rows()
untried = {(purpose, line) for purpose, (_, lines) in rows.items() for line in lines}
for row, chosen, more, condition in RECIPES:
    purpose, = (purpose for purpose in rows if re.search(row, purpose))
    section, lines = rows[purpose]
    edits = f"{section} {'; '.join(lines[i] for i in chosen)} {more.format(*lines)}"

    check_recipe(edits, "mesh" if section == "[variant mesh]" else "tree", condition)
    untried -= {(purpose, line) for line in lines if line in edits}

equal(untried, set(), "every line of the table was tried")
end()
