# SPDX-License-Identifier: GPL-3.0-or-later
"""Random inventories have the hosts, values and groups that Ansible finds in them."""
from __future__ import annotations

import csv
import json
import os
import random
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any

from lab import HERE, SLOW, banyan, check, end, equal, text, write

PROGRAM = shutil.which("ansible-inventory")
if not PROGRAM:
    print("1..0 # SKIP ansible-core is not installed")
    raise SystemExit

HOSTS = ["oak", "elm.example", "fir:2222", "fir", "101", "192.0.2.7", "192.0.2.[8:9]:22", "web[01:03]", "web02",
         "db-[a:c]", "r[1:2]n[0:4:2]", "[2001:db8::1]:22", "x[y:B]", "n[:1]", "k[0:10:5]"]
INI_VALUES = ["1", "250", "2.5", "east", "007", "x#y", '"a #1"', "'b c'", '"1 #2"', "\"'7'\"", '""', "a=b", r"a\ b",
              r'"say \"hi\""', "True", "\"['p', 'q']\"", "\"{'up': 1, 'down': 2}\"", "\"{'down': 3}\"", "5 # fast",
              "far # away", '"it\'s"', "-3", r"'a\\b'", r'"a\\b"']
VALUES: list[Any] = [1, 250, "east", "a #1", "", "007", None, True, ["p", "q"], {"up": 1, "down": 2}, {"down": 3},
                     {"deep": {"er": [1, 2]}}]
KEYS = ["upload", "role", "net"]
GROUPS = ["web", "db", "edge", "core", "zeta"]
chance = random.Random(110)


def some(choices: list[Any], most: int) -> list[Any]:
    return chance.sample(choices, chance.randint(0, min(most, len(choices))))


def children_of(group: str) -> list[str]:
    return some(GROUPS[GROUPS.index(group) + 1:], 2)


def host_lines(least: list[str]) -> list[str]:
    return [" ".join([host, *(f"{key}={chance.choice(INI_VALUES)}" for key in some(KEYS, 2))])
            for host in least + some(HOSTS, 3)]


def as_ini() -> str:
    sections = [[f"[{group}{chance.choice(['', ':hosts'])}]", *host_lines([])] for group in GROUPS]
    sections += [[f"[{group}:children]", *children_of(group)] for group in GROUPS]
    sections += [["[all]", *host_lines(["last"])]]
    for group in [*GROUPS, "all", "ungrouped"]:
        priority = [f"ansible_group_priority={chance.randint(0, 3)}"] * (group in GROUPS and chance.random() < 0.3)
        sections += [[f"[{group}:vars]", *priority, *(f"{key} = {chance.choice(INI_VALUES)}" for key in some(KEYS, 2))]]
    chance.shuffle(sections)
    return "\n".join(["; random", *host_lines([]), *(line for section in sections for line in section), ""])


def variables() -> dict[str, Any]:
    return {key: chance.choice(VALUES) for key in some(KEYS, 2)}


def group_object(children: list[str]) -> dict[str, Any]:
    hosts = {host: variables() or None for host in some(HOSTS, 3)}
    parts = {"hosts": chance.choice([hosts, hosts, "single"]), "vars": variables(), "children": dict.fromkeys(children),
             **dict(some([("description", "test bed"), ("upload", 9), ("meta", {"role": "none"})], 1))}
    return dict(chance.sample(list(parts.items()), len(parts)))


def as_yaml() -> str:
    groups = {group: group_object(children_of(group)) for group in GROUPS}
    top = {**group_object([]), "children": {group: groups.pop(group) for group in some(GROUPS, 3)}}
    document = {"all": top, **groups, "ungrouped": {"hosts": {"last": None}, "vars": variables()}}
    return "".join(f"{name}: {json.dumps(group)}\n" for name, group in document.items())


def flattened(values: dict[str, Any], prefix: str = "") -> dict[str, Any]:
    flat = {prefix + key: value for key, value in values.items()}
    for key, value in values.items():
        flat.update(flattened(value, f"{prefix}{key}.") if isinstance(value, dict) else {})
    return flat


def is_equal(cell: str, value: Any) -> bool:
    """A table has only texts."""
    if isinstance(value, (list, dict)):
        return json.dumps(json.loads(cell or "0"), sort_keys=True) == json.dumps(value, sort_keys=True)
    if isinstance(value, bool):
        return cell.lower() == str(value).lower()
    return cell == ("" if value is None else str(value))


def members(answer: dict[str, Any], group: str) -> set[str]:
    own = answer.get(group, {})
    return set(own.get("hosts", [])).union(*(members(answer, child) for child in own.get("children", [])))


def differences(path: str, answer: dict[str, Any]) -> list[str]:
    done = banyan("topology", path, "-o", "nodes.csv")
    if done.returncode:
        return [done.stderr]

    with open("nodes.csv", encoding="utf-8", newline="") as file:
        rows = {row["name"]: row for row in csv.DictReader(file)}
    if rows.keys() != members(answer, "all"):
        return [f"hosts: {rows.keys() ^ members(answer, 'all')}"]

    wrong = []
    for host, row in rows.items():
        values = flattened(answer["_meta"]["hostvars"].get(host, {}))
        for key in {*values, *(title for title in row if title.split(".")[0] in [*KEYS, "ansible_port"])}:
            has_no_cell = isinstance(values.get(key), dict) and "." in key
            if not has_no_cell and not is_equal(row.get(key, ""), values.get(key)):
                wrong.append(f"{host} {key}: {row.get(key)!r}, not {values.get(key)!r}")
        wrong += [f"{host} in {group}" for group in GROUPS
                  if group in row and (row[group] == "yes") != (host in members(answer, group))]
    return wrong


def ansible(*command: str) -> str:
    environment = {**os.environ, "HOME": os.getcwd(), "ANSIBLE_LOCAL_TEMP": os.getcwd(), "LC_ALL": "C.UTF-8"}
    return subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8",
                          check=True).stdout


paths = [write(f"{i}.yml", as_yaml()) if i % 2 else write(f"{i}.ini", as_ini()) for i in range(100 if SLOW else 16)]
paths.append(write("values.ini", "[web]\n" + "".join(f"h{i} role={value}\n" for i, value in enumerate(INI_VALUES))))
python = shlex.split(Path(PROGRAM).read_text("utf-8").splitlines()[0][2:])
for path, answer in zip(paths, json.loads(ansible(*python, f"{HERE}/ansible_list.py", *paths))):
    wrong = differences(path, answer)
    check(not wrong, path, "\n".join([*wrong[:5], Path(path).read_text("utf-8")]))

# ---- the advice of the note on group_vars/ and host_vars/ ----
for directory, name, upload in ("group_vars", "edge", 2), ("host_vars", "h1", 1):
    os.makedirs(f"site/{directory}")
    write(f"site/{directory}/{name}.yml", f"upload: {upload}\n")
said = text("topology", write("site/hosts.ini", "[edge]\nh1\nh2\n[all:vars]\nupload=100\n"))
check("group_vars/ and host_vars/ are not read" in said, "a note names both directories", said)
ansible(*said.split("'")[1].replace("FILE", "site/hosts.ini").replace("hosts.json", "site/hosts.json").split())
said = text("topology", "site/hosts.json", "-o", "nodes.csv")
equal((Path("nodes.csv").read_text("utf-8").split()[1:], "not read" in said),
      (['"h1","1","edge"', '"h2","2","edge"'], False), "its command includes them")
end()
