# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows advice to the letter.  A scenario is a dict of sections, each a dict of keys."""
import configparser
import copy
import csv
import json
import math
import re
import shlex

from generate import put, text
from lab import banyan, check, is_near, query, write

CACHE = {}


def parse(content):
    parser = configparser.ConfigParser(interpolation=None)
    parser.read_string(content)
    return {name: dict(parser[name]) for name in parser.sections()}


def save(s, name="q.ini"):
    return write(name, text(s))


def screen_of(*words):
    return banyan(*words, "-j1").stdout.replace("\xa0", " ")


def ask(command, s, *options):
    return json.loads(screen_of(command, save(s), "--format", "json", *options))


def variants(s):
    return [n.split()[1] for n in s if n.startswith("variant ")] or ["default"]


def at_point(s, point):
    s = copy.deepcopy(s)
    s.pop("sweep", None)
    for path, value in point.items():
        put(s, path, f"{value * 100:g} %" if path.endswith(("loss", "fraction")) else value)
    return s


def alone(s, variant, point):
    """One variant at one sweep point, as a plain scenario."""
    plain = {n: dict(k) for n, k in s.items() if not n.startswith("variant ")}
    for path, value in s.get("variant " + variant, {}).items():
        put(plain, path, value)
    return at_point(plain, point)


def changed(s, changes):
    """None removes a key or a [failure]."""
    s = copy.deepcopy(s)
    for path, value in changes.items():
        if value is not None:
            put(s, path, value)
        elif s.pop(path.replace(".", " "), None) is None:
            section, key = path.rsplit(".", 1)
            s.get(section.replace(".", " "), {}).pop(key, None)
    return s


class Run:
    def __init__(self, s, options):
        self.place = f"r{len(CACHE)}"
        done = banyan("run", save(s, "r.ini"), "-o", self.place, "-j1", *options)
        self.said = " ".join((done.stdout + done.stderr).split())
        self.rows = rows_of(self.place) if done.returncode in (0, 3) else []

    def mean(self, metric, replications=None):
        values = [float(row[metric]) for row in self.rows
                  if row.get(metric) and (replications is None or int(row["replication"]) in replications)]
        return sum(values) / len(values) if values else math.nan

    def sql(self, statement, *values):
        return [row[0] for row in query(self.place)(statement, *values)] if self.rows else [math.nan]

    def missed(self):
        return self.sql("SELECT sum(expected - delivered) FROM publication")[0]

    def slowest(self, count):
        times = self.sql("SELECT delivered_s - published_s FROM delivery UNION ALL SELECT delivered_s - published_s"
                         " FROM arrival WHERE reason = 'late' ORDER BY 1 DESC LIMIT ?", count)
        return 1000 * sum(times) / max(len(times), 1)


def rows_of(directory):
    with open(f"{directory}/runs.csv", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def run(s, first=0, count=None, options=()):
    if count:
        s = changed(s, {"scenario.first-replication": first, "scenario.replications": count})
    key = text(s), tuple(options)
    if key not in CACHE:
        CACHE[key] = Run(s, options)
    return CACHE[key]


def commands_of(screen):
    return [shlex.split(line) for line in re.findall(r"^  banyan (.*?)(?:  |$)", screen, re.M)]


def repeated_ratio(command):
    """Runs a command of `worst`, and returns the delivery ratio."""
    done = banyan(*command)
    return math.nan if done.returncode else float(rows_of(command[command.index("-o") + 1])[0]["delivery_ratio"])


# ---- the tables of remedies ----

def remedy_tables(screen):
    """Yields each table's instruction, with the lines for zipped keys, and its rows: lists of lines and of cells."""
    for block in screen.split("What helps")[1:]:
        rows = []
        for body in re.findall(r"^─+\n(none .*?)\n\n", block, re.M | re.S):    # a wide table has several parts
            part = []
            for label, *cells in (re.split(r"  +", line.strip()) for line in body.splitlines()):
                if cells:
                    part.append(([label], cells))
                else:
                    part[-1][0].append(label.partition(" ")[2])
            rows = [(lines, cells + more) for (lines, cells), (_, more) in zip(rows, part)] if rows else part
        if rows:
            whole_lines = re.findall(r"is:\n\n(\S+ = .*)", block)
            yield "\n".join([" ".join(block.partition("─")[0].split()), *whole_lines]), rows


def paste(s, instruction, lines):
    """Returns the scenario with the lines where the screen says, and the options that it asks for."""
    s, options = copy.deepcopy(s), []
    for line in lines:
        if line.startswith("--set"):
            options += shlex.split(line)
        elif line != "none":
            section, key, value = re.fullmatch(r"(?:\[(.*?)\] )?(\S+) = (.*)", line).groups()
            whole = re.search(rf"^{re.escape(key)} = (.*)", instruction, re.M)
            value = whole[1] if whole else value
            s.setdefault(section or re.search(r"\[(variant .*?)\]", instruction)[1], {})[key] = value
    return s, options


def shows(cell, value):
    """True if the cell has the value, to its last digit."""
    number = re.search(r"[\d.]+", cell.replace(",", ""))
    if not number or value is None:
        return not number and value is None
    return is_near(float(number[0]), value, 0, 1.001 * 10 ** -len(number[0].partition(".")[2]))


def numbers_of(after, variant, point):
    """Returns the misses in %, the latencies that a table may show, and the pooled cost."""
    def value(metric, how="avg(value)"):
        return after.sql(f"SELECT {how} FROM metric JOIN run ON run = id WHERE (variant, point, name) = (?, ?, ?)",
                         variant, point, metric)[0]

    def percentile(metric):
        return after.sql("SELECT max(value) FROM percentile WHERE (variant, point, metric) = (?, ?, ?)",
                         variant, point, metric)[0]

    latencies = [percentile("latency_p99_ms")]
    missed = value("delivery_ratio", "100 - 100 * avg(value)")
    return (missed, latencies + [time / 1000 for time in latencies if time],
            value("bytes_per_byte", "total(numerator) / total(denominator)"))


def point_after(after, point, lines):
    """Returns the stored sweep point that has the values of `point`, apart from the changed keys."""
    kept = {key: value for key, value in point.items() if not any(f"[sweep] {key} =" in line for line in lines)}
    return next(one for one in after.sql("SELECT DISTINCT point FROM run") if kept.items() <= json.loads(one).items())


def follow_remedies(s, what, source=None, options=()):
    """Pastes each row of each table, and compares its numbers with those of `run`.  Returns the JSON and all rows."""
    words = "why", source or save(s), *options
    screen, answer = screen_of(*words), json.loads(screen_of(*words, "--format", "json"))
    helped = [column for column in answer["mechanisms"] if column["remedies"] + column["combined_remedies"]]
    tables = list(remedy_tables(screen))
    check(len(tables) == len(helped), f"{what}: screen and JSON help the same variants", screen)

    for column, (instruction, rows) in zip(helped, tables):
        name = column["variant"]
        check(shows(rows[0][1][0], 100 * sum(column["shares_failure"].values())),
              f"{what}, {name}: the row without a change has the total", screen)
        for lines, cells in rows:
            pasted, more = paste(s, instruction, lines)
            after = run(pasted, options=[*options, *more])
            assert after.rows, after.said
            missed, latencies, cost = numbers_of(after, name, point_after(after, answer["point"], lines))
            check(shows(cells[0], missed) and any(shows(cells[1], one) for one in latencies) and shows(cells[2], cost),
                  f"{what}, {name}: {lines} gives the printed numbers", (cells, missed, latencies, cost))
    return answer, [row for _, rows in tables for row in rows]
