# SPDX-License-Identifier: GPL-3.0-or-later
"""A file that is no graph gets the message of its own reader, and a log of incidents has outages."""
from by_hand import scenario
from lab import end, says, write

write("peers.csv", "12D3alpha1\n12D3beta22\n12D3c3\n")
says(2, "table(FILE, name = NUMBER)", "a list of names", "topology", "peers.csv")

rows = "".join(" ".join(str(20 + (row + column) % 50) for column in range(30)) + "\n" for row in range(40))
says(2, "more lines than the 30 columns", "a matrix that is not square", "topology", write("delays", rows))

write("links.csv", "source,target,latency_ms\na,b,1\nb,c,2\nc,,3\n")
says(0, "not a graph links.csv:4: link 3 has an end without a name", "links that only the reader of values takes",
     "topology", "links.csv")

# Two nodes are down for 3 of their 100 hours.
write("log.csv", "incident_id,provider,start_timestamp,close_timestamp\nk1,east,2025-03-01 00:00,2025-03-01 01:00\n"
                 "k2,west,2025-03-02 08:00,2025-03-02 09:00\nk3,east,2025-03-03 01:00,2025-03-03 02:00\n")
TRACE = "[failure f] kind = churn; trace = table(log.csv, node = provider{})"
TIMES = ", start = start_timestamp, end = close_timestamp"
OFFER = "outage_start = COLUMN, outage_end = COLUMN"
says(2, OFFER, "incidents are no nodes", "topology", "log.csv")
says(2, OFFER, "the error offers the columns of outages", "check", scenario(TRACE.format("")))
says(0, "nodes are up 97 %", "which are then read", "check", scenario(TRACE.format(TIMES.replace(", ", ", outage_"))))
says(0, "nodes are up 3 %", "'start' declares uptimes", "check", scenario(TRACE.format(TIMES)))

ROWS = "k1,east,0,10\nk2,west,40,50\nk3,east,90,100\n"
write("log.csv", "incident_id,provider,uptime_start,uptime_end\n" + ROWS)
says(0, "read as uptimes", "the titles of the times decide first", "check", scenario(TRACE.format("")))
write("log.csv", "incident_id,provider,incident_start,incident_end\n" + ROWS)
says(0, "name the columns session_start and end", "also for outages", "check", scenario(TRACE.format("")))

# One node is down, or up, for 20 of 100 s.
SEVERITIES = "{},StartTime,EndTime,ResourceName\nOutage,0,10,cache\nOutage,90,100,cache\n"
DATES = "{},host\n2020-01-01T00:00:00Z,2020-01-01T00:00:10Z,cdn\n2020-01-01T00:01:30Z,2020-01-01T00:01:40Z,cdn\n"
ASKS = "can be uptimes or outages"
DAYS = "from,to,{0}\n2020-01-01,2020-01-02,{1}\n2020-01-02,2020-01-03,{1}\n"
for what, name, table, shown in [
    ("a column that always says outage", "log.csv", SEVERITIES.format("Severity"), "up 80 %"),
    ("the reason for the end of an uptime", "log.csv", SEVERITIES.format("Reason"), ASKS),
    ("the name of an experiment", "log.csv", SEVERITIES.format("Scenario"), ASKS),
    ("an id that recurs is the node", "log.csv",
     "id,severity,start,end,service\n7,outage,0,10,web\n7,outage,90,100,mail\n", "up 80 %"),
    ("periods that are resolved", "log.csv", DATES.format("started,resolved"), "up 80 %"),
    ("a status beside it", "log.csv",
     "node,status,category,start,end\na,up,outage,0,10\na,up,outage,90,100\n", "up 20 %"),
    ("periods in a file of outages", "outages.csv", DATES.format("started,ended"), ASKS),
    ("the title of the start shows uptimes", "outages.csv", DATES.format("session_start,end"), "up 20 %"),
    ("so does the title of the end", "outage.csv", DATES.format("start,logout"), "up 20 %"),
    ("also as one word", "outage.csv", DATES.format("jointime,end"), "up 20 %"),
    ("so does a state", "outage.csv", "node,start,end,state\na,0,10,up\na,90,100,up\n", "up 20 %"),
    ("or outages", "outage.csv", "node,start,end,state\na,0,10,down\na,90,100,down\n",
     "read as outages; nodes are up 80 %"),
    ("dates below from and to are no nodes", "log.csv", DATES.format("from,to"), ASKS),
    ("nor in a log without gaps", "log.csv", DAYS.format("node", 7), "a trace of 1 node"),
    ("dates that name nodes", "days.csv", "from,to\n2020-01-01,2020-01-02\n2020-01-03,2020-01-04\n", "components"),
    ("also with weights", "days.csv", DAYS.format("weight", 7) + "2020-02-01,2020-02-02,7\n", "components"),
    ("also with labels", "days.csv", DAYS.format("label", "next"), "components"),
]:
    says(0, shown, what, "topology", write(name, table))
