# SPDX-License-Identifier: GPL-3.0-or-later
"""Does every self-repairing design heal after a fault?

Node 0 streams to 39 nodes.  Faults begin at 60 s and end by 120 s.  Publications from 360 to 390 s are compared with
those of the same run without the fault; damage() has the limits.  Uplinks are free (unlimited), half (twice the need of
the busiest node) or thin (THIN, with a fast source).

usage: matrix.py BANYAN FIRST_SEED COUNT [DESIGN...]
With HEAL_KEEP=DIR, the scenario and the output of each run that does not heal are written to DIR.
"""
import csv
import os
import subprocess
import sys
import tempfile
from pathlib import Path

KARY, MESH = "kary-tree; arity = 3", "random-regular; degree = 8"
REPAIR = "repair = grandparent; max-degree = 4"
FAST = "heartbeat = 250 ms; retry = 300 ms"
DESIGNS = {  # name: (overlay, protocol)
    "tree-grandparent": (KARY, f"tree; {REPAIR}"),
    "tree-no-limit": (KARY, "tree; repair = grandparent; max-degree = 0"),
    "tree-root": (KARY, "tree; repair = root; max-degree = 4"),
    "tree-backup": (KARY, "tree; repair = backup; max-degree = 4"),
    "tree-new-root": (KARY, f"tree; {REPAIR}; new-root = yes"),
    "tree-recover": (KARY, f"tree; {REPAIR}; recover = yes"),
    "tree-fast": (KARY, f"tree; {REPAIR}; {FAST}"),
    "tree-fast-recover": (KARY, f"tree; {REPAIR}; {FAST}; recover = yes"),
    "multi-tree": ("multi-tree; trees = 4; arity = 4", f"tree; {REPAIR}"),
    "tree-mesh": (KARY, f"tree-mesh; {REPAIR}"),
    "mesh-pull": (MESH, "mesh-pull"),
    "plumtree": (MESH, "plumtree"),
    "plumtree-hyparview": ("hyparview", "plumtree"),
    "gossipsub": ("random-regular; degree = 12", "gossipsub"),
    "gossip-cyclon": ("cyclon", "gossip; fanout = 6"),
    "gossip-scamp": ("scamp", "gossip; fanout = 6"),
    "scribe": ("pastry", "scribe"),
    "splitstream": ("pastry", "splitstream"),
    "nice": ("nice", "nice"),
    "narada": ("narada; ways = told", "reverse-path"),
    "kademlia": ("kademlia", "bucket-broadcast"),
    "rumour-pull": (MESH, "rumour; mode = pull; interval = 250 ms"),
    "pull-connection": (MESH, "mesh-pull; over = connection"),
    "tree-connection": (KARY, f"tree; {REPAIR}; {FAST}; recover = yes; over = connection"),
    "memberlist": ("complete", "memberlist"),
}
FAULTS = {  # all begin at 60 s
    "restart": "crash; fraction = 30 %; spare = source; recover-after = 20 s",
    "crash": "crash; fraction = 20 %; spare = source",
    "churn": "churn; session = exponential(40 s); downtime = uniform(1 s, 15 s); begin = up; "
             "spare = source; until = 105 s",
    "part6": "partition; until = 66 s",
    "part60": "partition; until = 120 s",
    "loss": "loss; loss = 50 %; until = 90 s",
    "spike": "spike; extra = 5 s; until = 80 s",
    "pause": "pause; fraction = 30 %; spare = source; until = 80 s",
}
PROBE_FROM, PROBE_SECONDS, PER_SECOND = 360, 30, 4
# The stream has 160 kbit/s.
THIN = {"pull-connection": "320 kbit/s", "mesh-pull": "320 kbit/s", "plumtree": "640 kbit/s"}
EXCUSED = {  # rows and faults in which the protocol itself does not heal
    "tree-no-limit": {"half"},
    "plumtree": {"thin"},
    "plumtree-hyparview": {"part60"},  # without `rejoin`, most seeds stay split
    "gossip-scamp": {"restart", "crash", "churn"},
    "kademlia": {"crash"},
    "scribe": {"part60"},  # Pastry does not join separated rings
    "splitstream": {"part60"},
    "memberlist": {"part60"},
}


