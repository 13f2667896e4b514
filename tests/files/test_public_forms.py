# SPDX-License-Identifier: GPL-3.0-or-later
"""Forms of published tables: a second header row, a number for "no link", nested rows, and the types of a log."""
import json

from lab import banyan, check, end, equal, run, says, write

FLOOD = ("[scenario]\nreplications = 1\n[protocol]\nkind = flood\n"
         "[workload w]\nkind = publish\npublications = 1\n")


def scenario(overlay, latency="1 ms"):
    return write("s.ini", f"{FLOOD}[network]\nlatency = {latency}\n[overlay]\n{overlay}\n")


def metric(name, file):
    return run(file, "-j", 1)("SELECT value FROM metric WHERE name = ?", name)[0][0]


def is_silent(part, what, file):
    done = banyan("check", file, "--strict")
    check(done.returncode == 0 and part not in " ".join((done.stdout + done.stderr).split()), what, done)


def chain_over(name, content):
    return scenario("kind = chain\nnodes = 3", f"matrix({write(name, content)}, ms, one-way)\nplacement = in-order")


def second_headers():
    file = scenario("kind = star\nnode-table = hosts.csv")
    rows = "a,europe,4\nb,europe,20\nc,asia,3\n"
    for table in ("Machine,Place,Network\nhost,region,upload\n" + rows, "host,region,upload\nname,text,Mbit/s\n" + rows,
                  "Machine,Place\nhost,region\na,europe\nb,asia\n",
                  '"host","upload"\n"name","Mbit/s"\n"a","4"\n"b","20"\n'):
        write("hosts.csv", table)
        says(0, "line 2 is read as a node", f"a second header gets a note: {table.split()[1]}", "run", file, "--fresh",
             "--strict")

    for first in "server,europe,unlimited", "host1,asia,N/A", ",,Mbit/s":
        write("hosts.csv", f"host,region,upload\n{first}\n{rows}")
        is_silent("read as a node", f"{first} is no second header", file)


def units_of_matrices():
    rows = "Oslo,0,16,11\nBerlin,17,0,12\nRiga,10,13,0\n"
    for units in ",ms,ms,ms", "unit,[ms],[ms],[ms]":
        equal(metric("latency_max_ms", chain_over("m.csv", f"from,Oslo,Berlin,Riga\n{units}\n{rows}")), 16 + 12,
              f"a matrix with the units {units}")
    equal(metric("latency_max_ms", scenario("kind = file\npath = m.csv")), 1, "also as an adjacency matrix")
    equal(metric("latency_max_ms", chain_over("m.csv", "a,b,c\nms,ms,ms\n0,16,11\n17,0,12\n10,13,0\n")), 16 + 12,
          "and without row labels")

    for header in "from,Oslo,Berlin,Riga\n,us,us,us", "from,Oslo (us),Berlin (us),Riga (us)", "rtt_us,Oslo,Berlin,Riga":
        says(0, "says us, but the unit of the scenario is used", f"another unit gets a note: {header!r}", "check",
             chain_over("m.csv", f"{header}\n{rows}"))
    remarks = f"from,Oslo,Berlin,Riga\n,ms,ms,ms\n{rows}".replace("\n", ",remark\n")
    equal(metric("latency_max_ms", chain_over("m.csv", remarks)), 16 + 12, "units beside a column of remarks")
    says(2, "m.csv:2: unknown unit 'km'", "an unknown unit is refused", "check",
         chain_over("m.csv", f"from,Oslo,Berlin,Riga\n,ms,km,ms\n{rows}"))
    says(2, "m.csv:2: the columns have different units", "mixed units are refused", "check",
         chain_over("m.csv", f"from,Oslo,Berlin,Riga\n,ms,us,ms\n{rows}"))


def nested_rows():
    values = {"a": {"b": 16, "c": 11}, "b": {"a": 17, "c": 12}, "c": {"a": 10, "b": 13}}
    for label, member, total in (("From", "Values", 16 + 12), ("name", "to", 16 + 12), ("To", "Values", 17 + 13),
                                 ("name", "latency_from", 17 + 13), ("source", "rtt_from_source", 16 + 12)):
        rows = [{"year": 2020, label: name, member: row} for name, row in values.items()]
        for document in rows, {"data": rows}:
            file = chain_over("m.json", json.dumps(document))
            equal(metric("latency_max_ms", file), total, f"one object per place, with {label} and {member}")

    rows = [{"from": name, "rtt": row} for name, row in values.items()]
    for where, document in (("of the file", {"unit": "us", "data": rows}),
                            ("of a place", [*rows[:2], rows[2] | {"Unit": "us"}]),
                            ("in a key", [{"name": name, "rtt_from_us": row} for name, row in values.items()])):
        says(0, "says us, but the unit", f"another unit {where} gets a note", "check",
             chain_over("m.json", json.dumps(document)))

    rows = [{"from": name, "loss": row, "rtt": row} for name, row in values.items()]
    says(2, "one object of latencies", "two objects per place are refused", "check",
         chain_over("m.json", json.dumps(rows)))