write("log.csv", DATES.format("started,ended"))
says(0, "up 20 %", "a choice declares uptimes", "topology", "table(log.csv, start = started)")
says(2, "table(FILE,", "nor are dates below unknown titles", "topology", write("log.csv", DATES.format("alpha,omega")))

for titles, choice, shown in [("started,stop,resolved", "outage_start = started", "up 80 %"),
                              ("started,stop,ended", "start = started", "up 20 %"),
                              ("begin,ended,started", "end = ended", "up 20 %")]:
    write("log.csv", f"node,{titles}\na,0,10,5\na,90,100,95\n")
    says(0, shown, f"beside {choice}, a usual title gives the other time", "topology", f"table(log.csv, {choice})")

for table, choices, cause in [
    ("site,start,end\na,0,10\nb,20,soon\n", "node = site", "log.csv:3: time 'soon'"),
    ("node,p,q\na,0,10\nb,20,soon\n", "outage_start = p, outage_end = q", "log.csv:3: time 'soon'"),
    ("city,p,q\na,50,10\nb,north,11\n", "latitude = p, longitude = q", "log.csv:3: "),
    ("node,p,q\na,1.5,10\nb,left,11\n", "x = p, y = q", "log.csv:3: "),
    ("node,p,q\na,5,10\nb,many,11\n", "weight = p", "log.csv:3: "),
]:
    write("log.csv", table)
    says(2, cause, f"{choices} gets the error of its own reader", "topology", f"table(log.csv, {choices})")
write("log.csv", "node,p,q\na,5,10\nb,15,11\n")
says(0, "the largest is 15", "a chosen weight is shown", "topology", "table(log.csv, weight = p)")
for call, choices in ("cities", "name = node, latitude = p, longitude = q"), ("coordinates", "x = p, y = q"):
    says(0, f"latency = {call}(log.csv, {choices})", f"so are chosen {call}", "topology", f"table(log.csv, {choices})")

SERIES = ",result,table,_start,_stop,_time,_value,_field,{}\n" + "".join(
    f",,0,2025-01-01T10:00:00Z,2025-01-01T11:00:00Z,2025-01-01T10:{minute}:00Z,{value},latency_ms,{place}\n"
    for minute, value, place in ((10, 21, "north"), (20, 24, "north"), (10, 43, "south"), (20, 40, "south")))
for tag in "host", "target":
    write("pings.csv", SERIES.format(tag))
    says(0, "4 values from 21 to 43 ms", f"a time series by {tag} is no trace", "topology", "pings.csv")
    says(0, "empirical(pings.csv, value = _value, unit = ms)", "its line is offered", "topology", "pings.csv")
says(0, "empirical(FILE)", "also if it is used as a trace", "topology", "table(pings.csv, node = target)")
says(0, "a trace of 2 nodes", "sessions can have latencies", "topology",
     write("log.csv", "node,start_time,end_time,latency\na,0,10,5\nb,0,20,7\n"))

SERVERS = [row.split() for row in ("hostname cpu memory status", "web1 40 55 OK", "web2 35 50 SLOW", "db 90 85 BUSY")]
for width in 2, 3, 4:
    write("servers.csv", "".join(",".join(row[:width]) + "\n" for row in SERVERS))
    says(0, "3 nodes, named by the column 'hostname'", f"an inventory of {width} columns needs no repeated value",
         "topology", "servers.csv")
write("servers.csv", "".join(",".join(row) + "\n" for row in SERVERS).replace("hostname", "box"))
says(2, "node-table = table(FILE, name = COLUMN)", "another title gets the advice", "topology", "servers.csv")
says(0, "3 nodes", "which works", "topology", "table(servers.csv, name = box)")
says(0, "2 nodes", "nor do objects with two members need a repeated value", "topology",
     write("servers.json", '[{"hostname": "web1", "cpu": 40}, {"hostname": "db", "cpu": 90}]'))

for name, lines, place in [("g.edgelist", "a b|b c|...|c d|d a", 3), ("g.edgelist", "0 1|1 2|2 3|3 0|...", 5),
                           ("g.edges", "a b|b c d e|c d", 2), ("g.txt", "a b|b c|...|c d|d a", 3),
                           ("g.txt", "a b 1|b c 2|...|c d 1|d a 2", 3), ("g.rocketfuel", "a b 1|...|c d 1", 2)]:
    says(2, f"{name}:{place}: ", f"the wrong line of {lines} is named", "topology",
         write(name, lines.replace("|", "\n")))
end()