def scenario(design, seed, upload, faults=()):
    """Each fault is a variant, because a command of its own would take about as long to start as to run."""
    overlay, protocol = DESIGNS[design]
    text = f"""[scenario]; seed = {seed}; replications = 1; warmup = {PROBE_FROM} s; deadline = 5 s; drain = 5 s
[network]; latency = uniform(10 ms, 60 ms); upload = {upload}
[overlay]; kind = {overlay}; nodes = 40
[protocol]; kind = {protocol}
[workload stream]; kind = publish; size = {"300 B" if design == "memberlist" else "5 kB"}
interval = {1000 // PER_SECOND} ms; publications = {(PROBE_FROM + PROBE_SECONDS) * PER_SECOND}
"""
    for fault in faults:
        keys = f"kind = {FAULTS[fault]}; at = 60 s".split("; ")
        text += f"[variant {fault}]\n" + "".join(f"failure.{fault}.{key}\n" for key in keys)
    return text.replace("; ", "\n")


def run(banyan, text):
    """Returns the metrics of the probe for each variant, and what Banyan printed."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "heal.ini").write_text(text)
        done = subprocess.run([banyan, "run", "heal.ini", "-j", "1", "-o", "out"], cwd=folder, text=True,
                              capture_output=True, timeout=300)
        if done.returncode:
            sys.exit(text + done.stderr)
        rows = list(csv.DictReader(Path(folder, "out/runs.csv").read_text().splitlines()))
    names = "delivery_ratio", "latency_mean_ms", "bytes", "load_bytes_max"
    metrics = {row["variant"]: {name: float(row.get(name) or 0) for name in names} for row in rows}
    return metrics, done.stdout + done.stderr


def damage(calm, hit):
    """Returns None if the run has healed, else (rank, label); the worst sorts first."""
    if hit["delivery_ratio"] < calm["delivery_ratio"] - 0.02:
        return (0, hit["delivery_ratio"]), f"D{100 * hit['delivery_ratio']:.0f}"
    for rank, letter, name, most in (1, "T", "bytes", 1.5), (2, "L", "latency_mean_ms", 4):
        factor = hit[name] / (calm[name] or 1)
        if factor > most:
            return (rank, -factor), f"{letter}{factor:.1f}"
    return None


def measure(banyan, design, seeds):
    """Returns {uplinks: (delivery ratios without a fault, {fault: [(rank, label)]})}."""
    rows = {}
    for seed in seeds:
        uploads = {"free": "unlimited", "half": None}
        if design in THIN:
            uploads["thin"] = f"{THIN[design]}; [nodes source]; members = 0..0; network.upload = 100 Mbit/s"
        for uplinks in uploads:
            ratios, cells = rows.setdefault(uplinks, ([], {fault: [] for fault in FAULTS}))
            calm = run(banyan, scenario(design, seed, uploads[uplinks]))[0]["default"]
            ratios.append(calm["delivery_ratio"])
            if uplinks == "free":
                uploads["half"] = f"{2 * 8 * calm['load_bytes_max'] / PROBE_SECONDS:.0f} bit/s"

            hits, _ = run(banyan, scenario(design, seed, uploads[uplinks], FAULTS))
            for fault in FAULTS:
                hit = hits[fault]
                if found := damage(calm, hit):
                    cells[fault].append(found)
                    if keep := os.environ.get("HEAL_KEEP"):
                        text = scenario(design, seed, uploads[uplinks], [fault])
                        _, said = run(banyan, text)
                        Path(keep, f"{design}-{uplinks}-{fault}-{seed}.ini").write_text(text)
                        Path(keep, f"{design}-{uplinks}-{fault}-{seed}.txt").write_text(f"{calm}\n{hit}\n{said}")
    return rows


def main():
    if len(sys.argv) < 4 or not set(sys.argv[4:]) <= set(DESIGNS):
        sys.exit(__doc__)
    banyan = os.path.abspath(sys.argv[1]) if os.sep in sys.argv[1] else sys.argv[1]
    first, count = int(sys.argv[2]), int(sys.argv[3])
    failed = 0
    print(f"{'':24}calm " + "".join(f"{fault:9}" for fault in FAULTS))
    for design in sys.argv[4:] or DESIGNS:
        for uplinks, (ratios, cells) in measure(banyan, design, range(first, first + count)).items():
            line = f"{design:19}{uplinks} {100 * min(ratios):<5.0f}"
            failed += min(ratios) < 0.95
            for fault, found in cells.items():
                excused = bool({uplinks, fault} & EXCUSED.get(design, set()))
                line += (f"{len(found)}:{min(found)[1]}{'*' * excused}" if found else ".").ljust(9)
                failed += bool(found) and not excused
            print(line.rstrip(), flush=True)
    print(f"{failed} cells fail")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