def no_link():
    """The only path from a to c leads through b, which is down."""
    def costs(key=""):
        return scenario(f"kind = file\npath = costs.csv\n{key}\n[failure f]\nkind = crash\nnodes = b\nat = 0 s")

    write("costs.csv", ",a,b,c\na,0,2,9999\nb,2,0,3\nc,9999,3,0\n")
    equal(metric("delivery_ratio", costs("no-link = 9999")), 0, "no-link removes the links")
    equal(metric("delivery_ratio", costs()), 1, "without the key, they stay")
    says(0, "set no-link = 9999", "and a note names the key", "check", costs(), "--strict")
    is_silent("read as a link", "no-link = 0 confirms them", costs("no-link = 0"))
    says(0, "no such entry", "a number that the matrix lacks gets a warning", "check", costs("no-link = 999"))

    write("costs.csv", ",a,b,c\na,9999,2,1000\nb,2,9999,3\nc,1000,3,9999\n")
    is_silent("no-link", "an ordinary weight and the diagonal get no note", costs())
    write("costs.csv", "source,target,cost\na,b,2\nb,c,3\na,c,9999\n")
    says(0, "not read as an adjacency matrix", "a list of links gets a warning", "check", costs("no-link = 9999"))


def placeholders_on_the_diagonal():
    matrix = ",a,b,c\na,{0},2,5\nb,2,{0},3\nc,5,3,{0}\n"
    says(0, "add diagonal = ignore", "9999 within a place gets a note", "check",
         chain_over("m.csv", matrix.format(9999)))
    is_silent("diagonal", "an ordinary latency gets none", chain_over("m.csv", matrix.format(5)))


def chosen_states():
    def log(title, first, second):
        write("log.csv", f"Start,End,{title},Host\n0,10,{first},a\n40,50,{second},b\n90,100,{first},a b\n")
        return scenario(f"kind = ring\nnodes = 3\n[failure f]\nkind = churn\ntrace = table(log.csv, event = {title})")

    says(2, "log.csv:2: unknown state 'maintenance'", "unknown types are no uptimes", "check",
         log("Type", "maintenance", "maintenance"))
    says(2, "log.csv:3: unknown state 'maintenance'", "nor beside uptimes", "check", log("Type", "up", "maintenance"))
    says(2, "log.csv:3: unknown state 'running'", "an unknown status is no outage", "check",
         log("Status", "down", "running"))
    says(0, "read as outages", "but a type beside crashes is", "check", log("Type", "crash", "maintenance"))
    says(0, "'a b' is read as one node", "two names in one cell get a note", "check", "s.ini")

    write("log.csv", "Start,End,Type,Host\n-,-,,\n1,2,down,a\n4,5,down,b\n6,9,down,c\n")
    says(0, "the trace has 3 nodes", "dashes in place of units, also in a square table", "check", "s.ini")


for test in second_headers, units_of_matrices, nested_rows, no_link, placeholders_on_the_diagonal, chosen_states:
    test()

says(0, "nodes 3 links 2", "the keywords of DOT ignore case", "topology",
     write("g.dot", "STRICT graph g {\n a -- b;\n b -- c;\n}\n"))

write("g.dot", 'graph { a [stake="1e-05", hash="12e34", tag="1e+999"]; b [stake=0.5, hash=7]; a -- b }')
for name, parts in (("c.gml", ("stake 1.0e-05", 'hash "12e34"', 'tag "1e+999"')),
                    ("c.graphml", ('"stake" attr.type="double"', '"hash" attr.type="string"'))):
    banyan("topology", "g.dot", "-o", name)
    with open(name, encoding="utf-8") as copy:
        content = copy.read()
    check(all(part in content for part in parts), f"a number with an exponent stays a number in {name}", content)
end()
