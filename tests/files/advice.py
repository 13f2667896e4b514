#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""advice.py PROGRAM FILE...: the lines that `banyan topology FILE` recommends pass `banyan check`.

Prints one line for each file: `ok`, `refused` if the file has no advice, or `WRONG`."""
import os
import re
import subprocess
import sys
import tempfile


def recommended(output):
    """Returns one scenario, as sections with keys, for each paragraph that has lines for a scenario."""
    for paragraph in output.split("\n\n"):
        sections, section = {}, None
        for line in paragraph.splitlines():
            label, text = line[:20].strip(), line[21:]
            if label:
                named = re.fullmatch(r"in \[(.*)\]", label)
                section = named[1].replace("NAME", "w") if named else "network" if label == "latency" else None
            setting = re.fullmatch(r"([a-z-]+) ?= ?(.*)", text)
            if section and setting:
                sections.setdefault(section, {})[setting[1]] = setting[2]
        if sections:
            yield {**sections, "graph": {}} if paragraph.startswith("nodes") else sections


def scenario(sections, path):
    file = "graph" in sections
    whole = {
        "scenario": {"duration": "10 s", "replications": "1"},
        "network": {"latency": "1 ms"},
        "overlay": {"kind": "file", "path": path} if file else {"kind": "complete", "nodes": "8"},
        "protocol": {"kind": "flood" if file else "unicast"},
        "workload w": {"kind": "publish", "publications": "1"},
    }
    if "node-table" in sections.get("overlay", ()):
        del whole["overlay"]["nodes"]
    if "domains" in sections.get("failure w", ()):
        whole["failure f"] = {"kind": "crash", "count": "1"}
    for name in sections.keys() - {"graph"}:
        whole.setdefault(name.replace("failure w", "failure f"), {}).update(sections[name])
    return "".join(f"[{name}]\n" + "".join(f"{k} = {v}\n" for k, v in keys.items()) for name, keys in whole.items())


def judge(program, path, ini):
    shown = subprocess.run([program, "topology", path], capture_output=True, text=True, check=False)
    if shown.returncode not in (0, 2):
        return f"WRONG {path}: status {shown.returncode}"
    verdict = "refused"
    for sections in recommended(shown.stdout):
        with open(ini, "w", encoding="utf-8") as out:
            out.write(scenario(sections, path))
        checked = subprocess.run([program, "check", ini], capture_output=True, text=True, check=False)
        if checked.returncode:
            return f"WRONG {path}: {sections}: {checked.stderr.strip()}"
        verdict = "ok"
    return f"{verdict} {path}"


def main():
    with tempfile.TemporaryDirectory() as directory:
        for path in sys.argv[2:]:
            print(judge(sys.argv[1], os.path.abspath(path), os.path.join(directory, "advice.ini")))


if __name__ == "__main__":
    main()
